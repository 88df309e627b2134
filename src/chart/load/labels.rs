//! The texts of one row of the Load chart. A name starts on its own segment or follows the bar, and the count of other keys comes last.
//!
//! The first name is the heaviest key's, unless a lighter key is urgent. Positions are in CSS pixels from the start of the bar.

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
    /// What it covers the bar with, if it is not within one segment.
    pub background: Option<Rgb>,
    /// The id of the key that it names, if it covers other keys.
    pub over_others: Option<u32>,
}

impl Label {
    const fn new(x: f64, text: String, font: Font, color: Rgb) -> Self {
        Self { x, text, font, color, background: None, over_others: None }
    }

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
    /// Of the row, where texts must end.
    pub end: f64,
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
        let (mut notes, mut named) = self.notes(&following, covered)?;
        let limit = notes.first().map_or(self.end, |note| note.x - PADDING);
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
        let start = notes.last().map_or(0.0, |note| note.right() + 2.0 * GAP).max(self.bar_end());
        let on_bar = notes.is_empty().then_some(named_end);
        if self.row.state >= RowState::Pinned {
            let numbers = self.numbers().into_iter().find_map(|text| self.last(text, Font::STRONG, on_bar, start));
            notes.extend(numbers);
        } else if covered == 0 {
            let unnamed = self.row.keys.unwrap_or(0).saturating_sub(named);
            let mut rest = self.following(&others, unnamed, start);
            if rest.is_empty() {
                rest.extend(
                    self.count(unnamed, named > 0).and_then(|text| self.last(text, Font::LABEL, on_bar, start)),
                );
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
        // A hot key is named even where only one word fits, as in `…0001`.
        let allowed = if segment.tone == Tone::HotKey { room.max(MIN_COLUMNS) } else { room };
        key_labels::label(self.report, name, allowed).filter(|label| columns(label) <= room)
    }

    /// A name in its segment, up to `end`. It is shortened only if there is no more room after the bar.
    fn inside(&self, &Key { segment, start, .. }: &Key, end: f64) -> Option<Label> {
        let (font, room) = (font(segment), end - start - 2.0 * PADDING + 1.0);
        let is_whole = font.text_width(segment.name?) <= room;
        let may_shorten = room >= self.end - self.bar_end();
        let name = (is_whole || may_shorten).then(|| self.fit(segment, room))??;
        let text = self.with_share(segment, name, room);
        let padding = (PADDING + (room - 1.0 - font.text_width(&text)) / 2.0).min(GAP);
        let color = colors(self.pen, segment.tone, segment.emphasis).1;
        Some(Label::new(start + padding, text, font, color))
    }

    /// A hot key has its share, unless that would shorten its name.
    fn with_share(&self, segment: &Segment, name: String, room: f64) -> String {
        let text = (segment.tone == Tone::HotKey)
            .then(|| format!("{name} {}", number::percent(segment.share, &self.pen.look.labels)));
        text.filter(|text| font(segment).text_width(text) <= room).unwrap_or(name)
    }

    /// The urgent names that are not within their segments, and how many of the row's keys those name.
    fn notes(&self, keys: &[Key], covered: u32) -> Option<(Vec<Label>, u32)> {
        let over_bar = || {
            let [key] = keys else { return None };
            let (end, (fill, color)) = self.room_over_bar(key)?;
            let [label] = self.names(keys, covered, [key.start + PADDING, end])?.try_into().ok()?;
            // A hovered key must not keep the pointer from its neighbours.
            let over_others = key.segment.id.filter(|_| key.segment.emphasis < Emphasis::Selected);
            Some(Vec::from([Label { color, background: Some(fill), over_others, ..label }]))
        };
        // A key that is still being typed has no segment, so its name may cover the end of the row.
        let at_end = || {
            let [Key { segment: Segment { emphasis: Emphasis::Draft, .. }, .. }] = keys else { return None };
            let (theme, end) = (self.pen.theme, self.end - 2.0 * PADDING);
            let [label] = self.names(keys, 0, [0.0, end])?.try_into().ok()?;
            Some(Vec::from([Label { x: end - label.right(), background: Some(theme.surface), ..label }]))
        };
        let notes = self.names(keys, covered, [self.bar_end(), self.end]).or_else(over_bar).or_else(at_end)?;
        let is_counted = |key: &&Key| key.segment.emphasis < Emphasis::Draft || key.segment.id.is_some();
        Some((notes, keys.iter().filter(is_counted).count() as u32))
    }

    /// The names of all these keys between two positions, and after the last the number of `covered` keys if it fits.
    fn names(&self, keys: &[Key], covered: u32, [mut x, end]: [f64; 2]) -> Option<Vec<Label>> {
        let (theme, labels) = (self.pen.theme, &self.pen.look.labels);
        let mut names = Vec::new();
        for (position, Key { segment, .. }) in keys.iter().enumerate() {
            let count = (covered > 0 && position + 1 == keys.len())
                .then(|| format!(" {}", fill(labels.more(), &number::count(covered, labels))));
            let fit = |suffix: &str| {
                let room = (end - x) / (keys.len() - position) as f64 - font(segment).text_width(suffix);
                Some(self.with_share(segment, self.fit(segment, room)?, room) + suffix)
            };
            let text = count.and_then(|count| fit(&count)).or_else(|| fit(""))?;
            let color = if segment.tone == Tone::HotKey { theme.off } else { theme.ink };
            let label = Label::new(x, text, font(segment), color);
            x = label.right() + 2.0 * GAP;
            names.push(label);
        }
        Some(names)
    }

    /// How far a name may run from its segment over the later ones, with the colours of its background and text. No hot segment
    /// changes its colour or seems longer.
    fn room_over_bar(&self, key: &Key) -> Option<(f64, (Rgb, Rgb))> {
        let (theme, (fill, color)) = (self.pen.theme, colors(self.pen, self.row.rest_tone, Emphasis::None));
        match (key.segment.tone, self.row.rest_tone) {
            (Tone::Hot, Tone::Hot) => Some((self.row.fixed * self.width - PADDING, (fill, color))),
            (Tone::Hot | Tone::HotKey, _) | (_, Tone::Hot | Tone::HotKey) => None,
            // The text can be partly beyond the bar, so its background must be pale.
            _ => Some((self.end - PADDING, (if color == theme.ink { fill } else { theme.surface }, theme.ink))),
        }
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
            let room =
                self.end - x - more(unnamed.saturating_sub(1)).map_or(0.0, |text| GAP + Font::LABEL.text_width(&text));
            let font = font(segment);
            let is_wanted = |name: &str| names.is_empty() || font.text_width(name) <= room;
            let Some(name) = segment.name.filter(|name| is_wanted(name)).and_then(|_| self.fit(segment, room)) else {
                break;
            };
            let text = self.with_share(segment, name, room);
            let label = Label::new(x, text, font, theme.ink2);
            (x, unnamed) = (label.right() + 2.0 * GAP, unnamed.saturating_sub(1));
            names.push(label);
        }
        let more = more(unnamed).filter(|_| !names.is_empty());
        names.extend(more.map(|text| Label::new(x - GAP, text, Font::LABEL, theme.ink3)));
        names
    }

    /// The number of keys without a name.
    fn count(&self, keys: u32, follows_names: bool) -> Option<String> {
        let labels = &self.pen.look.labels;
        let text = (keys > 0 && !(self.is_brief && keys == 1)).then(|| number::keys(keys, labels))?;
        Some(if follows_names { fill(labels.more(), &text) } else { text })
    }

    /// The row's last text: on the part of the bar that is without names, from `on_bar`, or else at `after`.
    fn last(&self, text: String, font: Font, on_bar: Option<f64>, after: f64) -> Option<Label> {
        let (theme, width) = (self.pen.theme, font.text_width(&text));
        let stands_out = |one: &Segment| one.tone != self.row.rest_tone || one.emphasis >= Emphasis::Selected;
        let ends =
            self.row.stacked().filter(|(one, _)| stands_out(one)).map(|(_, [_, end])| end * self.width + PADDING);
        let on_bar = on_bar.map(|start| ends.fold(start, f64::max) + GAP);
        let fits_after = after + width <= self.end;
        let has_segment_each = self.row.keys <= Some(self.row.segments.len() as u32);
        let fits_bar = |x: &f64| x + width + PADDING <= self.row.fixed * self.width;
        if let Some(x) = on_bar.filter(|x| fits_bar(x) && !(fits_after && has_segment_each)) {
            let (fill, color) = colors(self.pen, self.row.rest_tone, Emphasis::None);
            return Some(Label { background: Some(fill), ..Label::new(x, text, font, color) });
        }
        let color = if self.row.state >= RowState::Pinned { theme.ink } else { theme.ink3 };
        fits_after.then_some(Label::new(after, text, font, color))
    }
}

fn font(segment: &Segment) -> Font {
    let is_bold = segment.emphasis > Emphasis::None || matches!(segment.tone, Tone::Hot | Tone::HotKey);
    if is_bold { Font::STRONG_KEY } else { Font::KEY }
}
