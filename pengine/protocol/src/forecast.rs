//! What a cluster would do after a change.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::Problem;

/// What a cluster would do after a change, until nothing is left to do.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Forecast {
    /// The calls of agents and fence devices, in a possible order. Monitors and notifications are not among them.
    pub actions: Vec<Step>,
    /// What these mean for each resource and node: a stop and a start are a restart or a move.
    pub summary: Vec<Step>,
    /// What all this comes to, ranked.
    #[doc(hidden)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub outcome: Option<serde_json::Value>,
    /// The problems that the change causes, and all that stays blocked.
    pub problems: Vec<Problem>,
    /// What must hold for all this to come true.
    pub assumptions: Vec<String>,
    /// The demotions and stops after which the agent doesn't start the instance again until somebody has repaired its data, and the starts of
    /// failed instances that may need this repair first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub repairs: Vec<Step>,
    /// The unmanaged resources that end with their container or virtual machine, without a call of their agent. The summary has them, too.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub killed: Vec<Step>,
    /// Whether a node enters or leaves standby or maintenance although the configuration stays the same, through a transient attribute.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub changes_node_mode: bool,
    /// The primitives that get new parameters, a new target role or a ban, and are blocked or unmanaged.
    pub held_back: Vec<String>,
    /// The remote nodes that are not connected now. The plan assumes that the cluster can connect to them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub awaited_remotes: Vec<String>,
    /// The primitives whose actions follow a fencing or a connection attempt that is under way, with or without the change.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unrelated: Vec<String>,
    /// The other primitives that have the same actions without the change, because the cluster is already working on them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub under_way: Vec<String>,
    /// The running primitives that stop before the change removes them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stopped_first: Option<Vec<String>>,
    /// A harm to nodes or data that the user may not expect of this change, such as a fencing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hazard: Option<String>,
    /// Whether the configuration stays as it is.
    pub same_configuration: bool,
    /// Why the change would not be carried out, so that waiting for it would fail.
    pub miss: Option<String>,
    /// Why the change would be rejected unless it is forced. All else describes the forced change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub refusal: Option<String>,
}

/// Something that happens to a resource or a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Step {
    /// What happens.
    pub action: StepKind,
    /// The primitive. Fencing has none.
    pub resource: Option<String>,
    /// Where it happens, or where a move or a migration begins.
    pub node: String,
    /// Where a move or a migration ends.
    pub target: Option<String>,
}

/// What happens in a [`Step`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum StepKind {
    Start,
    Stop,
    Promote,
    Demote,
    Migrate,
    Reload,
    Fence,
    Unfence,
    /// Only in a summary.
    Restart,
    /// Only in a summary.
    Move,
    /// A kind from a newer version.
    #[serde(other)]
    Other,
}

impl StepKind {
    /// The verb, with a capital letter.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Start => "Start",
            Self::Stop => "Stop",
            Self::Promote => "Promote",
            Self::Demote => "Demote",
            Self::Migrate => "Migrate",
            Self::Reload => "Reload",
            Self::Fence => "Fence",
            Self::Unfence => "Unfence",
            Self::Restart => "Restart",
            Self::Move => "Move",
            Self::Other => "Change",
        }
    }

    /// Whether the users of a service notice it. Only a summary tells that: a migration ends with a stop, too.
    #[must_use]
    pub fn interrupts(self) -> bool {
        matches!(self, Self::Stop | Self::Demote | Self::Fence | Self::Restart | Self::Move)
    }
}

impl Step {
    /// A step on one node.
    #[must_use]
    pub fn new(action: StepKind, resource: Option<&str>, node: &str) -> Self {
        Self { action, resource: resource.map(str::to_owned), node: node.to_owned(), target: None }
    }

    /// The same step, which ends on another node.
    #[must_use]
    pub fn to(self, target: &str) -> Self {
        Self { target: Some(target.to_owned()), ..self }
    }
}

impl fmt::Display for Step {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (verb, node) = (self.action.as_str().to_lowercase(), &self.node);
        match (&self.resource, &self.target) {
            (Some(resource), Some(target)) => write!(out, "{verb} {resource} from {node} to {target}"),
            (Some(resource), None) => write!(out, "{verb} {resource} on {node}"),
            (None, _) => write!(out, "{verb} {node}"),
        }
    }
}

impl Forecast {
    /// The part of the summary that the change itself causes.
    pub fn own_steps(&self) -> impl Iterator<Item = &Step> {
        self.summary.iter().filter(|step| step.resource.as_ref().is_none_or(|id| !self.unrelated.contains(id)))
    }
}
