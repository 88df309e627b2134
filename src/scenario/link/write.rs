//! Writes a scenario as its shortest link.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::{
    LAYOUT, MAX_ROWS, MAX_TEXT, PATTERN, PLAIN, VERSION,
    builder::Fields,
    description,
    draw::{Draw, zipf_text},
    field::slots_text,
    imported, observed,
    table::{may_fit, write_names, write_rows},
    topics,
};
use crate::{
    judge::keys::SMALL_LIST,
    partitioner::PartitionCount,
    percent::encode,
    scenario::{
        Lang, Measure, Panel, Reading, Scenario, Setting, Theme, TopicId, layout, plan,
        replay::{Replay, Rollout, Store, Story},
        tagging::Part,
        trace::TraceView,
    },
};

/// Writes a scenario as its shortest link, and returns whether that is complete. The flag is `false` if keys or observed records were
/// omitted for exceeding [`MAX_ROWS`].
///
/// ```
/// use copartition::scenario::{Scenario, link};
/// let mut scenario = Scenario::default();
/// assert_eq!(link::write(&scenario), ("v1:".to_string(), true));
/// scenario.redis.tags = true;
/// assert_eq!(link::write(&scenario).0, "v1:tags=on");
/// ```
#[doc(alias = "serialize")]
pub fn write(scenario: &Scenario) -> (String, bool) {
    let standard = Scenario::default();
    let mut out = Fields { link: String::from(VERSION), topic: "".into() };
    out.put("origin", "own", !scenario.is_own);
    let mut complete = topics::write(&mut out, scenario, MAX_ROWS);
    observed::write(&mut out, scenario);
    let data = scenario.literal_data();
    let [patterns, shares] = scenario.described().map_or_default(|one| description::write(&one.description));
    // Observations and patterns come without the example keys.
    let has_default_rows = if scenario.observed.is_empty() && patterns.is_empty() {
        !scenario.is_own && *data == standard.data
    } else {
        data.is_empty()
    };
    if let Some(rows) = scenario.missing_rows() {
        out.put("data", &rows.to_string(), false);
    } else if scenario.drawn.is_none() && !has_default_rows {
        let rows = may_fit(data, MAX_ROWS).then(|| write_rows(data, MAX_ROWS));
        let rows = rows.filter(|rows| rows.len() <= MAX_ROWS);
        complete &= rows.is_some();
        if let Some(rows) = rows {
            out.text("columns", &write_names(data.columns()), "");
            out.put("rows", &rows, false);
        } else {
            out.put("data", &data.len().to_string(), false);
        }
    }
    out.put("rejected", "yes", !scenario.has_rejected_rows());
    out.text("damaged", scenario.damage().map_or("", |damage| damage.id()), "");
    out.text(imported::FIELD, &scenario.input.imported.write(), "");
    out.text("patterns", &patterns, "");
    out.text("shares", &shares, "");
    let (draw, usual_draw) = (Draw::of(scenario), Draw::default());
    out.text("workload", draw.workload, "");
    out.number("events", draw.events, usual_draw.events);
    out.number("seed", draw.seed, usual_draw.seed);
    out.put("zipf", &zipf_text(draw.zipf), draw.zipf == usual_draw.zipf);
    out.number("keys", draw.keys, usual_draw.keys);
    out.number("change", scenario.change.count.map_or(0, PartitionCount::get), 0);
    out.put("change.of", "b", !scenario.change.of_b);
    out.text("rate", &plan::rate_text(scenario.plan.rate), "");
    out.text("capacity", &plan::rate_text(scenario.plan.capacity), "");
    out.put("plan.keys", "stable", !scenario.plan.stable_keys);
    out.put("plan.topic", "new", !scenario.plan.new_topic);
    out.text("lag.history", &scenario.plan.history_text(), "");
    write_replay(&mut out, &scenario.replay);
    out.text("load.of", scenario.view.load_of_b.map_or("", |of_b| if of_b { "b" } else { "a" }), "");
    out.put("load.columns", "all", !scenario.input.compares_columns);
    let (consumers, usual) = (&scenario.consumers, &standard.consumers);
    out.number("members", consumers.members, usual.members);
    let is_explicit = |setting| scenario.explicit.contains(&setting);
    out.text_or_explicit("assignor", scenario.assignor_id(), usual.assignor.id(), is_explicit(Setting::Assignor));
    out.text("steps", &consumers.steps_text(), "");
    out.number("step", consumers.step as u32, consumers.steps.len() as u32);
    let (redis, usual) = (&scenario.redis, &standard.redis);
    out.number("masters", redis.masters.into(), usual.masters.into());
    out.put("tags", "on", !redis.tags);
    write_reading_and_tags(&mut out, scenario, data.len());
    for (id, pattern, default) in
        [(TopicId::A, &redis.pattern_a, &usual.pattern_a), (TopicId::B, &redis.pattern_b, &usual.pattern_b)]
    {
        let setting = Setting::Pattern(id);
        out.text_or_explicit(&setting.field(), &encode(pattern.as_bytes(), PATTERN), default, is_explicit(setting));
    }
    let more = redis.more_patterns.iter().map(|text| encode(text.as_bytes(), PATTERN)).collect::<Vec<_>>();
    out.put("redis.more", &more.join(";"), more.is_empty());
    let (layout, fits) = write_layout(scenario);
    out.put("redis.layout", &layout, redis.layout.is_none() || !fits);
    let (command, fits) = write_command(scenario);
    out.put("redis.command", &command, redis.command.is_none() || !fits);
    out.put("redis.node", &redis.node.unwrap_or(0).to_string(), redis.node.is_none());
    out.text("redis.server", redis.server.id(), usual.server.id());
    out.text("redis.client", redis.client.map_or_default(|client| client.id), "");
    let view = &scenario.view;
    out.text("panel", view.panel.id(), Panel::default().id());
    out.text("by", view.measure.map_or_default(Measure::id), "");
    out.text("slots", &view.slots.map_or_default(slots_text), "");
    out.text("trace.view", scenario.trace.view.id(), TraceView::default().id());
    for (field, key) in [("trace.compare", &scenario.trace.compare), ("yours", &scenario.yours), ("pin", &view.pin)] {
        out.put(field, &encode(key.as_deref().unwrap_or_default(), PLAIN), key.is_none());
    }
    out.text("lang", view.lang.map_or_default(Lang::id), "");
    out.text("theme", view.theme.id(), Theme::default().id());
    // Last, because a later field is no longer assumed.
    let assumed = scenario.assumed.iter().map(|one| one.field()).collect::<Vec<_>>().join(",");
    // In an own scenario, the topics that `topics` adds are assumed unless this field says otherwise.
    out.put("assumed", &assumed, assumed.is_empty() && !(scenario.is_own && scenario.topic_count() > 2));
    (out.link, complete)
}

/// Writes how `rows` keys are read as Redis keys, and how they are tagged.
fn write_reading_and_tags(out: &mut Fields, scenario: &Scenario, rows: usize) {
    let redis = &scenario.redis;
    out.text("redis.keys", redis.reading.map_or("", Reading::id), "");
    // In a short list, every key has its own reading.
    let is_long = scenario.reading() == Reading::Auto && rows > SMALL_LIST as usize;
    out.put("redis.typed", &encode(&redis.typed_lines, PLAIN), !is_long || redis.typed_lines.is_empty());
    out.text("redis.tags", redis.tagging.is_on.map_or("", |is_on| if is_on { "on" } else { "off" }), "");
    out.text("redis.part", &redis.tagging.part.map_or_default(Part::id), "");
    for (field, entries) in
        [("redis.families", &redis.tagging.family_choices), ("redis.linked", &redis.tagging.linked_families)]
    {
        let encoded: Vec<_> = entries.iter().map(|text| encode(text.as_bytes(), PATTERN)).collect();
        out.put(field, &encoded.join(";"), encoded.is_empty());
    }
}

fn write_replay(out: &mut Fields, Replay { story, store, rollout, backlog, step }: &Replay) {
    out.text("story", story.id(), Story::default().id());
    out.text("lookup", store.map_or_default(Store::id), "");
    out.text("rollout", rollout.id(), Rollout::default().id());
    for (field, number) in [("backlog", backlog), ("records.step", step)] {
        out.put(field, &number.unwrap_or(0).to_string(), number.is_none());
    }
}

/// The commands of a link, and whether they are short enough for one.
pub(super) fn write_command(scenario: &Scenario) -> (String, bool) {
    let command = scenario.redis.command.as_deref().unwrap_or_default();
    // What is far too long need not be encoded to know it.
    let encoded = encode(command.get(..MAX_TEXT + 1).unwrap_or(command), PATTERN);
    let fits = encoded.len() <= MAX_TEXT;
    (encoded, fits)
}

/// The same of a layout.
pub(super) fn write_layout(scenario: &Scenario) -> (String, bool) {
    let layout = scenario.redis.layout.as_ref().map_or_default(layout::write);
    let fits = layout.len() <= MAX_TEXT;
    (encode(layout.as_bytes(), LAYOUT), fits)
}
