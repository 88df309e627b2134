//! What the user specified. It always wins over detection.

use alloc::{string::String, vec::Vec};
use core::fmt;

use super::form::Form;

/// Overrides for [`sniff`](crate::data::sniff()); `None` means "detect".
///
/// A column is given by name or by its number from 1. `#2` is the second column even if another is named `2`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Options {
    /// The format.
    pub form: Option<Form>,
    /// Whether the first row is a header.
    pub header: Option<bool>,
    /// The key column.
    pub key: Option<String>,
    /// The weight column, or `none`.
    pub weight: Option<String>,
    /// The partition column, or `none`.
    pub partition: Option<String>,
    /// Whether keys are base64.
    pub base64: Option<bool>,
}

impl Options {
    /// Sets a field by its name, as a [`Setting`](crate::data::Setting) gives it. Other names are ignored.
    pub fn set(&mut self, name: &str, value: &str) {
        match name {
            "form" => self.form = Form::from_id(value),
            "header" => self.header = value.parse().ok(),
            "key" => self.key = Some(value.into()),
            "weight" => self.weight = Some(value.into()),
            "partition" => self.partition = Some(value.into()),
            "base64" => self.base64 = value.parse().ok(),
            _ => {}
        }
    }
}

/// An option names a column that the input does not have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownColumn {
    /// The name that was given.
    pub given: String,
    /// The input's columns: their names, or their numbers if unnamed.
    pub columns: Vec<String>,
}

impl fmt::Display for UnknownColumn {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "no column named {}", self.given)
    }
}

impl core::error::Error for UnknownColumn {}
