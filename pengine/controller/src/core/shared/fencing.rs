//! Fencing that is under way, its history, and the runs of daemons that it has ended (STON-2, STON-3, STON-41).

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::Deadline;
use crate::core::CallId;
use crate::core::fencing::{Fencing, FencingId, FencingRecord};

/// How many entries the history has at most.
const HISTORY: usize = 250;

/// What all nodes know about fencing.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct SharedFencing {
    /// What is under way, the oldest first.
    active: Vec<Fencing>,
    /// What has ended, the oldest first.
    history: Vec<FencingRecord>,
    /// The last daemon of each node that has joined, by the node's name.
    daemons: BTreeMap<String, JoinedDaemon>,
    /// The runs of those of them whose nodes were fenced.
    fenced_runs: BTreeSet<String>,
    /// The names of the nodes that have not been online since they were fenced.
    away: BTreeSet<String>,
    /// The names of the nodes that count as unfenced and may be cut off, until the devices have been asked (STON-36).
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) doubted: BTreeSet<String>,
}

/// A daemon as it has joined a term.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JoinedDaemon {
    pub run: String,
    /// A text that changes with each boot of its machine.
    #[serde(default)]
    pub boot: Option<String>,
    pub has_watchdog: bool,
    /// No service ran on its node.
    pub runs_nothing: bool,
    /// It doesn't wait for sbd's next query when its node becomes unfit (IPC-21). Versions before 0.1.3 do.
    #[serde(default)]
    pub tells_sbd_at_once: bool,
    /// See [`NodeDetails::lacks_sbd`](crate::core::NodeDetails::lacks_sbd).
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub lacks_sbd: bool,
}

/// A change of what all nodes know about fencing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum FencingChange {
    /// A fencing has begun, or has come further.
    Progressed(Box<Fencing>),
    Ended(Box<FencingRecord>),
    /// The last daemon of this node must not go on.
    Fenced(String),
    /// A node that was fenced is online again.
    Returned(String),
    /// The history of one target is dropped, or that of all.
    HistoryCleared(Option<String>),
    /// This node counts as fenced by its watchdog. Its daemon may go on, if it ran nothing.
    WatchdogExpired(String),
    /// A node that counts as unfenced may be cut off. No node is doubted while one before version 0.1.3 is online.
    Doubted(String),
    /// The devices were asked about a doubted node.
    Inquired {
        node: String,
        is_cut_off: bool,
    },
}

impl SharedFencing {
    pub(crate) fn active(&self) -> &[Fencing] {
        &self.active
    }

    /// Whether any fencing is under way.
    #[must_use]
    pub fn is_active(&self) -> bool {
        !self.active.is_empty()
    }

    pub(crate) fn history(&self) -> &[FencingRecord] {
        &self.history
    }

    /// When a node other than this one was last fenced, in seconds since the epoch.
    #[must_use]
    pub fn last_success_beside(&self, node: &str) -> Option<i64> {
        let of_others = self.history.iter().filter(|record| !record.is_for(node) && !record.unfences());
        of_others.filter_map(FencingRecord::succeeded_at).max()
    }

    /// The last daemon of a node that has joined.
    #[must_use]
    pub fn daemon(&self, node: &str) -> Option<&JoinedDaemon> {
        self.daemons.get(node)
    }

    /// Whether a node was fenced since its last daemon has joined.
    pub fn is_fenced(&self, node: &str) -> bool {
        self.daemon(node).is_some_and(|daemon| self.fenced_runs.contains(&daemon.run))
    }

    /// The names of all such nodes.
    pub(crate) fn fenced_nodes(&self) -> impl Iterator<Item = &String> {
        self.daemons.keys().filter(|node| self.is_fenced(node))
    }

    /// The names of the nodes that have not been online since they were fenced.
    pub fn away(&self) -> impl Iterator<Item = &String> {
        self.away.iter()
    }

    pub(crate) fn doubted(&self) -> impl Iterator<Item = &String> {
        self.doubted.iter()
    }

    /// Whether a node is being fenced.
    pub(crate) fn is_fencing(&self, node: &str) -> bool {
        self.active.iter().any(|fencing| !fencing.record.unfences() && fencing.record.is_for(node))
    }

    pub(super) fn deadlines(&mut self) -> impl Iterator<Item = &mut Deadline> {
        self.active.iter_mut().filter_map(|fencing| fencing.activity.deadline_mut())
    }

    pub(super) fn apply(&mut self, change: &FencingChange) {
        match change {
            FencingChange::Progressed(fencing) => match self.active.iter_mut().find(|known| known.record.id == fencing.record.id)
            {
                Some(known) => known.clone_from(fencing),
                None => self.active.push((**fencing).clone()),
            },
            FencingChange::Ended(record) => {
                self.active.retain(|fencing| fencing.record.id != record.id);
                if record.succeeded_at().is_some() {
                    self.doubted.retain(|node| !record.is_for(node));
                }
                self.history.push((**record).clone());
                self.trim_history();
            }
            FencingChange::Fenced(node) => {
                self.fenced_runs.extend(self.daemons.get(node).map(|daemon| daemon.run.clone()));
                self.note_absence(node);
            }
            FencingChange::WatchdogExpired(node) => self.note_absence(node),
            FencingChange::Returned(node) => {
                self.away.remove(node);
            }
            FencingChange::Doubted(node) => {
                self.doubted.insert(node.clone());
            }
            FencingChange::Inquired { node, .. } => {
                self.doubted.remove(node);
            }
            FencingChange::HistoryCleared(node) => {
                self.history.retain(|record| node.as_ref().is_some_and(|node| !record.is_for(node)));
            }
        }
    }

    /// Notes that a node has not been online since it was fenced.
    pub(super) fn note_absence(&mut self, node: &str) {
        self.away.insert(node.to_owned());
    }

    fn trim_history(&mut self) {
        self.history.drain(..self.history.len().saturating_sub(HISTORY));
    }

    /// Adds what another partition knows.
    pub(super) fn merge(&mut self, theirs: &Self) {
        self.fenced_runs.extend(theirs.fenced_runs.iter().cloned());
        let active: BTreeSet<FencingId> = self.active.iter().map(|fencing| fencing.record.id.clone()).collect();
        let ended: BTreeMap<FencingId, usize> = self.history.iter().map(|record| record.id.clone()).zip(0..).collect();
        for record in theirs.history.iter().filter(|record| !active.contains(&record.id)) {
            match ended.get(&record.id) {
                Some(&index) if record.succeeded_at().is_some() => self.history[index] = record.clone(),
                Some(_) => {}
                None => self.history.push(record.clone()),
            }
        }
        self.history.sort_by_key(|record| record.end.as_ref().map(|end| end.at));
        self.trim_history();
        // What their scheduler wanted is out of date now, unless a device is already at work.
        let is_new = |id: &FencingId| !active.contains(id) && !ended.contains_key(id);
        let needed = theirs.active.iter().filter(|fencing| is_new(&fencing.record.id) && !fencing.can_be_planned_again());
        self.active.extend(needed.cloned());
    }

    /// Notes the daemons that begin a term, by the names of their nodes. `ended` has the calls of devices whose results are
    /// still to be told, with their callers.
    pub fn note_joins(&mut self, joined: BTreeMap<String, JoinedDaemon>, ended: &BTreeSet<(CallId, String)>) {
        for fencing in &mut self.active {
            if let Some(daemon) = joined.get(&fencing.record.target) {
                let known = self.daemons.get(&fencing.record.target);
                let is_new_run = known.is_none_or(|known| known.run != daemon.run);
                // A first known boot may be the one that the device has yet to end. Then the node is lost, and is fenced again.
                let is_other_boot = daemon.boot.is_some() && known.is_none_or(|known| known.boot != daemon.boot);
                fencing.has_new_boot |= is_other_boot && daemon.runs_nothing;
                fencing.note_join_of_target(is_new_run, daemon.runs_nothing, ended);
            }
        }
        self.daemons.extend(joined);
        let runs: BTreeSet<&String> = self.daemons.values().map(|daemon| &daemon.run).collect();
        self.fenced_runs.retain(|run| runs.contains(run));
    }

    /// Lets each wait for the watchdog of a lost node begin anew.
    pub fn renew_waits_for_watchdogs(&mut self) {
        self.active.iter_mut().for_each(Fencing::renew_wait_for_watchdog);
    }
}
