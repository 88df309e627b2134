//! Character encodings.

/// The character encoding of an input, by its byte order mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    /// UTF-8 or another ASCII-compatible encoding, without a byte order mark.
    Plain,
    /// UTF-8 with a byte order mark.
    Utf8Marked,
    /// Little-endian UTF-16 with a byte order mark.
    Utf16Le,
    /// Big-endian UTF-16 with a byte order mark.
    Utf16Be,
}

impl Encoding {
    /// Detects the encoding from the first bytes of an input.
    pub(crate) fn of(head: &[u8]) -> Self {
        match head {
            [0xef, 0xbb, 0xbf, ..] => Self::Utf8Marked,
            [0xff, 0xfe, ..] => Self::Utf16Le,
            [0xfe, 0xff, ..] => Self::Utf16Be,
            _ => Self::Plain,
        }
    }

    /// The encoding's id, as used in JSON: `plain`, or with a byte order mark `utf-8`, `utf-16le` or `utf-16be`.
    pub(crate) const fn id(self) -> &'static str {
        match self {
            Self::Plain => "plain",
            Self::Utf8Marked => "utf-8",
            Self::Utf16Le => "utf-16le",
            Self::Utf16Be => "utf-16be",
        }
    }

    /// How many bytes the mark has.
    pub(crate) const fn mark(self) -> usize {
        match self {
            Self::Plain => 0,
            Self::Utf8Marked => 3,
            Self::Utf16Le | Self::Utf16Be => 2,
        }
    }

    pub(crate) const fn is_utf16(self) -> bool {
        !matches!(self, Self::Plain | Self::Utf8Marked)
    }
}
