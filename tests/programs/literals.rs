//! The structs of d84342d8 that callers can write as full literals, apart from results in `report`, `say`, `survey` and `observed`.
//! None may gain a field. The test is that this file compiles.

use ::copartition::{assignor, bulk, change, chart, copartition, data, input, partitioner, redis, say, scenario, skew};

macro_rules! exhaustive {
    ($($($name:ident)::+ { $($field:ident),* })*) => {
        $(const _: fn($($name)::+) = |$($name)::+ { $($field: _),* }| ();)*
    };
}

exhaustive! {
    assignor::Assignment { held }
    assignor::Group { topics, members, leader }
    assignor::Held { partition, member }
    assignor::Member { id, subscriptions, owned, generation, instance_id, rack }
    assignor::Partition { topic, number }
    assignor::Topic { name, partitions, id, racks, order, weights }
    assignor::catalog::Row { assignor, users }
    assignor::catalog::User { client, name, versions, default_in, config }
    assignor::measure::Cooperative { first, revoked, second }
    assignor::measure::Move { partition, from, to }
    assignor::measure::Numbers { both, together }
    bulk::Counted { at, elsewhere }
    change::Moved { keys, weight, keys_moved, weight_moved }
    chart::Before { report, gone }
    chart::Forced { canvas, text, mark, gray }
    chart::Look { width, height, dark, forced, labels, hover, pin, focus, before }
    chart::Theme { surface, chrome, sunken, line, line2, edge, ink, ink2, ink3, off, off_tint, off_mid, text_on_off, on,
        on_tint, on_mid, text_on_on, hues, rest, hue_text, rest_text }
    chart::surface::Heat { place, size, columns, ground, cells }
    copartition::Alignment { keys, weight, keys_together, weight_together }
    copartition::Cell { a, b, keys, weight }
    copartition::Pair { a, b, weight }
    data::Choice { columns, weight }
    data::Doubt { column, key, number }
    data::Note { code, count, lines }
    data::ReadColumn { place, name }
    data::Reading { form, key, weight, partition, columns, rows, passed, unread, cut, doubt }
    data::Sight { key, partition, offset, time }
    data::UnknownColumn { given, columns }
    input::snapshot::Group { name, assignor, is_rebalancing, members }
    input::snapshot::Master { address, slots, keys, keys_by_slot, cpu_by_slot, scanned }
    input::snapshot::Member { id, partitions }
    input::snapshot::Offsets { time, end, committed }
    input::snapshot::Topic { name, is_compacted, earliest, readings }
    partitioner::Partitioner { id, rule, takes, null_key, empty_key }
    partitioner::Trace { hashed, digest, signed, divisor, remainder, partition }
    partitioner::catalog::Alias { id, client, run, has_default, offers, config, null_key, empty_key, format }
    partitioner::catalog::Offer { row, word }
    partitioner::catalog::Row { id, client, name, group, versions, default_in, config, rule, takes, null_key, empty_key,
        flaw }
    redis::answer::Answer { reason, text, slot, master, keys }
    redis::answer::KeyAt { command, word }
    redis::change::Change { after, moves, stopped }
    redis::change::Move { from, to, slots, ranges }
    redis::client::Client { id, name, splits, refuses, crossslot, pipeline, transaction, keyslot, slots }
    redis::cluster::Cluster { masters, open, full_coverage }
    redis::cluster::Master { address, ranges }
    redis::cluster::OpenSlot { slot, from, to }
    redis::topology::Issue { line, code }
    redis::typed::Line { number, words }
    say::CsvForm { line_end, for_sheets }
    scenario::Change { count, of_b }
    scenario::Choices { panels, langs, themes, measures, joins, formats, schema_formats, workloads, redis_clients,
        redis_servers, newest_redis, presets, max_partitions, max_topics, max_masters, max_members, max_steps,
        max_more_patterns, min_slots, max_salt, max_link_rows, max_link_text }
    scenario::Consumers { members, assignor, steps, step }
    scenario::Drawn { workload, events, seed }
    scenario::Given { rows, seen }
    scenario::Issue { field, code, given, kept, count, lines }
    scenario::Keyed { columns, salt, hot_only }
    scenario::Named { id, name }
    scenario::OtherTopic { topic, seen }
    scenario::PresetChoice { id, link, source }
    scenario::Redis { masters, layout, tags, pattern_a, pattern_b, more_patterns, command, node, client, server }
    scenario::Row { key, weight }
    scenario::Scenario { data, drawn, rows, a, b, others, single, is_own, assumed, explicit, literal_keys, seen, join,
        change, plan, replay, trace, yours, load_of_b, consumers, share_group, redis, view, observed }
    scenario::Sighting { key, partition, records, offsets, times }
    scenario::Topic { name, partitions, shards, client, format, schema, pattern, null_share, keyed }
    scenario::View { panel, measure, slots, pin, lang, theme }
    scenario::Written { format, pattern }
    scenario::plan::Phase { partitions, consumers, rate, capacity, salt, hot_only, columns }
    scenario::plan::Plan { rate, capacity, stable_keys, new_topic, history }
    scenario::preset::Preset { id, link, source }
    skew::Load { partitions }
    skew::PartitionLoad { keys, weight }
}
