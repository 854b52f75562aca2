//! What an agent says about itself.

use std::fmt;

use super::ActionTime;
use crate::cib::{parse_bool, parse_interval_ms};

/// The meta-data of an agent. All texts are in one language.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct AgentMetadata {
    /// The version of the OCF standard that the agent follows; empty if it doesn't say.
    pub standard: String,
    /// What the agent does, in a few words.
    pub summary: String,
    /// What the agent does, in paragraphs.
    pub description: String,
    /// Its parameters, in its own order.
    pub parameters: Vec<AgentParameter>,
    /// Its actions, in its own order.
    pub actions: Vec<AgentAction>,
}

/// A parameter of an agent.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct AgentParameter {
    /// Its name.
    pub name: String,
    /// The agent says that it needs the parameter. [`AgentMetadata::is_needed`] knows whether somebody has to set it.
    pub required: bool,
    /// No two resources may have the same value.
    pub unique: bool,
    /// It can be changed while the resource runs.
    pub reloadable: bool,
    /// The value is a secret.
    pub private: bool,
    /// Which values it accepts.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub value: ValueType,
    /// The value that counts if none is set.
    pub default: Option<String>,
    /// What it means, in a few words.
    pub summary: String,
    /// What it means, in paragraphs.
    pub description: String,
    /// It should no longer be used.
    pub deprecated: bool,
    /// The parameter to use in its place.
    pub successor: Option<String>,
}

/// Which values a parameter accepts.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(tag = "type", content = "choices", rename_all = "lowercase"))]
pub enum ValueType {
    /// Any text.
    Text,
    /// A whole number.
    Integer,
    /// Yes or no.
    Boolean,
    /// A time, such as `20` or `20s`.
    Time,
    /// One of these words.
    Choice(Vec<String>),
}

impl ValueType {
    /// Whether a value is of this type.
    #[must_use]
    pub fn accepts(&self, value: &str) -> bool {
        match self {
            Self::Text => true,
            Self::Integer => value.trim().parse::<i64>().is_ok(),
            Self::Boolean => parse_bool(value.trim()).is_some(),
            Self::Time => parse_interval_ms(value).is_some(),
            Self::Choice(choices) => choices.iter().any(|choice| choice == value),
        }
    }
}

/// Completes the sentence "The value has to be ...".
impl fmt::Display for ValueType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text => f.write_str("a text"),
            Self::Integer => f.write_str("a whole number"),
            Self::Boolean => f.write_str("true or false"),
            Self::Time => f.write_str("a time such as 20s"),
            Self::Choice(choices) => write!(f, "one of {}", choices.join(", ")),
        }
    }
}

/// An action of an agent.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct AgentAction {
    /// Its name, such as `start`.
    pub name: String,
    /// The least timeout that the agent advises.
    pub timeout: Option<ActionTime>,
    /// How often to repeat it.
    pub interval: Option<ActionTime>,
    /// How long to wait before the first call.
    pub start_delay: Option<ActionTime>,
    /// The role of the instances that it is for. `None` for all that aren't promoted.
    pub role: Option<ActionRole>,
    /// How thorough a monitor is; 0 is the quickest.
    pub depth: u32,
    /// A fence device does it by itself when a node joins.
    pub automatic: bool,
    /// It has to run on the node that it is about.
    pub on_target: bool,
}

/// The role of an instance of a promotable clone.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum ActionRole {
    /// The instance is promoted.
    Promoted,
    /// The instance is not promoted.
    Unpromoted,
}

impl ActionRole {
    /// The name of the role in a configuration.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Promoted => "Promoted",
            Self::Unpromoted => "Unpromoted",
        }
    }
}

/// Parameters of fence agents that the cluster sets for each call.
const SET_BY_CLUSTER: [&str; 4] = ["action", "plug", "port", "nodename"];

impl AgentMetadata {
    /// The meta-data of a service that has none itself: a systemd unit or an init script.
    #[must_use]
    pub fn of_service(summary: String) -> Self {
        // systemd gives a service 90 seconds. The cluster has to wait longer, or it never sees the result.
        let timeout = Some(ActionTime::seconds(100));
        let action = |name: &str, interval| AgentAction {
            name: name.to_owned(),
            timeout,
            interval,
            start_delay: None,
            role: None,
            depth: 0,
            automatic: false,
            on_target: false,
        };
        let actions = vec![action("start", None), action("stop", None), action("monitor", Some(ActionTime::seconds(60)))];
        Self { summary, actions, ..Self::default() }
    }

    /// Finds a parameter by its name.
    #[must_use]
    pub fn parameter(&self, name: &str) -> Option<&AgentParameter> {
        self.parameters.iter().find(|parameter| parameter.name == name)
    }

    /// Whether the agent has an action.
    #[must_use]
    pub fn offers(&self, action: &str) -> bool {
        self.actions.iter().any(|offered| offered.name == action)
    }

    /// Whether this is a fence agent.
    #[must_use]
    pub fn is_fence_agent(&self) -> bool {
        self.offers("off") || self.offers("reboot")
    }

    /// Whether the configuration has to set a parameter of this agent. It need not if the parameter has a default, or if the
    /// cluster sets it.
    #[must_use]
    pub fn is_needed(&self, parameter: &AgentParameter) -> bool {
        let has_default = parameter.default.as_ref().is_some_and(|default| !default.is_empty());
        let is_set_by_cluster = self.is_fence_agent() && SET_BY_CLUSTER.contains(&parameter.name.as_str());
        parameter.required && !parameter.deprecated && !has_default && !is_set_by_cluster
    }
}
