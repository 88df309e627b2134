//! Producer: which client wrote the observed records.

use alloc::{format, string::String, vec, vec::Vec};

use super::{Note, PanelText, Report, SaidFix, SaidLight, Sentence, Text, Voice};
use crate::{
    report::{
        TopicSettings,
        evidence::{Candidate, Found, JoinSeen, Telling},
        fix::command::sample,
        panel::producer::identified,
    },
    say::{names, time::minute, words::Value},
    scenario::TopicId,
};

mod tables;

pub(super) const TEXT: PanelText = PanelText {
    headline,
    checks,
    fixes,
    advice,
    tables,
    notes,
    builders: &[
        ("producer", tables::candidates),
        ("producer-misfits", tables::misfits),
        ("producer-change", tables::change),
        ("producer-causes", tables::causes),
    ],
    ..super::DEFAULT
};

fn headline(voice: &Voice) -> Sentence {
    let seen = voice.seen();
    let [(side, topic, found), others @ ..] = &seen[..] else {
        return Sentence::new(voice.say("producer.nothing", &[]), voice.say("producer.nothing.rest", &[]));
    };
    let (lead, why) = voice.who(topic, found);
    let other = TopicId::named(side).select(&voice.report.settings.b, &voice.report.settings.a);
    let join = match voice.report.evidence.join {
        _ if voice.report.is_unjoined() => Text::default(),
        Some(join) if join.keys > 0 => voice.joined(join),
        _ => voice.found_by_join(found, other),
    };
    let second = others.iter().map(|(_, topic, found)| voice.who(topic, found).0);
    // Where nobody is named, what to do next comes before what a join misses.
    let rest = if found.writers().count() == 0 { [why, join] } else { [join, why] };
    Sentence::new(lead, Text::join(second.chain(rest)))
}

fn checks(voice: &Voice) -> Vec<SaidLight> {
    let (report, _) = identified(voice.report);
    let lights = voice.report.evidence.verdict.iter().flat_map(|verdict| &verdict.lights);
    // The records do not show who consumes them.
    lights
        .filter(|light| light.id != "consumers" && !voice.report.is_unjoined())
        .map(|light| voice.about(&report).light(light))
        .collect()
}

fn fixes(voice: &Voice) -> Vec<SaidFix> {
    if matches!(voice.report.answer.id, "nothing-seen" | "few-records" | "no-keys") {
        let [title, not] = ["bring.title", "bring.body"].map(|id| voice.words.text(id));
        let command = sample(&voice.report.settings.a.name, None);
        return vec![SaidFix::step("bring".into(), title, command, not)];
    }
    let Some((report, edits)) = as_written(voice.report) else { return Vec::new() };
    let fixes = voice.about(&report).offered_fixes().into_iter();
    fixes.map(|fix| SaidFix { set: [&edits[..], &fix.set].concat(), ..fix }).collect()
}

fn advice(voice: &Voice) -> Option<String> {
    if voice.report.answer.id == "no-rule" {
        return Some(voice.words.text("noRule.body"));
    }
    voice.about(&as_written(voice.report)?.0).pair_advice()
}

fn tables(voice: &Voice) -> &'static [&'static str] {
    match &voice.seen()[..] {
        [] if voice.report.is_single() || voice.report.is_unjoined() => &[],
        [] => &["producer-causes"],
        seen if seen.iter().all(|(.., found)| found.writers().count() == 0) => &["producer"],
        _ => &["producer", "producer-misfits", "producer-change"],
    }
}

fn notes(voice: &Voice) -> Vec<Note> {
    let sure = voice.seen().into_iter().map(|(_, _, found)| {
        let values = [
            ("n", found.tried.into()),
            ("keys", found.keys.into()),
            ("chance", voice.words.average(found.by_chance).into()),
        ];
        voice.say("sure.body", &values)
    });
    let sure: Vec<_> = sure.take(1).collect();
    let sure = (!sure.is_empty()).then(|| voice.note("sure", sure));
    let usual = voice.seen().iter().any(|(.., found)| found.unexplained > 0);
    let usual = usual.then(|| voice.note("noRule", [voice.say("noRule.body", &[])]));
    usual.into_iter().chain(sure).collect()
}

/// The report with the identified settings and their verdict, and the link fields that set them.
fn as_written(report: &Report) -> Option<(Report, Vec<[String; 2]>)> {
    let (identified, edits) = identified(report);
    Some((Report { verdict: report.evidence.verdict.clone()?, ..identified }, edits))
}

/// So many places of the key to look up next are named.
const MOST_PLACES: usize = 4;

impl Voice<'_> {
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
    fn candidate(&self, one: &Candidate) -> String {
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
        let count = (one.partitions != topic.partitions && !self.has_no_count(topic)).then(|| {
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
}
