//! The result line of a captioned figure. Where a count would not tell the whole result, it is the lead of the headline.

use alloc::string::ToString;

use crate::{
    report::{
        Answer, Report,
        kind::VerdictKind,
        panel::{self, load::LoadAnswer, mapping::MappingAnswer, records::RecordsAnswer},
        simple_chart::is_about_pairs,
        trace::HashStep,
    },
    say::{
        Text, Voice, all_clear, assumed, conditional,
        panel::{asks_for_input, diagnoses_cluster_output, is_editable, redis::counts, yields_to_records},
    },
    scenario::{
        Panel,
        replay::{Rollout, Store},
        trace::TraceView,
    },
};

pub(super) fn result(voice: &Voice) -> Text {
    let is_undecided = [Answer::MISSING_VALUE, Answer::UNCONFIRMED].contains(&voice.report.answer);
    if diagnoses_cluster_output(voice) || asks_for_input(voice) || is_undecided || yields_to_records(voice) {
        return voice.sentence().lead;
    }
    let has_condition = voice.is_conditional && is_editable(voice) && !conditional::conditions(voice).is_empty();
    let line = match voice.panel {
        // The headline states the condition or the reservation.
        _ if has_condition || voice.report.leading_concern(voice.panel).is_some() => None,
        Panel::Mapping => mapping(voice),
        Panel::Load => load(voice),
        Panel::Redis => counts::overloaded_result(voice).or_else(|| redis(voice)),
        Panel::Trace => flipped_bits(voice),
        Panel::Records => resize(voice).or_else(|| join(voice)),
        _ => None,
    };
    let alignment = &voice.report.alignment;
    let counts_mismatches = voice.panel == Panel::Mapping && line.is_some() && alignment.keys_together < alignment.keys;
    if let Some(deciding) = all_clear::explanation(voice).filter(|_| !voice.report.pending.is_empty()) {
        return Text::join([line.unwrap_or_else(|| voice.sentence().lead), deciding]);
    }
    if line.is_none() && voice.is_conditional && is_editable(voice) {
        return Text::join([voice.sentence().lead, assumed::caveat(voice)]);
    }
    // Partitions differ whichever consumers read them.
    let assumptions = if counts_mismatches { assumed::without_group } else { assumed::all };
    // The figure has no small print, and no fields that would mark what is assumed.
    let remark = voice.report.settings.is_own.then(|| assumptions(voice));
    Text::join([line.unwrap_or_else(|| voice.sentence().lead)].into_iter().chain(remark))
}

fn mapping(voice: &Voice) -> Option<Text> {
    let Report { alignment, keys, settings, .. } = voice.report;
    let MappingAnswer::Verdict(verdict) = panel::mapping::answer(voice.report) else { return None };
    let (matching, compared) = (alignment.keys_together, alignment.keys);
    let id = match verdict {
        VerdictKind::Aligned => "caption.mapping",
        VerdictKind::AlignedByLuck => "caption.mapping.luck",
        VerdictKind::SplitByConsumers => "caption.mapping.split",
        VerdictKind::CountDiffers | VerdictKind::HashDiffers | VerdictKind::BytesDiffer if matching < compared => {
            "caption.mapping"
        }
        _ => return None,
    };
    if settings.topics > 2 || compared == 0 || keys.has_only_record_counts || voice.report.has_foreign_key_join() {
        return None;
    }
    if let [row] = &keys.rows[..]
        && compared == 1
        && row.key_b.is_none()
    {
        let values = values![
            key = voice.short_key(row.key.as_deref()),
            a = row.a?.to_string(),
            b = row.b?.to_string(),
            topicA = voice.topic_name(&settings.a),
            topicB = voice.topic_name(&settings.b),
        ];
        return Some(voice.message_with("caption.mapping.key", &values));
    }
    (compared > 1).then(|| voice.plural_message(id, &values![n = matching, m = compared], matching))
}

/// Where the traced key goes, and how the comparison key changes its hash.
fn flipped_bits(voice: &Voice) -> Option<Text> {
    let trace =
        voice.report.trace.as_ref().filter(|trace| trace.view == Some(TraceView::Hash) && voice.report.is_single())?;
    let hash = trace.a.hashing.as_ref()?.states.iter().find(|state| state.step == HashStep::Hash)?;
    let flipped = voice.message_with("caption.flipped", &values![n = hash.compared.as_ref()?.flipped]);
    Some(Text::join([voice.sentence().lead, flipped]))
}

fn load(voice: &Voice) -> Option<Text> {
    let (load, units) = (voice.report.load.a.all_traffic(), voice.report.load.units.as_ref());
    let is_known = match panel::load::answer(voice.report) {
        LoadAnswer::Measured(_) => true,
        // A count of these records claims nothing about the whole topic.
        LoadAnswer::SmallSample => units.is_some_and(|units| units.total > 1),
        _ => false,
    };
    if !is_known || !voice.report.is_single() || load.spread_weight > 0.0 {
        return None;
    }
    let ratio = voice.words.ratio(load.max_over_mean);
    Some(match units.filter(|units| !units.may_be_percentages) {
        Some(units) => {
            let busiest = units.partitions.get(load.busiest? as usize)?.records;
            voice.message_with("caption.load", &values![n = busiest, m = units.total, ratio = ratio])
        }
        None => {
            voice.message_with("caption.load.share", &values![share = voice.percent(load.busiest_share), ratio = ratio])
        }
    })
}

fn redis(voice: &Voice) -> Option<Text> {
    let (together, pairs) = (voice.report.redis.keys_in_one_slot, voice.report.redis.input_keys);
    // The reader's pair is drawn, but not counted.
    let id = if voice.report.your_redis_row().is_some() { "caption.redis.others" } else { "caption.redis" };
    let count = voice.plural_message(id, &values![n = together, m = pairs], together);
    let effect = voice.message(if together < pairs { "caption.redis.split" } else { "caption.redis.together" });
    (is_about_pairs(voice.report) && pairs > 1).then(|| Text::join([count, effect]))
}

/// The outcome of the whole replay, at every step.
fn join(voice: &Voice) -> Option<Text> {
    let has_one_store =
        voice.report.consumers.present.len() == 1 && voice.report.records.as_ref()?.store == Store::Consumer;
    let id = match panel::records::answer(voice.report) {
        RecordsAnswer::LookupsHit => "caption.join.hit",
        RecordsAnswer::LookupsHitByLuck if has_one_store => "caption.join.alone",
        RecordsAnswer::LookupsHitByLuck => "caption.join.luck",
        RecordsAnswer::LookupsMiss => "caption.join.miss",
        _ => return None,
    };
    Some(voice.message_with(id, &values![share = voice.percent(panel::records::miss_share(voice.report))]))
}

fn resize(voice: &Voice) -> Option<Text> {
    let records = voice.report.records.as_ref()?;
    let resize = records.resize.as_ref()?;
    let id = match (panel::records::answer(voice.report), resize.rollout) {
        (RecordsAnswer::StaleValue, _) => "caption.resize.stale",
        (RecordsAnswer::OrderKeptByLuck, _) => "caption.resize.luck",
        (_, Rollout::Now) => "caption.resize.stays",
        (_, Rollout::Drain) => "caption.resize.drain",
        (_, Rollout::NewTopic) => "caption.resize.newTopic",
    };
    let [from, to] = records.counts;
    let values = values![
        key = voice.short_key(Some(&resize.key)),
        topic = voice.topic_name(records.topic(&voice.report.settings)),
        from = from,
        to = to,
    ];
    if !records.is_count_suggested {
        return Some(voice.message_with(id, &values));
    }
    if voice.report.is_as_given() {
        return Some(voice.with_variant("@would").message_with(id, &values));
    }
    let outcome = voice.with_variant("@if").message_with(id, &values);
    Some(conditional::under(voice, voice.message_with("resize.if", &values), &outcome))
}
