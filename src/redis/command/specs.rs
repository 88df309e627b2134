//! Routing by key specifications, as Redis 8.8 does it, for the commands where that differs from [`positions`](super::positions).
//!
//! Source: the key specifications that `COMMAND` returns, checked against a cluster of Redis 8.8.0 in `tests/native/redis/real_cluster.rs`.

use alloc::vec::Vec;

use super::{Command, Keys, mark, positions::keyword};
use crate::redis::bytes::{integer, word};

/// The positions of the keys, or `None` where they are the same as on older servers.
pub(super) fn positions(command: &Command, words: &[Vec<u8>]) -> Option<Vec<u32>> {
    let len = words.len() as u32;
    // The position after the first occurrence of a keyword, whatever the words before it mean.
    let after = |name, from: u32| (from + 1..len).find(|at| keyword(word(words, *at as usize - 1), &[name]).is_some());
    Some(match command.keys {
        Keys::Streams => {
            let first = after("streams", if command.name == "xread" { 1 } else { 4 }).unwrap_or(len);
            (first..first + (len - first) / 2).collect()
        }
        Keys::Radius if len > 1 => {
            let options = command.arity.unsigned_abs().into();
            [Some(1), after("store", options), after("storedist", options)].into_iter().flatten().collect()
        }
        Keys::Channels(..) if command.name == "sunsubscribe" => Vec::new(),
        _ if command.letter == mark::MSETEX => {
            let pairs = integer(word(words, 1)).filter(|pairs| (1..=(i64::from(len) - 1) / 2).contains(pairs));
            (1..=pairs.unwrap_or(0) as u32).map(|pair| pair * 2).collect()
        }
        _ => return None,
    })
}
