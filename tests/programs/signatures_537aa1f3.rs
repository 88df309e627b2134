//! The public API that 537aa1f3 added.

use copartition::{data::WarningKind, say::SaidFix};

const _: fn(&SaidFix) -> &Option<String> = |fix| &fix.precondition;

#[test]
fn the_warnings_about_unread_parts_keep_their_ids() {
    assert_eq!([WarningKind::RestUnread.id(), WarningKind::PartitionUnread.id()], ["rest-unread", "partition-unread"]);
}
