//! Why the compared topics are co-partitioned or not, for the panels that are about the pair.

use alloc::{format, string::String, vec::Vec};

use super::{Note, Text, Voice, names, writers};
use crate::{
    key::Format,
    partitioner::{
        Partitioner, Reduction, Rule,
        catalog::{Flaw, resolve, row, stock_format},
    },
    report::{Report, is_computed},
};

impl Voice<'_> {
    /// How many keys line up, and whether that is worth anything.
    pub(super) fn lined_up(&self) -> Text {
        let Report { alignment, verdict, .. } = self.report;
        let (keys, together) = (alignment.keys, alignment.keys_together);
        match verdict.id {
            "not-needed" if !self.is_joined() => self.say("say.notJoined", &[]),
            "not-needed" => self.say("say.notNeeded", &[]),
            _ if self.report.keys.counted => self.records("say.records", alignment.share_weight),
            "aligned-by-luck" => self.some("say.byLuck", keys),
            "parted-consumers" if together == keys => self.some("say.split", keys),
            _ if together == keys => self.some("say.all", keys),
            _ if together == 0 => self.some("say.none", keys),
            _ => self.say_of("say.only", &[("n", together.into()), ("m", keys.into())], together),
        }
    }

    /// How much a join loses that looks for partners in the partition of the same number.
    pub(super) fn missed(&self) -> Text {
        match self.report.alignment.share_weight {
            Some(share) if share < 1.0 && self.report.settings.join == "keyed" => {
                // With other key bytes, a matching partition does not make a lookup hit.
                let is_exact = share == 0.0 || self.report.verdict.same_bytes || !self.broken().contains(&"key");
                self.say(
                    if is_exact { "say.missed" } else { "say.missed.atLeast" },
                    &[("share", self.share(Some(1.0 - share)))],
                )
            }
            _ => Text::default(),
        }
    }

    /// Which rules are broken, and how; the counts say for themselves that they differ.
    pub(super) fn cause(&self) -> Text {
        Text::join(self.broken().into_iter().map(|rule| match rule {
            "key" => self.other_bytes(),
            "partitioner" => self.other_hash(),
            _ => Text::default(),
        }))
    }

    /// Why a record and its partner have keys of different bytes.
    pub(super) fn other_bytes(&self) -> Text {
        let [(_, a, _), (_, b, _)] = self.topics();
        let (id, of_a, of_b) = if a.key != b.key {
            ("because.column", a.key.join(" + "), b.key.join(" + "))
        } else if names::format(a, &self.words) == names::format(b, &self.words) {
            return self.say("because.salt", &[]);
        } else if self.report.verdict.same_bytes {
            return self.say("caveat.sameBytes", &[]);
        } else {
            ("because.bytes", names::format(a, &self.words), names::format(b, &self.words))
        };
        let [topic_a, topic_b] = [a, b].map(|topic| self.name(topic));
        let values = [("a", of_a.into()), ("b", of_b.into()), ("topicA", topic_a.into()), ("topicB", topic_b.into())];
        self.say(id, &values)
    }

    /// Whether the topics are Kinesis streams with as many shards, whose ranges are not the same.
    pub(super) fn has_other_ranges(&self) -> bool {
        let [(_, a, _), (_, b, _)] = self.topics();
        let [rule_a, rule_b] = [a, b].map(|topic| resolve(&topic.client).map(|row| row.rule));
        rule_a == rule_b && a.partitions == b.partitions && a.shards != b.shards
    }

    /// Why the same bytes become different numbers.
    pub(super) fn other_hash(&self) -> Text {
        let [(_, a, _), (_, b, _)] = self.topics();
        let [client_a, client_b] = [a, b].map(|topic| self.client(topic));
        let rules = [a, b].map(|topic| resolve(&topic.client).map(|row| row.rule));
        let [hash_a, hash_b] = [a, b].map(|topic| names::hash(&topic.client, &self.words));
        let id = match rules {
            _ if self.report.settings.join == "foreign-key" => "why.foreignHash",
            _ if self.has_other_ranges() => "because.ranges",
            [Some(Rule::Hash(one, _)), Some(Rule::Hash(other, _))] if one == other => "because.sign",
            [Some(Rule::Hash(..)), Some(Rule::Hash(..))] => "because.hash",
            [Some(Rule::Hash(..)), _] => return self.say("say.undecided.rest", &[("client", client_b.into())]),
            _ => return self.say("say.undecided.rest", &[("client", client_a.into())]),
        };
        let values =
            [("a", client_a.into()), ("b", client_b.into()), ("hashA", hash_a.into()), ("hashB", hash_b.into())];
        self.say(id, &values)
    }

    /// How the assignor splits the pairs of equal numbers.
    pub(super) fn split(&self) -> Text {
        let Report { consumers, settings, .. } = self.report;
        if self.is_shared() {
            return self.say("say.shared.parts", &[]);
        }
        let (parted, numbers) = (consumers.numbers - consumers.numbers_together, consumers.numbers);
        let assignor = names::assignor(settings.assignor, &self.words);
        let values = [("n", parted.into()), ("m", numbers.into()), ("assignor", assignor.into())];
        self.say_of("say.consumers.split", &values, parted)
    }

    /// How the keys of both topics become partitions.
    pub(super) fn partitioners(&self) -> [Option<Partitioner>; 2] {
        self.topics().map(|(_, topic, _)| resolve(&topic.client))
    }

    /// The rules that are broken between the topics, whoever consumes them.
    pub(super) fn broken(&self) -> Vec<&'static str> {
        let off =
            self.report.verdict.lights.iter().filter(|light| light.needed && !light.on && light.id != "consumers");
        off.map(|light| light.id).collect()
    }

    /// Why it lines up or does not.
    pub(super) fn why(&self) -> Vec<Text> {
        let Report { settings, alignment, verdict, .. } = self.report;
        let (a, b) = (&settings.a, &settings.b);
        let off = self.broken();
        let both = |a: String, b: String| [("a", a.into()), ("b", b.into())];
        let partitioners = self.partitioners();
        let why = match verdict.id {
            // With several rules broken no single one gives the share.
            "count-differs" if off.len() > 1 => self.say("why.several", &[]),
            "count-differs" => {
                let [n, m] = alignment.chance_of;
                let values = [("a", a.partitions.into()), ("b", b.partitions.into()), ("n", n.into()), ("m", m.into())];
                self.say("why.count", &values)
            }
            "aligned-by-luck" => self.say(self.luck(&off), &[]),
            "not-needed" => self.say(&format!("why.{}", settings.join), &[]),
            "key-differs" => {
                let id = if a.key == b.key { "why.salt" } else { "why.column" };
                let [name_a, name_b] = [a, b].map(|topic| self.name(topic).into());
                let [a, b] = both(a.key.join(" + "), b.key.join(" + "));
                self.say(id, &[a, b, ("nameA", name_a), ("nameB", name_b)])
            }
            "bytes-differ" => {
                self.say("why.bytes", &both(names::format(a, &self.words), names::format(b, &self.words)))
            }
            "hash-differs" => {
                let is_hashed =
                    partitioners.iter().flatten().filter(|one| matches!(one.rule, Rule::Hash(..))).count() == 2;
                let id = match settings.join {
                    "foreign-key" => "why.foreignHash",
                    _ if self.has_other_ranges() => "because.ranges",
                    _ if is_hashed => "why.hash",
                    _ => "why.ignored",
                };
                self.say(id, &both(names::title(&a.client, &self.words), names::title(&b.client, &self.words)))
            }
            _ => self.join_caveat().unwrap_or_else(|| self.say("why.aligned", &[])),
        };
        let mut flaws: Vec<Flaw> = partitioners.iter().flatten().filter_map(|one| row(one.id)?.flaw).collect();
        flaws.dedup();
        flaws.retain(|_| off.contains(&"partitioner"));
        [why].into_iter().chain(flaws.into_iter().map(|flaw| self.say(&format!("flaw.{}", flaw.id()), &[]))).collect()
    }

    /// What is said where these keys line up although rules are broken: whether it is so for more than these, at counts that are
    /// powers of two, for ASCII, or with one partition.
    pub(super) fn luck(&self, off: &[&str]) -> &'static str {
        let [a, b] = self.topics().map(|(_, topic, _)| topic.partitions);
        let [Some(one), Some(other)] = self.partitioners() else { return "why.luck" };
        let is_ascii_only =
            |one: &Partitioner| matches!(row(one.id).and_then(|row| row.flaw), Some(Flaw::SignedBytes | Flaw::KeyCut));
        let has_all_bits = |reduction| matches!(reduction, Reduction::Mask | Reduction::Unsigned);
        match (one.rule, other.rule) {
            _ if (a, b) == (1, 1) => "why.luck.one",
            _ if off != ["partitioner"] => "why.luck",
            (Rule::Hash(hash, one), Rule::Hash(same, other))
                if hash == same && a.is_power_of_two() && has_all_bits(one) && has_all_bits(other) =>
            {
                "why.luck.powers"
            }
            _ if is_ascii_only(&one) || is_ascii_only(&other) => "why.luck.ascii",
            _ => "why.luck",
        }
    }

    /// What replaces the promise that a join finds every record, where matching settings do not guarantee it.
    pub(super) fn join_caveat(&self) -> Option<Text> {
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

    /// What to do about a failed check that no fix solves.
    pub(super) fn pair_advice(&self) -> Option<String> {
        let Report { answer, settings, verdict, .. } = self.report;
        let mut off = verdict.lights.iter().filter(|light| light.needed && !light.on).peekable();
        let id = match verdict.id {
            _ if answer.id == "topics-differ" => "advice.topics-differ",
            _ if !answer.is_problem() || off.peek().is_none() => return None,
            _ if off.all(|light| light.id == "consumers") => "fix.noAssignor",
            "key-differs" => "fix.sameKey",
            // Any other format can be followed.
            "bytes-differ" => "fix.ownName",
            _ if self.has_other_ranges() => "fix.ranges",
            _ if !is_computed(&settings.a.client) || !is_computed(&settings.b.client) => "fix.custom",
            _ => "fix.byHand",
        };
        Some(self.words.text(id))
    }

    /// The notes on the pair, unless the answer is about one topic or about another pair.
    pub(super) fn pair_notes(&self, notes: impl FnOnce() -> Vec<Note>) -> Vec<Note> {
        if self.report.is_single() || self.report.is_unjoined() || self.report.verdict.id == "topics-differ" {
            writers::notes(self).collect()
        } else {
            notes()
        }
    }
}
