//! A table as bytes, in which form the file reader hands it to the engine.

use alloc::{string::String, vec, vec::Vec};
use core::ops::Range;

use super::{ColumnNotes, MAX_COLUMNS, NULL, Table, Weight, name_columns};

const MAGIC: &[u8] = b"CPT1";
/// Starts the encoding of candidate key columns.
const CANDIDATES_MAGIC: &[u8] = b"CPC1";
/// The number of weights or offsets that are decoded at a time.
const BATCH: usize = 1 << 13;

/// Bytes that may be outside this module's memory. Each part is copied once, to the place where it stays.
struct Encoded<'a> {
    copy: &'a dyn Fn(Range<usize>) -> Vec<u8>,
    rest: Range<usize>,
}

impl Encoded<'_> {
    fn split_off(&mut self, length: usize) -> Option<Self> {
        let start = self.rest.start;
        self.rest.start = (length <= self.rest.len()).then(|| start + length)?;
        Some(Self { copy: self.copy, rest: start..self.rest.start })
    }

    fn bytes(&mut self, length: usize) -> Option<Vec<u8>> {
        Some((self.copy)(self.split_off(length)?.rest))
    }

    fn number(&mut self) -> Option<usize> {
        Some(u32::from_le_bytes(*self.bytes(4)?.first_chunk()?) as usize)
    }

    /// Decodes `count` numbers of `N` bytes.
    fn numbers<T, const N: usize>(&mut self, count: usize, mut decode: impl FnMut([u8; N]) -> T) -> Option<Vec<T>> {
        let mut encoded = self.split_off(count.checked_mul(N)?)?;
        let mut numbers = Vec::with_capacity(count);
        while !encoded.rest.is_empty() {
            append(&mut numbers, &encoded.bytes(encoded.rest.len().min(BATCH * N))?, &mut decode);
        }
        Some(numbers)
    }
}

/// A function of its own, because a browser switches to optimized code only between calls.
#[inline(never)]
fn append<T, const N: usize>(numbers: &mut Vec<T>, bytes: &[u8], decode: &mut impl FnMut([u8; N]) -> T) {
    for number in bytes.as_chunks().0 {
        numbers.push(decode(*number));
    }
}

impl Table {
    /// The inverse of [`from_bytes`](Self::from_bytes).
    pub(crate) fn to_bytes(&self) -> Vec<u8> {
        let length = |length: usize| (length as u32).to_le_bytes();
        let mut bytes = [MAGIC, &length(self.columns.len()), &length(self.len())].concat();
        bytes.extend(self.columns.iter().flat_map(|name| length(name.len()).into_iter().chain(name.bytes())));
        bytes.extend(self.weights.iter().flat_map(|weight| weight.thousandths().to_le_bytes()));
        bytes.extend(self.ends.iter().flat_map(|end| end.to_le_bytes()));
        bytes.extend(&*self.cells);
        bytes.extend(self.notes.to_byte());
        bytes
    }

    /// Decodes the output of `data::Table::to_bytes`; `None` if the bytes are invalid or have more than [`MAX_COLUMNS`] columns.
    ///
    /// All numbers are little-endian. The parts are:
    ///
    /// - `CPT1`, then the number of columns and the number of rows (32 bits each)
    /// - for each column, the length of its name (32 bits) and the name
    /// - the weights in thousandths (64 bits each)
    /// - row by row, the end offset of each cell (32 bits, with the highest bit set for null)
    /// - the bytes of the cells
    /// - optionally one byte with what the file reader found out about the key column
    ///
    /// [Candidate key columns](Self::from_candidates) are `CPC1`, the key's index, and each table after its length (32 bits each).
    ///
    /// ```
    /// use copartition::scenario::Table;
    /// assert_eq!(Table::from_bytes(b"key,1\n"), None);
    /// ```
    #[doc(hidden)]
    pub fn from_bytes(bytes: &[u8]) -> Option<Self> {
        Self::from_parts(bytes.len(), &|range| bytes[range].to_vec())
    }

    /// The same for `length` bytes, of which `copy` returns any part.
    pub(crate) fn from_parts(length: usize, copy: &dyn Fn(Range<usize>) -> Vec<u8>) -> Option<Self> {
        let mut encoded = Encoded { copy, rest: 0..length };
        if encoded.bytes(CANDIDATES_MAGIC.len())? != CANDIDATES_MAGIC {
            return Self::decode(Encoded { copy, rest: 0..length });
        }
        let (key, mut tables) = (encoded.number()?, Vec::new());
        while let Some(length) = encoded.number() {
            tables.push(Self::decode(encoded.split_off(length)?)?);
        }
        Self::from_candidates(tables, key)
    }

    fn decode(mut encoded: Encoded) -> Option<Self> {
        encoded.bytes(MAGIC.len()).filter(|magic| magic == MAGIC)?;
        let (width, rows) = (encoded.number().filter(|width| *width <= MAX_COLUMNS)?, encoded.number()?);
        let mut columns = Vec::new();
        for _ in 0..width {
            let length = encoded.number()?;
            columns.push(String::from_utf8_lossy(&encoded.bytes(length)?).into_owned());
        }
        name_columns(&mut columns, 1..);
        let weights = encoded.numbers(rows, |bytes| {
            // In a build for size, `min` would be a call.
            let (thousandths, max) = (u64::from_le_bytes(bytes), Weight::MAX_SUM.thousandths());
            Weight::from_thousandths(if thousandths < max { thousandths } else { max })
        })?;
        let (mut is_ordered, mut length) = (true, 0);
        let mut ends = encoded.numbers(rows.checked_mul(width)?, |bytes| {
            let end = u32::from_le_bytes(bytes);
            is_ordered &= length <= end & !NULL;
            length = end & !NULL;
            end
        })?;
        if columns.is_empty() && rows > 0 {
            // Rows that are nothing but weights are records without a key.
            columns.push(String::new());
            ends = vec![NULL; rows];
        }
        let cells = encoded.bytes(length as usize).filter(|_| is_ordered)?.into();
        let notes = match encoded.bytes(1).as_deref() {
            Some(&[byte]) => ColumnNotes::from_byte(byte)?,
            _ => ColumnNotes::default(),
        };
        encoded.rest.is_empty().then(|| Self { columns, cells, ends, weights, notes, ..Self::default() })
    }
}
