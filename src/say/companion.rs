//! The captions of the small charts that accompany Mapping, Alignment and Load.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use serde::Serialize;

use super::{
    Text, Voice,
    panel::{diagnoses_cluster_output, mapping::bars, redis::counts},
};
use crate::{
    report::{
        Origin,
        dependency::Need,
        panel::{self, load::LoadAnswer},
        redis::switch::TagSwitch,
    },
    scenario::{Panel, TopicId},
};

/// Each panel with its small chart. A panel's place goes to Mapping while it is open, so that the other one stays put.
const COMPANIONS: [(Panel, &str); 2] = [(Panel::Alignment, "matrix-small"), (Panel::Load, "load-small")];
const MAPPING: (Panel, &str) = (Panel::Mapping, "mapping-small");

/// A small chart of a panel that is not open.
#[derive(Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct Companion {
    /// The id of its panel.
    pub panel: &'static str,
    /// The id of its chart.
    pub chart: &'static str,
    /// Its result, in a few words.
    pub caption: String,
    /// What the result assumes; may be empty.
    pub remark: String,
    /// Whether it shows a load that is hot whatever the assumed values are.
    pub is_hot: bool,
    /// The hash-tag switch of Redis.
    pub(crate) tags: Option<TagSwitch>,
}

impl Companion {
    /// The companions of the open panel; empty if it has none. `redis` words the report of the Redis tab.
    pub(crate) fn all(voice: &Voice, redis: Option<&Voice>) -> Vec<Self> {
        let applies = |panel| panel != Panel::Alignment || !voice.report.is_single();
        let has_companions = matches!(voice.panel, Panel::Mapping | Panel::Alignment | Panel::Load);
        // Mapping and Load are then the same chart, and Alignment needs two topics.
        let is_only_chart = voice.report.maps_as_load();
        if !has_companions || is_only_chart || !applies(voice.panel) || diagnoses_cluster_output(voice) {
            return Vec::new();
        }
        let shown = COMPANIONS.into_iter().map(|one| if one.0 == voice.panel { MAPPING } else { one });
        let companion = |(panel, chart): (Panel, _)| Self {
            panel: panel.id(),
            chart,
            caption: caption(voice, panel).plain(),
            is_hot: panel::answering(voice.report, panel) == Panel::Load
                && panel::answer(voice.report, panel).is_problem(),
            remark: String::new(),
            tags: None,
        };
        shown.filter(|(panel, _)| applies(*panel)).map(companion).chain(redis.map(Self::of_redis)).collect()
    }

    fn of_redis(voice: &Voice) -> Self {
        let is_hot = panel::redis::hot_master(voice.report).is_some();
        let without_groups = || voice.message(if is_hot { "companion.hotMaster" } else { "companion.noGroups" });
        Self {
            panel: Panel::Redis.id(),
            chart: "slots-small",
            caption: counts::shared_slots(voice).unwrap_or_else(without_groups).plain(),
            remark: counts::assumed_prefixes(voice).unwrap_or_default().plain(),
            is_hot,
            tags: Some(voice.report.tag_switch()),
        }
    }
}

fn caption(voice: &Voice, panel: Panel) -> Text {
    let report = voice.report;
    let is_assumed = !report.is_as_given()
        && panel::dependencies(report, panel)
            .iter()
            .any(|one| one.need >= Need::Verdict && report.origin(one.setting) == Origin::Assumed);
    let is_refuted = panel::answering(report, panel) != panel;
    let voice = &if is_assumed || is_refuted { voice.with_variant("@if") } else { voice.clone() };
    if report.has_no_records() {
        voice.message(if panel == Panel::Mapping { "companion.possible" } else { "companion.noKeys" })
    } else if panel == Panel::Load {
        load(voice)
    } else {
        placement(voice, panel)
    }
}

fn placement(voice: &Voice, panel: Panel) -> Text {
    let report = voice.report;
    let (compared, matching) = (report.alignment.keys, report.alignment.keys_together);
    if compared == 0 {
        voice.message("companion.notFixed")
    } else if report.is_single() {
        let count = report.settings.a.partitions;
        voice.message_with("companion.used", &values![n = count - report.load.a.empty_partitions, m = count])
    } else if report.keys.counts_rows
        || (panel == Panel::Mapping && report.has_mapping_bars() && bars::shows_traffic(voice))
    {
        let share = voice.percent(report.alignment.share_weight);
        voice.message_with("companion.traffic", &values![share = share])
    } else if panel == Panel::Mapping || matching == compared || !report.marks_mismatches(panel) {
        voice.plural_message("companion.matching", &values![n = matching, m = compared], compared)
    } else {
        voice.plural_message("companion.misaligned", &values![n = compared - matching, m = compared], compared)
    }
}

fn load(voice: &Voice) -> Text {
    let id = voice.report.load.hotter_topic().unwrap_or(TopicId::A);
    let load = voice.report.load.topic(id);
    match panel::load::answer(voice.report) {
        LoadAnswer::NoKeys => voice.message("companion.noLoad"),
        LoadAnswer::Spread => voice.message("companion.notFixed"),
        LoadAnswer::PartialSample | LoadAnswer::OnePartitionSample => voice.message("companion.partial"),
        LoadAnswer::SmallSample if !load.is_unique => voice.message("companion.smallSample"),
        LoadAnswer::SmallSample => {
            let most = voice.topics().flat_map(|topic| &topic.load.rows).map(|row| row.keys).max();
            voice.count_if_any("companion.most", most.unwrap_or(0))
        }
        LoadAnswer::Measured(_) => {
            let values = values![
                n = load.busiest.unwrap_or(0).to_string(),
                topic = id.select("A", "B"),
                share = voice.percent(load.busiest_share)
            ];
            voice.message_with("companion.busiest", &values)
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::report::redis::switch::SwitchPosition;
    use alloc::{format, string::String, vec::Vec};

    use super::Companion;
    use crate::{
        report::{redis::beside, report},
        say::{Voice, Words},
        scenario::{Lang, link},
    };

    const OWN: &str = "v1:origin=own&join=keyed&rows=maple;birch;cedar;willow;aspen";

    fn captions(text: &str) -> Vec<String> {
        let report = report(&link::read(text, None).0, Vec::new());
        let all = Companion::all(&Voice::new(&report, &Words::of(Lang::En)), None);
        all.iter().map(|one| format!("{}{} {}", one.panel, if one.is_hot { "!" } else { ":" }, one.caption)).collect()
    }

    #[test]
    fn each_of_the_three_panels_shows_the_other_two() {
        assert_eq!(captions("v1:"), ["alignment: 9 of 10 keys misaligned", "load! Partition 0 of A: 54%"]);
        assert_eq!(captions("v1:panel=load"), ["alignment: 9 of 10 keys misaligned", "mapping: 1 of 10 keys matching"]);
        assert_eq!(captions("v1:topics=1"), ["load! Partition 0 has 54%"]);
        assert_eq!(captions("v1:panel=consumers"), [""; 0]);
        assert_eq!(captions("v1:topics=1&workload=uniform&keys=100&events=1000"), [""; 0]);
    }

    #[test]
    fn without_keys_the_small_mapping_says_what_its_lines_are() {
        let captions = captions("v1:origin=own&rows=&panel=load");
        assert_eq!(captions, ["alignment: No keys yet", "mapping: No keys yet: possible routes"]);
    }

    /// The caption, the remark, the sign and the switch; `None` if there is no small chart of Redis.
    fn redis(text: &str) -> Option<String> {
        let (scenario, words) = (link::read(text, None).0, Words::of(Lang::En));
        let beside = beside::report(&scenario)?;
        let Companion { caption, remark, is_hot, tags, .. } = Companion::of_redis(&Voice::new(&beside, &words));
        let tags = tags?;
        let marks = [(is_hot, " hot"), (tags.position == SwitchPosition::On, " on"), (tags.next.is_none(), " idle")];
        Some(format!(
            "{caption} ({remark}) {}{}",
            tags.field,
            marks.map(|(is, mark)| if is { mark } else { "" }).concat()
        ))
    }

    #[test]
    fn redis_counts_the_pairs_or_groups_of_its_tab() {
        let assumed = "(Assumed prefixes user: and cart:) redis.tags";
        for (fields, expected) in [
            ("", "0 of 10 pairs share a slot () tags".into()),
            ("origin=own&redis.keys=auto&rows=ann;bob", format!("0 of 2 pairs share a slot {assumed}")),
            (
                "origin=own&redis.keys=auto&rows=ann;bob&a.salt=4&tags=on",
                format!("2 of 2 pairs share a slot {assumed} on"),
            ),
            (
                "origin=own&redis.keys=auto&rows=acme,70;b;c;d&tags=on",
                format!("4 of 4 pairs share a slot {assumed} hot on"),
            ),
            (
                "origin=own&redis.keys=auto&rows=ann;a:17;b:17&redis.a=x:<key>",
                "0 of 2 groups share a slot () redis.tags".into(),
            ),
            ("origin=own&rows=ann;bob", "No related keys () redis.tags idle".into()),
        ] {
            assert_eq!(redis(&format!("v1:{fields}")), Some(expected), "{fields}");
        }
    }

    #[test]
    fn redis_is_shown_for_up_to_40_keys_and_no_command() {
        assert!(redis("v1:patterns=k-<1..40>").is_some());
        for fields in
            ["patterns=k-<1..41>", "origin=own&rows=", "redis.command=GET%20a", "columns=x+y&rows=a+b", "panel=plan"]
        {
            assert_eq!(redis(&format!("v1:{fields}")), None, "{fields}");
        }
    }

    #[test]
    fn the_caption_of_mapping_has_the_unit_of_its_bars() {
        let mapping = |fields| captions(&format!("{OWN}&patterns=k-<1..99>&{fields}")).concat();
        assert!(mapping("panel=load&rows=hot,900").contains("of the traffic matches"));
        assert!(mapping("panel=alignment&rows=hot,900").contains("of 100 keys matching"));
        assert!(mapping("panel=load&rows=plain").contains("of 100 keys matching"));
    }

    #[test]
    fn a_small_sample_and_an_assumed_value_get_no_verdict() {
        let assumed = captions(&format!("{OWN}&b=6&assumed=a.client"));
        assert_eq!(assumed, ["alignment: 5 of 5 keys would match", "load: At most 2 keys per partition"]);
        assert!(captions(&format!("{OWN}&rows=hot,90;cold,1&assumed=a"))[1].starts_with("load:"));
    }
}
