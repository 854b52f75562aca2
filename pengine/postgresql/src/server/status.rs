//! The questions to the own server and to the primary.

use std::path::PathBuf;
use std::time::Duration;

use serde::Deserialize;

use super::archive::Archiver;
use super::processes::Postmaster;
use super::sql::Connection;
use crate::error::{Error, Result};
use crate::instance::Instance;
use crate::rule::history::{History, parse_forks};
use crate::rule::position::{Lsn, Position, Timeline};

const STATUS: &str = "select
    pg_is_in_recovery() as is_standby,
    case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_flush_lsn() end - '0/0' as lsn,
    case when pg_is_in_recovery() then pg_get_wal_replay_pause_state() <> 'not paused' else false end as is_paused,
    (select status from pg_stat_wal_receiver) as receiver,
    current_setting('config_file') as configuration,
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
    pub(crate) configuration: PathBuf,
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
    /// It accepts no sessions yet. A standby doesn't until it is consistent, or while the primary has a transaction with very many
    /// subtransactions. It can vote and be promoted all the same.
    Recovering,
    /// It accepts sessions, but not the agent's.
    Refusing(Error),
    /// It runs, and doesn't even refuse.
    Frozen,
    Answering(Box<Status>),
}

impl Server {
    pub(crate) fn observe(instance: &Instance, patience: Duration) -> Result<Self> {
        let Some(postmaster) = Postmaster::find(instance)? else { return Ok(Self::Down) };
        if !postmaster.is_ready {
            return Ok(Self::Recovering);
        }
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

/// Asks the primary of a timeline about its WAL. That takes no session, because commits that wait for this replica may have all of them.
pub(crate) fn history_of(instance: &Instance, primary: &Connection, timeline: Timeline, patience: Duration) -> Result<History> {
    let output = primary.for_replication().run(instance, &format!("IDENTIFY_SYSTEM;\nTIMELINE_HISTORY {timeline};"), patience)?;
    let (identity, file) = output.split_once('\n').unwrap_or_default();
    match (identity.split('|').collect::<Vec<_>>().as_slice(), file.split_once('|')) {
        ([_, present, lsn, _], Some((_, text))) if *present == timeline.to_string() => {
            Ok(History { forks: parse_forks(text)?, end: Position { timeline, lsn: lsn.parse()? } })
        }
        _ => Err(Error::OtherTimeline),
    }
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
