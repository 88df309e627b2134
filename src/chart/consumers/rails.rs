//! Few partitions of joined topics: a rail for each topic, a lane for each member. A line that stays level is a pair that one member has.

use alloc::{string::ToString, vec::Vec};

use super::{Partitions, TOP, consumer, draw_box, marked};
use crate::{
    chart::{
        number,
        pen::{OFF_DASH_SHORT, Pen, curve},
        scene::{Point, Type},
        state::States,
    },
    report::{MemberRow, Pick, Report},
};

/// More partitions would be a tangle.
const MOST: usize = 12;
/// The distance between a lane's partitions: the least at which their numbers can be read, and the most.
const HIGH: [f64; 2] = [13.0, 36.0];
/// How wide a partition is.
const WIDE: f64 = 24.0;
/// The distance between the rails from which a trace at each has room for a consumer's name.
const NAMED_TRACES: f64 = 360.0;
/// From each rail towards the other one.
const INWARDS: [f64; 2] = [1.0, -1.0];

/// A member, and where it stands.
struct Lane<'a> {
    row: &'a MemberRow,
    /// Its partitions of each topic from the top: first those of which it has both sides.
    numbers: [Vec<u32>; 2],
    top: f64,
    height: f64,
}

impl Lane<'_> {
    /// How many partitions stand below each other; an idle member has the room of one.
    fn places(&self) -> f64 {
        self.numbers[0].len().max(self.numbers[1].len()).max(1) as f64
    }
}

/// Where everything is.
pub(super) struct Rails<'a> {
    lanes: Vec<Lane<'a>>,
    pitch: f64,
    /// The rails of both topics.
    x: [f64; 2],
}

impl<'a> Rails<'a> {
    /// `None` where they have no room.
    pub(super) fn new(pen: &Pen, report: &'a Report) -> Option<Self> {
        let (rows, owners) = (&report.consumers.drawn_rows, &report.consumers.owners);
        let most = report.settings.a.partitions.max(report.settings.b.partitions);
        if most as usize > MOST || rows.is_empty() || rows.len() < report.consumers.members as usize {
            return None;
        }
        let lane = |row: &'a MemberRow| {
            let has = |topic: usize, number: u32| owners[topic].get(number as usize) == Some(&Some(row.member));
            let numbers = [0, 1].map(|topic| {
                let (both, one): (Vec<_>, _) =
                    (0..most).filter(|at| has(topic, *at)).partition(|at| has(1 - topic, *at));
                [both, one].concat()
            });
            Lane { row, numbers, top: 0.0, height: 0.0 }
        };
        let mut lanes: Vec<_> = rows.iter().map(lane).collect();
        let (room, count) = (pen.look.height - TOP - 4.0, lanes.len() as f64);
        let places: f64 = lanes.iter().map(Lane::places).sum();
        // Air between the members goes before larger boxes. Where even the smallest have no room, every other one steps aside.
        let tight = (room - count * (HIGH[0] + 1.0)) / (places - count).max(1.0);
        let pitch = if places * HIGH[0] + count <= room {
            ((room - 8.0 * count) / places).clamp(HIGH[0], HIGH[1])
        } else {
            tight
        }
        .floor();
        let mut top = TOP;
        for lane in &mut lanes {
            (lane.top, lane.height) = (top, lane.places() * pitch + ((room - places * pitch) / count).floor());
            top += lane.height;
        }
        let [left, right] = if pen.narrow() { [132.0, 24.0] } else { [172.0, 48.0] };
        (pitch > HIGH[0] / 2.0).then_some(Self { lanes, pitch, x: [left, (pen.look.width - right).round()] })
    }

    /// The lane of a partition, and its middle.
    fn find(&self, topic: usize, number: u32) -> Option<(usize, Point)> {
        self.lanes.iter().enumerate().find_map(|(nth, lane)| {
            let place = lane.numbers[topic].iter().position(|other| *other == number)?;
            let aside = if self.pitch < HIGH[0] && place % 2 == 1 { WIDE + 2.0 } else { 0.0 };
            let y = lane.top + lane.height / 2.0 + (place as f64 + 0.5 - lane.places() / 2.0) * self.pitch;
            Some((nth, (self.x[topic] + INWARDS[topic] * aside, y.round())))
        })
    }

    /// How far the boxes reach from a rail towards the other one.
    fn reach(&self) -> f64 {
        WIDE / 2.0 + if self.pitch < HIGH[0] { WIDE + 2.0 } else { 0.0 }
    }

    pub(super) fn draw(&self, pen: &mut Pen, report: &Report, states: &States) {
        let theme = pen.theme;
        self.draw_lanes(pen, states);
        let bottom = self.lanes.last().map_or(TOP, |lane| lane.top + lane.height);
        for (x, letter) in self.x.into_iter().zip(["A", "B"]) {
            pen.rect(x - 1.0, TOP, 2.0, bottom - TOP, theme.ink);
            pen.mid_text((x, 12.0), Type::STRONG, theme.ink, letter);
        }
        let (left, right) = (self.x[0] + self.reach(), self.x[1] - self.reach());
        for number in 0..MOST as u32 {
            let (Some((one, from)), Some((other, to))) = (self.find(0, number), self.find(1, number)) else { continue };
            if one == other {
                pen.level(from.0, to.0, from.1, 3.0, theme.on);
            } else {
                let line = [&[from][..], &curve((left, from.1), (right, to.1)), &[to]].concat();
                pen.dashed(&line, 1.5, theme.off, OFF_DASH_SHORT);
            }
        }
        let marked = marked(report, states);
        for (topic, number) in (0..2).flat_map(|topic| (0..MOST as u32).map(move |number| (topic, number))) {
            let Some((row, place)) = self.find(topic, number) else { continue };
            let is_marked = marked.iter().any(|places| places[topic] == Some(number));
            let of = Partitions { topic, number, last: number, row };
            let size = (WIDE, number::within(self.pitch - 2.0, HIGH[0], WIDE));
            draw_box(pen, &number.to_string(), place, size, &of, is_marked, states);
            self.draw_trace(pen, &of, place.1);
        }
    }

    /// Who had a partition before, where that was another member and there is room to say it.
    fn draw_trace(&self, pen: &mut Pen, of: &Partitions, y: f64) {
        let was = pen.look.traced().and_then(|before| *before.consumers.owners[of.topic].get(of.number as usize)?);
        let Some(was) = was.filter(|was| *was != self.lanes[of.row].row.member && self.pitch >= HIGH[0]) else {
            return;
        };
        let labels = &pen.look.labels;
        let text = number::fill(labels.was(), &consumer(labels, was, self.x[1] - self.x[0] >= NAMED_TRACES));
        let room = Type::LABEL.room(number::columns(&text)) + 4.0;
        let middle = self.x[of.topic] + INWARDS[of.topic] * (self.reach() + 4.0 + room / 2.0);
        pen.rect(middle - room / 2.0, y - 6.0, room, 12.0, pen.theme.chrome);
        pen.mid_text((middle, y), Type::LABEL, pen.theme.ink2, &text);
    }

    /// The ground of each member, its name, and its share of the traffic.
    fn draw_lanes(&self, pen: &mut Pen, states: &States) {
        let (theme, width, labels) = (pen.theme, pen.look.width, &pen.look.labels);
        let shares = self.x[0] - WIDE / 2.0 - 8.0;
        pen.end_text((shares, 12.0), Type::LABEL, theme.ink3, labels.traffic());
        if pen.narrow() {
            pen.start_text((0.0, 12.0), Type::LABEL, theme.ink3, labels.member());
        }
        for (nth, lane) in self.lanes.iter().enumerate() {
            let (pick, high) = (Pick::Member { member: lane.row.member }, lane.height);
            let [ends, between] =
                if states.marked(&pick) { [theme.line, theme.sunken] } else { [theme.sunken, theme.chrome] };
            pen.rect(0.0, lane.top, width, high, ends);
            pen.rect(self.x[0], lane.top, self.x[1] - self.x[0], high, between);
            pen.rect(0.0, lane.top, width, 1.0, theme.line2);
            let (name, y) = (consumer(labels, lane.row.member, !pen.narrow()), lane.top + high / 2.0);
            let ink = if lane.numbers.iter().all(Vec::is_empty) { theme.ink3 } else { theme.ink };
            pen.start_text((6.0, y), Type::STRONG, ink, &name);
            if let Some(share) = lane.row.share {
                pen.end_text((shares, y), Type::LABEL, theme.ink2, &number::percent(share, labels));
            }
            let area = [0.0, lane.top, width, lane.height];
            if states.focused(&pick) {
                pen.focus_ring(area);
            }
            pen.hits.area(pick, area, 0, nth as u32);
        }
    }
}
