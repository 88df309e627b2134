//! Tables, chart titles and legends of observations.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
use core::ops::Range;

use super::Observations;
use crate::{
    observed::diagnose::View,
    report::Pick,
    say::{LegendEntry, SaidChart, SaidColumn, SaidRow, SaidTable, Text, words::NOTHING},
};

const TABLES: [&str; 4] = ["observed", "observed-2", "observed-3", "observed-4"];

impl Observations<'_> {
    pub(in crate::say) fn tables(&self) -> &'static [&'static str] {
        &TABLES[..self.diagnosis.views.len().min(TABLES.len())]
    }

    fn rows_of(&self, view: &View) -> String {
        self.voice.words.with(&["observed.by.", view.of].concat(), &[("topic", &self.topic(&self.diagnosis.topic))], 0)
    }

    fn cell(&self, id: &str, value: Option<u64>) -> String {
        match value {
            None => NOTHING.into(),
            Some(value) if matches!(id, "slot" | "consumer") => value.to_string(),
            Some(value) => self.voice.words.weight(value as f64),
        }
    }

    pub(in crate::say) fn table(&self, id: &str, part: Range<usize>) -> Option<SaidTable> {
        let index = TABLES.iter().position(|known| *known == id)?;
        let view = self.diagnosis.views.get(index)?;
        let column = |id: &str, is_number| {
            let head = if self.voice.words.is_plain() { id.into() } else { self.word("unit", id) };
            SaidColumn { id: id.into(), head, badge: None, group: None, is_number }
        };
        let mut columns = Vec::from([column(view.of, false)]);
        columns.extend(view.columns.iter().map(|one| column(&one.id, true)));
        let mut rows = Vec::new();
        for row in part.start..part.end.min(view.labels.len()) {
            let label = &*view.labels[row];
            let mut cells = Vec::from([if matches!(view.of, "key" | "tag") { Text::key(label) } else { label.into() }]);
            cells.extend(view.columns.iter().map(|column| self.cell(&column.id, column.values[row]).into()));
            let is_hot =
                view.columns.iter().any(|column| column.hot_from.is_some() && column.values[row] >= column.hot_from);
            let pick = (index == 0).then(|| Pick::Count { count: row as u32 }.id());
            rows.push(SaidRow { pick, mark: if is_hot { "busiest" } else { "" }, cells });
        }
        let origin = if view.of == "assignor" { "computed" } else { "observed" };
        let caption = format!("{} {}", self.word("view", origin), self.rows_of(view)).into();
        let more = self.voice.some("table.more", view.labels.len().saturating_sub(part.end) as u32).plain();
        Some(SaidTable { id: TABLES[index], caption, columns, rows, more })
    }

    /// What the chart shows.
    pub(in crate::say) fn subject(&self) -> String {
        let Some(view) = self.diagnosis.views.first() else { return self.word("view", "observed") };
        let bars = view.bars();
        let unit = |index: usize| bars.get(index).map(|column| self.word("unit", &column.id)).unwrap_or_default();
        let id = if bars.len() > 1 { "observed.chart.two" } else { "observed.chart" };
        self.voice.words.with(id, &[("first", &unit(0)), ("second", &unit(1)), ("by", &self.rows_of(view))], 0)
    }

    pub(in crate::say) fn charts(&self) -> Vec<SaidChart> {
        let chart = |_| SaidChart { id: "load", title: Some(self.subject()), label: self.subject() + "." };
        self.diagnosis.views.first().map(chart).into_iter().collect()
    }

    pub(in crate::say) fn legend(&self) -> Vec<LegendEntry> {
        let mut entries = Vec::new();
        if let Some(view) = self.diagnosis.views.first() {
            let has_mean = view.bars().iter().any(|column| column.mean > 0.0);
            for (swatch, is_drawn) in [("observed", true), ("computed", view.computed().is_some()), ("fair", has_mean)]
            {
                entries.extend(is_drawn.then(|| LegendEntry { swatch, text: self.word("legend", swatch) }));
            }
        }
        entries
    }

    pub(in crate::say) fn mark(&self, pick: &Pick) -> Option<Text> {
        let (&Pick::Count { count }, view) = (pick, self.diagnosis.views.first()?) else { return None };
        let mut text = format!("{} {}", self.word("unit", view.of), view.labels.get(count as usize)?);
        for column in &view.columns {
            text.extend([
                "; ",
                &self.word("unit", &column.id),
                ": ",
                &self.cell(&column.id, column.values[count as usize]),
            ]);
        }
        Some(text.into())
    }
}
