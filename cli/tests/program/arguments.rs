//! What the commands do with fields, topics and flags that overlap. `commands::field_tests` covers the whole table of fields.

use crate::{command, finish, out, run};

#[test]
fn a_field_changes_the_check() {
    for (args, status) in [
        ("join 6 6 --client java --set t3=8", 1),
        ("join 6 6 --client java --set t3=6 --set t3.client=java", 0),
        ("join 12 3 --client java --set join=global", 0),
        ("join 6 6:goka --client java", 1),
        ("join 6 6:goka --client sarama", 0),
    ] {
        let ended = run(&format!("{args} --expect aligned --strict"), None);
        assert_eq!(ended.status, status, "{args}: {}", ended.said);
    }
}

#[test]
fn every_spelling_of_a_topic_gives_the_same_answer() {
    for spellings in [
        &["load -p 12 --client kcat --csv", "load 12 --client kcat --csv", "load my-topic:12:kcat - --csv"][..],
        &[
            "plan -p 12 --client kcat members=3 --csv",
            "plan 12:kcat members=3 --csv",
            "plan my-topic:12 --client kcat members=3 --csv",
        ],
        &["key -p 12 --client kcat", "key -p orders:12:kcat", "partitions orders:12:kcat"],
        &["partitions a=6 b=8 a.client=kcat b.client=kcat", "partitions 6 payments:8 --client kcat"],
    ] {
        let answers: Vec<_> = spellings.iter().map(|args| out(args, Some(b"user-42\nuser-43\n"))).collect();
        assert!(answers.iter().all(|answer| *answer == answers[0]), "{spellings:?}: {answers:?}");
    }
}

#[test]
fn what_has_no_effect_is_named_and_fails_strict() {
    for (args, keys, named) in [
        ("join 6 8 --set a=12", None, "field a is ignored, because 6 "),
        ("join 6 8 --key member-4471", None, "--key has no effect"),
        ("join 6:java 8:java --client kcat", None, "--client has no effect"),
        ("join 6 8 --json --rows 5", None, "--rows has no effect with --json"),
        ("join 6 8 --csv --rows 5", None, "--rows has no effect with --csv"),
        ("join 6 8 --spreadsheet --rows 5", None, "--rows has no effect with --spreadsheet"),
        ("join 6 8 --lang en --set lang=id", None, "field lang is ignored"),
        ("consumers 6 -n 2 --joined", None, "--joined has no effect"),
        ("load 6:java -p 8", Some("x\n"), "--partitions has no effect with 6"),
        ("load 6:java --set rows=y", Some("x\n"), "field rows is ignored"),
        ("load 6:java --key id --set a.key=user", Some("id,user\n1,ann\n2,bob\n"), "--key has no effect with a.key"),
        ("plan 6 plan.topic=new", None, "no effect with plan.topic=new"),
        ("plan --compare-key user", None, "--compare-key has no effect"),
        ("redis --tag auto --set redis.a=a:<key> --set redis.b=b:<key>", Some("x\n"), "--tag has no effect"),
        ("redis GET x --masters 5 --set redis.layout=a:1@0-8191%0Ab:1@8192-16383", None, "--masters has no effect"),
        ("a=6 --a 8", None, "field a is ignored, because --a "),
    ] {
        let ended = run(&format!("{args} --strict"), keys.map(str::as_bytes));
        let is_named = ended.said.lines().any(|line| line.starts_with("warning: ") && line.contains(named));
        assert!(is_named && ended.status == 2, "{args}: {}", ended.said);
    }
    assert!(run("key x -p 6 --schema 7", None).said.contains("--schema has no effect"));
}

#[test]
fn an_equal_value_or_a_varied_link_gets_no_warning() {
    for args in ["join 6:sarama 8 --set a=6 --set a.client=sarama-hash", "v1:a=6 --a 8", "plan v1:panel=load"] {
        assert_eq!(run(&format!("{args} --strict"), None).said, "", "{args}");
    }
}

#[test]
fn records_and_cluster_output_plan_an_existing_topic() {
    let keys = (0..300).map(|key| format!("user-{key}\n")).collect::<String>();
    let partitions = out("key -p 24:java", Some(keys.as_bytes()));
    let records = keys.lines().zip(partitions.lines()).map(|(key, at)| format!("{key},{at}\n")).collect::<String>();
    let offsets = (0..24).map(|partition| format!("orders:{partition}:100\n")).collect::<String>();
    for (input, fields) in [(format!("key,partition\n{records}"), ""), (offsets, "rows=x;y")] {
        let json = out(&format!("plan {fields} --consumers 4 --json"), Some(input.as_bytes()));
        assert_eq!(
            serde_json::from_str::<serde_json::Value>(&json).unwrap()["plan"]["current"]["count"],
            24,
            "{input}"
        );
    }
}

#[test]
fn an_invalid_field_is_not_blamed_on_the_argument_that_overrides_it() {
    assert!(run("load -p 6 --set a=0", Some(b"x\n")).said.contains("“0” for a."));
    assert!(run("load 6 --client jva --set a.client=java", Some(b"x\n")).said.contains("“jva” for --client."));
}

#[test]
fn shard_ranges_survive_an_equal_count() {
    let csv = |args: &str| out(&format!("{args}a.shards=0:0,1:f --csv"), Some(b"a\nb\nc\nd\ne\nf\n"));
    let uneven = csv("load 2:kinesis --set ");
    assert_eq!(uneven, csv("v1:topics=1&a.client=kinesis&panel=load&"));
    // MD5 starts with 0 only for the key `a`.
    assert!(uneven.contains("my-topic,0,1,") && uneven.contains("my-topic,1,5,"), "{uneven}");
}

#[test]
fn the_filter_requires_counts_and_schema_ids_and_names_the_default_client() {
    for (args, flags) in [
        ("", "Add a=N b=N."),
        ("a=12 a.format=avro-string", "Add a.schema=N b=N."),
        ("v1:origin=own&a=6&b=6&assumed=b", "Add b=N."),
    ] {
        let ended = run(&format!("partitions {args}"), Some(b"x\n"));
        assert!(ended.status == 2 && ended.out.is_empty() && ended.said.contains(flags), "{args}: {}", ended.said);
    }
    let said = |args| run(args, Some(b"x\n")).said;
    assert!(said("partitions 6 8 b.client=debezium").contains("b.format=pattern"));
    assert!(said("partitions 6:kcat 8").starts_with("note: Assuming b.client=java."));
    assert_eq!([said("partitions 6 8 --client java"), said("partitions v1:")], ["", ""]);
}

#[test]
fn a_figure_takes_a_compressed_link() {
    let html = |link: &str| {
        let folder = tempfile::tempdir().unwrap();
        let ended = finish(command("figure --picture none --name figure --out").arg(folder.path()).arg(link), None);
        assert_eq!(ended.status, 0, "{}", ended.said);
        std::fs::read_to_string(folder.path().join("figure.html")).unwrap()
    };
    assert_eq!(html("v1z:eJwrM7QCAAIBAOI&b=12"), html("v1:&b=12"));
}

/// Every form of a figure.
const FIGURE_FORMS: [&str; 9] = [
    "",
    "--compact",
    "--caption",
    "--bare",
    "--bare --title Orders",
    "--picture inline",
    "--no-script",
    "--no-script --bare",
    "--mdx",
];

#[test]
fn a_figure_has_hidden_imported_keys_only_if_asked() {
    let rows: Vec<_> = (1000..1300).map(|n| format!("qzx{n}")).collect();
    let link = format!("v1:origin=own&a=6&b=8&join=keyed&rows={}&imported=keys", rows.join(";"));
    let written = |options: &str| {
        let folder = tempfile::tempdir().unwrap();
        let ended = finish(command(&format!("figure {options} --out")).arg(folder.path()).arg(&link), None);
        assert_eq!(ended.status, 0, "{options}: {}", ended.said);
        let files = std::fs::read_dir(folder.path()).unwrap();
        let text: String = files.map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap()).collect();
        (rows.iter().filter(|key| text.contains(*key)).count(), text.contains("<co-partition"), ended.said)
    };
    for form in FIGURE_FORMS {
        let (keys, is_live, _) = written(form);
        assert_eq!((keys, is_live), (0, false), "{form}");
    }
    assert!(written("").2.contains("--with-keys"));
    for form in ["--with-keys", "--with-keys --no-script"] {
        assert_eq!(written(form), (300, true, String::new()), "{form}");
    }
}

#[test]
fn a_figure_replaces_only_figures() {
    let folder = tempfile::tempdir().unwrap();
    let write = |link: &str, form: &str| {
        finish(command(&format!("figure {link} {form} --name post --out")).arg(folder.path()), None)
    };
    for link in ["aligned", "v1:rows=oak;elm&imported=keys"] {
        for form in FIGURE_FORMS.iter().flat_map(|form| [form; 2]) {
            assert_eq!(write(link, form).status, 0, "{link} {form}");
        }
    }
    let own_files = [
        ("post.html", "<!doctype html>\n<co-partition link=\"v1:\"></co-partition>\n", ""),
        ("post.svg", "<svg xmlns=\"http://www.w3.org/2000/svg\"><circle r=\"4\"/></svg>\n", ""),
        ("post.mdx", "# Why joins miss\n", "--mdx"),
    ];
    for (name, text, form) in own_files {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join(name), text).unwrap();
        let ended = finish(command(&format!("figure aligned {form} --name post --out")).arg(folder.path()), None);
        assert!(ended.status == 2 && ended.said.contains(&format!("{name} is not a figure")), "{}", ended.said);
        assert_eq!(std::fs::read_to_string(folder.path().join(name)).unwrap(), text);
        assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 1, "nothing is written beside {name}");
    }
}

#[test]
fn a_figure_names_an_output_path_that_is_no_folder() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let ended = finish(command("figure aligned --out").arg(file.path()), None);
    assert_eq!(ended.status, 2);
    assert!(ended.said.contains(&format!("{} is not a folder", file.path().display())), "{}", ended.said);
}

#[test]
fn a_link_without_its_imported_data_needs_the_file() {
    let link = "v1:origin=own&topics=1&a=12&panel=load&rows=&imported=withheld";
    let ended = finish(&mut command(link), None);
    assert!(ended.status == 2 && ended.said.contains("does not include its imported data"), "{}", ended.said);
    let mut file = tempfile::NamedTempFile::new().unwrap();
    std::io::Write::write_all(&mut file, b"oak\nelm\n").unwrap();
    assert_eq!(finish(command(link).arg(file.path()), None).status, 0);
}
