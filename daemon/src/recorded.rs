//! What the tests of released formats share. The recorded files are in `tests/service`.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::fs;
use std::path::{Path, PathBuf};

pub(crate) use pengine_testing::recorded::assert_kept;

pub(crate) fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/service").join(name)
}

/// The lines of a recorded file. There is at least one.
pub(crate) fn lines(name: &str) -> Vec<String> {
    let lines: Vec<String> = fs::read_to_string(path(name)).unwrap().lines().map(str::to_owned).collect();
    assert!(!lines.is_empty(), "{name} is empty");
    lines
}
