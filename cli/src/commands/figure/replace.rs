//! Which existing files `figure` may replace.

use std::fs::File;
use std::io::{ErrorKind, Read};
use std::path::Path;

/// How the HTML and MDX forms start. Each released form stays in this list.
const STARTS: [&str; 5] = [
    "<co-partition ",
    "<div data-co-partition=\"",
    "<div class=\"cp-card\" ",
    "<figure lang=\"",
    "{((html) => (<div set:html={html} />)",
];
/// In the root element of a chart, and unlikely in that of another image.
const CHART_ATTRIBUTES: &str = " font-variant=\"tabular-nums\" stroke-linejoin=\"round\"";
/// Enough for a long title and the line after it.
const HEAD_BYTES: u64 = 4096;

/// Whether the file is absent or empty, or starts like a figure.
pub fn is_allowed(path: &Path) -> bool {
    let mut head = Vec::new();
    match File::open(path).and_then(|file| file.take(HEAD_BYTES).read_to_end(&mut head)) {
        Ok(_) => head.is_empty() || starts_like_figure(&String::from_utf8_lossy(&head)),
        Err(error) => error.kind() == ErrorKind::NotFound,
    }
}

fn starts_like_figure(text: &str) -> bool {
    let mut lines = text.lines();
    let first = lines.next().unwrap_or_default();
    // Without an element, a title precedes the figure.
    let is_title = first.starts_with("<p><b>") && first.ends_with("</b></p>");
    let line = if is_title { lines.next().unwrap_or_default() } else { first };
    STARTS.iter().any(|start| line.starts_with(start))
        || (first.starts_with("<svg ") && first.contains(CHART_ATTRIBUTES))
}
