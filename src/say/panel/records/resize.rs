//! The headline of each step of a resize.

use alloc::{format, string::ToString};

use super::{RecordsReport, Sentence, Text, Voice};
use crate::{
    report::records::{EventKind, EventOutcome, Resize},
    say::{panel::rounded, words::Value},
    scenario::replay::Rollout,
};

pub(super) fn headline(voice: &Voice, records: &RecordsReport, resize: &Resize) -> Sentence {
    let event = records.event(records.step);
    let [old, new] = resize.partitions;
    let count = |count: u64| Value::from(voice.words.weight(count as f64));
    let unread = |partition: u32| resize.lag.get(partition as usize).copied().unwrap_or(0);
    let values = [
        ("key", voice.words.spoken(Some(&resize.key)).into()),
        ("topic", voice.name(records.topic(&voice.report.settings)).into()),
        ("from", records.counts[0].into()),
        ("to", records.counts[1].into()),
        ("old", old.to_string().into()),
        ("new", new.to_string().into()),
        ("n", count(resize.backlog)),
        ("lagOld", count(unread(old))),
        ("version", event.and_then(|event| event.value).unwrap_or(0).into()),
        ("turn", count(event.and_then(|event| event.turn).unwrap_or(0))),
        ("consumer", event.and_then(|event| event.consumer).unwrap_or(0).to_string().into()),
    ];
    let say = |id: &str| voice.say_of(&format!("resize.{id}"), &values, resize.backlog.min(2) as u32);
    let rollout = resize.rollout.id();
    let (lead, rest) = match event.map(|event| (event.kind, event.outcome)) {
        None => (say("start"), Text::default()),
        Some((EventKind::Backlog, _)) => (say(if resize.is_observed { "observed" } else { "backlog" }), say("keyed")),
        Some((EventKind::Resize, _)) => (say(&format!("grow.{rollout}")), say(&format!("grow.{rollout}.rest"))),
        Some((EventKind::Send, _)) if resize.rollout == Rollout::NewTopic => (say("send.new-topic"), Text::default()),
        Some((EventKind::Send, _)) => (say(if old == new { "send.stays" } else { "send.moves" }), Text::default()),
        Some((_, Some(EventOutcome::Stale))) => (say("stale"), say("stale.rest")),
        Some((_, Some(_))) => {
            let why = match resize.rollout {
                Rollout::Now if old == new => "stays",
                Rollout::Now => "luck",
                _ => rollout,
            };
            (say("newest"), say(&format!("newest.{why}")))
        }
        Some(_) => (say("read"), say("read.rest")),
    };
    Sentence::new(
        lead,
        Text::join([rest, drain_time(voice, resize), say(if resize.is_observed { "possible" } else { "example" })]),
    )
}

fn drain_time(voice: &Voice, resize: &Resize) -> Text {
    let seconds = |id: &str, seconds: Option<f64>| {
        let say = |seconds| voice.say(id, &[("seconds", voice.words.weight(rounded(seconds)).into())]);
        seconds.map(say).unwrap_or_default()
    };
    let running = match resize.catch_up_seconds {
        _ if resize.is_overloaded => voice.say("resize.overloaded", &[]),
        catch_up => seconds("resize.catchUp", catch_up),
    };
    Text::join([seconds("resize.drain", resize.drain_seconds), running])
}
