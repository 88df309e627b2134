//! The relation between the slots of two keys that have different prefixes and the same suffix, such as `market:BBCA` and `notif:BBCA`.
//!
//! Redis's CRC-16 starts from 0 and is linear over XOR. The XOR of the two slots therefore depends only on the prefixes and the suffix
//! length, not on the suffix's content. Unless it is 0, the keys never share a slot.
//!
//! Check: `market:` and `notif:` with any four-byte suffix → 14730.

use super::{Slot, cluster::Cluster, hashed_range, slot};

/// The XOR of the slots of two keys that consist of these prefixes and the same suffix of `ending_bytes` bytes. 0 means the same slot.
///
/// Returns `None` if the result depends on the suffix, because only one prefix contains a hash tag. The result does not apply to suffixes
/// with braces, which can change the hash tag.
///
/// ```
/// use copartition::redis::{difference::slot_difference, slot};
///
/// assert_eq!(slot_difference(b"market:", b"notif:", 4), Some(14_730));
/// assert_eq!(slot(b"market:BBCA").get() ^ slot(b"notif:BBCA").get(), 14_730);
/// assert_eq!(slot_difference(b"{a}x", b"y{a}", 4), Some(0));
/// assert_eq!(slot_difference(b"{a}", b"a", 4), None);
/// ```
pub fn slot_difference(prefix_a: &[u8], prefix_b: &[u8], ending_bytes: u32) -> Option<u16> {
    let ends = [prefix_a, prefix_b].map(|prefix| {
        // After so many zero bytes the CRC is what it was before.
        let ending = (0..ending_bytes % PERIOD).map(|_| 0);
        let mut key = alloc::vec::Vec::from(prefix);
        key.extend(ending);
        (slot(&key).get(), hashed_range(prefix) == (0..prefix.len()))
    });
    (ends[0].1 == ends[1].1).then_some(ends[0].0 ^ ends[1].0)
}

/// The order of x in the polynomials modulo x^16 + x^12 + x^5 + 1; that of x^8 too, as 8 has no divisor in common with it.
const PERIOD: u32 = 32_767;

/// The number of slots `s`, out of 16384, for which `s` and `s ^ xor` are owned by the same master.
///
/// With `xor` from [`slot_difference`], this number divided by 16384 is the share of key pairs that are on the same master, assuming that
/// the keys are spread evenly over the slots. Only the low 14 bits of `xor` are used.
///
/// ```
/// use copartition::redis::{cluster::Cluster, difference::slots_kept};
///
/// assert_eq!(slots_kept(&Cluster::created(3), 14_730), 4096);
/// assert_eq!(slots_kept(&Cluster::created(4), 14_730), 0);
/// assert_eq!(slots_kept(&Cluster::created(4), 0), 16_384);
/// ```
#[doc(alias = "same master")]
pub fn slots_kept(cluster: &Cluster, xor: u16) -> u16 {
    let owners = cluster.owners();
    let xor = Slot::new(xor % super::SLOTS).map_or(0, Slot::get);
    let other = |slot: u16| owners.get(usize::from(slot ^ xor)).copied().flatten();
    (0..super::SLOTS).zip(&owners).filter(|(slot, owner)| owner.is_some() && **owner == other(*slot)).count() as u16
}
