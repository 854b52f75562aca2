//! The step of an unpromoted instance while there is a primary: it streams from it, or is repaired.

use std::time::Duration;

use super::participant::{BRIEF, Participant};
use super::report::{Primary, Reports};
use super::runtime::{Attachment, Score};
use super::trouble::Problem;
use crate::clock::{Attempts, Moment};
use crate::error::Result;
use crate::files;
use crate::repair::{self, Job, Method};
use crate::rule::following::{Course, Source, course, is_deposed};
use crate::rule::members::Membership;
use crate::rule::position::Timeline;
use crate::server::configuration::application_name;
use crate::server::control::Control;
use crate::server::sql::Connection;
use crate::server::status::{Server, history_of};
use crate::server::wal::Wal;
use crate::state_file::Data;

/// The name of a connection for which no commit waits. An instance confirms commits only while it can vote with them.
const UNCOUNTED: &str = "pengine repair";
/// How long a replica may take to connect before it loses its score and counts as a problem.
pub(super) const GRACE: Duration = Duration::from_secs(5);
const LONGEST_REPAIR_PAUSE: Duration = Duration::from_secs(600);
/// After so many failed repairs, a copy is tried in place of a rewind.
const REWIND_ATTEMPTS: u32 = 3;

/// A primary that the cluster names.
#[derive(Debug, Clone, Copy)]
struct Leader<'a> {
    node: &'a str,
    membership: &'a Membership,
    primary: &'a Primary,
}

impl Participant<'_> {
    /// The step of an unpromoted instance.
    pub(super) fn stand_by(&mut self, reports: &Reports) -> Result<Option<Problem>> {
        self.finish_rewind()?;
        self.report.primary = None;
        self.report.can_relieve = false;
        let problem = match self.leader(reports)? {
            Some(leader) => self.follow(leader)?,
            // The primary's node may only have lost its daemon. An election would detach this instance anyway.
            None if self.is_receiving() => None,
            None => self.await_election()?,
        };
        self.configure()?;
        self.keep_running()?;
        if let Server::Refusing(error) = &self.server {
            self.runtime.score = Score::Unfit;
            return Ok(Some(if self.instance.has_room()? { Problem::Refusing(error.to_string()) } else { Problem::NoRoom }));
        }
        let Some(cause) = self.runtime.launch.failure.clone().filter(|_| !self.runtime.launch.is_up) else { return Ok(problem) };
        if repair::is_running(self.instance)? || !matches!(self.state.get().data, Data::Intact | Data::Rewound { .. }) {
            return Ok(problem);
        }
        Ok(Some(if self.instance.has_room()? { Problem::Down(cause) } else { Problem::NoRoom }))
    }

    fn is_receiving(&self) -> bool {
        self.server.status().is_some_and(|status| status.receiver.as_deref() == Some("streaming"))
    }

    fn is_attached_to(&self, timeline: Timeline) -> bool {
        self.runtime.attachment.as_ref().is_some_and(|attachment| attachment.timeline == timeline)
    }

    fn leader<'r>(&mut self, reports: &'r Reports) -> Result<Option<Leader<'r>>> {
        for (node, report) in reports {
            let (Some(primary), membership) = (&report.primary, &report.voter.membership) else { continue };
            let is_known = self.is_attached_to(membership.timeline) && self.is_receiving();
            if node != self.node() && (is_known || self.cluster.names_as_primary(node)?) {
                return Ok(Some(Leader { node, membership, primary }));
            }
        }
        Ok(None)
    }

    /// A rewound instance is intact as soon as its server has been consistent.
    fn finish_rewind(&mut self) -> Result<()> {
        // The server removes the label only after the control file says that it restores, so the label is looked for first.
        if matches!(self.state.get().data, Data::Rewound { .. })
            && !files::exists(&self.instance.datadir.join("backup_label"))?
            && !Control::read(self.instance)?.is_restoring
        {
            self.state.update(|state| state.data = Data::Intact)?;
        }
        Ok(())
    }

    fn follow(&mut self, leader: Leader<'_>) -> Result<Option<Problem>> {
        if is_deposed(leader.membership, &self.state.get().membership) {
            self.runtime.score = Score::Unfit;
            return Ok(Some(Problem::DeposedPrimary(leader.node.to_owned())));
        }
        if !files::exists(&self.instance.password_file())? {
            self.runtime.score = Score::Unfit;
            return Ok(Some(Problem::Unprepared));
        }
        // Both are withdrawn before anything can arrive from the primary.
        (self.runtime.claim, self.runtime.vote, self.report.voter.ballot) = (None, None, None);
        self.runtime.claims = Attempts::default();
        if !leader.membership.is_related_to(&self.state.get().membership) && !self.has_common_past(leader)? {
            self.halt(BRIEF)?;
            self.state.update(|state| state.data = Data::Foreign)?;
        }
        self.state.update(|state| {
            state.promise = state.promise.max(leader.membership.timeline);
            state.membership.clone_from(leader.membership);
            state.archived = leader.primary.archived.unwrap_or(state.archived);
        })?;
        self.report.voter.is_current = true;
        self.publish()?;

        let name = if self.state.get().data == Data::Intact { application_name(self.node()) } else { UNCOUNTED.to_owned() };
        let connection = Connection::remote(self.instance, &leader.primary.endpoint, &name);
        let wanted = Attachment { timeline: leader.membership.timeline, connection };
        let is_streaming = match self.server.status() {
            Some(_) => self.is_receiving(),
            None => !self.server.is_down() && leader.primary.streaming.contains(self.node()),
        };
        if is_streaming && self.runtime.attachment.as_ref() == Some(&wanted) && !self.state.get().wants_copy {
            return self.note_streaming(leader);
        }
        let problem = self.approach(leader, wanted)?;
        let is_overdue = self.runtime.idle_since.get_or_insert_with(Moment::now).elapsed() > GRACE;
        if problem.is_some() || is_overdue {
            self.runtime.score = Score::Unfit;
        } else if self.runtime.score == Score::Primary {
            self.runtime.score = Score::Candidate;
        }
        let reason = if self.instance.has_room()? { Problem::NotStreaming(leader.node.to_owned()) } else { Problem::NoRoom };
        Ok(problem.or(is_overdue.then_some(reason)))
    }

    fn note_streaming(&mut self, leader: Leader<'_>) -> Result<Option<Problem>> {
        if self.state.get().data != Data::Intact {
            return Ok(Some(Problem::CatchingUp));
        }
        self.runtime.idle_since = None;
        self.runtime.has_failed = false;
        self.runtime.repairs = Attempts::default();
        // While it joins or leaves, it may not be able to win without the primary.
        let is_member = leader.membership.sets.iter().all(|members| members.contains(self.node()));
        let has_room = self.instance.has_room()?;
        self.runtime.score = if is_member { self.candidacy()? } else { Score::Unfit };
        self.report.can_relieve = is_member && has_room;
        Ok((!has_room).then_some(Problem::NoRoom))
    }

    /// Whether the data may stay although the primary is of another era, or this instance knew of none.
    fn has_common_past(&mut self, leader: Leader<'_>) -> Result<bool> {
        if self.state.get().data != Data::Intact || leader.membership.system != self.state.get().membership.system {
            return Ok(false);
        }
        self.detach()?;
        let own = Wal::open(self.instance)?.history()?;
        Ok(course(&own, &self.ask_leader(leader)?, false) != Course::Dispute)
    }

    fn ask_leader(&self, leader: Leader<'_>) -> Result<Source> {
        let connection = Connection::remote(self.instance, &leader.primary.endpoint, UNCOUNTED);
        let history = history_of(self.instance, &connection, leader.membership.timeline, GRACE.min(self.deadline.remaining()))?;
        Ok(Source { history, oldest: leader.primary.oldest })
    }

    /// Takes the next step towards streaming. Returns no problem if the server only has to connect.
    fn approach(&mut self, leader: Leader<'_>, wanted: Attachment) -> Result<Option<Problem>> {
        if let Some(method) = repair::running(self.instance)? {
            return Ok(Some(method.into()));
        }
        let (wants_copy, is_empty) = (self.state.get().wants_copy, self.instance.is_empty()?);
        let job = match self.state.get().data {
            Data::Foreign if !wants_copy && !is_empty => return Ok(Some(Problem::ForeignData)),
            Data::Damaged { floor, .. } => Job { method: Method::Copy, floor },
            Data::Rewound { floor, timeline, resume } => {
                if !wants_copy && timeline == wanted.timeline && resume >= leader.primary.oldest {
                    return self.attach(wanted).map(|()| Some(Problem::CatchingUp));
                }
                Job { method: Method::Copy, floor }
            }
            Data::Intact if !is_empty => {
                // A receiver could still extend the WAL, and confirm commits beyond the floor.
                if !self.is_attached_to(wanted.timeline) || wants_copy {
                    self.cast_ballot()?;
                    self.report.voter.ballot = None;
                }
                // The own end is read first, so it can't have overtaken the primary's.
                let wal = Wal::open(self.instance)?;
                let own = wal.history()?;
                match course(&own, &self.ask_leader(leader)?, true) {
                    Course::Attach if !wants_copy => {
                        if let Some(torn) = wal.torn_record(&own)?.filter(|_| !self.runtime.may_receive) {
                            self.halt(BRIEF)?;
                            wal.erase_record(&own, torn)?;
                        }
                        return self.attach(wanted).map(|()| None);
                    }
                    // The next step reads the floor, with the receiver gone.
                    _ if self.runtime.may_receive => return self.detach().map(|()| None),
                    Course::Attach => Job { method: Method::Copy, floor: own.end },
                    Course::Rewind { floor } if !wants_copy && self.runtime.repairs.count < REWIND_ATTEMPTS => {
                        Job { method: Method::Rewind, floor }
                    }
                    Course::Rewind { floor } | Course::Copy { floor } => Job { method: Method::Copy, floor },
                    Course::Dispute => return Ok(Some(Problem::ForeignData)),
                }
            }
            // Nobody knows what this node has confirmed, but the primary has all of it.
            Data::Foreign | Data::Intact => {
                let floor = self.ask_leader(leader)?.history.end;
                self.halt(Duration::ZERO)?;
                self.state.update(|state| state.data = Data::Damaged { floor, is_precious: true })?;
                Job { method: Method::Copy, floor }
            }
        };
        self.begin_repair(leader, job).map(Some)
    }

    fn attach(&mut self, attachment: Attachment) -> Result<()> {
        self.runtime.may_receive = true;
        if self.runtime.attachment.as_ref() != Some(&attachment) {
            self.runtime.idle_since = None;
        }
        self.runtime.attachment = Some(attachment);
        self.configure()
    }

    fn begin_repair(&mut self, leader: Leader<'_>, job: Job) -> Result<Problem> {
        self.detach()?;
        if !self.instance.has_room()? {
            return Ok(Problem::NoRoom);
        }
        let failure = repair::last_failure(self.instance)?.filter(|_| self.runtime.repairs.count > 0).map(Problem::RepairFailed);
        let is_asked_for = repair::take_request(self.instance)?;
        if !self.runtime.repairs.is_due() && !is_asked_for {
            return Ok(failure.unwrap_or(job.method.into()));
        }
        // A rewind needs a server that has recovered.
        if job.method == Method::Rewind {
            self.keep_running()?;
        }
        self.runtime.repairs.record(LONGEST_REPAIR_PAUSE);
        self.runtime.launches = Attempts::default();
        self.runtime.launch.is_up = false;
        self.runtime.launch.failure = None;
        self.save()?;
        repair::spawn(self.instance, job, Connection::remote(self.instance, &leader.primary.endpoint, UNCOUNTED))?;
        Ok(job.method.into())
    }
}

impl From<Method> for Problem {
    fn from(method: Method) -> Self {
        match method {
            Method::Rewind => Self::Rewinding,
            Method::Copy => Self::Copying,
        }
    }
}
