//! The headline of each step of a replayed resize, which follows one key from its old partition to its new one.
//!
//! The key has three records: versions 1 and 2 wait in the old partition's backlog, and version 3 is sent after the resize. The stored
//! value is *stale* if version 3 is not read last. The *rollout* is how the topic grows: at once, after draining, or as a new topic.

use alloc::string::ToString;

use crate::{
    report::records::{Event, EventKind, EventOutcome, RecordsReport, Resize},
    say::{Sentence, Text, Voice, conditional},
    scenario::replay::Rollout,
};

/// What happens in the current step.
pub(super) fn headline(voice: &Voice, records: &RecordsReport, resize: &Resize) -> Sentence {
    let event = records.event(records.step);
    let [old_count, new_count] = records.counts;
    let [old_partition, new_partition] = resize.partitions;
    let format_number = |number: u64| voice.words.weight(number as f64);
    let lag_of_old_partition = resize.lag.get(old_partition as usize).copied().unwrap_or(0);
    let values = values![
        key = voice.short_key(Some(&resize.key)),
        topic = voice.topic_name(records.topic(&voice.report.settings)),
        // The topic's partition count before and after the resize.
        from = old_count,
        to = new_count,
        // The key's partition before and after it. These are text, so that they get no thousands separators.
        old = old_partition.to_string(),
        new = new_partition.to_string(),
        // The number of unread records: in the whole topic, and in the key's old partition.
        n = format_number(resize.backlog),
        lagOld = format_number(lag_of_old_partition),
        // Only the messages of a read use these three. A turn is a polling round, which reads one record from every partition.
        version = event.and_then(|event| event.value).unwrap_or(0),
        turn = format_number(event.and_then(|event| event.turn).unwrap_or(0)),
        consumer = event.and_then(|event| event.consumer).unwrap_or(0).to_string(),
    ];
    // The backlog selects between "1 record is unread" and "{n} records are unread".
    let plural_count = u32::try_from(resize.backlog).unwrap_or(u32::MAX);
    let say = |id| voice.plural_message(id, &values, plural_count);
    let Messages { lead, explanation } = match event {
        Some(event) => messages(event, resize),
        None => Messages::lead_only("resize.start"), // "{topic} is about to grow from {from} to {to} partitions."
    };
    let lead = match event.map(|event| event.kind) {
        _ if !records.is_count_suggested => say(lead),
        // The backlog is there before the resize.
        Some(EventKind::Backlog) => say(lead),
        None | Some(EventKind::Resize) => say("resize.whatIf"),
        Some(_) if voice.report.is_as_given() => voice.with_variant("@would").message_with(lead, &values),
        Some(_) => conditional::under(voice, say("resize.if"), &voice.with_variant("@if").message_with(lead, &values)),
    };
    Sentence::new(lead, explanation.map_or_default(say))
}

/// The time to drain the backlog, and whether that backlog is real or an example.
pub(super) fn caveat(voice: &Voice, resize: &Resize) -> Text {
    let order = voice.message(if resize.is_observed { "resize.possible" } else { "resize.example" });
    Text::join([drain_time(voice, resize), order])
}

/// The message ids of one step.
struct Messages {
    lead: &'static str,
    explanation: Option<&'static str>,
}

impl Messages {
    const fn new(lead: &'static str, explanation: &'static str) -> Self {
        Self { lead, explanation: Some(explanation) }
    }

    const fn lead_only(lead: &'static str) -> Self {
        Self { lead, explanation: None }
    }
}

fn messages(event: &Event, resize: &Resize) -> Messages {
    let [old_partition, new_partition] = resize.partitions;
    let key_stays = old_partition == new_partition;
    match event.kind {
        EventKind::Backlog => {
            // "The pasted group has {n} unread records …", or "{n} records of {topic} are unread."
            let lead = if resize.is_observed { "resize.observed" } else { "resize.backlog" };
            // "{key} v1 and v2 went to partition {old}, whose lag is {lagOld}."
            Messages::new(lead, "resize.keyed")
        }
        // How the topic grows, and what becomes of its unread records.
        EventKind::Resize => match resize.rollout {
            Rollout::Now => Messages::new("resize.grow.now", "resize.grow.now.rest"),
            Rollout::Drain => Messages::new("resize.grow.drain", "resize.grow.drain.rest"),
            Rollout::NewTopic => Messages::new("resize.grow.new-topic", "resize.grow.new-topic.rest"),
        },
        EventKind::Send => Messages::lead_only(where_version_3_goes(resize.rollout, key_stays)),
        // Values and lookups occur only in a join.
        EventKind::Read | EventKind::Value | EventKind::Lookup => {
            read_messages(event.outcome, resize.rollout, key_stays)
        }
    }
}

const fn where_version_3_goes(rollout: Rollout, key_stays: bool) -> &'static str {
    match rollout {
        Rollout::NewTopic => "resize.send.new-topic",
        Rollout::Now | Rollout::Drain if key_stays => "resize.send.stays",
        Rollout::Now | Rollout::Drain => "resize.send.moves",
    }
}

/// The messages of a read. Only the last read has an outcome, since it decides the stored value.
fn read_messages(outcome: Option<EventOutcome>, rollout: Rollout, key_stays: bool) -> Messages {
    match outcome {
        // "Consumer {consumer} reads {key} v{version} and stores it. It is turn {turn} …"
        None => Messages::new("resize.read", "resize.read.rest"),
        // "{key} v3 overtook v2, so the stored value is stale."
        Some(EventOutcome::Stale) => Messages::new("resize.stale", "resize.stale.rest"),
        // The only other outcome of a read is `Newest`.
        Some(_) => {
            let why_order_is_kept = match rollout {
                Rollout::Now if key_stays => "resize.newest.stays",
                Rollout::Now => "resize.newest.luck", // The key moved, but version 2 had a shorter wait.
                Rollout::Drain => "resize.newest.drain", // No older record was left to overtake.
                Rollout::NewTopic => "resize.newest.new-topic", // The consumers finished the old topic first.
            };
            // "{key} v3 is read last, so the stored value is the newest."
            Messages::new("resize.newest", why_order_is_kept)
        }
    }
}

/// How long the backlog takes to clear with the producers stopped, and with them running. An unknown time is omitted.
fn drain_time(voice: &Voice, resize: &Resize) -> Text {
    let duration = |id, seconds: Option<f64>| {
        seconds.map_or_default(|seconds| voice.message_with(id, &values![seconds = voice.words.amount(seconds)]))
    };
    let while_stopped = duration("resize.drain", resize.drain_seconds);
    let while_running = if resize.is_overloaded {
        voice.message("resize.overloaded") // "Without a pause, a consumer never catches up."
    } else {
        duration("resize.catchUp", resize.catch_up_seconds)
    };
    Text::join([while_stopped, while_running])
}
