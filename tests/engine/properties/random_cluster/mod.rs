//! Random clusters: nodes and resources in any state, and constraints between them.
//!
//! A generated number is an index modulo the number of items. So a cluster stays valid when proptest removes some of its items,
//! and a failure shrinks to few nodes, resources and constraints.

mod bundle;
mod constraint;
mod history;
mod node;
mod part;
mod resource;

use std::fmt;
use std::ops::Range;

pub use constraint::{Constraint, Pair};
pub use history::History;
use node::member_name;
pub use node::{Link, NodeState, RemoteState};
pub use part::{Part, PartRole};
use pengine_testing::unclean::{NODE_IDS, VALUE};
use pengine_tests::{Arrangement, Element};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
pub use resource::{Kind, Management, Meta, Resource};

/// A cluster with its state. Nodes have numbers: first the cluster nodes, then the remote nodes and guests, then the bundle
/// nodes.
#[derive(Clone)]
pub struct RandomCluster {
    pub options: Options,
    pub members: Vec<NodeState>,
    pub links: Vec<Link>,
    pub resources: Vec<Resource>,
    pub constraints: Vec<Constraint>,
    /// The primitives of each resource.
    parts: Vec<Vec<Part>>,
}

#[derive(Debug, Clone, Copy)]
pub struct Options {
    pub fencing: Fencing,
    pub has_quorum: bool,
    pub policy: &'static str,
    pub stickiness: u32,
    pub is_symmetric: bool,
    /// The whole cluster is in maintenance.
    pub maintenance: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fencing {
    Disabled,
    Enabled,
    /// Fencing is enabled, but there is no fence device.
    WithoutDevice,
}

/// Clusters with at most 8 cluster nodes and about 30 primitives. Most are small.
pub fn clusters() -> impl Strategy<Value = RandomCluster> {
    // The lists are truncated afterwards. If small and large clusters had separate strategies, proptest could not shrink a
    // large cluster to a small one.
    let limits = prop_oneof![5 => Just((4, 4, 4)), 1 => Just((8, 4, 4)), 1 => Just((4, 15, 15)), 1 => Just((8, 15, 15))];
    let members = vec(node::node_state(), 1..=8);
    let resources = vec(resource::resource(), 1..=15);
    let constraints = vec(constraint::constraint(), 0..=15);
    (limits, options(), members, resources, constraints).prop_map(|(limits, options, mut members, mut resources, constraints)| {
        members.truncate(limits.0);
        resources.truncate(limits.1);
        let mut links: Vec<Link> = resources.iter().enumerate().flat_map(|(at, resource)| resource.links(at)).collect();
        links.sort_by_key(|link| link.is_bundle_node);
        let usable = members.len() + links.iter().filter(|link| !link.is_bundle_node).count();
        let constraints = constraints.into_iter().take(limits.2);
        let mut constraints: Vec<Constraint> =
            constraints.filter_map(|constraint| constraint.within(&resources, usable)).collect();
        let bases = constraints.iter().filter_map(|constraint| match constraint {
            Constraint::Base { base, .. } => Some(*base),
            _ => None,
        });
        let bases: Vec<usize> = bases.collect();
        constraints.retain(|constraint| !bases.iter().any(|&base| constraint.depends(base)));
        let parts = resources.iter().enumerate().map(|(at, resource)| resource.parts(at)).collect();
        RandomCluster { options, members, links, resources, constraints, parts }
    })
}

fn options() -> impl Strategy<Value = Options> {
    let fencing = prop_oneof![5 => Just(Fencing::Disabled), 5 => Just(Fencing::Enabled), 1 => Just(Fencing::WithoutDevice)];
    let policies = select(&["stop", "ignore", "freeze", "demote", "fence"][..]);
    let quorum = (prop::bool::weighted(0.2), policies);
    let rest = (select(&[0, 1, 100][..]), prop::bool::weighted(0.1), prop::bool::weighted(0.03));
    (fencing, quorum, rest).prop_map(|(fencing, (lacks_quorum, policy), (stickiness, is_asymmetric, maintenance))| Options {
        fencing,
        has_quorum: !lacks_quorum,
        policy,
        stickiness,
        is_symmetric: !is_asymmetric,
        maintenance,
    })
}

/// Prints the CIB, so that a failed case can be tried with the program.
impl fmt::Debug for RandomCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.to_xml())
    }
}

impl RandomCluster {
    /// All primitives, in the order of the configuration.
    pub fn parts(&self) -> impl Iterator<Item = &Part> {
        self.parts.iter().flatten()
    }

    /// The primitives of a resource.
    pub fn parts_of(&self, resource: usize) -> &[Part] {
        &self.parts[resource]
    }

    /// The resource that a name in a plan belongs to. The name is that of a primitive, or of its group, clone or bundle.
    pub fn resource_called(&self, name: &str) -> Option<usize> {
        let part = self.parts().find(|part| part.is_called(name)).map(|part| part.resource);
        let digits = name.trim_start_matches(|letter: char| !letter.is_ascii_digit());
        let end = digits.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(digits.len());
        part.or_else(|| digits[..end].parse().ok().filter(|&number| number < self.resources.len()))
    }

    /// All nodes.
    pub fn nodes(&self) -> Range<usize> {
        0..self.members.len() + self.links.len()
    }

    /// The link to a remote node, guest or bundle node. Cluster nodes have no link.
    pub fn link(&self, node: usize) -> Option<&Link> {
        node.checked_sub(self.members.len()).and_then(|number| self.links.get(number))
    }

    pub fn node_name(&self, node: usize) -> String {
        self.link(node).map_or_else(|| member_name(node), |link| self.connection(link).name.clone())
    }

    pub fn connection(&self, link: &Link) -> &Part {
        &self.parts[link.resource][link.connection]
    }

    /// The virtual machine or container that runs a node. Remote nodes have none.
    pub fn launcher(&self, link: &Link) -> Option<&Part> {
        link.launcher.map(|launcher| &self.parts[link.resource][launcher])
    }

    /// The meta-attributes that apply to a primitive.
    pub fn meta(&self, part: &Part) -> Meta {
        let Resource { kind, meta, .. } = &self.resources[part.resource];
        let meta = match (kind, part.role) {
            // The connection takes only `is-managed` from its machine (RSC-12).
            (Kind::Guest, PartRole::Connection { .. }) if meta.management == Management::Unmanaged => {
                Meta { management: meta.management, ..Meta::default() }
            }
            (Kind::Guest, PartRole::Connection { .. }) => Meta::default(),
            (_, PartRole::Container { .. } | PartRole::Address { .. } | PartRole::Connection { .. }) => {
                Meta { on_fail: None, ..*meta }
            }
            _ => *meta,
        };
        // A connection requires only quorum by default (RSC-42).
        Meta { requires: meta.requires.or(part.role.is_connection().then_some("quorum")), ..meta }
    }

    /// The history of a primitive on a node.
    pub fn history(&self, part: &Part, node: usize) -> History {
        let has_state = |node: usize| match self.link(node) {
            Some(link) => link.remote_state != RemoteState::Unknown && self.is_launched(link),
            None => self.members[node].has_history(),
        };
        if !self.can_run(part, node) || !has_state(node) {
            return History::Unknown;
        }
        let resource = &self.resources[part.resource];
        let required = part.role.required_part().map(|number| &self.parts[part.resource][number]);
        if required.is_some_and(|required| !self.history(required, node).may_be_active()) {
            return History::Probed;
        }
        let (count, nodes) = (self.parts[part.resource].len(), self.nodes().len());
        let of_part = |event: &&history::Event| event.primitive % count == part.member && event.node % nodes == node;
        let otherwise = if required.is_some() || part.role == PartRole::Contained { History::Started } else { History::Probed };
        let history = resource.events.iter().find(of_part).map_or(otherwise, |event| event.history);
        match (history, part.role) {
            (History::Promoted, _) if !self.may_be_promoted(part) => History::Started,
            (History::StopFailed, PartRole::Connection { .. }) => History::StopFailureIgnored,
            _ => history,
        }
    }

    /// Whether instances of a primitive can be promoted.
    pub fn may_be_promoted(&self, part: &Part) -> bool {
        self.resources[part.resource].is_promotable() && matches!(part.role, PartRole::Service | PartRole::Contained)
    }

    /// Whether a node can run a primitive.
    pub fn can_run(&self, part: &Part, node: usize) -> bool {
        match (self.link(node), part.role) {
            (Some(link), PartRole::Contained) => link.is_bundle_node && link.resource == part.resource,
            // A container that is a node is never probed on guests (ACT-44).
            (Some(link), PartRole::Container { is_node: true }) => !link.is_bundle_node && link.launcher.is_none(),
            (Some(link), role) => !link.is_bundle_node && !role.needs_member() && !self.is_base(part.resource),
            (None, role) => role != PartRole::Contained,
        }
    }

    /// Whether a resource is the base of a connection.
    pub fn is_base(&self, resource: usize) -> bool {
        self.constraints.iter().any(|constraint| matches!(constraint, Constraint::Base { base, .. } if *base == resource))
    }

    /// Whether the virtual machine or container of a node may be active. Remote nodes have none and count as active.
    fn is_launched(&self, link: &Link) -> bool {
        self.launcher(link).is_none_or(|launcher| self.may_be_active_on(launcher).next().is_some())
    }

    /// The nodes on which a primitive may be active.
    pub fn may_be_active_on(&self, part: &Part) -> impl Iterator<Item = usize> {
        self.nodes().filter(|&node| self.history(part, node).may_be_active())
    }

    /// Whether a node can carry out actions. For a remote node, guest or bundle node, the connection must be active on exactly
    /// one node and must not have failed. The same applies to its machine or container.
    pub fn accepts_actions(&self, node: usize) -> bool {
        let is_healthy = |part: &Part| {
            let active: Vec<usize> = self.may_be_active_on(part).collect();
            matches!(active[..], [node] if self.accepts_actions(node) && self.history(part, node) == History::Started)
        };
        match self.link(node) {
            Some(link) => is_healthy(self.connection(link)) && self.launcher(link).is_none_or(is_healthy),
            None => self.members[node].accepts_actions(),
        }
    }

    /// The CIB as XML.
    pub fn to_xml(&self) -> String {
        self.to_xml_arranged(Arrangement::default())
    }

    /// The CIB as XML, with all unordered elements in another order.
    pub fn to_xml_arranged(&self, arrangement: Arrangement) -> String {
        let coordinator = self.members.iter().position(|&state| state == NodeState::Online).unwrap_or(0);
        let cib = Element::bag("cib").with("crm_feature_set", "3.20.5").with("validate-with", "pacemaker-4.0");
        let cib = cib.with("epoch", 1).with("num_updates", 0).with("admin_epoch", 0).with("dc-uuid", NODE_IDS[coordinator]);
        let cib = cib.with("have-quorum", u8::from(self.options.has_quorum)).with("no-quorum-panic", 1);
        cib.holding([self.configuration(), self.status()]).to_xml(arrangement)
    }

    fn configuration(&self) -> Element {
        let Options { fencing, policy, stickiness, is_symmetric, maintenance, .. } = self.options;
        let options = [
            ("fencing-enabled", (fencing != Fencing::Disabled).to_string()),
            ("no-quorum-policy", policy.to_owned()),
            ("symmetric-cluster", is_symmetric.to_string()),
            ("maintenance-mode", maintenance.to_string()),
        ];
        let defaults = Element::set("meta_attributes", "defaults", [("resource-stickiness", stickiness)]);
        let nodes = self.members.iter().enumerate().map(|(number, state)| state.node(number));
        let linked = self.links.iter().filter_map(|link| link.node(&self.connection(link).name));
        let device = Element::new("primitive").with("id", "fence").with("class", "stonith").with("type", "fence_dummy");
        let device = (fencing == Fencing::Enabled).then_some(device);
        let resources = self.resources.iter().enumerate().map(|(at, resource)| resource.element(at));
        let constraints = self.constraints.iter().enumerate();
        let constraints =
            constraints.flat_map(|(at, constraint)| [Some(constraint.element(at, self)), constraint.place(at, self)]);
        Element::bag("configuration").holding([
            Element::new("crm_config").holding(Element::set("cluster_property_set", "options", options)),
            Element::bag("nodes").holding(nodes).holding(linked),
            Element::new("resources").holding([resource::template()]).holding(device).holding(resources),
            Element::new("constraints").holding(constraints.flatten()),
            Element::new("rsc_defaults").holding(defaults),
        ])
    }

    fn status(&self) -> Element {
        let tickets: Vec<_> = self.constraints.iter().enumerate().filter_map(|(at, constraint)| constraint.ticket(at)).collect();
        let members = self.members.iter().enumerate().map(|(number, state)| self.state(number, state.state(number)));
        let linked = self.links.iter().zip(self.members.len()..).filter(|(link, _)| link.remote_state != RemoteState::Unknown);
        let linked = linked.map(|(link, number)| self.state(number, link.state(&self.node_name(number))));
        Element::new("status").holding([Element::bag("tickets").holding(tickets)]).holding(members).holding(linked)
    }

    /// The state of a node, with its transient attributes and histories.
    fn state(&self, node: usize, state: Element) -> Element {
        let known: Vec<(&Part, History)> = self.parts().map(|part| (part, self.history(part, node))).collect();
        let failures = known.iter().filter_map(|(part, history)| Some((&part.name, history.failure(part)?)));
        let failures = failures.flat_map(|(name, (operation, count))| {
            let counted = (format!("fail-count-{name}#{operation}"), count.to_owned());
            [counted, (format!("last-failure-{name}#{operation}"), "1700000002".to_owned())]
        });
        let promotable = known.iter().filter(|(part, history)| self.may_be_promoted(part) && history.may_be_active());
        let promotable = promotable.map(|(part, history)| {
            let score = if *history == History::Promoted { "10" } else { "5" };
            (format!("master-{}", part.name), score.to_owned())
        });
        let leaves = self.members.get(node) == Some(&NodeState::ShuttingDown);
        let shutdown = leaves.then(|| ("shutdown".to_owned(), "1700000000".to_owned()));
        let id = if self.link(node).is_some() { self.node_name(node) } else { NODE_IDS[node].to_string() };
        let attributes = Element::set(
            "instance_attributes",
            &format!("status-{id}"),
            failures.chain(promotable).chain(shutdown).chain([("note".to_owned(), VALUE.to_owned())]),
        );
        let histories = known.iter().filter_map(|(part, history)| history.resource(part));
        let lrm = Element::new("lrm").with("id", &id).holding([Element::new("lrm_resources").holding(histories)]);
        state.holding([Element::new("transient_attributes").with("id", id).holding(attributes), lrm])
    }
}
