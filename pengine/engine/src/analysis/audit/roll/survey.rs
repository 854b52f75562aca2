//! What a cluster provides at one moment, and what it lacks of that later.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::super::premises::Premises;
use super::super::services::Services;
use super::TrialMove;
use crate::analysis::redundancy::{Fitness, Redundancy};
use crate::cib::Cib;
use crate::model::{SchedulerState, Settings};
use crate::read::constraints;
use crate::schedule::Snapshot;

/// The services that are meant to run, without fence devices.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Survey {
    pub(crate) services: BTreeMap<String, Presence>,
}

/// Where a service is active.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default))]
pub(crate) struct Presence {
    pub nodes: BTreeSet<String>,
    pub primaries: BTreeSet<String>,
    /// The nodes whose instances are promoted, or could be.
    candidates: BTreeSet<String>,
    /// It is meant to have several replicas that could take over, and has none.
    lacks_successor: bool,
    /// The time in which the monitors of all roles of a promotable clone run once.
    score_age_ms: u32,
    /// It may be down while a node is away.
    is_dispensable: bool,
    /// It connects a remote node. Users notice only what runs there.
    pub is_connection: bool,
}

/// How a service is worse off than before.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lack {
    /// The service.
    pub service: String,
    /// What it lacks.
    pub kind: LackKind,
}

/// What a service lacks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LackKind {
    /// It is still active on the node that should be empty.
    Departure,
    /// It is not active on the node that it should move to.
    Arrival,
    /// It runs nowhere.
    Place,
    /// It has no promoted instance.
    Primary,
    /// It has fewer instances.
    Instance,
    /// Fewer of its instances could be promoted.
    Candidate,
    /// No replica could take over from its primary.
    Successor,
}

impl LackKind {
    /// Whether it ends when a replica has caught up, which may take long.
    #[must_use]
    pub fn is_of_replication(self) -> bool {
        matches!(self, Self::Candidate | Self::Successor)
    }

    /// Whether users notice it.
    #[must_use]
    pub fn is_outage(self) -> bool {
        matches!(self, Self::Place | Self::Primary)
    }
}

impl Survey {
    /// The services of a CIB. The premises say whose loss is accepted.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings, premises: &Premises) -> Self {
        Self::of_run(&mut Snapshot::read(cib, settings).run, premises)
    }

    pub(super) fn of_run(run: &mut SchedulerState<'_>, premises: &Premises) -> Self {
        constraints::read(run);
        let (cluster, all) = (&run.cluster, Services::in_cluster(&run.cluster));
        let accepted = premises.accepted_services(cluster);
        let owned = |nodes: BTreeSet<&str>| nodes.into_iter().map(str::to_owned).collect();
        let presence = |service: &String| Presence {
            nodes: owned(all.nodes(service)),
            primaries: owned(all.primaries(service)),
            is_dispensable: accepted.contains(service),
            is_connection: all.is_connection(service),
            ..Presence::default()
        };
        let names = all.names().filter(|service| !all.is_fence_device(service));
        let mut services: BTreeMap<_, _> = names.map(|service| (service.clone(), presence(service))).collect();
        for redundancy in Redundancy::all(run) {
            let Some(presence) = services.get_mut(&redundancy.resource) else { continue };
            presence.candidates = &redundancy.those(Fitness::Primary) | &redundancy.those(Fitness::Candidate);
            presence.score_age_ms = redundancy.score_age_ms;
            // With two instances, no node could ever be patched without that.
            presence.lacks_successor = redundancy.lacks_candidate() && redundancy.planned > 1;
        }
        Self { services }
    }

    /// Whether the service may be down while a node is away.
    #[must_use]
    pub fn is_dispensable(&self, service: &str) -> bool {
        self.services.get(service).is_some_and(|presence| presence.is_dispensable)
    }

    /// Expects no more instances on a node, because it is lost. A service that ran only there must still run somewhere.
    pub fn forget_instances_on(&mut self, node: &str) {
        for presence in self.services.values_mut().filter(|presence| presence.nodes.len() > 1) {
            presence.nodes.remove(node);
            presence.candidates.remove(node);
        }
    }

    /// What is lacking while a node should be empty.
    #[must_use]
    pub fn lacks_without(&self, node: &str, before: &Self) -> Vec<Lack> {
        self.compare(before, |now, before| {
            let outage = now.outage(before).filter(|_| !now.is_dispensable && !now.is_connection);
            let successor =
                (now.lacks_successor && !before.lacks_successor && !now.is_dispensable).then_some(LackKind::Successor);
            now.nodes.contains(node).then_some(LackKind::Departure).or(outage).or(successor)
        })
    }

    /// What is lacking while all should be as before.
    #[must_use]
    pub fn lacks(&self, before: &Self) -> Vec<Lack> {
        self.compare(before, |now, before| {
            let instance = (now.nodes.len() < before.nodes.len()).then_some(LackKind::Instance);
            let candidate = (now.candidates.len() < before.candidates.len()).then_some(LackKind::Candidate);
            now.outage(before).or(instance).or(candidate)
        })
    }

    /// What is lacking while a trial should have moved its resource. A replica that it has moved may still be catching up.
    #[must_use]
    pub fn lacks_after(&self, trial: &TrialMove, before: &Self) -> Vec<Lack> {
        let mut lacks = self.lacks(before);
        lacks.retain(|lack| !lack.kind.is_of_replication());
        let is_absent = |service: &&String| self.services.get(*service).is_some_and(|now| !now.nodes.contains(&trial.node));
        lacks.extend(
            trial.services.iter().filter(is_absent).map(|service| Lack { service: service.clone(), kind: LackKind::Arrival }),
        );
        lacks
    }

    /// How old the promotion scores of a node can be. The primary's monitor may set them, so a replica that has just started can still have
    /// its score from before it stopped.
    #[must_use]
    pub fn age_of_scores(&self, node: &str) -> Duration {
        let ages = self.services.values().filter(|presence| presence.nodes.contains(node)).map(|presence| presence.score_age_ms);
        Duration::from_millis(ages.max().unwrap_or(0).into())
    }

    /// How many primaries a node has, and how many services run only there.
    pub(super) fn burden(&self, node: &str) -> (usize, usize) {
        let own = || self.services.values().filter(|presence| presence.nodes.contains(node) && !presence.is_connection);
        (
            own().filter(|presence| presence.primaries.contains(node)).count(),
            own().filter(|presence| presence.nodes.len() == 1).count(),
        )
    }

    /// A service that somebody has stopped or deleted meanwhile lacks nothing.
    fn compare(&self, before: &Self, lack: impl Fn(&Presence, &Presence) -> Option<LackKind>) -> Vec<Lack> {
        let new = Presence::default();
        let of_service = |(service, now): (&String, &Presence)| {
            Some(Lack { service: service.clone(), kind: lack(now, before.services.get(service).unwrap_or(&new))? })
        };
        self.services.iter().filter_map(of_service).collect()
    }
}

impl Presence {
    fn outage(&self, before: &Self) -> Option<LackKind> {
        if self.nodes.is_empty() && !before.nodes.is_empty() {
            return Some(LackKind::Place);
        }
        (self.primaries.is_empty() && !before.primaries.is_empty()).then_some(LackKind::Primary)
    }
}
