//! Names the example values that an answer about the user's keys depends on.

use alloc::{borrow::ToOwned, format, string::String, vec, vec::Vec};

use super::{Text, Voice, names};
use crate::scenario::Panel;

/// A part of the sentence, and the link fields that it names.
type Named = (Text, Vec<String>);

impl Voice<'_> {
    /// A sentence that lists the open panel's assumed values; empty if there are none.
    pub fn assumptions(&self) -> Text {
        let parts: Vec<_> = self.assumed_parts().iter().map(|(text, _)| text.plain()).collect();
        let list = (!parts.is_empty()).then(|| self.say("assumed.list", &[("list", parts.join("; ").into())]));
        Text::join([self.observed_caveats(), self.sample_caveats(), list.unwrap_or_default()])
    }

    /// The link fields that this sentence names.
    pub(super) fn assumed_fields(&self) -> Vec<String> {
        self.assumed_parts().into_iter().flat_map(|(_, fields)| fields).collect()
    }

    fn assumed_parts(&self) -> Vec<Named> {
        // Load that is computed from keys and drawn over the observed load depends on the settings.
        let is_observed = self.report.observations().is_some_and(|found| {
            found.views.first().is_none_or(|view| view.of != "partition" || view.computed().is_none())
        });
        if is_observed {
            return Vec::new();
        }
        let settings = &self.report.settings;
        let is_assumed = |field: &str| settings.assumed.iter().any(|assumed| assumed == field);
        let named = |field: &str, text: Text| is_assumed(field).then(|| (text, vec![field.to_owned()]));
        if self.report.panel() == Panel::Redis {
            return Vec::from_iter(named("masters", self.some("assumed.masters", settings.masters.into())));
        }
        // A plan is about one topic, and a new topic has no partition count yet.
        let plan = self.report.plan.as_deref();
        let mut parts = Vec::from_iter(named("topics", self.say("assumed.topics", &[])).filter(|_| plan.is_none()));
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
        if matches!(self.report.panel(), Panel::Consumers | Panel::Plan | Panel::Lag | Panel::Trace) {
            parts.extend(named("members", self.some("assumed.consumers", self.report.consumers.members)));
        }
        parts
    }
}
