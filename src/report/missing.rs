//! What a panel needs before it can answer: values that the user's own scenario has not set, or records from more than one partition.

use alloc::vec::Vec;

use super::Report;
use crate::scenario::{Join, Panel, TopicId, replay::Story};

/// The link field of the group size.
pub(crate) const MEMBERS: &str = "members";

impl Report {
    /// The link fields of the partition counts and the group size that a panel's answer depends on, in link order.
    pub(crate) fn needed(&self, panel: Panel) -> Vec<&'static str> {
        let is_keyed = self.settings.join == Join::Keyed.id();
        let is_joined = self.settings.join != Join::None.id();
        let needs = |id: &TopicId| {
            let is_compared = id.index() < 2;
            match panel {
                Panel::Alignment if self.is_single() => false,
                Panel::Mapping | Panel::Alignment | Panel::Trace | Panel::Load => is_compared || is_keyed,
                Panel::Consumers => true,
                // Records identify the count of their own topic.
                Panel::Producer => is_joined && (is_compared || is_keyed) && self.coverage(id.id()).is_none(),
                Panel::Change => self.change.as_ref().is_some_and(|change| change.of == id.id() || is_keyed),
                // A planned topic with neither a count nor records is a new one.
                Panel::Plan | Panel::Lag => self.plan.as_ref().is_some_and(|plan| {
                    if plan.of == id.id() { plan.current.and(self.coverage(plan.of)).is_some() } else { is_keyed }
                }),
                Panel::Records => self.records.as_ref().is_some_and(|records| match records.story {
                    Story::Join => is_compared && is_joined,
                    Story::Resize => records.of == id.id(),
                }),
                Panel::Redis => false,
            }
        };
        let counts = (0..self.settings.topics as usize).map_while(TopicId::new).filter(needs).map(TopicId::id);
        let mut fields: Vec<_> = counts.collect();
        let is_replayed = panel == Panel::Records && !fields.is_empty();
        fields.extend((is_replayed || matches!(panel, Panel::Consumers | Panel::Plan | Panel::Lag)).then_some(MEMBERS));
        fields
    }

    /// The fields that a panel needs and that have only a placeholder.
    pub(crate) fn missing_in(&self, panel: Panel) -> Vec<&'static str> {
        if !self.settings.is_own || self.observations().is_some() {
            return Vec::new();
        }
        self.needed(panel).into_iter().filter(|field| self.is_unset(field)).collect()
    }

    /// Whether a field of an own scenario has only a placeholder. A partition count that follows from records is not one.
    pub(crate) fn is_unset(&self, field: &str) -> bool {
        let settings = &self.settings;
        let count = if field == "a" { settings.a.partitions } else { settings.b.partitions };
        let is_bound = self.coverage(field).is_some_and(|seen| seen.least_count == count || seen.count == Some(count));
        settings.is_own && !is_bound && settings.assumed.iter().any(|assumed| assumed == field)
    }

    /// Whether a panel needs the traffic of the whole topic, and the keys are a sample of one partition.
    pub(crate) fn needs_wider_sample(&self, panel: Panel) -> bool {
        let weighs_traffic = match panel {
            Panel::Plan | Panel::Lag => true,
            Panel::Consumers => self.settings.join == Join::None.id(),
            _ => false,
        };
        weighs_traffic
            && self.observations().is_none()
            && self.biased_sample().is_some_and(|(_, coverage)| coverage.partitions == 1)
    }

    /// Whether this is an own scenario with several topics that the user has not joined.
    pub(crate) fn is_unjoined(&self) -> bool {
        self.settings.is_own && !self.is_single() && self.settings.join == Join::None.id()
    }

    /// Whether this is an own scenario with one key in one topic.
    pub(crate) fn is_lookup(&self) -> bool {
        self.settings.is_own && self.is_single() && self.keys.distinct == 1 && !self.keys.counted
    }

    fn coverage(&self, topic: &str) -> Option<&super::evidence::Coverage> {
        let found = match topic {
            "a" => &self.evidence.a,
            "b" => &self.evidence.b,
            _ => return None,
        };
        found.as_ref().map(|found| &found.coverage)
    }
}
