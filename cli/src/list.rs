//! `copartition list`: the ids that flags and link fields accept, and shorthand for client ids.

use copartition::assignor::Assignor;
use copartition::key::Format;
use copartition::partitioner::catalog::{ALIASES, ROWS, Row, resolve};
use copartition::say::{Words, names};
use copartition::scenario::{consumers::SHARE_GROUP, preset};

use crate::args::{List, Listing};
use crate::{Result, asked, table, terminal};

pub fn run(args: &List) -> Result {
    let words = &asked::words(args.lang);
    let described = |group: &str, id: &'static str| (id, words.text(&format!("{group}.{id}")));
    let rows: Vec<(&str, String)> = match args.what {
        Listing::Clients => {
            let ids = ROWS.iter().map(|row| row.id).chain(ALIASES.iter().map(|alias| alias.id));
            ids.map(|id| (id, format!("{}: {}", names::title(id, words), names::hash(id, words)))).collect()
        }
        Listing::Formats => Format::ALL.iter().map(|format| described("format", format.id())).collect(),
        Listing::Assignors => {
            let ids = Assignor::ALL.iter().map(|assignor| assignor.id()).chain([SHARE_GROUP]);
            ids.map(|id| (id, names::assignor(id, words))).collect()
        }
        Listing::Presets => preset::ALL.iter().map(|preset| described("question", preset.id)).collect(),
    };
    let width = rows.iter().map(|(id, _)| id.len()).max().unwrap_or(0);
    let lines: String = rows.iter().map(|(id, text)| format!("{}  {text}\n", table::padded(id, width))).collect();
    Ok(terminal::write_data(lines.as_bytes())?)
}

/// Expands a bare library name to the id of its current default partitioner. Any other name is returned unchanged.
pub fn client_id<'a>(name: &'a str, words: &Words) -> Result<&'a str> {
    let library: Vec<&Row> = ROWS.iter().filter(|row| row.client.eq_ignore_ascii_case(name)).collect();
    if name.is_empty() || library.is_empty() || resolve(name).is_some() {
        return Ok(name);
    }
    let mut defaults = library.iter().filter(|row| row.default_in.is_some_and(|versions| !versions.starts_with('<')));
    if let (Some(row), None) = (defaults.next(), defaults.next()) {
        return Ok(row.id);
    }
    let ids: Vec<_> = library.iter().map(|row| row.id).collect();
    Err(words.with("cli.whichPartitioner", &[("given", name), ("names", &ids.join(", "))], 1).into())
}
