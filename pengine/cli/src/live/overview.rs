//! The tables of nodes and resources, for `status`, `node list` and `resource list`.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::ElementRef;
use pengine::cib::resources_share_capacity;
use pengine::outcome::Groups;
use pengine::record::{ConfiguredRemote, configured_remotes};
use pengine::report::document::Role;
use pengine::wanted::{ConfigurationView, Wanted};
use pengine::{Cib, Settings, base_name};
use pengine::{Snapshot, Utilization};
use pengine_control::{ClusterStatus, NodeStatus, ResourceStatus};
use pengine_controller::verdict::{Issue, Verdict, cordoned_nodes};

use super::super::real_now;
use super::palette::{Palette, Tone};
use super::table::{Cell, plain, table};

/// What the tables take from the configuration.
#[derive(Debug, Default)]
pub(super) struct Outline {
    pub(super) groups: Groups,
    remotes: Vec<ConfiguredRemote>,
    cordoned: BTreeSet<String>,
    /// The outermost group, clone or bundle of each primitive that is in one.
    parents: BTreeMap<String, String>,
    /// The primitives whose target role is `Stopped`.
    disabled: BTreeSet<String>,
    /// The primitives that may run on a node which has not been probed.
    doubtful: BTreeSet<String>,
    /// It is empty unless the CIB has a state, and capacities count.
    pub(super) utilization: Utilization,
}

impl Outline {
    pub(super) fn of(cib: &Cib) -> Self {
        let settings = Settings { now: real_now(), ..Settings::default() };
        let view = ConfigurationView::of(&cib.without(|element| element.name() == "lrm"), &settings);
        let has_loads =
            resources_share_capacity(cib) && cib.section("status").is_some_and(|status| status.child("node_state").is_some());
        let tops = cib.section("resources").into_iter().flat_map(ElementRef::children).filter_map(ElementRef::id);
        let members = tops.flat_map(|top| view.all_primitives_of(top).map(move |member| (member.clone(), top.to_owned())));
        Self {
            groups: Groups::of(cib),
            remotes: configured_remotes(cib.root()),
            cordoned: cordoned_nodes(cib).map(str::to_owned).collect(),
            parents: members.filter(|(member, top)| member != top).collect(),
            disabled: view.primitives().keys().filter(|id| view.is_told_to_stop(id)).cloned().collect(),
            doubtful: BTreeSet::new(),
            utilization: if has_loads { Snapshot::read(cib, &settings).utilization() } else { Utilization::default() },
        }
    }

    /// The same, with the primitives whose state a verdict calls unknown.
    pub(super) fn doubting(self, verdict: &Verdict) -> Self {
        let shortfalls = verdict.issues().iter().filter_map(Issue::shortfall);
        let unknown = shortfalls.filter(|shortfall| matches!(shortfall.wanted, Wanted::Recovery(_)));
        Self { doubtful: unknown.map(|shortfall| shortfall.resource.clone()).collect(), ..self }
    }

    pub(super) fn node_table(&self, palette: Palette, status: &ClusterStatus) -> String {
        let role = |node: &NodeStatus| match self.remotes.iter().find(|remote| remote.name == node.name) {
            Some(remote) if remote.is_guest => "guest",
            Some(_) => "remote",
            None if node.dc => "coordinator",
            None => "",
        };
        let state = |node: &NodeStatus| node_state(node, self.cordoned.contains(&node.name));
        let rows: Vec<_> = status.nodes.iter().map(|node| [plain(&node.name), state(node), plain(role(node))]).collect();
        if self.utilization.loads.is_empty() {
            return table(palette, ["NODE", "STATE", "ROLE"], &rows);
        }
        let with_load = |[name, state, role]: [Cell; 3]| {
            let loads = self.utilization.loads.get(&name.1).into_iter().flatten();
            let load = plain(Vec::from_iter(loads.map(|(capacity, load)| format!("{capacity} {load}"))).join(", "));
            [name, state, role, load]
        };
        table(palette, ["NODE", "STATE", "ROLE", "LOAD"], &Vec::from_iter(rows.into_iter().map(with_load)))
    }

    pub(super) fn resource_table(&self, palette: Palette, status: &ClusterStatus) -> String {
        let row = |resource: &ResourceStatus| {
            let (role, state) = match resource {
                _ if status.is_unknown(resource) => on_lost_node(resource),
                ResourceStatus { id, node: None, .. } if self.doubtful.contains(id) => {
                    ((Tone::Bad, Role::Unknown.as_str().to_owned()), (Tone::Bad, "not probed".to_owned()))
                }
                ResourceStatus { node: None, pending: Some(pending), .. } if pending == ResourceStatus::PROBING => {
                    ((Tone::Notable, Role::Unknown.as_str().to_owned()), self.state(resource))
                }
                _ => (role(resource), self.state(resource)),
            };
            let node = resource.node.as_deref().unwrap_or("-");
            let parent = self.parents.get(base_name(&resource.id)).map_or("-", String::as_str);
            [plain(&resource.id), role, plain(node), plain(&resource.agent), plain(parent), state]
        };
        let rows: Vec<_> = status.resources.iter().map(row).collect();
        table(palette, ["RESOURCE", "ROLE", "NODE", "AGENT", "PARENT", "STATE"], &rows)
    }

    fn state(&self, resource: &ResourceStatus) -> Cell {
        let migration = self.utilization.migrations.iter().find(|migration| migration.resource == resource.id);
        let migration = migration.map(|migration| format!("migrating to {}", migration.to)).unwrap_or_default();
        let words = [
            (!migration.is_empty(), &*migration),
            (resource.failed, "failed"),
            (resource.blocked, "blocked"),
            (resource.maintenance, "maintenance"),
            (resource.is_unmanaged(), "unmanaged"),
            (self.disabled.contains(base_name(&resource.id)), "disabled"),
            (resource.pending.is_some(), resource.pending.as_deref().unwrap_or_default()),
        ];
        (if resource.failed || resource.blocked { Tone::Bad } else { Tone::Notable }, true_words(&words))
    }
}

fn true_words(words: &[(bool, &str)]) -> String {
    words.iter().filter(|(is_so, _)| *is_so).map(|(_, word)| *word).collect::<Vec<_>>().join(", ")
}

fn node_state(node: &NodeStatus, is_cordoned: bool) -> Cell {
    let words = [
        (true, if node.online { "online" } else { "offline" }),
        (node.unclean, "unclean"),
        (node.standby, "standby"),
        (node.maintenance, "maintenance"),
        (is_cordoned, "cordoned"),
    ];
    let tone = match node {
        NodeStatus { unclean: true, .. } | NodeStatus { online: false, .. } => Tone::Bad,
        NodeStatus { standby: true, .. } | NodeStatus { maintenance: true, .. } => Tone::Notable,
        _ if is_cordoned => Tone::Notable,
        _ => Tone::Good,
    };
    (tone, true_words(&words))
}

/// The role and the state of a primitive whose node is lost. It may run until the node is fenced.
fn on_lost_node(resource: &ResourceStatus) -> (Cell, Cell) {
    let state = format!("node lost, was {}", resource.role.to_lowercase());
    ((Tone::Bad, Role::Unknown.as_str().to_owned()), (Tone::Bad, state))
}

fn role(resource: &ResourceStatus) -> Cell {
    let tone = match resource {
        ResourceStatus { failed: true, .. } => Tone::Bad,
        _ if resource.role == Role::Stopped.as_str() => Tone::Notable,
        _ => Tone::Good,
    };
    (tone, resource.role.clone())
}
