//! The rates that the full page assumes for the Lag panel, so that it has a chart before the user gives any.
//!
//! They are no part of the scenario: its link does not have them, no other panel uses them, and no command rests on them.

use alloc::vec::Vec;

use super::Report;
use crate::scenario::{Panel, Scenario, Weight, link};

/// Records per second written to the topic, and processed by one consumer.
const RATE: Weight = Weight::whole(1_000);
const CAPACITY: Weight = Weight::whole(500);

/// The scenario with both rates; `None` unless it opens Lag and lacks one.
pub(crate) fn complete(given: &Scenario) -> Option<Scenario> {
    (given.view.panel == Panel::Lag && !missing(given).is_empty()).then(|| {
        let mut scenario = given.clone();
        scenario.plan.rate.get_or_insert(RATE);
        scenario.plan.capacity.get_or_insert(CAPACITY);
        scenario
    })
}

/// The link fields of the rates that a scenario lacks.
fn missing(scenario: &Scenario) -> Vec<&'static str> {
    let rates = [("rate", scenario.plan.rate), ("capacity", scenario.plan.capacity)];
    rates.into_iter().filter(|(_, rate)| rate.is_none()).map(|(field, _)| field).collect()
}

impl Report {
    /// Turns the report of a [completed](complete) scenario into that of the `given` one, with the lag model kept.
    pub(crate) fn mark_assumed_rates(&mut self, given: &Scenario) {
        (self.link, self.link_complete) = link::write(given);
        self.assumed_rates = missing(given);
        if self.is_as_given() {
            self.withhold_commands();
        } else {
            self.panel_fixes.clear();
            self.verdict.fixes.clear();
        }
        self.conclude();
    }
}
