//! Observations as a link stores them: facts of the form `field+name+1,2,,4`, joined by `;`. An empty number is unknown.
//! `source+KIND` starts a source, and [`Field`] lists the fields.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use crate::{
    assignor::Assignor,
    percent::{PLAIN, decode_text, encode},
};

mod kind;

pub(crate) use kind::{ClusterError, Field, Note, SourceKind};

/// The largest number. JavaScript represents it exactly, and 16,384 of them add up without overflow.
pub(crate) const MAX_VALUE: u64 = 999_999_999_999_999;
/// The most partitions of a topic, and the most consumers of a group.
pub(crate) const MAX_COUNT: usize = 10_000;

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
    pub kind: SourceKind,
    pub facts: Vec<Fact>,
    /// By consumer, as pasted. A link does not store them.
    pub client_ids: Vec<String>,
}

/// One statement of a source. Its [`Field`] says what the name and the values mean.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fact {
    pub field: Field,
    pub name: String,
    pub values: Vec<Option<u64>>,
}

impl Fact {
    pub fn at(&self, index: usize) -> Option<u64> {
        *self.values.get(index)?
    }

    /// `None` for any other field, and for a note that this version does not know. Such a note has no effect, but stays in the link.
    pub fn note(&self) -> Option<Note> {
        (self.field == Field::Note).then(|| Note::from_id(&self.name))?
    }
}

impl Source {
    pub fn new(kind: SourceKind) -> Self {
        Self { kind, ..Self::default() }
    }

    pub fn push(&mut self, field: Field, name: &str, values: &[Option<u64>]) {
        self.facts.push(Fact { field, name: name.replace(char::is_control, "\u{fffd}"), values: values.into() });
    }

    #[cfg(feature = "data")]
    pub fn add_note(&mut self, note: Note) {
        self.add_note_with(note, &[]);
    }

    /// Adds a note with the numbers in its message.
    #[cfg(feature = "data")]
    pub fn add_note_with(&mut self, note: Note, values: &[Option<u64>]) {
        self.push(Field::Note, note.id(), values);
    }

    pub fn all(&self, field: Field) -> Vec<&Fact> {
        self.facts.iter().filter(|fact| fact.field == field).collect()
    }

    pub fn get(&self, field: Field) -> Option<&Fact> {
        self.facts.iter().find(|fact| fact.field == field)
    }

    /// The name of the first fact of a field, or the empty string.
    pub fn name(&self, field: Field) -> &str {
        self.get(field).map_or("", |fact| &fact.name)
    }

    pub fn has_note(&self, note: Note) -> bool {
        self.facts.iter().any(|fact| fact.note() == Some(note))
    }

    /// The sources in the value of a link field; `None` if it is damaged.
    pub fn read(text: &str) -> Option<Vec<Self>> {
        let mut sources = Vec::new();
        for fact in text.split(';').filter(|fact| !fact.is_empty()) {
            let (field, rest) = fact.split_once('+')?;
            if field == "source" {
                sources.push(Self::new(SourceKind::from_id(rest)?));
                continue;
            }
            let field = Field::from_id(field)?;
            let mut parts = rest.split('+');
            let name = decode_text(parts.next()?);
            let mut values = Vec::new();
            if let Some(numbers) = parts.next() {
                for number in numbers.split(',') {
                    values.push(if number.is_empty() { None } else { Some(number.parse().ok()?) });
                }
            }
            let max_values = if field == Field::Slots { 2 * usize::from(crate::redis::SLOTS) } else { MAX_COUNT };
            if values.len() > max_values || values.iter().any(|value| *value > Some(MAX_VALUE)) {
                return None;
            }
            sources.last_mut()?.push(field, &name, &values);
        }
        Some(sources)
    }

    /// The value of a link field with these sources.
    pub fn write(sources: &[Self]) -> String {
        let mut out = String::new();
        for source in sources {
            out += if out.is_empty() { "source+" } else { ";source+" };
            out += source.kind.id();
            for Fact { field, name, values } in &source.facts {
                for part in [";", field.id(), "+", &encode(name.as_bytes(), PLAIN)] {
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

#[cfg(test)]
mod tests {
    use super::{Note, Source};

    #[test]
    fn an_unknown_note_has_no_effect_and_stays_in_the_link() {
        let text = "source+offsets;note+from-a-later-version+3;note+rounded";
        let sources = Source::read(text).unwrap();
        assert_eq!([0, 1].map(|index| sources[0].facts[index].note()), [None, Some(Note::RoundedSizes)]);
        assert_eq!(Source::write(&sources), text);
    }

    #[test]
    fn an_unknown_kind_or_field_is_damage() {
        assert_eq!(Source::read("source+other"), None);
        assert_eq!(Source::read("source+offsets;other+t+1"), None);
    }
}
