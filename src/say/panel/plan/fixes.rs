//! The text of a plan's fixes: the general text from [`fix::describe`], with a more specific title and the plan's own risks.
//!
//! A fix either sets the partition count, or applies an *option*: an alternative to more partitions, such as another key or a salt.
//! A *risk* is a drawback or side effect of a fix; the plan's are the `plan.cost.*` messages.
//!
//! [`PlanMessages`] holds the plan, and fills its numbers into any message. The `values` here add to those numbers or override them.

use alloc::{format, string::String, vec::Vec};

use super::{PlanMessages, consumers_phrase, partitions_phrase};
use crate::{
    report::{
        Fix,
        kind::OptionKind,
        panel::plan::{applied_option, edits, join_fix},
        plan::{EPSILON, Follower, PlanOption, PlanReport},
    },
    say::{SaidFix, Text, assumed, fix},
    scenario::Setting,
};

/// The title, instructions and risks of one of the plan's fixes.
pub(super) fn describe(messages: &PlanMessages, fix: &Fix) -> SaidFix {
    match applied_option(messages.voice.report, fix) {
        Some(option) => describe_option(messages, fix, option),
        None if join_fix(messages.voice.report) == Some(fix) => fix::describe(messages.voice, fix),
        None => describe_partition_count(messages, fix),
    }
}

/// The text of an alternative to more partitions.
pub(super) struct OptionText {
    pub title: Text,
    pub instructions: Text,
    pub risk: Text,
}

/// For example: "Key by region", "Use region as the record key, with …" and "Records are ordered per region only."
pub(super) fn option_text(messages: &PlanMessages, option: &PlanOption) -> OptionText {
    let [title, instructions, risk] = match option.id {
        OptionKind::Key => ["plan.option.key", "plan.how.key", "plan.cost.key"],
        OptionKind::SaltHotKeys => ["plan.option.salt", "plan.how.salt", "plan.cost.salt"],
        OptionKind::SaltAllKeys => ["plan.option.salt-all", "plan.how.salt-all", "plan.cost.salt-all"],
        OptionKind::DedicatedPartition => ["plan.option.dedicated", "plan.how.dedicated", "plan.cost.dedicated"],
        OptionKind::MoreConsumers => ["plan.option.consumers", "plan.how.consumers", "plan.cost.consumers"],
    };
    let voice = messages.voice;
    let own_edits = edits(voice.report, messages.plan, option);
    // Only an option that is offered as a fix has its keys listed.
    let offered = voice.report.panel_fixes.iter().find(|fix| fix.edits == own_edits);
    let [keys, key_list] = match offered {
        Some(fix) => [fix::salt::keys(voice, fix), fix::salt::list(voice, fix)],
        None => [voice.message("plan.option.hotKeys"), Text::default()],
    };
    let values = values![
        keys = keys,
        keyList = key_list,
        // The columns that form the key, and the number of salt buckets.
        column = option.key.join(" + "),
        salt = option.salt,
        partitions = partitions_phrase(messages.voice, option.count),
        consumers = consumers_phrase(messages.voice, option.consumers),
    ];
    let say = |id| messages.say_with(id, &values);
    let larger = voice.report.facts.group_with_headroom.as_ref().filter(|_| option.id == OptionKind::MoreConsumers);
    let headroom = larger.map(|larger| {
        let values = values![
            share = voice.percent(option.share / messages.plan.limit),
            consumers = consumers_phrase(voice, larger.consumers),
            partitions = partitions_phrase(voice, larger.count),
        ];
        voice.message_with("plan.how.headroom", &values)
    });
    let instructions = Text::join([say(instructions)].into_iter().chain(headroom));
    OptionText { title: say(title), instructions, risk: say(risk) }
}

/// The fix that applies an option. It has a sentence of instructions in place of a command.
fn describe_option(messages: &PlanMessages, fix: &Fix, option: &PlanOption) -> SaidFix {
    let OptionText { title, instructions, risk } = option_text(messages, option);
    let mut risks = Vec::new();
    // For another key or a salt, `fix::describe` already states the risk: the loss of per-key ordering.
    if matches!(option.id, OptionKind::MoreConsumers | OptionKind::DedicatedPartition) {
        risks.push(risk);
    }
    let joined_topics = &messages.plan.followers;
    risks.extend(messages.say_applicable(&[
        (!joined_topics.is_empty(), "plan.cost.follow"), // "Joined topics must follow."
        (fix.adds_partitions(), "plan.cost.grows"),      // "Adding partitions moves keys."
    ]));
    let description = with_risks(fix::describe(messages.voice, fix), risks);
    let changes_keys = !matches!(option.id, OptionKind::MoreConsumers | OptionKind::DedicatedPartition);
    let changed: Vec<_> =
        joined_topics.iter().filter(|topic| changes_keys || topic.partitions != option.count).collect();
    let resizes = messages.plan.current.is_none_or(|current| current.count != option.count)
        || joined_topics.iter().any(|topic| topic.partitions != option.count);
    let consumers = (option.id != OptionKind::MoreConsumers).then_some(option.consumers);
    let title = with_counts(messages, title, resizes.then_some(option.count), consumers);
    let title = with_joined(messages, title, &changed).plain();
    SaidFix { id: unique_id(fix, option), title, ..with_instructions(description, &instructions) }
}

/// Adds the counts that a title does not name yet: the partition count if it is given, and the group size if it changes.
fn with_counts(messages: &PlanMessages, title: Text, partitions: Option<u32>, consumers: Option<u32>) -> Text {
    let voice = messages.voice;
    let consumers = consumers.filter(|size| *size != voice.report.consumers.members);
    let counts = [partitions.map(|n| partitions_phrase(voice, n)), consumers.map(|n| consumers_phrase(voice, n))];
    let counts: Vec<_> = counts.iter().flatten().map(Text::plain).collect();
    if counts.is_empty() {
        return title;
    }
    voice.message_with("plan.fix.with", &values![title = title, counts = assumed::list(voice, counts)])
}

/// Adds the joined topics that change too to a title.
fn with_joined(messages: &PlanMessages, title: Text, changed: &[&Follower]) -> Text {
    let voice = messages.voice;
    let Some(first) = changed.first() else { return title };
    let values = values![title = title, topic = voice.shorten(&first.name), n = changed.len() as u32];
    voice.message_with(if changed.len() == 1 { "plan.fix.alsoIn" } else { "plan.fix.alsoInAll" }, &values)
}

/// Options of one kind share a fix id, so this appends the key columns, separated by newlines as in the scenario's `key` setting.
fn unique_id(fix: &Fix, option: &PlanOption) -> String {
    format!("plan-{}-{}", fix.id, option.key.join("\n"))
}

/// Replaces a fix's command with a sentence, which is displayed as prose instead of as a line of code to copy.
fn with_instructions(fix: SaidFix, instructions: &Text) -> SaidFix {
    SaidFix { command: instructions.plain(), is_line: false, ..fix }
}

/// The fix that sets a partition count: the one that the user selected, or else the recommended one.
fn describe_partition_count(messages: &PlanMessages, fix: &Fix) -> SaidFix {
    let PlanMessages { voice, plan, .. } = messages;
    // Only the recommendation can have another group size.
    let sizes_group = fix.value(&Setting::Consumers.field()).is_some();
    let target = match plan.selected {
        Some(selected) if Some(selected.count) == fix.partitions && !sizes_group => selected,
        _ => plan.recommended,
    };
    let resized_joined_topics = joined_topics_resized_by(fix, plan);
    let values = values![
        partitions = partitions_phrase(voice, target.count),
        share = voice.percent(target.share),
        moved = target.moved_keys,
        keys = target.keys,
        joined = resized_joined_topics.iter().map(|topic| &*topic.name).collect::<Vec<_>>().join(", "),
    ];
    let current_count = plan.current.map(|current| current.count);
    let removes_partitions = current_count.is_some_and(|count| count > target.count)
        || resized_joined_topics.iter().any(|topic| topic.partitions > target.count);
    let title = if removes_partitions {
        "plan.fix.shrink" // Migrate to a new topic, since Kafka cannot remove partitions.
    } else if current_count.is_none() {
        "plan.fix.create"
    } else if current_count == Some(target.count) {
        "plan.fix.follow" // "Increase the joined topics to 12 partitions"
    } else {
        "plan.fix.increase"
    };
    let exceeds_capacity = target.utilization.is_some_and(|utilization| utilization > 1.0 + EPSILON);
    let only_creates_topic = current_count.is_none() && resized_joined_topics.is_empty();
    let possible_risks = [
        (target.count != plan.recommended.count, "plan.cost.selected"), // "Your selection, not the recommendation: …"
        (exceeds_capacity, "plan.cost.overloaded"),
        (target.moved_keys > 0, "plan.cost.moved"), // "Keys that move: {moved} of {keys}."
        (!resized_joined_topics.is_empty(), "plan.cost.joined"), // "Joined topics must follow: {joined}."
        // "Adding partitions later moves keys, so plan for the largest group …"
        (only_creates_topic, "plan.cost.create"),
    ];
    let risks = possible_risks
        .into_iter()
        .filter(|(applies, _)| *applies)
        .map(|(_, id)| messages.say_with(id, &values))
        .collect();
    let title = with_counts(messages, messages.say_with(title, &values), None, Some(target.consumers));
    let unnamed = if current_count == Some(target.count) { &[][..] } else { &resized_joined_topics };
    let title = with_joined(messages, title, unnamed).plain();
    SaidFix { id: "plan".into(), title, ..with_risks(fix::describe(voice, fix), risks) }
}

/// Of the topics that are joined with the planned one, and so need the same partition count, those whose count the fix changes.
fn joined_topics_resized_by<'a>(fix: &Fix, plan: &'a PlanReport) -> Vec<&'a Follower> {
    let is_resized = |topic: &&Follower| {
        // In a scenario's URL, `b=12` gives topic B 12 partitions.
        let partition_count_setting = topic.id;
        fix.value(&partition_count_setting.id()).is_some()
    };
    plan.followers.iter().filter(is_resized).collect()
}

/// Adds the plan's risks to the general ones, which a [`SaidFix`] has both as a list and as a paragraph.
///
/// A list must start with the fix's main risk, so the plan's risks follow that one. In the paragraph they come first.
fn with_risks(fix: SaidFix, plan_risks: Vec<Text>) -> SaidFix {
    let SaidFix { risks: general_list, not: general_paragraph, .. } = fix;

    let mut general_risks = general_list.into_iter();
    let main_risk = general_risks.next();
    let list = main_risk.into_iter().chain(plan_risks.iter().map(Text::plain)).chain(general_risks).collect();

    let paragraph = Text::join(plan_risks.into_iter().chain([Text::from(general_paragraph)])).plain();
    SaidFix { risks: list, not: paragraph, ..fix }
}
