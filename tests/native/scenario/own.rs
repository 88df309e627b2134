//! The user's own scenario (`origin=own`): it guesses no value, and joins no topics by itself.

use std::{fmt::Write, fs};

use copartition::{
    report::Report,
    say::{Piece, Said, Text, Voice, Words},
    scenario::{Lang, Panel, TopicId, link},
};

use crate::support::pasted_fields;

use crate::{say::preview::open, support::golden::golden};

const NEW: &str = "v1:origin=own&topics=1&rows=&assumed=a,a.client,members,masters";

fn own(fields: &str) -> Report {
    open(&format!("{NEW}&{fields}"))
}

fn pasted(file: &str) -> String {
    let Some(fields) = pasted_fields(fs::read(format!("tests/fixtures/observed/{file}")).unwrap()) else {
        panic!("{file}")
    };
    fields
}

fn say(report: &Report) -> Said {
    Voice::new(report, &Words::of(Lang::En)).all()
}

/// A text with its editable pieces in brackets.
fn fields(text: &Text) -> String {
    let piece = |piece: &Piece| match piece {
        Piece::Count { count: field, text } | Piece::Choose { choose: field, text } => format!("[{field}={text}]"),
        other => Text::from(other.clone()).plain(),
    };
    text.pieces().iter().map(piece).collect()
}

#[test]
fn the_canonical_link_keeps_the_origin_the_join_and_what_is_missing() {
    for (more, join, missing) in [
        ("", "none", &["a"][..]),
        ("a=6&topics=2", "none", &["b"]),
        ("b=8", "none", &["a"]),
        ("a=6&b=8&join=keyed", "keyed", &[]),
        ("a=6&topics=3&join=keyed", "keyed", &["b", "t3", "a.client", "b.client", "t3.client"]),
        ("topics=3&join=keyed&assumed=", "keyed", &[]),
    ] {
        let report = own(more);
        assert_json_eq!((report.settings.join, &report.missing[..]), (join, missing), "{more}");
        assert!(report.settings.is_own && !report.settings.example_keys && report.issues.is_empty(), "{more}");
        assert_eq!(open(&report.link), report, "{more}");
    }
    let (mut scenario, _) = link::read(&format!("{NEW}&b=12"), None);
    scenario.rearrange(&[TopicId::B, TopicId::A]);
    let swapped = open(&link::write(&scenario).0);
    assert_json_eq!((swapped.settings.join, swapped.settings.a.partitions, swapped.missing), ("none", 12, vec!["b"]));
    assert_eq!(open("v1:topics=1&rows=x&assumed=a,members").missing, []);
}

#[test]
fn tool_output_is_adopted_as_in_the_default_scenario() {
    for entry in fs::read_dir("tests/fixtures/observed/cases").unwrap() {
        let name = entry.unwrap().file_name().into_string().unwrap();
        let fields = pasted(&format!("cases/{name}"));
        let (own, default) = (own(&fields), open(&format!("v1:&{fields}")));
        let facts = |Report { settings, answer, .. }: &Report| {
            (settings.panel, answer.id, settings.topics, settings.a.clone(), settings.masters)
        };
        assert_eq!(facts(&own), facts(&default), "{name}");
        let is_join_error = name.starts_with("streams") || name.starts_with("ksql");
        assert_eq!(own.settings.join, if is_join_error { default.settings.join.id() } else { "none" }, "{name}");
        assert_eq!(open(&own.link).settings, own.settings, "{name}");
    }
    let first = own(&format!("a=24&members=5&{}", pasted("cases/cluster-check-1.txt")));
    let second = open(&format!("{}&{}&rows=x&panel=consumers", first.link, pasted("cases/bigkeys-1.txt")));
    assert_eq!((second.settings.a.partitions, second.consumers.members, second.missing.len()), (24, 5, 0));
}

#[test]
fn one_key_is_asked_about_and_then_answered() {
    let asked = own("rows=cust-88213");
    let said = say(&asked);
    assert_json_eq!((said.verdict.id, said.verdict.tone), ("missing-value", "random"));
    assert_eq!(said.sentence.lead.plain(), "cust-88213 goes to partition …");
    assert_eq!(fields(&said.sentence.counts), "of [a=] partitions, if written by [a.client=Java].");
    assert_eq!(said.verdict.fixes[0].command, "kafka-topics.sh --bootstrap-server localhost:9092 --describe");

    let answered = say(&own("rows=cust-88213&a=24&pin=cust-88213"));
    assert_eq!(answered.sentence.lead.plain(), "cust-88213 goes to partition 13");
    assert_eq!(fields(&answered.sentence.counts), "of [a=24] partitions, if written by [a.client=Java].");
    for said in [said, answered] {
        let next: Vec<_> = said.verdict.next.iter().map(|next| (next.panel, &*next.text)).collect();
        assert_eq!(next, [("redis", "In Redis Cluster, this key is in slot 7394.")]);
    }
}

#[test]
fn each_panel_asks_for_what_it_needs() {
    let missing = |more: &str| {
        let of = |panel: &Panel| {
            own(&format!("rows=x;y&{more}&panel={}", panel.id()))
                .missing
                .iter()
                .map(|setting| setting.field())
                .collect::<Vec<_>>()
                .join(",")
        };
        Panel::ALL.iter().map(of).collect::<Vec<_>>().join(" | ")
    };
    // Mapping, Producer, Alignment, Load, Consumers, Change, Trace, Redis, Plan, Lag, Records.
    assert_eq!(missing(""), "a |  |  | a | a,members | a | a |  | members | members | a");
    assert_eq!(
        missing("a=4&members=2&topics=3&join=keyed&assumed=b,t3"),
        "b,t3 | b,t3 | b,t3 | b,t3 | b,t3 | b,t3 | b,t3 |  | b,t3 | b,t3 | b,t3"
    );
    let plan = own("rows=x,5;y,3&a.client=java&members=2&panel=plan");
    assert_eq!(
        fields(&say(&plan).sentence.counts),
        "The plan is for [members=2] consumers and [plan.keys=changing keys]. my-topic is written by [a.client=Java]."
    );
    assert!(plan.plan.unwrap().current.is_none());
    let bound = own("rows=x;y&a.seen=x+1;y+3&a=4&assumed=a");
    assert!(bound.missing.is_empty() && say(&bound).assumed.plain().contains("at least 4"));
}

#[test]
fn nothing_that_is_said_depends_on_a_placeholder() {
    let words = Words::of(Lang::En);
    for (topics, placeholders, assumed) in [
        ("topics=1", ["a=6&members=3", "a=17&members=7"], "a,members"),
        ("topics=2&join=keyed&a=4", ["b=4&members=3", "b=9&members=2"], "b,members"),
        ("topics=3&join=keyed&a=4&b=4", ["t3=4&members=3", "t3=9&members=2"], "t3,members"),
        ("a=5&b=5&topics=2&join=keyed&assignor=roundrobin", ["members=1", "members=2"], "members"),
        ("a=6&b=8&topics=2&join=keyed", ["members=3", "members=14"], "members"),
    ] {
        // Records replays an assumed group size, and names it.
        for panel in Panel::ALL.iter().filter(|panel| **panel != Panel::Records) {
            let [one, other] = placeholders.map(|values| {
                let report = own(&format!("rows=w,9;x,2;y;z&{topics}&{values}&panel={}&assumed={assumed}", panel.id()));
                let voice = Voice::new(&report, &words);
                let said = voice.all();
                let counts = fields(&said.sentence.counts);
                assert!(
                    report.missing.iter().all(|setting| counts.contains(&format!("[{}=]", setting.field()))),
                    "{counts}"
                );
                let shown = said.charts.len() + said.legend.len() + said.tables.len() + said.notes.len();
                assert!(report.missing.is_empty() || shown + said.verdict.lights.len() + said.measures.len() == 0);
                assert!(report.missing.is_empty() || said.assumed.is_empty());
                (said.tables.iter().map(|id| voice.table(id)).collect::<Vec<_>>(), said)
            });
            assert_eq!(one, other, "{topics}, {}", panel.id());
        }
    }
}

/// The fields of a kcat sample, as the page sets them.
fn records(file: &str, partition: Option<&str>) -> String {
    let text = fs::read_to_string(format!("tests/fixtures/observed/{file}")).unwrap();
    let cells = || text.lines().map(|line| line.split('\t').collect::<Vec<_>>());
    let rows: Vec<_> = cells().map(|cells| cells[1].to_owned()).collect();
    let seen: Vec<_> = cells()
        .map(|cells| [cells[1], partition.unwrap_or(cells[2]), cells[3], cells[3], cells[4], cells[4]].join("+"))
        .collect();
    format!("rows={}&a.seen={}", rows.join(";"), seen.join(";"))
}

/// Each kind of input with a name, as a canonical link.
fn inputs() -> Vec<(&'static str, String)> {
    let keys = "rows=acme,60;globex,9;initech,8;umbrella,7;hooli,6&a=6&a.client=java&members=3";
    let add = |link: &str, fields: &str| open(&format!("{link}&{fields}")).link;
    let group = add(NEW, &pasted("kafka/hotlag-describe-1.txt"));
    let sampled = add(&group, &records("kcat-partition-0.txt", None));
    // The same records, as if they were read from the group's hot partition.
    let hot = add(&group, &records("kcat-partition-0.txt", Some("3")));
    let all = format!("{}&a=12&members=3", records("kafka/fewkeys-sampleall-1.txt", None));
    vec![
        ("nothing", add(NEW, "a=6&members=3")),
        ("one key", add(NEW, "rows=cust-88213&a=24&members=3")),
        ("keys", add(NEW, keys)),
        ("keys, joined", add(NEW, &format!("{keys}&b=8&join=keyed"))),
        ("keys, not joined", add(NEW, &format!("{keys}&b=8"))),
        ("keys, three topics", add(NEW, &format!("{keys}&b=6&t3=8&join=keyed"))),
        ("keys, three topics, not joined", add(NEW, &format!("{keys}&b=6&t3=8"))),
        ("records", add(NEW, &all)),
        ("records, not joined", add(NEW, &format!("{all}&b=8"))),
        ("group", group),
        ("group and one partition", sampled),
        ("group and its hot partition", hot),
        ("group of several topics", add(NEW, &pasted("cases/group-many-topics-1.txt"))),
        ("keys, custom partitioner", add(NEW, &format!("{keys}&b=6&join=keyed&a.client=custom&b.client=custom"))),
        ("topic description", add(NEW, &pasted("cases/topics-describe-1.txt"))),
        ("configuration", add(NEW, &pasted("../input/cases/config-spring-1.properties"))),
        ("Redis output", add(NEW, &pasted("cases/cluster-check-1.txt"))),
    ]
}

#[test]
fn every_panel_answers_every_kind_of_input_or_says_what_to_add() {
    let (mut out, languages) = (String::new(), [Lang::En, Lang::Id].map(Words::of));
    for (name, link) in inputs() {
        writeln!(out, "{name}").unwrap();
        for panel in Panel::ALL {
            let (report, case) = (open(&format!("{link}&panel={}", panel.id())), format!("{name}, {}", panel.id()));
            let [english, indonesian] = languages.each_ref().map(|words| Voice::new(&report, words).all());
            for Said { sentence, .. } in [&english, &indonesian] {
                let text = sentence.plain() + &sentence.counts.plain();
                assert!(
                    !sentence.lead.is_empty() && !text.contains(['{', '}']) && !text.contains("own."),
                    "{case}: {text}"
                );
            }
            let Said { sentence, verdict, charts, tables, assumed, .. } = english;
            let text = [&sentence.lead, &sentence.counts, &sentence.rest, &assumed].map(fields).join(" | ");
            let charts: Vec<_> = charts.iter().map(|chart| chart.id).collect();
            // The assignment needs no keys, and Load charts a partial sample under its caveat.
            let lacks_data = match verdict.id {
                "no-keys" => *panel != Panel::Consumers,
                "partial-sample" => *panel != Panel::Load,
                id => ["needs-keys", "missing-value", "nothing-seen", "no-model"].contains(&id),
            };
            let says_how = !sentence.rest.is_empty() || !verdict.fixes.is_empty() || verdict.advice.is_some();
            assert!(!lacks_data || (charts.is_empty() && says_how), "{case}: {text}");
            // Without keys, Mapping draws the possible pairs of partitions, which have no table.
            if !charts.is_empty() && (charts != ["mapping"] || report.keys.distinct > 0) {
                let table = Voice::new(&report, &languages[0]).first_table(1);
                assert!(table.is_some_and(|table| !table.rows.is_empty()), "{case} has a chart of nothing");
            }
            if report.settings.join == "none" {
                let is_pair_check = |id| ["key", "count", "partitioner", "consumers"].contains(&id);
                assert!(
                    !text.contains("oin misses") && !verdict.lights.iter().any(|light| is_pair_check(light.id)),
                    "{case}"
                );
            }
            let text = text.trim_end_matches([' ', '|']);
            writeln!(out, "  {}, {} {charts:?} {tables:?}: {text}", panel.id(), verdict.id).unwrap();
            for step in verdict.fixes.iter().map(|fix| &fix.title).chain(&verdict.advice) {
                writeln!(out, "    > {step}").unwrap();
            }
            for next in &verdict.next {
                writeln!(out, "    {}: {}", next.panel, next.text).unwrap();
            }
        }
    }
    golden("said/inputs.en.txt", &out);
}

#[test]
fn a_sample_of_the_hot_partition_is_used_and_not_taken_for_the_whole_topic() {
    let (_, link) = inputs().into_iter().find(|(name, _)| *name == "group and its hot partition").unwrap();
    let consumers = say(&open(&format!("{link}&panel=consumers")));
    assert!(consumers.sentence.rest.plain().contains("In the sample, merchant-17 has 79.8%"));
    assert!(consumers.verdict.fixes.is_empty() && consumers.verdict.next.iter().any(|next| next.panel == "load"));
    for panel in ["plan", "lag&rate=100&capacity=50", "consumers&observed.view=computed"] {
        let report = open(&format!("{link}&panel={panel}"));
        let said = say(&report);
        assert!(
            said.verdict.id == "partial-sample" && said.charts.is_empty() && report.panel_fixes.is_empty(),
            "{panel}"
        );
        assert!(said.verdict.fixes[0].command.starts_with("kcat -b localhost:9092 -C -t hot-carts -o"), "{panel}");
    }
}

#[test]
fn a_lower_bound_of_the_partition_count_is_not_taken_for_the_count() {
    // Java puts both keys there, so the records do not refute the computed answer.
    let sample = "rows=tenant-beta;tenant-lima&a.seen=tenant-beta+1;tenant-lima+1&a=2";
    let lead = |assumed: &str| say(&own(&format!("{sample}&assumed={assumed}"))).sentence.lead.plain();
    assert_eq!(lead("a,a.client"), "The sample does not show the partition count.");
    assert_eq!(lead("a.client"), "Both keys go to partition 1.");
}

#[test]
fn topics_that_are_not_joined_get_no_join_verdict() {
    for (panel, answer) in [("mapping", "placed"), ("alignment", "not-joined")] {
        let said = say(&own(&format!("rows=BBCA;UNVR&a=6&b=8&panel={panel}")));
        assert_eq!(said.verdict.id, answer);
        assert_eq!(said.sentence.lead.plain(), "1 of 2 keys has the same partition number in both topics.");
        assert!(said.sentence.rest.plain().contains("“Joined by key”") && said.verdict.fixes.is_empty());
    }
}
