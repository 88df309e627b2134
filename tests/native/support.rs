//! Helpers that the tests of several modules share.

pub mod golden;
pub mod server;
pub mod strategy;

use copartition::input::{Input, classify};

/// The link fields of a pasted text; `None` if it is keys or not recognized.
pub fn pasted_fields(text: impl AsRef<[u8]>) -> Option<String> {
    match classify(text.as_ref()) {
        Input::ClusterOutput(fields) | Input::Configuration(fields) | Input::RedisCommand(fields) => Some(fields),
        _ => None,
    }
}

/// The whole legend of the open panel, with its first chart at the default size.
pub fn legend(
    report: &copartition::report::Report,
    voice: &copartition::say::Voice,
) -> Vec<copartition::say::LegendEntry> {
    use copartition::chart::{self, Chart, Look};
    let first = voice.all().charts.first().and_then(|chart| Chart::from_id(chart.id));
    voice.legend_of(
        first.map_or_default(|chart| chart::meanings(chart, report.shown(), &Look::new(chart, 692.0, voice.labels()))),
    )
}
