//! Builds a [`Report`] from a scenario: the sections that every panel shares, the panels' own sections, and the fixes.
//!
//! A *panel* is a question that a report can answer, and the *open* panel is the one that the scenario selects. A *fix* is a
//! proposed change of settings. The [`FixVerifier`] *measures* one: it applies it to a copy of the scenario, and compares the result with
//! the current report.
//!
//! Slow work runs in cached [`Job`]s. When the [`Budget`] runs out, `?` pauses the evaluation, and the caller repeats it from the start
//! with a new budget. Finished jobs are then cache hits, but all other work is done again.

use alloc::{borrow::Cow, rc::Rc, vec::Vec};

use super::{
    Agreement, Answer, MANY, Origins, Placements, RedisReport, Report, alignment, client_pairs, conditions,
    consumers::{self, Comparison, Owners},
    context::{Context, Detail, Options},
    evidence,
    facts::Facts,
    fix::{FixVerifier, Metrics},
    keys, load, observed, panel, redis, settings, topics, trace, verdict, yours,
};
use crate::{
    cache::{Budget, Job, Resumable},
    observed::SourceKind,
    observed::diagnose::Finding,
    scenario::{Issue, Panel, Scenario, Setting, Table, link},
};

#[cfg(test)]
mod tests;

/// Computes the report, including its fixes. `issues` are passed on in [`Report::issues`].
pub(super) fn evaluate(scenario: &Scenario, issues: &[Issue], options: &Options, budget: &Budget) -> Resumable<Report> {
    let mut scenario = Cow::Borrowed(scenario);
    // With one topic, topic B must be a copy of topic A, which the caller may have edited since the scenario was parsed.
    if scenario.single {
        scenario.to_mut().mirror();
    }
    let weighted = evidence::Weighted::of(&scenario, budget)?;
    let as_given = &*scenario;
    let scenario = weighted.as_ref().map_or(as_given, |weighted| &weighted.scenario);
    let open_panel = scenario.view.panel;
    // The input may be only the number of records in each partition, without keys.
    let has_only_record_counts = scenario.data.counted().is_some();
    let mut report = if panel::model(open_panel).needs_keys && has_only_record_counts {
        sections_without_rows(scenario, issues, options, budget)?
    } else {
        sections(scenario, issues, options, budget)?
    };
    if let Some(weighted) = &weighted {
        weighted.record(&mut report.evidence);
        (report.link, report.link_complete) = link::write(as_given);
    }
    settle_verdict(scenario, &mut report);
    let unset = panel::unset(&report, open_panel);
    report.missing = unset.missing();
    report.unconfirmed = unset.unconfirmed();
    report.find_pending();
    report.conclude();
    if report.has_all_clear() {
        let mut compared = report.pending.clone();
        compared.retain(|setting| !matches!(setting, Setting::Partitions(_)));
        report.client_pairs = client_pairs::report(scenario, &report, &compared);
    }
    // A fix that is based on placeholder settings, or on a biased sample, would mislead.
    if report.facts.lacks_data || !report.missing.is_empty() || panel::needs_wider_sample(&report, open_panel) {
        report.client_pairs = client_pairs::report(scenario, &report, &unset.missing());
        report.verdict.fixes.clear();
        return Ok(report);
    }
    // A preview or an export measures only the fixes that are cheap to simulate.
    let measures_expensive_fixes = options.is_full_report();
    let verifier = FixVerifier { scenario, before: Metrics::of(&report), is_full: measures_expensive_fixes, budget };
    // The open panel proposes and measures the fixes for its own question.
    report.panel_fixes = (panel::model(panel::answering(&report, open_panel)).fixes)(&verifier, &report)?;
    report.withhold_salts();
    report.load.salted_keys = load::salt::salted_keys(scenario, &report.panel_fixes, budget)?;
    // The verdict has already proposed the fixes for co-partitioning.
    let proposed_fixes = core::mem::take(&mut report.verdict.fixes);
    report.verdict.fixes = verifier.measure_all(proposed_fixes)?;
    unset.withhold_fixes(&mut report);
    report.withhold_commands();
    Ok(report)
}

/// Like [`sections`], for a panel that needs keys when the rows are only record counts by partition.
///
/// The rows are ignored, but the report's link and [`Keys::has_only_record_counts`](super::Keys::has_only_record_counts) still describe the original scenario.
fn sections_without_rows(
    scenario: &Scenario,
    issues: &[Issue],
    options: &Options,
    budget: &Budget,
) -> Resumable<Report> {
    // Jobs are cached with their table, so the empty table is cached too. A new one would lose their progress at every pause.
    static EMPTY_TABLE: Job<(), Table> = Job::with_cache_size(1);
    const NO_COST: usize = 0;
    const UNNAMED_COLUMN: &str = "";
    let empty = EMPTY_TABLE.once((scenario.data.cache(), ()), budget, NO_COST, || Ok(Table::new([UNNAMED_COLUMN])))?;
    // `data` is the input table, and `rows` has the keys that are taken from it.
    let without_rows = Scenario { data: Rc::clone(&empty), rows: empty, ..scenario.clone() };
    let mut report = sections(&without_rows, issues, options, budget)?;
    (report.link, report.link_complete) = link::write(scenario);
    // Mark the input as record counts, so that the panel asks for keys instead of reporting an empty input.
    report.keys.has_only_record_counts = true;
    Ok(report)
}

/// Computes the report's sections and its panel's own answer, without reservations or measured fixes.
fn analyze(scenario: &Scenario, issues: &[Issue], options: &Options, budget: &Budget) -> Resumable<Report> {
    let mut report = sections(scenario, issues, options, budget)?;
    settle_verdict(scenario, &mut report);
    report.answer = panel::answer(&report, scenario.view.panel);
    Ok(report)
}

/// Settles the verdict and the origins of its values, once every section is known.
fn settle_verdict(scenario: &Scenario, report: &mut Report) {
    topics::fail_verdict_if_other_topics_differ(report);
    if let Some(join) = report.evidence.judgement.overrules(report.verdict.join)
        && report.settings.is_joined_by_key()
    {
        report.verdict.overrule(join);
    }
    report.origins = Origins::new(scenario, report);
}

/// Computes the report's sections.
///
/// Slow jobs come first, because any uncached work that precedes a job is repeated each time that job pauses.
fn sections(scenario: &Scenario, issues: &[Issue], options: &Options, budget: &Budget) -> Resumable<Report> {
    let placements = Placements::new(scenario, budget)?;
    // The Change panel calls this function again through the context, to compare the topic before and after the change.
    let context = Context { scenario, placements, options, budget, analyze };
    // Called only to cache its result: `conditions::same_format` needs it later, and cannot pause.
    conditions::has_lower_case_uuids(scenario, budget)?;
    let compares_assignors = (panel::model(scenario.view.panel).compares_assignors)(&context);
    let assignor_comparison = if compares_assignors { Some(Comparison::new(&context.placements)?) } else { None };
    // Other panels' sections are cheap for a small input. For a large one, they are computed only if the caller asked for every section.
    let is_small = scenario.rows.len() <= MANY;
    let wants_every_section = options.detail == Detail::Complete;
    let includes_other_panels = wants_every_section || is_small;
    let closed_options = options.for_closed_panels();
    let closed = Context { placements: Placements::new(scenario, budget)?, options: &closed_options, ..context };
    // A panel's own `analyze` hook runs its jobs now, and returns a closure that adds their results to the report.
    let mut panel_sections = Vec::new();
    for &id in Panel::ALL {
        let model = panel::model(id);
        let is_open = id == scenario.view.panel;
        let names_keys = id == Panel::Redis && (scenario.yours.is_some() || scenario.traces_slot());
        let is_unseen = id == Panel::Redis && options.previews_closed_panels && !may_show_slot(scenario);
        if is_open || names_keys || (includes_other_panels && model.is_in_every_report && !is_unseen) {
            // Other sections read the names of Redis keys.
            let at = if id == Panel::Redis { 0 } else { panel_sections.len() };
            panel_sections.splice(at..at, (model.analyze)(if is_open { &context } else { &closed })?);
        }
    }
    let mut report = shared_sections(&context, assignor_comparison.as_deref(), issues.into())?;
    for add_section in panel_sections {
        add_section(&mut report);
    }
    yours::add_slots(scenario, &mut report);
    Ok(report)
}

fn count_padded_keys(Scenario { rows, view, .. }: &Scenario, budget: &Budget) -> Resumable<u32> {
    static PADDED: Job<(), u32> = Job::with_cache_size(1);
    if !matches!(view.panel, Panel::Load | Panel::Redis) {
        return Ok(0);
    }
    Ok(*PADDED.scan((rows.cache(), ()), budget, crate::cache::empty, |count, passes| {
        passes.slice(rows.len(), 1, |range| *count += rows.count_padded(range))
    })?)
}

/// Whether a panel other than Redis may name a slot: in a trace, or beside the only key and the null key.
fn may_show_slot(scenario: &Scenario) -> bool {
    scenario.traces_slot() || scenario.rows.len() <= 2
}

/// A report with the sections that do not belong to one panel. The others, and the answer, are left empty.
fn shared_sections(
    context: &Context,
    assignor_comparison: Option<&Comparison>,
    mut issues: Vec<Issue>,
) -> Resumable<Report> {
    let Context { scenario, placements, options, budget, .. } = context;
    let padded_keys = count_padded_keys(scenario, budget)?;
    let max_rows = options.max_rows;
    let open_panel = panel::model(scenario.view.panel);
    // The producers of topics A and B, as identified from sampled records.
    let producers = evidence::identify(scenario, budget)?;
    let [producers_a, _] = &producers;
    // The diagnosis of pasted tool output. The open panel decides which findings may replace the answer that it computes from keys.
    let may_replace_answer = |finding: &Finding| (open_panel.yields_to_finding)(finding, scenario);
    let cluster_diagnosis = observed::report(scenario, producers_a.as_ref(), &may_replace_answer);
    let load = load::report(placements, Some(max_rows))?;
    let alignment = alignment::report(placements, max_rows)?;
    let topics = topics::report(scenario);
    let consumers = consumers::report(placements, &topics, &alignment, &load, (max_rows, assignor_comparison))?;
    let mapping = keys::mapping(placements, &alignment);
    let (link, link_complete) = link::write(scenario);
    // `Owners` has the consumer of each partition. Until the user has set the group size, no key is shown with a consumer.
    let no_owners = Owners::default();
    let is_group_size_unset = scenario.is_placeholder(Setting::Consumers);
    let owners = if is_group_size_unset { &no_owners } else { &consumers.owners };
    let all_keys_match = alignment.keys > 0 && alignment.keys_without_partition == 0 && alignment.keys_apart == 0;
    // A key can be clicked if the mapping chart has a line for it, and selecting it needs its exact bytes.
    let keys_are_selectable = mapping.has_few_keys && !scenario.single;
    placements.add_rejected_key_issues(&mut issues);
    Ok(Report {
        evidence: evidence::report(scenario, producers, &consumers, max_rows, budget)?,
        verdict: verdict::report(scenario, all_keys_match, Some(&consumers), budget)?,
        keys: keys::report(context, owners, keys_are_selectable)?,
        // The Redis panel's section, if it is computed, replaces this one.
        redis: redis_without_keys(scenario, budget)?,
        observed: cluster_diagnosis,
        // One key's steps from its bytes to its partition.
        trace: if context.has_keys() { trace::report(scenario, placements, owners) } else { None },
        yours: yours::report(scenario, owners),
        settings: settings::report(scenario, &link, placements.pinned_row),
        // `evaluate` fills in these.
        client_pairs: None,
        missing: Vec::new(),
        unconfirmed: Vec::new(),
        origins: Origins::default(),
        assumed_rates: Vec::new(),
        pending: Vec::new(),
        facts: Facts {
            has_cross_slot_error: scenario.observed.sources.iter().any(|source| source.kind == SourceKind::CrossSlot),
            group_doubts: consumers::doubts::Doubts::of(placements, &topics, &load, &consumers)?,
            missing_keys: scenario.missing_rows(),
            key_damage: scenario.damage(),
            padded_keys,
            lacks_data: scenario.lacks_imported_data(),
            ..Facts::default()
        },
        answer: Answer::default(),
        panel_fixes: Vec::new(),
        // Panels fill in these four. `agreement` is the Trace panel's comparison of partitioners.
        agreement: Agreement::default(),
        change: None,
        plan: None,
        records: None,
        link,
        link_complete,
        issues,
        topics,
        mapping,
        alignment,
        load,
        consumers,
    })
}

/// The Redis section with only the cluster and the user's commands.
fn redis_without_keys(scenario: &Scenario, budget: &Budget) -> Resumable<RedisReport> {
    let no_placements = None;
    let no_listed_keys = 0;
    redis::report(scenario, no_placements, no_listed_keys, budget).map(|(redis, _)| redis)
}
