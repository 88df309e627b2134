//! The public API that 573b8932 added, and a struct update that compiled before it.

use copartition::{
    data::{Options, Shape},
    report::{RedisReport, TopicLoad, report},
    scenario::link,
};

const _: fn(&TopicLoad) -> &TopicLoad = TopicLoad::overall;
const _: fn(&Shape) -> bool = Shape::is_weight_guessed;
const _: fn(&Options) -> Option<u32> = |options| options.partition_count;
const _: fn(RedisReport) -> RedisReport = |old| RedisReport { rows: vec![], ..old };

fn load_of(fields: &str) -> TopicLoad {
    let (scenario, issues) = link::read(&format!("v1:topics=1&a=6&rows=mango,3;kiwi&panel=load{fields}"), None);
    report(&scenario, issues).load.a
}

#[test]
fn the_overall_load_includes_spread_records() {
    let load = load_of("&a.null=60");
    let overall = load.overall();
    assert_eq!((load.busiest, load.busiest_share), (Some(5), Some(0.75)));
    assert_eq!((overall.busiest, overall.total), (load.busiest, load.total));
    // Three quarters of 40%, and a sixth of 60%.
    for (value, expected) in
        [(overall.busiest_share, 0.4), (overall.max_over_mean, 2.4), (overall.busiest_key_share, 0.3)]
    {
        assert!((value.unwrap() - expected).abs() < 1e-9, "{value:?} is not {expected}");
    }
}

#[test]
fn without_spread_records_the_overall_load_is_the_same() {
    let load = load_of("");
    assert_eq!(load.overall(), &load);
}
