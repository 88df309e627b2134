//! Generated files against a naive reader, for any block size and number of threads.

use std::collections::HashMap;
use std::io::{self, Read};

use copartition::data::{Choice, Gatherer, Note, Table, look};
use serde_json::{Value, json};

use super::feed;

const NAMES: [&str; 4] = ["tenant_id", "title", "user_id", "count"];
const TITLES: [&str; 8] =
    ["Home", "Cart, checkout", "Résumé \"tips\"", "two\nlines", "a\r\nb\n\nc,d,e,7\n", "\"", "\\", "x"];

/// `xorshift64*`.
struct Random(u64);

impl Random {
    fn below(&mut self, limit: usize) -> usize {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        (self.0.wrapping_mul(0x2545_f491_4f6c_dd1d) >> 33) as usize % limit
    }

    fn row(&mut self) -> [String; 4] {
        let title = TITLES[self.below(TITLES.len())].repeat(1 + self.below(12));
        [format!("t-{}", self.below(30)), title, format!("user-{}", self.below(900)), (1 + self.below(99)).to_string()]
    }
}

/// Each row's first line, and its fields or the id of the reason to reject it.
type Rows = Vec<(u32, Result<Vec<String>, &'static str>)>;

fn csv(random: &mut Random) -> String {
    let (is_all_quoted, line_end) = (random.below(2) == 0, ["\n", "\r\n"][random.below(2)]);
    let quoted = |field: &String| {
        let needs_quotes = is_all_quoted || field.contains([',', '"', '\n']);
        if needs_quotes { format!("\"{}\"", field.replace('"', "\"\"")) } else { field.clone() }
    };
    let mut text = NAMES.join(",") + line_end;
    for _ in 0..400 {
        let mut fields: Vec<_> = random.row().iter().map(quoted).collect();
        match random.below(40) {
            0 => _ = fields.remove(1),
            1 => fields.push("7".into()),
            2 => fields[3] = "-4".into(),
            3 => fields.clear(),
            _ => {}
        }
        text += &(fields.join(",") + line_end);
    }
    text
}

/// Looks at one character at a time.
fn naive_csv(text: &str) -> Rows {
    let (mut rows, mut fields) = (Rows::new(), vec![String::new()]);
    let (mut line, mut first_line, mut is_quoted, mut previous) = (1, 1, false, ' ');
    for character in text.chars() {
        line += u32::from(character == '\n');
        match (character, is_quoted) {
            ('"', false) if previous == '"' => (is_quoted, ()) = (true, fields.last_mut().unwrap().push('"')),
            ('"', _) => is_quoted = !is_quoted,
            (',', false) => fields.push(String::new()),
            ('\r', false) => {}
            ('\n', false) => {
                let row = std::mem::replace(&mut fields, vec![String::new()]);
                match row.len() {
                    1 => {}
                    ..4 => rows.push((first_line, Err("too-few-fields"))),
                    4 => rows.push((first_line, Ok(row))),
                    _ => rows.push((first_line, Err("too-many-fields"))),
                }
                first_line = line;
            }
            _ => fields.last_mut().unwrap().push(character),
        }
        previous = character;
    }
    rows.split_off(1)
}

fn ndjson(random: &mut Random) -> String {
    let line = |number| {
        let [tenant, title, user, count] = random.row();
        let count = if random.below(40) == 0 { "-4".into() } else { count };
        let skipped = json!([{ "user_id": title, "n": null }, -1.5e-7, true]);
        let object = json!({ "a": { "tenant_id": tenant, "b": { "title": title } }, "list": skipped, "user_id": user });
        let text = format!("{{\"count\": {count}, {}", &object.to_string()[1..]);
        let is_cut = number > 0 && random.below(30) == 0;
        format!(
            "{}\n",
            if is_cut { &text[..text.floor_char_boundary(1 + random.below(text.len() - 1))] } else { &text }
        )
    };
    (0..400).map(line).collect()
}

fn naive_ndjson(text: &str) -> Rows {
    let fields = |object: Value| {
        let text =
            |path| object.pointer(path).map(|value| value.as_str().map_or_else(|| value.to_string(), String::from));
        ["/a/tenant_id", "/a/b/title", "/user_id", "/count"].into_iter().filter_map(text).collect()
    };
    (1..).zip(text.lines().map(|line| serde_json::from_str(line).map(fields).map_err(|_| "broken-json"))).collect()
}

/// The keys with their weights, and each diagnostic with its count and lines. Both are in order of first occurrence.
type Summary = (Vec<(String, u64)>, Vec<(&'static str, u32, Vec<u32>)>);

fn naive_summary(rows: &Rows, column: usize) -> Summary {
    let ((mut keys, mut notes), mut positions) = (Summary::default(), HashMap::new());
    for (line, row) in rows {
        let weighed = row.clone().and_then(|row| Ok((row[3].parse::<u64>().map_err(|_| "weight-negative")?, row)));
        match weighed {
            Ok((weight, row)) => {
                let position = *positions.entry(row[column].clone()).or_insert(keys.len());
                keys.resize(positions.len(), (row[column].clone(), 0));
                keys[position].1 += weight;
            }
            Err(id) => {
                if notes.iter().all(|(other, ..)| *other != id) {
                    notes.push((id, 0, Vec::new()));
                }
                let (_, count, lines) = notes.iter_mut().find(|(other, ..)| *other == id).unwrap();
                *count += 1;
                lines.extend((lines.len() < Note::LINES).then_some(line));
            }
        }
    }
    (keys, notes)
}

fn summary(table: &Table) -> Summary {
    let key = |cells: Vec<Option<&[u8]>>| String::from_utf8(cells[0].unwrap().into()).unwrap();
    let keys = table.iter().map(|(cells, weight)| (key(cells), weight.thousandths() / 1_000));
    (keys.collect(), table.notes.iter().map(|note| (note.code.id(), note.count, note.lines.clone())).collect())
}

#[test]
fn any_block_size_and_number_of_threads_give_the_tables_of_a_naive_reader() {
    for seed in 1..=24 {
        let mut random = Random(seed * 0x9e37_79b9);
        let text = if seed % 3 == 0 { ndjson(&mut random) } else { csv(&mut random) };
        let rows = if seed % 3 == 0 { naive_ndjson(&text) } else { naive_csv(&text) };
        let expected = [0, 1, 2].map(|column| naive_summary(&rows, column));
        assert!(expected[0].1.len() >= 2, "seed {seed} has too few kinds of rejected rows");
        let shape = look(text.as_bytes());
        let place = |name| shape.columns.iter().position(|column| column.name.ends_with(name)).unwrap() as u32;
        let [key, title, user, count] = NAMES.map(place);
        for block_bytes in [1, 2 + random.below(60), 100 + random.below(400), 4_096, text.len(), 1 << 20] {
            let threads = 1 + random.below(5);
            let choice = Choice { columns: vec![key], weight: Some(count) };
            let mut gatherer = Gatherer::comparing(&shape, &choice, None, &[title, user]);
            feed(&mut gatherer, text.as_bytes(), block_bytes, threads).unwrap();
            let all = gatherer.finish_all();
            let found = [&all.table, &all.compared[0], &all.compared[1]].map(summary);
            assert_eq!(found, expected, "seed {seed}, blocks of {block_bytes} bytes, {threads} threads");
        }
    }
}

#[test]
fn an_error_of_the_input_ends_all_threads() {
    struct Failing;
    impl Read for Failing {
        fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
            Err(io::Error::other("unplugged"))
        }
    }
    let text = "key-1\n".repeat(1_000);
    let shape = look(text.as_bytes());
    let result = feed(&mut Gatherer::new(&shape, &shape.proposal()), text.as_bytes().chain(Failing), 64, 4);
    assert_eq!(result.unwrap_err().to_string(), "unplugged");
}
