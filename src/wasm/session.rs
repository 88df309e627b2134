//! Reads links and evaluates them, in slices if they are large.

use alloc::{boxed::Box, rc::Rc, string::String, sync::Arc, vec::Vec};
use core::ops::Range;

use js_sys::Uint8Array;
use wasm_bindgen::prelude::*;

use super::{Request, View};
use crate::{
    cache::{Budget, Cache, Resumable},
    redis::recording::Recording,
    report::{self, Report, assumed_rates},
    scenario::{Given, Issue, Scenario, Table, link},
};

/// The state of one page: its input data, parsed once, and the previous scenario, whose results are reused where possible.
#[wasm_bindgen]
#[derive(Default)]
pub struct Session {
    given: Given,
    /// With its keys, which are the rows unless there are others.
    recording: Option<(Arc<Recording>, Rc<Table>)>,
    before: Option<Rc<Scenario>>,
    attempt: Option<Attempt>,
    /// The keys of the last patterns.
    generated: Cache,
    /// Whether Lag is modelled with assumed rates where the link has none.
    #[wasm_bindgen(js_name = assumesRates)]
    pub assumes_rates: bool,
    /// Whether the slot chart shows the keys of a command that are not in the list.
    #[wasm_bindgen(js_name = chartsCommands)]
    pub charts_commands: bool,
}

/// A link whose evaluation `prepare` has begun.
struct Attempt {
    link: String,
    scenario: Rc<Scenario>,
    issues: Vec<Issue>,
    /// The finished report, and the length of its lists.
    report: Option<(u32, Report)>,
}

#[wasm_bindgen]
impl Session {
    /// Creates a session without input data, which takes its keys from the link.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets input data that replaces the link's keys: typed lines, or a table encoded by the file parser. `None` restores the link's keys.
    ///
    /// Records with observed partitions may precede the data; see [`Given::from_bytes`].
    pub fn give(&mut self, bytes: Option<Uint8Array>) {
        self.attempt = None;
        self.given = bytes.map_or_default(|bytes| {
            let copy = |range: Range<usize>| bytes.subarray(range.start as u32, range.end as u32).to_vec();
            let table = Table::from_parts(bytes.length() as usize, &copy);
            table.map_or_else(|| Given::from_bytes(&bytes.to_vec()), |table| Given::of(Rc::new(table)))
        });
    }

    /// Sets the commands that decide the hash tags, as the reader encodes them.
    #[wasm_bindgen(js_name = giveRecording)]
    pub fn give_recording(&mut self, bytes: Option<Vec<u8>>) {
        self.attempt = None;
        self.recording = bytes.and_then(|bytes| Recording::from_bytes(&bytes)).map(|recording| {
            let keys = Rc::new(Table::from(&recording));
            (Arc::new(recording), keys)
        });
    }

    /// Runs one slice of a large evaluation, with a work budget of about `rows` rows.
    ///
    /// Returns `true` once the report is ready, so that `evaluate` with the same `link` and `listed` returns immediately. In such
    /// a view, only `View.report` completes the sections of closed panels.
    pub fn prepare(&mut self, link: &str, rows: u32, listed: u32) -> bool {
        let Ok(mut attempt) = self.attempt(link, &Budget::new(rows.max(1) as usize)) else { return false };
        let completed = self.assumes_rates.then(|| assumed_rates::complete(&attempt.scenario)).flatten();
        let scenario = completed.as_ref().unwrap_or(&attempt.scenario);
        attempt.report =
            report::attempt(scenario, &attempt.issues, &report::Options::open_panel(listed as usize), rows as usize)
                .map(|report| (listed, report));
        // Else what was set before such a table came would be taken for a change of it.
        if attempt.scenario.data.counted().is_none() {
            self.before = Some(Rc::clone(&attempt.scenario));
        }
        self.attempt.insert(attempt).report.is_some()
    }

    /// Evaluates the scenario of a link. The report's lists have at most `listed` rows.
    pub fn evaluate(&mut self, link: &str, listed: u32) -> View {
        let Attempt { scenario, issues, report, .. } = Budget::unlimited(|budget| self.attempt(link, budget));
        let prepared = report.filter(|(rows, _)| *rows == listed).map(|(_, report)| report);
        // A large scenario has no sections of closed panels.
        let previews_closed_panels = prepared.is_some() && scenario.rows.len() <= report::MANY;
        let report = with_rates(&scenario, self.assumes_rates, |complete| {
            prepared.unwrap_or_else(|| report::compute(complete, &issues, &report::Options::listing(listed as usize)))
        });
        self.view(
            scenario,
            report,
            Request { issues, listed: listed as usize, previews_closed_panels, ..Request::default() },
        )
    }

    fn view(&mut self, scenario: Rc<Scenario>, report: Report, request: Request) -> View {
        self.before = Some(Rc::clone(&scenario));
        let command = self.charts_commands.then(|| report.unlisted_command(&scenario)).flatten().map(|alone| {
            let report = report::compute(&alone, &[], &report::Options::listing(request.listed));
            Box::new(View::new(Rc::new(alone), report, Request::default()))
        });
        View { command, ..View::new(scenario, report, request) }
    }

    /// Takes the attempt at this link, or starts one.
    fn attempt(&mut self, link: &str, budget: &Budget) -> Resumable<Attempt> {
        if let Some(attempt) = self.attempt.take().filter(|attempt| attempt.link == link) {
            return Ok(attempt);
        }
        let (scenario, issues) = self.read(link, budget)?;
        Ok(Attempt { link: link.into(), scenario: Rc::new(scenario), issues, report: None })
    }

    fn read(&self, link: &str, budget: &Budget) -> Resumable<(Scenario, Vec<Issue>)> {
        let (recording, keys) = self.recording.clone().unzip();
        let lacks_rows = self.given.rows.as_ref().is_some_and(|(rows, _)| rows.is_empty());
        let recorded =
            keys.filter(|_| lacks_rows).map(|keys| Given { rows: Some((keys, Vec::new())), ..self.given.clone() });
        let (mut scenario, issues) = link::read_in_slices(
            link,
            recorded.as_ref().unwrap_or(&self.given),
            self.before.as_deref(),
            (&self.generated, budget),
        )?;
        scenario.redis.tagging.recording = recording;
        scenario.take_as_given(true);
        Ok((scenario, issues))
    }

    /// Evaluates the scenario of a link with complete lists, for export. Only the lists of keys stay limited; `View.csv` exports all keys.
    pub fn whole(&mut self, link: &str) -> View {
        let (scenario, _) = Budget::unlimited(|budget| self.read(link, budget));
        let report = with_rates(&scenario, self.assumes_rates, |complete| {
            report::compute(complete, &[], &report::Options::export(report::MAX_ROWS))
        });
        self.view(Rc::new(scenario), report, Request { listed: report::MAX_ROWS, ..Request::default() })
    }
}

/// Evaluates a scenario, with assumed rates if it may get them and lacks any.
pub(super) fn with_rates(
    scenario: &Scenario,
    assumes_rates: bool,
    evaluate: impl FnOnce(&Scenario) -> Report,
) -> Report {
    let completed = assumes_rates.then(|| assumed_rates::complete(scenario)).flatten();
    let mut report = evaluate(completed.as_ref().unwrap_or(scenario));
    if completed.is_some() {
        report.mark_assumed_rates(scenario);
    }
    report
}
