//! The texts of one row of the Load chart. A name is inside its segment if it fits, and otherwise follows the bar.
//!
//! Positions are in CSS pixels from the start of the bar.

use alloc::{format, string::String, vec::Vec};
use core::cmp::Reverse;

use super::model::{Emphasis, Row, RowState, Segment, colors};
use crate::{
    chart::{key_labels, number, pen::Pen, scene::Font, theme::Rgb},
    order::OrderBy,
    report::{Report, load::hot::Tone},
    text::{distinct::MIN_COLUMNS, labels::fill, shorten::columns},
};

pub(super) const PADDING: f64 = 3.0;
/// Between the bar and a text, and between two texts.
const GAP: f64 = 5.0;

pub(super) struct Label {
    pub x: f64,
    pub text: String,
    pub font: Font,
    pub color: Rgb,
    /// What it covers the bar with, if it is not on a segment of its own.
    pub background: Option<Rgb>,
}

impl Label {
    pub fn right(&self) -> f64 {
        self.x + self.font.text_width(&self.text)
    }
}

pub(super) struct Labeller<'a> {
    pub pen: &'a Pen<'a>,
    pub row: &'a Row<'a>,
    pub report: &'a Report,
    /// Of the whole scale.
    pub width: f64,
    /// Whether long names and counts appear only if the row is hot.
    pub is_brief: bool,
}

/// A key, and the pixels at which its segment starts and ends.
type Placed<'a> = (&'a Segment<'a>, [f64; 2]);

impl Labeller<'_> {
    pub fn labels(&self) -> Vec<Label> {
        match self.lay_out(0) {
            (labels, 0) => labels,
            (_, covered) => self.lay_out(covered).0,
        }
    }

    /// The texts, and the number of keys that a name covers and no text counts. That many `covered` keys are counted after the name.
    fn lay_out(&self, covered: u32) -> (Vec<Label>, u32) {
        let placed = self.row.stacked().map(|(segment, ends)| (segment, ends.map(|end| (end * self.width).round())));
        let (mut emphasized, mut others): (Vec<_>, Vec<_>) = placed.partition(|key| self.must_follow(*key));
        emphasized.order_by_key(|(segment, _)| Reverse(segment.emphasis));
        let (mut notes, mut named) = self.notes(&emphasized, &others, covered);
        let limit = notes.first().map_or(self.width, |note| note.x - PADDING);
        let (mut labels, mut named_end) = (Vec::new(), 0.0);
        others.retain(|&(segment, [start, end])| {
            let Some(label) = self.inside(segment, [start, end.min(limit)]) else { return true };
            labels.push(label);
            (named, named_end) = (named + 1, end);
            false
        });
        let mut uncounted = 0;
        if self.row.state < RowState::Pinned && covered == 0 {
            let start = notes.last().map_or(0.0, |note| note.right() + 2.0 * GAP).max(self.bar_end());
            let unnamed = self.row.keys.unwrap_or(0).saturating_sub(named);
            let mut rest = self.following(&others, unnamed, start);
            if rest.is_empty() {
                rest.extend(self.count(unnamed, named > 0, [named_end, limit], start));
            }
            if rest.is_empty() && notes.iter().any(|note| note.background.is_some()) {
                uncounted = unnamed;
            }
            notes.extend(rest);
        }
        labels.extend(notes);
        (labels, uncounted)
    }

    fn bar_end(&self) -> f64 {
        (self.row.length * self.width).round() + GAP
    }

    fn fit(&self, segment: &Segment, width: f64) -> Option<String> {
        let (name, room) = (segment.name?, font(segment).columns_in(width.max(0.0)));
        (room >= columns(name).min(MIN_COLUMNS)).then(|| key_labels::label(self.report, name, room))?
    }

    /// The name in the first of these widths in which it is legible, or else its distinctive middle in the largest.
    fn fit_anyway(&self, segment: &Segment, widths: [f64; 3]) -> Option<String> {
        let legible =
            widths.into_iter().find_map(|room| Some(self.with_share(segment, self.fit(segment, room)?, room)));
        let room = font(segment).columns_in(widths.into_iter().fold(0.0, f64::max));
        legible.or_else(|| {
            segment.name.filter(|_| room >= MIN_COLUMNS).map(|name| key_labels::fit(self.report, name, room))
        })
    }

    /// Whether a key must be named, and has more room outside its segment.
    fn must_follow(&self, (segment, ends): Placed) -> bool {
        segment.emphasis > Emphasis::None && self.inside(segment, ends).is_none()
    }

    fn inside(&self, segment: &Segment, [start, end]: [f64; 2]) -> Option<Label> {
        let (font, room) = (font(segment), end - start - 2.0 * PADDING + 1.0);
        let is_whole = font.text_width(segment.name?) <= room;
        let may_shorten = room >= self.width - self.bar_end() && (!self.is_brief || segment.emphasis > Emphasis::None);
        let name = (is_whole || may_shorten).then(|| self.fit(segment, room))??;
        let text = self.with_share(segment, name, room);
        let padding = (PADDING + (room - 1.0 - font.text_width(&text)) / 2.0).min(GAP);
        let color = colors(self.pen, segment.tone, segment.emphasis).1;
        Some(Label { x: start + padding, text, font, color, background: None })
    }

    /// A hot key has its share, unless that would shorten its name.
    fn with_share(&self, segment: &Segment, name: String, room: f64) -> String {
        let text = (segment.tone == Tone::HotKey)
            .then(|| format!("{name} {}", number::percent(segment.share, &self.pen.look.labels)));
        text.filter(|text| font(segment).text_width(text) <= room).unwrap_or(name)
    }

    /// The emphasized names and a selected row's numbers, and how many of the row's keys those name. They cover the bar's end if they must.
    fn notes(&self, keys: &[Placed], others: &[Placed], covered: u32) -> (Vec<Label>, u32) {
        let (theme, labels, right) = (self.pen.theme, &self.pen.look.labels, self.width - 2.0 * PADDING);
        let after_bar = self.width - self.bar_end();
        // An emphasized name in its segment keeps up to half of the row.
        let name_end = |(segment, [start, end]): &Placed| {
            let wanted = font(segment).text_width(segment.name.unwrap_or_default());
            (start + wanted.min((self.width / 2.0).max(Font::STRONG_KEY.width(MIN_COLUMNS + 1))) + 2.0 * PADDING)
                .min(*end)
        };
        let room_beside = |least: Emphasis| {
            right
                - others.iter().filter(|(other, _)| other.emphasis >= least).map(name_end).fold(0.0, f64::max)
                - PADDING
        };
        let spare = room_beside(Emphasis::Followed).max(after_bar);
        let (mut notes, mut named, mut used) = (Vec::<Label>::new(), 0, 0.0);
        for (position, (segment, _)) in keys.iter().enumerate() {
            let part = |room: f64| (room - used) / (keys.len() - position) as f64;
            let rooms = [part(after_bar), part(spare), room_beside(segment.emphasis) - used];
            let count = (covered > 0 && position + 1 == keys.len())
                .then(|| format!(" {}", fill(labels.more(), &number::count(covered, labels))));
            let fit = |suffix: &str| {
                Some(self.fit_anyway(segment, rooms.map(|room| room - font(segment).text_width(suffix)))? + suffix)
            };
            let Some(text) = count.and_then(|count| fit(&count)).or_else(|| fit("")) else { continue };
            let color = if segment.tone == Tone::HotKey { theme.off } else { theme.ink };
            let label = Label { x: used, text, font: font(segment), color, background: None };
            used = label.right() + 2.0 * GAP;
            named += u32::from(segment.emphasis < Emphasis::Draft || segment.id.is_some());
            notes.push(label);
        }
        let numbers = self.numbers().into_iter().find(|text| used + Font::STRONG.text_width(text) <= spare);
        notes.extend(numbers.map(|text| Label {
            x: used,
            text,
            font: Font::STRONG,
            color: theme.ink,
            background: None,
        }));
        let width = notes.last().map_or(0.0, Label::right);
        for note in &mut notes {
            note.x += if width <= after_bar { self.bar_end() } else { right - width };
            if width > after_bar {
                let (fill, color) = colors(self.pen, self.row.rest_tone, Emphasis::None);
                // The text can be partly on the bar, so that must be pale.
                let pale = if self.pen.look.forced.is_some() { theme.surface } else { theme.off_mid };
                (note.background, note.color) = (Some(if color == theme.ink { fill } else { pale }), theme.ink);
            }
        }
        (notes, named)
    }

    /// A selected row's numbers of keys and records, and then only the first.
    fn numbers(&self) -> Vec<String> {
        if self.row.state < RowState::Pinned {
            return Vec::new();
        }
        let labels = &self.pen.look.labels;
        let records =
            |n| fill(if n == 1 { labels.records_one() } else { labels.records_many() }, &number::count(n, labels));
        let all: Vec<_> = self
            .row
            .keys
            .map(|keys| number::keys(keys, labels))
            .into_iter()
            .chain(self.row.records.map(records))
            .collect();
        (1..=all.len()).rev().map(|count| all[..count].join(", ")).collect()
    }

    /// The heaviest names that fit after the bar, and the number of the others. Only the first is shortened.
    fn following(&self, keys: &[Placed], mut unnamed: u32, mut x: f64) -> Vec<Label> {
        let (theme, labels) = (self.pen.theme, &self.pen.look.labels);
        let more = |count: u32| (count > 0).then(|| fill(labels.more(), &number::count(count, labels)));
        let mut names: Vec<Label> = Vec::new();
        for (segment, _) in keys {
            let room = self.width
                - x
                - more(unnamed.saturating_sub(1)).map_or(0.0, |text| GAP + Font::LABEL.text_width(&text));
            let font = font(segment);
            let is_wanted = |name: &str| {
                (names.is_empty() || font.text_width(name) <= room)
                    && !(self.is_brief && columns(name) > MIN_COLUMNS + 1)
            };
            let Some(name) = segment.name.filter(|name| is_wanted(name)).and_then(|_| self.fit(segment, room)) else {
                break;
            };
            let text = self.with_share(segment, name, room);
            let label = Label { x, text, font, color: theme.ink2, background: None };
            (x, unnamed) = (label.right() + 2.0 * GAP, unnamed.saturating_sub(1));
            names.push(label);
        }
        let more = more(unnamed).filter(|_| !names.is_empty());
        names.extend(more.map(|text| Label {
            x: x - GAP,
            text,
            font: Font::LABEL,
            color: theme.ink3,
            background: None,
        }));
        names
    }

    /// The number of keys without a name: on their part of the bar, or else at `after`.
    fn count(&self, keys: u32, follows_names: bool, [start, limit]: [f64; 2], after: f64) -> Option<Label> {
        let labels = &self.pen.look.labels;
        let text = (keys > 0 && !(self.is_brief && keys == 1)).then(|| number::keys(keys, labels))?;
        let text = if follows_names { fill(labels.more(), &text) } else { text };
        let (font, (fill, on_bar)) = (Font::LABEL, colors(self.pen, self.row.rest_tone, Emphasis::None));
        let stands_out = |one: &Segment| one.tone != self.row.rest_tone || one.emphasis >= Emphasis::Selected;
        let ends =
            self.row.stacked().filter(|(one, _)| stands_out(one)).map(|(_, [_, end])| end * self.width + PADDING);
        let (start, width) = (ends.fold(start, f64::max), font.text_width(&text));
        let fits_bar = start + GAP + width + PADDING <= (self.row.fixed * self.width).min(limit);
        let fits_after = after + width <= self.width;
        let has_segment_each = self.row.keys <= Some(self.row.segments.len() as u32);
        if fits_bar && !(fits_after && has_segment_each) {
            return Some(Label { x: start + GAP, text, font, color: on_bar, background: Some(fill) });
        }
        fits_after.then_some(Label { x: after, text, font, color: self.pen.theme.ink3, background: None })
    }
}

fn font(segment: &Segment) -> Font {
    let is_bold = segment.emphasis > Emphasis::None || matches!(segment.tone, Tone::Hot | Tone::HotKey);
    if is_bold { Font::STRONG_KEY } else { Font::KEY }
}
