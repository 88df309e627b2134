//! Reasons to doubt a reading, with the settings that decide.

use alloc::{string::String, vec::Vec};

/// What a [`Warning`] is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum WarningKind {
    /// Lines were split, but each whole line may be the key.
    WholeLine,
    /// Lines were kept whole, but each ends in a number.
    TrailingNumber,
    /// Quotes were removed, but may be key bytes.
    Quotes,
    /// The first row was read as a header, but may be data.
    HeaderSkipped,
    /// The first row was read as data, but may be a header.
    HeaderKept,
    /// Another column may be the key.
    KeyColumn,
    /// A numeric column may be the weight.
    WeightUnused,
    /// The weight column may not be a record count.
    WeightAssumed,
    /// Numbers were read as counts, but may be partitions.
    MaybePartition,
    /// Numbers were read as partitions, but may be counts.
    MaybeCount,
    /// A decimal point may be a thousands separator.
    DecimalPoint,
    /// Keys were decoded from base64, but may be text.
    Base64Decoded,
    /// Keys were read as text, but look like base64.
    Base64Kept,
    /// The tool printed deserialized keys, not their bytes.
    Deserialized,
    /// The only field printed may be the record value.
    MaybeValue,
    /// The records come from more than one topic.
    SeveralTopics,
    /// The JSON document has rows in other arrays too.
    OtherArrays,
    /// Empty lines were skipped, but may be null keys.
    EmptyLines,
    /// A line that resembles a tool's message was read as a key.
    BannerKept,
    /// A spreadsheet rounded long ids.
    Rounded,
    /// Keys are not valid text, so the export may have changed them.
    NotText,
    /// The tool truncated keys or omitted rows.
    Truncated,
    /// Some rows could not be read.
    Rejected,
    /// Keys contain terminal colour codes or zero-width characters.
    Invisible,
    /// The key column holds partition numbers.
    PartitionAsKey,
}

impl WarningKind {
    /// Every kind.
    pub const ALL: &[Self] = &[
        Self::WholeLine,
        Self::TrailingNumber,
        Self::Quotes,
        Self::HeaderSkipped,
        Self::HeaderKept,
        Self::KeyColumn,
        Self::WeightUnused,
        Self::WeightAssumed,
        Self::MaybePartition,
        Self::MaybeCount,
        Self::DecimalPoint,
        Self::Base64Decoded,
        Self::Base64Kept,
        Self::Deserialized,
        Self::MaybeValue,
        Self::SeveralTopics,
        Self::OtherArrays,
        Self::EmptyLines,
        Self::BannerKept,
        Self::Rounded,
        Self::NotText,
        Self::Truncated,
        Self::Rejected,
        Self::Invisible,
        Self::PartitionAsKey,
    ];

    /// Its id in the message catalog, after `warning.`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::WholeLine => "whole-line",
            Self::TrailingNumber => "trailing-number",
            Self::Quotes => "quotes",
            Self::HeaderSkipped => "header-skipped",
            Self::HeaderKept => "header-kept",
            Self::KeyColumn => "key-column",
            Self::WeightUnused => "weight-unused",
            Self::WeightAssumed => "weight-assumed",
            Self::MaybePartition => "maybe-partition",
            Self::MaybeCount => "maybe-count",
            Self::DecimalPoint => "decimal-point",
            Self::Base64Decoded => "base64-decoded",
            Self::Base64Kept => "base64-kept",
            Self::Deserialized => "deserialized",
            Self::MaybeValue => "maybe-value",
            Self::SeveralTopics => "several-topics",
            Self::OtherArrays => "other-arrays",
            Self::EmptyLines => "empty-lines",
            Self::BannerKept => "banner-kept",
            Self::Rounded => "rounded",
            Self::NotText => "not-text",
            Self::Truncated => "truncated",
            Self::Rejected => "rejected",
            Self::Invisible => "invisible",
            Self::PartitionAsKey => "partition-as-key",
        }
    }
}

/// The name and value of an option, for [`Options::set`](crate::data::Options::set).
pub type Setting = (&'static str, String);

/// An ambiguity or a defect of the input that may change the answer.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Warning {
    /// What it is about.
    pub kind: WarningKind,
    /// The value or column concerned, shortened for display.
    pub subject: String,
    /// The number of lines concerned, for the kinds that count them.
    pub count: u32,
    /// The settings that select the other reading; empty if there is none.
    pub alternative: Vec<Setting>,
    /// The setting that confirms this reading.
    pub confirm: Option<Setting>,
}

impl Warning {
    pub(crate) fn new(kind: WarningKind, subject: &str) -> Self {
        let mut chars = subject.chars();
        let mut subject: String = chars.by_ref().take(48).collect();
        subject.extend(chars.next().map(|_| '…'));
        Self { kind, subject, count: 1, alternative: Vec::new(), confirm: None }
    }

    pub(crate) fn counting(kind: WarningKind, count: u32) -> Self {
        Self { count, ..Self::new(kind, "") }
    }

    pub(crate) fn or(mut self, name: &'static str, value: &str) -> Self {
        self.alternative.push((name, value.into()));
        self
    }

    pub(crate) fn confirmed_by(mut self, name: &'static str, value: &str) -> Self {
        self.confirm = Some((name, value.into()));
        self
    }
}
