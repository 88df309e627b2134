//! Inputs on which an answer once said more than its evidence, or the wrong thing first.

use super::{command, finish};

/// Both streams.
fn answer(args: &str, input: Option<&str>) -> String {
    let mut program = command(args);
    program.args(["--lang", "en"]).current_dir("../tests/fixtures/observed/slips");
    let ended = finish(&mut program, input.map(str::as_bytes));
    ended.out + &ended.said
}

fn check(rows: &[(&str, &str, &str)]) {
    for (args, expected, never) in rows {
        let answer = answer(args, None);
        assert!(answer.contains(expected) && !answer.contains(never), "{args}\n{answer}");
    }
}

#[test]
fn a_file_gets_the_answer_that_it_supports() {
    check(&[
        ("larger-count.tsv -p 10", "fit a partition count of 16, not 10", "--partitions 8"),
        ("larger-count-2.tsv -p 8", "fit a partition count of 12, not 8", "No known partitioner"),
        ("three-writers.tsv", "Three partitioners write", "Two partitioners"),
        ("all-on-zero-offsets.txt all-on-zero.tsv", "whether the producer sets the partition", "Confidence: high"),
        ("no-timeout.txt", "unless it has a timeout", "accepted"),
        ("callback.txt", "mail is in slot 4247 and sms in slot 13018", "13907"),
        ("callback-2.txt", "the two keys are in different slots", "13907"),
        ("one-slot-master.txt", "192.0.2.4:6379 has only 1 of 16,384", "33.3%"),
        ("load no-id.csv -p 12 --client java", "the key is a guess", "warning"),
        ("load no-id.csv -p 12 --client java --key grade", "Keying by grade", "a guess"),
        ("load busiest.csv -p 12 --client java", "s24, is in another partition", "a guess"),
        ("redis --keys scan-reply.json", "was read as one key", "5 keys"),
        ("redis --keys map.json", "names in an object", "32 MiB"),
        ("stray-accent.csv -p 12 panel=producer", "librdkafka’s partitioner explains only part", "ISO-8859-1"),
        ("stray-cjk.csv -p 12 panel=producer", "librdkafka’s partitioner explains only part", "string’s partitioner"),
        ("named-keys.txt", "seats:free is in slot 12200 and seats:held in slot 8632", "Confidence"),
    ]);
}

#[test]
fn a_headline_agrees_with_its_sign() {
    let foreign = "origin=own a=12 b=12 a.client=librdkafka b.client=librdkafka join=foreign-key patterns=sku-<1..400>";
    let rate = "origin=own topics=1 a=12 patterns=ord-<1..50000> rate=20000 capacity=1000 members=4";
    let observed = "observed=source+group;group+billing;library+java;end+invoices+90,90,90,90,90,90,90,90 a=8 \
                    a.name=invoices assumed=a.client";
    let link = |fields: String| format!("v1:{}", fields.split_whitespace().collect::<Vec<_>>().join("&"));
    check(&[
        (&link(foreign.into()), "Most foreign-key lookups in topic-2 miss.", "All 400"),
        (&link(format!("{foreign} panel=alignment")), "Most foreign-key lookups", "All 400"),
        (&link(format!("{foreign} panel=trace")), "Most foreign-key lookups", "Every step is the same"),
        (&link(format!("{foreign} b=2")), "Foreign-key lookups in topic-2 can miss.", "Most"),
        (&link(format!("{foreign} panel=records")), "Records does not replay", "%"),
        (&link(format!("{rate} panel=consumers")), "gets 5.06× its capacity", "overloaded"),
        (&link(format!("{rate} panel=plan")), "For 20% headroom, run 27 consumers with 27 partitions.", "Which client"),
        (&link(format!("{rate} panel=plan {observed}")), "Run 22 consumers, with 22 partitions", "Which client"),
        (&link(format!("{rate} panel=lag {observed}")), "Run 22 consumers", "Which client"),
    ]);
}

#[test]
fn an_error_that_names_two_keys_has_both_for_any_command() {
    for name in ["smove", "lmove", "blpop", "mset", "bitop", "eval", "lmpop", "blmpop", "zunionstore", "xread", "sort"]
    {
        let error = format!(
            "(error) CROSSSLOT Keys in request don't hash to the same slot (context='', command='{name}', \
             original-slot='12200', wrong-slot='8632', first-key='seats:free', violating-key='seats:held')"
        );
        let answer = answer("-", Some(&error));
        assert!(answer.contains("seats:free is in slot 12200 and seats:held in slot 8632"), "{name}\n{answer}");
    }
}

#[test]
fn the_keys_of_a_transaction_are_not_taken_for_those_of_one_command() {
    let error = "CROSSSLOT Keys in request don't hash to the same slot \
                 (context='within MULTI', command='mset', first-key='seats:free', violating-key='seats:held')";
    assert!(answer("-", Some(error)).starts_with("CROSSSLOT: a transaction had keys in different slots."));
}

#[test]
fn a_callback_is_no_argument() {
    for call in [
        "store.blpop('mail', 'sms', 0, done);",
        "store.brpop(['mail', 'sms'], 5, (error, job) => {});",
        "store.mget('mail', 'sms', function (error, values) {});",
        "store.mget('mail', 'sms', async function (error) {\n});",
    ] {
        let answer = answer("-", Some(call));
        assert!(answer.starts_with("CROSSSLOT: the two keys"), "{call}\n{answer}");
    }
}
