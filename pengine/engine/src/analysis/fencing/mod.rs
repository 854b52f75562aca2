//! Which device can fence which node, and which nodes may call it (chapter 17).
//!
//! The daemon fences by these rules. `check` and `audit` use the same ones to say in advance where it will fail.

mod bans;
mod device;
mod levels;
mod race;
mod release;
mod sbd;
mod targets;
mod watchdog;

use std::collections::{BTreeMap, BTreeSet};

use bans::{Ban, Locations};
use device::Device;
use indexmap::{IndexMap, IndexSet};
pub(crate) use levels::Levels;
#[cfg(feature = "check")]
pub(crate) use levels::level_devices;
pub use race::{RACE_DELAY_MS, Race};
pub use release::{ReleaseStage, stop_timeout_ms};
use rustc_hash::{FxBuildHasher, FxHashSet};
pub use sbd::{FOUND_SBD, LACKS_SBD, RUNS_SBD, SBD_AGENT, remote_runs_sbd};
pub use targets::{Delay, DeviceUse};
#[cfg(feature = "check")]
pub(crate) use targets::{by_node, listed_nodes};
pub(crate) use watchdog::{MISSING_WATCHDOG, lacks_watchdog};
pub use watchdog::{UselessWatchdogs, WATCHDOG_AGENT, WATCHDOG_DEVICE, WatchdogObstacle, watchdog_timeout_ms};

use super::fence_devices::enabled_fence_devices;
use crate::actions::unfencing_devices;
use crate::agent::{Need, has_need};
use crate::cib::{Cib, ConfiguredResource, ElementRef, NoQuorumPolicy, Score, makes_node};
use crate::model::{Cluster, NodeId, NodeTable, ResourceId, SchedulerState, Settings};
use crate::place;
use crate::read::history::matching::base_name;
use crate::read::{constraints, resources};
use crate::schedule::{Snapshot, pieces_apart_from};

/// The means of fencing that a configuration has.
#[derive(Debug)]
pub struct FenceSetup {
    /// The enabled devices by their ids, in the order of the configuration.
    devices: IndexMap<String, Device, FxBuildHasher>,
    disabled: BTreeSet<String>,
    unfencing: BTreeSet<String>,
    levels: Levels,
    /// The names of the cluster nodes. Remote nodes call no devices.
    members: Vec<String>,
    /// The positions in `members`, by names in lower case.
    positions: BTreeMap<String, usize>,
    is_enabled: bool,
    has_watchdogs: bool,
    has_watchdog_timeout: bool,
    ignores_quorum: bool,
    reboots: bool,
    /// The `priority-fencing-delay` of the nodes that it favours in milliseconds, by their names in lower case.
    priority_delays: BTreeMap<String, u64>,
    /// What the coordinator has recorded, by the names of nodes in lower case.
    watchdog_obstacles: BTreeMap<String, WatchdogObstacle>,
    /// The nodes for which the success of `fence_sbd` doesn't count, if the caller has asked for them.
    without_sbd: BTreeSet<String>,
}

/// The nodes that would call the devices for a target. It calls them itself only if it is alone (STON-21).
pub(crate) fn callers(cluster: &Cluster, target: NodeId) -> Vec<&str> {
    let is_caller = |&node: &NodeId| !cluster[node].is_remote_kind() && cluster[node].online;
    let mut online: Vec<NodeId> = cluster.node_order.iter().copied().filter(is_caller).collect();
    if online.len() > 1 {
        online.retain(|&node| node != target);
    }
    online.into_iter().map(|node| cluster[node].name.as_str()).collect()
}

impl FenceSetup {
    /// Reads the devices, their location constraints, and the levels.
    #[must_use]
    pub fn read(cib: &Cib, settings: &Settings) -> Self {
        Self::after_status(&mut Snapshot::read(cib, settings).run)
    }

    /// The same without reading the resources that have nothing to do with a device. So it knows no delays that priorities lead to.
    #[doc(hidden)]
    #[must_use]
    pub fn of_devices(cib: &Cib, settings: &Settings) -> Self {
        let is_device = |at: ElementRef<'_>| at.name() == "primitive" && ConfiguredResource::of(at).is_fence_device();
        let stays = |piece: ElementRef<'_>| piece.descendants().any(|at| is_device(at) || makes_node(at));
        let Some(others) = pieces_apart_from(cib, &[], stays) else { return Self::read(cib, settings) };
        let histories = FxHashSet::from_iter(others.iter().flat_map(|piece| piece.descendants()).filter_map(ElementRef::id));
        let others = FxHashSet::from_iter(others.into_iter().map(ElementRef::element_id));
        let is_of_other =
            |at: ElementRef<'_>| at.name() == "lrm_resource" && at.id().is_some_and(|id| histories.contains(base_name(id)));
        Self::read(&cib.without(|at| others.contains(&at.element_id()) || is_of_other(at)), settings)
    }

    /// The same for a run that has only read the status. Its scores and bans are of no use afterwards.
    pub(crate) fn after_status(run: &mut SchedulerState<'_>) -> Self {
        constraints::read(run);
        Self::of(run)
    }

    /// The same for a run that has read its constraints. This applies the location constraints.
    pub(crate) fn of(run: &mut SchedulerState<'_>) -> Self {
        forget_failures(run);
        place::location::apply_all(run);
        let nodes: Vec<NodeId> = run.cluster.node_order.iter().copied().filter(|&node| !run[node].is_remote_kind()).collect();
        let mut instances: IndexMap<String, Vec<ResourceId>, FxBuildHasher> = IndexMap::default();
        for id in enabled_fence_devices(&run.cluster) {
            instances.entry(run[id].xml_id.clone()).or_default().push(id);
        }
        let configured = run.cluster.resources.iter().filter(|(_, at)| at.is_primitive() && at.fencing_device && !at.removed);
        let disabled = configured.map(|(_, device)| &device.xml_id).filter(|id| !instances.contains_key(*id)).cloned().collect();
        let locations = Locations::of(run);
        let read = |(id, instances): (String, Vec<ResourceId>)| Some((id, Device::read(run, &instances, &nodes, &locations)?));
        let devices = instances.into_iter().filter_map(read).collect();
        let members: Vec<String> = nodes.iter().map(|&node| run[node].name.clone()).collect();
        let options = &run.cluster.options;
        let watchdog_obstacles = nodes.iter().filter_map(|&node| {
            let obstacle = WatchdogObstacle::named(run[node].attribute(WatchdogObstacle::ATTRIBUTE)?)?;
            Some((run[node].name.to_ascii_lowercase(), obstacle))
        });
        Self {
            devices,
            disabled,
            unfencing: unfencing_devices(run).into_iter().map(|id| run[id].xml_id.clone()).collect(),
            levels: Levels::read(run),
            positions: members.iter().map(|name| name.to_ascii_lowercase()).zip(0..).collect(),
            members,
            watchdog_obstacles: watchdog_obstacles.collect(),
            without_sbd: BTreeSet::new(),
            is_enabled: options.fencing_enabled,
            has_watchdogs: options.have_watchdog,
            has_watchdog_timeout: watchdog::timeout_ms(options).is_some(),
            priority_delays: race::priority_delays(&run.cluster),
            reboots: options.fencing_action == "reboot",
            ignores_quorum: options.no_quorum_policy == NoQuorumPolicy::Ignore,
        }
    }

    /// The same for a prediction about a running `pengined`, which trusts `fence_sbd` only where sbd is known to run.
    pub(crate) fn distrusting_sbd(mut self, cib: &Cib, cluster: &Cluster) -> Self {
        let remotes = cluster.node_order.iter().filter(|&&node| cluster.is_remote(node)).map(|&node| &cluster[node].name);
        self.without_sbd = remotes.filter(|node| remote_runs_sbd(cib, node) != Some(true)).cloned().collect();
        self.without_sbd.extend(crate::analysis::record::nodes_with_attribute(cib, LACKS_SBD));
        self
    }

    fn is_unread(&self, id: &str, target: &str) -> bool {
        self.without_sbd.contains(target) && self.devices.get(id).is_some_and(|device| device.general.device.agent == SBD_AGENT)
    }

    /// The ways to fence a target, the best first. One way is enough, and it needs all its devices. These are the target's levels,
    /// or else each device that may serve it (STON-20, STON-22).
    #[must_use]
    pub fn ways(&self, target: &str) -> Vec<Vec<String>> {
        let levels = self.levels.of(target);
        if levels.is_empty() { self.candidates(target).map(|id| vec![id.to_owned()]).collect() } else { levels }
    }

    /// Whether the target's watchdog follows if all ways fail. With levels, one of them must name it (STON-5).
    #[must_use]
    pub fn falls_back_on_watchdog(&self, target: &str) -> bool {
        self.has_watchdog_timeout && self.levels.of(target).is_empty()
    }

    /// The ids of the real devices that may serve a target, as far as their parameters tell.
    pub fn candidates(&self, target: &str) -> impl Iterator<Item = &str> {
        self.devices.values().filter(move |device| !device.is_watchdog() && device.may_serve(target)).map(Device::id)
    }

    /// A device as a node would call it. `None` if the node may not, or the device doesn't serve the target.
    #[must_use]
    pub fn as_called_by(&self, id: &str, caller: &str, target: &str) -> Option<DeviceUse<'_>> {
        self.devices.get(id)?.called_by(*self.positions.get(&caller.to_ascii_lowercase())?)?.for_node(target)
    }

    /// Why no node can call a device for a target, with the settings that say so.
    #[must_use]
    pub fn obstacle(&self, id: &str, target: &str) -> String {
        let with = |reason: &str, settings: Vec<String>| match settings.is_empty() {
            true => reason.to_owned(),
            false => format!("{reason} ({})", settings.join("; ")),
        };
        match self.devices.get(id) {
            None if self.disabled.contains(id) => "it is disabled (target-role=Stopped)".to_owned(),
            None => "there is no such device".to_owned(),
            Some(_) if self.is_unread(id, target) => format!("{target} is not known to run sbd, so nobody may read its message"),
            Some(_) if self.needs_another(id) => {
                "its agent can't switch a node off, so it needs another device after it".to_owned()
            }
            Some(device) if device.may_serve(target) => with("no other online node may use it", self.bans(device, target)),
            Some(device) => with(&format!("it is not configured for {target}"), device.general.host_settings()),
        }
    }

    /// What keeps a device off the nodes other than its target.
    fn bans(&self, device: &Device, target: &str) -> Vec<String> {
        let mut nodes_by_constraint: BTreeMap<Option<&str>, Vec<&str>> = BTreeMap::new();
        for Ban { caller, constraint } in &device.bans {
            let node = self.members.get(*caller).filter(|node| !node.eq_ignore_ascii_case(target));
            node.into_iter().for_each(|node| nodes_by_constraint.entry(constraint.as_deref()).or_default().push(node));
        }
        let text = |(constraint, nodes): (Option<&str>, Vec<&str>)| match constraint {
            Some(id) => format!("the constraint {id} keeps it off {}", nodes.join(", ")),
            None => format!("symmetric-cluster=false, and no constraint allows it on {}", nodes.join(", ")),
        };
        nodes_by_constraint.into_iter().map(text).collect()
    }

    /// The devices that some nodes can't call for a target, each with the reason. If any are meant for the target, the others are left out.
    pub(crate) fn obstacles(&self, target: &str, callers: &[&str]) -> Vec<(String, String)> {
        let mut devices: IndexSet<String, FxBuildHasher> = self.ways(target).into_iter().flatten().collect();
        if devices.is_empty() {
            devices.extend(self.disabled.iter().chain(self.devices.keys()).cloned());
        }
        let useless = devices
            .into_iter()
            .filter(|id| !self.is_watchdog(id) && (self.needs_another(id) || !self.can_be_called_by(id, target, callers)));
        let watchdog = self.watchdog_obstacle(target).filter(|_| self.relies_on_watchdog(target));
        let watchdog = watchdog.map(|obstacle| (WATCHDOG_DEVICE.to_owned(), obstacle.to_string()));
        let unused = (self.has_watchdogs && !self.has_watchdog_timeout).then(|| {
            let reason =
                "it is used only if stonith-watchdog-timeout is not 0; set that to about twice the timeout of the watchdog";
            (WATCHDOG_DEVICE.to_owned(), reason.to_owned())
        });
        useless.map(|id| (id.clone(), self.obstacle(&id, target))).chain(watchdog).chain(unused).collect()
    }

    /// Whether a device serves this cluster node, and no other.
    pub(crate) fn serves_only(&self, id: &str, node: &str) -> bool {
        self.devices.get(id).is_some_and(|device| self.members.iter().filter(|at| device.may_serve(at)).eq([node]))
    }

    /// The obstacles for a node while all others are there.
    pub(crate) fn lasting_obstacles(&self, target: &str) -> Vec<(String, String)> {
        self.obstacles(target, &self.others(target))
    }

    /// A lost target calls nothing itself.
    fn others(&self, target: &str) -> Vec<&str> {
        self.members.iter().map(String::as_str).filter(|node| !node.eq_ignore_ascii_case(target)).collect()
    }

    /// Whether the configuration says that a device unfences.
    #[must_use]
    pub fn unfences(&self, id: &str) -> bool {
        self.unfencing.contains(id)
    }

    /// The agents that may fence a node, if the configuration lets them all reboot it. None if the node may stay on, as it does when it
    /// is only cut off from its storage or its network.
    #[must_use]
    pub fn power_agents(&self, target: &str) -> Option<BTreeSet<&str>> {
        let mut agents = BTreeSet::new();
        for id in
            self.ways(target).iter().flatten().filter(|id| self.is_enabled && !self.is_watchdog(id) && !self.needs_another(id))
        {
            let Some(device) = self.devices.get(id).map(|device| &device.general.device) else { continue };
            let reboots = self.reboots && device.parameters.get("pcmk_reboot_action").is_none_or(|action| action == "reboot");
            if !reboots || self.unfences(id) {
                return None;
            }
            agents.insert(device.agent.as_str());
        }
        Some(agents)
    }

    /// Whether a device in a level stands for the nodes' own watchdogs.
    #[must_use]
    pub fn is_watchdog(&self, id: &str) -> bool {
        self.devices.get(id).map_or(id == WATCHDOG_DEVICE, Device::is_watchdog)
    }

    /// Whether a node may be fenced by its watchdog. Devices of [`WATCHDOG_AGENT`] limit that to the nodes that they serve.
    #[must_use]
    pub fn watchdog_covers(&self, target: &str) -> bool {
        let mut limits = self.devices.values().filter(|device| device.is_watchdog()).peekable();
        limits.peek().is_none() || limits.any(|device| device.general.may_serve(target))
    }

    fn watchdog_obstacle(&self, target: &str) -> Option<WatchdogObstacle> {
        let recorded = || self.watchdog_obstacles.get(&target.to_ascii_lowercase()).copied();
        self.ignores_quorum.then_some(WatchdogObstacle::IgnoredQuorum).or_else(recorded)
    }

    fn relies_on_watchdog(&self, target: &str) -> bool {
        let is_in_level = || self.levels.of(target).iter().flatten().any(|id| self.is_watchdog(id));
        self.has_watchdog_timeout && self.watchdog_covers(target) && (self.falls_back_on_watchdog(target) || is_in_level())
    }

    /// The watchdogs that the configuration relies on in vain, even if only as a last resort.
    #[must_use]
    pub fn useless_watchdogs(&self) -> Vec<UselessWatchdogs> {
        let mut by_obstacle: BTreeMap<WatchdogObstacle, Vec<String>> = BTreeMap::new();
        for node in self.members.iter().filter(|node| self.is_enabled && self.members.len() > 1 && self.relies_on_watchdog(node))
        {
            if let Some(obstacle) = self.watchdog_obstacle(node) {
                by_obstacle.entry(obstacle).or_default().push(node.clone());
            }
        }
        by_obstacle.into_iter().map(|(obstacle, nodes)| UselessWatchdogs { nodes, obstacle }).collect()
    }

    /// The names of the cluster nodes.
    #[cfg(feature = "check")]
    pub(crate) fn members(&self) -> &[String] {
        &self.members
    }

    /// Whether the cluster relies on the nodes' watchdogs.
    #[cfg(feature = "check")]
    pub(crate) fn has_watchdog_timeout(&self) -> bool {
        self.has_watchdog_timeout
    }

    /// The ids of the devices that are told to stop.
    pub fn disabled_devices(&self) -> impl Iterator<Item = &str> {
        self.disabled.iter().map(String::as_str)
    }

    /// The cluster nodes that the others can't fence, even if all of them are there and each agent succeeds.
    pub fn unfenceable_nodes(&self) -> impl Iterator<Item = &str> {
        self.members.iter().map(String::as_str).filter(|target| self.is_unfenceable(target))
    }

    /// The same for one cluster node or remote node.
    #[must_use]
    pub fn is_unfenceable(&self, target: &str) -> bool {
        let others = self.others(target);
        self.is_enabled && !others.is_empty() && !self.can_be_fenced_by(target, &others)
    }

    /// Whether the cluster fences at all.
    #[must_use]
    pub fn is_enabled(&self) -> bool {
        self.is_enabled
    }

    /// Whether some nodes can fence a target, if each agent succeeds.
    #[must_use]
    pub fn can_be_fenced_by(&self, target: &str, callers: &[&str]) -> bool {
        let resets = self.has_watchdog_timeout && self.watchdog_obstacle(target).is_none() && self.watchdog_covers(target);
        self.has_way(target, callers, resets)
    }

    /// The same, where `resets` says whether the target's watchdog is of use.
    fn has_way(&self, target: &str, callers: &[&str], resets: bool) -> bool {
        let works = |id: &String| if self.is_watchdog(id) { resets } else { self.can_be_called_by(id, target, callers) };
        let is_enough = |way: &Vec<String>| way.iter().all(works) && !way.iter().all(|id| self.needs_another(id));
        self.ways(target).iter().any(is_enough) || resets && self.falls_back_on_watchdog(target)
    }

    /// The cluster nodes that only their watchdogs could fence if one node were removed.
    #[must_use]
    pub fn needing_watchdogs_without(&self, removed: &str) -> Vec<&str> {
        let remaining = self.others(removed);
        let mut nodes = Vec::new();
        for &target in remaining.iter().filter(|target| self.is_enabled && self.relies_on_watchdog(target)) {
            let callers: Vec<&str> = remaining.iter().copied().filter(|&node| node != target).collect();
            if !self.has_way(target, &callers, false) {
                nodes.push(target);
            }
        }
        nodes
    }

    /// Whether a device does nothing to a node that hangs or has lost power, such as one that waits for a crash dump.
    fn needs_another(&self, id: &str) -> bool {
        self.devices.get(id).is_some_and(|device| has_need(&device.general.device.agent, Need::AnotherDevice))
    }

    /// Whether one of some nodes can call a device for a target.
    fn can_be_called_by(&self, id: &str, target: &str, callers: &[&str]) -> bool {
        let Some(device) = self.devices.get(id).filter(|_| !self.is_unread(id, target)) else { return false };
        let mut positions = callers.iter().filter_map(|caller| self.positions.get(&caller.to_ascii_lowercase()));
        positions.any(|&caller| device.called_by(caller).is_some_and(|targets| targets.may_serve(target)))
    }

    /// Whether the cluster relies on a node's watchdog, because no device serves the node.
    pub(crate) fn has_only_watchdog(&self, target: &str) -> bool {
        self.has_watchdog_timeout && self.watchdog_obstacle(target).is_none() && self.candidates(target).next().is_none()
    }
}

/// Takes back the bans that failures have put on devices. A device that failed as a resource may still fence (STON-15).
fn forget_failures(run: &mut SchedulerState<'_>) {
    // A node that shuts down still fences, and one that is switched off may use its devices again when it is back.
    for node in run.cluster.node_order.clone() {
        if !run[node].online || run[node].shutting_down {
            run[node].score = Score::ZERO;
        }
    }
    let devices = enabled_fence_devices(&run.cluster);
    let with_parents: BTreeSet<ResourceId> = devices.into_iter().flat_map(|device| run.cluster.ancestry(device)).collect();
    for resource in with_parents {
        *run.cluster.allowed.table_mut(resource) = NodeTable::default();
        resources::add_default_nodes(run, resource);
    }
}

/// One of the obstacles to a fencing as a clause. It says "device", because names such as `fence` or `power` read as ordinary words.
pub(crate) fn unusable_device_text(id: &str, reason: &str) -> String {
    format!("the device '{id}' can't be used: {reason}")
}
