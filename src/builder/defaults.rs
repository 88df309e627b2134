//! Marks the settings that were not given as assumed.

use alloc::{string::String, vec::Vec};

use super::Builder;
use crate::{
    report::Origin,
    scenario::{Issue, Join, Panel, Scenario, Setting, link},
};

/// Fields that only choose a view. With nothing else, they ask for the example.
const VIEW_FIELDS: [&str; 5] = ["panel", "lang", "theme", "by", "pin"];
/// Fields that apply only to keys that are inserted into Redis key patterns.
const PATTERN_FIELDS: [&str; 4] = ["redis.a", "redis.b", "redis.more", "tags"];

impl Builder {
    /// Whether it describes the user's own system.
    pub(super) fn is_own(&self) -> bool {
        let has_input = !self.keys.is_empty() || !self.output.is_empty();
        !self.has_link && (has_input || self.set_fields().any(|field| !VIEW_FIELDS.contains(&field)))
    }

    /// The scenario with `origin=own`, which takes nothing from the example.
    pub(super) fn read_own(&self) -> (Scenario, Vec<Issue>) {
        let has_several_topics = match self.counted_link() {
            Some(header) => link::read(header, None).0.topic_count() > 1,
            None => self.other_topic().is_some() || ["topics", "join", "pair"].iter().any(|field| self.is_set(field)),
        };
        let mut first = Self::default();
        first.set("origin", "own", Origin::Assumed).set("topics", 1 + u8::from(has_several_topics), Origin::Assumed);
        // Each of these is given as soon as a later field, or cluster output, sets it.
        first.assume(listable(&Scenario::default()));
        if PATTERN_FIELDS.iter().any(|field| self.is_set(field)) {
            first.set("redis.keys", "patterns", Origin::Assumed);
        }
        let mut own = self.clone();
        own.output.retain(|field| !self.completes_example(&field.name));
        own.settings.retain(|field| !self.completes_example(&field.name));
        own.output.splice(..0, first.settings);
        if !self.is_set("join") {
            own.set("join", default_join(&self.settings(), has_several_topics).id(), Origin::Assumed);
        }
        let (mut scenario, issues) = own.read();
        scenario.assumed.extend(self.lower_bounds(&scenario));
        (scenario, issues)
    }

    /// Replaces the list of assumed settings.
    pub(crate) fn assume(&mut self, settings: impl Iterator<Item = Setting>) {
        self.set("assumed", assumed_value(settings), Origin::Assumed);
    }

    /// The settings that the fields mark as assumed. They follow their topics when `pair` reorders them.
    pub(super) fn assumed(&self) -> Vec<Setting> {
        self.read_without_keys(&[]).assumed
    }

    /// Whether a field was added only to complete the example, such as one topic's partition count for the other.
    fn completes_example(&self, field: &str) -> bool {
        !self.is_set(field) && (field == "assumed" || matches!(Setting::set_by(field), Some(Setting::Partitions(_))))
    }

    /// The partition counts of which the records show only a lower bound.
    fn lower_bounds(&self, scenario: &Scenario) -> Vec<Setting> {
        let assumed = self.assumed();
        let sampled = scenario.topics().map(|(id, _)| id).filter(|topic| !scenario.records_of(*topic).is_empty());
        sampled.map(Setting::Partitions).filter(|count| assumed.contains(count)).collect()
    }
}

/// The value of the link field `assumed`.
pub(super) fn assumed_value(settings: impl Iterator<Item = Setting>) -> String {
    settings.map(Setting::field).collect::<Vec<_>>().join(",")
}

/// The settings that the link field `assumed` can list, apart from the number of topics.
fn listable(scenario: &Scenario) -> impl Iterator<Item = Setting> {
    let of_topics = scenario.topics().flat_map(|(id, _)| [Setting::Partitions(id), Setting::Client(id)]);
    of_topics.chain([Setting::Consumers, Setting::Masters])
}

/// Naming several topics asks whether they can be joined, except in the panels that apply to unrelated topics too.
fn default_join(settings: &Scenario, has_several_topics: bool) -> Join {
    if has_several_topics && !matches!(settings.view.panel, Panel::Consumers | Panel::Load) {
        Join::Keyed
    } else if settings.observed.is_empty() {
        Join::None
    } else {
        // Cluster output decides this itself.
        settings.join
    }
}
