//! The essay's fallbacks are the captioned figures of its links. `BLESS=1` rewrites them; read the difference.

use std::{env, fs, path::Path};

use copartition::scenario::Lang;

use super::compose::{Asked, Figure};
use crate::args::Picture;

const END: &str = "</co-partition>";

fn assert_file(path: &Path, text: &str) {
    if env::var_os("BLESS").is_some() {
        fs::write(path, text).unwrap();
    }
    assert!(
        fs::read_to_string(path).is_ok_and(|old| old == text),
        "{} is out of date: run with BLESS=1",
        path.display()
    );
}

fn attribute(tag: &str, name: &str) -> String {
    let (_, rest) = tag.split_once(&format!(" {name}=\"")).unwrap();
    rest.split('"').next().unwrap().replace("&amp;", "&")
}

#[test]
fn each_figure_of_the_essay_holds_its_own_picture() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../www/essay");
    for (name, lang) in [("index.html", Lang::En), ("id.html", Lang::Id)] {
        let page = fs::read_to_string(folder.join(name)).unwrap();
        let mut parts = page.split("<co-partition ");
        let (mut expected, mut figures) = (parts.next().unwrap().to_owned(), 0);
        for part in parts {
            let (tag, rest) = (format!(" {}", part.split_once('>').unwrap().0), part.split_once(END).unwrap().1);
            let link = attribute(&tag, "link");
            let (lang, picture) = (Some(lang), Picture::File);
            let figure = Figure::new(Asked {
                link,
                panel: None,
                lang,
                theme: None,
                width: None,
                picture,
                compact: true,
                caption: true,
            });
            assert_eq!(figure.issues(), []);
            let stem = format!("figures/{}.{}", attribute(&tag, "id"), lang.unwrap().id());
            let mut files = figure.files(&stem, &format!("<co-partition{tag}>\n"), END);
            // Lazy images do not compete with the engine for the connection.
            expected += &(files.pop().unwrap().text.replace("<img ", "<img loading=\"lazy\" ") + rest);
            for file in files {
                assert_file(&folder.join(file.name), &file.text);
            }
            figures += 1;
        }
        assert_eq!(figures, 11, "{name}");
        assert_file(&folder.join(name), &expected);
    }
}
