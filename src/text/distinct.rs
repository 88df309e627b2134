//! Shortens a name, such as a key or a topic, so that it still differs from the names beside it.
//!
//! It keeps its rarest [`Words`]. A name without such words is cut by characters.

use alloc::{format, string::String, vec::Vec};

use super::{
    shorten::{columns, cut, head_end, tail_start},
    words::Words,
};

/// A name that is cut by characters keeps at least this many characters.
const MIN_KEPT: usize = 8;
/// The least room for a shortened name.
#[cfg(feature = "chart")]
pub(crate) const MIN_COLUMNS: usize = MIN_KEPT + 1;

/// A name in `max_columns`: whole if it fits, or else legible and such that it could be none of the `others`, which may include it.
/// `None` if there is no such label.
#[cfg(feature = "chart")]
pub(crate) fn label<'a>(name: &str, others: impl IntoIterator<Item = &'a str>, max_columns: usize) -> Option<String> {
    if columns(name) <= max_columns {
        return Some(name.into());
    }
    (max_columns >= MIN_COLUMNS).then(|| Lookalikes::new(name, others).distinct(max_columns, MIN_KEPT))?
}

/// Like `label`, for a name that cannot be left out. With little room, it keeps fewer characters, or only where it differs.
pub(crate) fn shorten<'a>(name: &str, others: impl IntoIterator<Item = &'a str>, max_columns: usize) -> String {
    if columns(name) <= max_columns {
        return name.into();
    }
    let lookalikes = Lookalikes::new(name, others);
    let fragments = || {
        let others: Vec<_> = lookalikes.overlaps.iter().map(|other| other.name).collect();
        Words::new(name, others.iter().copied())?.fragments(max_columns, &others)
    };
    lookalikes.distinct(max_columns, 0).or_else(fragments).unwrap_or_else(|| lookalikes.differing_middle(max_columns))
}

/// Whether a label could stand for a name, with any text in place of each `…`.
pub(crate) fn could_be(label: &str, name: &str) -> bool {
    let Some((head, rest)) = label.split_once('…') else { return label == name };
    let (middle, tail) = rest.rsplit_once('…').unwrap_or(("", rest));
    let between = name.strip_prefix(head).and_then(|name| name.strip_suffix(tail));
    between.and_then(|text| middle.split('…').try_fold(text, |text, piece| Some(text.split_once(piece)?.1))).is_some()
}

/// The byte offsets between which an ellipsis replaces a name's text.
type Gap = (usize, usize);

/// Another name, and the numbers of bytes that it shares with this one at its start and at its end.
struct Overlap<'a> {
    name: &'a str,
    prefix: usize,
    suffix: usize,
}

/// A name, and what it shares with each of the others.
struct Lookalikes<'a> {
    name: &'a str,
    overlaps: Vec<Overlap<'a>>,
}

impl<'a> Lookalikes<'a> {
    fn new<'b: 'a>(name: &'a str, others: impl IntoIterator<Item = &'b str>) -> Self {
        let overlap = |other: &'b str| Overlap {
            name: other,
            prefix: name.bytes().zip(other.bytes()).take_while(|(a, b)| a == b).count(),
            suffix: name.bytes().rev().zip(other.bytes().rev()).take_while(|(a, b)| a == b).count(),
        };
        Self { name, overlaps: others.into_iter().filter(|other| *other != name).map(overlap).collect() }
    }

    /// A distinct label of whole words, or else of at least `min_kept` characters.
    fn distinct(&self, max_columns: usize, min_kept: usize) -> Option<String> {
        let others = || self.overlaps.iter().map(|other| other.name);
        let is_distinct = |label: &str| !others().any(|other| could_be(label, other));
        let is_legible = |label: &String| label.chars().filter(|character| *character != '…').count() >= min_kept;
        let by_words = |words: Words| {
            let start = || words.start_of_rarest(max_columns).filter(|label| is_distinct(label));
            words.label(max_columns, &is_distinct).or_else(start)
        };
        Words::new(self.name, others())
            .and_then(by_words)
            .or_else(|| self.with_one_ellipsis(max_columns, min_kept))
            .or_else(|| {
                Some(self.differing_middle(max_columns)).filter(|label| is_legible(label) && is_distinct(label))
            })
    }

    /// The first gap that fits, keeps `min_kept` characters and leaves the name distinct. Whole words are preferred.
    fn with_one_ellipsis(&self, max_columns: usize, min_kept: usize) -> Option<String> {
        let (name, room) = (self.name, max_columns.checked_sub(1).filter(|room| *room >= min_kept)?);
        let gap = |head_columns| {
            let start = head_end(name, head_columns);
            (start, tail_start(name, room - columns(&name[..start])))
        };
        let (head, middle, tail) = ((head_end(name, room), name.len()), gap(room - room / 2), gap(0));
        let [head, tail] = [head, tail].map(|gap| [self.at_words(gap), gap]);
        let shared_start = self.overlaps.iter().map(|other| other.prefix).min().unwrap_or(0);
        let last_word = name.rsplit(|character: char| !character.is_alphanumeric()).next().unwrap_or_default();
        let preferred = if 2 * shared_start > room {
            [tail, head, [middle; 2]]
        } else if last_word.bytes().all(|byte| byte.is_ascii_digit()) {
            // Ids differ in their last digits.
            [[middle; 2], tail, head]
        } else {
            [head, [middle; 2], tail]
        };
        let mut gaps = preferred.into_iter().flatten().chain((1..room).map(gap));
        let (start, end) = gaps.find(|gap| self.kept(*gap) >= min_kept && self.is_distinct(*gap))?;
        Some(format!("{}…{}", &name[..start], &name[end..]))
    }

    /// Widens a gap so that it splits no word, unless that would leave too little.
    fn at_words(&self, gap @ (start, end): Gap) -> Gap {
        let name = self.name;
        let is_word_before = |offset: usize| name[..offset].ends_with(char::is_alphanumeric);
        let is_word_after = |offset: usize| name[offset..].starts_with(char::is_alphanumeric);
        let offsets = || name.char_indices().map(|(offset, _)| offset);
        let word_end = offsets().rfind(|&at| at <= start && is_word_before(at) && !is_word_after(at));
        let word_start = offsets().find(|&at| at >= end && is_word_after(at) && !is_word_before(at));
        let wider = (word_end.unwrap_or(0), word_start.unwrap_or(name.len()));
        if self.kept(wider) >= MIN_KEPT { wider } else { gap }
    }

    fn kept(&self, (start, end): Gap) -> usize {
        self.name[..start].chars().count() + self.name[end..].chars().count()
    }

    /// Whether no other name has the same text around the gap.
    fn is_distinct(&self, (start, end): Gap) -> bool {
        let tail = self.name.len() - end;
        !self
            .overlaps
            .iter()
            .any(|other| other.prefix >= start && other.suffix >= tail && other.name.len() >= start + tail)
    }

    /// The text up to and after the place where the most similar name differs, between two ellipses.
    fn differing_middle(&self, max_columns: usize) -> String {
        let (name, room) = (self.name, max_columns.saturating_sub(2));
        let shared = self.overlaps.iter().map(|other| other.prefix).max().unwrap_or(0);
        let shared = (0..=shared).rfind(|at| name.is_char_boundary(*at)).unwrap_or(0);
        let start = tail_start(&name[..shared], room / 2);
        let middle = &name[start..][..head_end(&name[start..], room)];
        if start == 0 || middle.is_empty() || start + middle.len() == name.len() {
            cut(name, max_columns)
        } else {
            format!("…{middle}…")
        }
    }
}

#[cfg(all(test, feature = "chart"))]
mod tests {
    use alloc::{string::String, vec::Vec};

    use super::{columns, could_be, label, shorten};

    fn labels(names: &[&str], max_columns: usize) -> Vec<String> {
        names.iter().map(|name| label(name, names.iter().copied(), max_columns).unwrap_or_default()).collect()
    }

    #[test]
    fn a_name_that_differs_in_two_places_keeps_both() {
        let name =
            |place, phase| alloc::format!("meter-reading/substation-hamburg-{place}/transformer-T14/phase-{phase}");
        let names = [name("nord", 'A'), name("nord", 'B'), name("sued", 'A'), name("sued", 'B')];
        assert_eq!(shorten(&names[2], names.iter().map(|name| &**name), 24), "…sued…T14/phase-A");
    }

    #[test]
    fn a_name_that_differs_in_three_places_keeps_a_part_of_each() {
        let name = |index: usize| {
            let tenant = ["acme-industries", "globex-corporation"][index / 4];
            let (id, kind) = (["8841207", "8841355"][index / 2 % 2], ["shopping-cart", "loyalty-points"][index % 2]);
            alloc::format!("storefront:tenant:{tenant}:customer:{id}:{kind}")
        };
        let names: Vec<_> = (0..8).map(name).collect();
        let names: Vec<_> = names.iter().map(String::as_str).collect();
        assert_eq!(shorten(names[0], names.iter().copied(), 16), "…acme…1207…shop…");
        for (name, max_columns) in names.iter().flat_map(|name| (13..70).map(move |width| (name, width))) {
            let short = shorten(name, names.iter().copied(), max_columns);
            assert!(names.iter().all(|other| could_be(&short, other) == (other == name)), "{short}");
        }
    }

    #[test]
    fn a_name_keeps_its_rarest_word_and_then_its_neighbours() {
        let names = ["merchant-tokopedia-jakarta-selatan-prod", "merchant-traveloka-jakarta-selatan-prod", "eko"];
        let expected = [
            (9, "…tokoped…"),
            (11, "…tokopedia…"),
            (19, "…tokopedia-jakarta…"),
            (20, "…tokopedia-jakarta…"),
            (38, "…tokopedia-jakarta-selatan-prod"),
        ];
        for (max_columns, label) in expected {
            assert_eq!(labels(&names, max_columns)[0], label);
        }
    }

    #[test]
    fn what_all_names_share_goes_first() {
        let customers = ["prod.eu.customer.1042", "prod.eu.customer.77"];
        assert_eq!(labels(&customers, 15), ["…customer.1042", "…eu.customer.77"]);
        assert_eq!(labels(&["birch.pine@example.org", "elm.fir@example.org"], 14), ["birch.pine…", "elm.fir…"]);
        assert_eq!(labels(&["sales.eu@example.com", "sales.us@example.com"], 9), ["sales.eu…", "sales.us…"]);
    }

    #[test]
    fn an_id_keeps_its_last_digits_and_a_uuid_its_first_groups() {
        assert_eq!(labels(&["invoice-900001234", "cache:home:banner"], 10), ["invoi…1234", "cache:hom…"]);
        let uuids = ["6513270e-269e-4d37-b2a7-4de452e6b438", "d23f0824-128b-4f33-8c5c-7fd0a6a3a450"];
        assert_eq!(labels(&uuids, 12), ["6513270e…", "d23f0824…"]);
        assert_eq!(labels(&uuids, 16), ["6513270e-269e…", "d23f0824-128b…"]);
    }

    #[test]
    fn a_name_is_left_out_rather_than_cut_to_a_fragment() {
        assert_eq!(labels(&["willow", "oak", "shipments"], 5), ["", "oak", ""]);
        let tenants = ["ProdTenantAcmeOrdersOpenNow", "ProdTenantZetaOrdersOpenNow"];
        assert_eq!(labels(&tenants, 9), ["", ""]);
        assert_eq!(tenants.map(|name| shorten(name, tenants, 9)), ["…antAcme…", "…antZeta…"]);
    }

    proptest::proptest! {
        #[test]
        fn a_label_fits_and_could_be_only_its_name(
            names in proptest::collection::vec("[a1é東.]{0,20}", 1..12),
            max_columns in 1..20_usize,
        ) {
            let names: Vec<_> = names.iter().map(String::as_str).collect();
            for name in &names {
                let short = shorten(name, names.iter().copied(), max_columns);
                assert!(columns(&short) <= max_columns && could_be(&short, name), "{name} became {short}");
                if let Some(label) = label(name, names.iter().copied(), max_columns).filter(|label| label != name) {
                    assert!(columns(&label) <= max_columns && label.matches('…').count() <= 2, "{name} became {label}");
                    assert!(names.iter().all(|other| could_be(&label, other) == (other == name)), "{label}");
                }
            }
        }
    }
}
