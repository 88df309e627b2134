//! Recognises and unpacks a link among the arguments.

use copartition::key::encoded::base64;
use copartition::say::Words;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};

use crate::Result;

/// The most characters of an unpacked link; see `docs/links.md`.
const MAX_LENGTH: usize = 1_000_000;

/// A link of the page, alone or after the `#` of a URL.
pub fn link_in(text: &str) -> Option<&str> {
    let link = |text: &str| text.split_once(':').is_some_and(|(version, _)| is_version(version));
    [Some(text.trim()), text.split_once('#').map(|(_, behind)| behind.trim())]
        .into_iter()
        .flatten()
        .find(|text| link(text))
}

/// `v1`, or `v1z` for a compressed link.
fn is_version(text: &str) -> bool {
    let digits = text.strip_prefix('v').map(|rest| rest.strip_suffix('z').unwrap_or(rest));
    digits.is_some_and(|digits| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()))
}

/// The fields of a link that [`link_in`] found.
pub fn link_fields(link: &str, words: &Words) -> Result<String> {
    match link.split_once(':').unwrap_or_default() {
        ("v1", fields) => Ok(fields.to_owned()),
        ("v1z", packed) => {
            unpacked(packed).map_err(|id| words.with(id, &[("n", &words.count(MAX_LENGTH as u32))], 1).into())
        }
        (version, _) => Err(words.with("cli.version", &[("given", version)], 1).into()),
    }
}

/// The fields of a compressed link, and the readable ones after it. The error is a message id.
fn unpacked(packed: &str) -> std::result::Result<String, &'static str> {
    const DAMAGED: &str = "cli.damaged";
    let (letters, more) = packed.find('&').map_or((packed, ""), |at| packed.split_at(at));
    let letters: Vec<u8> = letters.bytes().filter(|byte| !byte.is_ascii_whitespace()).collect();
    let text = decompress_to_vec_zlib_with_limit(&base64(&letters).or(Err(DAMAGED))?, MAX_LENGTH)
        .map_err(|error| if error.status == TINFLStatus::HasMoreOutput { "cli.linkTooLong" } else { DAMAGED })?;
    Ok(String::from_utf8(text).or(Err(DAMAGED))?.strip_prefix("v1:").ok_or(DAMAGED)?.to_owned() + more)
}

#[cfg(test)]
mod tests {
    use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
    use miniz_oxide::deflate::compress_to_vec_zlib;

    use super::{link_fields, link_in};
    use copartition::say::Words;
    use copartition::scenario::Lang;

    #[test]
    fn a_link_beyond_the_limit_is_not_called_damaged() {
        let packed = compress_to_vec_zlib(format!("v1:rows={}", "k".repeat(1_000_000)).as_bytes(), 1);
        let error = link_fields(&format!("v1z:{}", URL_SAFE_NO_PAD.encode(packed)), &Words::of(Lang::En)).unwrap_err();
        assert!(error.to_string().contains("more than 1,000,000 characters"), "{error}");
    }

    #[test]
    fn a_link_is_found_in_every_form() {
        let words = Words::of(Lang::En);
        let fields = |word| link_fields(link_in(word).unwrap(), &words).map_err(|error| error.to_string());
        for (word, found) in [
            ("v1:a=3", "a=3"),
            ("#v1:a=3", "a=3"),
            ("https://example.org/copartition/#v1:a=3&pin=%23", "a=3&pin=%23"),
            ("v1z:eJwrM7QCAAIBAOI", ""),
            ("v1z:eJwrM7QCAAIBAOI&lang=id", "&lang=id"),
        ] {
            assert_eq!(fields(word).as_deref(), Ok(found), "{word}");
        }
        for word in ["https://example.org/#top", "a=3&b=4", "redis.a=x#v:<key>"] {
            assert_eq!(link_in(word), None);
        }
        assert!(fields("v2:a=3").unwrap_err().contains("version v2"));
        // A changed letter and a lost one both fail zlib's checksum.
        for damaged in ["v1z:eJwrM7QCAAIBAOJ", "v1z:eJwrM7QCAAIBAO", "v1z:eJwrN7QCAAIBAOI"] {
            assert!(fields(damaged).unwrap_err().contains("damaged"), "{damaged}");
        }
    }
}
