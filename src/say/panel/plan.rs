//! Plan: the recommended partition count, and the alternatives if none is enough.

use alloc::{format, string::String, vec, vec::Vec};

use super::{LegendEntry, Note, PanelText, Pick, SaidFix, Sentence, Text, Voice};
use crate::{
    report::{
        Fix,
        panel::{self, plan::edits},
        plan::{EPSILON, LagReport, PlanOption, PlanReport, TARGET},
    },
    say::words::Value,
    scenario::TopicId,
};

pub(super) mod tables;

pub(super) const TEXT: PanelText = PanelText {
    headline: |voice| match voice.plan() {
        Some(plan) => Sentence { counts: voice.plan_fields(), ..plan.headline() },
        None => voice.nothing(),
    },
    fixes,
    advice,
    next: |_| Vec::new(),
    charts: |voice| voice.charts(if voice.report.plan.is_some() { &["plan"] } else { &[] }),
    tables: |_| &["plan"],
    legend,
    notes: |voice| voice.plan().map(|plan| plan.notes((!plan.is_even(), "note.rule"))).unwrap_or_default(),
    mark,
    assumed: |voice| voice.assumed_group(),
    builders: &[("plan", tables::by_count), ("plan-comparison", tables::comparison), ("plan-options", tables::options)],
    ..super::DEFAULT
};

fn fixes(voice: &Voice) -> Vec<SaidFix> {
    voice.plan().iter().flat_map(|plan| panel::offered(voice.report).into_iter().map(|fix| plan.fix(fix))).collect()
}

fn advice(voice: &Voice) -> Option<String> {
    let plan = voice.plan()?;
    let advice = [(plan.needs_consumers(), "lead.more-consumers"), (!plan.plan.has_recommendation(), "advice.none")];
    plan.say_all(&advice).first().map(Text::plain)
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    let Some(plan) = voice.plan() else { return Vec::new() };
    plan.legend(&[
        (true, "level flat", "consumer"),
        (true, "partition", "partition"),
        (!plan.is_even(), "otherkeys", "band"),
        (true, "fair", "floor"),
        (plan.plan.capacity_share.is_some_and(|share| share <= 1.0), "dashed", "capacity"),
    ])
}

fn mark(voice: &Voice, pick: &Pick) -> Option<Text> {
    match (pick, voice.plan()) {
        (&Pick::Count { count }, Some(plan)) => plan.mark(count),
        _ => voice.mark_of_topics(pick),
    }
}

/// Words a plan. All messages draw on one list of values.
pub(super) struct PlanVoice<'a> {
    pub voice: &'a Voice<'a>,
    pub plan: &'a PlanReport,
    values: Vec<(&'static str, Value)>,
}

impl Voice<'_> {
    pub(super) fn plan(&self) -> Option<PlanVoice<'_>> {
        let (plan, settings) = (self.report.plan.as_deref()?, &self.report.settings);
        let (best, none) = (&plan.recommended, LagReport::default());
        let (row, lag) = (plan.row(best.count).copied().unwrap_or_default(), plan.lag.as_ref().unwrap_or(&none));
        let [now, stable] = [&plan.current, &plan.if_stable].map(|outcome| outcome.as_ref().unwrap_or(best));
        let topic = TopicId::named(plan.of).select(&settings.a, &settings.b);
        let mut values = vec![
            ("topic", self.name(topic).into()),
            ("key", self.words.spoken(plan.heaviest_key.as_deref()).into()),
            ("partitions", self.some("say.partitions", best.count).into()),
            ("consumers", self.some("plan.consumers", best.consumers).into()),
            ("played", self.some("say.partitions", lag.by_partition.len() as u32).into()),
        ];
        for (name, share) in [
            ("share", best.share),
            ("nowShare", now.share),
            ("oneMore", now.one_more_share),
            ("stableShare", stable.share),
            ("low", row.other_keys.low),
            ("high", row.other_keys.high),
            ("floor", plan.floor),
            ("heaviest", plan.heaviest_share),
            ("spread", plan.spread_share),
            ("limit", plan.limit),
            ("utilization", best.utilization.unwrap_or(0.0)),
        ] {
            values.push((name, self.share(Some(share))));
        }
        for (name, number) in [
            ("count", best.count.into()),
            ("stable", stable.count.into()),
            ("last", plan.by_count.last().map_or(0, |row| row.count).into()),
            ("needed", plan.min_consumers.unwrap_or(0).into()),
            ("rate", plan.rate.unwrap_or(0.0)),
            ("capacity", plan.capacity.unwrap_or(0.0)),
            ("busiest", rounded(lag.busiest_rate)),
            ("growth", rounded(lag.growth)),
            ("seconds", libm::ceil(lag.drain_seconds.unwrap_or(0.0))),
            ("drawn", lag.drawn.len() as f64),
        ] {
            values.push((name, self.words.weight(number).into()));
        }
        Some(PlanVoice { voice: self, plan, values })
    }
}

/// Adds a plan's costs to the caveats of a fix, whose main risk stays the first.
fn with_costs(mut fix: SaidFix, costs: Vec<Text>) -> SaidFix {
    let others = fix.risks.split_off(fix.risks.len().min(1));
    fix.risks.extend(costs.iter().filter(|cost| !cost.is_empty()).map(Text::plain));
    fix.risks.extend(others);
    SaidFix { not: Text::join(costs.into_iter().chain([fix.not.into()])).plain(), ..fix }
}

/// Whole records, unless there are so few that fractions matter.
pub(in crate::say) fn rounded(records: f64) -> f64 {
    if records < 10.0 { records } else { libm::floor(records + 0.5) }
}

impl PlanVoice<'_> {
    pub fn say(&self, id: &str) -> Text {
        self.say_with(id, &[])
    }

    /// The same with further values, which take precedence.
    fn say_with(&self, id: &str, values: &[(&'static str, Value)]) -> Text {
        self.voice.say(&format!("plan.{id}"), &[values, &self.values].concat())
    }

    /// The messages whose condition holds.
    pub fn say_all(&self, parts: &[(bool, &str)]) -> Vec<Text> {
        parts.iter().filter(|(holds, _)| *holds).map(|(_, id)| self.say(id)).collect()
    }

    pub fn is_even(&self) -> bool {
        matches!(self.plan.reason, "even-spread" | "small-sample")
    }

    fn needs_consumers(&self) -> bool {
        self.plan.recommended.consumers != self.voice.report.consumers.members
    }

    fn headline(&self) -> Sentence {
        let (plan, best) = (self.plan, &self.plan.recommended);
        let (has_capacity, if_stable) = (plan.capacity_share.is_some(), (plan.if_stable.is_some(), "ifStable"));
        let incomplete = (plan.rate.is_some() != plan.capacity.is_some(), "incomplete");
        if !plan.has_recommendation() {
            let is_unique =
                TopicId::named(plan.of).select(&self.voice.report.load.a, &self.voice.report.load.b).is_unique;
            let (is_hot, is_short) =
                (!is_unique && plan.heaviest_share > plan.limit, plan.min_consumers > Some(best.consumers));
            let collides = !is_hot && !is_short;
            let lead = match () {
                () if !has_capacity => "uneven",
                () if collides && !plan.stable_keys => "unreliable",
                () if collides => "none-found",
                () => plan.action,
            };
            let rest = [
                (is_hot, "hotKey"),
                (!has_capacity, "closest"),
                (collides, if plan.stable_keys { "collide.stable" } else { "collide.changing" }),
                (has_capacity, if is_short { "formula" } else { "limit" }),
                if_stable,
                incomplete,
            ];
            return self.sentence(lead, &rest);
        }
        let effect = match plan.current {
            Some(now) if now.share > best.share => "improves",
            Some(now) if now.share < best.share => "worsens",
            _ => "busiest",
        };
        // Without usable keys, the busiest consumer is one with the most partitions.
        let even = f64::from(best.count.div_ceil(best.consumers)) / f64::from(best.count);
        let share = if self.is_even() { even } else { best.share };
        let is_tight = plan.capacity_share.is_some_and(|capacity| share > capacity * TARGET * (1.0 + EPSILON));
        let is_sized = plan.current.is_none() || self.needs_consumers();
        let is_forced =
            plan.action != "keep-count" && plan.followers.iter().any(|topic| topic.partitions == best.count);
        let rest = [
            (is_forced, "joined"),
            (!self.is_even(), effect),
            (has_capacity && !self.is_even(), "utilization"),
            (true, &format!("reason.{}", plan.reason)),
            (has_capacity && (is_tight || is_sized), if is_tight { "tight" } else { "sized" }),
            (
                effect == "improves"
                    && !self.is_even()
                    && plan.current.is_some_and(|now| now.one_more_share <= best.share),
                "orConsumer",
            ),
            (self.is_even(), if has_capacity { "formula" } else { "formula.none" }),
            if_stable,
            incomplete,
        ];
        self.sentence(if self.needs_consumers() { "more-consumers" } else { plan.action }, &rest)
    }

    pub fn sentence(&self, lead: &str, rest: &[(bool, &str)]) -> Sentence {
        let skipped = self.voice.some("say.leftOut", self.voice.report.keys.left_out);
        Sentence::new(self.say(&format!("lead.{lead}")), Text::join(self.say_all(rest).into_iter().chain([skipped])))
    }

    /// The legend entries that are drawn, each with its swatch and message.
    pub fn legend(&self, entries: &[(bool, &'static str, &str)]) -> Vec<Option<LegendEntry>> {
        let entry = |swatch, id| LegendEntry { swatch, text: self.say(&format!("legend.{id}")).plain() };
        entries.iter().map(|&(is_drawn, swatch, id)| is_drawn.then(|| entry(swatch, id))).collect()
    }

    /// What the numbers assume, after a panel's own first paragraph.
    pub fn notes(&self, first: (bool, &str)) -> Vec<Note> {
        let body = self.say_all(&[
            first,
            (!self.voice.report.is_single(), "note.alone"),
            (self.plan.spread_share > 0.0 && !self.is_even(), "note.spread"),
        ]);
        let body: Vec<_> = body.into_iter().map(Into::into).collect();
        Vec::from_iter((!body.is_empty()).then(|| Note { id: "plan", title: self.say("note.title").plain(), body }))
    }

    /// Words a fix of this plan.
    fn fix(&self, fix: &Fix) -> SaidFix {
        let (plan, said) = (self.plan, self.voice.fix(fix));
        let is_source =
            |option: &&PlanOption| option.id == fix.id && edits(self.voice.report, plan, option) == fix.edits;
        if let Some(option) = plan.options.iter().find(is_source) {
            // The risks of another key are among the caveats.
            let cost = matches!(fix.id, "consumers" | "dedicated").then(|| self.option("cost", option));
            let more = self.say_all(&[(!plan.followers.is_empty(), "cost.follow"), (!fix.reversible, "cost.grows")]);
            let said = with_costs(said, cost.into_iter().chain(more).collect());
            let [title, command] = ["option", "how"].map(|part| self.option(part, option).plain());
            let id = format!("plan-{}-{}", fix.id, option.key.join("\n"));
            return SaidFix { id, title, command, is_line: false, ..said };
        }
        let outcome = plan.selected.filter(|outcome| Some(outcome.count) == fix.partitions).unwrap_or(plan.recommended);
        let joined: Vec<_> = plan.followers.iter().filter(|topic| fix.value(topic.id).is_some()).collect();
        let values = [
            ("partitions", self.voice.some("say.partitions", outcome.count).into()),
            ("share", self.voice.share(Some(outcome.share))),
            ("moved", outcome.moved_keys.into()),
            ("keys", outcome.keys.into()),
            ("joined", joined.iter().map(|topic| &*topic.name).collect::<Vec<_>>().join(", ").into()),
        ];
        let say = |holds: bool, id| if holds { self.say_with(id, &values) } else { Text::default() };
        let title = match plan.current.map(|now| now.count) {
            now if now > Some(outcome.count) || joined.iter().any(|topic| topic.partitions > outcome.count) => {
                "fix.shrink"
            }
            None => "fix.create",
            Some(now) if now == outcome.count => "fix.follow",
            Some(_) => "fix.increase",
        };
        let costs = vec![
            say(outcome.count != plan.recommended.count, "cost.selected"),
            say(outcome.utilization.is_some_and(|used| used > 1.0 + EPSILON), "cost.overloaded"),
            say(outcome.moved_keys > 0, "cost.moved"),
            say(!joined.is_empty(), "cost.joined"),
            say(plan.current.is_none() && joined.is_empty(), "cost.create"),
        ];
        SaidFix { id: "plan".into(), title: say(true, title).plain(), ..with_costs(said, costs) }
    }

    /// The title (`option`), instruction (`how`) or `cost` of an option.
    fn option(&self, part: &str, option: &PlanOption) -> Text {
        let values = [
            ("column", option.key.join(" + ").into()),
            ("salt", option.salt.into()),
            ("partitions", self.voice.some("say.partitions", option.count).into()),
            ("consumers", self.voice.some("plan.consumers", option.consumers).into()),
        ];
        self.say_with(&format!("{part}.{}", option.id), &values)
    }

    /// What a point of the chart means.
    fn mark(&self, count: u32) -> Option<Text> {
        let row = self.plan.row(count)?;
        let values = [
            ("partitions", self.voice.some("say.partitions", count).into()),
            ("share", self.voice.share(Some(row.total_consumer_share))),
            ("partition", self.voice.share(Some(row.total_partition_share))),
        ];
        Some(self.say_with("mark", &values))
    }
}
