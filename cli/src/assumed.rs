//! Example values that an answer about the user's keys depends on.

use copartition::report::Report;
use copartition::scenario::{Assumed, Scenario, TopicId, link};

use crate::asked::Asked;
use crate::panel::{self, Subject};
use crate::terminal;

/// How many assumed values a note lists.
const MAX_LISTED: usize = 12;

/// Says which example values the open panel uses, written as the arguments that set them.
pub fn print(asked: &Asked, scenario: &Scenario, report: &Report) {
    let settings = asked.settings();
    let mut values = used_values(&settings, scenario.data.counted().is_some());
    values.retain(|(field, _)| !asked.sets(field));
    if !values.is_empty() {
        let flags: Vec<_> =
            values.iter().take(MAX_LISTED).map(|(field, value)| argument(&settings, field, value)).collect();
        let flags = flags.join(" ") + if values.len() > MAX_LISTED { " …" } else { "" };
        terminal::note(&asked.words.with("cli.assumed", &[("flags", &flags)], 1));
    }
    if values.iter().any(|(field, _)| field == "redis.a") {
        terminal::note(&asked.words.text("cli.assumedPatterns"));
    } else if panel::subject(settings.view.panel) != Subject::Redis && list(asked, scenario).contains(&Assumed::Topics)
    {
        terminal::note(&asked.words.text("cli.assumedTopics"));
    }
    print_observed(asked, &settings, report);
}

/// The values for the page to mark as assumed.
pub fn list(asked: &Asked, scenario: &Scenario) -> Vec<Assumed> {
    let mut all = vec![Assumed::Consumers, Assumed::Masters];
    if scenario.data.counted().is_none() {
        all.extend(scenario.topics().flat_map(|(id, _)| [Assumed::Partitions(id), Assumed::Client(id)]));
        all.extend((asked.other_topic().is_none() && asked.sources.len() < 2).then_some(Assumed::Topics));
    }
    let fields: Vec<_> = all.into_iter().map(Assumed::field).filter(|field| !asked.sets(field)).collect();
    // Through the link, so that the values follow their topics when `pair` reorders them.
    link::read(&format!("{}&assumed={}", asked.link, fields.join(",")), None).0.assumed
}

/// The fields that the open panel depends on. A table of partition counts carries its own topic settings.
fn used_values(settings: &Scenario, is_counted: bool) -> Vec<(String, String)> {
    let mut values = Vec::new();
    let mut add = |field: &str, value: &dyn ToString| values.push((field.to_owned(), value.to_string()));
    let subject = panel::subject(settings.view.panel);
    if subject == Subject::Redis {
        add("masters", &settings.redis.masters);
        if !settings.has_literal_keys() {
            add("redis.a", &format!("'{}'", settings.redis.pattern_a));
            add("redis.b", &format!("'{}'", settings.redis.pattern_b));
        }
        return values;
    }
    for (id, topic) in settings.topics() {
        let id = id.id();
        if !is_counted {
            if !(subject == Subject::Plan && settings.plan.new_topic && id == settings.change.topic().id()) {
                add(id, &topic.partitions.get());
            }
            add(&format!("{id}.client"), &topic.client.id());
        }
        if topic.format.has_schema() {
            add(&format!("{id}.schema"), &topic.schema);
        }
        if !settings.is_single() {
            add(&format!("{id}.name"), &topic.name);
        }
    }
    let (uses_members, uses_assignor) = panel::uses_group(settings);
    if uses_members {
        add("members", &settings.consumers.members);
    }
    if uses_assignor {
        add("assignor", &settings.consumers.assignor.id());
    }
    values
}

/// Names the settings that the records' own partitions point to, if the answer uses others.
fn print_observed(asked: &Asked, settings: &Scenario, report: &Report) {
    for (topic, found) in [(&report.settings.a, &report.evidence.a), (&report.settings.b, &report.evidence.b)] {
        let writers: Vec<_> = found.iter().flat_map(|found| &found.candidates).filter(|one| one.certain).collect();
        let [writer] = writers[..] else { continue };
        let id = settings.topics().find(|(_, one)| one.name == topic.name).map_or(TopicId::A, |(id, _)| id).id();
        let values = [
            ("", writer.partitions.to_string(), topic.partitions.to_string()),
            (".client", writer.client.clone(), topic.client.clone()),
            (".format", writer.format.into(), topic.format.into()),
        ];
        let differing = values.iter().filter(|(_, observed, set)| observed != set);
        let flags: Vec<_> =
            differing.map(|(suffix, value, _)| argument(settings, &format!("{id}{suffix}"), value)).collect();
        if !flags.is_empty() {
            terminal::note(&asked.words.with("cli.observed", &[("flags", &flags.join(" "))], 1));
        }
    }
}

/// The command-line argument that sets a link field.
fn argument(settings: &Scenario, field: &str, value: &str) -> String {
    match field {
        "a" if settings.is_single() => format!("--partitions {value}"),
        "a.client" if settings.is_single() => format!("--client {value}"),
        "a" | "b" | "a.client" | "b.client" => format!("--{} {value}", field.replace('.', "-")),
        "members" => format!("--consumers {value}"),
        _ => format!("{field}={value}"),
    }
}
