//! The scales of the Slots chart: Redis hash slots from left to right, and rows from top to bottom. Lengths are in CSS pixels.

use alloc::vec::Vec;

use super::{
    masters,
    rows::{self, Content, Row},
};
use crate::{
    chart::{
        Extras,
        geometry::{Rect, clamp},
        key_labels,
        pen::Pen,
        scene::Font,
    },
    report::{MasterRow, RedisRow, Report},
    text::shorten::columns,
};

pub(super) const LAST_SLOT: u16 = 16_383;
/// The load bars take up to this fraction of the height, and less if the rows need it.
const BARS_FRACTION: f64 = 0.28;
const MIN_BARS_HEIGHT: f64 = 40.0;
/// The bars shrink before rows of keys become lower than this.
const PREFERRED_ROW_HEIGHT: f64 = 22.0;
/// The left margin has the row labels, and grows with them up to a fraction of the chart.
const MIN_MARGIN_LEFT: f64 = 84.0;
const NARROW_MIN_MARGIN_LEFT: f64 = 72.0;
const MAX_MARGIN_LEFT_FRACTION: f64 = 0.42;
/// From the chart's left edge to a row label.
pub(super) const LABEL_X: f64 = 8.0;
/// The space on both sides of a row label together.
const LABEL_PADDING: f64 = 20.0;
/// The right margin has an icon for whether a row's keys share a slot, or the slot number of a single key.
const MARGIN_RIGHT: f64 = 62.0;
const NARROW_MARGIN_RIGHT: f64 = 28.0;
const GROUP_MARGIN_RIGHT: f64 = 92.0;
const SLOT_NUMBER_MARGIN_RIGHT: f64 = 52.0;
/// From a slot number to the chart's right edge.
pub(super) const SLOT_NUMBER_PADDING: f64 = 2.0;
const MAX_ROW_HEIGHT: f64 = 56.0;
const MAX_CALLOUTS: usize = 4;
const MIN_CALLOUT_HEIGHT: f64 = 62.0;
const MAX_CALLOUT_HEIGHT: f64 = 240.0;

pub(super) struct Plot<'a> {
    pub axis: Axis,
    pub bars_height: f64,
    /// The bottom of the masters' names and slot numbers.
    pub rows_top: f64,
    pub rows: Vec<Row<'a>>,
    /// Whether the keys are written at their slots instead of in the margin.
    pub has_callouts: bool,
    pub family_label: FamilyLabel,
}

/// What the left margin says about a family's row.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum FamilyLabel {
    /// The family's template, and the name of the drawn group.
    Full,
    /// The page has the family above the row.
    Group,
    /// The page has the family in the margin.
    None,
}

impl<'a> Plot<'a> {
    pub fn new(pen: &Pen, report: &'a Report) -> Self {
        let (width, height) = (pen.look.width, pen.look.height);
        let candidates = rows::candidates(report);
        let (count, has_groups) = (candidates.len() as f64, !report.charted_groups().is_empty());
        let has_callouts = report.settings.literal_keys
            && (1..=MAX_CALLOUTS).contains(&candidates.len())
            && candidates.iter().all(|row| matches!(row, Content::Key(_)))
            && height - MIN_BARS_HEIGHT - masters::TWO_LINE_HEIGHT >= MIN_CALLOUT_HEIGHT * count;
        let axis = Axis::beside(pen, report, if has_callouts { &[] } else { &candidates });
        let masters_height = masters::height(pen, &axis, report);
        let (min_row, preferred_row, max_row) = if has_callouts {
            (MIN_CALLOUT_HEIGHT, MIN_CALLOUT_HEIGHT + LABEL_X, MAX_CALLOUT_HEIGHT)
        } else if has_groups {
            // The bars keep their scale when another part forms the groups.
            (rows::MIN_GROUP_HEIGHT, 0.0, MAX_ROW_HEIGHT)
        } else {
            (rows::MIN_HEIGHT, PREFERRED_ROW_HEIGHT, MAX_ROW_HEIGHT)
        };
        let bars_height = bars_height(height, masters_height + preferred_row * count).max(MIN_BARS_HEIGHT);
        let rows_top = bars_height + masters_height;
        let area = Rect::new(0.0, rows_top, width, (height - rows_top).floor());
        let contents = rows::select(report, candidates, (area.height / min_row) as usize, pen.look.pin);
        let rows = rows::stack(&contents, area, max_row);
        Self { axis, bars_height, rows_top, rows, has_callouts, family_label: FamilyLabel::Full }
    }

    /// The layout under the page's list of families; `None` without that list. One more row fits below the lanes.
    pub fn in_lanes(pen: &Pen, report: &'a Report, extras: &Extras) -> Option<Self> {
        let (&[_, bottom], [left, rows_top]) = (extras.lanes.last()?, extras.corner);
        let families = report.charted_families();
        let groups: Vec<_> = report.charted_groups().into_iter().map(Content::Group).collect();
        // Rows without a group still need the right margin.
        let mut axis =
            Axis::beside(pen, report, if groups.is_empty() { &[Content::Count { shown: 0, all: 0 }] } else { &groups });
        let family_label = if left > 0.0 { FamilyLabel::None } else { FamilyLabel::Group };
        if family_label == FamilyLabel::None {
            axis.left = left;
        }
        let pinned = rows::pinned_without_row(report, &groups, pen.look.pin).map(Content::Pinned);
        let last = pinned.or_else(|| rows::yours(report)).or_else(|| report.ungrouped_hot_tag().map(Content::HotTag));
        let contents = families.iter().map(Content::Family).zip(extras.lanes.iter().copied());
        let rows = (1..)
            .zip(contents.chain(last.map(|content| (content, [bottom, pen.look.height]))))
            .map(|(number, (content, [top, bottom]))| Row {
                content,
                rect: Rect::new(0.0, top, pen.look.width, bottom - top),
                number,
            })
            .collect();
        let bars_height = rows_top - masters::height(pen, &axis, report);
        Some(Self { axis, bars_height, rows_top, rows, has_callouts: false, family_label })
    }

    /// The rows of single keys or pairs.
    pub fn key_rows(&self) -> impl DoubleEndedIterator<Item = (&Row<'a>, &'a RedisRow)> {
        self.rows.iter().filter_map(|row| if let Content::Key(key) = row.content { Some((row, key)) } else { None })
    }

    pub fn bottom(&self) -> f64 {
        self.rows.last().map_or(self.rows_top, |row| row.rect.bottom())
    }
}

/// The height that a chart can spare for the load bars if the rest of it needs `reserved`. It can be negative.
pub(super) fn bars_height(chart_height: f64, reserved: f64) -> f64 {
    (chart_height - reserved).min(chart_height * BARS_FRACTION).floor()
}

/// The visible part of one of a master's slot ranges.
pub(super) struct Span<'a> {
    pub master: &'a MasterRow,
    pub slots: [u16; 2],
    pub x: f64,
    /// At least one pixel.
    pub width: f64,
    /// A master's widest span has its load label and takes the keyboard focus.
    pub is_widest: bool,
}

pub(super) struct Axis {
    pub left: f64,
    pub right: f64,
    /// The first visible slot. The user can zoom in on a range.
    pub first_slot: u16,
    /// The last visible slot.
    pub last_slot: u16,
}

impl Axis {
    /// An axis with margins for the labels of `rows`.
    fn beside(pen: &Pen, report: &Report, rows: &[Content]) -> Self {
        let (width, is_narrow) = (pen.look.width, pen.is_narrow());
        let (mut widest, mut margin_right) = (0, LABEL_X);
        let your_columns = report.your_redis_row().map_or(0, |row| columns(&row.key));
        let key_columns = key_labels::widest(report, Font::KEY.columns_in(width)).max(your_columns);
        for row in rows {
            // A group has room for braces, so that the axis stays in place when hash tags are toggled.
            widest = widest.max(match row {
                Content::Group(group) => columns(&group.name) + "{}".len(),
                Content::Family(family) => columns(&family.template),
                Content::HotTag(tag) => columns(&tag.tag),
                Content::Key(_) | Content::Pinned(_) | Content::Count { .. } => key_columns,
            });
            margin_right = margin_right.max(match row {
                Content::Key(_) if report.settings.literal_keys => SLOT_NUMBER_MARGIN_RIGHT,
                _ if is_narrow => NARROW_MARGIN_RIGHT,
                Content::Key(_) => MARGIN_RIGHT,
                _ => GROUP_MARGIN_RIGHT,
            });
        }
        let min_left = if is_narrow { NARROW_MIN_MARGIN_LEFT } else { MIN_MARGIN_LEFT };
        let label_width = (LABEL_PADDING + Font::KEY.width(widest)).ceil();
        let left = label_width.min((width * MAX_MARGIN_LEFT_FRACTION).floor()).max(min_left);
        let [first_slot, last_slot] = report.settings.slots;
        Self { left, right: width - margin_right, first_slot, last_slot }
    }

    /// The x coordinate of a slot. It is outside the plot if the slot is not visible.
    pub fn x(&self, slot: u16) -> f64 {
        let (first, last) = (f64::from(self.first_slot), f64::from(self.last_slot));
        self.left + (self.right - self.left) * (f64::from(slot) - first) / (last - first).max(1.0)
    }

    /// Limits an x coordinate to the plot.
    pub fn clip(&self, x: f64) -> f64 {
        clamp(x, self.left, self.right)
    }

    pub fn is_visible(&self, slot: u16) -> bool {
        (self.first_slot..=self.last_slot).contains(&slot)
    }

    /// The maximum length of a row label.
    pub fn label_columns(&self) -> usize {
        Font::KEY.columns_in(self.left - LABEL_PADDING)
    }

    /// The visible slot ranges, in the order of their masters.
    pub fn spans<'a>(&self, report: &'a Report) -> Vec<Span<'a>> {
        let mut spans = Vec::new();
        for master in &report.redis.masters {
            let clipped =
                master.ranges.iter().map(|&[first, last]| [first.max(self.first_slot), last.min(self.last_slot)]);
            let visible = clipped.filter(|[first, last]| first <= last);
            let widest = visible.clone().max_by_key(|[first, last]| last - first);
            spans.extend(visible.map(|slots| {
                let (x, end) = (self.x(slots[0]).round(), self.clip(self.x(slots[1].saturating_add(1))).round());
                Span { master, slots, x, width: (end - x).max(1.0), is_widest: widest == Some(slots) }
            }));
        }
        spans
    }
}
