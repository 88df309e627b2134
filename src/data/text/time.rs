//! Offsets, and all that recognizes or parses a date or a time.

use jiff::{civil::DateTime, tz::Offset};

/// In English, and in Indonesian where the first three letters are the same.
const MONTHS: &str = "january february march april may june july august september october november december januari februari maret juni juli";

/// A whole number that is nothing but digits.
pub(crate) fn whole(text: &[u8]) -> Option<u64> {
    let digits = Some(text.trim_ascii()).filter(|digits| !digits.is_empty())?;
    digits.iter().try_fold(0_u64, |sum, byte| {
        sum.checked_mul(10)?.checked_add(byte.is_ascii_digit().then(|| byte - b'0')?.into())
    })
}

/// A time in milliseconds since 1970, from such a number or from a date with its time.
pub(crate) fn moment(text: &[u8]) -> Option<u64> {
    whole(text).map(milliseconds).or_else(|| written(core::str::from_utf8(text).ok()?.trim()))
}

/// A time as most programs write it: `2026-03-03T14:13:05.250+07:00`, or with a space and less behind it. Without a zone it is taken for UTC.
fn written(text: &str) -> Option<u64> {
    let number = |digits: &str| whole(digits.as_bytes());
    let (date, time) = text.split_at_checked(10)?;
    let mut date = date.split('-').map(number);
    let date = [date.next()??, date.next()??, date.next()??];
    let time = time.strip_prefix(['T', ' '])?.trim_end_matches([' ', 'U', 'T', 'C', 'Z']);
    let (clock, zone) = time.split_at(time.find(['+', '-']).unwrap_or(time.len()));
    let mut clock = clock.trim_end().splitn(3, ':');
    let (hours, minutes) = (number(clock.next()?)?, number(clock.next()?)?);
    let (seconds, fraction) = clock.next().map_or(("0", ""), |rest| rest.split_once(['.', ',']).unwrap_or((rest, "")));
    let thousandths = fraction
        .bytes()
        .chain([b'0'; 3])
        .take(3)
        .try_fold(0, |sum, digit| digit.is_ascii_digit().then(|| sum * 10 + u64::from(digit - b'0')))?;
    let local = epoch_seconds(date, [hours, minutes, number(seconds)?])?;
    let of_zone = zone.get(1..).unwrap_or_default().replace(':', "");
    let away = match of_zone.split_at_checked(2) {
        _ if of_zone.is_empty() => 0,
        _ if of_zone.len() > 4 => return None,
        Some((hours, "")) => number(hours)? * 60,
        Some((hours, minutes)) => number(hours)? * 60 + number(minutes)?,
        None => return None,
    };
    let seconds = if zone.starts_with('-') { local + away * 60 } else { local.checked_sub(away * 60)? };
    Some(seconds * 1_000 + thousandths)
}

/// The seconds since 1970 of a year, month and day and a time of day in UTC; `None` for an earlier or impossible time.
pub(crate) fn epoch_seconds([year, month, day]: [u64; 3], [hour, minute, second]: [u64; 3]) -> Option<u64> {
    // A leap second counts as the one before it.
    let [month, day, hour, minute, second] =
        [month, day, hour, minute, second - u64::from(second == 60)].map(|field| i8::try_from(field).unwrap_or(-1));
    let time = DateTime::new(year.try_into().ok()?, month, day, hour, minute, second, 0).ok()?;
    Offset::UTC.to_timestamp(time).ok()?.as_second().try_into().ok()
}

/// A time since 1970 in seconds, milliseconds, microseconds or nanoseconds, told apart by how large it is.
const fn milliseconds(time: u64) -> u64 {
    match time {
        0..100_000_000_000 => time * 1_000,
        100_000_000_000..100_000_000_000_000 => time,
        100_000_000_000_000..100_000_000_000_000_000 => time / 1_000,
        _ => time / 1_000_000,
    }
}

/// `20260131`.
pub(crate) fn is_compact_date(text: &str) -> bool {
    let field = |start: usize| text.get(start..start + 2).and_then(|digits| digits.parse::<u8>().ok());
    text.len() == 8 && matches!([0, 4, 6].map(field), [Some(19 | 20), Some(1..=12), Some(1..=31)])
}

/// Whether the text is a date or a time of day, in any usual order and with or without a month's name.
pub(crate) fn is_date_or_clock(text: &str) -> bool {
    const MAX_BYTES: usize = 48;
    if text.len() > MAX_BYTES {
        return false;
    }
    let text = text.trim_start_matches('[');
    let mut numbers = text.split(|sign: char| !sign.is_ascii_digit()).filter(|digits| !digits.is_empty());
    let is_year = |digits: &str| digits.len() == 4 && (digits.starts_with("19") || digits.starts_with("20"));
    let (Some(first), second, third) = (numbers.next(), numbers.next(), numbers.next()) else { return false };
    let is_month = |word: &str| {
        word.len() >= 3
            && MONTHS
                .split(' ')
                .any(|month| month.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word)))
    };
    let has_clock = text.as_bytes().windows(3).any(|bytes| matches!(bytes, [b'0'..=b'9', b':', b'0'..=b'9']));
    let has_month_name = text.split(|sign: char| !sign.is_ascii_alphabetic()).take(5).any(is_month);
    if has_month_name && (has_clock || [Some(first), second, third].into_iter().flatten().any(is_year)) {
        return first.len() <= 2 || is_year(first);
    }
    let Some(second) = second.filter(|second| second.len() <= 2 && text.starts_with(first)) else { return false };
    match (text.as_bytes()[first.len()], third) {
        (b':', _) => first.len() <= 2 && !text.contains(['a', 'b', 'c', 'd', 'e', 'f']) || text.ends_with('m'),
        (b'-' | b'/', None) => is_year(first) && text.len() <= "2026-W01".len(),
        (b'-' | b'/' | b'.', Some(third)) if is_year(first) => third.len() <= 2,
        (b'-' | b'/' | b'.', Some(third)) if is_year(third) => first.len() <= 2,
        (b'/', Some(third)) => [first, second, third].iter().all(|digits| digits.len() <= 2),
        _ => false,
    }
}

/// Whether the number is seconds, milliseconds or microseconds since 1970, between 2001 and 2065.
pub(crate) fn is_unix_time(number: u64) -> bool {
    [1, 1_000, 1_000_000].iter().any(|unit| (1_000_000_000..3_000_000_000).contains(&(number / unit)))
}

/// Whether the text could be a time in a format of its own, such as `20260131-8:0:5:37` or `20260131080005`. So could an id.
pub(crate) fn resembles_clock(text: &str) -> bool {
    let is_numbers = text.bytes().all(|byte| byte.is_ascii_digit() || b":-_./, TZ".contains(&byte));
    let has_clock = text.split(':').count() > 2;
    is_numbers && (has_clock || text.len() >= "2026013108".len() && text.get(..8).is_some_and(is_compact_date))
}

#[cfg(test)]
mod tests {
    use super::moment;

    #[test]
    fn times_are_numbers_or_dates() {
        for (text, time) in [
            ("1772547185", Some(1_772_547_185_000)),
            ("1772547185250", Some(1_772_547_185_250)),
            ("1772547185250999", Some(1_772_547_185_250)),
            ("2026-03-03T14:13:05.250Z", Some(1_772_547_185_250)),
            ("2026-03-03 14:13:05,25", Some(1_772_547_185_250)),
            ("2026-03-03 14:13:05 UTC", Some(1_772_547_185_000)),
            ("2026-03-03 14:13", Some(1_772_547_180_000)),
            ("2026-03-03 21:13:05+07", Some(1_772_547_185_000)),
            ("2026-03-03T09:43:05-04:30", Some(1_772_547_185_000)),
            ("2026-03-03T21:13:05.250000+0700", Some(1_772_547_185_250)),
            ("2026-03-03", None),
            ("2026-02-30T25:00", None),
            ("2026-13-03 14:13", None),
            ("2026-02-30 14:13", None),
            ("03/03/2026 14:13", None),
            ("2026-03-03 14:13:05.x", None),
            ("2026-03-03 14:13:05+0718446744073709551615", None),
            ("", None),
        ] {
            assert_eq!(moment(text.as_bytes()), time, "{text}");
        }
    }
}
