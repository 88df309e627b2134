//! Output that is built block by block, as text or Markdown.

use anstyle::Style;
use copartition::report::Report;
use copartition::say::{SaidTable, Text, Voice, Words};

use crate::terminal::{escape, styled};
use crate::{answer, table};

/// The most rows of a report's table.
pub const MAX_ROWS: usize = 20;

pub const MAX_ITEMS: usize = 10;

pub struct Document {
    is_markdown: bool,
    blocks: Vec<String>,
}

impl Document {
    pub fn new(is_markdown: bool) -> Self {
        Self { is_markdown, blocks: Vec::new() }
    }

    fn inline(&self, text: &str) -> String {
        escape(&if self.is_markdown { Text::from(text).markdown() } else { text.into() })
    }

    pub fn heading(&mut self, style: Style, text: &str) {
        let text = self.inline(text);
        self.blocks.push(if self.is_markdown { format!("**{text}**") } else { styled(style.bold(), &text) });
    }

    pub fn paragraph(&mut self, text: &str) {
        self.blocks.push(self.inline(text));
    }

    pub fn list(&mut self, items: &[String], words: &Words) {
        self.list_up_to(MAX_ITEMS, items, words);
    }

    pub fn list_up_to(&mut self, limit: usize, items: &[String], words: &Words) {
        let more = items.len().saturating_sub(limit) as u32;
        let last = (more > 0).then(|| words.with("table.more", &[("n", &words.count(more))], more));
        let lines = items.iter().take(limit).chain(&last).map(|item| format!("- {}\n", self.inline(item)));
        self.blocks.push(lines.collect());
    }

    pub fn table(&mut self, rows: &SaidTable) {
        self.blocks.push(if self.is_markdown { escape(&rows.markdown()) } else { table::text(rows) });
    }

    /// A report as the default command prints it, with at most `rows` rows of its table.
    pub fn report(&mut self, report: &Report, rows: usize, words: &Words) {
        let voice = Voice::new(report, words).with_whole_names();
        let table = voice.first_table(rows).filter(|table| rows > 0 && !table.rows.is_empty());
        self.blocks.push(if self.is_markdown {
            escape(&voice.markdown("", table.as_ref()))
        } else {
            answer::text(&voice, table.as_ref(), rows, "")
        });
    }

    pub fn append(&mut self, other: &Self) {
        self.blocks.extend_from_slice(&other.blocks);
    }

    pub fn text(&self) -> String {
        let blocks: Vec<_> =
            self.blocks.iter().map(|block| block.trim_end()).filter(|block| !block.is_empty()).collect();
        blocks.join("\n\n")
    }
}
