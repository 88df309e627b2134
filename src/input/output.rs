//! What the parsers of cluster output found, and its link fields.

use alloc::{format, string::String, vec::Vec};

use crate::{observed::Source, percent::encode};

#[derive(Default)]
pub struct Output {
    pub sources: Vec<Source>,
    /// Other link fields, each with a leading `&`.
    fields: String,
}

impl Output {
    pub fn set(&mut self, field: &str, value: &[u8]) {
        self.fields.extend(["&", field, "=", &encode(value, b"")]);
    }

    /// Whether nothing but client configuration was found.
    pub fn is_configuration(&self) -> bool {
        self.sources.iter().all(|source| source.kind == "config")
    }

    pub fn into_fields(self) -> String {
        format!("observed.add={}{}", Source::write(&self.sources), self.fields)
    }
}
