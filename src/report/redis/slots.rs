//! The cached job that hashes every input key to its Redis slots, under each hash tag strategy.
//!
//! The strategies are the variants of [`TagOption`]. For the input key `user:1`, `NoTag` adds no hash tag, `WholeKey` uses `{user:1}`,
//! `KeyPart` uses its first segment, `{user}`, and `Constant` uses one tag for all keys.

use alloc::{borrow::Cow, rc::Rc, string::String, vec, vec::Vec};
use core::ops::Range;

use super::{Owners, Placements, TagRow, load::Load, table::TOPIC_B_PATTERN, tags::Tags};
use crate::{
    bulk,
    cache::{Budget, Job, Resumable},
    hash::crc16,
    key,
    redis::{Slot, cluster::Cluster, hashed_range},
    report::{counter::Counter, kind::TagOption, label},
    scenario::{Redis, Table},
};

/// Number of rows that are hashed in one call.
const BATCH_ROWS: usize = 256;
/// The characters that end a key's first segment.
const SEPARATORS: &[u8] = b":-._/|";
/// The example of one hash tag for all keys.
const CONSTANT_TAG: &str = "app";

/// The slots of all keys under each strategy. They depend on the key patterns, but not on the cluster's topology.
#[derive(Default)]
pub(super) struct SlotsByStrategy {
    /// Whether there is only one pattern, as for literal keys. There are then no related keys, so only `no_tag` is computed.
    is_literal: bool,
    pub no_tag: SlotTable,
    pub whole_key: SlotTable,
    /// Only the load is kept, since the user cannot select this strategy.
    key_part: Load,
    /// The first segment of the first key that has several.
    example_segment: String,
    /// The hash tags that literal keys already have.
    pub literal_tags: Tags,
    /// The input keys by their length, as a little-endian `u32`. Each weighs 1.
    pub key_lengths: Counter,
}

/// A row's keys in topics A and B, as [`key::text`] encodes them: in UTF-8, with `?` for a lone surrogate.
struct InputRow<'a> {
    a: Cow<'a, [u8]>,
    b: Cow<'a, [u8]>,
    row: u32,
    weight: u64,
}

impl<'a> InputRow<'a> {
    /// `None` if the key is null in both topics.
    fn new(rows: &'a Table, row: usize) -> Option<Self> {
        // Topic B's keys are in a second column if they differ from topic A's.
        let key_b = if rows.has_key_per_topic() { rows.cell(row, 1) } else { None };
        // A key that one topic lacks is taken from the other.
        let a = key::text(rows.cell(row, 0).or(key_b)?);
        let b = key_b.map_or_else(|| a.clone(), key::text);
        Some(Self { a, b, row: row as u32, weight: rows.weight(row).thousandths() })
    }
}

impl SlotsByStrategy {
    /// Hashes all `rows`. The result is cached for these key patterns, and the job pauses when the budget runs out.
    pub fn of(redis: &Redis, rows: &Table, budget: &Budget) -> Resumable<Rc<Self>> {
        static SLOTS: Job<Vec<String>, SlotsByStrategy> = Job::with_cache_size(1);
        let start = || Ok(if redis.patterns().count() == 1 { Self::literal() } else { Self::default() });
        let patterns = redis.patterns().map(String::from).collect();
        SLOTS.scan((rows.cache(), patterns), budget, start, |slots, passes| {
            passes.slice(rows.len(), redis.patterns().count() + 1, |range| slots.add_rows(redis, rows, range))?;
            slots.literal_tags.finish();
            Ok(())
        })
    }

    fn add_rows(&mut self, redis: &Redis, rows: &Table, Range { start, end }: Range<usize>) {
        for first in (start..end).step_by(BATCH_ROWS) {
            let batch: Vec<_> = (first..end).take(BATCH_ROWS).filter_map(|row| InputRow::new(rows, row)).collect();
            if self.is_literal {
                for input in batch {
                    self.add_literal(rows, input.row as usize, &input.a);
                }
            } else {
                self.add_batch(redis, &batch);
            }
        }
    }

    /// Starts the slots of literal keys. Add each row, then finish `literal_tags`.
    pub fn literal() -> Self {
        Self { is_literal: true, ..Self::default() }
    }

    /// Adds a row under this name, and returns its slot.
    pub fn add_literal(&mut self, rows: &Table, row: usize, name: &[u8]) -> Slot {
        let (hashed, weight) = (hashed_range(name), rows.weight(row).thousandths());
        if hashed.start > 0 {
            self.literal_tags.add(&name[hashed.clone()], 1, weight);
        }
        let slot = slot_of_hashed(&name[hashed]);
        self.no_tag.load.add(&[slot], row as u32, weight);
        slot
    }

    /// Adds some rows to the load of every hash tag strategy.
    fn add_batch(&mut self, redis: &Redis, batch: &[InputRow]) {
        let mut slots = self.no_tag.add(redis, batch, false).to_vec();
        for (input, related_slots) in batch.iter().zip(slots.chunks_exact_mut(redis.patterns().count())) {
            // All related keys get the same tag, from topic A's key. If Redis would ignore it, they keep their untagged slots.
            if let Some(tag_slot) = slot_of_first_segment(&input.a) {
                related_slots.fill(tag_slot);
            }
            self.key_part.add(related_slots, input.row, input.weight);
            if self.example_segment.is_empty() && first_segment(&input.a).len() < input.a.len() {
                self.example_segment = label(first_segment(&input.a));
            }
            self.key_lengths.add(&(input.a.len() as u32).to_le_bytes(), 1);
        }
        self.whole_key.add(redis, batch, true);
    }

    pub fn table(&self, is_tagged: bool) -> &SlotTable {
        if is_tagged { &self.whole_key } else { &self.no_tag }
    }

    /// The effect of each hash tag strategy; empty for literal keys.
    pub fn strategies(&self, cluster: &Cluster, owners: &Owners, placements: Option<&Placements>) -> Vec<TagRow> {
        if self.is_literal {
            return Vec::new();
        }
        let first_key = placements.and_then(Placements::first_in_input).map_or_default(|key| label(key.key));
        // One tag for all keys makes them one key with all the traffic.
        let (mut constant, together) = (Load::default(), placements.map_or(0, |placements| placements.keys));
        if together > 0 {
            constant.add(&[slot_of_hashed(CONSTANT_TAG.as_bytes())], 0, self.no_tag.load.total);
        }
        vec![
            self.no_tag.load.tag_row(TagOption::NoTag, String::new(), cluster, owners),
            self.whole_key.load.tag_row(TagOption::WholeKey, first_key, cluster, owners),
            self.key_part.tag_row(TagOption::KeyPart, self.example_segment.clone(), cluster, owners),
            TagRow { together, ..constant.tag_row(TagOption::Constant, CONSTANT_TAG.into(), cluster, owners) },
        ]
    }
}

/// The slots of every Redis key with or without hash tags.
#[derive(Default)]
pub(super) struct SlotTable {
    pub load: Load,
    /// One slot per pattern for each input key; empty for literal keys, which have no related ones.
    slots: Vec<Slot>,
    /// Whether any Redis key has a hash tag, added or its own.
    pub has_hash_tag: bool,
    has_several_xors: bool,
}

impl SlotTable {
    /// Adds the Redis keys of some rows, and returns their slots.
    fn add(&mut self, redis: &Redis, batch: &[InputRow], is_tagged: bool) -> &[Slot] {
        // All Redis keys of the batch go into one buffer, so that they are hashed in bulk.
        let mut buffer = Vec::new();
        let mut key_ranges = Vec::new();
        for input in batch {
            for (index, pattern) in redis.patterns().enumerate() {
                let key = if index == TOPIC_B_PATTERN { &input.b } else { &input.a };
                let start = buffer.len();
                Redis::fill_into(&mut buffer, pattern, key, is_tagged);
                key_ranges.push(start..buffer.len());
            }
        }
        let first_new = self.slots.len();
        let found_hash_tag = bulk::slots_of(&buffer, key_ranges.into_iter(), |slot| self.slots.push(slot));
        self.has_hash_tag |= found_hash_tag;
        for (input, slots) in batch.iter().zip(self.slots[first_new..].chunks_exact(redis.patterns().count())) {
            self.load.add(slots, input.row, input.weight);
            self.has_several_xors |= xor(slots) != xor(&self.slots[..slots.len()]);
        }
        &self.slots[first_new..]
    }

    /// For each input key in a range, the slots of its Redis keys.
    pub fn slots_in(&self, range: Range<usize>) -> impl Iterator<Item = &[Slot]> {
        self.slots.chunks_exact(self.load.keys_per_row.max(1) as usize).skip(range.start).take(range.len())
    }

    /// The XOR of the two related keys' slots, if it is the same for every input key. Unless it is 0, they never share a slot.
    ///
    /// CRC16 is linear, so this is usual for input keys of one length.
    pub fn constant_xor(&self) -> Option<u16> {
        xor(self.slots_in(0..1).next()?).filter(|_| !self.has_several_xors)
    }
}

/// `None` unless there are two slots.
fn xor(slots: &[Slot]) -> Option<u16> {
    if let [a, b] = slots { Some(a.get() ^ b.get()) } else { None }
}

/// The key up to its first separator; the whole key if it has none, or starts with one.
fn first_segment(key: &[u8]) -> &[u8] {
    match key.iter().position(|byte| SEPARATORS.contains(byte)) {
        None | Some(0) => key,
        Some(end) => &key[..end],
    }
}

/// The slot of a hash tag that is the key's first segment; `None` if that tag is empty, since Redis then ignores it.
fn slot_of_first_segment(key: &[u8]) -> Option<Slot> {
    // A `}` ends the tag.
    first_segment(key).split(|byte| *byte == b'}').next().filter(|tag| !tag.is_empty()).map(slot_of_hashed)
}

/// The slot of a hash tag without its braces, or of a key that has none.
pub(super) fn slot_of_hashed(hashed: &[u8]) -> Slot {
    Slot::of_checksum(crc16::sliced(hashed))
}
