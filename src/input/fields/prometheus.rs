//! Prometheus samples, in the text format or from the query API.

use alloc::vec::Vec;

use super::{
    row::Row,
    vocabulary::{Field, Measure},
};
use crate::input::{document::Node, pattern::Pattern};

/// Grafana and the expression browser print a tab or nothing before the value.
static SAMPLE: Pattern = Pattern::new(r#"^\s*([A-Za-z_:][\w:]*)\{(.*"[, ]*)\}\s*(\S+)"#);
static LABEL: Pattern = Pattern::new(r#"(\w+)="((?:[^"\\]|\\.)*)""#);

/// The ends of metric names, the most specific first. Sums, maxima and lag in seconds end otherwise.
const METRICS: [(&str, Measure); 14] = [
    ("topic_partition_current_offset", Measure::End),
    ("latest_offset", Measure::End),
    ("end_offset", Measure::End),
    ("logendoffset", Measure::End),
    ("max_offset", Measure::End),
    ("high_water_mark", Measure::End),
    ("highwater_offset", Measure::End),
    ("broker_offset", Measure::End),
    ("current_offset", Measure::Committed),
    ("committed_offset", Measure::Committed),
    ("group_offset", Measure::Committed),
    ("consumer_offset", Measure::Committed),
    ("log_size", Measure::Bytes),
    ("lag", Measure::Lag),
];

fn measure(metric: &str) -> Option<Field> {
    let metric = metric.to_ascii_lowercase();
    let metric = metric.trim_end_matches("_value").trim_end_matches("_ratio");
    let is_other_lag = ["replica", "fetcher", "time", "max_lag"].iter().any(|word| metric.contains(word));
    METRICS.iter().find(|(end, _)| metric.ends_with(end) && !is_other_lag).map(|(_, measure)| Field::Measure(*measure))
}

fn labelled<'a>(labels: impl Iterator<Item = (&'a str, &'a str)>) -> Row {
    let (mut row, mut process) = (Row::default(), "");
    for (name, value) in labels {
        match Field::named(name) {
            Some(Field::Measure(_)) => {}
            Some(field) => _ = row.set(field, value),
            None if matches!(name, "pod" | "instance") => process = value,
            None => {}
        }
    }
    // A client reports its own metrics, and its id repeats in every process. An exporter's process says nothing.
    if !row.consumer.is_empty() && !row.consumer.contains(' ') {
        row.set(Field::Consumer, process);
    }
    row
}

/// `None` unless the line is a sample.
pub fn line(text: &str) -> Option<Vec<Row>> {
    let [metric, labels, value] = SAMPLE.groups(Some(text).filter(|text| text.contains("=\""))?)?;
    let Some(measure) = measure(metric) else { return Some([Row::default()].into()) };
    let mut row = labelled(LABEL.all(labels).map(|([name, value], _)| (name, value)));
    row.set(measure, value);
    Some([row].into())
}

/// One result of an instant or range query; `None` if the node is something else.
pub fn series(node: &Node) -> Option<Row> {
    let metric @ Node::Map(labels) = node.get("metric")? else { return None };
    let mut row = labelled(labels.iter().map(|(name, value)| (name.as_str(), value.text())));
    if let Some(measure) = metric.get("__name__").and_then(|name| measure(name.text())) {
        for sample in node.get("values").map_or(&[][..], Node::items).iter().chain(node.get("value")) {
            row.set(measure, sample.items().get(1).map_or("", Node::text));
        }
    }
    Some(row)
}
