//! The notes beside the charts: why it is so, and what follows from it.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{Piece, Text, Voice};
use crate::{
    order::OrderBy,
    scenario::preset::{self, Preset},
};

/// A titled explanation of a result, to show next to the charts. Returned by [`Voice::notes`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Note {
    /// The note's id, which is the same in every language, such as `why` (the cause of the result) or `streams` (what Kafka Streams does).
    pub id: &'static str,
    /// The localized heading.
    pub title: String,
    /// The paragraphs, lists, code and bars under the heading, in display order.
    pub body: Vec<Block>,
}

/// A block of a [`Note`]. It is serialized without a tag, so its field name identifies the variant.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(untagged)]
pub enum Block {
    /// A paragraph.
    Paragraph {
        /// The paragraph's text.
        text: Text,
    },
    /// A list.
    List {
        /// The list items.
        list: Vec<Text>,
    },
    /// A block of code or configuration.
    Code {
        /// The code, which may have several lines.
        code: String,
    },
    /// A bar chart of shares.
    Bars {
        /// One bar per share.
        bars: Vec<ShareBar>,
    },
}

/// A labelled bar in [`Block::Bars`], such as a key's share of a topic's traffic.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ShareBar {
    /// What the bar measures: a localized label, or a key.
    pub label: Text,
    /// The bar's length as a fraction from 0 to 1; 0 if the share is undefined.
    pub share: f64,
    /// The share as a localized percentage, such as `4%`; a dash if it is undefined.
    pub text: String,
    /// Whether the bar shows the keys or traffic that have the same partition in both topics, and so takes the colour of a match.
    pub lines_up: bool,
}

impl From<Text> for Block {
    fn from(text: Text) -> Self {
        Self::Paragraph { text }
    }
}

impl Voice<'_> {
    /// A note whose title has its name in the words.
    pub(super) fn note<T: Into<Block>>(&self, id: &'static str, body: impl IntoIterator<Item = T>) -> Note {
        let body = body.into_iter().map(Into::into).collect();
        Note { id, title: self.words.text(&format!("{id}.title")), body }
    }

    /// What a public report said, with the way to it, where its preset is shown.
    pub(super) fn reported(&self) -> Option<Note> {
        let Preset { id, source, .. } = self.preset()?;
        let (project, number) = source.as_ref()?.split_once('#')?;
        let link = Piece::Link {
            link: format!("https://github.com/{project}/issues/{number}"),
            text: format!("{project}#{number}"),
        };
        Some(self.note("reported", [Text::join([self.say(&format!("reported.{id}"), &[]), link.into()])]))
    }

    /// The preset that is shown, in whatever language and look.
    fn preset(&self) -> Option<&'static Preset> {
        let shown = fields(&self.report.link);
        preset::ALL.iter().find(|preset| fields(preset.link) == shown)
    }
}

/// Those that say something.
pub(super) fn some(blocks: impl IntoIterator<Item = Block>) -> impl Iterator<Item = Block> {
    blocks.into_iter().filter(|block| !matches!(block, Block::Paragraph { text } if text.is_empty()))
}

/// The fields of a link that make the scenario, in an order that two links share.
fn fields(link: &str) -> Vec<&str> {
    let fields = link.strip_prefix("v1:").unwrap_or(link).split('&').filter(|field| !field.is_empty());
    let mut fields: Vec<_> =
        fields.filter(|field| !["lang=", "theme=", "pin=", "by="].iter().any(|look| field.starts_with(look))).collect();
    fields.order_by(Ord::cmp);
    fields
}
