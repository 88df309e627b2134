//! The three steps by which a block of the input is read. Each can run on another thread.
//!
//! 1. A [`BlockParser`] splits it into rows and selects their keys. Any number of blocks can be parsed at once.
//! 2. The [`Sequencer`] takes the blocks in order, and checks that each did start a row.
//! 3. A [`BlockCounter`] for each table counts the keys, also in order. The tables are independent.

use alloc::vec::Vec;
use core::mem::swap;

use super::{count::Count, select::Selector, total::Tail};
use crate::data::{
    carry::{Carry, Wire},
    format::reader::Reader,
    model::Encoding,
    text::decode::Decoder,
};

/// Parses a block ahead of its turn, and holds its rows until they are counted.
#[doc(hidden)]
#[derive(Clone)]
pub struct BlockParser {
    reader: Reader,
    selectors: Vec<Selector>,
    /// Whether the format can be parsed from the start of any row.
    is_splittable: bool,
    /// What to add to the rows' line numbers.
    line_offset: u32,
    /// The input's size as a multiple of what is read with this block, if more is known to follow.
    growth: Option<f64>,
}

impl BlockParser {
    /// Parses a block on the assumption that it starts a row, which is likely after a line feed.
    pub fn parse(&mut self, block: &[u8]) {
        if self.is_splittable {
            self.reader.restart();
            self.read(|reader, selectors| reader.feed(block, selectors));
        }
    }

    /// Sends the parsed block to a parser with other memory, or receives it.
    pub(super) fn carry(&mut self, wire: &mut impl Wire) {
        if self.is_splittable {
            self.reader.carry_position(wire);
            self.selectors.iter_mut().for_each(|selector| selector.rows.carry(wire));
        }
    }

    /// Replaces the selected rows with those that `read` gives.
    fn read(&mut self, read: impl FnOnce(&mut Reader, &mut Vec<Selector>)) -> &Self {
        self.selectors.iter_mut().for_each(Selector::clear);
        read(&mut self.reader, &mut self.selectors);
        self
    }
}

/// Follows the input from its first byte, and so knows where each block really starts.
#[doc(hidden)]
pub struct Sequencer {
    decoder: Decoder,
    parser: BlockParser,
    tail: Tail,
    /// The input's size in bytes, or 0 if it is unknown.
    pub(super) size: usize,
    /// The number of bytes read.
    fed: usize,
}

/// What is known once the input has ended.
pub(super) struct End {
    pub tail: Tail,
    pub empty_lines: u32,
    /// The last line, if it ends inside a character.
    pub cut_character: Option<u32>,
}

impl Sequencer {
    pub(super) fn new(encoding: Encoding, reader: Reader, selectors: Vec<Selector>) -> Self {
        let is_splittable = reader.has_independent_rows() && !encoding.is_utf16();
        let parser = BlockParser { reader, selectors, is_splittable, line_offset: 0, growth: None };
        Self { decoder: Decoder::new(encoding), parser, tail: Tail::default(), size: 0, fed: 0 }
    }

    /// A parser for blocks of this input.
    pub fn block_parser(&self) -> BlockParser {
        self.parser.clone()
    }

    /// Takes the next block, which `parser` has parsed last. If it started inside a row, it is parsed again. Either way, `parser` then has
    /// its rows.
    pub fn accept(&mut self, block: &[u8], parser: &mut BlockParser) {
        if parser.is_splittable && self.parser.reader.is_between_rows() {
            parser.line_offset = self.parser.reader.append(&parser.reader);
            self.tail.feed(block);
            parser.growth = self.advance(block.len());
        } else {
            (parser.line_offset, parser.growth) = (0, self.read(block).growth);
            swap(&mut parser.selectors, &mut self.parser.selectors);
        }
    }

    /// Parses the next block.
    pub(super) fn read(&mut self, block: &[u8]) -> &BlockParser {
        self.parser.growth = self.advance(block.len());
        let text = self.decoder.feed(block);
        self.tail.feed(&text);
        self.parser.read(|reader, selectors| reader.feed(&text, selectors))
    }

    fn advance(&mut self, bytes: usize) -> Option<f64> {
        self.fed = self.fed.saturating_add(bytes);
        (self.size > self.fed).then(|| self.size as f64 / self.fed as f64)
    }

    /// Parses what is still buffered, and passes its rows to `count`.
    pub(super) fn finish(mut self, mut count: impl FnMut(&BlockParser)) -> End {
        let (rest, is_cut) = self.decoder.finish();
        self.tail.feed(&rest);
        self.parser.growth = None;
        count(self.parser.read(|reader, selectors| reader.feed(&rest, selectors)));
        let cut_character = is_cut.then_some(self.parser.reader.line());
        count(self.parser.read(|reader, selectors| reader.finish(selectors)));
        End { tail: self.tail, empty_lines: self.parser.reader.empty_lines(), cut_character }
    }
}

/// Counts the keys of one table.
#[doc(hidden)]
pub struct BlockCounter {
    pub(super) count: Count,
    /// Its index among a parser's selectors.
    pub(super) selector: usize,
}

impl BlockCounter {
    /// Adds the next block that the [`Sequencer`] has accepted.
    pub fn add(&mut self, parser: &BlockParser) {
        self.count.add(&parser.selectors[self.selector].rows, parser.line_offset);
        if let Some(factor) = parser.growth {
            self.count.reserve(factor);
        }
    }
}
