//! Uses the console as people do: in a browser, with a practice cluster.

mod changes;
mod cluster;
mod create;
mod edit;
mod failure;
mod forged;
mod forms;
mod hostile_names;
mod log_in;
mod pages;
mod pictures;
mod read_only;
mod unreachable;
mod verdict;
