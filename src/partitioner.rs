//! Producer partitioners: the partition that a Kafka client selects for a record key.
//!
//! Use [`JAVA`] or look up another client with [`catalog::resolve`], then call [`Partitioner::place`] with the serialized key and a
//! [`PartitionCount`]. A partitioner is data: a hash function, a [`Reduction`] to the partition count, and the handling of null and empty
//! keys. A null key is `None`, and the empty key is `Some(b"")`.
//!
//! The [`catalog`] lists the common client ids, such as `java`, `confluent-kafka-python`, `kafkajs-2` and `sarama-hash`.
//!
//! Check: with [`JAVA`], `BBCA` goes to partition 0 of 6 and to partition 2 of 8.

use core::num::NonZeroU32;

use crate::hash::{Digest, HashFn, murmur2};

pub mod catalog;
#[cfg(feature = "report")]
mod divisor;
pub mod reduction;
#[doc(hidden)]
pub mod trace;

pub use catalog::{ALL, JAVA};
#[cfg(feature = "report")]
pub(crate) use divisor::Divisor;
pub use reduction::Reduction;
pub(crate) use reduction::key_groups;
pub use trace::Trace;

/// A producer's partitioner: how one client maps record keys to partitions. [`catalog`] lists the known ones.
///
/// ```
/// use copartition::partitioner::{JAVA, PartitionCount, Placement};
///
/// let six = PartitionCount::new(6).ok_or("1 or more")?;
/// assert_eq!(JAVA.place(Some(b"BBCA"), six), Placement::At(0));
/// # Ok::<(), &str>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Partitioner {
    /// The id of the partitioner's [`catalog`] entry, such as `java` or `librdkafka-consistent-random`. Ids are ASCII, and stable across
    /// releases.
    pub id: &'static str,
    /// How a key is mapped to a partition.
    pub rule: Rule,
    /// Which keys the client accepts, and which of their bytes it hashes.
    pub takes: Takes,
    /// How a record with a null key is partitioned.
    pub null_key: Handling,
    /// How a record with an empty (zero-length) key is partitioned.
    pub empty_key: Handling,
}

/// What Java's rule divides by the count of partitions.
#[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
#[inline(always)]
pub(crate) fn java(key: &[u8]) -> u32 {
    murmur2(key) & i32::MAX.cast_unsigned()
}

impl Partitioner {
    /// Whether the partition of each key is [`java`] by the count.
    pub(crate) const fn is_java(&self) -> bool {
        matches!(
            (self.rule, self.takes, self.empty_key),
            (Rule::Hash(HashFn::Murmur2, Reduction::Mask), Takes::Bytes, Handling::Hashed)
        )
    }

    /// Hashes a key as this client does. The hash does not depend on the partition count; pass it to [`reduce`](Self::reduce).
    ///
    /// `None` is the null key. If no hash determines the partition, the error is the record's [`Placement`].
    ///
    /// ```
    /// use copartition::partitioner::{JAVA, Placement};
    ///
    /// assert_eq!(JAVA.digest(Some(b"21")).map(|digest| digest.low() as i32), Ok(-973_932_308));
    /// assert_eq!(JAVA.digest(None), Err(Placement::Sticky));
    /// ```
    #[doc(alias = "hash")]
    pub fn digest(&self, key: Option<&[u8]>) -> Result<Digest, Placement> {
        let (hash, hashed) = self.hashed(key)?;
        Ok(match hashed {
            Hashed::Bytes(bytes) => hash.digest(bytes),
            Hashed::As(bits) => Digest::Bits32(bits),
        })
    }

    /// Maps a hash to a partition in `0..count`. Returns 0 if this partitioner does not hash keys.
    ///
    /// ```
    /// use copartition::{hash::Digest, partitioner::{JAVA, PartitionCount}};
    ///
    /// // All bits set: Java reads -1, and without its sign bit that is 2147483647.
    /// let ten = PartitionCount::new(10).ok_or("1 or more")?;
    /// assert_eq!(JAVA.reduce(Digest::Bits32(u32::MAX), ten), 7);
    /// assert_eq!(JAVA.reduce(Digest::Bits32(u32::MAX), PartitionCount::MAX), 0);
    /// # Ok::<(), &str>(())
    /// ```
    pub fn reduce(&self, digest: Digest, count: PartitionCount) -> u32 {
        match self.rule {
            Rule::Hash(_, reduction) => reduction.reduce(digest, count),
            Rule::IgnoresKey(_) | Rule::NotComputed => 0,
        }
    }

    /// The number `n` for which the partition is `n % count` at every partition count. Use it in loops over many keys and counts.
    ///
    /// Returns `None` if this partitioner does not hash keys, or uses [`Reduction::BigInteger`], [`Reduction::Range`],
    /// [`Reduction::KeyGroup`] or [`Reduction::Low16Floored`].
    ///
    /// ```
    /// use copartition::{hash::Digest, partitioner::{JAVA, PartitionCount}};
    ///
    /// let digest = Digest::Bits32(0xffff_fff0);
    /// assert_eq!(JAVA.dividend(digest), Some(0x7fff_fff0));
    /// assert_eq!(JAVA.dividend(digest).map(|number| number % 6), PartitionCount::new(6).map(|six| JAVA.reduce(digest, six)));
    /// ```
    pub fn dividend(&self, digest: Digest) -> Option<u32> {
        match self.rule {
            Rule::Hash(_, reduction) => reduction.dividend(digest),
            Rule::IgnoresKey(_) | Rule::NotComputed => None,
        }
    }

    /// The partition of a record with this serialized key, in a topic with `count` partitions. `None` is the null key.
    ///
    /// Returns [`Placement::At`] if the partition is fixed. The other variants say what the client does instead.
    ///
    /// ```
    /// use copartition::partitioner::{JAVA, PartitionCount, Placement};
    ///
    /// let eight = PartitionCount::new(8).ok_or("1 or more")?;
    /// assert_eq!(JAVA.place(Some(b"ANTM"), eight), Placement::At(7));
    /// # Ok::<(), &str>(())
    /// ```
    #[doc(alias = "partition", alias = "partitionForKey")]
    pub fn place(&self, key: Option<&[u8]>, count: PartitionCount) -> Placement {
        match self.digest(key) {
            Ok(digest) => Placement::At(self.reduce(digest, count)),
            Err(placement) => placement,
        }
    }

    /// Computes a key's partition and returns every intermediate value.
    ///
    /// `None` is the null key. If no hash determines the partition, the error is the record's [`Placement`].
    ///
    /// ```
    /// use copartition::partitioner::{JAVA, PartitionCount};
    ///
    /// let six = PartitionCount::new(6).ok_or("1 or more")?;
    /// let trace = JAVA.trace(Some(b"21"), six).map_err(|_| "a key is hashed")?;
    /// assert_eq!((trace.digest.low() as i32, trace.signed, trace.partition), (-973_932_308, Some(1_173_551_340), 0));
    /// # Ok::<(), &str>(())
    /// ```
    pub fn trace<'a>(&self, key: Option<&'a [u8]>, count: PartitionCount) -> Result<Trace<'a>, Placement> {
        let Rule::Hash(hash, reduction) = self.rule else {
            return Err(self.digest(key).err().unwrap_or(Placement::NotComputed));
        };
        let (hashed, digest) = match self.hashed(key)?.1 {
            Hashed::Bytes(bytes) => (Some(bytes), hash.digest(bytes)),
            Hashed::As(bits) => (None, Digest::Bits32(bits)),
        };
        Ok(reduction.trace(hashed, digest, count))
    }

    /// Whether two partitioners are compatible: at every partition count, they send each key that both hash to the same partition.
    ///
    /// The handling of null and empty keys is not compared. Returns `false` if either does not hash keys.
    ///
    /// ```
    /// use copartition::partitioner::{JAVA, catalog::find};
    ///
    /// let [python, sarama] = ["kafka-python", "sarama-hash"].map(find);
    /// assert!(python.is_some_and(|row| row.agrees(&JAVA)));
    /// assert!(sarama.is_some_and(|row| !row.agrees(&JAVA)));
    /// ```
    #[doc(alias = "compatible")]
    pub fn agrees(&self, other: &Self) -> bool {
        let cuts = |row: &Self| matches!(row.takes, Takes::TextCut | Takes::Unframed);
        match (self.rule, other.rule) {
            (Rule::Hash(hash, reduction), Rule::Hash(other_hash, other_reduction)) => {
                hash == other_hash && reduction.agrees(other_reduction) && cuts(self) == cuts(other)
            }
            _ => false,
        }
    }

    fn hashed<'a>(&self, key: Option<&'a [u8]>) -> Result<(HashFn, Hashed<'a>), Placement> {
        let hash = match self.rule {
            Rule::Hash(hash, _) => hash,
            Rule::IgnoresKey(placement) => return Err(placement),
            Rule::NotComputed => return Err(Placement::NotComputed),
        };
        let handling = match key {
            None => self.null_key,
            Some([]) => self.empty_key,
            Some(_) => Handling::Hashed,
        };
        match handling {
            Handling::Hashed => Ok((hash, Hashed::Bytes(self.takes.part(key.unwrap_or_default())?))),
            Handling::HashedAs(bits) => Ok((hash, Hashed::As(bits))),
            Handling::Placed(placement) => Err(placement),
        }
    }
}

/// What a hash is taken of.
enum Hashed<'a> {
    Bytes(&'a [u8]),
    /// Nothing: these bits stand for it.
    As(u32),
}

/// A partitioning strategy: how a partitioner maps a key to a partition.
///
/// ```
/// use copartition::{hash::HashFn, partitioner::{JAVA, Reduction, Rule}};
///
/// assert_eq!(JAVA.rule, Rule::Hash(HashFn::Murmur2, Reduction::Mask));
/// ```
#[doc(alias = "strategy")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// The key is hashed with this function, and the hash is mapped to a partition with this reduction.
    Hash(HashFn, Reduction),
    /// The key is ignored, and every record gets this [`Placement`], such as round-robin or always partition 0.
    IgnoresKey(Placement),
    /// The partition cannot be computed: the partitioner is custom code, or its hash differs between processes.
    NotComputed,
}

/// The keys that a partitioner accepts, and which of their bytes it hashes.
///
/// ```
/// use copartition::partitioner::{JAVA, Takes};
///
/// assert_eq!(JAVA.takes, Takes::Bytes);
/// ```
#[doc(alias = "key type")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Takes {
    /// Any bytes; the whole key is hashed.
    Bytes,
    /// Valid UTF-8 only; the whole key is hashed.
    Text,
    /// Valid UTF-8 only; as many bytes are hashed as the key has characters, so a non-ASCII key is truncated.
    TextCut,
    /// Any bytes; the five-byte Schema Registry header (magic byte 0 and schema id) is not hashed.
    ///
    /// A key that does not start with a zero byte, such as ordinary text, or is shorter than the header is hashed whole.
    Unframed,
}

impl Takes {
    fn part(self, key: &[u8]) -> Result<&[u8], Placement> {
        match self {
            Self::Bytes => return Ok(key),
            Self::Unframed => return Ok(if let [0, _, _, _, _, payload @ ..] = key { payload } else { key }),
            Self::Text | Self::TextCut => {}
        }
        if !key.utf8_chunks().all(|chunk| chunk.invalid().is_empty()) {
            return Err(Placement::NotText);
        }
        // Of a character's bytes all but the first begin with the bits 10.
        let chars = key.iter().filter(|byte| **byte & 0xc0 != 0x80).count();
        Ok(if self == Self::Text { key } else { key.get(..chars).unwrap_or(key) })
    }
}

/// How a partitioner handles a null key or an empty key.
///
/// ```
/// use copartition::partitioner::{Handling, JAVA, Placement};
///
/// assert_eq!(JAVA.null_key, Handling::Placed(Placement::Sticky));
/// assert_eq!(JAVA.empty_key, Handling::Hashed);
/// ```
#[doc(alias = "null key", alias = "empty key")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handling {
    /// The key is hashed. A null key is hashed as the empty key.
    Hashed,
    /// The key is not hashed: this fixed 32-bit value is used as its hash, so all such records go to one partition.
    HashedAs(u32),
    /// The key is not hashed, and the record gets this [`Placement`], such as sticky, random or rejected.
    Placed(Placement),
}

impl Handling {}

/// The outcome of partitioning one record: a fixed partition, a strategy that ignores the key, or a rejection.
///
/// ```
/// use copartition::partitioner::{JAVA, PartitionCount, Placement};
///
/// assert_eq!(JAVA.place(Some(b"any key"), PartitionCount::ONE), Placement::At(0));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// The record always goes to the partition with this number, from 0.
    At(u32),
    /// A random partition, chosen again for each record or batch.
    ///
    /// The catalog also uses this for librdkafka, which keeps its random choice for null keys for `sticky.partitioning.linger.ms`.
    Random,
    /// Sticky partitioning: a random partition, kept until a batch is full.
    Sticky,
    /// Round-robin: records go to each partition in turn, regardless of their key.
    RoundRobin,
    /// No partition: the client rejects the key.
    #[doc(alias = "rejected")]
    Refused,
    /// No partition: the client accepts only strings, and the key is not valid UTF-8.
    NotText,
    /// The partition cannot be computed from the key: for example, custom code or the application selects it.
    NotComputed,
}

impl Placement {
    /// Whether records are spread evenly over all partitions in the long run: true for random, sticky and round-robin placement.
    pub(crate) const fn is_spread(self) -> bool {
        matches!(self, Self::Random | Self::Sticky | Self::RoundRobin)
    }

    /// The placement's id in reports: `at`, `random`, `sticky`, `round-robin`, `refused`, `not-text` or `not-computed`, after the variants
    /// of [`Placement`]. It does not include the partition number. Ids are ASCII, and stable across releases.
    ///
    /// ```
    /// use copartition::partitioner::Placement;
    ///
    /// assert_eq!(Placement::At(3).id(), "at");
    /// assert_eq!(Placement::RoundRobin.id(), "round-robin");
    /// ```
    pub const fn id(self) -> &'static str {
        match self {
            Self::At(_) => "at",
            Self::Random => "random",
            Self::Sticky => "sticky",
            Self::RoundRobin => "round-robin",
            Self::Refused => "refused",
            Self::NotText => "not-text",
            Self::NotComputed => "not-computed",
        }
    }
}

/// A topic's partition count: 1 to `i32::MAX`, the maximum in Kafka's protocol.
///
/// ```
/// use copartition::partitioner::PartitionCount;
///
/// assert_eq!(PartitionCount::new(6).map(PartitionCount::get), Some(6));
/// assert_eq!(PartitionCount::new(0), None);
/// assert_eq!(PartitionCount::new(1 << 31), None);
/// ```
#[doc(alias = "num.partitions")]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PartitionCount(NonZeroU32);

impl PartitionCount {
    /// The minimum: one partition.
    pub const ONE: Self = Self(NonZeroU32::MIN);

    /// The maximum: 2,147,483,647 partitions.
    pub const MAX: Self = match Self::new(i32::MAX as u32) {
        Some(count) => count,
        None => Self::ONE,
    };

    /// Creates a partition count. Returns `None` if `partitions` is 0 or greater than `i32::MAX`.
    ///
    /// ```
    /// assert!(copartition::partitioner::PartitionCount::new(10_000).is_some());
    /// ```
    pub const fn new(partitions: u32) -> Option<Self> {
        match NonZeroU32::new(partitions) {
            Some(count) if partitions <= i32::MAX as u32 => Some(Self(count)),
            _ => None,
        }
    }

    /// The number of partitions, 1 to `i32::MAX`.
    ///
    /// ```
    /// assert_eq!(copartition::partitioner::PartitionCount::MAX.get(), 2_147_483_647);
    /// ```
    pub const fn get(self) -> u32 {
        self.0.get()
    }

    /// What a division by it leaves.
    #[cfg(feature = "report")]
    #[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
    #[inline(always)]
    pub(crate) fn rest(self, dividend: u32) -> u32 {
        dividend % self.0
    }
}
