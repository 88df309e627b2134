//! Turns `--pattern` and `--share` into the link fields `patterns` and `shares`.

use copartition::report::{Origin, label};
use percent_encoding::{AsciiSet, utf8_percent_encode};

use super::arguments::Argument;
use super::request::Request;
use crate::Result;
use crate::args::questions::{Described, Share};
use crate::output::terminal;

pub fn add(request: &mut Request, Described { patterns, shares }: &Described) -> Result {
    let about = |id, name: &str| request.words.with(id, &[("given", &label(name.as_bytes()))], 1);
    for (index, Share { name, .. }) in shares.iter().enumerate() {
        if shares[..index].iter().any(|earlier| earlier.name == *name) {
            return Err(about("cli.shareTwice", name).into());
        }
        if !patterns.contains(name) && name.split_once('<').is_some_and(|(_, rest)| rest.contains('>')) {
            terminal::note(&about("cli.shareOfKey", name));
        }
    }
    let entry = |name: &String| match shares.iter().find(|share| share.name == *name) {
        Some(share) => format!("{},{}", encode(name), share.percent),
        None => encode(name),
    };
    let keys = shares.iter().map(|share| &share.name).filter(|name| !patterns.contains(name));
    append(request, "--pattern", "patterns", patterns.iter().map(entry).collect());
    append(request, "--share", "shares", keys.map(entry).collect());
    Ok(())
}

/// Adds encoded entries to a field, after any that `--set` gave it.
fn append(request: &mut Request, flag: &'static str, field: &str, mut entries: Vec<String>) {
    if entries.is_empty() {
        return;
    }
    entries.splice(..0, request.builder.value(field).map(String::from));
    request.builder.add_fields(&format!("{field}={}", entries.join(";")), Origin::Given);
    request.arguments.insert(field.into(), Argument::Flag(flag));
}

/// Percent-encodes the characters that have a meaning in a link's list of keys.
fn encode(text: &str) -> String {
    const SIGNS: &AsciiSet = &AsciiSet::EMPTY.add(b'%').add(b'&').add(b';').add(b',').add(b'+').add(b'!').add(b' ');
    utf8_percent_encode(text, SIGNS).to_string()
}
