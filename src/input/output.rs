//! What the parsers of cluster output found, and its link fields.

use alloc::{format, string::String, vec::Vec};

use crate::{
    observed::{Source, SourceKind},
    percent::{NON_ALPHANUMERIC, encode},
};

const SOURCES_FIELD: &str = "observed.add=";

#[derive(Default)]
pub struct Output {
    pub sources: Vec<Source>,
    /// Other link fields, each with a leading `&`.
    fields: String,
}

impl Output {
    pub fn set(&mut self, field: &str, value: &[u8]) {
        self.fields.extend(["&", field, "=", &encode(value, NON_ALPHANUMERIC)]);
    }

    /// Whether nothing but client configuration was found.
    pub fn is_configuration(&self) -> bool {
        self.sources.iter().all(|source| source.kind == SourceKind::Config)
    }

    pub fn into_fields(self) -> String {
        format!("{SOURCES_FIELD}{}{}", Source::write(&self.sources), self.fields)
    }

    /// Reads the sources back from the result of [`into_fields`](Self::into_fields); `None` for any other text.
    pub fn sources_in(fields: &str) -> Option<Vec<Source>> {
        Source::read(fields.strip_prefix(SOURCES_FIELD)?.split('&').next()?)
    }
}
