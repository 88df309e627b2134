//! Files, input flags and warnings.

use std::fs;

use copartition::report::label;
use serde_json::Value;

use crate::{command, finish, json, root, run};

/// The keys with their weights, as `key=weight`.
fn keys(args: &str, input: &str) -> String {
    let report = json(&format!("--strict {args}"), Some(input.as_bytes()));
    let rows = report["keys"]["rows"].as_array().unwrap().iter();
    let rows = rows.map(|row| format!("{}={}", row["key"].as_str().unwrap_or("∅"), row["weight"].as_f64().unwrap()));
    rows.collect::<Vec<_>>().join(" ")
}

#[test]
fn flags_override_detection() {
    assert_eq!(keys("--form raw", "key\na,2\n\"b\"\n"), "key=1 a,2=1 \"b\"=1");
    assert_eq!(keys("--form csv --header --key 2", "a,b\nc,d\n"), "d=1");
    assert_eq!(keys("--form tsv --no-header --key 1", "key\tname\nc\td\n"), "key=1 c=1");
    assert_eq!(keys("--key plan --weight seats", "key,plan,seats\na,pro,2\nb,pro,3\n"), "pro=5");
    assert_eq!(keys("--form raw --base64", "YW5u\n"), "ann=1");
    assert_eq!(keys("--partition-column 2", "ann\t3\nbob\t4\n"), "ann=1 bob=1");
}

#[test]
fn the_chosen_key_applies_to_observed_partitions() {
    let rows = include_str!("../kcat.tsv").lines().enumerate().map(|(n, line)| format!("k{n}\t{line}\n"));
    let input = "key\tbuyer\tpartition\toffset\ttimestamp\n".to_owned() + &rows.collect::<String>();
    for args in ["--key buyer", "a.key=buyer"] {
        let report = json(&format!("panel=producer {args}"), Some(input.as_bytes()));
        assert_eq!(report["evidence"]["a"]["candidates"][0]["explained"], 20, "{args}");
    }
}

#[test]
fn warnings_are_errors_only_with_strict() {
    for (args, input) in
        [("", "acme|1001\nglobex|2002\n"), ("", "key,count\na,1\nb,2\nc,-3\n"), ("a.format=long", "1\n2\nx\n")]
    {
        let lenient = run(args, Some(input.as_bytes()));
        assert!(lenient.status == 0 && lenient.said.contains("\nwarning: "), "{input}: {}", lenient.said);
        let strict = run(&format!("--strict {args}"), Some(input.as_bytes()));
        assert_eq!((strict.status, strict.out.as_str()), (2, ""), "{input}");
    }
}

#[test]
fn a_note_names_the_columns_that_were_not_compared() {
    let input = b"shop,depot\ns-1,leeds\ns-2,hull\ns-1,hull\n";
    let mapped = run("--strict --a 6 --b 8", Some(input));
    assert!(mapped.status == 0 && mapped.said.contains("Not compared: depot."), "{}", mapped.said);
    for args in ["load -p 6", "--key shop"] {
        assert!(!run(args, Some(input)).said.contains("Not compared"), "{args}");
    }
}

#[test]
fn input_without_a_usable_row_is_an_error() {
    for args in ["--weight count", "a.format=long"] {
        let ended = run(args, Some(b"key,count\na,x\nb,y\n"));
        assert!(ended.status == 2 && ended.out.is_empty() && ended.said.contains("rejected"), "{args}: {}", ended.said);
    }
}

#[test]
fn commands_presets_and_fields_win_over_files() {
    let folder = tempfile::tempdir().unwrap();
    for name in ["keys", "aligned", "manual", "a=3", "day=1.txt"] {
        fs::write(folder.path().join(name), "from-file\n").unwrap();
    }
    let run = |args| finish(command(args).current_dir(&folder), Some(b"from-stdin\n"));
    for args in ["keys", "./aligned", "./a=3", "day=1.txt"] {
        assert!(run(args).out.contains("from-file"), "{args}");
    }
    for args in ["-", "aligned", "a=3"] {
        assert!(run(args).out.contains("from-stdin"), "{args}");
    }
    assert!(run("manual").out.contains(".TH"));
    assert!(run("- keys").said.contains("keys: A file for a second or later topic needs a partition column"));
}

#[test]
fn each_topic_takes_its_own_file() {
    let run = |args| finish(command(args).current_dir(root().join("cli/tests")), Some(b"key,partition\na,1\n"));
    let observed = |args| {
        let report: Value = serde_json::from_str(&run(args).out).unwrap();
        ["a", "b"].map(|topic| report["evidence"][topic]["observed"].as_u64().unwrap())
    };
    assert_eq!(observed("--json - kcat.tsv"), [1, 20]);
    assert_eq!(observed("--json kcat.tsv kcat.tsv - t3=6 pair=t3,a"), [1, 20]);
    assert_eq!(run("--partitions 6 kcat.tsv -").status, 2);
}

#[test]
fn files_that_were_once_misread_give_exact_keys_or_a_warning() {
    let cases: Value =
        serde_json::from_slice(&fs::read(root().join("tests/fixtures/data/cases.json")).unwrap()).unwrap();
    for (name, case) in cases.as_object().unwrap() {
        let input = fs::read(root().join("tests/fixtures/data/cases").join(name)).unwrap();
        let ended = run("--json --partitions 3 a.format=text", Some(&input));
        let Some(expected) = case.as_object() else {
            assert!(ended.said.contains("\nwarning: "), "{name}: {}", ended.said);
            continue;
        };
        let report: Value = serde_json::from_str(&ended.out).unwrap();
        let rows = report["keys"]["rows"].as_array().unwrap();
        assert_eq!(rows.len(), expected.len(), "{name}");
        for (key, weight) in expected {
            let row = rows.iter().find(|row| row["key"].as_str().unwrap_or("∅") == label(key.as_bytes()));
            assert_eq!(row.and_then(|row| row["weight"].as_f64()), weight.as_f64(), "{name}: {key}");
        }
    }
}

#[test]
fn unrecognised_text_is_named_but_not_printed() {
    let text = Some(&b"KAFKA_USERNAME=ana\nKAFKA_PASSWORD=hunter2\n"[..]);
    for format in ["", "--json", "--csv", "--markdown"] {
        let ended = run(format, text);
        assert_eq!((ended.status, ended.out.as_str()), (2, ""));
        assert!(
            ended.said.contains("configuration")
                && ended.said.contains("--form raw")
                && !ended.said.contains("hunter2")
        );
    }
    for args in ["--form raw", "--no-header", "key --partitions 3:java", "slot", "partitions 3"] {
        assert_eq!(run(args, text).status, 0, "{args}");
    }
}

#[test]
fn a_secret_in_an_unused_column_is_in_no_output() {
    let mut rng = copartition::rng::SplitMix64::new(45);
    for (header, row) in [
        ("user_id,email,api_token,count\n", "u#,u#@mail.example,§,#\n"),
        ("customer_id,api_key\n", "u#,§\n"),
        ("", "u#,§,plan-#\n"),
        ("", "{\"user_id\":\"u#\",\"token\":\"§\"}\n"),
        ("key\tpartition\toffset\tvalue\n", "u#\t#\t#\t§\n"),
    ] {
        let secret = format!("Zq{:x}", rng.next());
        let rows = (1..6).map(|n| row.replace('#', &n.to_string()).replace('§', &format!("{secret}{n}")));
        let input = header.to_owned() + &rows.collect::<String>();
        for format in ["", "--json", "v1: --csv", "--markdown panel=load"] {
            let ended = run(format, Some(input.as_bytes()));
            assert!(ended.status == 0 && !(ended.out + &ended.said).contains(&secret), "{format}: {input}");
        }
    }
}

#[test]
fn ambiguous_columns_are_resolved_or_reported() {
    assert_eq!(keys("", "part,count\n101,5200\n102,900\n"), "101=5200 102=900");
    assert_eq!(keys("", "Struct{id=1,region=eu}\n"), "Struct{id=1,region=eu}=1");
    let ended = run("", Some(b"code,category,exports\nAV,state,4.5\nBR,state,5.5\nCO,state,3.5\n"));
    assert!(ended.said.contains("key code"), "{}", ended.said);
}

#[test]
fn configuration_cannot_pass_a_check_by_default() {
    let status = |args: &str, config: &str| {
        run(
            &format!("--a 6 --b 6 --b-client java rows=k panel=mapping --expect aligned {args}"),
            Some(config.as_bytes()),
        )
        .status
    };
    assert_eq!(status("", "partitioner.class=com.acme.TenantPartitioner"), 2);
    assert_eq!(status("", "bootstrap.servers=b:9092\nacks=all"), 2);
    assert_eq!(status("--a-client java", "bootstrap.servers=b:9092\nacks=all"), 0);
}

#[test]
fn a_redis_command_is_not_followed_by_the_table_of_the_example() {
    let text = run("panel=redis redis.command=MGET%20a%20b", None).out;
    assert!(text.starts_with("CROSSSLOT") && !text.contains("BBCA"), "{text}");
}

#[test]
fn an_entry_beyond_a_limit_is_named() {
    let steps = format!("steps={}", "join;".repeat(41));
    for (args, limit) in
        [("columns=a+b+c+d+e+f+g+h+i", "8 entries"), ("a.key=a+b+c+d+e+f+g+h+i", "8 entries"), (&steps, "40 entries")]
    {
        let ended = run(args, None);
        assert!(ended.status == 2 && ended.said.contains(limit), "{args}: {}", ended.said);
    }
}

#[test]
fn a_refusal_gives_facts_and_commands_without_quoting_the_text() {
    let ended = run("", Some(b"Since we moved checkout to Sarama, the enricher finds no payment for most orders.\n"));
    assert_eq!((ended.status, ended.out.as_str()), (2, ""));
    for part in ["--client sarama-hash", "fnv1a", "NewMurmur2Partitioner", "1.50.0", "--form raw"] {
        assert!(ended.said.contains(part), "{part} in {}", ended.said);
    }
    assert!(!ended.said.contains("checkout"));
    let commands: Vec<_> = ended.said.lines().filter_map(|line| line.strip_prefix("    copartition ")).collect();
    assert_eq!(commands.len(), 5);
    for args in commands {
        assert_eq!(run(&args.replace("ID", "java"), None).status, 0, "{args}");
    }
}

#[test]
fn modelled_tables_and_lists_get_their_answer_or_a_refusal() {
    let answer = |name: &str, args: &str| {
        finish(command(&format!("{name}-1.txt {args}")).current_dir(root().join("tests/fixtures/data/tables")), None)
    };
    for name in ["dict-weights", "inline-weights"] {
        let ended = answer(name, "--partitions 3 --client java panel=load");
        assert!(ended.out.lines().next().unwrap().contains("64%"), "{name}: {}", ended.out);
    }
    assert!(answer("extra-column", "").out.lines().next().unwrap().contains("artition 2"));
    let reordered = run("", Some(b"Remarks,lag,partition,topic\nok,12,0,orders\nok,9,1,orders\nok,840000,2,orders\n"));
    assert!(reordered.out.lines().next().unwrap().contains("artition 2"), "{}", reordered.said);
    assert_eq!(answer("labelled-log", "").status, 2);

    let compared = answer("header-as-key", "--partitions 4 --client java panel=load --key depot");
    assert!(compared.said.contains("20 rows") && !compared.said.contains("warning"), "{}", compared.said);
    for row in ["\nshipment ", "\ndepot (now) ", "\ncarrier "] {
        assert!(compared.out.contains(row), "{row:?} in\n{}", compared.out);
    }
}

#[test]
fn end_offsets_do_not_hide_null_keys() {
    let offsets = std::env::temp_dir().join(format!("copartition-offsets-{}.txt", std::process::id()));
    std::fs::write(&offsets, "chimes:0:3\nchimes:1:1\nchimes:2:1\n").unwrap();
    let has_warning = |key: &str| {
        let record = |(partition, offset)| format!("{key}\t{partition}\t{offset}\t1798500000000\n");
        let sample = [(0, 0), (0, 1), (0, 2), (1, 0), (2, 0)].map(record).concat();
        crate::finish(crate::command("").arg(&offsets).arg("-"), Some(sample.as_bytes())).out.contains("have no keys")
    };
    let found = ["-1\t", "1\tk"].map(has_warning);
    std::fs::remove_file(&offsets).unwrap();
    assert_eq!(found, [true, false]);
}

#[test]
fn a_producer_that_ignores_keys_is_told_from_a_resize() {
    let said = |partitions: u32| {
        let record = |n: u32| format!("2\tk{}\t{}\t{n}\t1798500000000\n", n % 2, n / 2 % partitions);
        run("--partitions 6", Some((0..72).map(record).collect::<String>().as_bytes())).out
    };
    assert!(said(6).contains("so the producer ignores keys") && said(2).contains("or added partitions"));
}

#[test]
fn ksqldb_prints_a_null_key_in_angle_brackets() {
    let row = |key| format!("rowtime: 2026/03/02 09:00:33.777 Z, key: {key}, value: {{\"n\":0}}, partition: 4\n");
    let report = json("", Some(["<null>", "<null>", "a"].map(row).concat().as_bytes()));
    let keys: Vec<_> = report["keys"]["rows"].as_array().unwrap().iter().map(|row| row["key"].as_str()).collect();
    assert_eq!(keys, [Some("a"), None]);
}

#[test]
fn one_offset_is_a_key_unless_its_topic_was_described() {
    let topic = std::env::temp_dir().join(format!("copartition-topic-{}.txt", std::process::id()));
    std::fs::write(&topic, "Topic: parcels\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n").unwrap();
    let is_key = |line: &str| finish(command("").arg(&topic).arg("-"), Some(line.as_bytes())).out.contains("goes to");
    let found = ["parcels:0:8140\n", "seat:0:8140\n"].map(is_key);
    std::fs::remove_file(&topic).unwrap();
    assert_eq!(found, [false, true]);
}
