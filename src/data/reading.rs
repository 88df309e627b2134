//! What was read, for one line beside the keys: the form, the key, the weight, and how much was passed over.

use alloc::{borrow::Cow, string::String, vec::Vec};

use hifijson::{SliceLexer, token::Lex as _, value};
use serde::Serialize;

use super::{
    model::{Choice, Code, Doubt, Shape},
    table::Table,
};

/// A column that was used.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ReadColumn {
    /// Its place, from 0.
    pub place: u32,
    /// Its name; empty where the file has none.
    pub name: String,
}

/// What was read of a file or a pasted text.
///
/// ```
/// use copartition::data::read;
///
/// let (_, reading) = read(b" region  | count \n---------+-------\n jakarta |  1204\n medan   |   377\n(2 rows)\n");
/// assert_eq!((reading.form.as_str(), reading.key[0].name.as_str()), ("psql", "region"));
/// assert_eq!(reading.weight.map(|weight| weight.name).as_deref(), Some("count"));
/// assert_eq!((reading.rows, reading.passed), (2, 1));
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Reading {
    /// What printed it, such as `psql` or `kcat`, or else the name of its form, such as `comma`.
    pub form: String,
    /// The columns of the key.
    pub key: Vec<ReadColumn>,
    /// The column of the weight; `None` where each row counts once.
    pub weight: Option<ReadColumn>,
    /// The column that says in which partition each record stands; `None` where none does.
    pub partition: Option<ReadColumn>,
    /// How many columns there are to choose from.
    pub columns: u32,
    /// How many rows were read.
    pub rows: u32,
    /// How many lines were passed over: what a tool says around its data.
    pub passed: u32,
    /// How many rows could not be read.
    pub unread: u32,
    /// How many rows have a key that the printing tool had cut, so that its partition is wrong.
    pub cut: u32,
    /// What the weight could be as well: then one question decides.
    pub doubt: Option<Doubt>,
}

impl Reading {
    /// What was read of a file of this shape by this choice.
    pub fn of(shape: &Shape, choice: &Choice, table: &Table) -> Self {
        let column = |&place: &u32| {
            let name = shape.columns.get(place as usize).map(|column| column.name.clone()).unwrap_or_default();
            ReadColumn { place, name }
        };
        let cut = table.notes.iter().find(|note| note.code == Code::KeyCut);
        Self {
            form: shape.tool.into(),
            key: choice.columns.iter().map(column).collect(),
            weight: choice.weight.as_ref().map(column),
            partition: shape.sight().as_ref().map(|sight| column(&sight.partition)),
            columns: shape.columns.len() as u32,
            rows: table.rows_read,
            passed: table.passed,
            unread: table.rows_unread,
            cut: cut.map_or(0, |note| note.count),
            doubt: shape.doubt.clone().filter(|doubt| choice.weight == Some(doubt.column)),
        }
    }

    /// A reading from what [`Reading::to_json`] gives; `None` where it is none.
    pub fn from_json(json: &str) -> Option<Self> {
        let mut lexer = SliceLexer::new(json.as_bytes());
        let value = lexer.exactly_one(SliceLexer::ws_peek, |next, lexer| value::parse_bounded(4, next, lexer)).ok()?;
        let column = |value: &Value| Some(ReadColumn { place: number(value, "place")?, name: text(value, "name")? });
        let value::Value::Array(key) = field(&value, "key")? else { return None };
        let doubt = field(&value, "doubt").and_then(|doubt| {
            Some(Doubt { column: number(doubt, "column")?, key: text(doubt, "key")?, number: text(doubt, "number")? })
        });
        Some(Self {
            form: text(&value, "form")?,
            key: key.iter().filter_map(column).collect(),
            weight: field(&value, "weight").and_then(column),
            partition: field(&value, "partition").and_then(column),
            columns: number(&value, "columns")?,
            rows: number(&value, "rows")?,
            passed: number(&value, "passed")?,
            unread: number(&value, "unread")?,
            cut: number(&value, "cut")?,
            doubt,
        })
    }
}

/// Deserializing with serde would be ten times this code in the module.
type Value<'a> = value::Value<&'a str, Cow<'a, str>>;

fn field<'a, 'b>(value: &'b Value<'a>, name: &str) -> Option<&'b Value<'a>> {
    let value::Value::Object(fields) = value else { return None };
    fields.iter().find(|(known, _)| known == name).map(|(_, value)| value)
}

fn text(value: &Value, name: &str) -> Option<String> {
    if let value::Value::String(text) = field(value, name)? { Some(text.as_ref().into()) } else { None }
}

fn number(value: &Value, name: &str) -> Option<u32> {
    if let value::Value::Number((digits, _)) = field(value, name)? { digits.parse().ok() } else { None }
}
