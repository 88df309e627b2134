//! The options that a suggested `redis-cli` command needs to reach the cluster that `inspect` read.

use alloc::{format, string::String};

use super::{Field, Source, source::Fact};

const PLAIN: &str = "redis://";
const TLS: &str = "rediss://";
/// Each file's option, and what stands for a path that is unknown or cannot be printed.
const FILES: [(&str, &str); 3] = [("--cacert", "CA_FILE"), ("--cert", "CERT_FILE"), ("--key", "KEY_FILE")];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct RedisOptions {
    pub is_tls: bool,
    pub is_insecure: bool,
    pub database: u64,
    /// The paths in the order of [`FILES`]. A link says only which are needed, so there they are empty.
    pub files: [Option<String>; 3],
}

impl RedisOptions {
    /// `None` if the fact is not about Redis.
    pub fn read(fact: &Fact) -> Option<Self> {
        let is_set = |index| fact.at(index) == Some(1);
        [PLAIN, TLS].contains(&&*fact.name).then(|| Self {
            is_tls: fact.name == TLS,
            is_insecure: is_set(1),
            database: fact.at(0).unwrap_or(0),
            files: [2, 3, 4].map(|index| is_set(index).then(String::new)),
        })
    }

    pub fn write(&self, source: &mut Source) {
        let [authority, certificate, key] = self.files.each_ref().map(|path| path.is_some().into());
        let values = [self.database, self.is_insecure.into(), authority, certificate, key].map(Some);
        let used = values.iter().rposition(|value| *value > Some(0)).map_or(0, |last| last + 1);
        if self.is_tls || used > 0 {
            source.push(Field::Address, self.scheme(), &values[..used]);
        }
    }

    const fn scheme(&self) -> &'static str {
        if self.is_tls { TLS } else { PLAIN }
    }

    /// Adds the options to the commands in a text, which may be JSON.
    pub fn apply(&self, text: &str) -> String {
        let mut tls = String::from(if self.is_insecure { " --insecure" } else { "" });
        for ((option, placeholder), path) in FILES.into_iter().zip(&self.files) {
            if let Some(path) = path {
                tls.extend([" ", option, " ", &argument(path, placeholder)]);
            }
        }
        let database = if self.database == 0 { String::new() } else { format!(" -n {}", self.database) };
        let switch = if self.is_tls { " --tls" } else { "" };
        text.replace("redis-cli -u redis://", &format!("redis-cli{tls}{database} -u {}", self.scheme()))
            .replace("redis-cli --cluster", &format!("redis-cli{switch}{tls} --cluster"))
            .replace("valkey-cli --cluster", &format!("valkey-cli{switch}{tls} --cluster"))
    }
}

/// A path as a shell argument that needs no escape in JSON.
fn argument(path: &str, placeholder: &str) -> String {
    if path.is_empty() || path.contains(|letter: char| letter.is_control() || "'\"\\".contains(letter)) {
        placeholder.into()
    } else if path.chars().all(|letter| letter.is_ascii_alphanumeric() || "._-/".contains(letter)) {
        path.into()
    } else {
        format!("'{path}'")
    }
}
