//! Both error rates of the evidence for keys.

use std::{fs, path::PathBuf};

use copartition::{
    input::{Input, classify},
    rng::SplitMix64,
};

fn is_keys(text: &str) -> bool {
    matches!(classify(text.as_bytes()), Input::Keys(rows) | Input::Records(rows) if rows.extracted.is_none())
}

/// The code, docs and configuration below a folder, without what a build generates.
fn sources(folder: PathBuf, files: &mut Vec<PathBuf>) {
    let mut paths: Vec<_> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    for path in paths {
        let is_generated = ["pkg", "help", "node_modules", "target", "dist"].iter().any(|name| path.ends_with(name));
        let extension = path.extension().and_then(|extension| extension.to_str()).unwrap_or("");
        if path.is_dir() && !is_generated {
            sources(path, files);
        } else if ["rs", "js", "mjs", "ts", "css", "html", "py", "md", "toml", "yml", "json"].contains(&extension) {
            files.push(path);
        }
    }
}

#[test]
fn at_most_3_percent_of_excerpts_from_this_repository_are_taken_as_keys() {
    const EXCERPTS: usize = 1_000;
    let mut files: Vec<PathBuf> = ["Cargo.toml", "package.json", "README.md", "CHANGELOG.md"].map(PathBuf::from).into();
    for folder in ["src", "cli/src", "xtask", "www", "docs", "tests/native", "tests/browser", ".github"] {
        sources(folder.into(), &mut files);
    }
    let mut rng = SplitMix64::new(45);
    let mut below = |bound: usize| rng.below(bound as u32) as usize;
    let (mut tried, mut taken) = (0, Vec::new());
    while tried < EXCERPTS {
        let text = fs::read_to_string(&files[below(files.len())]).unwrap();
        let (lines, length): (Vec<_>, _) = (text.lines().collect(), 6 + below(20));
        let Some(starts) = lines.len().checked_sub(length) else { continue };
        let excerpt = lines[below(starts + 1)..][..length].join("\n");
        tried += 1;
        taken.extend(is_keys(&excerpt).then_some(excerpt));
    }
    println!("{} of {EXCERPTS} excerpts were taken as keys", taken.len());
    assert!(100 * taken.len() <= 3 * EXCERPTS, "{}", taken.join("\n-----\n"));
}

/// `#` is a number, `%` eight hex digits, `W` a capitalised word and `w` one in lower case.
const TEMPLATES: [&str; 44] = [
    "#",
    "-#",
    "user-#",
    "w_#",
    "%-%",
    "w:#:w",
    "w:{#}:w",
    "{w}#",
    "W W",
    "W W W",
    "W O'W",
    "W, W",
    "W & W Ltd.",
    "The W of the W",
    "# W Street",
    "w w",
    "w w #",
    "W (#)",
    "w@w.example",
    "https://w.example/w/#?w=#&w=w",
    "/w/w/#.json",
    r"C:\w\#.txt",
    "tenant=#",
    "tenant=#,region=w",
    "w.id=#",
    "user: #",
    "GET /api/w",
    "POST /v1/w/#",
    "w|#",
    "w##",
    "Struct{id=#}",
    "OrderKey(id=#, region=w)",
    "{\"id\":#}",
    "{\"tenant\": \"w\", \"id\": #}",
    "[#,\"w\"]",
    "('w', #)",
    "10.0.#.1:9092",
    "2026-01-05T10:00:00Z_#",
    "2026-01-05 10:00:00",
    "+62 812 #",
    "東京-#",
    "Иван Петров #",
    "%==",
    "arn:aws:iam::#:role/w",
];
const WORDS: [&str; 16] = [
    "alpha",
    "medan",
    "orders",
    "north",
    "class",
    "import",
    "select",
    "get",
    "set",
    "watch",
    "partition",
    "topic",
    "lag",
    "error",
    "key",
    "end",
];

#[test]
fn no_generated_key_list_is_refused() {
    let mut rng = SplitMix64::new(45);
    let key = |template: &str, rng: &mut SplitMix64| -> String {
        let mut previous = ' ';
        let mut chars = template.chars().peekable();
        let mut key = String::new();
        while let Some(next) = chars.next() {
            // A letter inside a word of the template stands for itself.
            let is_alone = !previous.is_alphabetic() && !chars.peek().is_some_and(|c| c.is_alphabetic());
            // Lower-case phrases that start with a keyword are code.
            let word = WORDS[rng.below(if template.starts_with("w ") { 4 } else { 16 }) as usize];
            let part = match next {
                '#' => (1 + rng.below(99_999)).to_string(),
                '%' => format!("{:08x}", rng.next() as u32),
                'w' if is_alone => word.into(),
                'W' if is_alone => word[..1].to_uppercase() + &word[1..],
                other => other.into(),
            };
            key += &part;
            previous = next;
        }
        key
    };
    let mut refused = Vec::new();
    for length in [1, 2, 3, 6, 25, 300] {
        let mixed = (0..length).map(|_| TEMPLATES[rng.below(TEMPLATES.len() as u32) as usize]).collect();
        for templates in TEMPLATES.map(|template| vec![template; length]).into_iter().chain([mixed]) {
            let keys: Vec<_> = templates.iter().map(|template| key(template, &mut rng)).collect();
            let weighted: Vec<_> = keys.iter().map(|key| format!("{key},{}", 1 + rng.below(500))).collect();
            let lists = [keys.join("\n"), keys.join("\r\n") + "\r\n", weighted.join("\n")];
            refused.extend(
                lists.into_iter().filter(|list| !is_keys(list)).map(|list| list.chars().take(200).collect::<String>()),
            );
        }
    }
    assert!(refused.is_empty(), "{refused:#?}");
}

#[test]
fn keys_that_resemble_output_stay_keys() {
    for text in [
        "sensor:0:20260303\nsensor:1:20260303",
        "GET /api/a\nGET /api/b",
        "Watch Dogs",
        "TYPE A\nTYPE B",
        "token=a1\ntoken=b2\ntoken=c3",
    ] {
        assert!(is_keys(text), "{text}");
    }
}

#[test]
fn topics_with_their_partitions_are_no_keys() {
    let rule = "+--------+------------+\n";
    let grid =
        format!("{rule}| topic  | partitions |\n{rule}| totals | {{0, 1}}     |\n| orders | {{0}}        |\n{rule}");
    assert!(!is_keys(&grid));
    assert!(!is_keys("topic,partition_count\ntotals,12\norders,6\n"));
    assert!(is_keys("topic,count\nsports,12\npolitics,6\n"));
}

#[test]
fn the_values_of_a_dump_in_an_array_are_no_keys() {
    for dump in [
        "[\n  {\n    \"audit:queue\": [\n      \"opened\",\n      \"closed\"\n    ]\n  }\n]\n",
        r#"[{"page:home": "cached", "page:cart": "stale"}]"#,
        r#"[{"audit:queue": ["opened"]}, {"audit:queue": ["closed"]}]"#,
    ] {
        assert!(!is_keys(dump), "{dump}");
    }
    assert!(is_keys(r#"[{"user_id": 7, "plan": "free"}]"#));
    assert!(is_keys(r#"[{"key": ["acme", 7]}, {"key": ["acme", 8]}]"#));
}
