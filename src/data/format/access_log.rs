//! The access log of a web server, in the common or the combined log format.
//!
//! Source: the Apache HTTP Server manual, "Log Files". The default format of nginx is the combined one.

// Manual: Web servers | Access logs of Apache and nginx, with the columns `client`, `user`, `time`, `method`, `path`, `status` and `bytes`

use crate::data::{
    model::{Dialect, Form},
    text::{
        cells::{Cells, Empty},
        is_integer, split_once,
    },
};

pub(crate) const COLUMNS: [&str; 7] = ["client", "user", "time", "method", "path", "status", "bytes"];

pub(crate) fn detect(_: &[u8], lines: &[&[u8]]) -> Option<Dialect> {
    let requests = lines.iter().filter(|line| fields(line).is_some()).count();
    (requests > 0 && 10 * requests >= 9 * lines.len()).then(|| Dialect { is_access_log: true, ..Form::Spaces.into() })
}

/// Writes no field if the line is no request. A `-` is null.
pub(super) fn split(line: &[u8], cells: &mut Cells) {
    for field in fields(line).into_iter().flatten() {
        cells.push(if field == b"-" { b"" } else { field }, Empty::Null);
    }
}

/// The [`COLUMNS`] of `client identity user [time] "method path protocol" status bytes`. A virtual host may precede them, and
/// anything may follow.
fn fields(line: &[u8]) -> Option<[&[u8]; 7]> {
    let is_space = |byte: &u8| *byte == b' ';
    let (start, rest) = split_once(line, b" [")?;
    let (time, rest) = split_once(rest, b"] \"")?;
    let end = rest.windows(3).position(|part| matches!(part, [b'"', b' ', b'1'..=b'5']))?;
    let mut who = start.rsplit(is_space);
    let (user, client) = (who.next()?, who.nth(1)?);
    let mut request = rest[..end].split(is_space);
    let (method, target) = (request.next()?, request.next().unwrap_or_default());
    // A query can hold credentials.
    let path = target.split(|byte| *byte == b'?').next()?;
    let mut response = rest[end + 2..].split(is_space);
    let (status, bytes) = (response.next()?, response.next()?);
    (who.count() < 2 && status.len() == 3 && is_integer(status))
        .then_some([client, user, time, method, path, status, bytes])
}
