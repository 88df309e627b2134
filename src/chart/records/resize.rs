//! A resize: the unread records of each partition in the turns in which they are read, and the value that stays in the store.

use alloc::{format, string::String, vec::Vec};

use super::{
    MIN_WIDE, Moment, TITLES,
    fold::{Run, runs},
    marks::{CHIP_GAP, Chip, Rect, elbow, key_text, rounded},
    phase,
    producer::Computation,
};
use crate::{
    chart::{
        number,
        pen::{OFF_DASH_SHORT, Pen},
        scene::Type,
    },
    order::OrderBy,
    report::{
        Report,
        records::{EventKind, NEWEST, RecordsReport, Resize},
    },
    scenario::replay::Rollout,
};

/// The number of turns that have a column.
const COLUMNS: usize = 5;
/// With more partitions than this, those of other keys are folded.
const MAX_LANES: u32 = 9;
/// The room for a partition's number, before its records.
const NUMBER_WIDTH: f64 = 30.0;

struct Lane {
    run: Run,
    /// Whether the resize creates it, as a new partition or in the new topic.
    is_new: bool,
    rect: Rect,
}

struct Story<'a> {
    records: &'a RecordsReport,
    resize: &'a Resize,
    moment: Moment,
    is_narrow: bool,
    /// The turns that have a column, in ascending order. They include those of the followed key, so there can be gaps.
    turns: Vec<u64>,
    lanes: Vec<Lane>,
}

pub(super) fn compose(
    pen: &mut Pen,
    report: &Report,
    records: &RecordsReport,
    resize: &Resize,
    moment: Moment,
) -> Option<()> {
    let (width, height) = (pen.look.width, pen.look.height);
    let is_narrow = width < MIN_WIDE;
    let (queues, results) = if is_narrow {
        (Rect::new(0.0, 20.0, width, height - 148.0), Rect::new(0.0, height - 120.0, width, 120.0))
    } else {
        let side = if width < 860.0 { 156.0 } else { 190.0 };
        let queues = Rect::new(116.0, TITLES + 18.0, width - side - 226.0, height - TITLES - 18.0);
        (queues, Rect::new(width - side, TITLES, side, height - TITLES))
    };
    let story = Story {
        records,
        resize,
        moment,
        is_narrow,
        turns: turns(resize),
        lanes: lanes(records, resize, queues, is_narrow),
    };
    if !is_narrow {
        let (labels, topic) = (&pen.look.labels, records.topic(&report.settings));
        let counts = records.counts.map(|count| number::count(count, labels)).join(" → ");
        let title =
            number::fill_all(labels.topic_partitions(), &[("topic", &number::cut(&topic.name, 40)), ("n", &counts)]);
        pen.start_text((0.0, 15.0), Type::STRONG, pen.theme.ink, &title);
        story.consumers(pen);
    }
    story.header(pen)?;
    for lane in &story.lanes {
        story.lane(pen, lane);
    }
    story.results(pen, results);
    story.followed(pen, queues)
}

fn turns(resize: &Resize) -> Vec<u64> {
    let mut turns: Vec<u64> = Vec::new();
    for turn in resize.order().turns.into_iter().chain(1..).filter(|turn| *turn > 0) {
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

fn lanes(records: &RecordsReport, resize: &Resize, area: Rect, is_narrow: bool) -> Vec<Lane> {
    let ([before, after], [old, new]) = (records.counts, resize.partitions);
    let is_moved = resize.rollout == Rollout::NewTopic;
    let shows_all = after <= MAX_LANES && !is_moved && !is_narrow;
    let existing = runs(0..before, &|partition| shows_all || partition == old || (partition == new && !is_moved));
    let added = runs(if is_moved { 0 } else { before }..after, &|partition| shows_all || partition == new);
    let pitch = (area.height / (existing.len() + added.len()) as f64).min(44.0);
    let all = existing.into_iter().map(|run| (run, false)).chain(added.into_iter().map(|run| (run, true)));
    let lane = |(index, (run, is_new)): (usize, _)| Lane {
        run,
        is_new,
        rect: Rect::new(area.x, area.y + pitch * index as f64, area.width, pitch - 4.0),
    };
    all.enumerate().map(lane).collect()
}

impl Story<'_> {
    /// The progress of the first event of a kind, 0 to 1.
    fn progress(&self, kind: EventKind) -> f64 {
        self.records.events.iter().find(|event| event.kind == kind).map_or(0.0, |event| self.moment.of(event.step))
    }

    /// The turn that the consumers have reached. Draining, or finishing the old topic, takes as many turns as the longest queue.
    fn turn(&self) -> f64 {
        let longest = self.resize.lag.iter().copied().max().unwrap_or(0);
        self.records.events.iter().fold(0.0, |turn, event| {
            let is_drained = event.kind == EventKind::Resize && self.resize.rollout == Rollout::Drain;
            let target = if is_drained { Some(longest) } else { event.turn };
            target.map_or(turn, |target| turn + (target as f64 - turn) * self.moment.of(event.step))
        })
    }

    /// The place of the record that is read in a turn. The first turn is on the right, nearest the consumer.
    fn place(&self, lane: Rect, turn: u64) -> Option<Rect> {
        let column = self.turns.iter().position(|other| *other == turn)?;
        let pitch = (lane.width - NUMBER_WIDTH - 2.0) / COLUMNS as f64;
        Some(Rect::chip(lane.right() - 2.0 - pitch * (column + 1) as f64, lane.middle(), pitch - CHIP_GAP))
    }

    fn lane_of(&self, version: u32) -> Option<&Lane> {
        let partition = self.resize.followed.route_of(version).partition;
        let mut lanes = self.lanes.iter().filter(|lane| lane.run.has(partition));
        if version == NEWEST { lanes.next_back() } else { lanes.next() }
    }

    /// The followed key with a version, in a chip of this width.
    fn record(&self, version: u32, width: f64) -> String {
        let columns = ((width - 6.0) / Type::KEY.room(1)) as usize;
        match columns.checked_sub(3).filter(|columns| *columns >= 4) {
            Some(columns) => format!("{} v{version}", key_text(&self.resize.key, columns)),
            None => format!("v{version}"),
        }
    }

    fn header(&self, pen: &mut Pen) -> Option<()> {
        let (first, labels) = (self.lanes.first()?.rect, &pen.look.labels);
        for turn in &self.turns {
            let place = (self.place(first, *turn)?.center().0, first.y - 9.0);
            let (number, is_now) =
                (number::count(*turn, labels), self.turn() >= *turn as f64 && self.turn() < *turn as f64 + 1.0);
            let text = if number.len() > 2 { number } else { number::fill(labels.turn(), &number) };
            let (font, color) = if is_now { (Type::STRONG, pen.theme.ink) } else { (Type::LABEL, pen.theme.ink3) };
            pen.mid_text(place, font, color, &text);
        }
        Some(())
    }

    fn lane(&self, pen: &mut Pen, lane: &Lane) {
        let (theme, labels, Lane { run, is_new, rect }) = (pen.theme, &pen.look.labels, lane);
        let opened = if *is_new { self.progress(EventKind::Resize) } else { 1.0 };
        if opened < 1.0 {
            pen.frame_dashed([rect.x, rect.y, rect.width, rect.height], theme.line2);
            if opened > 0.0 {
                pen.lane(Rect { width: (rect.width * opened).max(12.0), ..*rect }, false);
            }
            return;
        }
        let has = |version| self.lane_of(version).is_some_and(|own| core::ptr::eq(own, lane));
        pen.lane(*rect, has(2) || has(NEWEST) && self.progress(EventKind::Send) >= 1.0);
        let tag = if self.resize.rollout == Rollout::NewTopic { labels.new_topic() } else { labels.new_partition() };
        let lag = |partition: &u32| self.resize.lag.get(*partition as usize).copied().filter(|_| !is_new);
        let lag = run.numbers.iter().filter_map(lag).fold(0, u64::saturating_add);
        if !run.is_open {
            let content = if *is_new { tag.into() } else { number::fill(labels.unread(), &number::count(lag, labels)) };
            let text = format!("{} · {content}", run.partitions(labels));
            return pen.end_text((rect.right() - 9.0, rect.middle()), Type::LABEL, theme.ink3, &text);
        }
        pen.mid_text((rect.x + NUMBER_WIDTH / 2.0 + 2.0, rect.middle()), Type::STRONG, theme.ink2, &run.range());
        if *is_new && !(has(NEWEST) && self.resize.rollout == Rollout::Now) {
            pen.end_text((rect.right() - 9.0, rect.middle()), Type::LABEL, theme.ink3, tag);
        }
        // The backlog consists of the other keys of this partition, in turn.
        let mut keys = self.resize.others.iter().filter(|key| key.routes[0].partition == run.first()).cycle();
        let order = self.resize.order();
        let is_followed = |turn: u64| order.versions.iter().zip(order.turns).any(|(one, at)| at == turn && has(*one));
        let sent = (self.progress(EventKind::Backlog) * COLUMNS as f64) as usize;
        for &turn in self.turns.iter().take(sent).filter(|turn| **turn <= lag && !is_followed(**turn)) {
            let (Some(place), key) = (self.place(*rect, turn), keys.next()) else { continue };
            let columns = ((place.width - 6.0) / Type::KEY.room(1)) as usize;
            let text = key.map(|key| key_text(&key.key, columns)).unwrap_or_default();
            pen.chip(place, if self.turn() >= turn as f64 { Chip::Read } else { Chip::Value }, &text);
            pen.pickable(place, key.and_then(|key| key.id));
        }
    }

    /// The consumers next to their open lanes. Neighbouring lanes of one consumer share a box.
    fn consumers(&self, pen: &mut Pen) {
        let is_rebalanced = self.resize.rollout != Rollout::NewTopic && self.progress(EventKind::Resize) >= 1.0;
        let owner = |lane: &Lane| {
            let exists = lane.run.is_open && (!lane.is_new || self.progress(EventKind::Resize) >= 1.0);
            let owners = &self.resize.owners[usize::from(lane.is_new || is_rebalanced)];
            owners.get(lane.run.first() as usize).copied().flatten().filter(|_| exists)
        };
        for lanes in self.lanes.chunk_by(|one, next| owner(one) == owner(next)) {
            let (first, last) = (lanes[0].rect, lanes[lanes.len() - 1].rect);
            let Some(consumer) = owner(&lanes[0]) else { continue };
            let rect = Rect::new(first.right() + 10.0, first.y, 88.0, last.bottom() - first.y);
            for lane in lanes {
                pen.level(lane.rect.right(), rect.x, lane.rect.middle(), 1.5, pen.theme.line2);
            }
            pen.panel(rect, false);
            let name = number::fill(pen.look.labels.consumer(), &format!("{consumer}"));
            pen.mid_text(rect.center(), Type::LABEL, pen.theme.ink2, &name);
        }
    }

    /// The followed key's producers and records, and the line between two that are read in the wrong order.
    fn followed(&self, pen: &mut Pen, queues: Rect) -> Option<()> {
        let (order, labels) = (self.resize.order(), &pen.look.labels);
        let mut places = [None; 3];
        for (version, turn) in order.versions.into_iter().zip(order.turns) {
            let is_newest = version == NEWEST;
            let (lane, sent) = (
                self.lane_of(version)?.rect,
                self.progress(if is_newest { EventKind::Send } else { EventKind::Backlog }),
            );
            let place = self.place(lane, turn);
            places[version as usize - 1] = place;
            if let Some(place) = place.filter(|_| sent >= 1.0) {
                pen.chip(place, Chip::FollowedValue, &self.record(version, place.width));
                pen.pickable(place, self.resize.followed.id);
            }
            let mut route = Vec::from([(lane.x, lane.middle())]);
            if !self.is_narrow && version > 1 {
                let producer = Rect::new(0.0, queues.y + if is_newest { 114.0 } else { 0.0 }, 96.0, 102.0);
                let steps = Computation::of(
                    self.resize.followed.route_of(version),
                    self.records.counts[usize::from(is_newest)],
                    labels,
                );
                let title = if is_newest { labels.sent_after() } else { labels.sent_before() };
                pen.producer(producer, title, (Chip::FollowedValue, &self.record(version, 82.0)), &steps);
                let bend = producer.right() + if is_newest { 8.0 } else { 4.0 };
                route = elbow((producer.right(), producer.middle()), bend, route[0]);
                pen.route(&route, phase(sent, 0.0, 0.5), pen.theme.ink, false);
            }
            if let Some(place) = place {
                route.push(place.center());
                pen.travelling(&route, sent, Chip::FollowedValue, &self.record(version, place.width));
            }
        }
        let [earlier, later] = [places[1]?, places[2]?];
        if order.is_stale && self.progress(EventKind::Send) >= 1.0 {
            let (from, to) =
                if earlier.y < later.y { (earlier.bottom(), later.y) } else { (earlier.y, later.bottom()) };
            let (x, turn) = (earlier.center().0, to + if earlier.y < later.y { -13.0 } else { 13.0 });
            let line = [(x, from), (x, turn), (later.center().0, turn), (later.center().0, to)];
            pen.dashed(&rounded(&line, 5.0), 2.0, pen.theme.off, OFF_DASH_SHORT);
            // Nothing is queued behind the newest record, so there is room for its note.
            let room = later.x - queues.x - NUMBER_WIDTH;
            if Type::LABEL.room(number::columns(labels.overtakes())) < room + 10.0 {
                pen.end_text((later.x - 6.0, later.middle()), Type::STRONG, pen.theme.off, labels.overtakes());
            }
        }
        Some(())
    }

    /// The stored value, and the order of the reads under each rollout.
    fn results(&self, pen: &mut Pen, area: Rect) {
        let (theme, labels, order) = (pen.theme, &pen.look.labels, self.resize.order());
        let pitch = (area.height + 4.0) / 4.0;
        let card = |pen: &mut Pen, index: usize, title: &str, is_current: bool| {
            let rect = Rect::new(area.x, area.y + pitch * index as f64, area.width, pitch.min(96.0) - 4.0);
            pen.card(
                rect,
                if is_current { theme.chrome } else { theme.surface },
                Some((
                    1.0,
                    if index == 0 {
                        theme.ink
                    } else if is_current {
                        theme.edge
                    } else {
                        theme.line
                    },
                )),
            );
            let (font, color) = if is_current { (Type::STRONG, theme.ink) } else { (Type::LABEL, theme.ink2) };
            pen.start_text(
                (rect.x + 9.0, if self.is_narrow { rect.middle() } else { rect.y + 15.0 }),
                font,
                color,
                title,
            );
            // Where the chips start, and where the verdict does.
            if self.is_narrow {
                [(rect.right() - 178.0, rect.middle()), (rect.right() - 78.0, rect.middle())]
            } else {
                [(rect.x + 9.0, rect.y + 38.0), (rect.x + 9.0, rect.y + 61.0)]
            }
        };
        let word = |is_stale| if is_stale { labels.stale() } else { labels.newest() };
        let [(x, y), verdict] = card(pen, 0, labels.stored(), true);
        let is_done = self.moment.of(self.records.steps) >= 1.0;
        let reads = self.records.events.iter().filter(|event| event.kind == EventKind::Read);
        let read = order.turns.iter().filter(|turn| **turn == 0).count()
            + reads.filter(|event| self.moment.of(event.step) >= 1.0).count();
        let last_chip = |is_stale| if is_stale { Chip::Stale } else { Chip::Hit };
        let rect = Rect::chip(x, y, 96.0);
        match read.checked_sub(1).map(|last| self.record(order.versions[last], rect.width)) {
            None => pen.chip(rect, Chip::Read, "…"),
            Some(text) => pen.chip(rect, if is_done { last_chip(order.is_stale) } else { Chip::FollowedValue }, &text),
        }
        if is_done {
            pen.verdict(verdict, !order.is_stale, word(order.is_stale));
        }
        let titles = [labels.add_now(), labels.drain_first(), labels.new_topic()];
        for (index, (order, title)) in self.resize.orders.iter().zip(titles).enumerate() {
            let [(x, y), verdict] = card(pen, index + 1, title, order.rollout == self.resize.rollout);
            for (place, version) in (0_u8..).zip(order.versions) {
                let rect = Rect::chip(x + 35.0 * f64::from(place), y, 26.0);
                pen.chip(
                    rect,
                    if place == 2 { last_chip(order.is_stale) } else { Chip::Value },
                    &format!("v{version}"),
                );
                if place > 0 {
                    pen.mid_text((rect.x - 4.5, y - 1.0), Type::LABEL, theme.ink3, "›");
                }
            }
            pen.verdict(verdict, !order.is_stale, word(order.is_stale));
        }
    }
}
