//! The daemon as a service of a machine: its mode, and its problems there.
#![allow(missing_docs, clippy::unwrap_used, clippy::panic)]

mod documents;
mod full_disk;
mod hanging;
mod modes;
mod released_folder;
#[path = "../support/mod.rs"]
mod support;
mod surroundings;
