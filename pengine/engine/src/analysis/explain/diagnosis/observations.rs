//! What the input shows of the layers below the scheduler: corosync, the agents and the fence devices.

use std::collections::BTreeSet;

use super::super::context::ExplainContext;
use super::{Chain, Fact, FailureNote, Lever, NodeEvent, Suspicion};
use crate::agent::{Failed, RISKY_BIND_MOUNT, Reading, is_risky_bind_mount, is_state_attribute, state_reading};
use crate::analysis::careful::{AvoidableLoss, KeptPlace, Policy, is_of_pengined};
use crate::analysis::fencing::{callers, lacks_watchdog};
use crate::analysis::membership::{has_no_coordinator, never_joined, twin_of};
use crate::analysis::readiness::Unready;
use crate::analysis::record::{AWAITED_DAEMON, Entry, nodes_with_attribute};
use crate::analysis::redundancy::{Fitness, Redundancy};
use crate::analysis::votes::VoteTrouble;
use crate::analysis::wanted::ReplicaIssue;
use crate::cib::{ConfiguredResource, ElementRef, NoQuorumPolicy};
use crate::model::{Cluster, NodeId, Pin, PinReason, ResourceId, Role};
use crate::read::history::matching::base_name;

/// Something that no decision of the scheduler tells, and that may be the real cause.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Observation {
    /// Nobody runs the scheduler, so its decisions mean nothing.
    NoCoordinator,
    /// The resource would run if others were placed differently.
    Avoidable(AvoidableLoss),
    /// The placer has chosen the nodes of a clone.
    Replicas { resource: String, pin: Pin },
    /// The cluster has ended a loop.
    KeptPlace(KeptPlace),
    /// Replicas are missing, or wait for their minimum.
    ReplicaIssue(ReplicaIssue),
    /// The configuration relies on a watchdog that isn't there.
    NoWatchdog,
    /// There is no quorum, although corosync could grant it. These nodes have not been there since the cluster began.
    WaitsForAll { absent: Vec<String>, may_lack_two_node: bool },
    /// What is wrong with the votes, if they are known. Otherwise the variants before and after this one are the guesses.
    Votes(VoteTrouble),
    /// A node couldn't start the resource, or one that runs with it.
    Unready(Unready),
    /// One of two nodes has lost the quorum with the other.
    NoQuorumAlone,
    /// `pengined` goes on without quorum, but refuses changes of the configuration.
    RefusesChanges,
    /// Corosync has lost a node. Under `pengined`, the CIB looks the same if only the node's daemon has exited.
    LostToken { node: String, may_be_daemon: bool },
    /// A node was lost in the middle of an operation.
    Interrupted { node: String, resource: String, operation: String, reading: Option<&'static Reading> },
    /// A configured node has never been a member. `twin` is an online node with the same host name.
    NeverJoined { node: String, twin: Option<String> },
    /// Each device that could fence a node has failed.
    FailedDevices { node: String, devices: Vec<String> },
    /// The attributes in which an agent keeps its state, by node. With a reading, it holds back an instance on purpose.
    AgentState { nodes: Vec<(String, Vec<(String, String)>)>, reading: Option<&'static Reading> },
    /// The replicas on these nodes can't take over. `alone` is the node of the primary, if no other replica can either.
    UnfitReplicas { resource: String, nodes: Vec<String>, alone: Option<String> },
    /// What the failure of a resource usually means.
    KnownFailure { resource: String, reading: &'static Reading },
    /// The setting behind a change or a wait.
    Lever(Lever),
    /// These devices only cut a node off from its disks, and nothing resets it.
    OnlyStorageFencing { devices: Vec<String> },
    /// A live migration has failed while its source was shutting down.
    MigrationAtShutdown { resource: String, node: String },
    /// The nodes, each with the online nodes that can fence it. `stopped` is the explained device, if it doesn't run and is still used.
    Fencers { targets: Vec<(String, Vec<String>)>, stopped: Option<String> },
}

impl ExplainContext<'_, '_> {
    /// The observations about a resource, which has these causes.
    pub(super) fn observations(&self, resource: ResourceId, chains: &[Chain]) -> Vec<Observation> {
        let mut found = self.of_cluster();
        if found.contains(&Observation::NoCoordinator) {
            return found;
        }
        let cluster = &self.run.cluster;
        let mut concerned = vec![resource];
        for chain in chains {
            let (observation, named) = match &chain.fact {
                Fact::Failure { resource, node, failure, is_over: false, .. } => {
                    (self.of_failure(resource, node, failure), Some(resource))
                }
                Fact::Node { node, event: NodeEvent::Lost | NodeEvent::ManagerGone } => {
                    let node = cluster.node_named(node);
                    found.extend(node.into_iter().flat_map(|node| self.interrupted(node)));
                    (node.and_then(|node| self.failed_devices(node)), None)
                }
                Fact::Node { node, event: NodeEvent::NeverSeen } => {
                    (cluster.node_named(node).and_then(|node| self.absence(node)), None)
                }
                Fact::NoPrimary { resource, .. } | Fact::PromotionScore { resource, .. } => (None, Some(resource)),
                _ => (None, None),
            };
            found.extend(observation);
            concerned.extend(named.and_then(|name| self.resource(name).ok()));
        }
        let tops: BTreeSet<ResourceId> = concerned.into_iter().map(|at| cluster.top_of(at)).collect();
        found.extend(tops.into_iter().filter_map(|top| self.agent_state(top)));
        found.extend(self.unfit_replicas(resource));
        let together =
            BTreeSet::from_iter(cluster.leaves(cluster.top_of(resource)).into_iter().map(|leaf| &cluster[leaf].xml_id));
        let unready = Unready::relevant(self.run).into_iter().filter(|unready| together.contains(&unready.resource));
        found.extend(unready.map(Observation::Unready));
        // A resource that is down may lack the room that a kept one takes.
        let is_concerned = |place: &KeptPlace| together.contains(&place.resource) || !cluster.is_active(resource);
        found.extend(KeptPlace::occupied(self.run).into_iter().filter(is_concerned).map(Observation::KeptPlace));
        found.extend(self.levers(resource, chains).into_iter().map(Observation::Lever));
        let down = Vec::from_iter(
            cluster.leaves(resource).into_iter().filter(|&leaf| cluster[leaf].assigned.is_none()).map(|leaf| &cluster[leaf].id),
        );
        found.extend(self.schedule.avoidable_loss(&down).map(Observation::Avoidable));
        let top = cluster.top_of(resource);
        if cluster.replica_rules(top).has_any() {
            found.extend(ReplicaIssue::of(self.run, top).into_iter().map(Observation::ReplicaIssue));
        }
        found.extend(self.placed_replicas(top));
        if cluster[resource].fencing_device {
            let is_stopped = !cluster.is_active(resource);
            found.extend(
                cluster.node_order.iter().find(|&&node| !cluster[node].online).and_then(|&node| self.only_storage_fencing(node)),
            );
            found.extend(self.fencers(&cluster.node_order, is_stopped.then(|| cluster[resource].xml_id.as_str())));
        }
        let mut distinct = Vec::new();
        for observation in found {
            distinct.extend((!distinct.contains(&observation)).then_some(observation));
        }
        distinct
    }

    fn placed_replicas(&self, top: ResourceId) -> Option<Observation> {
        let clone = Some(&self.run[top]).filter(|resource| resource.is_clone())?;
        let pin = self.run.precautions.pins.get(&clone.id).filter(|pin| pin.reason != PinReason::Stays)?;
        let resource = self.run[*clone.children.first()?].xml_id.clone();
        Some(Observation::Replicas { resource, pin: pin.clone() })
    }

    /// The observations about a node, which has these causes.
    pub(super) fn observations_of_node(&self, id: NodeId, chains: &[Chain]) -> Vec<Observation> {
        let (mut found, node) = (self.of_cluster(), &self.run[id]);
        if found.contains(&Observation::NoCoordinator) {
            return found;
        }
        let interrupted = self.interrupted(id);
        let is_lost =
            |chain: &Chain| matches!(&chain.fact, Fact::Node { node: lost, event: NodeEvent::Lost } if *lost == node.name);
        let is_explained = interrupted.iter().any(|one| matches!(one, Observation::Interrupted { reading: Some(_), .. }));
        found.extend(interrupted);
        let is_paused = || nodes_with_attribute(self.run.cib, AWAITED_DAEMON).contains(&node.name);
        if chains.iter().any(is_lost) && !node.is_remote_kind() && !is_explained && !is_paused() {
            let may_be_daemon = Policy::of(self.run.cib) == Policy::Careful;
            found.push(Observation::LostToken { node: node.name.clone(), may_be_daemon });
        }
        found.extend(self.absence(id).into_iter().chain(self.failed_devices(id)));
        found.extend(
            Unready::relevant(self.run).into_iter().filter(|unready| unready.node == node.name).map(Observation::Unready),
        );
        found.extend(self.levers_of_nodes(chains).map(Observation::Lever));
        found.extend((!node.online || node.unclean).then(|| self.only_storage_fencing(id)).flatten());
        // The waits tell of a node that has to be fenced now.
        found.extend(self.fencers(&[id], None).filter(|_| node.online && !node.unclean));
        found
    }

    fn only_storage_fencing(&self, id: NodeId) -> Option<Observation> {
        let setup = self.run.cluster.options.fencing_enabled.then(|| self.fence_setup())?;
        let devices = setup.ways(&self.run[id].name).into_iter().next().filter(|_| !self.run.cluster.options.have_watchdog)?;
        devices.iter().all(|device| setup.unfences(device)).then_some(Observation::OnlyStorageFencing { devices })
    }

    fn absence(&self, id: NodeId) -> Option<Observation> {
        let cluster = &self.run.cluster;
        let twin = twin_of(cluster, id).filter(|&twin| cluster[twin].online).map(|twin| self.node_name(twin));
        let is_absent = (cluster.has_quorum || twin.is_some()) && never_joined(self.run.cib, cluster).contains(&id);
        is_absent.then(|| Observation::NeverJoined { node: self.node_name(id), twin })
    }

    fn failed_devices(&self, id: NodeId) -> Option<Observation> {
        let (cluster, node) = (&self.run.cluster, &self.run[id]);
        let setup = (node.unclean && cluster.options.fencing_enabled).then(|| self.fence_setup())?;
        let has_failed = |device: &&String| {
            let Ok(device) = self.resource(device) else { return false };
            let mut others = cluster.node_order.iter().filter(|&&other| other != id && cluster[other].online);
            let works = cluster[device].active_on.iter().any(|&at| cluster[at].online) && !cluster[device].failed;
            !works && others.any(|&other| self.last_failure(device, other).is_some())
        };
        let ways = setup.ways(&node.name);
        let devices: Option<BTreeSet<String>> = ways.iter().map(|way| way.iter().find(has_failed).cloned()).collect();
        let devices = devices.filter(|devices| !devices.is_empty() && !setup.falls_back_on_watchdog(&node.name))?;
        Some(Observation::FailedDevices { node: node.name.clone(), devices: Vec::from_iter(devices) })
    }

    fn of_cluster(&self) -> Vec<Observation> {
        let (cib, cluster) = (self.run.cib, &self.run.cluster);
        let mut found = Vec::from_iter(lacks_watchdog(cib, &cluster.options).then_some(Observation::NoWatchdog));
        let goes_on = matches!(cluster.options.no_quorum_policy, NoQuorumPolicy::Ignore | NoQuorumPolicy::Freeze);
        found.extend((!cluster.has_quorum && goes_on && is_of_pengined(cib)).then_some(Observation::RefusesChanges));
        let heeds_quorum = cluster.options.no_quorum_policy != NoQuorumPolicy::Ignore;
        if has_no_coordinator(cib) {
            found.insert(0, Observation::NoCoordinator);
        } else if let Some(trouble) = VoteTrouble::of(cib, cluster).filter(|trouble| heeds_quorum && !trouble.is_expected()) {
            found.push(match trouble {
                VoteTrouble::AwaitsAll(tally) => Observation::WaitsForAll { absent: tally.absent, may_lack_two_node: false },
                trouble => Observation::Votes(trouble),
            });
        } else if !cluster.has_quorum && heeds_quorum {
            let members = || cluster.node_order.iter().filter(|&&node| !cluster[node].is_remote_kind());
            let (all, online) = (members().count(), members().filter(|&&node| cluster[node].online).count());
            let absent: Vec<String> = never_joined(cib, cluster).into_iter().map(|node| self.node_name(node)).collect();
            if !absent.is_empty() && online >= Cluster::usual_quorum(all) {
                found.push(Observation::WaitsForAll { absent, may_lack_two_node: all == 2 });
            } else if (all, online) == (2, 1) {
                found.push(Observation::NoQuorumAlone);
            }
        }
        found
    }

    fn of_failure(&self, resource: &str, node: &str, failure: &FailureNote) -> Option<Observation> {
        let cluster = &self.run.cluster;
        if failure.operation == "migrate_to" && cluster.node_named(node).is_some_and(|node| cluster[node].shutting_down) {
            return Some(Observation::MigrationAtShutdown { resource: resource.to_owned(), node: node.to_owned() });
        }
        if matches!(failure.suspicion(), Some(Suspicion::EarlyProbe { .. })) {
            return None;
        }
        let leaf = &cluster[*cluster.leaves(self.resource(resource).ok()?).first()?];
        let failed = Failed {
            class: leaf.meta("class")?,
            agent: leaf.meta("type")?,
            operation: &failure.operation,
            exit_status: failure.has_exit_status().then_some(failure.status),
            is_missing: failure.lacks_agent(),
            reason: failure.reason.as_deref().unwrap_or_default(),
        };
        Some(Observation::KnownFailure { resource: leaf.xml_id.clone(), reading: failed.reading()? })
    }

    /// The operations that a lost node has not finished.
    fn interrupted(&self, id: NodeId) -> Vec<Observation> {
        let (run, node) = (self.run, &self.run[id]);
        let mut states = run.cib.section("status").into_iter().flat_map(|status| status.children_named("node_state"));
        let state = states.find(|state| state.attr("uname") == Some(&node.name)).filter(|_| node.unclean && !node.online);
        let pending = state.into_iter().flat_map(Entry::all_below).filter(|entry| entry.is_pending() && entry.interval_ms() == 0);
        let observation = |entry: Entry<'_>| {
            let resource = base_name(entry.element().parent()?.id()?);
            let is_risky = entry.operation() == "stop" && self.definition(resource).is_some_and(is_risky_mount);
            Some(Observation::Interrupted {
                node: node.name.clone(),
                resource: resource.to_owned(),
                operation: if entry.is_probe() { "probe" } else { entry.operation() }.to_owned(),
                reading: is_risky.then_some(&RISKY_BIND_MOUNT),
            })
        };
        pending.filter_map(observation).collect()
    }

    fn unfit_replicas(&self, resource: ResourceId) -> Option<Observation> {
        let cluster = &self.run.cluster;
        let leaves = cluster.leaves(cluster.top_of(resource));
        let stays_primary = |&leaf: &ResourceId| {
            [cluster[leaf].role, cluster[leaf].next_role] == [Role::Promoted; 2] && cluster[leaf].pending.is_none()
        };
        if !leaves.iter().any(stays_primary) {
            return None;
        }
        let is_own = |redundancy: &Redundancy| leaves.iter().any(|&leaf| cluster[leaf].xml_id == redundancy.resource);
        let redundancy = Redundancy::all(self.run).into_iter().find(is_own)?;
        let nodes = Vec::from_iter(&redundancy.those(Fitness::Unfit) | &redundancy.those(Fitness::CatchingUp));
        let alone = redundancy.those(Fitness::Primary).pop_first().filter(|_| redundancy.is_lost());
        (!nodes.is_empty()).then_some(Observation::UnfitReplicas { resource: redundancy.resource, nodes, alone })
    }

    fn agent_state(&self, top: ResourceId) -> Option<Observation> {
        let cluster = &self.run.cluster;
        let leaves = cluster.leaves(top);
        let has_primary = leaves.iter().any(|&leaf| cluster[leaf].role == Role::Promoted);
        leaves.iter().filter(|_| cluster[top].is_clone()).find_map(|&leaf| {
            let (agent, id) = (cluster[leaf].meta("type")?, &cluster[leaf].xml_id);
            let state_of = |&node: &NodeId| {
                let own = cluster[node].attributes.iter().filter(|(name, _)| is_state_attribute(agent, id, name));
                (self.node_name(node), own.map(|(name, value)| (name.to_string(), value.to_string())).collect::<Vec<_>>())
            };
            let mut nodes: Vec<_> =
                cluster.node_order.iter().filter(|&&node| !cluster.is_bundle_node(node)).map(state_of).collect();
            let reading = state_reading(agent, &Vec::from_iter(nodes.iter().map(|(_, state)| &state[..])), has_primary);
            nodes.retain(|(_, state)| !state.is_empty());
            (!nodes.is_empty()).then_some(Observation::AgentState { nodes, reading })
        })
    }

    fn fencers(&self, targets: &[NodeId], stopped: Option<&str>) -> Option<Observation> {
        let cluster = &self.run.cluster;
        let setup = (cluster.options.fencing_enabled && self.has_state()).then(|| self.fence_setup())?;
        let of_target = |&target: &NodeId| {
            let name = &cluster[target].name;
            let others: Vec<&str> = callers(cluster, target).into_iter().filter(|caller| caller != name).collect();
            let able = others.iter().filter(|caller| setup.can_be_fenced_by(name, &[caller])).map(|&caller| caller.to_owned());
            (!others.is_empty()).then(|| (name.clone(), able.collect()))
        };
        let targets: Vec<_> = targets.iter().filter(|&&node| !cluster.is_guest(node)).filter_map(of_target).collect();
        let stopped = stopped.filter(|id| setup.disabled_devices().all(|disabled| disabled != *id)).map(str::to_owned);
        (!targets.is_empty()).then_some(Observation::Fencers { targets, stopped })
    }
}

/// The same as [`is_risky_bind_mount`], for the element of a primitive.
fn is_risky_mount(primitive: ElementRef<'_>) -> bool {
    let primitive = ConfiguredResource::of(primitive);
    is_risky_bind_mount(primitive.agent().unwrap_or_default(), |name: &str| primitive.parameter(name))
}

/// The observations about a resource with this name, which has these causes.
#[cfg(feature = "check")]
pub(crate) fn observations_about(
    cib: &crate::cib::Cib,
    settings: &crate::model::Settings,
    name: &str,
    chains: &[Chain],
) -> Vec<Observation> {
    let settings = &super::super::context::with_causes(settings);
    let schedule = crate::analysis::careful::decide(cib, settings, Policy::of(cib));
    let context = ExplainContext::of(&schedule);
    context.resource(name).map(|resource| context.observations(resource, chains)).unwrap_or_default()
}
