//! Redis Cluster hash slots: a key's hash tag, its slot, and the master that owns the slot in a new cluster.
//!
//! A key's [`slot()`] is the low 14 bits of the [CRC-16](crate::hash::crc16()) of its hash tag, or of the whole key if it has none. The
//! empty key is in slot 0.
//!
//! Source: `redis/redis` 7.0, `src/cluster.c`, `keyHashSlot`, and `src/redis-cli.c`, `clusterManagerCommandCreate`. Redis 6.2 and Valkey
//! 9.1 give the same slots.
//!
//! Check: `market:BBCA` → slot 9301, `notif:BBCA` → 7647, `market:{BBCA}` and `notif:{BBCA}` → 12355.
//!
//! The submodules model a cluster and its replies to commands:
//!
//! ```text
//!  pasted text ──topology──▶ cluster
//!                               │
//!  typed text ──typed──▶ words ─┴─answer──▶ predicted reply of a node
//!                          │ └─command: key positions
//!                          └─client──▶ cross-slot handling in a client library
//! ```

#[doc(hidden)]
pub mod answer;
pub(crate) mod bytes;
#[doc(hidden)]
pub mod client;
#[doc(hidden)]
pub mod cluster;
#[doc(hidden)]
pub mod command;
#[doc(hidden)]
pub mod difference;
#[cfg(feature = "report")]
pub(crate) mod lookup;
#[doc(hidden)]
pub mod pasted;
#[cfg(feature = "report")]
#[doc(hidden)]
pub mod recording;
#[cfg(feature = "report")]
pub(crate) mod redact;
#[cfg(feature = "report")]
pub(crate) mod script;
pub mod server;
#[cfg(feature = "report")]
pub(crate) mod split;
#[doc(hidden)]
pub mod tag;
#[doc(hidden)]
pub mod topology;
#[doc(hidden)]
pub mod typed;

use alloc::vec::Vec;
use core::ops::{Range, RangeInclusive};

use crate::hash::crc16;

/// The number of hash slots in every Redis Cluster, regardless of its size.
///
/// ```
/// assert!(copartition::redis::slot(b"BBCA").get() < copartition::redis::SLOTS);
/// ```
pub const SLOTS: u16 = 16_384;

/// The minimum number of masters that `redis-cli --cluster create` accepts.
///
/// ```
/// assert_eq!(copartition::redis::FEWEST_CREATED, 3);
/// ```
#[doc(alias = "minimum masters")]
#[doc(hidden)]
pub const FEWEST_CREATED: u16 = 3;

/// A Redis Cluster hash slot: 0 to 16383.
///
/// ```
/// use copartition::redis::Slot;
///
/// assert_eq!(Slot::new(16_383).map(Slot::get), Some(16_383));
/// assert_eq!(Slot::new(16_384), None);
/// ```
#[doc(alias = "hash slot")]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slot(u16);

impl Slot {
    /// The slot of bytes with this CRC-16.
    pub(crate) const fn of_checksum(sum: u16) -> Self {
        Self(sum % SLOTS)
    }

    /// The slot with this number, or `None` if the number is 16384 or higher.
    ///
    /// ```
    /// assert!(copartition::redis::Slot::new(0).is_some());
    /// ```
    pub const fn new(number: u16) -> Option<Self> {
        if number < SLOTS { Some(Self(number)) } else { None }
    }

    /// The slot's number, 0 to 16383.
    ///
    /// ```
    /// assert_eq!(copartition::redis::slot(b"123456789").get(), 0x31c3);
    /// ```
    pub const fn get(self) -> u16 {
        self.0
    }
}

/// The hash slot of a key, as `CLUSTER KEYSLOT` returns it. The empty key is in slot 0.
///
/// Source: `redis/redis` 7.0, `src/cluster.c`, `keyHashSlot`.
///
/// ```
/// use copartition::redis::slot;
///
/// assert_eq!(slot(b"market:BBCA").get(), 9301);
/// assert_eq!(slot(b"market:{BBCA}"), slot(b"notif:{BBCA}"));
/// assert_eq!(slot(b"").get(), 0);
/// ```
#[doc(alias = "keyslot", alias = "keyHashSlot")]
pub fn slot(key: &[u8]) -> Slot {
    Slot::of_checksum(crc16::sliced(hashed_part(key)))
}

/// The bytes that determine a key's slot: its hash tag, or the whole key if it has none. Empty only for the empty key.
///
/// See [`hashed_range`] for the hash tag rule.
///
/// ```
/// use copartition::redis::hashed_part;
///
/// assert_eq!(hashed_part(b"market:{BBCA}:last"), b"BBCA");
/// assert_eq!(hashed_part(b"market:BBCA"), b"market:BBCA");
/// ```
#[doc(alias = "hash tag")]
pub fn hashed_part(key: &[u8]) -> &[u8] {
    key.get(hashed_range(key)).unwrap_or(key)
}

/// The byte range of a key that determines its slot: its hash tag, or the whole key. The range is always within the key.
///
/// The hash tag is the text between the first `{` and the first `}` after it. If there is no such pair, or it is empty, the whole key is
/// hashed, regardless of any later braces.
///
/// Source: `redis/redis` 7.0, `src/cluster.c`, `keyHashSlot`.
///
/// ```
/// use copartition::redis::hashed_range;
///
/// assert_eq!(hashed_range(b"market:{BBCA}"), 8..12);
/// assert_eq!(hashed_range(b"{{a}}"), 1..3); // the bytes `{a`
/// assert_eq!(hashed_range(b"{}{a}"), 0..5); // empty tag: the whole key
/// assert_eq!(hashed_range(b"a{b"), 0..3); // never closed: the whole key
/// assert_eq!(hashed_range(b""), 0..0);
/// ```
pub fn hashed_range(key: &[u8]) -> Range<usize> {
    let whole = 0..key.len();
    // `contains` tests a word at a time, and most keys have no brace.
    let Some(open) = key.contains(&b'{').then(|| key.iter().position(|byte| *byte == b'{')).flatten() else {
        return whole;
    };
    let start = open + 1;
    match key.iter().skip(start).position(|byte| *byte == b'}') {
        None | Some(0) => whole,
        Some(bytes) => start..start + bytes,
    }
}

/// The slot range that `redis-cli --cluster create` assigns to each of `masters` masters, in order.
///
/// The ranges are contiguous and cover all 16384 slots. The list is empty for 0 masters. redis-cli rejects 1 and 2 masters; for those, this
/// is the result of its formula.
///
/// The formula sums in single precision, so with 78 or more masters a boundary can be one slot away from the exact share. With 7542 or
/// more, the slots may run out before the last master, and redis-cli has no valid result. The remaining masters get the empty range
/// `16384..=16383`, as do all masters after the 16384th.
///
/// Source: `redis/redis` 7.0, `src/redis-cli.c`, `clusterManagerCommandCreate`.
///
/// ```
/// use copartition::redis::created_ranges;
///
/// assert_eq!(created_ranges(3), [0..=5460, 5461..=10922, 10923..=16383]);
/// assert_eq!(created_ranges(1), [0..=16383]);
/// assert_eq!(created_ranges(0), []);
/// ```
#[doc(hidden)]
pub fn created_ranges(masters: u16) -> Vec<RangeInclusive<u16>> {
    let per_master = f32::from(SLOTS) / f32::from(masters);
    let mut cursor = 0.0_f32;
    let mut first = 0;
    (1..=masters)
        .map(|nth| {
            // `roundf` rounds halves away from zero, as C's `lround` does.
            let rounded = libm::roundf(cursor + per_master - 1.0) as u16;
            let last = if nth == masters { SLOTS - 1 } else { rounded.max(first).min(SLOTS - 1) };
            let range = first..=last;
            cursor += per_master;
            first = last + 1;
            range
        })
        .collect()
}

/// The index of the master whose range contains `slot`, given one range per master; `None` if no range contains it.
///
/// If ranges overlap, the first one wins.
///
/// ```
/// use copartition::redis::{created_ranges, owner, slot};
///
/// assert_eq!(owner(&created_ranges(3), slot(b"market:BBCA")), Some(1));
/// assert_eq!(owner(&[], slot(b"market:BBCA")), None);
/// ```
#[doc(hidden)]
pub fn owner(ranges: &[RangeInclusive<u16>], slot: Slot) -> Option<u16> {
    (0..=u16::MAX).zip(ranges).find(|(_, range)| range.contains(&slot.0)).map(|(master, _)| master)
}
