//! The partition plan and the lag model in words.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{LegendEntry, Note, SaidFix, Sentence, Text, Voice, words::Value};
use crate::{
    partitioner::catalog::is_kafka,
    report::{
        TopicSettings,
        fix::count::{TOPICS, alter},
        plan::{EPSILON, LagReport, Outcome, PlanOption, PlanReport},
    },
    scenario::{Panel, TopicId},
};

/// Words a plan. All messages draw on one list of values.
pub(super) struct PlanVoice<'a> {
    voice: &'a Voice<'a>,
    pub plan: &'a PlanReport,
    pub topic: &'a TopicSettings,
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
        Some(PlanVoice { voice: self, plan, topic, values })
    }
}

/// Whole records, unless there are so few that fractions matter.
pub(super) fn rounded(records: f64) -> f64 {
    if records < 10.0 { records } else { libm::floor(records + 0.5) }
}

impl PlanVoice<'_> {
    fn say(&self, id: &str) -> Text {
        self.say_with(id, &[])
    }

    /// The same with further values, which take precedence.
    fn say_with(&self, id: &str, values: &[(&'static str, Value)]) -> Text {
        self.voice.say(&format!("plan.{id}"), &[values, &self.values].concat())
    }

    /// The messages whose condition holds.
    fn say_all(&self, parts: &[(bool, &str)]) -> Vec<Text> {
        parts.iter().filter(|(holds, _)| *holds).map(|(_, id)| self.say(id)).collect()
    }

    fn is_even(&self) -> bool {
        self.plan.reason == "even-spread"
    }

    fn is_lag(&self) -> bool {
        self.voice.report.panel() == Panel::Lag
    }

    fn needs_consumers(&self) -> bool {
        self.plan.recommended.consumers != self.voice.report.consumers.members
    }

    pub fn sentence(&self) -> Sentence {
        let (lead, mut rest) = if self.is_lag() { self.lag_sentence() } else { self.plan_sentence() };
        rest.push(self.voice.some("say.leftOut", self.voice.report.keys.left_out));
        Sentence { counts: Text::default(), lead: self.say(&format!("lead.{lead}")), rest: Text::join(rest) }
    }

    fn plan_sentence(&self) -> (&'static str, Vec<Text>) {
        let (plan, best) = (self.plan, &self.plan.recommended);
        let (has_capacity, if_stable) = (plan.capacity_share.is_some(), (plan.if_stable.is_some(), "ifStable"));
        let incomplete = (plan.rate.is_some() != plan.capacity.is_some(), "incomplete");
        if !plan.has_recommendation() {
            let (is_hot, is_short) = (plan.heaviest_share > plan.limit, plan.min_consumers > Some(best.consumers));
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
            return (lead, self.say_all(&rest));
        }
        let effect = match plan.current {
            Some(now) if now.share > best.share => "improves",
            Some(now) if now.share < best.share => "worsens",
            _ => "busiest",
        };
        let is_forced =
            plan.action != "keep-count" && plan.followers.iter().any(|topic| topic.partitions == best.count);
        let rest = [
            (is_forced, "joined"),
            (!self.is_even(), effect),
            (has_capacity && !self.is_even(), "utilization"),
            (true, &format!("reason.{}", plan.reason)),
            (effect == "improves" && plan.current.is_some_and(|now| now.one_more_share <= best.share), "orConsumer"),
            (self.is_even(), if has_capacity { "formula" } else { "formula.none" }),
            if_stable,
            incomplete,
        ];
        (if self.needs_consumers() { "more-consumers" } else { plan.action }, self.say_all(&rest))
    }

    fn lag_sentence(&self) -> (&'static str, Vec<Text>) {
        let (plan, answer) = (self.plan, self.voice.report.answer.id);
        let rest = [
            (true, "lag.busiest"),
            (plan.heaviest_share > plan.limit, "lag.hotKey"),
            (matches!(answer, "lag-drains" | "lag-stays"), "lag.old"),
            (self.is_even(), "reason.even-spread"),
        ];
        match plan.lag {
            None if self.voice.is_shared() => ("share-group", Vec::new()),
            None => ("no-model", Vec::new()),
            Some(_) => (answer, self.say_all(&rest)),
        }
    }

    /// The commands for the selected and the recommended count, or advice if there are none.
    pub fn fixes(&self) -> (Vec<SaidFix>, Option<String>) {
        let (plan, report) = (self.plan, self.voice.report);
        if self.is_lag() && report.answer.tone != "off" {
            let selected = plan.selected.and_then(|outcome| self.resize(&outcome));
            return (Vec::from_iter(selected), plan.lag.is_none().then(|| self.say("model").plain()));
        }
        let selected = plan.selected.as_ref().filter(|_| !self.is_lag());
        let outcome =
            selected.or((plan.has_recommendation() || plan.capacity_share.is_none()).then_some(&plan.recommended));
        let mut fixes = Vec::from_iter(outcome.and_then(|outcome| self.resize(outcome)));
        for option in plan.options.iter().filter(|option| option.enough) {
            fixes.push(self.option(option));
        }
        let advice = match () {
            () if !fixes.is_empty() => None,
            () if self.needs_consumers() => Some("lead.more-consumers"),
            () if !plan.has_recommendation() => Some("advice.none"),
            () => self.is_lag().then_some("advice.lag"),
        };
        (fixes, advice.map(|id| self.say(id).plain()))
    }

    /// Gives the topic, and those joined with it, a partition count. `None` if they all have it.
    fn resize(&self, outcome: &Outcome) -> Option<SaidFix> {
        let (plan, count, topic) = (self.plan, outcome.count, self.topic);
        let current = plan.current.map_or(0, |now| now.count);
        let (mut lines, mut joined) = (Vec::new(), Vec::new());
        let (mut shrinks, mut has_command) = (count < current, is_kafka(&topic.client));
        if current == 0 {
            lines.push(format!("{TOPICS} --create --topic {} --partitions {count}", topic.name));
        } else if current != count {
            lines.push(alter(&topic.name, count));
        }
        for follower in plan.followers.iter().filter(|follower| follower.partitions != count) {
            lines.push(alter(&follower.name, count));
            joined.push(follower.name.clone());
            shrinks |= count < follower.partitions;
            has_command &= is_kafka(&follower.client);
        }
        lines.first()?;
        let values = [
            ("partitions", self.voice.some("say.partitions", count).into()),
            ("share", self.voice.share(Some(outcome.share))),
            ("moved", outcome.moved_keys.into()),
            ("keys", outcome.keys.into()),
            ("joined", joined.join(", ").into()),
        ];
        let say = |holds: bool, id| if holds { self.say_with(id, &values) } else { Text::default() };
        let title = match () {
            () if shrinks => "fix.shrink",
            () if current == 0 => "fix.create",
            () if current == count => "fix.follow",
            () => "fix.increase",
        };
        let creates = current == 0 && joined.is_empty();
        let mut cost = vec![
            say(count != plan.recommended.count, "cost.selected"),
            say(outcome.utilization.is_some_and(|used| used > 1.0 + EPSILON), "cost.overloaded"),
            say(outcome.moved_keys > 0, "cost.moved"),
            say(!joined.is_empty(), "cost.joined"),
            say(creates, "cost.create"),
        ];
        let is_line = has_command && !shrinks;
        if is_line && !creates {
            for id in ["requires.drained", "risk.irreversible", "risk.offset-reset", "risk.streams-state"] {
                cost.push(self.voice.say(&format!("fix.{id}"), &[]));
            }
        }
        Some(SaidFix {
            id: "plan".into(),
            title: say(true, title).plain(),
            command: if is_line {
                lines.join("\n")
            } else {
                say(true, if shrinks { "how.shrink" } else { "how.other" }).plain()
            },
            is_line,
            not: Text::join(cost).plain(),
            rank: 0,
            set: self.fields(count, outcome.consumers, &[]),
        })
    }

    /// The link fields that apply a count, a group size and key settings to the topic and those joined with it.
    fn fields(&self, count: u32, consumers: u32, key: &[(&str, &str)]) -> Vec<[String; 2]> {
        let mut fields = Vec::new();
        let mut set = |topic: &str, field: &str, value: &str| fields.push([format!("{topic}{field}"), value.into()]);
        for topic in [self.plan.of].into_iter().chain(self.plan.followers.iter().map(|topic| topic.id)) {
            set(topic, "", &count.to_string());
            for (field, value) in key {
                set(topic, field, value);
            }
        }
        set("", "change", "");
        set("", "plan.topic", "existing");
        if consumers != self.voice.report.consumers.members {
            set("", "steps", "");
            set("", "members", &consumers.to_string());
        }
        fields
    }

    /// An alternative as a fix.
    pub fn option(&self, option: &PlanOption) -> SaidFix {
        let PlanOption { id, count, consumers, .. } = *option;
        let values = [
            ("column", option.key.join(" + ").into()),
            ("salt", option.salt.into()),
            ("partitions", self.voice.some("say.partitions", count).into()),
            ("consumers", self.voice.some("plan.consumers", consumers).into()),
        ];
        let say = |part: &str| self.say_with(&format!("{part}.{id}"), &values);
        let (key, salt) = (option.key.join("\n"), option.salt.to_string());
        let grows = id != "dedicated" && self.plan.current.is_some_and(|now| now.count < count);
        let mut cost = self.say_all(&[(!self.plan.followers.is_empty(), "cost.follow"), (grows, "cost.grows")]);
        cost.insert(0, say("cost"));
        SaidFix {
            id: format!("plan-{id}-{key}"),
            title: say("option").plain(),
            command: say("how").plain(),
            is_line: false,
            not: Text::join(cost).plain(),
            rank: 0,
            set: match id {
                "dedicated" => Vec::new(),
                "consumers" => self.fields(count, consumers, &[]),
                _ => self.fields(
                    count,
                    consumers,
                    &[(".key", &key), (".salt", &salt), (".salted", if id == "salt" { "hot" } else { "all" })],
                ),
            },
        }
    }

    pub fn legend(&self) -> Vec<Option<LegendEntry>> {
        let plan = self.plan;
        let entries: &[_] = match &plan.lag {
            Some(lag) => &[
                (true, "records", "records"),
                (true, "backlog", "backlog"),
                (true, "consumer", "utilization"),
                (lag.drawn.len() < lag.by_partition.len(), "", "drawn"),
            ],
            None if self.is_lag() => &[],
            None => &[
                (true, "level flat", "consumer"),
                (true, "partition", "partition"),
                (!self.is_even(), "otherkeys", "band"),
                (true, "fair", "floor"),
                (plan.capacity_share.is_some_and(|share| share <= 1.0), "dashed", "capacity"),
            ],
        };
        let entry = |swatch, id| LegendEntry { swatch, text: self.say(&format!("legend.{id}")).plain() };
        entries.iter().map(|&(is_drawn, swatch, id)| is_drawn.then(|| entry(swatch, id))).collect()
    }

    /// What the numbers assume.
    pub fn notes(&self) -> Vec<Note> {
        let body = self.say_all(&[
            (self.is_lag(), "model"),
            (!self.is_lag() && !self.is_even(), "note.rule"),
            (!self.voice.report.is_single(), "note.alone"),
            (self.plan.spread_share > 0.0 && !self.is_even(), "note.spread"),
        ]);
        let body: Vec<_> = body.into_iter().map(Into::into).collect();
        Vec::from_iter((!body.is_empty()).then(|| Note { id: "plan", title: self.say("note.title").plain(), body }))
    }

    /// What a point of the chart means.
    pub fn mark(&self, count: u32) -> Option<Text> {
        let row = self.plan.row(count)?;
        let values = [
            ("partitions", self.voice.some("say.partitions", count).into()),
            ("share", self.voice.share(Some(row.total_consumer_share))),
            ("partition", self.voice.share(Some(row.total_partition_share))),
        ];
        Some(self.say_with("mark", &values))
    }
}
