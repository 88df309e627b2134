//! Applies several client configurations to a scenario, one for each topic.

use alloc::{string::String, vec::Vec};

use super::Builder;
use crate::{
    observed::{Field, Note},
    report::Origin,
    scenario::{Panel, Scenario, Setting, TopicId, link},
};

impl Builder {
    /// Adds the link fields of client configurations, in the order of the topics. One that is only a consumer's applies to the group.
    ///
    /// Returns the number of topics that they describe.
    ///
    /// # Errors
    ///
    /// The key format of a further topic whose serializer or converter does not tell the key bytes, unless that is set.
    #[doc(hidden)]
    pub fn add_configurations(&mut self, configurations: &[String]) -> Result<usize, Setting> {
        let mut producers = Vec::new();
        for fields in configurations {
            let (alone, _) = link::read(fields, None);
            let is_consumer = states(&alone, Field::Assignor)
                && !states(&alone, Field::KeyFormat)
                && (!states(&alone, Field::Client) || notes(&alone, Note::DefaultPartitioner));
            if is_consumer || producers.is_empty() {
                self.add_output(fields);
            }
            producers.extend((!is_consumer).then_some(alone));
        }
        if producers.len() > 1 {
            if !self.is_set("topics") && self.settings().topic_count() < producers.len() {
                self.set("topics", producers.len(), Origin::Observed);
            }
            if !self.is_set("panel") {
                self.set("panel", Panel::Mapping.id(), Origin::Assumed);
            }
        }
        for (id, alone) in (0..).map_while(TopicId::new).zip(&producers).skip(1) {
            let [client, format] = [Setting::Client(id), Setting::Format(id)].map(Setting::field);
            let is_unsure = Note::UNREAD.into_iter().chain([Note::UnknownLibrary]).any(|note| notes(alone, note));
            if states(alone, Field::Client) && !is_unsure && !self.is_set(&client) {
                self.set(&client, alone.a.client.id(), Origin::Observed);
            }
            if states(alone, Field::KeyFormat) && !self.is_set(&format) {
                self.set(&format, alone.a.format.id(), Origin::Observed);
            }
            if Note::UNKNOWN_BYTES.into_iter().any(|note| notes(alone, note)) && !self.is_set(&format) {
                return Err(Setting::Format(id));
            }
        }
        Ok(producers.len())
    }
}

fn states(scenario: &Scenario, field: Field) -> bool {
    scenario.observed.sources.iter().any(|source| !source.name(field).is_empty())
}

fn notes(scenario: &Scenario, note: Note) -> bool {
    scenario.observed.sources.iter().any(|source| source.has_note(note))
}
