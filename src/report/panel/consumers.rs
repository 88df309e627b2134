//! Consumers: whether one consumer gets both sides of a key or, without a join, whether the group is balanced.

use alloc::vec::Vec;

use super::{Answer, Context, Fix, PanelModel, Report, mapping};
use crate::{
    report::{consumers, load::HOT},
    scenario::{Join, MAX_PARTITIONS, consumers::SHARE_GROUP},
};

/// Comparing runs hundreds of assignments. It is done up to these partitions in all topics: in a preview, and in a full report.
const MAX_IN_PREVIEW: u32 = 64;
const MAX_COMPARED: u32 = 2 * MAX_PARTITIONS;

pub(super) const MODEL: PanelModel =
    PanelModel { answer, offered, is_answered_by: |_, _| true, compares_assignors, ..super::DEFAULT };

fn answer(report: &Report) -> Answer {
    let Report { consumers, settings, .. } = report;
    let (is_keyed, is_joined) = (settings.join == Join::Keyed.id(), settings.join != Join::None.id());
    let has_outlier = consumers.split.is_some() || report.outlier_pair().is_some();
    match () {
        () if report.is_empty() => Answer::NO_KEYS,
        () if settings.assignor == SHARE_GROUP && !is_keyed => Answer::good("members-share"),
        () if settings.assignor == SHARE_GROUP && consumers.keys > 0 => Answer::problem("pairs-shared"),
        () if !is_joined && consumers.idle > 0 => Answer::problem("idle-members"),
        // One key always has all the load.
        () if report.is_lookup() && consumers.busiest.is_some() => Answer::good("placed"),
        () if !is_joined && consumers.max_over_mean.is_some_and(|ratio| ratio >= HOT) => Answer::problem("hot-member"),
        () if !is_joined => Answer::good("even-members"),
        () if consumers.keys == 0 => (mapping::MODEL.answer)(report),
        () if consumers.keys_together < consumers.keys => Answer::problem("pairs-parted"),
        () if is_keyed && has_outlier && consumers.members > 1 => Answer::problem("topics-differ"),
        () if consumers.idle > 0 => Answer::problem("idle-members"),
        () => Answer::good("pairs-together"),
    }
}

fn offered(report: &Report) -> Vec<&Fix> {
    let join = Join::from_id(report.settings.join).unwrap_or_default();
    let helps = |fix: &&Fix| match (report.answer.id, join) {
        // Whatever else differs, a share group never gives one consumer both sides.
        ("idle-members" | "hot-member", Join::None) | ("pairs-shared", _) => fix.assignor.is_some(),
        ("idle-members", _) => false,
        ("pairs-parted", _) => join == Join::Keyed,
        _ => true,
    };
    (mapping::MODEL.offered)(report).into_iter().filter(helps).collect()
}

fn compares_assignors(Context { scenario, options, .. }: &Context) -> bool {
    let is_observed = scenario.rows.is_empty() && !scenario.observed.is_empty();
    !is_observed && consumers::all_partitions(scenario) <= if options.is_full() { MAX_COMPARED } else { MAX_IN_PREVIEW }
}
