//! Formats keys for display: on one line, without invisible or bidirectional control characters.

use alloc::string::String;

use crate::hash::hex;

/// Number of characters of a key that are shown.
const MAX_CHARS: usize = 120;
/// The Unicode control picture of NUL, `␀`. Those of the other C0 controls follow it in order.
const CONTROL_PICTURES: u32 = 0x2400;
/// The zero-width joiner, which makes one emoji of two.
const JOINER: char = '\u{200d}';
/// The variation selector that asks for a symbol's emoji form.
const EMOJI_STYLE: char = '\u{fe0f}';

/// Formats a key for display, so that every byte is visible.
///
/// Control characters become Unicode control pictures (`␀`). Invisible characters and invalid UTF-8 are escaped (`\u{202e}`, `\xff`).
/// The joiner in an emoji such as 👩‍💻 stays.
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
    // Fast path: most keys are short, printable ASCII.
    if let Ok(text) = str::from_utf8(key)
        && key.len() <= MAX_CHARS
        && key.iter().all(u8::is_ascii_graphic)
    {
        return text.into();
    }
    let mut out = String::new();
    // Spaces before `text_start` are leading, and those from `text_end` on are trailing. Both are byte offsets.
    let text_start = key.iter().take_while(|&&byte| byte == b' ').count();
    let text_end = key.len() - key.iter().rev().take_while(|&&byte| byte == b' ').count();
    let mut offset = 0;
    // Each unit is `Ok` with a character, or `Err` with a byte that is not valid UTF-8.
    let units = key.utf8_chunks().flat_map(|chunk| {
        let invalid = chunk.invalid().iter().copied().map(Err);
        chunk.valid().chars().map(Ok).chain(invalid)
    });
    let mut units = units.enumerate().peekable();
    while let Some((index, unit)) = units.next() {
        let precedes_emoji = matches!(units.peek(), Some(&(_, Ok(next))) if is_emoji(next));
        if index == MAX_CHARS {
            out.push('…');
            break;
        }
        match unit {
            Ok(' ') if offset < text_start || offset >= text_end => out.push('·'),
            Ok(character @ '\0'..='\x1f') => out.extend(char::from_u32(CONTROL_PICTURES + character as u32)),
            Ok('\x7f') => out.push('␡'),
            Ok(JOINER) if precedes_emoji && out.trim_end_matches(EMOJI_STYLE).ends_with(is_emoji) => out.push(JOINER),
            Ok(character) if is_invisible(character) => escape(&mut out, character),
            Ok(character) => out.push(character),
            Err(byte) => {
                out.push_str("\\x");
                out.push_str(&hex(&[byte]));
            }
        }
        offset += unit.map_or(1, char::len_utf8);
    }
    out
}

/// Appends a character's escape, such as `\u{202e}`.
fn escape(out: &mut String, character: char) {
    let digits = hex(&(character as u32).to_be_bytes());
    out.push_str("\\u{");
    out.push_str(digits.trim_start_matches('0'));
    out.push('}');
}

/// Whether a character is in one of the blocks that have the parts of joined emoji, skin tones included.
const fn is_emoji(character: char) -> bool {
    matches!(character, '\u{2194}'..='\u{2195}' | '\u{2600}'..='\u{27bf}' | '\u{2b1b}' | '\u{1f300}'..='\u{1faff}')
}

/// Whether a character is invisible, looks like a space, or changes the layout of the text around it.
///
/// Variation selectors are not included, since many emoji need them.
const fn is_invisible(character: char) -> bool {
    matches!(
        character,
        '\u{80}'..='\u{a0}' // C1 controls, no-break space
            | '\u{ad}' // soft hyphen
            | '\u{34f}' // combining grapheme joiner
            | '\u{61c}' // Arabic letter mark
            | '\u{115f}'..='\u{1160}' // Hangul fillers
            | '\u{1680}' // Ogham space mark
            | '\u{17b4}'..='\u{17b5}' // Khmer inherent vowels
            | '\u{180e}' // Mongolian vowel separator
            | '\u{2000}'..='\u{200f}' // typographic spaces, zero-width characters, direction marks
            | '\u{2028}'..='\u{202f}' // line and paragraph separators, bidirectional controls, narrow no-break space
            | '\u{205f}'..='\u{206f}' // mathematical space, word joiner, invisible operators, isolates, deprecated controls
            | '\u{2800}' // blank Braille pattern
            | '\u{3000}' // ideographic space
            | '\u{3164}' // Hangul filler
            | '\u{feff}' // byte order mark
            | '\u{ffa0}' // halfwidth Hangul filler
            | '\u{fff9}'..='\u{fffb}' // interlinear annotation controls
    )
}

#[cfg(test)]
mod tests {
    use super::label;
    use alloc::vec;

    #[test]
    fn invisible_characters_are_escaped() {
        for (key, expected) in [
            ("a\u{a0}b", "a\\u{a0}b"),
            ("\u{3164}", "\\u{3164}"),
            ("a\u{34f}", "a\\u{34f}"),
            ("a\u{202f}b", "a\\u{202f}b"),
        ] {
            assert_eq!(label(key.as_bytes()), expected);
        }
    }

    #[test]
    fn a_joiner_is_shown_unless_it_joins_emoji() {
        for emoji in ["👩\u{200d}💻", "👩🏽\u{200d}⚕\u{fe0f}", "❤\u{fe0f}\u{200d}🔥", "👨\u{200d}👩\u{200d}👧"]
        {
            assert_eq!(label(emoji.as_bytes()), emoji);
        }
        for key in ["a\u{200d}b", "👩\u{200d}", "\u{200d}💻", "👩\u{200d}b", "👩\u{200d}\u{200d}💻"] {
            assert_eq!(label(key.as_bytes()), key.replace('\u{200d}', "\\u{200d}"));
        }
    }

    #[test]
    fn binary_keys_are_truncated_like_text() {
        assert_eq!(label(&vec![0xff; 300_000]), "\\xff".repeat(120) + "…");
        assert_eq!(label("é".repeat(121).as_bytes()), "é".repeat(120) + "…");
    }
}
