//! Formats numbers and percentages with a language's separators. The digits are those of `Intl.NumberFormat`.

use alloc::{borrow::ToOwned, format, string::String, vec::Vec};

/// A language's digit separators.
#[derive(Clone, Copy)]
pub(crate) struct Separators<'a> {
    pub thousands: &'a str,
    pub decimal: &'a str,
}

/// The number of digits in a percentage.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Precision {
    /// Up to one decimal: `16.7%`.
    Tenths,
    /// One decimal below 10%, and a whole number from there: `4.2%`, `17%`. From 99.5% to just below 100%, the decimal stays.
    Compact,
}

/// How far a sum of shares that is 1 can be from it in floating point.
const SUM_ERROR: f64 = 1e-14;

/// Formats a share, where 1 is 100%, and substitutes it for `{n}` in `template`.
///
/// Only 0 and 1 read as 0% and 100%. A share that would round to them is `< 0.1%` or `> 99.9%`.
/// `www/base/words.js` follows the same rule.
pub(crate) fn percent(share: f64, precision: Precision, template: &str, separators: Separators) -> String {
    let share = if (share - 1.0).abs() < SUM_ERROR { 1.0 } else { share };
    let tenths = libm::round(share * 1_000.0);
    let is_nearly_all = tenths >= 995.0 && share < 1.0;
    let (bound, value, decimals) = if share > 0.0 && share < 0.0005 {
        ("< ", 0.1, 1)
    } else if (0.9995..1.0).contains(&share) {
        ("> ", 99.9, 1)
    } else if precision == Precision::Compact && tenths >= 100.0 && !is_nearly_all {
        ("", share * 100.0, 0)
    } else {
        ("", share * 100.0, 1)
    };
    let digits = write(value, 0, decimals, separators.thousands, separators.decimal);
    format!("{bound}{}", template.replace("{n}", &digits))
}

/// Formats a non-negative number with `min_decimals` to `max_decimals` decimals. Halves round up.
pub(crate) fn write(value: f64, min_decimals: usize, max_decimals: usize, thousands: &str, decimal: &str) -> String {
    localize(&rounded(value, min_decimals, max_decimals), thousands, decimal)
}

/// Formats a non-negative number, rounded to `digits` significant digits.
pub(crate) fn significant(value: f64, digits: usize, thousands: &str, decimal: &str) -> String {
    let shortest = format!("{value}");
    let (whole, fraction) = shortest.split_once('.').unwrap_or((&shortest, ""));
    let leading_zeros = fraction.len() - fraction.trim_start_matches('0').len();
    let whole_digits = if whole == "0" { 0 } else { whole.len() };
    if whole_digits <= digits {
        let decimals = if whole_digits > 0 { digits - whole_digits } else { digits + leading_zeros };
        return localize(&rounded(value, 0, decimals), thousands, decimal);
    }
    let step = 10_u64.pow((whole_digits - digits) as u32);
    let rounded = (value as u64 + step / 2) / step * step;
    localize(&format!("{rounded}"), thousands, decimal)
}

/// Inserts the separators into a plain decimal number, such as `1234.5`.
pub(crate) fn localize(number: &str, thousands: &str, decimal: &str) -> String {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let mut out = String::new();
    for (index, digit) in whole.chars().enumerate() {
        if index > 0 && (whole.len() - index).is_multiple_of(3) {
            out.push_str(thousands);
        }
        out.push(digit);
    }
    if !fraction.is_empty() {
        out.push_str(decimal);
        out.push_str(fraction);
    }
    out
}

/// Rounds the shortest decimal representation, not the binary value: 1.005 to two decimals is 1.01.
fn rounded(value: f64, min_decimals: usize, max_decimals: usize) -> String {
    let shortest = format!("{value}");
    let (whole, fraction) = shortest.split_once('.').unwrap_or((&shortest, ""));
    let mut digits: Vec<u8> = whole.bytes().chain(fraction.bytes().take(max_decimals)).collect();
    if fraction.as_bytes().get(max_decimals).is_some_and(|&digit| digit >= b'5') {
        let nines = digits.iter().rev().take_while(|&&digit| digit == b'9').count();
        let at = digits.len() - nines;
        digits[at..].fill(b'0');
        match at.checked_sub(1) {
            Some(before) => digits[before] += 1,
            None => digits.insert(0, b'1'),
        }
    }
    let decimals = fraction.len().min(max_decimals);
    let text: String = digits.into_iter().map(char::from).collect();
    let (whole, fraction) = text.split_at(text.len() - decimals);
    let mut fraction = fraction.trim_end_matches('0').to_owned();
    while fraction.len() < min_decimals {
        fraction.push('0');
    }
    if fraction.is_empty() { whole.to_owned() } else { format!("{whole}.{fraction}") }
}

/// Rounds to an integer, unless the amount is so small that fractions matter.
pub(crate) fn round_amount(amount: f64) -> f64 {
    if amount < 10.0 { amount } else { libm::floor(amount + 0.5) }
}

#[cfg(test)]
mod tests {
    extern crate std;

    use super::{Precision, Separators, Vec, percent, significant, write};

    #[test]
    fn numbers_are_rounded_as_they_are_written() {
        let en = |value, min_decimals, max_decimals| write(value, min_decimals, max_decimals, ",", ".");
        assert_eq!(en(1.005, 2, 2), "1.01");
        assert_eq!(en(999.95, 0, 1), "1,000");
        assert_eq!(en(16.66, 0, 1), "16.7");
        assert_eq!(en(3.0, 2, 2), "3.00");
        assert_eq!(en(1_234_567.0, 0, 0), "1,234,567");
        assert_eq!(write(1240.5, 0, 3, ".", ","), "1.240,5");
        let rough = |value| significant(value, 3, ",", ".");
        assert_eq!(
            [0.012_34, 1.235, 12.35, 123.5, 1234.5, 99_950.0].map(rough),
            ["0.0123", "1.24", "12.4", "124", "1,230", "100,000"]
        );
    }

    /// `tests/www/words.test.mjs` checks the page's formatter against the same file.
    #[test]
    fn a_share_reads_as_0_or_100_percent_only_if_it_is_exactly_that() {
        let cases =
            std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/say/percent.txt")).unwrap();
        for case in cases.lines().filter(|line| !line.starts_with('#')) {
            let [share, tenths, compact] = case.split('|').map(str::trim).collect::<Vec<_>>()[..] else {
                panic!("not three columns: {case}")
            };
            let separators = Separators { thousands: ",", decimal: "." };
            let format = |precision| percent(share.parse().unwrap(), precision, "{n}%", separators);
            assert_eq!([Precision::Tenths, Precision::Compact].map(format), [tenths, compact], "{share}");
        }
    }
}
