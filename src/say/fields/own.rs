//! The editable settings of an own scenario: a sentence for each value that the panel's answer depends on.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{NumberPiece, editable, group_size};
use crate::{
    report::{
        dependency::{Dependency, Need},
        panel,
    },
    say::{Piece, Sentence, Text, Voice, names},
    scenario::{Setting, TopicId},
};

/// With more topics than this, those beyond A and B appear only while they lack a value. The table of topics has the rest.
const MAX_LISTED_TOPICS: u32 = 4;

/// Whether a setting's field shows its value while that is assumed, and its sentence says so. Other fields are empty until they are set.
pub(in crate::say) fn shows_assumed_value(Dependency { setting, need }: Dependency) -> bool {
    need == Need::Detail && matches!(setting, Setting::Client(TopicId::A | TopicId::B) | Setting::Masters)
}

/// The sentences for a headline. They complete one that is unfinished, such as "BBCA goes to partition 0".
pub(in crate::say) fn all(voice: &Voice, headline: &Sentence) -> Text {
    let group = group_size(voice);
    let group_sentence = voice.plural_message("own.members", &values![members = group.piece], group.plural_count);
    sentences(voice, &group_sentence, voice.report.asks_about_one_key() && headline.is_unfinished())
}

/// The sentences, with the panel's own for the group size.
pub(in crate::say) fn with_group(voice: &Voice, group_sentence: &Text) -> Text {
    sentences(voice, group_sentence, false)
}

fn sentences(voice: &Voice, group_sentence: &Text, continues_headline: bool) -> Text {
    let mut dependencies = panel::dependencies(voice.report, voice.panel);
    dependencies.retain(|dependency| has_field(voice, *dependency));
    let find = |setting| dependencies.iter().copied().find(|dependency| dependency.setting == setting);
    let (mut topics, mut sentences) = (Text::default(), Vec::new());
    for &dependency in &dependencies {
        sentences.push(match dependency.setting {
            Setting::Partitions(topic) => {
                let first = if continues_headline { Clause::AfterHeadline } else { Clause::First };
                let clause = if topics.is_empty() { first } else { Clause::Further };
                topics.extend(topic_clause(voice, topic, find(Setting::Client(topic)), clause));
                continue;
            }
            Setting::Client(topic) if find(Setting::Partitions(topic)).is_some() => continue,
            Setting::Consumers => group_sentence.clone(),
            _ => setting_sentence(voice, dependency),
        });
    }
    if !topics.is_empty() {
        topics.extend(".");
    }
    Text::join([topics].into_iter().chain(sentences))
}

/// A topic's position in the one sentence about all topics.
#[derive(Clone, Copy)]
enum Clause {
    AfterHeadline,
    First,
    Further,
}

fn has_field(voice: &Voice, dependency: Dependency) -> bool {
    let Dependency { setting, need } = dependency;
    let is_listed = voice.report.settings.topics <= MAX_LISTED_TOPICS
        || setting.topic().is_none_or(|topic| TopicId::PAIR.contains(&topic));
    (need > Need::Detail || shows_assumed_value(dependency)) && (is_listed || voice.report.is_unset(setting))
}

/// Whether the field has a value that is only assumed.
fn is_guess(voice: &Voice, dependency: Dependency) -> bool {
    shows_assumed_value(dependency) && voice.report.is_unset(dependency.setting)
}

/// "orders has 6 partitions, written by Java"
fn topic_clause(voice: &Voice, id: TopicId, client: Option<Dependency>, clause: Clause) -> Text {
    let topic = voice.report.topic_summary(id);
    let message = match (client.map(|client| is_guess(voice, client)), clause) {
        (None, Clause::Further) => "own.count.further",
        (Some(false), Clause::Further) => "own.topic.further",
        (Some(true), Clause::Further) => "own.topic.further.assumed",
        (None, _) => "own.count",
        (Some(false), Clause::First) => "own.topic",
        (Some(true), Clause::First) => "own.topic.assumed",
        (Some(false), Clause::AfterHeadline) => "own.of",
        (Some(true), Clause::AfterHeadline) => "own.of.assumed",
    };
    let count = NumberPiece::input(voice, Setting::Partitions(id), topic.partitions);
    let client = client.map_or_default(|client| Text::from(client_menu(voice, client, topic.client)));
    voice.plural_message(
        message,
        &values![topic = voice.shorten(topic.name), a = count.piece, client = client],
        count.plural_count,
    )
}

fn client_menu(voice: &Voice, dependency: Dependency, client: &str) -> Piece {
    choice(voice, dependency, names::title(client, &voice.words), "own.unknown.client")
}

/// A field that is not a count. In plain text, the message `unknown` stands for an empty one.
fn choice(voice: &Voice, dependency: Dependency, value: String, unknown: &str) -> Piece {
    let is_empty = voice.report.is_unset(dependency.setting) && !shows_assumed_value(dependency);
    Piece::Choose {
        choose: dependency.setting.field(),
        text: if is_empty { voice.plain_message(unknown) } else { value },
    }
}

/// The sentence for a setting other than a partition count and the group size.
fn setting_sentence(voice: &Voice, dependency: Dependency) -> Text {
    let settings = &voice.report.settings;
    let topic = voice.report.topic_summary(dependency.setting.topic().unwrap_or_default());
    let field = |value| choice(voice, dependency, value, "own.unknown");
    let (message, value) = match dependency.setting {
        Setting::Client(_) if is_guess(voice, dependency) => {
            ("own.client.assumed", client_menu(voice, dependency, topic.client))
        }
        Setting::Client(_) => ("own.client", client_menu(voice, dependency, topic.client)),
        Setting::Format(_) => ("own.format", field(names::format_name(topic.format.id(), &voice.words))),
        Setting::Schema(_) => ("own.schema", field(topic.schema.to_string())),
        Setting::Pattern(TopicId::A) => ("own.pattern.first", field(settings.pattern_a.clone())),
        Setting::Pattern(_) => ("own.pattern.second", field(settings.pattern_b.clone())),
        Setting::Masters => return masters_sentence(voice, dependency),
        // The assignor has its control above the chart.
        _ => return Text::default(),
    };
    voice.message_with(message, &values![topic = voice.shorten(topic.name), value = value])
}

fn masters_sentence(voice: &Voice, dependency: Dependency) -> Text {
    let count = voice.report.settings.masters.into();
    if is_guess(voice, dependency) {
        return voice
            .message_with("own.masters.assumed", &values![masters = editable(voice, Setting::Masters.field(), count)]);
    }
    let masters = NumberPiece::input(voice, Setting::Masters, count);
    voice.plural_message("say.counts.redis", &values![masters = masters.piece], masters.plural_count)
}
