//! The rule that keeps every acknowledged commit. Nothing here does I/O, so `tests/model` can explore all its states.
//!
//! A commit waits for so many [members] that every majority of them has it. An instance is promoted only if a majority have
//! stopped their WAL receivers, have found that it has all that they have, and have [promised](election) it a new timeline number.

pub mod election;
pub mod following;
pub mod history;
pub mod members;
pub mod position;
