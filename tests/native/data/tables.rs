//! Generic tables: their header, their candidate keys, and rows that skip the parser.

use copartition::data::{Gatherer, look, warnings};
use proptest::{collection::vec, prelude::*, sample::select};

use super::{gather, rows};

const SHIPMENTS: &str = include_str!("../../fixtures/data/tables/header-as-key-1.txt");

/// The keys with their weights, then `!kind` for each warning.
fn summary(input: &str) -> String {
    let shape = look(input.as_bytes());
    let table = gather(input.as_bytes(), &shape, &shape.proposal(), 7);
    let warnings = warnings(&shape, &table).into_iter().map(|warning| format!("!{}", warning.kind.id()));
    rows(&table).into_iter().chain(warnings).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_first_row_of_another_shape_is_a_header() {
    let variants = [
        SHIPMENTS.to_owned(),
        SHIPMENTS.replace(',', ";"),
        SHIPMENTS.replace(',', "\t"),
        SHIPMENTS.replace('\n', "\r\n"),
        SHIPMENTS.replace("shipment,depot,carrier", "Sendung,Lager,Spediteur"),
        SHIPMENTS.replace("SH-40020", "unknown"),
        format!("\u{feff}{SHIPMENTS}\n"),
    ];
    for input in variants {
        let shape = look(input.as_bytes());
        let table = gather(input.as_bytes(), &shape, &shape.proposal(), 64);
        assert_eq!((shape.header, table.rows_read, shape.candidates()), (true, 20, &[0, 1, 2][..]), "{input:.30}");
        assert!(warnings(&shape, &table).len() <= 1, "{input:.30}");
    }
    let (_, data) = SHIPMENTS.split_once('\n').unwrap();
    assert!(!look(data.as_bytes()).header);
}

#[test]
fn lists_weights_and_records_have_no_candidates() {
    for input in ["a\nb\n", "tenant,count\na,5\nb,7\n", "key,partition,region\na,0,eu\nb,1,us\n", "a,eu\nb,us\nc,eu\n"]
    {
        assert_eq!(look(input.as_bytes()).candidates(), [0_u32; 0], "{input}");
    }
}

#[test]
fn counts_in_a_list_are_weights() {
    for input in [
        "north 64, south 14, east 12",
        "north: 64; south: 14; east: 12\n",
        "north=64, south=14, east=12",
        "{'north': 64, 'south': 14, 'east': 12}",
        "Counter({'north': 64, 'south': 14, 'east': 12})",
        "{'north': 64,\n 'south': 14,\n 'east': 12}\n",
        "{\n    'north': 64,\n    'south': 14,\n    'east': 12,\n}\n",
    ] {
        assert_eq!(summary(input).split(" !").next(), Some("north=64 south=14 east=12"), "{input}");
    }
    assert!(summary("user:1, user:2, user:3").starts_with("user:1=1 user:2=1 user:3=1"));
}

proptest! {
    #[test]
    fn plain_rows_give_the_table_of_the_parser(
        cells in vec(select(&["a", "b-1", "", "NULL", "é", "\"q\"", "x y", "a\tb", "a,b", "\r"][..]), 0..600),
        column in 0..2_u32,
        ending in select(&["\n", "\r\n"][..]),
    ) {
        let head = "user_id,region\nu1,eu\nu2,us\n";
        let plain: String = cells.chunks(2).map(|row| row.join(",") + ending).collect();
        let input = head.to_owned() + &plain;
        let shape = look(head.as_bytes());
        let mut choice = shape.proposal();
        choice.columns = vec![column];
        let mut twice = choice.clone();
        twice.columns.push(column);
        let fast = gather(input.as_bytes(), &shape, &choice, input.len());
        // Two key columns always take the parser.
        let mut parser = Gatherer::new(&shape, &twice);
        parser.feed(input.as_bytes());
        let parsed = parser.finish();
        let first_cells = |table: &copartition::data::Table| -> Vec<_> {
            table.iter().map(|(cells, weight)| (cells[0].map(<[u8]>::to_vec), weight)).collect()
        };
        prop_assert_eq!(first_cells(&fast), first_cells(&parsed));
        prop_assert_eq!((fast.rows_read, fast.rows_unread, &fast.notes), (parsed.rows_read, parsed.rows_unread, &parsed.notes));
    }
}
