//! Line-by-line filtering in constant memory.

use std::io::{self, Read};

use copartition::data::ROW_LIMIT;
use copartition::say::Words;
use memchr::{memchr, memchr_iter};

use crate::output::terminal;

/// The most bytes that are read at a time. It is below the limit of a line, so only the first line in the buffer can exceed that.
const CHUNK: usize = 1 << 17;
const MARK: &[u8] = "\u{feff}".as_bytes();

/// Calls `map` with each line, without its line end or the input's byte order mark, with whether it is known to be ASCII, and the output buffer.
///
/// The output for a chunk is written before the next read, so a caller may wait for an answer before it sends more.
/// A line longer than [`ROW_LIMIT`] is an error.
pub fn map_lines(
    mut input: impl Read,
    words: &Words,
    mut map: impl FnMut(&[u8], bool, &mut Vec<u8>),
) -> io::Result<()> {
    let mut map = |line: &[u8], is_ascii, out: &mut Vec<u8>| map(without_return(line), is_ascii, out);
    let mut is_first = true;
    let (mut buffer, mut out) = (Vec::new(), Vec::new());
    let (mut pending, mut line_number) = (0, 1_u64);
    loop {
        buffer.resize(buffer.len().max(pending + CHUNK), 0);
        let read = match input.read(&mut buffer[pending..pending + CHUNK]) {
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            read => read?,
        };
        let lines = &buffer[..pending + read];
        let (mut start, is_ascii) = (0, lines.is_ascii());
        if is_first {
            if matches!(lines, [0xff, 0xfe, ..] | [0xfe, 0xff, ..]) {
                return Err(io::Error::other(words.text("cli.utf16")));
            }
            if !lines.contains(&b'\n') && lines.trim_ascii_end().contains(&b'\r') {
                terminal::warning(&words.text("cli.windowsText"));
            }
            start = if lines.starts_with(MARK) { MARK.len() } else { 0 };
            // The mark may come in several reads.
            is_first = lines.len() < MARK.len() && MARK.starts_with(lines);
        }
        // The pending bytes were searched before and contain no line feed.
        let first_end = memchr(b'\n', &lines[pending..]).map_or(lines.len(), |end| pending + end);
        if without_return(&lines[start..first_end]).len() > ROW_LIMIT {
            return Err(io::Error::other(words.with("cli.lineTooLong", &[("line", &line_number.to_string())], 1)));
        }
        for end in memchr_iter(b'\n', &lines[pending..]) {
            map(&lines[start..pending + end], is_ascii, &mut out);
            start = pending + end + 1;
            line_number += 1;
        }
        if read == 0 && start < lines.len() {
            map(&lines[start..], is_ascii, &mut out);
        }
        terminal::write_data(&out)?;
        if read == 0 {
            return Ok(());
        }
        out.clear();
        let end = lines.len();
        buffer.copy_within(start..end, 0);
        pending = end - start;
    }
}

fn without_return(line: &[u8]) -> &[u8] {
    line.strip_suffix(b"\r").unwrap_or(line)
}
