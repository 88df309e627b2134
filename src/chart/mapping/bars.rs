//! The Mapping chart for many keys. Each partition is a bar that grows outwards from its topic's rail: first what matches, then what
//! misses. All bars have one scale. Only one partition has lines, which [`follow`] draws. Lengths are in CSS pixels.

use alloc::{string::ToString, vec::Vec};

use super::{
    lanes::Lanes,
    lines::overlay::{self, Occupied},
};
use crate::{
    chart::{
        Meaning,
        geometry::Rect,
        hit::Layer,
        marked::Role,
        number,
        pen::{Pen, Tooltip},
        scene::Font,
        side::Side,
        state::States,
    },
    report::{
        Report,
        flows::{PartitionFlow, Source},
    },
    text::labels::fill,
};

mod follow;

/// Lower partitions share a row.
const MIN_ROW_HEIGHT: f64 = 3.0;
const SMALL_MIN_ROW_HEIGHT: f64 = 2.0;
const MAX_THICKNESS: f64 = 26.0;
/// A bar's thickness as a fraction of its row.
const THICKNESS_FRACTION: f64 = 0.8;
/// Each topic's part of the chart's width.
const GUTTER_FRACTION: f64 = 0.29;
/// From the middle of a rail to its bars.
const RAIL_GAP: f64 = 2.0;
/// Keeps a part with little traffic visible.
const MIN_LENGTH: f64 = 0.5;
/// The space between the parts, so that they can be told apart without colour.
const PART_GAP: f64 = 1.0;
const NUMBER_PADDING: f64 = 8.0;
/// The least distance between the numbers of an axis that has no room for all.
const TICK_PITCH: f64 = 30.0;
// From the middle of a number to that of another, and of a badge.
const NUMBER_CLEARANCE: f64 = 14.0;
const BADGE_CLEARANCE: f64 = 15.0;
/// For the note that rows are shared.
const NOTE_HEIGHT: f64 = 16.0;

/// The layout of the bars.
struct Bars<'a> {
    report: &'a Report,
    lanes: Lanes,
    partitions_per_row: u32,
    /// The width of the partition numbers' column; 0 in a small chart.
    number_width: f64,
    /// Pixels for all traffic or keys.
    scale: f64,
}

/// One or more neighbouring partitions.
struct Row {
    /// The busiest of them.
    partition: u32,
    flow: PartitionFlow,
    /// The part of the gutter that they cover.
    area: Rect,
}

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let bars = Bars::new(pen, report);
    let source = report.followed(pen.look.focus.as_ref().or(pen.look.pin.as_ref()));
    let rows = Side::BOTH.map(|side| bars.rows(side));
    bars.lanes.draw_plain(pen);
    for side in Side::BOTH {
        for row in &rows[side] {
            bars.draw_row(pen, side, row, states);
        }
    }
    let has_key = states.marked_keys().iter().any(|marked| marked.role == Role::Selected);
    let badges = follow::draw(pen, &bars, source, has_key);
    if !pen.is_small {
        for side in Side::BOTH {
            bars.draw_numbers(pen, side, &badges[side]);
        }
        bars.draw_note(pen);
        add_hit_regions(pen, &rows);
        bars.draw_tooltip(pen, &rows, source);
    }
    overlay::draw(pen, &bars.lanes, report, states, Occupied::default());
}

impl<'a> Bars<'a> {
    fn new(pen: &Pen, report: &'a Report) -> Self {
        let gutter = (pen.look.width * GUTTER_FRACTION).round();
        let min_height = if pen.is_small { SMALL_MIN_ROW_HEIGHT } else { MIN_ROW_HEIGHT };
        let per_row = |lanes: &Lanes| (min_height / lanes.lane_height).ceil().max(1.0) as u32;
        let mut lanes = Lanes::with_gutter(pen, report, gutter, pen.look.height);
        if per_row(&lanes) > 1 && !pen.is_small {
            lanes = Lanes::with_gutter(pen, report, gutter, pen.look.height - NOTE_HEIGHT);
        }
        let widest_number = Font::STRONG.text_width(&(lanes.lane_count() - 1).to_string());
        let number_width = if pen.is_small { 0.0 } else { widest_number.ceil() + 2.0 * NUMBER_PADDING };
        let peak = report.shared_peak(|report| {
            let (flows, measure) = (&report.mapping.flows, report.settings.by);
            let partitions = Side::BOTH.into_iter().flat_map(|side| flows.partitions(side.topic()));
            partitions.map(|flow| flows.share(flow.total(), measure)).fold(0.0, f64::max)
        });
        let room = (gutter - number_width - RAIL_GAP - 2.0 * PART_GAP).max(0.0);
        let scale = if peak > 0.0 { room / peak } else { 0.0 };
        Self { report, partitions_per_row: per_row(&lanes), lanes, number_width, scale }
    }

    fn rows(&self, side: Side) -> Vec<Row> {
        let (lanes, measure) = (&self.lanes, self.report.settings.by);
        let chunks = self.report.mapping.flows.partitions(side.topic()).chunks(self.partitions_per_row as usize);
        let row = |(first, flows): (u32, &[PartitionFlow])| {
            let load = |(partition, flow): &(u32, &PartitionFlow)| (flow.total().get(measure), u32::MAX - partition);
            let (partition, &flow) = (first..).zip(flows).max_by_key(load)?;
            let (top, bottom) = (lanes.top(first), lanes.top(first + flows.len() as u32));
            Some(Row { partition, flow, area: lanes.gutter_rect(side, top, (bottom - top).max(1.0)) })
        };
        (0..).step_by(self.partitions_per_row as usize).zip(chunks).filter_map(row).collect()
    }

    fn draw_row(&self, pen: &mut Pen, side: Side, row: &Row, states: &States) {
        let (theme, flows, measure) = (pen.theme, &self.report.mapping.flows, self.report.settings.by);
        if states.is_selected(&side.partition_pick(row.partition)) {
            pen.fill_rect(row.area, theme.line);
        }
        let thickness = (row.area.height * THICKNESS_FRACTION).floor().clamp(1.0, MAX_THICKNESS);
        let y = (row.area.center_y() - thickness / 2.0).floor();
        let PartitionFlow { matching, missing, undecided } = row.flow;
        let mut offset = RAIL_GAP;
        let parts =
            [(matching, Some(Meaning::MatchingBar)), (missing, Some(Meaning::MismatchedBar)), (undecided, None)];
        for (amount, meaning) in parts {
            if amount.get(measure) > 0 {
                let color = meaning.map_or(theme.rest, |meaning| pen.paint(meaning));
                let length = (flows.share(amount, measure) * self.scale).max(MIN_LENGTH);
                pen.rect(self.lanes.rail_x(side) + side.select(-offset - length, offset), y, length, thickness, color);
                offset += length + PART_GAP;
            }
        }
    }

    /// The middle of the partition numbers' column.
    fn number_x(&self, pen: &Pen, side: Side) -> f64 {
        side.select(self.number_width / 2.0, pen.look.width - self.number_width / 2.0)
    }

    /// Numbers the partitions at a step that fits, and the last one. `badges` are the y coordinates that are taken.
    fn draw_numbers(&self, pen: &mut Pen, side: Side, badges: &[f64]) {
        let (lanes, last) = (&self.lanes, self.lanes.partition_counts[side] - 1);
        let step = if lanes.has_room_for_text() { 1 } else { number::label_step(lanes.lane_height, TICK_PITCH) };
        let mut taken = Vec::new();
        for partition in [0, last].into_iter().chain((0..last).step_by(step as usize)) {
            let y = lanes.center_y(partition);
            let is_clear = |others: &[f64], clearance| others.iter().all(|other| (other - y).abs() >= clearance);
            if is_clear(&taken, NUMBER_CLEARANCE) && is_clear(badges, BADGE_CLEARANCE) {
                taken.push(y);
                pen.text_centered((self.number_x(pen, side), y), Font::LABEL, pen.theme.ink3, &partition.to_string());
            }
        }
    }

    fn draw_note(&self, pen: &mut Pen) {
        let (labels, width) = (&pen.look.labels, pen.look.width);
        let text = fill(labels.shared_rows(), &number::count(self.partitions_per_row, labels));
        if self.partitions_per_row > 1 && Font::LABEL.words_fit(&text, width) {
            pen.text_centered((width / 2.0, pen.look.height - NOTE_HEIGHT / 2.0), Font::LABEL, pen.theme.ink3, &text);
        }
    }

    /// Describes the hovered partition, unless its lines already do.
    fn draw_tooltip(&self, pen: &mut Pen, rows: &[Vec<Row>; 2], followed: Source) {
        for side in Side::BOTH {
            let is_hovered = |row: &&Row| pen.look.hover == Some(side.partition_pick(row.partition));
            let Some(row) = rows[side].iter().find(is_hovered) else { continue };
            if followed == (Source { topic: side.topic(), partition: row.partition }) {
                continue;
            }
            let name = fill(pen.look.labels.partition(), &row.partition.to_string());
            let value = follow::amount_label(pen, self.report, row.flow.total());
            let tooltip = Tooltip { name: &name, value: &value, color: pen.theme.ink2, has_focus_ring: false };
            pen.tooltip((pen.look.width / 2.0, row.area.center_y()), tooltip);
        }
    }
}

/// Up and Down stay in a topic, and the reading order goes down topic A and then down topic B.
fn add_hit_regions(pen: &mut Pen, rows: &[Vec<Row>; 2]) {
    for side in Side::BOTH {
        for (index, row) in (0..).zip(&rows[side]) {
            pen.hits.add_rect(side.partition_pick(row.partition), row.area, Layer::Back, index);
        }
    }
}
