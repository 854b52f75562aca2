//! The PostgreSQL server of an instance: its files, its processes and its answers.

pub(crate) mod archive;
pub(crate) mod configuration;
pub(crate) mod control;
pub(crate) mod processes;
pub(crate) mod records;
pub(crate) mod sql;
pub(crate) mod status;
pub(crate) mod wal;
