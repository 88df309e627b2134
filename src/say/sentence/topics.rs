//! Headlines for scenarios that do not have exactly two topics.

use alloc::{format, string::String, vec::Vec};

use super::Sentence;
use crate::{
    report::{Report, TopicRow, answer::is_computed},
    say::{Text, Voice, names, shorten::cut},
};

/// How many outliers a headline names.
const NAMED: usize = 3;

impl Voice<'_> {
    /// Where the keys go in the only topic.
    pub(super) fn single_topic(&self) -> Sentence {
        let Report { keys, load, settings, .. } = self.report;
        let values = [
            ("n", load.a.keys.into()),
            ("used", (settings.a.partitions - load.a.idle).into()),
            ("m", settings.a.partitions.into()),
        ];
        let lead = match keys.rows.iter().find(|row| row.key.is_some() && row.a.is_some()) {
            _ if keys.counted => self.say("single.records", &values),
            Some(only) if keys.distinct == 1 => self.pinned(only),
            _ => self.say("single.keys", &values),
        };
        let values = [
            ("client", self.client(&settings.a).into()),
            ("hash", names::hash(&settings.a.client, &self.words).into()),
        ];
        Sentence::new(lead, self.with_others(self.say("single.producer", &values)))
    }

    /// Puts the answer about all topics before that about the compared pair.
    pub(super) fn all_topics(&self, pair: Sentence) -> Sentence {
        let Report { topics, settings, verdict, .. } = self.report;
        let Some(first) = topics.first() else { return pair };
        let outliers: Vec<_> = self.report.outliers().collect();
        let matching = (topics.len() - outliers.len()) as u32;
        let lead = match outliers.len() {
            0 if verdict.id == "aligned" => self.some("topics.all", settings.topics),
            0 => return pair,
            _ if matching == 1 => self.some("topics.none", settings.topics),
            count => {
                let values = [("names", self.topic_names(&outliers).into()), ("n", matching.into())];
                self.say_of("topics.outlier", &values, count as u32)
            }
        };
        let why = outliers.first().map(|outlier| self.difference(outlier, first)).unwrap_or_default();
        let values = [("a", self.name(&settings.a).into()), ("b", self.name(&settings.b).into())];
        let rest = if verdict.id == "topics-differ" { Text::default() } else { pair.rest };
        Sentence::new(lead, Text::join([why, self.say("topics.pair", &values), pair.lead, rest]))
    }

    /// The first few names, and the number of the others.
    pub(in crate::say) fn topic_names(&self, topics: &[&TopicRow]) -> String {
        let named = topics.iter().take(NAMED).map(|topic| cut(&topic.name, self.most_of_a_name));
        let more = self.some("topics.more", topics.len().saturating_sub(NAMED) as u32);
        Text::join([named.collect::<Vec<_>>().join(", ").into(), more]).plain()
    }

    fn difference(&self, outlier: &TopicRow, reference: &TopicRow) -> Text {
        let values = [
            ("topic", self.topic_names(&[outlier]).into()),
            ("other", self.topic_names(&[reference]).into()),
            ("partitions", self.some("say.partitions", outlier.partitions).into()),
            ("m", reference.partitions.into()),
            ("client", names::title(&outlier.client, &self.words).into()),
            ("otherClient", names::title(&reference.client, &self.words).into()),
        ];
        let is_known = is_computed(&outlier.client) && is_computed(&reference.client);
        let checks =
            outlier.differs.iter().map(|check| if *check == "partitioner" && !is_known { "unknown" } else { check });
        Text::join(checks.map(|check| self.say(&format!("topics.differs.{check}"), &values)))
    }

    /// Adds what a group does with three or more topics to the answer about the pair.
    pub(super) fn all_assignments(&self, answer: &str, pair: Sentence) -> Sentence {
        let Report { topics, consumers, settings, .. } = self.report;
        if topics.is_empty() || self.is_shared() {
            return pair;
        }
        let [fewest, most] = consumers.partitions_each;
        let assignor = names::assignor(settings.assignor, &self.words);
        let values = [("assignor", assignor.into()), ("n", most.into()), ("m", fewest.into())];
        let spread = if most > fewest + 1 { self.say("topics.piled", &values) } else { Text::default() };
        let names =
            |a: &str, b: &str| [("a", a), ("b", b)].map(|(id, name)| (id, cut(name, self.most_of_a_name).into()));
        let Sentence { lead, rest, .. } = match (answer, &consumers.split) {
            ("topics-differ", Some([a, b])) => Sentence::new(self.say("topics.split", &names(a, b)), Text::default()),
            ("topics-differ", None) => self.all_topics(pair),
            ("pairs-parted", _) if self.report.outliers().next().is_some() => self.all_topics(pair),
            ("pairs-together", None) if topics.iter().all(|topic| topic.class == 0) => {
                Sentence::new(self.some("topics.together", settings.topics), pair.rest)
            }
            ("pairs-together" | "pairs-parted", _) => {
                let compared = self.say("topics.pair", &names(&settings.a.name, &settings.b.name));
                Sentence::new(Text::join([compared, pair.lead]), pair.rest)
            }
            _ => pair,
        };
        Sentence::new(lead, Text::join([spread, rest]))
    }
}
