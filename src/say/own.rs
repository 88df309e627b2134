//! The parts of a sentence that are particular to the user's own scenario: its editable values, and the lookup of one key.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{Piece, SaidNext, Sentence, Text, Voice, shorten::cut};
use crate::{
    report::{Report, TopicSettings, missing::MEMBERS},
    scenario::Panel,
};

impl Voice<'_> {
    /// The key of an own scenario that has one key and one topic.
    pub(super) fn only_key(&self) -> Option<&str> {
        self.report.keys.rows.iter().find_map(|row| row.key.as_deref()).filter(|_| self.report.is_lookup())
    }

    /// A headline that the partition count and the client complete.
    pub(super) fn key_lead(&self, key: &str, partition: String) -> Text {
        self.say("own.key", &[("key", self.words.spoken(Some(key)).into()), ("a", partition.into())])
    }

    /// The only key's slot, which needs no partition count.
    pub(super) fn slot_of_only_key(&self) -> Option<SaidNext> {
        self.only_key().filter(|_| self.panel != Panel::Redis && self.report.settings.literal_keys)?;
        let slot = self.report.redis.spoken.as_ref()?.keys.first()?.slot;
        Some(SaidNext { panel: Panel::Redis.id(), text: self.plain("own.slot", &[("slot", slot.to_string().into())]) })
    }

    /// How the keys compare in topics that are not joined, and how to have the join checked.
    pub(super) fn unjoined(&self) -> Sentence {
        let Report { alignment, keys, .. } = self.report;
        let values = [("n", alignment.keys_together.into()), ("m", alignment.keys.into())];
        let lead = match keys.rows.iter().find(|row| row.key.is_some()) {
            _ if keys.counted => self.say("own.unjoined.records", &[("share", self.share(alignment.share_weight))]),
            Some(only) if keys.distinct == 1 => self.pinned(only),
            _ => self.say_of("own.unjoined", &values, alignment.keys_together),
        };
        Sentence::new(lead, self.with_others(self.say("own.unjoined.rest", &[])))
    }

    /// Whether the charts and tables of an own scenario would be empty.
    pub(super) fn is_blank(&self) -> bool {
        let Report { alignment, answer, change, load, settings, .. } = self.report;
        let is_blank = match self.panel {
            Panel::Mapping => load.a.keys + load.b.keys == 0,
            Panel::Alignment => alignment.keys == 0,
            Panel::Change => change.as_ref().is_none_or(|change| change.held.alignment.keys == 0),
            Panel::Trace => self.report.trace.is_none(),
            // The assignment needs no keys.
            Panel::Consumers => false,
            _ => matches!(answer.id, "no-keys" | "needs-keys" | "no-model"),
        };
        is_blank && settings.is_own && self.report.observations().is_none()
    }

    /// Gives a headline every value that its panel needs as an editable piece, whether it is set or not.
    pub(super) fn with_fields(&self, sentence: Sentence) -> Sentence {
        let (report, a) = (self.report, &self.report.settings.a);
        let counts = match self.panel {
            Panel::Redis => return sentence,
            Panel::Mapping | Panel::Trace | Panel::Load if report.is_single() => {
                let values = [
                    ("topic", self.name(a).into()),
                    ("a", self.settable("a", a.partitions)),
                    ("client", Piece::Choose { choose: "a.client", text: self.client(a) }.into()),
                ];
                self.say_of(
                    if sentence.runs_on() { "own.of" } else { "own.topic" },
                    &values,
                    self.plural("a", a.partitions),
                )
            }
            Panel::Consumers if report.topics.is_empty() => self.group_counts(),
            panel => match &report.needed(panel)[..] {
                ["a", "b", MEMBERS] if panel == Panel::Records && report.topics.is_empty() => self.group_counts(),
                ["a", "b"] if report.topics.is_empty() => return self.with_counts(sentence),
                fields => Text::join(fields.iter().map(|field| self.field(field))),
            },
        };
        Sentence { counts, ..sentence }
    }

    /// Whether the partition count of topic A or B is only a placeholder.
    pub(super) fn has_no_count(&self, topic: &TopicSettings) -> bool {
        self.report.is_unset(if core::ptr::eq(topic, &raw const self.report.settings.a) { "a" } else { "b" })
    }

    /// The number that selects a noun's form. An empty field takes the plural.
    pub(super) fn plural(&self, field: &str, value: u32) -> u32 {
        if self.report.is_unset(field) { 0 } else { value }
    }

    /// A sentence with one editable value. The overview has the counts of further topics once they are set.
    fn field(&self, field: &'static str) -> Text {
        let members = self.plural(MEMBERS, self.report.consumers.members);
        let pair = self.topics().map(|(id, topic, _)| (id, &topic.name, topic.partitions));
        let further = self.report.topics.iter().filter(|topic| self.report.is_unset(topic.id));
        let topics: Vec<_> = pair.into_iter().chain(further.map(|row| (row.id, &row.name, row.partitions))).collect();
        match topics.iter().find(|(id, ..)| *id == field) {
            Some(&(_, name, count)) => {
                let values = [("topic", cut(name, self.most_of_a_name).into()), ("n", self.settable(field, count))];
                self.say_of("own.count", &values, self.plural(field, count))
            }
            None if field != MEMBERS => Text::default(),
            None if self.panel == Panel::Plan => self.plan_fields(),
            None => self.say_of("own.members", &[("members", self.members())], members),
        }
    }

    /// The group size and the key stability that a plan is for.
    pub(super) fn plan_fields(&self) -> Text {
        let id = if self.report.settings.stable_keys { "plan.keys.stable" } else { "plan.keys.changing" };
        let members = self.plural(MEMBERS, self.report.consumers.members);
        let keys = Piece::Choose { choose: "plan.keys", text: self.words.text(id) };
        self.say_of("plan.fields", &[("members", self.members()), ("keys", keys.into())], members)
    }
}
