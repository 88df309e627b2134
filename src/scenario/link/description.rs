//! The fields `patterns` and `shares`: entries joined by `;`, each with a percentage after `,`.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{PATTERN, PLAIN};
use crate::{
    percent::{decode, decode_text, encode},
    scenario::{
        Issue, Weight,
        description::{Description, MAX_ENTRIES, WHOLE},
        issue,
        pattern::{self, NOT_A_RANGE, Pattern, TOO_MANY_KEYS},
    },
};

/// A percentage from 0 to 100, with or without its sign.
pub(in crate::scenario) fn read_percent(text: &str) -> Option<Weight> {
    let text = text.trim();
    let (percent, wrong) = Weight::read_up_to(text.strip_suffix('%').unwrap_or(text).trim_end(), WHOLE);
    matches!(wrong, None | Some(crate::scenario::weight::Wrong::Rounded)).then_some(percent)
}

/// The entries of a field, without those whose percentage is invalid.
fn entries<'a>(field: &str, value: &'a str, issues: &mut Vec<Issue>) -> Vec<(&'a str, Option<Weight>)> {
    let mut entries = Vec::new();
    for entry in value.split(';').filter(|entry| !entry.is_empty()) {
        // A comma inside a range separates thousands.
        let (name, percent) = entry.rsplit_once(',').filter(|(_, tail)| !tail.contains('>')).unzip();
        match percent.map(|text| read_percent(&decode_text(text))) {
            _ if entries.len() == MAX_ENTRIES => {
                issue::record(issues, field, "too-many", &decode_text(entry), &MAX_ENTRIES.to_string());
                break;
            }
            Some(None) => issue::record(issues, field, "not-a-share", &decode_text(entry), ""),
            percent => entries.push((name.unwrap_or(entry), percent.flatten())),
        }
    }
    entries
}

/// An invalid entry is skipped, and a repeated one replaces the earlier.
pub(super) fn read(patterns: &str, shares: &str, issues: &mut Vec<Issue>) -> Description {
    let mut read = Description::default();
    for (text, percent) in entries("patterns", patterns, issues) {
        let text = decode_text(text);
        let added = Pattern::parse(&text).and_then(|pattern| {
            let pattern = pattern.ok_or(NOT_A_RANGE)?;
            read.patterns.retain(|(other, _)| *other != pattern);
            let fits = pattern::fit(read.patterns.iter().map(|(other, _)| other).chain([&pattern]));
            fits.then(|| read.patterns.push((pattern, percent))).ok_or(TOO_MANY_KEYS)
        });
        if let Err(code) = added {
            issue::record(issues, "patterns", code, &text, "");
        }
    }
    for (text, percent) in entries("shares", shares, issues) {
        let Some(percent) = percent else {
            issue::record(issues, "shares", "not-a-share", &decode_text(text), "");
            continue;
        };
        let key = decode(text);
        read.shares.retain(|(other, _)| *other != key);
        read.shares.push((key, percent));
    }
    let of_patterns = read.patterns.iter().filter_map(|(_, percent)| *percent);
    let sum = read.shares.iter().map(|(_, percent)| *percent).chain(of_patterns).fold(Weight::default(), Weight::plus);
    if sum > WHOLE {
        issue::record(
            issues,
            if read.shares.is_empty() { "patterns" } else { "shares" },
            "shares-over-100",
            &sum.to_string(),
            "",
        );
    }
    read
}

/// The values of `patterns` and `shares`.
pub(in crate::scenario) fn write(Description { patterns, shares }: &Description) -> [String; 2] {
    let entry =
        |name: String, percent: Option<Weight>| percent.map_or(name.clone(), |percent| format!("{name},{percent}"));
    let patterns =
        patterns.iter().map(|(pattern, percent)| entry(encode(pattern.to_string().as_bytes(), PATTERN), *percent));
    let shares = shares.iter().map(|(key, percent)| entry(encode(key, PLAIN), Some(*percent)));
    [patterns.collect::<Vec<_>>().join(";"), shares.collect::<Vec<_>>().join(";")]
}
