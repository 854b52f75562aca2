//! What the tests of released formats share. The recorded files are in `tests/service`.
#![allow(clippy::unwrap_used, clippy::panic)]

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

pub(crate) fn path(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/service").join(name)
}

/// The lines of a recorded file. There is at least one.
pub(crate) fn lines(name: &str) -> Vec<String> {
    let lines: Vec<String> = fs::read_to_string(path(name)).unwrap().lines().map(str::to_owned).collect();
    assert!(!lines.is_empty(), "{name} is empty");
    lines
}

/// Serde silently skips a field that was renamed or removed. New fields are allowed.
pub(crate) fn assert_kept(recorded: &Value, kept: &Value) {
    if let Some(path) = first_loss(recorded, kept) {
        panic!("{path} is lost or changed.\nThe release wrote: {recorded}\nThis version writes: {kept}");
    }
}

/// The path of something in the first value that the second one lacks.
fn first_loss(recorded: &Value, kept: &Value) -> Option<String> {
    match recorded {
        Value::Object(fields) => {
            fields.iter().find_map(|(name, value)| Some(format!("/{name}{}", first_loss(value, &kept[name])?)))
        }
        Value::Array(items) => {
            items.iter().enumerate().find_map(|(at, item)| Some(format!("/{at}{}", first_loss(item, &kept[at])?)))
        }
        _ => (recorded != kept).then(String::new),
    }
}
