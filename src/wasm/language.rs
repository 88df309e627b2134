//! A language's messages, and the names of clients and assignors in it.

use alloc::{string::String, vec::Vec};

use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::all;
#[cfg(feature = "data")]
use crate::{data::Reading, say::SaidReading};
use crate::{
    say::{AssignorName, ClientFacts, ClientName, SaidGroup, Words, choices},
    scenario::Lang,
};

/// The message catalog of one language.
#[wasm_bindgen]
pub struct Language(pub(super) Words);

#[wasm_bindgen]
impl Language {
    /// Parses a JSON message catalog. An unknown `lang` means English.
    #[wasm_bindgen(constructor)]
    pub fn new(lang: &str, json: &str) -> Self {
        Self(Words::read(Lang::from_id(lang).unwrap_or(Lang::En), json))
    }

    /// Summarizes how a file was parsed, given the JSON from `Reader.reading`: one line, and a question if the input is ambiguous.
    #[cfg(feature = "data")]
    pub fn reading(&self, reading: &str) -> Result<Ts<SaidReading>, JsError> {
        let reading = Reading::from_json(reading).ok_or_else(|| JsError::new("no reading"))?;
        SaidReading::of(&reading, &self.0).into_ts().map_err(JsError::from)
    }

    /// The selectable partitioners, grouped and localized.
    pub fn partitioners(&self) -> Result<Vec<Ts<SaidGroup>>, JsError> {
        all(&choices::partitioners(&self.0))
    }

    /// The display name of a client id, which may be an alias with a partitioner.
    pub fn title(&self, client: &str) -> String {
        crate::say::names::title(client, &self.0)
    }

    /// The name of a client's hash function.
    pub fn hash(&self, client: &str) -> String {
        crate::say::names::hash(client, &self.0)
    }

    /// The other well-known libraries that partition keys as this client does.
    pub fn libraries(&self, client: &str) -> Vec<String> {
        choices::libraries_like(client, &self.0)
    }

    /// What the catalog knows about a client; `undefined` for an unknown id.
    pub fn facts(&self, client: &str) -> Result<Option<Ts<ClientFacts>>, JsError> {
        ClientFacts::of(client, &self.0).map(|facts| facts.into_ts().map_err(JsError::from)).transpose()
    }

    /// The selectable assignors, grouped and localized.
    pub fn assignors(&self) -> Result<Vec<Ts<SaidGroup>>, JsError> {
        all(&choices::assignors(&self.0))
    }

    /// The short display name of each client.
    #[wasm_bindgen(js_name = clientNames)]
    pub fn client_names(&self) -> Result<Vec<Ts<ClientName>>, JsError> {
        all(&choices::client_names(&self.0))
    }

    /// The titles of the clients that are named first.
    #[wasm_bindgen(js_name = leadingClients)]
    pub fn leading_clients(&self) -> Vec<String> {
        choices::leading_clients(&self.0)
    }

    /// The display name of each assignor.
    #[wasm_bindgen(js_name = assignorNames)]
    pub fn assignor_names(&self) -> Result<Vec<Ts<AssignorName>>, JsError> {
        all(&choices::assignor_names(&self.0))
    }
}
