//! What an agent or a fence device has to do, as a value.

use std::fmt;
use std::time::Duration;

/// Something that an agent or a fence device has to do.
///
/// An instance of a clone has the name of its resource. If its instances are unique, a number follows: `worker:2`.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
// The fields mean the same everywhere: `resource` is the name of the resource, and `node` is where the work is done.
#[allow(missing_docs)]
pub enum Work {
    /// Find out whether the resource runs on the node, and in which role. A probe has no interval: it runs once.
    #[non_exhaustive]
    Monitor { resource: String, node: String, interval: Option<Duration> },
    /// Start the resource. A promotable one starts unpromoted.
    #[non_exhaustive]
    Start { resource: String, node: String },
    /// Stop the resource. This must succeed if it is stopped already.
    #[non_exhaustive]
    Stop { resource: String, node: String },
    /// Make a running instance the primary.
    #[non_exhaustive]
    Promote { resource: String, node: String },
    /// Make the primary an ordinary instance again.
    #[non_exhaustive]
    Demote { resource: String, node: String },
    /// Send the running resource to `target`. This is the first half of a live migration.
    #[non_exhaustive]
    MigrateTo { resource: String, node: String, target: String },
    /// Confirm that the resource has arrived from `source`. A stop on `source` follows.
    #[non_exhaustive]
    MigrateFrom { resource: String, node: String, source: String },
    /// Give new parameters to the running resource.
    #[non_exhaustive]
    Reload { resource: String, node: String },
    /// Tell an instance that an `operation` of its clone, such as `promote`, is about to begin, or `is_done`.
    #[non_exhaustive]
    Notify { resource: String, node: String, operation: String, is_done: bool },
    /// Make sure that the node runs nothing, usually by cutting its power. With `reboot` it should come up again.
    #[non_exhaustive]
    Fence { node: String, reboot: bool },
    /// Switch the node on, or give its storage back.
    #[non_exhaustive]
    Unfence { node: String },
    /// An operation with another name that the configuration has for the resource.
    #[non_exhaustive]
    Other { resource: String, node: String, operation: String },
}

impl Work {
    /// The work of an operation. `detail` gives the meta-attributes of its action.
    #[doc(hidden)]
    pub fn of_operation<'a>(operation: &str, resource: &str, node: &str, detail: impl Fn(&str) -> Option<&'a str>) -> Self {
        let (resource, node) = (resource.to_owned(), node.to_owned());
        let text = |name: &str| detail(name).unwrap_or_default().to_owned();
        match operation {
            "monitor" | "status" => {
                let interval_ms = detail("CRM_meta_interval").and_then(|text| text.parse().ok()).filter(|&ms: &u64| ms > 0);
                Self::Monitor { resource, node, interval: interval_ms.map(Duration::from_millis) }
            }
            "start" => Self::Start { resource, node },
            "stop" => Self::Stop { resource, node },
            "promote" => Self::Promote { resource, node },
            "demote" => Self::Demote { resource, node },
            "migrate_to" => Self::MigrateTo { resource, node, target: text("CRM_meta_migrate_target") },
            "migrate_from" => Self::MigrateFrom { resource, node, source: text("CRM_meta_migrate_source") },
            "reload" | "reload-agent" => Self::Reload { resource, node },
            "notify" => {
                let is_done = detail("CRM_meta_notify_type") == Some("post");
                Self::Notify { resource, node, operation: text("CRM_meta_notify_operation"), is_done }
            }
            other => Self::Other { resource, node, operation: other.to_owned() },
        }
    }

    /// The work of a fence device: `on`, `off` or `reboot`.
    #[doc(hidden)]
    #[must_use]
    pub fn of_fencing(action: &str, node: &str) -> Self {
        let node = node.to_owned();
        if action == "on" { Self::Unfence { node } } else { Self::Fence { node, reboot: action.eq_ignore_ascii_case("reboot") } }
    }

    /// The resource. Fencing has none.
    #[must_use]
    pub fn resource(&self) -> Option<&str> {
        self.subjects().0
    }

    /// The node where the work is done. For fencing it is the target.
    #[must_use]
    pub fn node(&self) -> &str {
        self.subjects().1
    }

    fn subjects(&self) -> (Option<&str>, &str) {
        match self {
            Self::Monitor { resource, node, .. }
            | Self::Start { resource, node }
            | Self::Stop { resource, node }
            | Self::Promote { resource, node }
            | Self::Demote { resource, node }
            | Self::MigrateTo { resource, node, .. }
            | Self::MigrateFrom { resource, node, .. }
            | Self::Reload { resource, node }
            | Self::Notify { resource, node, .. }
            | Self::Other { resource, node, .. } => (Some(resource), node),
            Self::Fence { node, .. } | Self::Unfence { node } => (None, node),
        }
    }
}

/// For example `start web on alice`.
impl fmt::Display for Work {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Monitor { resource, node, interval: None } => write!(out, "probe {resource} on {node}"),
            Self::Monitor { resource, node, .. } => write!(out, "monitor {resource} on {node}"),
            Self::Start { resource, node } => write!(out, "start {resource} on {node}"),
            Self::Stop { resource, node } => write!(out, "stop {resource} on {node}"),
            Self::Promote { resource, node } => write!(out, "promote {resource} on {node}"),
            Self::Demote { resource, node } => write!(out, "demote {resource} on {node}"),
            Self::MigrateTo { resource, node, target } => write!(out, "migrate {resource} from {node} to {target}"),
            Self::MigrateFrom { resource, node, source } => write!(out, "receive {resource} on {node} from {source}"),
            Self::Reload { resource, node } => write!(out, "reload {resource} on {node}"),
            Self::Notify { resource, node, operation, is_done } => {
                write!(out, "notify {resource} on {node} {} {operation}", if *is_done { "after" } else { "before" })
            }
            Self::Fence { node, .. } => write!(out, "fence {node}"),
            Self::Unfence { node } => write!(out, "unfence {node}"),
            Self::Other { resource, node, operation } => write!(out, "{operation} {resource} on {node}"),
        }
    }
}
