//! The headline of a fix's preview: what would change, from the reports before and after it.

use alloc::{format, string::String, vec::Vec};

use super::{Sentence, Text, Voice, words::Value};
use crate::{
    report::{Report, TopicLoad, TopicSettings, records::EventOutcome},
    scenario::{Join, Panel, TopicId},
};

/// Two reports, and the name of the fix that leads from one to the other.
struct Preview<'a> {
    voice: &'a Voice<'a>,
    reports: [&'a Report; 2],
    fix: String,
}

/// How a number is written.
#[derive(Clone, Copy)]
enum Unit {
    Share,
    Ratio,
    Number,
}

/// Reads a number from a report; `None` if it has none.
type Metric<'a> = &'a dyn Fn(&Report) -> Option<f64>;

impl Voice<'_> {
    /// A headline that says what a fix would change, by comparing this report with `after`.
    ///
    /// `fix` is a [fix id](super::SaidFix::id) from [`verdict`](Self::verdict). `after` is the report of the same scenario with the fix's
    /// [settings](super::SaidFix::set) applied.
    ///
    /// ```
    /// use copartition::{report::report, say::{Voice, Words}, scenario::{Lang, link}};
    ///
    /// let [before, after] = ["v1:", "v1:a=8"].map(|link| report(&link::read(link, None).0, Vec::new()));
    /// let preview = Voice::new(&before, &Words::of(Lang::En)).preview(&after, "more-partitions-a");
    /// assert_eq!(preview.rest.plain(), "A join would miss 0% of the traffic, compared with 96% now.");
    /// ```
    pub fn preview(&self, after: &Report, fix: &str) -> Sentence {
        let edits = self.find_fix(fix).map(|fix| fix.set).unwrap_or_default();
        let salts = edits.iter().any(|[field, value]| field.split('.').nth(1) == Some("salt") && value != "0");
        let fix = self.words.text(if salts { "preview.salt" } else { "preview.fix" });
        let preview = Preview { voice: self, reports: [self.report, after], fix };
        let sentence = match self.panel {
            Panel::Mapping | Panel::Alignment | Panel::Trace => preview.pair(),
            Panel::Producer => preview.producer(),
            Panel::Load => preview.load(),
            Panel::Consumers => preview.consumers(),
            Panel::Change => preview.change(),
            Panel::Plan => preview.plan(),
            Panel::Lag => preview.lag().or_else(|| preview.plan()),
            Panel::Records => preview.records(),
            Panel::Redis => preview.redis(),
        };
        sentence.unwrap_or_else(|| preview.checks())
    }
}

fn topic<'a>(report: &'a Report, id: &str) -> (&'a TopicSettings, &'a TopicLoad) {
    let id = TopicId::named(id);
    (id.select(&report.settings.a, &report.settings.b), id.select(&report.load.a, &report.load.b))
}

impl Preview<'_> {
    fn write(&self, unit: Unit, number: Option<f64>) -> String {
        let words = &self.voice.words;
        match unit {
            Unit::Share => words.share(number),
            Unit::Ratio => words.ratio(number),
            Unit::Number => words.weight(number.unwrap_or(0.0)),
        }
    }

    /// How a number would change; `None` if the report after the fix does not have it.
    fn lead(&self, what: &str, unit: Unit, [before, after]: [Option<f64>; 2]) -> Option<Text> {
        let [from, to] = [before, Some(after?)].map(|number| self.write(unit, number));
        let id = match () {
            () if before.is_none() => "preview.is",
            () if from == to => "preview.stays",
            () if before < after => "preview.rises",
            () => "preview.drops",
        };
        let what = self.voice.words.text(&format!("preview.of.{what}"));
        let values = [("fix", &*self.fix), ("what", &what), ("before", &from), ("after", &to)];
        Some(self.voice.say(id, &values.map(|(name, text)| (name, text.into()))))
    }

    fn compare(&self, what: &str, unit: Unit, metric: Metric) -> Option<Text> {
        self.lead(what, unit, self.reports.map(metric))
    }

    /// A second number after the fix, and now if it differs.
    fn rest(&self, id: &str, unit: Unit, metric: Metric, more: &[(&str, Value)]) -> Text {
        let [before, after] = self.reports.map(metric);
        let [from, to] = [before, after].map(|number| self.write(unit, number));
        let now = match () {
            () if after.is_none() => return Text::default(),
            () if before.is_none() => Text::default(),
            () if from == to => self.voice.say("preview.same", &[]),
            () => {
                let times = if matches!(unit, Unit::Ratio) { "×" } else { "" };
                self.voice.say("preview.now", &[("before", (from + times).into())])
            }
        };
        let values = [&[("after", to.into()), ("now", now.into())], more].concat();
        self.voice.say_of(&format!("preview.{id}"), &values, after.unwrap_or(0.0) as u32)
    }

    /// For a fix whose effect the keys do not show.
    fn checks(&self) -> Sentence {
        let failed = |report: &Report| {
            Some(report.verdict.lights.iter().filter(|light| light.needed && !light.on).count() as f64)
        };
        let lead = self.compare("checks", Unit::Number, &failed).unwrap_or_default();
        Sentence::new(lead, self.voice.say("preview.newRecords", &[]))
    }

    fn pair(&self) -> Option<Sentence> {
        let [before, after] = self.reports;
        if before.verdict.id == "parted-consumers" || before.settings.assignor != after.settings.assignor {
            return self.consumers();
        }
        let is_keyed = before.settings.join == Join::Keyed.id();
        let lead = self.compare("matches", Unit::Share, &|report| report.alignment.share_keys.filter(|_| is_keyed))?;
        let missed = |report: &Report| Some(1.0 - report.alignment.share_weight?);
        Some(Sentence::new(lead, self.rest("missed", Unit::Share, &missed, &[])))
    }

    /// The present is what the records show, whatever the scenario's settings are.
    fn producer(&self) -> Option<Sentence> {
        let [Report { evidence, settings, .. }, after] = self.reports;
        let found = evidence.a.as_ref().or(evidence.b.as_ref()).filter(|_| settings.join == Join::Keyed.id())?;
        let (together, all) =
            evidence.join.map_or((found.together, found.observed), |join| (Some(join.keys - join.apart), join.keys));
        let before = together.filter(|_| all > 0).map(|together| f64::from(together) / f64::from(all));
        let lead = self.lead("matches", Unit::Share, [before, after.alignment.share_keys])?;
        Some(Sentence::new(lead, self.voice.say("preview.newRecords", &[])))
    }

    fn load(&self) -> Option<Sentence> {
        let id = self.voice.report.load.hotter?;
        let lead = self.compare("partition", Unit::Share, &|report| topic(report, id).1.busiest_share)?;
        Some(Sentence::new(lead, self.rest("ratio", Unit::Ratio, &|report| topic(report, id).1.max_over_mean, &[])))
    }

    fn consumers(&self) -> Option<Sentence> {
        let [before, after] = self.reports;
        let busiest = |report: &Report| report.consumers.busiest_share;
        let idle = |report: &Report| Some(report.consumers.idle.into());
        let lead = match () {
            // A share group has no consumer per key.
            () if self.voice.is_joined() => {
                let now = before.consumers.share_keys.filter(|_| !self.voice.is_shared());
                self.lead("together", Unit::Share, [now, after.consumers.share_keys])
            }
            () if before.consumers.idle > after.consumers.idle => self.compare("idle", Unit::Number, &idle),
            () => {
                let lead = self.compare("consumer", Unit::Share, &busiest)?;
                return Some(Sentence::new(lead, self.rest("idle", Unit::Number, &idle, &[])));
            }
        };
        let is_known = !before.is_unset(crate::report::missing::MEMBERS);
        let rest = self.rest("consumer", Unit::Share, &busiest, &[]);
        is_known.then_some(Sentence::new(lead?, rest))
    }

    fn change(&self) -> Option<Sentence> {
        let change = self.voice.report.change.as_ref()?;
        let [from, to] = self.reports.map(|report| topic(report, change.of).0.partitions);
        // A joined topic can force a higher count than the one that was asked about.
        let moved = if to == change.held.settings.b.partitions {
            1.0 - change.held.alignment.share_keys?
        } else {
            change.curve.iter().find(|row| row.count == to)?.moved_keys?
        };
        let values = [("from", from.into()), ("to", to.into()), ("share", self.voice.share(Some(moved)))];
        let rest = self.rest("partition", Unit::Share, &|report| topic(report, change.of).1.busiest_share, &[]);
        Some(Sentence::new(self.voice.say("preview.moved", &values), rest))
    }

    fn plan(&self) -> Option<Sentence> {
        let current = |report: &Report| report.plan.as_ref()?.current;
        let lead = self.compare("consumer", Unit::Share, &|report| Some(current(report)?.share))?;
        let after = self.reports[1];
        let values = [
            ("topic", self.voice.name(topic(after, after.plan.as_ref()?.of).0).into()),
            ("consumers", self.voice.some("plan.consumers", after.consumers.members).into()),
        ];
        let count = |report: &Report| Some(current(report)?.count.into());
        Some(Sentence::new(lead, self.rest("count", Unit::Number, &count, &values)))
    }

    fn lag(&self) -> Option<Sentence> {
        let rounded = |rate: f64| super::panel::rounded(rate.max(0.0));
        let growth = |report: &Report| Some(rounded(report.plan.as_ref()?.lag.as_ref()?.growth));
        let busiest = |report: &Report| Some(rounded(report.plan.as_ref()?.lag.as_ref()?.busiest_rate));
        let lead = self.compare("growth", Unit::Number, &growth)?;
        let capacity = self.write(Unit::Number, self.reports[1].plan.as_ref()?.capacity);
        Some(Sentence::new(lead, self.rest("rate", Unit::Number, &busiest, &[("capacity", capacity.into())])))
    }

    /// The miss rate, and the current lookup after the fix.
    fn records(&self) -> Option<Sentence> {
        let missed = |report: &Report| {
            let records = report.records.as_ref()?;
            Some(records.miss_share?.of(records.lookup))
        };
        let lead = self.compare("misses", Unit::Share, &missed)?;
        let after = self.reports[1].records.as_ref()?;
        let event = after.event(after.step).filter(|event| event.outcome.is_some());
        let id = event.map_or("none", |event| if event.outcome == Some(EventOutcome::Miss) { "miss" } else { "hit" });
        let key = self.voice.words.spoken(event.and_then(|event| event.key.as_deref()));
        Some(Sentence::new(lead, self.voice.say(&format!("preview.lookup.{id}"), &[("key", key.into())])))
    }

    fn redis(&self) -> Option<Sentence> {
        if self.voice.report.redis.command.is_typed() {
            let rows = |report: &Report| -> Vec<_> {
                report.redis.command.rows.iter().map(|row| (row.is_accepted(), row.slots.len())).collect()
            };
            let rejected = |report: &Report| Some(rows(report).iter().filter(|(runs, _)| !runs).count() as f64);
            let slots = |report: &Report| Some(rows(report).iter().map(|(_, slots)| *slots).max()? as f64);
            let lead = self.compare("rejected", Unit::Number, &rejected)?;
            return Some(Sentence::new(lead, self.rest("slots", Unit::Number, &slots, &[])));
        }
        let together = |report: &Report| Some(f64::from(report.redis.together) / f64::from(report.redis.pairs.max(1)));
        let busiest = |report: &Report| report.redis.masters.iter().filter_map(|master| master.share).reduce(f64::max);
        let lead = self.compare("slot", Unit::Share, &together)?;
        Some(Sentence::new(lead, self.rest("master", Unit::Share, &busiest, &[])))
    }
}
