//! JSON: the fields of one value. Strings are taken out of their quotes; numbers stay as they are written, whatever their length.

mod lexer;

use alloc::{string::String, vec::Vec};

use crate::data::{
    model::Code,
    text::{
        cells::{Cells, Empty},
        lossy,
    },
};
use lexer::{Lexer, Value, unescape};

/// Objects so deep in others are columns of their own; those in them are texts.
const PATH_DEPTH: usize = 8;
/// So many columns are found out at most: objects that are maps have a name for each of their entries.
const COLUMNS: usize = 1_000;

#[derive(Clone, Default)]
pub(crate) struct Json {
    /// The fields that are wanted, in their order; none for plain values. A field of an object in an object is called `user.id`.
    pub(crate) names: Vec<String>,
    objects: bool,
    /// Whether objects and arrays lose the whitespace between their tokens.
    compact: bool,
    /// Whether fields that nobody asked for are added to the names.
    pub(crate) learns: bool,
    /// The names of the objects around the field that is being read, each followed by a dot.
    path: Vec<u8>,
    /// The value of each wanted field.
    found: Vec<Option<Value>>,
}

impl Json {
    pub(crate) fn new(names: Vec<String>, objects: bool, compact: bool) -> Self {
        Self { names, objects, compact, ..Self::default() }
    }

    /// The wanted fields of a value. They refer to `text`.
    pub(crate) fn value(&mut self, text: &[u8], cells: &mut Cells) -> Result<(), Code> {
        cells.clear();
        self.path.clear();
        self.found.clear();
        self.found.resize(self.names.len(), None);
        let text = text.trim_ascii_end();
        let mut lexer = Lexer::new(text, text.len() - text.trim_ascii_start().len());
        let is_object = lexer.peek() == Some(b'{');
        let value = if is_object && self.objects { self.object(&mut lexer, 0) } else { lexer.value() };
        let value = value.filter(|value| value.range.end == text.len()).ok_or(Code::BrokenJson)?;
        if is_object != self.objects {
            return Err(Code::OtherJson);
        }
        if !is_object {
            push(text, &value, cells);
            return Ok(());
        }
        for found in &self.found {
            match found {
                Some(Value { range, .. }) if self.compact && matches!(text[range.start], b'{' | b'[') => {
                    push_compact(&text[range.clone()], cells);
                }
                Some(value) => push(text, value, cells),
                None => cells.push_range(0..0, Empty::Missing),
            }
        }
        Ok(())
    }

    /// Reads an object, and those in it.
    fn object(&mut self, lexer: &mut Lexer, depth: usize) -> Option<Value> {
        lexer.sequence(b'}', |lexer| {
            let name = lexer.name()?;
            let has_fields = lexer.peek() == Some(b'{') && depth < PATH_DEPTH;
            let value = if has_fields {
                let outer = self.path.len();
                self.path.extend_from_slice(&name);
                self.path.push(b'.');
                self.object(lexer, depth + 1).inspect(|_| self.path.truncate(outer))?
            } else {
                lexer.value()?
            };
            let is_wanted = |known: &String| {
                known.len() == self.path.len() + name.len()
                    && starts_with(&known.as_bytes()[self.path.len()..], &name)
                    && starts_with(known.as_bytes(), &self.path)
            };
            if let Some(place) = self.names.iter().position(is_wanted) {
                self.found[place] = Some(value);
            // What has fields of its own is offered as those.
            } else if self.learns && (!has_fields || value.range.len() == 2) {
                self.learn(&name, value, depth);
            }
            Some(())
        })
    }

    fn learn(&mut self, name: &[u8], value: Value, depth: usize) {
        // A large value must not hide the top-level fields that follow it.
        if self.names.len() < if depth == 0 { COLUMNS + 32 } else { COLUMNS } {
            self.names.push(lossy(&[&self.path, name].concat()));
            self.found.push(Some(value));
        }
    }
}

/// Whether the shorter text starts the other. Names are too short for a call to `memcmp` to pay.
#[inline]
fn starts_with(one: &[u8], other: &[u8]) -> bool {
    one.iter().zip(other).all(|(one, other)| one == other)
}

/// The name and the value of one field. They refer to `text`.
pub(crate) fn field(text: &[u8], cells: &mut Cells) -> Result<(), Code> {
    cells.clear();
    let text = text.trim_ascii_end();
    let mut lexer = Lexer::new(text, 0);
    cells.push(&lexer.name().ok_or(Code::BrokenJson)?, Empty::Text);
    let mut value = lexer.value().ok_or(Code::BrokenJson)?;
    // `12abc` must not pass for a number.
    if text[value.range.start] != b'"' {
        value.range.end = text.len();
    }
    push(text, &value, cells);
    Ok(())
}

fn push(row: &[u8], Value { range, has_escapes }: &Value, cells: &mut Cells) {
    match &row[range.clone()] {
        b"null" => cells.push_range(0..0, Empty::Null),
        string if *has_escapes => {
            if cells.push_with(Empty::Text, |out| unescape(string, out, true)).is_none() {
                cells.faults.push((cells.count() - 1, Some(Code::BrokenJson)));
            }
        }
        [b'"', ..] => cells.push_range(range.start + 1..range.end - 1, Empty::Text),
        _ => cells.push_range(range.clone(), Empty::Text),
    }
}

fn push_compact(value: &[u8], cells: &mut Cells) {
    let (mut quoted, mut escaped) = (false, false);
    let is_kept = |byte: &&u8| {
        quoted ^= **byte == b'"' && !escaped;
        escaped = **byte == b'\\' && !escaped;
        quoted || !byte.is_ascii_whitespace()
    };
    cells.push_with(Empty::Text, |out| out.extend(value.iter().filter(is_kept)));
}
