//! What a cluster provides at one moment.

use std::collections::{BTreeMap, BTreeSet};

use super::{Act, EffectKind, Groups, MissingVotes, Override, Step};
use crate::analysis::fence_devices::CALLER_DEVICE;
use crate::analysis::redundancy::Voters;
use crate::cib::{Cib, NoQuorumPolicy};
use crate::model::{Cluster, NodeId, ResourceId, Role, Settings};
use crate::read::history::matching::base_name;
use crate::schedule::Snapshot;

/// Where the primitives work, and what keeps the cluster from acting.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct State {
    pub(super) primitives: BTreeMap<String, Primitive>,
    /// The ids of all configured resources, and the names of all nodes.
    pub(super) names: BTreeSet<String>,
    pub(super) groups: Groups,
    pub(super) no_quorum: Option<MissingVotes>,
    pub(super) unclean: BTreeSet<String>,
    pub(super) offline: BTreeSet<String>,
    /// The offline nodes that may still run their resources.
    pub(super) unknown: BTreeSet<String>,
    pub(super) overrides: BTreeSet<Override>,
}

/// All instances of a primitive.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Primitive {
    /// The nodes where it works, with its role there.
    pub places: BTreeMap<String, Role>,
    /// The nodes where it has failed, or that are lost, with the role that it had.
    pub remnants: BTreeMap<String, Role>,
    pub should_run: bool,
    pub needs_primary: bool,
    pub voters: Option<Voters>,
    /// The cluster has created it for a bundle or a guest.
    pub is_implicit: bool,
}

impl State {
    /// The state that a CIB records.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings) -> Self {
        Self::of_snapshot(&Snapshot::read(cib, settings))
    }

    /// The same for a caller that has read the CIB.
    #[doc(hidden)]
    #[must_use]
    pub fn of_snapshot(snapshot: &Snapshot<'_>) -> Self {
        Self::in_cluster(snapshot.run.cib, &snapshot.run.cluster)
    }

    /// The same from the model of that CIB, before any planning.
    pub(crate) fn in_cluster(cib: &Cib, cluster: &Cluster) -> Self {
        let nodes = |is_meant: &dyn Fn(NodeId) -> bool| -> BTreeSet<String> {
            cluster.node_order.iter().filter(|&&node| is_meant(node)).map(|&node| cluster[node].name.clone()).collect()
        };
        let (offline, members) = (nodes(&|node| !cluster[node].online), nodes(&|node| !cluster[node].is_remote_kind()));
        let lacks_quorum = !cluster.has_quorum && cluster.options.no_quorum_policy != NoQuorumPolicy::Ignore;
        let resources = cluster.resources.iter().filter(|(_, resource)| !resource.removed);
        let mut state = Self {
            primitives: BTreeMap::new(),
            names: resources.map(|(_, resource)| resource.xml_id.clone()).chain(nodes(&|_| true)).collect(),
            groups: Groups::of(cib),
            no_quorum: lacks_quorum.then(|| MissingVotes::of(Vec::from_iter(&members & &offline), members.len())),
            unclean: nodes(&|node| cluster[node].unclean && !cluster.is_guest(node) && cluster.options.fencing_enabled),
            unknown: offline.clone(),
            offline,
            overrides: Override::all(cib, cluster),
        };
        for leaf in cluster.top.iter().flat_map(|&top| cluster.leaves(top)).filter(|&leaf| cluster[leaf].xml_id != CALLER_DEVICE)
        {
            state.primitives.entry(base_name(&cluster[leaf].id).to_owned()).or_default().add(cluster, leaf);
        }
        state
    }

    /// As much of the state before some steps as they tell.
    pub(super) fn implied_by(steps: &[Step], groups: Groups) -> Self {
        let (mut state, mut seen) = (Self { groups, ..Self::default() }, BTreeSet::new());
        for step in steps.iter().filter(|step| seen.insert((&step.subject, &step.node))) {
            let role = match step.act {
                Act::Demote => Role::Promoted,
                Act::Stop | Act::Promote | Act::Reload => Role::Started,
                Act::Start | Act::Migrate | Act::Fence | Act::Unfence => continue,
            };
            state.primitives.entry(step.subject.clone()).or_default().places.insert(step.node.clone(), role);
        }
        state
    }

    /// The state when some steps have succeeded.
    pub(crate) fn after(mut self, steps: &[Step]) -> Self {
        for Step { subject, act, node, .. } in steps {
            let role = match act {
                Act::Start | Act::Migrate | Act::Demote => Some(Role::Started),
                Act::Promote => Some(Role::Promoted),
                Act::Stop => None,
                Act::Fence => {
                    self.unclean.remove(node);
                    self.offline.insert(node.clone());
                    self.primitives.values_mut().for_each(|primitive| primitive.set(node, None));
                    continue;
                }
                Act::Unfence | Act::Reload => continue,
            };
            self.primitives.entry(subject.clone()).or_default().set(node, role);
        }
        self
    }

    /// The same for somebody who knows that these nodes are off, although the cluster doesn't.
    pub(crate) fn knowing_off(mut self, nodes: &[String]) -> Self {
        self.unknown.retain(|node| !nodes.iter().any(|off| off.eq_ignore_ascii_case(node)));
        self
    }

    pub(crate) fn works_on(&self, primitive: &str, node: &str) -> bool {
        self.primitives.get(primitive).is_some_and(|primitive| primitive.places.contains_key(node))
    }

    /// The same for somebody who knows that these primitives don't work on these nodes, although the cluster may not.
    pub(crate) fn knowing_failed(mut self, places: &[(String, String)]) -> Self {
        for (name, node) in places {
            if let Some(primitive) = self.primitives.get_mut(name) {
                primitive.places.remove(node);
            }
        }
        self
    }

    /// The primitives that have failed somewhere, or that were on a lost node.
    #[cfg(feature = "configure")]
    pub(crate) fn interrupted(&self) -> impl Iterator<Item = &str> {
        self.primitives.iter().filter(|(_, primitive)| !primitive.remnants.is_empty()).map(|(name, _)| name.as_str())
    }

    /// What a primitive lacks of what it should have.
    pub(super) fn outage(&self, primitive: &Primitive) -> Option<EffectKind> {
        let may_have = |least: Role| primitive.remnants.iter().any(|(node, &role)| role >= least && self.unknown.contains(node));
        if !primitive.should_run {
            None
        } else if primitive.places.is_empty() {
            Some(if may_have(Role::Unknown) { EffectKind::MaybeDown } else { EffectKind::Down })
        } else if primitive.needs_primary && !primitive.has_primary() {
            Some(if may_have(Role::Promoted) { EffectKind::MaybeNoPrimary } else { EffectKind::NoPrimary })
        } else {
            None
        }
    }
}

impl Primitive {
    /// A primary without the majority that it needs serves nobody (NODE-88).
    pub(super) fn has_primary(&self) -> bool {
        self.places.values().any(|&role| role == Role::Promoted)
            && self.voters.as_ref().is_none_or(|voters| voters.have_majority(|node| self.places.contains_key(node)))
    }

    fn add(&mut self, cluster: &Cluster, leaf: ResourceId) {
        let instance = &cluster[leaf];
        if !self.needs_primary && needs_primary(cluster, leaf) {
            self.needs_primary = true;
            self.voters = Voters::of(cluster, &instance.xml_id);
        }
        self.should_run |= !instance.removed && !is_disabled(cluster, leaf) && !cluster.options.stop_all_resources;
        let is_around_resource = cluster.bundle_of(leaf).is_some() && !cluster.ancestry(leaf).any(|at| cluster[at].is_clone());
        self.is_implicit = is_around_resource || (instance.is_connection && instance.launcher.is_some());
        for &node in &instance.active_on {
            let nodes = if !instance.failed && serves(cluster, leaf, node) { &mut self.places } else { &mut self.remnants };
            let role = nodes.entry(cluster[node].name.clone()).or_default();
            *role = (*role).max(instance.role);
        }
    }

    fn set(&mut self, node: &str, role: Option<Role>) {
        self.remnants.remove(node);
        self.places.remove(node);
        self.places.extend(role.map(|role| (node.to_owned(), role)));
    }
}

/// Whether an active primitive does its work on a node. It goes on with that while an online node waits for its fencing.
pub(crate) fn serves(cluster: &Cluster, leaf: ResourceId, node: NodeId) -> bool {
    if !cluster[node].is_remote_kind() {
        return cluster[node].online && !(cluster[node].unclean && cluster[leaf].failed);
    }
    let has_host = |launcher: ResourceId| cluster[launcher].active_on.iter().any(|&host| cluster[host].online);
    cluster[node].is_online_clean() && cluster.launcher_of(node).is_none_or(has_host)
}

/// Whether a primitive is told to stop.
pub(crate) fn is_disabled(cluster: &Cluster, leaf: ResourceId) -> bool {
    cluster.ancestry(leaf).any(|at| cluster[at].meta("target-role").is_some_and(|role| role.eq_ignore_ascii_case("stopped")))
}

/// Whether a primitive should have a promoted instance.
pub(crate) fn needs_primary(cluster: &Cluster, leaf: ResourceId) -> bool {
    cluster.is_promotable(leaf)
        && cluster[cluster.top_of(leaf)].clone_config().is_some_and(|clone| clone.promoted_max > 0)
        && cluster[leaf].meta("target-role").and_then(Role::parse) != Some(Role::Unpromoted)
}
