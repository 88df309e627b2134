//! The filter for query engines: one key per line in, its partition in each topic out.

use std::io::{self, Read};

use copartition::builder::Defaults;
use copartition::hash::Digest;
use copartition::key::{Format, KeyError};
use copartition::partitioner::{PartitionCount, Partitioner, Placement, Rule};
use copartition::report::label;
use copartition::say::Words;
use copartition::scenario::{Scenario, Setting, Shards, Topic, Written};
use memchr::memchr;

use crate::input::request::Request;
use crate::input::source::Source;
use crate::input::warnings::Warnings;
use crate::input::{stream, unused};
use crate::output::{refusal, terminal};
use crate::{Result, args};

/// Filters all input, then reports the keys that a serializer rejected.
pub fn run(args: &args::Filter) -> Result {
    let request = request(args)?;
    let scenario = scenario(&request)?;
    require_values(&request)?;
    let separator = |index| if args.rest || index + 1 < scenario.topic_count() { '\t' } else { '\n' };
    let mut sides: Vec<_> =
        scenario.topics().map(|(id, topic)| Side::new(topic, &args.null, separator(id.index()))).collect();
    for source in if request.sources.is_empty() { &[Source::Stdin] } else { &request.sources[..] } {
        // No hint on a silent stdin: query engines may be slow to start, and may treat output on stderr as a failure.
        let input = source.open(None).map_err(|error| source.about(error))?;
        filter(input, &mut sides, args, &request.words)?;
    }
    for ((id, _), side) in scenario.topics().zip(&sides) {
        for message in side.rejections(&request.words) {
            terminal::warning(&format!("{}.format: {message}", id.id()));
        }
    }
    Ok(())
}

pub(super) fn request(args: &args::Filter) -> Result<Request> {
    let mut request = Request::of_command(&args.scenario)?;
    if args.scenario.consumers.is_some() {
        request.warn_unused("--consumers", "copartition partitions");
    }
    Ok(request)
}

/// Fails without a partition count or a schema id, and names the topics for which the default client is assumed.
fn require_values(request: &Request) -> Result {
    let (settings, words) = (request.builder.settings(), &request.words);
    // A link omits the values that are its defaults.
    let lacks = |setting: Setting| {
        if request.builder.has_link() { settings.assumes(setting) } else { !request.sets(&setting.field()) }
    };
    let (mut missing, mut clients) = (Vec::new(), Vec::new());
    for (id, topic) in settings.topics() {
        let required = [Some(Setting::Partitions(id)), topic.format.has_schema().then_some(Setting::Schema(id))];
        missing
            .extend(required.into_iter().flatten().filter(|one| lacks(*one)).map(|one| format!("{}=N", one.field())));
        clients.extend(lacks(Setting::Client(id)).then(|| format!("{}.client={}", id.id(), topic.client.id())));
    }
    if !missing.is_empty() {
        return Err(words.with("cli.filter.needs", &[("flags", &missing.join(" "))], 1).into());
    }
    if !clients.is_empty() {
        terminal::note(&words.with("cli.filter.assumed", &[("flags", &clients.join(" "))], 1));
    }
    Ok(())
}

/// The scenario, provided that a key alone determines its partitions.
pub fn scenario(request: &Request) -> Result<Scenario> {
    let (scenario, issues) = request.builder.finish(Defaults::Example);
    // The keys are those that are read, whatever the link has, and without their columns.
    let issues: Vec<_> =
        issues.into_iter().filter(|issue| issue.field != "rows" && !issue.field.ends_with(".key")).collect();
    request.refuse(&issues, &[])?;
    refuse(&scenario, request)?;
    unused::warn(request, &scenario, &mut Warnings::default());
    Ok(scenario)
}

/// Ends where a partition hangs on chance, or on more than a key.
fn refuse(scenario: &Scenario, request: &Request) -> Result {
    let stop = |id: &str, field: &str, client: &str| {
        Err(request.words.with(&format!("cli.filter.{id}"), &[("field", field), ("client", client)], 1).into())
    };
    if let Some(field) = ["patterns", "shares"].into_iter().find(|field| request.sets(field)) {
        return stop("drawn", field, "");
    }
    if scenario.drawn.is_some() {
        return stop("drawn", "workload", "");
    }
    let keyed_by = |field: &str| request.builder.value(field).unwrap_or_default();
    for (id, topic) in scenario.topics() {
        let side = id.id();
        match topic.partitioner().rule {
            _ if keyed_by(&format!("{side}.key")) != keyed_by("a.key") => {
                return stop("column", &format!("{side}.key"), "");
            }
            _ if topic.keyed.salt > 1 => return stop("salt", &format!("{side}.salt"), ""),
            _ if topic.null_share > 0 => return stop("null", &format!("{side}.null"), ""),
            Rule::Hash(..) | Rule::IgnoresKey(Placement::At(_)) => {}
            _ => {
                refusal::client(topic.client.id(), &request.words);
                return stop("client", &format!("{side}.client"), topic.client.id());
            }
        }
    }
    Ok(())
}

/// A topic, and the texts of its partitions.
pub struct Side {
    partitioner: Partitioner,
    partitions: PartitionCount,
    shards: Shards,
    written: Written,
    /// For each partition its number with what stands behind it, and how long that is.
    texts: Vec<([u8; TEXT], usize)>,
    /// The same for none.
    null: Vec<u8>,
    /// The first key of each kind that the format could not take, and how many there were.
    refused: Vec<(KeyError, Vec<u8>, u32)>,
}

/// What a client makes of a key before a count divides it.
type Hashed = std::result::Result<Digest, Placement>;

/// Room for the largest number and what stands behind it.
const TEXT: usize = 8;

impl Side {
    pub fn new(topic: &Topic, null: &str, behind: char) -> Self {
        let text = |partition: u32| {
            let text = format!("{partition}{behind}");
            let mut bytes = [0; TEXT];
            bytes[..text.len()].copy_from_slice(text.as_bytes());
            (bytes, text.len())
        };
        Self {
            partitioner: *topic.partitioner(),
            partitions: topic.partitions,
            shards: topic.shards.clone(),
            written: topic.serializer(),
            texts: (0..topic.partitions.get()).map(text).collect(),
            null: format!("{null}{behind}").into_bytes(),
            refused: Vec::new(),
        }
    }

    /// The hash of a key, or where its record goes without; an error where the format cannot take it.
    #[inline]
    fn hashed(&mut self, key: Option<&[u8]>, is_ascii: bool) -> std::result::Result<Hashed, KeyError> {
        match key {
            // ASCII is the same bytes in UTF-8.
            Some(key) if !(is_ascii && self.written.format == Format::Text) => match self.written.bytes(key) {
                Ok(bytes) => Ok(self.partitioner.digest(Some(&bytes))),
                Err(error) => {
                    self.refuse(error, key);
                    Err(error)
                }
            },
            key => Ok(self.partitioner.digest(key)),
        }
    }

    /// The key's partition, if it has a fixed one.
    pub fn partition(&mut self, key: Option<&[u8]>, is_ascii: bool) -> std::result::Result<Option<u32>, KeyError> {
        self.hashed(key, is_ascii).map(|hashed| self.at(hashed))
    }

    /// A message for each reason why the serializer rejected keys.
    pub fn rejections(&self, words: &Words) -> Vec<String> {
        let message = |(error, key, count): &(KeyError, Vec<u8>, u32)| {
            words.with(
                &format!("issue.{}", error.code()),
                &[("given", &label(key)), ("n", &words.count(*count))],
                *count,
            )
        };
        self.refused.iter().map(message).collect()
    }

    #[cold]
    fn refuse(&mut self, error: KeyError, key: &[u8]) {
        match self.refused.iter_mut().find(|(known, ..)| *known == error) {
            Some((.., count)) => *count = count.saturating_add(1),
            None => self.refused.push((error, key.to_vec(), 1)),
        }
    }

    /// The partition that a hash leads to, if there is one.
    #[inline]
    fn at(&self, hashed: Hashed) -> Option<u32> {
        match hashed {
            // Nearly all rules end in a division, which takes half the time where nothing else is request.
            Ok(digest) => Some(match self.partitioner.dividend(digest) {
                Some(dividend) => dividend % self.partitions.get(),
                None => self.shards.reduce(&self.partitioner, digest, self.partitions),
            }),
            Err(Placement::At(partition)) => Some(partition),
            Err(_) => None,
        }
    }

    #[inline]
    pub fn write(&self, partition: Option<u32>, out: &mut Vec<u8>) {
        match partition.and_then(|partition| self.texts.get(partition as usize)) {
            Some((text, len)) => {
                let end = out.len() + len;
                out.extend_from_slice(text);
                out.truncate(end);
            }
            None => out.extend_from_slice(&self.null),
        }
    }
}

/// A key that one topic's serializer rejects has no partition in any topic, as in the report.
fn filter(input: impl Read, sides: &mut [Side], args: &args::Filter, words: &Words) -> io::Result<()> {
    // The common case is unrolled, and hashes a key once if it can.
    if let [a, b] = sides {
        let is_hashed_once = a.partitioner == b.partitioner && a.written == b.written;
        return map_keys(input, args, words, |key, is_ascii, out| {
            let places = match a.hashed(key, is_ascii) {
                Ok(hashed) if is_hashed_once => [a.at(hashed), b.at(hashed)],
                Ok(hashed) => b.hashed(key, is_ascii).map_or([None; 2], |of_b| [a.at(hashed), b.at(of_b)]),
                Err(_) => [None; 2],
            };
            a.write(places[0], out);
            b.write(places[1], out);
        });
    }
    map_keys(input, args, words, |key, is_ascii, out| {
        let start = out.len();
        if sides.iter_mut().try_for_each(|side| side.partition(key, is_ascii).map(|at| side.write(at, out))).is_err() {
            out.truncate(start);
            for side in &*sides {
                side.write(None, out);
            }
        }
    })
}

/// Applies `--null` and `--rest` around `map`.
fn map_keys(
    input: impl Read,
    args: &args::Filter,
    words: &Words,
    mut map: impl FnMut(Option<&[u8]>, bool, &mut Vec<u8>),
) -> io::Result<()> {
    stream::map_lines(input, words, |line, is_ascii, out| {
        let tab = if args.rest { memchr(b'\t', line) } else { None };
        let (key, rest) = tab.map_or((line, None), |tab| (&line[..tab], line.get(tab + 1..)));
        map((key != args.null.as_bytes()).then_some(key), is_ascii, out);
        if args.rest {
            out.extend_from_slice(rest.unwrap_or_default());
            out.push(b'\n');
        }
    })
}
