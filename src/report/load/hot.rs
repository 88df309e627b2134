//! Where the Load chart is shown, and what it marks as hot. Each topic has its own verdict, whichever panel is open and whatever is assumed.

use super::{HOT, HotKey, KeyCandidate, Overall, Piece};
use crate::{
    judge::balance::{Subject, is_uneven},
    report::{
        Report,
        kind::SkewKind,
        panel::load::{LoadAnswer, answer_about},
    },
    scenario::TopicId,
};

/// What a part of a bar is coloured as.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tone {
    Plain,
    /// In a hot partition.
    Hot,
    /// A key that alone makes its partition hot.
    HotKey,
    /// A bucket of the heaviest key, which is salted, in a partition that is not hot.
    Bucket,
}

/// Decides the colours of one topic's bars.
#[derive(Clone, Copy)]
pub(crate) struct Heat<'a> {
    pub load: Overall<'a>,
    /// Whether the topic's own verdict is a problem. Otherwise nothing is hot.
    pub is_orange: bool,
    is_salted: bool,
    has_keys: bool,
}

impl Heat<'_> {
    fn exceeds_limit(self, share: f64) -> bool {
        is_uneven(share / self.load.fair_share, Subject::Partitions)
    }

    /// Whether the busiest partition of the bar with this index is hot.
    pub fn is_hot(self, index: usize) -> bool {
        // The verdict settles a share that is at the limit but for rounding.
        let has_busiest = self.load.busiest.is_some_and(|busiest| self.load.bar_index(busiest) == index);
        self.is_orange
            && (has_busiest || self.load.bar_peaks.get(index).is_some_and(|share| self.exceeds_limit(*share)))
    }

    fn is_hot_alone(self, key: &Piece) -> bool {
        let is_headline = self.load.hot_keys.first().is_some_and(|hot| hot.id == key.id);
        self.has_keys && (is_headline || self.exceeds_limit(key.share))
    }

    /// The tone of one of a bar's heavy keys, or else of its other keys.
    pub fn tone(self, index: usize, key: Option<&Piece>) -> Tone {
        if !self.is_hot(index) {
            if self.is_salted && key.is_some_and(|key| key.hue == Some(0)) { Tone::Bucket } else { Tone::Plain }
        } else if key.is_some_and(|key| self.is_hot_alone(key)) {
            Tone::HotKey
        } else {
            Tone::Hot
        }
    }
}

impl Report {
    /// Whether the Mapping chart is the Load chart: there is one topic, with too many keys to name, or with only record counts.
    pub(crate) fn maps_as_load(&self) -> bool {
        self.is_single() && !self.mapping.has_few_keys && self.possible().is_none()
    }

    /// Whether a topic's busiest partition is hot. A small or partial sample has no verdict.
    pub(crate) fn is_skewed(&self, topic: TopicId) -> bool {
        matches!(answer_about(self, Some(topic)), LoadAnswer::Measured(skew) if skew != SkewKind::Even)
    }

    /// The keys that a topic's charts colour and name.
    pub(crate) fn colored_keys(&self, topic: TopicId) -> &[HotKey] {
        if self.is_skewed(topic) { &self.load.topic(topic).hot_keys } else { &[] }
    }

    /// The hot keys of topic A, if it is a sample of records that shows the topic's load.
    pub(crate) fn sampled_hot_keys(&self) -> &[HotKey] {
        let shows_load = self.evidence.a.as_ref().is_some_and(|sample| sample.coverage.weighting.shows_load());
        if shows_load { &self.load.topic(TopicId::A).hot_keys } else { &[] }
    }

    pub(crate) fn heat(&self, topic: TopicId) -> Heat<'_> {
        let load = self.load.topic(topic);
        // A salt's slider calls a partition hot by its share alone.
        let has_slider = self.load.salt_curve.as_ref().is_some_and(|curve| curve.topic == topic);
        Heat {
            load,
            is_orange: self.is_skewed(topic) && !load.may_be_hot_by_skipping()
                || has_slider && load.max_over_mean >= Some(HOT),
            is_salted: self.settings.topic(topic).salt > 0,
            has_keys: !self.keys.has_only_record_counts,
        }
    }

    pub(crate) fn candidate_heat<'a>(&self, candidate: &'a KeyCandidate) -> Heat<'a> {
        let load = candidate.load.all_traffic();
        Heat {
            load,
            is_orange: candidate.has_hot_partition() == Some(true) && !load.may_be_hot_by_skipping(),
            is_salted: candidate.is_key && self.settings.topic(self.load.of).salt > 0,
            has_keys: true,
        }
    }

    /// The number of buckets with the lowest busiest partition, if that is hot with every number.
    #[cfg(feature = "chart")]
    pub(crate) fn least_hot_salt(&self) -> Option<u32> {
        let curve = self.load.salt_curve.as_ref()?;
        let (buckets, share) = (1..).zip(&curve.busiest).min_by(|one, other| one.1.total_cmp(other.1))?;
        (*share >= HOT * self.load.topic(curve.topic).fair_share).then_some(buckets)
    }
}

#[cfg(test)]
mod tests {
    use alloc::{format, vec::Vec};

    use super::Tone;
    use crate::{report::report, scenario::link};

    #[test]
    fn only_the_card_of_the_salted_column_has_buckets() {
        let has_buckets = |salt: u32| {
            let table = "columns=order+region&rows=o-1+us,70;o-2+eu,20;o-3+apac,10&load.columns=all";
            let (scenario, issues) =
                link::read(&format!("v1:topics=1&a=6&panel=load&{table}&a.key=region&a.salt={salt}"), None);
            let report = report(&scenario, issues);
            let cards = report.load.candidates.iter();
            let has_bucket = |heat: super::Heat| {
                let mut bars = heat.load.bars.iter().enumerate();
                bars.any(|(index, bar)| bar.pieces.iter().any(|key| heat.tone(index, Some(key)) == Tone::Bucket))
            };
            cards.map(|card| has_bucket(report.candidate_heat(card))).collect::<Vec<_>>()
        };
        assert_eq!([has_buckets(0), has_buckets(8)], [[false, false], [false, true]]);
    }
}
