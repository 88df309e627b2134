//! One table in the layouts that spreadsheets and data frames give it.

use copartition::{
    data::{Options, look, sniff, warnings},
    input::{Input, classify},
    rng::SplitMix64,
};

use super::{gather, rows};

const TREES: [&str; 6] = ["alder", "birch", "cedar", "elm", "fir", "hazel"];

fn csv(table: &[Vec<String>]) -> String {
    table.iter().map(|row| row.join(",") + "\n").collect()
}

fn warning_ids(file: &str) -> Vec<&'static str> {
    let shape = look(file.as_bytes());
    let table = gather(file.as_bytes(), &shape, &shape.proposal(), 50);
    warnings(&shape, &table).iter().map(|warning| warning.kind.id()).collect()
}

fn keys(file: &str) -> Vec<String> {
    let shape = look(file.as_bytes());
    rows(&gather(file.as_bytes(), &shape, &shape.proposal(), 50))
}

#[test]
fn a_layout_gives_the_keys_of_the_clean_file_or_a_warning() {
    let mut warned = 0;
    for seed in 0..500 {
        let mut random = SplitMix64::new(seed);
        let mut below = |bound| random.below(bound) as usize;
        let (name, has_codes) = (["tenant", "customer_id", "Shop"][below(3)], below(2) == 0);
        let mut table = vec![[name, "status", "price"].map(String::from).to_vec()];
        for index in 0..8 + below(40) {
            let key = if has_codes { format!("c-{}", index % 9) } else { TREES[index % 6].into() };
            table.push(vec![key, ["open", "paid"][below(2)].into(), format!("{}.5", below(90))]);
        }
        let clean = keys(&csv(&table));
        if below(3) == 0 {
            table[0][2] = "2026".into();
        }
        let (has_index, padding, trailing) = (below(2) == 0, below(3), below(3));
        for (index, row) in table.iter_mut().enumerate() {
            if has_index {
                row.insert(0, if index == 0 { String::new() } else { (7 * index + below(7)).to_string() });
            }
            // Either the header or the rows end with a separator, or neither.
            row.resize(row.len() + padding + usize::from(trailing == index.min(1)), String::new());
        }
        let commas = ",".repeat(below(2) * (table[1].len() - 1));
        let titles = ["Orders March", "Exported 2026-04-01", ""].map(|title| format!("{title}{commas}\n"));
        let file = (titles[..below(4)].concat() + &csv(&table)).replace('\n', ["\n", "\r\n", "\r"][below(3)]);
        let is_warned = warning_ids(&file).iter().any(|id| id.starts_with("header-"));
        warned += u32::from(is_warned);
        assert!(keys(&file) == clean || is_warned, "seed {seed}: {:?}\n{file}", keys(&file));
        assert!(matches!(classify(file.as_bytes()), Input::Keys(_)), "seed {seed}:\n{file}");
    }
    assert!(warned < 100, "{warned} warnings");
}

#[test]
fn a_regular_table_is_a_table() {
    let spaced = look(b"user_id, item_id, rating\n81, 4000, 3\n57, 4017, 2\n");
    assert_eq!(spaced.columns[1].name, "item_id");
    let row = |n| format!("{n}.5,https://example.org/p?n={n},\"Do you like the shop, or have you not been there?\"\n");
    let file = String::from("Favor,Url,Text\n") + &(0..9).map(row).collect::<String>();
    assert!(matches!(classify(file.as_bytes()), Input::Keys(_)));
}

#[test]
fn one_odd_cell_or_name_does_not_decide_a_role() {
    assert!(look(b"key,partition\na,4\nb,n/a\nc,1\nd,1\ne,0\n").sight().is_some());
    assert!(look(b"1|8734|374|p0\n11|2836|572|p1\n102|8815|99|p2\n1003|13631|414|p3\n").sight().is_none());
    assert!(keys(",Open,Stock\n0,1.5,AA\n1,2.5,AA\n0,3.5,GE\n1,4.5,GE\n")[0].contains("AA"));
    let parcels = "customer_id,weight,shipped_at\nc9,2.5,2026-03-01T10:00:00Z\nc8,3.5,2026-03-01T10:01:00Z\n";
    assert_eq!(warning_ids(parcels), ["weight-assumed"]);
    let mut options = Options::default();
    options.header = Some(false);
    assert!(!sniff(parcels.as_bytes(), &options).unwrap().header);
}
