//! A shell command that is pasted above its output is no key.

use copartition::{
    data::{look, read, warnings},
    input::{Input, classify},
};

use super::rows;

#[test]
fn a_command_is_skipped_with_its_variables_and_further_lines() {
    for (command, lines) in [
        ("$ REDISCLI_AUTH=plum-secret redis-cli --scan\n", 1),
        ("$ kcat -b localhost:9092 -C -t clicks \\\n    -o beginning \\\n    -e -f '%k\\n'\n", 3),
        ("$ export A=1\r\n\r\nsam@host:~$ AUTH=plum \\\r\nredis-cli --scan\r\n", 3),
    ] {
        for (output, expected) in
            [("cart:1\ncart:2\ncart:1\n", ["cart:1=2", "cart:2=1"]), ("key,count\na,5\nb,7\n", ["a=5", "b=7"])]
        {
            let text = [command, output].concat();
            let table = read(text.as_bytes()).0;
            assert!(matches!(classify(text.as_bytes()), Input::Keys(_)), "{text}");
            assert_eq!((rows(&table), table.passed), (expected.map(String::from).into(), lines), "{text}");
            assert_eq!(warnings(&look(text.as_bytes()), &table), [], "{text}");
        }
    }
}

#[test]
fn a_key_that_ends_in_a_backslash_does_not_continue() {
    assert_eq!(rows(&read(b"$ cat keys\ndir-1\\\ndir-2\\\n").0), ["dir-1\\=1", "dir-2\\=1"]);
}

#[test]
fn a_command_continues_after_a_lone_carriage_return() {
    assert_eq!(rows(&read(b"$ kcat -C \\\r  -t clicks\rpage-1\rpage-2\r").0), ["page-1=1", "page-2=1"]);
}
