//! What a fix's title and preview tell the user is true of the scenario after Apply.

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Write,
};

use copartition::{
    report::Report,
    say::{SaidFix, Sentence, Voice, Words},
    scenario::{Lang, Panel},
};
use proptest::{prelude::*, sample::select, strategy::ValueTree, test_runner::TestRunner};

use super::preview::{apply, open};

const IDS: [&str; 5] = ["a", "b", "t3", "t4", "t5"];
const PANELS: &[&str] = &[
    "mapping",
    "mapping",
    "alignment",
    "trace",
    "records",
    "consumers",
    "load",
    "load",
    "plan",
    "plan",
    "lag",
    "change",
];
const KEYS: &[&str] = &[
    "101,700;102,100;103,50;104,50;105,40;106,30;107,30",
    "11,30;12,25;13,22;14,20;15,20;16,18;17,15;18,12;19,10;20,10;21,9;22,5",
    "1,400;2,350;3,20;4,20;5,20",
    "7,5;8,5",
];
const HOT_KEY: &str = "v1:origin=own&topics=1&a=6&a.name=orders&rows=globex,700;acme,100;c,50;d,50;e,40;f,30;g,30";

/// Links of one to five topics. Half of them have assumed clients.
fn scenarios() -> impl Strategy<Value = String> {
    let topic = (
        select(&[4, 4, 4, 6, 6, 3][..]),
        select(&["java", "java", "java", "java", "librdkafka", "sarama"][..]),
        select(&["text", "text", "text", "text", "text", "text", "text", "long"][..]),
        prop::bool::weighted(0.6),
    );
    let group = (2..5, select(&["range", "range", "roundrobin"][..]), select(&[300, 450, 700][..]));
    let options = select(&["", "", "&plan.keys=stable", "&plan.keys=stable&change=8", "&join=none"][..]);
    (prop::collection::vec(topic, 1..=5), select(PANELS), select(KEYS), group, options, any::<bool>()).prop_map(
        |(topics, panel, keys, (members, assignor, capacity), options, has_assumed)| {
            let mut link = format!("v1:origin=own&topics={}&join=keyed&panel={panel}&rows={keys}", topics.len());
            write!(link, "&members={members}&assignor={assignor}&rate=1000&capacity={capacity}{options}").unwrap();
            let mut assumed = Vec::new();
            for (id, (count, client, format, is_assumed)) in IDS.iter().zip(topics) {
                write!(link, "&{id}={count}&{id}.name=topic-{id}&{id}.format={format}").unwrap();
                if has_assumed && is_assumed {
                    assumed.push(format!("{id}.client"));
                } else {
                    write!(link, "&{id}.client={client}").unwrap();
                }
            }
            format!("{link}&assumed={}", assumed.join(","))
        },
    )
}

/// The verdict that a reader takes from a preview.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Claim {
    Solved,
    Problem,
}

fn claim(preview: &Sentence) -> Claim {
    const PROBLEMS: [&str; 4] = ["A problem would remain", "another step", "lag would grow", "never drain"];
    if PROBLEMS.iter().any(|phrase| preview.plain().contains(phrase)) { Claim::Problem } else { Claim::Solved }
}

/// A report with its assumed values confirmed, and with one of its panels open.
fn confirmed(report: &Report, panel: Panel) -> Report {
    open(&format!("{}&assumed=&panel={}", report.link, panel.id()))
}

/// Whether the join has a problem, whichever two topics are compared.
fn is_join_broken(report: &Report) -> bool {
    ["off", "luck"].contains(&confirmed(report, Panel::Mapping).answer.tone.id())
}

/// The verdict after Apply. The fixes of the panels that compare topics are for the join, so its verdict counts too.
fn verdict(applied: &Report) -> Claim {
    let is_about_join = !matches!(applied.panel(), Panel::Load | Panel::Plan | Panel::Lag | Panel::Change)
        && applied.settings.join == "keyed";
    // Change tries a further resize, which is no verdict on this one.
    let is_problem = applied.panel() != Panel::Change && confirmed(applied, applied.panel()).answer.tone == "off";
    if is_problem || (is_about_join && is_join_broken(applied)) { Claim::Problem } else { Claim::Solved }
}

fn counts(report: &Report) -> Vec<u32> {
    let pair = [report.settings.a.partitions, report.settings.b.partitions];
    let further = IDS[2..].iter().filter_map(|id| report.topics.iter().find(|topic| topic.id.id() == *id));
    pair.into_iter().chain(further.map(|topic| topic.partitions)).collect()
}

fn has_number(text: &str, number: u32) -> bool {
    text.split([' ', ',', '.']).any(|word| word == number.to_string())
}

/// The ways in which a fix's title, caveats and preview are not true of the applied scenario.
fn broken_promises(before: &Report, fix: &SaidFix, preview: &Sentence, applied: &Report) -> Vec<&'static str> {
    let (lead, text) = (preview.lead.plain(), preview.plain());
    let outliers: Vec<_> = applied.outliers().collect();
    let gives_all_clear =
        ["keys would match.", "keys match.", "topics would be co-partitioned.", "topics co-partitioned."]
            .iter()
            .any(|phrase| lead.ends_with(phrase) && !lead.contains("no two") && !lead.contains("% of the keys"));
    let names_outliers = lead.contains("would not be co-partitioned");
    let is_fix_of_join = before.verdict.fixes.iter().any(|of_join| of_join.edits == fix.set);
    let mentions_other_topics = ["still not co-partitioned", "breaks co-partitioning", "Still different"]
        .iter()
        .any(|phrase| fix.not.contains(phrase));
    let rests_on_assumption = !applied.missing.is_empty() || !applied.unconfirmed.is_empty();
    let mut resized = counts(applied).into_iter().zip(counts(before)).filter(|(new, old)| new != old);
    let consumers = applied.consumers.members;
    let broken = [
        (claim(preview) != verdict(applied), "the verdict differs"),
        (gives_all_clear && is_join_broken(applied), "the all-clear is wrong"),
        (names_outliers && outliers.iter().take(3).any(|topic| !lead.contains(&topic.name)), "an outlier is not named"),
        (names_outliers && outliers.is_empty(), "there is no outlier"),
        (
            is_join_broken(applied) && !is_join_broken(before) && !text.contains("problem"),
            "it breaks the join silently",
        ),
        (is_fix_of_join && !outliers.is_empty() && !mentions_other_topics, "the caveats omit a topic"),
        (fix.not.contains("still not co-partitioned") && outliers.is_empty(), "the caveats invent a topic"),
        (rests_on_assumption && !is_conditional(&lead), "it is unconditional"),
        (resized.any(|(count, _)| !has_number(&fix.title, count)), "the title omits a partition count"),
        (consumers != before.consumers.members && !has_number(&fix.title, consumers), "the title omits the group"),
        (text.contains(['{', '–']) || text.ends_with(':'), "the text has a gap"),
    ];
    broken.into_iter().filter_map(|(is_broken, what)| is_broken.then_some(what)).collect()
}

/// Whether the headline of Plan names the partition count or the group size that its first fix sets, if it recommends any.
fn belongs_to_headline(headline: &Sentence, fix: &SaidFix, applied: &Report) -> bool {
    let text = headline.plain();
    // After an overload, the recommendation is the next sentence.
    let is_overloaded = text.contains("group is overloaded");
    let lead = if is_overloaded { headline.rest.plain() } else { headline.lead.plain() };
    let lead = lead.split(". ").next().unwrap().to_owned();
    let count = applied.settings.a.partitions;
    if fix.id == "plan" {
        has_number(if text.contains("your selection") { &text } else { &lead }, count)
    } else {
        lead.contains("o partition count") || has_number(&text, applied.consumers.members)
    }
}

fn with_buckets(fix: &SaidFix, buckets: u32) -> SaidFix {
    let mut fix = fix.clone();
    for [_, value] in fix.set.iter_mut().filter(|[field, _]| field.split('.').nth(1) == Some("salt")) {
        *value = buckets.to_string();
    }
    fix
}

#[test]
fn every_preview_tells_the_verdict_after_apply() {
    let (words, mut runner) = (Words::of(Lang::En), TestRunner::deterministic());
    let (mut failures, mut seen) = (Vec::new(), BTreeMap::<_, BTreeSet<_>>::new());
    let (mut conditional, mut slid) = (0, 0);
    for _ in 0..500 {
        let link = scenarios().new_tree(&mut runner).unwrap().current();
        let before = open(&link);
        assert!(before.issues.is_empty(), "{link}: {:?}", before.issues);
        let voice = Voice::new(&before, &words).conditional();
        for (position, fix) in voice.verdict().ranked().into_iter().enumerate().filter(|(_, fix)| !fix.set.is_empty()) {
            let applied = apply(&before, &fix.set);
            let preview = voice.preview(&applied, &fix.id);
            let mut broken = broken_promises(&before, fix, &preview, &applied);
            if before.panel() == Panel::Plan && position == 0 && !belongs_to_headline(&voice.sentence(), fix, &applied)
            {
                broken.push("it is not the fix of the headline");
            }
            if !broken.is_empty() {
                failures.push(format!("{broken:?}: {link}\n  {}. {}\n  {}", fix.title, fix.not, preview.plain()));
            }
            // The preview's slider gives a salt any number of buckets.
            for _ in 0..if fix.title.starts_with("Salt") { 6 } else { 0 } {
                let buckets = (2..=64_u32).new_tree(&mut runner).unwrap().current();
                let fix = with_buckets(fix, buckets);
                let applied = apply(&before, &fix.set);
                let preview = voice.preview(&applied, &fix.id);
                let broken = broken_promises(&before, &fix, &preview, &applied);
                if !broken.is_empty() {
                    failures.push(format!("{broken:?} with {buckets} buckets: {link}\n  {}", preview.plain()));
                }
                slid += 1;
            }
            seen.entry(before.settings.topics).or_default().insert(claim(&preview));
            conditional += usize::from(preview.lead.plain().starts_with("If "));
        }
    }
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
    let has_both_verdicts = (1..=5).all(|topics| seen.get(&topics).is_some_and(|claims| claims.len() == 2));
    assert!(
        has_both_verdicts && conditional > 20 && slid > 200,
        "too little was tested: {seen:?}, {conditional}, {slid}"
    );
}

/// The first fix of a link, and its preview.
fn first_preview(link: &str) -> (SaidFix, String) {
    let before = open(link);
    let voice = Voice::new(&before, &Words::of(Lang::En)).conditional();
    let fix = voice.verdict().ranked()[0].clone();
    let preview = voice.preview(&apply(&before, &fix.set), &fix.id).plain();
    (fix, preview)
}

#[test]
fn a_fix_of_two_topics_names_the_third() {
    let (fix, preview) =
        first_preview("v1:topics=3&a=12&a.name=orders&b=8&b.name=refunds&t3=12&t3.name=payments&t3.client=librdkafka");
    assert!(preview.starts_with("With this fix, payments would not be co-partitioned with the other 2"), "{preview}");
    assert!(preview.contains("payments (librdkafka"), "{preview}");
    assert!(fix.not.contains("payments is still not co-partitioned"), "{}", fix.not);
}

#[test]
fn a_salt_of_two_topics_names_the_topic_of_each_share() {
    let before = open(&format!("{HOT_KEY}&topics=2&b=12&b.name=refunds&b.client=java&join=none&panel=load"));
    let voice = Voice::new(&before, &Words::of(Lang::En));
    let verdict = voice.verdict();
    let salt = verdict.fixes.iter().find(|fix| fix.title.starts_with("Salt")).unwrap();
    let preview = voice.preview(&apply(&before, &with_buckets(salt, 2).set), &salt.id).plain();
    assert!(preview.starts_with("With salting, the busiest partition of refunds would have"), "{preview}");
    assert!(salt.not.starts_with("The busiest partition of refunds drops"), "{}", salt.not);
}

#[test]
fn a_salt_is_offered_for_an_assumed_client_but_more_partitions_are_not() {
    let link = format!("{HOT_KEY}&panel=load&assumed=a.client,members");
    let (fix, preview) = first_preview(&link);
    assert!(fix.title.starts_with("Salt") && fix.not.starts_with("If orders is written by Java, "), "{fix:?}");
    assert!(
        preview.starts_with("No longer hot, but somewhat uneven: if orders is written by Java, salting would"),
        "{preview}"
    );
    for panel in ["load", "plan"] {
        let report = open(&format!("{HOT_KEY}&panel={panel}&members=4&assumed=a.client"));
        assert!(report.panel_fixes.iter().all(|fix| fix.reversible), "{panel}");
    }
}

/// Only a reservation may precede the condition.
fn is_conditional(lead: &str) -> bool {
    ["If ", "Assuming "]
        .iter()
        .any(|word| lead.starts_with(word) || lead.contains(&format!(": {}", word.to_lowercase())))
}
