//! `-F`, `-X` and `-b`. No message quotes a value.

use std::fs;

use copartition::say::Words;
use copartition_inspect::kafka::{Settings, is_connection_setting};

use crate::args::Inspect;
use crate::{Result, terminal};

pub fn read(args: &Inspect, words: &Words) -> Result<Settings> {
    let file = match &args.file {
        Some(path) => fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))?,
        None => String::new(),
    };
    let lines = file.trim_start_matches('\u{feff}').split(['\r', '\n']).map(str::trim);
    let lines = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
    let settings: Option<Vec<_>> = lines.chain(args.settings.iter().map(String::as_str)).map(parse).collect();
    let mut settings = settings.ok_or_else(|| words.text("cli.inspect.notASetting"))?;
    settings.extend(args.brokers.clone().map(|brokers| ("bootstrap.servers".into(), brokers)));

    let brokers = settings.iter().rfind(|(name, _)| matches!(&**name, "bootstrap.servers" | "metadata.broker.list"));
    // The client would repeat a `user:password@` in its errors.
    if brokers.is_none_or(|(_, list)| list.is_empty() || list.contains('@')) {
        return Err(words.text("cli.inspect.usage").into());
    }
    let ignored: Vec<_> =
        settings.iter().map(|(name, _)| &**name).filter(|name| !is_connection_setting(name)).collect();
    if !ignored.is_empty() {
        terminal::note(&words.with("cli.inspect.ignored", &[("names", &ignored.join(", "))], 1));
    }
    Ok(Settings(settings))
}

fn parse(line: &str) -> Option<(String, String)> {
    let (name, value) = line.split_once('=')?;
    let is_name = name.trim().bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'.' | b'_'));
    is_name.then(|| (name.trim().into(), value.trim_start().into()))
}
