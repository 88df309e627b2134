//! The texts of one row of the Load chart: whole names or else badges, and last the count of other keys.
//!
//! A label is within its own segment or follows the bar. Positions are in CSS pixels from the start of the bar.

use alloc::{format, string::String, vec::Vec};

use super::{
    footnotes::{BADGE_WIDTH, Footnotes},
    model::{Emphasis, Row, RowState, Segment, colors},
};
use crate::{
    chart::{key_labels, number, pen::Pen, scene::Font, theme::Rgb},
    order::OrderBy,
    report::load::hot::Tone,
    text::labels::fill,
};

pub(super) const PADDING: f64 = 3.0;
/// Between the bar and a text, and between two texts.
pub(super) const GAP: f64 = 5.0;

pub(super) struct Label {
    pub x: f64,
    pub text: String,
    /// `None` for a badge.
    pub style: Option<(Font, Rgb)>,
}

impl Label {
    pub fn right(&self) -> f64 {
        self.x + self.style.map_or(BADGE_WIDTH, |(font, _)| font.text_width(&self.text))
    }
}

/// A row's texts so far, and the number of keys that they name.
pub(super) struct Labeller<'a> {
    pen: &'a Pen<'a>,
    row: &'a Row<'a>,
    /// Of the whole scale, and of the row, where texts must end.
    width: f64,
    end: f64,
    pub labels: Vec<Label>,
    pub named: u32,
}

impl<'a> Labeller<'a> {
    pub const fn new(pen: &'a Pen, row: &'a Row, width: f64, end: f64) -> Self {
        Self { pen, row, width, end, labels: Vec::new(), named: 0 }
    }

    /// Each segment but the draft, with the pixel at which its text starts and the room for that.
    fn segments(&self) -> impl Iterator<Item = (&'a Segment<'a>, f64, f64)> + use<'a> {
        let width = self.width;
        self.row.stacked().filter(|(segment, _)| segment.emphasis < Emphasis::Draft).map(move |(segment, ends)| {
            let [start, end] = ends.map(|end| (end * width).round());
            (segment, start + PADDING, end - start - 2.0 * PADDING + 1.0)
        })
    }

    /// Where the next text after the bar starts.
    fn next(&self) -> f64 {
        self.labels.iter().map(|label| label.right() + GAP).fold((self.row.length * self.width).round(), f64::max) + GAP
    }

    /// Adds a key's whole name if it fits, with its share if it is hot and that fits too.
    fn add_name(&mut self, segment: &Segment, x: f64, room: f64, color: Rgb) -> bool {
        let is_bold = segment.emphasis > Emphasis::None || matches!(segment.tone, Tone::Hot | Tone::HotKey);
        let font = if is_bold { Font::STRONG_KEY } else { Font::KEY };
        let Some(name) = segment.name.and_then(|name| key_labels::whole(name, font.columns_in(room))) else {
            return false;
        };
        let with_share = format!("{name} {}", number::percent(segment.share, &self.pen.look.labels));
        let has_share = segment.tone == Tone::HotKey && font.text_width(&with_share) <= room;
        let text = if has_share { with_share } else { name.into() };
        let x = x + ((room - 1.0 - font.text_width(&text)) / 2.0).clamp(0.0, GAP - PADDING);
        self.labels.push(Label { x, text, style: Some((font, color)) });
        self.named += 1;
        true
    }

    /// Adds the names that fit, at most `max_after` of them after the bar. The first is the heaviest key's, and the next a typed one's.
    pub fn add_names(&mut self, max_after: usize) {
        let (theme, most) = (self.pen.theme, self.row.segments.first().map_or(0.0, |segment| segment.share));
        let mut others = Vec::new();
        for (segment, x, room) in self.segments() {
            let may_lead = segment.share >= most || self.named > 0;
            if !(may_lead && self.add_name(segment, x, room, colors(self.pen, segment.tone).1)) {
                others.push(segment);
            }
        }
        others.order_by_key(|one| (self.named > 0 || one.share < most, one.emphasis != Emphasis::Followed));
        for segment in others.into_iter().take(max_after) {
            let more = self.more(1).map_or(0.0, |text| GAP + Font::LABEL.text_width(&text));
            let color = if segment.tone == Tone::HotKey { theme.off } else { theme.ink2 };
            if !self.add_name(segment, self.next(), self.end - self.next() - more, color) {
                break;
            }
        }
    }

    /// Adds the badges of the keys that are named below the chart, and the label of the null keys.
    pub fn add_badges(&mut self, footnotes: &Footnotes) {
        for (segment, x, room) in self.segments() {
            let (color, share) =
                (colors(self.pen, segment.tone).1, number::percent(segment.share, &self.pen.look.labels));
            if let Some(text) = segment.name.and_then(|name| footnotes.badge(name)) {
                let at = if room >= BADGE_WIDTH { x } else { self.next() };
                self.labels.extend((at + BADGE_WIDTH <= self.end).then_some(Label { x: at, text, style: None }));
                if segment.tone == Tone::HotKey && BADGE_WIDTH + GAP + Font::STRONG.text_width(&share) <= room {
                    self.labels.push(Label {
                        x: x + BADGE_WIDTH + GAP,
                        text: share,
                        style: Some((Font::STRONG, color)),
                    });
                }
            } else if segment.id.is_none() {
                self.add_name(segment, x, room, color);
            }
        }
    }

    /// Such as `+2`, once `further` keys are named too.
    fn more(&self, further: u32) -> Option<String> {
        let (labels, count) = (&self.pen.look.labels, self.row.keys?.saturating_sub(self.named + further));
        (count > 0).then(|| fill(labels.more(), &number::count(count, labels)))
    }

    /// Adds a selected row's numbers of keys and records, or else the number of keys without a name, if that is at least `least`.
    pub fn add_count(&mut self, least: u32, mean: f64) {
        let (theme, labels, Row { keys, records, .. }) = (self.pen.theme, &self.pen.look.labels, self.row);
        let follows_name =
            self.labels.last().is_some_and(|last| last.style.is_some() && last.x > self.row.length * self.width);
        let label = if self.row.state >= RowState::Pinned {
            let text =
                |n| fill(if n == 1 { labels.records_one() } else { labels.records_many() }, &number::count(n, labels));
            let all: Vec<_> =
                keys.map(|keys| number::keys(keys, labels)).into_iter().chain(records.map(text)).collect();
            (1..=all.len()).rev().find_map(|count| self.last(all[..count].join(", "), Font::STRONG, theme.ink, mean))
        } else if follows_name {
            self.more(0).map(|text| Label { x: self.next() - GAP, text, style: Some((Font::LABEL, theme.ink3)) })
        } else {
            let unnamed = keys.map(|keys| keys.saturating_sub(self.named)).filter(|unnamed| *unnamed >= least);
            let template = if self.named > 0 { labels.more() } else { "{n}" };
            unnamed
                .and_then(|keys| self.last(fill(template, &number::keys(keys, labels)), Font::LABEL, theme.ink3, mean))
        };
        self.labels.extend(label);
    }

    /// The row's last text: on the part of the bar that has no segments, or else after the bar and clear of the `mean`'s edge.
    fn last(&self, text: String, font: Font, color: Rgb, mean: f64) -> Option<Label> {
        let (width, next) = (font.text_width(&text), self.next());
        let on_bar = self.row.stacked().last().map_or(0.0, |(_, [_, end])| end * self.width) + GAP;
        if on_bar + width + PADDING <= self.row.fixed * self.width {
            return Some(Label { x: on_bar, text, style: Some((font, colors(self.pen, self.row.rest_tone).1)) });
        }
        let x = if (next - 1.0..next + width).contains(&mean) { mean + GAP } else { next };
        (x + width <= self.end).then_some(Label { x, text, style: Some((font, color)) })
    }
}
