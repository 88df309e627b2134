//! The hash-tag what-if for complete Redis keys.

use copartition::{
    redis::slot,
    report::{Options, Report, attempt, redis::TaggingReport, report},
    say::{CsvForm, CsvPart, Voice, Words},
    scenario::{Lang, Scenario, link},
};

fn scenario(keys: &str, fields: &str) -> Scenario {
    let (scenario, issues) = link::read(&format!("v1:origin=own&topics=1&panel=redis&rows={keys}&{fields}"), None);
    assert!(issues.is_empty(), "{issues:?}");
    scenario
}

pub fn own(keys: &str, fields: &str) -> Report {
    report(&scenario(keys, fields), Vec::new())
}

/// Three keys for each id. Every fifth id is in another region.
pub fn shop(ids: u32) -> String {
    let keys = |id: u32| {
        ["cart", "user", "orders"].map(|kind| format!("shop:{}:{kind}:{id}", if id % 5 == 1 { "us" } else { "eu" }))
    };
    (17..17 + ids).flat_map(keys).collect::<Vec<_>>().join(";")
}

pub fn tagging(report: &Report) -> &TaggingReport {
    report.redis.tagging.as_deref().unwrap()
}

pub fn names(report: &Report) -> Vec<String> {
    report
        .redis
        .rows
        .iter()
        .map(|row| &row.keys[0])
        .map(|key| [&*key.before, &key.hashed, &key.after].concat())
        .collect()
}

pub fn text(report: &Report) -> String {
    let voice = Voice::new(report, &Words::of(Lang::En)).conditional();
    format!("{} {}", voice.sentence().plain(), voice.assumptions().plain())
}

#[test]
fn the_shared_id_is_tagged_in_keys_of_any_shape() {
    for (keys, tagged) in [
        ("cart:17;user:17:profile;config", "cart:{17};user:{17}:profile;config"),
        ("user:17:order:90;user:17:order:91;cart:17", "user:{17}:order:90;user:{17}:order:91;cart:{17}"),
        ("t:5:cart:17;user:17;t:5:cart:2024;user:2024", "t:5:cart:{17};user:{17};t:5:cart:{2024};user:{2024}"),
        (
            "hits:17:20261228;hits:17:20261229;hits:18:20261228",
            "hits:{17}:20261228;hits:{17}:20261229;hits:{18}:20261228",
        ),
        ("cart:maple;user:maple:profile", "cart:{maple};user:{maple}:profile"),
        ("cart_3f2a-9c1e;lock.3f2a-9c1e", "cart_{3f2a-9c1e};lock.{3f2a-9c1e}"),
        ("a{}:17;b:17;c:17", "a{}:17;b:{17};c:{17}"),
    ] {
        let report = own(keys, "redis.tags=on");
        assert_eq!(names(&report).join(";"), tagged);
        assert_eq!((report.answer.id.id(), tagging(&report).split), ("one-slot", 0), "{keys}");
        assert_eq!(names(&own(keys, "redis.tags=off")).join(";"), keys);
    }
    let by_position = own("cart:17;user:17;config", "redis.tags=on&redis.part=2");
    assert!(text(&by_position).contains("1 key lacks this part and is left alone."));
}

#[test]
fn a_guessed_grouping_is_no_problem_until_a_part_is_picked() {
    let answers =
        ["", "redis.part=id", "redis.tags=on", "redis.tags=on&redis.part=2"].map(|fields| own(&shop(5), fields));
    assert_eq!(answers.each_ref().map(|report| report.answer.id.id()), ["placed", "crossslot", "one-slot", "hot-tag"]);
    assert!(text(&answers[0]).contains("one MGET of them would fail"));
    assert!(text(&answers[3]).starts_with("The tag {eu} would put 12 of 15 keys in one slot."));
    let parts: Vec<_> = tagging(&answers[0]).parts.iter().map(|part| (&*part.id, &*part.text)).collect();
    assert_eq!(parts, [("1", "shop"), ("2", "eu"), ("3", "cart"), ("id", "17")]);
    assert!(answers[3].link.contains("redis.tags=on&redis.part=2"));
}

#[test]
fn switching_off_removes_existing_tags_unless_a_name_is_taken() {
    let keys = "{user:1}:cart;{user:1}:name;user:1:cart";
    assert!(tagging(&own(keys, "")).is_on);
    let off = own(keys, "redis.tags=off");
    assert_eq!(names(&off), ["{user:1}:cart", "user:1:name", "user:1:cart"]);
    assert_eq!((off.answer.id.id(), tagging(&off).collisions), ("crossslot", 1));
}

#[test]
fn without_a_shared_id_the_user_can_still_pick_a_part() {
    let keys = "user:1:name;user:2:name";
    assert!(text(&own(keys, "")).contains("No shared id was found"));
    assert_eq!(names(&own(keys, "redis.tags=on&redis.part=last")), ["user:1:{name}", "user:2:{name}"]);
}

#[test]
fn the_field_for_patterns_still_leaves_literal_keys_alone() {
    assert_eq!(own(&shop(5), "redis.keys=literal&tags=on").redis, own(&shop(5), "").redis);
}

#[test]
fn a_command_is_answered_for_the_new_names_and_keeps_its_text() {
    let command = "redis.command=PING%0A%0AMSET%20cart:17%20v:1%20user:17%20v:2";
    assert_eq!(own("", command).answer.id.id(), "crossslot");
    let tagged = own("", &format!("{command}&redis.tags=on"));
    assert_eq!((tagged.answer.id.id(), tagged.redis.command.rows[1].line), ("answered", 3));
    assert_eq!(tagged.redis.command.text, "PING\n\nMSET cart:17 v:1 user:17 v:2");
    assert!(text(&tagged).starts_with("If the keys are renamed, "));
}

#[test]
fn the_what_if_equals_typing_the_new_names_also_when_computed_in_slices() {
    let sliced = scenario(&shop(300), "redis.tags=on");
    while attempt(&sliced, &[], &Options::COMPLETE, 100).is_none() {}
    let what_if = report(&sliced, Vec::new());
    let typed = own(&names(&what_if).join(";"), "");
    assert_eq!((&what_if.redis.masters, &what_if.redis.hot_tags), (&typed.redis.masters, &typed.redis.hot_tags));
    assert_eq!(what_if, own(&shop(300), "redis.tags=on"));
    assert_eq!((tagging(&what_if).groups, tagging(&what_if).renamed), (300, 900));
}

#[test]
fn the_csv_has_the_exact_old_and_new_names() {
    let long = "x".repeat(300);
    let scenario = scenario(&format!("{long}:17;a%5Cb:17"), "redis.tags=on");
    let report = report(&scenario, Vec::new());
    let voice = Voice::new(&report, &Words::of(Lang::En).for_programs());
    let form = CsvForm { line_end: "\n", for_sheets: false };
    let csv = voice.csv(&scenario, &CsvPart::whole(voice.tables()[0]), form).unwrap();
    let slot = slot(b"17").get();
    let expected = format!("key,new key,slot,master\n{long}:17,{long}:{{17}},{slot},2\na\\b:17,a\\b:{{17}},{slot},2\n");
    assert_eq!(String::from_utf8(csv).unwrap(), expected);
}

#[test]
fn even_key_counts_point_to_size_and_traffic() {
    for fields in ["", "assumed=masters"] {
        let report = own(&shop(100), fields);
        assert!(text(&report).contains("Key counts show neither size nor traffic."));
        let verdict = Voice::new(&report, &Words::of(Lang::En)).verdict();
        assert_eq!(verdict.heading, "Next step");
        assert!(["--bigkeys", "--hotkeys"].iter().all(|flag| verdict.fixes[0].command.contains(flag)));
    }
}

#[test]
fn own_keys_without_patterns_are_drawn_with_the_assumed_default_ones() {
    let report = own("BBCA", "redis.keys=patterns");
    assert_eq!(report.redis.rows[0].keys.iter().map(|key| key.slot).collect::<Vec<_>>(), [9301, 7647]);
    assert!(text(&report).starts_with("Assuming keys like market:<key> and notif:<key>, "));
    assert_eq!(
        (report.answer.id.id(), Voice::new(&report, &Words::of(Lang::En)).all().charts.len()),
        ("assumed-value", 1)
    );
}

#[test]
fn in_a_small_list_a_word_with_one_digit_is_an_id() {
    assert_eq!(names(&own("user1:cart;user1:profile", "redis.tags=on")), ["{user1}:cart", "{user1}:profile"]);
    assert_eq!(tagging(&own("key1;key2", "redis.tags=on")).renamed, 0);
}

#[test]
fn unrelated_keys_leave_a_pair_its_tag_up_to_forty_keys() {
    for pair in ["bull:mail:wait;bull:mail:active", "user1:cart;user1:profile"] {
        let renamed = |count: u32| {
            let others: Vec<_> = (2..count).map(|id| format!("session:{}", 9_000 + id)).collect();
            tagging(&own(&format!("{pair};{}", others.join(";")), "redis.tags=on")).renamed
        };
        assert_eq!([12, 13, 40, 41].map(renamed), [2, 2, 2, 0], "{pair}");
    }
}

#[test]
fn up_to_twelve_unweighted_keys_are_hot_only_by_a_chosen_tag() {
    let keys = |count: u32| (0..count).map(|id| format!("shop:cart:{}", 100 + id)).collect::<Vec<_>>().join(";");
    let answer =
        |keys: &str, masters: u32| own(keys, &format!("redis.tags=on&redis.part=1&masters={masters}")).answer.id;
    for masters in [3, 16] {
        assert_eq!([2, 12, 13].map(|count| answer(&keys(count), masters)), ["hot-tag"; 3]);
        let typed = own(&keys(12).replace("shop", "{shop}"), &format!("masters={masters}"));
        assert_eq!(typed.answer.id.id(), "placed");
    }
    assert_eq!(answer(&(keys(2) + ",50"), 3), "hot-tag");
    let constant = "redis.keys=patterns&redis.a={app}:a:<key>&redis.b={app}:b:<key>";
    assert_eq!(["1;2;3", "1;2;3;4;5;6;7"].map(|ids| own(ids, constant).answer.id.id()), ["one-slot", "uneven-masters"]);
}

#[test]
fn a_part_is_tagged_only_if_the_new_name_has_it_in_braces() {
    let tagged = |keys, fields| {
        let report = own(keys, fields);
        tagging(&report).parts.iter().filter(|part| part.is_tagged).map(|part| part.text.clone()).collect::<Vec<_>>()
    };
    assert_eq!(tagged("jobs:pending;mail", "redis.tags=on"), [""; 0]);
    assert_eq!(tagged("jobs:pending;mail", "redis.tags=on&redis.part=2"), ["pending"]);
    assert_eq!(tagged("cart:{17};user:{17}", "redis.tags=off"), [""; 0]);
}

#[test]
fn the_busiest_slots_name_keys_that_are_in_them() {
    for row in own("m_acme;m_globex;cart:17", "redis.tags=on&redis.part=2").redis.slots {
        assert_eq!(slot(row.key.as_bytes()).get(), row.slot, "{}", row.key);
    }
}

#[test]
fn the_fix_of_a_command_keeps_its_tags_although_the_switch_was_off() {
    let command = "redis.command=RENAME%20cart:17%20user:17";
    for (switch, resets) in [("", false), ("&redis.tags=off", true)] {
        let fixes = own("", &format!("{command}{switch}")).panel_fixes;
        assert_eq!(fixes[0].edits.contains(&["redis.tags".into(), String::new()]), resets);
    }
}

#[test]
fn a_suggested_tag_names_the_key_that_it_would_overwrite() {
    let report = own("user:{1}:cart;user:1:cart;user:1:profile", "redis.tags=on");
    assert_eq!(names(&report), ["user:{1}:cart", "user:1:cart", "user:{1}:profile"]);
    assert!(text(&report).contains("user:1:cart would overwrite user:{1}:cart"), "{}", text(&report));
}

#[test]
fn a_family_has_its_braces_in_both_patterns() {
    let patterns = |keys, fields| -> Vec<_> {
        tagging(&own(keys, fields)).patterns.iter().map(|one| format!("{} {} {}", one.old, one.new, one.keys)).collect()
    };
    assert_eq!(patterns("left{pair};right{pair}", ""), ["left{pair} left{pair} 1", "right{pair} right{pair} 1"]);
    assert_eq!(patterns("a:{11};a:{12};b:{11}", "redis.tags=off"), ["a:{<id>} a:<id> 2", "b:{<id>} b:<id> 1"]);
}

#[test]
fn a_key_has_one_name_in_every_panel() {
    for fields in ["redis.tags=on", "redis.part=2&redis.tags=on", ""] {
        let expected = names(&own(&shop(5), fields));
        for panel in ["mapping", "load", "trace&trace.view=slot"] {
            let report = own(&shop(5), &format!("{fields}&panel={panel}"));
            assert_eq!(names(&report), expected);
            assert!(report.trace.and_then(|trace| trace.slot).is_none_or(|slot| slot.traced.key == expected[0]));
        }
    }
}
