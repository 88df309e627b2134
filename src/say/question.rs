//! Asks for the settings that an own scenario lacks, and says how to find them out.

use super::{SaidFix, Text, Voice};
use crate::{
    report::fix::{command, count},
    scenario::Setting,
};

/// The question for the first of these sorted settings, such as "Which client writes each topic?".
pub(super) fn about(voice: &Voice, settings: &[Setting]) -> Text {
    let id = match settings {
        [Setting::Partitions(_), ..] if settings.contains(&Setting::Consumers) => "own.ask.both",
        [Setting::Partitions(_), ..] if voice.report.is_single() => "own.ask.count",
        [Setting::Partitions(_), ..] => "own.ask.counts",
        [Setting::Consumers, ..] => "own.ask.members",
        [Setting::Client(_), Setting::Client(_), ..] => "own.ask.clients",
        [Setting::Client(_), ..] => "own.ask.client",
        [Setting::Format(_), ..] => "own.ask.format",
        [Setting::Schema(_), Setting::Schema(_), ..] => "own.ask.schemas",
        [Setting::Schema(_), ..] => "own.ask.schema",
        [Setting::Assignor, ..] => "own.ask.assignor",
        [Setting::Masters, ..] => "own.ask.masters",
        [Setting::Pattern(_), ..] => "own.ask.patterns",
        [Setting::Topics | Setting::Keys, ..] | [] => return Text::default(),
    };
    let topic = voice.report.topic_summary(settings[0].topic().unwrap_or_default());
    voice.message_with(id, &values![topic = voice.shorten(topic.name)])
}

/// The command that shows a setting's real value; `None` if there is none, or if its output is already there.
pub(super) fn how_to_find(voice: &Voice, setting: Setting) -> Option<SaidFix> {
    let topic = voice.report.topic_summary(setting.topic().unwrap_or_default()).name;
    let (id, title, note, command) = match setting {
        Setting::Partitions(_) => ("describe", "own.describe", "own.describe.note", count::DESCRIBE_TOPICS.into()),
        Setting::Client(id) | Setting::Format(id) if !voice.report.has_sampled_records(id) => {
            ("identify", "own.identify", "own.identify.note", command::sample(topic, None))
        }
        Setting::Schema(_) => ("schema", "own.findSchema", "own.findSchema.note", command::key_schema(topic)),
        Setting::Assignor => ("group-state", "own.findAssignor", "own.findAssignor.note", command::GROUP_STATES.into()),
        Setting::Masters => ("nodes", "own.findMasters", "own.findMasters.note", command::CLUSTER_NODES.into()),
        _ => return None,
    };
    let title = voice.message_with(title, &values![topic = voice.shorten(topic)]).plain();
    Some(SaidFix::step(id.into(), title, command, voice.plain_message(note)))
}
