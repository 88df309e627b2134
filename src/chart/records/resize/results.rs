//! The result cards in the replay of a partition count change. The first has the value that the consumers have stored for the followed
//! key. The other three have the order in which its versions are read under each *rollout*, or way to add the partitions.
//!
//! A card has a title, chips and a verdict: stacked in the wide layout, and in one line in the narrow one. Lengths are in CSS pixels.

use alloc::format;

use super::replay::Replay;
use crate::{
    chart::{
        geometry::{Point, Rect},
        pen::Pen,
        records::marks::{Border, CARD_PADDING, Chip, chip_rect},
        scene::Font,
    },
    report::records::{EventKind, ReadOrder},
};

/// One for the stored value, and one for each of the three rollouts.
const CARDS: f64 = 4.0;
/// The polling round of a version that was already read when the replay starts.
const TURN_BEFORE_REPLAY: u64 = 0;
const CARD_GAP: f64 = 4.0;
const NARROW_CARD_PITCH: f64 = 31.0;
const MAX_CARD_PITCH: f64 = 96.0;
// In the wide layout: the middle of each line, from the top of the card.
const TITLE_LINE_Y: f64 = 15.0;
const CHIPS_Y: f64 = 38.0;
const VERDICT_Y: f64 = 61.0;
/// In a lower card, the lines move closer together.
const FULL_CARD_HEIGHT: f64 = 75.0;
// In the narrow layout: the start of each part, from the right edge of the card.
const NARROW_CHIPS_OFFSET: f64 = 178.0;
const NARROW_VERDICT_OFFSET: f64 = 78.0;

const STORED_CHIP_WIDTH: f64 = 96.0;
const VERSION_CHIP_WIDTH: f64 = 26.0;
const VERSION_CHIP_GAP: f64 = 9.0;
/// How far the `›` between two versions is above their middle.
const CHEVRON_RAISE: f64 = 1.0;
// From the start of a verdict to the centre of its icon, and to its text.
const VERDICT_ICON_OFFSET: f64 = 8.0;
const VERDICT_TEXT_OFFSET: f64 = 20.0;
const MATCH_ICON_RADIUS: f64 = 7.5;
const MISMATCH_ICON_RADIUS: f64 = 9.0;

#[derive(Clone, Copy)]
enum CardKind {
    StoredValue,
    SelectedRollout,
    OtherRollout,
}

/// A card, and the left middle point of each of its parts.
struct Card {
    rect: Rect,
    title: Point,
    chips: Point,
    verdict: Point,
}

impl Card {
    fn new(replay: &Replay, area: Rect, index: usize) -> Self {
        let pitch = if replay.is_narrow { NARROW_CARD_PITCH } else { ((area.height + CARD_GAP) / CARDS).floor() };
        let rect =
            Rect::snapped(area.x, area.y + pitch * index as f64, area.width, pitch.min(MAX_CARD_PITCH) - CARD_GAP);
        let left = rect.x + CARD_PADDING;
        let [title, chips, verdict] = if replay.is_narrow {
            [left, rect.right() - NARROW_CHIPS_OFFSET, rect.right() - NARROW_VERDICT_OFFSET]
                .map(|x| (x, rect.center_y()))
        } else {
            let scale = (rect.height / FULL_CARD_HEIGHT).min(1.0);
            [TITLE_LINE_Y, CHIPS_Y, VERDICT_Y].map(|y| (left, rect.y + (y * scale).round()))
        };
        Self { rect, title, chips, verdict }
    }

    fn draw_frame(&self, pen: &mut Pen, kind: CardKind, title: &str) {
        let theme = pen.theme;
        let (background, border, font, color) = match kind {
            CardKind::StoredValue => (theme.chrome, theme.ink, Font::STRONG, theme.ink),
            CardKind::SelectedRollout => (theme.chrome, theme.edge, Font::STRONG, theme.ink),
            CardKind::OtherRollout => (theme.surface, theme.line, Font::LABEL, theme.ink2),
        };
        pen.card(self.rect, background, Some(Border::thin(border)));
        pen.text_left(self.title, font, color, title);
    }

    /// Says whether the value that is read last is `stale` or the `newest`.
    fn draw_verdict(&self, pen: &mut Pen, order: &ReadOrder) {
        let ((x, y), labels) = (self.verdict, &pen.look.labels);
        let (icon, text) = ((x + VERDICT_ICON_OFFSET, y), (x + VERDICT_TEXT_OFFSET, y));
        if order.is_stale {
            pen.mismatch_icon(icon, MISMATCH_ICON_RADIUS);
            pen.text_left(text, Font::STRONG, pen.theme.off, labels.stale());
        } else {
            pen.match_icon(icon, MATCH_ICON_RADIUS);
            pen.text_left(text, Font::STRONG, pen.theme.on, labels.newest());
        }
    }
}

pub(super) fn narrow_height(replay: &Replay) -> f64 {
    NARROW_CARD_PITCH * if replay.is_captioned { 2.0 } else { CARDS } - CARD_GAP
}

pub(super) fn draw(pen: &mut Pen, replay: &Replay, area: Rect) {
    let labels = &pen.look.labels;
    draw_stored_value(pen, replay, &Card::new(replay, area, 0));
    // In the order of `resize.orders`, which has one entry per rollout.
    let titles = [labels.add_now(), labels.drain_first(), labels.new_topic()];
    let is_selected = |order: &ReadOrder| order.rollout == replay.resize.rollout;
    let orders = replay.resize.orders.iter().zip(titles);
    let shown = orders.filter(|(order, _)| !replay.is_captioned || (is_selected(order) && replay.has_ended()));
    for (index, (order, title)) in (1..).zip(shown) {
        let card = Card::new(replay, area, index);
        let kind = if is_selected(order) { CardKind::SelectedRollout } else { CardKind::OtherRollout };
        card.draw_frame(pen, kind, title);
        draw_read_order(pen, &card, order);
        card.draw_verdict(pen, order);
    }
}

/// The style of the version that is read last, and so stays in the store.
fn final_chip(order: &ReadOrder) -> Chip {
    if order.is_stale { Chip::Wrong } else { Chip::Hit }
}

/// Shows the version that was read most recently, and the verdict once the replay has ended.
fn draw_stored_value(pen: &mut Pen, replay: &Replay, card: &Card) {
    let order = replay.resize.order();
    let is_done = |step: u32| replay.moment.progress_of(step) >= 1.0;
    card.draw_frame(pen, CardKind::StoredValue, pen.look.labels.stored());
    let read_before_replay = order.turns.iter().filter(|turn| **turn == TURN_BEFORE_REPLAY).count();
    let read_since =
        replay.records.events.iter().filter(|event| event.kind == EventKind::Read && is_done(event.step)).count();
    let has_ended = replay.has_ended();
    let rect = chip_rect(card.chips.0, card.chips.1, STORED_CHIP_WIDTH);
    let versions_read = read_before_replay + read_since;
    if versions_read > 0 {
        let chip = if has_ended { final_chip(order) } else { Chip::FollowedValue };
        pen.chip(rect, chip, &replay.record_text(order.versions[versions_read - 1], rect.width));
    } else {
        pen.chip(rect, Chip::Faded, "…");
    }
    if has_ended {
        card.draw_verdict(pen, order);
    }
}

/// `v1 › v3 › v2`.
fn draw_read_order(pen: &mut Pen, card: &Card, order: &ReadOrder) {
    let (x, y) = card.chips;
    for (index, version) in order.versions.into_iter().enumerate() {
        let rect = chip_rect(x + (VERSION_CHIP_WIDTH + VERSION_CHIP_GAP) * index as f64, y, VERSION_CHIP_WIDTH);
        let is_last = index + 1 == order.versions.len();
        pen.chip(rect, if is_last { final_chip(order) } else { Chip::Value }, &format!("v{version}"));
        if index > 0 {
            pen.text_centered((rect.x - VERSION_CHIP_GAP / 2.0, y - CHEVRON_RAISE), Font::LABEL, pen.theme.ink3, "›");
        }
    }
}
