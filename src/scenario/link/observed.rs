//! The link fields of pasted cluster output, and the settings that follow from it.

use alloc::{
    format,
    rc::Rc,
    string::{String, ToString},
    vec::Vec,
};

use super::{
    PLAIN,
    builder::Fields,
    decode_text, encode,
    topics::{ONLY_TOPIC, SECOND_TOPIC},
    value::{choice, flag, number},
};
use crate::{
    assignor::Assignor,
    judge::join::by_counts,
    key::Format,
    observed::{
        Diagnosis, Field, GroupType, Note, Source, SourceKind,
        diagnose::{Context, FindingPanel},
    },
    scenario::{
        Client, Issue, Join, MAX_TOPICS, Panel, Scenario, Setting, Table, Topic, TopicId, consumers::MAX_MEMBERS,
        fields::MAX_INTERVAL, is_topic_name, issue, partitions,
    },
};

/// The most characters of observations. A compressed link unpacks to a million at most.
const MAX_LENGTH: usize = 850_000;

/// The names of topics that the user has not named. Stored links have the last.
const PLACEHOLDERS: [&str; 3] = [ONLY_TOPIC, SECOND_TOPIC, "other-topic"];

/// The numbers of Redis masters that a scenario takes from the output. A cluster needs at least three.
const MASTER_COUNTS: core::ops::RangeInclusive<usize> = 3..=1000;

/// Holds `observed.add` and `observed.remove` until the rest of the link is read.
#[derive(Default)]
pub(super) struct Parser<'a> {
    added: Vec<Source>,
    removed: Option<usize>,
    /// The fields after the first of these two, which win over what the output implies.
    later: Option<Vec<&'a str>>,
    length: usize,
}

impl<'a> Parser<'a> {
    /// Applies a field. Returns `false` if it is not about observations.
    pub(super) fn field(
        &mut self,
        scenario: &mut Scenario,
        field: &'a str,
        value: &str,
        issues: &mut Vec<Issue>,
    ) -> bool {
        if let Some(later) = &mut self.later {
            later.push(field);
        }
        let Some(suffix) = field.strip_prefix("observed") else { return false };
        let observed = Rc::make_mut(&mut scenario.observed);
        match suffix {
            "" | ".add" => {
                self.length += value.len();
                match Source::read(value) {
                    _ if self.length > MAX_LENGTH => issue::record(issues, "link", "observed-too-long", "", ""),
                    None => issue::record(issues, "link", "observed-damaged", "", ""),
                    Some(sources) if suffix.is_empty() => observed.sources = sources,
                    Some(mut sources) => {
                        self.added.append(&mut sources);
                        self.later.get_or_insert_default();
                    }
                }
            }
            ".remove" => {
                self.removed = value.parse().ok();
                self.later.get_or_insert_default();
            }
            ".group" => observed.group = decode_text(value),
            ".topic" => observed.topic = decode_text(value),
            ".members" if value.is_empty() => observed.members = 0,
            ".members" => {
                observed.members = number(field, &decode_text(value), (1, MAX_MEMBERS), observed.members, issues);
            }
            ".interval" if value.is_empty() => observed.interval = 0,
            ".interval" => {
                observed.interval = number(field, &decode_text(value), (1, MAX_INTERVAL), observed.interval, issues);
            }
            ".assignor" => {
                observed.assignor = Assignor::from_id(value);
                choice(field, value, (value.is_empty() || observed.assignor.is_some()).then_some(()), "", issues);
            }
            ".view" => flag(field, value, ["observed", "computed"], &mut observed.computed, issues),
            _ => return false,
        }
        true
    }

    pub(super) fn finish(mut self, scenario: &mut Scenario, issues: &mut Vec<Issue>) {
        if scenario.observed.is_empty() && self.added.is_empty() {
            return;
        }
        let is_example = !scenario.is_own && scenario.data == Scenario::default().data;
        if is_example {
            scenario.data = Rc::new(Table::new([""]));
        }
        if !scenario.data.is_empty() {
            Rc::make_mut(&mut scenario.observed).sources.retain(|source| !source.has_note(Note::Example));
        }
        let Some(later) = self.later else { return };
        let is_unset = |field: &str| !later.contains(&field);
        let before = Rc::clone(&scenario.observed);
        let observed = Rc::make_mut(&mut scenario.observed);
        if let Some(index) = self.removed.filter(|index| *index < observed.sources.len()) {
            match observed.sources.remove(index).kind {
                SourceKind::Layout => scenario.redis.layout = None,
                SourceKind::Command => scenario.redis.command = None,
                _ => {}
            }
        }
        let kind = self.added.last().map(|source| source.kind);
        if let Some(first) = self.added.first() {
            // The scenario holds one command and one layout.
            let is_replaced = |kind| {
                matches!(kind, SourceKind::Command | SourceKind::Layout)
                    && self.added.iter().any(|new| new.kind == kind)
            };
            observed.sources.retain(|source| !source.has_note(Note::Example) && !is_replaced(source.kind));
            observed.computed &= !is_unset("observed.view");
            // A stated interval belongs to the snapshots that it was stated for.
            if is_unset("observed.interval") && self.added.iter().any(|new| new.get(Field::Lag).is_some()) {
                observed.interval = 0;
            }
            let group = first.name(Field::Group);
            if !observed.is_empty()
                && !group.is_empty()
                && is_unset("observed.group")
                && self.added.iter().all(|new| new.name(Field::Group) == group)
            {
                observed.group = group.into();
            }
        }
        let adds_config = self.added.iter().any(|source| source.kind == SourceKind::Config);
        observed.sources.append(&mut self.added);
        let has_one_node = |sources: &[Source]| sources.iter().any(|source| source.has_note(Note::OneNode));
        if has_one_node(&before.sources) && !has_one_node(&observed.sources) {
            scenario.redis.masters = Scenario::default().redis.masters;
            scenario.assume(Setting::Masters);
        }
        let diagnosis = Diagnosis::new(&scenario.observed, &scenario.observed_context());
        for (field, asked, found) in [
            ("observed.group", &scenario.observed.group, &diagnosis.group),
            ("observed.topic", &scenario.observed.topic, &diagnosis.topic),
        ] {
            choice(field, asked, (is_unset(field) || asked.is_empty() || asked == found).then_some(()), found, issues);
        }
        if is_example && is_unset("assumed") {
            scenario.assumed =
                [Setting::Partitions(TopicId::A), Setting::Client(TopicId::A), Setting::Consumers, Setting::Masters]
                    .into();
            scenario.assumed.retain(|assumed| !later.iter().any(|field| Setting::set_by(field) == Some(*assumed)));
        }
        let asks_about_join = scenario.is_own
            && !scenario.single
            && scenario.join == Join::Keyed
            && scenario.view.panel == Panel::Mapping;
        if is_example || !diagnosis.topics.is_empty() {
            adopt_topics(scenario, &diagnosis, &before.sources, &is_unset);
        }
        let is_join_error = kind.is_some_and(SourceKind::is_join_error);
        if is_unset("join") && (is_example || is_join_error) {
            scenario.join = if is_join_error || kind == Some(SourceKind::Topics) { Join::Keyed } else { Join::None };
        }
        adopt_clients(scenario, &diagnosis, &is_unset);
        if adds_config && diagnosis.has_unread_config() && is_unset("a.client") {
            scenario.a.client = Client::default();
            scenario.assume(Setting::Client(TopicId::A));
        }
        if let Some(kind) = kind.filter(|_| is_unset("panel")) {
            scenario.view.panel =
                if kind.is_kafka() { first_kafka_panel(&diagnosis, asks_about_join) } else { Panel::Redis };
        }
    }
}

impl Scenario {
    /// Whether some cluster output is about Redis while the question is about Kafka, or the reverse.
    #[doc(hidden)]
    pub fn has_unrelated_output(&self) -> bool {
        self.observed.sources.iter().any(|source| source.kind.is_kafka() == (self.view.panel == Panel::Redis))
    }

    /// The context of a diagnosis that uses no keys.
    pub(crate) fn observed_context(&self) -> Context<'static> {
        Context { cluster: self.redis.cluster(), has_layout: self.redis.layout.is_some(), ..Context::default() }
    }
}

/// The panel of the most serious finding about Kafka, unless different partition counts answer an open question about a join.
fn first_kafka_panel(diagnosis: &Diagnosis, asks_about_join: bool) -> Panel {
    if asks_about_join && by_counts(diagnosis.topics.iter().map(|topic| topic.partitions)).is_broken() {
        return Panel::Mapping;
    }
    let mut shown = diagnosis.findings.iter().filter(|finding| diagnosis.can_lead(finding));
    let worst = shown.find(|finding| finding.panel != FindingPanel::Redis);
    worst.map_or_else(Panel::default, |finding| Panel::from(finding.panel))
}

/// Makes the observed topics the scenario's, the selected one first. Topics that the user named stay.
fn adopt_topics(scenario: &mut Scenario, diagnosis: &Diagnosis, before: &[Source], is_unset: &dyn Fn(&str) -> bool) {
    let selected = diagnosis.topics.iter().filter(|topic| topic.name == diagnosis.topic);
    let others = diagnosis.topics.iter().filter(|topic| topic.name != diagnosis.topic && is_topic_name(&topic.name));
    let wanted: Vec<_> = selected.chain(others).take(MAX_TOPICS).collect();
    let (mut own, mut spare) = (Vec::new(), Vec::new());
    for (id, topic) in scenario.topics().filter(|(_, topic)| wanted.iter().all(|one| one.name != topic.name)) {
        let was_observed = before.iter().flat_map(|source| &source.facts).any(|fact| fact.name == topic.name);
        let has_records = scenario.entry(id).is_some_and(|(_, seen)| !seen.is_empty());
        let is_unnamed = topic.name == Topic::default_for(id).name || PLACEHOLDERS.contains(&&*topic.name);
        let is_chosen = |setting| scenario.is_own && !scenario.assumed.contains(&setting);
        let is_chosen_placeholder = is_unnamed
            && id != TopicId::A
            && is_chosen(Setting::Topics)
            && (is_chosen(Setting::Partitions(id)) || is_chosen(Setting::Client(id)));
        if is_unnamed || (was_observed && !has_records) || (id == TopicId::A && diagnosis.topic.is_empty()) {
            spare.insert(0, id);
        }
        if has_records || is_chosen_placeholder || !is_unset(&id.id()) || !(is_unnamed || was_observed) {
            own.push(id);
        }
    }
    let mut order = Vec::new();
    for topic in wanted {
        let known = scenario.topics().find(|(_, known)| known.name == topic.name).map(|(id, _)| id);
        let Some(id) = known.or_else(|| spare.pop()).or(TopicId::new(scenario.topic_count())) else { break };
        // A count that the user entered stays unless the output has one.
        let is_users = |topic: &Topic| known.is_some() || PLACEHOLDERS.contains(&&*topic.name);
        let keeps_count = scenario.is_own && topic.partitions.is_none() && scenario.topic(id).is_some_and(is_users);
        scenario.set_topic_count(scenario.topic_count().max(id.index() + 1));
        let (settings, _) = scenario.entry_mut(id);
        if is_topic_name(&topic.name) {
            settings.name.clone_from(&topic.name);
        }
        let is_default_client = settings.client == Client::default();
        if is_unset(&id.id()) && !keeps_count {
            settings.partitions = topic.partitions.map_or(settings.partitions, partitions);
            match topic.partitions {
                Some(_) => scenario.confirm(Setting::Partitions(id)),
                None => scenario.assume(Setting::Partitions(id)),
            }
        }
        if known.is_none() && is_default_client && is_unset(&format!("{}.client", id.id())) {
            scenario.assume(Setting::Client(id));
        }
        order.push(id);
    }
    if order.is_empty() {
        order.push(TopicId::A);
    }
    own.retain(|id| !order.contains(id));
    order.append(&mut own);
    if scenario.a.name == Topic::default_for(TopicId::A).name && diagnosis.topic != scenario.a.name {
        scenario.a.name = ONLY_TOPIC.into();
    }
    scenario.rearrange(&order);
}

/// Takes the partitioner and key format for topic A, the assignor, and the numbers of consumers and masters.
fn adopt_clients(scenario: &mut Scenario, diagnosis: &Diagnosis, is_unset: &dyn Fn(&str) -> bool) {
    let observed = Rc::clone(&scenario.observed);
    let mut assignor = diagnosis.assignors.first().copied();
    for fact in observed
        .sources
        .iter()
        .filter(|source| ["", &diagnosis.group].contains(&source.name(Field::Group)))
        .flat_map(|source| &source.facts)
    {
        match fact.field {
            Field::Client if is_unset("a.client") && !diagnosis.has_unread_config() => {
                scenario.a.client = Client::from_id(&fact.name).unwrap_or_default();
                scenario.confirm(Setting::Client(TopicId::A));
            }
            Field::KeyFormat if is_unset("a.format") => {
                scenario.a.format = Format::from_id(&fact.name, scenario.a.schema).unwrap_or_default();
            }
            Field::Assignor => assignor = Some(&fact.name),
            _ => {}
        }
    }
    // The broker's range assignor has the same name as the client's.
    if diagnosis.group_type == GroupType::Consumer && assignor == Some(Assignor::Range.id()) {
        assignor = Some(Assignor::RangeServer.id());
    }
    if diagnosis.group_type == GroupType::Share && is_unset("assignor") {
        scenario.consumers.share_group = true;
    } else if let Some(assignor) = assignor.and_then(Assignor::from_id).filter(|_| is_unset("assignor")) {
        (scenario.consumers.assignor, scenario.consumers.share_group) = (assignor, false);
    }
    if let Some(members @ 1..=MAX_MEMBERS) =
        diagnosis.members.filter(|_| is_unset("members") && scenario.consumers.steps.is_empty())
    {
        scenario.consumers.members = members;
        scenario.confirm(Setting::Consumers);
    }
    if MASTER_COUNTS.contains(&diagnosis.masters.len()) && is_unset("masters") {
        scenario.redis.masters = diagnosis.masters.len() as u16;
    }
    // On the command line, the usual fields ask what the observed group would do.
    let observed = Rc::make_mut(&mut scenario.observed);
    if !is_unset("members") {
        observed.members = scenario.consumers.members;
    }
    if !is_unset("assignor") {
        observed.assignor = Some(scenario.consumers.assignor);
    }
}

pub(super) fn write(out: &mut Fields, scenario: &Scenario) {
    let observed = &scenario.observed;
    let [members, interval] =
        [observed.members, observed.interval].map(|value| if value > 0 { value.to_string() } else { String::new() });
    out.text("observed", &Source::write(&observed.sources), "");
    out.text("observed.group", &encode(observed.group.as_bytes(), PLAIN), "");
    out.text("observed.topic", &encode(observed.topic.as_bytes(), PLAIN), "");
    out.text("observed.members", &members, "");
    out.text("observed.interval", &interval, "");
    out.text("observed.assignor", observed.assignor.map_or("", Assignor::id), "");
    out.put("observed.view", "computed", !observed.computed);
}

impl From<FindingPanel> for Panel {
    fn from(panel: FindingPanel) -> Self {
        match panel {
            FindingPanel::Mapping => Self::Mapping,
            FindingPanel::Producer => Self::Producer,
            FindingPanel::Load => Self::Load,
            FindingPanel::Consumers => Self::Consumers,
            FindingPanel::Redis => Self::Redis,
        }
    }
}
