//! The partitions in the replay of a partition count change: one horizontal *lane* each, with its unread records.
//!
//! The columns are *turns*, numbered from 1, in each of which the consumers read one record from every partition. The first turn is on
//! the right, next to the consumers. A *slot* is the place of one record in a lane.
//!
//! The replay highlights one key, the *followed* key. It has three records, its *versions*: 1 and 2 are sent before the change, and 3,
//! `NEWEST`, after it. The [`Rollout`] adds the partitions at once (`Now`), after the queues are read (`Drain`), or in a `NewTopic`.
//!
//! Lengths are in CSS pixels.

use alloc::{format, string::ToString, vec::Vec};

use super::{LAST_OLD_VERSION, replay::Replay};
use crate::{
    chart::{
        geometry::Rect,
        key_labels, number,
        pen::Pen,
        records::{
            fold::{Run, runs},
            marks::{CARD_PADDING, CHIP_GAP, CONNECTOR_STROKE, Chip, Emphasis, chip_columns, chip_rect},
        },
        scene::Font,
    },
    order::OrderBy,
    report::records::{EventKind, NEWEST, Resize},
    scenario::replay::Rollout,
    text::labels::fill,
};

/// The number of turns that have a column.
const COLUMNS: usize = 5;
/// From the top of the first lane up to the middle of the column headings.
const HEADING_OFFSET: f64 = 9.0;
/// A turn with a longer number is headed by that number alone.
const MAX_NAMED_TURN_DIGITS: usize = 2;

/// With more partitions, those without the followed key are collapsed.
const MAX_LANES: u32 = 9;
const MAX_LANE_PITCH: f64 = 44.0;
const LANE_GAP: f64 = 4.0;
const LANE_PADDING: f64 = 2.0;
/// The space for a partition's number, left of its records.
const NUMBER_WIDTH: f64 = 30.0;
/// The initial width of a new lane as it grows.
const MIN_GROWING_WIDTH: f64 = 12.0;

const CONSUMER_GAP: f64 = 10.0;
const CONSUMER_WIDTH: f64 = 88.0;

pub(super) struct Lane {
    /// One *expanded* partition, which shows its records, or a range of collapsed ones.
    partitions: Run,
    /// Whether the change creates it, as a new partition or in the new topic.
    is_new: bool,
    pub rect: Rect,
}

pub(super) struct Queues<'a> {
    replay: &'a Replay<'a>,
    pub area: Rect,
    /// The turn of each column, in ascending order. They include those of the followed key, so there can be gaps.
    turns: Vec<u64>,
    lanes: Vec<Lane>,
}

impl<'a> Queues<'a> {
    pub fn new(replay: &'a Replay, area: Rect) -> Self {
        Self { replay, area, turns: column_turns(replay.resize), lanes: lay_out_lanes(replay, area) }
    }

    pub fn is_empty(&self) -> bool {
        self.lanes.is_empty()
    }

    /// The left edge of the space for records.
    pub fn records_left_x(&self) -> f64 {
        self.area.x + NUMBER_WIDTH
    }

    /// The position of the record that is read from a lane in a turn; `None` if the turn has no column.
    pub fn slot_in_turn(&self, lane: Rect, turn: u64) -> Option<Rect> {
        let column = self.turns.iter().position(|column_turn| *column_turn == turn)?;
        Some(slot_in_column(lane, column))
    }

    /// The lane of a version of the followed key.
    ///
    /// If the change creates a new topic, a partition number has a lane in each topic. The newest version is in the new topic's,
    /// which comes last.
    pub fn lane_of(&self, version: u32) -> Option<&Lane> {
        let partition = self.replay.resize.followed.route_of(version).partition;
        let mut lanes = self.lanes.iter().filter(|lane| lane.partitions.contains(partition));
        if version == NEWEST { lanes.next_back() } else { lanes.next() }
    }

    /// The position of a version of the followed key.
    pub fn slot_of_version(&self, version: u32) -> Option<Rect> {
        let (_, turn) = self.replay.reads().find(|(read_version, _)| *read_version == version)?;
        self.slot_in_turn(self.lane_of(version)?.rect, turn)
    }

    /// Whether the record that is read from a lane in this turn is a version of the followed key.
    fn is_followed_slot(&self, lane: &Lane, turn: u64) -> bool {
        self.replay.reads().any(|(version, read_turn)| read_turn == turn && self.has_version(lane, version))
    }

    fn has_version(&self, lane: &Lane, version: u32) -> bool {
        self.lane_of(version).is_some_and(|found| core::ptr::eq(found, lane))
    }

    /// Draws the column headings and the lanes, without the records of the followed key.
    pub fn draw(&self, pen: &mut Pen) {
        self.draw_headings(pen);
        for lane in &self.lanes {
            let progress = if lane.is_new { self.replay.progress(EventKind::Resize) } else { 1.0 };
            if progress < 1.0 {
                draw_growing_lane(pen, lane.rect, progress);
            } else {
                self.draw_lane(pen, lane);
            }
        }
    }

    fn draw_headings(&self, pen: &mut Pen) {
        let Some(&Lane { rect: top_lane, .. }) = self.lanes.first() else { return };
        let labels = &pen.look.labels;
        if self.replay.is_captioned {
            let end = (slot_in_column(top_lane, 0).right(), top_lane.y - HEADING_OFFSET);
            pen.text_right(end, Font::LABEL, pen.theme.ink2, labels.read_next());
            return;
        }
        // The current turn is fractional while it animates.
        let reached_turn = self.replay.current_turn() as u64;
        let name = |turn: u64| {
            let digits = number::count(turn, labels);
            if digits.len() > MAX_NAMED_TURN_DIGITS { digits } else { fill(labels.turn(), &digits) }
        };
        let names_fit = self.turns.iter().all(|&turn| Font::STRONG.words_fit(&name(turn), column_pitch(top_lane)));
        for (column, &turn) in self.turns.iter().enumerate() {
            // The leftmost heading has room beside it, and names the others too.
            let text = if names_fit || column + 1 == COLUMNS { name(turn) } else { number::count(turn, labels) };
            let is_current = turn == reached_turn;
            let (font, color) = if is_current { (Font::STRONG, pen.theme.ink) } else { (Font::LABEL, pen.theme.ink3) };
            pen.text_centered(
                (slot_in_column(top_lane, column).center_x(), top_lane.y - HEADING_OFFSET),
                font,
                color,
                &text,
            );
        }
    }

    fn draw_lane(&self, pen: &mut Pen, lane: &Lane) {
        let (theme, labels, rollout) = (pen.theme, &pen.look.labels, self.replay.resize.rollout);
        let Lane { partitions, is_new, rect } = lane;
        let has_newest = self.has_version(lane, NEWEST);
        let has_followed_key =
            self.has_version(lane, LAST_OLD_VERSION) || (has_newest && self.replay.is_done(EventKind::Send));
        pen.lane(*rect, Emphasis::active_if(has_followed_key));
        let note_position = (rect.right() - CARD_PADDING, rect.center_y());
        let new_label = if rollout == Rollout::NewTopic { labels.new_topic() } else { labels.new_partition() };
        if !partitions.is_expanded {
            let note = if *is_new {
                new_label.into()
            } else {
                fill(labels.unread(), &number::count(self.unread(lane, self.replay.current_turn() as u64), labels))
            };
            let text = format!("{} · {note}", partitions.partitions_label(labels));
            return pen.text_right(note_position, Font::LABEL, theme.ink3, &text);
        }
        let number_position = (rect.x + NUMBER_WIDTH / 2.0 + LANE_PADDING, rect.center_y());
        pen.text_centered(number_position, Font::STRONG, theme.ink2, &partitions.range_text());
        // If partitions are added right away, the newest record takes the label's place.
        let is_label_covered = has_newest && rollout == Rollout::Now;
        if *is_new && !is_label_covered {
            pen.text_right(note_position, Font::LABEL, theme.ink3, new_label);
        }
        self.draw_backlog(pen, lane);
    }

    /// The number of unread records in a lane after a turn.
    fn unread(&self, lane: &Lane, turn: u64) -> u64 {
        if lane.is_new {
            return 0;
        }
        let lags =
            lane.partitions.numbers.iter().filter_map(|partition| self.replay.resize.lag.get(*partition as usize));
        lags.map(|lag| lag.saturating_sub(turn)).fold(0, u64::saturating_add)
    }

    /// Fills the slots that the followed key leaves free, by cycling through the partition's other keys.
    fn draw_backlog(&self, pen: &mut Pen, lane: &Lane) {
        let lag = self.unread(lane, 0);
        let keys_in_lane = self.replay.resize.others.iter().filter(|key| {
            let [route_before_change, _] = &key.routes;
            route_before_change.partition == lane.partitions.first()
        });
        let mut keys = keys_in_lane.cycle();
        // While the backlog builds up, the columns appear one by one.
        let visible_columns = (self.replay.progress(EventKind::Backlog) * COLUMNS as f64) as usize;
        for (column, &turn) in self.turns.iter().enumerate().take(visible_columns) {
            // The unread records are read in turns 1 to `lag`.
            let has_record = turn <= lag;
            if !has_record || self.is_followed_slot(lane, turn) {
                continue;
            }
            // If the partition has no other known key, its chips are blank.
            let key = keys.next();
            let slot = slot_in_column(lane.rect, column);
            let text = key
                .and_then(|key| key_labels::label(self.replay.report, &key.key, chip_columns(slot.width)))
                .unwrap_or_default();
            let is_read = self.replay.current_turn() >= turn as f64;
            pen.chip(slot, if is_read { Chip::Read } else { Chip::Value }, &text);
            pen.make_selectable(slot, key.and_then(|key| key.id));
        }
    }

    /// A lane's current consumer; `None` if the lane is collapsed, unassigned or not yet created.
    fn owner(&self, lane: &Lane) -> Option<u32> {
        let (resize, is_resized) = (self.replay.resize, self.replay.is_done(EventKind::Resize));
        if !lane.partitions.is_expanded || (lane.is_new && !is_resized) {
            return None;
        }
        let [old_owners, new_owners] = &resize.owners;
        // A new topic leaves the old topic's assignment as it is.
        let is_rebalanced = is_resized && resize.rollout != Rollout::NewTopic;
        let owners = if lane.is_new || is_rebalanced { new_owners } else { old_owners };
        owners.get(lane.partitions.first() as usize).copied().flatten()
    }

    /// Draws the consumers right of their lanes. Adjacent lanes of one consumer share a card.
    pub fn draw_consumers(&self, pen: &mut Pen) {
        for lanes in self.lanes.chunk_by(|lane, next| self.owner(lane) == self.owner(next)) {
            let Some(consumer) = self.owner(&lanes[0]) else { continue };
            let (first, last) = (lanes[0].rect, lanes[lanes.len() - 1].rect);
            let card = Rect::snapped(first.right() + CONSUMER_GAP, first.y, CONSUMER_WIDTH, last.bottom() - first.y);
            for lane in lanes {
                pen.hline(lane.rect.right(), card.x, lane.rect.center_y(), CONNECTOR_STROKE, pen.theme.line2);
            }
            pen.panel(card, Emphasis::Normal);
            let name = fill(pen.look.labels.consumer(), &consumer.to_string());
            pen.text_centered(card.center(), Font::LABEL, pen.theme.ink2, &name);
        }
    }
}

fn column_pitch(lane: Rect) -> f64 {
    (lane.width - NUMBER_WIDTH - LANE_PADDING) / COLUMNS as f64
}

/// The position of a record in a lane. Columns count from the right, from 0.
fn slot_in_column(lane: Rect, column: usize) -> Rect {
    let pitch = column_pitch(lane);
    chip_rect(lane.right() - LANE_PADDING - pitch * (column + 1) as f64, lane.center_y(), pitch - CHIP_GAP)
}

/// A partition that does not exist yet is a dashed outline, which fills from the left while it is created.
fn draw_growing_lane(pen: &mut Pen, rect: Rect, progress: f64) {
    pen.dashed_outline(rect, pen.theme.line2);
    if progress > 0.0 {
        pen.lane(Rect { width: (rect.width * progress).max(MIN_GROWING_WIDTH), ..rect }, Emphasis::Normal);
    }
}

/// The turns in which the followed key is read, and the earliest others.
fn column_turns(resize: &Resize) -> Vec<u64> {
    let mut turns: Vec<u64> = Vec::new();
    // Turn 0 is before the replay starts.
    let followed_turns = resize.order().turns.into_iter().filter(|turn| *turn > 0);
    for turn in followed_turns.chain(1..) {
        if turns.len() == COLUMNS {
            break;
        }
        if !turns.contains(&turn) {
            turns.push(turn);
        }
    }
    turns.order_by(Ord::cmp);
    turns
}

/// The existing partitions from the top, and then the added ones or those of the new topic.
fn lay_out_lanes(replay: &Replay, area: Rect) -> Vec<Lane> {
    let [old_count, new_count] = replay.records.counts;
    // The followed key's partitions, which are always expanded.
    let [old_partition, new_partition] = replay.resize.partitions;
    let has_new_topic = replay.resize.rollout == Rollout::NewTopic;
    // `MAX_LANES` limits one topic's partitions. With a new topic, the old topic's lanes need space as well.
    let expands_all = new_count <= MAX_LANES && !has_new_topic && !replay.is_narrow;
    let is_existing_expanded =
        |partition| expands_all || partition == old_partition || (partition == new_partition && !has_new_topic);
    let is_added_expanded = |partition| expands_all || partition == new_partition;
    // Each expanded partition gets its own run, and those between them share one.
    let existing = runs(0..old_count, &is_existing_expanded);
    let first_added = if has_new_topic { 0 } else { old_count };
    let added = runs(first_added..new_count, &is_added_expanded);
    let existing_lanes = existing.len();
    let pitch = (area.height / (existing_lanes + added.len()) as f64).min(MAX_LANE_PITCH);
    let lane = |(index, partitions): (usize, Run)| Lane {
        partitions,
        is_new: index >= existing_lanes,
        rect: Rect::snapped(area.x, area.y + pitch * index as f64, area.width, pitch - LANE_GAP),
    };
    existing.into_iter().chain(added).enumerate().map(lane).collect()
}
