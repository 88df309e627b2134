//! Common formats of ids and times.

use alloc::vec::Vec;

use super::is_placeholder;

/// A table has no branch that random ids would mispredict.
const IS_HEX_DIGIT: [bool; 256] = {
    let (mut all, mut byte) = ([false; 256], 0_u8);
    while byte.is_ascii() {
        all[byte as usize] = byte.is_ascii_hexdigit();
        byte += 1;
    }
    all
};

/// The length of the UUID, IP address or MAC address that starts the text. These contain punctuation.
pub(super) fn punctuated_id(text: &[u8]) -> Option<usize> {
    let hex = |bytes: &[u8]| bytes.iter().take_while(|byte| IS_HEX_DIGIT[usize::from(**byte)]).count();
    let first = hex(text);
    let separator = *text.get(first)?;
    // The end of groups that have accepted lengths and are joined by the separator.
    let groups = |count: usize, accepts: &dyn Fn(usize, &[u8]) -> bool| {
        (0..count).try_fold(0, |end, index| {
            let start = if index == 0 { 0 } else { (text.get(end) == Some(&separator)).then_some(end + 1)? };
            let group = &text[start..start + hex(&text[start..])];
            accepts(index, group).then_some(start + group.len())
        })
    };
    let end = match (first, separator) {
        (8, b'-') => groups(5, &|index, group| group.len() == [8, 4, 4, 4, 12][index]),
        (1..=3, b'.') => groups(4, &|_, group| group.len() <= 3 && number(group).is_some()),
        (2, b':' | b'-') => groups(6, &|_, group| group.len() == 2),
        // Global and private IPv6 addresses. A shortened one has `::`.
        (4, b':') if matches!(text[0], b'2' | b'f' | b'F') => (3..=8).rev().find_map(|count| {
            let end = groups(count, &|index, group| group.len() <= 4 && (index + 1 < count || !group.is_empty()))?;
            let is_whole = !text.get(end).is_some_and(u8::is_ascii_alphanumeric);
            (is_whole && (count == 8 || text[..end].windows(2).any(|two| two == b"::"))).then_some(end)
        }),
        _ => None,
    }?;
    (!text.get(end).is_some_and(u8::is_ascii_alphanumeric)).then_some(end)
}

/// The length of the email address that starts the text.
pub(super) fn email(text: &[u8]) -> Option<usize> {
    let run = |text: &[u8], signs: &[u8]| {
        text.iter().take_while(|byte| byte.is_ascii_alphanumeric() || !byte.is_ascii() || signs.contains(byte)).count()
    };
    let local = run(text, b"._+-'");
    let domain = run(text[local..].strip_prefix(b"@")?, b".-");
    (domain > 0).then_some(local + 1 + domain)
}

/// Whether a run of letters and digits is an id: it has a digit or is long and hexadecimal, and is no version such as `v2`.
pub(super) fn is_id(word: &[u8]) -> bool {
    let is_version = matches!(word, [b'v' | b'V', b'0'..=b'9']);
    !is_version && word.iter().any(|byte| byte.is_ascii_digit() || is_placeholder(*byte))
        || word.len() >= 8 && word.iter().all(u8::is_ascii_hexdigit)
}

/// Whether the text looks like a random token in both cases. It may lack digits, or contain `-` and `_`.
pub(super) fn is_token(text: &[u8]) -> bool {
    const MIN_LENGTH: usize = 10;
    // Six of ten neighbours are like this in base 62, and two of ten in camel case.
    let is_unlike_a_word = |two: &&[u8]| {
        let [left, right] = [two[0], two[1]];
        left.is_ascii_alphanumeric()
            && right.is_ascii_alphanumeric()
            && (right.is_ascii_uppercase() || left.is_ascii_digit() != right.is_ascii_digit())
    };
    let has_both_cases =
        |word: &[u8]| word.iter().skip(1).any(u8::is_ascii_uppercase) && word.iter().any(u8::is_ascii_lowercase);
    text.len() >= MIN_LENGTH
        && text.iter().any(u8::is_ascii_uppercase)
        && text.iter().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'+' | b'='))
        && text.split(|byte| !byte.is_ascii_alphanumeric()).any(has_both_cases)
        && 3 * text.windows(2).filter(is_unlike_a_word).count() >= text.len()
}

pub(super) fn number(text: &[u8]) -> Option<u64> {
    let add = |sum: u64, byte: &u8| sum.checked_mul(10)?.checked_add(char::from(*byte).to_digit(10)?.into());
    text.iter().try_fold(0, add).filter(|_| !text.is_empty())
}

/// Whether a whole key is a date, a time of day, or both.
pub(in crate::report::redis) fn is_time(key: &[u8]) -> bool {
    let Ok(text) = str::from_utf8(key) else { return false };
    match text.split_once(['T', ' ']) {
        Some((date, clock)) => is_date(date) && is_clock(clock),
        None => is_date(text) || is_clock(text),
    }
}

/// The year is first or last.
fn is_date(text: &str) -> bool {
    let groups = text.split(['-', '/']).map(|group| number(group.as_bytes()).map(|_| group.len()));
    matches!(groups.collect::<Option<Vec<_>>>().as_deref(), Some([4, 1..=2, 1..=2] | [1..=2, 1..=2, 4]))
}

/// Hours and minutes, with optional seconds, their fraction and a time zone.
fn is_clock(text: &str) -> bool {
    let (clock, rest) = text.split_at(text.find(['.', 'Z', '+', '-']).unwrap_or(text.len()));
    let groups = clock.split(':').map(|group| Some((group.len(), number(group.as_bytes())?)));
    let is_valid = matches!(
        groups.collect::<Option<Vec<_>>>().as_deref(),
        Some([(1..=2, 0..24), (2, 0..60)] | [(1..=2, 0..24), (2, 0..60), (2, 0..=60)])
    );
    is_valid && rest.bytes().all(|byte| byte.is_ascii_digit() || b".Z+-:".contains(&byte))
}

/// Whether an id could be a time. Some numbers are by chance, so it is a time only if all values of its variable could be.
///
/// `time_before` is the length of the times directly before it, and `next` the part after it. A month, day or hour can follow a date, and
/// minutes an hour.
pub(super) fn could_be_time(id: &[u8], time_before: usize, next: &[u8]) -> bool {
    // Besides digits, ISO 8601 has these letters, and Q names a quarter.
    if id.iter().any(|byte| byte.is_ascii_alphabetic() && !b"TWQZtwqz".contains(byte)) {
        return false;
    }
    let groups = || id.split(|byte| !byte.is_ascii_digit()).filter(|group| !group.is_empty());
    let Some(first) = groups().next() else { return false };
    let is_year = |group: &[u8]| group.len() == 4 && matches!(number(group), Some(1990..=2039));
    let is_date =
        groups().count() > 1 && groups().any(is_year) && groups().filter(|group| group.len() > 2).count() == 1;
    let is_below = |digits: &[u8], limit: u64| digits.len() <= 2 && number(digits).is_some_and(|value| value < limit);
    let is_clock = match time_before {
        0 => id.len() == 2 && next.len() == 2 && is_below(id, 24) && is_below(next, 60),
        4..=10 => is_below(first, 32),
        _ => is_below(first, 60),
    };
    is_date || is_clock || is_time_number(first) && (first.len() > 4 || first == id)
}

/// Whether numbers in this range could count windows of a usual length since 1970, as rate limiters do. Ids often start at a round number.
pub(super) fn could_count_windows(min: u64, max: u64) -> bool {
    const SECONDS: [u64; 7] = [10, 20, 30, 300, 600, 900, 3_600];
    let is_recent = |count: u64, seconds: u64| (1_700_000_000..1_900_000_000).contains(&count.saturating_mul(seconds));
    min % 1_000 > 1 && SECONDS.into_iter().any(|seconds| is_recent(min, seconds) && is_recent(max, seconds))
}

/// A year from 2020, a date without separators, or Unix time from 2014 in minutes, seconds, milliseconds or microseconds.
fn is_time_number(digits: &[u8]) -> bool {
    let field = |start: usize, length: usize| digits.get(start..start + length).and_then(number);
    let is_date = matches!(digits.len(), 4 | 6 | 8 | 10 | 12 | 14)
        && matches!(field(0, 4), Some(2020..=2039))
        && matches!(field(4, 2), None | Some(1..=53))
        && matches!(field(6, 2), None | Some(1..=31));
    is_date || matches!((digits.len(), field(0, 2)), (8, Some(24..=33)) | (10 | 13 | 16, Some(14..=20)))
}
