//! Runs two lists of jobs at the same time.

use std::sync::OnceLock;
use std::thread;

use crate::Result;

/// Runs each list in order with its function. After a failure no further job starts, and the first error is returned.
pub fn side_by_side<T: Sync>(
    (first, run_first): (&[T], impl Fn(&T) -> Result),
    (second, run_second): (&[T], impl Fn(&T) -> Result + Sync),
) -> Result {
    let failure = OnceLock::new();
    let work = |jobs: &[T], run: &dyn Fn(&T) -> Result| {
        for job in jobs.iter().take_while(|_| failure.get().is_none()) {
            if let Err(error) = run(job) {
                eprintln!("xtask: {error}. Waiting for steps that are still running.");
                let _ = failure.set(error.to_string());
            }
        }
    };
    thread::scope(|scope| {
        scope.spawn(|| work(second, &run_second));
        work(first, &run_first);
    });
    failure.into_inner().map_or(Ok(()), |error| Err(error.into()))
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;

    use super::side_by_side;
    use crate::Result;

    /// The outcome, and the jobs that started. A job named `bad` fails.
    fn run(first: &[&'static str], second: &[&'static str]) -> (Result, Vec<&'static str>) {
        let started = Mutex::new(Vec::new());
        let job = |name: &&'static str| -> Result {
            started.lock().unwrap().push(*name);
            if *name == "bad" { Err("bad failed".into()) } else { Ok(()) }
        };
        (side_by_side((first, job), (second, job)), started.into_inner().unwrap())
    }

    #[test]
    fn every_job_runs_in_the_order_of_its_list() {
        let (outcome, started) = run(&["a1", "a2"], &["b1", "b2"]);
        assert!(outcome.is_ok());
        let (first, second): (Vec<_>, Vec<_>) = started.into_iter().partition(|name| name.starts_with('a'));
        assert_eq!((first, second), (vec!["a1", "a2"], vec!["b1", "b2"]));
    }

    #[test]
    fn a_failure_in_either_list_is_returned_and_ends_that_list() {
        for (outcome, started) in [run(&["bad", "later"], &["good"]), run(&["good"], &["bad", "later"])] {
            assert_eq!(outcome.unwrap_err().to_string(), "bad failed");
            assert!(!started.contains(&"later"));
        }
    }
}
