//! Aggregates the whole input into distinct keys, their weights and their observed partitions.
//!
//! The input is read in [`blocks`], whose rows a [`Gatherer`] counts.

mod blocks;
mod count;
mod key;
mod observed;
mod rows;
mod select;
mod total;
mod warnings;

use alloc::{vec, vec::Vec};

use super::{
    format::reader::Reader,
    model::{Choice, Code, Dialect, Form, Shape, Sight},
    table::Table,
};
pub use blocks::{BlockCounter, BlockParser, Sequencer};
use count::Count;
use select::Selector;
pub use warnings::warnings;

/// The most bytes that are parsed before their keys are counted, so that those stay in the processor's cache.
const MAX_BLOCK: usize = 1 << 18;

/// A streaming parser that aggregates a file of keys into distinct rows and sums their [weights](crate::scenario::Weight).
///
/// Create it from a detected [`Shape`], [`feed`](Self::feed) it the whole input from the first byte, and call [`finish`](Self::finish).
/// Chunks may be split at any byte.
///
/// ```
/// use copartition::data::{Choice, Gatherer, look};
///
/// let file = b"{\"region\":\"medan\",\"customer\":7}\n{\"customer\":7}\n{\"customer\":7}\n";
/// let mut gatherer = Gatherer::new(&look(file), &Choice { columns: vec![1, 0], weight: None });
/// gatherer.feed(file);
/// let table = gatherer.finish();
/// assert_eq!(table.names, ["customer", "region"]);
/// let rows: Vec<_> = table.iter().map(|(cells, weight)| (cells, weight.thousandths())).collect();
/// assert_eq!(rows[0], (vec![Some(&b"7"[..]), Some(b"medan")], 1_000));
/// assert_eq!(rows[1], (vec![Some(&b"7"[..]), None], 2_000));
/// ```
#[doc(alias = "aggregator", alias = "parser")]
pub struct Gatherer {
    sequencer: Sequencer,
    /// The first is the chosen columns'.
    counters: Vec<BlockCounter>,
    /// Holds a block on its way to or from another gatherer.
    ahead: BlockParser,
    form: Form,
    decodes_longs: bool,
}

/// All that a [`Gatherer`] has read.
#[doc(hidden)]
pub struct Gathered {
    /// The chosen columns.
    pub table: Table,
    /// The observed partitions; see [`Gatherer::finish_seeing`].
    pub seen: Option<Table>,
    /// Each compared column, as if it had been read alone.
    pub compared: Vec<Table>,
}

impl Gatherer {
    /// Creates a parser for an input with this schema and column selection. A column that the schema lacks is missing from every row.
    pub fn new(shape: &Shape, choice: &Choice) -> Self {
        Self::seeing(shape, choice, None)
    }

    /// Like [`new`](Self::new), and also collects each record's partition from the columns in `sight`. See [`Gatherer::finish_seeing`].
    ///
    /// ```
    /// use copartition::{data::{Gatherer, look}, scenario::{Seen, Table}};
    ///
    /// let file = b"{\"partition\":3,\"ts\":1760000000000,\"key\":\"c-7\"}\n{\"partition\":0,\"ts\":1760000000001,\"key\":\"c-9\"}\n";
    /// let shape = look(file);
    /// let mut gatherer = Gatherer::seeing(&shape, &shape.proposal(), shape.sight().as_ref());
    /// gatherer.feed(file);
    /// let (table, seen) = gatherer.finish_seeing();
    /// assert_eq!(table.len(), 2);
    /// let seen = seen.and_then(|seen| Table::from_bytes(&seen.to_bytes())).ok_or("partitions")?;
    /// let seen = Seen::new(seen, "a.seen", &mut Vec::new());
    /// assert_eq!(seen.at(0).map(|one| (one.partition, one.times)), Some((3, Some([1_760_000_000_000; 2]))));
    /// # Ok::<(), &str>(())
    /// ```
    pub fn seeing(shape: &Shape, choice: &Choice, sight: Option<&Sight>) -> Self {
        Self::comparing(shape, choice, sight, &[])
    }

    /// Like [`seeing`](Self::seeing), and also counts each of the `compared` columns in the same pass. See [`Gatherer::finish_all`].
    #[doc(hidden)]
    pub fn comparing(shape: &Shape, choice: &Choice, sight: Option<&Sight>, compared: &[u32]) -> Self {
        let columns = choice.columns.iter().copied().take(Choice::COLUMNS).collect();
        let others = compared.iter().map(|column| (vec![*column], None));
        let mut names = Vec::new();
        let (selectors, counters) = ([(columns, sight)].into_iter().chain(others).enumerate())
            .map(|(selector, (columns, sight))| {
                let choice = Choice { columns, weight: choice.weight };
                let count = Count::new(shape, &choice, sight.is_some());
                (Selector::new(shape, &choice, sight, &mut names), BlockCounter { count, selector })
            })
            .unzip();
        let form = shape.form;
        let reader = Reader::new(Dialect { form, ..shape.dialect.clone() }, shape.width(), shape.header, names);
        let sequencer = Sequencer::new(shape.encoding, reader, selectors);
        Self { ahead: sequencer.block_parser(), sequencer, counters, form, decodes_longs: false }
    }

    /// Seeds the hash table that finds duplicate rows. Call it before the first [`feed`](Self::feed).
    ///
    /// A random seed protects against input crafted to cause hash collisions. The result is the same with any seed.
    #[must_use]
    pub fn with_seed(mut self, seed: u64) -> Self {
        self.counters.iter_mut().for_each(|counter| counter.count.seed(seed));
        self
    }

    /// Optimizes for a large input of `bytes` bytes, or 0 if the size is unknown. Call it before the first [`feed`](Self::feed).
    ///
    /// If most rows turn out to be distinct, memory for all of them is then allocated at once.
    ///
    /// ```
    /// use copartition::data::{Gatherer, look};
    ///
    /// let file = b"BBCA\nBBRI\nBBCA\n";
    /// let shape = look(file);
    /// let mut gatherer = Gatherer::new(&shape, &shape.proposal()).for_size(file.len());
    /// gatherer.feed(file);
    /// assert_eq!(gatherer.finish().len(), 2);
    /// ```
    #[must_use]
    pub fn for_size(mut self, bytes: usize) -> Self {
        self.sequencer.size = bytes;
        self
    }

    /// Parses the next chunk of the input, which may end anywhere. It never fails: problems are recorded in [`Table::notes`].
    pub fn feed(&mut self, chunk: &[u8]) {
        for block in chunk.chunks(MAX_BLOCK) {
            let parser = self.sequencer.read(block);
            self.counters.iter_mut().for_each(|counter| counter.add(parser));
        }
    }

    /// Parses any chunk of the input for another gatherer with the same settings, and writes the result to `parsed`.
    #[doc(hidden)]
    pub fn parse_ahead(&mut self, chunk: &[u8], parsed: &mut Vec<u8>) {
        parsed.clear();
        self.ahead.parse(after_first_line(chunk).1);
        self.ahead.carry(parsed);
    }

    /// Like [`feed`](Self::feed), with what [`parse_ahead`](Self::parse_ahead) has made of this chunk.
    #[doc(hidden)]
    pub fn feed_parsed(&mut self, chunk: &[u8], mut parsed: &[u8]) {
        let (first_line, block) = after_first_line(chunk);
        self.feed(first_line);
        self.ahead.carry(&mut parsed);
        self.sequencer.accept(block, &mut self.ahead);
        self.counters.iter_mut().for_each(|counter| counter.add(&self.ahead));
    }

    /// The steps of [`feed`](Self::feed), for running them on several threads.
    #[doc(hidden)]
    pub fn stages(&mut self) -> (&mut Sequencer, &mut [BlockCounter]) {
        (&mut self.sequencer, &mut self.counters)
    }

    /// The number of rows read so far, for showing progress.
    #[cfg(all(feature = "reader", target_arch = "wasm32"))]
    pub(crate) fn rows_read(&self) -> u32 {
        self.counters.first().map_or(0, |counter| counter.count.table.rows_read)
    }

    /// Parses any buffered input and returns the table.
    pub fn finish(self) -> Table {
        self.finish_seeing().0
    }

    /// Like [`finish`](Self::finish), and also returns the partitions that the records were read from, with one row per key and partition.
    ///
    /// That table is `None` if no record has a partition, or the parser was not given a [`Sight`]. It has the columns that
    /// [`Seen::new`](crate::scenario::Seen::new) expects.
    pub fn finish_seeing(self) -> (Table, Option<Table>) {
        let Gathered { table, seen, .. } = self.finish_all();
        (table, seen)
    }

    /// Like [`finish_seeing`](Self::finish_seeing), and also returns the compared columns.
    #[doc(hidden)]
    pub fn finish_all(mut self) -> Gathered {
        let end = self.sequencer.finish(|parser| self.counters.iter_mut().for_each(|counter| counter.add(parser)));
        let mut tables = self.counters.into_iter().map(|BlockCounter { mut count, selector }| {
            if let Some(line) = end.cut_character.filter(|_| !matches!(self.form, Form::Empty | Form::Binary)) {
                count.note(line, Code::CutCharacter);
            }
            count.finish(&end.tail, end.empty_lines, self.decodes_longs && selector == 0)
        });
        let (table, seen) = tables.next().unwrap_or_default();
        Gathered { table, seen, compared: tables.map(|(table, _)| table).collect() }
    }

    /// Decodes keys as the numbers that `LongSerializer` wrote, if every key has eight bytes and at least one is not printable UTF-8.
    /// It is off by default. [`Table::key_format`] says whether the keys were decoded.
    #[must_use]
    pub fn decoding_longs(self, decodes_longs: bool) -> Self {
        Self { decodes_longs, ..self }
    }
}

/// Splits a chunk after its first line feed, where a row is likely to start.
fn after_first_line(chunk: &[u8]) -> (&[u8], &[u8]) {
    chunk.split_at(memchr::memchr(b'\n', chunk).map_or(chunk.len(), |at| at + 1))
}
