//! The keys that a salt splits, and the skew that a new key or salt leaves.

use alloc::{string::String, vec::Vec};

use super::placeholders::{new_setting, target_topic};
use crate::{
    judge::balance::{Subject, is_uneven},
    report::{Fix, fix::Target, load::choices::Skew},
    say::{Text, Voice, key_names},
    scenario::Join,
};

/// The keys of each topic; empty if the fix salts all keys or none.
fn by_topic<'a>(voice: &Voice<'a>, fix: &Fix) -> Vec<(&'a str, Vec<&'a str>)> {
    let salted = voice.report.load.salted_keys.iter().find(|salted| salted.edits == fix.edits);
    let topics = salted.into_iter().flat_map(|salted| &salted.topics);
    topics.map(|(name, keys)| (name.as_str(), keys.iter().map(String::as_str).collect())).collect()
}

/// "globex and acme", "the 7 busiest keys" or "every key". A topic with more partitions has the keys of one with fewer.
pub(in crate::say) fn keys(voice: &Voice, fix: &Fix) -> Text {
    match by_topic(voice, fix).into_iter().map(|(_, keys)| keys).max_by_key(Vec::len) {
        None => voice.message("fix.salt.everyKey"),
        Some(keys) if keys.len() > key_names::MAX_NAMED => voice.count_if_any("fix.salt.busiest", keys.len() as u32),
        Some(keys) => key_names::brief(voice, &keys),
    }
}

/// Whether the topics salt the same keys. With different partition counts, their hot keys can differ.
pub(super) fn has_same_keys(voice: &Voice, fix: &Fix) -> bool {
    by_topic(voice, fix).windows(2).all(|pair| pair[0].1 == pair[1].1)
}

/// Every salted key, and its topic if the topics salt different ones.
pub(in crate::say) fn list(voice: &Voice, fix: &Fix) -> Text {
    let mut topics = by_topic(voice, fix);
    if has_same_keys(voice, fix) {
        return key_names::complete(voice, &topics.pop().unwrap_or_default().1);
    }
    let describe = |(topic, keys): &(&str, Vec<&str>)| {
        let values = values![keys = key_names::complete(voice, keys), topic = voice.shorten(topic)];
        voice.message_with("fix.salt.inTopic", &values).plain()
    };
    topics.iter().filter(|(_, keys)| !keys.is_empty()).map(describe).collect::<Vec<_>>().join("; ").into()
}

/// The skew of a fix's topic with its key and salt, as Load's choices have it.
pub(super) fn skew_after(voice: &Voice, fix: &Fix) -> Option<Skew> {
    let [columns, buckets, scope] = ["key", "salt", "salted"].map(|setting| new_setting(fix, setting));
    let choice = voice.report.load.overall_choices.iter().find(|choice| {
        choice.key.join("\n") == columns && buckets.parse() == Ok(choice.salt) && choice.salted == scope
    })?;
    (fix.target == Target::Load).then(|| target_topic(fix).select(choice.a, choice.b))
}

/// "A partition stays hot, at 1.8× the average load"; empty if none does.
pub(super) fn remaining_problem(voice: &Voice, fix: &Fix) -> Text {
    let topic = target_topic(fix);
    let partitions = fix
        .value(&topic.id())
        .and_then(|count| count.parse().ok())
        .unwrap_or(voice.report.settings.topic(topic).partitions);
    let measured = fix.outcome.filter(|_| fix.is_salt()).and_then(|outcome| outcome.after.busiest[topic.index()]);
    let ratio = measured
        .map(|share| share * f64::from(partitions))
        .or_else(|| skew_after(voice, fix)?.ratio)
        .filter(|ratio| is_uneven(*ratio, Subject::Partitions));
    let say = |ratio| voice.message_with("fix.load.remains", &values![ratio = voice.words.ratio(Some(ratio))]);
    ratio.map_or_default(say)
}

/// That a bucket would have the name of a key; empty if none would.
pub(super) fn collision(voice: &Voice, fix: &Fix) -> Text {
    let salted = voice.report.load.salted_keys.iter().find(|salted| salted.edits == fix.edits);
    let buckets = new_setting(fix, "salt").parse().unwrap_or(0);
    let taken = salted.and_then(|salted| salted.taken.as_ref()).filter(|(bucket, _)| *bucket < buckets);
    taken.map_or_default(|(_, key)| voice.message_with("fix.salt.taken", &values![key = voice.words.key(Some(key))]))
}

/// The note that replaces a salt under a join. The page has it beside its button.
pub(in crate::say) fn withheld(voice: &Voice) -> Option<String> {
    let title = if voice.report.settings.join == Join::Global { "fix.noSalt.global" } else { "fix.noSalt" };
    let note = || [title, "fix.noSalt.why", "fix.salt.finerKey"].map(|id| voice.plain_message(id)).join(" ");
    (voice.report.load.withholds_salt && !voice.is_in_page).then(note)
}
