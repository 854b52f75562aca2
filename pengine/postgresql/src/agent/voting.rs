//! The part of an unpromoted instance in an election. The pre-promote notification holds it, and monitors prepare it.

use std::time::Duration;

use super::following::GRACE;
use super::participant::{BRIEF, Participant};
use super::report::{Reports, voters};
use super::runtime::Score;
use super::trouble::Problem;
use crate::clock::{Moment, wait_until};
use crate::error::{Error, Result};
use crate::repair;
use crate::rule::election::{Claim, Election};
use crate::rule::members::Members;
use crate::rule::position::Position;
use crate::server::control::Phase;
use crate::server::status::Server;
use crate::server::wal::Wal;
use crate::state_file::Data;

/// How long a candidate waits for its own server, then for the ballots, and then for the promises.
const PHASE_TIME: Duration = Duration::from_secs(3);
/// How long a WAL receiver may take to end after a reload.
const DETACH_TIME: Duration = Duration::from_secs(1);
/// How long a server gets to accept sessions, before its WAL is checked instead of its replay. Each run checks for as long.
const SQL_TIME: Duration = Duration::from_secs(2);
const LONGEST_CLAIM_PAUSE: Duration = Duration::from_secs(60);

impl Participant<'_> {
    /// Makes sure that no WAL arrives any more, even from a primary whose fencing is late.
    pub(super) fn detach(&mut self) -> Result<()> {
        self.runtime.attachment = None;
        if !self.runtime.may_receive {
            return Ok(());
        }
        self.configure()?;
        let is_detached = |server: &Server| server.status().is_some_and(|it| it.connection.is_empty() && it.receiver.is_none());
        if self.server.status().is_some() {
            wait_until(DETACH_TIME, || {
                self.observe(DETACH_TIME).map(|()| is_detached(&self.server) || self.server.status().is_none())
            })?;
        }
        if !is_detached(&self.server) {
            self.halt(DETACH_TIME)?;
        }
        self.runtime.may_receive = false;
        self.save()
    }

    /// Detaches, and puts the position into the report. After an error there is none, so the instance doesn't vote.
    pub(super) fn cast_ballot(&mut self) -> Result<Option<Position>> {
        self.report.voter.ballot = None;
        self.detach()?;
        self.report.voter.ballot = match self.state.get().data {
            Data::Foreign => None,
            Data::Damaged { floor, .. } | Data::Rewound { floor, .. } => Some(floor),
            Data::Intact if self.instance.is_empty()? => None,
            Data::Intact => Some(self.read_position()?),
        };
        Ok(self.report.voter.ballot)
    }

    fn read_position(&mut self) -> Result<Position> {
        let wal = Wal::open(self.instance)?;
        if wal.control.system != self.state.get().membership.system {
            return Err(Error::OtherDatabase);
        }
        let end = wal.history()?.end;
        // The next launch removes the history files that the server has fetched in vain.
        if wal.newest_history() > end.timeline && !self.server.is_down() && !repair::is_running(self.instance)? {
            self.halt(BRIEF)?;
        }
        self.state.update(|state| state.promise = state.promise.max(end.timeline))?;
        Ok(end)
    }

    /// Lets the server replay all that it has. Somebody may have paused it.
    fn catch_up(&mut self) -> Result<()> {
        if self.server.status().is_some_and(|status| status.is_paused) && !repair::is_running(self.instance)? {
            self.halt(BRIEF)?;
        }
        self.keep_running()
    }

    /// Whether a promotion now would keep all WAL up to the ballot.
    fn is_ready(&mut self) -> Result<bool> {
        let Some(end) = self.report.voter.ballot.map(|ballot| ballot.lsn) else { return Ok(false) };
        if self.state.get().data != Data::Intact || repair::is_running(self.instance)? {
            return Ok(false);
        }
        match &self.server {
            Server::Answering(status) => return Ok(status.lsn >= Some(end)),
            Server::Recovering if self.runtime.launch.at.elapsed() > SQL_TIME => {}
            Server::Recovering | Server::Refusing(_) | Server::Down | Server::Frozen => return Ok(false),
        }
        // A promotion first replays all that it finds, so it is enough that nothing is missing.
        let wal = Wal::open(self.instance)?;
        let (mut verified, limit) =
            (self.runtime.launch.verified.unwrap_or_default().max(wal.control.redo), Moment::after(SQL_TIME));
        let mut is_late = false;
        wal.read(&wal.history()?, verified, |record| {
            verified = record.end;
            is_late = limit.is_past();
            !is_late
        })?;
        self.runtime.launch.verified = Some(verified);
        if verified < end && !is_late {
            Err(Error::Gap(verified))
        } else {
            Ok(verified >= end && wal.control.phase == Phase::Standby)
        }
    }

    /// The score of an instance that could take over.
    pub(super) fn candidacy(&self) -> Result<Score> {
        let is_doubted = self.runtime.has_failed || self.state.get().wants_copy;
        Ok(if is_doubted || !self.instance.has_room()? { Score::LastResort } else { Score::Candidate })
    }

    /// The members of pairs that can't win alone, and have no commit that their partner lacks.
    fn away(&mut self, reports: &Reports) -> Result<Members> {
        let mut away = Members::new();
        let newest = reports.values().map(|report| &report.voter.membership).max();
        for node in newest.iter().flat_map(|membership| &membership.sets).filter(|members| members.len() == 2).flatten() {
            let is_away = match reports.get(node) {
                Some(report) => !report.voter.is_current && report.primary.is_none(),
                None => self.cluster.is_stopped_or_fenced(node)?,
            };
            away.extend(is_away.then(|| node.clone()));
        }
        Ok(away)
    }

    fn possible_claim(&mut self, reports: &Reports) -> Result<Option<Claim>> {
        let away = self.away(reports)?;
        Ok(Election { voters: &voters(reports), away: &away }.claim(self.node()))
    }

    pub(super) fn is_elected(&mut self) -> Result<bool> {
        let Some(claim) = self.runtime.claim.clone() else { return Ok(false) };
        let reports = self.reports()?;
        let away = self.away(&reports)?;
        Ok(Election { voters: &voters(&reports), away: &away }.is_elected(self.node(), &claim))
    }

    /// Gives the promise to a candidate's claim, if the rule allows that. The ballot must be of this run.
    fn promise(&mut self, candidate: &str, claim: &Claim) -> Result<bool> {
        if !self.own_report().voter.accepts(claim) {
            return Ok(false);
        }
        self.state.update(|state| {
            state.promise = claim.timeline;
            state.membership.clone_from(&claim.membership);
        })?;
        self.runtime.vote = Some(candidate.to_owned());
        self.runtime.claim = (candidate == self.node()).then(|| claim.clone());
        self.publish().map(|()| true)
    }

    /// Answers the claims of the others. Returns whether it has promised.
    fn vote(&mut self, reports: &Reports) -> Result<bool> {
        let mut has_promised = false;
        for (node, report) in reports.iter().filter(|(node, _)| *node != &self.runtime.identity.node).collect::<Vec<_>>() {
            // One of two that can't be the primary must not block its partner with a tail that was never acknowledged.
            let is_behind = report.voter.ballot.is_some() && report.voter.ballot < self.report.voter.ballot;
            if is_behind && report.voter.is_current && report.is_candidate && self.candidacy()? != Score::Candidate {
                self.report.voter.is_current = false;
                self.publish()?;
            }
            if let Some(claim) = &report.claim {
                has_promised |= self.promise(node, claim)?;
            }
        }
        Ok(has_promised)
    }

    /// The step of an instance that has no primary: it votes, and offers itself if it would win.
    pub(super) fn await_election(&mut self) -> Result<Option<Problem>> {
        let is_overdue = self.runtime.idle_since.get_or_insert_with(Moment::now).elapsed() > GRACE;
        self.cast_ballot()?;
        self.catch_up()?;
        self.publish()?;
        let reports = self.reports()?;
        self.vote(&reports)?;
        let would_win = self.possible_claim(&reports)?.is_some();
        // A new score interrupts the transition. So another candidate gets its chance first, unless it seems to be banned.
        let has_rival = reports.iter().any(|(node, report)| report.is_candidate && node != self.node());
        let may_offer = self.runtime.score == Score::Unfit && self.runtime.claims.is_due() && (is_overdue || !has_rival);
        if would_win && may_offer && self.is_ready()? {
            self.runtime.score = self.candidacy()?;
        }
        Ok(if is_overdue { self.obstacle(&reports) } else { None })
    }

    /// Why nobody wins. Only the instance with the best position says so, because it is the one that could go on alone.
    fn obstacle(&self, reports: &Reports) -> Option<Problem> {
        let voters = voters(reports);
        let election = Election { voters: &voters, away: &Members::new() };
        let (best, own) = reports.iter().rev().max_by_key(|(_, report)| (report.is_intact, report.voter.ballot))?;
        if best != self.node() || reports.iter().any(|(node, report)| report.is_intact && election.claim(node).is_some()) {
            return None;
        }
        let members = election.membership()?.sets.iter().flatten();
        let missing: Members =
            members.filter(|node| voters.get(*node).is_none_or(|voter| voter.ballot.is_none())).cloned().collect();
        Some(if own.is_intact && own.voter.ballot.is_some() { Problem::NoMajority(missing) } else { Problem::NoDatabase })
    }

    /// Takes part in the election of the instance on a node.
    pub(super) fn hold_election(&mut self, candidate: &str) -> Result<()> {
        // A promotion must never find the claim of an earlier transition.
        self.runtime.claim = None;
        self.save()?;
        self.observe(BRIEF)?;
        self.resume()?;
        self.report.primary = None;
        let is_own = candidate == self.node();
        let result = self
            .cast_ballot()
            .and_then(|_| self.publish())
            .and_then(|()| if is_own { self.stand() } else { self.attend(candidate) });
        if is_own && !matches!(result, Ok(true)) {
            // This interrupts the transition before the promotion (ATTR-6), so no failure is counted.
            self.runtime.claim = None;
            self.runtime.score = Score::Unfit;
        }
        self.publish().and(result.map(drop))
    }

    /// The candidate's part. Returns whether it is elected.
    fn stand(&mut self) -> Result<bool> {
        self.catch_up()?;
        let is_ready = wait_until(PHASE_TIME, || Ok(self.is_ready()? || self.observe(BRIEF).map(|()| self.server.is_down())?))?;
        if !is_ready || self.server.is_down() {
            return Ok(false);
        }
        let mut claim = None;
        wait_until(PHASE_TIME, || {
            let reports = self.reports()?;
            claim = self.possible_claim(&reports)?;
            // The other one of two may still step aside.
            let is_pair = self.state.get().membership.sets.iter().any(|members| members.len() == 2);
            Ok(claim.is_some() || !is_pair && reports.values().all(|report| report.voter.ballot.is_some()))
        })?;
        let Some(claim) = claim else { return Ok(false) };
        // Each claim uses up a timeline number, so those that fail become rare.
        self.runtime.claims.record(LONGEST_CLAIM_PAUSE);
        Ok(self.promise(&self.runtime.identity.node.clone(), &claim)? && wait_until(PHASE_TIME, || self.is_elected())?)
    }

    /// A voter's part. It ends when the candidate has a claim, or has given up.
    fn attend(&mut self, candidate: &str) -> Result<bool> {
        let mut has_given_up = false;
        wait_until(3 * PHASE_TIME, || {
            let reports = self.reports()?;
            let report = reports.get(candidate);
            has_given_up = report.is_none_or(|report| !report.is_candidate);
            let is_new = |claim: &Claim| claim.timeline > self.state.get().promise;
            let has_claim = report.and_then(|report| report.claim.as_ref()).is_some_and(is_new);
            Ok(self.vote(&reports)? || has_claim || has_given_up)
        })?;
        if has_given_up {
            self.await_election()?;
        }
        Ok(!has_given_up)
    }
}
