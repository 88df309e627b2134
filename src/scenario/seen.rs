//! Observed records: the partitions in which keys were actually found in a topic.
//!
//! Each pair of key and partition is stored once, with its number of records and, if known, their first and last offset and timestamp.

use alloc::{rc::Rc, string::ToString, vec::Vec};

use super::{Issue, MAX_PARTITIONS, Table, Weight, issue};

/// The columns of what was seen: those behind the second come in pairs, or not at all.
const COLUMNS: [&str; 6] = ["key", "partition", "first offset", "last offset", "first time", "last time"];
/// The last moment of the year 9999, in milliseconds since 1970.
const LAST_TIME: u64 = 253_402_300_799_999;
/// How bytes begin that have more than rows.
const MAGIC: &[u8] = b"CPG1";

/// Keys of real records with the partitions that they were read from, aggregated by key and partition.
///
/// Put them in [`Scenario::seen`](super::Scenario::seen) to identify the partitioner that wrote a topic.
///
/// ```
/// use copartition::scenario::Seen;
///
/// let seen: Seen = [(&b"BBCA"[..], 3), (b"BBRI", 0), (b"BBCA", 3)].into_iter().collect();
/// let all: Vec<_> = seen.iter().map(|one| (one.key, one.partition, one.records)).collect();
/// assert_eq!(all, [(Some(&b"BBCA"[..]), 3, 2), (Some(b"BBRI"), 0, 1)]);
/// ```
#[doc(alias = "observed records")]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Seen(Table);

/// The records of one key that were read from one partition: an entry of [`Seen`].
#[doc(alias = "observation")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sighting<'a> {
    /// The record key as it was read; `None` for a null key.
    pub key: Option<&'a [u8]>,
    /// The zero-based partition that the records were read from, below [`MAX_PARTITIONS`].
    pub partition: u32,
    /// The number of records with this key in this partition, at least 1.
    pub records: u32,
    /// The lowest and highest offset of these records; `None` if unknown.
    pub offsets: Option<[u64; 2]>,
    /// The earliest and latest timestamp of these records, in milliseconds since the Unix epoch; `None` if unknown.
    pub times: Option<[u64; 2]>,
}

impl Seen {
    /// Builds the observations from a table whose weights are record counts.
    ///
    /// The columns are key and partition, optionally followed by first and last offset, and then by first and last timestamp. A row
    /// without a valid partition is skipped, with an issue for the link field `field`.
    pub fn new(table: Table, field: &str, issues: &mut Vec<Issue>) -> Self {
        let width = table.columns().len();
        let text = |row, column| table.cell(row, column).map_or_default(<[u8]>::to_vec);
        let is_whole = |row: &usize| partition(&table, *row).is_some();
        if !(0..table.len()).all(|row| is_whole(&row)) {
            for row in (0..table.len()).filter(|row| !is_whole(row)) {
                let given = text(row, 1);
                issue::record(issues, field, "not-a-partition", &alloc::string::String::from_utf8_lossy(&given), "");
            }
            let mut whole = Table::new(COLUMNS.into_iter().take(width));
            for row in (0..table.len()).filter(is_whole) {
                whole.push((0..width).map(|column| table.cell(row, column)), table.weight(row));
            }
            return Self::together(whole);
        }
        Self::together(table)
    }

    /// A table of partitions, in which a key may stand in one of them more than once.
    fn together(table: Table) -> Self {
        // A key and its partition stand once: else one record seen often would be taken for much evidence.
        let mut pairs = Table::new(["", ""]);
        for row in 0..table.len() {
            pairs.push([table.cell(row, 0), table.cell(row, 1)], Weight::ONE);
        }
        let (first_of, pairs) = pairs.distinct_with_firsts();
        if pairs.len() == table.len() {
            return Self(table);
        }
        let all = Self(table);
        let mut sums: Vec<Option<Sighting>> = (0..first_of.len()).map(|row| all.at(row)).collect();
        for (row, &first) in first_of.iter().enumerate().filter(|(row, first)| *row != **first as usize) {
            if let (Some(more), Some(Some(sum))) = (sums.get(row).copied().flatten(), sums.get_mut(first as usize)) {
                sum.add(&more);
            }
            if let Some(done) = sums.get_mut(row) {
                *done = None;
            }
        }
        Self::of(sums.into_iter().flatten())
    }

    /// The number of distinct pairs of key and partition.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether no records were observed.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Iterates over the distinct pairs of key and partition, in order of first occurrence.
    pub fn iter(&self) -> impl Iterator<Item = Sighting<'_>> {
        (0..self.len()).filter_map(|row| self.at(row))
    }

    /// The pair of key and partition at this zero-based position in [`iter`](Self::iter); `None` if it is out of range.
    pub fn at(&self, row: usize) -> Option<Sighting<'_>> {
        let table = &self.0;
        let pair = |column| Some([digits(table.cell(row, column)?)?, digits(table.cell(row, column + 1)?)?]);
        Some(Sighting {
            key: table.cell(row, 0),
            partition: partition(table, row)?,
            records: self.records(row),
            offsets: self.offsets(row),
            // What is no time of a calendar is taken for none.
            times: pair(4).filter(|times| times[0] <= times[1] && times[1] <= LAST_TIME),
        })
    }

    /// The same with a key in another partition, as somebody typed it, in place of those in which it was seen; in none where nothing was typed.
    pub(crate) fn with(&self, key: &[u8], partition: &str) -> Table {
        let width = self.0.columns().len().max(2);
        let mut table = Table::new(COLUMNS.into_iter().take(width));
        for row in (0..self.len()).filter(|row| self.0.cell(*row, 0) != Some(key)) {
            table.push((0..width).map(|column| self.0.cell(row, column)), self.0.weight(row));
        }
        if !partition.trim().is_empty() {
            let cells = [Some(key), Some(partition.trim().as_bytes())].into_iter().chain([None; 4]);
            table.push(cells.take(width), Weight::ONE);
        }
        table
    }

    /// The partition of a row, also of one without a key.
    pub(crate) fn partition(&self, row: usize) -> Option<u32> {
        partition(&self.0, row)
    }

    /// The key of one of them and its partition, which is all that most of the work asks for.
    pub(crate) fn key_and_partition(&self, row: usize) -> Option<(&[u8], u32)> {
        Some((self.0.cell(row, 0)?, partition(&self.0, row)?))
    }

    /// The lowest and highest offset of a row's records.
    pub(crate) fn offsets(&self, row: usize) -> Option<[u64; 2]> {
        Some([digits(self.0.cell(row, 2)?)?, digits(self.0.cell(row, 3)?)?])
    }

    /// How many records one of them has.
    pub(crate) fn records(&self, row: usize) -> u32 {
        (self.0.weight(row).thousandths() / 1_000).clamp(1, u32::MAX.into()) as u32
    }

    /// The rows behind it, which keep what was worked out of them.
    pub(crate) fn table(&self) -> &Table {
        &self.0
    }

    /// The names of the columns that rows of a link have, by how many there are in a row.
    pub(crate) fn columns(width: usize) -> &'static [&'static str] {
        COLUMNS.get(..width.clamp(2, COLUMNS.len())).unwrap_or(&COLUMNS)
    }
}

impl Seen {
    /// Collects observations, merging those with the same key and partition.
    pub fn of<'a>(all: impl IntoIterator<Item = Sighting<'a>>) -> Self {
        let all: Vec<_> = all.into_iter().collect();
        let width = match () {
            () if all.iter().any(|one| one.times.is_some()) => 6,
            () if all.iter().any(|one| one.offsets.is_some()) => 4,
            () => 2,
        };
        let mut table = Table::new(COLUMNS.into_iter().take(width));
        for one in all {
            let numbers = [one.offsets, one.times].map(|pair| pair.map(|pair| pair.map(|number| number.to_string())));
            let [offsets, times] = &numbers;
            let of = |pair: &'_ Option<[alloc::string::String; 2]>, at: usize| {
                pair.as_ref().and_then(|pair| pair.get(at)).map(|text| text.as_bytes().to_vec())
            };
            let cells = [
                one.key.map(<[u8]>::to_vec),
                Some(one.partition.to_string().into_bytes()),
                of(offsets, 0),
                of(offsets, 1),
                of(times, 0),
                of(times, 1),
            ];
            table.push(cells.iter().take(width).map(Option::as_deref), Weight::whole(one.records.into()));
        }
        Self::together(table)
    }
}

impl<'a> FromIterator<(&'a [u8], u32)> for Seen {
    /// Collects one pair of key and partition per record.
    fn from_iter<I: IntoIterator<Item = (&'a [u8], u32)>>(records: I) -> Self {
        let mut table = Table::new(COLUMNS.into_iter().take(2));
        for (key, partition) in records {
            table.push([Some(key), Some(partition.to_string().as_bytes())], Weight::ONE);
        }
        Self(table.distinct())
    }
}

impl Sighting<'_> {
    /// Takes further records of the same key and partition in.
    fn add(&mut self, more: &Self) {
        let span = |one: Option<[u64; 2]>, other: Option<[u64; 2]>| match (one, other) {
            (Some(one), Some(other)) => Some([one[0].min(other[0]), one[1].max(other[1])]),
            (one, other) => one.or(other),
        };
        self.records = self.records.saturating_add(more.records);
        self.offsets = span(self.offsets, more.offsets);
        self.times = span(self.times, more.times);
    }
}

fn partition(table: &Table, row: usize) -> Option<u32> {
    digits(table.cell(row, 1)?).filter(|number| *number < MAX_PARTITIONS.into()).map(|number| number as u32)
}

/// A whole number that is nothing but digits.
fn digits(text: &[u8]) -> Option<u64> {
    if text.is_empty() || text.len() > 19 {
        return None;
    }
    text.iter().try_fold(0_u64, |sum, byte| byte.is_ascii_digit().then(|| sum * 10 + u64::from(byte - b'0')))
}

/// Data that is passed to [`link::read_given`](super::link::read_given) because it may be too long for a link: keys and observed records.
/// The default has neither.
#[doc(alias = "attachment")]
#[derive(Clone, Debug, Default)]
pub struct Given {
    /// The table that replaces the link's keys, with the issues from parsing it; `None` to use the link's.
    pub rows: Option<(Rc<Table>, Vec<Issue>)>,
    /// The observed records of each topic, in order. They are used only if the link has a placeholder such as `a.seen=*`, which may be
    /// followed by a count.
    pub seen: Vec<Option<Rc<Seen>>>,
}

impl Given {
    /// Keys without issues.
    pub fn of(rows: Rc<Table>) -> Self {
        Self { rows: Some((rows, Vec::new())), seen: Vec::new() }
    }

    /// Encodes a scenario's keys and observed records, for a page that is saved with a link that cannot hold them.
    #[doc(hidden)]
    pub fn encode(scenario: &super::Scenario) -> Vec<u8> {
        let encode = |table: &Table| (!table.is_empty()).then(|| table.to_bytes());
        let mut parts: Vec<_> = scenario.topics().map(|(id, _)| encode(scenario.records_of(id).table())).collect();
        parts.resize(parts.len().max(2), None);
        parts.insert(2, encode(scenario.literal_data()).filter(|_| scenario.drawn.is_none()));
        let length = |part: &Option<Vec<u8>>| part.as_ref().map_or(u32::MAX, |part| part.len() as u32).to_le_bytes();
        let mut bytes = Vec::from(MAGIC);
        bytes.extend(parts[..3].iter().flat_map(length));
        for (index, part) in parts.iter().enumerate() {
            bytes.extend((index >= 3).then(|| length(part)).into_iter().flatten());
            bytes.extend_from_slice(part.as_deref().unwrap_or_default());
        }
        bytes
    }

    /// Decodes rows and observed records from bytes.
    ///
    /// The format is `CPG1`, three little-endian 32-bit lengths, and three parts of those lengths: the observed records of topic A and of
    /// topic B as [tables](Table::from_bytes), then the rows as a table or as [lines](super::rows). A length of 2^32 - 1 marks an absent
    /// part. The records of further topics follow, each as such a length and a table. Input that does not start with `CPG1` is read as rows.
    #[doc(hidden)]
    pub fn from_bytes(bytes: &[u8]) -> Self {
        let rows = |bytes: &[u8]| {
            let (table, issues) =
                Table::from_bytes(bytes).map_or_else(|| super::rows::read(bytes), |table| (table, Vec::new()));
            Some((Rc::new(table), issues))
        };
        let Some((lengths, mut rest)) = bytes.strip_prefix(MAGIC).and_then(|rest| rest.split_first_chunk::<12>())
        else {
            return Self { rows: rows(bytes), ..Self::default() };
        };
        let mut parts = lengths.as_chunks::<4>().0.iter().map(|length| take_part(*length, &mut rest));
        let mut seen = Vec::from([parts.next().flatten(), parts.next().flatten()]);
        let rows = parts.next().flatten().and_then(rows);
        while let Some((length, after)) = rest.split_first_chunk() {
            rest = after;
            seen.push(take_part(*length, &mut rest));
        }
        // The reader of files has looked at each row.
        Self { rows, seen: seen.into_iter().map(|part| Some(Rc::new(Seen(Table::from_bytes(part?)?)))).collect() }
    }
}

/// Removes a part of this length from the start of `rest`; `None` if it is absent or cut off.
fn take_part<'a>(length: [u8; 4], rest: &mut &'a [u8]) -> Option<&'a [u8]> {
    let length = Some(u32::from_le_bytes(length)).filter(|length| *length < u32::MAX)?;
    rest.split_off(..length as usize)
}
