//! The page in the browser, with what was request and the keys in it.
//!
//! They stand in a copy of the page and not in its address: on Windows an address of a file loses what is behind its `#`, and a million
//! keys have no room there.

use std::borrow::Cow;
use std::fs;
use std::path::Path;

use copartition::say::{Words, escape};
use copartition::scenario::{Scenario, link};

use crate::input::files::Files;
use crate::input::request::Request;
use crate::output::terminal;
use crate::{Result, args};

mod destination;
mod temporary;

use destination::Destination;
pub use temporary::save_privately;

/// The single-file page, if `build.rs` found one.
#[cfg(has_page)]
const PAGE: Option<&str> = Some(include_str!(env!("PAGE_PATH")));
#[cfg(not(has_page))]
const PAGE: Option<&str> = None;

/// Where the element begins and ends in the page.
const ELEMENT: [&str; 2] = ["<co-partition controls=\"all\">", "</co-partition>"];

/// Opens the page, or writes it where somebody wants it.
pub fn run(order: &args::Open) -> Result {
    let mut request = Request::of(&order.given.scenario)?;
    let page = page(order.page.as_deref(), &request.words)?;
    let destination = order.to.as_deref().map(|path| Destination::new(path, &request.words)).transpose()?;
    let files = Files::read(&mut request, &order.given.reading)?;
    let (mut scenario, report) = files.report(&request, 0)?;
    files.warn(&request, &scenario, &report, &order.given.reading)?;
    scenario.view.lang = scenario.view.lang.or(order.given.scenario.lang);
    let page = fill(&page, &scenario, &request.words)?;
    if let Some(destination) = destination {
        return destination.write(&page);
    }
    let file = save_privately(&page)?;
    terminal::write_data(format!("{}\n", file.display()).as_bytes())?;
    browse(&file, &request.words)
}

/// The page in this file, or else the built-in one.
pub fn page(file: Option<&Path>, words: &Words) -> Result<Cow<'static, str>> {
    match (file, PAGE) {
        (Some(file), _) => Ok(Cow::Owned(read(file)?)),
        (None, Some(page)) => Ok(Cow::Borrowed(page)),
        (None, None) => Err(words.text("cli.noPage").into()),
    }
}

/// The page with a scenario and all its keys.
pub fn fill(page: &str, scenario: &Scenario, words: &Words) -> Result<String> {
    with_link(page, &link::write_whole(scenario)).ok_or_else(|| words.text("cli.notThePage").into())
}

pub fn browse(file: &Path, words: &Words) -> Result {
    opener::open(file).map_err(|_| words.text("cli.noBrowser").into())
}

fn read(file: &Path) -> Result<String> {
    fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()).into())
}

/// The page with another scenario; the picture in it, which is of the default, is left out.
fn with_link(page: &str, link: &str) -> Option<String> {
    let [begins, ends] = ELEMENT;
    let (before, rest) = page.split_once(begins)?;
    let content = &rest[..rest.find(ends)?];
    // The slotted children, which follow the picture, belong to the page's menus.
    let first_slotted = content.find(" slot=\"").and_then(|attribute| content[..attribute].rfind('<'));
    let after = &rest[first_slotted.unwrap_or(content.len())..];
    let mut out = before.to_owned();
    out.push_str("<co-partition controls=\"all\" link=\"");
    out.push_str(&escape(link));
    out.push_str("\">");
    out.push_str(after);
    Some(out)
}
