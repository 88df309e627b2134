//! The kinds of a table's columns, and the key, candidates and weight that follow from them.

use copartition::{
    data::{Choice, Options, Shape, look, read, sniff, warnings},
    input::{Input, classify},
    partitioner::{JAVA, PartitionCount},
    report::{Report, report},
    say::{Voice, Words},
    scenario::{Given, Lang, Table, link},
};

use super::gather;

fn table(header: &str, rows: u32, row: impl Fn(u32) -> String) -> String {
    let header = Some(header.to_owned()).filter(|header| !header.is_empty());
    header.into_iter().chain((0..rows).map(row)).map(|line| line + "\n").collect()
}

/// A number from `first` that looks random, and is one of `count`.
const fn scattered(row: u32, first: u32, count: u32) -> u32 {
    first + (row.wrapping_mul(2_654_435_761) >> 8) % count
}

fn name(shape: &Shape, column: u32) -> String {
    Some(shape.columns[column as usize].name.clone())
        .filter(|name| !name.is_empty())
        .unwrap_or_else(|| (column + 1).to_string())
}

/// The key, `*weight`, `+` each other candidate, and `!` each warning.
fn summary(input: &str) -> String {
    let shape = look(input.as_bytes());
    let Choice { columns, weight } = shape.proposal();
    let others = shape.candidates().iter().filter(|column| **column != columns[0]);
    let found = warnings(&shape, &gather(input.as_bytes(), &shape, &shape.proposal(), 4096));
    let mut words = vec![name(&shape, columns[0])];
    words.extend(weight.map(|column| format!("*{}", name(&shape, column))));
    words.extend(others.map(|column| format!("+{}", name(&shape, *column))));
    words.extend(found.iter().map(|warning| format!("!{}", warning.kind.id())));
    words.join(" ")
}

#[test]
fn a_row_is_one_record_unless_its_name_or_the_rows_say_otherwise() {
    let repeated = |n: u32| format!("t-{},{}", n % 5, scattered(n, 1, 90));
    let totals = |n: u32| format!("t-{n},{}", scattered(n, 1, 90));
    for weight in ["count", "records", "record_count", "COUNT(*)", "weight", "jumlah", "msgs_per_day"] {
        assert_eq!(summary(&table(&format!("tenant,{weight}"), 30, repeated)), format!("tenant *{weight}"));
    }
    for weight in ["orders", "total", "traffic", "peak_rps"] {
        assert_eq!(summary(&table(&format!("tenant,{weight}"), 30, totals)), format!("tenant *{weight}"));
    }
    for measure in ["average_rpm", "volume", "total"] {
        assert_eq!(summary(&table(&format!("tenant,{measure}"), 30, repeated)), format!("tenant +{measure}"));
    }
    assert_eq!(summary(&table("tenant,quantity", 30, totals)), "tenant !weight-unused");
    let invoice = |n: u32| format!("{},{},{}", 7001 + n, scattered(n, 1, 12), scattered(n, 5, 90));
    assert_eq!(summary(&table("InvoiceId,CustomerId,Total", 40, invoice)), "InvoiceId +CustomerId !weight-unused");
    let trip = |n: u32| format!("c-{},2026-03-01 10:{:02}:00,{}", n % 9, n % 60, 1 + n % 4);
    assert_eq!(summary(&table("cab,start,passenger_count", 40, trip)), "cab +passenger_count");
    assert_eq!(summary(&table("", 30, |n| format!(r#"{{"item":{{"id":{n},"weight":1.5}}}}"#))), "item.id");
}

#[test]
fn times_fractions_and_prose_are_never_candidates() {
    let others: [fn(u32) -> String; 13] = [
        |n| format!("2026-03-{:02}", 1 + n % 28),
        |n| format!("{:02}/03/2026", 1 + n % 28),
        |n| format!("3/{}/26 8:05", 1 + n % 28),
        |n| format!("Mar {} 2026", 1 + n % 28),
        |n| format!("{:02}:15:00", n % 24),
        |n| format!("202603{:02}", 1 + n % 28),
        |n| (1_790_000_000 + n / 7).to_string(),
        |n| format!("20260304-8:{}:{}:5", n / 20, n % 20 / 2),
        |n| format!("2026030408{:02}00", n / 4),
        |n| format!("{}.50", n % 9),
        |n| format!("-{}", n % 9),
        |n| (1800 + 7 * n).to_string(),
        |n| format!("please leave it at door {}", n % 5),
    ];
    for other in others {
        let input = table("xyzzy,depot", 60, |n| format!("{},d-{}", other(n), scattered(n, 1, 11)));
        assert_eq!(summary(&input), "depot", "{}", other(0));
    }
}

#[test]
fn an_id_outranks_a_category() {
    let kind = |n: u32| ["view", "view", "save", "pay"][n as usize % 4];
    let member = |n| scattered(n, 500_000, 40);
    assert_eq!(summary(&table("action,xyzzy", 90, |n| format!("{},{}", kind(n), member(n)))), "xyzzy +action");
    let nested = |n| format!(r#"{{"type":"{}","data":{{"member_id":{}}}}}"#, kind(n), member(n));
    assert_eq!(summary(&table("", 90, nested)), "data.member_id +type");
    let unnamed = |n| format!("{},{},{},{}", member(n), scattered(n + 7, 2_000_000, 60), kind(n), 1_790_000_000 + n);
    assert_eq!(summary(&table("", 90, unnamed)), "1 +2 +3");
    let ratings =
        |n| format!("{}\t{}\t{}\t{}", scattered(n, 1, 900), scattered(n + 7, 1, 1600), 1 + n % 5, 1_790_000_000 + n);
    assert_eq!(summary(&table("", 90, ratings)), "1 +2 +3");
    let vendors = |n| format!("{},{}", 1 + n % 2, scattered(n, 1, 50));
    assert_eq!(summary(&table("VendorID,ZoneID", 90, vendors)), "ZoneID +VendorID");
    assert_eq!(summary(&table("VENDORID,ZONEID", 90, vendors)), "ZONEID +VENDORID");
}

#[test]
fn long_numbers_that_repeat_are_ids() {
    let card = |n: u32| if n.is_multiple_of(3) { 7 } else { n };
    let cards = table("card_number,shop", 90, |n| format!("44445297{:08},s-{}", 1_111 * card(n), scattered(n, 1, 40)));
    assert_eq!(summary(&cards), "shop +card_number");
    // They are in the range of Unix time, but do not follow the rows.
    let cabs = table("medallion,fare", 90, |n| format!("{},{n}.5", scattered(n, 2_025_000_001, 20)));
    assert_eq!(summary(&cabs), "medallion");
    // A column that is named like a measure is not compared as a key.
    let prices = table("amount,lane", 90, |n| format!("{}0000000,l-{}", 1 + n % 5, n % 7));
    assert_eq!(summary(&prices), "lane");
}

#[test]
fn a_time_a_constant_or_a_row_counter_is_no_key_beside_another_column() {
    let room = |n| format!("2026-03-04 08:00:{:02},{},{n}.5", n % 60, scattered(n, 410, 9));
    assert_eq!(summary(&table("at,room,co2", 60, room)), "room");
    assert_eq!(summary(&table("at,room,co2,remark", 60, |n| room(n) + ",checked")), "room");
    let remark = |n| if n == 7 { ",Checked" } else { ",checked" };
    assert_eq!(summary(&table("at,room,co2,remark", 60, |n| room(n) + remark(n))), "room");
    assert_eq!(summary(&table("", 60, |n| format!("{n},{},checked", room(n)))), "3");
    assert_eq!(summary(&table("at,key,lane", 60, |n| format!("2026-03-04,k,l-{}", n % 5))), "key +lane");
}

#[test]
fn free_cards_go_to_the_most_skewed_columns() {
    let row = |n: u32| format!("c-{},{},{},{}", n % 31, n % 4, if n.is_multiple_of(3) { n } else { 7 }, n % 9 / 8);
    let input = table("customer,lane,dock,flag", 90, row);
    assert_eq!(summary(&input), "customer +dock +flag");
    assert_eq!(look(input.as_bytes()).alternatives(), [2, 3, 1]);
}

#[test]
fn a_partition_column_that_fits_no_partitioner_is_ignored_beside_a_guessed_key() {
    let count = PartitionCount::new(6).unwrap();
    let hashed = |n: u32| JAVA.reduce(JAVA.digest(Some(format!("d-{}", n % 40).as_bytes())).unwrap(), count);
    let partition = |header: &str, partition: &dyn Fn(u32) -> u32| {
        let reading = if header.contains("reading") { ",1.5" } else { "" };
        let input = table(header, 120, |n| format!("d-{}{reading},{}", n % 40, partition(n)));
        (look(input.as_bytes()).sight().is_some(), summary(&input).contains("!partition-ignored"))
    };
    let foreign = |n| scattered(n, 0, 6);
    assert_eq!(partition("device,reading,partition", &foreign), (false, true));
    assert_eq!(partition("device,reading,partition", &hashed), (true, false));
    assert_eq!(partition("key,reading,partition", &foreign), (true, false));
    assert_eq!(partition("device,partition", &foreign), (true, false));
}

/// The keys of an input that is classified as keys, in order.
fn keys(input: &str) -> Vec<Option<String>> {
    assert!(matches!(classify(input.as_bytes()), Input::Keys(_)), "{input}");
    let (table, _) = read(input.as_bytes());
    table.iter().map(|(cells, _)| cells[0].map(|key| String::from_utf8_lossy(key).into())).collect()
}

#[test]
fn an_access_log_is_a_table_of_clients() {
    let line = |n: u32| {
        let rest = if n.is_multiple_of(2) { r#" "-" "Mozilla/5.0 (X11; Linux)""# } else { "" };
        format!(
            r#"192.0.2.{} - - [04/Mar/2026:08:00:{n:02} +0000] "GET /p/{}?t={n} HTTP/1.1" 200 {n}{rest}"#,
            n % 2,
            n % 5
        )
    };
    assert_eq!(summary(&table("", 40, line)), "client +path");
    assert_eq!(keys(&table("", 40, line)), [Some("192.0.2.0".into()), Some("192.0.2.1".into())]);
}

#[test]
fn spaces_after_commas_and_quotes_around_every_field_change_no_key() {
    let expected = [Some("a, \"b\"".into()), None, Some("c".into())];
    for input in [
        "at,user,n\n2026-03-04,\"a, \"\"b\"\"\",1\n2026-03-05,,1\n2026-03-06,c,1\n",
        "at, user, n\n2026-03-04, \"a, \"\"b\"\"\", 1\n2026-03-05, , 1\n2026-03-06, c, 1\n",
        "\"at\",\"user\",\"n\"\n\"2026-03-04\",\"a, \"\"b\"\"\",\"1\"\n\"2026-03-05\",\"\",\"1\"\n\"2026-03-06\",\"c\",\"1\"\n",
    ] {
        assert_eq!(keys(input), expected, "{input}");
    }
    assert_eq!(keys("user,n\n\"\",1\nc,1\n")[0].as_deref(), Some(""));
}

#[test]
fn of_columns_that_determine_each_other_one_is_compared() {
    let row = |n: u32| format!("o-{n},{},p{}x,tok{n},w{}", 10 + n % 9, n % 9, n % 4);
    let input = table("order_id,product_id,sku,api_token,lane", 40, row);
    assert_eq!(summary(&input), "order_id +product_id +lane");
    let mut options = Options::default();
    options.set("key", "sku");
    assert_eq!(sniff(input.as_bytes(), &options).unwrap().candidates(), [0, 2, 4]);
}

#[test]
fn a_column_that_is_constant_in_the_head_may_be_the_sort_order() {
    let row = |symbol: &str, n: u32| format!("{symbol},{}", ["buy", "sell"][n as usize % 2]);
    let sorted = |first: u32| table("symbol,side", first + 50, |n| row(if n < first { "AAQ" } else { "BBX" }, n));
    assert_eq!(summary(&sorted(2_000)), "symbol +side");
    assert_eq!(summary(&sorted(40_000)), "symbol +side");
    assert_eq!(summary(&table("symbol,side", 50, |n| row("AAQ", n))), "side");
}

#[test]
fn only_lines_that_could_be_one_key_get_a_warning() {
    assert_eq!(summary(&table("", 20, |n| format!(r#"{{"id":"L-{n}","battery":3.{n}}}"#))), "id");
    assert_eq!(summary(&table("", 20, |n| format!(r#"{{"id":{n}}}"#))), "id !whole-line");
    assert_eq!(summary(&table("", 20, |n| format!("dock{}:gate {n} opened", n % 5))), "1 !key-and-value");
    assert_eq!(summary(&table("", 20, |n| format!("dock{}:gate{n}", n % 5))), "1");
    assert_eq!(summary(&table("", 20, |n| format!(r#"1|{{"seat": {n}}}"#))), "1");
}

/// The Load report of a table with its candidates, or with only its key.
fn load(input: &str) -> Report {
    let shape = look(input.as_bytes());
    let key = shape.proposal().columns[0];
    let read = |column: &u32| gather(input.as_bytes(), &shape, &Choice { columns: vec![*column], weight: None }, 4096);
    let columns = if shape.candidates().is_empty() { &[key] } else { shape.candidates() };
    let tables = columns.iter().map(|column| Table::from_bytes(&read(column).to_bytes()).unwrap()).collect();
    let table = Table::from_candidates(tables, columns.iter().position(|column| *column == key).unwrap()).unwrap();
    report(
        &link::read_given("v1:origin=own&topics=1&a=4&a.client=java&panel=load", &Given::of(table.into()), None).0,
        Vec::new(),
    )
}

fn said(report: &Report) -> String {
    let voice = Voice::new(report, &Words::of(Lang::En));
    voice.verdict().fixes.iter().fold(voice.sentence().plain(), |text, fix| format!("{text} {}", fix.title))
}

#[test]
fn only_an_id_is_recommended_as_the_key() {
    let cities =
        ["leeds", "hull", "york", "bath", "ely", "derby", "truro", "wells", "ripon", "perth", "luton", "dover"];
    let store = |n: u32| if n.is_multiple_of(10) { 2 + n % 90 } else { 1 };
    let by_city = said(&load(&table("store_id,city", 600, |n| format!("S-{},{}", store(n), cities[n as usize % 12]))));
    assert!(by_city.starts_with("Keying by store_id") && !by_city.contains("city"), "{by_city}");
    let by_till = said(&load(&table("store_id,till_id", 600, |n| format!("S-{},{}", store(n), n % 97))));
    assert!(by_till.contains("Keying by till_id lowers"), "{by_till}");
}

#[test]
fn the_headline_names_a_key_column_that_was_guessed() {
    let row = |n: u32| format!("{},{}.5", if n.is_multiple_of(10) { "buy" } else { "pv" }, n % 7);
    let guessed = said(&load(&table("action,price", 200, row)));
    assert!(guessed.starts_with("Keyed by action, "), "{guessed}");
    assert!(!said(&load(&table("user_id,price", 200, row))).contains("Keyed by"));
}

#[test]
fn an_id_that_does_not_repeat_in_a_short_file_is_still_offered() {
    let row =
        |row| format!("{},{},m-{},n{row}x", 4100 + 37 * row, ["view", "like", "share"][row as usize % 3], 7 * row);
    let shape = look(table("event_id,kind,member_id,member_name", 10, row).as_bytes());
    let others: Vec<_> = shape.alternatives().iter().map(|column| name(&shape, *column)).collect();
    assert_eq!(others, ["kind", "member_id"]);
}
