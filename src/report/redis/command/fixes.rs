//! Fixes for the user's commands whose keys are in different slots: add hash tags, or send one command per slot.
//!
//! A *batch* is a transaction, or one command outside a transaction. Redis Cluster requires all keys of a batch to be in one slot.
//!
//! The CROSSSLOT fix proposes a tag only if all the command's keys have the same ids. A shared lower-case word could be a field
//! name, so it is not enough. If the keys differ before the tag and in their numbers after it, the tag is an attribute such as a
//! status, and splitting the command ranks first.

use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

use super::{COMMAND_FIELD, Parsed, batches};
use crate::{
    order::tree_of,
    redis::{client::Client, hashed_range, redact, script, server::Server, slot, split::Split, tag::around_key, typed},
    report::{
        fix::{Fix, FixKind, Requirement, Risk, Target},
        redis::families,
    },
};

/// A command's name and arguments.
type Words = Vec<Vec<u8>>;

/// Proposes at most one fix with hash tags or `ARGV`, and one that splits commands. The split ranks first if the tag is no id.
///
/// Applying a fix replaces the scenario's commands with those that the server would then receive. [`Fix::command`] is what the user is
/// shown: the same commands, or application code that sends them.
pub(super) fn propose(typed_commands: &[Parsed], client: Option<&Client>, server: Server) -> Vec<Fix> {
    if !batches(typed_commands).any(spans_slots) {
        return Vec::new();
    }
    // A hash tag would change a value that is passed in `KEYS`.
    if typed_commands
        .iter()
        .any(|command| script::with_values_in_argv(&command.words).is_some() || has_number_in_keys(command))
    {
        return argv_fix(typed_commands, server).into_iter().collect();
    }
    let with_tags = bullmq_fix(typed_commands).or_else(|| hash_tag_fix(FixKind::HashTags, typed_commands));
    let mut fixes: Vec<_> = with_tags.into_iter().chain(split_fix(typed_commands, client)).collect();
    if let [tags, split] = &mut fixes[..]
        && batches(typed_commands).filter_map(tag_keys).any(|tagged| tags_attribute(&tagged.keys))
    {
        tags.rank = split.rank + 1;
    }
    fixes
}

fn has_number_in_keys(command: &Parsed) -> bool {
    script::is_call(&command.words[0])
        && command.key_bytes().any(script::is_number)
        && !command.key_bytes().all(script::is_number)
}

/// Whether the tag is an attribute, such as a status, and no id: the keys differ before it, and have numbers of their own after it.
fn tags_attribute(keys: &[Vec<u8>]) -> bool {
    let outside = |key: &Vec<u8>| {
        let tag = hashed_range(key);
        (key[..tag.start].to_vec(), key[tag.end..].iter().copied().filter(u8::is_ascii_digit).collect::<Vec<_>>())
    };
    let keys: Vec<_> = keys.iter().map(outside).collect();
    keys.windows(2).any(|pair| {
        pair[0].0 != pair[1].0 && pair[0].1 != pair[1].1 && pair.iter().all(|(_, digits)| !digits.is_empty())
    })
}

fn keys(batch: &[Parsed]) -> Vec<&[u8]> {
    batch.iter().flat_map(Parsed::key_bytes).collect()
}

pub(super) fn spans_slots(batch: &[Parsed]) -> bool {
    keys(batch).windows(2).any(|pair| slot(pair[0]) != slot(pair[1]))
}

/// A fix that replaces the command text with `commands`, one per line and quoted for redis-cli.
fn rewrite_fix(kind: FixKind, risks: &[Risk], commands: &[Words]) -> Fix {
    let command = commands.iter().map(typed::line).collect::<Vec<_>>().join("\n");
    let mut fix = Fix::new(kind, Target::CrossSlot).with_risks(risks);
    fix.add_risks(commands.iter().flatten().any(|word| word == redact::PLACEHOLDER).then_some(Risk::OmittedValues));
    fix.edit(COMMAND_FIELD, &command);
    Fix { command, ..fix }
}

/// Moves the values that scripts get in `KEYS` to `ARGV`, and tags the remaining keys if they still span slots.
fn argv_fix(typed_commands: &[Parsed], server: Server) -> Option<Fix> {
    let moved = |command: &Parsed| script::with_values_in_argv(&command.words).unwrap_or_else(|| command.words.clone());
    let commands: Vec<_> =
        typed_commands.iter().map(|command| Parsed::new(server, moved(command), command.row)).collect();
    let mut fix = if batches(&commands).any(spans_slots) {
        hash_tag_fix(FixKind::Argv, &commands)?
    } else {
        rewrite_fix(FixKind::Argv, &[], &commands.into_iter().map(|command| command.words).collect::<Vec<_>>())
    };
    fix.add_risks([Risk::ChangedScript]);
    Some(fix)
}

/// A script's name, body and key count precede its keys and arguments.
const SCRIPT_HEADER_WORDS: u32 = 3;

/// Adds hash tags to the keys of every batch that spans slots; `None` if one has no safe tag.
///
/// A key gets the same new name in every command.
fn hash_tag_fix(kind: FixKind, typed_commands: &[Parsed]) -> Option<Fix> {
    let (mut renames, mut every_batch_keeps_a_name) = (Renames::new(), true);
    for batch in batches(typed_commands).filter(|batch| spans_slots(batch)) {
        let tagged = tag_keys(batch)?;
        every_batch_keeps_a_name &= tagged.keeps_a_name;
        for (old, new) in keys(batch).into_iter().zip(tagged.keys) {
            renames.entry(old).or_insert(new);
        }
    }
    rename_fix(kind, typed_commands, &renames, every_batch_keeps_a_name)
}

/// The fix with hash tags that gives every key this new name.
pub(super) fn with_names(typed_commands: &[Parsed], name: &dyn Fn(&[u8]) -> Vec<u8>) -> Option<Fix> {
    let renames = tree_of(keys(typed_commands).into_iter().map(|old| (old, name(old))));
    let keeps_a_name = |batch: &[Parsed]| !spans_slots(batch) || keys(batch).into_iter().any(|key| name(key) == key);
    rename_fix(FixKind::HashTags, typed_commands, &renames, batches(typed_commands).all(keeps_a_name))
}

/// `keeps_names` says whether a key of every batch keeps its name.
fn rename_fix(kind: FixKind, typed_commands: &[Parsed], renames: &Renames, keeps_names: bool) -> Option<Fix> {
    let commands: Vec<Words> =
        typed_commands.iter().map(|command| rename_keys(command, renames)).collect::<Option<_>>()?;
    // Both risks warn that keys must be renamed: `KeptKey` all but one, and `RenamedKeys` all.
    let rename_risk = if keeps_names { Risk::KeptKey } else { Risk::RenamedKeys };
    let mut fix = rewrite_fix(kind, &[rename_risk, Risk::OneSlot], &commands);
    let renames_value = typed_commands.iter().zip(&commands).any(|(old, new)| {
        old.key_flags().into_iter().zip(old.words.iter().zip(new)).any(|(is_key, (old, new))| !is_key && old != new)
    });
    fix.add_risks(renames_value.then_some(Risk::RenamedValue));
    fix.add_risks(typed_commands.iter().any(|command| command.is_script).then_some(Risk::Script));
    Some(fix)
}

/// The keys of a batch, renamed so that they are in one slot.
struct TaggedKeys {
    keys: Vec<Vec<u8>>,
    /// Whether one key keeps its name, so that its data need not be migrated.
    keeps_a_name: bool,
}

/// Chooses a hash tag for the keys of a batch, preferably one that lets a key keep its name.
fn tag_keys(batch: &[Parsed]) -> Option<TaggedKeys> {
    let keys = keys(batch);
    // The tag is the id that all keys have: `user:1:name user:1:cart` becomes `{user:1}:name {user:1}:cart`.
    let tagged_by_entity = families::tag_as_one_group(&keys);
    if tagged_by_entity.is_none() && is_combinable(batch) {
        // The keys may be unrelated, and the command can be sent once per key instead. For `MGET user user:1`, the tag `{user}` would
        // put every user into one slot.
        return None;
    }
    // The tag is a whole key that the others contain: `user:1 user:1:cart` becomes `user:1 {user:1}:cart`.
    if let Some(keys) = around_key(&keys) {
        // A name that a script builds from a key stays in its slot only if that key has braces too.
        let keeps_a_name = !batch.iter().any(|command| script::builds_strings(&command.words));
        let enclose =
            |key: Vec<u8>| if keeps_a_name || key.contains(&b'{') { key } else { [b"{", &key[..], b"}"].concat() };
        return Some(TaggedKeys { keys: keys.into_iter().map(enclose).collect(), keeps_a_name });
    }
    Some(TaggedKeys { keys: tagged_by_entity?, keeps_a_name: false })
}

/// Each key's name with a hash tag, by its old name.
type Renames<'a> = BTreeMap<&'a [u8], Vec<u8>>;

/// A command's words with its keys renamed, also where a value refers to one; `None` if it is a script that the new names would probably break.
fn rename_keys(command: &Parsed, renames: &Renames) -> Option<Words> {
    // A single byte is too short to count as a prefix.
    let is_key_prefix = |word: &[u8]| word.len() > 1 && renames.keys().any(|old| old.starts_with(word));
    let mut words = command.words.clone();
    for ((position, word), is_key) in (0..).zip(&mut words).zip(command.key_flags()) {
        let is_script_argument = command.is_script && position >= SCRIPT_HEADER_WORDS;
        if !is_key && is_script_argument && is_key_prefix(word) {
            // The script probably builds keys from this prefix, and would fail after its first writes.
            return None;
        }
        // A plain word or number can equal a key by chance.
        let is_reference = !command.is_script && word.iter().any(u8::is_ascii_punctuation);
        if (is_key || is_reference)
            && let Some(new) = renames.get(word.as_slice())
        {
            word.clone_from(new);
        }
    }
    let is_old_name = |key: &Vec<u8>| renames.get(key.as_slice()).is_some_and(|new| new != key);
    (!script::accessed_keys(&words).iter().any(is_old_name)).then_some(words)
}

/// The last segments of a Bull or `BullMQ` queue's keys.
const QUEUE_KEYS: [&str; 10] =
    ["wait", "active", "delayed", "paused", "meta", "events", "stalled", "marker", "priority", "prioritized"];

/// Without `bull` in its prefix, a queue is recognized by this many of the [`QUEUE_KEYS`].
const MIN_QUEUE_KEYS: usize = 4;

/// Sets the `prefix` option of a `BullMQ` queue to a hash tag; `None` unless the first script uses a queue's keys, as in `bull:mail:wait`.
///
/// `BullMQ` passes its key prefix to scripts as an argument, so only that option tags every key.
///
/// Source: `taskforcesh/bullmq`, `docs/gitbook/bull/patterns/redis-cluster.md`.
fn bullmq_fix(typed_commands: &[Parsed]) -> Option<Fix> {
    let script = typed_commands.iter().find(|command| command.is_script)?;
    // A queue's keys are `prefix:queue:last`. `base` is `prefix:queue`.
    let split_keys = script.key_bytes().filter_map(|key| str::from_utf8(key).ok()?.rsplit_once(':'));
    let queue_keys: Vec<_> = split_keys.filter(|(_, last)| QUEUE_KEYS.contains(last)).collect();
    let &(base, _) = queue_keys.first()?;
    let (prefix, queue) = base.rsplit_once(':')?;
    let is_queue = prefix.contains("bull") || queue_keys.len() >= MIN_QUEUE_KEYS;
    let has_braces = base.contains(['{', '}']);
    if !is_queue || has_braces {
        return None;
    }
    // A tag per queue, so that queues spread over the cluster. `bull:mail:wait` becomes `{bull:mail}:mail:wait`: the queue's name appears
    // twice, since BullMQ appends it to the new prefix.
    let tag = format!("{{{base}}}");
    let old_start = format!("{base}:");
    let new_start = format!("{tag}:{queue}:");
    let rename = |word: &Vec<u8>| {
        word.strip_prefix(old_start.as_bytes())
            .map_or_else(|| word.clone(), |rest| [new_start.as_bytes(), rest].concat())
    };
    let commands: Vec<Words> =
        typed_commands.iter().map(|command| command.words.iter().map(rename).collect()).collect();
    let command = format!(
        "new Queue({}, {{ connection, prefix: {} }})",
        string_literal(queue.as_bytes())?,
        string_literal(tag.as_bytes())?
    );
    let mut fix = Fix { command, ..rewrite_fix(FixKind::Bullmq, &[Risk::Script], &commands) };
    // The fix applies only to an application that uses BullMQ.
    fix.requires = Vec::from([Requirement::Bullmq]);
    Some(fix)
}

/// Set operations whose result the application can compute from the sets.
const COMBINABLE: [&str; 6] = ["sunion", "sinter", "sdiff", "zunion", "zinter", "zdiff"];

/// Whether the batch is one command that could be sent once per key, with the application combining the replies. Only atomicity is lost.
pub(super) fn is_combinable(batch: &[Parsed]) -> bool {
    matches!(batch, [command] if Split::of(&command.words[0]).is_some() || COMBINABLE.iter().any(|name| command.is_named(name)))
}

/// A transaction of these only batches them, or takes a snapshot.
const SINGLE_KEY_READS: &[&str] = &[
    "get",
    "getrange",
    "strlen",
    "ttl",
    "pttl",
    "type",
    "hget",
    "hmget",
    "hgetall",
    "hexists",
    "hkeys",
    "hvals",
    "hlen",
    "lindex",
    "lrange",
    "llen",
    "smembers",
    "sismember",
    "scard",
    "zrange",
    "zrank",
    "zscore",
    "zcount",
    "zcard",
    "xrange",
    "xlen",
];

/// Sends one command per slot. `None` if a batch that spans slots cannot be split, or if the client library already splits it.
fn split_fix(typed_commands: &[Parsed], client: Option<&Client>) -> Option<Fix> {
    let mut commands: Vec<Words> = Vec::new();
    for batch in batches(typed_commands) {
        let is_split = spans_slots(batch);
        // A transaction can be dropped only if it watches nothing, and its commands treat each key independently.
        let inner = match batch {
            _ if !is_split => batch,
            [multi, inner @ .., exec] if multi.is_named("multi") && exec.is_named("exec") => inner,
            [_] => batch,
            _ => return None,
        };
        let are_reads = inner.iter().all(|command| SINGLE_KEY_READS.iter().any(|name| command.is_named(name)));
        for command in inner {
            commands.extend(if is_split && !are_reads {
                split_by_slot(command)?
            } else {
                [command.words.clone()].into()
            });
        }
    }
    let mut fix = rewrite_fix(FixKind::SplitBySlot, &[Risk::NotAtomic], &commands);
    // A single command is shown as code for the client library, where that is known.
    if let (Some(client), [command]) = (client, typed_commands) {
        if client.splits.split(' ').any(|name| command.is_named(name)) {
            return None;
        }
        fix.command = library_call(client, command, &commands).unwrap_or(fix.command);
    }
    Some(fix)
}

/// One command for each slot, in the order of their first keys. `None` unless the command has only keys and values, and no key lacks its value.
fn split_by_slot(command: &Parsed) -> Option<Vec<Words>> {
    let Split::Arguments(words_per_key) = Split::of(command.words.first()?)? else { return None };
    let (name, arguments) = command.words.split_at_checked(1)?;
    if !arguments.len().is_multiple_of(words_per_key) {
        return None;
    }
    let (mut parts, mut part_of_slot) = (Vec::new(), BTreeMap::new());
    for key_words in arguments.chunks(words_per_key) {
        let part = *part_of_slot.entry(slot(&key_words[0]).get()).or_insert(parts.len());
        if part == parts.len() {
            parts.push(name.to_vec());
        }
        parts[part].extend_from_slice(key_words);
    }
    Some(parts)
}

/// A command that was split into `parts`, as code for a client library; `None` if none is known for it.
fn library_call(client: &Client, command: &Parsed, parts: &[Words]) -> Option<String> {
    let name = str::from_utf8(command.words.first()?).ok()?.to_ascii_lowercase();
    let arguments = |words: &Words| words.iter().skip(1).map(|word| string_literal(word)).collect::<Option<Vec<_>>>();
    match (client.id, &*name) {
        ("redis-py" | "valkey-py", "mget") => {
            Some(format!("cluster.mget_nonatomic([{}])", arguments(&command.words)?.join(", ")))
        }
        ("redis-py" | "valkey-py", "mset") => {
            let pairs: Vec<_> = arguments(&command.words)?.chunks(2).map(|pair| pair.join(": ")).collect();
            Some(format!("cluster.mset_nonatomic({{{}}})", pairs.join(", ")))
        }
        // One promise per slot, since their pipelines reject keys on different nodes.
        ("ioredis" | "iovalkey", _) => {
            let calls = parts.iter().map(|words| Some(format!("cluster.{name}({})", arguments(words)?.join(", "))));
            Some(format!("await Promise.all([{}])", calls.collect::<Option<Vec<_>>>()?.join(", ")))
        }
        _ => None,
    }
}

/// A string literal that is valid in both Python and JavaScript; `None` for binary data.
fn string_literal(word: &[u8]) -> Option<String> {
    let text = str::from_utf8(word).ok().filter(|text| !text.contains(char::is_control))?;
    Some(format!("'{}'", text.replace('\\', "\\\\").replace('\'', "\\'")))
}
