//! A view's text: its headline, tables and exports.

use alloc::{string::String, vec::Vec};

use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::{Language, View, all};
use crate::{
    chart::Meanings,
    report::Pick,
    say::{
        CsvForm, CsvPart, LegendEntry, Said, Sentence, SortableTable, TAKEN_ROWS, Text, Voice,
        caption::SaidCaption,
        companion::Companion,
        fix::ways::{self, Way},
    },
    scenario::Panel,
};

#[wasm_bindgen]
impl View {
    /// All localized text of the open panel, except its tables.
    pub fn say(&self, language: &Language) -> Result<Ts<Said>, JsError> {
        self.said(&self.voice(language), language)
    }

    /// Like `say`, for the full page, where the user can select a partition. It omits `assumedLine`.
    #[wasm_bindgen(js_name = sayInPage)]
    pub fn say_in_page(&self, language: &Language, client_ids: Option<String>) -> Result<Ts<Said>, JsError> {
        self.said(&self.voice(language).with_client_ids(&client_ids.unwrap_or_default()).in_page(), language)
    }

    /// The sentence of `sayInPage`, with names of up to `columns`.
    #[wasm_bindgen(js_name = widerSentence)]
    pub fn wider_sentence(
        &self,
        language: &Language,
        client_ids: Option<String>,
        columns: usize,
    ) -> Result<Ts<Sentence>, JsError> {
        let voice = self.voice(language).with_client_ids(&client_ids.unwrap_or_default()).in_page();
        voice.with_names_up_to(columns).sentence().into_ts().map_err(JsError::from)
    }

    fn said(&self, voice: &Voice, language: &Language) -> Result<Ts<Said>, JsError> {
        let mut said = voice.all();
        if let Some(command) = &self.command {
            Said { charts: said.charts, legend: said.legend, .. } = command.voice(language).all();
        }
        said.into_ts().map_err(JsError::from)
    }

    /// The headline of the panel with this id, with its counts, as plain text.
    pub fn sentence(&self, language: &Language, panel: &str) -> Result<String, JsError> {
        let panel = Panel::from_id(panel).ok_or_else(|| JsError::new("no such panel"))?;
        let Sentence { counts, lead, .. } = self.voice(language).sentence_of(panel);
        Ok(Text::join([counts, lead]).plain())
    }

    /// The preconditions, risks and side effects of the fix with this id, the main risk first.
    pub fn risks(&self, language: &Language, fix: &str) -> Vec<String> {
        self.voice(language).risks(fix)
    }

    /// What the offered fixes are for; `undefined` if they have no common goal.
    pub fn goal(&self, language: &Language) -> Option<String> {
        ways::goal(&self.voice(language))
    }

    /// The offered fixes in display order. If the preview `after` is of a salt, that fix has its number of buckets.
    pub fn ways(&self, language: &Language, after: &Self) -> Result<Vec<Ts<Way>>, JsError> {
        let chosen = self.report.with_salt_of(&self.scenario, &after.report);
        all(&ways::all(&Voice::new(chosen.as_ref().unwrap_or(&self.report), &language.0).conditional()))
    }

    /// The most buckets that a previewed salt can have; 0 for any other view.
    #[wasm_bindgen(getter, js_name = maxSaltBuckets)]
    pub fn max_salt_buckets(&self) -> usize {
        self.report.load.salt_curve.as_ref().map_or(0, |curve| curve.busiest.len())
    }

    /// The best number of buckets for a previewed salt, if a partition is hot with every number.
    #[wasm_bindgen(getter, js_name = leastHotSalt)]
    pub fn least_hot_salt(&self) -> Option<u32> {
        self.report.least_hot_salt()
    }

    /// The headline of a preview. `after` is another view, with the fix of this id applied.
    pub fn preview(&self, language: &Language, after: &Self, fix: &str) -> Result<Ts<Sentence>, JsError> {
        self.voice(language).preview(&after.report, fix).into_ts().map_err(JsError::from)
    }

    /// The small charts beside the open panel's.
    pub fn companions(&self, language: &Language) -> Result<Vec<Ts<Companion>>, JsError> {
        let redis = self.redis_tab().map(|report| Voice::new(report, &language.0));
        all(&Companion::all(&self.voice(language), redis.as_ref()))
    }

    /// The legend's entries for the kinds of mark that charts of this view have drawn.
    pub fn explain(&self, language: &Language, meanings: u32) -> Result<Vec<Ts<LegendEntry>>, JsError> {
        all(&self.charted().voice(language).explain(Meanings(meanings)))
    }

    /// The result line, chart and legend of a captioned figure.
    pub fn caption(&self, language: &Language) -> Result<Ts<SaidCaption>, JsError> {
        SaidCaption::of(&self.voice(language)).into_ts().map_err(JsError::from)
    }

    /// The description of the chart mark with this id, as plain text; empty for an unknown mark.
    pub fn mark(&self, language: &Language, pick: &str) -> String {
        let pick = Pick::from_id(pick);
        pick.map_or_default(|pick| self.voice(language).mark(&pick).plain())
    }

    /// Renders the open panel as HTML that needs no script. `picture` is the chart as HTML, and is inserted without escaping.
    pub fn figure(&self, language: &Language, picture: &str) -> String {
        self.voice(language).figure(picture)
    }

    /// The same with only the headline as its caption, and no table.
    #[wasm_bindgen(js_name = compactFigure)]
    pub fn compact_figure(&self, language: &Language, picture: &str) -> String {
        self.voice(language).compact_figure(picture)
    }

    /// The open panel as Markdown for a ticket, with the fix of this id.
    pub fn markdown(&self, language: &Language, fix: &str) -> String {
        let voice = self.voice(language).with_whole_names();
        voice.markdown(fix, voice.ticket_table(TAKEN_ROWS).as_ref())
    }

    /// The same for the preview of a fix. `after` has the fix applied.
    #[wasm_bindgen(js_name = previewMarkdown)]
    pub fn preview_markdown(&self, language: &Language, after: &Self, fix: &str) -> String {
        let [before, after] = [self, after].map(|view| view.voice(language).with_whole_names());
        before.preview_markdown(&after, fix, after.ticket_table(TAKEN_ROWS).as_ref())
    }

    /// The settings that the charts are drawn for, and which of them are assumed.
    pub fn subject(&self, language: &Language) -> String {
        let voice = self.voice(language);
        [voice.subject(), voice.assumed_values().plain()].join(". ").trim_matches(['.', ' ']).into()
    }

    /// Exports rows `from..to` of a table as CSV, with the header if `from` is 0. Returns `undefined` past the last row.
    ///
    /// The view must come from `Session.whole`. `for_sheets` escapes cells that a spreadsheet would treat as formulas.
    pub fn csv(&self, language: &Language, id: &str, from: u32, to: u32, for_sheets: bool) -> Option<Vec<u8>> {
        let words = language.0.for_programs();
        let part = CsvPart { rows: from as usize..to as usize, ..CsvPart::whole(id) };
        let voice = Voice::new(&self.report, &words).conditional().with_whole_names();
        voice.csv(&self.scenario, &part, CsvForm { line_end: "\r\n", for_sheets })
    }

    /// The table with this id; `undefined` if there is none. Tables that can be very long are limited to rows `from..to`.
    pub fn table(
        &self,
        language: &Language,
        id: &str,
        from: u32,
        to: u32,
        client_ids: Option<String>,
    ) -> Result<Option<Ts<SortableTable>>, JsError> {
        let voice = self.voice(language).with_client_ids(&client_ids.unwrap_or_default());
        let table = voice.sortable_table(id, from as usize..to as usize);
        table.map(|table| table.into_ts().map_err(JsError::from)).transpose()
    }
}
