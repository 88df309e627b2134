//! Validates JSON and finds its values, without decoding them. Each method returns `None` for invalid JSON.
//!
//! Most of a file's bytes are in strings, of which only the quotes, escapes and control characters are visited. Strings may have bytes
//! that are not UTF-8, as kcat prints binary keys.
#![expect(clippy::inline_always, reason = "run for each field of a large file, where a call takes as long as the work")]

use alloc::{borrow::Cow, vec::Vec};
use core::ops::Range;

use hifijson::{Read as _, SliceLexer, escape::Lex as _, str, str::LexWrite as _, token::Lex as _};

use crate::{data::text::decode::push_char, scan::Found};

/// Values so deep in others are no JSON here, as in most readers.
const MAX_DEPTH: usize = 128;

/// Where a value is in the text.
#[derive(Clone)]
pub(super) struct Value {
    pub range: Range<usize>,
    /// Whether it is a string with escapes.
    pub has_escapes: bool,
}

/// Quotes, backslashes and control characters.
#[derive(Clone, Copy)]
struct Special;

impl From<Special> for [[u8; 2]; 3] {
    #[inline(always)]
    fn from(_: Special) -> Self {
        [[b'"'; 2], [b'\\'; 2], [0, 0x1f]]
    }
}

pub(super) struct Lexer<'a> {
    text: &'a [u8],
    at: usize,
    /// The number of open containers that are being skipped.
    depth: usize,
    /// Never ahead of `at`.
    special: Found<'a, 3, Special>,
}

impl<'a> Lexer<'a> {
    #[inline(always)]
    pub fn new(text: &'a [u8], at: usize) -> Self {
        Self { text, at, depth: 0, special: Found::new(text, Special) }
    }

    /// The next byte that is not white space.
    #[inline(always)]
    pub fn peek(&mut self) -> Option<u8> {
        loop {
            match *self.text.get(self.at)? {
                b' ' | b'\t' | b'\n' | b'\r' => self.at += 1,
                byte => return Some(byte),
            }
        }
    }

    #[inline(always)]
    fn take(&mut self) -> Option<u8> {
        self.peek().inspect(|_| self.at += 1)
    }

    /// The container that opens here and ends with `close`. `item` reads each of its items.
    #[inline(always)]
    pub fn sequence(&mut self, close: u8, mut item: impl FnMut(&mut Self) -> Option<()>) -> Option<Value> {
        let start = self.at;
        self.at += 1;
        let mut next = if self.peek()? == close { self.take()? } else { b',' };
        while next == b',' {
            item(self)?;
            next = self.take()?;
        }
        (next == close).then_some(Value { range: start..self.at, has_escapes: false })
    }

    /// A field's name, and the colon after it.
    #[inline(always)]
    pub fn name(&mut self) -> Option<Cow<'a, [u8]>> {
        self.peek().filter(|byte| *byte == b'"')?;
        let Value { range, has_escapes } = self.string()?;
        self.take().filter(|byte| *byte == b':')?;
        if !has_escapes {
            return self.text.get(range.start + 1..range.end - 1).map(Cow::Borrowed);
        }
        let mut name = Vec::new();
        unescape(&self.text[range], &mut name, false).map(|()| name.into())
    }

    #[inline(always)]
    pub fn value(&mut self) -> Option<Value> {
        match self.peek()? {
            b'"' => self.string(),
            b'{' | b'[' => self.container(),
            _ => {
                let start = self.at;
                self.at += scalar_len(&self.text[start..])?;
                Some(Value { range: start..self.at, has_escapes: false })
            }
        }
    }

    fn container(&mut self) -> Option<Value> {
        self.depth = Some(self.depth + 1).filter(|depth| *depth < MAX_DEPTH)?;
        let is_object = self.text[self.at] == b'{';
        let value = self.sequence(if is_object { b'}' } else { b']' }, |lexer| {
            if is_object {
                lexer.name()?;
            }
            lexer.value().map(drop)
        });
        self.depth -= 1;
        value
    }

    #[inline(always)]
    fn string(&mut self) -> Option<Value> {
        let (start, mut has_escapes) = (self.at, false);
        // A copy stays in the processor's registers.
        let mut special = self.special.clone();
        // Tabs and line breaks between the tokens are special too.
        while special.next()? < start {}
        loop {
            let at = special.next()?;
            match self.text[at..] {
                [b'"', ..] => {
                    (self.at, self.special) = (at + 1, special);
                    return Some(Value { range: start..self.at, has_escapes });
                }
                [b'\\', b'"' | b'\\', ..] => _ = special.next(),
                [b'\\', b'/' | b'b' | b'f' | b'n' | b'r' | b't', ..] => {}
                [b'\\', b'u', a, b, c, d, ..] if [a, b, c, d].iter().all(u8::is_ascii_hexdigit) => {}
                _ => return None,
            }
            has_escapes = true;
        }
    }
}

/// The length of the number, boolean or null at the start of a text.
#[inline]
fn scalar_len(text: &[u8]) -> Option<usize> {
    let digits = |from: usize| {
        let count = text.get(from..)?.iter().take_while(|byte| byte.is_ascii_digit()).count();
        (count > 0).then_some(from + count)
    };
    let sign = match text {
        [b'n', b'u', b'l', b'l', ..] | [b't', b'r', b'u', b'e', ..] => return Some(4),
        [b'f', b'a', b'l', b's', b'e', ..] => return Some(5),
        _ => usize::from(text.starts_with(b"-")),
    };
    let mut end = if text.get(sign) == Some(&b'0') { sign + 1 } else { digits(sign)? };
    if text.get(end) == Some(&b'.') {
        end = digits(end + 1)?;
    }
    match text[end..] {
        [b'e' | b'E', b'+' | b'-', ..] => digits(end + 2),
        [b'e' | b'E', ..] => digits(end + 1),
        _ => Some(end),
    }
}

/// Adds a string to a text, without its quotes and escapes. Half a surrogate pair is no character: it is an error if the string is
/// `wanted`, and else left out.
pub(super) fn unescape(string: &[u8], text: &mut Vec<u8>, wanted: bool) -> Option<()> {
    let plain = |part: &mut &[u8], text: &mut Vec<u8>| {
        text.extend_from_slice(part);
        Ok(())
    };
    let escape = |lexer: &mut SliceLexer, text: &mut Vec<u8>| {
        let next = lexer.take_next().ok_or(str::Error::Eof)?;
        match lexer.escape(next).map_err(str::Error::Escape) {
            Ok(char) => push_char(text, u32::from(char)),
            Err(error) if wanted || !error.is_unicode_error() => return Err(error),
            Err(_) => {}
        }
        Ok(())
    };
    // The text may have the row's other fields, which must outlast an error.
    let decoded = SliceLexer::new(string).discarded().str_fold(Vec::with_capacity(string.len()), plain, escape).ok()?;
    text.extend(decoded);
    Some(())
}
