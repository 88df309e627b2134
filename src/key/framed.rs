//! The Schema Registry wire format for keys: the magic byte 0, a four-byte big-endian schema id, then Avro, JSON or Protobuf data.
//!
//! The schema id is part of the hashed bytes, so the same key with another schema id can go to another partition. Select these encodings
//! with [`Format`](super::Format).
//!
//! Source: recorded from `confluentinc/confluent-kafka-python` 2.16.1 with a test registry; `tests/vectors/clients/registry-keys.json`.
#![doc(alias = "schema registry", alias = "wire format")]

use alloc::vec::Vec;

use super::{KeyError, encoded, number, text};

/// The byte that separates the fields of a [`Format::AvroRecord`](super::Format::AvroRecord) key in text form. It also separates the
/// columns of a composite key.
#[doc(alias = "separator")]
pub const BETWEEN: u8 = b'|';

/// What stands behind the schema id.
#[derive(Clone, Copy)]
pub(super) enum Payload {
    /// A text as it is: what Avro's serializer writes for bytes.
    Bare,
    AvroString,
    /// Of the union of null and string.
    AvroNullable,
    AvroLong,
    /// Of strings only.
    AvroRecord,
    Json,
    /// A message, the first of its file, with the text in field 1.
    Protobuf,
}

/// The whole key.
pub(super) fn key(schema: u32, payload: Payload, typed: &[u8]) -> Result<Vec<u8>, KeyError> {
    let mut out = Vec::with_capacity(typed.len() + 8);
    out.push(0);
    out.extend_from_slice(&schema.to_be_bytes());
    match payload {
        Payload::Bare => out.extend_from_slice(&text(typed)),
        Payload::AvroString => avro_string(&mut out, typed),
        Payload::AvroNullable => {
            avro_long(&mut out, 1);
            avro_string(&mut out, typed);
        }
        Payload::AvroLong => avro_long(&mut out, number::long(typed)?),
        Payload::AvroRecord => typed.split(|byte| *byte == BETWEEN).for_each(|field| avro_string(&mut out, field)),
        Payload::Json => out.extend(encoded::json(typed)),
        Payload::Protobuf => {
            // The place of the message in its file: 0 stands for a list with a 0 in it.
            out.push(0);
            let value = text(typed);
            // A field that has its default is left out.
            if !value.is_empty() {
                out.push(1 << 3 | 2);
                varint(&mut out, value.len() as u64);
                out.extend_from_slice(&value);
            }
        }
    }
    Ok(out)
}

fn avro_string(out: &mut Vec<u8>, typed: &[u8]) {
    let value = text(typed);
    avro_long(out, value.len() as i64);
    out.extend_from_slice(&value);
}

/// Zigzag: the sign is the lowest bit.
fn avro_long(out: &mut Vec<u8>, number: i64) {
    varint(out, (number << 1 ^ number >> 63).cast_unsigned());
}

/// Seven bits a byte, the lowest first; all but the last have their highest bit set.
fn varint(out: &mut Vec<u8>, mut number: u64) {
    while number > 0x7f {
        out.push(number as u8 | 0x80);
        number >>= 7;
    }
    out.push(number as u8);
}
