//! Renders the Markdown pages in `docs` as the site's Help: `manual OUT`, run from the repository root.

use std::{env, error::Error, fs, path::PathBuf};

use pulldown_cmark::{Event, LinkType, Options, Parser, Tag, TagEnd, html};

const TEMPLATE: &str = include_str!("../../manual/page.html");
const STYLE: &str = include_str!("../../manual/manual.css");

fn main() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(env::args_os().nth(1).ok_or("usage: manual OUT")?);
    fs::create_dir_all(out.join("samples"))?;
    fs::write(out.join("manual.css"), STYLE)?;
    for entry in fs::read_dir("docs")? {
        let entry = entry?;
        if let Some(name) = entry.file_name().to_string_lossy().strip_suffix(".md") {
            fs::write(out.join(format!("{name}.html")), page(name, &fs::read_to_string(entry.path())?))?;
        }
    }
    for entry in fs::read_dir("docs/samples")? {
        let entry = entry?;
        if entry.file_type()?.is_file() {
            fs::copy(entry.path(), out.join("samples").join(entry.file_name()))?;
        }
    }
    Ok(())
}

/// A name such as `guide.id` carries its language; other pages are English.
fn page(name: &str, markdown: &str) -> String {
    let lang = name.split_once('.').map_or("en", |(_, lang)| lang);
    let events: Vec<_> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
    let title = render(vec![Event::Text(heading_text(&events).into())]);
    // Wide tables and code blocks scroll, so the keyboard must be able to reach them.
    let body = render(for_site(&events))
        .replace("<pre>", "<pre tabindex=\"0\">")
        .replace("<table>", "<table tabindex=\"0\">")
        // The Content Security Policy forbids inline styles.
        .replace(" style=\"text-align: ", " class=\"align-");
    TEMPLATE.replace("{lang}", lang).replace("{title}", &title).replace("{body}", &body)
}

fn render(events: Vec<Event>) -> String {
    let mut out = String::new();
    html::push_html(&mut out, events.into_iter());
    out
}

/// Adds heading anchors, points links at the site's files, and turns `#v1:` code spans into links to the app.
fn for_site<'a>(events: &[Event<'a>]) -> Vec<Event<'a>> {
    let mut out = Vec::new();
    let mut unlinked = false;
    for (index, mut event) in events.iter().cloned().enumerate() {
        match &mut event {
            Event::Start(Tag::Heading { id, .. }) => *id = Some(anchor(&heading_text(&events[index..])).into()),
            Event::Start(Tag::Link { dest_url, .. }) => {
                let url = site_url(dest_url);
                unlinked = url.is_none();
                let Some(url) = url else { continue };
                *dest_url = url.into();
            }
            Event::End(TagEnd::Link) if unlinked => continue,
            Event::Start(Tag::Image { dest_url, .. }) => *dest_url = dest_url.replace("../www/", "../").into(),
            Event::Code(code) if code.starts_with("#v1:") && !code.contains('…') => {
                let dest_url = format!("../index.html{code}").into();
                let link = Tag::Link { link_type: LinkType::Inline, dest_url, title: "".into(), id: "".into() };
                out.extend([Event::Start(link), event, Event::End(TagEnd::Link)]);
                continue;
            }
            _ => {}
        }
        out.push(event);
    }
    out
}

/// `None` for source files, which the site does not include.
fn site_url(url: &str) -> Option<String> {
    if url.contains("://") {
        return Some(url.into());
    }
    (!url.starts_with("../") && url.trim_end_matches('/') != "samples").then(|| url.replacen(".md", ".html", 1))
}

/// The text of the heading that `events` starts with.
fn heading_text(events: &[Event]) -> String {
    let heading = events.iter().take_while(|event| !matches!(event, Event::End(TagEnd::Heading(_))));
    heading
        .filter_map(|event| if let Event::Text(text) | Event::Code(text) = event { Some(&**text) } else { None })
        .collect()
}

/// The anchor that GitHub gives a heading, so that links work in both places.
fn anchor(heading: &str) -> String {
    heading.to_lowercase().replace(' ', "-").replace(|c: char| !c.is_alphanumeric() && !"-_".contains(c), "")
}
