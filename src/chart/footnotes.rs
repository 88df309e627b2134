//! The lines below a chart that has no room for whole names: the keys that have badges. Lengths are in CSS pixels.

use alloc::{format, string::String, vec::Vec};

use super::{geometry::Rect, key_labels, number, pen::Pen, scene::Font};
use crate::{report::Report, text::labels::fill};

pub(super) const LINE: f64 = 19.0;
pub(super) const BADGE_WIDTH: f64 = 22.0;
pub(super) const BADGE_HEIGHT: f64 = 14.0;
pub(super) const MAX_BADGES: usize = 3;
const GAP: f64 = 5.0;

/// The name and share of each key with a badge.
#[derive(Default)]
pub(super) struct Footnotes<'a>(Vec<(&'a str, f64)>);

impl<'a> Footnotes<'a> {
    /// The number of keys that fit in a height.
    pub fn capacity(room: f64) -> usize {
        ((room / LINE) as usize).min(MAX_BADGES)
    }

    pub const fn len(&self) -> usize {
        self.0.len()
    }

    /// Gives a key the next badge, unless it has one.
    pub fn add(&mut self, name: &'a str, share: f64) {
        self.0.extend(self.badge(name).is_none().then_some((name, share)));
    }

    pub fn height(&self) -> f64 {
        LINE * self.0.len() as f64
    }

    pub fn badge(&self, name: &str) -> Option<String> {
        self.0.iter().position(|(other, _)| *other == name).map(|index| format!("#{}", index + 1))
    }

    pub fn draw(&self, pen: &mut Pen, report: &Report, top: f64) {
        let (labels, x, mut y) = (&pen.look.labels, BADGE_WIDTH + GAP, top + LINE / 2.0);
        for &(name, share) in &self.0 {
            draw_badge(pen, (0.0, y), &self.badge(name).unwrap_or_default());
            let name = key_labels::fit(report, name, Font::KEY.columns_in(pen.look.width - x));
            pen.text_left((x, y), Font::KEY, pen.theme.ink, &name);
            let (x, share) = (x + Font::KEY.text_width(&name) + 2.0 * GAP, number::percent(share, labels));
            let fits = |note: &String| x + Font::LABEL.text_width(note) <= pen.look.width;
            if let Some(note) = [fill(labels.traffic_share(), &share), share].into_iter().find(fits) {
                pen.text_left((x, y), Font::LABEL, pen.theme.ink3, &note);
            }
            y += LINE;
        }
    }
}

/// `x` is its left edge.
pub(super) fn draw_badge(pen: &mut Pen, (x, y): (f64, f64), text: &str) {
    let (theme, rect) = (pen.theme, Rect::new(x, y - BADGE_HEIGHT / 2.0, BADGE_WIDTH, BADGE_HEIGHT));
    pen.rounded_rect(rect, GAP, theme.ink2);
    pen.rounded_rect(rect.inset(1.0), GAP - 1.0, theme.surface);
    pen.text_centered(rect.center(), Font::LABEL, theme.ink, text);
}
