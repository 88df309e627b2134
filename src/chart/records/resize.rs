//! The replay of a partition count change. It shows how a key's newest record, sent to its new partition, can be read before an older one
//! that is still queued in its old partition.
//!
//! ```text
//!   producers   partitions, with their unread records   consumers   results
//!   [before]->  0 [    ][ v2 ][    ][ v1 ]  ----------  [ 0 ]       [stored value]
//!   [after ]->  6                   [ v3 ]  ----------  [ 1 ]       [read order per rollout]
//! ```
//!
//! The replay highlights one key, the *followed* key. It has versions 1 to 3, of which 3 is sent after the change. In each *turn*, the
//! consumers read one record from every partition. The narrow layout has only the partitions, above the results.
//! Lengths are in CSS pixels.
//!
//! A *rollout* is a way to add the partitions: at once, after the queues are drained, or in a new topic.

use alloc::vec;

use self::{queues::Queues, replay::Replay};
use super::{
    MIN_ROOMY_WIDTH, MIN_WIDE_WIDTH, Moment, TITLE_HEIGHT, TITLE_Y,
    marks::{Chip, ROUTE_STROKE, RouteStyle},
    phase,
    polyline::{elbow, rounded},
    producer::{Computation, PRODUCER_HEIGHT, ProducerCard},
};
use crate::{
    chart::{
        Look,
        geometry::Rect,
        number,
        pen::{Pen, SHORT_MISMATCH_DASH},
        scene::Font,
    },
    report::{
        Report,
        records::{EventKind, NEWEST, RecordsReport, Resize},
    },
    text::{distinct, labels::fill},
};

mod queues;
mod replay;
mod results;

const RESULTS_WIDTH: f64 = 156.0;
const ROOMY_RESULTS_WIDTH: f64 = 190.0;
const NARROW_RESULTS_GAP: f64 = 8.0;
// The space left of the partitions for the producers, and right of them for the consumers.
const PRODUCER_AREA_WIDTH: f64 = 116.0;
const CONSUMER_AREA_WIDTH: f64 = 110.0;
/// The space above the partitions for the column headings.
const HEADING_HEIGHT: f64 = 18.0;
const NARROW_HEADING_HEIGHT: f64 = 20.0;

const PRODUCER_WIDTH: f64 = 96.0;
const PRODUCER_GAP: f64 = 12.0;
const PRODUCER_CHIP_WIDTH: f64 = 82.0;
// From a producer's card to the bend of its route. They differ so that the two routes do not overlap.
const OLD_ROUTE_BEND_OFFSET: f64 = 4.0;
const NEW_ROUTE_BEND_OFFSET: f64 = 8.0;

/// The fraction of a record's travel time in which its route is drawn, from the producer to the partition.
const ROUTE_DRAWING_FRACTION: f64 = 0.5;

/// The last version that is sent before the change.
const LAST_OLD_VERSION: u32 = NEWEST - 1;
/// The line between two records that are read out of order bends this far from the newer one.
const OVERTAKE_BEND_OFFSET: f64 = 13.0;
const OVERTAKE_CORNER_RADIUS: f64 = 5.0;
const OVERTAKE_LABEL_GAP: f64 = 6.0;
/// Estimated text widths are generous, so the label may exceed its space by this much.
const OVERTAKE_LABEL_SLACK: f64 = 10.0;

/// Draws one frame. Stops and returns `None` if there are no partitions, or a record of the followed key has no position.
pub(super) fn compose(
    pen: &mut Pen,
    report: &Report,
    records: &RecordsReport,
    resize: &Resize,
    moment: Moment,
    is_captioned: bool,
) -> Option<()> {
    let replay = Replay { report, records, resize, moment, is_captioned, is_narrow: pen.look.width < MIN_WIDE_WIDTH };
    let (queue_area, result_area) = split_chart(pen.look, &replay);
    let queues = Queues::new(&replay, queue_area);
    if !replay.is_narrow {
        draw_title(pen, report, records);
        queues.draw_consumers(pen);
    }
    if queues.is_empty() {
        return None;
    }
    queues.draw(pen);
    results::draw(pen, &replay, result_area);
    for (version, turn) in replay.reads() {
        let lane = queues.lane_of(version)?.rect;
        draw_followed_record(pen, &replay, &queues, lane, version, turn);
    }
    // The stored value is stale if an older version is read after the newest.
    if resize.order().is_stale && replay.is_done(EventKind::Send) {
        let (older, newer) = (queues.slot_of_version(LAST_OLD_VERSION)?, queues.slot_of_version(NEWEST)?);
        draw_overtaking(pen, &queues, older, newer);
    }
    Some(())
}

/// The areas of the partitions and of the results.
fn split_chart(&Look { width, height, .. }: &Look, replay: &Replay) -> (Rect, Rect) {
    if replay.is_narrow {
        let results_top = height - results::narrow_height(replay);
        let queues =
            Rect::snapped(0.0, NARROW_HEADING_HEIGHT, width, results_top - NARROW_RESULTS_GAP - NARROW_HEADING_HEIGHT);
        return (queues, Rect::snapped(0.0, results_top, width, height - results_top));
    }
    let results_width = if width < MIN_ROOMY_WIDTH { RESULTS_WIDTH } else { ROOMY_RESULTS_WIDTH };
    let (results_left, top) = (width - results_width, TITLE_HEIGHT + HEADING_HEIGHT);
    let queues =
        Rect::snapped(PRODUCER_AREA_WIDTH, top, results_left - PRODUCER_AREA_WIDTH - CONSUMER_AREA_WIDTH, height - top);
    (queues, Rect::snapped(results_left, TITLE_HEIGHT, results_width, height - TITLE_HEIGHT))
}

/// `orders, 6 → 8 partitions`.
fn draw_title(pen: &mut Pen, report: &Report, records: &RecordsReport) {
    let labels = &pen.look.labels;
    let counts = records.counts.map(|count| number::count(count, labels)).join(" → ");
    let title = |name: &str| [name, &fill(labels.partitions_many(), &counts)].join(", ");
    let room = Font::STRONG.columns_in(pen.look.width - Font::STRONG.words_width(&title("")));
    let name = distinct::shorten(&records.topic(&report.settings).name, [], room.max(distinct::MIN_COLUMNS));
    pen.text_left((0.0, TITLE_Y), Font::STRONG, pen.theme.ink, &title(&name));
}

/// Draws one version of the followed key, on its way to its partition or queued there. It is read in `turn`.
fn draw_followed_record(pen: &mut Pen, replay: &Replay, queues: &Queues, lane: Rect, version: u32, turn: u64) {
    let progress = replay.progress(if version == NEWEST { EventKind::Send } else { EventKind::Backlog });
    // A version that was read before the replay starts has no slot.
    let slot = queues.slot_in_turn(lane, turn);
    if let Some(slot) = slot
        && progress >= 1.0
    {
        let chip = if replay.current_turn() >= turn as f64 { Chip::FollowedRead } else { Chip::FollowedValue };
        pen.chip(slot, chip, &replay.record_text(version, slot.width));
        pen.make_selectable(slot, replay.resize.followed.id);
    }
    let entrance = (lane.x, lane.center_y());
    let mut route = vec![entrance];
    // Only the last version before the change, and the one after it, come from a producer's card.
    if !replay.is_narrow && version >= LAST_OLD_VERSION {
        let card = draw_producer(pen, replay, queues.area.y, version);
        let bend_x = card.right() + if version == NEWEST { NEW_ROUTE_BEND_OFFSET } else { OLD_ROUTE_BEND_OFFSET };
        route = elbow((card.right(), card.center_y()), bend_x, entrance);
        let drawn_fraction = phase(progress, 0.0, ROUTE_DRAWING_FRACTION);
        pen.route(&route, drawn_fraction, RouteStyle::Record);
    }
    if let Some(slot) = slot
        && progress < 1.0
    {
        route.push(slot.center());
        pen.moving_chip(&route, progress, Chip::FollowedValue, &replay.record_text(version, slot.width));
    }
}

/// Draws the producer of a version, and returns its card. The one before the change is at `top`, and the one after it is below that.
fn draw_producer(pen: &mut Pen, replay: &Replay, top: f64, version: u32) -> Rect {
    let (labels, [old_count, new_count]) = (&pen.look.labels, replay.records.counts);
    let (title, count, y) = if version == NEWEST {
        (labels.sent_after(), new_count, top + PRODUCER_HEIGHT + PRODUCER_GAP)
    } else {
        (labels.sent_before(), old_count, top)
    };
    let rect = Rect::snapped(0.0, y, PRODUCER_WIDTH, PRODUCER_HEIGHT);
    let computation = Computation::new(replay.resize.followed.route_of(version), count, labels);
    let record = &replay.record_text(version, PRODUCER_CHIP_WIDTH);
    ProducerCard { title, chip: Chip::FollowedValue, record, computation }.draw(pen, rect);
    rect
}

/// Connects the newest record with the older one that is read after it.
fn draw_overtaking(pen: &mut Pen, queues: &Queues, older: Rect, newer: Rect) {
    let (from_y, bend_y, to_y) = if older.y < newer.y {
        (older.bottom(), newer.y - OVERTAKE_BEND_OFFSET, newer.y)
    } else {
        (older.y, newer.bottom() + OVERTAKE_BEND_OFFSET, newer.bottom())
    };
    let (from_x, to_x) = (older.center_x(), newer.center_x());
    let line = rounded(&[(from_x, from_y), (from_x, bend_y), (to_x, bend_y), (to_x, to_y)], OVERTAKE_CORNER_RADIUS);
    pen.dashed_path(&line, ROUTE_STROKE, pen.theme.off, SHORT_MISMATCH_DASH);
    // Nothing is queued behind the newest record, so the label can go there.
    let label = pen.look.labels.overtakes();
    if Font::LABEL.text_width(label) < newer.x - queues.records_left_x() + OVERTAKE_LABEL_SLACK {
        pen.text_right((newer.x - OVERTAKE_LABEL_GAP, newer.center_y()), Font::STRONG, pen.theme.off, label);
    }
}
