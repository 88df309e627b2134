//! When one writer took the place of another: a time, and in each partition an offset, since offsets count there.

use alloc::{collections::BTreeMap, vec::Vec};

use serde::Serialize;

use crate::order::OrderBy;

/// The position in a topic at which one producer's records end or another's begin.
#[doc(alias = "switchover")]
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Moment {
    /// The timestamp of the boundary record, in milliseconds since the Unix epoch; `None` if timestamps are unknown or show no clear
    /// boundary.
    pub time: Option<f64>,
    /// The offset of the boundary record in each partition in which it can be determined, sorted by partition; empty if offsets are
    /// unknown.
    pub offsets: Vec<PartitionOffset>,
}

/// The offset in one partition at which a producer's records end or begin; part of a [`Moment`].
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct PartitionOffset {
    /// The partition number, from 0.
    pub partition: u32,
    /// The Kafka offset of the producer's last or first record in that partition. It is a whole number.
    pub offset: f64,
}

/// A span of numbers in which records stand that only one of two writers can have written; whether it is the second one.
pub(super) type Span = ([u64; 2], bool);

/// Of two writers that take turns by chance, the records stand in order less often than once in so many times.
const ONE_IN: f64 = 1_000.0;
/// So many of the fewer records may stand on the wrong side: what fits a rule by chance does.
const WRONG: f64 = 0.1;

/// A way to part spans into those of the first writer and, behind them, those of the second.
struct Cut {
    wrong: usize,
    last: u64,
    first: u64,
}

/// The best cut, with the second writer's spans last.
fn cut(spans: &[Span]) -> Option<Cut> {
    // A span of the first is right once its end is passed, one of the second as long as its beginning is not.
    let mut events: Vec<(u64, bool)> =
        spans.iter().map(|(span, is_second)| (if *is_second { span[0] } else { span[1] }, *is_second)).collect();
    events.order_by(Ord::cmp);
    let firsts = events.iter().filter(|(_, is_second)| !is_second).count();
    let (mut wrong, mut best) = (firsts, (firsts, 0));
    for (at, (_, is_second)) in (1..).zip(&events) {
        wrong = if *is_second { wrong + 1 } else { wrong - 1 };
        if wrong < best.0 {
            best = (wrong, at);
        }
    }
    let (before, after) = events.split_at_checked(best.1)?;
    let last = before.iter().rev().find(|(_, is_second)| !is_second)?.0;
    let first = after.iter().find(|(_, is_second)| *is_second)?.0;
    Some(Cut { wrong: best.0, last, first })
}

/// How many ways there are to put the spans in order, as far as it matters.
fn ways(spans: &[Span]) -> f64 {
    let seconds = spans.iter().filter(|(_, is_second)| *is_second).count();
    let fewer = seconds.min(spans.len() - seconds);
    (0..fewer).fold(1.0_f64, |ways, at| (ways * (spans.len() - at) as f64 / (at + 1) as f64).min(1e12))
}

/// The end of the first writer and the beginning of the second, if they do not take turns: by time, and else by the offsets of all partitions together.
/// The spans of offsets come by partition.
pub(super) fn change(times: &[Span], offsets: &BTreeMap<u32, Vec<Span>>) -> Option<[Moment; 2]> {
    let is_clear = |wrong: usize, spans: &mut dyn Iterator<Item = &Span>, ways: f64| {
        let (mut firsts, mut seconds) = (0_usize, 0_usize);
        spans.for_each(|(_, is_second)| if *is_second { seconds += 1 } else { firsts += 1 });
        ways > ONE_IN && wrong as f64 <= WRONG * firsts.min(seconds) as f64
    };
    let by_time = cut(times).filter(|cut| is_clear(cut.wrong, &mut times.iter(), ways(times)));
    // A partition in which only one of them was seen says nothing.
    let cuts: Vec<(u32, &Vec<Span>, Cut)> =
        offsets.iter().filter_map(|(partition, spans)| Some((*partition, spans, cut(spans)?))).collect();
    let is_by_offset = || {
        let wrong = cuts.iter().map(|(.., cut)| cut.wrong).sum();
        let ways = cuts.iter().fold(1.0_f64, |all, (_, spans, _)| (all * ways(spans)).min(1e12));
        is_clear(wrong, &mut cuts.iter().flat_map(|(_, spans, _)| spans.iter()), ways)
    };
    if by_time.is_none() && !is_by_offset() {
        return None;
    }
    let moment = |of: fn(&Cut) -> u64| Moment {
        time: by_time.as_ref().map(|cut| of(cut) as f64),
        offsets: cuts
            .iter()
            .map(|(partition, _, cut)| PartitionOffset { partition: *partition, offset: of(cut) as f64 })
            .collect(),
    };
    Some([moment(|cut| cut.last), moment(|cut| cut.first)])
}

#[cfg(test)]
mod tests {
    use alloc::{collections::BTreeMap, vec::Vec};

    use super::{Span, change};

    fn spans(all: impl Iterator<Item = (u64, bool)>) -> Vec<Span> {
        all.map(|(at, is_second)| ([at, at], is_second)).collect()
    }

    #[test]
    fn a_change_lies_between_the_last_record_of_one_and_the_first_of_the_other() {
        let times = spans((0..40).map(|at| (at * 10, at >= 25)));
        let found = change(&times, &BTreeMap::new()).map(|change| change.map(|moment| moment.time));
        assert_eq!(found, Some([Some(240.0), Some(250.0)]));
        // One that stands on the wrong side, as one does by chance, moves nothing.
        let mut noisy = times;
        noisy.push(([395, 395], false));
        let found = change(&noisy, &BTreeMap::new()).map(|change| change.map(|moment| moment.time));
        assert_eq!(found, Some([Some(240.0), Some(250.0)]));
    }

    #[test]
    fn writers_that_take_turns_have_no_change() {
        assert_eq!(change(&spans((0..40).map(|at| (at, at % 2 == 0))), &BTreeMap::new()), None);
        // Nor is there one to tell from hardly any records.
        assert_eq!(change(&spans((0..4).map(|at| (at, at >= 2))), &BTreeMap::new()), None);
    }

    #[test]
    fn without_times_each_partition_has_an_offset_of_its_own() {
        let offsets = (0..3).map(|partition| (partition, spans((0..8).map(|at| (at, at > u64::from(partition) + 2)))));
        let [last, first] = change(&[], &offsets.collect()).unwrap();
        assert_eq!(last.time, None);
        let numbers = |moment: &super::Moment| moment.offsets.iter().map(|one| one.offset).collect::<Vec<_>>();
        assert_eq!((numbers(&last), numbers(&first)), (Vec::from([2.0, 3.0, 4.0]), Vec::from([3.0, 4.0, 5.0])));
    }
}
