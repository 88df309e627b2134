//! The parts of a sentence that are particular to the user's own scenario: its editable values, and the lookup of one key.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{Piece, SaidNext, Sentence, Text, Voice, shorten::cut};
use crate::{
    report::{Report, missing::MEMBERS},
    scenario::Panel,
};

impl Voice<'_> {
    /// The key of an own scenario that has one key and one topic.
    pub(super) fn only_key(&self) -> Option<&str> {
        let Report { settings, keys, .. } = self.report;
        let is_lookup = settings.is_own && self.report.is_single() && keys.distinct == 1 && !keys.counted;
        keys.rows.iter().find_map(|row| row.key.as_deref()).filter(|_| is_lookup)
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
            panel => Text::join(report.needed(panel).into_iter().map(|field| self.field(field))),
        };
        Sentence { counts, ..sentence }
    }

    /// The number that selects a noun's form. An empty field takes the plural.
    fn plural(&self, field: &str, value: u32) -> u32 {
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
