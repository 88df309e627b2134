//! A text that stands for many keys: `order-<1..2000000>`, `<001..500>`, `<uuid>` or `<uuid:500>`.

use alloc::{string::String, vec::Vec};
use core::fmt::{self, Display};

/// The most keys that a scenario's patterns stand for.
pub(crate) const MAX_KEYS: u64 = 10_000_000;
/// The most bytes that they have together.
const MAX_BYTES: u64 = 500_000_000;
/// This bounds the search for a key's index.
const MAX_PLACEHOLDERS: usize = 8;
/// The number of keys of `<uuid>`, and of a suggested pattern.
pub(super) const USUAL_COUNT: u64 = 100_000;
pub(super) const UUID_LENGTH: usize = 36;
/// A longer number may not fit 64 bits.
pub(super) const MAX_DIGITS: usize = 19;
/// An odd multiplier and its inverse modulo 2^32, so that a UUID's first group gives back its index.
const SPREAD: [u32; 2] = [0x9E37_79B1, 0x0E8B_2F51];

/// Why a text that is meant as a pattern is none. The values are issue codes.
pub(crate) const NOT_A_RANGE: &str = "not-a-range";
pub(crate) const TOO_MANY_KEYS: &str = "too-many-keys";
const TOO_MANY_PLACEHOLDERS: &str = "too-many-placeholders";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Pattern {
    pub(super) parts: Vec<Part>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Part {
    Text(String),
    /// Numbers with fewer digits than `width` get leading zeros.
    Range {
        first: u64,
        count: u64,
        width: usize,
    },
    Uuid {
        count: u64,
    },
}

impl Part {
    /// Parses the text between angle brackets; `None` if it is not meant as a placeholder.
    fn placeholder(inside: &str) -> Result<Option<Self>, &'static str> {
        let number = |text: &str| {
            let digits = text.trim().replace([',', '_'], "");
            let is_valid = digits.len() <= MAX_DIGITS && digits.bytes().all(|byte| byte.is_ascii_digit());
            digits.parse::<u64>().ok().filter(|_| is_valid).ok_or(NOT_A_RANGE)
        };
        if let Some((from, to)) = inside.split_once("..") {
            let first = number(from)?;
            let count = number(to)?.checked_sub(first).ok_or(NOT_A_RANGE)? + 1;
            let width = if from.len() > 1 && from.starts_with('0') { from.trim().len().min(MAX_DIGITS) } else { 0 };
            return Ok(Some(Self::Range { first, count, width }));
        }
        match inside.to_ascii_lowercase().strip_prefix("uuid") {
            Some("") => Ok(Some(Self::Uuid { count: USUAL_COUNT })),
            Some(rest) if rest.starts_with(':') => match number(&rest[1..])? {
                0 => Err(NOT_A_RANGE),
                count => Ok(Some(Self::Uuid { count })),
            },
            _ if inside.split_once('-').is_some_and(|(from, to)| number(from).and(number(to)).is_ok()) => {
                Err(NOT_A_RANGE)
            }
            _ => Ok(None),
        }
    }

    const fn count(&self) -> u64 {
        match *self {
            Self::Text(_) => 1,
            Self::Range { count, .. } | Self::Uuid { count } => count,
        }
    }

    fn write(&self, index: u64, out: &mut Vec<u8>) {
        match *self {
            Self::Text(ref text) => out.extend_from_slice(text.as_bytes()),
            Self::Range { first, width, .. } => write_number(first + index, width, out),
            Self::Uuid { .. } => write_uuid(index as u32, out),
        }
    }

    /// Each index whose value a key may start with, and that value's length.
    fn prefixes<'a>(&'a self, key: &'a [u8]) -> impl Iterator<Item = (u64, usize)> + 'a {
        let lengths = match self {
            Self::Text(text) => text.len()..=text.len(),
            Self::Range { .. } => 1..=key.iter().take(MAX_DIGITS).take_while(|byte| byte.is_ascii_digit()).count(),
            Self::Uuid { .. } => UUID_LENGTH..=UUID_LENGTH,
        };
        lengths.filter_map(move |length| {
            let value = key.get(..length)?;
            let index = match *self {
                Self::Text(ref text) => return (text.as_bytes() == value).then_some((0, length)),
                Self::Range { first, .. } => str::from_utf8(value).ok()?.parse::<u64>().ok()?.checked_sub(first)?,
                Self::Uuid { .. } => {
                    let group = u32::from_str_radix(str::from_utf8(&value[..8]).ok()?, 16).ok()?;
                    group.wrapping_mul(SPREAD[1]).wrapping_sub(1).into()
                }
            };
            let mut written = Vec::new();
            self.write(index, &mut written);
            (index < self.count() && written == value).then_some((index, length))
        })
    }
}

fn write_number(mut number: u64, width: usize, out: &mut Vec<u8>) {
    let mut digits = [b'0'; u64::MAX.ilog10() as usize + 1];
    let mut start = digits.len();
    while number > 0 {
        start -= 1;
        digits[start] += (number % 10) as u8;
        number /= 10;
    }
    out.extend_from_slice(&digits[start.min(digits.len() - width.max(1))..]);
}

/// A version 4 UUID that depends only on its index. Links rely on these values, so they never change.
fn write_uuid(index: u32, out: &mut Vec<u8>) {
    // The output function of `SplitMix64`.
    let mix = |seed: u64| {
        let seed = (seed ^ (seed >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        let seed = (seed ^ (seed >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        seed ^ (seed >> 31)
    };
    let first = u64::from(index.wrapping_add(1).wrapping_mul(SPREAD[0]));
    let high = (first << 32) | (mix(first) & 0xFFFF_0FFF) | 0x4000;
    let low = (mix(!first) >> 2) | (1 << 63);
    let mut text = *b"xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
    let mut bits = (u128::from(high) << 64) | u128::from(low);
    for digit in text.iter_mut().rev().filter(|digit| **digit == b'x') {
        *digit = b"0123456789abcdef"[bits as usize % 16];
        bits >>= 4;
    }
    out.extend_from_slice(&text);
}

impl Pattern {
    /// `None` for a text without a placeholder, which is an ordinary key.
    pub fn parse(text: &str) -> Result<Option<Self>, &'static str> {
        let (mut parts, mut literal, mut rest) = (Vec::new(), String::new(), text);
        while let Some((before, after)) = rest.split_once('<') {
            literal.push_str(before);
            let (inside, tail) = after.split_at(after.find(['<', '>']).unwrap_or(after.len()));
            match (Part::placeholder(inside)?, tail.strip_prefix('>')) {
                (Some(part), Some(tail)) => {
                    parts.extend([Part::Text(core::mem::take(&mut literal)), part]);
                    rest = tail;
                }
                (Some(_), None) => return Err(NOT_A_RANGE),
                (None, _) => {
                    literal.push('<');
                    rest = after;
                }
            }
        }
        if parts.is_empty() {
            return Ok(None);
        }
        parts.push(Part::Text(literal + rest));
        parts.retain(|part| !matches!(part, Part::Text(text) if text.is_empty()));
        let pattern = Self { parts };
        if pattern.placeholders() > MAX_PLACEHOLDERS {
            return Err(TOO_MANY_PLACEHOLDERS);
        }
        if fit([&pattern]) { Ok(Some(pattern)) } else { Err(TOO_MANY_KEYS) }
    }

    /// The number of combinations of its placeholders' values.
    pub fn count(&self) -> u64 {
        self.parts.iter().map(Part::count).fold(1, u64::saturating_mul)
    }

    /// An upper bound of the bytes of all its keys.
    pub(super) fn bytes(&self) -> u64 {
        let mut longest = Vec::new();
        self.parts.iter().for_each(|part| part.write(part.count() - 1, &mut longest));
        self.count().saturating_mul(longest.len() as u64)
    }

    pub(super) fn placeholders(&self) -> usize {
        self.parts.iter().filter(|part| !matches!(part, Part::Text(_))).count()
    }

    /// Replaces `key` with the key of this index. The last placeholder varies fastest.
    pub(super) fn write(&self, index: u64, key: &mut Vec<u8>) {
        key.clear();
        let mut stride = self.count();
        for part in &self.parts {
            if let Part::Text(text) = part {
                key.extend_from_slice(text.as_bytes());
            } else {
                stride /= part.count();
                part.write(index / stride % part.count(), key);
            }
        }
    }

    /// The index of a key. Adjacent ranges can give it several, of which this is always the same one.
    pub(super) fn index_of(&self, key: &[u8]) -> Option<u64> {
        fn find(parts: &[Part], key: &[u8], so_far: u64) -> Option<u64> {
            let Some((part, rest)) = parts.split_first() else { return key.is_empty().then_some(so_far) };
            part.prefixes(key).find_map(|(index, length)| find(rest, &key[length..], so_far * part.count() + index))
        }
        find(&self.parts, key, 0)
    }
}

/// Whether patterns are within the limits together.
pub(super) fn fit<'a>(patterns: impl IntoIterator<Item = &'a Pattern>) -> bool {
    let (mut keys, mut bytes) = (0_u64, 0_u64);
    for pattern in patterns {
        if pattern.placeholders() > MAX_PLACEHOLDERS {
            return false;
        }
        (keys, bytes) = (keys.saturating_add(pattern.count()), bytes.saturating_add(pattern.bytes()));
    }
    keys <= MAX_KEYS && bytes <= MAX_BYTES
}

impl Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.parts.iter().try_for_each(|part| match *part {
            Part::Text(ref text) => f.write_str(text),
            Part::Range { first, count, width } => write!(f, "<{first:0width$}..{:0width$}>", first + count - 1),
            Part::Uuid { count: USUAL_COUNT } => f.write_str("<uuid>"),
            Part::Uuid { count } => write!(f, "<uuid:{count}>"),
        })
    }
}
