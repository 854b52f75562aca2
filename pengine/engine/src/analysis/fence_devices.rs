//! The configured fence devices with their parameters, and the fencing levels of each node.
//!
//! The scheduler decides that a node has to be fenced. The program that fences it finds the devices here.

use crate::actions::unfencing_devices;
use crate::cib::{ElementRef, parse_integer};
use crate::model::{Cluster, NodeId, ResourceId, parameters};
use crate::place;
use crate::read::constraints;
use crate::read::constraints::location::pattern;
use crate::schedule::Snapshot;
use std::collections::{BTreeMap, BTreeSet};

/// The characters between the nodes in a device's list.
pub(crate) const SEPARATORS: [char; 5] = [',', ';', ' ', '\t', '\n'];

/// A configured fence device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FenceDevice {
    /// The id of its resource.
    pub id: String,
    /// The name of its agent, as `fence_ipmilan`.
    pub agent: String,
    /// Its parameters, including those for the cluster (`pcmk_…`).
    pub parameters: BTreeMap<String, String>,
    /// The names of the nodes that it is active on. Other nodes may use it, too.
    pub active_on: Vec<String>,
}

impl FenceDevice {
    /// The value of a parameter; empty if it isn't set.
    pub(crate) fn parameter(&self, name: &str) -> &str {
        self.parameters.get(name).map_or("", String::as_str)
    }

    /// The nodes that its parameters name.
    pub(crate) fn listed_nodes(&self) -> impl Iterator<Item = &str> {
        let mapped = self.parameter("pcmk_host_map").split(SEPARATORS).filter_map(|entry| entry.split([':', '=']).next());
        self.parameter("pcmk_host_list").split(SEPARATORS).chain(mapped).filter(|name| !name.is_empty())
    }

    fn fences_only_listed_nodes(&self) -> bool {
        matches!(self.parameter("pcmk_host_check"), "" | "static-list") && self.listed_nodes().next().is_some()
    }
}

/// The cluster nodes that the lists of all devices leave out. If a device has no list, only its agent knows what it can fence.
pub(crate) fn unfenceable_nodes<'c>(cluster: &'c Cluster, devices: &[FenceDevice]) -> impl Iterator<Item = &'c str> {
    let members = cluster.node_order.iter().map(|&node| &cluster[node]).filter(|node| !node.is_remote_kind());
    let needs_devices = cluster.options.fencing_enabled && !cluster.options.have_watchdog && members.clone().count() > 1;
    let lists_decide = needs_devices && devices.iter().all(FenceDevice::fences_only_listed_nodes);
    let listed: BTreeSet<String> = devices.iter().flat_map(FenceDevice::listed_nodes).map(str::to_ascii_lowercase).collect();
    members.map(|node| node.name.as_str()).filter(move |name| lists_decide && !listed.contains(&name.to_ascii_lowercase()))
}

impl Snapshot<'_> {
    /// All fence devices that are not disabled, in the order of the configuration.
    #[must_use]
    pub fn fence_devices(&mut self) -> Vec<FenceDevice> {
        self.enabled_fence_devices().into_iter().map(|id| self.fence_device(id, None)).collect()
    }

    fn enabled_fence_devices(&self) -> Vec<ResourceId> {
        let cluster = &self.run.cluster;
        let is_device = |&id: &ResourceId| {
            let resource = &cluster[id];
            let disabled = resource.meta("target-role").is_some_and(|role| role.eq_ignore_ascii_case("stopped"));
            resource.is_primitive() && resource.meta("class") == Some("stonith") && !resource.removed && !disabled
        };
        cluster.resources.ids().filter(is_device).collect()
    }

    fn fence_device(&mut self, id: ResourceId, user: Option<NodeId>) -> FenceDevice {
        let parameters = parameters(&mut self.run, id, user);
        let resource = &self.run[id];
        FenceDevice {
            id: resource.id.clone(),
            agent: resource.meta("type").unwrap_or_default().to_owned(),
            parameters: parameters.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
            active_on: resource.active_on.iter().map(|&node| self.run[node].name.clone()).collect(),
        }
    }

    /// The ids of the devices that have to unfence a node before resources that require unfencing run there.
    #[must_use]
    pub fn unfencing_devices(&self) -> Vec<String> {
        unfencing_devices(&self.run).into_iter().map(|id| self.run[id].id.clone()).collect()
    }

    /// The names of the nodes that may use each fence device, by the device's id.
    ///
    /// A node may use a device unless location constraints ban the device from it. It doesn't matter whether the device is active
    /// there, or whether the node can run resources at the moment.
    #[must_use]
    pub fn fence_device_users(mut self) -> BTreeMap<String, BTreeSet<String>> {
        constraints::read(&mut self.run);
        place::location::apply_all(&mut self.run);
        let cluster = &self.run.cluster;
        let users = |device: ResourceId| {
            let nodes = cluster.node_order.iter().copied().filter(|&node| may_use(cluster, device, node));
            nodes.map(|node| cluster[node].name.clone()).collect()
        };
        let devices = cluster.resources.ids().filter(|&id| cluster[id].is_primitive() && cluster[id].fencing_device);
        devices.map(|id| (cluster[id].id.clone(), users(id))).collect()
    }

    /// The fence devices that each node may use, by the node's name. See [`Self::fence_device_users`].
    ///
    /// The rules in their parameters are evaluated for that node. A cloned device is one device, with the id of its primitive.
    #[must_use]
    pub fn fence_devices_by_user(mut self) -> BTreeMap<String, Vec<FenceDevice>> {
        constraints::read(&mut self.run);
        place::location::apply_all(&mut self.run);
        let mut instances: BTreeMap<String, Vec<ResourceId>> = BTreeMap::new();
        for id in self.enabled_fence_devices() {
            instances.entry(self.run[id].xml_id.clone()).or_default().push(id);
        }
        let mut by_user: BTreeMap<String, Vec<FenceDevice>> = BTreeMap::new();
        for (primitive, instances) in instances {
            let active = instances.iter().flat_map(|&id| self.run[id].active_on.iter());
            let active_on: Vec<String> = active.map(|&node| self.run[node].name.clone()).collect();
            for node in self.run.cluster.node_order.clone() {
                let Some(&id) = instances.iter().find(|&&id| may_use(&self.run.cluster, id, node)) else { continue };
                let device =
                    FenceDevice { id: primitive.clone(), active_on: active_on.clone(), ..self.fence_device(id, Some(node)) };
                by_user.entry(self.run[node].name.clone()).or_default().push(device);
            }
        }
        by_user
    }

    /// The ids of the devices that fence a node, by level. All devices of a level are needed; the first level that works is enough.
    ///
    /// Levels for the node's name come first, then those for a pattern, then those for a node attribute. The list is empty if the
    /// configuration has no level for the node; then any device that can fence it will do.
    #[must_use]
    pub fn fencing_levels(&self, node: &str) -> Vec<Vec<String>> {
        let configuration = self.run.cib.root().child("configuration");
        let topology = configuration.and_then(|at| at.child("fencing-topology"));
        let levels: Vec<ElementRef<'_>> =
            topology.into_iter().flat_map(|topology| topology.children_named("fencing-level")).collect();
        let id = self.run.cluster.node_named(node);
        let by_name = |level: &ElementRef<'_>| level.attr("target").is_some_and(|target| target.eq_ignore_ascii_case(node));
        let by_pattern = |level: &ElementRef<'_>| {
            let pattern = level.attr("target-pattern").and_then(pattern::compile);
            pattern.is_some_and(|pattern| pattern.is_match(node))
        };
        let by_attribute = |level: &ElementRef<'_>| id.is_some_and(|id| self.has_value(id, *level));
        let targets: [&dyn Fn(&ElementRef<'_>) -> bool; 3] = [&by_name, &by_pattern, &by_attribute];
        let mut found = targets.into_iter().map(|applies| levels.iter().copied().filter(applies).collect::<Vec<_>>());
        let matching = found.find(|levels| !levels.is_empty()).unwrap_or_default();
        (1..=9).map(|index| devices_of(&matching, index)).filter(|devices| !devices.is_empty()).collect()
    }

    fn has_value(&self, node: NodeId, level: ElementRef<'_>) -> bool {
        let wanted = level.attr("target-attribute").zip(level.attr("target-value"));
        wanted.is_some_and(|(name, value)| self.run[node].attribute(name) == Some(value))
    }
}

/// Whether the location constraints let a node use a device.
fn may_use(cluster: &Cluster, device: ResourceId, node: NodeId) -> bool {
    let mut scores = cluster.ancestry(device).map(|resource| cluster.allowed[resource].score(node));
    scores.all(|score| score.is_some_and(|score| !score.is_negative()))
}

fn devices_of(levels: &[ElementRef<'_>], index: i64) -> Vec<String> {
    let applies = |level: &&ElementRef<'_>| level.attr("index").and_then(parse_integer) == Some(index);
    let lists = levels.iter().filter(applies).filter_map(|level| level.attr("devices"));
    let names = lists.flat_map(|list| list.split(',')).map(str::trim).filter(|name| !name.is_empty());
    names.map(str::to_owned).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use crate::cib::Cib;
    use crate::model::Settings;
    use crate::schedule::Snapshot;

    /// STON-22: levels name a target by its name, a pattern or an attribute, and those by name win.
    #[test]
    fn levels_by_name_come_before_patterns_and_attributes() {
        let cib = Cib::parse(
            r#"<cib validate-with="pacemaker-4.0"><configuration>
                 <nodes>
                   <node id="1" uname="a"><instance_attributes id="s"><nvpair id="r" name="rack" value="1"/></instance_attributes></node>
                   <node id="2" uname="b1"/>
                 </nodes>
                 <resources>
                   <primitive id="ipmi" class="stonith" type="fence_ipmilan">
                     <instance_attributes id="p"><nvpair id="h" name="pcmk_host_list" value="a"/></instance_attributes>
                   </primitive>
                   <primitive id="other" class="ocf" provider="heartbeat" type="Dummy"/>
                 </resources>
                 <fencing-topology>
                   <fencing-level id="1" target="A" index="2" devices="pdu1, pdu2"/>
                   <fencing-level id="2" target="a" index="1" devices="ipmi"/>
                   <fencing-level id="3" target-pattern="^b[0-9]$" index="1" devices="disk"/>
                   <fencing-level id="4" target-attribute="rack" target-value="1" index="1" devices="rack"/>
                 </fencing-topology>
               </configuration></cib>"#,
        );
        let (cib, settings) = (cib.unwrap(), Settings::default());
        let mut snapshot = Snapshot::read(&cib, &settings);
        assert_eq!(snapshot.fencing_levels("a"), [vec!["ipmi"], vec!["pdu1", "pdu2"]]);
        assert_eq!(snapshot.fencing_levels("b1"), [["disk"]]);
        assert!(snapshot.fencing_levels("c").is_empty());
        let devices = snapshot.fence_devices();
        assert_eq!(
            devices.iter().map(|device| (device.id.as_str(), device.agent.as_str())).collect::<Vec<_>>(),
            [("ipmi", "fence_ipmilan")]
        );
        assert_eq!(devices[0].parameters.get("pcmk_host_list").map(String::as_str), Some("a"));
    }

    /// STON-15: standby and a stopped resource don't matter, and a negative score does.
    #[test]
    fn only_location_constraints_keep_nodes_from_using_a_device() {
        let users = |options: &str, constraints: &str| {
            let cib = Cib::parse(format!(
                r#"<cib validate-with="pacemaker-4.0" have-quorum="1"><configuration>
                     <crm_config><cluster_property_set id="o">{options}</cluster_property_set></crm_config>
                     <nodes>
                       <node id="1" uname="a"><instance_attributes id="s"><nvpair id="sb" name="standby" value="on"/></instance_attributes></node>
                       <node id="2" uname="b"/><node id="3" uname="c"/>
                     </nodes>
                     <resources><group id="power">
                       <primitive id="first" class="stonith" type="fence_apc"/><primitive id="second" class="stonith" type="fence_apc"/>
                     </group></resources>
                     <constraints>{constraints}</constraints>
                   </configuration><status/></cib>"#
            ));
            let (cib, settings) = (cib.unwrap(), Settings::default());
            let users = Snapshot::read(&cib, &settings).fence_device_users();
            ["first", "second"].map(|device| users[device].iter().cloned().collect::<Vec<_>>().concat())
        };
        let place = |name: &str, resource: &str, score: &str| {
            format!(r#"<rsc_location id="{resource}-{name}{score}" rsc="{resource}" node="{name}" score="{score}"/>"#)
        };
        assert_eq!(users("", ""), ["abc", "abc"]);
        assert_eq!(users("", &place("b", "first", "-INFINITY")), ["ac", "abc"]);
        assert_eq!(users("", &place("b", "power", "-INFINITY")), ["ac", "ac"]);
        assert_eq!(users("", &[place("b", "first", "-10"), place("b", "first", "20")].concat()), ["abc", "abc"]);
        let invited = r#"<nvpair id="sc" name="symmetric-cluster" value="false"/>"#;
        assert_eq!(users(invited, &place("b", "power", "0")), ["b", "b"]);
    }
}
