//! The browser binding.

use alloc::{format, string::String};

use wasm_bindgen::prelude::*;

use super::{Import, read};

/// What the bytes are: `fields LINK_FIELDS`, `unsupported MESSAGE_ID`, `records TOPIC`, `redis-keys` or `keys`.
#[wasm_bindgen(js_name = importOutput)]
pub fn import_output(bytes: &[u8]) -> String {
    match read(bytes) {
        Import::Fields(fields) => format!("fields {fields}"),
        Import::Unsupported(id) => format!("unsupported {id}"),
        Import::Records(topic) => format!("records {topic}"),
        Import::RedisKeys => "redis-keys".into(),
        Import::Keys => "keys".into(),
    }
}
