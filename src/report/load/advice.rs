//! What to do about skew when there is no fix to offer.

use crate::report::Report;

/// Why no fix is offered for a hot partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SkewAdvice {
    /// The input has only a record count for each partition.
    NeedsKeys,
    /// The null keys are on the busiest partition, and cannot be salted.
    NullKeys,
    /// The key format, such as `long`, cannot hold a salt's suffix.
    NeedsTextKey,
    /// No other key column and no salt evens out the load.
    NothingHelps,
}

impl Report {
    /// `None` without a problem, while a fix may still be found, and if the cause is a hot empty key, which has its own fix.
    pub(crate) fn skew_advice(&self) -> Option<SkewAdvice> {
        if !self.answer.is_problem() || self.topic_with_hot_empty_key().is_some() {
            return None;
        }
        let id = self.load.hotter_topic()?;
        if self.keys.has_only_record_counts {
            return Some(SkewAdvice::NeedsKeys);
        }
        // The quick first report of a large input has not yet tried other key columns and salts.
        if self.load.choices.is_empty() || self.load.withholds_salt {
            return None;
        }
        // There is a hotter topic only if some record has a fixed partition, so `busiest` is not `None`.
        let hotter = self.load.topic(id);
        Some(if hotter.no_key.partition == hotter.busiest {
            SkewAdvice::NullKeys
        } else if self.settings.topic(id).format.bytes(b"1-0").is_err() {
            SkewAdvice::NeedsTextKey
        } else {
            SkewAdvice::NothingHelps
        })
    }
}
