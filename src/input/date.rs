//! The `date` lines around snapshots, which give the time between them.

use super::{output::Output, pattern::Pattern, text::number};
use crate::{
    data::epoch_seconds,
    observed::{Field, Source},
};

const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

static ISO_DAY: Pattern = Pattern::new(r"(\d{4})-(\d\d)-(\d\d)");
static CLOCK: Pattern = Pattern::new(r"(\d\d?):(\d\d):(\d\d)(?: ([AP])M)?");

/// Gives each snapshot its time, if there is exactly one date for each.
pub fn add_times(dates: &[&str], output: &mut Output) {
    let is_dated = |source: &&mut Source| source.get(Field::Lag).or(source.get(Field::StartOffsets)).is_some();
    let mut snapshots: alloc::vec::Vec<_> = output.sources.iter_mut().filter(is_dated).collect();
    if snapshots.len() > dates.len() {
        snapshots.retain(|source| source.get(Field::Lag).is_some());
    }
    if snapshots.len() == dates.len() {
        for (source, time) in
            snapshots.into_iter().zip(dates).filter_map(|(source, date)| Some((source, seconds(date)?)))
        {
            source.push(Field::Time, "", &[Some(time)]);
        }
    }
}

/// Seconds since 1970. The time zone is ignored, since only differences are used.
fn seconds(line: &str) -> Option<u64> {
    let date = if let Some([year, month, date]) = ISO_DAY.groups(line) {
        [number(year)?, number(month)?, number(date)?]
    } else {
        // From the end, because the title of `watch` has its command first.
        let words = || line.rsplit([' ', ',']);
        let month = words().find_map(|word| MONTHS.iter().position(|month| word.starts_with(month)))?;
        let of_length = |lengths: &[usize]| {
            words()
                .filter(|word| lengths.contains(&word.len()))
                .find_map(|word| word.parse().ok().filter(|_| !word.starts_with('+')))
        };
        [of_length(&[4])?, month as u64 + 1, of_length(&[1, 2])?]
    };
    let [hours, minutes, seconds, half] = CLOCK.groups(line)?;
    let hours = if half.is_empty() { number(hours)? } else { number(hours)? % 12 + if half == "P" { 12 } else { 0 } };
    epoch_seconds(date, [hours, number(minutes)?, number(seconds)?])
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_formats_of_date_and_watch_give_the_same_time() {
        for line in [
            "Tue Mar  3 14:13:05 UTC 2026",
            "Tue 03 Mar 2026 02:13:05 PM WIB",
            "Tue, 03 Mar 2026 14:13:05 +0700",
            "2026-03-03T14:13:05+07:00",
            "Every 2.0s: kafka-consumer-groups.sh --describe   host: Tue Mar  3 14:13:05 2026",
        ] {
            assert_eq!(super::seconds(line), Some(1_772_547_185), "{line}");
        }
    }
}
