//! The tables of the partition plan.

use alloc::{format, string::ToString, vec, vec::Vec};

use super::{Pick, Text};
use crate::{
    report::panel::plan::edits,
    say::{Piece, SaidColumn, SaidRow, SaidTable, table::Maker},
};

pub(in crate::say::panel) fn table(maker: &Maker, columns: &[&str], rows: impl Iterator<Item = SaidRow>) -> SaidTable {
    let column = |id: &&str| SaidColumn {
        is_number: !matches!(*id, "case" | "option" | "enough" | "cost" | "use"),
        ..maker.text_as(id, &format!("plan.column.{id}"))
    };
    maker.table(columns.iter().map(column), rows, 0, |row| row)
}

fn shares(maker: &Maker, count: u32, shares: &[Option<f64>]) -> Vec<Text> {
    let shares = shares.iter().map(|share| maker.voice.words.share(*share));
    [count.to_string()].into_iter().chain(shares).map(Text::from).collect()
}

pub(super) fn by_count(maker: &Maker) -> SaidTable {
    let plan = maker.voice.report.plan.as_ref();
    let rows = plan.iter().flat_map(|plan| &plan.by_count).map(|row| {
        let values = [row.total_consumer_share, row.total_partition_share, row.other_keys.low, row.other_keys.high];
        let mark =
            if plan.and_then(|plan| plan.current).is_some_and(|now| now.count == row.count) { "now" } else { "" };
        SaidRow::new(Pick::Count { count: row.count }, mark, shares(maker, row.count, &values.map(Some)))
    });
    table(maker, &["count", "consumer", "partition", "low", "high"], rows)
}

pub(super) fn comparison(maker: &Maker) -> SaidTable {
    let cases = maker.voice.report.plan.iter().flat_map(|plan| {
        let best = if plan.has_recommendation() { "recommended" } else { "closest" };
        let outcomes = [plan.current, Some(plan.recommended), plan.if_stable, plan.selected];
        ["current", best, "stable", "selected"].into_iter().zip(outcomes)
    });
    let rows = cases.filter_map(|(case, outcome)| Some((case, outcome?))).map(|(case, outcome)| {
        let values = [Some(outcome.share), outcome.one_fewer_share, Some(outcome.one_more_share)];
        let mut cells = shares(maker, outcome.count, &values);
        cells.insert(0, maker.word(&format!("plan.case.{case}")).into());
        let text = maker.voice.words.count(outcome.moved_keys);
        let title = format!("{}: {text}", maker.word("plan.view.change"));
        let set = vec![["change".into(), outcome.count.to_string()], ["panel".into(), "change".into()]];
        cells.push(if outcome.moved_keys > 0 { Piece::Set { set, text, title }.into() } else { text.into() });
        SaidRow::new(None, if case == "recommended" { "now" } else { "" }, cells)
    });
    table(maker, &["case", "count", "consumer", "fewer", "more", "moved"], rows)
}

pub(super) fn options(maker: &Maker) -> SaidTable {
    let voice = maker.voice.plan();
    let options = voice.iter().flat_map(|voice| voice.plan.options.iter().map(move |option| (voice, option)));
    let rows = options.map(|(voice, option)| {
        let (name, set) = (voice.option("option", option).plain(), edits(maker.voice.report, voice.plan, option));
        let grows = option.id != "dedicated" && voice.plan.current.is_some_and(|now| now.count < option.count);
        let more = voice.say_all(&[(!voice.plan.followers.is_empty(), "cost.follow"), (grows, "cost.grows")]);
        let cost = Text::join([voice.option("cost", option)].into_iter().chain(more)).plain();
        let enough = match () {
            () if option.enough => "table.yes",
            () if option.share <= voice.plan.limit => "plan.onlyStable",
            () => "table.no",
        };
        let (text, share) = (maker.word("fix.try"), maker.voice.words.share(Some(option.share)));
        let title = format!("{text}: {name}");
        let button = if set.is_empty() { Text::default() } else { Piece::Set { set, text, title }.into() };
        let cells = [name, option.count.to_string(), option.consumers.to_string(), share, maker.word(enough), cost];
        SaidRow::new(None, "", cells.map(Text::from).into_iter().chain([button]))
    });
    table(maker, &["option", "count", "consumers", "consumer", "enough", "cost", "use"], rows)
}
