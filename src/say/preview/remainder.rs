//! The problems that a scenario has after a fix, which the one metric in a preview's headline cannot show.

use super::Preview;
use crate::{
    report::{
        Answer, Report,
        kind::{CheckKind, PlanAction, VerdictKind},
        panel::{
            self,
            mapping::{self, MappingAnswer},
            plan::{self, PlanAnswer},
        },
    },
    say::{Text, Voice, pair, panel::headline_text, reservation, topics},
    scenario::{Panel, Setting, TopicId},
    tone::Tone,
};

/// The problems that remain, and those that the fix causes; empty if there are none.
pub(super) fn describe(preview: &Preview) -> Text {
    let (before, after) = (preview.voice.report, &preview.applied());
    let join = join_problem(after.report);
    let introduce = |id, problem| Text::join([after.message(id), problem]);
    if let Some(kind) = join.filter(|_| preview.is_about_join()) {
        return introduce("preview.remains", cause(after, kind));
    }
    // A topic that is left over from an example need not stay co-partitioned.
    let was_intact = join_problem(before).is_none() && !before.settings.is_assumed(Setting::Topics);
    let caused = join.filter(|_| was_intact).map(|kind| {
        let outliers = topics::outliers(after);
        introduce("preview.causes", outliers.unwrap_or_else(|| cause(after, kind)))
    });
    let remaining = introduction(after).map(|id| {
        let hotter = after.report.settings.topic(after.report.load.hotter_topic().unwrap_or(TopicId::A));
        let introduction = after.message_with(id, &values![topic = after.topic_name(hotter)]);
        Text::join([introduction, (headline_text(after).headline)(after).lead])
    });
    let further =
        after.report.leading_concern(after.panel).filter(|first| first.effect.is_problem() && remaining.is_none());
    let further = further.map(|_| introduce("preview.remains", reservation::headline(after).lead));
    Text::join(remaining.into_iter().chain(further).chain(caused))
}

/// The verdict on the join, if that is a problem or holds only by chance.
pub(super) fn join_problem(report: &Report) -> Option<VerdictKind> {
    let answer = mapping::answer(report);
    let MappingAnswer::Verdict(kind) = answer else { return None };
    (Answer::from(answer).severity != Tone::Good).then_some(kind)
}

/// Why the join has this verdict.
fn cause(voice: &Voice, kind: VerdictKind) -> Text {
    if let Some(differences) = topics::first_difference(voice) {
        return differences;
    }
    if kind == VerdictKind::SplitByConsumers {
        return pair::split_by_assignor(voice);
    }
    let counts = pair::failed_conditions(voice).contains(&CheckKind::Count).then(|| pair::different_counts(voice));
    let cause = Text::join(counts.into_iter().chain([pair::causes(voice)]));
    // A cause that rests on an assumed value is not named.
    if cause.is_empty() { voice.message("own.join.fails") } else { cause }
}

/// The message that introduces the open panel's headline; `None` if that is no problem, or if the preview's own headline states it.
fn introduction(voice: &Voice) -> Option<&'static str> {
    let report = voice.report;
    match voice.panel {
        _ if !panel::computed_answer(report, voice.panel).is_problem() => None,
        _ if panel::answering(report, voice.panel) == Panel::Producer => Some("preview.sample"),
        // Change goes on to another what-if.
        Panel::Change | Panel::Lag => None,
        Panel::Redis if report.redis.command.first_rejected().is_some() => None,
        Panel::Plan if plan::answer(report) == PlanAnswer::Recommends(PlanAction::IncreaseCount) => {
            Some("preview.furtherStep")
        }
        // It need not be in the topic that the fix is for.
        Panel::Load if !report.is_single() => Some("preview.remains.in"),
        _ => Some("preview.remains"),
    }
}
