//! What mends the answer of the open panel: a verb, the lines to copy, what they cost, and the fields that try it here.

use alloc::{
    borrow::ToOwned,
    format,
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

use super::{Voice, names};
use crate::{
    assignor::catalog::User,
    key::Format,
    partitioner::{
        Rule,
        catalog::{Flaw, is_kafka, resolve},
    },
    report::{
        Fix, Report, TopicSettings,
        answer::is_computed,
        load::{ChoiceRow, TopicLoad},
        verdict::raise,
    },
    scenario::{Join, Panel, TopicId},
};

/// A change that mends something.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidFix {
    /// Tells it apart from the others, and stays the same while settings change.
    pub id: String,
    /// What to do, in a few words that begin with a verb.
    pub title: String,
    /// The lines that do it, to be copied; a sentence where there are none.
    pub command: String,
    /// Whether there are such lines.
    pub is_line: bool,
    /// What it costs, and what it leaves as it is.
    pub not: String,
    /// The fields of a link that show what comes of it, each with what it is set to as if somebody had typed it.
    pub set: Vec<[String; 2]>,
}

/// A way to key the topics is worth telling where no more than this is left of the busiest partition's load.
const BETTER: f64 = 0.9;

/// Sets fields of both topics.
fn of_both(fields: &[(&str, String)]) -> Vec<[String; 2]> {
    let of = |topic| fields.iter().map(move |(field, value)| [format!("{topic}.{field}"), value.clone()]);
    of("a").chain(of("b")).collect()
}

/// The fields that key both topics as a row says.
pub(super) fn keyed_as(row: &ChoiceRow) -> Vec<[String; 2]> {
    of_both(&[("key", row.key.join("\n")), ("salt", row.salt.to_string()), ("salted", row.salted.to_owned())])
}

/// One setting with the values of two: a group that runs takes a new assignor only where each member offers the old one as well.
fn with_both(new: &str, old: &str) -> Option<String> {
    // Several settings: the broker assigns, and asks no member what it offers.
    if new.contains(", ") {
        return None;
    }
    let (open, close) = match () {
        () if new.contains('{') => ('{', "}"),
        () if new.contains('[') => ('[', "]"),
        () if new.ends_with("())") => ('(', ")"),
        () => ('=', ""),
    };
    let (name, new) = new.split_once(open)?;
    let (of, old) = old.split_once(open)?;
    (name == of).then(|| format!("{name}{open}{},{old}", new.strip_suffix(close).unwrap_or(new)))
}

impl Voice<'_> {
    /// What mends the answer that a panel gives, and what to do where nothing does.
    pub(super) fn fixes(&self, panel: Panel, answer: &str) -> (Vec<SaidFix>, Option<String>) {
        match (panel, answer) {
            (_, "topics-differ" | "hot-tag") => (Vec::new(), Some(self.words.text(&format!("advice.{answer}")))),
            (_, "uneven-masters") if self.report.settings.literal_keys => {
                (Vec::new(), Some(self.words.text("advice.uneven-masters")))
            }
            (_, "identified") => (Vec::new(), None),
            (Panel::Redis, _) => self.fixes_for_redis(answer),
            (Panel::Producer, "nothing-seen" | "few-records" | "no-keys") => (Vec::from([self.bring()]), None),
            (Panel::Producer, "no-rule") => (Vec::new(), Some(self.words.text("noRule.body"))),
            (Panel::Producer, "written-alike") => (Vec::new(), None),
            (Panel::Producer, _) => self.fixes_for_found(),
            (Panel::Load, "hot-key" | "hot-partition" | "too-few-keys") => {
                let fixes: Vec<_> = self.same_count().into_iter().chain(self.better_key()).collect();
                // With much data the others are worked out later.
                let is_known = !self.report.load.choices.is_empty();
                let advice = (fixes.is_empty() && is_known).then(|| self.words.text("fix.load.none"));
                (fixes, advice)
            }
            (Panel::Change, "keys-move") => (Vec::from([self.raise_both()]), None),
            (Panel::Consumers, "idle-members" | "hot-member") if !self.is_joined() => self.fixes_for_members(answer),
            (Panel::Consumers, "idle-members") => {
                let idle = self.report.consumers.idle;
                (Vec::new(), Some(self.some("fix.idle", idle).plain()))
            }
            // Such a join does not ask for both sides.
            (Panel::Consumers, "pairs-parted") if self.report.settings.join != Join::Keyed.id() => {
                (Vec::new(), Some(self.words.text(&format!("why.{}", self.report.settings.join))))
            }
            // Whatever else differs, a share group never gives one member both sides.
            (Panel::Consumers, "pairs-shared") => (self.fixes_for_group(), None),
            _ => self.fixes_for_topics(),
        }
    }

    /// What has another assignor.
    fn fixes_for_group(&self) -> Vec<SaidFix> {
        self.report.verdict.fixes.iter().filter(|fix| fix.assignor.is_some()).map(|fix| self.fix(fix)).collect()
    }

    /// What gives every member its part, where that is all that is asked.
    fn fixes_for_members(&self, answer: &str) -> (Vec<SaidFix>, Option<String>) {
        let Report { settings, consumers, .. } = self.report;
        let fixes = self.fixes_for_group();
        let larger = if settings.b.partitions > settings.a.partitions { &settings.b } else { &settings.a };
        let values = [("n", consumers.idle.into()), ("topic", self.name(larger).into())];
        let advice = match answer {
            // With many partitions the other assignors are tried later.
            _ if !fixes.is_empty() || consumers.strip.is_empty() => None,
            "idle-members" => Some(self.say_of("fix.idle.apart", &values, consumers.idle).plain()),
            _ => Some(self.words.text("fix.hotMember")),
        };
        (fixes, advice)
    }

    /// The way to more records with their partitions.
    fn bring(&self) -> SaidFix {
        SaidFix {
            id: "bring".to_owned(),
            title: self.words.text("bring.title"),
            command: self.kcat(),
            is_line: true,
            not: self.words.text("bring.body"),
            set: Vec::new(),
        }
    }

    /// What has both topics agree once they are set as they were written.
    fn fixes_for_found(&self) -> (Vec<SaidFix>, Option<String>) {
        let Some(verdict) = &self.report.evidence.verdict else { return (Vec::new(), None) };
        let mut report = Report { verdict: verdict.clone(), ..self.report.clone() };
        let mut taken = Vec::new();
        for (side, _, found) in self.seen() {
            let Some(now) = found.now() else { continue };
            let topic = TopicId::named(side).select(&mut report.settings.a, &mut report.settings.b);
            (topic.client, topic.format, topic.partitions) = (now.client.clone(), now.format, now.partitions);
            taken.extend([
                [side.to_owned(), now.partitions.to_string()],
                [format!("{side}.client"), now.client.clone()],
                [format!("{side}.format"), now.format.to_owned()],
            ]);
        }
        let (mut fixes, advice) = Voice { report: &report, ..self.clone() }.fixes_for_topics();
        for fix in &mut fixes {
            fix.set.splice(0..0, taken.iter().cloned());
        }
        (fixes, advice)
    }

    /// What has both topics agree.
    fn fixes_for_topics(&self) -> (Vec<SaidFix>, Option<String>) {
        let Report { settings, verdict, .. } = self.report;
        let off = self.report.verdict.lights.iter().filter(|light| light.needed && !light.on);
        let is_computed = [&settings.a, &settings.b].iter().all(|topic| is_computed(&topic.client));
        let mut fixes: Vec<_> = verdict.fixes.iter().map(|fix| self.fix(fix)).collect();
        if off.clone().any(|light| light.id == "partitioner") && verdict.fixes.iter().all(|fix| fix.client.is_none()) {
            fixes.extend(["a", "b"].into_iter().filter_map(|side| self.fix_for_ascii(side)));
        }
        let advice = match verdict.id {
            _ if off.clone().count() == 0 || !fixes.is_empty() => None,
            _ if off.clone().all(|light| light.id == "consumers") => Some("fix.noAssignor"),
            "key-differs" => Some("fix.sameKey"),
            // Any other format can be followed.
            "bytes-differ" => Some("fix.ownName"),
            _ if self.has_other_ranges() => Some("fix.ranges"),
            _ if !is_computed => Some("fix.custom"),
            _ => Some("fix.byHand"),
        };
        (fixes, advice.map(|id| self.words.text(id)))
    }

    fn sides(&self, side: &str) -> (&TopicSettings, &TopicSettings) {
        let Report { settings, .. } = self.report;
        TopicId::named(side).select((&settings.a, &settings.b), (&settings.b, &settings.a))
    }

    fn fix(&self, fix: &Fix) -> SaidFix {
        if self.is_shared() && fix.assignor.is_some() {
            return self.fix_for_share_group(fix);
        }
        let (topic, other) = self.sides(fix.side);
        let format = fix.format.map_or_else(String::new, |_| names::format(other, &self.words));
        let client = fix.client.as_deref();
        let line = match (fix.assignor, client, fix.format) {
            (Some(assignor), ..) => self.assignor_line(assignor),
            (None, Some(client), _) => names::config(client),
            // What is built on the Java client has names of its own for its lines.
            (None, None, Some(format)) if names::is_java(&topic.client) => names::line(format),
            (None, None, Some(_)) => None,
            (None, None, None) => Some(fix.command.clone()),
        };
        let line = line.filter(|line| !line.is_empty());
        let advice = || {
            if fix.partitions.is_some() {
                return self.own_tools(topic);
            }
            let client = client.map(|client| names::client(client, &self.words));
            // Java's serializers need not be told.
            let order = if matches!(fix.format, Some("integer" | "long")) { ", big-endian" } else { "" };
            let id = if client.is_some() { "fix.client.own" } else { "fix.format.own" };
            let values = [
                ("client", client.unwrap_or_default().into()),
                ("topic", self.name(topic).into()),
                ("format", format!("{format}{order}").into()),
            ];
            self.say(id, &values).plain()
        };
        let values = [
            ("topic", self.name(topic).into()),
            ("n", fix.partitions.unwrap_or_default().into()),
            ("client", client.map(|client| self.chosen(client)).unwrap_or_default().into()),
            ("format", (&*format).into()),
            ("column", other.key.join(" + ").into()),
            ("name", fix.assignor.and_then(|id| Some(self.assignor_user(id)?.name)).unwrap_or_default().into()),
        ];
        let not = match fix.assignor {
            // It refuses a list with an eager and a cooperative one.
            Some(_) if self.report.settings.assignor == "librdkafka-cooperative-sticky" => {
                "fix.not.assignor.librdkafka".to_owned()
            }
            // Its makers say that a group does not go back from cooperative to eager.
            Some(_) if self.report.settings.assignor == "franz-go-cooperative-sticky" => {
                "fix.not.assignor.franz-go".to_owned()
            }
            // KafkaJS does not come with it.
            Some("copartition") => "fix.not.assignor.ours".to_owned(),
            Some(_) if !line.as_ref().is_some_and(|line| line.contains(',')) => "fix.not.assignor.broker".to_owned(),
            _ => format!("fix.not.{}", fix.id),
        };
        let mut not = self.words.text(&not);
        if let Some(since) = client.and_then(|client| self.since(client)) {
            not = format!("{since} {not}");
        }
        if !fix.leaves.is_empty() {
            let left: Vec<_> = fix.leaves.iter().map(|id| self.words.text(&format!("rule.{id}"))).collect();
            not.push(' ');
            not.push_str(&self.say("fix.leaves", &[("left", left.join(", ").into())]).plain());
        }
        SaidFix {
            id: format!("{}-{}{}", fix.id, fix.side, fix.assignor.unwrap_or_default()),
            title: self.say(&format!("fix.{}", fix.id), &values).plain(),
            is_line: line.is_some(),
            command: line.unwrap_or_else(advice),
            not,
            set: self.tried(fix),
        }
    }

    /// A consumer group in the place of a share group.
    fn fix_for_share_group(&self, fix: &Fix) -> SaidFix {
        let [title, command, not] = ["fix.group", "fix.group.how", "fix.not.group"].map(|id| self.words.text(id));
        SaidFix { id: "group".to_owned(), title, command, is_line: false, not, set: self.tried(fix) }
    }

    /// A partitioner by its own name, or by its client's where it has none.
    fn chosen(&self, client: &str) -> String {
        Some(names::partitioner(client))
            .filter(|name| !name.is_empty())
            .unwrap_or_else(|| names::client(client, &self.words))
    }

    /// The version that a partitioner asks for.
    fn since(&self, client: &str) -> Option<String> {
        let row = names::row_of(client)?;
        let version = row.versions.strip_prefix(">= ").filter(|_| row.default_in.is_none())?;
        let values = [("client", names::maker(row.client).into()), ("version", version.into())];
        Some(self.say("fix.since", &values).plain())
    }

    /// An assignor as the client of the group has it.
    fn assignor_user(&self, id: &str) -> Option<&'static User> {
        let client = names::users(self.report.settings.assignor).first()?.client;
        names::users(id).iter().find(|user| user.client == client).or(names::users(id).first())
    }

    /// The line for an assignor, beside the one that the group has where its members list several.
    fn assignor_line(&self, id: &str) -> Option<String> {
        let new = self.assignor_user(id)?;
        let now = names::users(self.report.settings.assignor).iter().find(|user| user.client == new.client);
        let is_alone = ["librdkafka-cooperative-sticky", "franz-go-cooperative-sticky"];
        let now = now.filter(|_| !is_alone.contains(&self.report.settings.assignor));
        let both = now.and_then(|now| with_both(new.config, now.config));
        Some(both.unwrap_or_else(|| names::assignor_config(new)))
    }

    /// What shows a fix at work.
    fn tried(&self, fix: &Fix) -> Vec<[String; 2]> {
        let (_, other) = self.sides(fix.side);
        let of_topic = |field: &str, value: String| [format!("{}.{field}", fix.side), value];
        let mut set = Vec::new();
        if let Some(count) = fix.partitions {
            set.push([fix.side.to_owned(), count.to_string()]);
        }
        if fix.id == "both-clients" {
            let fixes = self.report.verdict.fixes.iter().filter(|one| one.id == fix.id);
            set.extend(fixes.filter_map(|one| Some([format!("{}.client", one.side), one.client.clone()?])));
        } else if let Some(client) = &fix.client {
            set.push(of_topic("client", client.clone()));
        }
        if let Some(format) = fix.format {
            set.push(of_topic("format", format.to_owned()));
            set.push(of_topic("schema", other.schema.to_string()));
            if format == Format::Pattern.id() {
                set.push(of_topic("pattern", other.pattern.clone()));
            }
        }
        if let Some(assignor) = fix.assignor {
            set.push(["assignor".to_owned(), assignor.to_owned()]);
        }
        if fix.id == "column" {
            set.push(of_topic("key", other.key.join("\n")));
            set.push(of_topic("salt", other.salt.to_string()));
        }
        set
    }

    /// A setting of one topic's client that is as the other topic's for keys of ASCII only, which is better than none.
    fn fix_for_ascii(&self, side: &str) -> Option<SaidFix> {
        let (topic, other) = self.sides(side);
        let Rule::Hash(wanted, wanted_reduction) = resolve(&other.client)?.rule else { return None };
        let (offer, flaw) = names::offers(&topic.client).into_iter().find_map(|offer| {
            let row = names::row_of(&offer)?;
            let flaw = row.flaw.filter(|flaw| matches!(flaw, Flaw::SignedBytes | Flaw::KeyCut))?;
            let Rule::Hash(hash, reduction) = row.rule else { return None };
            // A flawed hash is named after the one that it is meant to be.
            (hash.id().starts_with(wanted.id()) && reduction == wanted_reduction).then_some((offer, flaw))
        })?;
        let line = names::config(&offer)?;
        let values = [("topic", self.name(topic).into()), ("client", self.chosen(&offer).into())];
        let not = [format!("flaw.{}", flaw.id()), "fix.not.client".to_owned()].map(|id| self.words.text(&id));
        Some(SaidFix {
            id: format!("ascii-{side}"),
            title: self.say("fix.client", &values).plain(),
            command: line,
            is_line: true,
            not: not.join(" "),
            set: Vec::from([[format!("{side}.client"), offer]]),
        })
    }

    /// The topic whose busiest partition is the worse one, and the other.
    fn hotter(&self) -> Option<(&TopicLoad, &TopicLoad)> {
        let [(_, _, a), (_, _, b)] = self.topics();
        match self.report.load.hotter? {
            "b" => Some((b, a)),
            _ => Some((a, b)),
        }
    }

    /// The other topic's count, where that spreads the load better and has the topics agree: what they differ in is the count alone.
    fn same_count(&self) -> Option<SaidFix> {
        let (hotter, other) = self.hotter()?;
        let is_better = other.busiest_share? < hotter.busiest_share? * BETTER;
        let fix =
            self.report.verdict.fixes.first().filter(|fix| fix.id == "more-partitions" && fix.leaves.is_empty())?;
        (is_better && self.report.load.hotter == Some(fix.side)).then(|| self.fix(fix))
    }

    /// The way to key both topics that spreads them best, where it is better than today's.
    fn better_key(&self) -> Option<SaidFix> {
        let (load, _) = self.hotter()?;
        let now = load.max_over_mean?;
        let choices = self.report.load.choices.iter().filter(|row| row.now.is_empty());
        let rated = choices.filter_map(|row: &ChoiceRow| Some((row.ratio_a?.max(row.ratio_b?), row)));
        let better = rated.filter(|(ratio, _)| *ratio < now * BETTER);
        let (_, row) = better.min_by(|one, other| one.0.total_cmp(&other.0))?;
        let key = match row.key.join(" + ") {
            key if key.is_empty() => self.words.text("choices.plain"),
            key => key,
        };
        let title = if row.salt == 0 { "fix.key".to_owned() } else { format!("fix.split.{}", row.salted) };
        let busiest = row.busiest_a?.max(row.busiest_b?);
        let values = [("share", self.share(Some(busiest))), ("now", self.share(load.busiest_share))];
        Some(SaidFix {
            id: format!("key-{}-{}-{}", row.key.join("+"), row.salt, row.salted),
            title: self.say(&title, &[("key", (&*key).into()), ("n", row.salt.into())]).plain(),
            command: self.say("fix.load", &values).plain(),
            is_line: false,
            not: self
                .say(
                    if row.salt == 0 { "fix.not.key" } else { "fix.not.split" },
                    &[("key", key.into()), ("n", row.salt.into())],
                )
                .plain(),
            set: keyed_as(row),
        })
    }

    /// How the count of a topic is changed that is none of Kafka's.
    fn own_tools(&self, topic: &TopicSettings) -> String {
        self.say("fix.count.own", &[("client", names::client(&topic.client, &self.words).into())]).plain()
    }

    /// The new count for both topics, once nothing is left that could be read in the wrong order.
    fn raise_both(&self) -> SaidFix {
        let Report { settings, change, .. } = self.report;
        let to = change.as_ref().map_or(0, |change| change.held.settings.b.partitions);
        let raised = [("a", &settings.a), ("b", &settings.b)].map(|(side, topic)| (side, topic, topic.partitions < to));
        let raised = raised.iter().filter(|(.., is_raised)| *is_raised);
        let lines = raised.clone().map(|(_, topic, _)| raise(&topic.name, to)).collect::<Vec<_>>();
        let other = raised.clone().find(|(_, topic, _)| !is_kafka(&topic.client));
        let is_line = !lines.is_empty() && other.is_none();
        SaidFix {
            id: "raise-both".to_owned(),
            title: self.say("fix.change", &[("n", to.into())]).plain(),
            command: match other {
                Some((_, topic, _)) => self.own_tools(topic),
                None if is_line => lines.join("\n"),
                None => self.words.text("fix.change.fewer"),
            },
            is_line,
            not: self.words.text("fix.not.change"),
            set: raised.map(|(side, ..)| [(*side).to_owned(), to.to_string()]).collect(),
        }
    }

    fn fixes_for_redis(&self, answer: &str) -> (Vec<SaidFix>, Option<String>) {
        let Report { redis, settings, .. } = self.report;
        let many = if settings.more_patterns.is_empty() { "" } else { ".many" };
        if answer == "uneven-masters" {
            return (Vec::new(), Some(self.words.text("fix.masters")));
        }
        let is_typed = !redis.command.standard;
        let line = if is_typed { redis.command.mended.clone() } else { redis.fix.clone() };
        let fix = line.map(|line| SaidFix {
            id: "tags".to_owned(),
            title: self.words.text("fix.tags"),
            is_line: true,
            not: self.words.text("fix.not.tags"),
            set: Vec::from([if is_typed {
                ["redis.command".to_owned(), line.clone()]
            } else {
                ["tags", "on"].map(str::to_owned)
            }]),
            command: line,
        });
        // Where tags alone mend nothing the keys have to change.
        let advice = match answer {
            _ if fix.is_some() => None,
            "crossslot" if is_typed => Some("fix.noCommonPart".to_owned()),
            "crossslot" => Some(format!("fix.patterns{many}")),
            _ => Some("fix.refused".to_owned()),
        };
        (fix.into_iter().collect(), advice.map(|id| self.words.text(&id)))
    }
}

#[cfg(test)]
mod tests {
    use super::with_both;

    #[test]
    fn an_assignor_is_listed_beside_the_one_that_the_group_has() {
        let class = |name| alloc::format!("partition.assignment.strategy=org.apache.kafka.clients.consumer.{name}");
        let both = "partition.assignment.strategy=org.apache.kafka.clients.consumer.RangeAssignor,org.apache.kafka.clients.consumer.StickyAssignor";
        assert_eq!(with_both(&class("RangeAssignor"), &class("StickyAssignor")).as_deref(), Some(both));
        let balancers = ["Range", "RoundRobin"]
            .map(|name| alloc::format!("GroupBalancers: []kafka.GroupBalancer{{kafka.{name}GroupBalancer{{}}}}"));
        assert_eq!(
            with_both(&balancers[0], &balancers[1]).as_deref(),
            Some("GroupBalancers: []kafka.GroupBalancer{kafka.RangeGroupBalancer{},kafka.RoundRobinGroupBalancer{}}")
        );
        let of_broker = |name| alloc::format!("group.protocol=consumer, group.remote.assignor={name}");
        assert_eq!(with_both(&of_broker("range"), &of_broker("uniform")), None);
    }
}
