//! The intermediate values in the computation of one key's partition.

use crate::hash::Digest;

/// The intermediate values between a key's bytes and its partition, as returned by [`Partitioner::trace`](super::Partitioner::trace).
///
/// The steps are hashing, sign handling and division. For a 32-bit hash, the hex, unsigned and signed forms are `digest.hex()`,
/// `digest.low()` and `digest.low() as i32`.
///
/// ```
/// use copartition::partitioner::{PartitionCount, catalog::find};
///
/// let sarama = find("sarama-hash").ok_or("a row")?;
/// let six = PartitionCount::new(6).ok_or("1 or more")?;
/// let trace = sarama.trace(Some(b"BBCA"), six).map_err(|_| "a key is hashed")?;
/// assert_eq!(trace.hashed, Some(&b"BBCA"[..]));
/// assert_eq!(trace.signed.map(|signed| signed % 6), Some(trace.remainder));
/// assert_eq!(trace.remainder.unsigned_abs(), u64::from(trace.partition));
/// # Ok::<(), &str>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trace<'a> {
    /// The bytes that are hashed; `None` if the client uses a fixed hash value for this key.
    pub hashed: Option<&'a [u8]>,
    /// The hash of the key at its full width, before sign handling; or the fixed value if `hashed` is `None`.
    pub digest: Digest,
    /// The dividend: the hash after sign handling. `None` if the full-width hash is divided.
    pub signed: Option<i64>,
    /// The divisor: the partition count, the width of one hash range, or the number of Flink key groups.
    pub divisor: u128,
    /// The remainder of the division, which may be negative. For hash ranges, the index of the range instead.
    pub remainder: i64,
    /// The resulting partition, from 0: the one that [`Partitioner::place`](super::Partitioner::place) returns.
    pub partition: u32,
}
