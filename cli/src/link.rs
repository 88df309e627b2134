//! Recognises a link among the arguments.

/// A link of the page, alone or behind the `#` of an address; `None` where there is none.
pub fn link_in(text: &str) -> Option<&str> {
    let link = |text: &str| text.split_once(':').is_some_and(|(version, _)| is_version(version));
    [Some(text.trim()), text.split_once('#').map(|(_, behind)| behind.trim())]
        .into_iter()
        .flatten()
        .find(|text| link(text))
}

/// `v1`, or `v1z` where what follows is compressed.
pub fn is_version(text: &str) -> bool {
    let digits = text.strip_prefix('v').map(|rest| rest.strip_suffix('z').unwrap_or(rest));
    digits.is_some_and(|digits| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()))
}
