//! Events for alert agents, and their variables.

use std::collections::BTreeMap;

use pengine::report::{execution_text, exit_text};
use pengine_control::Happening;

use crate::core::{CallEnd, Member, RecordedResult, execution_status};

/// The version of Pacemaker with these variables. Agents check whether there is one.
pub(super) const VERSION: &str = "3.0.2";

/// An event for alert agents.
#[derive(Debug, Clone, Copy)]
pub(super) enum AlertEvent<'a> {
    /// A node came online or was lost.
    Node { node: &'a Member, there: bool },
    /// Fencing or unfencing of a node has ended.
    Fencing { target: &'a str, action: &'a str, coordinator: &'a str, failure: Option<&'a str> },
    /// An operation of a resource ended.
    Resource(&'a RecordedResult),
    /// An attribute of a node was set or removed.
    Attribute { node: &'a str, name: &'a str, value: &'a str },
}

impl<'a> AlertEvent<'a> {
    /// The end of fencing, if an event reports it. Its key is `reboot of bob`, while keys of operations have no spaces.
    pub(super) fn fencing(coordinator: &'a str, what: &'a Happening) -> Option<Self> {
        let (key, target, failure) = match what {
            Happening::Succeeded { key, node, .. } => (key, node, None),
            Happening::Failed { key, node, reason, .. } => (key, node, Some(reason.as_str())),
            _ => return None,
        };
        let (action, _) = key.split_once(" of ")?;
        Some(Self::Fencing { target, action, coordinator, failure })
    }

    /// The environment variables for an agent.
    pub(super) fn variables(&self) -> BTreeMap<String, String> {
        let mut variables = BTreeMap::new();
        let mut set = |name: &str, value: &str| {
            // Scripts for the old ClusterMon agent use the second prefix.
            for prefix in ["CRM_alert", "CRM_notify"] {
                variables.insert(format!("{prefix}_{name}"), value.to_owned());
            }
        };
        set("version", VERSION);
        match *self {
            Self::Node { node, there } => {
                set("kind", "node");
                set("node", &node.name);
                set("nodeid", &node.id);
                set("desc", if there { "member" } else { "lost" });
            }
            Self::Fencing { target, action, coordinator, failure } => {
                set("kind", "fencing");
                set("node", target);
                set("task", action);
                set("rc", if failure.is_some() { "1" } else { "0" });
                let end = failure.map_or("OK".to_owned(), |reason| format!("failed ({reason})"));
                set("desc", &format!("Operation {action} of {target} for pengined@{coordinator}: {end}"));
            }
            Self::Resource(RecordedResult { operation, result, .. }) => {
                let status = execution_status(result.end);
                let text = if result.end == CallEnd::Exited {
                    exit_text(result.exit_status.into())
                } else {
                    execution_text(status.into())
                };
                set("kind", "resource");
                set("node", &operation.node);
                set("rsc", &operation.resource);
                set("task", &operation.action);
                set("interval", &operation.interval_ms.to_string());
                set("target_rc", &operation.expected.to_string());
                set("rc", &result.exit_status.to_string());
                set("status", &status.to_string());
                set("desc", text);
                set("exec_time", &result.exec_ms.to_string());
            }
            Self::Attribute { node, name, value } => {
                set("kind", "attribute");
                set("node", node);
                set("attribute_name", name);
                set("attribute_value", value);
            }
        }
        variables
    }
}
