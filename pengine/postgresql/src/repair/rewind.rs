//! Discards the end of a diverged instance with `pg_rewind`.

use std::fs;
use std::time::Duration;

use super::Order;
use crate::clock::{Moment, wait_until};
use crate::error::{AtPath, Error, Result};
use crate::files;
use crate::program::output;
use crate::rule::position::Lsn;
use crate::server::control::{Control, Phase};
use crate::server::processes;
use crate::server::status::Server;
use crate::server::wal::Wal;
use crate::state_file::Data;

/// How long a server may take to answer, and to accept sessions after its crash recovery.
const ANSWER_TIME: Duration = Duration::from_secs(5);

impl Order {
    pub(super) fn rewind(&self) -> Result<()> {
        let (instance, floor) = (&self.instance, self.job.floor);
        self.refuse_precious_volumes()?;
        self.await_recovery()?;
        self.stop_server()?;
        self.keep_discarded_commits()?;
        // Until then, the primary's control file may have the timeline of its predecessor.
        self.primary.run(instance, "checkpoint", Duration::MAX)?;
        self.update(|state| state.data = Data::Damaged { floor, is_precious: false })?;
        let mut command = instance.command("pg_rewind");
        command
            .arg("--no-ensure-shutdown")
            .arg("--target-pgdata")
            .arg(&instance.datadir)
            .args(["--source-server", &self.primary.0]);
        output(&mut command, Duration::MAX)?;

        // pg_rewind also succeeds if WAL is missing that the server will need. The next monitor compares this place with the primary's WAL.
        let wal = Wal::open(instance)?;
        let (mut resume, history) = (self.recovery_begin()?, wal.history()?);
        wal.read(&history, resume, |record| {
            resume = record.end;
            true
        })?;
        self.update(|state| state.data = Data::Rewound { floor, timeline: history.end.timeline, resume })
    }

    /// `pg_rewind` needs a server that was shut down after it had replayed its WAL.
    fn await_recovery(&self) -> Result<()> {
        let (end, mut standby_since) = (Wal::open(&self.instance)?.history()?.end.lsn, None);
        wait_until(Duration::MAX, || match Server::observe(&self.instance, ANSWER_TIME)? {
            Server::Down | Server::Frozen => Err(processes::ended(&self.instance)),
            Server::Answering(status) => Ok(status.lsn >= Some(end) || status.is_paused),
            Server::Recovering | Server::Refusing(_) => Ok(Control::read(&self.instance)?.phase == Phase::Standby
                && standby_since.get_or_insert_with(Moment::now).elapsed() > ANSWER_TIME),
        })
        .map(drop)
    }

    /// Where the recovery of the rewound data begins.
    fn recovery_begin(&self) -> Result<Lsn> {
        let path = self.instance.datadir.join("backup_label");
        if !files::exists(&path)? {
            return Err(Error::Refused("pg_rewind has found nothing to rewind"));
        }
        let text = fs::read_to_string(&path).at(&path)?;
        let location = text.lines().find_map(|line| line.strip_prefix("START WAL LOCATION: ")?.split_whitespace().next());
        Ok(location.ok_or(Error::Damaged(path))?.parse()?)
    }
}
