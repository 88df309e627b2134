//! How rows and fields are told apart.

use core::fmt;

/// How rows and fields are told apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// There is no text.
    Empty,
    /// There are NUL bytes: this is no text.
    Binary,
    /// One key a line, as it stands.
    Lines,
    /// Fields with this byte between them, and quotes as in CSV. An empty field is null, an empty one in quotes an empty text.
    Delimited(u8),
    /// One JSON object a line.
    Json,
    /// One JSON string, number or other value a line.
    JsonValues,
    /// The JSON objects of one array, or one after another, over as many lines as they like.
    JsonArray,
    /// The JSON values of one array.
    JsonArrayValues,
    /// One JSON object whose names are the keys and whose values are numbers.
    JsonMap,
    /// A printed table, with bars between its columns or with blanks under a line of dashes. Spaces at the ends of fields are lost.
    Grid,
    /// A key, this separator and the rest of a record, which may have the separator in it, as kcat and the console consumer print them.
    Record(Separator),
    /// Fields with blanks between them.
    Spaces,
    /// Fields with two blanks or more between them.
    Gaps,
    /// A count, a blank and a key, which may have blanks: `sort | uniq -c`.
    CountFirst,
    /// A key, which may have blanks, and a count behind it.
    CountLast,
    /// Fields that say their names, in a line or on a line each.
    Named,
    /// Several keys in a line, with or without quotes and brackets.
    List,
    /// What redis-cli prints: a numbered value on each line.
    Replies,
    /// Every line is exactly one key, and an empty line is a null key.
    Raw,
    /// `kcat -f '%k\t%p\t%o\t%T\n'`, or a prefix of those fields.
    Kcat,
    /// The same after the key's length (`%K`), so that a key can contain any byte.
    KcatLength,
    /// Log lines with the Java client's `ConsumerRecord(…)`.
    ConsumerRecord,
}

/// What stands between a key and the rest of a record: up to eight bytes.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct Separator {
    bytes: [u8; 8],
    len: u8,
}

impl Separator {
    /// The separator that this text is; `None` where it is empty or longer than eight bytes.
    pub fn new(text: &[u8]) -> Option<Self> {
        let mut bytes = [0; 8];
        bytes.get_mut(..text.len())?.copy_from_slice(text);
        (!text.is_empty()).then_some(Self { bytes, len: text.len() as u8 })
    }

    /// Its bytes.
    pub fn as_bytes(&self) -> &[u8] {
        self.bytes.get(..usize::from(self.len)).unwrap_or_default()
    }
}

impl fmt::Debug for Separator {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "\"{}\"", self.as_bytes().escape_ascii())
    }
}

impl Form {
    /// Each form that a person may choose, with its name for the page.
    pub const ALL: [(Self, &str); 23] = [
        (Self::Lines, "lines"),
        (Self::Delimited(b','), "comma"),
        (Self::Delimited(b';'), "semicolon"),
        (Self::Delimited(b'\t'), "tab"),
        (Self::Delimited(b'|'), "bar"),
        (Self::Json, "json"),
        (Self::JsonValues, "json-values"),
        (Self::JsonArray, "json-array"),
        (Self::JsonArrayValues, "json-array-values"),
        (Self::JsonMap, "json-map"),
        (Self::Grid, "grid"),
        (Self::Record(Separator { bytes: [0; 8], len: 0 }), "record"),
        (Self::Spaces, "spaces"),
        (Self::Gaps, "gaps"),
        (Self::CountFirst, "count-first"),
        (Self::CountLast, "count-last"),
        (Self::Named, "named"),
        (Self::List, "list"),
        (Self::Replies, "replies"),
        (Self::Raw, "raw"),
        (Self::Kcat, "kcat"),
        (Self::KcatLength, "kcat-length"),
        (Self::ConsumerRecord, "consumer-record"),
    ];

    /// Its name for the page; `other` for a separator that no name is given to.
    ///
    /// ```
    /// use copartition::data::Form;
    /// assert_eq!(Form::Delimited(b'\t').id(), "tab");
    /// assert_eq!(Form::from_id("tab"), Some(Form::Delimited(b'\t')));
    /// ```
    pub fn id(self) -> &'static str {
        match self {
            Self::Empty => "empty",
            Self::Binary => "binary",
            Self::Record(_) => "record",
            _ => Self::ALL.iter().find(|(form, _)| *form == self).map_or("other", |(_, id)| id),
        }
    }

    /// The form of this name, if it is one that a person may choose. A text without letters and digits is a separator: `:`, `::`, `=>`.
    ///
    /// ```
    /// use copartition::data::{Form, look_as};
    ///
    /// assert_eq!(Form::from_id("~"), Some(Form::Delimited(b'~')));
    /// let shape = look_as(b"order-1=>5\norder-2=>7\n", Form::from_id("=>"), None);
    /// assert_eq!(shape.columns[0].examples, ["order-1", "order-2"]);
    /// ```
    pub fn from_id(id: &str) -> Option<Self> {
        let id = match id {
            "csv" => "comma",
            "tsv" => "tab",
            id => id,
        };
        if let Some((form, _)) = Self::ALL.iter().find(|(_, known)| *known == id) {
            return Some(*form);
        }
        let separator = Separator::new(id.as_bytes())?;
        match id.as_bytes() {
            [b'\r' | b'\n' | b'"' | 0, ..] => None,
            [byte] if !byte.is_ascii_alphanumeric() => Some(Self::Delimited(*byte)),
            _ if !id.contains(|char: char| char.is_ascii_alphanumeric() || matches!(char, '\r' | '\n' | '\0')) => {
                Some(Self::Record(separator))
            }
            _ => None,
        }
    }

    /// Whether its rows have as many fields as they like.
    pub(crate) const fn has_objects(self) -> bool {
        matches!(self, Self::Json | Self::JsonArray | Self::Named)
    }

    pub(crate) const fn is_json(self) -> bool {
        matches!(self, Self::Json | Self::JsonValues | Self::JsonArray | Self::JsonArrayValues | Self::JsonMap)
    }

    /// Whether its texts can have any byte, as an escape.
    pub(crate) const fn has_escapes(self) -> bool {
        self.is_json() || matches!(self, Self::Replies | Self::KcatLength)
    }

    /// Whether a program has printed it for people, and may have cut what was too long.
    pub(crate) const fn is_printed(self) -> bool {
        matches!(self, Self::Grid | Self::Spaces | Self::Gaps | Self::CountLast)
    }

    /// Whether its first row may have the names of the columns.
    pub(crate) const fn may_have_header(self) -> bool {
        matches!(self, Self::Raw | Self::Lines | Self::Delimited(_) | Self::Spaces | Self::Gaps | Self::CountLast)
    }
}
