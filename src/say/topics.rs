//! Headlines and the overview for three or more topics.

use alloc::{format, string::String, vec::Vec};

use super::{SaidRow, SaidTable, Sentence, Text, Voice, names, shorten::cut, table::Maker};
use crate::report::{Report, TopicRow, is_computed};

/// How many outliers a headline names.
const NAMED: usize = 3;

impl Voice<'_> {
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
    pub(super) fn topic_names(&self, topics: &[&TopicRow]) -> String {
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
}

/// Three or more topics, grouped into sets of co-partitioned topics.
pub(super) fn overview(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let columns = [
        maker.text("topic"),
        maker.number("partitions"),
        maker.text_as("partitioner", "topics.partitioner"),
        maker.text_as("serializer", "topics.serializer"),
        maker.number_as("set", "topics.set"),
    ];
    maker.table(columns, &report.topics, 0, |topic| {
        let cells = [
            topic.name.clone(),
            words.count(topic.partitions),
            names::title(&topic.client, words),
            words.text(&format!("format.{}", topic.format)),
            words.count(topic.class + 1),
        ];
        SaidRow::new(None, "", cells.map(Text::from))
    })
}
