//! Reads a partition's share, and its heading, in the measure that the user selected: traffic or distinct keys.

use crate::{
    report::{Report, TopicLoad, load::Bar},
    scenario::Measure,
    text::Labels,
};

/// A bar's share of its topic, 0 to 1; `None` if the topic is empty.
pub(super) fn bar_share(report: &Report, load: &TopicLoad, bar: &Bar) -> Option<f64> {
    match report.settings.measure() {
        Measure::Keys => (load.keys > 0).then(|| f64::from(bar.keys) / f64::from(load.keys)),
        Measure::Traffic => (load.total > 0).then_some(bar.share),
    }
}

/// The heading of a row or column of shares: `keys` or `traffic`.
pub(super) fn share_heading<'a>(report: &Report, labels: &'a Labels) -> &'a str {
    match report.settings.measure() {
        Measure::Keys => labels.keys(),
        Measure::Traffic => labels.traffic(),
    }
}

/// Whether the input is more than a list of keys that each occur once.
#[expect(clippy::float_cmp, reason = "a key without a weight has exactly 1")]
pub(super) fn has_weights(report: &Report) -> bool {
    report.keys.has_only_record_counts() || report.keys.rows.iter().any(|row| row.weight != 1.0)
}
