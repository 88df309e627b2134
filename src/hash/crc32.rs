//! CRC-32, as used by librdkafka's default partitioner and compatible ones.
//!
//! - Source: `confluentinc/librdkafka` 2.16, `src/rdcrc32.c`; the algorithm is `CRC_32_ISO_HDLC` in the `crc` crate 3.4.
//! - Parameters: polynomial `0x04c11db7`, initial value and final XOR all ones, input and output reflected, as in zip and Ethernet.
//! - Result: 32 bits.
//! - Empty input: 0. Many clients do not hash the empty key; see [`crate::partitioner`].
//! - Check: `123456789` → `0xcbf43926`.

use crc::{CRC_32_ISO_HDLC, Crc, Table};

use super::java_string::each_code_unit;

static ISO_HDLC: Crc<u32, Table<1>> = Crc::<u32, Table<1>>::new(&CRC_32_ISO_HDLC);

/// The CRC-32 of `key`. Empty input gives 0.
///
/// Source: `confluentinc/librdkafka` 2.16, `src/rdcrc32.c`.
///
/// ```
/// use copartition::hash::crc32;
///
/// assert_eq!(crc32(b"123456789"), 0xcbf4_3926);
/// assert_eq!(crc32(b""), 0);
/// ```
pub fn crc32(key: &[u8]) -> u32 {
    // `crc32fast` is faster, but the page would have to download its 16 KiB of lookup tables.
    #[cfg(target_arch = "wasm32")]
    return ISO_HDLC.checksum(key);
    #[cfg(not(target_arch = "wasm32"))]
    crc32fast::hash(key)
}

/// The CRC-32 of the low byte of each UTF-16 code unit of a string, as no-kafka computes it. Equals [`crc32()`] for ASCII.
///
/// `text` is UTF-8; invalid sequences are read as U+FFFD.
///
/// Source: `oleksiyk/kafka` (the package no-kafka) 3.4.4, `lib/protocol/misc/crc32.js`, before it takes the absolute value.
///
/// ```
/// use copartition::hash::crc32;
///
/// assert_eq!(crc32::of_low_bytes(b"123456789"), 0xcbf4_3926);
/// assert_eq!(crc32::of_low_bytes("é".as_bytes()), crc32(b"\xe9"));
/// ```
pub fn of_low_bytes(text: &[u8]) -> u32 {
    let mut digest = ISO_HDLC.digest();
    each_code_unit(text, |unit| digest.update(&[unit as u8]));
    digest.finalize()
}
