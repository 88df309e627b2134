//! The record key of a topic: columns of the data, optionally followed by a salt.
//!
//! Every topic takes its keys from [`Scenario::data`], so a row has two keys if topics A and B have different key columns or salts.

use alloc::{collections::BTreeSet, rc::Rc, string::String, vec::Vec};

use super::{Issue, Scenario, Table, Topic, TopicId, Weight, issue};
use crate::{
    cache::{Budget, Job, Resumable},
    judge::keys::exceeds_mean,
    order::tree_of,
    partitioner::PartitionCount,
};

/// The columns and the salt that form a topic's record key. The default is the first column, unsalted.
///
/// ```
/// use copartition::scenario::Keyed;
/// assert_eq!(Keyed::default().columns, [""; 0]);
/// ```
#[doc(alias = "key columns", alias = "salting")]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Keyed {
    /// The names of the columns of [`Scenario::data`] that form the key, joined in this order with [`BETWEEN`]. Empty means the first
    /// column.
    pub columns: Vec<String>,
    /// The number of salt buckets that a key is split into, 2 to [`MAX_SALT`]; 0 (the default) or 1 for no salt.
    ///
    /// Salting appends `-0`, `-1` and so on to a key, and divides its traffic evenly among these keys.
    pub salt: u32,
    /// Whether to salt only hot keys: those with more traffic than the mean of a partition. By default every non-null key is salted.
    pub hot_only: bool,
}

impl Keyed {
    pub(crate) fn unsalted(&self) -> Self {
        Self { columns: self.columns.clone(), ..Self::default() }
    }

    pub(crate) const fn salts_only_hot_keys(&self) -> bool {
        self.hot_only && self.salt > 1
    }

    /// Whether the data has few enough keys for this salt. There are fewer hot keys than partitions.
    pub(crate) fn fits(&self, data: &Rc<Table>) -> bool {
        self.salt < 2 || self.hot_only || self.key_count(data) * self.salt as usize <= MAX_ROWS
    }

    /// The number of keys without the salt. Further columns give the data more rows than that.
    pub(crate) fn key_count(&self, data: &Rc<Table>) -> usize {
        Budget::unlimited(|budget| data.unsalted(self, budget)).len()
    }
}

/// The rows of a table of keys that a salt of hot keys splits, heaviest first.
pub(crate) fn hot_rows(keys: &Table, partitions: PartitionCount) -> impl Iterator<Item = usize> {
    let [_, total] = keys.total_weights();
    let rows = keys.by_weight().iter().map(|row| *row as usize);
    rows.take_while(move |row| exceeds_mean(keys.weight(*row).thousandths(), total, partitions.get()))
        .filter(|row| keys.cell(*row, 0).is_some())
}

/// The maximum number of buckets that salting splits a key into, in [`Keyed::salt`].
pub const MAX_SALT: u32 = 64;
/// The separator between the columns of a composite key.
#[doc(alias = "separator")]
pub const BETWEEN: u8 = b'|';
/// So many rows with different keys are made of the data at most, where salts multiply them.
const MAX_ROWS: usize = 1_000_000;

/// The work of building a row's key, relative to hashing it.
pub(crate) const REKEY_COST: usize = 5;

/// One topic's key of a row.
struct Side {
    columns: Vec<usize>,
    salt: u32,
    /// Keys that are salted, where not all are.
    hot: Option<BTreeSet<Vec<u8>>>,
}

impl Side {
    /// Writes the key without its salt; whether there is one, which there is not where all of its columns are null.
    fn key(&self, data: &Table, row: usize, out: &mut Vec<u8>) -> bool {
        out.clear();
        let mut any = false;
        for (place, &column) in self.columns.iter().enumerate() {
            if place > 0 {
                out.push(BETWEEN);
            }
            if let Some(cell) = data.cell(row, column) {
                any = true;
                out.extend_from_slice(cell);
            }
        }
        any
    }

    /// Whether the salt could split a key, or give another key its name.
    fn affects(&self, key: Option<&[u8]>) -> bool {
        self.buckets(key) > 1 || key.is_some_and(|key| self.is_bucket(key))
    }

    /// Whether a key is the name of a bucket of a hot key.
    fn is_bucket(&self, key: &[u8]) -> bool {
        let Some(hot) = self.hot.as_ref() else { return false };
        split_suffix(key).is_some_and(|(name, bucket)| bucket < self.salt && hot.contains(name))
    }

    /// How many buckets this key has.
    fn buckets(&self, key: Option<&[u8]>) -> u32 {
        let salted = key.is_some_and(|key| self.hot.as_ref().is_none_or(|hot| hot.contains(key)));
        if salted { self.salt.max(1) } else { 1 }
    }
}

/// A bucket's key and number; `None` if no salt gives this name.
pub(crate) fn split_suffix(bucket: &[u8]) -> Option<(&[u8], u32)> {
    // The dash is tested first, since a processor cannot predict whether a hex digit is a decimal one.
    let (name, number) = match *bucket {
        [ref name @ .., b'-', ones] => (name, [b'0', ones]),
        [ref name @ .., b'-', tens, ones] if tens != b'0' => (name, [tens, ones]),
        _ => return None,
    };
    let [tens @ 0..10, ones @ 0..10] = number.map(|digit| digit.wrapping_sub(b'0')) else { return None };
    let number = 10 * tens + ones;
    Some((name, number.into())).filter(|(_, number)| *number < MAX_SALT)
}

/// Adds the number of its bucket to a key that is salted.
fn salt(key: &mut Vec<u8>, buckets: u32, bucket: u32) {
    if buckets > 1 {
        key.push(b'-');
        key.extend_from_slice(itoa::Buffer::new().format(bucket).as_bytes());
    }
}

impl Scenario {
    /// Whether topics A and B give every record the same key, judging by their key columns and salts. Key formats are not compared.
    #[doc(alias = "same key")]
    pub(crate) fn have_same_key_columns_and_salt(&self) -> bool {
        self.have_same_key(&self.a, &self.b)
    }

    /// The same for any two topics.
    pub(crate) fn have_same_key(&self, one: &Topic, other: &Topic) -> bool {
        let (a, b) = (&one.keyed, &other.keyed);
        let columns = a.columns == b.columns || self.columns_of(one) == self.columns_of(other);
        let spread = a.salt < 2 || a.hot_only == b.hot_only;
        let hot = !a.hot_only || a.salt < 2 || one.partitions == other.partitions;
        columns && a.salt.max(1) == b.salt.max(1) && spread && hot
    }

    /// The names of a topic's key columns, with the default resolved. Empty if the data has [record counts](Table::counted) instead of
    /// keys.
    pub(crate) fn columns_of(&self, topic: &Topic) -> Vec<String> {
        match &topic.keyed.columns[..] {
            [] if self.data.counted().is_some() => Vec::new(),
            [] => self.data.columns().first().cloned().into_iter().collect(),
            columns => columns.into(),
        }
    }

    /// Rebuilds [`rows`](Self::rows) from [`data`](Self::data) and the topics' key columns and salts. Call it after changing any of those.
    ///
    /// Unknown key columns are removed, with an issue unless the data has only one column. Salts that would give more than a million salted keys
    /// are removed, with an issue. If `before` has the same data and keys, its rows are reused.
    #[doc(alias = "rekey")]
    #[doc(hidden)]
    pub fn choose(&mut self, before: Option<&Self>, issues: &mut Vec<Issue>) {
        if self.data.counted().is_some() {
            self.keep_as_counted(before, issues);
            self.rows = Rc::clone(&self.data);
            return;
        }
        self.choose_candidate();
        let data = Rc::clone(&self.data);
        let names = data.columns();
        for id in (0..self.topic_count()).map_while(TopicId::new) {
            self.entry_mut(id).0.keyed.columns.retain(|column| {
                let there = names.contains(column);
                // Where there is but one column there is nothing to choose, and nothing to complain of.
                if !there && names.len() > 1 {
                    issue::record(issues, &[&*id.id(), ".key"].concat(), "no-column", column, "");
                }
                there
            });
        }
        self.mirror();
        if let Some(rows) = self.redis_rows(before) {
            self.rows = rows;
            return;
        }
        if self.salted_rows() > MAX_ROWS {
            for (field, keyed) in [("a.salt", &mut self.a.keyed), ("b.salt", &mut self.b.keyed)] {
                if keyed.salt > 1 && !(self.single && field == "b.salt") {
                    issue::record(issues, field, "too-many-rows", "", "");
                }
                keyed.salt = 0;
            }
        }
        let alike = self.have_same_key_columns_and_salt();
        if alike && self.a.keyed.salt < 2 && self.data.columns().len() == 1 {
            self.rows = Rc::clone(&self.data);
            return;
        }
        let same = |one: &Topic, other: &Topic| {
            one.keyed == other.keyed && (!one.keyed.hot_only || one.partitions == other.partitions)
        };
        if let Some(before) = before
            && before.listed() == super::Listed::Topics
            && Rc::ptr_eq(&before.data, &self.data)
            && same(&before.a, &self.a)
            && same(&before.b, &self.b)
        {
            self.rows = Rc::clone(&before.rows);
            return;
        }
        let [a, b] = [&self.a, &self.b].map(|topic| side(&self.data, &topic.keyed, topic.partitions));
        self.rows = Rc::new(rows(&self.data, &a, (!alike).then_some(&b)));
    }

    /// About how many rows the salts of topics A and B make. Keys that are not salted do not count.
    fn salted_rows(&self) -> usize {
        let rows_with = |keys: usize, [a, b]: [u32; 2]| {
            let combinations = if a == b { a.max(1) } else { a.max(1) * b.max(1) };
            if combinations > 1 { keys.saturating_mul(combinations as usize) } else { 0 }
        };
        let (salts, rows) = ([&self.a.keyed, &self.b.keyed], self.data.len());
        // If the topics have different key columns, a hot key can be in every row.
        if self.columns_of(&self.a) != self.columns_of(&self.b) {
            return rows_with(rows, salts.map(|keyed| keyed.salt));
        }
        let rows = if salts.iter().any(|keyed| keyed.salt > 1) { self.a.keyed.key_count(&self.data) } else { rows };
        let max_hot_keys = rows.min(self.a.partitions.max(self.b.partitions).get() as usize);
        let of_all_keys = rows_with(rows, salts.map(|keyed| if keyed.hot_only { 0 } else { keyed.salt }));
        of_all_keys.max(rows_with(max_hot_keys, salts.map(|keyed| keyed.salt)))
    }
}

impl Table {
    /// The distinct keys of a topic with this key and partition count.
    pub(crate) fn keyed(self: &Rc<Self>, keyed: &Keyed, count: PartitionCount, budget: &Budget) -> Resumable<Rc<Self>> {
        let table = self.other_candidate(&keyed.columns).unwrap_or(self);
        let is_unchanged = table.columns().len() < 2 && keyed.salt < 2;
        if is_unchanged { Ok(Rc::clone(table)) } else { table.rekeyed(keyed, count, budget) }
    }

    /// The same without the salt.
    pub(crate) fn unsalted(self: &Rc<Self>, keyed: &Keyed, budget: &Budget) -> Resumable<Rc<Self>> {
        self.keyed(&keyed.unsalted(), PartitionCount::ONE, budget)
    }

    fn rekeyed(&self, keyed: &Keyed, partitions: PartitionCount, budget: &Budget) -> Resumable<Rc<Self>> {
        static REKEY: Job<(Keyed, Option<PartitionCount>), Table> = Job::with_cache_size(4);
        let key = (keyed.clone(), keyed.hot_only.then_some(partitions));
        REKEY.once((self.cache(), key), budget, self.len() * REKEY_COST, || Ok(derive_keys(self, keyed, partitions)))
    }
}

/// The rows of a table with one key each, as a topic has them that is keyed so.
pub(crate) fn derive_keys(data: &Table, keyed: &Keyed, partitions: PartitionCount) -> Table {
    rows(data, &side(data, keyed, partitions), None)
}

fn side(data: &Table, keyed: &Keyed, partitions: PartitionCount) -> Side {
    let place = |name: &String| data.columns().iter().position(|one| one == name);
    let columns = match &keyed.columns[..] {
        [] => Vec::from([0]),
        columns => columns.iter().filter_map(place).collect(),
    };
    let mut side = Side { columns, salt: 0, hot: None };
    if keyed.salt > 1 {
        if keyed.hot_only {
            let plain;
            let keys = if data.columns().len() == 1 {
                data
            } else {
                plain = Budget::unlimited(|budget| data.rekeyed(&keyed.unsalted(), partitions, budget));
                &*plain
            };
            let hot = hot_rows(keys, partitions).filter_map(|row| keys.cell(row, 0));
            side.hot = Some(tree_of(hot.map(<[u8]>::to_vec)));
        }
        side.salt = keyed.salt;
    }
    side
}

/// Each key once, or each pair of keys where topic B has another.
fn rows(data: &Table, a: &Side, b: Option<&Side>) -> Table {
    if a.salt < 2 && b.is_none_or(|b| b.salt < 2) {
        unsalted_rows(data, a, b)
    } else if b.is_some_and(|b| b.columns != a.columns) {
        with_salts(&unsalted_rows(data, a, b), a, b)
    } else if data.columns().len() == 1 {
        with_salts(data, a, b)
    } else {
        let columns = a.columns.iter().map(|column| data.columns()[*column].clone()).collect();
        let keyed = Keyed { columns, ..Keyed::default() };
        with_salts(&Budget::unlimited(|budget| data.rekeyed(&keyed, PartitionCount::ONE, budget)), a, b)
    }
}

fn unsalted_rows(data: &Table, a: &Side, b: Option<&Side>) -> Table {
    let columns = if b.is_some() { &["", ""][..] } else { &[""] };
    let mut plain = Table::new(columns.iter().copied());
    let (mut key_a, mut key_b) = (Vec::new(), Vec::new());
    for row in 0..data.len() {
        let has_a = a.key(data, row, &mut key_a);
        let has_b = b.is_some_and(|b| b.key(data, row, &mut key_b));
        let cells = [has_a.then_some(&*key_a), has_b.then_some(&*key_b)];
        plain.push(cells.into_iter().take(columns.len()), data.weight(row));
    }
    plain.distinct()
}

/// Splits distinct rows into their buckets. `plain` has one column if the topics have the same unsalted key.
fn with_salts(plain: &Table, a: &Side, b: Option<&Side>) -> Table {
    let columns = if b.is_some() { &["", ""][..] } else { &[""] };
    let (mut key_a, mut key_b, mut has_duplicates) = (Vec::new(), Vec::new(), false);
    // All that a key weighs is shared out at once, so that what does not divide is no more than some thousandths.
    let mut table = Table::new(columns.iter().copied());
    let (can_copy, mut next) = (plain.columns().len() == columns.len(), 0);
    for row in 0..plain.len() {
        let key = plain.cell(row, 0);
        let keys = [key, if plain.has_key_per_topic() { plain.cell(row, 1) } else { key }];
        if can_copy && !a.affects(keys[0]) && !b.is_some_and(|b| b.affects(keys[1])) {
            continue;
        }
        table.append(plain, next..row);
        next = row + 1;
        let (buckets_a, buckets_b) = (a.buckets(keys[0]), b.map_or(1, |b| b.buckets(keys[1])));
        // Two rows can be equal only if an unsalted key has the name of a bucket.
        has_duplicates |= keys[0].is_some_and(|key| a.is_bucket(key));
        has_duplicates |= b.zip(keys[1]).is_some_and(|(b, key)| b.is_bucket(key));
        if buckets_a == 1 && buckets_b == 1 {
            table.push(keys.into_iter().take(columns.len()), plain.weight(row));
            continue;
        }
        // Topics with as many buckets take the number from the same field of a record; others do not know of each other.
        let together = buckets_a == buckets_b;
        let parts = if together { buckets_a } else { buckets_a * buckets_b };
        for (part, weight) in (0..).zip(split(plain.weight(row), parts)) {
            let buckets = [(buckets_a, part % buckets_a), (buckets_b, if together { part } else { part / buckets_a })];
            for (out, (key, (all, bucket))) in [&mut key_a, &mut key_b].into_iter().zip(keys.into_iter().zip(buckets)) {
                out.clear();
                out.extend_from_slice(key.unwrap_or_default());
                salt(out, all, bucket);
            }
            let cells = [keys[0].map(|_| &*key_a), keys[1].map(|_| &*key_b)];
            table.push(cells.into_iter().take(columns.len()), weight);
        }
    }
    table.append(plain, next..plain.len());
    if has_duplicates { table.distinct() } else { table }
}

/// A weight in so many parts that are as even as thousandths allow.
fn split(weight: Weight, parts: u32) -> impl Iterator<Item = Weight> {
    let (each, rest) = (weight.thousandths() / u64::from(parts), weight.thousandths() % u64::from(parts));
    (0..u64::from(parts)).map(move |part| Weight::from_thousandths(each + u64::from(part < rest)))
}

/// Visits the salted keys of a key, with their weights.
pub(crate) fn each_bucket(key: &[u8], weight: Weight, buckets: u32, mut visit: impl FnMut(&[u8], Weight)) {
    let mut salted = key.to_vec();
    for (bucket, weight) in (0..).zip(split(weight, buckets)) {
        salted.truncate(key.len());
        salt(&mut salted, buckets, bucket);
        visit(&salted, weight);
    }
}
