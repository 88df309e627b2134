//! A client that cannot commit or create topics, and whose errors hold no credentials.

use std::sync::Mutex;
use std::time::Duration;

use rdkafka::config::RDKafkaLogLevel;
use rdkafka::consumer::{BaseConsumer, Consumer, ConsumerContext};
use rdkafka::error::{KafkaError, RDKafkaErrorCode};
use rdkafka::metadata::Metadata;
use rdkafka::{ClientConfig, ClientContext};

use crate::Error;

/// librdkafka needs a group id to assign partitions. The group is never joined.
const CLIENT_NAME: &str = "copartition-inspect";

const CONNECTION_PREFIXES: [&str; 13] = [
    "api.version.",
    "bootstrap.servers",
    "broker.",
    "client.",
    "debug",
    "enable.sasl.",
    "enable.ssl.",
    "metadata.broker.list",
    "receive.message.max.bytes",
    "sasl.",
    "security.",
    "socket.",
    "ssl.",
];
/// Parts of the names of settings that hold credentials.
const SECRET_NAMES: [&str; 5] = ["password", "secret", "username", ".pem", ".config"];

const CONSUMER_SETTINGS: [(&str, &str); 9] = [
    ("fetch.max.bytes", "8388608"),
    ("enable.auto.commit", "false"),
    ("enable.auto.offset.store", "false"),
    ("auto.offset.reset", "earliest"),
    // So that end offsets are those of Kafka's own tools, and an open transaction does not block the sample.
    ("isolation.level", "read_uncommitted"),
    ("queued.max.messages.kbytes", "16384"),
    ("max.partition.fetch.bytes", "65536"),
    ("fetch.queue.backoff.ms", "10"),
    ("fetch.wait.max.ms", "50"),
];

/// Whether a librdkafka setting is about reaching the cluster. All others are ignored.
pub fn is_connection_setting(name: &str) -> bool {
    CONNECTION_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}

/// librdkafka settings by name. Of two with the same name, the later wins.
pub struct Settings(pub Vec<(String, String)>);

pub(super) type Client = BaseConsumer<Context>;

impl Settings {
    pub(super) fn config(&self) -> ClientConfig {
        let mut config = ClientConfig::new();
        config
            .set("client.id", CLIENT_NAME)
            .set("allow.auto.create.topics", "false")
            .set("enable.metrics.push", "false");
        for (name, value) in self.0.iter().filter(|(name, _)| is_connection_setting(name)) {
            config.set(name.replace("metadata.broker.list", "bootstrap.servers"), value);
        }
        config
    }

    pub(super) fn client(&self, group: Option<&str>, timeout: Duration) -> Result<Client, Error> {
        self.client_with(group, timeout, &[])
    }

    /// A client whose end offsets are the last stable offsets.
    pub(super) fn read_committed_client(&self, timeout: Duration) -> Result<Client, Error> {
        self.client_with(None, timeout, &[("isolation.level", "read_committed")])
    }

    fn client_with(&self, group: Option<&str>, timeout: Duration, extra: &[(&str, &str)]) -> Result<Client, Error> {
        let mut config = self.config();
        let socket_timeout = config.get("socket.timeout.ms").and_then(|value| value.parse().ok());
        let timeout = timeout.max(Duration::from_millis(socket_timeout.unwrap_or(0)));
        let is_debug = config.get("debug").is_some();
        for (name, value) in CONSUMER_SETTINGS.iter().chain(extra) {
            config.set(*name, *value);
        }
        config.set_log_level(if is_debug { RDKafkaLogLevel::Debug } else { RDKafkaLogLevel::Info });
        let is_secret = |name: &str| SECRET_NAMES.iter().any(|part| name.contains(part));
        let secrets = self.0.iter().filter(|(name, value)| is_secret(name) && !value.is_empty());
        let secrets: Vec<_> = secrets.map(|(_, value)| value.clone()).collect();
        let context = Context { timeout, is_debug, secrets: secrets.clone(), last_error: Mutex::default() };
        config.set("group.id", group.unwrap_or(CLIENT_NAME)).create_with_context(context).map_err(|error| match error {
            KafkaError::ClientConfig(_, reason, name, value) => {
                Error::Setting(format!("{name}: {}", redact(&reason.replace(&format!("\"{value}\""), "***"), &secrets)))
            }
            other => Error::Connection(redact(&other.to_string(), &secrets)),
        })
    }
}

fn redact(text: &str, secrets: &[String]) -> String {
    let mut longest_first: Vec<_> = secrets.iter().collect();
    longest_first.sort_by_key(|secret| std::cmp::Reverse(secret.len()));
    longest_first.into_iter().fold(text.into(), |text, secret| text.replace(secret, "***"))
}

/// Keeps the reason for the last failed connection, which requests do not return.
pub(super) struct Context {
    /// For each request.
    pub timeout: Duration,
    is_debug: bool,
    secrets: Vec<String>,
    last_error: Mutex<Option<String>>,
}

impl ClientContext for Context {
    // Only some failed connections raise an error, but all are logged.
    fn log(&self, _: RDKafkaLogLevel, facility: &str, message: &str) {
        if self.is_debug {
            eprintln!("{facility} {}", redact(message, &self.secrets));
        }
        if facility == "FAIL"
            && let Ok(mut last) = self.last_error.lock()
        {
            let reason = message.split_once("]: ").map_or(message, |(_thread, reason)| reason);
            *last = Some(redact(reason, &self.secrets));
        }
    }
}

impl ConsumerContext for Context {}

/// The metadata of one topic or of all, or the reason why no broker answers.
pub(super) fn metadata(client: &Client, topic: Option<&str>) -> Result<Metadata, Error> {
    client.fetch_metadata(topic, client.context().timeout).map_err(|error| {
        queued_errors(client).for_each(drop);
        let reason = client.context().last_error.lock().ok().and_then(|last| last.clone());
        Error::Connection(reason.unwrap_or_else(|| cause(&error)))
    })
}

/// The errors that no request returned. Polling for them also passes the queued log to the context.
pub(super) fn queued_errors(client: &Client) -> impl Iterator<Item = KafkaError> {
    const MAX_EVENTS: usize = 100;
    (0..MAX_EVENTS).filter_map(|_| client.poll(Duration::ZERO)?.err())
}

/// An error without the name of the call.
pub(super) fn cause(error: &KafkaError) -> String {
    match error.rdkafka_error_code() {
        // librdkafka drops a broker that has left the cluster, with its pending requests.
        Some(RDKafkaErrorCode::DestroyBroker) => describe(RDKafkaErrorCode::BrokerNotAvailable),
        Some(code) => describe(code),
        None => error.to_string(),
    }
}

/// The description in `Name (Origin: description)`.
pub(super) fn describe(code: RDKafkaErrorCode) -> String {
    let text = code.to_string();
    text.split_once(": ").and_then(|(_, rest)| rest.strip_suffix(')')).unwrap_or(&text).into()
}
