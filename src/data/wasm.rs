//! The browser bindings of the key file parser. They only convert values, and form a second WebAssembly module that is loaded on demand.

use alloc::{
    boxed::Box,
    string::{String, ToString},
    vec::Vec,
};

use js_sys::{ArrayBuffer, Uint8Array};
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

use super::{
    Choice, Form, Gathered, Gatherer, Options, ReadColumn, Reading, SNIFF_LIMIT, Setting, Shape, Sight, Table, json,
    sniff, warnings,
};
use crate::{key::Format, report::label, scenario::table::name_columns};

/// Smaller than the standard one by kilobytes, and quick for many small pieces. Where both are one module, that has its own.
#[cfg(not(feature = "wasm"))]
#[global_allocator]
static ALLOCATOR: rlsf::GlobalTlsf = rlsf::GlobalTlsf::new();

/// The number of leading bytes of a file to pass for format detection.
#[wasm_bindgen(js_name = headLength)]
pub fn head_length() -> usize {
    SNIFF_LIMIT
}

/// A parser for one file: it detects the schema from the first bytes, then reads the whole file in chunks.
#[wasm_bindgen]
pub struct Reader {
    shape: Shape,
    gatherer: Option<Box<Gatherer>>,
    columns: Vec<u32>,
    weight: Option<u32>,
    seed: u64,
    sight: Option<Sight>,
    table: Table,
    seen: Option<Table>,
    /// The further candidate key columns, in file order, and their tables once the input is read.
    compared: Vec<u32>,
    others: Vec<Table>,
    /// What `sniff` was given. A parser from `fresh` has none.
    sniffed: Option<(Vec<u8>, String)>,
    /// The last result of `parse_ahead`.
    parsed: Vec<u8>,
}

#[wasm_bindgen]
impl Reader {
    /// Detects the schema from the start of a file. An unknown `form` id and an absent `header` mean "detect".
    #[wasm_bindgen(constructor)]
    pub fn new(head: &[u8], form: &str, header: Option<bool>) -> Result<Self, JsError> {
        let options = Options { form: Form::from_id(form), header, ..Options::default() };
        sniff(head, &options).map(Self::of).map_err(|_| JsError::new("no such column"))
    }

    /// Like [`new`](Self::new), with [`Options`] as `name=value` pairs separated by NUL. `None` if one names an unknown column.
    pub fn sniff(head: Vec<u8>, settings: String) -> Option<Self> {
        let mut options = Options::default();
        for (name, value) in settings.split('\0').filter_map(|setting| setting.split_once('=')) {
            options.set(name, value);
        }
        let shape = sniff(&head, &options).ok()?;
        Some(Self { sniffed: Some((head, settings)), ..Self::of(shape) })
    }

    /// Whether [`sniff`](Self::sniff) made it from these arguments.
    #[wasm_bindgen(js_name = isSniffedFrom)]
    pub fn is_sniffed_from(&self, head: &[u8], settings: &str) -> bool {
        self.sniffed.as_ref().is_some_and(|sniffed| sniffed.0 == head && sniffed.1 == settings)
    }

    /// A parser with the same schema that has read nothing yet.
    #[must_use]
    pub fn fresh(&self) -> Self {
        Self::of(self.shape.clone())
    }

    /// The warnings, first rows, banner lines and candidate keys as JSON, once the input is read.
    pub fn review(&self) -> String {
        let Self { shape, table, .. } = self;
        let settings = |all: &[Setting]| all.iter().map(|(name, value)| json!({ *name: value })).collect::<Value>();
        let warnings = warnings(shape, table).into_iter().map(|warning| {
            json!({
                "kind": warning.kind.id(),
                "subject": label(warning.subject.as_bytes()),
                "count": warning.count,
                "alternative": settings(&warning.alternative),
                "confirm": settings(warning.confirm.as_slice()),
            })
        });
        let shown = |cell: &Option<String>| cell.as_ref().map(|text| label(text.as_bytes()));
        let preview = shape.preview.iter().map(|row| json!({ "cells": row.iter().map(shown).collect::<Value>() }));
        json::to_string(&json!({
            "warnings": warnings.collect::<Value>(),
            "preview": preview.collect::<Value>(),
            "banners": table.passed,
            "bannerLines": table.passed_lines,
            "base64": shape.coding.base64,
            "keyFormat": table.key_format().map_or("", Format::id),
            "candidates": shape.candidates(),
            "compared": self.compared.iter().copied().filter(|place| (*place as usize) < shape.width()).collect::<Value>(),
            "repeatingIds": shape.repeating_ids,
            "isKeyGuessed": shape.is_key_guessed,
        }))
    }

    fn of(shape: Shape) -> Self {
        Self {
            shape,
            gatherer: None,
            columns: Vec::new(),
            weight: None,
            seed: 0,
            sight: None,
            table: Table::default(),
            seen: None,
            compared: Vec::new(),
            others: Vec::new(),
            sniffed: None,
            parsed: Vec::new(),
        }
    }

    /// The detected schema as JSON; see [`Shape::to_json`].
    pub fn shape(&self) -> String {
        self.shape.to_json()
    }

    /// Sets a random seed against crafted hash collisions; see [`Gatherer::with_seed`].
    pub fn seed(&mut self, seed: u64) {
        self.seed = seed;
    }

    /// Also collects each record's partition, from the columns at these indexes. Call it before [`begin`](Self::begin).
    pub fn see(&mut self, key: u32, partition: u32, offset: Option<u32>, time: Option<u32>) {
        self.sight = Some(Sight { key, partition, offset, time });
    }

    /// Also counts the candidate key columns and the `added` ones, apart from `key`. Call it before [`begin`](Self::begin).
    pub fn compare(&mut self, key: u32, added: &[u32]) {
        let is_compared =
            |place: &u32| *place != key && (self.shape.candidates().contains(place) || added.contains(place));
        self.compared = (0..self.shape.columns.len() as u32).filter(is_compared).collect();
    }

    /// Also counts a column together with another id. Call it after [`compare`](Self::compare).
    #[wasm_bindgen(js_name = addComposite)]
    pub fn add_composite(&mut self, column: u32) {
        self.compared.extend(self.shape.add_composite(column));
    }

    /// Starts reading a file of `size` bytes from its first byte, with the selected columns and weight column at these indexes.
    pub fn begin(&mut self, columns: Vec<u32>, weight: Option<u32>, size: f64) {
        self.columns.clone_from(&columns);
        self.weight = weight;
        self.gatherer = Some(Box::new(
            Gatherer::comparing(&self.shape, &Choice { columns, weight }, self.sight.as_ref(), &self.compared)
                .with_seed(self.seed)
                .decoding_longs(true)
                .for_size(size as usize),
        ));
    }

    /// Parses the next chunk of the file.
    pub fn feed(&mut self, chunk: &[u8]) {
        if let Some(gatherer) = &mut self.gatherer {
            gatherer.feed(chunk);
        }
    }

    /// Parses any chunk for another worker's `feedParsed`. The result is a view of `spare`, if it fits.
    #[wasm_bindgen(js_name = parseAhead)]
    pub fn parse_ahead(&mut self, chunk: &[u8], spare: Option<ArrayBuffer>) -> Uint8Array {
        if let Some(gatherer) = &mut self.gatherer {
            gatherer.parse_ahead(chunk, &mut self.parsed);
        }
        let length = self.parsed.len() as u32;
        let buffer =
            spare.filter(|spare| spare.byte_length() >= length).unwrap_or_else(|| ArrayBuffer::new(2 * length));
        let out = Uint8Array::new_with_byte_offset_and_length(&buffer, 0, length);
        out.copy_from(&self.parsed);
        out
    }

    /// Like `feed`, with the result of another worker's `parseAhead` for this chunk.
    #[wasm_bindgen(js_name = feedParsed)]
    pub fn feed_parsed(&mut self, chunk: &[u8], parsed: &[u8]) {
        if let Some(gatherer) = &mut self.gatherer {
            gatherer.feed_parsed(chunk, parsed);
        }
    }

    /// The number of rows read so far.
    pub fn rows(&self) -> u32 {
        self.gatherer.as_ref().map_or(0, |gatherer| gatherer.rows_read())
    }

    /// Parses any buffered input, and returns the row counts and diagnostics as JSON; see [`Table::to_json`].
    pub fn finish(&mut self) -> String {
        if let Some(gatherer) = self.gatherer.take() {
            Gathered { table: self.table, seen: self.seen, compared: self.others } = gatherer.finish_all();
            let others = self.others.iter_mut().zip(self.compared.chunks(1));
            for (table, places) in others.chain([(&mut self.table, &self.columns[..])]) {
                // The numbers that stood beside them when they were chosen.
                name_columns(&mut table.names, places.iter().map(|place| place.saturating_add(1)));
                if let ([name], [place], true) = (&mut table.names[..], places, self.shape.is_table)
                    && name.is_empty()
                {
                    *name = (place + 1).to_string();
                }
            }
        }
        self.table.to_json()
    }

    /// The summary of how the file was read, as JSON; see [`Reading::to_json`]. `Language.reading` turns it into text.
    pub fn reading(&self) -> String {
        // Further columns are kept to choose from; the key is the one that was found among them.
        let found = self.shape.proposal().columns.into_iter().filter(|place| self.columns.contains(place));
        let found: Vec<u32> = found.collect();
        let columns = if found.is_empty() { self.columns.clone() } else { found };
        let choice = Choice { columns, weight: self.weight };
        let mut reading = Reading::of(&self.shape, &choice, &self.table);
        // Somebody may have said that what looks like a count is a partition.
        reading.partition = self.sight.map(|sight| ReadColumn {
            place: sight.partition,
            name: self.shape.columns.get(sight.partition as usize).map_or_default(|column| column.name.clone()),
        });
        reading.to_json()
    }

    /// The observed records as an encoded table for `Given`; `None` if no record has a partition.
    pub fn seen(&self) -> Option<Vec<u8>> {
        self.seen.as_ref().map(Table::to_bytes)
    }

    /// The rows, encoded for `Session.give`. They are written directly to JavaScript memory, since they may fill half of the module's.
    ///
    /// One table is encoded as by [`Table::to_bytes`]. With compared columns, `CPC1` and the key's position among them come first, and
    /// each table follows its length.
    pub fn table(&self) -> Uint8Array {
        let key = self.compared.partition_point(|place| Some(place) < self.columns.first());
        let mut tables: Vec<_> = self.others.iter().collect();
        tables.insert(key, &self.table);
        let is_framed = tables.len() > 1;
        let frame = if is_framed { 8 + 4 * tables.len() } else { 0 };
        let out = Uint8Array::new_with_length((frame + tables.iter().map(|table| table.size()).sum::<usize>()) as u32);
        let mut end = 0;
        let mut write = |piece: &[u8]| {
            let begin = end;
            end += piece.len() as u32;
            out.subarray(begin, end).copy_from(piece);
        };
        if is_framed {
            write(&[*b"CPC1", (key as u32).to_le_bytes()].concat());
        }
        for table in tables {
            if is_framed {
                write(&(table.size() as u32).to_le_bytes());
            }
            table.pieces(&mut write);
        }
        out
    }
}
