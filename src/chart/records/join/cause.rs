//! The producers of a join, and the cause of a miss.

use alloc::{format, string::String};

use super::{Chip, Join, MissCause, Pen, Type, layout::Form, number};
use crate::{
    chart::records::{marks::Rect, producer::Computation},
    hash::hex,
    partitioner::{Rule, catalog::resolve},
    report::TopicSettings,
};

impl Join<'_> {
    /// The cause of the followed lookup's miss, once it has missed.
    fn cause(&self) -> Option<MissCause> {
        self.lookup.cause.filter(|_| self.progress >= 1.0)
    }

    /// A topic's computation, with the setting that differs from the other topic's.
    fn computation(&self, side: usize, topic: &TopicSettings) -> Computation {
        let route = &self.lookup.routes[side];
        let plain = Computation::of(route, topic.partitions, self.labels);
        let name: String = match (self.cause(), resolve(&topic.client).map(|partitioner| partitioner.rule)) {
            (Some(MissCause::Count), _) => return Computation { is_cause: [false, true], ..plain },
            (Some(MissCause::Bytes), _) => {
                // Without the prefix, the bytes read as the hash that other causes show here.
                let input = format!("0x{}", number::cut(&hex(route.bytes.as_deref().unwrap_or_default()), 8));
                let result = format!("→ {}", route.partition);
                return Computation { name: topic.format.into(), input, result, is_cause: [true, false] };
            }
            (Some(MissCause::Partitioner), Some(Rule::Hash(hash, _))) if route.is_fixed => hash.id().into(),
            (Some(MissCause::Partitioner), _) => plain.name.clone(),
            (Some(MissCause::Key), _) => topic.key.join("+"),
            (Some(MissCause::Salt), _) if topic.salt > 0 => self.labels.salted().into(),
            _ => return plain,
        };
        Computation { name, is_cause: [true, false], ..plain }
    }

    pub(super) fn producers(&self, pen: &mut Pen) {
        let settings = &self.report.settings;
        let records =
            [(Chip::FollowedValue, self.key_and_value(self.lookup)), (Chip::FollowedLookup, self.key(1, self.lookup))];
        for (side, (topic, (chip, text))) in [&settings.a, &settings.b].into_iter().zip(records).enumerate() {
            let title = if self.layout.form == Form::Narrow { &topic.name } else { self.labels.producer() };
            if side == 1 || self.lookup.value.is_some() {
                pen.producer(self.layout.producers[side], title, (chip, &text), &self.computation(side, topic));
            }
        }
        self.name_cause(pen);
    }

    /// Names the cause opposite the output.
    fn name_cause(&self, pen: &mut Pen) {
        let (labels, output) = (self.labels, self.layout.output);
        let name = match self.cause() {
            None => return,
            Some(MissCause::Count) => labels.cause_count(),
            Some(MissCause::Partitioner) => labels.cause_partitioner(),
            Some(MissCause::Bytes) => labels.cause_bytes(),
            Some(MissCause::Key) => labels.cause_key(),
            Some(MissCause::Salt) => labels.cause_salt(),
            Some(MissCause::Assignor) => labels.cause_assignor(),
            Some(MissCause::NullKey) => labels.no_key(),
        };
        if self.layout.form == Form::Narrow {
            let text = format!("{}: {}", labels.cause(), name.replace('|', " "));
            return pen.end_text((output.right(), output.middle()), Type::STRONG, pen.theme.off, &text);
        }
        let rect = Rect { x: self.layout.producers[0].x, ..output };
        pen.panel(rect, false);
        pen.mid_text((rect.center().0, rect.y + 13.0), Type::STRONG, pen.theme.ink, labels.cause());
        let top = rect.y + if name.contains('|') { 29.0 } else { 35.0 };
        for (line, text) in (0_u8..).zip(name.split('|')) {
            pen.mid_text((rect.center().0, top + 13.0 * f64::from(line)), Type::STRONG, pen.theme.off, text);
        }
    }
}
