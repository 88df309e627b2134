//! librdkafka's `cooperative-sticky` depends on which members received the result of the first rebalance.

use copartition::assignor::{Assignor, Group};

/// Both outcomes were recorded from librdkafka 2.16.0 with these topics and three members that started together.
#[test]
fn members_that_miss_the_first_rebalance_trade_partitions() {
    let assign = |group: &Group| Assignor::LibrdkafkaCooperativeSticky.assign(group).unwrap();
    let owners = |group: &Group| [0, 1].map(|topic| assign(group).owners(group, topic));
    let every_third = |members: [u32; 3]| [(); 2].map(|()| members.map(Some).repeat(4));

    let group = Group::even(&[("orders42", 12), ("payments42", 12)], 3);
    assert_eq!(owners(&group), every_third([0, 1, 2]));

    let mut second = group.clone().after(&assign(&group));
    for member in &mut second.members[1..] {
        member.owned.clear();
        member.generation = None;
    }
    assert_eq!(owners(&second), every_third([0, 2, 1]));
}
