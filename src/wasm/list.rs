//! The page's key list.

use alloc::{rc::Rc, string::String};

use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::{JsError, wasm_bindgen};

use super::View;
use crate::{
    chart::key_labels,
    report::{
        KeyRow,
        list::window::{KeyQuery, KeyWindow},
    },
};

#[wasm_bindgen]
impl View {
    /// Some rows of the list of all keys, of those that contain a text, or of those of a selected mark.
    pub fn keys(&self, query: &Ts<KeyQuery>) -> Result<Ts<KeyWindow>, JsError> {
        self.report.window(&self.scenario, &query.to_rust()?).into_ts().map_err(JsError::from)
    }

    /// A key of the replay in so many monospace columns; `undefined` if they are too few to tell it from the others.
    #[wasm_bindgen(js_name = replayLabel)]
    pub fn replay_label(&self, key: &str, columns: usize) -> Option<String> {
        key_labels::in_replay(&self.report, key, columns)
    }

    /// Lets charts and text show the keys with these ids, however light they are, instead of those of the previous call.
    pub fn reveal(&mut self, ids: &[u32]) {
        let is_listed = |id: &u32| self.report.shown().keys.rows.iter().any(|row| row.id == *id);
        // The report may be shared with the next view, and is then copied.
        if ids.iter().all(is_listed) && self.revealed.iter().all(|id| ids.contains(id)) {
            return;
        }
        let report = Rc::make_mut(&mut self.report);
        report.conceal(&self.revealed);
        self.revealed = report.reveal(&self.scenario, ids);
    }

    /// A listed or revealed key.
    #[wasm_bindgen(js_name = keyRow)]
    pub fn key_row(&self, id: u32) -> Result<Option<Ts<KeyRow>>, JsError> {
        let row = self.report.shown().keys.rows.iter().find(|row| row.id == id);
        row.map(|row| row.into_ts().map_err(JsError::from)).transpose()
    }

    /// The label of a listed or revealed key.
    #[wasm_bindgen(js_name = keyLabel)]
    pub fn key_label(&self, id: u32) -> Option<String> {
        self.report.shown().keys.rows.iter().find(|row| row.id == id)?.key.clone()
    }
}
