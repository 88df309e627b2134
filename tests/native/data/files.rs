//! What people paste and open, in the form that ordinary tools print: each file gives its right keys and weights.
//!
//! The files in `tests/fixtures/data/files` have invented values. Beside them stand other forms of the same tools, so that the rules
//! hold for more than those files.

use std::{fs, path::Path};

use copartition::data::{Choice, Form, Gatherer, Reading, Table, look, read};

use super::look_as;

/// The rows as `key=weight`, null as `∅`.
fn rows(table: &Table) -> Vec<String> {
    let text = |cell: &[u8]| String::from_utf8_lossy(cell).into_owned();
    table.iter().map(|(cells, weight)| format!("{}={weight}", cells[0].map_or("∅".into(), text))).collect()
}

/// The form, the key, the weight, what was passed over, and what was not as it should be.
fn said(reading: &Reading, table: &Table) -> String {
    let key: Vec<_> = reading.key.iter().map(|column| column.name.as_str()).collect();
    let weight = reading.weight.as_ref().map_or(String::new(), |weight| format!(" / {}", weight.name));
    let doubt = if reading.doubt.is_some() { "?" } else { "" };
    let passed = if reading.passed > 0 { format!(", {} passed", reading.passed) } else { String::new() };
    let notes: Vec<_> = table.notes.iter().map(|note| format!(", {} {}", note.count, note.code.id())).collect();
    format!("{}: {}{weight}{doubt}{passed}{}", reading.form, key.join("+"), notes.concat())
}

/// Each text with what is to be said of it and its rows; all that differ are shown at once.
fn check(cases: &[(&str, &[u8], &str, &[&str])]) {
    let mut wrong = Vec::new();
    for (name, text, expected, expected_rows) in cases {
        let (table, reading) = read(text);
        // Where the bytes are cut changes nothing.
        let shape = look(text);
        for size in [1, 2, 3, 7] {
            let mut gatherer = Gatherer::new(&shape, &shape.proposal());
            text.chunks(size).for_each(|chunk| gatherer.feed(chunk));
            let cut = gatherer.finish();
            assert_eq!(
                (rows(&cut), &cut.notes, cut.passed),
                (rows(&table), &table.notes, table.passed),
                "{name} by {size}"
            );
        }
        for size in [23, 400, usize::MAX] {
            super::check_with_helper(text, &shape, &shape.proposal(), size);
        }
        if (said(&reading, &table).as_str(), rows(&table))
            != (expected, expected_rows.iter().map(|row| (*row).into()).collect())
        {
            wrong.push(format!(
                "{name}\n    {} {:?}\n    {expected} {expected_rows:?}",
                said(&reading, &table),
                rows(&table)
            ));
        }
    }
    assert!(wrong.is_empty(), "{} of {}:\n{}", wrong.len(), cases.len(), wrong.join("\n"));
}

#[test]
fn each_file_gives_its_keys() {
    const FILES: &[(&str, &str, &[&str])] = &[
        ("groupby-psql.txt", "psql: region / count, 1 passed", &["jakarta=1204", "medan=377"]),
        ("groupby.csv", "comma: region / count", &["jakarta=1204", "medan=377"]),
        ("excel-cells-windows.tsv", "tab: region / count", &["jakarta=1204", "medan=377"]),
        ("excel-europe.csv", "semicolon: key / anteil, 2 weight-comma", &["jakarta=0.62", "medan=0.31"]),
        ("quoted-counts.csv", "comma:  / ", &["jakarta=1204", "medan=377"]),
        ("key-partition.csv", "comma: key", &["order-1=2", "order-2=1"]),
        ("key-offset.txt", "tab: ", &["order-1=2", "order-2=1"]),
        ("key-timestamp.ndjson", "json: key", &["a=2", "b=1"]),
        ("account-count.csv", "comma: account_id / count", &["100234=25", "100877=10"]),
        ("account-region.ndjson", "json: account_id", &["100234=1", "100877=1"]),
        ("country-code.csv", "comma: customer", &["c-1=1", "c-2=1"]),
        ("customer-id-region-count.txt", "mysql: customer_id / COUNT(*)", &["1001=1204", "1002=377"]),
        ("redpanda-console.json", "redpanda-console: key.payload", &["order-1=1", "order-2=1"]),
        ("flink-tableau.txt", "flink: region / cnt, 1 passed", &["jakarta=1204", "medan=377"]),
        ("message-key.ndjson", "json: message_key", &["c-17=1", "c-18=1"]),
        ("console-consumer-partition.txt", "console-consumer: ", &["order-1=2", "order-2=1"]),
        ("console-consumer-all.txt", "console-consumer: ", &["order-1=1", "order-2=1"]),
        ("count-first.csv", "comma:  / ", &["jakarta=1204", "medan=377"]),
        ("uniq-c.txt", "uniq:  / ", &["order-1=954", "order-2=31"]),
        ("kcat-f-kpo.txt", "spaces: ", &["order-1=2", "order-2=1"]),
        ("pandas-value-counts.txt", "pandas: region / , 1 passed", &["jakarta=1204", "medan=377"]),
        ("psql-one-column.txt", "psql: region, 1 passed", &["jakarta=1", "medan=1"]),
        ("pandas-index.csv", "comma: region / count", &["jakarta=1204", "medan=377"]),
        ("text-header.csv", "comma: customer", &["ani=1", "budi=1"]),
        ("excel-empty-columns.csv", "comma: region / count", &["jakarta=1204", "medan=377"]),
        ("spark-show-uuid.txt", "spark: user_id / count, 2 key-cut", &["5f0c1b7e-9a34-4f1...=21"]),
        ("excel-thousands-points.csv", "semicolon: key / jumlah", &["jakarta=1204", "medan=377"]),
        ("excel-thousands-fr.csv", "semicolon: key / nombre", &["paris=12004", "lyon=3771"]),
        ("excel-thousands-us.csv", "comma: key / count", &["jakarta=1204", "bandung=2350118", "medan=377"]),
        ("console-consumer-null.txt", "tab: , 2 null-text", &["∅=2", "order-1=1"]),
        ("mysql-batch-null.tsv", "tab: region / count, 1 null-text", &["∅=12", "jakarta=1204"]),
        ("psql-null.txt", "psql: region / count, 1 passed, 1 empty-text", &["jakarta=1204", "∅=12"]),
        ("console-consumer-end.txt", "console-consumer: , 1 passed", &["order-1=1", "order-2=1"]),
        ("kcat-json-terminal.txt", "kcat: key, 1 passed", &["order-1=1", "order-2=1"]),
        ("redis-keys.txt", "redis-cli: ", &["user:1=1", "cart:{1}=1"]),
        ("redis-hotkeys.txt", "redis-cli: keyname / counter", &["user:1=87", "cart:{1}=31"]),
        ("kcat-separator-colon.txt", "record: ", &["order-1=2", "order-2=1"]),
        ("consumer-separator-comma.txt", "record: ", &["order-1=2", "order-2=1"]),
        ("clickhouse.txt", "clickhouse: region / count()", &["jakarta=1204", "medan=377", "bandung=8"]),
        ("clickhouse-numbered.txt", "clickhouse: region / count()", &["jakarta=1204", "medan=377"]),
        ("polars.txt", "polars: region / count", &["jakarta=1204"]),
        ("wrapped.json", "json-array: key", &["a=1", "b=1"]),
        ("value-counts.json", "json-map:  / ", &["jakarta=1204", "medan=377"]),
        ("list-in-one-line.txt", "list: ", &["order-1=1", "order-2=1", "order-3=1"]),
        ("workbook.xlsx", "workbook: , 1 file-workbook", &[]),
    ];
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/data/files");
    assert_eq!(fs::read_dir(&folder).unwrap().count(), FILES.len(), "a file without its keys");
    let texts: Vec<Vec<u8>> = FILES.iter().map(|(name, ..)| fs::read(folder.join(name)).unwrap()).collect();
    let cases: Vec<_> =
        FILES.iter().zip(&texts).map(|((name, said, rows), text)| (*name, &text[..], *said, *rows)).collect();
    check(&cases);
}

#[test]
fn tables_of_other_tools_are_read_by_the_same_rules() {
    check(&[
        (
            "MySQL, with its query",
            b"mysql> SELECT venue, COUNT(*) n FROM ticks GROUP BY 1;\n+-------+----+\n| venue | n  |\n+-------+----+\n| IDX   | 42 |\n| NULL  |  7 |\n+-------+----+\n2 rows in set (0.01 sec)\n\n",
            "mysql: venue / n, 2 passed, 1 null-text",
            &["IDX=42", "∅=7"],
        ),
        (
            "psql, several columns",
            b" customer_id | city  | orders_count \n-------------+-------+--------------\n        7001 | bogor |           12\n        7002 | depok |            3\n(2 rows)\n\nTime: 3.214 ms\n",
            "psql: customer_id / orders_count, 2 passed",
            &["7001=12", "7002=3"],
        ),
        (
            "Flink, which takes back what a key had before",
            b"+----+---------+---------+\n| op |     key | records |\n+----+---------+---------+\n| +I | jakarta |       1 |\n| -U | jakarta |       1 |\n| +U | jakarta |       2 |\n| +I |   medan |       1 |\n+----+---------+---------+\nReceived a total of 4 rows\n",
            "flink: key / records, 1 passed",
            &["jakarta=2", "medan=1"],
        ),
        (
            "Trino",
            b"   symbol   | _col1 \n------------+-------\n BBCA       |  1204 \n BBRI       |     8 \n(2 rows)\n\nQuery 20260105_101010_00001_abcde, FINISHED, 1 node\nSplits: 5 total, 5 done (100.00%)\n",
            "psql: symbol / _col1, 3 passed",
            &["BBCA=1204", "BBRI=8"],
        ),
        (
            "DuckDB",
            "┌─────────┬──────────────┐\n│  city   │ count_star() │\n│ varchar │    int64     │\n├─────────┼──────────────┤\n│ bogor   │           12 │\n│ depok   │            3 │\n└─────────┴──────────────┘\n".as_bytes(),
            "duckdb: city / count_star()",
            &["bogor=12", "depok=3"],
        ),
        (
            "ClickHouse, wide frames",
            "SELECT city, count() FROM orders GROUP BY city\n\nQuery id: 0f7d0c5e-0000-4000-8000-000000000000\n\n   ┏━━━━━━━┳━━━━━━━━━┓\n   ┃ city  ┃ count() ┃\n   ┡━━━━━━━╇━━━━━━━━━┩\n1. │ bogor │      12 │\n   ├───────┼─────────┤\n2. │ depok │       3 │\n   └───────┴─────────┘\n\n2 rows in set. Elapsed: 0.002 sec. \n".as_bytes(),
            "clickhouse: city / count(), 3 passed",
            &["bogor=12", "depok=3"],
        ),
        (
            "polars, rows left out",
            "shape: (1_204, 2)\n┌─────────┬──────┐\n│ venue   ┆ len  │\n│ ---     ┆ ---  │\n│ str     ┆ u32  │\n╞═════════╪══════╡\n│ IDX     ┆ 42   │\n│ …       ┆ …    │\n│ OTC     ┆ null │\n└─────────┴──────┘\n".as_bytes(),
            "polars: venue / len, 1 passed, 1 table-cut, 1 weight-not-a-number",
            &["IDX=42"],
        ),
        (
            "sqlcmd, columns under dashes",
            b"region               total      \n-------------------- -----------\nJawa Barat                  1204\nBali                           8\n\n(2 rows affected)\n",
            "grid: region / total, 1 passed",
            &["Jawa Barat=1204", "Bali=8"],
        ),
        (
            "Markdown",
            b"| region | count |\n|:-------|------:|\n| bali   |    12 |\n",
            "grid: region / count",
            &["bali=12"],
        ),
        (
            "Spark, cut keys",
            b"+--------------------+--------+\n|          session_id|count(1)|\n+--------------------+--------+\n|a81bc81b-dead-4e5...|     120|\n|               short|       9|\n+--------------------+--------+\nonly showing top 2 rows\n",
            "spark: session_id / count(1), 1 key-cut, 1 table-cut",
            &["a81bc81b-dead-4e5...=120", "short=9"],
        ),
    ]);
}

#[test]
fn columns_parted_by_blanks_are_told_by_their_numbers() {
    check(&[
        (
            "uniq -c of macOS, keys with blanks",
            b"  12 Jawa Barat\n   7 Bali\n",
            "uniq:  / ",
            &["Jawa Barat=12", "Bali=7"],
        ),
        ("uniq -c, nothing but ids", b"    954 1001\n     31 1002\n", "uniq:  / ", &["1001=954", "1002=31"]),
        (
            "awk",
            b"Jawa Barat 1204\nBali 80\nNusa Tenggara Timur 12\n",
            "count-last:  / ",
            &["Jawa Barat=1204", "Bali=80", "Nusa Tenggara Timur=12"],
        ),
        ("kcat -f '%k %p\\n'", b"c-7 3\nc-9 0\nc-7 3\n", "count-last: ", &["c-7=2", "c-9=1"]),
        ("kcat -f '%p %o %k\\n'", b"2 100 c-7\n0 44 c-9\n2 101 c-7\n", "spaces: ", &["c-7=2", "c-9=1"]),
        (
            "pandas, a frame",
            b"     venue  count\n0      IDX     42\n1      OTC      7\n\n[2 rows x 2 columns]\n",
            "pandas: venue / count, 1 passed",
            &["IDX=42", "OTC=7"],
        ),
        (
            "pandas 1, no name above",
            b"IDX    42\nOTC     7\nName: venue, dtype: int64\n",
            "pandas:  / , 1 passed",
            &["IDX=42", "OTC=7"],
        ),
        ("keys with blanks", b"Jawa Barat\nBali\nJawa Barat\n", "lines: ", &["Jawa Barat=2", "Bali=1"]),
        (
            "a word and a number are a key",
            b"gate 1\ngate 2\ngate 12\n",
            "lines: ",
            &["gate 1=1", "gate 2=1", "gate 12=1"],
        ),
    ]);
}

#[test]
fn numbers_beside_keys_count_only_where_something_says_so() {
    check(&[
        ("offsets", b"key;offset\na;100\nb;7\na;101\n", "semicolon: key", &["a=2", "b=1"]),
        ("prices", b"symbol,price\nBBCA,9100\nBBRI,4200\nBBCA,9125\n", "comma: symbol", &["BBCA=2", "BBRI=1"]),
        ("seconds", b"c-1\t1760000000\nc-2\t1760000004\n", "tab: ", &["c-1=1", "c-2=1"]),
        ("partitions of a lone column", b"c-1\t2\nc-2\t0\nc-1\t2\n", "tab: ", &["c-1=2", "c-2=1"]),
        ("partitions behind commas", b"c-1,2\nc-2,0\nc-1,2\nc-3,5\n", "comma: ", &["c-1=2", "c-2=1", "c-3=1"]),
        ("typed keys and weights", b"BBCA,24\nBBRI,18\nBBCA,2\n", "comma:  / ", &["BBCA=26", "BBRI=18"]),
        ("either", b"BBCA\t24\nBBRI\t7\n", "tab:  / ?", &["BBCA=24", "BBRI=7"]),
        (
            "sorted counts",
            b"IDX\t400\nOTC\t42\nNYSE\t42\nLSE\t7\n",
            "tab:  / ",
            &["IDX=400", "OTC=42", "NYSE=42", "LSE=7"],
        ),
        (
            "a count within a word",
            b"customer,discount,accounts\nani,10,3\nbudi,20,1\n",
            "comma: customer",
            &["ani=1", "budi=1"],
        ),
        (
            "the usual names in other languages",
            b"kota;jumlah\nbogor;12\ndepok;3\n",
            "semicolon: kota / jumlah",
            &["bogor=12", "depok=3"],
        ),
        ("ids in front", b"1001,jakarta\n1002,medan\n1003,medan\n", "comma: ", &["1001=1", "1002=1", "1003=1"]),
    ]);
}

#[test]
fn the_key_is_the_column_that_tells_things_apart() {
    check(&[
        ("kcat -J", b"{\"topic\":\"t\",\"partition\":3,\"offset\":9,\"tstype\":\"create\",\"ts\":1760000000000,\"broker\":1,\"key\":\"c-7\",\"payload\":\"{}\"}\n{\"topic\":\"t\",\"partition\":0,\"offset\":4,\"tstype\":\"create\",\"ts\":1760000000009,\"broker\":2,\"key\":null,\"payload\":\"{}\"}\n", "kcat: key", &["c-7=1", "∅=1"]),
        ("rpk topic consume", b"{\n  \"topic\": \"t\",\n  \"key\": \"c-7\",\n  \"value\": \"x\",\n  \"timestamp\": 1760000000000,\n  \"partition\": 2,\n  \"offset\": 0\n}\n{\n  \"topic\": \"t\",\n  \"key\": \"c-9\",\n  \"value\": \"y\",\n  \"timestamp\": 1760000000001,\n  \"partition\": 0,\n  \"offset\": 1\n}\n", "rpk: key", &["c-7=1", "c-9=1"]),
        ("a constant in front", b"tenant,user_id,region\nt1,u-7,west\nt1,u-9,east\n", "comma: user_id", &["u-7=1", "u-9=1"]),
        ("an index without a name", b",venue\n0,IDX\n1,OTC\n2,IDX\n", "comma: venue", &["IDX=2", "OTC=1"]),
        ("names of columns alone", b"pelanggan;kota\nani;bogor\nbudi;depok\n", "semicolon: pelanggan", &["ani=1", "budi=1"]),
        ("the answer of a search", b"{\"took\":3,\"hits\":{\"total\":9,\"hits\":[]},\"aggregations\":{\"by_city\":{\"buckets\":[{\"key\":\"bogor\",\"doc_count\":12},{\"key\":\"depok\",\"doc_count\":3}]}}}", "json-array: key / doc_count", &["bogor=12", "depok=3"]),
        ("counts within an object", b"{\n  \"result\": {\n    \"IDX\": 42,\n    \"OTC\": 7\n  }\n}\n", "json-map:  / ", &["IDX=42", "OTC=7"]),
        ("one record", b"{\"key\":\"c-7\",\"items\":[{\"sku\":1}]}\n", "json: key", &["c-7=1"]),
    ]);
}

#[test]
fn marks_in_numbers_are_decided_by_the_whole_column() {
    check(&[
        (
            "German",
            b"stadt;anzahl\nulm;1.204\nbonn;12.377.001\njena;8\n",
            "semicolon: stadt / anzahl",
            &["ulm=1204", "bonn=12377001", "jena=8"],
        ),
        (
            "German, decimals",
            b"stadt;anteil\nulm;1.204,5\nbonn;0,25\n",
            "semicolon: stadt / anteil, 2 weight-comma",
            &["ulm=1204.5", "bonn=0.25"],
        ),
        (
            "Swiss",
            "ort;menge\nbern;12’004\nchur;377\n".as_bytes(),
            "semicolon: ort / menge",
            &["bern=12004", "chur=377"],
        ),
        (
            "Indian",
            b"city,orders_count\npune,\"12,34,567\"\nsurat,\"1,204\"\n",
            "comma: city / orders_count",
            &["pune=1234567", "surat=1204"],
        ),
        ("English, tabs", b"city\tcount\nyork\t1,204\nbath\t377\n", "tab: city / count", &["york=1204", "bath=377"]),
        ("decimals stay decimals", b"key,weight\na,1.204\nb,377\n", "comma: key / weight", &["a=1.204", "b=377"]),
        ("per cent", b"key;share\na;62 %\nb;38 %\n", "semicolon: key / share", &["a=62", "b=38"]),
    ]);
}

#[test]
fn keys_stand_before_their_records() {
    check(&[
        ("a blank", b"c-7 {\"a\": 1, \"b\": [2]}\nc-9 {\"a\":2}\n", "record: ", &["c-7=1", "c-9=1"]),
        ("two characters", b"c:7::{\"a\":1}\nc:9::{}\n", "record: ", &["c:7=1", "c:9=1"]),
        (
            "headers in front of the key",
            b"Partition:1\tOffset:7\ttrace:ab,src:web\tc-7\tx\nPartition:0\tOffset:8\tNO_HEADERS\tc-9\ty\n",
            "console-consumer: ",
            &["c-7=1", "c-9=1"],
        ),
        ("a colon in the key", b"user:7:{\"a\":1}\nuser:9:{\"a\":2}\n", "record: ", &["user:7=1", "user:9=1"]),
        (
            "what the console consumer puts in front",
            b"Partition:2|c-7|{\"a\":\"x|y\"}\nPartition:0|c-9|{\"a\":1}\nProcessed a total of 2 messages\n",
            "console-consumer: , 1 passed",
            &["c-7=1", "c-9=1"],
        ),
        ("hash tags are no JSON", b"cart:{1}\ncart:{2}\n", "lines: ", &["cart:{1}=1", "cart:{2}=1"]),
        ("an arrow and a count", b"bogor -> 12\ndepok -> 4000\n", "record:  / ", &["bogor=12", "depok=4000"]),
        (
            "nothing but keys, one of them null",
            b"c-7\nnull\nc-7\nProcessed a total of 3 messages\n",
            "console-consumer: , 1 passed, 1 null-text",
            &["c-7=2", "∅=1"],
        ),
    ]);
}

#[test]
fn lists_and_replies_give_their_items() {
    check(&[
        ("Python", b"['c-7', 'c-9', 'c,11']", "list: ", &["c-7=1", "c-9=1", "c,11=1"]),
        ("SQL", b"('c-7', 'c-9')", "list: ", &["c-7=1", "c-9=1"]),
        ("a line each, with commas", b"'c-7',\n'c-9',\n'c-11'\n", "list: ", &["c-7=1", "c-9=1", "c-11=1"]),
        ("blanks between ids", b"c-7 c-9 c-11\n", "list: ", &["c-7=1", "c-9=1", "c-11=1"]),
        ("a key with blanks", b"Nusa Tenggara Timur\n", "lines: ", &["Nusa Tenggara Timur=1"]),
        ("one key and its weight", b"BBCA,24\n", "comma:  / ", &["BBCA=24"]),
        (
            "redis-cli, with its prompt",
            b"127.0.0.1:6379> KEYS *\n1) \"user:\\x00\"\n2) \"a b\"\n",
            "redis-cli: , 1 passed",
            &["user:\0=1", "a b=1"],
        ),
        ("SCAN", b"1) \"176\"\n2) 1) \"key:12\"\n   2) \"key:8\"\n", "redis-cli: , 1 passed", &["key:12=1", "key:8=1"]),
    ]);
}

/// Long files of keys are read many lines at a time; the same lines with a column beside them are not.
#[test]
fn plain_keys_are_counted_as_all_others_are() {
    let keys = [
        "c-7",
        "order-1",
        "a",
        "",
        "c-9\r",
        "null",
        "org.apache.kafka",
        "x".repeat(90).leak(),
        "é",
        "a b",
        "% End of x",
        "c-70000001",
    ];
    let mut text = Vec::new();
    for at in 0..5_000_usize {
        // Runs of plain keys of every length, and everything else between them.
        let key = if at % 97 < 60 { format!("k-{}", at * at % 499) } else { keys[at % keys.len()].to_owned() };
        text.extend(key.bytes().chain(*b"\n"));
    }
    let gather = |shape, choice, size, seed| {
        let mut gatherer = Gatherer::new(shape, choice).with_seed(seed);
        text.chunks(size).for_each(|chunk| gatherer.feed(chunk));
        gatherer.finish()
    };
    let shape = look_as(&text, Some(Form::Lines), Some(false));
    let choice = shape.proposal();
    // Kept twice, the keys go the other way.
    let twice = Choice { columns: vec![0, 0], weight: None };
    let slow = gather(&shape, &twice, usize::MAX, 0);
    for (size, seed) in [(usize::MAX, 0), (usize::MAX, 7), (1, 7), (1_000, u64::MAX), (4_097, 1)] {
        let table = gather(&shape, &choice, size, seed);
        assert_eq!((rows(&table), &table.notes, table.passed), (rows(&slow), &slow.notes, slow.passed));
        assert_eq!(
            (table.rows_read, table.rows_unread, table.total()),
            (slow.rows_read, slow.rows_unread, slow.total())
        );
    }
}

#[test]
fn a_reading_is_the_same_by_hand_and_by_serde() {
    for text in [&b"BBCA\t24\nBBRI\t7\n"[..], b"a\nb\n", b"k,x,count\n\"a\"\"b\",1,2\nc\n"] {
        let (_, reading) = read(text);
        let json = serde_json::to_string(&reading).unwrap();
        assert_eq!(reading.to_json(), json);
        assert_eq!(Reading::from_json(&json), Some(reading));
    }
}

#[test]
fn one_line_says_what_was_read() {
    use copartition::{
        say::{SaidReading, Words},
        scenario::Lang,
    };
    let said = |text: &[u8], lang| SaidReading::of(&read(text).1, &Words::of(lang));
    for (text, english, indonesian) in [
        (
            &b" region | count \n--------+-------\n bogor  |    12\n depok  |     3\n(2 rows)\n"[..],
            "psql table: key region, weight count, 2 rows, 1 line skipped",
            "tabel psql: key region, bobot count, 2 baris data, 1 baris dilewati",
        ),
        (
            b"Partition:2\tc-7\tx\nPartition:0\tc-9\ty\nProcessed a total of 2 messages\n",
            "console consumer: key column 2, each row counts once, partition Partition, 2 rows, 1 line skipped",
            "console consumer: key kolom 2, tiap baris dihitung satu, partition Partition, 2 baris data, 1 baris dilewati",
        ),
        (b"c-7\n", "lines: 1 row", "baris teks: 1 baris data"),
        (
            b"+---+-----+\n|key|count|\n+---+-----+\n|a..|    1|\n|a...|   2|\n+---+-----+\n",
            "Spark table: key key, weight count, 2 rows, 1 key was truncated by the tool, so its partition is wrong",
            "tabel Spark: key key, bobot count, 2 baris data, 1 key terpotong saat dicetak, jadi partition-nya salah",
        ),
    ] {
        assert_eq!([Lang::En, Lang::Id].map(|lang| said(text, lang).line.plain()), [english, indonesian]);
    }
    let question = said(b"BBCA\t24\nBBRI\t7\n", Lang::En).question.unwrap();
    assert_eq!(question.title, "Is 24 a count or a partition?");
    let answers: Vec<_> = question.options.iter().map(|answer| (answer.id.as_str(), answer.text.as_str())).collect();
    assert_eq!(answers, [("count", "BBCA weighs 24"), ("partition", "BBCA was seen on 24")]);
}

#[test]
fn what_people_put_around_their_tables_is_passed_over() {
    check(&[
        (
            "a title",
            b"Orders of May,,\n,,\ncustomer,region,count\nani,bogor,12\nbudi,depok,3\n",
            "comma: customer / count, 2 passed",
            &["ani=12", "budi=3"],
        ),
        (
            "two rows of names",
            b"Details;;\nkunde;stadt;anzahl\nkoch;bonn;12\n",
            "semicolon: kunde / anzahl, 1 passed",
            &["koch=12"],
        ),
        (
            "names of several columns",
            b"Who,,Much\ncustomer,region,count\nani,bogor,12\n",
            "comma: customer / count, 1 passed",
            &["ani=12"],
        ),
        (
            "a title above two columns",
            b"Orders\t\n\t\n\nregion\tcount\nbogor\t12\n",
            "tab: region / count, 2 passed",
            &["bogor=12"],
        ),
        (
            "a sum",
            b"city,count\nbogor,12\ndepok,3\nTotal,15\n",
            "comma: city / count, 1 passed",
            &["bogor=12", "depok=3"],
        ),
        (
            "a key that is called so",
            b"city,count\nbogor,12\ndepok,3\ntotal,14\n",
            "comma: city / count",
            &["bogor=12", "depok=3", "total=14"],
        ),
        ("what Excel says", b"sep=;\ncity;count\nbogor;12\n", "semicolon: city / count, 1 passed", &["bogor=12"]),
        ("a fence", b"```csv\ncity,count\nbogor,12\n```\n", "comma: city / count, 2 passed", &["bogor=12"]),
        (
            "a comment above JSON",
            b"// exported\n{\"key\":\"a\"}\n{\"key\":\"b\"},\n",
            "json: key, 1 passed",
            &["a=1", "b=1"],
        ),
        (
            "JSON of Python, broken by NaN",
            b"[\n {\"key\": \"a\", \"count\": NaN},\n {\"key\": \"b\", \"count\": 3}\n]\n",
            "json-array: key / count, 1 broken-json",
            &["b=3"],
        ),
    ]);
}

#[test]
fn fields_may_say_their_names() {
    check(&[
        ("MySQL \\G", b"*************************** 1. row ***************************\n   city: bogor\n  count: 12\n*************************** 2. row ***************************\n   city: NULL\n  count: 3\n2 rows in set (0.00 sec)\n", "mysql: city / count, 1 passed, 1 null-text", &["bogor=12", "\u{2205}=3"]),
        ("psql \\x", b"-[ RECORD 1 ]-\ncity  | bogor\ncount | 12\n-[ RECORD 2 ]-\ncity  | depok\ncount | 3\n\n", "psql: city / count", &["bogor=12", "depok=3"]),
        ("Spark, vertical", b"-RECORD 0------\n city  | bogor \n count | 12    \n-RECORD 1------\n city  | depok \n count | 3     \n", "spark: city / count", &["bogor=12", "depok=3"]),
        ("ClickHouse, vertical", "Row 1:\n──────\ncity:    bogor\ncount(): 12\n\nRow 2:\n──────\ncity:    depok\ncount(): 3\n".as_bytes(), "clickhouse: city / count()", &["bogor=12", "depok=3"]),
        ("kafka-dump-log", b"Dumping /data/t-0/00000000000000000000.log\nLog starting offset: 0\nbaseOffset: 0 lastOffset: 1 count: 2 position: 0 CreateTime: 1760000000000\n| offset: 0 CreateTime: 1760000000000 keySize: 3 valueSize: 1 sequence: -1 headerKeys: [] key: c-7 payload: x\n| offset: 1 CreateTime: 1760000000001 keySize: 3 valueSize: 1 sequence: -1 headerKeys: [] key: c-9 payload: y\n", "named: key, 3 passed", &["c-7=1", "c-9=1"]),
        ("kcat -f 'Key: %k, Partition: %p\\n'", b"Key: c-7, Partition: 2\nKey: c-9, Partition: 0\nKey: c-7, Partition: 2\n", "named: Key", &["c-7=2", "c-9=1"]),
        ("a log", b"level=info key=c-7 partition=2\nlevel=info key=\"a b\" partition=0\n", "named: key", &["c-7=1", "a b=1"]),
    ]);
}
