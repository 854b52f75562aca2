//! The state of a cluster as values, for programs that only plan.

use std::collections::BTreeMap;

use super::{Config, ConfigError, MistakeKind};
use crate::analysis::record::{AgentName, Outcome, StatusSection, TransitionKey};
use crate::cib::{Cib, ElementId, ElementRef};
use crate::model::{NodeState, Settings};
use crate::schedule::schedule;
use crate::transition::{Action, GraphAction, Work};

/// The name of the writer in the status section.
const ORIGIN: &str = "pengine";
const RUNNING: i32 = 0;
const STOPPED: i32 = 7;
const PROMOTED: i32 = 8;

/// Which nodes are online, and what runs where. Unless you say otherwise, all nodes are online with quorum, and run nothing.
///
/// ```
/// # use pengine_engine as pengine;
/// use pengine::config::{ClusterState, Config, Fencing, Resource};
/// use pengine::transition::Action;
/// use pengine::{NodeState, Settings, petgraph, schedule};
///
/// let config = Config::builder().nodes(["a", "b"]).fencing(Fencing::ByCaller).resource(Resource::new("vm")).build()?;
/// let cib = config.in_state(&ClusterState::default().running("vm", "a").node("a", NodeState::Lost))?;
///
/// let graph = schedule(&cib, &Settings::default()).transition().to_graph();
/// let order = petgraph::algo::toposort(&graph, None).unwrap_or_default();
/// let work = order.into_iter().filter(|&step| matches!(graph[step], Action::Work(_))).map(|step| graph[step].to_string());
/// assert_eq!(work.collect::<Vec<_>>(), ["fence a", "start vm on b"]);
/// # Ok::<(), pengine::config::ConfigError>(())
/// ```
#[derive(Debug, Clone, Default)]
#[must_use]
pub struct ClusterState {
    lacks_quorum: bool,
    nodes: BTreeMap<String, NodeState>,
    /// What a probe finds, by resource and node.
    active: BTreeMap<(String, String), i32>,
    attributes: Vec<[String; 3]>,
    tickets: Vec<String>,
}

impl ClusterState {
    /// Says whether the online nodes have quorum.
    pub fn quorum(self, quorum: bool) -> Self {
        Self { lacks_quorum: !quorum, ..self }
    }

    /// Sets the state of a node.
    pub fn node(mut self, node: &str, state: NodeState) -> Self {
        self.nodes.insert(node.to_owned(), state);
        self
    }

    /// A resource runs on a node, or ran there when the node was lost. For a group, name each member.
    pub fn running(mut self, resource: &str, node: &str) -> Self {
        self.active.insert((resource.to_owned(), node.to_owned()), RUNNING);
        self
    }

    /// A resource is promoted on a node.
    pub fn promoted(mut self, resource: &str, node: &str) -> Self {
        self.active.insert((resource.to_owned(), node.to_owned()), PROMOTED);
        self
    }

    /// Sets an attribute of a node.
    pub fn attribute(mut self, node: &str, name: &str, value: impl ToString) -> Self {
        self.attributes.push([node.to_owned(), name.to_owned(), value.to_string()]);
        self
    }

    /// Says how fit the instance on a node is for a promotion.
    pub fn promotion_score(self, resource: &str, node: &str, score: u32) -> Self {
        self.attribute(node, &format!("master-{resource}"), score)
    }

    /// The cluster has a ticket.
    pub fn ticket(mut self, ticket: &str) -> Self {
        self.tickets.push(ticket.to_owned());
        self
    }
}

impl Config {
    /// A CIB with this configuration and a state, for [`schedule`], explanations and the like.
    ///
    /// # Errors
    ///
    /// The state names an unknown resource or node.
    pub fn in_state(&self, state: &ClusterState) -> Result<Cib, ConfigError> {
        let nodes = self.cib.section("nodes").into_iter().flat_map(ElementRef::children);
        let nodes: Vec<&str> = nodes.filter_map(|node| node.attr("uname")).collect();
        let mut cib = self.cib.clone();
        let mut section = StatusSection::new(&mut cib, false);
        let state_of = |section: &mut StatusSection<'_>, node: &str| {
            section.node_state(node, None).map_err(|error| ConfigError::of(MistakeKind::Unknown, [error]))
        };
        section.set_quorum("1");
        for node in &nodes {
            let element = state_of(&mut section, node)?;
            section.set_membership(element, true, ORIGIN);
        }
        section.finish();

        // The probes of a new cluster have the names and the digests that the histories need.
        let mut cib = Cib::parse(cib.to_xml())?;
        let probes = schedule(&cib, &Settings::default()).transition();
        let mut section = StatusSection::new(&mut cib, false);
        let mut unrecorded = state.active.clone();
        for action in probes.synapses.iter().map(|synapse| &synapse.action) {
            if let Action::Work(Work::Monitor { resource, node, interval: None }) = action.to_action() {
                let element = state_of(&mut section, &node)?;
                let status = unrecorded.remove(&(resource, node)).unwrap_or(STOPPED);
                record_probe(&mut section, element, action, status);
            }
        }
        let unknown = unrecorded.keys();
        ConfigError::if_any(unknown.map(|(resource, node)| {
            MistakeKind::Unknown.about(resource, format!("there is no single resource '{resource}' for a node '{node}'"))
        }))?;

        for [node, name, value] in &state.attributes {
            let element = state_of(&mut section, node)?;
            section.set_transient_attribute(element, name, value);
        }
        for (node, node_state) in &state.nodes {
            let element = state_of(&mut section, node)?;
            match node_state {
                NodeState::Online => {}
                NodeState::Lost => section.set_lost(element, ORIGIN),
                NodeState::Off => {
                    section.set_membership(element, false, ORIGIN);
                    section.forget(element);
                }
            }
        }
        state.tickets.iter().for_each(|ticket| section.set_ticket(ticket, "granted", Some("true")));
        section.set_quorum(if state.lacks_quorum { "0" } else { "1" });
        section.finish();
        Ok(Cib::parse(cib.to_xml())?)
    }
}

fn record_probe(section: &mut StatusSection<'_>, state: ElementId, probe: &GraphAction, status: i32) {
    let name = |name| probe.resource(name).unwrap_or_default();
    let agent = AgentName { class: name("class"), provider: probe.resource("provider"), kind: name("type") };
    let history = section.add_history(state, name("id"), agent);
    let digest = probe.parameter_digest();
    let outcome = Outcome {
        resource: name("id"),
        operation: "monitor",
        node: probe.attribute("on_node").unwrap_or_default(),
        status,
        digest: Some(&digest),
        key: TransitionKey { expected: status, ..TransitionKey::default() },
        origin: ORIGIN,
        ..Outcome::default()
    };
    outcome.record(section, history);
}
