//! Selects the rows of the Slots chart, and divides its height among them. Lengths are in CSS pixels.

use alloc::vec::Vec;

use super::layout::LABEL_X;
use crate::{
    chart::{geometry::Rect, number, pen::Pen, scene::Font},
    report::{
        Pick, RedisRow, Report,
        redis::{FamilyRow, HotTag, KeyGroup, MAX_DRAWN},
        yours::YourKey,
    },
    text::labels::fill_all,
};

pub(super) const MIN_HEIGHT: f64 = 16.0;
pub(super) const MIN_GROUP_HEIGHT: f64 = 19.0;
/// Only the height above this depends on a row's number of keys.
const BASE_HEIGHT: f64 = 32.0;

#[derive(Clone, Copy)]
pub(super) enum Content<'a> {
    Key(&'a RedisRow),
    /// A pinned key among groups, whose margins are too narrow for its name.
    Pinned(&'a RedisRow),
    Group(&'a KeyGroup),
    /// A key family, drawn as its heaviest group.
    Family(&'a FamilyRow),
    HotTag(&'a HotTag),
    /// The last row, if some keys, groups or families have none.
    Count {
        shown: u32,
        all: u32,
    },
}

impl Content<'_> {
    fn keys(self) -> f64 {
        match self {
            Self::Group(group) => group.keys.into(),
            // All families have the same height, with room for two lines of text.
            Self::Family(_) => 2.0,
            _ => 1.0,
        }
    }

    fn has_key(self, id: u32) -> bool {
        match self {
            Self::Key(key) | Self::Pinned(key) => key.id == id,
            Self::Group(group) => group.members.iter().any(|member| member.id == id),
            Self::Family(family) => family.group.as_ref().is_some_and(|group| Self::Group(group).has_key(id)),
            Self::HotTag(_) | Self::Count { .. } => false,
        }
    }
}

pub(super) struct Row<'a> {
    pub content: Content<'a>,
    /// Spans the whole chart.
    pub rect: Rect,
    /// Its keyboard row. Row 0 has the masters.
    pub number: u32,
}

/// The rows that a chart of unlimited height would have.
pub(super) fn candidates(report: &Report) -> Vec<Content<'_>> {
    let mut rows: Vec<_> = report.ungrouped_hot_tag().map(Content::HotTag).into_iter().collect();
    match report.charted_families() {
        [] => rows.extend(report.charted_groups().into_iter().map(Content::Group)),
        families => rows.extend(families.iter().map(Content::Family)),
    }
    rows.extend(report.charted_keys().map(Content::Key));
    rows.truncate(MAX_DRAWN);
    yours(report).into_iter().chain(rows).collect()
}

/// The row of the reader's key. A complete key is written beside its slot, with its tag.
pub(super) fn yours(report: &Report) -> Option<Content<'_>> {
    report.your_redis_row().map(if report.settings.literal_keys { Content::Pinned } else { Content::Key })
}

/// As many of `rows` as `capacity` allows, always with the pinned key.
pub(super) fn select<'a>(
    report: &'a Report,
    mut rows: Vec<Content<'a>>,
    capacity: usize,
    pin: Option<Pick>,
) -> Vec<Content<'a>> {
    let redis = &report.redis;
    let unlisted = match (&redis.tagging, report.charted_groups().len() as u32) {
        _ if !report.charted_families().is_empty() => 0,
        (Some(tagging), groups @ 1..) => tagging.groups - groups,
        _ => redis.input_keys().saturating_sub(report.charted_keys().count() as u32),
    };
    // A hot tag is none of the keys or groups.
    let count = |rows: &[Content]| {
        rows.iter()
            .filter(|row| !matches!(row, Content::Pinned(_) | Content::HotTag(_)) && !row.has_key(YourKey::ID))
            .count() as u32
    };
    let (all, overflows) = (count(&rows) + unlisted, unlisted > 0 || rows.len() > capacity);
    let capacity = capacity.saturating_sub(overflows.into()).max(1);
    rows.truncate(capacity);
    if let Some(key) = pinned_without_row(report, &rows, pin) {
        rows.truncate(capacity - 1);
        rows.push(if report.charted_groups().is_empty() { Content::Key(key) } else { Content::Pinned(key) });
    }
    let shown = count(&rows);
    if shown < all {
        rows.push(Content::Count { shown, all });
    }
    rows
}

/// The pinned key, unless one of `rows` shows it.
pub(super) fn pinned_without_row<'a>(report: &'a Report, rows: &[Content], pin: Option<Pick>) -> Option<&'a RedisRow> {
    let Some(Pick::Key { id }) = pin else { return None };
    let key = report.redis.rows.iter().chain(&report.redis.spoken).find(|key| key.id == id);
    key.filter(|_| !rows.iter().any(|row| row.has_key(id)))
}

/// Stacks the rows in `area`. A group with more keys is higher, if there is room.
pub(super) fn stack<'a>(contents: &[Content<'a>], area: Rect, max_height_per_key: f64) -> Vec<Row<'a>> {
    let count = contents.len().max(1) as f64;
    let base = (area.height / count).clamp(1.0, BASE_HEIGHT);
    let per_key = (area.height - base * count).max(0.0) / contents.iter().map(|row| row.keys()).sum::<f64>();
    let mut y = area.y;
    let place = |(number, &content): (u32, &Content<'a>)| {
        let top = y.round();
        y += (base + per_key * content.keys()).min(max_height_per_key * content.keys());
        Row { content, rect: Rect { y: top, height: y.round() - top, ..area }, number }
    };
    (1..).zip(contents).map(place).collect()
}

pub(super) fn draw_count(pen: &mut Pen, rect: Rect, shown: u32, all: u32) {
    let labels = &pen.look.labels;
    let [shown, all] = [shown, all].map(|count| number::count(count, labels));
    let text = fill_all(labels.shown_of(), &[("n", &shown), ("m", &all)]);
    pen.fill_rect(rect, pen.theme.surface);
    pen.text_left((LABEL_X, rect.center_y()), Font::LABEL, pen.theme.ink3, &text);
}
