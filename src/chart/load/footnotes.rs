//! The lines below the Load chart: the keys that have badges, and last the selected key. Lengths are in CSS pixels.

use alloc::{format, string::String, vec::Vec};

use super::{
    labels::GAP,
    model::{MIN_HEAVY, Segment, Topic},
};
use crate::{
    chart::{
        geometry::Rect,
        key_labels,
        marked::MarkedKey,
        number,
        pen::Pen,
        scene::{Font, Mark},
        side::Side,
    },
    order::OrderBy,
    report::{Report, load::HOT},
    text::labels::fill,
};

pub(super) const LINE: f64 = 19.0;
pub(super) const BADGE_WIDTH: f64 = 22.0;
const BADGE_HEIGHT: f64 = 14.0;
const MAX_BADGES: usize = 3;

/// The name and share of each key with a badge.
#[derive(Default)]
pub(super) struct Footnotes<'a>(Vec<(&'a str, f64)>);

impl<'a> Footnotes<'a> {
    /// The hot key of each topic, and as far as there is `room` the keys with clearly more than the mean of all keys.
    pub fn new(topics: &[Topic<'a>], room: f64) -> Self {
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
        let (mut lines, most) = (Self::default(), ((room / LINE - 1.0) as usize).min(MAX_BADGES));
        for (is_hot, name, share) in all {
            lines.0.extend(((is_hot || lines.0.len() < most) && lines.badge(name).is_none()).then_some((name, share)));
        }
        lines
    }

    /// The selected key's line is always kept, so that hovering and typing move nothing.
    pub fn height(&self) -> f64 {
        LINE * (self.0.len() + 1) as f64
    }

    pub fn badge(&self, name: &str) -> Option<String> {
        self.0.iter().position(|(other, _)| *other == name).map(|index| format!("#{}", index + 1))
    }

    pub fn draw(&self, pen: &mut Pen, report: &Report, selected: Option<MarkedKey>, side: Side) {
        let (labels, x, mut y) = (&pen.look.labels, BADGE_WIDTH + GAP, pen.look.height - self.height() + LINE / 2.0);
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
        let Some(marked) = selected else { return };
        let name = key_labels::in_topic(marked.key, side);
        let names_it = |mark: &Mark| matches!(mark, Mark::Text { text, font: Font::STRONG_KEY, .. } if text == name);
        if self.badge(name).is_none() && !pen.scene.marks.iter().any(names_it) {
            marked.pill(side, pen.look.width).draw(pen, (0.0, y));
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
