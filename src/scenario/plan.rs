//! Inputs of the partition planner, which recommends a partition count, and of the lag model, which simulates consumer lag by the second.
//!
//! [`Panel::Plan`](super::Panel::Plan) and [`Panel::Lag`](super::Panel::Lag) select them.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{Issue, MAX_PARTITIONS, Weight, consumers::MAX_MEMBERS, issue, keyed::MAX_SALT, weight::Wrong};

/// The latest time at which the settings of a lag simulation can change, in simulated seconds from its start. See [`Plan::history`].
pub const LAST_CHANGE: u32 = 600;
/// The maximum number of setting changes in one lag simulation: the maximum length of [`Plan::history`].
pub const MAX_CHANGES: usize = 40;

/// The throughput and key behaviour from which a partition count is recommended and consumer lag is simulated.
///
/// It applies to the topic that [`Change::of_b`](super::Change::of_b) selects, by default A. The default has no rates.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// Records per second written to the topic; `None` if unknown. The lag simulation needs both this and `capacity`.
    pub rate: Option<Weight>,
    /// Records per second that one consumer can process; `None` if unknown. The recommendation considers throughput only if `rate` is set
    /// too.
    pub capacity: Option<Weight>,
    /// Whether the same keys keep occurring (tenants, regions) rather than being replaced (orders, sessions); `false` by default.
    pub stable_keys: bool,
    /// Whether the topic is yet to be created, so that fewer partitions than its current count can be recommended; `false` by default.
    pub new_topic: bool,
    /// Earlier settings of the lag simulation, each with the simulated second at which it ended. The scenario's current settings follow.
    ///
    /// Seconds ascend from 1 to [`LAST_CHANGE`], in at most [`MAX_CHANGES`] entries. The list is empty by default, and is ignored if the
    /// partition count ever decreases.
    pub history: Vec<(u32, Phase)>,
}

/// The settings of a topic and its consumers during one period of a lag simulation. See [`Plan::history`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phase {
    /// The topic's partition count in this period, 1 to [`MAX_PARTITIONS`].
    pub partitions: u32,
    /// The number of consumers in the group, 1 to [`MAX_MEMBERS`].
    pub consumers: u32,
    /// Records per second written to the topic.
    pub rate: Weight,
    /// Records per second that one consumer can process.
    pub capacity: Weight,
    /// The number of buckets that salting splits a key into, up to [`MAX_SALT`]; 0 or 1 for no salt.
    pub salt: u32,
    /// Whether only hot keys are salted, as in [`Keyed::hot_only`](super::Keyed::hot_only).
    pub hot_only: bool,
    /// The columns that form the record key, as zero-based indexes into the columns of [`Scenario::data`](super::Scenario::data). Empty
    /// means the first column.
    pub columns: Vec<u32>,
}

impl Phase {
    /// The link form: `partitions,consumers,rate,capacity,salt,all|hot,column…`.
    pub(crate) fn text(&self) -> String {
        let Self { partitions, consumers, rate, capacity, salt, .. } = self;
        let salted = if self.hot_only { "hot" } else { "all" };
        let fixed = format!("{partitions},{consumers},{rate},{capacity},{salt},{salted}");
        self.columns.iter().fold(fixed, |text, column| format!("{text},{column}"))
    }

    /// Parses the end time followed by the link form.
    fn parse(text: &str) -> Option<(u32, Self)> {
        let parts: Vec<_> = text.split(',').collect();
        let [until, partitions, consumers, rate, capacity, salt, salted @ ("all" | "hot"), ref rest @ ..] = parts[..]
        else {
            return None;
        };
        let number = |text: &str, min, max| text.parse().ok().filter(|number: &u32| (min..=max).contains(number));
        let mut columns = Vec::new();
        for column in rest {
            columns.push(number(column, 0, u32::MAX)?);
        }
        let phase = Self {
            partitions: number(partitions, 1, MAX_PARTITIONS)?,
            consumers: number(consumers, 1, MAX_MEMBERS)?,
            rate: parse_rate(rate)?,
            capacity: parse_rate(capacity)?,
            salt: number(salt, 0, MAX_SALT)?,
            hot_only: salted == "hot",
            columns,
        };
        Some((number(until, 1, LAST_CHANGE)?, phase))
    }
}

/// Parses records per second: a number from 0.001 to one billion, or else `None`. Commas, spaces or underscores may separate thousands.
///
/// ```
/// use copartition::scenario::{Weight, plan::parse_rate};
///
/// assert_eq!(parse_rate("2e3"), Some(Weight::whole(2_000)));
/// assert_eq!(parse_rate("5,000"), Some(Weight::whole(5_000)));
/// assert_eq!(["0", "-5", "fast", "0,500"].map(parse_rate), [None; 4]);
/// ```
pub fn parse_rate(text: &str) -> Option<Weight> {
    let (whole, fraction) = text.trim().split_at(text.trim().find('.').unwrap_or(text.trim().len()));
    let mut groups = whole.split([',', ' ', '_']);
    let is_grouped = groups.next().is_some_and(|first| (1..=3).contains(&first.len()) && !first.starts_with('0'))
        && groups.all(|group| group.len() == 3);
    let digits = if is_grouped { whole.replace([',', ' ', '_'], "") } else { whole.into() };
    let (rate, error) = Weight::read(&(digits + fraction));
    (matches!(error, None | Some(Wrong::Rounded)) && rate.thousandths() > 0).then_some(rate)
}

/// Reads a rate field. An invalid rate is unset, so that no answer rests on a value that is no longer shown.
pub(super) fn read_rate(field: &str, text: &str, issues: &mut Vec<Issue>) -> Option<Weight> {
    let rate = parse_rate(text);
    if rate.is_none() && !text.trim().is_empty() {
        issue::record(issues, field, "not-a-rate", text, "");
    }
    rate
}

pub(super) fn rate_text(rate: Option<Weight>) -> String {
    rate.map_or_default(|rate| rate.to_string())
}

impl Plan {
    pub(super) fn read_history(&mut self, field: &str, text: &str, issues: &mut Vec<Issue>) {
        self.history.clear();
        for part in text.split(';').filter(|part| !part.is_empty()) {
            let start = self.history.last().map_or(0, |(until, _)| *until);
            match Phase::parse(part) {
                Some(phase) if phase.0 > start && self.history.len() < MAX_CHANGES => self.history.push(phase),
                _ => issue::record(issues, field, "not-a-phase", part, ""),
            }
        }
    }

    pub(super) fn history_text(&self) -> String {
        let phases: Vec<_> = self.history.iter().map(|(until, phase)| format!("{until},{}", phase.text())).collect();
        phases.join(";")
    }
}
