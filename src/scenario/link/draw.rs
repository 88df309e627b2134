//! The link fields of a generated workload: `workload`, `events`, `seed`, `zipf` and `keys`.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::value::{choice, number};
use crate::{
    percent::decode_text,
    scenario::{Drawn, Issue, MAX_EVENTS, MAX_KEYS, MAX_ZIPF, Scenario, Weight, issue, place_of, rows, weight::Wrong},
    simulate::Workload,
};

/// Hundredths as a decimal number.
pub(super) fn zipf_text(zipf: u16) -> String {
    Weight::from_thousandths(u64::from(zipf) * 10).to_string()
}

/// What a link says of data that is drawn.
pub(crate) struct Draw {
    pub(crate) workload: &'static str,
    pub(crate) events: u32,
    pub(crate) seed: u32,
    /// In hundredths.
    pub(crate) zipf: u16,
    pub(crate) keys: u32,
}

impl Default for Draw {
    fn default() -> Self {
        Self { workload: "", events: 120, seed: 7, zipf: 100, keys: 100 }
    }
}

impl From<Drawn> for Draw {
    fn from(drawn: Drawn) -> Self {
        let draw = Self { workload: drawn.workload.id(), events: drawn.events, seed: drawn.seed, ..Self::default() };
        match drawn.workload {
            Workload::Orders => draw,
            Workload::Ticks(zipf) => Self { zipf, ..draw },
            Workload::Uniform(keys) => Self { keys, ..draw },
        }
    }
}

impl Draw {
    /// How a scenario's data is drawn, or would be.
    pub(crate) fn of(scenario: &Scenario) -> Self {
        scenario.drawn.map_or_default(Self::from)
    }

    pub(super) fn read(&mut self, field: &str, value: &str, issues: &mut Vec<Issue>) {
        let text = &*decode_text(value);
        match field {
            "workload" => {
                let known = place_of(text, &Workload::IDS).map(|place| Workload::IDS[place]);
                let found = if text.is_empty() { Some("") } else { known }.map(|id| self.workload = id);
                choice(field, text, found, self.workload, issues);
            }
            "events" => self.events = number(field, text, (1, MAX_EVENTS), self.events, issues),
            "seed" => self.seed = number(field, text, (0, u32::MAX), self.seed, issues),
            "keys" => self.keys = number(field, text, (1, MAX_KEYS), self.keys, issues),
            _ => {
                let (zipf, wrong) = Weight::read_up_to(text.trim(), Weight::from_thousandths(u64::from(MAX_ZIPF) * 10));
                if wrong != Some(Wrong::NotANumber) {
                    self.zipf = (zipf.thousandths() / 10) as u16;
                }
                if let Some(wrong) = wrong {
                    issue::record(issues, field, rows::code(wrong), text, &zipf_text(self.zipf));
                }
            }
        }
    }

    pub(super) fn drawn(&self) -> Option<Drawn> {
        let workload = match place_of(self.workload, &Workload::IDS)? {
            0 => Workload::Orders,
            1 => Workload::Ticks(self.zipf),
            _ => Workload::Uniform(self.keys),
        };
        Some(Drawn { workload, events: self.events, seed: self.seed })
    }
}
