//! An empty key that was probably meant to be null: why it makes a partition hot, and what to send instead.

use super::{SaidFix, Text, Voice};
use crate::{
    partitioner::{
        Placement,
        catalog::{
            facts::{Quirk, quirks},
            resolve,
        },
    },
    scenario::partitions,
};

/// Says what to send instead of an empty key, and why; nothing unless it is hot.
pub(super) fn explanation(voice: &Voice) -> Text {
    let Some(is_spread) = would_spread_null(voice) else { return Text::default() };
    voice.message(if is_spread { "emptyKey.sendNull" } else { "emptyKey.sendKey" })
}

/// The change to the producer, which a scenario cannot express.
pub(super) fn fix(voice: &Voice) -> Option<SaidFix> {
    would_spread_null(voice)?.then(|| {
        let [title, how, risk] = ["emptyKey.fix", "emptyKey.how", "emptyKey.risk"].map(|id| voice.plain_message(id));
        SaidFix { is_line: false, ..SaidFix::step("null-key".into(), title, how, risk) }
    })
}

/// Whether the client that sends the hot empty key spreads null keys; `None` without such a key.
fn would_spread_null(voice: &Voice) -> Option<bool> {
    let topic = voice.report.settings.topic(voice.report.topic_with_hot_empty_key()?);
    let placement = resolve(&topic.client).map(|partitioner| partitioner.place(None, partitions(topic.partitions)));
    Some(!quirks(&topic.client).contains(&Quirk::AlwaysKeyed) && !matches!(placement, Some(Placement::At(_))))
}
