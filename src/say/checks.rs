//! The checks of co-partitioning: for each one its question, the values compared, and why it passes or fails.
//!
//! The public types and the message ids call a check a *light*: `on` means that it passes, and `off` that it fails. Comments quote the
//! English text of a message where its id does not convey it.

use alloc::{string::String, vec::Vec};

use super::{SaidLight, Voice, names, topics, words::Value};
use crate::{
    partitioner::{Reduction, Rule, catalog::resolve},
    report::{
        Light, Report,
        dependency::is_decided,
        kind::{CheckKind, VerdictKind},
    },
    scenario::{Join, Setting, TopicId},
};

/// The checks of the report's verdict; none with one topic, or with topics that the user has not joined.
pub(super) fn co_partitioning(voice: &Voice) -> Vec<SaidLight> {
    let report = voice.report;
    if report.is_single() || report.has_unjoined_own_topics() {
        return Vec::new();
    }
    // A check of a placeholder would say nothing about the user's topics, and an assumed schema id or key format passes none.
    let fails = |kind| report.verdict.failed().any(|failed| failed == kind);
    let is_shown = |kind| {
        is_decided(report, kind) && (fails(kind) || kind != CheckKind::Key || !report.facts.has_pending_key_check)
    };
    let checks = report.verdict.checks().iter().filter(|check| is_shown(check.id));
    checks.map(|check| describe(voice, check)).collect()
}

/// One check: its question, such as "same partition count?", the values compared, and the reason for its result.
pub(super) fn describe(voice: &Voice, check: &Light) -> SaidLight {
    let label = voice.plain_message(match check.id {
        CheckKind::Key => "light.key",
        CheckKind::Count => "light.count",
        CheckKind::Partitioner => "light.partitioner",
        // "co-located if matched?"
        CheckKind::Consumers => "light.consumers",
    });
    let said = SaidLight::new(check.id.id(), check.passes, label, compared_values(voice, check), reason(voice, check));
    if check.is_required { said } else { SaidLight { state: "not-needed", ..said } }
}

/// The name of what a check compares, such as "partition count", for use in a sentence.
pub(super) fn subject(voice: &Voice, kind: CheckKind) -> String {
    voice.plain_message(match kind {
        CheckKind::Key => "rule.key",
        CheckKind::Count => "rule.count",
        CheckKind::Partitioner => "rule.partitioner",
        CheckKind::Consumers => "rule.consumers",
    })
}

/// What a check compared, such as "6 and 8". With three or more topics, A and B may pass while others fail; then it names those.
fn compared_values(voice: &Voice, check: &Light) -> String {
    let Report { settings, verdict, .. } = voice.report;
    let failing_topics: Vec<_> = voice.report.outliers().filter(|topic| topic.differs.contains(&check.id)).collect();
    if verdict.kind() == VerdictKind::TopicsDiffer && !failing_topics.is_empty() {
        return topics::list(voice, &failing_topics);
    }
    match check.id {
        CheckKind::Key if check.passes => {
            voice.marked_if_unset(Setting::Format(TopicId::A), names::format(&settings.a, &voice.words))
        }
        CheckKind::Key => key_difference(voice),
        CheckKind::Count => side_by_side(voice, settings.a.partitions, settings.b.partitions),
        // A foreign-key join compares topic B's partitioner with Java's, not with topic A's.
        CheckKind::Partitioner if settings.join == Join::ForeignKey => names::hash(&settings.b.client, &voice.words),
        CheckKind::Partitioner => hashes(voice),
        CheckKind::Consumers if settings.is_share_group() => names::assignor(settings.assignor_id(), &voice.words),
        CheckKind::Consumers => on_same_consumer(voice),
    }
}

/// A short phrase on why a check passes, what its failure causes, or why it is not required.
fn reason(voice: &Voice, check: &Light) -> String {
    if !voice.report.settings.is_joined() {
        // An example shows its checks even without a join: "not needed without a join"
        return voice.plain_message("light.notJoined");
    }
    if !check.is_required {
        // "not needed for this join"
        return voice.plain_message("light.notNeeded");
    }
    let passes = check.passes;
    match check.id {
        CheckKind::Key => key_reason(voice, passes),
        CheckKind::Partitioner => partitioner_reason(voice, passes),
        // "equal in both topics"
        CheckKind::Count if passes => voice.plain_message("light.count.on"),
        // "Streams may not notice": Kafka Streams does not always detect different partition counts.
        CheckKind::Count => voice.plain_message("light.count.off"),
        CheckKind::Consumers => consumers_reason(voice, passes),
    }
}

fn key_reason(voice: &Voice, passes: bool) -> String {
    let Report { settings, verdict, .. } = voice.report;
    let columns_differ = settings.a.key != settings.b.key;
    let formats_agree_by_chance = verdict.same_bytes && settings.a.format.id() != settings.b.format.id();
    voice.plain_message(if passes {
        "light.key.on" // "same bytes in both topics"
    } else if columns_differ {
        "light.key.columns" // "different columns fail silently"
    } else if formats_agree_by_chance {
        "light.key.sameBytes" // "same bytes for these keys only"
    } else {
        "light.key.off" // "different bytes fail silently"
    })
}

fn partitioner_reason(voice: &Voice, passes: bool) -> String {
    let settings = &voice.report.settings;
    if settings.join == Join::ForeignKey {
        // "matches the Java client", or "Java looks in another partition"
        return voice.plain_message(if passes { "light.foreignKey.on" } else { "light.foreignKey.off" });
    }
    if passes && settings.a.client == settings.b.client {
        // "{client} on both sides"
        let client = names::client(&settings.a.client, &voice.words);
        return voice.message_with("light.partitioner.twice", &values![client = client]).plain();
    }
    if !passes && voice.report.has_unknown_partitioner() {
        return voice.plain_message("light.partitioner.unknown");
    }
    // "both clients agree", or "fails silently"
    voice.plain_message(if passes { "light.partitioner.on" } else { "light.partitioner.off" })
}

fn consumers_reason(voice: &Voice, passes: bool) -> String {
    voice.plain_message(if !passes {
        "light.consumers.off" // "split across consumers"
    } else if voice.report.alignment.keys_together == 0 && !voice.report.has_only_settings() {
        "light.consumers.none" // "no matching keys to check"
    } else {
        "light.consumers.on" // "matching keys share a consumer"
    })
}

/// "{a} and {b}", for any value of the two topics, not only partition counts.
fn side_by_side(voice: &Voice, a: impl Into<Value>, b: impl Into<Value>) -> String {
    voice.message_with("topic.counts", &values![a = a.into(), b = b.into()]).plain()
}

/// The key columns, salts or key formats of the two topics, whichever differ.
fn key_difference(voice: &Voice) -> String {
    let (a, b) = (&voice.report.settings.a, &voice.report.settings.b);
    if a.key != b.key {
        return side_by_side(voice, a.key.join(" + "), b.key.join(" + "));
    }
    let [format_a, format_b] = [a, b].map(|topic| names::format(topic, &voice.words));
    if format_a == format_b {
        // With the same columns and format, only the salt can differ.
        return voice.plain_message("topic.otherSalt");
    }
    // A format's name may have details after a comma, such as ", schema 7". They are shown only if they are the only difference.
    let [short_a, short_b] = [&format_a, &format_b].map(|format| format.split(',').next().unwrap_or_default());
    if short_a == short_b { side_by_side(voice, &*format_a, &*format_b) } else { side_by_side(voice, short_a, short_b) }
}

/// The hash functions of both topics, or the one that they share.
fn hashes(voice: &Voice) -> String {
    let (a, b) = (&voice.report.settings.a.client, &voice.report.settings.b.client);
    let [hash_a, hash_b] = [a, b].map(|client| names::hash(client, &voice.words));
    if hash_a != hash_b {
        side_by_side(voice, hash_a, hash_b)
    } else if reduction(a) == reduction(b) || resolve(a).zip(resolve(b)).is_some_and(|(a, b)| a.agrees(&b)) {
        hash_a
    } else {
        // "different sign handling": the clients turn the same hash into a partition differently.
        voice.plain_message("topic.otherSign")
    }
}

/// How a client turns a hash into a partition; `None` if it does not hash keys.
fn reduction(client: &str) -> Option<Reduction> {
    match resolve(client)?.rule {
        Rule::Hash(_, reduction) => Some(reduction),
        Rule::IgnoresKey(_) | Rule::NotComputed => None,
    }
}

/// How many of the matching keys one consumer reads in both topics, as in "3 of 10".
///
/// Without individual keys, it counts partition numbers instead: "3 of 6 partitions".
fn on_same_consumer(voice: &Voice) -> String {
    let Report { alignment, consumers, keys, .. } = voice.report;
    let text = if keys.has_only_record_counts || voice.report.has_only_settings() {
        let in_both_topics = consumers.common_partitions;
        let co_located = consumers.co_located_partitions;
        voice.message_with("light.consumers.partitions", &values![n = co_located, m = in_both_topics])
    } else {
        let matching = alignment.keys_together;
        let co_located = matching.saturating_sub(consumers.split_matching_keys);
        voice.message_with("light.consumers.together", &values![n = co_located, m = matching])
    };
    text.plain()
}
