//! An active instance during one run of the agent, with the steps that all roles share.

use std::fs::File;
use std::time::Duration;

use super::cluster::{Attribute, Cluster};
use super::report::{Report, Reports};
use super::runtime::{Launch, Runtime, Score};
use super::trouble::{Note, Problem};
use crate::clock::{Attempts, Moment};
use crate::error::{AtPath, Result};
use crate::instance::Instance;
use crate::server::configuration::{Configuration, Role};
use crate::server::control::{LIMITS, Limits};
use crate::server::processes::{self, Postmaster};
use crate::server::status::Server;
use crate::server::wal::Wal;
use crate::state_file::{Data, StateFile};
use crate::{files, repair};

/// How long a question to a server may take in an election, for which clients wait.
pub(super) const BRIEF: Duration = Duration::from_secs(2);
const LONGEST_LAUNCH_PAUSE: Duration = Duration::from_secs(30);

#[derive(Debug)]
pub(super) struct Participant<'a> {
    pub(super) instance: &'a Instance,
    pub(super) cluster: Cluster,
    pub(super) state: StateFile,
    pub(super) runtime: Runtime,
    /// The runtime as its file has it.
    saved: Option<Runtime>,
    /// What this instance publishes next. [`Self::own_report`] adds what the state and the runtime say.
    pub(super) report: Report,
    /// The server as it was last seen.
    pub(super) server: Server,
    pub(super) deadline: Moment,
}

impl<'a> Participant<'a> {
    pub(super) fn new(instance: &'a Instance, cluster: Cluster, runtime: Runtime, deadline: Moment) -> Result<Self> {
        let state = StateFile::open(instance)?;
        Ok(Self { instance, cluster, state, runtime, saved: None, report: Report::default(), server: Server::Down, deadline })
    }

    pub(super) fn node(&self) -> &str {
        &self.runtime.identity.node
    }

    pub(super) fn save(&mut self) -> Result<()> {
        if self.saved.as_ref() != Some(&self.runtime) {
            self.runtime.write(self.instance)?;
            self.saved = Some(self.runtime.clone());
        }
        Ok(())
    }

    pub(super) fn observe(&mut self, patience: Duration) -> Result<()> {
        self.server = Server::observe(self.instance, patience)?;
        Ok(())
    }

    /// Takes up the report that an earlier run has published. Only there does an instance stay current, so it ends with the node's
    /// attributes. Returns all reports.
    pub(super) fn resume(&mut self) -> Result<Reports> {
        let reports = self.cluster.reports()?;
        self.report = reports.get(self.node()).cloned().unwrap_or_default();
        Ok(reports)
    }

    pub(super) fn own_report(&self) -> Report {
        let mut report = self.report.clone();
        report.voter.promise = self.state.get().promise;
        report.voter.membership.clone_from(&self.state.get().membership);
        report.voter.vote.clone_from(&self.runtime.vote);
        report.claim.clone_from(&self.runtime.claim);
        report.is_intact = self.state.get().data == Data::Intact;
        report.is_candidate = self.runtime.score != Score::Unfit;
        report
    }

    /// The present reports of the others, and that of this instance.
    pub(super) fn reports(&mut self) -> Result<Reports> {
        let mut reports = self.cluster.reports()?;
        reports.insert(self.node().to_owned(), self.own_report());
        Ok(reports)
    }

    /// Publishes the score and the report. All that they say is in the files by then.
    pub(super) fn publish(&mut self) -> Result<()> {
        self.save()?;
        self.cluster.update(&self.runtime.identity.node, Attribute::Score, Some(self.runtime.score.value().to_owned()))?;
        self.publish_report()
    }

    /// The runtime must have been saved.
    pub(super) fn publish_report(&mut self) -> Result<()> {
        let report = serde_json::to_string(&self.own_report())?;
        self.cluster.update(&self.runtime.identity.node, Attribute::Report, Some(report)).map(drop)
    }

    /// Publishes everything, with the texts for `pengine status`.
    pub(super) fn conclude(&mut self, problem: Option<Problem>) -> Result<()> {
        self.publish()?;
        let (resource, node) = (&self.instance.resource, &self.runtime.identity.node);
        let notes: Vec<String> = self.notes()?.iter().map(|note| note.text(resource, node)).collect();
        self.cluster.update(node, Attribute::Note, (!notes.is_empty()).then(|| notes.join(". Also, ")))?;
        // One of two members can go on without the other (PG-12).
        let voters = self.state.get().membership.sets.last().filter(|members| members.len() > 2);
        self.cluster.update(node, Attribute::Voters, voters.map(|members| Vec::from_iter(members.iter().cloned()).join(" ")))?;
        let is_outage = matches!(problem, Some(Problem::CommitsWait(_)));
        let text = problem.map(|problem| problem.text(resource, node));
        let is_new_outage = self.cluster.update(node, Attribute::Outage, text.clone().filter(|_| is_outage))?;
        if self.cluster.update(node, Attribute::Repair, text.clone().filter(|_| !is_outage))? || is_new_outage {
            eprintln!("{}", text.as_deref().unwrap_or("The instance has no problem any more"));
        }
        Ok(())
    }

    fn notes(&self) -> Result<Vec<Note>> {
        let mut notes = Vec::new();
        if let Some(status) = self.server.status() {
            notes.extend((!status.pending_restart.is_empty()).then(|| Note::PendingRestart(status.pending_restart.clone())));
            notes.extend((!status.unsafe_settings.is_empty()).then(|| Note::Unsafe(status.unsafe_settings.clone())));
        }
        let Launch { limits, configured, .. } = self.runtime.launch;
        for ((name, _), (needed, configured)) in LIMITS.into_iter().zip(limits.into_iter().zip(configured)) {
            // A value in the resource's settings is the same everywhere, and is only being lowered.
            let is_shared = self.instance.settings.iter().any(|(key, _)| key == name);
            notes.extend((needed > configured && !is_shared).then_some(Note::RaisedLimit { name, configured, needed }));
        }
        let (discarded, old) = (repair::discarded_directory(self.instance), repair::old_copy(self.instance));
        notes.extend((!files::names(&discarded)?.is_empty()).then_some(Note::DiscardedCommits(discarded)));
        notes.extend(files::exists(&old)?.then_some(Note::OldCopy(old)));
        Ok(notes)
    }

    pub(super) fn role(&self) -> Role<'_> {
        match (&self.runtime.term, &self.runtime.attachment) {
            (Some(term), _) => Role::Primary(self.node(), &term.counted),
            (None, attachment) => Role::Standby(attachment.as_ref().map_or("", |attachment| &attachment.connection.0)),
        }
    }

    /// Makes the configuration file say what the runtime says, and has the server read it.
    pub(super) fn configure(&mut self) -> Result<()> {
        let configuration = Configuration::of(self.instance);
        let is_new = !configuration.is_for(self.role())?;
        self.runtime.is_reload_due |= is_new;
        self.save()?;
        if is_new {
            configuration.write(self.role())?;
        }
        let Some(postmaster) = Postmaster::find(self.instance)? else { return Ok(()) };
        let role = self.role();
        let differs =
            self.server.status().is_some_and(|it| it.connection != role.connection() || it.standby_names != role.standby_names());
        if configuration.remove_overrides()? || differs || self.runtime.is_reload_due {
            postmaster.reload()?;
            self.runtime.is_reload_due = false;
        }
        Ok(())
    }

    /// Stops the server, if it runs.
    pub(super) fn halt(&mut self, grace: Duration) -> Result<()> {
        self.runtime.launch.is_up = false;
        self.save()?;
        processes::stop(self.instance, grace, self.deadline)?;
        self.server = Server::Down;
        self.runtime.may_receive = self.runtime.attachment.is_some();
        self.runtime.launches = Attempts::default();
        Ok(())
    }

    /// Starts the server if it is down, its data can be used, and the pause after its last start is over. A failure is only recorded.
    pub(super) fn keep_running(&mut self) -> Result<()> {
        let is_usable = matches!(self.state.get().data, Data::Intact | Data::Rewound { .. });
        if !self.server.is_down() || !is_usable || repair::is_running(self.instance)? {
            return Ok(());
        }
        if self.runtime.launches.count > 0 && self.runtime.launch.failure.is_none() {
            self.runtime.launch.failure = Some(processes::ended(self.instance).to_string());
        }
        if self.runtime.launches.is_due() {
            self.runtime.launches.record(LONGEST_LAUNCH_PAUSE);
            if let Err(error) = self.launch_standby() {
                self.runtime.launch.failure = Some(error.to_string());
            }
        }
        self.save()
    }

    /// Every server starts as a standby, so that only an election makes a primary.
    pub(super) fn launch_standby(&mut self) -> Result<()> {
        processes::stop(self.instance, Duration::ZERO, self.deadline)?;
        let wal = Wal::open(self.instance)?;
        if self.state.get().data == Data::Intact && self.runtime.term.is_none() {
            wal.remove_histories_after(wal.history()?.end.timeline)?;
        }
        self.mark_as_standby()?;
        self.launch(wal.control.limits)
    }

    /// Makes the next start one as a standby, whoever makes it.
    pub(super) fn mark_as_standby(&self) -> Result<()> {
        let signal = self.instance.standby_signal();
        File::create(&signal).at(&signal)?;
        files::remove(&self.instance.datadir.join("recovery.signal"))?;
        files::sync(&self.instance.datadir)
    }

    /// Starts the server with at least these limits.
    pub(super) fn launch(&mut self, needed: Limits) -> Result<()> {
        let configuration = Configuration::of(self.instance);
        self.configure()?;
        configuration.remove_overrides()?;
        let (configured, mut command) = (configuration.limits()?, configuration.server());
        let mut limits = configured;
        for (((name, _), limit), needed) in LIMITS.into_iter().zip(&mut limits).zip(needed) {
            if needed > *limit {
                *limit = needed;
                // Only the command line overrides postgresql.auto.conf.
                command.arg("-c").arg(format!("{name}={needed}"));
            }
        }
        let failure = self.runtime.launch.failure.take();
        self.runtime.launch = Launch { at: Moment::now(), limits, configured, failure, ..Launch::default() };
        self.runtime.is_reload_due = false;
        self.save()?;
        processes::launch(self.instance, &mut command)?;
        self.observe(BRIEF)
    }
}
