//! Reads a file with explicit options and checks its warnings, as written against 2e7c920.

use copartition::data::{Form, Gatherer, Options, Shape, Table, WarningKind, sniff, warnings};

fn read(file: &[u8], options: &Options) -> (Shape, Table) {
    let shape = sniff(file, options).unwrap();
    let mut gatherer = Gatherer::new(&shape, &shape.proposal());
    gatherer.feed(file);
    (shape, gatherer.finish())
}

fn keys(table: &Table) -> Vec<(String, u64)> {
    let text = |key: Option<&[u8]>| String::from_utf8(key.unwrap().to_vec()).unwrap();
    table.iter().map(|(cells, weight)| (text(cells[0]), weight.thousandths() / 1000)).collect()
}

#[test]
fn options_select_the_columns() {
    let file = b"user,region,bytes\nann,medan,30\nbob,medan,12\ncy,bogor,5\n";
    let mut options = Options::default();
    options.header = Some(true);
    options.key = Some("region".into());
    options.set("weight", "3");
    assert_eq!(keys(&read(file, &options).1), [("medan".into(), 42), ("bogor".into(), 5)]);
    options.set("weight", "none");
    assert_eq!(keys(&read(file, &options).1), [("medan".into(), 2), ("bogor".into(), 1)]);

    options.set("key", "city");
    let error = sniff(file, &options).unwrap_err();
    assert_eq!(error.given, "city");
    assert_eq!(error.columns, ["user", "region", "bytes"]);
}

#[test]
fn a_warning_has_the_settings_of_the_other_reading() {
    let file = b"acme|1001\nglobex|2002\n";
    let mut options = Options::default();
    let (shape, table) = read(file, &options);
    let warning = warnings(&shape, &table).into_iter().find(|warning| warning.kind == WarningKind::WholeLine).unwrap();
    for (name, value) in &warning.alternative {
        options.set(name, value);
    }
    assert_eq!(options.form, Some(Form::Raw));
    assert_eq!(keys(&read(file, &options).1), [("acme|1001".into(), 1), ("globex|2002".into(), 1)]);
}

#[test]
fn formats_and_warnings_keep_their_ids() {
    for (form, id) in [
        (Form::Raw, "raw"),
        (Form::Kcat, "kcat"),
        (Form::KcatLength, "kcat-length"),
        (Form::ConsumerRecord, "consumer-record"),
    ] {
        assert_eq!(Form::from_id(id), Some(form));
    }
    for (kind, id) in [
        (WarningKind::WholeLine, "whole-line"),
        (WarningKind::TrailingNumber, "trailing-number"),
        (WarningKind::Quotes, "quotes"),
        (WarningKind::HeaderSkipped, "header-skipped"),
        (WarningKind::HeaderKept, "header-kept"),
        (WarningKind::KeyColumn, "key-column"),
        (WarningKind::WeightUnused, "weight-unused"),
        (WarningKind::WeightAssumed, "weight-assumed"),
        (WarningKind::MaybePartition, "maybe-partition"),
        (WarningKind::MaybeCount, "maybe-count"),
        (WarningKind::DecimalPoint, "decimal-point"),
        (WarningKind::Base64Decoded, "base64-decoded"),
        (WarningKind::Base64Kept, "base64-kept"),
        (WarningKind::Deserialized, "deserialized"),
        (WarningKind::MaybeValue, "maybe-value"),
        (WarningKind::SeveralTopics, "several-topics"),
        (WarningKind::OtherArrays, "other-arrays"),
        (WarningKind::EmptyLines, "empty-lines"),
        (WarningKind::BannerKept, "banner-kept"),
        (WarningKind::Rounded, "rounded"),
        (WarningKind::NotText, "not-text"),
        (WarningKind::Truncated, "truncated"),
        (WarningKind::Rejected, "rejected"),
        (WarningKind::Invisible, "invisible"),
        (WarningKind::PartitionAsKey, "partition-as-key"),
    ] {
        assert_eq!((kind.id(), WarningKind::ALL.contains(&kind)), (id, true));
    }
}
