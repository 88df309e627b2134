//! Line-by-line filtering in constant memory.

use std::io::{self, Read};

use memchr::memchr_iter;

use crate::output::terminal;

/// The initial size of the read buffer, which grows to hold the longest line.
const CHUNK: usize = 1 << 17;

/// Calls `map` with each line, whether it is known to be ASCII, and the output buffer.
///
/// The output for a chunk is written before the next read, so a caller may wait for an answer before it sends more.
pub fn map_lines(mut input: impl Read, mut map: impl FnMut(&[u8], bool, &mut Vec<u8>)) -> io::Result<()> {
    let mut buffer = vec![0; CHUNK];
    let (mut pending, mut out) = (0, Vec::new());
    loop {
        if pending == buffer.len() {
            buffer.resize(pending * 2, 0);
        }
        let read = match input.read(&mut buffer[pending..]) {
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            read => read?,
        };
        let lines = &buffer[..pending + read];
        let (mut start, is_ascii) = (0, lines.is_ascii());
        // The pending bytes were searched before and contain no line feed.
        for end in memchr_iter(b'\n', &lines[pending..]) {
            map(&lines[start..pending + end], is_ascii, &mut out);
            start = pending + end + 1;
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
