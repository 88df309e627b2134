//! The slots that client libraries find, where they are not the server's.

use alloc::borrow::Cow;

use crate::hash::crc16;
use crate::key::without_lone_surrogates;
use crate::redis::{SLOTS, Slot, slot};

/// How a client computes a key's hash slot.
///
/// ```
/// use copartition::redis::client::{Client, SlotRule};
///
/// assert_eq!(Client::from_id("redis-rs").map(|client| client.slots), Some(SlotRule::Server));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SlotRule {
    /// The client computes the same [`slot()`] as the server.
    Server,
    /// The same as the server, except that a lone surrogate in a JavaScript string is hashed as three WTF-8 bytes but sent as U+FFFD.
    JavaScript,
    /// Like [`SlotRule::JavaScript`], but after an empty hash tag the client looks for the next `}` instead of hashing the whole key. See
    /// [`cluster_key_slot`].
    ClusterKeySlot,
}

/// The slot that the npm package `cluster-key-slot` 1.1.2, used by ioredis, computes for a key.
///
/// It differs from the server's only if the first `{` starts an empty hash tag and another `}` follows. The package then hashes the bytes
/// between the two `}` instead of the whole key.
///
/// ```
/// use copartition::redis::client::cluster_key_slot;
///
/// assert_eq!(cluster_key_slot(b"{}{}").get(), 4092);
/// assert_eq!(copartition::redis::slot(b"{}{}").get(), 15_786);
/// ```
pub fn cluster_key_slot(key: &[u8]) -> Slot {
    let whole = slot(key);
    let Some(open) = key.iter().position(|byte| *byte == b'{') else {
        return whole;
    };
    let Some(after) = key.get(open..).and_then(|tail| tail.strip_prefix(b"{}")) else {
        return whole;
    };
    match after.iter().position(|byte| *byte == b'}').and_then(|close| after.get(..close)) {
        Some(hashed) => Slot::new(crc16(hashed) % SLOTS).unwrap_or(whole),
        None => whole,
    }
}

/// The bytes that a JavaScript client sends for a string key: each lone surrogate becomes U+FFFD, and all other bytes are unchanged.
///
/// ```
/// assert_eq!(&*copartition::redis::client::sent(b"a\xed\xb0\x80b"), b"a\xef\xbf\xbdb");
/// ```
pub fn sent(typed: &[u8]) -> Cow<'_, [u8]> {
    without_lone_surrogates(typed, "\u{fffd}".as_bytes())
}
