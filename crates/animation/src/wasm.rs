//! The browser binding. Errors are thrown as their messages.

use wasm_bindgen::prelude::*;

/// A GIF that is being written.
#[wasm_bindgen]
pub struct Animation(crate::Animation);

#[wasm_bindgen]
impl Animation {
    /// Starts a GIF with a size in pixels.
    #[wasm_bindgen(constructor)]
    pub fn new(width: u16, height: u16) -> Result<Self, String> {
        crate::Animation::new(width, height).map(Self).map_err(|error| error.to_string())
    }

    /// Adds RGBA pixels, to be shown for `delay` hundredths of a second.
    pub fn add(&mut self, rgba: &[u8], delay: u16) -> Result<(), String> {
        self.0.add(rgba, delay).map_err(|error| error.to_string())
    }

    /// The bytes of the file. The animation is freed.
    pub fn finish(self) -> Result<Vec<u8>, String> {
        self.0.finish().map_err(|error| error.to_string())
    }
}

/// Writes a panic's message to the console before the module traps.
#[wasm_bindgen(start)]
fn start() {
    console_error_panic_hook::set_once();
}
