//! Workbooks for the page: a module of its own, which only they need.

use wasm_bindgen::prelude::*;

use crate::read;

/// A sheet as CSV.
#[wasm_bindgen]
pub struct Sheet(crate::Sheet);

#[wasm_bindgen]
impl Sheet {
    /// The sheet with this name, or the default one. Throws the id of the fault.
    #[wasm_bindgen(constructor)]
    #[expect(clippy::needless_pass_by_value, reason = "wasm-bindgen has no `Option<&str>`")]
    pub fn new(file: &[u8], name: Option<String>) -> Result<Self, String> {
        read(file, name.as_deref()).map(Self).map_err(|fault| fault.id().into())
    }

    /// Its name; empty where the workbook has no other visible sheet.
    pub fn name(&self) -> String {
        self.0.name.clone()
    }

    /// The names of the other visible sheets that have data.
    pub fn others(&self) -> Vec<String> {
        self.0.others.clone()
    }

    /// Its rows, which it has no longer after that.
    pub fn csv(self) -> Vec<u8> {
        self.0.csv.into_bytes()
    }
}

/// Writes a panic's message to the console before the module traps.
#[wasm_bindgen(start)]
fn start() {
    console_error_panic_hook::set_once();
}
