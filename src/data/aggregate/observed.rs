//! Collects the partition, offsets and times of each key's records.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};
use core::convert::Infallible;

use crate::{
    data::{
        carry::{Carry, Wire},
        counter::{Counter, Entries, Tally},
        model::composite,
        table::{NULL, TABLE_LIMIT, Table, remove},
        text::{
            cells::{Cell, Fields},
            lossy,
            time::{moment, whole},
            unlabelled,
        },
    },
    scenario::{MAX_PARTITIONS, Seen, Weight},
};

/// A place in a row, and the label in front of its values.
type Field = (usize, String);

/// The records of one key in one partition.
#[derive(Clone, Copy, Default)]
struct Records {
    weight: Weight,
    /// The first and last offset, and the first and last time.
    spans: [Option<[u64; 2]>; 2],
}

impl Tally for Records {
    fn merge(&mut self, other: Self) {
        self.weight.merge(other.weight);
        for (span, other) in self.spans.iter_mut().zip(other.spans) {
            let both = span.zip(other).map(|(one, other)| [one[0].min(other[0]), one[1].max(other[1])]);
            *span = both.or(*span).or(other);
        }
    }
}

impl Carry for Records {
    fn carry(&mut self, wire: &mut impl Wire) {
        self.weight.carry(wire);
        self.spans.carry(wire);
    }
}

/// The records of a block that have a partition, in the order of the input.
#[derive(Clone)]
pub(super) struct Observations {
    /// The parts of the key.
    key: Vec<Field>,
    /// The partition, offset and time.
    columns: [Option<Field>; 3],
    /// By partition (4 bytes), whether the key is null (1 byte), and key.
    pairs: Entries<Records>,
    /// The first partition that is no number.
    unread: Option<String>,
}

impl Carry for Observations {
    fn carry(&mut self, wire: &mut impl Wire) {
        self.pairs.carry(wire);
        self.unread.carry(wire);
    }
}

impl Observations {
    pub(super) fn new(key: Vec<Field>, columns: [Option<Field>; 3]) -> Self {
        Self { key, columns, pairs: Entries::default(), unread: None }
    }

    pub(super) fn clear(&mut self) {
        self.pairs.truncate(0);
        self.unread = None;
    }

    /// Adds a record, if it has a partition.
    pub(super) fn add(&mut self, fields: Fields, weight: Weight, is_null: impl Fn(&[u8], usize) -> bool) {
        let value = |(place, label): &Field| match fields.get(*place) {
            Cell::Text(text) => Some(unlabelled(text, label)).filter(|text| !is_null(text, *place)),
            Cell::Null | Cell::Missing => None,
        };
        let [partition, offset, time] = self.columns.each_ref().map(|field| field.as_ref().and_then(value));
        // pandas prints a column of integers as `7.0` if it has a missing value.
        let number = |text: &[u8]| whole(text.strip_suffix(b".0").unwrap_or(text));
        let Some(partition) = partition.and_then(number) else {
            self.unread =
                self.unread.take().or_else(|| partition.filter(|text| !text.trim_ascii().is_empty()).map(lossy));
            return;
        };
        let spans = [offset.and_then(number), time.and_then(moment)].map(|value| value.map(|value| [value; 2]));
        let bytes = &mut self.pairs.bytes;
        bytes.extend((partition as u32).to_le_bytes());
        let null_flag = bytes.len();
        bytes.push(0);
        let Ok(has_key) = composite::append(self.key.iter().map(|part| Ok::<_, Infallible>(value(part))), bytes);
        bytes[null_flag] = (!has_key).into();
        self.pairs.push(&[], Records { weight, spans });
    }
}

/// All records so far, by key and partition.
#[derive(Default)]
pub(super) struct Partitions {
    pairs: Counter<Records>,
    /// The first partition that is no number.
    unread: Option<String>,
}

impl Partitions {
    pub(super) fn seed(&mut self, seed: u64) {
        self.pairs.seed(seed);
    }

    pub(super) fn add(&mut self, block: &Observations) {
        self.unread = self.unread.take().or_else(|| block.unread.clone());
        let size = |pairs: &Entries<Records>| pairs.bytes.len() + pairs.values.len() * size_of::<Records>();
        let rows = 0..block.pairs.values.len();
        if size(self.pairs.entries()) + size(&block.pairs) < TABLE_LIMIT {
            return self.pairs.add_all(&block.pairs, rows);
        }
        for (pair, records) in block.pairs.iter() {
            // A sample of this size needs no further pairs.
            if size(self.pairs.entries()) < TABLE_LIMIT || self.pairs.find(pair).is_some() {
                self.pairs.add(pair, records);
            }
        }
    }

    /// Must follow the last record.
    pub(super) fn flush(&mut self) {
        self.pairs.finish();
    }

    fn iter(&self) -> impl Iterator<Item = (Option<&[u8]>, u64, Records)> {
        self.pairs.entries().iter().filter_map(|(pair, records)| {
            let (partition, [is_null, key @ ..]) = pair.split_first_chunk()? else { return None };
            Some(((*is_null == 0).then_some(key), u32::from_le_bytes(*partition).into(), records))
        })
    }

    /// The first partition that is no number, or else is above the limit.
    pub(super) fn first_unread(&mut self) -> Option<String> {
        let too_high = self.iter().map(|(_, partition, _)| partition).find(|one| *one >= MAX_PARTITIONS.into());
        self.unread.take().or(too_high.map(|partition| partition.to_string()))
    }

    /// Whether this key has no partition, or one above all others that is their sum or their number.
    pub(super) fn is_total(&self, label: &[u8]) -> bool {
        let (mut own, mut highest, mut sum, mut count) = (None, 0, 0_u64, 0);
        for (key, partition, Records { weight, .. }) in self.iter() {
            let records = weight.thousandths() / 1_000;
            if key == Some(label) {
                own = Some(partition);
            } else {
                highest = highest.max(partition);
                sum = sum.saturating_add(partition.saturating_mul(records));
                count += records;
            }
        }
        own.is_none_or(|own| own > highest && [sum, count].contains(&own))
    }

    /// Removes the record of the total with this label, if it has a partition.
    pub(super) fn skip_total(&mut self, label: &[u8]) {
        let row = self.iter().position(|(key, ..)| key == Some(label));
        if let Some(row) = row {
            remove(&mut self.pairs, row);
        }
    }

    /// The table that [`Seen`] reads; `None` if no record has a partition.
    pub(super) fn finish(self) -> Option<Table> {
        let last_span = (0..2).rfind(|span| self.iter().any(|(.., records)| records.spans[*span].is_some()));
        let width = last_span.map_or(2, |span| 4 + 2 * span);
        let mut table = Table::new(Seen::columns(width).iter().map(|name| (*name).into()).collect());
        let (mut bytes, mut ends) = (Vec::new(), Vec::new());
        for (key, partition, Records { weight, spans }) in self.iter() {
            bytes.clear();
            ends.clear();
            let mut cell = |text: Option<&[u8]>| {
                bytes.extend_from_slice(text.unwrap_or_default());
                ends.push(bytes.len() as u32 | if text.is_some() { 0 } else { NULL });
            };
            cell(key);
            let numbers = spans.iter().flat_map(|span| [span.map(|span| span[0]), span.map(|span| span[1])]);
            for number in [Some(partition)].into_iter().chain(numbers).take(width - 1) {
                cell(number.map(|number| number.to_string()).as_deref().map(str::as_bytes));
            }
            // A full table has enough of them.
            let _ = table.add(&mut bytes, &ends, weight);
        }
        table.counter().finish();
        (!table.is_empty()).then_some(table)
    }
}
