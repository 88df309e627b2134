//! The form of a snippet that MDX compiles.

use alloc::{format, string::String};

/// Wraps HTML in an MDX expression that inserts it unchanged, with React (as in Docusaurus) or with Astro.
///
/// ```
/// assert!(copartition::snippet::mdx("<p class=\"a\">{}</p>\n").contains(r#"("<p class=\"a\">{}</p>\n")"#));
/// ```
pub fn mdx(html: &str) -> String {
    // JSX has no portable way to write a style sheet or a checked radio button, and Astro ignores React's attribute.
    // A runtime that knows `set:html` turns it into children.
    const INSERT: &str = "(html) => (<div set:html={html} />).props.children ? <div set:html={html} /> : <div dangerouslySetInnerHTML={{ __html: html }} />";
    let literal = html.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n").replace('\r', "\\r");
    format!("{{({INSERT})(\"{literal}\")}}\n")
}
