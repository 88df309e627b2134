//! The headline of each step of a join.

use alloc::{format, string::ToString, vec::Vec};

use super::{RecordsReport, Sentence, Text, Voice, button};
use crate::{
    report::{
        Report,
        records::{EventKind, Lookup, MissCause},
    },
    say::{names, words::Value},
    scenario::{Join, replay::Store},
};

/// The group size that is offered in place of a single consumer.
const SEVERAL: u32 = 3;

pub(super) fn headline(voice: &Voice, records: &RecordsReport) -> Sentence {
    let lookup = &records.lookups[records.followed(records.step)];
    let Report { settings, consumers, .. } = voice.report;
    let [value, looked_up] = &lookup.routes;
    let number = |number: u32| Value::from(number.to_string());
    let stored = records.events.iter().filter(|event| event.kind == EventKind::Value).count() as u32;
    let values = [
        ("key", voice.words.spoken(lookup.key.as_deref()).into()),
        ("keyB", voice.words.spoken(lookup.key_b.as_deref()).into()),
        ("topicA", voice.name(&settings.a).into()),
        ("topicB", voice.name(&settings.b).into()),
        ("a", number(value.partition)),
        ("b", number(looked_up.partition)),
        ("storeA", number(value.store(records.lookup))),
        ("storeB", number(looked_up.store(records.lookup))),
        ("countA", settings.a.partitions.into()),
        ("countB", settings.b.partitions.into()),
        ("assignor", names::assignor(settings.assignor, &voice.words).into()),
        ("members", consumers.members.into()),
        ("n", stored.into()),
    ];
    let say = |id: &str| voice.say_of(&format!("records.{id}"), &values, stored);
    let store = records.lookup.id();
    let (lead, why) = match (records.step, lookup.cause) {
        (0, _) => (say("start"), say("start.rest")),
        (1, _) => (say(&format!("values.{store}")), Text::default()),
        (_, None) => (say(&format!("hit.{store}")), say(why_it_hits(voice.report, records.lookup, lookup))),
        (_, Some(cause)) => {
            let lead = match cause {
                MissCause::NullKey if lookup.key_b.is_none() => "null",
                MissCause::NullKey => "nullValue",
                MissCause::Key | MissCause::Salt => "key",
                MissCause::Bytes => "bytes",
                _ => store,
            };
            let output = say(if lookup.found.is_some() { "output.other" } else { "output.null" });
            (say(&format!("miss.{lead}")), Text::join([why_it_misses(voice, lookup, cause, &say), output]))
        }
    };
    Sentence::new(lead, Text::join([why, rate(voice, records), caveats(voice)]))
}

fn why_it_hits(report: &Report, store: Store, lookup: &Lookup) -> &'static str {
    let [value, looked_up] = &lookup.routes;
    match store {
        Store::Global => "why.global",
        Store::Consumer if report.consumers.members == 1 => "why.alone",
        _ if !value.is_fixed || !looked_up.is_fixed => "why.chance",
        _ if value.partition == looked_up.partition => "why.same",
        _ => "why.luck",
    }
}

fn why_it_misses(voice: &Voice, lookup: &Lookup, cause: MissCause, say: &dyn Fn(&str) -> Text) -> Text {
    let settings = &voice.report.settings;
    match cause {
        MissCause::NullKey => Text::default(),
        MissCause::Key | MissCause::Salt | MissCause::Bytes => voice.other_bytes(),
        MissCause::Count if lookup.a == lookup.b => say("why.divided"),
        MissCause::Count => say("why.count"),
        MissCause::Assignor => say("why.assignor"),
        MissCause::Partitioner => match lookup.routes.iter().position(|route| !route.is_fixed) {
            Some(side) => {
                let client = voice.client([&settings.a, &settings.b][side]);
                voice.say("records.why.spread", &[("client", client.into())])
            }
            None => voice.other_hash(),
        },
    }
}

/// The miss rate of all traffic, and a button for the group size that changes it.
fn rate(voice: &Voice, records: &RecordsReport) -> Text {
    let Some(shares) = records.miss_share else { return Text::default() };
    let Report { settings, consumers, .. } = voice.report;
    let (share, is_alone) = (shares.of(records.lookup), consumers.members == 1);
    let group = |members: u32| button("members", &members.to_string(), voice.some("plan.consumers", members).plain());
    let can_resize = records.lookup == Store::Consumer && settings.steps.is_empty();
    let (id, members) = match () {
        () if can_resize && !is_alone && share > shares.global => ("records.rate.alone", 1),
        () if can_resize && is_alone && share == 0.0 && shares.partition > 0.0 => ("records.rate.several", SEVERAL),
        () => ("records.rate", 0),
    };
    let values = [
        ("share", voice.share(Some(share))),
        ("alone", voice.share(Some(shares.global))),
        ("group", group(members).into()),
    ];
    voice.say(id, &values)
}

/// What the replay leaves out.
fn caveats(voice: &Voice) -> Text {
    let Report { settings, keys, .. } = voice.report;
    let mut caveats = Vec::from([voice.some("say.leftOut", keys.left_out)]);
    if voice.report.answer.tone == "luck" && voice.report.consumers.members > 1 {
        caveats.push(voice.say("records.byLuck", &[]));
    }
    if settings.a.null_share > 0 {
        let share = voice.share(Some(f64::from(settings.a.null_share) / 100.0));
        caveats.push(voice.say("records.nullValues", &[("share", share), ("topic", voice.name(&settings.a).into())]));
    }
    if settings.join == Join::ForeignKey.id() {
        caveats.push(voice.say("records.foreignKey", &[]));
    }
    Text::join(caveats)
}
