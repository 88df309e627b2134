//! Lag: whether the consumers keep up.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{
    Answer, LegendEntry, Maker, Panel, PanelText, SaidChart, SaidTable, Sentence, Voice,
    plan::{self, rounded, tables::table},
};
use crate::{report::panel, say::SaidRow};

pub(super) const TEXT: PanelText = PanelText {
    headline,
    advice,
    charts,
    tables: |_| &["lag", "lag-partitions"],
    legend,
    notes: |voice| voice.plan().map(|plan| plan.notes((true, "model"))).unwrap_or_default(),
    builders: &[("lag", lag), ("lag-partitions", lag)],
    ..plan::TEXT
};

fn headline(voice: &Voice) -> Sentence {
    let Some(words) = voice.plan() else { return voice.nothing() };
    let (plan, answer) = (words.plan, panel::answer(voice.report, Panel::Lag).id);
    let rest = [
        (true, "lag.busiest"),
        (plan.heaviest_share > plan.limit, "lag.hotKey"),
        (matches!(answer, "lag-drains" | "lag-stays"), "lag.old"),
        (words.is_even(), "reason.even-spread"),
    ];
    match plan.lag {
        None => words.sentence(if voice.is_shared() { "share-group" } else { "no-model" }, &[]),
        Some(_) => words.sentence(answer, &rest),
    }
}

fn advice(voice: &Voice) -> Option<String> {
    match voice.report.answer {
        Answer { id: "no-model", .. } => Some(voice.plan()?.say("model").plain()),
        answer if answer.is_problem() => (plan::TEXT.advice)(voice).or(Some(voice.plan()?.say("advice.lag").plain())),
        _ => None,
    }
}

fn charts(voice: &Voice) -> Vec<SaidChart> {
    voice.charts(if voice.report.plan.as_ref().is_some_and(|plan| plan.lag.is_some()) { &["flow", "lag"] } else { &[] })
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    let Some((words, lag)) = voice.plan().zip(voice.report.plan.as_ref().and_then(|plan| plan.lag.as_ref())) else {
        return Vec::new();
    };
    words.legend(&[
        (true, "records", "records"),
        (true, "backlog", "backlog"),
        (true, "consumer", "utilization"),
        (lag.drawn.len() < lag.by_partition.len(), "", "drawn"),
    ])
}

/// The table lists the lag at this interval in seconds; CSV has every second.
const LAG_INTERVAL: usize = 10;

fn lag(maker: &Maker) -> SaidTable {
    let lag = maker.voice.report.plan.as_ref().and_then(|plan| plan.lag.as_ref());
    let (label, values, step) = match maker.id {
        "lag" => ("second", lag.map(|lag| &lag.by_second), if maker.voice.words.is_plain() { 1 } else { LAG_INTERVAL }),
        _ => ("number", lag.map(|lag| &lag.by_partition), 1),
    };
    let rows = values.into_iter().flatten().enumerate().step_by(step).map(|(index, lag)| {
        SaidRow::new(None, "", [index.to_string().into(), maker.voice.words.weight(rounded(*lag)).into()])
    });
    table(maker, &[label, "lag"], rows)
}
