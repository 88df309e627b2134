//! Any bytes for each parser of the library: none may panic, hang or eat memory, and what is written is read back the same.
//!
//! `cargo xtask fuzz` runs them; `PARSER` says which one.
#![no_main]

use std::{env, sync::LazyLock};

use copartition::{
    data::{Form, Gatherer, Options, sniff, warnings},
    input::{Input, classify},
    redis::{client::ALL, command, pasted, topology, typed},
    scenario::{link, rows},
};
use libfuzzer_sys::fuzz_target;

static CHECK: LazyLock<fn(&[u8])> = LazyLock::new(|| match env::var("PARSER").as_deref() {
    Ok("links") => links,
    Ok("rows") => typed_rows,
    Ok("files") => files,
    Ok("records") => records,
    Ok("commands") => commands,
    Ok("layouts") => layouts,
    Ok("tables") => tables,
    Ok("output" | "input") => output,
    other => panic!("PARSER is {other:?}, not one of links, rows, files, records, commands, layouts, tables, output, input"),
});

fuzz_target!(|bytes: &[u8]| CHECK(bytes));

fn links(bytes: &[u8]) {
    let (mut scenario, _) = link::read(&format!("v1:{}", String::from_utf8_lossy(bytes)), None);
    // One bucket is no salt, and so not written.
    for keyed in [&mut scenario.a.keyed, &mut scenario.b.keyed] {
        keyed.salt = if keyed.salt == 1 { 0 } else { keyed.salt };
    }
    let (written, is_whole) = link::write(&scenario);
    if is_whole {
        let (again, issues) = link::read(&written, None);
        assert_eq!(again, scenario, "{written}");
        assert!(issues.iter().all(|issue| issue.code != "damaged-link"), "{written}: {issues:?}");
    }
}

fn typed_rows(bytes: &[u8]) {
    let (table, _) = rows::read(bytes);
    assert_eq!(rows::read(&rows::write(&table)).0, table);
}

/// The bytes of a table, as the reader of files hands them on.
fn tables(bytes: &[u8]) {
    typed_rows(&[b"CPT1", bytes].concat());
}

fn files(bytes: &[u8]) {
    chunked(bytes, &Options::default());
}

/// Tool output, as detected and in a format that the last byte selects.
fn records(bytes: &[u8]) {
    files(bytes);
    let selector = usize::from(bytes.last().copied().unwrap_or(0));
    let mut options = Options::default();
    options.form = Some(Form::ALL[selector % Form::ALL.len()].0);
    options.base64 = Some(selector > 127);
    chunked(bytes, &options);
}

/// The result does not depend on where the input is cut.
fn chunked(bytes: &[u8], options: &Options) {
    let cut = bytes.len() % 61 + 1;
    let shape = sniff(bytes, options).unwrap();
    let [whole, parts] = [usize::MAX, cut].map(|size| {
        let mut gatherer = Gatherer::seeing(&shape, &shape.proposal(), shape.sight().as_ref());
        bytes.chunks(size).for_each(|chunk| gatherer.feed(chunk));
        let (table, seen) = gatherer.finish_seeing();
        (table.to_bytes(), seen.map(|seen| seen.to_bytes()), warnings(&shape, &table))
    });
    assert!(whole == parts, "cut into {cut}");
}

fn commands(bytes: &[u8]) {
    for line in pasted::commands(bytes) {
        let Some(words) = line.words else { continue };
        if let command::Found::Command(command) = command::find(&words) {
            let last = words.len() as u32;
            assert!(command.positions(&words).iter().all(|position| *position < last));
        }
        for client in ALL {
            client.command(&words);
        }
        let mut quoted = Vec::new();
        for word in &words {
            typed::quote(word, &mut quoted);
            quoted.push(b' ');
        }
        assert_eq!(typed::words(&quoted), Some(words));
    }
}

/// Whatever the classifier writes, a link reads and diagnoses.
fn output(bytes: &[u8]) {
    if let Input::ClusterOutput(fields) | Input::Configuration(fields) | Input::RedisCommand(fields) = classify(bytes) {
        let (_, issues) = link::read(&fields, None);
        assert!(issues.iter().all(|issue| issue.code != "observed-damaged"), "{fields}");
    }
}

fn layouts(bytes: &[u8]) {
    let (cluster, _) = topology::read(bytes);
    let slot = copartition::redis::slot(bytes);
    assert_eq!(cluster.owner(slot).is_none(), cluster.unowned().iter().any(|range| range.contains(&slot.get())));
    cluster.owned_twice();
}
