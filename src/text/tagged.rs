//! Shortens a Redis key around its hash tag, since the tag alone decides the slot.

use alloc::{format, string::String, vec::Vec};

use super::{
    distinct,
    shorten::{columns, cut},
};

/// A tag of up to this width gives no room to the text beside it.
const MIN_TAG_COLUMNS: usize = 4;

/// The text before the braces, the tag, and the text after them.
fn split(key: &str) -> Option<[&str; 3]> {
    let (before, rest) = key.split_once('{')?;
    let (tag, after) = rest.split_once('}')?;
    // The braces of an escape such as `\u{202e}` are not in the key.
    (!tag.is_empty() && !before.ends_with("\\u")).then_some([before, tag, after])
}

/// A key in `max_columns`, as the text up to its tag, the tag, and the rest. `None` without a tag, or without room for the braces.
///
/// The tag is shortened last, or where the key would else look like one of `others` with the same tag.
fn parts(key: &str, others: &[&str], max_columns: usize) -> Option<[String; 3]> {
    let plain = parts_with(key, others, max_columns, false)?;
    let is_distinct = |parts: &[String; 3]| {
        let label = parts.concat();
        !others.iter().any(|other| *other != key && distinct::could_be(&label, other))
    };
    if is_distinct(&plain) || columns(&plain[1]) <= MIN_TAG_COLUMNS {
        return Some(plain);
    }
    Some(parts_with(key, others, max_columns, true).filter(is_distinct).unwrap_or(plain))
}

/// Room goes to the side that tells the key from `others` with the same tag.
/// With `favours_sides`, the sides get two thirds of the room, and a part may have several ellipses.
fn parts_with(key: &str, others: &[&str], max_columns: usize, favours_sides: bool) -> Option<[String; 3]> {
    let own @ [before, tag, after] = split(key)?;
    let others: Vec<_> = others.iter().filter_map(|other| split(other)).collect();
    let [min_before, min_after] = [before, after].map(|side| columns(side).min(1));
    let available = max_columns.checked_sub("{}".len()).filter(|available| *available > min_before + min_after)?;
    let fit = |part: usize, room: usize| {
        let label = distinct::shorten(own[part], others.iter().map(|other| other[part]), room);
        cut(if label.matches('…').count() > 1 && !favours_sides { own[part] } else { &label }, room)
    };
    let min_sides = min_before + min_after;
    // A tag that is cut anyway leaves room for the sides, which tell its keys apart.
    let sides = match (favours_sides, columns(tag) + min_sides > available) {
        (true, _) => available * 2 / 3,
        (false, true) => available / 2,
        (false, false) => 0,
    };
    let short_tag = fit(1, available - sides.min(columns(before) + columns(after)).max(min_sides));
    let spare = available - columns(&short_tag);
    let differs = |part: usize| others.iter().any(|other| other[1] == tag && other[part] != own[part]);
    let wanted_after = match (differs(0), differs(2)) {
        (true, false) => min_after,
        (false, true) => spare - min_before,
        _ => (spare / 2).max(min_after),
    };
    let after_room = wanted_after.max(spare.saturating_sub(columns(before))).min(columns(after));
    Some([format!("{}{{", fit(0, spare - after_room)), short_tag, format!("}}{}", fit(2, after_room))])
}

/// A key in `max_columns` that differs from `others`, with its tag if there is room.
pub(crate) fn shorten(key: &str, others: &[&str], max_columns: usize) -> String {
    if columns(key) <= max_columns {
        return key.into();
    }
    let others: Vec<_> = others.iter().copied().filter(|other| *other != key).collect();
    // A JSON key has braces too, but often ends in its id.
    let around_tag = parts(key, &others, max_columns).filter(|_| !key.contains('"')).map(|parts| parts.concat());
    let label = around_tag.filter(|label| !others.iter().any(|other| distinct::could_be(label, other)));
    label.unwrap_or_else(|| distinct::shorten(key, others, max_columns))
}

/// Like [`parts`], for the text before, in and after the hashed part of any Redis key. Without a tag, the whole key is hashed.
#[cfg(any(test, feature = "chart"))]
pub(crate) fn fit(key @ [before, ..]: [&str; 3], others: &[&str], max_columns: usize) -> [String; 3] {
    let whole = key.concat();
    if columns(&whole) <= max_columns {
        return key.map(String::from);
    }
    let untagged = || [String::new(), distinct::shorten(&whole, others.iter().copied(), max_columns), String::new()];
    parts(&whole, others, max_columns).filter(|_| !before.is_empty()).unwrap_or_else(untagged)
}

#[cfg(test)]
mod tests {
    use super::{columns, parts};

    #[test]
    fn a_key_keeps_its_braces_at_any_width_and_its_tag_while_that_fits() {
        let keys = [
            "app:session:{u17}:cart",
            "app:session:{u17}:name",
            "{u17}:設定:preferences",
            "very-long-prefix:{u17}",
            "{u17}",
        ];
        for key in keys {
            for (others, width) in
                [&keys[..], &keys[..2], &[]].into_iter().flat_map(|others| (5..30).map(move |width| (others, width)))
            {
                let label = parts(key, others, width).unwrap().concat();
                assert!(columns(&label) <= width && label.contains('{') && label.contains('}'), "{label} in {width}");
                assert!(width < 7 || label.contains("{u17}"), "{label} in {width}");
                assert_eq!(label == key, columns(key) <= width, "{label} in {width}");
            }
        }
        assert_eq!(parts(keys[0], &keys[..2], 11).unwrap().concat(), "…{u17}:cart");
        assert_eq!(parts("cart:{550e8400-e29b-41d4-a716-446655440000}", &[], 14).unwrap()[0], "cart:{");
        assert_eq!(parts(r"cart:\u{202e}:17", &[], 11), None);
    }

    #[test]
    fn keys_that_differ_twice_after_one_tag_have_different_labels() {
        let key = |index: usize| {
            let tenant = ["acme-industries", "globex-corporation"][index / 4];
            let (id, kind) = (["8841207", "8841355"][index / 2 % 2], ["shopping-cart", "loyalty-points"][index % 2]);
            alloc::format!("storefront:tenant:{{{tenant}}}:customer:{id}:{kind}")
        };
        let keys: [_; 8] = core::array::from_fn(key);
        let keys = keys.each_ref().map(alloc::string::String::as_str);
        assert_eq!(parts(keys[0], &keys, 22).unwrap().concat(), "…{acme-i…}…1207:shopp…");
        for (key, width) in keys.iter().flat_map(|key| (18..70).map(move |width| (key, width))) {
            let label = parts(key, &keys, width).unwrap().concat();
            assert!(columns(&label) <= width, "{label} in {width}");
            assert!(keys.iter().all(|other| super::distinct::could_be(&label, other) == (other == key)), "{label}");
        }
    }
}
