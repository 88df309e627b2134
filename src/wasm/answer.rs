//! What surrounds the open panel's answer: its sign, its assumed values and the why strip.

use alloc::{string::String, vec::Vec};

use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::{JsError, wasm_bindgen};

use super::{Language, View};
use crate::{
    report::Pick,
    say::{assumed, key_cards::KeyCard, why::SaidWhy},
};

#[wasm_bindgen]
impl View {
    /// The name of the sign before the headline; empty if there is none. `key` is the id of a key whose sentence leads instead.
    pub fn sign(&self, key: Option<u32>) -> String {
        self.report.answer_about(key).glyph().into()
    }

    /// The result on the card of each candidate key column.
    #[wasm_bindgen(js_name = keyCards)]
    pub fn key_cards(&self, language: &Language) -> Result<Vec<Ts<KeyCard>>, JsError> {
        KeyCard::all(&self.voice(language)).into_iter().map(|card| card.into_ts().map_err(JsError::from)).collect()
    }

    /// The line that names the assumed values that count as given; may be empty.
    #[wasm_bindgen(js_name = assumedLine)]
    pub fn assumed_line(&self, language: &Language) -> String {
        assumed::line(&self.voice(language)).plain()
    }

    /// The why strip for the line that is being typed, or else for the key with this id or a key of the `selection`; `undefined` if the
    /// panel has none. Its keys are whole unless `key_columns` is given.
    pub fn why(
        &self,
        language: &Language,
        draft: &str,
        key: Option<u32>,
        key_columns: Option<usize>,
        selection: Option<String>,
    ) -> Result<Option<Ts<SaidWhy>>, JsError> {
        if !self.report.has_why() {
            return Ok(None);
        }
        let key = key.or_else(|| self.report.followed_key(Pick::from_id(&selection?).as_ref()));
        let (report, why) = match self.command.as_ref().filter(|_| draft.is_empty()) {
            Some(command) => (&command.report, command.report.why_of_first_keys(&command.scenario)),
            None => (&self.report, self.report.why(&self.scenario, draft.as_bytes(), key)),
        };
        let mut said = SaidWhy::of(&self.voice(language), why);
        if let Some(max_columns) = key_columns {
            said.shorten_keys(report, max_columns);
        }
        Ok(Some(said.into_ts()?))
    }
}
