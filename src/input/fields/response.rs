//! A large response of Prometheus's query API. It is read one series at a time, and no other parser sees it.

use alloc::vec::Vec;

use super::{prometheus, series};
use crate::{
    data::json_length,
    input::{HEAD_BYTES, Input, TextKind, Unrecognised, document::Node, output::Output},
    observed::Note,
};

/// The first series starts within this many bytes.
const ENVELOPE_BYTES: usize = 2_048;
/// The first member of a series.
const METRIC: &str = "\"metric\"";

/// `None` unless the text is such a response.
pub fn read(text: &str, is_cut: bool) -> Option<Input> {
    let envelope = text.as_bytes().get(..ENVELOPE_BYTES).filter(|_| text.len() >= HEAD_BYTES)?;
    let has = |name: &str| envelope.windows(name.len()).any(|bytes| bytes == name.as_bytes());
    if !(has(METRIC) && (has("\"resultType\"") || has("\"__name__\""))) {
        return None;
    }
    let (mut rows, mut rest) = (Vec::new(), text);
    while let Some((node, after)) = next_series(rest) {
        rows.extend(prometheus::series(&node)?);
        rest = after;
    }
    let mut output = Output::default();
    output.sources = series::snapshots(&rows);
    if output.sources.is_empty() {
        return Some(Input::Unrecognised(Unrecognised::new(TextKind::Metrics, text)));
    }
    if !is_cut && (rest.trim_start().starts_with([',', '{']) || rest.contains(METRIC)) {
        for source in &mut output.sources {
            source.add_note_with(Note::SkippedLines, &[Some(1)]);
        }
    }
    Some(output.into_input(is_cut))
}

/// The next complete series, and the text after it.
fn next_series(text: &str) -> Option<(Node, &str)> {
    let text = text.get(text.split_once(METRIC)?.0.rfind('{')?..)?;
    let (object, rest) = text.split_at_checked(json_length(text.as_bytes())?)?;
    Some((Node::json(object)?, rest))
}
