//! Times `inspect` and kcat on a mock cluster. It needs kcat and GNU time:
//! `cargo bench --package copartition-cli --features inspect --bench inspect`

use std::process::{Command, Stdio};
use std::time::Duration;

use copartition_inspect::kafka::rdkafka::{
    ClientConfig,
    mocking::MockCluster,
    producer::{BaseProducer, BaseRecord, Producer},
};

const TOPICS: usize = 1_000;
const PARTITIONS: i32 = 12;
/// Enough that every partition has the 200 records that are sampled.
const RECORDS: usize = 3_000;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let cluster = MockCluster::new(3)?;
    let brokers = cluster.bootstrap_servers();
    let producer: BaseProducer = ClientConfig::new().set("bootstrap.servers", &brokers).create()?;
    for topic in (0..TOPICS).map(|number| format!("topic-{number}")) {
        cluster.create_topic(&topic, PARTITIONS, 1)?;
        for key in (0..RECORDS).map(|number| format!("customer-{number}")) {
            producer.send(BaseRecord::to(&topic).key(&key).payload(&[0; 100])).map_err(|(error, _)| error)?;
        }
        producer.flush(Duration::from_secs(30))?;
    }
    let cli = env!("CARGO_BIN_EXE_copartition");
    for (name, program, args) in [
        ("one topic, kcat", "kcat", "-C -t topic-0 -o -200 -e -q -f %k"),
        ("one topic, inspect", cli, "inspect topic-0 --max-skew 2"),
        ("all topics, inspect", cli, "inspect --max-skew 2"),
    ] {
        let mut timed = Command::new("time");
        timed.args(["-f", &format!("{name}: %e s, %M KB"), program]).args(args.split(' ')).args(["-b", &brokers]);
        if !timed.stdout(Stdio::null()).status()?.success() {
            return Err(format!("{name} failed").into());
        }
    }
    Ok(())
}
