//! The server-sent events of Kafbat's messages API: one `data:{…}` line per record or progress report.

use super::values::length;
use crate::data::{
    model::{Dialect, Form},
    text::split_once,
};

fn event(line: &[u8]) -> Option<&[u8]> {
    line.strip_prefix(b"data:")?.trim_ascii_start().strip_prefix(b"{\"type\":\"")
}

pub(super) fn detect(_: &[u8], lines: &[&[u8]]) -> Option<Dialect> {
    let first = event(lines.first()?)?;
    ["PHASE\"", "CONSUMING\"", "MESSAGE\""]
        .iter()
        .any(|kind| first.starts_with(kind.as_bytes()))
        .then(|| Form::Json.into())
}

/// The record in an event, or the whole line if it is no event; `None` for a progress report.
pub(super) fn record(line: &[u8]) -> Option<&[u8]> {
    let Some(event) = event(line) else { return Some(line) };
    let message = split_once(event.strip_prefix(b"MESSAGE\"")?, b"\"message\":");
    Some(message.and_then(|(_, rest)| rest.get(..length(rest)?)).unwrap_or(line))
}
