//! `crm_failcount`: how often a resource failed.

use clap::Parser;
use pengine_control::AgentRequest;

use super::crm_attribute::shown;
use super::session::{Session, ToolError};
use super::{CommonArgs, Tool};

/// Prints or forgets how often a resource failed on a node
#[derive(Debug, Parser)]
#[command(name = "crm_failcount", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct CrmFailcount {
    /// Print the count; this is the default
    #[arg(short = 'G', long)]
    query: bool,
    /// Forget the failures
    #[arg(short = 'D', long, conflicts_with = "query")]
    delete: bool,
    /// The resource, if it isn't the one in OCF_RESOURCE_INSTANCE
    #[arg(short, long, value_name = "RESOURCE")]
    resource: Option<String>,
    /// The node, if it isn't the agent's
    #[arg(short = 'N', long, value_name = "NODE")]
    node: Option<String>,
    /// Print only the count
    #[arg(short, long, short_alias = 'Q')]
    quiet: bool,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmFailcount {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let resource = session.resource(self.resource)?;
        let node = session.named_node(self.node);
        if self.delete {
            return session.make_change(AgentRequest::ClearFailCount { resource, node });
        }
        let name = format!("fail-count-{resource}");
        let count = session.value(AgentRequest::GetFailCount { resource, node })?;
        Ok(shown("status", &name, count.as_deref().unwrap_or("0"), self.quiet))
    }
}
