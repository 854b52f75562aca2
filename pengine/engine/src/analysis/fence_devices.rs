//! The configured fence devices with their parameters.
//!
//! The scheduler decides that a node has to be fenced. The program that fences it finds the devices here. [`super::fencing`] says which
//! of them can fence a node.

use std::collections::BTreeMap;

use crate::actions::unfencing_devices;
use crate::model::{Cluster, NodeId, ResourceId, SchedulerState, parameters};
use crate::schedule::Snapshot;

/// The id and the agent of the fence device that stands for a program which embeds the controller, and fences by itself.
pub const CALLER_DEVICE: &str = "fence_by_caller";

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
}

impl Snapshot<'_> {
    /// All fence devices that are not disabled, in the order of the configuration.
    #[must_use]
    pub fn fence_devices(&mut self) -> Vec<FenceDevice> {
        enabled_fence_devices(&self.run.cluster).into_iter().map(|id| fence_device(&mut self.run, id)).collect()
    }

    /// The ids of the devices that have to unfence a node before resources that require unfencing run there.
    #[must_use]
    pub fn unfencing_devices(&self) -> Vec<String> {
        unfencing_devices(&self.run).into_iter().map(|id| self.run[id].id.clone()).collect()
    }
}

/// The devices, and the instances of cloned ones, that are not disabled (STON-15).
pub(super) fn enabled_fence_devices(cluster: &Cluster) -> Vec<ResourceId> {
    let is_device = |&id: &ResourceId| {
        let resource = &cluster[id];
        let disabled = resource.meta("target-role").is_some_and(|role| role.eq_ignore_ascii_case("stopped"));
        resource.is_primitive() && resource.fencing_device && !resource.removed && !disabled
    };
    cluster.resources.ids().filter(is_device).collect()
}

/// A device with the rules in its parameters evaluated for no node.
pub(super) fn fence_device(run: &mut SchedulerState<'_>, id: ResourceId) -> FenceDevice {
    let parameters = parameters(run, id, None);
    let resource = &run[id];
    FenceDevice {
        id: resource.id.clone(),
        agent: resource.meta("type").unwrap_or_default().to_owned(),
        parameters: parameters.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
        active_on: resource.active_on.iter().map(|&node| run[node].name.clone()).collect(),
    }
}

/// Whether the location constraints let a node use a device.
pub(super) fn may_use(cluster: &Cluster, device: ResourceId, node: NodeId) -> bool {
    let mut scores = cluster.ancestry(device).map(|resource| cluster.allowed[resource].score(node));
    scores.all(|score| score.is_some_and(|score| !score.is_negative()))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use crate::analysis::fencing::{FenceSetup, Levels};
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
        let levels = Levels::read(&snapshot.run);
        assert_eq!(levels.of("a"), [vec!["ipmi"], vec!["pdu1", "pdu2"]]);
        assert_eq!(levels.of("b1"), [["disk"]]);
        assert!(levels.of("c").is_empty());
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
            let setup = FenceSetup::read(&cib, &settings);
            ["first", "second"].map(|device| {
                ["a", "b", "c"].into_iter().filter(|node| setup.as_called_by(device, node, "a").is_some()).collect::<String>()
            })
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
