//! What `pg_controldata` says.

use std::collections::BTreeMap;
use std::str::FromStr;

use crate::error::{Error, Result};
use crate::instance::Instance;
use crate::program::{SHORT_TIME, output};
use crate::rule::position::{Lsn, Timeline};

/// The settings of which a standby needs at least as much as its primary has, each with its name in the control file.
pub(crate) const LIMITS: [(&str, &str); 5] = [
    ("max_connections", "max_connections setting"),
    ("max_locks_per_transaction", "max_locks_per_xact setting"),
    ("max_prepared_transactions", "max_prepared_xacts setting"),
    ("max_wal_senders", "max_wal_senders setting"),
    ("max_worker_processes", "max_worker_processes setting"),
];

/// The values of [`LIMITS`], in their order.
pub(crate) type Limits = [u32; 5];

/// The control file. It can show an old timeline long after a switch, so it is no source of a position.
#[derive(Debug)]
pub(crate) struct Control {
    pub(crate) system: u64,
    pub(crate) phase: Phase,
    /// Where a recovery would begin.
    pub(crate) redo: Lsn,
    pub(crate) checkpoint_timeline: Timeline,
    pub(crate) segment_size: u64,
    pub(crate) page_size: u64,
    /// What the WAL that was replayed last requires.
    pub(crate) limits: Limits,
    /// The recovery from a copy or a rewind has begun, and has not reached a consistent state.
    pub(crate) is_restoring: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Phase {
    ShutDown,
    /// It is or was a standby, and any crash recovery is over.
    Standby,
    Other,
}

struct Lines<'a>(BTreeMap<&'a str, &'a str>);

impl Lines<'_> {
    fn get<T: FromStr>(&self, name: &str) -> Result<T> {
        let value = self.0.get(name).and_then(|value| value.trim().parse().ok());
        value.ok_or_else(|| Error::Program { program: "pg_controldata".to_owned(), message: format!("it shows no '{name}'") })
    }
}

impl Control {
    pub(crate) fn read(instance: &Instance) -> Result<Self> {
        let text = output(instance.command("pg_controldata").arg(&instance.datadir), SHORT_TIME)?;
        // It only warns of a wrong checksum.
        if text.contains("CRC checksum does not match") {
            return Err(Error::Damaged(instance.datadir.join("global/pg_control")));
        }
        let lines = Lines(text.lines().filter_map(|line| line.split_once(':')).collect());
        let mut limits = Limits::default();
        for (limit, (_, name)) in limits.iter_mut().zip(LIMITS) {
            *limit = lines.get(name)?;
        }
        Ok(Self {
            system: lines.get("Database system identifier")?,
            phase: match lines.get::<String>("Database cluster state")?.as_str() {
                "shut down" => Phase::ShutDown,
                "in archive recovery" | "shut down in recovery" => Phase::Standby,
                _ => Phase::Other,
            },
            redo: lines.get("Latest checkpoint's REDO location")?,
            checkpoint_timeline: Timeline(lines.get("Latest checkpoint's TimeLineID")?),
            segment_size: lines.get("Bytes per WAL segment")?,
            page_size: lines.get("WAL block size")?,
            limits,
            is_restoring: lines.get::<Lsn>("Backup start location")? != Lsn(0),
        })
    }

    /// Whether a standby with these values can't go on.
    pub(crate) fn needs_more_than(&self, limits: &Limits) -> bool {
        self.limits.iter().zip(limits).any(|(needed, present)| needed > present)
    }
}
