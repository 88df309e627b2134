//! Trace: one key step by step, and where the clients agree.

use alloc::boxed::Box;

use super::{Answer, Context, Panel, PanelModel, Section, Sliced, mapping};
use crate::report::agreement;

pub(super) const MODEL: PanelModel = PanelModel {
    analyze,
    answer: |report| if report.keys.counted { Answer::NEEDS_KEYS } else { (mapping::MODEL.answer)(report) },
    offered: mapping::MODEL.offered,
    needs_keys: true,
    is_in_every_report: true,
    ..super::DEFAULT
};

fn analyze<'a>(context: &'a Context) -> Sliced<Option<Section<'a>>> {
    if !context.has_keys() || (context.scenario.view.panel != Panel::Trace && !context.options.is_full()) {
        return Ok(None);
    }
    Ok(Some(Box::new(|report| report.agreement = agreement::report(context.scenario, &context.places))))
}
