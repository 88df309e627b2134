//! Conditions on a good answer that the simulation cannot check.

use crate::{
    key::Format,
    partitioner::catalog::stock_format,
    report::TopicSettings,
    say::{Voice, text::Text},
};

impl Voice<'_> {
    /// What replaces the promise that a join finds every record, where matching settings do not guarantee it.
    pub(in crate::say) fn join_caveat(&self) -> Option<Text> {
        let (a, b) = (&self.report.settings.a, &self.report.settings.b);
        let assumes_text =
            [a, b].iter().any(|topic| stock_format(&topic.client).is_some() && topic.format == Format::Text.id());
        let id = match () {
            () if assumes_text => "caveat.debezium",
            () if a.salt > 0 => "caveat.salt",
            () if a.format != b.format => "caveat.uuid",
            () => return None,
        };
        Some(self.say(id, &[]))
    }

    /// The warning for Java's `RoundRobinPartitioner` on an even partition count.
    ///
    /// Source: `apache/kafka`, pull requests 11326 (the cause, in 2.4) and 17620 (the fix, backported to 3.9).
    pub(in crate::say) fn round_robin_caveat(&self, topic: &TopicSettings) -> Option<Text> {
        let is_affected = topic.client == "java-round-robin" && topic.partitions.is_multiple_of(2);
        is_affected.then(|| self.say("caveat.roundRobin", &[("topic", self.name(topic).into())]))
    }
}
