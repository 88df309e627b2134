//! `copartition key` and `copartition slot`: one line of output per key.

use copartition::key::Format;
use copartition::redis;
use copartition::say::Words;

use super::partitions::{self, Side};
use crate::input::request::{self, Request};
use crate::input::source::Source;
use crate::input::stream;
use crate::output::{hints, terminal};
use crate::{Result, args};

pub fn partition(args: &args::Key) -> Result {
    let mut request = Request::new(args.keys.lang);
    request.declare("--format", "a.format", args.format.as_ref());
    request.declare("--schema", "a.schema", args.schema);
    request.set_topics(std::slice::from_ref(&args.partitions), args.client.as_deref())?;
    let topic = partitions::scenario(&request)?.a;
    if topic.format == Format::Pattern {
        return Err(request.words.text("cli.needsPattern").into());
    }
    if topic.format.has_schema() && args.schema.is_none() {
        return Err(request.words.with("cli.needsSchema", &[("given", topic.format.id())], 1).into());
    }
    if !request.sets("a.client") {
        return Err(hints::asks_for(&request.words, "--client ID", true).into());
    }
    let mut side = Side::new(&topic, args::NULL, '\n');
    each_key(&args.keys, &request.words, |key, out| {
        let partition = side.partition(Some(key), false).ok().flatten();
        side.write(partition, out);
    })?;
    let rejected = side.rejections(&request.words);
    if rejected.is_empty() { Ok(()) } else { Err(rejected.join(" ").into()) }
}

pub fn slot(args: &args::Keys) -> Result {
    each_key(args, &request::words(args.lang), |key, out| {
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
    Ok(stream::map_lines(Source::Stdin.open(Some(words))?, words, |key, _, out| answer(key, out))?)
}
