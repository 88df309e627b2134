//! Parses the link fields that are independent of all others.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::value::{choice, flag, number, optional_number, pattern};
use crate::{
    assignor::Assignor,
    partitioner::PartitionCount,
    percent::decode,
    redis::{SLOTS, client::Client as Library, server::Server},
    scenario::{
        Consumers, Issue, Join, Lang, MAX_MASTERS, MAX_MORE_PATTERNS, MAX_PARTITIONS, MIN_SLOTS, Measure, PLACEHOLDER,
        Panel, Reading, Redis, Scenario, Theme,
        candidates::Damage,
        consumers::{MAX_MEMBERS, SHARE_GROUP},
        fields::MAX_FAMILY_CHOICES,
        fields::MAX_LINKED_FAMILIES,
        fields::MAX_REDIS_PATTERN,
        issue, layout, partitions, plan,
        replay::{MAX_BACKLOG, Rollout, Store, Story},
        tagging::{Part, TagOptions, is_family_choice},
        trace::TraceView,
    },
};

/// The value of a setting that is chosen automatically, as the theme is while no link sets it.
const AUTOMATIC: &str = "auto";

const ALL_SLOTS: [u16; 2] = [0, SLOTS - 1];

pub(super) fn read_field(scenario: &mut Scenario, field: &str, value: &str, issues: &mut Vec<Issue>) {
    let bytes = decode(value);
    let text = &*String::from_utf8_lossy(&bytes);
    // Where each key has its own reading, one switch tags all.
    let field = if field == "tags" && scenario.reading() == Reading::Auto { "redis.tags" } else { field };
    let Scenario { join, change, plan, replay, consumers, redis, view, .. } = scenario;
    match field {
        "change" if text.is_empty() => change.count = None,
        "change" => {
            let before = change.count.map_or(1, PartitionCount::get);
            change.count = Some(partitions(number(field, text, (1, MAX_PARTITIONS), before, issues)));
        }
        "change.of" => flag(field, text, ["a", "b"], &mut change.of_b, issues),
        "rate" => plan.rate = plan::read_rate(field, text, issues),
        "capacity" => plan.capacity = plan::read_rate(field, text, issues),
        "plan.keys" => flag(field, text, ["changing", "stable"], &mut plan.stable_keys, issues),
        "plan.topic" => flag(field, text, ["existing", "new"], &mut plan.new_topic, issues),
        "lag.history" => plan.read_history(field, text, issues),
        "story" => {
            let found = Story::from_id(text).map(|story| replay.story = story);
            choice(field, text, found, replay.story.id(), issues);
        }
        "lookup" => {
            let found = Store::from_id(text).map(|store| replay.store = Some(store));
            choice(field, text, found, replay.store.unwrap_or_default().id(), issues);
        }
        "rollout" => {
            let found = Rollout::from_id(text).map(|rollout| replay.rollout = rollout);
            choice(field, text, found, replay.rollout.id(), issues);
        }
        "backlog" => optional_number(field, text, MAX_BACKLOG, &mut replay.backlog, issues),
        "records.step" => optional_number(field, text, u32::MAX, &mut replay.step, issues),
        "load.of" if text.is_empty() => view.load_of_b = None,
        "load.of" => flag(field, text, ["a", "b"], view.load_of_b.get_or_insert_default(), issues),
        "load.columns" => flag(field, text, ["chosen", "all"], &mut scenario.input.compares_columns, issues),
        "join" => {
            let found = Join::from_id(text).map(|choice| *join = choice);
            choice(field, text, found, join.id(), issues);
        }
        "origin" => flag(field, text, ["example", "own"], &mut scenario.is_own, issues),
        "imported" => scenario.input.imported = super::Imported::read(text, issues),
        "damaged" => {
            let (found, damage) = (Damage::from_id(text), &mut scenario.input.damage);
            let found = (found.is_some() || text == "no").then(|| *damage = found);
            choice(field, text, found, damage.map_or("no", Damage::id), issues);
        }
        "rejected" => flag(field, text, ["no", "yes"], &mut scenario.input.has_rejected_rows, issues),
        "members" => consumers.members = number(field, text, (1, MAX_MEMBERS), consumers.members, issues),
        "assignor" => assignor(field, text, scenario, issues),
        "masters" => {
            redis.masters = number(field, text, (1, MAX_MASTERS.into()), redis.masters.into(), issues) as u16;
        }
        "redis.keys" => reading(field, text, scenario, issues),
        "redis.typed" => redis.typed_lines = bytes,
        "redis.tags" | "redis.part" => tagging(field, text, &mut redis.tagging, issues),
        "redis.families" => redis.tagging.family_choices = family_choices(field, text, MAX_FAMILY_CHOICES, issues),
        "redis.linked" => redis.tagging.linked_families = family_choices(field, text, MAX_LINKED_FAMILIES, issues),
        "redis.a" => pattern(field, text, &mut redis.pattern_a, MAX_REDIS_PATTERN, issues),
        "redis.b" => pattern(field, text, &mut redis.pattern_b, MAX_REDIS_PATTERN, issues),
        "redis.more" => more_patterns(field, text, redis, issues),
        "slots" => slots(field, text, &mut view.slots, issues),
        "redis.command" => redis.command = Some(bytes),
        // An edit, which is not written back: commands that a link already holds open whole.
        "redis.redact" => redis.command = redis.command.as_deref().map(crate::redis::redact::text),
        "redis.layout" if bytes.trim_ascii().is_empty() => redis.layout = None,
        "redis.layout" => redis.layout = layout::read(&bytes, issues).or(redis.layout.take()),
        "redis.node" => redis.node = node(field, text, redis.node, issues),
        "redis.server" => {
            let found = Server::from_id(text).map(|server| redis.server = server);
            choice(field, text, found, redis.server.id(), issues);
        }
        "redis.client" if text.is_empty() => redis.client = None,
        "redis.client" => {
            let found = Library::from_id(text).map(|choice| redis.client = Some(choice));
            choice(field, text, found, redis.client.map_or("redis-cli", |client| client.id), issues);
        }
        "tags" => flag(field, text, ["off", "on"], &mut redis.tags, issues),
        "panel" => {
            let found = Panel::from_id(text).map(|choice| view.panel = choice);
            choice(field, text, found, view.panel.id(), issues);
        }
        "by" => {
            let found = Measure::from_id(text).map(|choice| view.measure = Some(choice));
            choice(field, text, found, view.measure.map_or(AUTOMATIC, Measure::id), issues);
        }
        "theme" => {
            let found = Theme::from_id(text).map(|choice| view.theme = choice);
            choice(field, text, found, view.theme.id(), issues);
        }
        "lang" => {
            let found = Lang::from_id(text).map(|choice| view.lang = Some(choice));
            choice(field, text, found, view.lang.map_or(AUTOMATIC, Lang::id), issues);
        }
        "trace.view" => {
            let found = TraceView::from_id(text).map(|view| scenario.trace.view = view);
            choice(field, text, found, scenario.trace.view.id(), issues);
        }
        "trace.compare" => scenario.trace.compare = (!value.is_empty()).then_some(bytes),
        "yours" => scenario.yours = (!value.is_empty()).then_some(bytes),
        "pin" => view.pin = (!value.is_empty()).then_some(bytes),
        _ => issue::record(issues, "link", "unknown-field", field, ""),
    }
}

/// Reads an assignor's id, or `share` for a share group.
fn assignor(field: &str, text: &str, scenario: &mut Scenario, issues: &mut Vec<Issue>) {
    let is_share_group = text == SHARE_GROUP;
    let chosen = if is_share_group { Some(Consumers::default().assignor) } else { Assignor::from_id(text) };
    let consumers = &mut scenario.consumers;
    let found = chosen.map(|chosen| (consumers.assignor, consumers.share_group) = (chosen, is_share_group));
    choice(field, text, found, scenario.assignor_id(), issues);
}

/// The number of a master; `None` for an empty text.
fn node(field: &str, text: &str, before: Option<u16>, issues: &mut Vec<Issue>) -> Option<u16> {
    let most = u32::from(MAX_MASTERS) - 1;
    (!text.is_empty()).then(|| number(field, text, (0, most), before.unwrap_or(0).into(), issues) as u16)
}

/// Reads `redis.keys`.
fn reading(field: &str, text: &str, scenario: &mut Scenario, issues: &mut Vec<Issue>) {
    let redis = &mut scenario.redis;
    let (found, reading) = (Reading::from_id(text), redis.reading.get_or_insert(Reading::Patterns));
    let found = found.map(|found| *reading = found);
    choice(field, text, found, reading.id(), issues);
    if *reading == Reading::Auto && core::mem::take(&mut redis.tags) {
        redis.tagging.is_on.get_or_insert(true);
    }
}

pub(super) fn slots_text([first, last]: [u16; 2]) -> String {
    format!("{first}-{last}")
}

/// The first and the last slot that are shown; blank stands for all.
fn slots(field: &str, text: &str, kept: &mut Option<[u16; 2]>, issues: &mut Vec<Issue>) {
    let ends = text.split_once('-').and_then(|(first, last)| Some([first.parse::<u32>().ok()?, last.parse().ok()?]));
    match ends {
        Some([first, last]) if last < SLOTS.into() && last.saturating_sub(first) >= u32::from(MIN_SLOTS) - 1 => {
            *kept = Some([first as u16, last as u16]).filter(|ends| *ends != ALL_SLOTS);
        }
        _ if text.trim().is_empty() => *kept = None,
        _ => {
            issue::record(issues, field, "not-slots", text, &slots_text(kept.unwrap_or(ALL_SLOTS)));
        }
    }
}

/// Patterns joined by `;`: those that cannot be are left out, and so is what is between two `;` and blank.
fn more_patterns(field: &str, text: &str, redis: &mut Redis, issues: &mut Vec<Issue>) {
    redis.more_patterns.clear();
    for text in text.split(';').map(str::trim).filter(|text| !text.is_empty()) {
        if redis.more_patterns.len() == MAX_MORE_PATTERNS {
            issue::record(issues, field, "too-many", text, &MAX_MORE_PATTERNS.to_string());
            return;
        }
        if text.contains(PLACEHOLDER) && text.len() <= MAX_REDIS_PATTERN {
            redis.more_patterns.push(text.to_string());
        } else {
            issue::record(issues, field, "not-a-pattern", text, "");
        }
    }
}

/// Templates joined by `;`. Invalid ones are skipped.
fn family_choices(field: &str, text: &str, max: usize, issues: &mut Vec<Issue>) -> Vec<String> {
    let mut choices = Vec::new();
    for text in text.split(';').map(str::trim).filter(|text| !text.is_empty()) {
        if choices.len() == max {
            issue::record(issues, field, "too-many", text, &max.to_string());
            break;
        }
        if is_family_choice(text) {
            choices.push(text.into());
        } else {
            issue::record(issues, field, "not-a-family", text, "");
        }
    }
    choices
}

/// Reads `redis.tags` or `redis.part`. An empty value restores the default.
fn tagging(field: &str, text: &str, options: &mut TagOptions, issues: &mut Vec<Issue>) {
    match (field, text) {
        ("redis.tags", "") => options.is_on = None,
        ("redis.tags", "on" | "off") => options.is_on = Some(text == "on"),
        ("redis.part", _) if text.is_empty() || Part::from_id(text).is_some() => options.part = Part::from_id(text),
        _ => choice(field, text, None, "", issues),
    }
}
