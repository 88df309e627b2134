//! The columns of a file that could be its key. Each is counted on its own, so memory grows with its distinct values.
//!
//! A scenario's [`data`](Scenario::data) is the chosen column, which carries the others. Only the chosen one is written to a link.

use alloc::{rc::Rc, string::String, vec::Vec};

use super::{Scenario, Table, TopicId};
use crate::cache::{Budget, Job};
use crate::choice::choice;

/// The candidates besides the table that holds them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Others {
    tables: Vec<Rc<Table>>,
    /// How many of them precede it in the file.
    position: usize,
}

/// What the file reader found out about a table's key column. It is the last byte of an encoded table, unless it is zero.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "independent bits of one byte")]
pub(crate) struct ColumnNotes {
    /// Neither the user, the format nor its name made it the key.
    pub is_guess: bool,
    /// It holds categories, times, measures or prose.
    pub is_not_id: bool,
    /// Rows were rejected at the memory limit.
    pub is_incomplete: bool,
    /// Rows were rejected for any reason.
    pub has_rejected_rows: bool,
    pub damage: Option<Damage>,
    /// It joins the values of several columns. Its name is theirs, with `+` between them.
    pub is_composite: bool,
}

choice! {
    /// Why the keys are not the producer's.
    pub(crate) enum Damage {
        Rounded = "rounded",
        Truncated = "truncated",
        /// Every id ends in `.0`.
        Decimals = "decimals",
        NotText = "not-text",
        /// Only the start of a compressed link could be read.
        Link = "link",
    }
}

impl ColumnNotes {
    pub const fn can_be_recommended(self) -> bool {
        !self.is_not_id && !self.is_incomplete
    }

    /// `None` if there is nothing to note.
    pub fn to_byte(self) -> Option<u8> {
        let byte = u8::from(self.is_guess)
            | u8::from(self.is_not_id) << 1
            | u8::from(self.is_incomplete) << 2
            | u8::from(self.has_rejected_rows) << 3
            | self.damage.map_or(0, |damage| damage as u8 + 1) << 4
            | u8::from(self.is_composite) << 7;
        (byte != 0).then_some(byte)
    }

    /// `None` if it is no encoding of any notes.
    pub fn from_byte(byte: u8) -> Option<Self> {
        let damage = usize::from(byte >> 4 & 7);
        (byte != 0 && damage <= Damage::ALL.len()).then(|| Self {
            is_guess: byte & 1 != 0,
            is_not_id: byte & 2 != 0,
            is_incomplete: byte & 4 != 0,
            has_rejected_rows: byte & 8 != 0,
            damage: damage.checked_sub(1).map(|index| Damage::ALL[index]),
            is_composite: byte >> 7 != 0,
        })
    }
}

impl Table {
    /// The table at index `key`, together with the other columns that could be the key. `None` unless each table has one column.
    ///
    /// The Load panel compares them, and topic A's `key` field selects one for all topics. Only that one's values are written to a link.
    ///
    /// ```
    /// use copartition::scenario::{Table, Weight, link};
    ///
    /// let column = |name, key: &str| {
    ///     let mut table = Table::new([name]);
    ///     table.push([Some(key.as_bytes())], Weight::ONE);
    ///     table
    /// };
    /// let table = Table::from_candidates(vec![column("shipment", "SH-1"), column("depot", "leeds")], 0).ok_or("single columns")?;
    /// let (scenario, _) = link::read_given("v1:topics=1&a.key=depot", &copartition::scenario::Given::of(table.into()), None);
    /// assert!(link::write(&scenario).0.ends_with("&columns=depot&rows=leeds"));
    /// # Ok::<(), &str>(())
    /// ```
    #[doc(hidden)]
    pub fn from_candidates(mut columns: Vec<Self>, key: usize) -> Option<Self> {
        if key >= columns.len() || columns.iter().any(|table| table.columns().len() != 1) {
            return None;
        }
        let mut table = columns.remove(key);
        table.others = Others { tables: columns.into_iter().map(Rc::new).collect(), position: key };
        Some(table)
    }

    /// All candidates in file order, including this table; empty if it has no others.
    pub(crate) fn candidates(self: &Rc<Self>) -> Vec<&Rc<Self>> {
        let Others { tables, position } = &self.others;
        let mut all: Vec<_> = tables.iter().collect();
        if !all.is_empty() {
            all.insert(*position, self);
        }
        all
    }

    /// Whether it is a composite key that starts with this column.
    pub(crate) fn extends(&self, column: &str) -> bool {
        let rest = self.columns().first().and_then(|name| name.strip_prefix(column));
        self.notes.is_composite && rest.is_some_and(|rest| rest.starts_with('+'))
    }

    /// The other candidate that these key columns name.
    pub(super) fn other_candidate(&self, columns: &[String]) -> Option<&Rc<Self>> {
        self.others.tables.iter().find(|table| table.columns() == columns)
    }
}

impl Scenario {
    /// Whether the keys lack rows that the file reader rejected. The link field `rejected` keeps that once they are edited or shared.
    #[doc(hidden)]
    pub fn has_rejected_rows(&self) -> bool {
        let keys = self.literal_data();
        // Candidate columns come straight from the reader, and each has its own rejected rows.
        let is_linked = self.input.has_rejected_rows && self.drawn.is_none() && keys.others.tables.is_empty();
        is_linked || keys.notes.has_rejected_rows
    }

    /// How the keys are known to be damaged. The link field `damaged` keeps that once they are edited or shared.
    pub(crate) fn damage(&self) -> Option<Damage> {
        let keys = self.literal_data();
        keys.notes.damage.or(self.input.damage.filter(|_| self.drawn.is_none() && keys.others.tables.is_empty()))
    }

    /// Whether an export has changed the keys, so that no result about them holds.
    #[doc(hidden)]
    pub fn has_damaged_keys(&self) -> bool {
        self.damage().is_some()
    }

    /// Makes the candidate that topic A names the scenario's data, and every topic's key.
    pub(super) fn choose_candidate(&mut self) {
        static CHOSEN: Job<usize, Table> = Job::with_cache_size(2);
        let (key, candidates) = (self.a.keyed.columns.clone(), self.data.candidates());
        let is_named = |table: &&Rc<Table>| table.columns() == key && !Rc::ptr_eq(table, &self.data);
        let Some(position) = candidates.iter().position(is_named) else { return };
        let chosen = || {
            // The result is cached in the present table, so it must not refer to it.
            let detached = |table: &&Rc<Table>| {
                if Rc::ptr_eq(table, &self.data) {
                    Rc::new(table.with_others(Others::default()))
                } else {
                    Rc::clone(table)
                }
            };
            let mut tables: Vec<_> = candidates.iter().map(detached).collect();
            Ok(tables.remove(position).sharing_hashes(Others { tables, position }))
        };
        self.data = Budget::unlimited(|budget| CHOSEN.once((self.data.cache(), position), budget, 0, chosen));
        for id in (0..self.topic_count()).map_while(TopicId::new) {
            self.entry_mut(id).0.keyed.columns.clone_from(&key);
        }
    }
}
