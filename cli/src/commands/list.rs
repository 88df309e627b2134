//! `copartition list`: the ids that flags and link fields accept.

use copartition::assignor::Assignor;
use copartition::key::Format;
use copartition::partitioner::catalog::{ALIASES, ROWS};
use copartition::say::names;
use copartition::scenario::{consumers::SHARE_GROUP, preset};

use crate::Result;
use crate::args::{List, Listing};
use crate::input::request;
use crate::output::{table, terminal};

pub fn run(args: &List) -> Result {
    let words = &request::words(args.lang);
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
