//! Observations as a link stores them: facts of the form `field+name+1,2,,4`, joined by `;`. An empty number is unknown.
//! `docs/cluster-output.md` lists the fields.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use crate::{
    assignor::Assignor,
    percent::{decode_text, encode},
};

/// The largest number. JavaScript represents it exactly, and 16,384 of them add up without overflow.
pub(crate) const MAX_VALUE: u64 = 999_999_999_999_999;
/// The most partitions of a topic, and the most consumers of a group.
pub(crate) const MAX_COUNT: usize = 10_000;

const KINDS: &str = "group offsets log-dirs counts topics streams ksql config crossslot command layout masters slot-stats bigkeys \
    memkeys lfu hotkeys monitor sample redis-error keyspace tags commandstats rebalance internal-topic";
const FIELDS: &str = "group members held assignor client format note count end records bytes lag owner master slots key total error command move \
    start time compacted type expected failed open";

/// The parsed output of Kafka and Redis tools, and which part of it to diagnose. The default has no output.
///
/// To add output, parse a [link](crate::scenario::link) with the fields that `input::classify` returns for it. The [module
/// documentation](crate::observed) has an example.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Observed {
    /// In the order in which they were added.
    pub(crate) sources: Vec<Source>,
    /// The name of the consumer group to diagnose. If it is empty or not in the output, the group with the most lag on one topic is
    /// diagnosed.
    pub group: String,
    /// The name of the topic whose partitions are shown. If it is empty or not in the output, the topic with the most serious finding is
    /// shown.
    pub topic: String,
    /// A number of consumers to simulate with the observed traffic, for comparison with the real assignment; 0 keeps the group's size.
    pub members: u32,
    /// An assignor to simulate with the observed traffic, for comparison with the real assignment; `None` keeps the group's, or uses range
    /// if that is unknown.
    pub assignor: Option<Assignor>,
    /// The seconds between the last two runs of the command that gave offsets and lag; 0 to take them from `date` lines in the output, if
    /// any.
    pub interval: u32,
    /// Whether to answer from the scenario's keys even where the tool output has an answer too; `false` by default. See
    /// [`Diagnosis::shown`](super::Diagnosis::shown).
    pub computed: bool,
}

/// The output of one command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Source {
    pub kind: &'static str,
    pub facts: Vec<Fact>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fact {
    pub field: &'static str,
    pub name: String,
    pub values: Vec<Option<u64>>,
}

impl Fact {
    pub fn at(&self, index: usize) -> Option<u64> {
        *self.values.get(index)?
    }
}

impl Source {
    pub fn new(kind: &'static str) -> Self {
        Self { kind, facts: Vec::new() }
    }

    pub fn push(&mut self, field: &'static str, name: &str, values: &[Option<u64>]) {
        self.facts.push(Fact { field, name: name.replace(char::is_control, "\u{fffd}"), values: values.into() });
    }

    pub fn all(&self, field: &str) -> Vec<&Fact> {
        self.facts.iter().filter(|fact| fact.field == field).collect()
    }

    pub fn get(&self, field: &str) -> Option<&Fact> {
        self.facts.iter().find(|fact| fact.field == field)
    }

    /// The name of the first fact of a field, or the empty string.
    pub fn name(&self, field: &str) -> &str {
        self.get(field).map_or("", |fact| &fact.name)
    }

    pub fn has_note(&self, note: &str) -> bool {
        self.facts.iter().any(|fact| fact.field == "note" && fact.name == note)
    }

    /// The sources in the value of a link field; `None` if it is damaged.
    pub fn read(text: &str) -> Option<Vec<Self>> {
        let known = |list: &'static str, id: &str| list.split(' ').find(|known| *known == id);
        let mut sources = Vec::new();
        for fact in text.split(';').filter(|fact| !fact.is_empty()) {
            let (field, rest) = fact.split_once('+')?;
            if field == "source" {
                sources.push(Self::new(known(KINDS, rest)?));
                continue;
            }
            let mut parts = rest.split('+');
            let name = decode_text(parts.next()?);
            let mut values = Vec::new();
            if let Some(numbers) = parts.next() {
                for number in numbers.split(',') {
                    values.push(if number.is_empty() { None } else { Some(number.parse().ok()?) });
                }
            }
            let most = if field == "slots" { 2 * usize::from(crate::redis::SLOTS) } else { MAX_COUNT };
            if values.len() > most || values.iter().any(|value| *value > Some(MAX_VALUE)) {
                return None;
            }
            sources.last_mut()?.push(known(FIELDS, field)?, &name, &values);
        }
        Some(sources)
    }

    pub fn write(sources: &[Self]) -> String {
        let mut out = String::new();
        for source in sources {
            out += if out.is_empty() { "source+" } else { ";source+" };
            out += source.kind;
            for Fact { field, name, values } in &source.facts {
                for part in [";", field, "+", &encode(name.as_bytes(), b"-._~:/@")] {
                    out += part;
                }
                for (index, value) in values.iter().enumerate() {
                    out.push(if index == 0 { '+' } else { ',' });
                    if let Some(value) = value {
                        out += &value.to_string();
                    }
                }
            }
        }
        out
    }
}

impl Observed {
    /// Whether there is no tool output, whatever the other fields are.
    pub fn is_empty(&self) -> bool {
        self.sources.is_empty()
    }
}
