//! The kind of each column, from its name and its values together.

use alloc::string::String;

use super::{
    partition::goes_up,
    profile::{Profile, follows_rows, is_index},
};
use crate::data::{
    model::{
        Row,
        names::{Hint, Meaning, is_value_like},
        values,
    },
    text::time::{is_compact_date, is_date_or_clock, resembles_clock},
};

/// In the order of their worth as a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    /// It names one of many things, such as a customer.
    Id,
    /// It has one of a few fixed values, or names a group of things.
    Category,
    Prose,
    /// A quantity, or the number of a row.
    Measure,
    Time,
    /// It has a currency sign.
    Amount,
}

/// Unknown words with more values than this name things.
const MAX_CATEGORIES: usize = 32;

/// The first rule that applies decides. `before` has the kinds of the preceding columns.
pub(super) fn of(name: &str, rows: &[Row], profiles: &[Profile], before: &[Kind]) -> Kind {
    let (place, hint) = (before.len(), Hint::of(name));
    let profile = &profiles[place];
    let mostly = |test: fn(&str) -> bool| {
        profile.non_null > 0 && values(rows, place).filter(|value| !test(value)).nth(profile.non_null / 10).is_none()
    };
    let is_code =
        |value: &String| value.contains(|sign: char| sign.is_ascii_digit()) && value.contains(char::is_alphabetic);
    let is_numeric = mostly(is_signed_number) || profile.is_number && !values(rows, place).any(is_code);
    let ends_log_line = name.is_empty() && place + 1 == profiles.len() && place > 1 && before.contains(&Kind::Time);
    match hint {
        Hint::Id => Kind::Id,
        Hint::Index => Kind::Measure,
        _ if mostly(is_amount) => Kind::Amount,
        _ if mostly(is_date_or_clock) => Kind::Time,
        Hint::Time => Kind::Time,
        _ if hint > Hint::Entity && (profile.is_time() || mostly(resembles_clock)) && follows_rows(rows, place) => {
            Kind::Time
        }
        _ if is_numeric && mostly(|value| value.bytes().all(|byte| byte.is_ascii_digit())) => {
            of_integers(hint, rows, profiles, before)
        }
        // A spreadsheet or pandas adds `.0` to the ids of a column with gaps.
        Hint::Entity if profile.integers.is_some() => Kind::Id,
        _ if is_numeric => Kind::Measure,
        Hint::Measure if mostly(|value| value.contains(|sign: char| sign.is_ascii_digit())) => Kind::Measure,
        // An unnamed JSON object may be a record key.
        _ if !name.is_empty() && mostly(|value| value.starts_with("{\"")) => Kind::Prose,
        _ if is_prose(rows, place, profile, ends_log_line) => Kind::Prose,
        Hint::Entity => Kind::Id,
        Hint::Category => Kind::Category,
        _ if mostly(is_value_like) => Kind::Id,
        Hint::Group => Kind::Category,
        _ if profile.distinct > MAX_CATEGORIES || profile.distinct > 2 && profile.is_unique() => Kind::Id,
        _ => Kind::Category,
    }
}

fn of_integers(hint: Hint, rows: &[Row], profiles: &[Profile], before: &[Kind]) -> Kind {
    /// Few measures always have this many digits.
    const ID_DIGITS: usize = 5;
    /// Numbers of this length that repeat are ids, whatever their name suggests.
    const LONG_DIGITS: usize = 8;
    let place = before.len();
    let profile = &profiles[place];
    let share = |test: &dyn Fn(usize) -> bool| {
        10 * values(rows, place).filter(|value| test(value.len())).count() / profile.non_null
    };
    let first_length = values(rows, place).next().map_or(0, String::len);
    let is_long = share(&|length| length >= ID_DIGITS) >= 8;
    let has_fixed_length = share(&|length| length == first_length) >= 9;
    // Prices repeat too, but are round. A second can have several events, but rarely most rows repeat an earlier time.
    let is_round = 2 * values(rows, place).filter(|value| value.ends_with("00")).count() > profile.non_null;
    let repeats = if profile.is_time() { 2 * profile.distinct <= profile.non_null } else { profile.repeats() };
    let is_date = values(rows, place).all(|value| is_compact_date(value));
    let is_id = match hint {
        Hint::Entity => true,
        _ if first_length >= LONG_DIGITS && has_fixed_length && repeats && !is_round && !is_date => true,
        Hint::Group if profile.distinct > MAX_CATEGORIES => true,
        Hint::Group | Hint::Category => return Kind::Category,
        Hint::Measure => false,
        // Times repeat in runs, and a name would say that they are times.
        _ if profile.is_time()
            && profile.meaning != Meaning::Unnamed
            && profile.repeats()
            && is_shuffled(rows, place, profile) =>
        {
            true
        }
        _ if profile.is_time() || is_date => return Kind::Time,
        Hint::Code => profile.distinct > MAX_CATEGORIES || is_long,
        _ if profile.meaning != Meaning::Unnamed => is_long && has_fixed_length || numbers_groups(profile),
        _ if profiles.len() > 2 && is_index(rows, place) => false,
        // Unix time before 2001 has nine digits.
        _ if place > 0
            && profile.integers.iter().flatten().all(|seconds| (800_000_000..1_100_000_000).contains(seconds)) =>
        {
            return Kind::Time;
        }
        // Offsets, after their partitions or alone.
        _ if place > 0 && profile.is_sorted(|one, other| one < other) => false,
        _ if before.last() == Some(&Kind::Measure) && goes_up(rows, place as u32 - 1, place as u32) => false,
        // A table without a header starts with what its rows are about.
        _ => {
            let is_numbered_text = before == [Kind::Measure, Kind::Prose] && is_index(rows, 0);
            let is_at_start = before.iter().skip_while(|kind| **kind == Kind::Time).all(|kind| *kind == Kind::Id)
                || (is_numbered_text && profile.repeats());
            is_long || is_at_start && profile.distinct > MAX_CATEGORIES
        }
    };
    if is_id { Kind::Id } else { Kind::Measure }
}

/// Whether the numbers count up through runs of rows, as a receipt's number does for its items.
fn numbers_groups(profile: &Profile) -> bool {
    /// Weeks and minutes count up too.
    const MAX_PERIODS: usize = 60;
    let span = profile.integers.as_ref().and_then(|all| all.last()?.checked_sub(*all.first()?));
    profile.repeats()
        && profile.distinct > MAX_PERIODS
        && profile.is_sorted(|one, next| one <= next)
        && span.is_some_and(|span| span < 2 * profile.distinct as u64)
}

/// Whether most repeats of a value are apart from each other.
fn is_shuffled(rows: &[Row], place: usize, profile: &Profile) -> bool {
    let adjacent = values(rows, place).zip(values(rows, place).skip(1)).filter(|(one, next)| one == next).count();
    4 * adjacent < profile.non_null - profile.distinct
}

fn is_signed_number(text: &str) -> bool {
    text.contains(|sign: char| sign.is_ascii_digit()) && text.trim().replace(',', ".").parse::<f64>().is_ok()
}

/// `$1,042.10` or `12,50 €`.
fn is_amount(text: &str) -> bool {
    const SIGNS: [&str; 6] = ["$", "€", "£", "¥", "₹", "Rp"];
    let text = text.trim().trim_start_matches('-');
    let number = SIGNS.iter().find_map(|sign| text.strip_prefix(sign).or(text.strip_suffix(sign)));
    number.is_some_and(|number| is_signed_number(&number.replace(['.', ','], "")))
}

/// Three words or more on average, or a whole document or list. The message of a log line needs only more than a full name has.
fn is_prose(rows: &[Row], place: usize, profile: &Profile, ends_log_line: bool) -> bool {
    const MAX_ID_BYTES: usize = 128;
    let words: usize = values(rows, place).map(|value| value.split_whitespace().count()).sum();
    let is_document = |value: &&String| value.starts_with('[') || value.contains(';') || value.len() > MAX_ID_BYTES;
    profile.non_null > 0
        && (words >= 3 * profile.non_null
            || (ends_log_line && 4 * words > 9 * profile.non_null)
            || 2 * values(rows, place).filter(is_document).count() > profile.non_null)
}
