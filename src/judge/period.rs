//! Recognizes a key that is a day, an hour or a minute.

/// Whether a key is a date, perhaps with an hour and a minute, or a time of day. Seconds must be absent or zero.
pub fn is_period(key: &[u8]) -> bool {
    let Ok(text) = str::from_utf8(key) else { return false };
    if text.bytes().all(|byte| byte.is_ascii_digit()) {
        return is_compact(text) || is_unix_minute(text);
    }
    let text = without_zone(text);
    let numbers: Option<alloc::vec::Vec<u32>> =
        text.split(['-', '/', '.', ':', 'T', ' ', '_']).map(|digits| digits.parse().ok()).collect();
    match numbers.as_deref().unwrap_or_default() {
        [year @ 1_000..10_000, month, day, clock @ ..] => is_date(*year, *month, *day) && is_clock(clock),
        [one, other, year @ 1_000..10_000, clock @ ..] => {
            (is_date(*year, *one, *other) || is_date(*year, *other, *one)) && is_clock(clock)
        }
        clock @ [_, _, ..] => text.split(':').all(|digits| digits.len() == 2) && is_clock(clock),
        _ => false,
    }
}

fn without_zone(text: &str) -> &str {
    let offset = text.find(':').and_then(|clock| Some(clock + text[clock..].find(['+', '-'])?));
    text[..offset.unwrap_or(text.len())].trim_end_matches([' ', 'U', 'T', 'C', 'Z'])
}

const fn is_date(year: u32, month: u32, day: u32) -> bool {
    matches!((year, month, day), (1_970..2_100, 1..=12, 1..=31))
}

const fn is_clock(numbers: &[u32]) -> bool {
    matches!(numbers, [] | [0..24] | [0..24, 0..60] | [0..24, 0..60, 0] | [0..24, 0..60, 0, 0])
}

/// `20260131`, `2026013108` or `202601310859`.
fn is_compact(digits: &str) -> bool {
    let pair = |at: usize| digits.get(at..at + 2).and_then(|pair| pair.parse().ok()).unwrap_or(0);
    matches!(digits.len(), 8 | 10 | 12)
        && is_date(100 * pair(0) + pair(2), pair(4), pair(6))
        && is_clock(&[pair(8), pair(10)])
}

/// A whole minute between 2001 and 2065, in seconds or milliseconds since 1970.
fn is_unix_minute(digits: &str) -> bool {
    let Ok(time) = digits.parse::<u64>() else { return false };
    [1, 1_000].iter().any(|unit| (1_000_000_000..3_000_000_000).contains(&(time / unit)) && time % (60 * unit) == 0)
}

#[cfg(test)]
mod tests {
    use super::is_period;

    #[test]
    fn days_hours_and_minutes_are_periods_but_seconds_and_ids_are_not() {
        let dates = ["2026-01-31", "31/01/2026", "1/31/2026", "20260131", "2026013108", "1769817600000"];
        for key in
            dates.into_iter().chain(["2026-01-31T08", "2026-01-31 08:59:00-05:00", "2026-01-31T08:00:00.000Z", "08:59"])
        {
            assert!(is_period(key.as_bytes()), "{key}");
        }
        for key in
            ["2026-01-31T08:59:07Z", "1769817601", "20261331", "10.0.0.1", "1.2", "7:12", "42", "", "eu-2026-01-31"]
        {
            assert!(!is_period(key.as_bytes()), "{key}");
        }
    }
}
