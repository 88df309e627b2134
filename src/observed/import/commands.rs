//! Redis commands: `MONITOR` as load, and CROSSSLOT errors and sessions as commands to evaluate.

use alloc::{collections::BTreeMap, vec::Vec};

use super::{
    Output,
    redis::{MAX_KEYS, push_key, push_slots},
    text::{has, mentions},
};
use crate::{
    observed::source::Source,
    order::descending,
    redis::{
        SLOTS,
        command::{Found, find},
        pasted, slot, typed,
    },
};

/// Fewer `MONITOR` lines say nothing about load, and are evaluated as commands.
const MIN_MONITORED: u64 = 10;

pub fn monitor(lines: &[&str], output: &mut Output) {
    let mut by_key = BTreeMap::<Vec<u8>, u64>::new();
    let mut by_slot = alloc::vec![None; SLOTS.into()];
    let mut cache: Vec<(Vec<u8>, Found)> = Vec::new();
    let (mut total, mut crossing) = (0, 0);
    // The calls of a script are part of the client's command.
    for words in lines.iter().filter(|line| !has(line, " lua] ")).filter_map(|line| pasted::monitored(line.as_bytes()))
    {
        let cached = cache.iter().find(|(name, _)| *name == words[0]).map(|(_, found)| *found);
        let found @ Found::Command(command) = cached.unwrap_or_else(|| find(&words)) else { continue };
        if cached.is_none() && command.container.is_empty() {
            cache.push((words[0].clone(), found));
        }
        let keys: Vec<_> =
            command.positions(&words).into_iter().filter_map(|index| words.get(index as usize)).collect();
        let Some(&first) = keys.first() else { continue };
        total += 1;
        crossing += u64::from(keys.iter().any(|key| slot(key) != slot(first)));
        *by_slot[usize::from(slot(first).get())].get_or_insert(0) += 1;
        *by_key.entry(first.clone()).or_default() += 1;
    }
    if total < MIN_MONITORED {
        return;
    }
    let mut source = Source::new("monitor");
    push_slots(&mut source, "commands", &by_slot);
    source.push("total", "commands", &[Some(total)]);
    let keys: Vec<_> = by_key.iter().collect();
    for index in descending(by_key.values().copied()).into_iter().take(MAX_KEYS) {
        let (key, count) = keys[index as usize];
        push_key(&mut source, key, *count);
    }
    if crossing > 0 {
        source.push("note", "crossing", &[Some(crossing)]);
    }
    output.sources.push(source);
}

pub fn read(lines: &[&str], output: &mut Output) {
    if !output.sources.is_empty() {
        return;
    }
    let is_error = lines.iter().any(|line| pasted::is_crossslot(line.as_bytes()));
    let is_session = lines.iter().any(|line| pasted::monitored(line.as_bytes()).is_some())
        || (mentions(lines, "MULTI|multi")
            && lines
                .iter()
                .any(|line| line.rsplit('>').next().is_some_and(|typed| typed.trim().eq_ignore_ascii_case("exec")))
            && mentions(lines, " "));
    let is_slow_log = lines.iter().take(3).any(|line| line.trim_start().starts_with("1) 1) (integer)"));
    if !is_error && !is_session && !is_slow_log {
        return;
    }
    // Only the commands are kept: the text around them has addresses and stack frames.
    let (mut text, mut slots) = (Vec::new(), Vec::new());
    let mut is_newer = false;
    for words in pasted::commands(lines.join("\n").as_bytes()).into_iter().filter_map(|line| line.words) {
        let Found::Command(command) = find(&words) else { continue };
        if command.name != "migrate"
            && (matches!(command.name, "multi" | "exec" | "discard" | "unwatch")
                || !command.positions(&words).is_empty())
        {
            slots.extend(
                command.positions(&words).into_iter().filter_map(|index| Some(slot(words.get(index as usize)?))),
            );
            is_newer |= command.newer;
            for word in &words {
                typed::quote(word, &mut text);
                text.push(b' ');
            }
            text.pop();
            text.push(b'\n');
        }
    }
    text.pop();
    if slots.is_empty() {
        output.sources.extend(is_error.then(|| Source::new("crossslot")));
        return;
    }
    let mut source = Source::new("command");
    output.set("redis.command", &text);
    if is_newer {
        output.set("redis.server", crate::redis::server::Server::Redis8_8.id().as_bytes());
    }
    if is_error && slots.iter().all(|slot| *slot == slots[0]) {
        source.push("note", "refused", &[]);
    }
    if mentions(lines, ", ...]| more item|...) of pipeline") {
        source.push("note", "list-cut", &[]);
    }
    if is_error && mentions(lines, "QUEUED") && !mentions(lines, "MOVED|Redirected") {
        source.push("note", "one-node", &[]);
        output.set("masters", b"1");
    }
    output.sources.push(source);
}
