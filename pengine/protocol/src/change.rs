//! Changes that an administrator requests.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// A change of the configuration or of the cluster's state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "what", rename_all = "kebab-case")]
pub enum Change {
    /// Changes a node.
    Node {
        /// The name of the node.
        node: String,
        /// The change.
        change: NodeChange,
    },
    /// Changes a resource.
    Resource {
        /// The id of a primitive, group, clone or bundle.
        resource: String,
        /// The change.
        change: ResourceChange,
    },
    /// Changes the configuration as XML.
    Cib(CibChange),
    /// Changes a ticket. Tickets say which of several sites may run a service.
    Ticket {
        /// The name of the ticket.
        ticket: String,
        /// The change.
        change: TicketChange,
    },
    /// Makes several changes of the configuration in this order, all or none of them. They count as one change.
    Several {
        /// The changes, at most [`Change::MAX_SEVERAL`]. None of them may be `Several`. None may change the state
        /// ([`Change::is_of_state`]), unless all of them are restarts and cleanups.
        changes: Vec<Change>,
        /// The version that the changes were made from, as for [`CibChange::Replace`].
        base: Option<Version>,
    },
}

impl Change {
    /// How many changes [`Change::Several`] may have.
    pub const MAX_SEVERAL: usize = 1000;

    /// Whether it changes the cluster's state, and not the configuration.
    #[must_use]
    pub fn is_of_state(&self) -> bool {
        match self {
            Self::Node { change, .. } => matches!(
                change,
                NodeChange::Fence | NodeChange::ConfirmOff | NodeChange::Attribute { lifetime: Lifetime::Reboot, .. }
            ),
            Self::Resource { change, .. } => matches!(change, ResourceChange::Restart | ResourceChange::Cleanup { .. }),
            Self::Ticket { .. } => true,
            Self::Cib(_) | Self::Several { .. } => false,
        }
    }
}

/// A change of a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "change", rename_all = "kebab-case")]
pub enum NodeChange {
    /// Sets or ends standby. A node in standby runs no resources.
    Standby {
        /// Whether the node is in standby after the change.
        on: bool,
    },
    /// Sets or ends maintenance. The cluster doesn't start or stop resources on a node in maintenance.
    Maintenance {
        /// Whether the node is in maintenance after the change.
        on: bool,
    },
    /// Fences the node with its fence devices.
    Fence,
    /// Confirms that the node is off, so that it counts as fenced. A person must have checked this.
    ConfirmOff,
    /// Sets an attribute, or removes it.
    Attribute {
        /// The name of the attribute.
        name: String,
        /// The new value. Without a value, the attribute is removed.
        value: Option<String>,
        /// How long the attribute lasts.
        lifetime: Lifetime,
    },
}

/// How long an attribute lasts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Lifetime {
    /// Until it is removed. The attribute is part of the configuration.
    #[default]
    Forever,
    /// Until the node restarts. The attribute is part of the node's state.
    Reboot,
}

/// A change of a resource.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "change", rename_all = "kebab-case")]
pub enum ResourceChange {
    /// Lets the resource run: removes its `target-role`, or sets it to `Started` if a group or clone around it has another one.
    Start,
    /// Stops the resource: sets its `target-role` to `Stopped`.
    Stop,
    /// Stops the resource and starts it again.
    Restart,
    /// Moves the resource with a location constraint of INFINITY.
    Move {
        /// The new node. Without a node, the resource leaves its present one.
        node: Option<String>,
    },
    /// Bans the resource from a node with a location constraint of -INFINITY.
    Ban {
        /// The node. Without a node, the present one of the resource.
        node: Option<String>,
    },
    /// Removes the constraints that moves and bans have added.
    Clear {
        /// Removes only the constraints for this node.
        node: Option<String>,
    },
    /// Deletes the failures of the resource, and checks its state again where it has failed.
    Cleanup {
        /// Does this only for this node.
        node: Option<String>,
    },
    /// Lets the cluster start and stop the resource again.
    Manage,
    /// Keeps the cluster from starting or stopping the resource.
    Unmanage,
}

/// A change of a ticket.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "change", rename_all = "kebab-case")]
pub enum TicketChange {
    /// Sets attributes of the ticket in one step. An unknown ticket is added.
    Set {
        /// Attributes with their values. An attribute without a value is removed. `granted` and `standby` are `true` or `false`; the
        /// cluster doesn't use other attributes.
        attributes: BTreeMap<String, Option<String>>,
    },
    /// Deletes the ticket from this site.
    Forget,
}

impl TicketChange {
    /// Sets one attribute.
    #[must_use]
    pub fn set(name: &str, value: impl ToString) -> Self {
        Self::Set { attributes: BTreeMap::from([(name.to_owned(), Some(value.to_string()))]) }
    }
}

/// A change of the configuration as XML.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "change", rename_all = "kebab-case")]
pub enum CibChange {
    /// Replaces the whole configuration.
    Replace {
        /// A whole `cib` document. Its status section is ignored.
        xml: String,
        /// The version that the new document was made from. If the present one is newer, the change is refused. Without a version, the
        /// change is always made.
        base: Option<Version>,
    },
    /// Creates, changes or deletes single elements, which are found by name and id.
    Patch {
        /// `<create parent="ID or SECTION">…</create>`, `<modify>…</modify>` or `<delete>…</delete>`, or several in a `<patch>` element.
        xml: String,
        /// The version that the patch was made from, as for [`CibChange::Replace`].
        base: Option<Version>,
    },
}

/// The version of a CIB. A newer CIB has a greater version.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default, Hash, Serialize, Deserialize)]
pub struct Version {
    /// Only people raise this number, to make a configuration win over others.
    pub admin_epoch: u32,
    /// Each change of the configuration raises this number.
    pub epoch: u32,
    /// Each change of the state raises this number. Each change of the configuration sets it to 0.
    pub num_updates: u32,
}

impl std::fmt::Display for Version {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}.{}.{}", self.admin_epoch, self.epoch, self.num_updates)
    }
}

/// The error for a text that is not a version.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("'{0}' is not a version; write ADMIN_EPOCH.EPOCH.NUM_UPDATES, for example 0.12.3")]
pub struct NoVersion(pub String);

impl std::str::FromStr for Version {
    type Err = NoVersion;

    fn from_str(text: &str) -> Result<Self, NoVersion> {
        let numbers: Option<Vec<u32>> = text.split('.').map(|part| part.parse().ok()).collect();
        match numbers.as_deref() {
            Some(&[admin_epoch, epoch, num_updates]) => Ok(Self { admin_epoch, epoch, num_updates }),
            _ => Err(NoVersion(text.to_owned())),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_are_ordered_and_read_back() {
        let version = |text: &str| text.parse::<Version>();
        assert_eq!(version("0.12.3"), Ok(Version { admin_epoch: 0, epoch: 12, num_updates: 3 }));
        assert!(version("0.12.3").ok() < version("0.13.0").ok());
        assert_eq!(version("0.12.3").map(|version| version.to_string()), Ok("0.12.3".to_owned()));
        for wrong in ["", "1.2", "1.2.3.4", "a.b.c", "1.2.-3"] {
            assert_eq!(version(wrong), Err(NoVersion(wrong.to_owned())));
        }
    }
}
