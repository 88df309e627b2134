//! Writes a copy of the single-file page with a scenario and all its keys, and opens it.
//!
//! The address cannot hold them: Windows drops the fragment of a file's address, and a million keys do not fit.

use std::borrow::Cow;
use std::fs;
use std::io::Write;
use std::path::Path;

use base64::{Engine, prelude::BASE64_STANDARD};
use copartition::say::{Words, escape};
use copartition::scenario::{Given, Scenario, link};
use flate2::{Compression, write::GzEncoder};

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
/// The browser can pause after each block of keys.
const BLOCK_BYTES: usize = 1 << 20;

/// Opens the page, or writes it where somebody wants it.
pub fn run(order: &args::Open) -> Result {
    let mut request = Request::of(&order.given.scenario)?;
    let page = page(order.page.as_deref(), &request.words)?;
    let destination = order.to.as_deref().map(|path| Destination::new(path, &request.words)).transpose()?;
    let mut files = Files::read(&mut request, &order.given.reading)?;
    let (mut scenario, report) = files.report(&request, 0)?;
    files.warn(&request, &scenario, &report, &order.given.reading)?;
    files.missing(&request.words).map_or(Ok(()), Err)?;
    scenario.view.lang = scenario.view.lang.or(order.given.scenario.lang);
    let page = fill(&page, &scenario, &request.words)?;
    if let Some(destination) = destination {
        return destination.write(&page);
    }
    let file = save_privately(&page)?;
    terminal::write_data(format!("{}\n", file.display()).as_bytes())?;
    // A browser in a sandbox, such as a snap, has a temporary folder of its own.
    terminal::note(&request.words.text("cli.pageNotFound"));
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
    let (link, is_complete) = link::write(scenario);
    let mut page = with_link(page, &link).ok_or_else(|| words.text("cli.notThePage"))?;
    if !is_complete {
        let mut gzip = GzEncoder::new(Vec::new(), Compression::fast());
        gzip.write_all(&Given::encode(scenario))?;
        // `www/page/saved.js` reads these. They are no scripts, which a figure that is saved from the page would copy.
        for block in gzip.finish()?.chunks(BLOCK_BYTES) {
            page.push_str("<template data-keys>");
            BASE64_STANDARD.encode_string(block, &mut page);
            page.push_str("</template>\n");
        }
    }
    Ok(page)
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
