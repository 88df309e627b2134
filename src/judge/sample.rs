//! What a topic's sampled keys show without any partitioner.

use alloc::{borrow::Cow, collections::BTreeSet, vec::Vec};
use core::cmp::Ordering;

use super::encoding::{Classifier, Encoding, KeyEncoding, json_field};
use crate::order::{OrderBy, tree_of};

/// A key in this many partitions was not placed by its hash.
const MIN_SCATTERED: usize = 4;

/// A distinct key, and the lowest and highest partition that it is in.
pub struct SampledKey<'a> {
    pub bytes: &'a [u8],
    pub partitions: [u32; 2],
}

impl SampledKey<'_> {
    /// `None` if it is in several.
    pub fn partition(&self) -> Option<u32> {
        Some(self.partitions[0]).filter(|lowest| *lowest == self.partitions[1])
    }
}

/// Distinct keys in order. They share one buffer, since a survey keeps millions.
#[derive(Clone, Debug, PartialEq)]
pub struct Keys {
    bytes: Vec<u8>,
    /// The end of each key in `bytes`, and its partitions.
    ends: Vec<(u32, [u32; 2])>,
}

impl Keys {
    fn new(sorted: &[(Cow<[u8]>, u32)]) -> Self {
        let mut bytes = Vec::with_capacity(sorted.iter().map(|(key, _)| key.len()).sum());
        let mut ends = Vec::with_capacity(sorted.len());
        for pairs in sorted.chunk_by(|one, other| one.0 == other.0) {
            bytes.extend_from_slice(&pairs[0].0);
            ends.push((bytes.len() as u32, [pairs[0].1, pairs[pairs.len() - 1].1]));
        }
        Self { bytes, ends }
    }

    pub fn len(&self) -> usize {
        self.ends.len()
    }

    pub fn is_empty(&self) -> bool {
        self.ends.is_empty()
    }

    pub fn get(&self, index: usize) -> Option<SampledKey<'_>> {
        let &(end, partitions) = self.ends.get(index)?;
        let start = index.checked_sub(1).map_or(0, |previous| self.ends[previous].0);
        Some(SampledKey { bytes: &self.bytes[start as usize..end as usize], partitions })
    }

    pub fn iter(&self) -> impl Iterator<Item = SampledKey<'_>> {
        (0..self.len()).filter_map(|index| self.get(index))
    }
}

/// Keys that occur in two serializations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Mixed {
    pub keys: u32,
    /// `None` if more than the schema id differs.
    pub schemas: Option<[u32; 2]>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Sample {
    /// Without the null and the empty key.
    pub keys: Keys,
    pub encoding: Encoding,
    /// The number of keys in another encoding.
    pub exceptions: u32,
    pub mixed: Option<Mixed>,
    /// The number of keys that are in several partitions.
    pub split: u32,
    /// Whether most keys are in more partitions than a resize or a second partitioner explains.
    pub is_scattered: bool,
    /// The number of partitions with a key.
    pub partitions: u32,
}

/// The keys that are in two samples.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Shared {
    pub keys: u32,
    /// How many of them do not have all their records under one partition number.
    pub apart: u32,
}

impl Sample {
    /// From pairs of a non-empty key and its partition.
    pub fn new(mut pairs: Vec<(Cow<[u8]>, u32)>) -> Self {
        pairs.order_by(Ord::cmp);
        pairs.dedup();
        let mut partitions: Vec<_> = pairs.iter().map(|(_, partition)| *partition).collect();
        partitions.sort_unstable();
        partitions.dedup();
        let keys = Keys::new(&pairs);
        let scattered =
            pairs.chunk_by(|one, other| one.0 == other.0).filter(|pairs| pairs.len() >= MIN_SCATTERED).count();
        let bytes: Vec<_> = keys.iter().map(|key| key.bytes).collect();
        let classifier = Classifier::new(&bytes);
        let (encoding, exceptions) = classifier.majority(&bytes);
        Self {
            encoding,
            exceptions,
            mixed: mixed(&bytes, &classifier),
            split: keys.iter().filter(|key| key.partition().is_none()).count() as u32,
            is_scattered: 2 * scattered > keys.len(),
            partitions: partitions.len() as u32,
            keys,
        }
    }

    pub fn shared(&self, other: &Self) -> Shared {
        let mut shared = Shared::default();
        let (mut ours, mut theirs) = (0, 0);
        while let (Some(key), Some(other)) = (self.keys.get(ours), other.keys.get(theirs)) {
            match key.bytes.cmp(other.bytes) {
                Ordering::Less => ours += 1,
                Ordering::Greater => theirs += 1,
                Ordering::Equal => {
                    shared.keys += 1;
                    shared.apart += u32::from(key.partition().is_none() || key.partitions != other.partitions);
                    (ours, theirs) = (ours + 1, theirs + 1);
                }
            }
        }
        shared
    }

    /// Whether several text keys are in both samples only once their case is ignored. Beside `shared` keys that match exactly, that counts
    /// only if one sample has a single case: ids such as `aB` and `Ab` can be different.
    pub(super) fn differs_in_case(&self, other: &Self, shared: Shared) -> bool {
        const MIN_TWINS: usize = 3;
        let lacks =
            |sample: &Self, is_case: fn(&u8) -> bool| !sample.keys.iter().any(|key| key.bytes.iter().any(is_case));
        let has_one_case =
            |sample: &Self| lacks(sample, u8::is_ascii_uppercase) || lacks(sample, u8::is_ascii_lowercase);
        if !matches!(self.encoding, Encoding::Text | Encoding::Json) {
            return false;
        }
        let (plain, mixed) = if has_one_case(other) { (other, self) } else { (self, other) };
        if shared.keys > 0 && !has_one_case(plain) {
            return false;
        }
        let folded: BTreeSet<_> = tree_of(plain.keys.iter().map(|key| key.bytes.to_ascii_lowercase()));
        let twins = mixed.keys.iter().filter(|key| folded.contains(&key.bytes.to_ascii_lowercase())).count();
        twins >= shared.keys as usize + MIN_TWINS
    }

    /// Whether most text keys have white space at their start, at their end, and between the members of a JSON object.
    pub(super) fn white_space(&self) -> [bool; 3] {
        let tests: [fn(&[u8]) -> bool; 3] = [
            |key| key.first().is_some_and(u8::is_ascii_whitespace),
            |key| key.last().is_some_and(u8::is_ascii_whitespace),
            |key| key.starts_with(b"{") && key.windows(3).any(|part| part == b"\": "),
        ];
        let is_text = matches!(self.encoding, Encoding::Text | Encoding::Json);
        tests.map(|test| is_text && 2 * self.probes().filter(|key| test(key.bytes)).count() > self.probes().count())
    }

    /// The field that most JSON keys start with. The keys are sorted, so a majority includes the middle one.
    pub(super) fn json_field(&self) -> Option<&[u8]> {
        json_field(self.keys.get(self.keys.len() / 2)?.bytes).filter(|_| self.encoding == Encoding::Json)
    }

    /// A few hundred keys from the whole range, for tests that hash each.
    pub(super) fn probes(&self) -> impl Iterator<Item = SampledKey<'_>> {
        const MAX_PROBES: usize = 512;
        self.keys.iter().step_by(self.keys.len().div_ceil(MAX_PROBES).max(1))
    }
}

fn mixed(keys: &[&[u8]], classifier: &Classifier) -> Option<Mixed> {
    let encodings: Vec<_> = keys.iter().map(|key| classifier.of(key)).collect();
    if encodings.windows(2).all(|pair| pair[0] == pair[1]) {
        return None;
    }
    let mut values: Vec<_> =
        keys.iter().zip(encodings).map(|(key, encoding)| (encoding.value(key), encoding)).collect();
    values.order_by(Ord::cmp);
    let mut twins = values.chunk_by(|one, other| one.0 == other.0).filter(|forms| forms.len() > 1);
    let schemas = match twins.next()? {
        [(_, KeyEncoding::Schema(one)), (_, KeyEncoding::Schema(other)), ..] => Some([*one, *other]),
        _ => None,
    };
    Some(Mixed { keys: twins.count() as u32 + 1, schemas })
}
