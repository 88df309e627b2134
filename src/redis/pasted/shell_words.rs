//! Splits a command line as a shell does. Unlike the redis-cli prompt, a shell keeps most backslashes in double quotes.

use alloc::vec::Vec;

/// The words of a line; `None` if a quote is not closed or an escape is not supported. Variables and patterns are not expanded.
pub(super) fn shell_words(line: &[u8]) -> Option<Vec<Vec<u8>>> {
    // No Windows shell escapes with a backslash.
    let is_posix = !line.starts_with(b"PS ") && line.get(1..3) != Some(b":\\");
    let (mut words, mut word, mut quote) = (Vec::new(), None::<Vec<u8>>, None);
    let mut bytes = line.trim_ascii_end().iter().copied().peekable();
    while let Some(byte) = bytes.next() {
        let literal = match (quote, byte) {
            (None, b' ' | b'\t') => {
                words.extend(word.take());
                continue;
            }
            (None, b'$') if is_posix && bytes.next_if_eq(&b'\'').is_some() => {
                word.get_or_insert_default().extend(ansi_c_string(&mut bytes)?);
                continue;
            }
            (None, b'"' | b'\'') => {
                quote = Some(byte);
                None
            }
            (Some(open), _) if open == byte => {
                quote = None;
                None
            }
            (None, b'\\') if is_posix => bytes.next().or(Some(byte)),
            (Some(b'"'), b'\\') if is_posix => bytes.next_if(|next| b"$`\"\\".contains(next)).or(Some(byte)),
            _ => Some(byte),
        };
        word.get_or_insert_default().extend(literal);
    }
    words.extend(word);
    quote.is_none().then_some(words)
}

/// Decodes the rest of Bash's `$'…'`.
fn ansi_c_string(bytes: &mut impl Iterator<Item = u8>) -> Option<Vec<u8>> {
    let mut decoded = Vec::new();
    loop {
        let byte = match bytes.next()? {
            // Bash ends the string at a NUL.
            b'\'' => return Some(decoded.into_iter().take_while(|byte| *byte != 0).collect()),
            b'\\' => match bytes.next()? {
                b'x' => (char::from(bytes.next()?).to_digit(16)? * 16 + char::from(bytes.next()?).to_digit(16)?) as u8,
                b'n' => b'\n',
                b'r' => b'\r',
                b't' => b'\t',
                byte @ (b'\\' | b'\'' | b'"') => byte,
                _ => return None,
            },
            byte => byte,
        };
        decoded.push(byte);
    }
}

#[cfg(test)]
mod tests {
    use super::shell_words;

    #[test]
    fn a_backslash_escapes_what_it_does_in_a_shell() {
        for (line, last) in [
            (r#"get "Shop\Models\n:7""#, r"Shop\Models\n:7"),
            (r#"get "a\\b\"\$c""#, r#"a\b"$c"#),
            (r"get 'a\\b'", r"a\\b"),
            (r"get a\b\ c", "ab c"),
            (r#"get "a"'b'c"#, "abc"),
            (r"get $'\x41\t\'\x00b'c", "A\t'c"),
            (r#"get """#, ""),
            (r"PS C:\> redis-cli get a\b", r"a\b"),
        ] {
            assert_eq!(shell_words(line.as_bytes()).unwrap().pop().unwrap(), last.as_bytes(), "{line}");
        }
        assert_eq!(shell_words(b"get 'a"), None);
    }
}
