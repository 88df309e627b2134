//! The texts of one row of the Load chart: whole names or else badges, and last the count of other keys.
//!
//! A label is within its own segment or follows the bar. Positions are in CSS pixels from the start of the bar.

use alloc::{format, string::String, vec::Vec};

use super::model::{Emphasis, MIN_HEAVY, Row, RowState, Segment, Topic, text_color};
use crate::{
    chart::{
        Meaning,
        footnotes::{BADGE_WIDTH, Footnotes},
        key_labels, number,
        pen::Pen,
        scene::Font,
        theme::Rgb,
    },
    order::OrderBy,
    report::load::{HOT, hot::Tone},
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

/// The hot key of each topic, and as far as there is `room` the keys with clearly more than the mean of all keys.
pub(super) fn footnotes<'a>(topics: &[Topic<'a>], room: f64) -> Footnotes<'a> {
    let mut all = Vec::new();
    for topic in topics {
        let keys: u32 = topic.rows.iter().filter_map(|row| row.keys).sum();
        let least = (HOT / f64::from(keys)).max(MIN_HEAVY * topic.mean_share);
        for &Segment { id, name, share, .. } in topic.rows.iter().flat_map(|row| &row.segments) {
            let is_hot = id == topic.headline;
            all.extend(id.and(name).filter(|_| is_hot || share >= least).map(|name| (is_hot, name, share)));
        }
    }
    all.order_by(|one, other| other.0.cmp(&one.0).then(other.2.total_cmp(&one.2)));
    let mut footnotes = Footnotes::default();
    for (is_hot, name, share) in all {
        if is_hot || footnotes.len() < Footnotes::capacity(room) {
            footnotes.add(name, share);
        }
    }
    footnotes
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
        let is_hot = segment.tone == Tone::HotKey;
        let font = if is_hot || segment.emphasis > Emphasis::None { Font::STRONG_KEY } else { Font::KEY };
        let Some(name) = segment.name.and_then(|name| key_labels::whole(name, font.columns_in(room))) else {
            return false;
        };
        let with_share = is_hot.then(|| format!("{name} {}", self.share(segment)));
        let text = with_share.filter(|text| font.text_width(text) <= room).unwrap_or_else(|| name.into());
        let x = x + ((room - 1.0 - font.text_width(&text)) / 2.0).clamp(0.0, GAP - PADDING);
        self.labels.push(Label { x, text, style: Some((font, color)) });
        self.named += 1;
        true
    }

    fn share(&self, segment: &Segment) -> String {
        number::percent(segment.share, &self.pen.look.labels)
    }

    /// Adds a hot key's share within its segment, if it fits.
    fn add_share(&mut self, segment: &Segment, x: f64, room: f64) {
        let text = self.share(segment);
        if segment.tone == Tone::HotKey && GAP - PADDING + Font::STRONG.text_width(&text) <= room {
            let style = Some((Font::STRONG, text_color(self.pen, segment.tone)));
            self.labels.push(Label { x: x + GAP - PADDING, text, style });
        }
    }

    /// Whether a hot key has its share and its name only if the name follows the bar.
    fn needs_name_after(&self, segment: &Segment, room: f64) -> bool {
        let Some(name) = segment.name.filter(|_| segment.tone == Tone::HotKey) else { return false };
        let width = Font::STRONG_KEY.text_width(name);
        width + Font::STRONG_KEY.width(self.share(segment).len() + 1) > room && width <= self.room_after()
    }

    /// For one more name after the bar.
    fn room_after(&self) -> f64 {
        self.end - self.next() - self.more(1).map_or(0.0, |text| GAP + Font::LABEL.text_width(&text))
    }

    /// Adds the names that fit, at most `max_after` of them after the bar. The first is the heaviest key's, and the next a typed one's.
    pub fn add_names(&mut self, max_after: usize) {
        let (theme, most) = (self.pen.theme, self.row.segments.first().map_or(0.0, |segment| segment.share));
        let mut others = Vec::new();
        for (segment, x, room) in self.segments() {
            let may_lead = segment.share >= most || self.named > 0;
            let is_after = max_after > 0 && others.is_empty() && self.needs_name_after(segment, room);
            if is_after || !(may_lead && self.add_name(segment, x, room, text_color(self.pen, segment.tone))) {
                self.add_share(segment, x, room);
                others.push(segment);
            }
        }
        others.order_by_key(|one| (self.named > 0 || one.share < most, one.emphasis != Emphasis::Followed));
        for segment in others.into_iter().take(max_after) {
            let color = if segment.tone == Tone::HotKey { theme.color_of(Meaning::HotKey) } else { theme.ink2 };
            if !self.add_name(segment, self.next(), self.room_after(), color) {
                break;
            }
        }
    }

    /// Adds the badges of the keys that are named below the chart, and the label of the null keys.
    pub fn add_badges(&mut self, footnotes: &Footnotes) {
        for (segment, x, room) in self.segments() {
            if let Some(text) = segment.name.and_then(|name| footnotes.badge(name)) {
                let (at, taken) = if room >= BADGE_WIDTH { (x, BADGE_WIDTH + PADDING) } else { (self.next(), 0.0) };
                self.labels.extend((at + BADGE_WIDTH <= self.end).then_some(Label { x: at, text, style: None }));
                self.add_share(segment, x + taken, room - taken);
            } else if segment.id.is_none() {
                self.add_name(segment, x, room, text_color(self.pen, segment.tone));
            } else {
                self.add_share(segment, x, room);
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
            return Some(Label { x: on_bar, text, style: Some((font, text_color(self.pen, self.row.rest_tone))) });
        }
        let x = if (next - 1.0..next + width).contains(&mean) { mean + GAP } else { next };
        (x + width <= self.end).then_some(Label { x, text, style: Some((font, color)) })
    }
}
