//! The cells that a spreadsheet takes for formulas: how they are found, escaped and restored.
//!
//! Source: OWASP, *CSV Injection*.

use alloc::vec::Vec;

/// Makes a spreadsheet read the rest of the cell as text.
pub(super) const ESCAPE: u8 = b'\'';

/// A spreadsheet that expects another separator ignores the quotes, and starts a cell after these.
const BREAKS: &[u8] = b";\t\n\r";

/// A character with which a formula can start.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sign {
    Equals,
    /// It also starts phone numbers, negative numbers and user names.
    Operator,
    /// A spreadsheet may drop it, and read what follows.
    Blank,
}

impl Sign {
    /// The sign that a text starts with. NUL bytes are skipped, since a spreadsheet may drop them.
    fn leading(text: &[u8]) -> Option<Self> {
        const ALL: [(Sign, &[&str]); 3] = [
            (Sign::Equals, &["=", "＝"]),
            (Sign::Operator, &["+", "-", "@", "＋", "－", "＠"]),
            (Sign::Blank, &["\t", "\r", "\n"]),
        ];
        let text = &text[text.iter().position(|byte| *byte != 0)?..];
        let found = ALL.iter().find(|(_, signs)| signs.iter().any(|sign| text.starts_with(sign.as_bytes())));
        found.map(|(sign, _)| *sign)
    }
}

fn may_start_cell(field: &[u8], index: usize) -> bool {
    field[..index].last().is_none_or(|before| BREAKS.contains(before))
}

/// Whether [`ESCAPE`] goes before this byte of a field. Those that the field already has are ignored, so that removing one always
/// undoes the escaping.
pub(super) fn needs_escape(field: &[u8], index: usize) -> bool {
    let start = || (index..field.len()).find(|at| field[*at] != ESCAPE);
    may_start_cell(field, index) && start().is_some_and(|start| Sign::leading(&field[start..]).is_some())
}

/// Whether a part of a field starts with `=`, or starts with another sign and may go on to a call, such as `SUM(` or DDE's `cmd|`.
///
/// That is narrower than what is escaped, since keys such as `+62812`, `-5` and `@acme` are common.
pub fn is_formula(field: &[u8]) -> bool {
    let starts = (0..field.len()).filter(|index| may_start_cell(field, *index));
    let first = |sign| starts.clone().find(|index| Sign::leading(&field[*index..]) == Some(sign));
    // A function's name has a letter, but can end in a digit or be followed by a space.
    let has_call = |start: usize| {
        let characters = field[start..].utf8_chunks().flat_map(|chunk| chunk.valid().chars());
        characters.skip_while(|character| !character.is_alphabetic()).any(|character| matches!(character, '(' | '|'))
    };
    first(Sign::Equals).is_some() || first(Sign::Operator).is_some_and(has_call)
}

/// Splits whole rows of CSV after each field's separator or line end.
fn terminated_fields(csv: &[u8], separator: u8) -> impl Iterator<Item = &[u8]> {
    let mut is_quoted = false;
    csv.split_inclusive(move |byte| {
        is_quoted ^= *byte == b'"';
        !is_quoted && [separator, b'\n'].contains(byte)
    })
}

/// Splits a terminated field into its opening quote, its content and the rest.
fn parts(field: &[u8], separator: u8) -> [&[u8]; 3] {
    let ends = [&b"\r\n"[..], b"\n", &[separator]];
    let whole = ends.iter().find_map(|end| field.strip_suffix(*end)).unwrap_or(field);
    let (quote, content) = match whole {
        [b'"', content @ .., b'"'] => (1, content),
        _ => (0, whole),
    };
    [&field[..quote], content, &field[quote + content.len()..]]
}

/// The fields in whole rows of comma-separated values, without their outer quotes. Inner quotes stay doubled.
pub fn fields(csv: &[u8]) -> impl Iterator<Item = &[u8]> {
    terminated_fields(csv, b',').map(|field| parts(field, b',')[1])
}

fn is_escape(field: &[u8], index: usize) -> bool {
    field[index] == ESCAPE && needs_escape(field, index)
}

/// Whether a formula was escaped in whole rows of comma-separated values.
pub fn has_escapes(csv: &[u8]) -> bool {
    csv.contains(&ESCAPE) && fields(csv).any(|field| (0..field.len()).any(|index| is_escape(field, index)))
}

/// Restores the exact form of a file for spreadsheets, given without its byte order mark. A spreadsheet may have saved it again with
/// another separator.
pub fn unescape(csv: &[u8]) -> Vec<u8> {
    let separator = csv.iter().copied().find(|byte| b",;\t".contains(byte)).unwrap_or(b',');
    let mut exact = Vec::with_capacity(csv.len());
    for [quote, field, rest] in terminated_fields(csv, separator).map(|field| parts(field, separator)) {
        exact.extend_from_slice(quote);
        exact.extend((0..field.len()).filter(|index| !is_escape(field, *index)).map(|index| field[index]));
        exact.extend_from_slice(rest);
    }
    exact
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use proptest::{collection::vec, prop_assert, prop_assert_eq, proptest, sample::select};

    use super::{
        super::{CsvForm, Writer},
        fields, has_escapes, is_formula, unescape,
    };

    #[test]
    fn a_formula_is_found_in_any_part_of_a_field() {
        let equations = ["=", "=1+1", "\0=1+1", "＝1+1"];
        let calls = ["@SUM(A1)", "-2+3+cmd|' /C calc'!A0", "-СУММ(1)", "+\";\"&T(1)", "+LOG10(100)", "+SUM (1,1)"];
        for formula in equations.into_iter().chain(calls).chain(["＋SUM(1)", "－SUM(1)", "\0\0＠SUM(1)"]) {
            for before in ["", "a;", "\t", "\n", "a\n", "a\r", "-5;"] {
                assert!(is_formula([before, formula].concat().as_bytes()), "{before:?} {formula:?}");
            }
        }
    }

    #[test]
    fn ordinary_keys_are_no_formulas() {
        let signed = ["+62812", "-5", "@acme", "+1 (555) 010", "-5|7", "＋81 (3) x", "\tx"];
        for key in signed.into_iter().chain(["a=1", "a,=1", "'=1", "f(x)", "a-f(x)", "f(x);-5", "\0", ""]) {
            assert!(!is_formula(key.as_bytes()), "{key:?}");
        }
    }

    #[test]
    fn a_file_that_was_saved_with_semicolons_is_restored() {
        assert_eq!(unescape(b"key;n\r\n'=1;'-2\r\na,'=1;'\r\n"), b"key;n\r\n=1;-2\r\na,'=1;'\r\n");
    }

    proptest! {
        #[test]
        fn escaping_leaves_no_formula_and_is_undone_exactly(
            keys in vec(vec(select(&["'", "=", "＝", "-", "\0", "\t", "\r", "\n", ";", ",", "\"", "f("][..]), 0..5), 0..6),
        ) {
            let [exact, escaped]: [Vec<u8>; 2] = [false, true].map(|for_sheets| {
                let mut out = Writer::new(CsvForm { line_end: "\r\n", for_sheets });
                for key in core::iter::once("key".into()).chain(keys.iter().map(|key| key.concat())) {
                    out.field(Some(key.as_bytes()));
                    out.field(Some(key.as_bytes()));
                    out.end_row();
                }
                out.bytes
            });
            prop_assert!(!fields(&escaped).any(is_formula));
            prop_assert_eq!(has_escapes(&escaped), escaped != exact);
            prop_assert_eq!(unescape(&escaped), exact);
        }
    }
}
