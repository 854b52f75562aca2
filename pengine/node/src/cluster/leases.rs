//! Keeps two nodes from both telling a load balancer that they have the same service (NODE-85).
//!
//! A node that is fenced by its power says nothing afterwards, so it needs nothing of this. One that only loses its storage goes on, and may
//! never learn of its fencing. It can't tell its own isolation from the pause in which corosync waits for another node, and must not refuse
//! in that pause. So it says yes only under a lease that outlasts such a pause, and whoever takes a service over waits for that lease.

use std::collections::{BTreeMap, BTreeSet};

use pengine::fencing::FenceSetup;
use pengine::{Settings, base_name};
use pengine_controller::core::{Agent, AgentClass, Command, Now, may_have_rival};
use pengine_controller::worker::{Service, Unavailable};

use super::ClusterNode;
use crate::message::Message;
use crate::term::{NodeId, Term};

/// How often a lease is renewed, in milliseconds.
const RENEWAL_MS: u64 = 500;
/// How much longer than corosync's pause a lease lasts, in milliseconds: for two renewals before the pause, and a new term after it.
const MARGIN_MS: u64 = 2 * RENEWAL_MS + 2_000;
/// For how long after a health check the lease is renewed, in milliseconds.
const WANTED_MS: u64 = 60_000;
/// For how long the first health checks wait for the lease, in milliseconds.
const FIRST_WAIT_MS: u64 = 1_000;

/// The `admin_epoch` and the `epoch` of a configuration.
type Epochs = (u32, u32);

/// This node's lease, and what it knows of those of the others. All moments are in milliseconds.
#[derive(Debug, Clone, Default)]
pub(super) struct Leases {
    /// When the first and the last of the recent health checks came.
    asked: Option<(u64, u64)>,
    own_until_ms: u64,
    /// When the renewal was sent that has not come back yet.
    sent_ms: Option<u64>,
    /// When the last one was sent that has come back in this term.
    returned_ms: Option<u64>,
    of_others: BTreeMap<NodeId, u64>,
    /// The primitives that this node has started or promoted after the loss of another, with the end of that one's lease.
    taken_over: BTreeMap<NodeId, (u64, BTreeSet<String>)>,
    /// The result of [`FenceSetup::power_agents`], and the version of the configuration that it is for.
    power_agents: Option<(Epochs, Option<Vec<Agent>>)>,
    /// The members of corosync during the last renewal in a term.
    ring: BTreeSet<String>,
    /// When this daemon began, in seconds since the epoch.
    began_s: i64,
}

impl Leases {
    pub(super) fn new(now: Now) -> Self {
        Self { began_s: now.epoch_s, ..Self::default() }
    }

    /// Must be called when a term or a join ends. A renewal from before may come back although no other node has got it, so it doesn't count.
    pub(super) fn forget_renewals(&mut self) {
        (self.sent_ms, self.returned_ms) = (None, None);
    }

    /// The rest of the leases of the other nodes, for those that join and have not heard of them.
    pub(super) fn rests(&self, now_ms: u64) -> BTreeMap<NodeId, u64> {
        self.of_others.iter().filter(|&(_, &until_ms)| until_ms > now_ms).map(|(&id, until_ms)| (id, until_ms - now_ms)).collect()
    }

    /// When the next renewal is due. The first two of a term follow each other at once.
    fn deadline(&self) -> Option<u64> {
        let (_, last_ms) = self.asked.filter(|_| self.sent_ms.is_none())?;
        let due_ms = match self.returned_ms {
            Some(returned_ms) if self.own_until_ms > returned_ms + MARGIN_MS => returned_ms + RENEWAL_MS,
            _ => 0,
        };
        (due_ms < last_ms + WANTED_MS).then_some(due_ms)
    }
}

impl ClusterNode {
    /// Answers a health check.
    pub(crate) fn serves(&mut self, service: &Service, now: Now) -> Result<(), Unavailable> {
        let may_act = self.view.quorum || self.replica.document().has_quorum_policy(&["ignore"]);
        if !may_act || self.banishment.is_some() || !self.heartbeats.is_connected(now.monotonic_ms, &self.corosync) {
            return Err(Unavailable::Unsure);
        }
        let primitives = self.worker.own().serves(service, self.replica.document(), now)?;
        for (until_ms, taken) in self.leases.taken_over.values() {
            if *until_ms > now.monotonic_ms && !taken.is_disjoint(&primitives) {
                return Err(Unavailable::TakingOver);
            }
        }
        if self.may_outlast_fencing(now) { self.check_lease(now) } else { Ok(()) }
    }

    fn check_lease(&mut self, now: Now) -> Result<(), Unavailable> {
        let now_ms = now.monotonic_ms;
        let recent = self.leases.asked.filter(|&(_, last_ms)| now_ms < last_ms + WANTED_MS);
        let first_ms = recent.map_or(now_ms, |(first_ms, _)| first_ms);
        self.leases.asked = Some((first_ms, now_ms));
        // The daemon before this one has taken with it what it knew of the fenced node's lease.
        let fenced_s = self.replica.shared().fencing.last_success_beside(&self.settings.node);
        let lease_s = i64::try_from(self.lease_ms().div_ceil(1000)).unwrap_or(i64::MAX);
        if fenced_s.is_some_and(|at| at <= self.leases.began_s && (at..=at.saturating_add(lease_s)).contains(&now.epoch_s)) {
            Err(Unavailable::TakingOver)
        } else if may_have_rival(self.replica.document(), &self.corosync, &self.node_list) {
            Err(Unavailable::Contested)
        } else if now_ms < self.leases.own_until_ms {
            Ok(())
        } else if now_ms < first_ms + FIRST_WAIT_MS {
            Err(Unavailable::Unconfirmed)
        } else {
            Err(Unavailable::Unsure)
        }
    }

    /// Whether this node may still be on when it has been fenced. An agent that can reboot a node controls its power, unless it also
    /// unfences.
    fn may_outlast_fencing(&mut self, now: Now) -> bool {
        let version = (self.replica.version().admin_epoch, self.replica.version().epoch);
        self.leases.power_agents.take_if(|(known, _)| *known != version);
        let (_, agents) = self.leases.power_agents.get_or_insert_with(|| {
            let setup = FenceSetup::read(self.replica.document().cib(), &Settings { now: now.epoch_s, ..Settings::default() });
            let agent = |name: &str| Agent { class: AgentClass::Stonith, provider: None, name: name.to_owned() };
            (version, setup.power_agents(&self.settings.node).map(|names| names.into_iter().map(agent).collect()))
        });
        let Some(agents) = agents else { return true };
        // After its start, a daemon has no meta-data until it calls the agent. Refusing for that would make each restart costly.
        let mut known = agents.iter().filter_map(|agent| self.worker.own().metadata_of(agent));
        known.any(|metadata| !metadata.offers("reboot") || metadata.actions.iter().any(|action| action.automatic))
    }

    /// A quorum device can make the pause much longer. Waiting for that would delay every takeover by as much.
    fn lease_ms(&self) -> u64 {
        self.corosync.token_ms + self.corosync.consensus_ms + MARGIN_MS
    }

    pub(super) fn lease_deadline(&self) -> Option<u64> {
        self.leases.deadline().filter(|_| self.term().is_some() || self.has_same_ring())
    }

    /// Whether only daemons have come or gone since the last term. A join lasts as long as one of them hangs, and messages still reach all.
    fn has_same_ring(&self) -> bool {
        !self.leases.ring.is_empty() && self.leases.ring == self.corosync.members
    }

    /// Whether a renewal that has come back in a batch of this term has reached all who could take a service over.
    pub(super) fn counts_as_renewal(&self, term: Option<Term>) -> bool {
        term == self.term() && (term.is_some() || self.has_same_ring())
    }

    pub(super) fn renew_lease(&mut self) {
        if self.lease_deadline().is_some_and(|due_ms| due_ms <= self.now.monotonic_ms) {
            self.leases.sent_ms = Some(self.now.monotonic_ms);
            self.leases.ring = self.corosync.members.clone();
            self.outgoing.leases.insert(self.id, self.lease_ms());
            self.outgoing.push(Message::Heartbeat);
        }
    }

    /// Tells the others that this node answers no more health checks, so that they needn't wait for its lease.
    pub(super) fn give_up_lease(&mut self) {
        if self.leases.asked.take().is_some() {
            self.leases.own_until_ms = 0;
            self.outgoing.leases.insert(self.id, 0);
            self.outgoing.push(Message::Heartbeat);
        }
    }

    /// Handles the leases that a batch tells of, each with its length. `is_of_term` is the result of [`Self::counts_as_renewal`].
    pub(super) fn note_leases(&mut self, from: NodeId, leases: &BTreeMap<NodeId, u64>, is_of_term: bool) {
        let now_ms = self.now.monotonic_ms;
        for (&id, &lease_ms) in leases {
            if id != self.id && id == from && lease_ms == 0 {
                self.leases.of_others.remove(&id);
                self.leases.taken_over.remove(&id);
            } else if id != self.id {
                // The holder counts from its sending, which was earlier.
                let until_ms = self.leases.of_others.entry(id).or_default();
                *until_ms = (*until_ms).max(now_ms.saturating_add(lease_ms));
            } else if from == self.id && is_of_term && lease_ms > 0 {
                // A node can get its own message although nobody else does. But it sends the next one only in a later round of
                // corosync's token, and by then all have the first. So a renewal counts only once the next one is back.
                let confirmed_ms = std::mem::replace(&mut self.leases.returned_ms, self.leases.sent_ms.take());
                self.leases.own_until_ms = self.leases.own_until_ms.max(confirmed_ms.map_or(0, |sent_ms| sent_ms + lease_ms));
            }
        }
    }

    /// Notes a command that may take a service over from a node whose lease has not ended.
    pub(super) fn note_takeover(&mut self, command: &Command) {
        let Some(operation) = command.operation().filter(|operation| matches!(operation.action.as_str(), "start" | "promote"))
        else {
            return;
        };
        let now_ms = self.now.monotonic_ms;
        self.leases.of_others.retain(|_, until_ms| *until_ms > now_ms);
        self.leases.taken_over.retain(|_, (until_ms, _)| *until_ms > now_ms);
        for (&id, &until_ms) in &self.leases.of_others {
            if self.replica.document().online_members().iter().all(|member| member.id != id.to_string()) {
                let (held_until_ms, primitives) = self.leases.taken_over.entry(id).or_default();
                *held_until_ms = until_ms;
                primitives.insert(base_name(&operation.resource).to_owned());
            }
        }
    }
}
