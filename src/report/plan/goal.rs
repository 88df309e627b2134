//! The requirements that a partition count must meet, from the scenario's rate and consumer capacity.
//!
//! A *share* is a fraction of all records of the topic. *Utilization* is the fraction of a consumer's capacity that is in use.

use super::{EPSILON, TARGET, group::Group};
use crate::{report::load::HOT, scenario::Scenario};

/// The requirements that a partition count must meet.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Goal {
    /// The largest share of the records that one consumer can process; `None` without a rate and a capacity.
    pub capacity_share: Option<f64>,
    /// The number of consumers that an even load needs; `None` without a rate and a capacity.
    pub min_consumers: Option<u32>,
    /// Whether the same keys keep occurring. If not, a count must also suit other keys than the given ones.
    pub stable_keys: bool,
}

impl Goal {
    pub fn of(scenario: &Scenario) -> Self {
        let stable_keys = scenario.plan.stable_keys;
        let (Some(rate), Some(capacity)) = (scenario.plan.rate, scenario.plan.capacity) else {
            return Self { capacity_share: None, min_consumers: None, stable_keys };
        };
        let rate = rate.thousandths();
        let capacity = capacity.thousandths().max(1);
        Self {
            capacity_share: Some(capacity as f64 / rate as f64),
            min_consumers: Some(rate.div_ceil(capacity).min(u32::MAX.into()) as u32),
            stable_keys,
        }
    }

    /// The same goal for consumers that use only the [`TARGET`] share of their capacity.
    pub fn with_headroom(self) -> Self {
        let capacity_share = self.capacity_share.map(|share| share * TARGET);
        let min_consumers = capacity_share.map(|share| libm::ceil(1.0 / share - EPSILON) as u32);
        Self { capacity_share, min_consumers, ..self }
    }

    /// A group size, raised if necessary to the number of consumers that an even load needs.
    pub fn at_least_min_consumers(self, size: u32) -> u32 {
        self.min_consumers.map_or(size, |min| size.max(min))
    }

    /// Whether one consumer can process this share of the records with at most this utilization. Without a capacity, it always can.
    pub fn is_within_capacity(self, share: f64, utilization: f64) -> bool {
        let required_capacity = share / utilization;
        self.capacity_share.is_none_or(|capacity| required_capacity <= capacity * (1.0 + EPSILON))
    }

    /// The largest acceptable share for one consumer: its capacity, or else the share at which it counts as hot.
    pub fn max_share(self, group: Group) -> f64 {
        self.capacity_share.unwrap_or(HOT / f64::from(group.size))
    }
}
