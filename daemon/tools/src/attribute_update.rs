//! What `attrd_updater` and `crm_attribute` have in common when they change attributes.

use clap::{Args, ValueEnum};
use pengine_control::{Lifetime, Request};

use super::session::{Session, ToolError};

/// How long to wait after an update.
#[derive(Debug, Args)]
pub(super) struct WaitArgs {
    /// Where a query must find the new value when the tool ends
    #[arg(short = 'W', long, value_name = "UNTIL", num_args = 0..=1, default_missing_value = "local")]
    wait: Option<Until>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Until {
    /// Nowhere yet
    No,
    /// On this node
    Local,
    /// On all nodes
    Cluster,
}

impl WaitArgs {
    /// Waits after an update. The node's own daemon has the value as soon as it has answered.
    pub(super) fn wait(&self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if self.wait == Some(Until::Cluster) {
            session.perform(&Request::AwaitCluster)?;
        }
        Ok(String::new())
    }
}

/// Sets or removes the existing attributes of a node whose names match a regular expression.
pub(super) fn set_matching(
    session: &mut Session<'_>,
    pattern: String,
    value: Option<String>,
    node: Option<String>,
    lifetime: Lifetime,
) -> Result<(), ToolError> {
    let node = session.named_node(node);
    session.perform(&Request::SetMatchingAttributes { pattern, value, node, lifetime })
}
