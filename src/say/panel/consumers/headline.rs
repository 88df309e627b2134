//! Whether one member of the group gets both sides of a key; of topics that are not joined, whether all members have their part.

use alloc::{format, string::ToString};

use super::{Panel, Report, Sentence, Text, Voice};
use crate::{
    assignor::Assignor,
    report::panel,
    say::{names, shorten::cut, table::or_nothing},
};

impl Voice<'_> {
    /// Adds what a group does with three or more topics to the answer about the pair.
    pub(super) fn all_assignments(&self, answer: &str, pair: Sentence) -> Sentence {
        let Report { topics, consumers, settings, .. } = self.report;
        if topics.is_empty() || self.is_shared() {
            return pair;
        }
        let [fewest, most] = consumers.partitions_each;
        let assignor = names::assignor(settings.assignor, &self.words);
        let values = [("assignor", assignor.into()), ("n", most.into()), ("m", fewest.into())];
        let spread = if most > fewest + 1 { self.say("topics.piled", &values) } else { Text::default() };
        let names =
            |a: &str, b: &str| [("a", a), ("b", b)].map(|(id, name)| (id, cut(name, self.most_of_a_name).into()));
        let Sentence { lead, rest, .. } = match (answer, &consumers.split) {
            ("topics-differ", Some([a, b])) => Sentence::new(self.say("topics.split", &names(a, b)), Text::default()),
            ("topics-differ", None) => self.all_topics(pair),
            ("pairs-parted", _) if self.report.outliers().next().is_some() => self.all_topics(pair),
            ("pairs-together", None) if topics.iter().all(|topic| topic.class == 0) => {
                Sentence::new(self.some("topics.together", settings.topics), pair.rest)
            }
            ("pairs-together" | "pairs-parted", _) => {
                let compared = self.say("topics.pair", &names(&settings.a.name, &settings.b.name));
                Sentence::new(Text::join([compared, pair.lead]), pair.rest)
            }
            _ => pair,
        };
        Sentence::new(lead, Text::join([spread, rest]))
    }

    pub(super) fn consumers(&self) -> Sentence {
        let Report { consumers, keys, .. } = self.report;
        match panel::answer(self.report, Panel::Consumers).id {
            "members-share" => {
                let lead = self.say_of("say.shared.all", &[("m", consumers.members.into())], consumers.members);
                return Sentence::new(lead, self.with_others(self.say("say.shared.order", &[])));
            }
            "pairs-shared" => return Sentence::new(self.say("say.shared", &[]), self.with_others(self.split())),
            "placed" => {
                let key = self.words.spoken(self.only_key()).into();
                let values = [("n", or_nothing(consumers.busiest).into()), ("key", key)];
                return Sentence::new(self.say("own.reader", &values), self.with_others(self.moved()));
            }
            id @ ("idle-members" | "hot-member" | "even-members") if !self.is_joined() => return self.balance(id),
            _ if keys.distinct == 0 => return self.nothing(),
            _ if consumers.keys == 0 => return self.undecided(),
            _ => {}
        }
        let (keys, together) = (consumers.keys, consumers.keys_together);
        let is_split = consumers.numbers_together < consumers.numbers;
        let why = match (is_split, together == keys) {
            (true, _) => self.split(),
            (false, true) => self.say("say.consumers.together", &[]),
            (false, false) => self.say("say.consumers.apart", &[]),
        };
        let hot = consumers.hot_key.as_deref().map_or_else(Text::default, |key| {
            let key = self.words.spoken(Some(key)).into();
            let [share, fair] = [consumers.hot_key_share, Some(consumers.fair_share)].map(|share| self.share(share));
            self.say("say.consumers.hot", &[("key", key), ("share", share), ("fair", fair)])
        });
        let moved = self.moved();
        // A new group with equal counts has the same numbers together, whichever topic comes first.
        let settings = &self.report.settings;
        let is_open = settings.step > 0 || settings.a.partitions != settings.b.partitions;
        let drawn = if is_open { self.drawn() } else { Text::default() };
        let idle = consumers.idle;
        let values = [("n", together.into()), ("m", keys.into())];
        let of_members = [("n", idle.into()), ("m", consumers.members.into())];
        let (lead, also_idle) = match () {
            () if self.report.keys.counted => (self.records("say.consumers.records", consumers.share_weight), idle),
            () if together < keys && together > 0 => (self.say_of("say.consumers.some", &values, together), idle),
            () if together == 0 => (self.say("say.consumers.none", &[]), idle),
            () if idle > 0 => (self.say_of("say.consumers.idle", &of_members, idle), 0),
            () => (self.say_of("say.consumers.all", &values, keys), 0),
        };
        let also_idle =
            if also_idle > 0 { self.say_of("say.consumers.idle", &of_members, idle) } else { Text::default() };
        Sentence::new(lead, self.with_others(Text::join([why, also_idle, moved, drawn, hot])))
    }

    /// That another order of the topics gives another answer, where the leader draws it.
    fn drawn(&self) -> Text {
        let settings = &self.report.settings;
        if self.report.is_single() || !Assignor::from_id(settings.assignor).is_some_and(Assignor::draws_topics) {
            return Text::default();
        }
        self.say("say.consumers.drawn", &[("a", self.name(&settings.a).into())])
    }

    /// How much the last step moved.
    fn moved(&self) -> Text {
        let Report { consumers, settings, .. } = self.report;
        if settings.step == 0 {
            return Text::default();
        }
        self.say_of("say.consumers.moved", &[("n", consumers.moved.into())], consumers.moved)
    }

    /// Whether all members have something to read, and how much the busiest has.
    fn balance(&self, answer: &str) -> Sentence {
        let Report { consumers, load, .. } = self.report;
        let members = consumers.members;
        let fair = self.say("say.members.fair", &[("fair", self.share(Some(consumers.fair_share)))]);
        // Beside records that go anywhere, a share is one of the others.
        let is_drawn = load.a.random_weight + load.b.random_weight > 0.0;
        let of_busiest = |id: &str, busiest: u32| {
            let values = [("n", busiest.to_string().into()), ("share", self.share(consumers.busiest_share))];
            self.say(&if is_drawn { format!("{id}.fixed") } else { id.to_string() }, &values)
        };
        let (lead, why) = match (answer, consumers.busiest) {
            ("idle-members", _) => {
                let values = [("n", consumers.idle.into()), ("m", members.into())];
                (self.say_of("say.consumers.idle", &values, consumers.idle), self.why_idle())
            }
            ("hot-member", Some(busiest)) => {
                let row = consumers.drawn_rows.iter().find(|row| row.member == busiest);
                let heaviest = row.filter(|row| row.key.is_some()).map(|row| {
                    let key = self.words.spoken(row.key.as_deref()).into();
                    self.say("say.members.key", &[("key", key), ("share", self.share(row.key_share))])
                });
                (of_busiest("say.members.hot", busiest), Text::join([fair, heaviest.unwrap_or_default()]))
            }
            (_, Some(busiest)) if members > 1 => {
                (of_busiest("say.members.even", busiest), Text::join([self.say("say.members.work", &[]), fair]))
            }
            _ => {
                let why = if is_drawn { self.say("say.load.drawn", &[]) } else { Text::default() };
                (self.say_of("say.members.all", &[("m", members.into())], members), why)
            }
        };
        Sentence::new(lead, self.with_others(Text::join([why, self.moved(), self.drawn()])))
    }

    /// Why members have nothing to read: there are too many of them, or the assignor gives others several partitions.
    fn why_idle(&self) -> Text {
        let Report { consumers, settings, .. } = self.report;
        let partitions = consumers.partitions;
        if consumers.members == partitions + consumers.idle {
            return self.say("say.members.many", &[("n", partitions.into())]);
        }
        let assignor = names::assignor(settings.assignor, &self.words);
        self.say("say.members.several", &[("assignor", assignor.into())])
    }
}
