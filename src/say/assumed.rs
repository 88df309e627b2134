//! Names the example values that an answer about the user's keys depends on.

use alloc::{borrow::ToOwned, format, string::String, vec, vec::Vec};

use super::{Text, Voice, names};

/// A part of the sentence, and the link fields that it names.
pub(super) type Named = (Text, Vec<String>);

impl Voice<'_> {
    /// A value's description, if it is assumed.
    pub(super) fn assumed(&self, field: &str, text: Text) -> Option<Named> {
        self.report.settings.assumed.iter().any(|assumed| assumed == field).then(|| (text, vec![field.to_owned()]))
    }

    /// The assumed settings of the topics and the group.
    pub(super) fn assumed_group(&self) -> Vec<Named> {
        let members = self.assumed("members", self.some("assumed.consumers", self.report.consumers.members));
        self.assumed_topics().into_iter().chain(members).collect()
    }

    pub(super) fn assumed_topics(&self) -> Vec<Named> {
        let is_assumed = |field: &str| self.report.settings.assumed.iter().any(|assumed| assumed == field);
        // A plan is about one topic, and a new topic has no partition count yet.
        let plan = self.report.plan.as_deref();
        let mut parts =
            Vec::from_iter(self.assumed("topics", self.say("assumed.topics", &[])).filter(|_| plan.is_none()));
        for (id, topic, _) in self.shown_topics() {
            if plan.is_some_and(|plan| plan.of != id && plan.followers.is_empty()) {
                continue;
            }
            let is_new = plan.is_some_and(|plan| plan.of == id && plan.current.is_none());
            let (mut values, mut fields) = (Vec::new(), Vec::new());
            if is_assumed(id) && !is_new && !self.has_least_count(id) {
                values.push(self.some("say.partitions", topic.partitions).plain());
                fields.push(id.to_owned());
            }
            let client = format!("{id}.client");
            if is_assumed(&client) {
                values.push(names::title(&topic.client, &self.words));
                fields.push(client);
            }
            if !fields.is_empty() {
                parts.push((format!("{} ({})", self.name(topic), values.join(", ")).into(), fields));
            }
        }
        parts
    }
}
