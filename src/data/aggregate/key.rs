//! Decodes the key field of formats that do not print the key's bytes.

use crate::{
    data::{
        model::Code,
        text::cells::{Cell, Cells, Empty, Fields},
    },
    key::encoded::base64,
};

#[derive(Clone)]
pub(super) struct KeyDecoder {
    key: usize,
    base64: bool,
    null_flag: Option<usize>,
    decoded: Cells,
}

impl KeyDecoder {
    pub(super) fn new(key: usize, base64: bool, null_flag: Option<usize>) -> Self {
        Self { key, base64, null_flag, decoded: Cells::default() }
    }

    /// The same row with its key decoded.
    pub(super) fn decode(&mut self, cells: Fields) -> Result<Fields<'_>, Code> {
        let is_null = self.null_flag.is_some_and(|flag| cells.text(flag) == b"true");
        self.decoded.clear();
        for place in 0..cells.count() {
            match cells.get(place) {
                _ if place == self.key && is_null => self.decoded.push(b"", Empty::Null),
                Cell::Text(text)
                    if place == self.key
                        && self.base64
                        && (cells.is_quoted(place) || !text.eq_ignore_ascii_case(b"null")) =>
                {
                    self.decoded.push(&base64(text).map_err(|_| Code::NotBase64)?, Empty::Text);
                }
                _ => self.decoded.push(cells.text(place), cells.empty(place)),
            }
        }
        Ok(self.decoded.of(b""))
    }
}
