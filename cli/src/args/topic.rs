//! A topic as one argument.

use std::ffi::OsStr;
use std::fmt;
use std::path::Path;

use copartition::scenario::MAX_PARTITIONS;

use super::count;

/// `[NAME:]COUNT[:CLIENT]`.
#[derive(Clone)]
pub struct Topic {
    pub name: Option<String>,
    pub partitions: u32,
    pub client: Option<String>,
}

impl Topic {
    pub fn parse(text: &str) -> Result<Self, String> {
        let is_number = |text: &str| text.parse::<i64>().is_ok();
        let (name, partitions, client) = match text.split(':').collect::<Vec<_>>()[..] {
            [partitions] if is_number(partitions) => (None, partitions, None),
            [partitions, client] if is_number(partitions) && !is_number(client) => (None, partitions, Some(client)),
            [name, partitions] => (Some(name), partitions, None),
            [name, partitions, client] => (Some(name), partitions, Some(client)),
            _ => {
                let forms = "a count, NAME:COUNT or NAME:COUNT:CLIENT";
                return Err(format!("expected {forms}, such as orders:12:java; a file goes after --keys"));
            }
        };
        let place = if name.is_some() { " as COUNT in NAME:COUNT" } else { "" };
        let partitions = count(MAX_PARTITIONS)(partitions).map_err(|error| error + place)?;
        Ok(Self { name: name.map(String::from), partitions, client: client.map(String::from) })
    }

    /// The topic in an argument that could also be a file. A file of that name wins.
    pub fn unless_file(word: &OsStr) -> Option<Self> {
        let path = Path::new(word);
        let text = word.to_str().filter(|text| !text.contains('=') && (!path.exists() || path.is_dir()))?;
        Self::parse(text).ok()
    }
}

/// Without the client.
impl fmt::Display for Topic {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.name {
            Some(name) => write!(out, "{name}:{}", self.partitions),
            None => write!(out, "{}", self.partitions),
        }
    }
}
