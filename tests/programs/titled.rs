//! Gives a snippet a title and a legend, as written against 75685204. The legend's words are not held.

use copartition::{
    say::Words,
    scenario::Lang,
    snippet::{Options, Snippet},
};

const LINK: &str = "v1:rows=BBCA;UNVR";

fn markup(options: Options) -> String {
    Snippet::with_options(LINK, "b=6|8", None, options, &Words::of(Lang::En)).unwrap().markup
}

#[test]
fn only_a_title_with_text_or_a_legend_adds_to_the_snippet() {
    let plain = Snippet::new(LINK, "b=6|8", None, &Words::of(Lang::En)).unwrap().markup;
    assert_eq!(markup(Options::default()), plain);
    assert_eq!(markup(Options::default().with_title(" ")), plain);
    assert!(markup(Options::default().with_title(" 6 < 8 ")).contains(">6 &lt; 8<"));
    assert_ne!(markup(Options::default().with_legend()), plain);
}
