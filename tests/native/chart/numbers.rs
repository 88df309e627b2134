//! The numbers in a chart add up to those of its report and its sentences.

use copartition::{
    chart::Chart,
    say::{Voice, Words},
    scenario::Lang,
};

use super::{Told, reported, texts};

fn written(chart: Chart, link: &str, width: f64) -> Vec<String> {
    let texts = texts(chart, &reported(link, None), &Told("height=360").look(chart, width));
    texts.into_iter().map(|(text, _)| text).collect()
}

/// The sum of the numbers that precede a word.
fn sum(texts: &[String], word: &str) -> u32 {
    let number =
        |text: &String| text.strip_suffix(word)?.split_whitespace().last()?.replace(',', "").parse::<u32>().ok();
    texts.iter().filter_map(number).sum()
}

#[test]
fn the_consumers_bars_add_up_to_the_headline() {
    for fields in ["b=8", "b=6", "b=6&members=4&assignor=roundrobin", "b=6&b.client=sarama&members=8"] {
        let link = format!("v1:panel=consumers&patterns=cus-<1..5000>&{fields}");
        let (group, texts) = (reported(&link, None).consumers, written(Chart::Consumers, &link, 910.0));
        assert_eq!(
            [sum(&texts, "together"), sum(&texts, "split")],
            [group.keys_together, 5_000 - group.keys_together],
            "{fields}"
        );
    }
}

#[test]
fn the_second_line_of_consumers_accounts_for_every_split_key() {
    let report = reported("v1:panel=consumers&patterns=cus-<1..5000>", None);
    let rest = Voice::new(&report, &Words::of(Lang::En)).sentence().rest.plain().replace(',', "");
    let numbers: Vec<u32> = rest.split(' ').filter_map(|word| word.parse().ok()).collect();
    assert_eq!([numbers[0], numbers[1] + numbers[2]], [5_000 - report.consumers.keys_together; 2], "{rest}");
}

#[test]
fn the_plan_names_its_topic_and_says_why_smaller_counts_are_out() {
    for (fields, reason, now) in [
        ("", "Below 8, the join is broken", "now: 6"),
        ("join=none", "The topic cannot shrink below 6", "now, recommended: 6"),
    ] {
        let texts = written(Chart::Plan, &format!("v1:panel=plan&{fields}"), 692.0);
        for text in [reason, now, "Busiest consumer’s share of market-updates"] {
            assert!(texts.iter().any(|written| written == text), "{text}: {texts:?}");
        }
    }
}

#[test]
fn the_unlabelled_destinations_of_a_partition_are_counted() {
    // With coprime counts, a partition's keys go to every partition of the other topic. Four have a label.
    for (count, expected) in [(5, "1 more partition:"), (7, "3 more partitions:")] {
        let report = reported(&format!("v1:a=6&b={count}&patterns=cus-<1..5000>"), None);
        let texts = texts(Chart::Mapping, &report, &Told("height=360 pin=partition:a:0:0").look(Chart::Mapping, 910.0));
        assert!(texts.iter().any(|(text, _)| text.starts_with(expected)), "{texts:?}");
    }
}

#[test]
fn nothing_is_unread_after_a_drain() {
    let unread = |step: &str| {
        let link = format!("v1:topics=1&change=8&backlog=40&panel=records&rollout=drain{step}");
        sum(&written(Chart::Records, &link, 358.0), "unread")
    };
    assert!(unread("&records.step=1") > 0);
    assert_eq!(unread(""), 0);
}

#[test]
fn a_full_store_counts_its_other_values_and_a_key_that_fits_is_whole() {
    let texts = written(Chart::Records, "v1:panel=records&members=1&patterns=customer-<1001..1010>", 358.0);
    let stored = texts.iter().filter(|text| text.starts_with("customer-10") && !text.contains(['=', '?'])).count();
    let more: usize = texts.iter().filter_map(|text| text.strip_prefix('+')?.parse::<usize>().ok()).sum();
    // The tenth is the followed key.
    assert!(more > 0 && stored + more == 9, "{texts:?}");
}
