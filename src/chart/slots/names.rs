//! The names of Redis keys in the Slots chart. Lengths are in CSS pixels.

use alloc::string::String;

use crate::{
    chart::{geometry::Point, pen::Pen, scene::Font},
    report::redis::{Block, Member, RedisKey},
    text::{shorten::columns, tagged},
};

/// The columns of the longest name. Each has room for braces, so that the axis stays in place when hash tags are toggled.
pub(super) fn widest(blocks: &[Block], is_one_row: bool) -> usize {
    if is_one_row {
        return blocks.iter().map(|block| columns(of_block(block))).max().unwrap_or(0);
    }
    let of = |Member { key, .. }: &Member| columns(&key.name()) + if key.before.is_empty() { "{}".len() } else { 0 };
    blocks.iter().flat_map(|block| &block.members).map(of).max().unwrap_or(0)
}

/// The name of a block that has one row: its part, or else its first input key.
pub(super) fn of_block(block: &Block) -> &str {
    block.members.first().filter(|_| block.part.is_empty()).map_or(&block.part, |member| &member.input)
}

/// The text before, in and after a key's hashed part, in `available` columns. It differs from the `others`.
pub(super) fn fit(key: &RedisKey, others: &[&str], available: usize) -> [String; 3] {
    tagged::fit([&key.before, &key.hashed, &key.after], others, available)
}

/// Writes a name with its hashed part underlined. A hash tag is also bold.
pub(super) fn draw(pen: &mut Pen, (x, y): Point, font: Font, [before, hashed, after]: &[String; 3]) {
    let theme = pen.theme;
    let (hashed_x, width) = (x + font.text_width(before), font.text_width(hashed));
    let underline_y = (y + 0.6 * font.size()).round();
    if before.is_empty() {
        pen.text_left((x, y), font, theme.ink, if hashed.is_empty() { "\"\"" } else { hashed });
        return pen.rect(x, underline_y, width, 1.0, theme.edge);
    }
    pen.text_left((x, y), font, theme.ink3, before);
    pen.text_left((hashed_x, y), font.bold(), theme.ink, hashed);
    pen.text_left((hashed_x + width, y), font, theme.ink3, after);
    pen.rect(hashed_x, underline_y, width, 2.0, theme.ink);
}
