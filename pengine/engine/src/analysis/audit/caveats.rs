//! Gaps in the configuration that may do harm even if no scenario shows it.

use super::monitors::Unnoticed;
use super::premises::Premises;
use crate::analysis::careful::KeptPlace;
use crate::analysis::fencing::{FenceSetup, lacks_watchdog};
use crate::analysis::membership::never_joined;
use crate::analysis::readiness::Unready;
use crate::analysis::redundancy::{Fitness, Redundancy};
use crate::analysis::votes::VoteTrouble;
use crate::cib::{Cib, ElementRef};
use crate::model::{Cluster, NodeId, Settings};
use crate::read::constraints;
use crate::schedule::Snapshot;

/// A gap in the configuration. The scenarios take it into account, but it may do more harm when services run elsewhere.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Caveat {
    /// No device can fence these nodes.
    Unfenceable(Vec<String>),
    /// These services have no monitor for a role that they have.
    Unmonitored(Vec<String>),
    /// Why no device can fence the first of the nodes in [`Caveat::Unfenceable`].
    #[non_exhaustive]
    Obstacles {
        /// The node.
        node: String,
        /// The devices, each with the reason why it doesn't help.
        devices: Vec<(String, String)>,
    },
    /// Pacemaker has a watchdog timeout, and no sbd.
    NoWatchdog,
    /// These nodes have never been members, so they may have no votes.
    NeverJoined(Vec<String>),
    /// These nodes have never been members, and corosync doesn't know them.
    Leftovers(Vec<String>),
    /// A user of storage lacks its constraints, as this message of `check` says.
    UntiedStorage(String),
    /// These replicas run, but can't take over from their primary.
    #[non_exhaustive]
    UnfitReplicas {
        /// The primitive.
        resource: String,
        /// Their nodes.
        nodes: Vec<String>,
    },
    /// A node has found that it couldn't start a resource.
    Unready(Unready),
    /// Something is wrong with the votes.
    Votes(VoteTrouble),
    /// Even without a failure, the cluster has to keep a resource in place.
    KeptPlace(KeptPlace),
}

impl Caveat {
    /// Whether the verdict can't be believed without it.
    pub(crate) fn is_grave(&self) -> bool {
        !matches!(self, Self::Unmonitored(_) | Self::Obstacles { .. } | Self::Leftovers(_) | Self::KeptPlace(_))
    }
}

/// What the layers below the scheduler may do to the results.
pub(super) fn below_scheduler(cib: &Cib, cluster: &Cluster, premises: &Premises, now: i64) -> Vec<Caveat> {
    let names = |nodes: Vec<NodeId>| {
        Some(Vec::from_iter(nodes.into_iter().map(|node| cluster[node].name.clone()))).filter(|all| !all.is_empty())
    };
    let absent = match (premises.knows_voters(), premises.quorum) {
        (true, _) => names(premises.leftovers(cib, cluster)).map(Caveat::Leftovers),
        (false, None) => names(never_joined(cib, cluster)).map(Caveat::NeverJoined),
        (false, Some(_)) => None,
    };
    #[cfg(feature = "check")]
    let storage = crate::analysis::check::untied_storage(cib, cluster, now);
    #[cfg(not(feature = "check"))]
    let (storage, _) = (Vec::new(), now);
    let watchdog = lacks_watchdog(cib, &cluster.options).then_some(Caveat::NoWatchdog);
    let votes = VoteTrouble::of(cib, cluster).filter(|trouble| !trouble.is_of_lost_quorum() && !trouble.is_expected());
    watchdog
        .into_iter()
        .chain(votes.map(Caveat::Votes))
        .chain(absent)
        .chain(storage.into_iter().map(Caveat::UntiedStorage))
        .collect()
}

pub(super) fn all(setup: Option<&FenceSetup>, unnoticed: &Unnoticed) -> Vec<Caveat> {
    let nodes: Vec<String> = setup.into_iter().flat_map(FenceSetup::unfenceable_nodes).map(str::to_owned).collect();
    let services: Vec<String> = unnoticed.services().into_iter().cloned().collect();
    let obstacles = setup.zip(nodes.first()).and_then(|(setup, node)| {
        let devices = setup.lasting_obstacles(node);
        (!devices.is_empty()).then(|| Caveat::Obstacles { node: node.clone(), devices })
    });
    let unfenceable = (!nodes.is_empty()).then_some(Caveat::Unfenceable(nodes));
    let unmonitored = (!services.is_empty()).then_some(Caveat::Unmonitored(services));
    unfenceable.into_iter().chain(obstacles).chain(unmonitored).collect()
}

/// While another replica could take over, no single failure shows an unfit one.
pub(super) fn unfit_replicas(cib: &Cib, settings: &Settings) -> Vec<Caveat> {
    let mut resources = cib.resources().into_iter().flat_map(ElementRef::children);
    if !resources.any(|resource| matches!(resource.name(), "clone" | "master" | "bundle")) {
        return Vec::new();
    }
    let mut run = Snapshot::read(cib, settings).run;
    constraints::read(&mut run);
    let caveat = |redundancy: Redundancy| {
        let nodes = Vec::from_iter(redundancy.those(Fitness::Unfit));
        (!nodes.is_empty()).then_some(Caveat::UnfitReplicas { resource: redundancy.resource, nodes })
    };
    Redundancy::all(&run).into_iter().filter_map(caveat).collect()
}
