//! Formats keys for display: on one line, without invisible or bidirectional control characters.

use alloc::string::String;

use crate::hash::hex;

/// How many characters of a key are shown.
const SHOWN: usize = 120;

/// Formats a key for display, so that every byte is visible.
///
/// Control characters become Unicode control pictures (`␀`). Invisible characters and invalid UTF-8 are escaped (`\u{202e}`, `\xff`).
/// Leading and trailing spaces become `·`. A key of more than 120 characters is truncated and ends in `…`.
///
/// ```
/// use copartition::report::label;
/// assert_eq!(label(b"BBCA"), "BBCA");
/// assert_eq!(label(b"BBCA "), "BBCA·");
/// assert_eq!(label(b"a\0b\r\n"), "a␀b␍␊");
/// assert_eq!(label("\u{202e}x".as_bytes()), "\\u{202e}x");
/// assert_eq!(label(b"\xff"), "\\xff");
/// assert_eq!(label(b""), "");
/// ```
pub fn label(key: &[u8]) -> String {
    if let Ok(text) = str::from_utf8(key)
        && key.len() <= SHOWN
        && key.iter().all(u8::is_ascii_graphic)
    {
        return text.into();
    }
    let mut out = String::new();
    let lead = key.iter().take_while(|&&byte| byte == b' ').count();
    let trail = key.len() - key.iter().rev().take_while(|&&byte| byte == b' ').count();
    let mut at = 0;
    let signs = key.utf8_chunks().flat_map(|chunk| {
        let other = chunk.invalid().iter().copied().map(Err);
        chunk.valid().chars().map(Ok).chain(other)
    });
    for (shown, sign) in signs.enumerate() {
        if shown == SHOWN {
            out.push('…');
            break;
        }
        match sign {
            Ok(' ') if at < lead || at >= trail => out.push('·'),
            Ok(character @ '\0'..='\x1f') => out.extend(char::from_u32(0x2400 + character as u32)),
            Ok('\x7f') => out.push('␡'),
            Ok(character) if is_unseen(character) => escape(&mut out, character),
            Ok(character) => out.push(character),
            Err(byte) => {
                out.push_str("\\x");
                out.push_str(&hex(&[byte]));
            }
        }
        at += sign.map_or(1, char::len_utf8);
    }
    out
}

/// `\u{202e}`
fn escape(out: &mut String, character: char) {
    let digits = hex(&(character as u32).to_be_bytes());
    let mut digits = &*digits;
    while let Some(after) = digits.strip_prefix('0') {
        digits = after;
    }
    out.push_str("\\u{");
    out.push_str(digits);
    out.push('}');
}

/// Characters that cannot be seen, that look like a space, or that change how the text around them is laid out.
///
/// Those that choose the form of the sign before them stay: without them many an emoji falls apart.
const fn is_unseen(character: char) -> bool {
    matches!(
        character,
        '\u{80}'..='\u{a0}'
            | '\u{ad}'
            | '\u{34f}'
            | '\u{61c}'
            | '\u{115f}'..='\u{1160}'
            | '\u{1680}'
            | '\u{17b4}'..='\u{17b5}'
            | '\u{180e}'
            | '\u{2000}'..='\u{200f}'
            | '\u{2028}'..='\u{202f}'
            | '\u{205f}'..='\u{206f}'
            | '\u{2800}'
            | '\u{3000}'
            | '\u{3164}'
            | '\u{feff}'
            | '\u{ffa0}'
            | '\u{fff9}'..='\u{fffb}'
    )
}

#[cfg(test)]
mod tests {
    use super::label;
    use alloc::vec;

    #[test]
    fn what_cannot_be_seen_is_made_visible() {
        for (key, shown) in [
            ("a\u{a0}b", "a\\u{a0}b"),
            ("\u{3164}", "\\u{3164}"),
            ("a\u{34f}", "a\\u{34f}"),
            ("a\u{202f}b", "a\\u{202f}b"),
        ] {
            assert_eq!(label(key.as_bytes()), shown);
        }
    }

    #[test]
    fn bytes_are_cut_as_text_is() {
        assert_eq!(label(&vec![0xff; 300_000]), "\\xff".repeat(120) + "…");
        assert_eq!(label("é".repeat(121).as_bytes()), "é".repeat(120) + "…");
    }
}
