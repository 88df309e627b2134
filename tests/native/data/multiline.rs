//! Quoted cells with line breaks.

use copartition::{
    data::{HEAD, look},
    input::{HEAD_BYTES, Input, classify},
};

use super::{comments::read, gather};

/// Texts whose lines look like prose, comments or another format.
const BODIES: [&str; 7] = [
    "The parcel came late.\n\nWhy was the box open?\nI would like a refund, please.",
    "Steps\n# First\n-- second\n// third\n#fourth",
    "Sizes\n| size | count |\n|---|---|\n| S | 4 |\n| M | 9 |\nThanks",
    "{\n  \"\"status\"\": \"\"paid\"\",\n  \"\"total\"\": 12\n}",
    "Items\na\t1\nb\t2\nc\t3\nd\t4\ne\t5",
    "Items\na;1\nb;2\nc;3\nd;4\ne;5",
    "It failed\njava.lang.IllegalStateException: closed\n\tat shop.Cart.add(Cart.java:12)",
];

/// A table of three keys whose rows all have this body.
fn table(key_name: &str, body: &str, separator: char, rows: usize) -> String {
    let header = format!("{key_name}{separator}body{separator}city\n");
    let row = |index| format!("c-{}{separator}\"{body} {index}\"{separator}bogor\n", index % 3);
    header + &(0..rows).map(row).collect::<String>()
}

#[test]
fn line_breaks_in_a_cell_change_neither_the_format_nor_the_keys() {
    for body in BODIES {
        for (separator, end) in [(',', "\n"), (';', "\r\n"), ('\t', "\n")] {
            for key_name in ["customer_id", "ref"] {
                let input = table(key_name, body, separator, 9).replace('\n', end);
                let expected = read(&table(key_name, "The parcel came late and the box was open", separator, 9));
                assert_eq!(expected.2, ["c-0=3", "c-1=3", "c-2=3"]);
                assert_eq!(read(&input), expected, "{input}");
            }
        }
    }
}

#[test]
fn the_sample_may_end_inside_a_long_cell() {
    let input = table("customer_id", &BODIES[0].repeat(200), ',', 30).into_bytes();
    assert!(input.len() > HEAD);
    for bytes in [&input[..HEAD_BYTES], &input] {
        assert!(matches!(classify(bytes), Input::Keys(_)));
    }
    let shape = look(&input);
    let table = gather(&input, &shape, &shape.proposal(), 4_096);
    assert_eq!((table.len(), table.rows_read, table.rows_unread), (3, 30, 0));
}

#[test]
fn a_row_with_quoted_cells_may_start_like_a_comment() {
    for top in ["", "# Exported today\n"] {
        for key in ["#1001", "--draft--", "-- none --"] {
            for note in ["one\n# two\nthree", "one, two"] {
                let input = format!("{top}key,note,city\na,x,bogor\n{key},\"{note}\",depok\nb,y,medan\n");
                assert_eq!(read(&input).2, ["a=1", &format!("{key}=1"), "b=1"], "{input}");
            }
        }
    }
}

#[test]
fn keys_and_column_names_keep_their_line_breaks() {
    let (_, names, keys, _) = read("key,\"home\ncity\"\n\"a\nb\",bogor\nc,depok\n");
    assert_eq!(names, ["key", "home\ncity"]);
    assert_eq!(keys, ["a\nb=1", "c=1"]);
}
