//! What the tests of several crates share. `CONTRIBUTING.md` says how to add a test.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

pub mod browser;
pub mod controller;
pub mod expected;
mod harness;
pub mod lives;
pub mod namespace;
pub mod needs;
pub mod plots;
pub mod recorded;
pub mod sample;
pub mod unclean;
pub mod visitor;

use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

#[doc(hidden)]
pub use harness::{Cases, Test, Verdict, block_on};
pub use harness::{Harness, run};
#[doc(hidden)]
pub use inventory;
pub use libtest_mimic::{Completion, Failed, Trial};
pub use pengine_test_attributes::{cases, test};

/// How long to wait for something that must happen. Machines may be slow or busy.
pub const PATIENCE: Duration = Duration::from_secs(300);

/// The directory `fixtures` of the repository.
pub fn fixtures() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures")
}

/// Waits until a function returns something.
pub fn wait_for<T>(what: &str, mut look: impl FnMut() -> Option<T>) -> T {
    let begin = Instant::now();
    loop {
        let asked = Instant::now();
        if let Some(found) = look() {
            return found;
        }
        let waited = begin.elapsed();
        assert!(waited < PATIENCE, "still no {what}");
        sleep(pause(waited, asked.elapsed()));
    }
}

/// How long to rest before the next look. Long waits and expensive looks leave the processors to what they wait for.
fn pause(waited: Duration, last_look: Duration) -> Duration {
    let by_wait = (waited / 10).clamp(Duration::from_millis(5), Duration::from_millis(200));
    by_wait.max((last_look * 2).min(waited / 2).min(Duration::from_secs(1)))
}

/// Sends a signal such as `-TERM`. The shell does it, because small systems lack the program `kill`.
pub fn kill(signal: &str, process: &str) {
    let status = Command::new("sh").args(["-c", r#"kill "$@""#, "sh", signal, process.trim()]).status().unwrap();
    assert!(status.success(), "kill {signal} {process}");
}
