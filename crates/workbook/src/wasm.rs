//! Workbooks for the page: a module of its own, which only they need.

use wasm_bindgen::prelude::*;

use crate::first_sheet;

/// A sheet as CSV.
#[wasm_bindgen]
pub struct Sheet(crate::Sheet);

#[wasm_bindgen]
impl Sheet {
    /// The first sheet with cells; else throws the id of the fault.
    #[wasm_bindgen(constructor)]
    pub fn new(file: &[u8]) -> Result<Self, String> {
        first_sheet(file).map(Self).map_err(|fault| fault.id().into())
    }

    /// Its name; empty where the workbook has no other sheet.
    pub fn name(&self) -> String {
        self.0.name.clone()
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
