//! What a page is told, as JSON. It is so little that it is written by hand.

use alloc::string::{String, ToString};

use super::{
    model::Shape,
    reading::{ReadColumn, Reading},
    table::Table,
};

impl Shape {
    /// The schema and its [proposed columns](Shape::proposal) as JSON.
    ///
    /// ```
    /// let shape = copartition::data::look(b"BBCA\n");
    /// assert_eq!(
    ///     shape.to_json(),
    ///     concat!(
    ///         r#"{"encoding":"plain","form":"lines","header":false,"#,
    ///         r#""columns":[{"name":"","examples":["BBCA"],"isNumber":false,"isWeight":false}],"#,
    ///         r#""proposal":{"columns":[0],"weight":null}}"#,
    ///     )
    /// );
    /// ```
    pub fn to_json(&self) -> String {
        let proposal = self.proposal();
        let mut out = Out::default();
        out.text("{", "encoding", self.encoding.id());
        out.text(",", "form", self.form.id());
        out.flag(",", "header", self.header);
        out.list(",", "columns", &self.columns, |out, column| {
            out.text("{", "name", &column.name);
            out.list(",", "examples", &column.examples, |out, example| out.string(example));
            out.flag(",", "isNumber", column.is_number);
            out.flag(",", "isWeight", column.is_weight);
            out.put("}");
        });
        out.name(",", "proposal");
        out.counts("{", "columns", &proposal.columns);
        out.name(",", "weight");
        match proposal.weight {
            Some(place) => out.number(place),
            None => out.put("null"),
        }
        out.put("}");
        if let Some(sight) = self.sight() {
            out.count(",\"sight\":{", "key", sight.key);
            out.count(",", "partition", sight.partition);
            for (name, place) in [("offset", sight.offset), ("time", sight.time)] {
                out.name(",", name);
                out.put(&place.map_or_else(|| "null".into(), |place| place.to_string()));
            }
            out.put("}");
        }
        out.put("}");
        out.0
    }
}

impl Table {
    /// The row counts and diagnostics as JSON. The rows themselves are in [`Table::to_bytes`].
    ///
    /// ```
    /// use copartition::data::{Gatherer, look};
    ///
    /// let shape = look(b"BBCA,1\n");
    /// let mut gatherer = Gatherer::new(&shape, &shape.proposal());
    /// gatherer.feed(b"BBCA,1\nBBCA,2\nBBRI\n");
    /// assert_eq!(
    ///     gatherer.finish().to_json(),
    ///     r#"{"rowsRead":2,"rowsUnread":1,"distinct":1,"notes":[{"code":"too-few-fields","count":1,"lines":[3]}]}"#
    /// );
    /// ```
    pub fn to_json(&self) -> String {
        let mut out = Out::default();
        out.count("{", "rowsRead", self.rows_read);
        out.count(",", "rowsUnread", self.rows_unread);
        out.count(",", "distinct", self.len() as u32);
        out.list(",", "notes", &self.notes, |out, note| {
            out.text("{", "code", note.code.id());
            out.count(",", "count", note.count);
            out.counts(",", "lines", &note.lines);
            out.put("}");
        });
        out.put("}");
        out.0
    }
}

impl Reading {
    /// The summary as JSON, in the same form as its `Serialize` implementation.
    pub fn to_json(&self) -> String {
        let mut out = Out::default();
        let column = |out: &mut Out, column: &ReadColumn| {
            out.count("{", "place", column.place);
            out.text(",", "name", &column.name);
            out.put("}");
        };
        out.text("{", "form", &self.form);
        out.list(",", "key", &self.key, column);
        for (name, read) in [("weight", &self.weight), ("partition", &self.partition)] {
            out.name(",", name);
            match read {
                Some(read) => column(&mut out, read),
                None => out.put("null"),
            }
        }
        let counts = [
            ("columns", self.columns),
            ("rows", self.rows),
            ("passed", self.passed),
            ("unread", self.unread),
            ("cut", self.cut),
        ];
        for (name, count) in counts {
            out.count(",", name, count);
        }
        out.name(",", "doubt");
        match &self.doubt {
            Some(doubt) => {
                out.count("{", "column", doubt.column);
                out.text(",", "key", &doubt.key);
                out.text(",", "number", &doubt.number);
                out.put("}");
            }
            None => out.put("null"),
        }
        out.put("}");
        out.0
    }
}

/// What the import view shows besides the shape and the diagnostics.
#[cfg(all(feature = "reader", target_arch = "wasm32"))]
pub(super) fn review(shape: &Shape, table: &Table) -> String {
    use crate::report::label;

    let mut out = Out::default();
    let setting = |out: &mut Out, (name, value): &super::model::Setting| {
        out.text("{", name, value);
        out.put("}");
    };
    out.list("{", "warnings", &super::aggregate::warnings(shape, table), |out, warning| {
        out.text("{", "kind", warning.kind.id());
        out.text(",", "subject", &label(warning.subject.as_bytes()));
        out.count(",", "count", warning.count);
        out.list(",", "alternative", &warning.alternative, setting);
        out.list(",", "confirm", warning.confirm.as_slice(), setting);
        out.put("}");
    });
    out.list(",", "preview", &shape.preview, |out, row| {
        out.list("{", "cells", row, |out, cell| match cell {
            Some(text) => out.string(&label(text.as_bytes())),
            None => out.put("null"),
        });
        out.put("}");
    });
    out.count(",", "banners", table.passed);
    out.counts(",", "bannerLines", &table.passed_lines);
    out.flag(",", "base64", shape.coding.base64);
    out.text(",", "keyFormat", table.key_format().map_or("", crate::key::Format::id));
    out.put("}");
    out.0
}

/// Text that becomes JSON. Each field is written with what stands before it.
#[derive(Default)]
struct Out(String);

impl Out {
    fn put(&mut self, text: &str) {
        self.0.push_str(text);
    }

    fn name(&mut self, before: &str, name: &str) {
        self.put(before);
        self.string(name);
        self.put(":");
    }

    fn text(&mut self, before: &str, name: &str, text: &str) {
        self.name(before, name);
        self.string(text);
    }

    fn flag(&mut self, before: &str, name: &str, flag: bool) {
        self.name(before, name);
        self.put(if flag { "true" } else { "false" });
    }

    fn count(&mut self, before: &str, name: &str, count: u32) {
        self.name(before, name);
        self.number(count);
    }

    fn counts(&mut self, before: &str, name: &str, counts: &[u32]) {
        self.list(before, name, counts, |out, count| out.number(*count));
    }

    fn list<T>(&mut self, before: &str, name: &str, items: &[T], write: impl Fn(&mut Self, &T)) {
        self.name(before, name);
        let mut between = "[";
        for item in items {
            self.put(between);
            write(self, item);
            between = ",";
        }
        self.put(if items.is_empty() { "[]" } else { "]" });
    }

    fn string(&mut self, text: &str) {
        self.0.push('"');
        for char in text.chars() {
            if char < ' ' {
                self.put(if char < '\x10' { "\\u000" } else { "\\u001" });
                self.0.extend(char::from_digit(char as u32 % 16, 16));
                continue;
            }
            if matches!(char, '"' | '\\') {
                self.0.push('\\');
            }
            self.0.push(char);
        }
        self.0.push('"');
    }

    fn number(&mut self, number: u32) {
        self.put(&number.to_string());
    }
}
