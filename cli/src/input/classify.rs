//! Decides how a file is read: as keys, as link fields, or not at all.

use copartition::input::{HEAD_BYTES, Input, MAX_BYTES, Rows, TextKind, classify, classify_with_client_ids};
use copartition::scenario::link;

use super::packed::Inside;
use super::request::Request;
use crate::output::refusal;
use crate::{Result, args};

pub enum Class {
    /// Keys or records, for the key reader.
    Rows(Rows),
    /// Cluster output or Redis commands.
    Fields(String),
    Configuration(String),
}

/// Unrecognised text is an error that does not quote it. `earlier` has the link fields of the cluster output so far.
pub fn file(
    file: &mut Inside,
    earlier: &[String],
    client_ids: &mut String,
    request: &Request,
    args: &args::Reading,
) -> Result<Class> {
    if args.form.is_some() || args.key.is_some() || request.sets("a.key") {
        return Ok(Class::Rows(Rows::default()));
    }
    let head = file.peek(HEAD_BYTES)?;
    let mut input = classify_with_client_ids(&head, client_ids);
    if head.len() == HEAD_BYTES && input.needs_rest() {
        input = classify_with_client_ids(&file.peek(MAX_BYTES + 1)?, client_ids);
    }
    if matches!(input, Input::Keys(_)) && is_offset_of_known_topic(&head, earlier) {
        input = classify(&[b"$ kafka-get-offsets\n", &head[..]].concat());
    }
    let has_count = request.sets("a") || request.sets("b");
    Ok(match input {
        Input::Keys(rows) | Input::Records(rows) => Class::Rows(rows),
        // A partition count on the command line asks for keys, so ambiguous output is read as keys.
        _ if has_count && input.may_be_weighted_keys() => Class::Rows(Rows::default()),
        Input::ClusterOutput(fields) | Input::RedisCommand(fields) => Class::Fields(fields),
        Input::Configuration(fields) => Class::Configuration(fields),
        Input::Unrecognised(text) if !(describes_table(request, args) && may_be_table(text.kind)) => {
            refusal::explain(text, &head, &request.words);
            return Err(["unrecognised.title", "cli.unrecognised"].map(|id| request.words.text(id)).join(" ").into());
        }
        _ => Class::Rows(Rows::default()),
    })
}

/// Whether a text is one line such as `orders:0:120` about a topic in earlier output. By itself, that would be a key.
fn is_offset_of_known_topic(text: &[u8], earlier: &[String]) -> bool {
    let Some((name, offset)) = str::from_utf8(text).ok().and_then(|text| text.trim().split_once(":0:")) else {
        return false;
    };
    !earlier.is_empty()
        && offset.parse::<u64>().is_ok()
        && link::read(&earlier.join("&"), None).0.topics().any(|(_, topic)| topic.name == name)
}

/// Whether a flag says how to read the input's columns.
fn describes_table(request: &Request, args: &args::Reading) -> bool {
    let has_switch = args.header || args.no_header || args.base64 || args.no_base64;
    has_switch
        || args.weight.is_some()
        || args.partition_column.is_some()
        || request.sets("b.key")
        || !request.extra_columns.is_empty()
}

fn may_be_table(kind: TextKind) -> bool {
    !matches!(kind, TextKind::StackTrace | TextKind::Link)
}
