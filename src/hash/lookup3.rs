//! Bob Jenkins' lookup3 hash, which Azure Event Hubs uses to map partition keys to partitions.
//!
//! - Source: `Azure/azure-sdk-for-js`, `@azure/event-hubs` 6.0, `src/impl/partitionKeyToIdMapper.ts`.
//! - Parameters: both seeds 0, words read little-endian.
//! - Result: the XOR of the two 32-bit output words. Event Hubs uses the low 16 bits as a signed number.
//! - Empty input: 0, because the two words are equal.
//! - Check: `BBCA` → `0xb868ae0a`.
//! - Implemented here because no maintained crate returns both words.

use alloc::vec::Vec;

/// The lookup3 hash of `key`, as the XOR of its two output words. Empty input gives 0.
///
/// Source: `@azure/event-hubs` 6.0, `src/impl/partitionKeyToIdMapper.ts`.
///
/// ```
/// use copartition::hash::lookup3;
///
/// assert_eq!(lookup3(b"BBCA"), 0xb868_ae0a);
/// assert_eq!(lookup3(b""), 0);
/// ```
pub fn lookup3(key: &[u8]) -> u32 {
    of_units(key)
}

/// [`lookup3()`] over a string's code points instead of its bytes, as the Python client of Event Hubs computes it.
///
/// Code points above U+00FF overflow into the next byte. `text` is UTF-8; invalid sequences are skipped.
///
/// Source: `azure-eventhub` 5.15, `azure/eventhub/_buffered_producer/_partition_resolver.py`.
///
/// ```
/// use copartition::hash::{lookup3, lookup3::of_chars};
///
/// assert_eq!(of_chars(b"BBCA"), lookup3(b"BBCA"));
/// assert_eq!(of_chars("é".as_bytes()), lookup3(b"\xe9"));
/// ```
pub fn of_chars(text: &[u8]) -> u32 {
    let chars: Vec<char> = text.utf8_chunks().flat_map(|chunk| chunk.valid().chars()).collect();
    of_units(&chars)
}

/// [`lookup3()`] with the trailing one to three bytes read as signed, as the Java client of Event Hubs computes it.
///
/// Equals [`lookup3()`] for ASCII.
///
/// Source: `Azure/azure-sdk-for-java`, `azure-messaging-eventhubs`, `PartitionResolver.java`.
///
/// ```
/// use copartition::hash::{lookup3, lookup3::signed_tail};
///
/// assert_eq!(signed_tail(b"BBCA1"), lookup3(b"BBCA1"));
/// assert_ne!(signed_tail("café".as_bytes()), lookup3("café".as_bytes()));
/// ```
pub fn signed_tail(key: &[u8]) -> u32 {
    let (words, tail) = key.as_chunks::<4>();
    let tail = tail.iter().map(|byte| i32::from(byte.cast_signed()).cast_unsigned());
    let units: Vec<u32> = words.as_flattened().iter().map(|byte| u32::from(*byte)).chain(tail).collect();
    of_units(&units)
}

fn of_units<T: Copy + Into<u32>>(key: &[T]) -> u32 {
    let start = 0xdead_beef_u32.wrapping_add(key.len() as u32);
    let mut state = [start; 3];

    // The last block is the one that is finished otherwise, be it whole or not.
    let mut blocks = key.chunks(12);
    let Some(last) = blocks.next_back() else {
        return 0;
    };
    for block in blocks {
        add(&mut state, block);
        mix(&mut state);
    }
    add(&mut state, last);
    finish(&mut state);
    state[1] ^ state[2]
}

/// Adds up to twelve units to three words, four to each, the first one lowest.
fn add<T: Copy + Into<u32>>(words: &mut [u32; 3], units: &[T]) {
    for (word, units) in words.iter_mut().zip(units.chunks(4)) {
        for (place, &unit) in (0_u32..).zip(units) {
            *word = word.wrapping_add(unit.into() << (8 * place));
        }
    }
}

fn mix([a, b, c]: &mut [u32; 3]) {
    for (first, second) in [(4, 6), (16, 19)] {
        *a = a.wrapping_sub(*c) ^ c.rotate_left(first);
        *c = c.wrapping_add(*b);
        *b = b.wrapping_sub(*a) ^ a.rotate_left(second);
        *a = a.wrapping_add(*c);
        *c = c.wrapping_sub(*b) ^ b.rotate_left(if first == 4 { 8 } else { 4 });
        *b = b.wrapping_add(*a);
    }
}

fn finish([a, b, c]: &mut [u32; 3]) {
    fn step(word: &mut u32, other: u32, bits: u32) {
        *word = (*word ^ other).wrapping_sub(other.rotate_left(bits));
    }
    step(c, *b, 14);
    step(a, *c, 11);
    step(b, *a, 25);
    step(c, *b, 16);
    step(a, *c, 4);
    step(b, *a, 14);
    step(c, *b, 24);
}
