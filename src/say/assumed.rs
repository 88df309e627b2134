//! Names the example values that an answer about the user's keys depends on.

use alloc::{format, vec::Vec};

use super::{Text, Voice, names};
use crate::scenario::Panel;

impl Voice<'_> {
    /// A sentence that lists the open panel's assumed values; empty if there are none.
    pub fn assumptions(&self) -> Text {
        // Load that is computed from keys and drawn over the observed load depends on the settings.
        let is_observed = self.report.observations().is_some_and(|found| {
            found.views.first().is_none_or(|view| view.of != "partition" || view.computed().is_none())
        });
        let settings = if is_observed { Text::default() } else { self.assumed_settings() };
        Text::join([self.observed_caveats(), settings])
    }

    fn assumed_settings(&self) -> Text {
        let settings = &self.report.settings;
        let is_assumed = |field: &str| settings.assumed.iter().any(|assumed| assumed == field);
        let mut parts = Vec::new();
        if self.report.panel() == Panel::Redis {
            parts.extend(is_assumed("masters").then(|| self.some("assumed.masters", settings.masters.into())));
        } else {
            // A plan is about one topic, and a new topic has no partition count yet.
            let plan = self.report.plan.as_deref();
            parts.extend((is_assumed("topics") && plan.is_none()).then(|| self.say("assumed.topics", &[])));
            for (id, topic, _) in self.shown_topics() {
                if plan.is_some_and(|plan| plan.of != id && plan.followers.is_empty()) {
                    continue;
                }
                let is_new = plan.is_some_and(|plan| plan.of == id && plan.current.is_none());
                let count = (is_assumed(id) && !is_new).then(|| self.some("say.partitions", topic.partitions).plain());
                let client = is_assumed(&format!("{id}.client")).then(|| names::title(&topic.client, &self.words));
                let values = count.into_iter().chain(client).collect::<Vec<_>>().join(", ");
                parts.extend((!values.is_empty()).then(|| format!("{} ({values})", self.name(topic)).into()));
            }
            let has_consumers =
                matches!(self.report.panel(), Panel::Consumers | Panel::Plan | Panel::Lag | Panel::Trace)
                    && is_assumed("members");
            parts.extend(has_consumers.then(|| self.some("assumed.consumers", self.report.consumers.members)));
        }
        if parts.is_empty() {
            return Text::default();
        }
        self.say("assumed.list", &[("list", parts.iter().map(Text::plain).collect::<Vec<_>>().join("; ").into())])
    }
}
