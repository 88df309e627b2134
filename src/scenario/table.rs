//! Tables of keys: rows with named columns and a weight, stored contiguously so that a million rows need few allocations.

use alloc::{
    borrow::Cow,
    boxed::Box,
    rc::Rc,
    string::{String, ToString},
    vec,
    vec::Vec,
};
use core::{cell::OnceCell, ops::Range};

use super::description::Described;
use super::{
    Weight,
    candidates::{ColumnNotes, Others},
    keyed::BETWEEN,
};
use crate::{cache::Cache, hash::murmur2, order::ascending};

mod by_weight;
mod encoding;
#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(crate) mod search;

/// A table of keys or records, whose columns can serve as record keys. Each cell is a byte string or null, and each row has a [`Weight`]:
/// its traffic, such as a number of records.
///
/// ```
/// use copartition::scenario::{Table, Weight};
///
/// let mut table = Table::new(["region", "customer"]);
/// table.push([Some(&b"jakarta"[..]), None], Weight::whole(2));
/// assert_eq!((table.len(), table.columns().len()), (1, 2));
/// assert_eq!((table.cell(0, 0), table.cell(0, 1)), (Some(&b"jakarta"[..]), None));
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    columns: Vec<String>,
    /// All cells, row by row. Copies of a table share them.
    cells: Rc<Vec<u8>>,
    /// Where each cell ends; those that are null have [`NULL`] set.
    ends: Vec<u32>,
    weights: Vec<Weight>,
    pub(super) others: Others,
    pub(crate) notes: ColumnNotes,
    derived: Lazy,
}

/// Empty until it is used, so that clearing it for each new row costs nothing.
#[derive(Default)]
struct Lazy(OnceCell<Box<Derived>>);

/// Results that follow from the rows. They are no part of the table's value, and a copy starts without them.
#[derive(Default)]
struct Derived {
    cache: Cache,
    /// Outside the cache, because [`Table::by_weight`] lends it.
    by_weight: OnceCell<Vec<u32>>,
    totals: OnceCell<[u64; 2]>,
    has_null: OnceCell<bool>,
    /// A table with the same cells, whose cache has their hashes.
    same_keys: Option<Rc<Table>>,
    /// The patterns and shares that gave these rows.
    described: OnceCell<Described>,
}

impl Clone for Lazy {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl core::fmt::Debug for Lazy {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str("..")
    }
}

impl PartialEq for Lazy {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Lazy {}

/// A key and its traffic. Collect an iterator of these to build a [`Table`] with one column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The key's text as bytes; `None` for a null key.
    ///
    /// Text from a browser is UTF-8, except that a lone surrogate is encoded as three bytes (WTF-8).
    pub key: Option<Vec<u8>>,
    /// The key's traffic, such as its number of records.
    pub weight: Weight,
}

/// Marks a cell without a value, which is not the empty one.
const NULL: u32 = 1 << 31;
/// The maximum number of columns in a [`Table`] that is parsed from a link or from bytes.
pub const MAX_COLUMNS: usize = 8;

impl Table {
    /// Creates an empty table with these column names.
    pub fn new<'a>(columns: impl IntoIterator<Item = &'a str>) -> Self {
        Self::of(columns.into_iter().map(String::from).collect())
    }

    pub(crate) fn of(columns: Vec<String>) -> Self {
        Self { columns, ..Self::default() }
    }

    /// The same columns with these rows, which are given as they are stored.
    #[cfg(feature = "data")]
    pub(crate) fn with_rows(self, cells: Vec<u8>, ends: Vec<u32>, weights: Vec<Weight>) -> Self {
        Self { cells: cells.into(), ends, weights, derived: Lazy::default(), ..self }
    }

    fn derived(&self) -> &Derived {
        self.derived.0.get_or_init(Box::default)
    }

    /// A copy with other candidate key columns.
    pub(super) fn with_others(&self, others: Others) -> Self {
        Self { others, ..self.clone() }
    }

    /// The same, but its keys are not hashed again. It refers to this table, so it must not be stored in this one's cache.
    pub(super) fn sharing_hashes(self: &Rc<Self>, others: Others) -> Self {
        Self { derived: self.with_same_keys(), ..self.with_others(others) }
    }

    fn with_same_keys(self: &Rc<Self>) -> Lazy {
        Lazy(Box::new(Derived { same_keys: Some(Rc::clone(self)), ..Derived::default() }).into())
    }

    /// A copy with a new weight for each row, whose keys are not hashed again.
    pub(super) fn reweighted(self: &Rc<Self>, weights: Vec<Weight>) -> Self {
        let derived = self.with_same_keys();
        Self {
            cells: Rc::clone(&self.cells),
            ends: self.ends.clone(),
            weights,
            derived,
            ..Self::of(self.columns.clone())
        }
    }

    /// The table that this one was [reweighted](Self::reweighted) from, or else itself.
    pub(super) fn before_reweighting(&self) -> &Self {
        self.derived().same_keys.as_deref().unwrap_or(self)
    }

    /// The cache for results that do not depend on the weights.
    pub(super) fn cache_of_keys(&self) -> &Cache {
        self.before_reweighting().cache()
    }

    pub(super) fn described(&self) -> &OnceCell<Described> {
        &self.derived().described
    }

    /// Makes room for this many more rows of one column, and their bytes.
    pub(super) fn reserve(&mut self, rows: usize, bytes: usize) {
        Rc::make_mut(&mut self.cells).reserve_exact(bytes);
        self.ends.reserve_exact(rows);
        self.weights.reserve_exact(rows);
    }

    /// The total weight of all rows, and of those whose first cell is not null, in thousandths.
    pub(crate) fn total_weights(&self) -> [u64; 2] {
        *self.derived().totals.get_or_init(|| {
            let (mut all, mut keyed, width) = (0_u64, 0_u64, self.columns.len());
            for (row, weight) in self.weights.iter().enumerate() {
                all = all.saturating_add(weight.thousandths());
                if self.ends.get(row * width).is_some_and(|end| end & NULL == 0) {
                    keyed = keyed.saturating_add(weight.thousandths());
                }
            }
            [all, keyed]
        })
    }

    pub(crate) fn has_null(&self) -> bool {
        *self.derived().has_null.get_or_init(|| self.ends.iter().fold(0, |bits, end| bits | end) & NULL != 0)
    }

    /// Appends a row. It must have one cell per column; `None` is null.
    #[doc(hidden)]
    pub fn push<'a>(&mut self, cells: impl IntoIterator<Item = Option<&'a [u8]>>, weight: Weight) {
        for cell in cells {
            self.push_cell(cell);
        }
        self.end_row(weight);
    }

    /// Appends rows of a table that has as many columns.
    pub(super) fn append(&mut self, other: &Self, rows: Range<usize>) {
        let width = other.columns.len();
        let (from, to) = (other.offset(rows.start) as u32, self.cells.len() as u32);
        Rc::make_mut(&mut self.cells).extend_from_slice(other.bytes_of(rows.clone()));
        self.ends.extend(other.ends[rows.start * width..rows.end * width].iter().map(|end| end - from + to));
        self.weights.extend_from_slice(&other.weights[rows]);
        self.derived.0.take();
    }

    fn push_cell(&mut self, cell: Option<&[u8]>) {
        Rc::make_mut(&mut self.cells).extend_from_slice(cell.unwrap_or_default());
        self.ends.push(self.cells.len() as u32 | if cell.is_some() { 0 } else { NULL });
    }

    fn end_row(&mut self, weight: Weight) {
        self.weights.push(weight);
        self.derived.0.take();
    }

    /// The number of rows.
    #[doc(hidden)]
    pub fn len(&self) -> usize {
        self.weights.len()
    }

    /// Whether the table has no rows.
    pub fn is_empty(&self) -> bool {
        self.weights.is_empty()
    }

    /// The column names. A plain list of keys has one column, whose name is empty.
    #[doc(hidden)]
    pub fn columns(&self) -> &[String] {
        &self.columns
    }

    /// For [`Scenario::rows`](super::Scenario::rows): whether topics A and B have different key columns or salts, and so a column each.
    pub(crate) fn has_key_per_topic(&self) -> bool {
        self.columns.len() > 1
    }

    /// The cell at a zero-based row and column; `None` if it is null or the row is out of range.
    ///
    /// `column` must be less than the number of columns.
    #[doc(hidden)]
    pub fn cell(&self, row: usize, column: usize) -> Option<&[u8]> {
        let at = row * self.columns.len() + column;
        let end = self.ends.get(at).copied().filter(|end| end & NULL == 0)?;
        let begin = at.checked_sub(1).and_then(|before| self.ends.get(before)).map_or(0, |end| end & !NULL);
        self.cells.get(begin as usize..end as usize)
    }

    /// The number of these rows whose first cell starts or ends with a space.
    // A browser optimizes a small function sooner than its large caller.
    #[inline(never)]
    pub(crate) fn count_padded(&self, rows: Range<usize>) -> u32 {
        let (mut count, width) = (0, self.columns.len());
        let end = |cell: usize| (self.ends[cell] & !NULL) as usize;
        for row in rows {
            let (start, end) = (if row == 0 { 0 } else { end(row * width - 1) }, end(row * width));
            count += u32::from(start < end && (self.cells[start] == b' ' || self.cells[end - 1] == b' '));
        }
        count
    }

    /// The bytes of the cells of these rows, end to end.
    pub(super) fn bytes_of(&self, rows: Range<usize>) -> &[u8] {
        &self.cells[self.offset(rows.start)..self.offset(rows.end)]
    }

    /// Where a row's first cell starts.
    fn offset(&self, row: usize) -> usize {
        self.ends[..row * self.columns.len()].last().map_or(0, |end| (end & !NULL) as usize)
    }

    /// The bytes of all cells, end to end.
    #[doc(hidden)]
    pub fn cell_bytes(&self) -> &[u8] {
        &self.cells
    }

    /// The traffic of the row at this zero-based index; 0 if it is out of range.
    pub fn weight(&self, row: usize) -> Weight {
        self.weights.get(row).copied().unwrap_or_default()
    }

    pub(crate) fn cache(&self) -> &Cache {
        &self.derived().cache
    }

    /// Iterates over each row's first cell (`None` if null) and weight. In a table with one column, these are the keys and their traffic.
    pub fn rows(&self) -> impl Iterator<Item = (Option<&[u8]>, Weight)> {
        (0..self.len()).map(|row| (self.cell(row, 0), self.weight(row)))
    }

    /// The value of [`View::pin`](super::View::pin) that selects the row at this zero-based index: its key, or its first two cells joined
    /// with [`BETWEEN`]. `None` if those are all null.
    #[doc(hidden)]
    pub fn name(&self, row: usize) -> Option<Cow<'_, [u8]>> {
        let first = self.cell(row, 0);
        if self.columns.len() < 2 {
            return first.map(Cow::Borrowed);
        }
        let second = self.cell(row, 1);
        first.or(second)?;
        Some(Cow::Owned([first.unwrap_or_default(), &[BETWEEN], second.unwrap_or_default()].concat()))
    }

    /// Merges identical rows and sums their weights, keeping the order of first occurrence.
    #[doc(alias = "deduplicate")]
    #[must_use]
    pub fn distinct(self) -> Self {
        self.distinct_with_firsts().1
    }

    /// The same, and of each row, the first of its kind.
    pub(crate) fn distinct_with_firsts(self) -> (Vec<u32>, Self) {
        let width = self.columns.len();
        // Rows that are alike have one hash, and so stand side by side; the first row of each kind is kept.
        let hash = |row: usize| {
            (0..width).fold(0, |sum: u32, column| {
                let cell = self.cell(row, column).map_or(1, murmur2);
                sum.rotate_left(15).wrapping_mul(0x9e37_79b1) ^ cell
            })
        };
        let hashes: Vec<u32> = (0..self.len()).map(hash).collect();
        let mut first_of: Vec<u32> = (0..self.len() as u32).collect();
        let mut firsts: Vec<u32> = Vec::new();
        let mut last = None;
        let mut repeated = false;
        for place in ascending(hashes.iter().map(|hash| u64::from(*hash))) {
            let row = place as usize;
            let hash = hashes.get(row);
            if last != hash {
                firsts.clear();
                last = hash;
            }
            let same =
                |first: &&u32| (0..width).all(|column| self.cell(**first as usize, column) == self.cell(row, column));
            match firsts.iter().find(same) {
                None => firsts.push(place),
                Some(&first) => {
                    repeated = true;
                    if let Some(kept) = first_of.get_mut(row) {
                        *kept = first;
                    }
                }
            }
        }
        if !repeated {
            return (first_of, self);
        }
        let mut sums = self.weights.clone();
        for (row, &first) in first_of.iter().enumerate() {
            if first as usize != row
                && let Some(sum) = sums.get_mut(first as usize)
            {
                // A link gives no more than this back.
                *sum = sum.plus(self.weight(row)).min(Weight::MAX_SUM);
            }
        }
        let mut kept = Self::of(self.columns.clone());
        for (row, (&first, sum)) in first_of.iter().zip(sums).enumerate() {
            if first as usize == row {
                kept.push((0..width).map(|column| self.cell(row, column)), sum);
            }
        }
        (first_of, kept)
    }
}

impl FromIterator<Row> for Table {
    /// Collects rows into a table with one unnamed column. Repeated keys are not merged.
    fn from_iter<I: IntoIterator<Item = Row>>(rows: I) -> Self {
        let mut table = Self::of(vec![String::new()]);
        for row in rows {
            table.push([row.key.as_deref()], row.weight);
        }
        table
    }
}

/// Where there are several columns, those without a name go by their number, so that each can be chosen as the key.
pub(crate) fn name_columns(names: &mut [String], numbers: impl IntoIterator<Item = u32>) {
    if names.len() < 2 {
        return;
    }
    for (place, number) in numbers.into_iter().enumerate().take(names.len()) {
        if names[place].is_empty() {
            // One of so many numbers is free.
            let numbers = (number..).take(names.len() + 1).map(|number| number.to_string());
            names[place] = numbers.into_iter().find(|name| !names.contains(name)).unwrap_or_default();
        }
    }
}
