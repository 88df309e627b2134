//! The load by consumer, and the assignment that the user compares it with.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};
use core::mem::take;

use super::{Case, Diagnosis, Observed, Stats, View};
use crate::{
    assignor::Assignor,
    observed::{
        diagnose::{
            Finding,
            assignment::{Assignment, Distribution},
        },
        model::Metric,
    },
};

/// Adds the tables, and their summary to the panel's first finding.
pub(super) fn add(case: &Case, observed: &Observed, out: &mut Diagnosis) {
    let is_unbalanced = out.findings.iter().any(|finding| finding.id == "unbalanced");
    let lead = out.findings.iter_mut().find(|finding| finding.panel == "consumers");
    let (Some(assignment), Some(lead)) = (&case.assignment, lead) else { return };
    *lead = describe(assignment, take(lead));
    let Assignment { group, now, metric, .. } = assignment;
    if case.context.panel != "consumers" || Stats::of(&now.load).count == 0 {
        return;
    }
    let members = group.held.len();
    let current = group.assignor.and_then(Assignor::from_id).or(assignment.matching.first().copied());
    // The output does not have the broker's version, so the current one is assumed.
    let current = current.map(|one| if one == Assignor::Uniform { Assignor::UniformSince4_1 } else { one });
    let assignor = observed.assignor.or(current).unwrap_or(Assignor::Range);
    let size = if observed.members > 0 { observed.members as usize } else { members };
    let is_asked = assignment.can_simulate && (observed.assignor.is_some() || observed.members > 0);
    let asked = is_asked.then(|| assignment.simulate(assignor, size)).flatten();
    let mut view = View::numbered("consumer", if asked.is_some() { members.max(size) } else { members }, 1);
    view.values(metric.id(), Some(if is_unbalanced { Stats::of(&now.load).max } else { u64::MAX }), &now.load);
    let mut others = assignment.alternatives.clone();
    let widest = assignment.topics.iter().map(|topic| topic.consumers.len()).max().unwrap_or(0);
    if let Some(asked) = asked {
        view.values("computed", None, &asked.load);
        let stats = Stats::of(&asked.load);
        let said = take(lead).remark("what-if").text("tried", assignor.id()).count("size", size as u64);
        let said = said.count("triedIdle", asked.idle).share("triedShare", stats.max, stats.total).unit(metric.id());
        *lead = said.remark_if(assignor == Assignor::Uniform, "uniform-4.0");
        others.retain(|(other, result)| (*other, result.load.len()) != (assignor, size));
        others.push((assignor, asked));
    } else if assignment.can_simulate && widest > members {
        others.extend(assignment.simulate(assignor, widest.min(2 * members)).map(|larger| (assignor, larger)));
    }
    *lead = take(lead).remark_if(others.iter().any(|(one, _)| *one == Assignor::UniformSince4_1), "uniform-4.1");
    let lag = assignment.lag();
    let is_lagging = matches!(lead.id, "slow-consumer" | "stuck" | "hot-lag");
    view.values("lag", Some(if is_lagging { Stats::of(&lag).max / 4 } else { u64::MAX }), &lag);
    if *metric != Metric::Partitions {
        view.values("partitions", None, &group.held);
    }
    out.views.push(view);
    if assignment.can_simulate {
        out.views.push(comparison(&others));
        let size = if observed.members > 0 { size.to_string() } else { String::new() };
        out.what_if = Some([observed.assignor.map_or("", Assignor::id).into(), size]);
    }
}

/// Names the assignor, or those that match.
fn describe(assignment: &Assignment, finding: Finding) -> Finding {
    let Assignment { group, matching, now, .. } = assignment;
    let has_choice = assignment.can_simulate && group.held.len() > 1;
    let finding = finding.remark_if(has_choice && now.numbers > 0 && now.split == 0, "together");
    if let Some(assignor) = group.assignor {
        return finding.remark("assignor").text("assignor", assignor);
    }
    // The namesakes in other libraries are listed only if Java's do not match.
    let is_java = |one: &&Assignor| matches!(one, Assignor::Range | Assignor::RoundRobin);
    let has_java = matching.iter().any(|one| is_java(&one));
    let ids: Vec<_> = matching.iter().filter(|one| !has_java || is_java(one)).map(|one| one.id()).collect();
    finding.remark_if(has_choice, if ids.is_empty() { "no-match" } else { "matches" }).text("matching", &ids.join(", "))
}

fn comparison(results: &[(Assignor, Distribution)]) -> View {
    let mut view = View::new("assignor", results.len(), &|row| results[row].0.id().into());
    view.column("consumers", None, &|row| Some(results[row].1.load.len() as u64));
    view.column("busiest", None, &|row| Some(Stats::of(&results[row].1.load).max));
    view.column("idle", None, &|row| Some(results[row].1.idle));
    view.column("split", None, &|row| (results[row].1.numbers > 0).then_some(results[row].1.split));
    view
}
