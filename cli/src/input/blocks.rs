//! Reads an input on several threads. Each takes the next block of lines and parses it.
//!
//! Only the first thread counts the keys, in the order of the input, so that their table stays in one core's cache.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::sync::{Mutex, mpsc};
use std::{iter, thread};

use copartition::data::{BlockParser, Gatherer};
use memchr::memrchr;

#[cfg(test)]
mod tests;

/// A block and its keys fit into a core's own cache.
pub const BLOCK_BYTES: usize = 1 << 18;
/// Blocks are counted one at a time, so further threads would only wait.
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
    /// Fills `block`, and returns its number; `None` at the end.
    fn next(&mut self, block: &mut Vec<u8>) -> io::Result<Option<usize>> {
        let Some(mut input) = self.input.take() else { return Ok(None) };
        block.clear();
        block.append(&mut self.rest);
        block.reserve(self.block_bytes);
        if input.by_ref().take(self.block_bytes as u64).read_to_end(block)? == self.block_bytes {
            self.input = Some(input);
            let end = memrchr(b'\n', block).map_or(block.len(), |at| at + 1);
            self.rest.extend(block.drain(end..));
        }
        self.count += 1;
        Ok(Some(self.count - 1))
    }
}

/// A block with its parsed rows. The thread that owns it uses it again once it is counted.
struct Work {
    owner: usize,
    block: Vec<u8>,
    parser: BlockParser,
}

/// Feeds all of an input to a gatherer. The result is the same for any `block_bytes` and number of `threads`.
pub fn feed(gatherer: &mut Gatherer, input: impl Read + Send, block_bytes: usize, threads: usize) -> io::Result<()> {
    let blocks = Mutex::new(Blocks { input: Some(input), block_bytes, rest: Vec::new(), count: 0 });
    let parse_next = |mut work: Work| {
        let Some(number) = blocks.lock().expect(NO_PANIC).next(&mut work.block)? else { return Ok(None) };
        work.parser.parse(&work.block);
        io::Result::Ok(Some((number, work)))
    };
    thread::scope(|scope| {
        let (owners, mut idle): (Vec<_>, Vec<_>) = (0..threads).map(|_| mpsc::channel()).unzip();
        let give_back = |work: Work| _ = owners[work.owner].send(work);
        for owner in (0..threads).cycle().take(threads * BLOCKS_PER_THREAD) {
            give_back(Work { owner, block: Vec::new(), parser: gatherer.block_parser() });
        }
        let (sender, parsed) = mpsc::channel();
        for (idle, sender) in idle.drain(1..).zip(iter::repeat(sender)) {
            let work = move || {
                idle.iter().map_while(|work| parse_next(work).transpose()).try_for_each(|done| sender.send(done).ok())
            };
            // If the system refuses a thread, the others do its work.
            _ = thread::Builder::new().spawn_scoped(scope, work);
        }
        let (mut waiting, mut turn) = (BTreeMap::<usize, Work>::new(), 0);
        loop {
            while let Some(work) = waiting.remove(&turn) {
                gatherer.feed_parsed(&work.block, &work.parser);
                give_back(work);
                turn += 1;
            }
            let own = || parse_next(idle[0].try_recv().ok()?).transpose();
            let Some(done) = parsed.try_recv().ok().or_else(own).or_else(|| parsed.recv().ok()) else { return Ok(()) };
            waiting.extend([done?]);
        }
    })
}
