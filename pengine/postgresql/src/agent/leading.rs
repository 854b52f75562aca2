//! The step of a primary: it keeps the members up to date, and says how the replicas are doing.

use std::collections::BTreeMap;
use std::time::Duration;

use super::cluster::Attribute;
use super::following::GRACE;
use super::participant::{BRIEF, Participant};
use super::report::{Primary, Reports};
use super::runtime::{Score, Term};
use super::trouble::Problem;
use crate::clock::{Moment, wait_until};
use crate::error::{Error, Result};
use crate::rule::following::is_deposed;
use crate::rule::members::{Advance, Members, Peers, Progress, copies, proposal};
use crate::rule::position::{Lsn, Position};
use crate::server::archive;
use crate::server::configuration::application_name;
use crate::server::processes::Postmaster;
use crate::server::sql::Endpoint;
use crate::server::status::{Replica, Server, Status};
use crate::server::wal::oldest;

/// A replica that lacks more bytes than this doesn't become a member yet, because commits could have to wait for it.
const JOINING_LAG: u64 = 16 << 20;
/// How long one run pursues a change of the members. Commits may wait for it.
const CHANGE_TIME: Duration = Duration::from_millis(300);

/// The replicas by their nodes.
fn replicas<'s>(status: &'s Status, nodes: &Members) -> BTreeMap<String, &'s Replica> {
    let find = |node: &String| {
        status.replicas.iter().filter(|replica| replica.name == application_name(node)).max_by_key(|it| it.flushed)
    };
    nodes.iter().filter_map(|node| Some((node.clone(), find(node)?))).collect()
}

impl Participant<'_> {
    pub(super) fn lead(&mut self) -> Result<Option<Problem>> {
        let reports = self.reports()?;
        if reports.values().any(|report| is_deposed(&self.state.get().membership, &report.voter.membership)) {
            return Err(Error::Deposed);
        }
        self.report.voter.ballot = None;
        self.report.voter.is_current = true;
        self.report.can_relieve = false;
        let has_room = self.instance.has_room()?;
        let gives_way = !has_room && reports.values().any(|report| report.can_relieve);
        self.runtime.score = if gives_way { Score::Unfit } else { Score::Primary };
        self.configure()?;
        let nodes = self.cluster.node_names()?;
        let missing = self.describe(&nodes)?;
        if missing.is_empty() {
            self.runtime.idle_since = None;
        }
        let is_overdue = !missing.is_empty() && self.runtime.idle_since.get_or_insert_with(Moment::now).elapsed() > GRACE;
        self.publish()?;
        wait_until(CHANGE_TIME, || self.change_members(&nodes, is_overdue).map(|is_changing| !is_changing))?;
        // A server with too many sessions is no reason for a failover, because its successor would get them, too.
        if let Server::Refusing(error) = &self.server
            && has_room
        {
            return Ok(Some(Problem::Refusing(error.to_string())));
        }
        let is_alone = self.runtime.term.as_ref().is_some_and(|term| term.counted.len() == 1);
        Ok(if is_overdue && !is_alone { Some(Problem::CommitsWait(missing)) } else { (!has_room).then_some(Problem::NoRoom) })
    }

    /// Puts the server's state into the report and the figures. Returns the missing members, if commits have to wait for them.
    fn describe(&mut self, nodes: &Members) -> Result<Members> {
        let (Some(term), Some(postmaster)) = (&self.runtime.term, Postmaster::find(self.instance)?) else {
            return Ok(Members::new());
        };
        let endpoint = Endpoint { hosts: self.runtime.identity.hosts.clone(), port: postmaster.port.clone() };
        let Some(status) = self.server.status() else {
            self.report.primary.get_or_insert(Primary { endpoint, streaming: Members::new(), oldest: Lsn(0), archived: None });
            return Ok(Members::new());
        };
        let (replicas, wal) = (replicas(status, nodes), self.instance.wal_directory());
        let position = Position { timeline: self.state.get().membership.timeline, lsn: status.lsn.unwrap_or_default() };
        if status.is_archiving && status.archiver.follow_up(&wal)? {
            postmaster.reload()?;
        }
        let archived = status.is_archiving.then(|| archive::complete_until(&wal, status.segment_size, position)).transpose()?;
        self.state.update(|state| state.archived = archived.unwrap_or(state.archived))?;
        let streaming: Members =
            replicas.iter().filter(|(_, replica)| replica.is_streaming).map(|(node, _)| node.clone()).collect();

        let lag = |replica: &Replica| position.lsn.0.saturating_sub(replica.replayed.unwrap_or(replica.flushed).0);
        let lags: BTreeMap<&String, u64> = replicas.iter().map(|(node, replica)| (node, lag(replica))).collect();
        let figures = serde_json::json!({ "lag_bytes": lags, "waiting_commits": status.waiting_commits });
        self.cluster.update(&self.runtime.identity.node, Attribute::Figures, Some(figures.to_string()))?;

        let missing: Members =
            term.counted.iter().filter(|node| *node != self.node() && !streaming.contains(*node)).cloned().collect();
        let can_commit = term.counted.len() - missing.len() >= copies(&term.counted);
        self.report.primary =
            Some(Primary { endpoint, streaming, oldest: oldest(self.instance, status.segment_size)?, archived });
        Ok(if can_commit { Members::new() } else { missing })
    }

    /// Takes all steps of a change that are due. Returns whether one is unfinished.
    fn change_members(&mut self, nodes: &Members, is_overdue: bool) -> Result<bool> {
        loop {
            let reports = self.reports()?;
            match self.next_advance(nodes, &reports, is_overdue)? {
                Some(Advance::Count(counted)) => self.runtime.term = Some(Term { counted, counted_from: None }),
                Some(Advance::Announce(membership)) => {
                    eprintln!("The members are now {:?}", membership.sets);
                    self.state.update(|state| state.membership = membership)?;
                }
                None => break,
            }
            self.publish()?;
            self.configure()?;
        }
        let is_changing = self.state.get().membership.sets.len() > 1;
        if is_changing {
            self.observe(BRIEF)?;
        }
        Ok(is_changing)
    }

    fn next_advance(&mut self, nodes: &Members, reports: &Reports, is_overdue: bool) -> Result<Option<Advance>> {
        let (membership, node, standby_names) =
            (&self.state.get().membership, self.node().to_owned(), self.role().standby_names());
        // Without SQL, it can still drop a partner that is gone. The commits that wait for that may hold all sessions.
        let (status, Some(term)) = (self.server.status(), &mut self.runtime.term) else { return Ok(None) };
        let replicas = status.map(|status| replicas(status, nodes)).unwrap_or_default();
        let end = status.and_then(|status| status.lsn).unwrap_or_default();
        // The server has read the new names, so each later commit waits for them.
        if status.is_some_and(|status| status.standby_names == standby_names) {
            term.counted_from.get_or_insert(end);
        }
        let mut peers = Peers { configured: nodes.clone(), current: Members::new(), failing: Members::new() };
        let mut progress =
            Progress { counted: &term.counted, informed: Members::new(), away: Members::new(), caught_up: Members::new() };
        progress.caught_up.extend(term.counted_from.map(|_| node.clone()));
        for (peer, replica) in &replicas {
            let is_close = replica.is_streaming && end.0.saturating_sub(replica.flushed.0) < JOINING_LAG;
            peers.current.extend((is_close && reports.contains_key(peer)).then(|| peer.clone()));
            progress.caught_up.extend(term.counted_from.is_some_and(|from| replica.flushed >= from).then(|| peer.clone()));
        }
        for (peer, report) in reports {
            progress.informed.extend((report.voter.membership == *membership).then(|| peer.clone()));
        }
        for peer in membership.sets.iter().filter(|members| members.len() == 2).flatten().filter(|peer| **peer != node) {
            // After a switchover the former primary connects in a moment, so it is worth waiting for.
            let is_expected =
                !is_overdue && reports.get(peer).is_some_and(|report| report.voter.is_current && report.is_candidate);
            let is_streaming =
                reports.contains_key(peer) && (status.is_none() || replicas.get(peer).is_some_and(|it| it.is_streaming));
            peers.failing.extend((!is_streaming && !is_expected).then(|| peer.clone()));
            if !reports.contains_key(peer) && self.cluster.is_stopped_or_fenced(peer)? {
                progress.away.insert(peer.clone());
            }
        }
        Ok(membership.advance(&progress).or_else(|| proposal(membership, &node, &peers).map(Advance::Announce)))
    }
}
