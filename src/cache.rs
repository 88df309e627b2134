//! Computes results from a table's rows in slices, and caches them.
//!
//! An evaluation asks for each [`Job`] that it needs. When its [`Budget`] runs out it returns [`Pending`], and is repeated from the
//! start: finished jobs are then cache hits, and the interrupted one resumes. `report` evaluates with an unlimited budget, and
//! `attempt` runs the same code with a small one. Building keys from several columns or a salt cannot be interrupted.

use alloc::{
    boxed::Box,
    rc::{Rc, Weak},
    vec::Vec,
};
use core::{
    any::Any,
    cell::{Cell, RefCell},
    marker::PhantomData,
    ops::Range,
};

/// The budget ran out before the result was complete.
#[derive(Debug)]
pub(crate) struct Pending;

/// The result of work that can pause. `?` on it pauses the caller too; the evaluation is then repeated with a new budget.
pub(crate) type Resumable<T> = Result<T, Pending>;

/// The work that one attempt may do, in units of hashing one key.
pub(crate) struct Budget {
    left: Cell<usize>,
    /// Results that were used under this budget are not evicted while it lives, so every attempt gets further than the last.
    lease: Rc<()>,
}

impl Budget {
    pub fn new(work: usize) -> Self {
        Self { left: Cell::new(work), lease: Rc::new(()) }
    }

    /// Runs a computation to its end.
    pub fn unlimited<T>(mut compute: impl FnMut(&Self) -> Resumable<T>) -> T {
        loop {
            if let Ok(result) = compute(&Self::new(usize::MAX)) {
                return result;
            }
        }
    }

    /// Pays for one indivisible step. Any remainder is enough, so the step may overdraw the budget.
    pub fn spend(&self, cost: usize) -> Resumable<()> {
        let left = self.left.replace(self.left.get().saturating_sub(cost));
        if left > 0 { Ok(()) } else { Err(Pending) }
    }

    /// Repeats a step until it returns `true`.
    pub fn repeat(&self, cost: usize, mut step: impl FnMut() -> bool) -> Resumable<()> {
        loop {
            self.spend(cost)?;
            if step() {
                return Ok(());
            }
        }
    }

    /// Visits as many of the remaining rows as the budget allows, at `cost` each, and removes them from the range.
    pub fn scan(&self, rows: &mut Range<usize>, cost: usize, visit: impl FnOnce(Range<usize>)) -> Resumable<()> {
        let count = rows.len().min(self.left.get().div_ceil(cost));
        if count > 0 {
            self.spend(count.saturating_mul(cost))?;
            visit(rows.start..rows.start + count);
            rows.start += count;
        }
        if rows.start < rows.end { Err(Pending) } else { Ok(()) }
    }
}

/// The passes of a job over its rows, one after another. The job's cache entry remembers how far they got, so each pass must have the same
/// length whenever the job resumes.
pub(crate) struct Passes<'a> {
    budget: &'a Budget,
    /// The number of rows that all passes have visited.
    visited: &'a mut usize,
    /// The number of rows in the passes before the next one.
    before: usize,
}

impl Passes<'_> {
    /// Makes or continues the next pass over `len` rows, at `cost` each.
    pub fn each(&mut self, len: usize, cost: usize, mut visit: impl FnMut(usize)) -> Resumable<()> {
        self.slice(len, cost, |rows| {
            for row in rows {
                visit(row);
            }
        })
    }

    /// The same, with all rows that the budget allows at once.
    pub fn slice(&mut self, len: usize, cost: usize, visit: impl FnOnce(Range<usize>)) -> Resumable<()> {
        let mut remaining = len.min(*self.visited - self.before)..len;
        let result = self.budget.scan(&mut remaining, cost, visit);
        *self.visited = (*self.visited).max(self.before + remaining.start);
        self.before += len;
        result
    }
}

/// Starts a job whose state is empty at first.
#[expect(clippy::unnecessary_wraps, reason = "the signature of a job's start")]
pub(crate) fn empty<State: Default>() -> Resumable<State> {
    Ok(State::default())
}

/// A resumable computation, declared as a `static`. `Key` holds every input besides the rows; the final `State` is the result.
pub(crate) struct Job<Key, State> {
    capacity: usize,
    types: PhantomData<fn(Key) -> State>,
}

impl<Key: PartialEq + 'static, State: 'static> Job<Key, State> {
    /// A job that caches its `capacity` most recently used results.
    pub const fn with_cache_size(capacity: usize) -> Self {
        Self { capacity, types: PhantomData }
    }

    /// Returns the cached result, or else starts or resumes the work. Both closures may run other jobs.
    pub fn run(
        &'static self,
        at: (&Cache, Key),
        budget: &Budget,
        start: impl FnOnce() -> Resumable<State>,
        resume: impl FnOnce(&mut State) -> Resumable<()>,
    ) -> Resumable<Rc<State>> {
        self.scan(at, budget, start, |state, _| resume(state))
    }

    /// The same for work that consists of [`Passes`].
    pub fn scan(
        &'static self,
        (cache, key): (&Cache, Key),
        budget: &Budget,
        start: impl FnOnce() -> Resumable<State>,
        resume: impl FnOnce(&mut State, &mut Passes) -> Resumable<()>,
    ) -> Resumable<Rc<State>> {
        let job = core::ptr::from_ref(self).addr();
        let mut entry = if let Some(entry) = cache.take(job, &|other| other.downcast_ref() == Some(&key)) {
            entry
        } else {
            budget.spend(0)?;
            let state = Rc::new(start()?);
            cache.evict(job, self.capacity);
            Entry { job, key: Box::new(key), state, visited: 0, is_done: false, lease: Weak::new() }
        };
        // An unfinished state has not been shared.
        if let Some(state) = Rc::get_mut(&mut entry.state).and_then(<dyn Any>::downcast_mut).filter(|_| !entry.is_done)
        {
            entry.is_done = resume(state, &mut Passes { budget, visited: &mut entry.visited, before: 0 }).is_ok();
        }
        cache.insert(entry, budget)?.downcast().map_err(|_| Pending)
    }

    /// The same for work that cannot be divided, apart from the jobs that it runs.
    pub fn once(
        &'static self,
        at: (&Cache, Key),
        budget: &Budget,
        cost: usize,
        compute: impl FnOnce() -> Resumable<State>,
    ) -> Resumable<Rc<State>> {
        // Paid afterwards, or the jobs that it runs would never get a budget.
        self.run(at, budget, compute, |_| budget.spend(cost).or(Ok(())))
    }
}

/// The first row that a search has found.
pub(crate) type Search = Option<usize>;

impl<Key: PartialEq + 'static> Job<Key, Search> {
    /// Finds the first of `len` rows that matches.
    pub fn find(
        &'static self,
        at: (&Cache, Key),
        budget: &Budget,
        len: usize,
        matches: &dyn Fn(usize) -> bool,
    ) -> Resumable<Option<usize>> {
        let resume = |found: &mut Search, passes: &mut Passes| {
            let scanned = passes.slice(len, 1, |mut rows| *found = rows.find(|row| matches(*row)));
            if found.is_some() { Ok(()) } else { scanned }
        };
        Ok(*self.scan(at, budget, empty, resume)?)
    }
}

/// The finished and interrupted jobs of one table, least recently used first.
#[derive(Default)]
pub(crate) struct Cache(RefCell<Vec<Entry>>);

struct Entry {
    /// The address of the job's `static`.
    job: usize,
    key: Box<dyn Any>,
    state: Rc<dyn Any>,
    /// See [`Passes`].
    visited: usize,
    is_done: bool,
    lease: Weak<()>,
}

impl Cache {
    fn take(&self, job: usize, is_key: &dyn Fn(&dyn Any) -> bool) -> Option<Entry> {
        let mut entries = self.0.borrow_mut();
        let index = entries.iter().rposition(|entry| entry.job == job && is_key(&*entry.key))?;
        Some(entries.remove(index))
    }

    fn insert(&self, mut entry: Entry, budget: &Budget) -> Resumable<Rc<dyn Any>> {
        // A nested evaluation must not shorten the lease of the one around it.
        if entry.lease.strong_count() == 0 {
            entry.lease = Rc::downgrade(&budget.lease);
        }
        let result = entry.is_done.then(|| Rc::clone(&entry.state));
        self.0.borrow_mut().push(entry);
        result.ok_or(Pending)
    }

    /// Makes room for one more result of a job.
    fn evict(&self, job: usize, capacity: usize) {
        let mut entries = self.0.borrow_mut();
        let mut count = entries.iter().filter(|entry| entry.job == job).count();
        entries.retain(|entry| {
            let is_evicted = count >= capacity && entry.job == job && entry.lease.strong_count() == 0;
            count -= usize::from(is_evicted);
            !is_evicted
        });
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::{Budget, Cache, Job, empty};

    #[test]
    fn passes_visit_each_row_once_with_any_budget() {
        static VISITS: Job<(), Vec<(usize, usize)>> = Job::with_cache_size(1);
        let lengths = [3, 0, 1, 5];
        let expected: Vec<_> =
            (0..).zip(lengths).flat_map(|(pass, len)| (0..len).map(move |row| (pass, row))).collect();
        for work in 1..20 {
            let cache = Cache::default();
            let attempt = |_| {
                let visits = VISITS.scan((&cache, ()), &Budget::new(work), empty, |visits, passes| {
                    (0..).zip(lengths).try_for_each(|(pass, len)| passes.each(len, 2, |row| visits.push((pass, row))))
                });
                visits.ok()
            };
            assert_eq!((0..=expected.len()).find_map(attempt).as_deref(), Some(&expected), "{work}");
        }
    }
}
