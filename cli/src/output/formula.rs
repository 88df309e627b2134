//! Finds the CSV cells that a spreadsheet would run.
//!
//! `--spreadsheet` escapes every cell that starts with `=`, `+`, `-` or `@`. This rule is narrower, since a match stops the output, and
//! keys such as `+62812`, `-5` and `@acme` are common.

use copartition::partitioner::catalog::ROWS;
use copartition::say::{Words, names};

/// A spreadsheet that expects another separator ignores the quotes, and starts a cell after these.
const SEPARATORS: [char; 4] = [';', '\t', '\n', '\r'];

/// The first cell with a formula in whole rows of CSV, without its quotes.
pub fn find(csv: &[u8], words: &Words) -> Option<String> {
    // Every formula has one of these.
    memchr::memchr3(b'=', b'(', b'|', csv)?;
    let mut is_quoted = false;
    let text = String::from_utf8_lossy(csv);
    let fields = text.split(|character| {
        is_quoted ^= character == '"';
        !is_quoted && matches!(character, ',' | '\n')
    });
    let mut cells =
        fields.map(|field| field.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(field));
    cells.find(|cell| has_formula(cell) && !lists_clients(cell, words)).map(|cell| cell.replace("\"\"", "\""))
}

/// Whether a part of the cell starts with `=`, or starts with `+`, `-` or `@` and is followed by a call: `SUM(` or DDE's `cmd|`.
fn has_formula(cell: &str) -> bool {
    let (mut previous, mut follows_sign) = (SEPARATORS[0], false);
    cell.chars().any(|character| {
        let before = std::mem::replace(&mut previous, character);
        match character {
            '=' => return SEPARATORS.contains(&before),
            '(' | '|' => return follows_sign && before.is_alphabetic(),
            '+' | '-' | '@' => follows_sign |= SEPARATORS.contains(&before),
            _ => {}
        }
        false
    })
}

/// Whether the cell has only our own names of clients. One of them starts with `@`, and another has parentheses.
fn lists_clients(cell: &str, words: &Words) -> bool {
    // A name can have commas too.
    let is_ours = |part: &str| ROWS.iter().any(|row| names::title(row.id, words).split(", ").any(|own| own == part));
    cell.split(", ").all(is_ours)
}

#[cfg(test)]
mod tests {
    use copartition::{say::Words, scenario::Lang};

    fn find(csv: &[u8]) -> Option<String> {
        super::find(csv, &Words::of(Lang::En))
    }

    fn row(cell: &str) -> String {
        format!("\"a,\"\"b\",\"{}\",1\n", cell.replace('"', "\"\""))
    }

    #[test]
    fn a_formula_is_found_in_any_part_of_a_cell() {
        for formula in
            ["=", "=1+1", "@SUM(A1)", "+HYPERLINK(\"x\",1)", "-2+3+cmd|' /C calc'!A0", "-СУММ(1)", "+\";\"&T(1)"]
        {
            for before in ["", "a;", "\t", "a\n", "a\r", "-5;"] {
                let cell = [before, formula].concat();
                assert_eq!(find(row(&cell).as_bytes()), Some(cell));
            }
        }
        assert_eq!(find(b"=header,b\n1,2\n").as_deref(), Some("=header"));
        assert_eq!(find(b"\xff,1\n2,=3\n").as_deref(), Some("=3"));
    }

    #[test]
    fn a_list_of_clients_passes_only_without_other_text() {
        let clients = "@platformatic/kafka, Sarama NewCustomHashPartitioner(murmur2)";
        assert_eq!(find(row(clients).as_bytes()), None);
        assert!(find(row(&format!("{clients}, SUM(1)")).as_bytes()).is_some());
    }

    #[test]
    fn ordinary_keys_are_no_formulas() {
        for cell in [
            "+62812",
            "-5",
            "@acme",
            "+1 (555) 010",
            "-5|7",
            "a=1",
            "a,=1",
            "'=1",
            "f(x)",
            "a-f(x)",
            "f(x);-5",
            "\tx",
            "",
        ] {
            assert_eq!(find(row(cell).as_bytes()), None, "{cell}");
        }
        assert_eq!(find(b"-5,f(x)\n@acme\nf(x)\n"), None);
    }
}
