//! The texts of one row of the Load chart. A name is inside its segment if it fits, and otherwise follows the bar.
//!
//! The first name is the heaviest key's, and a lighter key's starts before its segment only while it is selected. Positions are in CSS pixels from
//! the start of the bar.

use alloc::{format, string::String, vec::Vec};

use super::model::{Emphasis, Row, RowState, Segment, colors};
use crate::{
    chart::{key_labels, number, pen::Pen, scene::Font, theme::Rgb},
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
    /// Whether a single key without a name goes uncounted.
    pub is_brief: bool,
}

/// A segment, with the pixels at which it starts and ends.
#[derive(Clone, Copy)]
struct Key<'a> {
    segment: &'a Segment<'a>,
    start: f64,
    end: f64,
    /// No key of the row is heavier.
    is_heaviest: bool,
    /// Unless it is `None`, the key is named even if its segment has no room.
    urgency: Emphasis,
}

impl Labeller<'_> {
    /// Where not all urgent names fit, the least urgent is only counted.
    pub fn labels(&self) -> Vec<Label> {
        let mut keys = self.keys();
        loop {
            match self.lay_out(&keys, 0) {
                Some((labels, 0)) => return labels,
                Some((labels, covered)) => return self.lay_out(&keys, covered).map_or(labels, |(labels, _)| labels),
                None => {
                    let urgent = keys.iter_mut().rev().filter(|key| key.urgency > Emphasis::None);
                    let Some(least) = urgent.min_by_key(|key| key.urgency) else { return Vec::new() };
                    least.urgency = Emphasis::None;
                }
            }
        }
    }

    /// The heaviest key is urgent in a hot row, and wherever a lighter one is.
    fn keys(&self) -> Vec<Key<'_>> {
        let most = self.row.segments.first().map_or(0.0, |segment| segment.share);
        let mut keys = Vec::new();
        for (segment, ends) in self.row.stacked() {
            let [start, end] = ends.map(|end| (end * self.width).round());
            let urgency = if segment.name.is_some() { segment.emphasis } else { Emphasis::None };
            keys.push(Key { segment, start, end, is_heaviest: segment.share >= most, urgency });
        }
        let needs_name = self.row.is_hot || self.row.emphasis() > Emphasis::None;
        let leading = keys.iter_mut().rev().filter(|key| key.is_heaviest).max_by_key(|key| key.urgency);
        if let Some(key) = leading.filter(|key| needs_name && key.segment.name.is_some()) {
            key.urgency = key.urgency.max(Emphasis::Headline);
        }
        keys
    }

    /// The texts, and the number of keys that the urgent names leave no room to count. That many `covered` keys are counted after the last.
    /// `None` if an urgent name has no place.
    fn lay_out(&self, keys: &[Key], covered: u32) -> Option<(Vec<Label>, u32)> {
        let fits = |key: &Key| self.inside(key, key.end).is_some();
        let leads_inside = keys.iter().any(|key| key.is_heaviest && fits(key));
        let (following, mut others): (Vec<Key>, Vec<Key>) =
            keys.iter().partition(|key| key.urgency > Emphasis::None && !(leads_inside && fits(key)));
        let (mut notes, mut named) = self.notes(&following, &others, covered)?;
        let limit = notes.first().map_or(self.width, |note| note.x - PADDING);
        let (mut labels, mut named_end) = (Vec::new(), 0.0);
        others.retain(|key| {
            let label = self.inside(key, key.end.min(limit)).filter(|_| key.is_heaviest || !labels.is_empty());
            let Some(label) = label else { return true };
            labels.push(label);
            (named, named_end) = (named + 1, key.end);
            false
        });
        if others.iter().any(|key| key.urgency > Emphasis::None) {
            return None;
        }
        let mut uncounted = 0;
        if self.row.state < RowState::Pinned && covered == 0 {
            let start = notes.last().map_or(0.0, |note| note.right() + 2.0 * GAP).max(self.bar_end());
            let unnamed = self.row.keys.unwrap_or(0).saturating_sub(named);
            let mut rest = self.following(&others, unnamed, start);
            if rest.is_empty() {
                rest.extend(self.count(unnamed, named > 0, [named_end, limit], start));
            }
            if rest.is_empty() && !notes.is_empty() {
                uncounted = unnamed;
            }
            notes.extend(rest);
        }
        labels.extend(notes);
        Some((labels, uncounted))
    }

    fn bar_end(&self) -> f64 {
        (self.row.length * self.width).round() + GAP
    }

    fn fit(&self, segment: &Segment, width: f64) -> Option<String> {
        let (name, room) = (segment.name?, font(segment).columns_in(width.max(0.0)));
        (room >= columns(name).min(MIN_COLUMNS)).then(|| key_labels::label(self.report, name, room))?
    }

    /// The name in the first of these widths in which it is legible, or else its distinctive middle in the largest.
    fn fit_anyway(&self, segment: &Segment, widths: [f64; 2]) -> Option<String> {
        let legible =
            widths.into_iter().find_map(|room| Some(self.with_share(segment, self.fit(segment, room)?, room)));
        let room = font(segment).columns_in(widths.into_iter().fold(0.0, f64::max));
        legible.or_else(|| {
            segment.name.filter(|_| room >= MIN_COLUMNS).map(|name| key_labels::fit(self.report, name, room))
        })
    }

    /// A name in its segment, up to `end`. It is shortened only if there is no more room after the bar.
    fn inside(&self, &Key { segment, start, .. }: &Key, end: f64) -> Option<Label> {
        let (font, room) = (font(segment), end - start - 2.0 * PADDING + 1.0);
        let is_whole = font.text_width(segment.name?) <= room;
        let may_shorten = room >= self.width - self.bar_end();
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

    /// The urgent names and a selected row's numbers, and how many of the row's keys those name. They cover the bar's end if they must.
    fn notes(&self, keys: &[Key], others: &[Key], covered: u32) -> Option<(Vec<Label>, u32)> {
        let (theme, labels, right) = (self.pen.theme, &self.pen.look.labels, self.width - 2.0 * PADDING);
        let after_bar = self.width - self.bar_end();
        // An urgent name in its segment keeps up to half of the row.
        let name_end = |key: &Key| {
            let wanted = font(key.segment).text_width(key.segment.name.unwrap_or_default());
            let most = (self.width / 2.0).max(Font::STRONG_KEY.width(MIN_COLUMNS + 1));
            (key.start + wanted.min(most) + 2.0 * PADDING).min(key.end)
        };
        let taken = others.iter().filter(|key| key.urgency > Emphasis::None).map(name_end).fold(0.0, f64::max);
        let spare = (right - taken - PADDING).max(after_bar);
        let (mut notes, mut named, mut used) = (Vec::<Label>::new(), 0, 0.0);
        for (position, Key { segment, .. }) in keys.iter().enumerate() {
            let rooms = [after_bar, spare].map(|room| (room - used) / (keys.len() - position) as f64);
            let count = (covered > 0 && position + 1 == keys.len())
                .then(|| format!(" {}", fill(labels.more(), &number::count(covered, labels))));
            let fit = |suffix: &str| {
                Some(self.fit_anyway(segment, rooms.map(|room| room - font(segment).text_width(suffix)))? + suffix)
            };
            let text = count.and_then(|count| fit(&count)).or_else(|| fit(""))?;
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
        let is_in_place =
            |(key, note): (&Key, &Label)| note.x >= key.start || key.is_heaviest || key.urgency >= Emphasis::Selected;
        keys.iter().zip(&notes).all(is_in_place).then_some((notes, named))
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
    fn following(&self, keys: &[Key], mut unnamed: u32, mut x: f64) -> Vec<Label> {
        let (theme, labels) = (self.pen.theme, &self.pen.look.labels);
        let more = |count: u32| (count > 0).then(|| fill(labels.more(), &number::count(count, labels)));
        let mut names: Vec<Label> = Vec::new();
        for Key { segment, .. } in keys {
            let room = self.width
                - x
                - more(unnamed.saturating_sub(1)).map_or(0.0, |text| GAP + Font::LABEL.text_width(&text));
            let font = font(segment);
            let is_wanted = |name: &str| names.is_empty() || font.text_width(name) <= room;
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
