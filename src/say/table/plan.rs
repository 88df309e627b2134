//! The tables of the partition plan and the lag model.

use alloc::{format, string::ToString, vec, vec::Vec};

use super::{Maker, Piece, SaidColumn, SaidRow, SaidTable, Text};
use crate::{report::Pick, say::plan::rounded};

/// The table lists the lag at this interval in seconds; CSV has every second.
const LAG_INTERVAL: usize = 10;

fn table(maker: &Maker, columns: &[&str], rows: Vec<SaidRow>) -> SaidTable {
    let column = |id: &&str| SaidColumn {
        is_number: !matches!(*id, "case" | "option" | "enough" | "cost" | "use"),
        ..maker.text(id, &format!("plan.column.{id}"))
    };
    maker.table(columns.iter().map(column).collect::<Vec<_>>(), rows, |row| row, 0)
}

fn shares(maker: &Maker, count: u32, shares: &[Option<f64>]) -> Vec<Text> {
    let mut cells = vec![count.to_string().into()];
    cells.extend(shares.iter().map(|share| Text::from(maker.voice.words.share(*share))));
    cells
}

pub(super) fn by_count(maker: &Maker) -> SaidTable {
    let mut rows = Vec::new();
    if let Some(plan) = &maker.voice.report.plan {
        for row in &plan.by_count {
            let values = [row.total_consumer_share, row.total_partition_share, row.other_keys.low, row.other_keys.high];
            let mark = if plan.current.is_some_and(|now| now.count == row.count) { "now" } else { "" };
            rows.push(SaidRow::new(
                Pick::Count { count: row.count },
                mark,
                shares(maker, row.count, &values.map(Some)),
            ));
        }
    }
    table(maker, &["count", "consumer", "partition", "low", "high"], rows)
}

pub(super) fn comparison(maker: &Maker) -> SaidTable {
    let mut rows = Vec::new();
    if let Some(plan) = &maker.voice.report.plan {
        let best = if plan.has_recommendation() { "recommended" } else { "closest" };
        for (case, outcome) in [
            ("current", plan.current),
            (best, Some(plan.recommended)),
            ("stable", plan.if_stable),
            ("selected", plan.selected),
        ] {
            let Some(outcome) = outcome else { continue };
            let values = [Some(outcome.share), outcome.one_fewer_share, Some(outcome.one_more_share)];
            let mut cells = shares(maker, outcome.count, &values);
            cells.insert(0, maker.word(&format!("plan.case.{case}")).into());
            let text = maker.voice.words.count(outcome.moved_keys);
            let title = format!("{}: {text}", maker.word("plan.view.change"));
            let set = vec![["change".into(), outcome.count.to_string()], ["panel".into(), "change".into()]];
            cells.push(if outcome.moved_keys > 0 { Piece::Set { set, text, title }.into() } else { text.into() });
            rows.push(SaidRow::new(None, if case == "recommended" { "now" } else { "" }, cells));
        }
    }
    table(maker, &["case", "count", "consumer", "fewer", "more", "moved"], rows)
}

pub(super) fn options(maker: &Maker) -> SaidTable {
    let mut rows = Vec::new();
    if let Some(voice) = maker.voice.plan() {
        for option in &voice.plan.options {
            let fix = voice.option(option);
            let enough = match () {
                () if option.enough => "table.yes",
                () if option.share <= voice.plan.limit => "plan.onlyStable",
                () => "table.no",
            };
            let mut cells = shares(maker, option.count, &[Some(option.share)]);
            cells.insert(0, fix.title.clone().into());
            cells.insert(2, option.consumers.to_string().into());
            let text = maker.word("fix.try");
            let title = format!("{text}: {}", fix.title);
            let button =
                if fix.set.is_empty() { Text::default() } else { Piece::Set { set: fix.set, text, title }.into() };
            cells.extend([maker.word(enough).into(), fix.not.into(), button]);
            rows.push(SaidRow::new(None, "", cells));
        }
    }
    table(maker, &["option", "count", "consumers", "consumer", "enough", "cost", "use"], rows)
}

pub(super) fn lag(maker: &Maker) -> SaidTable {
    let lag = maker.voice.report.plan.as_ref().and_then(|plan| plan.lag.as_ref());
    let (label, values, step) = match maker.id {
        "lag" => ("second", lag.map(|lag| &lag.by_second), if maker.voice.words.is_plain() { 1 } else { LAG_INTERVAL }),
        _ => ("number", lag.map(|lag| &lag.by_partition), 1),
    };
    let mut rows = Vec::new();
    for (index, lag) in
        values.map_or(&[][..], |values| values).iter().enumerate().filter(|(index, _)| index % step == 0)
    {
        rows.push(SaidRow::new(
            None,
            "",
            vec![index.to_string().into(), maker.voice.words.weight(rounded(*lag)).into()],
        ));
    }
    table(maker, &[label, "lag"], rows)
}
