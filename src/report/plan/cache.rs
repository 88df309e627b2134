//! The planner's finished and running work. Changing the rate repeats no sweep, and changing the group hashes no key again.

use alloc::{rc::Rc, vec::Vec};
use core::cell::RefCell;

use super::{options::Search, sweep::Sweep, traffic::Traffic};
use crate::{
    partitioner::PartitionCount,
    scenario::{Keyed, Scenario, Topic, keyed::keyed_as},
};

/// The cache is emptied when it exceeds either limit.
const MAX_KEYS: usize = 3_000_000;
const MAX_ENTRIES: usize = 48;

/// It belongs to the scenario's data table.
#[derive(Default)]
pub(crate) struct Cache {
    traffic: RefCell<Vec<Rc<Traffic>>>,
    pub(super) job: RefCell<Option<Job>>,
}

pub(super) struct Job {
    pub sweep: Sweep,
    pub search: Option<Search>,
}

/// The planned topic with a key, without the settings that its [`Traffic`] does not depend on.
pub(super) fn source(scenario: &Scenario, keyed: &Keyed) -> Topic {
    let salts_all = keyed.salt > 1 && !keyed.hot_only && keyed.fits(&scenario.data);
    let mut topic = scenario.changed().0.clone();
    topic.partitions = PartitionCount::ONE;
    topic.keyed =
        Keyed { columns: keyed.columns.clone(), salt: if salts_all { keyed.salt } else { 0 }, hot_only: false };
    topic.keyed.columns = scenario.columns_of(&topic);
    topic
}

impl Cache {
    pub(super) fn traffic(&self, scenario: &Scenario, keyed: &Keyed) -> Rc<Traffic> {
        let (topic, mut cached) = (source(scenario, keyed), self.traffic.borrow_mut());
        if let Some(traffic) = cached.iter().find(|traffic| traffic.topic == topic) {
            return Rc::clone(traffic);
        }
        let (data, own) = (&scenario.data, &scenario.changed().0.keyed);
        let keys = if scenario.rows.columns().len() == 1 && keyed == own && super::hot_salt(own) == 0 {
            Rc::clone(&scenario.rows)
        } else if topic.keyed.salt > 1 {
            Rc::new(keyed_as(data, &topic.keyed, PartitionCount::ONE))
        } else if data.columns().len() > 1 {
            data.plain(&topic.keyed.columns)
        } else {
            Rc::clone(data)
        };
        let hashed = keys.hashed(&topic, 0, scenario.change.topic());
        let traffic = Rc::new(Traffic::new(&keys, topic, hashed));
        if cached.len() >= MAX_ENTRIES || cached.iter().map(|traffic| traffic.len()).sum::<usize>() > MAX_KEYS {
            cached.clear();
        }
        cached.push(Rc::clone(&traffic));
        traffic
    }
}
