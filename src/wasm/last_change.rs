//! The user's last change of a partition count or client, which a view describes until the next one.

use alloc::{rc::Rc, string::String};

use wasm_bindgen::prelude::wasm_bindgen;

use super::{Language, View};
use crate::{
    cache::Budget,
    report::{Report, moved},
    say,
    scenario::{Topic, TopicId},
};

/// The rows that one call counts. That takes a few milliseconds.
const SLICE: usize = 100_000;

#[derive(Clone)]
pub(super) struct LastChange {
    /// The link field of the control.
    field: String,
    id: TopicId,
    /// The topic and the report before the control's first step.
    topic: Topic,
    pub report: Rc<Report>,
}

#[wasm_bindgen]
impl View {
    /// Records that this view follows `previous` by a change of a topic's `field`, or by one that moves no key.
    #[wasm_bindgen(js_name = followChange)]
    pub fn follow_change(&mut self, previous: &Self, field: Option<String>) {
        let continued =
            previous.last_change.as_ref().filter(|last| field.as_ref().is_none_or(|own| *own == last.field));
        self.last_change = continued.cloned().or_else(|| {
            let field = field?;
            let id = TopicId::from_id(field.split('.').next()?)?;
            let topic = previous.scenario.topic(id)?.clone();
            Some(LastChange { field, id, topic, report: Rc::clone(&previous.report) })
        });
    }

    /// The sentence about the last change, which may be empty. For a large list, it is `undefined` until enough calls have counted it.
    #[wasm_bindgen(js_name = lastChange)]
    pub fn last_change(&self, language: &Language) -> Option<String> {
        let sentence = self.last_change.as_ref().and_then(|last| {
            let topics = [&last.topic, self.scenario.topic(last.id)?];
            let moved = moved::count(&self.scenario, last.id, &last.topic, &Budget::new(SLICE));
            Some(moved.map(|moved| say::moved::sentence(&self.voice(language), topics, moved)))
        });
        sentence.unwrap_or(Ok(String::new())).ok()
    }
}
