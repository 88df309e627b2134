//! Comment lines and empty rows.

use copartition::{
    data::{Form, look, warnings},
    input::{Input, classify},
};

use super::{gather, rows};

const ORDERS: &str = "customer_id,city,status\nc-1,bogor,paid\nc-2,depok,open\nc-1,bogor,open\nc-3,medan,paid\n";

/// The format, column names, keys and warnings of an input, which is not refused and reads the same in any chunks.
pub fn read(input: &str) -> (Form, Vec<String>, Vec<String>, Vec<&'static str>) {
    let (bytes, shape) = (input.as_bytes(), look(input.as_bytes()));
    assert!(matches!(classify(bytes), Input::Keys(_)), "{input}");
    let [table, bytewise] = [bytes.len(), 1].map(|chunk| gather(bytes, &shape, &shape.proposal(), chunk));
    assert_eq!(rows(&table), rows(&bytewise), "{input}");
    let names = shape.columns.iter().map(|column| column.name.clone()).collect();
    (shape.form, names, rows(&table), warnings(&shape, &table).iter().map(|warning| warning.kind.id()).collect())
}

#[test]
fn comments_and_empty_rows_change_nothing() {
    let notes = [
        "MARK Exported from the shop",
        "MARK",
        "MARKMARKMARK",
        "MARKexported",
        "MARK id, city, and whether it is paid",
        "MARK c-9,bogor,paid",
        "MARK says,\"hello",
        "MARK Why is this here? We do not know.\nMARK\nMARK a\nMARK b\nMARK c\nMARK d\n",
        ",,",
        "\"\",\"\",\"\"\n,,\n,,\n,,\n,,\n,,",
    ];
    for (separator, end) in [(",", "\n"), (";", "\r\n"), ("\t", "\n")] {
        let convert = |text: &str| text.replace(',', separator).replace('\n', end);
        let expected = read(&convert(ORDERS));
        assert_eq!(expected.2, ["c-1=2", "c-2=1", "c-3=1"]);
        for (marker, note) in ["#", "//", "--"].into_iter().flat_map(|marker| notes.map(|note| (marker, note))) {
            for at in [0, 1, 3, 5] {
                // Between the rows, this is a row whose key starts with the marker.
                if at > 0 && marker != "#" && note.contains("c-9") {
                    continue;
                }
                let (note, mut lines) = (note.replace("MARK", marker), ORDERS.lines().collect::<Vec<_>>());
                lines.insert(at, &note);
                let input = convert(&(lines.join("\n") + "\n"));
                assert_eq!(read(&input), expected, "{input}");
            }
        }
    }
}

#[test]
fn other_formats_may_have_comments() {
    let objects = "{\"key\":\"a\",\"n\":\"x\"}\n{\"key\":\"b\",\"n\":\"y\"}\n";
    let array = "[\n{\"key\":\"a\"},\n{\"key\":\"b\"}\n]\n";
    for plain in [objects, array, "u-1\nu-2\n", "user_id\nu-1\nu-2\n", "u-1,5\nu-2,9\n", "u-1 5\nu-2 9\n"] {
        assert_eq!(read(&format!("# From the shop, today\n// by \"ani\n\n{plain}")), read(plain));
    }
    assert_eq!(read(&objects.replace("}\n", "}\n#next\n-- more\n")), read(objects));
}

#[test]
fn a_header_may_be_a_comment() {
    assert_eq!(read(&format!("# Orders\n# {ORDERS}")), read(ORDERS));
    assert_eq!(read("# of orders,customer\n5,ani\n9,budi\n").1, ["# of orders", "customer"]);
    assert_eq!(read("#,name,city\n1,ani,bogor\n2,budi,depok\n").1, ["#", "name", "city"]);
}

#[test]
fn keys_may_start_like_comments() {
    for (input, keys) in [
        ("#rust\n#go\n#rust\n", &["#rust=2", "#go=1"][..]),
        ("#general\nrandom\nhelp\n", &["#general=1", "random=1", "help=1"]),
        ("#rust,12\n#go,5\nzig,3\nc,2\n", &["#rust=12", "#go=5", "zig=3", "c=2"]),
        ("# Today\ntag,count\n#rust,12\n#go,5\n", &["#rust=12", "#go=5"]),
        ("order_id,city\n#1001,bogor\n#1002,depok\n", &["#1001=1", "#1002=1"]),
        ("key,count\nani,4\n-- none --,12\nbudi,3\n", &["ani=4", "-- none --=12", "budi=3"]),
        ("key,note\na,\"one\n# two\"\nb,three\n# four\n", &["a=1", "b=1"]),
    ] {
        assert_eq!(read(input).2, keys, "{input}");
    }
}

#[test]
fn a_rejected_row_keeps_its_line_number() {
    let input = b"# One\n# Two\nkey,count\na,1\n,\n# Three\nb,many\nc,2\n";
    let shape = look(input);
    let table = gather(input, &shape, &shape.proposal(), 3);
    assert_eq!((table.rows_read, table.rows_unread, &table.notes[0].lines[..]), (2, 1, &[7][..]));
}
