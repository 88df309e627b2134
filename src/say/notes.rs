//! The notes beside the charts: why it is so, and what follows from it.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::{Piece, Text, Voice};
use crate::{
    order::OrderBy,
    scenario::preset::{self, Preset},
};

/// A note beside the charts.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Note {
    /// Its name, which never changes.
    pub id: &'static str,
    /// Its head.
    pub title: String,
    /// What it says.
    pub body: Vec<Block>,
}

/// A part of a note, known by its field.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(untagged)]
pub enum Block {
    /// A paragraph.
    Paragraph {
        /// What it says.
        text: Text,
    },
    /// One thing below the other.
    List {
        /// The things.
        list: Vec<Text>,
    },
    /// What stands in a configuration or a program.
    Code {
        /// Its lines.
        code: String,
    },
    /// Shares beside each other.
    Bars {
        /// One bar each.
        bars: Vec<ShareBar>,
    },
}

/// A share to see and to read.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ShareBar {
    /// What has it.
    pub label: Text,
    /// The share, 0 to 1.
    pub share: f64,
    /// The same as it is written.
    pub text: String,
    /// Whether it is the share of what lines up.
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
