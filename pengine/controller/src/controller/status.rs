//! The state of a cluster as the controller knows it.

use std::collections::BTreeMap;
use std::fmt;

use pengine::NodeState;
use pengine::config::CALLER_DEVICE;
use pengine::report::document::Role;

use super::Controller;
use crate::core::{Core, base_name};
use crate::verdict::Issue;

/// The state of a cluster. Until the controller has probed a resource, it takes it for stopped.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Status {
    /// Whether the online nodes have quorum.
    pub quorum: bool,
    /// All nodes.
    pub nodes: Vec<NodeStatus>,
    /// All single resources, by name. Groups and clones appear as their members.
    pub resources: Vec<ResourceStatus>,
    /// What somebody should look at, the most urgent first. A failure stays here until it expires or you clean it up.
    pub problems: Vec<Problem>,
    /// What is no problem, but good to know: maintenance, unmanaged resources, missing tickets, recent fencing.
    pub notes: Vec<Problem>,
}

/// The state of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeStatus {
    /// Its name.
    pub name: String,
    /// Whether it is online. A lost node becomes [`NodeState::Off`] when it is fenced.
    pub state: NodeState,
    /// It may run nothing.
    pub standby: bool,
    /// The controller leaves everything on it as it is.
    pub maintenance: bool,
}

/// The state of a resource.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ResourceStatus {
    /// Its name.
    pub name: String,
    /// Where it is active, by the names of the nodes.
    pub instances: Vec<Instance>,
}

/// A resource on a node. On a lost node, this is its last known state.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Instance {
    /// The name of the node.
    pub node: String,
    /// It is promoted.
    pub promoted: bool,
    /// It has failed, and is not recovered yet.
    pub failed: bool,
    /// Its node is lost and not fenced yet, so it may or may not run.
    pub unknown: bool,
}

/// Something that needs attention. It prints as a sentence.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Problem {
    /// The resource or the node, unless it is about the whole cluster.
    pub subject: Option<String>,
    /// What is wrong.
    pub text: String,
    /// Why, if that is known.
    pub cause: Option<String>,
}

impl fmt::Display for Problem {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.text)?;
        self.cause.iter().try_for_each(|cause| write!(out, " ({cause})"))
    }
}

impl Status {
    /// The online nodes where a resource runs and has not failed.
    #[must_use]
    pub fn running_on(&self, resource: &str) -> Vec<&str> {
        self.healthy(resource).map(|instance| instance.node.as_str()).collect()
    }

    /// Those of them where it is promoted.
    #[must_use]
    pub fn promoted_on(&self, resource: &str) -> Vec<&str> {
        self.healthy(resource).filter(|instance| instance.promoted).map(|instance| instance.node.as_str()).collect()
    }

    fn healthy(&self, resource: &str) -> impl Iterator<Item = &Instance> {
        let is_online = |name: &str| self.nodes.iter().any(|node| node.name == name && node.state == NodeState::Online);
        let instances = self.resources.iter().find(|known| known.name == resource).into_iter().flat_map(|known| &known.instances);
        instances.filter(move |instance| !instance.failed && is_online(&instance.node))
    }
}

impl Controller {
    /// The state of the cluster. This reads all of it, so don't call it for each job.
    #[must_use]
    pub fn status(&self) -> Status {
        Status::of(&self.state.core)
    }
}

impl Status {
    pub(super) fn of(core: &Core) -> Self {
        let reading = core.overview().reading();
        let status = core.overview().status_without_text(&reading.status);
        let node = |node: pengine_control::NodeStatus| {
            let state = match (core.is_online(&node.name), node.unclean) {
                (true, _) => NodeState::Online,
                (false, true) => NodeState::Lost,
                (false, false) => NodeState::Off,
            };
            NodeStatus { name: node.name, state, standby: node.standby, maintenance: node.maintenance }
        };
        let mut resources: BTreeMap<&str, Vec<Instance>> = BTreeMap::new();
        for resource in status.resources.iter().filter(|resource| resource.id != CALLER_DEVICE) {
            let (promoted, failed) = (resource.role == Role::Promoted.as_str(), resource.failed);
            let unknown = status.is_unknown(resource);
            let instance = resource.node.clone().map(|node| Instance { node, promoted, failed, unknown });
            resources.entry(base_name(&resource.id)).or_default().extend(instance);
        }
        let resource = |(name, mut instances): (&str, Vec<Instance>)| {
            instances.sort_by(|first, second| first.node.cmp(&second.node));
            ResourceStatus { name: name.to_owned(), instances }
        };
        let some = |text: String| (!text.is_empty()).then_some(text);
        let problem = |issue: &Issue| Problem {
            subject: some(issue.subject().to_owned()),
            text: issue.what.to_string(),
            cause: some(issue.cause()),
        };
        let verdict = core.overview().verdict_with(&reading);
        Self {
            notes: verdict.notes().map(problem).collect(),
            quorum: status.have_quorum,
            resources: resources.into_iter().map(resource).collect(),
            nodes: status.nodes.into_iter().map(node).collect(),
            problems: verdict.problems().map(problem).collect(),
        }
    }
}
