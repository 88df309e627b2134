//! Change events of a database, as JSON: Debezium's `before` and `after`, and Maxwell's and Canal's `data` and `old`.

use alloc::{string::String, vec::Vec};

use super::{json::Json, nested::members, values::length};
use crate::data::{
    model::{ChangeFormat, Code},
    text::{
        cells::{Cell, Cells, Fields},
        find,
    },
};

/// Each row of a batch repeats at most this many of the event's other fields.
const SHARED_FIELDS: usize = 32;
/// The most bytes of such a field.
const SHARED_FIELD_BYTES: usize = 256;

/// Whether a field is this object's path, or leads into it.
fn is_in(name: &str, path: &str) -> bool {
    name.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// The format of objects with these fields; `None` unless they are change events.
pub(crate) fn detect(names: &[String]) -> Option<ChangeFormat> {
    let unwrapped = || names.iter().map(|name| name.strip_prefix("payload.").unwrap_or(name));
    let has = |path: &str| unwrapped().any(|name| is_in(name, path));
    let has_row = |start: &str| unwrapped().any(|name| name.starts_with(start));
    let has_images =
        (has_row("after.") || has_row("before.")) && (has("before") && has("after") || has("op") || has("op_type"));
    let has_data = has("data") && (has("old") || has("database") && has("table") && has("type"));
    if has_images || has_data && has_row("data.") {
        Some(ChangeFormat::Rows)
    } else {
        (has_data && has("isDdl")).then_some(ChangeFormat::Batches)
    }
}

/// Whether a field holds data. Connect's schema does not, nor does a whole row, which is a field where it is null.
pub(crate) fn is_column(name: &str) -> bool {
    let is_whole_row =
        matches!(name.strip_prefix("payload.").unwrap_or(name), "before" | "after" | "old" | "payload" | "schema");
    !is_whole_row && !name.starts_with("schema.")
}

/// Reads each changed row of an event as a record.
#[derive(Clone)]
pub(super) struct Changes {
    format: ChangeFormat,
    /// For each wanted field, where to find it in an event that lacks it.
    fallbacks: Vec<usize>,
    parsed: Cells,
}

impl Changes {
    /// Adds to the wanted `names` those that a delete has in their place.
    pub(super) fn new(format: ChangeFormat, names: &mut Vec<String>) -> Self {
        let mut fallbacks = Vec::new();
        for place in 0..names.len() {
            let before = [("after.", "before."), ("payload.after.", "payload.before.")]
                .into_iter()
                .find_map(|(after, before)| Some([before, names[place].strip_prefix(after)?].concat()));
            fallbacks.push(before.map_or(place, |before| {
                names.iter().position(|name| *name == before).unwrap_or_else(|| {
                    names.push(before);
                    names.len() - 1
                })
            }));
        }
        Self { format, fallbacks, parsed: Cells::default() }
    }

    /// Hands over the rows of an event, and says whether it has any. A tombstone and a change of the schema have none.
    pub(super) fn read(
        &mut self,
        event: &[u8],
        json: &mut Json,
        cells: &mut Cells,
        row: &mut dyn FnMut(Fields),
    ) -> Result<bool, Code> {
        let event = event.trim_ascii();
        if event == b"null" || event.ends_with(b"\"payload\":null}") && members(event).len() == 2 {
            return Ok(false);
        }
        if self.format == ChangeFormat::Batches && event.starts_with(b"{") && length(event) == Some(event.len()) {
            return read_batch(event, json, cells, row);
        }
        json.value(event, &mut self.parsed)?;
        let parsed = self.parsed.of(event);
        cells.clear();
        for (place, &fallback) in self.fallbacks.iter().enumerate() {
            let source = if parsed.get(place) == Cell::Missing { fallback } else { place };
            cells.push(parsed.text(source), parsed.empty(source));
            cells.faults.extend(parsed.faults().iter().filter(|(at, _)| *at == source).map(|(_, code)| (place, *code)));
            // With PostgreSQL's default replica identity, a delete has real values only in the primary key.
            let is_default =
                source != place && matches!(parsed.get(source), Cell::Null | Cell::Text(b"" | b"0" | b"false"));
            if is_default && find(event, "\"postgresql\"").is_some() {
                cells.faults.push((place, None));
            }
        }
        row(cells.of(b""));
        Ok(true)
    }
}

/// Reads each item of `data` as if it were the only row of its event, whose column types and old values are skipped.
fn read_batch(event: &[u8], json: &mut Json, cells: &mut Cells, row: &mut dyn FnMut(Fields)) -> Result<bool, Code> {
    let members = members(event);
    let data = members.iter().find(|(name, _)| *name == b"data").and_then(|(_, value)| value.strip_prefix(b"["));
    let is_shared = |(name, value): &&(&[u8], &[u8])| {
        !matches!(*value, [b'[' | b'{', ..] | b"null") && name.len() + value.len() <= SHARED_FIELD_BYTES
    };
    let mut shared = Vec::new();
    for (name, value) in members.iter().filter(is_shared).take(SHARED_FIELDS) {
        shared.extend([b",\"", *name, b"\":", *value].concat());
    }
    let (mut rest, mut has_rows) = (data.unwrap_or_default().trim_ascii_start(), false);
    while let Some(len) = length(rest).filter(|_| rest.starts_with(b"{")) {
        let (item, after) = rest.split_at(len);
        let event = [b"{\"data\":", item, &shared, b"}"].concat();
        json.value(&event, cells)?;
        row(cells.of(&event));
        has_rows = true;
        rest = after.trim_ascii_start().strip_prefix(b",").unwrap_or_default().trim_ascii_start();
    }
    Ok(has_rows)
}
