//! The questions to the own server and to the primary.

use std::path::PathBuf;
use std::time::Duration;

use serde::Deserialize;

use super::archive::Archiver;
use super::processes::Postmaster;
use super::sql::Connection;
use super::wal::WalFile;
use crate::error::{Error, Result};
use crate::instance::Instance;
use crate::rule::following::Source;
use crate::rule::history::{History, parse_forks};
use crate::rule::position::{Lsn, Position, Timeline};

const STATUS: &str = "select
    pg_is_in_recovery() as is_standby,
    case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_flush_lsn() end - '0/0' as lsn,
    case when pg_is_in_recovery() then pg_get_wal_replay_pause_state() <> 'not paused' else false end as is_paused,
    (select status from pg_stat_wal_receiver) as receiver,
    current_setting('primary_conninfo') as connection,
    current_setting('synchronous_standby_names') as standby_names,
    current_setting('archive_mode') <> 'off' as is_archiving,
    pg_size_bytes(current_setting('wal_segment_size')) as segment_size,
    array(select name from pg_settings where pending_restart order by name) as pending_restart,
    array(select name from pg_settings where name = 'fsync' and setting = 'off') as unsafe_settings,
    (select count(*) from pg_stat_activity where wait_event = 'SyncRep') as waiting_commits,
    (select coalesce(json_agg(replica), '[]') from (
        select application_name as name, state = 'streaming' as is_streaming, flush_lsn - '0/0' as flushed,
            replay_lsn - '0/0' as replayed
        from pg_stat_replication where flush_lsn is not null) replica) as replicas,
    (select to_json(archiver) from (
        select extract(epoch from last_archived_time) as succeeded_at, extract(epoch from last_failed_time) as failed_at,
            last_failed_wal as failed_file
        from pg_stat_archiver) archiver) as archiver";

const SOURCE: &str = "select
    ('x' || timeline)::bit(32)::bigint as timeline,
    pg_current_wal_flush_lsn() - '0/0' as lsn,
    encode(pg_read_binary_file('pg_wal/' || timeline || '.history', 0, 100000000, true), 'escape') as history,
    pg_size_bytes(current_setting('wal_segment_size')) as segment_size,
    (select name from pg_ls_dir('pg_wal', true, false) name where name ~ '^[0-9A-F]{24}$'
        order by substr(name, 9) collate \"C\" limit 1) as oldest
    from left(pg_walfile_name(pg_current_wal_lsn()), 8) timeline";

const TABLESPACES: &str = "select coalesce(json_agg(tablespace), '[]') as tablespaces from (
    select oid::bigint, pg_tablespace_location(oid) as location, pg_tablespace_size(oid) as size from pg_tablespace) tablespace";

/// What the own server says.
#[derive(Debug, Deserialize)]
pub(crate) struct Status {
    pub(crate) is_standby: bool,
    /// How far a standby has replayed, or a primary has flushed.
    pub(crate) lsn: Option<Lsn>,
    pub(crate) is_paused: bool,
    /// The state of the WAL receiver, if there is one.
    pub(crate) receiver: Option<String>,
    pub(crate) connection: String,
    pub(crate) standby_names: String,
    pub(crate) is_archiving: bool,
    pub(crate) segment_size: u64,
    pub(crate) pending_restart: Vec<String>,
    pub(crate) unsafe_settings: Vec<String>,
    pub(crate) waiting_commits: u64,
    pub(crate) replicas: Vec<Replica>,
    pub(crate) archiver: Archiver,
}

/// A connection that receives WAL.
#[derive(Debug, Deserialize)]
pub(crate) struct Replica {
    pub(crate) name: String,
    /// It has caught up once.
    pub(crate) is_streaming: bool,
    pub(crate) flushed: Lsn,
    pub(crate) replayed: Option<Lsn>,
}

/// The state of the own server.
#[derive(Debug)]
pub(crate) enum Server {
    Down,
    /// It runs, and turns sessions away. A standby does so until it is consistent, and also while the primary has a transaction with
    /// very many subtransactions. It can vote and be promoted all the same.
    Refusing(Error),
    /// It runs, and doesn't even refuse.
    Frozen,
    Answering(Box<Status>),
}

impl Server {
    pub(crate) fn observe(instance: &Instance, patience: Duration) -> Result<Self> {
        let Some(postmaster) = Postmaster::find(instance)? else { return Ok(Self::Down) };
        if postmaster.socket.is_empty() {
            return Ok(Self::Refusing(Error::Refused("the server has no Unix socket")));
        }
        match Connection::local(instance, &postmaster).ask(instance, STATUS, patience) {
            Ok(status) => Ok(Self::Answering(status)),
            Err(_) if Postmaster::find(instance)?.is_none() => Ok(Self::Down),
            Err(Error::Timeout(_)) => Ok(Self::Frozen),
            Err(error) => Ok(Self::Refusing(error)),
        }
    }

    pub(crate) fn status(&self) -> Option<&Status> {
        if let Self::Answering(status) = self { Some(status) } else { None }
    }

    pub(crate) fn is_down(&self) -> bool {
        matches!(self, Self::Down)
    }
}

/// Asks a primary about its WAL.
pub(crate) fn source(instance: &Instance, primary: &Connection, patience: Duration) -> Result<Source> {
    #[derive(Deserialize)]
    struct Answer {
        timeline: Timeline,
        lsn: Lsn,
        history: Option<String>,
        segment_size: u64,
        oldest: String,
    }
    let answer: Answer = primary.ask(instance, SOURCE, patience)?;
    let Some(WalFile::Segment(oldest)) = WalFile::named(&answer.oldest, answer.segment_size) else {
        return Err(Error::Refused("the primary has no WAL segment"));
    };
    let forks = parse_forks(&answer.history.unwrap_or_default())?;
    Ok(Source { history: History { forks, end: Position { timeline: answer.timeline, lsn: answer.lsn } }, oldest: oldest.lsn })
}

/// A tablespace of a primary. The two in the data directory have an empty location.
#[derive(Debug, Deserialize)]
pub(crate) struct Tablespace {
    pub(crate) oid: u32,
    pub(crate) location: PathBuf,
    pub(crate) size: u64,
}

pub(crate) fn tablespaces(instance: &Instance, primary: &Connection) -> Result<Vec<Tablespace>> {
    #[derive(Deserialize)]
    struct Answer {
        tablespaces: Vec<Tablespace>,
    }
    Ok(primary.ask::<Answer>(instance, TABLESPACES, Duration::MAX)?.tablespaces)
}
