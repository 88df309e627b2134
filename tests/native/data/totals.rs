//! The total row of a table is no record.

use copartition::data::{Gatherer, Options, look, sniff};

use super::{gather, rows};

/// The rows by this key column, and the number of skipped lines. Both are the same for any chunk size.
fn read(file: &[u8], key: &str) -> (String, u32) {
    let mut options = Options::default();
    options.key = Some(key.into());
    let shape = sniff(file, &options).unwrap();
    let [bytewise, whole] = [1, file.len()].map(|chunk| {
        let table = gather(file, &shape, &shape.proposal(), chunk);
        (rows(&table).join(" "), table.passed)
    });
    assert_eq!(bytewise, whole);
    whole
}

#[test]
fn the_sum_of_the_other_weights_is_skipped_wherever_it_stands() {
    for place in 0..4 {
        let mut lines = vec!["acme,62", ",9", "initech,8"];
        lines.insert(place, "Grand Total,79");
        let file = format!("tenant,count\n{}\n", lines.join("\n"));
        assert_eq!(read(file.as_bytes(), "tenant"), ("acme=62 ∅=9 initech=8".into(), 1), "{file}");
    }
}

#[test]
fn a_key_named_total_stays_unless_it_is_the_sum() {
    assert_eq!(read(b"tenant,count\ntotal,70\nacme,62\nglobex,9\n", "tenant"), ("total=70 acme=62 globex=9".into(), 0));
    assert_eq!(read(b"field,size\nname,4\ncity,5\ntotal,7\n", "field").1, 0);
}

#[test]
fn a_last_row_with_its_label_in_another_column_is_skipped_for_every_key() {
    let file = "day,customer_id,amount\r\nmon,7,20\r\ntue,8,21\r\nwed,7,22\r\n\"Total\",,63\r\n,,\r\n";
    let utf16: Vec<u8> = format!("\u{feff}{file}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (key, expected) in [("customer_id", "7=2 8=1"), ("day", "mon=1 tue=1 wed=1"), ("amount", "20=1 21=1 22=1")] {
        assert_eq!(read(file.as_bytes(), key), (expected.into(), 2), "{key}");
        assert_eq!(read(&utf16, key), (expected.into(), 2), "{key}");
    }
}

#[test]
fn the_label_can_follow_the_sum() {
    assert_eq!(read(b"amount,user_id,day\n20,7,mon\n21,8,tue\n41,,Total\n", "user_id"), ("7=1 8=1".into(), 1));
}

#[test]
fn a_total_row_without_a_key_leaves_the_real_null_keys() {
    let file = |total| format!("region,tenant,count\neu,,5\neu,acme,20\nus,globex,30\nTotal,,{total}");
    assert_eq!(read(file(55).as_bytes(), "tenant"), ("∅=5 acme=20 globex=30".into(), 1));
    assert_eq!(read(file(54).as_bytes(), "tenant"), ("∅=59 acme=20 globex=30".into(), 0));
}

#[test]
fn a_first_total_row_has_no_observed_partition() {
    let file = b"key,partition,count\nTotal,6,30\na,4,10\nb,2,20\n";
    let shape = look(file);
    let mut gatherer = Gatherer::seeing(&shape, &shape.proposal(), shape.sight().as_ref());
    gatherer.feed(file);
    let (keys, records) = gatherer.finish_seeing();
    assert_eq!([rows(&keys), rows(&records.unwrap())], [["a=10", "b=20"], ["a/4=10", "b/2=20"]]);
}
