//! Applies a fix's link fields to a scenario without parsing its data again.

use alloc::{string::String, vec::Vec};

use super::{PLAIN, encode, read_field, topics::Parser};
use crate::scenario::Scenario;

/// A copy with these fields set, or `None` if one is invalid. Call [`Scenario::choose`] before using its rows.
pub(crate) fn edited(scenario: &Scenario, edits: &[[String; 2]]) -> Option<Scenario> {
    let (mut scenario, mut issues) = (scenario.clone(), Vec::new());
    for [field, text] in edits {
        if field == "steps" {
            scenario.consumers.read_steps(text, &mut issues);
            scenario.consumers.step = scenario.consumers.steps.len();
            continue;
        }
        let is_key = field.split_once('.').is_some_and(|(_, setting)| setting == "key");
        let parts = text.split(|character| character == '\n' && is_key);
        let value = parts.map(|part| encode(part.as_bytes(), PLAIN)).collect::<Vec<_>>().join("+");
        if !Parser::default().field(&mut scenario, field, &value, &mut issues) {
            read_field(&mut scenario, field, &value, &mut issues);
        }
    }
    for topic in [&mut scenario.a, &mut scenario.b] {
        topic.format = topic.format.with_schema(topic.schema);
    }
    scenario.mirror();
    issues.is_empty().then_some(scenario)
}
