//! The actions, apart from the promotion.

use std::time::Duration;

use super::cluster::{Attribute, Cluster};
use super::participant::{BRIEF, Participant};
use super::report::Report;
use super::runtime::{Runtime, Score};
use super::trouble::Problem;
use crate::clock::{Attempts, Moment};
use crate::error::{Error, Result};
use crate::instance::Instance;
use crate::repair;
use crate::server::configuration::Configuration;
use crate::server::control::Control;
use crate::server::processes::{self, Postmaster};
use crate::server::sql::Connection;
use crate::server::status::Server;

/// A server that ends sooner after its start has not come up.
const STARTUP_TIME: Duration = Duration::from_secs(10);

/// What a monitor has found.
#[derive(Debug)]
pub(super) enum Health {
    Unpromoted,
    Promoted,
    FailedReplica(Error),
    FailedPrimary(Error),
}

/// The notifications that the agent acts on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Notification {
    BeforeDemotion,
    BeforePromotion,
    /// The next step need not wait for a monitor.
    AfterChange,
    /// The same, but what depends on the primary waits for this notification.
    AfterPromotion,
}

impl Notification {
    pub(super) fn named(time: &str, operation: &str) -> Option<Self> {
        match (time, operation) {
            ("pre", "demote") => Some(Self::BeforeDemotion),
            ("pre", "promote") => Some(Self::BeforePromotion),
            ("post", "start" | "stop") => Some(Self::AfterChange),
            ("post", "promote") => Some(Self::AfterPromotion),
            _ => None,
        }
    }
}

/// Ends the repair and the server. Only a process that is stuck in the kernel makes this fail.
pub(super) fn stop(instance: &Instance, cluster: &mut Cluster, deadline: Moment) -> Result<()> {
    // The report goes first, while the connection is new. The others take the instance for stopped only when this action has ended.
    for attribute in Attribute::ALL {
        log_failure(cluster.set(attribute, None));
    }
    let has_failed = Runtime::read(instance).map_or(true, |runtime| runtime.is_some_and(|runtime| runtime.has_failed));
    repair::kill(instance, deadline)?;
    processes::stop(instance, if has_failed { Duration::ZERO } else { deadline.remaining() / 2 }, deadline)?;
    Runtime::remove(instance)
}

fn log_failure(result: Result<()>) {
    if let Err(error) = result {
        eprintln!("{error}");
    }
}

impl Participant<'_> {
    pub(super) fn start(&mut self) -> Result<()> {
        // This replaces a report that a stop could not remove.
        self.publish()?;
        repair::kill(self.instance, self.deadline)?;
        self.halt(self.deadline.remaining() / 2)?;
        log_failure(self.cast_ballot().map(drop));
        self.keep_running()?;
        self.publish()
    }

    /// Stops the server, and publishes its position. The next step starts it again, so its successor doesn't wait for that.
    pub(super) fn demote(&mut self) -> Result<()> {
        if self.runtime.term.is_none() {
            return Ok(());
        }
        self.halt(if self.runtime.has_failed { Duration::ZERO } else { self.deadline.remaining() / 2 })?;
        self.runtime.term = None;
        self.runtime.idle_since = None;
        self.save()?;
        log_failure(self.announce_demotion());
        Ok(())
    }

    fn announce_demotion(&mut self) -> Result<()> {
        self.resume()?;
        self.report.primary = None;
        log_failure(self.cast_ballot().map(drop));
        self.cluster.set(Attribute::Figures, None)?;
        self.cluster.update(&self.runtime.identity.node, Attribute::Outage, None)?;
        self.publish()
    }

    /// `nodes` gives the nodes that are promoted or demoted.
    pub(super) fn notify(&mut self, notification: Notification, nodes: impl Fn(&str) -> String) -> Result<()> {
        match notification {
            Notification::BeforeDemotion => self.checkpoint(nodes("demote").split_whitespace().any(|node| node == self.node())),
            Notification::BeforePromotion if self.runtime.term.is_some() => Ok(()),
            Notification::BeforePromotion => self.hold_election(nodes("promote").trim()),
            // The new primary has just taken its step, and the former one is slow to start. Both get a first monitor in their new roles.
            Notification::AfterPromotion if self.runtime.term.is_some() || Postmaster::find(self.instance)?.is_none() => Ok(()),
            Notification::AfterChange | Notification::AfterPromotion => {
                self.observe(BRIEF)?;
                // The monitor reports a failure. A step could hide it.
                let has_crashed = self.server.is_down() && (self.runtime.launch.is_up || self.runtime.term.is_some());
                if has_crashed || matches!(self.server, Server::Frozen) { Ok(()) } else { self.step() }
            }
        }
    }

    /// Clients can work during this checkpoint, and that of the shutdown then has little to write.
    fn checkpoint(&mut self, is_demoted: bool) -> Result<()> {
        let is_healthy_primary = self.runtime.term.is_some() && !self.runtime.has_failed;
        let Some(postmaster) = Postmaster::find(self.instance)?.filter(|_| is_demoted && is_healthy_primary) else {
            return Ok(());
        };
        Connection::local(self.instance, &postmaster).run(self.instance, "checkpoint", self.deadline.remaining()).map(drop)
    }

    pub(super) fn monitor(&mut self, is_probe: bool) -> Result<Health> {
        self.observe(self.deadline.remaining() / 2)?;
        let is_primary = self.runtime.term.is_some();
        let failure = match self.failure()? {
            Some(failure) => Some(failure),
            None if !is_primary && self.is_left_alone(is_probe) => None,
            None => match self.step() {
                Err(error @ Error::Deposed) => Some(error),
                result => {
                    log_failure(result);
                    None
                }
            },
        };
        let Some(failure) = failure else { return Ok(if is_primary { Health::Promoted } else { Health::Unpromoted }) };
        self.runtime.has_failed = true;
        self.runtime.score = Score::Unfit;
        self.save()?;
        log_failure(self.withdraw());
        Ok(if is_primary { Health::FailedPrimary(failure) } else { Health::FailedReplica(failure) })
    }

    /// An administrator who has stopped the server of an unmanaged instance may be working on its files.
    fn is_left_alone(&mut self, is_probe: bool) -> bool {
        self.server.is_down() && (is_probe || self.cluster.is_unmanaged(&self.runtime.identity.node).unwrap_or(true))
    }

    /// A primary's score follows with its demotion. If it came first, the cluster would plan a switchover and cancel this monitor, and
    /// nobody would learn of the failure.
    fn withdraw(&mut self) -> Result<()> {
        self.resume()?;
        self.report = Report { voter: self.report.voter.clone(), ..Report::default() };
        if self.runtime.term.is_some() { self.publish_report() } else { self.publish() }
    }

    fn failure(&mut self) -> Result<Option<Error>> {
        let is_primary = self.runtime.term.is_some();
        Ok(match &self.server {
            Server::Frozen => Some(Error::Timeout("the server".to_owned())),
            Server::Answering(status)
                if status.is_standby == is_primary || status.configuration != Configuration::of(self.instance).path() =>
            {
                Some(Error::Interference)
            }
            Server::Recovering if is_primary => Some(Error::Interference),
            Server::Down if is_primary => Some(processes::ended(self.instance)),
            // A new start would end in the same way, unless it gets higher limits.
            Server::Down if self.runtime.launch.is_up && self.instance.has_room()? && !self.lacks_limits()? => {
                Some(processes::ended(self.instance))
            }
            Server::Down | Server::Recovering | Server::Answering(_) | Server::Refusing(_) => None,
        })
    }

    fn lacks_limits(&self) -> Result<bool> {
        Ok(Control::read(self.instance)?.needs_more_than(&self.runtime.launch.limits))
    }

    /// Takes the next step of either role, and says what is wrong. An error of the instance is a problem, but no failure.
    pub(super) fn step(&mut self) -> Result<()> {
        let reports = self.resume()?;
        let result =
            if self.runtime.term.is_some() { self.lead() } else { self.tend_server().and_then(|()| self.stand_by(&reports)) };
        match result {
            Ok(problem) => self.conclude(problem),
            Err(error) if error.is_of_daemon() || matches!(error, Error::Deposed) => Err(error),
            Err(error) => {
                if self.runtime.term.is_none() {
                    self.runtime.score = Score::Unfit;
                }
                self.conclude(Some(Problem::Error(error)))
            }
        }
    }

    /// Notes that a standby has come up, or stops one whose replay waits for higher limits.
    fn tend_server(&mut self) -> Result<()> {
        let is_paused = self.server.status().is_some_and(|status| status.is_paused);
        if is_paused && self.lacks_limits()? {
            return self.halt(BRIEF);
        }
        let has_lasted = !self.server.is_down() && self.runtime.launch.at.elapsed() > STARTUP_TIME;
        let is_first_success = self.server.status().is_some() && self.runtime.launches.count <= 1;
        if (has_lasted || is_first_success) && !repair::is_running(self.instance)? {
            self.runtime.launch.is_up = self.server.status().is_some();
            self.runtime.launch.failure = None;
        }
        if has_lasted {
            self.runtime.launches = Attempts::default();
        }
        Ok(())
    }
}
