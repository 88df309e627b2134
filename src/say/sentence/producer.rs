//! Who wrote the records that were seen.

use alloc::{format, string::String, vec::Vec};

use super::Sentence;
use crate::{
    report::{
        TopicSettings,
        evidence::{Candidate, Found, JoinSeen, Telling},
    },
    say::{Voice, names, text::Text, time::minute, words::Value},
    scenario::TopicId,
};

/// So many places of the key to look up next are named.
const MOST_PLACES: usize = 4;

impl Voice<'_> {
    /// The topics of which records were seen.
    pub(in crate::say) fn seen(&self) -> Vec<(&'static str, &TopicSettings, &Found)> {
        let (settings, evidence) = (&self.report.settings, &self.report.evidence);
        let both = [("a", &settings.a, &evidence.a), ("b", &settings.b, &evidence.b)];
        both.into_iter().filter_map(|(side, topic, found)| Some((side, topic, found.as_ref()?))).collect()
    }

    pub(super) fn producer(&self) -> Sentence {
        let seen = self.seen();
        let [(side, topic, found), others @ ..] = &seen[..] else {
            return Sentence::new(self.say("producer.nothing", &[]), self.say("producer.nothing.rest", &[]));
        };
        let (lead, why) = self.who(topic, found);
        let other = TopicId::named(side).select(&self.report.settings.b, &self.report.settings.a);
        let join = match self.report.evidence.join {
            Some(join) if join.keys > 0 => self.joined(join),
            _ => self.found_by_join(found, other),
        };
        let second = others.iter().map(|(_, topic, found)| self.who(topic, found).0);
        // Where nobody is named, what to do next comes before what a join misses.
        let rest = if found.writers().count() == 0 { [why, join] } else { [join, why] };
        Sentence::new(lead, Text::join(second.chain(rest)))
    }

    /// What is said of one topic, and why.
    fn who(&self, topic: &TopicSettings, found: &Found) -> (Text, Text) {
        let name: Value = self.name(topic).into();
        let all = ("m", Value::from(found.observed));
        let writers: Vec<_> = found.writers().collect();
        match writers[..] {
            _ if found.observed == 0 => (self.say("producer.noKeys", &[("topic", name)]), Text::default()),
            [] => self.nobody(topic, found),
            [one] => {
                let id = match () {
                    () if one.explained < found.observed => "producer.partly",
                    () if one.alike.len() > 1 => "producer.rule",
                    () => "producer.one",
                };
                let client = self.candidate(one);
                let values = [("topic", name), ("client", client.into()), ("n", one.explained.into()), all];
                (
                    self.say_of(id, &values, found.observed),
                    Text::join([self.other_settings(topic, one), self.misfits(found)]),
                )
            }
            [one, other, ..] => {
                let lead = self.several(&name, one, other);
                (lead, Text::join([self.shares(&writers), self.misfits(found)]))
            }
        }
    }

    /// The client of a candidate, with what it needs to be told from its like.
    pub(in crate::say) fn candidate(&self, one: &Candidate) -> String {
        names::title(&one.client, &self.words)
    }

    /// Nobody is certain.
    fn nobody(&self, topic: &TopicSettings, found: &Found) -> (Text, Text) {
        let name: Value = self.name(topic).into();
        let best = found.candidates.first();
        let explained = best.map_or(0, |best| best.explained);
        let client = best.map(|best| self.candidate(best)).unwrap_or_default();
        let chance = self.words.average(found.by_chance);
        if found.more_keys > 0 {
            let fit = found.fitting;
            let id = if fit > 1 { "producer.few" } else { "producer.fewer" };
            let values = [("topic", name), ("n", fit.into()), ("m", found.observed.into())];
            let more = self.some("producer.more", found.more_keys);
            return (
                self.say_of(id, &values, found.observed),
                Text::join([self.look_up(found.telling.as_ref()), more]),
            );
        }
        let values = [
            ("client", client.into()),
            ("n", explained.into()),
            ("m", found.observed.into()),
            ("chance", chance.into()),
        ];
        (self.say("producer.none", &[("topic", name)]), self.say("producer.none.rest", &values))
    }

    /// What the next key would tell.
    fn look_up(&self, telling: Option<&Telling>) -> Text {
        let Some(telling) = telling else { return Text::default() };
        let places = telling.places.iter().take(MOST_PLACES).map(|place| {
            let client = place.clients.first().map(|id| names::title(id, &self.words)).unwrap_or_default();
            self.say("producer.place", &[("n", place.partition.into()), ("client", client.into())]).plain()
        });
        let values =
            [("key", Text::key(&telling.key).into()), ("places", places.collect::<Vec<_>>().join(", ").into())];
        self.say(if telling.is_there { "producer.lookUp" } else { "producer.write" }, &values)
    }

    /// Two that wrote the same topic: one after the other, with another count, or at once.
    fn several(&self, topic: &Value, one: &Candidate, other: &Candidate) -> Text {
        if (&one.client, one.format) == (&other.client, other.format) {
            let (few, many) = if one.partitions < other.partitions { (one, other) } else { (other, one) };
            let values = [("topic", topic.clone()), ("n", few.partitions.into()), ("m", many.partitions.into())];
            return self.say("producer.raised", &values);
        }
        let (before, now) = if one.from.is_some() { (other, one) } else { (one, other) };
        let values = |more: Vec<(&'static str, Value)>| {
            let clients = [("a", self.candidate(before).into()), ("b", self.candidate(now).into())];
            [("topic", topic.clone())].into_iter().chain(clients).chain(more).collect::<Vec<_>>()
        };
        let time = |moment: &Option<crate::report::evidence::Moment>| {
            moment.as_ref().and_then(|moment| moment.time).map(minute)
        };
        match (time(&before.to), time(&now.from), &now.from) {
            (_, Some(first), _) => self.say("producer.since", &values([("time", first.into())].into())),
            (_, None, Some(_)) => self.say("producer.then", &values(Vec::new())),
            _ => self.say("producer.both", &values(Vec::new())),
        }
    }

    /// How much each of several wrote.
    fn shares(&self, writers: &[&Candidate]) -> Text {
        let shares = writers.iter().map(|one| {
            let name = format!("{}, {}", self.candidate(one), self.some("producer.count", one.partitions).plain());
            format!("{name}: {}", self.words.share(one.share))
        });
        let mut all = Text::from(shares.collect::<Vec<_>>().join("; "));
        all.extend(".");
        all
    }

    fn misfits(&self, found: &Found) -> Text {
        self.some("producer.misfits", found.unexplained)
    }

    /// How the topic is set otherwise than it was written.
    fn other_settings(&self, topic: &TopicSettings, one: &Candidate) -> Text {
        let count = (one.partitions != topic.partitions).then(|| {
            let values =
                [("topic", self.name(topic).into()), ("n", one.partitions.into()), ("set", topic.partitions.into())];
            self.say_of("producer.otherCount", &values, one.partitions)
        });
        let format = (one.format != topic.format).then(|| {
            let format = self.words.text(&format!("format.{}", one.format));
            self.say("producer.otherFormat", &[("format", format.into())])
        });
        Text::join([count, format].into_iter().flatten())
    }

    /// What a join with the other topic finds, as that one is set.
    fn found_by_join(&self, found: &Found, other: &TopicSettings) -> Text {
        let Some(together) = found.together.filter(|_| found.observed > 0) else { return Text::default() };
        let (other, missing) = (Value::from(self.name(other)), found.observed - together);
        if missing == 0 {
            return self.say("producer.together", &[("other", other)]);
        }
        let values = [("other", other), ("n", together.into()), ("m", missing.into())];
        self.say_of("producer.apart", &values, together)
    }

    fn joined(&self, join: JoinSeen) -> Text {
        let values = [("n", join.apart.into()), ("m", join.keys.into())];
        self.say_of(if join.apart == 0 { "producer.joined" } else { "producer.parted" }, &values, join.keys)
    }

    /// The command that prints what is asked for here.
    pub(in crate::say) fn kcat(&self) -> String {
        let topic = &self.report.settings.a.name;
        format!(
            "kcat -b localhost:9092 -C -t {topic} -o -1000 -X auto.offset.reset=earliest -e -f '%K\\t%k\\t%p\\t%o\\t%T\\n'"
        )
    }
}
