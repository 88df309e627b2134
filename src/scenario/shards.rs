//! The shards of a Kinesis stream: split or merged, they have ranges of unequal width.

use alloc::{format, string::String, vec::Vec};

use super::MAX_PARTITIONS;
use crate::{
    hash::Digest,
    order::OrderBy,
    partitioner::{PartitionCount, Partitioner, Placement, Reduction, Rule},
};

/// The open shards of a Kinesis stream with unequal hash ranges, in range order. The default has none, and means equal ranges.
///
/// A partition number is an index in that order. The shards apply only with a Kinesis partitioner and a partition count equal to their
/// number. Any other count has equal ranges, as after `UpdateShardCount`.
///
/// Set them with a link field such as `a.shards`: the JSON of `aws kinesis list-shards`, or each shard's number and the end of its range,
/// in hex without trailing `f`s.
///
/// ```
/// use copartition::{partitioner::Placement, scenario::link};
///
/// // The first half of all hashes is shard 1, and each quarter behind it another. The MD5 of BBCA begins with c.
/// let (scenario, _) = link::read("v1:a.client=kinesis&a.shards=1:7,2:b,3:f", None);
/// let topic = &scenario.a;
/// assert_eq!(topic.partitions.get(), 3);
/// assert_eq!(topic.place(Some(b"BBCA")), Placement::At(2));
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shards(Vec<Shard>);

/// A shard, whose range begins behind that of the one before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Shard {
    /// What its id ends in: 3 of `shardId-000000000003`.
    number: u64,
    /// The last hash in it.
    end: u128,
}

/// What is wrong with a text, as the code of an issue, and where.
pub(super) type Wrong = (&'static str, String);

impl Shards {
    /// The partition of a record with this serialized key (`None` for a null key) among `count` shards, under the partitioner `row`. Uses
    /// the shards' ranges if they apply, and otherwise the partitioner's own rule.
    pub(crate) fn place(&self, row: &Partitioner, key: Option<&[u8]>, count: PartitionCount) -> Placement {
        match row.digest(key) {
            Ok(digest) => Placement::At(self.reduce(row, digest, count)),
            Err(placement) => placement,
        }
    }

    /// The partition, in `0..count`, for a key's hash under the partitioner `row`. Uses the shards' ranges if they apply, and otherwise the
    /// partitioner's own rule.
    #[doc(hidden)]
    pub fn reduce(&self, row: &Partitioner, digest: Digest, count: PartitionCount) -> u32 {
        match self.of(row, count) {
            [] => row.reduce(digest, count),
            shards => shards.partition_point(|shard| shard.end < digest.low_128()) as u32,
        }
    }

    /// The last hash of each, where they count.
    pub(super) fn ends(&self, row: &Partitioner, count: PartitionCount) -> impl Iterator<Item = u128> {
        self.of(row, count).iter().map(|shard| shard.end)
    }

    /// The shards, where they count.
    fn of(&self, row: &Partitioner, count: PartitionCount) -> &[Shard] {
        let is_ranges = matches!(row.rule, Rule::Hash(_, Reduction::Range));
        if is_ranges && self.0.len() == count.get() as usize { &self.0 } else { &[] }
    }

    /// The shards of a text, and how many there are: of what `aws kinesis list-shards` or `describe-stream` prints, or of the form of links.
    pub(super) fn read(text: &str) -> Result<(Self, PartitionCount), Wrong> {
        let given = if text.contains('{') { pasted(text) } else { written(text) };
        let given = given.filter(|given| given.len() <= MAX_PARTITIONS as usize);
        let count = given.as_ref().and_then(|given| PartitionCount::new(given.len() as u32));
        let (Some(given), Some(count)) = (given, count) else { return Err(("not-shards", text.trim().into())) };
        let mut next = Some(0);
        for (shard, begin) in &given {
            if next != Some(*begin) || shard.end < *begin {
                return Err(("shards-apart", id(shard.number)));
            }
            next = shard.end.checked_add(1);
        }
        let shards: Vec<Shard> = given.iter().map(|(shard, _)| *shard).collect();
        match next {
            None => Ok((if is_equal(&shards, count) { Self::default() } else { Self(shards) }, count)),
            Some(_) => Err(("shards-apart", shards.last().map_or_default(|shard| id(shard.number)))),
        }
    }

    /// The form of links, `0:3,1:7,2:b,3:f`: for each shard the number of its id, and the end of its range in hex digits
    /// without the `f`s behind; of the last range one is left.
    pub(crate) fn write(&self, count: PartitionCount) -> String {
        if self.0.len() != count.get() as usize {
            return String::new();
        }
        let shard = |Shard { number, end }: &Shard| {
            let end = format!("{end:032x}");
            let short = end.trim_end_matches('f');
            format!("{number}:{}", if short.is_empty() { "f" } else { short })
        };
        self.0.iter().map(shard).collect::<Vec<_>>().join(",")
    }
}

/// The id of the shard that a partition is, in what [`Shards::write`] gives.
#[cfg(feature = "say")]
pub(crate) fn id_of(partition: u32, written: &str) -> Option<String> {
    written.split(',').nth(partition as usize)?.split_once(':')?.0.parse().ok().map(id)
}

fn id(number: u64) -> String {
    format!("shardId-{number:012}")
}

/// Whether a stream has these ranges that was made with so many shards.
fn is_equal(shards: &[Shard], count: PartitionCount) -> bool {
    let place = |hash: u128| Reduction::Range.reduce(Digest::Bits128(hash.to_be_bytes()), count);
    let ends = |(at, shard): (u32, &Shard)| {
        place(shard.end) == at && shard.end.checked_add(1).is_none_or(|next| place(next) == at + 1)
    };
    (0..).zip(shards).all(ends)
}

/// Each shard with the first hash of its range.
type Given = Vec<(Shard, u128)>;

/// The form of links.
fn written(text: &str) -> Option<Given> {
    let mut begin = 0_u128;
    let shard = |part: &str| {
        let (number, end) = part.trim().split_once(':')?;
        let is_hex = end.len() <= 32 && end.bytes().all(|digit| digit.is_ascii_hexdigit());
        let end = u128::from_str_radix(&format!("{end:f<32}"), 16).ok().filter(|_| is_hex)?;
        let shard = Shard { number: number.parse().ok()?, end };
        Some((shard, core::mem::replace(&mut begin, end.wrapping_add(1))))
    };
    text.split(',').map(shard).collect()
}

/// The open shards of a JSON text in the order of their ranges, whatever stands around them and in whatever order their fields are.
///
/// Source: the AWS API's `Shard`, `HashKeyRange` and `SequenceNumberRange`; a closed shard has an `EndingSequenceNumber`.
fn pasted(text: &str) -> Option<Given> {
    let mut found = Given::new();
    let (mut depth, mut field, mut is_value) = (0_u32, "", false);
    // What is known of the shard that is read, and how deep its id stands.
    let (mut number, mut range, mut is_closed) = (None, [None; 2], false);
    for (place, piece) in text.split('"').enumerate() {
        // Every other piece stands between quotes.
        if place % 2 == 0 {
            is_value = piece.trim_end().ends_with(':');
            for sign in piece.bytes() {
                if sign == b'}' {
                    if let Some((number, _)) = number.take_if(|(_, at)| *at == depth) {
                        let [begin, end] = core::mem::take(&mut range);
                        if !core::mem::take(&mut is_closed) {
                            found.push((Shard { number, end: end? }, begin?));
                        }
                    }
                    depth = depth.saturating_sub(1);
                }
                depth += u32::from(sign == b'{');
            }
        } else if !is_value {
            field = piece;
        } else if field == "ShardId" {
            number = Some((piece.strip_prefix("shardId-")?.parse().ok()?, depth));
        } else if field == "StartingHashKey" {
            range[0] = Some(piece.parse().ok()?);
        } else if field == "EndingHashKey" {
            range[1] = Some(piece.parse().ok()?);
        }
        is_closed |= is_value && field == "EndingSequenceNumber";
    }
    found.order_by_key(|(_, begin)| *begin);
    Some(found)
}
