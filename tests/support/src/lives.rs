//! Simulated runs. The number of a run determines everything in it. `PENGINE_SEED=N` repeats one run, `PENGINE_LIVES=N` sets
//! how many there are, and `PENGINE_FIRST_LIFE=N` skips the first ones.

use std::panic::catch_unwind;
use std::sync::Mutex;
use std::thread::{available_parallelism, scope};

use crate::sample::{count, number_in};

/// Plays a sample of so many runs, several at once, and names those that fail.
pub fn all_end_well<T>(all: u64, live: fn(u64) -> T) {
    let seeds = match number_in("PENGINE_SEED") {
        Some(seed) => seed..seed + 1,
        None => number_in("PENGINE_FIRST_LIFE").unwrap_or(0)..count("PENGINE_LIVES", all),
    };
    let (seeds, ended_badly) = (Mutex::new(seeds), Mutex::new(Vec::new()));
    let live_on = || {
        while let Some(seed) = { seeds.lock().unwrap().next() } {
            if catch_unwind(|| live(seed)).is_err() {
                eprintln!("the life with PENGINE_SEED={seed} did not end well");
                ended_badly.lock().unwrap().push(seed);
            }
        }
    };
    scope(|scope| {
        for _ in 0..available_parallelism().map_or(1, usize::from) {
            scope.spawn(live_on);
        }
    });
    let ended_badly = ended_badly.into_inner().unwrap();
    assert!(ended_badly.is_empty(), "the lives with PENGINE_SEED={ended_badly:?} did not end well");
}
