//! Reports the panics of the browser modules.

use wasm_bindgen::prelude::*;

/// Writes a panic's message and location to the console before the module traps.
#[wasm_bindgen(start)]
fn start() {
    console_error_panic_hook::set_once();
}
