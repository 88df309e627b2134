//! Lag: whether the consumers keep up.
//!
//! The lag is simulated as part of the partition plan, so this panel uses the Plan panel's fixes and `plan.*` messages. [`PlanMessages`]
//! fills in their numbers.

use alloc::{string::String, vec::Vec};

use super::{
    PanelText,
    plan::{self, PlanMessages},
};
use crate::{
    report::{
        Answer, Report,
        kind::PlanReason,
        panel::lag::{LagAnswer, answer, modeled_answer},
        plan::LagReport,
    },
    say::{
        LegendEntry, Note, SaidChart, SaidColumn, Sentence, Text, Voice,
        chart::{self, ChartKind},
        conditional::under,
        fields,
        headline::no_keys,
        legend::Swatch,
        preview::{Preview, Unit},
        table::{Cell, Row, Table, TableBuilder},
    },
    text::number::round_amount,
};

/// The simulated time between two rows of the displayed table. CSV has a row for every second.
const ROW_INTERVAL_SECONDS: usize = 10;

pub(super) const TEXT: PanelText = PanelText {
    headline,
    caveat,
    advice,
    charts,
    shown_tables: |_| &["lag", "lag-partitions"],
    tables: &[("lag", over_time), ("lag-partitions", by_partition)],
    legend,
    notes,
    preview: |preview| preview_lag(preview).or_else(|| plan::preview(preview)),
    // The editable settings, without the selector for stable or changing keys that Plan adds to them.
    fields: fields::own::all,
    is_blank,
    // The fixes, tooltips and requests for missing settings are those of Plan.
    ..plan::TEXT
};

/// The lag simulation; `None` without a rate and a capacity, and for a share group.
fn simulation(report: &Report) -> Option<&LagReport> {
    report.plan.as_ref()?.lag.as_ref()
}

/// Whether there is nothing to chart or list.
fn is_blank(voice: &Voice) -> bool {
    let no_simulation = Answer::from(LagAnswer::NoModel);
    let Report { answer, .. } = voice.report;
    [Answer::NO_KEYS, Answer::NEEDS_KEYS].contains(answer)
        || (*answer == no_simulation && simulation(voice.report).is_none())
}

/// Whether the lag grows, stays or drains, and what the busiest consumer receives.
fn headline(voice: &Voice) -> Sentence {
    let Some(messages) = PlanMessages::new(voice) else { return no_keys(voice) };
    let lag_answer = modeled_answer(voice.report);
    let lead = match lag_answer {
        LagAnswer::NotEvaluated(_) => return no_keys(voice),
        LagAnswer::NoModel => return why_not_simulated(&messages),
        LagAnswer::Grows => "plan.lead.lag-grows",
        LagAnswer::Stays => "plan.lead.lag-stays", // "Lag stops growing, but the backlog never drains."
        LagAnswer::Drains => "plan.lead.lag-drains",
        LagAnswer::NoLag => "plan.lead.no-lag",
    };
    let explanation = if messages.plan.reason == PlanReason::EvenSpread {
        "plan.lag.even"
    } else if messages.plan.heaviest_share > messages.plan.limit {
        "plan.lag.hotKey"
    } else {
        "plan.lag.busiest"
    };
    let modeled = simulation(voice.report).map(|lag| lag.by_partition.len() as u32);
    let is_resized = messages.plan.current.is_some_and(|current| Some(current.count) != modeled);
    if voice.report.assumed_rates.is_empty() || voice.report.is_as_given() {
        if is_resized {
            let lead = under(voice, messages.say("plan.lag.ifResized"), &messages.say(lead));
            return Sentence::new(lead, messages.say(explanation));
        }
        return messages.sentence(lead, explanation);
    }
    let condition = match voice.report.assumed_rates[..] {
        ["rate"] => "plan.lag.ifRate",
        [_] => "plan.lag.ifCapacity",
        _ => "plan.lag.ifRates",
    };
    Sentence::new(under(voice, messages.say(condition), &messages.say(lead)), messages.say(explanation))
}

/// The rates that the page assumes, as phrases.
pub(in crate::say) fn assumed_rates(voice: &Voice) -> Vec<String> {
    let Some(messages) = PlanMessages::new(voice) else { return Vec::new() };
    let phrase =
        |field: &&str| messages.say(if *field == "rate" { "assumed.rate" } else { "assumed.capacity" }).plain();
    voice.report.assumed_rates.iter().map(phrase).collect()
}

fn caveat(voice: &Voice) -> Text {
    let has_old_backlog = matches!(modeled_answer(voice.report), LagAnswer::Drains | LagAnswer::Stays);
    let messages = simulation(voice.report).and_then(|_| PlanMessages::new(voice));
    messages.map_or_default(|messages| messages.caveat(&[(has_old_backlog, "plan.lag.old")]))
}

fn why_not_simulated(messages: &PlanMessages) -> Sentence {
    let lead = if messages.voice.report.settings.is_share_group() {
        "plan.lead.share-group" // "The lag model does not cover share groups."
    } else {
        "plan.lead.no-model" // "Set a rate and a capacity to model the lag."
    };
    Sentence::new(messages.say(lead), Text::default())
}

/// What to do if there is no fix to offer.
fn advice(voice: &Voice) -> Option<String> {
    let messages = PlanMessages::new(voice)?;
    match answer(voice.report) {
        LagAnswer::NoModel if simulation(voice.report).is_some() => Some(messages.say("plan.advice.rates").plain()),
        // In place of advice, what a simulation would assume: "This is a model: the rate is constant, …"
        LagAnswer::NoModel => Some(messages.say("plan.model").plain()),
        LagAnswer::Grows | LagAnswer::Stays => {
            // "A backlog drains only with spare capacity. Try another partition count or more consumers."
            plan::advice(voice).or_else(|| Some(messages.say("plan.advice.lag").plain()))
        }
        LagAnswer::NotEvaluated(_) | LagAnswer::Drains | LagAnswer::NoLag => None,
    }
}

fn charts(voice: &Voice) -> Vec<SaidChart> {
    chart::describe(voice, if simulation(voice.report).is_some() { &[ChartKind::Flow, ChartKind::Lag] } else { &[] })
}

fn legend(voice: &Voice) -> Vec<LegendEntry> {
    let Some(messages) = PlanMessages::new(voice) else { return Vec::new() };
    let Some(lag) = simulation(voice.report) else { return Vec::new() };
    let mut entries = Vec::from([messages.legend_entry(Swatch::RecordsBar, "plan.legend.records")]);
    if lag.by_second.iter().any(|total| *total > 0.0) {
        entries.push(messages.legend_entry(Swatch::BacklogBar, "plan.legend.backlog"));
    }
    entries.push(messages.legend_entry(Swatch::ConsumerLine, "plan.legend.utilization"));
    let charted_partitions = lag.drawn.len();
    if charted_partitions < lag.by_partition.len() {
        // Says that the chart shows only the busiest partitions.
        entries.push(messages.legend_entry(Swatch::None, "plan.legend.drawn"));
    }
    entries
}

/// The simulation's assumptions, such as a constant rate, followed by those of the plan.
fn notes(voice: &Voice) -> Vec<Note> {
    let Some(messages) = PlanMessages::new(voice) else { return Vec::new() };
    messages.notes_on_assumptions(&[(true, "plan.model")])
}

/// The headline of a fix's preview: how fast the lag grows, and the busiest consumer's rate compared with its capacity.
fn preview_lag(preview: &Preview) -> Option<Sentence> {
    let measure_rate = |records_per_second: fn(&LagReport) -> f64| {
        preview.measure(Unit::Number, |report| {
            let rate = records_per_second(simulation(report)?);
            Some(round_amount(rate.max(0.0)))
        })
    };
    let id = match answer(preview.after) {
        LagAnswer::NotEvaluated(_) | LagAnswer::NoModel => return None,
        LagAnswer::Grows => "preview.lag.grows",
        LagAnswer::Stays => "preview.lag.stays",
        LagAnswer::Drains | LagAnswer::NoLag => "preview.lag.none",
    };
    let lead = preview.detail_with(id, measure_rate(|lag| lag.growth), &values![fix = &*preview.fix_name]);
    let capacity = preview.voice.words.weight(preview.after.plan.as_ref()?.capacity.unwrap_or(0.0));
    let busiest_rate = measure_rate(|lag| lag.busiest_rate);
    // "The busiest consumer would receive 400 records/s …; it can process {capacity}."
    Some(Sentence::new(lead, preview.detail_with("preview.rate", busiest_rate, &values![capacity = capacity])))
}

/// The total lag as the simulation proceeds.
fn over_time(table: &TableBuilder) -> Table {
    let lag_by_second = simulation(table.voice.report).into_iter().flat_map(|lag| &lag.by_second);
    let is_csv = table.voice.words.is_machine_readable();
    let lags = (0..).zip(lag_by_second).step_by(if is_csv { 1 } else { ROW_INTERVAL_SECONDS });
    lag_table(table, "table.lag", table.number_column("second", "plan.column.second"), lags)
}

/// Each partition's lag at the end of the simulation.
fn by_partition(table: &TableBuilder) -> Table {
    let lags = simulation(table.voice.report).into_iter().flat_map(|lag| &lag.by_partition);
    lag_table(table, "table.lag-partitions", table.number_column("number", "plan.column.number"), (0..).zip(lags))
}

/// Two columns: a second or a partition, and its lag.
fn lag_table<'a>(
    table: &TableBuilder,
    caption: &str,
    index_column: SaidColumn,
    lags: impl Iterator<Item = (u32, &'a f64)>,
) -> Table {
    let rows = lags.map(|(index, lag)| Row::new([Cell::index(Some(index)), table.weight(round_amount(*lag))]));
    table.build(caption, [index_column, table.number_column("lag", "plan.column.lag")], rows)
}
