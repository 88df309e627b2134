//! Reads an input on several threads. Each counts the keys of its own tables, or else takes the next block of lines and parses it.
//!
//! A table stays with one thread, and so in one core's cache, unless another thread has nothing else to do.

use std::collections::BTreeSet;
use std::io::{self, Read};
use std::sync::{Condvar, Mutex, MutexGuard, RwLock};
use std::thread;

use copartition::data::{BlockCounter, BlockParser, Gatherer, Sequencer};
use memchr::memrchr;

#[cfg(test)]
mod tests;

/// A block and its keys fit into a core's own cache.
pub const BLOCK_BYTES: usize = 1 << 18;
/// A table counts one block at a time, so further threads would only wait.
const MAX_THREADS: usize = 8;
/// How far a thread may get ahead of the counting.
const BLOCKS_PER_THREAD: usize = 4;
const NO_PANIC: &str = "no reading thread panics";

pub fn threads() -> usize {
    thread::available_parallelism().map_or(1, usize::from).min(MAX_THREADS)
}

/// Cuts an input into blocks that end after a line feed, if they have one.
struct Blocks<R> {
    /// `None` after its end, or an error.
    input: Option<R>,
    block_bytes: usize,
    /// What follows the last block's last line feed.
    rest: Vec<u8>,
    count: usize,
}

impl<R: Read> Blocks<R> {
    /// Replaces `block` with the next one; `false` at the end.
    fn next(&mut self, block: &mut Vec<u8>) -> io::Result<bool> {
        let Some(mut input) = self.input.take() else { return Ok(false) };
        block.clear();
        block.append(&mut self.rest);
        block.reserve(self.block_bytes);
        if input.by_ref().take(self.block_bytes as u64).read_to_end(block)? == self.block_bytes {
            self.input = Some(input);
            let end = memrchr(b'\n', block).map_or(block.len(), |at| at + 1);
            self.rest.extend(block.drain(end..));
        }
        self.count += 1;
        Ok(true)
    }
}

/// How far the work on the blocks has got. They are numbered from 0.
struct Progress<'a> {
    /// The number of blocks that a thread has set out to read.
    started: usize,
    /// The blocks that wait for an earlier one.
    parsed: BTreeSet<usize>,
    sequencer: &'a mut Sequencer,
    accepted: usize,
    /// Each table's counter, unless a thread is using it, and the number of blocks that it has counted.
    tables: Vec<(Option<&'a mut BlockCounter>, usize)>,
    /// The number of all blocks, once the input has ended.
    end: Option<usize>,
    error: Option<io::Error>,
}

struct Pipeline<'a, R> {
    blocks: Mutex<Blocks<R>>,
    /// A ring of blocks with their rows. A place is used again once every table has counted it.
    ring: Vec<RwLock<(Vec<u8>, BlockParser)>>,
    progress: Mutex<Progress<'a>>,
    changed: Condvar,
    threads: usize,
}

type Locked<'lock, 'a> = MutexGuard<'lock, Progress<'a>>;

impl<'a, R: Read> Pipeline<'a, R> {
    /// Works until every block is counted.
    fn work(&self, thread: usize) {
        let mut progress = self.lock();
        loop {
            let counted = progress.tables.iter().map(|(_, counted)| *counted).min().unwrap_or(progress.accepted);
            if progress.end == Some(counted) {
                return;
            }
            let can_parse = progress.end.is_none() && progress.started < counted + self.ring.len();
            let accepted = progress.accepted;
            let ready = progress.tables.iter_mut().enumerate().find_map(|(table, (counter, counted))| {
                let is_wanted = *counted < accepted && (table % self.threads == thread || !can_parse);
                Some((table, counter.take_if(|_| is_wanted)?, *counted))
            });
            if let Some((table, counter, number)) = ready {
                drop(progress);
                counter.add(&self.place(number).read().expect(NO_PANIC).1);
                progress = self.lock();
                progress.tables[table] = (Some(counter), number + 1);
                self.changed.notify_all();
            } else if can_parse {
                progress.started += 1;
                drop(progress);
                progress = self.parse_next();
                self.changed.notify_all();
            } else {
                progress = self.changed.wait(progress).expect(NO_PANIC);
            }
        }
    }

    /// Reads and parses the next block, and accepts all whose turn has come.
    fn parse_next(&self) -> Locked<'_, 'a> {
        let mut blocks = self.blocks.lock().expect(NO_PANIC);
        let number = blocks.count;
        let mut place = self.place(number).write().expect(NO_PANIC);
        let (block, parser) = &mut *place;
        let read = blocks.next(block);
        drop(blocks);
        if matches!(read, Ok(true)) {
            parser.parse(block);
        }
        drop(place);
        let mut locked = self.lock();
        let progress = &mut *locked;
        match read {
            Ok(true) => _ = progress.parsed.insert(number),
            Ok(false) => progress.end = Some(number),
            Err(error) => (progress.end, progress.error) = (Some(number), Some(error)),
        }
        while progress.parsed.remove(&progress.accepted) {
            let (block, parser) = &mut *self.place(progress.accepted).write().expect(NO_PANIC);
            progress.sequencer.accept(block, parser);
            progress.accepted += 1;
        }
        locked
    }

    fn place(&self, number: usize) -> &RwLock<(Vec<u8>, BlockParser)> {
        &self.ring[number % self.ring.len()]
    }

    fn lock(&self) -> Locked<'_, 'a> {
        self.progress.lock().expect(NO_PANIC)
    }
}

/// Feeds all of an input to a gatherer. The result is the same for any `block_bytes` and number of `threads`.
pub fn feed(gatherer: &mut Gatherer, input: impl Read + Send, block_bytes: usize, threads: usize) -> io::Result<()> {
    let (sequencer, counters) = gatherer.stages();
    let ring = (0..threads * BLOCKS_PER_THREAD).map(|_| RwLock::new((Vec::new(), sequencer.block_parser()))).collect();
    let tables = counters.iter_mut().map(|counter| (Some(counter), 0)).collect();
    let progress =
        Progress { started: 0, parsed: BTreeSet::new(), sequencer, accepted: 0, tables, end: None, error: None };
    let blocks = Mutex::new(Blocks { input: Some(input), block_bytes, rest: Vec::new(), count: 0 });
    let pipeline = &Pipeline { blocks, ring, progress: progress.into(), changed: Condvar::new(), threads };
    thread::scope(|scope| {
        for thread in 1..threads {
            // If the system refuses a thread, the others do its work.
            _ = thread::Builder::new().spawn_scoped(scope, move || pipeline.work(thread));
        }
        pipeline.work(0);
    });
    pipeline.lock().error.take().map_or(Ok(()), Err)
}
