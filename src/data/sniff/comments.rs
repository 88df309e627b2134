//! Finds the comment lines above and between the rows, so that the format and the header are decided without them.

use alloc::{string::String, vec::Vec};

use super::{
    head::{FORMAT_ROWS, Head},
    header::FirstRow,
};
use crate::data::{
    model::{Comments, Dialect, Form, Options, Row, names::is_column_name},
    text::{
        comment::{after_marker, is_marked, is_remark},
        lossy,
    },
};

/// The start of an input without its comments.
pub(super) struct Uncommented {
    pub(super) head: Head,
    pub(super) dialect: Dialect,
    /// The number of bytes that were cut off above the rows.
    pub(super) above: usize,
    /// The number of comment lines among them.
    pub(super) lines_above: u32,
}

impl Uncommented {
    /// `None` if the input has no comments. `form` is its format with all of its lines.
    pub(super) fn of(head: &Head, form: Form, options: &Options) -> Option<Self> {
        // A rule of dashes belongs to its table, and in the other formats any text can be a key.
        if matches!(form, Form::Grid | Form::Raw | Form::Kcat | Form::KcatLength | Form::Binary) {
            return None;
        }
        let lines: Vec<&[u8]> = head.unfolded().split(|byte| *byte == b'\n').map(without_return).collect();
        if !lines.iter().any(|line| is_marked(line)) {
            return Self::below_messages(head, &lines, options);
        }
        let unmarked = lines.iter().filter(|line| !is_blank(line) && !is_marked(line)).count();
        let rest = head.without(0, &if unmarked > 1 { is_marked } else { is_remark });
        let dialect = rest.dialect_for(options);
        let (top, marker, comments) = match dialect.form {
            Form::Empty | Form::Binary => return None,
            Form::Delimited(separator) => {
                let sample = rest.sample(&dialect, Vec::new(), FORMAT_ROWS);
                let comments = Comments { separator, width: sample.width(), may_lack_space: true, may_fit: false };
                let (top, marker, comments) = in_table(&lines, &sample.rows, comments, options);
                (top, marker, Some(comments))
            }
            form if form.is_json() => (count_top(&lines, is_marked), 0, None),
            // In a list, a line further down that starts like a comment shows that keys do.
            Form::Lines if lines.iter().skip(count_top(&lines, is_remark)).any(|line| is_marked(line)) => return None,
            _ => (count_top(&lines, is_remark), 0, None),
        };
        let is_comment = |line: &[u8]| {
            comments.map_or(dialect.form.is_json() && is_marked(line), |comments| comments.contains(line))
        };
        let lines_above = lines.iter().take(top).filter(|line| !is_blank(line)).count() as u32;
        if lines_above == 0 && marker == 0 && !lines.iter().any(|line| is_comment(line)) {
            return None;
        }
        let above = length_of_top(head, top) + marker;
        let head = head.without(above, &is_comment);
        let dialect = if comments.is_some() { Dialect { comments, ..dialect } } else { head.dialect_for(options) };
        Some(Self { head, dialect, above, lines_above })
    }

    /// A script's output: one line with a JSON array of strings, below a few messages and perhaps above more.
    fn below_messages(head: &Head, lines: &[&[u8]], options: &Options) -> Option<Self> {
        const MAX_MESSAGES: usize = 5;
        let last = lines.iter().rposition(|line| !is_blank(line)).filter(|last| *last <= MAX_MESSAGES)?;
        let top = lines.iter().position(|line| line.starts_with(b"[\"")).filter(|top| *top > 0)?;
        let mut others = lines[..top].iter().chain(&lines[top + 1..=last]);
        if options.form.is_some() || !others.all(|line| is_message(line)) {
            return None;
        }
        let above = length_of_top(head, top);
        let head = head.without(above, &is_message);
        Some(Self { dialect: head.dialect_for(options), head, above, lines_above: top as u32 })
    }
}

/// Words without JSON, perhaps after a level such as `[info]`.
fn is_message(line: &[u8]) -> bool {
    let level = line.strip_prefix(b"[").map(|rest| rest.iter().take_while(|byte| byte.is_ascii_alphabetic()).count());
    let text = level.and_then(|length| line[length + 1..].strip_prefix(b"] ")).unwrap_or(line);
    text.contains(&b' ') && !text.iter().any(|byte| b"\"[{\t".contains(byte))
}

/// The number of bytes in the first lines.
fn length_of_top(head: &Head, lines: usize) -> usize {
    head.unfolded().split_inclusive(|byte| *byte == b'\n').take(lines).map(<[u8]>::len).sum()
}

fn without_return(line: &[u8]) -> &[u8] {
    line.strip_suffix(b"\r").unwrap_or(line)
}

fn is_blank(line: &[u8]) -> bool {
    line.trim_ascii().is_empty()
}

/// The number of comments and blank lines at the top. A line that ends in CR alone may have rows after it.
fn count_top(lines: &[&[u8]], is_comment: impl Fn(&[u8]) -> bool) -> usize {
    lines.iter().take_while(|line| is_blank(line) || is_comment(line) && !line.contains(&b'\r')).count()
}

/// The number of lines above a table, the length of the marker before its header, and the comments between its `rows`.
fn in_table(lines: &[&[u8]], rows: &[Row], mut comments: Comments, options: &Options) -> (usize, usize, Comments) {
    let has_header = FirstRow::of(rows) == FirstRow::Header;
    let block = count_top(lines, is_marked);
    let below = || lines.iter().skip(block).filter(|line| !is_blank(line));
    let is_marked_key = |line: &&[u8]| is_marked(line) && !is_remark(line) && comments.fits(line);
    // In `key,weight` input the weight is optional.
    comments.may_lack_space = has_header || comments.width > 2 && !below().any(is_marked_key);
    let fitting = below().filter(|line| comments.fits(line) && Comments { may_fit: true, ..comments }.contains(line));
    comments.may_fit = (1..rows.len()).contains(&fitting.count());
    if has_header {
        return (block, 0, comments);
    }
    let top = count_top(lines, |line| is_remark(line) || comments.contains(line));
    let last = lines.iter().take(top).rposition(|line| !is_blank(line)).filter(|_| options.header != Some(false));
    let Some((last, names)) = last.and_then(|last| Some((last, header(lines[last], rows, comments)?))) else {
        return (top, 0, comments);
    };
    if names.starts_with(b"of ") {
        // `# of orders` is a column's name.
        return (last, 0, Comments { may_fit: false, ..comments });
    }
    (last, lines[last].len() - names.len(), comments)
}

/// The text of a comment, if it names the columns of these rows.
fn header<'a>(line: &'a [u8], rows: &[Row], comments: Comments) -> Option<&'a [u8]> {
    let text = after_marker(line).filter(|_| comments.fits(line))?.trim_ascii_start();
    let names: Row =
        text.split(|byte| *byte == comments.separator).map(|name| Some(lossy(name.trim_ascii()))).collect();
    let texts = || names.iter().flatten();
    let are_names = names.len() == comments.width
        && !texts().any(String::is_empty)
        && (!texts().any(|name| name.contains(' ')) || texts().any(|name| is_column_name(name)));
    (are_names && FirstRow::above(&names, rows) == FirstRow::Header).then_some(text)
}
