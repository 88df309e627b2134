//! What a report works out of the rows of a table, and keeps with them until others come.

use alloc::{rc::Rc, vec::Vec};
use core::cell::{Cell, OnceCell, RefCell};

use super::{
    consumers::{Played, Tried},
    placed::{Gathered, Gathering},
    redis::Slots,
};
use crate::{
    partitioner::PartitionCount,
    scenario::{Table, Topic, TopicId, Written, hashed::Hashed, kept::Last},
};

/// All that is kept.
#[derive(Default)]
pub(crate) struct Kept {
    pub(crate) plan: super::plan::Cache,
    /// Whether two formats write the same bytes for some of the keys.
    pub(crate) blurred: RefCell<Option<([Written; 2], bool)>>,
    /// Whether they do for all of the keys.
    pub(crate) same_bytes: Last<([Written; 2], bool)>,
    /// Whether every key is a UUID in lower case.
    pub(crate) lower_case_uuids: OnceCell<bool>,
    /// For each topic its own keys, where rows have two.
    pub(crate) own: [OnceCell<Rc<Own>>; 2],
    /// The rows as one of the topics has them for itself, which topic, and the count that may decide about a salt.
    pub(crate) held: Last<(TopicId, PartitionCount, Rc<Table>)>,
    /// Where the rows go, the last two times, and which of them is the older one.
    pub(crate) gathered: [Last<Gathered>; 2],
    pub(crate) next_gathered: Cell<bool>,
    /// What is being looked at for that.
    pub(crate) gathering: Cell<Option<Gathering>>,
    /// How much lines up at several counts of a topic, and of the one whose change is asked about; and what is being counted for that.
    pub(crate) sums: [Last<AtCounts>; 2],
    pub(crate) counting: Cell<Option<AtCounts>>,
    /// The slots of the Redis keys, and those that are being worked out.
    pub(crate) slots: Last<Slots>,
    pub(crate) slotting: Cell<Option<Slots>>,
    /// The group with its steps, and the one that is being played.
    pub(crate) played: Last<Played>,
    pub(crate) playing: Cell<Option<Played>>,
    /// What every assignor keeps together, and what is being tried for that.
    pub(crate) tried: Last<Tried>,
    pub(crate) trying: Cell<Option<Tried>>,
    /// A copy of the rows on which fixes are evaluated, so that they do not evict what is cached here.
    pub(crate) trial: OnceCell<Rc<Table>>,
    /// The weight per partition of topics outside the compared pair.
    pub(crate) topic_weights: RefCell<Vec<(Topic, Rc<[u64]>)>>,
}

impl Kept {
    /// What is kept with these rows.
    pub(crate) fn with(rows: &Table) -> Rc<Self> {
        rows.kept.others()
    }
}

/// How many keys, and how much weight, a topic has where another one has them, at each of several counts.
pub(crate) struct AtCounts {
    /// Its keys.
    pub(crate) of: Rc<Hashed>,
    /// Those of the other one, and its count.
    pub(crate) beside: Rc<Hashed>,
    pub(crate) at: PartitionCount,
    pub(crate) counts: Vec<u32>,
    /// So many rows are in it.
    pub(crate) done: usize,
    pub(crate) sums: Vec<(u32, u64)>,
    /// The load of its busiest partition ÷ the mean load at each, where that has been asked for.
    pub(crate) loads: OnceCell<Vec<Option<f64>>>,
}

/// Each key of one topic once.
pub(crate) struct Own {
    /// The first row of each key, and what all of its rows weigh in thousandths.
    pub(crate) keys: Vec<(u32, u64)>,
    /// The heaviest first.
    pub(crate) order: Vec<u32>,
}
