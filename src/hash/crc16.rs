//! CRC-16/XMODEM, the checksum from which Redis Cluster computes hash slots.
//!
//! - Source: `redis/redis` 7.0, `src/crc16.c`, `crc16`. Computed with `CRC_16_XMODEM` of the `crc` crate 3.4.
//! - Parameters: polynomial `0x1021`, initial value 0, no reflection, no final XOR.
//! - Result: 16 bits, of which the low 14 are the slot; see [`crate::redis`].
//! - Empty input: 0, as for any number of zero bytes.
//! - Check: `123456789` → `0x31c3`.

use crc::{CRC_16_XMODEM, Crc, Table};

#[cfg(target_feature = "simd128")]
mod many;
#[cfg(target_feature = "simd128")]
pub(crate) use many::many;

/// So many keys get their checksums in one go.
pub(crate) const TOGETHER: usize = 128;

/// The checksums of up to [`TOGETHER`] parts of a text.
#[cfg(not(target_feature = "simd128"))]
pub(crate) fn many(text: &[u8], parts: &[core::ops::Range<usize>]) -> [u16; TOGETHER] {
    core::array::from_fn(|at| parts.get(at).map_or(0, |part| sliced(&text[part.clone()])))
}

/// One table: the crate's wider ones are faster only for more bytes than most keys have.
static XMODEM: Crc<u16, Table<1>> = Crc::<u16, Table<1>>::new(&CRC_16_XMODEM);

/// The CRC-16/XMODEM of `bytes`, as a Redis server computes it. Empty input gives 0.
///
/// Source: `redis/redis` 7.0, `src/crc16.c`, `crc16`.
///
/// ```
/// use copartition::hash::crc16;
///
/// assert_eq!(crc16(b"123456789"), 0x31c3);
/// assert_eq!(crc16(b""), 0);
/// ```
pub fn crc16(bytes: &[u8]) -> u16 {
    XMODEM.checksum(bytes)
}

/// A bit-by-bit implementation of [`crc16()`]. It is slower, and serves as the reference in tests.
///
/// Source: the module's parameters, implemented as a shift register.
///
/// ```
/// use copartition::hash::crc16;
///
/// assert_eq!(crc16::bitwise(b"123456789"), 0x31c3);
/// assert_eq!(crc16::bitwise(b""), 0);
/// ```
pub fn bitwise(bytes: &[u8]) -> u16 {
    bytes.iter().fold(0, |crc, byte| {
        (0..8).fold(crc ^ (u16::from(*byte) << 8), |crc, _| {
            let shifted = crc << 1;
            if crc & 0x8000 == 0 { shifted } else { shifted ^ 0x1021 }
        })
    })
}

/// A slicing-by-8 implementation of [`crc16()`], for large numbers of keys. It uses 4 KiB of lookup tables.
///
/// Source: the module's parameters; a byte's contribution to the checksum depends only on its distance from the end.
///
/// ```
/// use copartition::hash::crc16;
///
/// assert_eq!(crc16::sliced(b"123456789"), 0x31c3);
/// assert_eq!(crc16::sliced(b""), 0);
/// ```
pub fn sliced(bytes: &[u8]) -> u16 {
    // Zeros in front change nothing, so what fills no block counts as the end of one.
    let (first, blocks) = bytes.as_rchunks::<8>();
    let parts = first.iter().rev().zip(&BY_DISTANCE);
    let start = parts.fold(0, |crc, (byte, table)| crc ^ table[usize::from(*byte)]);

    let [t0, t1, t2, t3, t4, t5, t6, t7] = &BY_DISTANCE;
    blocks.iter().fold(start, |crc, [a, b, c, d, e, f, g, h]| {
        let [high, low] = crc.to_be_bytes();
        let at = |table: &[u16; 256], byte: u8| table[usize::from(byte)];
        at(t7, a ^ high) ^ at(t6, b ^ low) ^ at(t5, *c) ^ at(t4, *d) ^ at(t3, *e) ^ at(t2, *f) ^ at(t1, *g) ^ at(t0, *h)
    })
}

/// The checksum of each byte with zero to seven zero bytes behind it.
static BY_DISTANCE: [[u16; 256]; 8] = {
    let mut tables = [[0; 256]; 8];
    let mut at = 0;
    while at < 8 * 256 {
        let (distance, byte) = (at / 256, at % 256);
        let mut crc = if distance == 0 { (byte as u16) << 8 } else { tables[distance - 1][byte] };
        let mut bit = 0;
        while bit < 8 {
            crc = (crc << 1) ^ (0x1021 * (crc >> 15));
            bit += 1;
        }
        tables[distance][byte] = crc;
        at += 1;
    }
    tables
};
