//! Output to the terminal. Any text that may contain user input passes through [`escape`].

use std::io::{self, IsTerminal, Write};

use anstyle::{AnsiColor, Style};
use copartition::report::label;

pub const PLAIN: Style = Style::new();
pub const BOLD: Style = Style::new().bold();
pub const GREEN: Style = AnsiColor::Green.on_default();
pub const RED: Style = AnsiColor::Red.on_default();
pub const YELLOW: Style = AnsiColor::Yellow.on_default();

/// Makes the characters visible that control a terminal or reorder text. Line feeds and tabs stay.
pub fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '\n' | '\t' => escaped.push(character),
            // The word joiner only prevents line breaks on the page.
            '\u{2060}' => {}
            '\0'..='\x1f' | '\x7f'..='\u{9f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
                escaped += &label(character.encode_utf8(&mut [0; 4]).as_bytes());
            }
            _ => escaped.push(character),
        }
    }
    escaped
}

/// The escaped text in a style.
pub fn styled(style: Style, text: &str) -> String {
    format!("{style}{}{style:#}", escape(text))
}

/// Writes data to stdout: byte for byte to a file or pipe, escaped to a terminal.
pub fn write_data(bytes: &[u8]) -> io::Result<()> {
    let mut out = io::stdout().lock();
    if out.is_terminal() {
        out.write_all(escape(&String::from_utf8_lossy(bytes)).as_bytes())
    } else {
        out.write_all(bytes)
    }
}

/// Describes the input.
pub fn info(text: &str) {
    message("", Style::new().dimmed(), text);
}

/// Names an assumption, or gives a hint.
pub fn note(text: &str) {
    message(&styled(BOLD, "note: "), PLAIN, text);
}

/// Says that the input may have been misread. Scripts look for the prefix, so it is not translated.
pub fn warning(text: &str) {
    message(&styled(YELLOW.bold(), "warning: "), PLAIN, text);
}

pub fn error(text: &str) {
    message(&styled(RED.bold(), "copartition: "), PLAIN, text);
}

/// One line of the help that goes with an error.
pub fn help(style: Style, text: &str) {
    message("", style, text);
}

fn message(prefix: &str, style: Style, text: &str) {
    // A closed stderr must not change the exit status.
    let _ = writeln!(anstream::stderr(), "{prefix}{}", styled(style, &text.replace('\n', "␊")));
}
