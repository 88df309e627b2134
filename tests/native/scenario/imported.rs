//! A link without its imported data has no key, keeps its settings, and gives no result.

use copartition::say::{Voice, Words};
use copartition::scenario::link::without_imported;
use copartition::scenario::{Lang, Panel};

use super::read;

#[test]
fn only_imported_data_is_left_out() {
    for (whole, expected) in [
        ("a=12&rows=k1;k2&pin=k1", "a=12&rows=k1;k2&pin=k1"),
        ("a=12&rows=k1;k2&a.seen=k1+3&pin=k1&imported=keys", "a=12&rows=&imported=withheld"),
        ("rows=oak&redis.command=GET%20k1&imported=output", "rows=oak&imported=withheld"),
        ("columns=id+name&a.key=id&rows=k1+k2&imported=keys", "a.key=id&columns=id&rows=&imported=withheld"),
        // The command was deleted since.
        ("rows=oak&imported=output", "rows=oak&imported=output"),
    ] {
        let shorter = without_imported(&format!("v1:{whole}"));
        assert_eq!(shorter, format!("v1:{expected}"));
        assert_eq!(without_imported(&shorter), shorter);
    }
}

#[test]
fn every_panel_asks_for_withheld_data() {
    for panel in Panel::ALL {
        let link = without_imported(&format!("v1:a=12&panel={}&rows=k1;k2&imported=keys", panel.id()));
        let report = read(&link, None);
        assert_eq!((report.answer.id.id(), report.settings.a.partitions), ("missing-data", 12), "{link}");
        assert!(report.issues.is_empty() && report.link.contains("imported=withheld"), "{link}");
        let words = Words::of(Lang::En);
        let voice = Voice::new(&report, &words);
        assert_eq!(voice.sentence().lead.plain(), "The data is not loaded.");
        assert!(voice.tables().is_empty(), "{link}");
    }
}
