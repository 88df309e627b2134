//! Texts for a canvas. Picture after picture has the same colours, fonts and numbers, and to decode one for the page takes longer than
//! to draw it: so they are kept as the page has them.

extern crate std;

use alloc::{collections::BTreeMap, string::String};
use core::cell::RefCell;

use wasm_bindgen::prelude::*;

/// Past so many texts all are forgotten: keys come and go.
const MOST: usize = 1_024;

#[wasm_bindgen]
extern "C" {
    /// The context of a canvas, for what takes a text.
    pub(super) type Texts;

    #[wasm_bindgen(method, setter = fillStyle)]
    pub(super) fn fill(this: &Texts, color: &JsValue);
    #[wasm_bindgen(method, setter = strokeStyle)]
    pub(super) fn stroke(this: &Texts, color: &JsValue);
    #[wasm_bindgen(method, setter = lineJoin)]
    pub(super) fn join(this: &Texts, join: &JsValue);
    #[wasm_bindgen(method, setter = textBaseline)]
    pub(super) fn baseline(this: &Texts, line: &JsValue);
    #[wasm_bindgen(method, setter = font)]
    pub(super) fn font(this: &Texts, font: &JsValue);
    #[wasm_bindgen(method, setter = textAlign)]
    pub(super) fn align(this: &Texts, align: &JsValue);
    #[wasm_bindgen(method, js_name = fillText)]
    pub(super) fn write(this: &Texts, text: &JsValue, x: f64, y: f64);
}

std::thread_local! {
    static KEPT: RefCell<BTreeMap<String, JsValue>> = const { RefCell::new(BTreeMap::new()) };
}

/// Hands over a text as the page has it.
pub(super) fn with(text: &str, take: impl FnOnce(&JsValue)) {
    KEPT.with_borrow_mut(|kept| {
        if let Some(known) = kept.get(text) {
            return take(known);
        }
        if kept.len() >= MOST {
            kept.clear();
        }
        take(kept.entry(text.into()).or_insert_with(|| text.into()));
    });
}
