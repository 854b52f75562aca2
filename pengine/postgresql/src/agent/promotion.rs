//! The promotion of an elected instance.

use super::participant::{BRIEF, Participant};
use super::runtime::{Score, Term};
use crate::clock::{Attempts, wait_until};
use crate::error::{Error, Result};
use crate::files;
use crate::rule::election::Claim;
use crate::server::archive;
use crate::server::configuration::Configuration;
use crate::server::control::{Control, Limits, Phase};
use crate::server::processes::{self, Postmaster};
use crate::server::status::Server;
use crate::server::wal::Wal;
use crate::state_file::Data;

impl Participant<'_> {
    pub(super) fn promote(&mut self) -> Result<()> {
        self.observe(BRIEF)?;
        if self.runtime.term.is_some() && self.server.status().is_some_and(|status| !status.is_standby) {
            return self.step();
        }
        self.resume()?;
        if !self.is_elected()? {
            // The voters' monitors answer, so this takes longer than in the notification.
            self.hold_election(&self.runtime.identity.node.clone())?;
        }
        let claim = self.runtime.claim.take().ok_or(Error::NotElected)?;
        let result = self.take_over(&claim);
        self.runtime.has_failed = result.is_err();
        self.runtime.score = if result.is_ok() { Score::Primary } else { Score::Unfit };
        self.save()?;
        // The server is a primary now, whether the daemon hears of the details or not.
        if let Err(error) = if result.is_ok() { self.step() } else { self.publish() } {
            eprintln!("{error}");
        }
        result
    }

    fn take_over(&mut self, claim: &Claim) -> Result<()> {
        let wal = Wal::open(self.instance)?;
        let history = wal.history()?;
        if history.end != claim.position || self.runtime.may_receive || wal.newest_history() >= claim.timeline {
            return Err(Error::NotElected);
        }
        self.state.update(|state| state.membership = claim.membership.taken_over(claim.timeline))?;
        // From here on a monitor takes the instance for a primary, even if this action is killed.
        self.runtime.term = Some(Term { counted: claim.membership.newest(), counted_from: None });
        (self.runtime.vote, self.runtime.idle_since, self.runtime.claims) = (None, None, Attempts::default());
        self.configure()?;
        wal.fill_histories_before(claim.timeline, &history)?;
        let is_archiving = match self.server.status() {
            Some(status) => status.is_archiving,
            None => Configuration::of(self.instance).values(["archive_mode"])? != ["off"],
        };
        if is_archiving {
            archive::offer(&wal, &history, self.state.get().archived, claim.timeline)?;
        }
        self.await_primary(true)?;
        files::remove(&self.instance.datadir.join("promote"))?;

        let wal = Wal::open(self.instance)?;
        if wal.newest_history() != claim.timeline
            || wal.forks(claim.timeline)?.unwrap_or_default().last() != Some(&claim.position)
        {
            // Its position would now win every election, although it may lack commits.
            self.state.update(|state| state.data = Data::Foreign)?;
            self.halt(std::time::Duration::ZERO)?;
            return Err(Error::WrongFork(claim.position));
        }
        // Only a primary can lower a limit. Its replicas would otherwise need the old value for ever.
        if self.runtime.launch.limits != self.runtime.launch.configured {
            self.halt(self.deadline.remaining() / 2)?;
            self.launch(Limits::default())?;
            self.await_primary(false)?;
        }
        // A restart by hand lacks our settings, and would acknowledge commits without any replica.
        self.mark_as_standby()
    }

    fn await_primary(&mut self, is_standby: bool) -> Result<()> {
        let is_primary = wait_until(self.deadline.remaining(), || {
            match Postmaster::find(self.instance)? {
                Some(postmaster) if postmaster.is_set_up && is_standby => postmaster.promote(self.instance)?,
                Some(_) => {}
                None if is_standby && Control::read(self.instance)?.needs_more_than(&self.runtime.launch.limits) => {
                    self.launch_standby()?
                }
                None => return Err(processes::ended(self.instance)),
            }
            self.observe(BRIEF)?;
            match &self.server {
                Server::Answering(status) => Ok(!status.is_standby),
                Server::Refusing(_) => Ok(Control::read(self.instance)?.phase != Phase::Standby),
                Server::Down | Server::Recovering | Server::Frozen => Ok(false),
            }
        })?;
        if is_primary { Ok(()) } else { Err(Error::Timeout("the promoted server".to_owned())) }
    }
}
