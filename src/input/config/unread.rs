//! Finds text that could decide the partition, but that no parsed setting accounts for.

use super::settings::{Setting, Settings};
use crate::input::{pattern::Pattern, syntax};

static MENTION: Pattern = Pattern::new(r"(?i)([\w.-]*(?:partition|balancer)[\w.-]*)");
static PARTITIONER: Pattern = Pattern::new(r"(?i)partitioner|balancer");
/// Mentions that cannot move a record with a key.
static HARMLESS: Pattern = Pattern::new(
    r#"(?xi)(
      # Settings of consumers, topics and batching
      partition.?assignment.?strategy | partition.?assign[eo]r | max.?partition.?fetch | enable.?partition.?eof
    | \bnum\.partitions | topic\.creation\.\w+\.partitions | sticky.?partitioning.?linger
    | partitioner.adaptive.partitioning.enable | partitioner.availability.timeout | partitioner.rack.aware
      # Records that leave the choice to the partitioner
    | PARTITION_UA\b | (?:TopicPartition:\s*)? kafka\.TopicPartition\{\s*Topic:\s*[&\w.]+,\s*Partition:\s*kafka\.PartitionAny
      # Imports from the library. Their use is another mention.
    | \bimport\x20org\.apache\.kafka\.[\w.]+ | \bfrom\x20(?:aio|confluent_)?kafka[\w.]*\x20import\x20[\w\x20,]+
    | \{[\w\s,]*\}\s*(?:from|=\s*require\()\s*["']kafkajs["']
      # Descriptions of topics and groups in the same paste
    | PartitionCount:\s*\d+\s+ReplicationFactor | Partition:\s*\d+\s+Leader: | PARTITION\s+(?:CURRENT-OFFSET|LEADER-EPOCH)
    | CLIENT-ID\s+\#PARTITIONS
    )"#,
);
/// Code that can decide the partition, whatever the settings that were read say.
static BYPASS: Pattern = Pattern::new(
    r#"(?x)
      # A partition as a positional argument
      (?:ProducerRecord(?:<[^()]*>|\[[^()]*\])?|[Tt]emplate\.send)\( (?:(?:[^(),"]|"[^"]*"|\((?:[^()]|\([^()]*\))*\))+,){3} \s*[^\s)]
    | ->producev?\(\s*\d | produce\([^(),]+,\s*\d+\s*,
      # Products that do not ask the Java client's partitioner
    | FlinkKafkaProducer | MirrorSourceConnector
      # confluent-kafka-javascript takes it only outside this block
    | kafkaJS:\s*\{[^{}]*partitioner
    "#,
);
/// Settings that are merged in from elsewhere.
static MERGE: Pattern =
    Pattern::new(r"[({,]\s*(?:\*\*|\.\.\.)[A-Za-z_]|\.putAll\(|(?i:prop\w*|conf\w*)\.load\(|(?m:^\s*@(?i:include)\b)");

/// Whether anything but the settings in `read` could decide the partition. `is_stated` is whether they name the partitioner.
pub fn could_decide(settings: &Settings, read: &[&Setting], is_stated: bool) -> bool {
    if BYPASS.is_match(&settings.text) || (!is_stated && MERGE.is_match(&settings.text)) {
        return true;
    }
    let text = [&*settings.text, &settings.skipped].join("\n");
    let harmless = HARMLESS.spans(&text).map(|[span]| span);
    let mut rest = text.clone().into_bytes();
    for span in read.iter().map(|setting| setting.span.clone()).chain(harmless) {
        rest[span].fill(b' ');
    }
    // The parts of a nested setting are also in the input, on lines of their own.
    let nested = read.iter().rfind(|setting| is_stated && settings.is_nested(setting));
    let nested = nested.map_or("", |setting| &text[setting.span.clone()]);
    let is_nested = |word: &str| PARTITIONER.is_match(word) && nested.contains(word);
    alloc::string::String::from_utf8_lossy(&rest).lines().filter(|line| MENTION.is_match(line)).any(|line| {
        // A question or log about partitions does not contradict a stated partitioner.
        let is_commentary = is_stated && !PARTITIONER.is_match(line) && syntax::is_prose_or_log(line);
        !is_commentary && MENTION.all(line).any(|([word], _)| !is_nested(word))
    })
}
