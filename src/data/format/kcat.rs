//! `kcat -f '%k\t%p\t%o\t%T\n'`, with or without the key's length (`%K`, -1 for null) in front.
//!
//! kcat neither quotes nor escapes, so without a length the fields are split from the right.

// Manual: kcat | `-f` [as above](#exporting-keys-from-kafka), with or without `%K`

use alloc::vec::Vec;

use memchr::{memchr2, memrchr};

use crate::{
    data::{
        model::{Dialect, Form, ROW_LIMIT},
        text::{
            banner::is_banner,
            cells::{Cells, Empty},
            is_integer, split_once,
            time::whole,
        },
    },
    scenario::MAX_PARTITIONS,
};

/// Partition, offset and timestamp.
const METADATA: usize = 3;

/// The key and the `count` numbers that follow it.
fn fields(line: &[u8], count: usize) -> Option<(&[u8], [&[u8]; METADATA])> {
    let (mut key, mut numbers) = (line, [&b""[..]; METADATA]);
    for number in numbers.iter_mut().take(count).rev() {
        let (before, after) = key.split_at(memrchr(b'\t', key)?);
        (key, *number) = (before, after.get(1..).map(<[u8]>::trim_ascii_end).filter(|text| is_integer(text))?);
    }
    Some((key, numbers))
}

/// Writes the fields of a line without a length prefix; none if it does not fit.
pub(crate) fn split(line: &[u8], count: usize, cells: &mut Cells) {
    let Some((key, numbers)) = fields(line, count) else { return };
    // A null key is printed as nothing, or as NULL with `-Z`.
    cells.push(key, if matches!(key, b"" | b"NULL") { Empty::Null } else { Empty::Text });
    numbers.iter().take(count).for_each(|number| cells.push(number, Empty::Null));
}

/// The dialect of lines that are known to be kcat's.
pub(crate) fn dialect(form: Form, lines: &[&[u8]]) -> Dialect {
    let fits = |count: &usize| 2 * lines.iter().filter(|line| fields(line, *count).is_some()).count() > lines.len();
    Dialect { metadata: (1..=METADATA).rev().find(fits).unwrap_or(0), ..form.into() }
}

pub(crate) fn detect(_: &[u8], lines: &[&[u8]]) -> Option<Dialect> {
    let dialect = dialect(Form::Kcat, lines);
    let count = Some(dialect.metadata).filter(|count| *count > 1)?;
    // A header makes it a generic table.
    fields(lines.iter().find(|line| line.contains(&b'\t'))?, count)?;
    let records: Vec<_> = lines.iter().filter_map(|line| fields(line, count)).collect();
    let numbers: Vec<[u64; 2]> =
        records.iter().filter_map(|(_, [partition, offset, _])| Some([whole(partition)?, whole(offset)?])).collect();
    // How often a column goes up by one while the other stays the same, as offsets do in a partition.
    let steps = |[same, next]: [u64; 2]| {
        numbers.iter().filter(|[a, b]| numbers.contains(&[a.saturating_add(same), b.saturating_add(next)])).count()
    };
    let largest = numbers.iter().map(|[partition, _]| *partition).max()?;
    let is_kcat = if count == METADATA {
        let is_swapped = largest >= 32 && steps([1, 0]) > 2 * steps([0, 1]);
        !is_swapped && records.iter().all(|(_, [.., time])| time.len() == 13 || *time == b"-1")
    } else {
        steps([0, 1]) > steps([1, 0])
    };
    if !is_kcat || largest >= MAX_PARTITIONS.into() {
        return None;
    }
    if records.iter().any(|(key, _)| !key.contains(&b'\t')) {
        return Some(dialect);
    }
    // Lengths that no longer match, as after copying binary keys from a terminal, must not become part of the key.
    let has_length = |key| split_once(key, b"\t").is_some_and(|(length, _)| length.len() < 4 && is_integer(length));
    (count == METADATA && records.iter().all(|(key, _)| has_length(key)))
        .then_some(Dialect { form: Form::KcatLength, ..dialect })
}

/// The result of parsing one length-prefixed record.
pub(crate) enum Parsed {
    /// A record of this many bytes, without its line ending.
    Record(usize),
    Incomplete,
    Invalid,
}

/// Parses the length-prefixed record at the start of `text`.
pub(crate) fn prefixed(text: &[u8], last: bool, cells: &mut Cells) -> Parsed {
    let last = last && text.len() <= ROW_LIMIT;
    let short = if last || text.len() > ROW_LIMIT { Parsed::Invalid } else { Parsed::Incomplete };
    let text = text.get(..=ROW_LIMIT).unwrap_or(text);
    let digits = text.iter().take(7).take_while(|byte| matches!(byte, b'0'..=b'9' | b'-')).count();
    let (prefix, rest) = text.split_at(digits);
    let Some((separator, rest)) = rest.split_first() else { return short };
    if !is_integer(prefix) || !b"\t :,".contains(separator) {
        return Parsed::Invalid;
    }
    let length = whole(prefix);
    let Some((key, rest)) = rest.split_at_checked(length.unwrap_or(0) as usize) else { return short };
    let Some(end) = memchr2(b'\n', b'\r', rest).or(last.then_some(rest.len())) else { return short };
    let (tail, after) = rest.split_at(end);
    let tail = tail.strip_prefix(b"NULL").filter(|_| key.is_empty()).unwrap_or(tail);
    let mut numbers = tail.trim_ascii_end().split(|byte| byte == separator || *byte == b'\t');
    if numbers.next() != Some(b"") || !numbers.clone().all(is_integer) {
        return Parsed::Invalid;
    }
    cells.clear();
    cells.push(key, if length.is_some() { Empty::Text } else { Empty::Null });
    numbers.for_each(|number| cells.push(number, Empty::Null));
    Parsed::Record(text.len() - after.len())
}

/// Recognises length-prefixed records. `is_specified` accepts them on any evidence.
pub(crate) fn detect_prefixed(text: &[u8], is_specified: bool) -> Option<Dialect> {
    let (mut rest, mut cells) = (text.trim_ascii_start(), Cells::default());
    let (mut valid, mut invalid, mut width, mut is_conclusive) = (0, 0, None, is_specified);
    while !rest.is_empty() && valid + invalid < 200 {
        let len = match prefixed(rest, true, &mut cells) {
            Parsed::Record(len) if *width.get_or_insert(cells.count()) == cells.count() => {
                valid += 1;
                // `3 abc` alone may be a count and a key.
                let is_tabbed = rest.iter().find(|byte| !byte.is_ascii_digit()) == Some(&b'\t');
                is_conclusive |= cells.text(METADATA).len() == 13
                    || rest.starts_with(b"-1")
                    || cells.text(0).contains(&0)
                    || is_tabbed && valid > 4 && cells.text(0).len() > 2;
                len
            }
            _ => {
                let len = memchr2(b'\n', b'\r', rest).unwrap_or(rest.len());
                invalid += usize::from(!is_banner(rest.get(..len)?));
                len
            }
        };
        rest = rest.get(len..)?.trim_ascii_start();
    }
    let metadata = width?.checked_sub(1).filter(|count| *count <= METADATA)?;
    (is_conclusive && valid > 4 * invalid).then(|| Dialect { metadata, ..Form::KcatLength.into() })
}
