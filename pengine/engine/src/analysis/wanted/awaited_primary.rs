//! The last primary that a database waits for after a cold start, with the words that `status` and `explain` share.

use std::fmt;

use crate::analysis::record::LAST_PRIMARY;
use crate::base::shell::pengine_command;
use crate::model::{ResourceId, SchedulerState};

/// The node that had the last primary of a database, and has not joined since the cluster started.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct AwaitedPrimary {
    /// The primitive of the database.
    pub resource: String,
    /// The node.
    pub node: String,
}

impl AwaitedPrimary {
    /// What the clone of a resource waits for. If there are several nodes, the next one shows when this one has joined.
    pub(crate) fn of(run: &SchedulerState<'_>, part: ResourceId) -> Option<Self> {
        let awaited = Some(&run.precautions.awaited_primaries).filter(|awaited| !awaited.is_empty())?;
        let leaves = run.cluster.leaves(run.cluster.top_of(part));
        let (resource, nodes) = leaves.into_iter().find_map(|leaf| awaited.get_key_value(&run[leaf].xml_id))?;
        Some(Self { resource: resource.clone(), node: nodes.first()?.clone() })
    }

    /// The two ways to end the wait.
    #[must_use]
    pub fn advice(&self) -> String {
        let Self { resource, node } = self;
        let command = pengine_command(&["node", "attribute", "delete", node, &format!("{resource}{LAST_PRIMARY}")]);
        format!("start {node}. To promote a replica instead, and lose what only {node} has stored, run '{command}'")
    }
}

impl fmt::Display for AwaitedPrimary {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { resource, node } = self;
        write!(out, "the cluster waits for {node}, which had the last primary of {resource} before the cluster started")
    }
}
