//! The warnings that need the whole input.

use alloc::{string::ToString, vec::Vec};

use crate::data::{
    model::{Code, Form, Shape, Warning, WarningKind},
    table::Table,
    text::{find, is_integer, lossy, split_once},
};
use crate::scenario::candidates::Damage;

/// The ambiguities and defects found while `table` was read with `shape`; empty if there are none.
///
/// Each is a reason to doubt that `table` holds the keys that the user meant, so show them next to the result.
///
/// ```
/// use copartition::data::{WarningKind, look, read, warnings};
///
/// let input = b"acme|1001\nglobex|2002\n";
/// let found = warnings(&look(input), &read(input).0);
/// assert_eq!((found[0].kind, &found[0].alternative[..]), (WarningKind::WholeLine, &[("form", "raw".into())][..]));
/// ```
pub fn warnings(shape: &Shape, table: &Table) -> Vec<Warning> {
    let mut all = Vec::from_iter(rest_unread(shape, table));
    all.extend_from_slice(&shape.warnings);
    all.extend(table.unread_partition.as_deref().map(|text| Warning::new(WarningKind::PartitionUnread, text)));
    let has = |code| table.notes.iter().any(|note| note.code == code);
    // Unlike `raw`, `kcat` still skips banner lines.
    let whole_lines = if table.passed > 0 { "kcat" } else { "raw" };
    if shape.is_detected && shape.form == Form::Lines && table.empty_lines > 0 {
        let warning = Warning::counting(WarningKind::EmptyLines, table.empty_lines).confirmed_by("form", "lines");
        all.push(if shape.header {
            warning.or("form", "raw").or("header", "true")
        } else {
            warning.or("form", whole_lines)
        });
    }
    let name = shape.choice.columns.first().and_then(|key| shape.columns.get(*key as usize)).map(|column| &column.name);
    let key = table.names.iter().position(|one| Some(one) == name).unwrap_or(0);
    if !matches!(shape.form, Form::KcatLength | Form::Raw) && !shape.coding.base64 {
        let invisible = [0x1b, 0xe2, 0xef].into_iter().find_map(|byte| table.find_value(key, byte, has_invisible));
        all.extend(invisible.map(|key| Warning::new(WarningKind::Invisible, &lossy(key))));
    }
    let damaged = table.column_notes.damage.map(|damage| {
        let example = |key: Option<&[u8]>| lossy(key.unwrap_or_default());
        match damage {
            Damage::Rounded => Warning::new(WarningKind::Rounded, &example(table.find_value(key, b'+', is_rounded))),
            Damage::Decimals => {
                Warning::new(WarningKind::FloatIds, &example(table.column(key).next())).or("damaged", "whole")
            }
            Damage::NotText => Warning::new(WarningKind::NotText, ""),
            Damage::Truncated | Damage::Link => Warning::new(WarningKind::Truncated, ""),
        }
    });
    if has(Code::TableCut) && table.column_notes.damage != Some(Damage::Truncated) {
        all.push(Warning::new(WarningKind::Truncated, ""));
    }
    // It decides the headline, and the page shows only the first warning.
    all.splice(..0, damaged.map(|warning| warning.confirmed_by("damaged", "keep")));
    if table.rows_unread > 0 && table.rows_read > 0 {
        all.push(Warning::counting(WarningKind::Rejected, table.rows_unread));
    }
    all
}

/// How an export has changed the keys in a column. Unless they are `text`, any bytes may be the real ones.
pub(super) fn damage(table: &Table, key: usize, is_text: bool) -> Option<Damage> {
    let has = |code| table.notes.iter().any(|note| note.code == code);
    let is_replaced = |key: &[u8]| find(key, "\u{fffd}").is_some();
    let mut keys = table.column(key).peekable();
    if has(Code::KeyCut) {
        Some(Damage::Truncated)
    } else if !is_text {
        None
    } else if table.find_value(key, b'+', is_rounded).is_some() {
        Some(Damage::Rounded)
    } else if keys.peek().is_some() && keys.all(|id| id.strip_suffix(b".0").is_some_and(is_integer)) {
        Some(Damage::Decimals)
    } else {
        (has(Code::NotUtf8) || has(Code::NulByte) || table.find_value(key, 0xef, is_replaced).is_some())
            .then_some(Damage::NotText)
    }
}

/// Only quotes and brackets end the rows of a JSON collection, so one damaged row can take later ones with it.
fn rest_unread(shape: &Shape, table: &Table) -> Option<Warning> {
    let is_collection = matches!(shape.form, Form::JsonArray | Form::JsonArrayValues | Form::JsonMap);
    let damage =
        table.notes.iter().find(|note| matches!(note.code, Code::BrokenJson | Code::OtherJson | Code::RowTooLong));
    let line = damage.filter(|_| is_collection && table.rows_read > 0)?.lines.first()?;
    Some(Warning::new(WarningKind::RestUnread, &line.to_string()))
}

/// Whether a key has a colour code, a zero-width space or a byte order mark.
fn has_invisible(key: &[u8]) -> bool {
    key.windows(3).any(|bytes| matches!(bytes, [0x1b, b'[', _] | [0xe2, 0x80, 0x8b] | [0xef, 0xbb, 0xbf]))
}

/// Whether a key is a long number in scientific notation: `1.23457E+18`.
fn is_rounded(key: &[u8]) -> bool {
    let Some((mantissa, exponent)) = split_once(key, b"+") else { return false };
    let [digits @ .., b'E' | b'e'] = mantissa else { return false };
    exponent.len() > 1 && is_integer(exponent) && digits.splitn(2, |byte| matches!(byte, b'.' | b',')).all(is_integer)
}
