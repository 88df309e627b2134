//! A join: values travel from topic A into the stores, and then each record of topic B looks its key up.

use alloc::{format, string::String, vec};

use super::{
    Moment,
    marks::{Chip, key_text},
    phase,
};
use crate::{
    chart::{Labels, number, pen::Pen, scene::Type},
    report::{
        Report,
        records::{Lookup, MissCause, RecordsReport},
    },
    scenario::replay::Store,
};

mod cause;
mod lanes;
mod layout;
mod lookup;
mod stores;

use layout::{Form, Layout};

/// The share of a value's travel time after which the next one starts.
const STAGGER: f64 = 0.17;
/// The point in a lookup's step at which it reaches its partition.
const IN_LANE: f64 = 0.25;

struct Join<'a> {
    report: &'a Report,
    records: &'a RecordsReport,
    labels: &'a Labels,
    layout: Layout,
    moment: Moment,
    /// The row that the step is about, and its position.
    lookup: &'a Lookup,
    index: usize,
    /// The progress of its lookup, 0 to 1.
    progress: f64,
}

pub(super) fn compose(pen: &mut Pen, report: &Report, records: &RecordsReport, moment: Moment) -> Option<()> {
    let index = records.followed(moment.step);
    let lookup = records.lookups.get(index)?;
    let layout = Layout::new(pen.look, report, records.lookup, lookup);
    let progress = if moment.step > 1 { moment.progress } else { 0.0 };
    let join = Join { report, records, labels: &pen.look.labels, layout, moment, lookup, index, progress };
    join.titles(pen);
    for group in &join.layout.groups {
        join.lanes(pen, group);
        join.store(pen, group);
    }
    join.producers(pen);
    join.values(pen);
    join.look_up(pen)
}

impl Join<'_> {
    /// How far a row's value has come: in its partition at 0.5, and in its store at 1.
    fn value_progress(&self, index: usize) -> f64 {
        let length = 1.0 + STAGGER * (self.records.lookups.len() - 1) as f64;
        let progress = self.moment.of(1);
        if progress < 1.0 { phase(progress * length - STAGGER * index as f64, 0.0, 1.0) } else { 1.0 }
    }

    fn is_in_lane(&self, side: usize, index: usize) -> bool {
        match side {
            0 => self.records.lookups[index].value.is_some() && self.value_progress(index) >= 0.5,
            _ => self.moment.step > 1 && (index < self.index || index == self.index && self.progress >= IN_LANE),
        }
    }

    /// A row's key in a topic. That of a lookup has a question mark.
    fn key(&self, side: usize, row: &Lookup) -> String {
        let Some(key) = [&row.key, &row.key_b][side] else { return self.labels.no_key().into() };
        key_text(key, self.layout.key_columns) + if side == 1 { "?" } else { "" }
    }

    fn key_and_value(&self, row: &Lookup) -> String {
        row.value.map_or_else(|| self.key(0, row), |value| format!("{}={value}", self.key(0, row)))
    }

    fn titles(&self, pen: &mut Pen) {
        if self.layout.form == Form::Narrow {
            return;
        }
        let (labels, ink, settings) = (&pen.look.labels, pen.theme.ink, &self.report.settings);
        let [a, b] = [&settings.a, &settings.b].map(|topic| {
            let (name, count) = (number::cut(&topic.name, 16), number::count(topic.partitions, labels));
            number::fill_all(labels.topic_partitions(), &[("topic", &name), ("n", &count)])
        });
        let stores = match self.records.lookup {
            Store::Consumer => labels.in_memory(),
            Store::Partition => labels.per_partition(),
            Store::Global => labels.global_table(),
        };
        pen.start_text((0.0, 15.0), Type::STRONG, ink, &a);
        pen.mid_text((pen.look.width / 2.0, 15.0), Type::STRONG, ink, stores);
        pen.end_text((pen.look.width, 15.0), Type::STRONG, ink, &b);
    }

    /// The followed value with its route, and the values that are on their way.
    fn values(&self, pen: &mut Pen) {
        for (index, row) in self.records.lookups.iter().enumerate().filter(|(_, row)| row.value.is_some()) {
            let (progress, is_followed) = (self.value_progress(index), index == self.index);
            let lane = (is_followed || progress < 1.0).then(|| self.layout.lane(0, row.routes[0].partition));
            let Some((lane, own)) = lane.flatten() else { continue };
            let (chip, text) = (if is_followed { Chip::FollowedValue } else { Chip::Value }, self.key_and_value(row));
            let mut lines = vec![(self.layout.to_lane(0, lane), phase(progress, 0.0, 0.5))];
            for group in self.layout.groups.iter().filter(|group| is_followed && self.holds(group)[0]) {
                let place = self.memory(group).value;
                let end = (self.layout.form == Form::Consumers).then_some((place.x, place.middle()));
                lines.push((self.layout.to_store(0, lane, group.rect, end), phase(progress, 0.5, 1.0)));
                if progress >= 1.0 {
                    pen.chip(place, chip, &text);
                    pen.pickable(place, row.id);
                }
            }
            if !is_followed {
                lines.push((self.layout.to_store(0, lane, own.rect, None), phase(progress, 0.5, 1.0)));
            }
            for (line, part) in lines {
                pen.route(&line, if is_followed { part } else { 0.0 }, pen.theme.ink, false);
                pen.travelling(&line, part, chip, &text);
            }
        }
    }
}
