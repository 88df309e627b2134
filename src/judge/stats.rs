//! Statistics of lists in which `None` is an unknown value.

use alloc::vec::Vec;

/// The known values of a list.
#[derive(Clone, Copy, Default)]
pub struct Stats {
    pub count: u64,
    pub total: u64,
    pub min: u64,
    pub max: u64,
    /// The index of the first largest value.
    pub top: usize,
}

impl Stats {
    pub fn of(values: &[Option<u64>]) -> Self {
        let mut stats = Self::default();
        for (index, value) in values.iter().enumerate() {
            let Some(value) = *value else { continue };
            if stats.count == 0 || value > stats.max {
                (stats.max, stats.top) = (value, index);
            }
            stats.min = if stats.count == 0 { value } else { stats.min.min(value) };
            stats.count += 1;
            stats.total = stats.total.saturating_add(value);
        }
        stats
    }

    pub fn mean(self) -> f64 {
        self.total as f64 / self.count.max(1) as f64
    }

    /// The largest value ÷ the mean; 1 if all are zero.
    pub fn skew(self) -> f64 {
        if self.total == 0 { 1.0 } else { self.max as f64 / self.mean() }
    }

    /// Four standard deviations of a count, if records are placed at random in batches of this size.
    pub fn noise(self, batch: f64) -> f64 {
        super::balance::DEVIATIONS * libm::sqrt(self.mean() * batch)
    }
}

/// The indexes below `count` that pass a test.
pub fn indexes(count: usize, test: &dyn Fn(usize) -> bool) -> Vec<usize> {
    (0..count).filter(|index| test(*index)).collect()
}

pub fn at(values: &[Option<u64>], index: usize) -> Option<u64> {
    *values.get(index)?
}

pub fn sum(values: impl IntoIterator<Item = u64>) -> u64 {
    values.into_iter().fold(0, u64::saturating_add)
}

/// Indexes from the largest value to the smallest, then the unknown ones.
pub fn ranked(values: &[Option<u64>]) -> Vec<u32> {
    crate::order::descending(values.iter().map(|value| value.map_or(0, |value| value.saturating_add(1))))
}

/// The value that three quarters of the known values reach.
pub fn lower_quartile(values: &[Option<u64>]) -> u64 {
    let rank = Stats::of(values).count as usize * 3 / 4;
    ranked(values).get(rank).and_then(|index| values[*index as usize]).unwrap_or(0)
}
