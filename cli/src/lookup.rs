//! `copartition key` and `copartition slot`: one line of output per key.

use std::ffi::OsString;

use copartition::key::Format;
use copartition::redis;
use copartition::say::Words;

use crate::asked::{self, Asked};
use crate::input::Source;
use crate::partitions::{self, Side};
use crate::{Result, args, stream, terminal};

pub fn partition(args: &args::Key) -> Result {
    let format = args.format.iter().map(|format| asked::field("a.format", format));
    let schema = args.schema.iter().map(|id| asked::field("a.schema", id));
    let asked = Asked::new(&args::Scenario {
        words: format.chain(schema).map(OsString::from).collect(),
        partitions: Some(args.partitions),
        client: args.client.clone(),
        lang: args.keys.lang,
        ..args::Scenario::default()
    })?;
    let topic = partitions::scenario(&asked)?.a;
    if topic.format == Format::Pattern {
        return Err(asked.words.text("cli.needsPattern").into());
    }
    if topic.format.has_schema() && args.schema.is_none() {
        return Err(asked.words.with("cli.needsSchema", &[("given", topic.format.id())], 1).into());
    }
    if args.client.is_none() && args.keys.keys.is_empty() {
        terminal::note(&asked.words.with("cli.assumed", &[("flags", "--client java")], 1));
    }
    let mut side = Side::new(&topic, args::NULL, '\n');
    each_key(&args.keys, &asked.words, |key, out| {
        let partition = side.partition(Some(key), false).ok().flatten();
        side.write(partition, out);
    })?;
    let rejected = side.rejections(&asked.words);
    if rejected.is_empty() { Ok(()) } else { Err(rejected.join(" ").into()) }
}

pub fn slot(args: &args::Keys) -> Result {
    each_key(args, &asked::words(args.lang), |key, out| {
        out.extend_from_slice(redis::slot(key).get().to_string().as_bytes());
        out.push(b'\n');
    })
}

/// Answers the keys in the arguments, or else each line of stdin.
fn each_key(args: &args::Keys, words: &Words, mut answer: impl FnMut(&[u8], &mut Vec<u8>)) -> Result {
    if !args.keys.is_empty() && args.keys != ["-"] {
        let mut out = Vec::new();
        args.keys.iter().for_each(|key| answer(key.as_encoded_bytes(), &mut out));
        return Ok(terminal::write_data(&out)?);
    }
    let mut has_warned = false;
    Ok(stream::map_lines(Source::Stdin.open(Some(words))?, |key, _, out| {
        if !has_warned && (key.ends_with(b"\r") || key.starts_with("\u{feff}".as_bytes())) {
            has_warned = true;
            terminal::warning(&words.text("cli.windowsText"));
        }
        answer(key, out);
    })?)
}
