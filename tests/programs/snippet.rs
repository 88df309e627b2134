//! Renders snippets, as written against cae56ab5. Their charts, sentences and CSS rules are not held.

use copartition::{
    say::Words,
    scenario::Lang,
    snippet::{MAX_STATES, Snippet},
};

const LINK: &str = "v1:rows=BBCA;UNVR";

fn snippet(link: &str, controls: &str) -> Result<Snippet, String> {
    Snippet::new(link, controls, None, &Words::of(Lang::En))
}

/// The field, the value and whether it is selected, for each radio button. The element reads these from a stored snippet.
fn choices(snippet: &Snippet) -> Vec<(&str, &str, bool)> {
    fn attribute<'a>(tag: &'a str, name: &str) -> &'a str {
        tag.split_once(&format!(" {name}=\"")).unwrap().1.split('"').next().unwrap()
    }
    let tags = snippet.markup.split("<input").skip(1).map(|rest| rest.split('>').next().unwrap());
    tags.map(|tag| (attribute(tag, "name"), attribute(tag, "value"), tag.contains(" checked"))).collect()
}

#[test]
fn each_value_is_a_state_and_that_of_the_link_is_selected() {
    let snippet = snippet(LINK, "b=6|8|12").unwrap();
    assert!(!snippet.needs_script);
    assert_eq!(choices(&snippet), [("b", "6", false), ("b", "8", true), ("b", "12", false)]);
    assert_eq!(snippet.markup.matches("<figure").count(), 3);
}

#[test]
fn other_controls_need_a_script() {
    const { assert!(MAX_STATES >= 6) };
    for (controls, needs_script) in [("", false), ("none", false), ("yours", true), ("a b", true)] {
        let snippet = snippet(LINK, controls).unwrap();
        assert_eq!((snippet.needs_script, choices(&snippet).len()), (needs_script, 0), "{controls}");
    }
    assert!(snippet(LINK, "b=6|many").is_err());
}

#[test]
fn it_can_be_pasted_into_markdown_and_templates() {
    let full = Some("https://example.org/copartition/");
    let snippet = Snippet::new("v1:rows=%7B%7Ba%7D%7D;b", "b=6|8", full, &Words::of(Lang::Id)).unwrap();
    let html = snippet.html();
    assert!(html.contains(&snippet.style) && !snippet.markup.contains("<style"));
    for wanted in ["cp-card", " lang=\"id\"", " href=\"https://example.org/copartition/#v1:"] {
        assert!(snippet.markup.contains(wanted), "{wanted}");
    }
    for unwanted in ["<script", " id=", "\n\n", "{{"] {
        assert!(!html.contains(unwanted), "{unwanted:?}");
    }
}
