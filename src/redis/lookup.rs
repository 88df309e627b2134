//! The keys in the command box, which also takes bare keys and `CLUSTER KEYSLOT`.

use alloc::vec::Vec;

use super::{
    command::{Command, Found, find, find_on},
    pasted,
    server::Server,
    typed::Line,
};

/// The number of commands that are answered.
pub(crate) const MAX_COMMANDS: usize = 50;

/// The commands of a text. A text of single words, none of them a command, is a list of keys to look up.
pub(crate) fn commands(text: &[u8]) -> Vec<Line> {
    let mut lines = pasted::commands(text);
    let is_key = |words: &Vec<Vec<u8>>| {
        words.len() == 1 && find(words) == Found::UnknownCommand && !pasted::is_script(&words[0])
    };
    if lines.iter().take(MAX_COMMANDS).all(|line| line.words.as_ref().is_some_and(is_key)) {
        for words in lines.iter_mut().filter_map(|line| line.words.as_mut()) {
            words.insert(0, b"CLUSTER".into());
            words.insert(1, b"KEYSLOT".into());
        }
    }
    lines
}

/// Whether a command only asks for a key's slot.
pub(crate) fn is_lookup(words: &[Vec<u8>]) -> bool {
    words.len() == 3 && matches!(find(words), Found::Command(Command { name: "keyslot", .. }))
}

/// The positions of the words that are keys.
pub(crate) fn positions(server: Server, words: &[Vec<u8>]) -> Vec<u32> {
    match find_on(server, words) {
        _ if is_lookup(words) => Vec::from([2]),
        Found::Command(command) => command.positions_on(server, words),
        _ => Vec::new(),
    }
}
