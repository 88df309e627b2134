//! Whether a join by key finds every record. The result does not depend on the order of the topics.

use super::{
    encoding::Encoding,
    sample::{Mixed, Sample, Shared},
    topic::{Fault, MIN_KEYS, TopicFacts},
};

/// The worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Join {
    Broken(Cause),
    Undecided(Need),
    Aligned,
}

/// Why a join is broken. Of several causes, the first is named.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    KeyColumns,
    /// The records of one topic, or more than a few of them, have no keys.
    NoKeys,
    Counts,
    Schemas,
    Formats,
    /// The same keys are in upper case in one topic, and in lower case in the other.
    Case,
    Partitioners,
    /// Records are not where the other topic has, or would put, their keys.
    Misplaced,
}

/// What would decide a join.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    /// Without a key in common, the topics may be keyed by different things.
    SharedKeys,
    Counts,
    /// One partitioner that explains all records of each topic.
    Partitioners,
}

/// Which conditions of co-partitioning are not known to fail.
#[derive(Clone, Copy)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent conditions")]
pub struct Conditions {
    /// The key columns and salts are the same.
    pub key_columns: bool,
    /// The key formats are the same or equivalent.
    pub key_bytes: bool,
    /// The partition counts are equal.
    pub count: bool,
    pub partitioner: bool,
}

impl Conditions {
    pub fn causes(self) -> impl Iterator<Item = Cause> {
        let all = [
            (self.key_columns, Cause::KeyColumns),
            (self.count, Cause::Counts),
            (self.key_bytes, Cause::Formats),
            (self.partitioner, Cause::Partitioners),
        ];
        all.into_iter().filter(|(holds, _)| !holds).map(|(_, cause)| cause)
    }

    fn between(a: &TopicFacts, b: &TopicFacts) -> Self {
        let are_known = !a.partitioners.is_empty() && !b.partitioners.is_empty();
        let may_agree = a.partitioners.iter().any(|one| b.partitioners.iter().any(|other| one.agrees(other)));
        Self {
            key_columns: true,
            key_bytes: !formats_differ(a, b),
            count: !by_counts([a.partitions, b.partitions]).is_broken(),
            partitioner: may_agree || !are_known,
        }
    }
}

impl Join {
    pub const fn is_broken(self) -> bool {
        matches!(self, Self::Broken(_))
    }
}

/// The join of any number of topics of which only the partition counts may be known.
pub fn by_counts(counts: impl IntoIterator<Item = Option<u32>>) -> Join {
    let (mut first, mut need) = (None, Need::Partitioners);
    for count in counts {
        match count {
            Some(count) if *first.get_or_insert(count) != count => return Join::Broken(Cause::Counts),
            Some(_) => {}
            None => need = Need::Counts,
        }
    }
    Join::Undecided(need)
}

/// The join of two topics, and their shared keys if both were sampled.
pub fn join(a: &TopicFacts, b: &TopicFacts) -> (Join, Option<Shared>) {
    let samples = a.sample().zip(b.sample());
    let shared = samples.map(|(one, other)| one.shared(other));
    let observed = [
        a.fault().and_then(cause_of),
        b.fault().and_then(cause_of),
        samples.zip(shared).and_then(|((one, other), shared)| compare(one, other, shared)),
    ];
    let cause = Conditions::between(a, b).causes().chain(observed.into_iter().flatten()).min();
    let cause = cause.or_else(|| (is_misplaced(a, b) || is_misplaced(b, a)).then_some(Cause::Misplaced));
    let cause = cause.or_else(|| (a.lacks_keys() || b.lacks_keys()).then_some(Cause::NoKeys));
    let join = cause.map(Join::Broken).or_else(|| need(a, b, shared).map(Join::Undecided));
    (join.unwrap_or(Join::Aligned), shared)
}

/// Sampled keys cannot tell formats apart that write the same bytes for them.
fn formats_differ(a: &TopicFacts, b: &TopicFacts) -> bool {
    let Some((one, other)) = a.format.zip(b.format).filter(|(one, other)| one != other) else { return false };
    let mut keys = a.sample().into_iter().chain(b.sample()).flat_map(Sample::probes).peekable();
    keys.peek().is_none() || keys.any(|key| one.bytes(key.bytes) != other.bytes(key.bytes))
}

const fn cause_of(fault: Fault) -> Option<Cause> {
    match fault {
        Fault::NoKeys => Some(Cause::NoKeys),
        Fault::MixedKeys(Mixed { schemas: Some(_), .. }) => Some(Cause::Schemas),
        Fault::MixedKeys(_) => Some(Cause::Formats),
        Fault::SeveralProducers | Fault::SplitKeys | Fault::EarlierCount(_) => Some(Cause::Misplaced),
        // The other topic may be pinned to the same partition.
        Fault::Pinned(_) => None,
    }
}

fn compare(a: &Sample, b: &Sample, shared: Shared) -> Option<Cause> {
    match (&a.encoding, &b.encoding) {
        (Encoding::Schema(one), Encoding::Schema(other)) if one != other => Some(Cause::Schemas),
        (one, other)
            if (one != other || a.json_field() != b.json_field() || a.white_space() != b.white_space())
                && shared.keys <= a.exceptions + b.exceptions =>
        {
            Some(Cause::Formats)
        }
        _ if a.differs_in_case(b, shared) => Some(Cause::Case),
        _ => (shared.apart > 0).then_some(Cause::Misplaced),
    }
}

/// Whether some records of `topic` are not where the producer of `other` would put them.
fn is_misplaced(topic: &TopicFacts, other: &TopicFacts) -> bool {
    let Some(records) = &topic.records else { return false };
    // Unless a hash has been verified on them, the keys may be displayed in another encoding than was hashed.
    let is_verified = !records.producers.is_empty() || other.records.is_some() || topic.fault().is_some();
    // A partitioner that misses records of its own topic is no standard for another.
    let is_standard = other.records.as_ref().is_none_or(|records| records.fits);
    let is_unexplained = !records.producers.is_empty() && !records.fits && !other.partitioners.is_empty();
    is_verified && is_standard && (is_unexplained || other.moves_keys_of(&records.sample))
}

/// What is missing for an all-clear, once nothing is known to differ.
fn need(a: &TopicFacts, b: &TopicFacts, shared: Option<Shared>) -> Option<Need> {
    if shared.is_some_and(|shared| shared.keys == 0) {
        return Some(Need::SharedKeys);
    }
    let Some(count) = a.partitions.and(b.partitions) else { return Some(Need::Counts) };
    let is_explained = |topic: &TopicFacts| {
        !topic.partitioners.is_empty() && topic.records.as_ref().is_none_or(|records| records.fits)
    };
    // A custom partitioner is proven by matching keys. If few partitions were read, only the keys that match would be shared.
    let is_custom = |topic: &TopicFacts| {
        topic
            .records
            .as_ref()
            .is_some_and(|records| records.producers.is_empty() && 2 * records.sample.partitions > count)
    };
    let is_proven = is_custom(a) && is_custom(b) && shared.is_some_and(|shared| shared.keys >= MIN_KEYS);
    (count > 1 && !is_proven && !(is_explained(a) && is_explained(b))).then_some(Need::Partitioners)
}
