//! The group rows of the Slots chart. A group in one slot is a disc with its number of keys, and a split group is a square for each
//! key on a dashed line. In a what-if, outlines mark the slots that the keys have today. Lengths are in CSS pixels.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{
    callouts::fit,
    layout::{Axis, LABEL_X},
    rows::Row,
    slide::Slide,
};
use crate::{
    chart::{
        geometry::{Point, Rect, curve_with},
        hit::{Layer, Shape},
        number,
        pen::{Pen, SHORT_MISMATCH_DASH},
        placement::Space,
        scene::Font,
        state::States,
    },
    order::OrderBy,
    report::{
        Pick, RedisRow, Report,
        panel::redis::hot_slot,
        redis::{GroupMember, HotTag, KeyGroup},
    },
    text::{labels::fill, shorten::cut, tagged},
};

const SQUARE_SIZE: f64 = 9.0;
const TODAY_SIZE: f64 = 7.0;
const HIT_SIZE: f64 = 18.0;
const ICON_RADIUS: f64 = 7.0;
const MAX_DISC_RADIUS: f64 = 24.0;
const GAP: f64 = 6.0;
const LINE_HEIGHT: f64 = 14.0;
const MIN_HEIGHT_FOR_LABELS: f64 = 31.0;
const MAX_LABEL_COLUMNS: usize = 16;
const CURVE_SEGMENTS: usize = 14;

pub(super) fn draw(pen: &mut Pen, axis: &Axis, row: &Row, group: &KeyGroup, report: &Report, states: &States) {
    draw_name(pen, row.rect.center_y(), &name(axis, group, report));
    let is_guess =
        group.slot.is_some() && report.redis.tagging.as_ref().is_some_and(|tagging| tagging.is_unconfirmed());
    draw_result(pen, row.rect, &slots(pen, group), Sign::of(group.slot, report).unless_guessed(is_guess));
    draw_keys(pen, axis, row, group, states);
}

/// The icon in a row's right margin.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Sign {
    OneSlot,
    Split,
    /// The keys share a slot, which overloads its master.
    Hot,
    /// The keys may not belong together.
    Unsure,
}

impl Sign {
    /// The sign of keys that share this slot, or that share none.
    pub fn of(slot: Option<u16>, report: &Report) -> Self {
        match slot {
            None => Self::Split,
            Some(_) if slot == hot_slot(report) => Self::Hot,
            Some(_) => Self::OneSlot,
        }
    }

    /// A tag overloads its master even if the grouping is a guess.
    pub fn unless_guessed(self, is_guess: bool) -> Self {
        if is_guess && self != Self::Hot { Self::Unsure } else { self }
    }

    pub fn draw(self, pen: &mut Pen, (x, y): Point) {
        match self {
            Self::OneSlot => pen.match_icon((x, y), ICON_RADIUS),
            Self::Split => pen.mismatch_icon((x, y), ICON_RADIUS + 1.0),
            Self::Hot => pen.triangle((x, y + ICON_RADIUS), 2.0 * ICON_RADIUS, pen.theme.off),
            Self::Unsure => pen.random_icon((x, y), pen.theme.ink2),
        }
    }
}

/// The group's label, in braces if it is a hash tag.
pub(super) fn name(axis: &Axis, group: &KeyGroup, report: &Report) -> String {
    let is_tagged = group.slot.is_some() && report.redis.tagging.as_ref().is_some_and(|tagging| tagging.is_on);
    let names = report.charted_groups().into_iter().map(|group| &*group.name);
    let name = tagged::shorten(&group.name, names, axis.label_columns().saturating_sub("{}".len()));
    if is_tagged { format!("{{{name}}}") } else { name }
}

/// The group's slot, or its number of slots.
pub(super) fn slots(pen: &Pen, group: &KeyGroup) -> String {
    if let Some(slot) = group.slot {
        return slot.to_string();
    }
    let count = by_slot(group).chunk_by(|one, other| one.slot == other.slot).count().max(2);
    let bound = if group.members.len() < group.keys as usize { "+" } else { "" };
    fill(pen.look.labels.slots_many(), &format!("{count}{bound}"))
}

fn by_slot(group: &KeyGroup) -> Vec<&GroupMember> {
    let mut members: Vec<_> = group.members.iter().collect();
    members.order_by_key(|member| member.slot);
    members
}

/// Draws what is between the margins.
pub(super) fn draw_keys(pen: &mut Pen, axis: &Axis, row: &Row, group: &KeyGroup, states: &States) {
    let (theme, rect, mut members) = (pen.theme, row.rect, by_slot(group));
    if let Some(slot) = group.slot {
        return draw_in_one_slot(pen, axis, row, group, slot, states);
    }
    let has_labels = rect.height >= MIN_HEIGHT_FOR_LABELS;
    let y = (rect.center_y() + if has_labels { GAP } else { 0.0 }).floor() - 0.5;
    if let Some(slide) = Slide::of_group(pen, group) {
        return slide.draw(pen, axis, y, 0.0);
    }
    if let [first, .., last] = members[..] {
        let [left, right] = [first, last].map(|member| axis.clip(axis.x(member.slot)));
        pen.dashed_hline(left, right, y, 1.5, theme.off, SHORT_MISMATCH_DASH);
    }
    for member in members.iter().filter(|member| has_moved(axis, member)) {
        draw_today(pen, (axis.x(member.slot_today), y));
    }
    members.retain(|member| axis.is_visible(member.slot));
    if has_labels {
        draw_member_labels(pen, axis, &members, y - LINE_HEIGHT);
    }
    let square = |member: &GroupMember, size| Rect::centered((axis.x(member.slot), y), size, size);
    for member in &members {
        pen.fill_rect(square(member, SQUARE_SIZE).outset(1.0), theme.surface);
        pen.fill_rect(square(member, SQUARE_SIZE), theme.ink);
    }
    let mut left = axis.left - GAP;
    for (index, member) in members.iter().enumerate() {
        // The pointer selects the row's nearest key.
        let right = members
            .get(index + 1)
            .map_or(axis.right + GAP, |next| f64::midpoint(axis.x(member.slot), axis.x(next.slot)));
        pen.hits.add_rect(pick(member), Rect { x: left, width: right - left, ..rect }, Layer::Back, row.number);
        left = right;
        if is_highlighted(member, states) {
            pen.focus_ring(square(member, SQUARE_SIZE).outset(4.0));
        }
    }
}

/// Draws the disc, and a curve to it from each key's slot today.
fn draw_in_one_slot(pen: &mut Pen, axis: &Axis, row: &Row, group: &KeyGroup, slot: u16, states: &States) {
    let (theme, rect, count) = (pen.theme, row.rect, group.members.len() as f64);
    let target = (axis.clip(axis.x(slot)), rect.center_y());
    let lanes = rect.inset(TODAY_SIZE / 2.0 + 1.0);
    let today = |index: u32, member: &GroupMember| {
        (axis.x(member.slot_today), lanes.y + lanes.height * (f64::from(index) + 0.5) / count)
    };
    let moved = || (0..).zip(&group.members).filter(|(_, member)| has_moved(axis, member));
    for (index, member) in moved() {
        let color = if is_highlighted(member, states) { theme.ink } else { theme.line2 };
        pen.path(curve_with(CURVE_SEGMENTS, today(index, member), target), 1.0, color);
    }
    for (index, member) in moved() {
        let square = draw_today(pen, today(index, member));
        if is_highlighted(member, states) {
            pen.focus_ring(square.outset(1.0));
        }
        pen.hits.add_pointer_only(
            pick(member),
            Shape::Rect(Rect::centered(square.center(), HIT_SIZE, TODAY_SIZE + 2.0)),
            Layer::Back,
        );
    }
    if let Some(slide) = Slide::of_group(pen, group) {
        return slide.draw(pen, axis, target.1, lanes.height);
    }
    if !axis.is_visible(slot) {
        return;
    }
    let disc = draw_disc(pen, axis, rect, slot, group.keys);
    if group.members.iter().any(|member| is_highlighted(member, states)) {
        pen.focus_ring(disc.outset(2.0));
    }
    // Each key has a slice of the disc.
    let width = disc.width / count;
    for (index, member) in (0..).zip(&group.members) {
        let slice = Rect { x: disc.x + width * f64::from(index), width, ..rect };
        pen.hits.add_rect(pick(member), slice, Layer::Front, row.number);
    }
}

pub(super) fn draw_hot_tag(pen: &mut Pen, axis: &Axis, rect: Rect, tag: &HotTag) {
    draw_name(pen, rect.center_y(), &cut(&tag.tag, axis.label_columns()));
    draw_result(pen, rect, &tag.slot.to_string(), Sign::Hot);
    if axis.is_visible(tag.slot) {
        draw_disc(pen, axis, rect, tag.slot, tag.keys);
    }
}

/// Draws a key that is in none of the drawn groups, with its name and slot on the wider side of its square.
pub(super) fn draw_pinned(pen: &mut Pen, axis: &Axis, row: &Row, pinned: &RedisRow, states: &States) {
    let Some(key) = pinned.keys.first() else { return };
    let (theme, rect, font, pick) = (pen.theme, row.rect, Font::STRONG_KEY, Pick::Key { id: pinned.id });
    let (x, y, slot) = (axis.clip(axis.x(key.slot)), rect.center_y(), format!(" · {}", key.slot));
    pen.fill_rect(rect, theme.sunken);
    if axis.is_visible(key.slot) {
        pen.fill_rect(Rect::centered((x, y), SQUARE_SIZE, SQUARE_SIZE), theme.ink);
    }
    let room = x.max(rect.width - x) - 2.0 * GAP - font.text_width(&slot);
    let text = fit(key, font.columns_in(room)).concat() + &slot;
    if x < rect.center_x() {
        pen.text_left((x + 2.0 * GAP, y), font, theme.ink, &text);
    } else {
        pen.text_right((x - 2.0 * GAP, y), font, theme.ink, &text);
    }
    if states.is_focused(&pick) {
        pen.focus_ring(rect);
    }
    pen.hits.add_rect(pick, rect, Layer::Back, row.number);
}

fn pick(member: &GroupMember) -> Pick {
    Pick::Key { id: member.id }
}

/// A member need not be among the report's listed keys, which are all that [`States::key`] knows.
fn is_highlighted(member: &GroupMember, states: &States) -> bool {
    states.is_selected(&pick(member))
}

/// Whether the what-if moves a key away from a visible slot.
fn has_moved(axis: &Axis, member: &GroupMember) -> bool {
    member.slot_today != member.slot && axis.is_visible(member.slot_today)
}

fn draw_today(pen: &mut Pen, center: Point) -> Rect {
    let square = Rect::centered(center, TODAY_SIZE, TODAY_SIZE);
    pen.fill_rect(square, pen.theme.edge);
    pen.fill_rect(square.inset(1.0), pen.theme.surface);
    square
}

pub(super) fn draw_name(pen: &mut Pen, y: f64, name: &str) {
    pen.text_left((LABEL_X, y - 0.5), Font::STRONG_KEY, pen.theme.ink, name);
}

/// Draws the right margin, and the rule below the row.
pub(super) fn draw_result(pen: &mut Pen, rect: Rect, slots: &str, sign: Sign) {
    let (theme, y, icon_x) = (pen.theme, rect.center_y() - 0.5, rect.right() - ICON_RADIUS - 2.0);
    pen.rect(0.0, rect.bottom() - 1.0, rect.width, 1.0, theme.line);
    if !pen.is_narrow() {
        pen.text_right((icon_x - ICON_RADIUS - GAP, y), Font::LABEL, theme.ink2, slots);
    }
    sign.draw(pen, (icon_x, y));
}

/// Draws a disc with the number of keys in it, or beside it if that is too long. Returns the disc's bounds.
fn draw_disc(pen: &mut Pen, axis: &Axis, row: Rect, slot: u16, keys: u32) -> Rect {
    let (theme, center) = (pen.theme, (axis.x(slot), row.center_y() - 0.5));
    let to_margins = (center.0 - axis.left).min(axis.right - center.0) + 10.0;
    let radius =
        (6.5 * f64::from(keys).sqrt()).min(MAX_DISC_RADIUS).min(to_margins).min(row.height / 2.0 - 1.5).max(1.0);
    pen.circle(center, radius, theme.on);
    let text = number::count(keys, &pen.look.labels);
    let font =
        if Font::LARGE.text_width(&text) + 2.0 * LINE_HEIGHT <= 2.5 * radius { Font::LARGE } else { Font::STRONG };
    let width = font.text_width(&text);
    if width + 2.0 <= 2.0 * radius {
        pen.text_centered(center, font, theme.text_on_on, &text);
    } else {
        let offset = (radius + 3.0 + width / 2.0).copysign(f64::midpoint(axis.left, axis.right) - center.0);
        let label = Rect::centered((center.0 + offset, center.1), width, LINE_HEIGHT);
        pen.fill_rect(label, theme.surface);
        pen.text_centered(label.center(), font, theme.on, &text);
    }
    Rect::centered(center, 2.0 * radius, 2.0 * radius)
}

/// Labels `members`, which are in slot order. A label shifts to make room, and is skipped if it would then be off its square.
fn draw_member_labels(pen: &mut Pen, axis: &Axis, members: &[&GroupMember], y: f64) {
    let shorten = |label| tagged::shorten(label, members.iter().map(|member| &*member.label), MAX_LABEL_COLUMNS);
    let labels: Vec<_> = members.iter().map(|member| (axis.x(member.slot), shorten(&member.label))).collect();
    let mut space = Space::new(Rect::new(axis.left, 0.0, axis.right - axis.left, pen.look.height));
    for (index, (x, text)) in labels.iter().enumerate().filter(|(_, label)| !label.1.is_empty()) {
        let width = Font::KEY.text_width(text);
        let next = labels.get(index + 1).map_or(axis.right, |next| f64::midpoint(*x, next.0));
        let reach = f64::midpoint(width, SQUARE_SIZE) - SQUARE_SIZE;
        let centers = [x.min(next - f64::midpoint(width, GAP)), *x, x + reach];
        let names_only_its_square = |place: &Rect| {
            let is_below = |other: f64| (other - place.center_x()).abs() < width / 2.0;
            let is_of_other = labels.iter().any(|other| (other.0 - x).abs() > SQUARE_SIZE && is_below(other.0));
            (x - place.center_x()).abs() <= f64::midpoint(width, SQUARE_SIZE) && !is_of_other
        };
        let places = centers.map(|center| space.line_at((center, y), width + GAP));
        if let Some(place) = space.claim(places.into_iter().filter(names_only_its_square)) {
            pen.rect(place.center_x() - width / 2.0, y - GAP, width, 2.0 * GAP, pen.theme.surface);
            pen.text_centered(place.center(), Font::KEY, pen.theme.ink2, text);
        }
    }
}
