//! Reads the topology, the load of each master and a bounded sample of keys from a Redis Cluster.

use std::collections::HashMap;
use std::thread;
use std::time::{Duration, Instant};

use copartition::input::snapshot::{Master, MasterLoad};
use copartition::redis::topology;
use redis::{InfoDict, RedisResult, Value, cmd};

use crate::{Error, Gap, Options, Phase, Run, unreadable};

mod connection;

pub use connection::Certificates;
use connection::{Connection, Connector};

/// The keys or slots that one request asks for.
const BATCH: u16 = 1000;
/// A slot is followed up if it has one in this many keys of its master.
const LARGE_ONE_IN: u64 = 50;

/// What was read.
pub struct Cluster {
    /// The reply to `CLUSTER NODES`.
    pub nodes: String,
    pub masters: Vec<Master>,
    /// In the order of `masters`.
    pub loads: Vec<MasterLoad>,
    /// The commands that a server refused.
    pub denied: Vec<&'static str>,
    pub gaps: Vec<Gap>,
}

/// `password` is used if the URL has none.
pub fn read(url: &str, password: Option<&str>, run: &Run) -> Result<Cluster, Error> {
    read_with(url, password, Duration::ZERO, &Options::default(), run)
}

/// Also counts each master's commands during `period`, unless that is zero.
pub fn read_with(
    url: &str,
    password: Option<&str>,
    period: Duration,
    options: &Options,
    run: &Run,
) -> Result<Cluster, Error> {
    let connector = Connector::new(url, password, &options.certificates, options.request_timeout)?;
    let nodes = connector.seed().and_then(|mut connection| cluster_nodes(&mut connection));
    let nodes = nodes.map_err(|error| Error::Connection(error.to_string()))?;
    let lines = nodes.lines().map(String::from).collect();
    let mut reader = Reader { run, started: Instant::now(), bytes: 0, lines, denied: Vec::new(), gaps: Vec::new() };
    let layout = topology::read(nodes.as_bytes()).0;
    let connect = |node: &copartition::redis::cluster::Master| {
        reader.connect(&connector, &node.address, node.ranges.iter().cloned().flatten().collect())
    };
    let mut nodes: Vec<_> = layout.masters.iter().map(connect).collect();
    if !period.is_zero() {
        reader.measure(&mut nodes, period);
    }
    // Every master is counted before any is scanned, so that a limit costs only hash tags.
    reader.for_each(&mut nodes, Reader::count);
    reader.started = Instant::now();
    reader.for_each(&mut nodes, Reader::scan);
    reader.gaps.extend(reader.limit_reached());
    let (masters, loads) = nodes.into_iter().map(|node| (node.master, node.load)).unzip();
    Ok(Cluster { nodes: reader.lines.join("\n"), masters, loads, denied: reader.denied, gaps: reader.gaps })
}

fn cluster_nodes(connection: &mut Connection) -> RedisResult<String> {
    connection.query(cmd("CLUSTER").arg("NODES"))
}

#[derive(Default)]
struct Node {
    /// `None` once it has failed.
    connection: Option<Connection>,
    slots: Vec<u16>,
    master: Master,
    load: MasterLoad,
    /// The commands that it had processed at the start of the period.
    commands: Option<(u64, Instant)>,
}

struct Reader<'a> {
    run: &'a Run<'a>,
    started: Instant,
    bytes: u64,
    /// The lines of `CLUSTER NODES`.
    lines: Vec<String>,
    denied: Vec<&'static str>,
    gaps: Vec<Gap>,
}

impl Reader<'_> {
    fn limit_reached(&self) -> Option<Gap> {
        self.run.limit_reached(self.started.elapsed(), self.bytes)
    }

    fn connect(&mut self, connector: &Connector, address: &str, slots: Vec<u16>) -> Node {
        // The second field is `ip:port@bus,hostname`.
        let announced = self
            .lines
            .iter()
            .find_map(|line| line.split(' ').nth(1)?.strip_prefix(address)?.strip_prefix('@')?.split(',').nth(1));
        let announced = announced.filter(|name| !name.is_empty());
        // A node that has met no other does not know its own address.
        let connection = if self.lines.len() == 1 { connector.seed() } else { connector.node(address, announced) };
        self.gaps
            .extend(connection.as_ref().err().filter(|_| !slots.is_empty()).map(|error| unreadable(address, error)));
        let master = Master { address: address.into(), slots: slots.len() as u64, ..Master::default() };
        Node { connection: connection.ok(), slots, master, ..Node::default() }
    }

    fn for_each(&mut self, nodes: &mut [Node], read: fn(&mut Self, &mut Connection, &mut Node) -> RedisResult<()>) {
        let total = nodes.len() as u64;
        for (done, node) in (0..).zip(nodes) {
            (self.run.progress)(Phase::Sampling, done, total);
            let Some(mut connection) = node.connection.take() else { continue };
            match read(self, &mut connection, node) {
                Ok(()) => node.connection = Some(connection),
                Err(error) => self.gaps.push(unreadable(&node.master.address, &error)),
            }
        }
    }

    /// `None` if the server does not allow or know the command, which costs only its own part.
    fn unless_denied<T>(&mut self, command: &'static str, reply: RedisResult<T>) -> RedisResult<Option<T>> {
        match reply {
            Err(error) if matches!(error.code(), Some("NOPERM" | "ERR")) => {
                self.denied.extend((!self.denied.contains(&command)).then_some(command));
                Ok(None)
            }
            reply => reply.map(Some),
        }
    }

    fn info(&mut self, connection: &mut Connection, section: &str, field: &str) -> RedisResult<Option<u64>> {
        let info: Option<InfoDict> = self.unless_denied("INFO", connection.query(cmd("INFO").arg(section)))?;
        Ok(info.and_then(|info| info.get(field)))
    }

    fn measure(&mut self, nodes: &mut [Node], period: Duration) {
        self.for_each(nodes, Self::count_commands);
        let started = Instant::now();
        while started.elapsed() < period && !self.run.is_interrupted() {
            (self.run.progress)(Phase::Measuring, started.elapsed().as_secs(), period.as_secs());
            thread::sleep(Duration::from_millis(50));
        }
        self.for_each(nodes, Self::count_commands);
    }

    fn count_commands(&mut self, connection: &mut Connection, node: &mut Node) -> RedisResult<()> {
        let total = self.info(connection, "stats", "total_commands_processed")?;
        if let Some((total, (before, since))) = total.zip(node.commands) {
            // The first `INFO` is one of them.
            let per_second = u128::from(total.saturating_sub(before + 1)) * 1000 / since.elapsed().as_millis().max(1);
            node.load.commands_per_second = per_second.try_into().ok();
        }
        node.commands = total.map(|total| (total, Instant::now()));
        Ok(())
    }

    fn count(&mut self, connection: &mut Connection, node: &mut Node) -> RedisResult<()> {
        self.add_open_slots(&cluster_nodes(connection)?);
        node.master.keys = self.unless_denied("DBSIZE", connection.query(&cmd("DBSIZE")))?;
        node.load.bytes = self.info(connection, "memory", "used_memory_dataset")?;
        match slot_stats(connection, node) {
            Err(error) if !error.is_io_error() => {
                self.unless_denied("CLUSTER COUNTKEYSINSLOT", count_keys(connection, node)).map(drop)
            }
            result => result,
        }
    }

    /// A node lists its migrating and importing slots only on its own line.
    fn add_open_slots(&mut self, nodes: &str) {
        let Some(own) = nodes.lines().find(|line| line.contains("myself,") && line.contains('[')) else { return };
        if let Some(line) = self.lines.iter_mut().find(|line| line.split(' ').next() == own.split(' ').next()) {
            *line = own.replace("myself,", "");
        }
    }

    fn scan(&mut self, connection: &mut Connection, Node { master, .. }: &mut Node) -> RedisResult<()> {
        let mut cursor = 0_u64;
        while (master.scanned.len() as u64) < self.run.records && self.limit_reached().is_none() {
            let reply = connection.query(cmd("SCAN").arg(cursor).arg("COUNT").arg(self.run.records.min(BATCH.into())));
            let Some((next, keys)): Option<(u64, Vec<Vec<u8>>)> = self.unless_denied("SCAN", reply)? else { break };
            self.bytes += keys.iter().map(|key| key.len() as u64).sum::<u64>();
            master.scanned.extend(keys);
            if next == 0 {
                return Ok(());
            }
            cursor = next;
        }
        // Newer servers scan slot by slot, so a partial scan can miss the large ones.
        let total: u64 = master.keys_by_slot.iter().map(|(_, keys)| keys).sum();
        for (slot, _) in master.keys_by_slot.iter().filter(|(_, keys)| keys * LARGE_ONE_IN > total) {
            let reply = connection.query::<Vec<Vec<u8>>>(cmd("CLUSTER").arg("GETKEYSINSLOT").arg(slot).arg(BATCH));
            let Some(keys) = self.unless_denied("CLUSTER GETKEYSINSLOT", reply)? else { break };
            master.scanned.extend(keys);
        }
        Ok(())
    }
}

fn slot_stats(connection: &mut Connection, Node { master, load, .. }: &mut Node) -> RedisResult<()> {
    for row in connection.query::<Vec<Value>>(cmd("CLUSTER").arg(&["SLOT-STATS", "SLOTSRANGE", "0", "16383"]))? {
        let (slot, metrics): (u16, HashMap<String, u64>) = redis::from_redis_value(row)?;
        let metric = |name| metrics.get(name).map(|value| (slot, *value));
        master.keys_by_slot.extend(metric("key-count"));
        master.cpu_by_slot.extend(metric("cpu-usec"));
        load.bytes_by_slot.extend(metric("memory-bytes"));
    }
    Ok(())
}

/// For servers without `CLUSTER SLOT-STATS`. Each count takes constant time. One slot goes first, in case the command is denied.
fn count_keys(connection: &mut Connection, node: &mut Node) -> RedisResult<()> {
    let (first, rest) = node.slots.split_at(node.slots.len().min(1));
    for slots in [first].into_iter().chain(rest.chunks(BATCH.into())) {
        let commands: Vec<_> =
            slots.iter().map(|slot| cmd("CLUSTER").arg("COUNTKEYSINSLOT").arg(slot).clone()).collect();
        node.master.keys_by_slot.extend(slots.iter().copied().zip(connection.pipeline::<u64>(&commands)?));
    }
    Ok(())
}
