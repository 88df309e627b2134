//! The headline of Plan: the recommended action and its reasons, or why no partition count is enough.
//!
//! A partition count is *enough* if it keeps the busiest consumer's share of the traffic within `plan.limit`. That is one consumer's
//! capacity or, if the capacity is unknown, the share at which a consumer counts as hot. Keys are *stable* if the same ones recur, like
//! tenants. [`PlanMessages`] fills in the numbers.

use super::{
    PlanMessages, consumers_phrase, group_size_and_stability, messages::Conditional, needs_more_consumers,
    partitions_phrase,
};
use crate::{
    report::{
        Reason,
        kind::{PlanAction, PlanReason},
        panel::plan::{PlanAnswer, answer, is_tight, tried_count},
        plan::PlanReport,
    },
    say::{Sentence, Text, Voice, empty_key, headline},
};

/// The headline, with the editable group size and key stability that it is for.
pub(super) fn sentence(voice: &Voice) -> Sentence {
    if matches!(answer(voice.report), PlanAnswer::NeedsKeys | PlanAnswer::NotEvaluated(_)) {
        return headline::no_keys(voice);
    }
    let Some(messages) = PlanMessages::new(voice) else { return headline::no_keys(voice) };
    let sentence = match messages.plan.action {
        PlanAction::NoCount => no_count_is_enough(&messages),
        PlanAction::KeepCount => recommendation(&messages, "plan.lead.keep-count"),
        PlanAction::IncreaseCount => recommendation(&messages, "plan.lead.increase-count"),
        PlanAction::CreateTopic => recommendation(&messages, "plan.lead.create-topic"),
    };
    let sentence = Sentence { rest: reason_for_fix(&messages).unwrap_or(sentence.rest), ..sentence };
    let editable_settings = group_size_and_stability(voice);
    // `counts` is the part of a headline that has the editable settings.
    Sentence { counts: editable_settings, ..sentence }
}

/// The explanation if the first fix is not what the headline recommends: a count that the user tries out, or what keeping a count takes.
fn reason_for_fix(messages: &PlanMessages) -> Option<Text> {
    let PlanMessages { voice, plan, .. } = *messages;
    if let Some(tried) = tried_count(plan) {
        let values = values![partitions = partitions_phrase(voice, tried.count), share = voice.percent(tried.share)];
        return Some(messages.say_with("plan.tried", &values));
    }
    if plan.action != PlanAction::KeepCount || needs_more_consumers(messages) {
        return None;
    }
    if plan.followers.iter().any(|topic| topic.partitions != plan.recommended.count) {
        return Some(messages.say("plan.keep.joined"));
    }
    let option = plan.options.iter().find(|option| option.enough)?;
    Some(messages.say_with("plan.keep.consumers", &values![consumers = consumers_phrase(voice, option.consumers)]))
}

/// Explains why no count is enough: a hot key, too few consumers, or else heavy keys that collide on one consumer.
fn no_count_is_enough(messages: &PlanMessages) -> Sentence {
    let plan = messages.plan;
    let knows_capacity = plan.capacity_share.is_some();
    let every_key_occurs_once = messages.voice.report.load.topic(plan.of).is_unique;
    // In a short list of unique keys, each has a large share without being hot.
    let has_hot_key = !every_key_occurs_once && plan.heaviest_share > plan.limit;
    let rate_exceeds_group_capacity = plan.min_consumers.is_some_and(|needed| needed > plan.recommended.consumers);
    let lead = if !knows_capacity {
        "plan.lead.uneven" // "No partition count balances 4 consumers."
    } else if has_hot_key || rate_exceeds_group_capacity {
        "plan.lead.no-count" // "No partition count is enough for 4 consumers."
    } else if plan.stable_keys {
        "plan.lead.none-found" // "No tested partition count up to 64 is enough …"
    } else {
        "plan.lead.unreliable" // "No partition count is reliably enough …"
    };
    let explanation = match (has_hot_key, knows_capacity) {
        (true, true) => "plan.hotKey.limit",
        (true, false) => "plan.hotKey",
        _ if rate_exceeds_group_capacity => "plan.formula",
        _ if plan.stable_keys => "plan.collide.stable",
        _ => "plan.collide.changing",
    };
    messages.sentence(lead, explanation)
}

/// Recommends a partition count and gives the main reason. `action_id` is the message to lead with, unless the group must grow too.
fn recommendation(messages: &PlanMessages, action_id: &str) -> Sentence {
    if needs_more_consumers(messages) {
        let explanation = match (is_tight(messages.plan), messages.uses_key_load()) {
            (true, _) => "plan.utilization",
            (false, true) => "plan.sizedGroup",
            (false, false) => "plan.sizedGroup.even",
        };
        return messages.sentence("plan.lead.more-consumers", explanation);
    }
    let plan = messages.plan;
    let recommended = &plan.recommended;
    let divides_evenly = recommended.consumers > 1 && recommended.count.is_multiple_of(recommended.consumers);
    let explanation = match count_required_by_join(plan) {
        Some(count) if count == recommended.count => "plan.joined",
        Some(count) if plan.row(count).is_some_and(|row| row.total_consumer_share > recommended.share) => {
            "plan.joined.improves"
        }
        Some(_) if divides_evenly && !plan.stable_keys => "plan.joined.multiple",
        Some(_) => "plan.joined.above",
        None if divides_evenly && !messages.uses_key_load() => "plan.multiple",
        None if plan.current.is_some_and(|current| current.share > recommended.share) => "plan.improves",
        None if plan.capacity_share.is_some() => "plan.utilization",
        None if plan.reason == PlanReason::SmallGain => "plan.smallGain",
        None => "plan.busiest",
    };
    messages.sentence(action_id, explanation)
}

/// The highest partition count of a joined topic, if the planned topic has fewer or is new.
pub(super) fn count_required_by_join(plan: &PlanReport) -> Option<u32> {
    let highest = plan.followers.iter().map(|topic| topic.partitions).max()?;
    plan.current.is_none_or(|current| current.count < highest).then_some(highest)
}

/// What the result assumes, and where it falls short.
pub(super) fn caveat(voice: &Voice) -> Text {
    let Some(messages) = PlanMessages::new(voice) else { return Text::default() };
    let plan = messages.plan;
    let recommends = plan.has_recommendation();
    let worsens = plan.current.is_some_and(|current| current.share < plan.recommended.share);
    let reservation = voice.leading_reason();
    let is_in_headline = matches!(reservation, Some(Reason::SpareConsumers));
    let leaves_idle = plan.recommended.consumers > plan.recommended.count && !is_in_headline;
    let limits = messages.caveat(&[
        (recommends && leaves_idle && plan.reason != PlanReason::ShareGroup, "plan.idle"),
        (recommends && worsens, "plan.worsens"),
        (recommends && plan.reason == PlanReason::Lucky, "plan.reason.lucky"),
        (recommends && plan.reason == PlanReason::Expected, "plan.reason.expected"),
        (plan.reason == PlanReason::ShareGroup, "plan.reason.share-group"),
        (recommends && is_tight(plan) && reservation != Some(Reason::NoHeadroom), "plan.tight"),
        (plan.if_stable.is_some(), "plan.ifStable"),
        (has_only_rate_or_capacity(plan), "plan.incomplete"),
    ]);
    Text::join([empty_key::explanation(voice), limits])
}

/// The reasons and alternatives that the headline omits, for the notes.
pub(super) fn details(messages: &PlanMessages) -> [Conditional<'static>; 5] {
    let plan = messages.plan;
    let (recommends, knows_capacity) = (plan.has_recommendation(), plan.capacity_share.is_some());
    let share = plan.recommended.share;
    let one_more_consumer_suffices =
        plan.current.is_some_and(|current| current.share > share && current.one_more_share <= share);
    [
        (messages.uses_key_load(), "plan.note.rule"),
        (recommends && plan.reason == PlanReason::Best, "plan.reason.best"),
        (recommends && messages.uses_key_load() && one_more_consumer_suffices, "plan.orConsumer"),
        (!recommends && !knows_capacity, "plan.closest"),
        (recommends && !messages.uses_key_load(), if knows_capacity { "plan.formula" } else { "plan.formula.none" }),
    ]
}

/// Whether the user gave just one of the two numbers that a capacity check needs.
fn has_only_rate_or_capacity(plan: &PlanReport) -> bool {
    plan.rate.is_some() != plan.capacity.is_some()
}
