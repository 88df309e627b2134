//! Builds the scenario and its report from the command line and the input files.

use std::rc::Rc;

use copartition::report::{Report, report_listing};
use copartition::scenario::{Given, Issue, Scenario, TopicId, link};

use crate::asked::Asked;
use crate::input::Source;
use crate::keys::{self, Records};
use crate::packed::Inside;
use crate::{Result, args, observed, terminal};

/// Reads all input and reports on it, with `listed` rows per list. Warnings go to stderr.
pub fn report(asked: &mut Asked, args: &args::Given, listed: usize) -> Result<(Scenario, Report)> {
    // Fail on a mistyped setting before waiting for input.
    let mut issues = link::read(&asked.link, None).1;
    issues.retain(|issue| !matches!(issue.code, "no-column" | "rows-not-in-link" | "seen-not-in-link"));
    asked.refuse(&issues, &[])?;

    let mut files = Vec::new();
    let is_bare = asked.link == "v1:";
    let mut outputs = String::new();
    for source in &asked.sources.clone() {
        let mut add = || -> Result {
            let mut file = Inside::of(source.open(Some(&asked.words))?, &asked.words)?;
            match observed::read(&mut file, source, asked, args)? {
                Some(fields) => outputs += &(fields + "&"),
                None => files.push(read(file, source, files.is_empty(), asked, args)?),
            }
            Ok(())
        };
        add().map_err(|error| source.about(error))?;
    }
    // In front, so that the command line wins.
    asked.link.insert_str("v1:".len(), &outputs);
    if is_bare && matches!(asked.sources[..], [Source::File(_)]) {
        identify_producer(asked, &files)?;
    }
    let words = &asked.words;
    let (scenario, issues) = scenario(asked, &files)?;
    let report = report_listing(&scenario, issues, listed);

    let mut has_warnings = files.iter().any(|file| file.has_warnings);
    for issue in report.issues.iter().filter(|issue| issue.field.ends_with(".format")) {
        let values = [("given", &*issue.given), ("n", &words.count(issue.count))];
        let message = words.with(&format!("issue.{}", issue.code), &values, issue.count);
        terminal::warning(&format!("{}: {message}", issue.field));
        has_warnings = true;
    }
    if report.observed.as_ref().is_some_and(|observed| observed.is_incomplete()) {
        terminal::warning(&copartition::say::Voice::new(&report, words).assumptions().plain());
        has_warnings = true;
    }
    if !files.is_empty() && report.keys.distinct == 0 && report.keys.left_out > 0 {
        return Err(words.text("cli.allKeysRejected").into());
    }
    if args.strict && has_warnings {
        return Err(words.text("cli.strict").into());
    }
    Ok((scenario, report))
}

/// A file of records without any setting asks who wrote them. If that is certain, it replaces the example's topics.
fn identify_producer(asked: &mut Asked, files: &[Records]) -> Result {
    if files.iter().all(|file| file.observed.is_none()) {
        return Ok(());
    }
    let found = report_listing(&scenario(asked, files)?.0, Vec::new(), 0).evidence.a;
    if let Some(one) = found.iter().flat_map(|found| &found.candidates).find(|one| one.certain) {
        asked.add(
            &format!("topics=1&panel=producer&a={}&a.client={}&a.format={}", one.partitions, one.client, one.format),
            true,
        )?;
    }
    Ok(())
}

fn read(file: Inside, source: &Source, is_first: bool, asked: &Asked, args: &args::Given) -> Result<Records> {
    let records = keys::read(file, source, is_first, asked, args)?;
    if !is_first && records.observed.is_none() {
        return Err(asked.words.text("cli.noPartitions").into());
    }
    Ok(records)
}

/// The first file supplies the keys. Each file supplies the observed partitions of the topic at its position.
fn scenario(asked: &Asked, files: &[Records]) -> Result<(Scenario, Vec<Issue>)> {
    if files.len() > asked.settings().topic_count() {
        return Err(asked.words.with("cli.tooManyFiles", &[("n", &files.len().to_string())], 1).into());
    }
    if files.len() > 1 {
        terminal::note(&asked.words.text("cli.severalFiles"));
    }
    let observed = |index: usize| files.get(index)?.observed.clone();
    let given =
        Given { rows: files.first().map(|file| (Rc::clone(&file.keys), Vec::new())), seen: [0, 1].map(observed) };
    let (scenario, issues) = if let Some(counted) = files.first().and_then(|file| file.keys.counted()) {
        // A table of partition counts holds only for the settings in its header, so any change to them becomes an issue.
        let link = format!("{counted}&{}", asked.link.trim_start_matches("v1:"));
        link::read_beside(&link, &given, Some(&link::read_beside(counted, &given, None).0))
    } else {
        let topics = (0..files.len()).filter(|index| observed(*index).is_some()).filter_map(TopicId::new);
        let mut link = topics.fold(asked.link.clone(), |link, id| format!("{link}&{}.seen=*", id.id()));
        if files.first().is_some_and(|file| file.is_hex) {
            let settings = asked.settings();
            let fields = settings.topics().map(|(id, _)| format!("{}.format", id.id()));
            link.extend(fields.filter(|field| !asked.sets(field)).map(|field| format!("&{field}=hex")));
        }
        link::read_all(&link, &given, &(2..files.len()).map(observed).collect::<Vec<_>>(), None)
    };
    asked.refuse(&issues, scenario.data.columns())?;
    Ok((scenario, issues))
}
