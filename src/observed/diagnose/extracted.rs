//! The values that were extracted from logs and metrics, as a table to compare with the input.

use alloc::{format, vec::Vec};

use super::{ObservedTopic, View, at};

/// One row for each partition about which anything is known.
pub(super) fn view(topics: &[ObservedTopic]) -> Option<View> {
    let mut rows: Vec<(&ObservedTopic, usize)> = Vec::new();
    for topic in topics {
        let lists = [&topic.records, &topic.bytes, &topic.lag, &topic.consumers];
        let count = lists.iter().map(|list| list.len()).max().unwrap_or(0);
        rows.extend(
            (0..count).filter(|index| lists.iter().any(|list| at(list, *index).is_some())).map(|index| (topic, index)),
        );
    }
    let mut view = View::new("extracted", rows.len(), &|row| {
        format!("{}-{}", rows[row].0.name, rows[row].1).trim_start_matches('-').into()
    });
    view.column("records", None, &|row| at(&rows[row].0.records, rows[row].1));
    view.column("bytes", None, &|row| at(&rows[row].0.bytes, rows[row].1));
    view.column("lag-before", None, &|row| at(&rows[row].0.lag_before, rows[row].1));
    view.column("lag", None, &|row| at(&rows[row].0.lag, rows[row].1));
    view.column("consumer", None, &|row| at(&rows[row].0.consumers, rows[row].1));
    (!rows.is_empty()).then_some(view)
}
