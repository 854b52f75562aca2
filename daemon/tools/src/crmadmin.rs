//! `crmadmin`: the state of a node, and the coordinator.

use clap::Parser;
use pengine_control::{NodeStatus, Reply, Request, TransitionState};

use super::session::{Session, ToolError, unexpected_reply};
use super::{CommonArgs, Tool};

/// Prints the state of a node, or the coordinator
#[derive(Debug, Parser)]
#[command(name = "crmadmin", version, disable_version_flag = true, args_override_self = true, arg_required_else_help = true)]
pub(super) struct Crmadmin {
    /// Print the state of a node; it is an error if the node is offline
    #[arg(short = 'S', long, value_name = "NODE", required_unless_present = "dc_lookup")]
    status: Option<String>,
    /// Print the coordinator
    #[arg(short = 'D', long = "dc_lookup", conflicts_with = "status")]
    dc_lookup: bool,
    /// Without effect: an answer comes or the connection breaks
    #[arg(short, long, value_name = "TIME", hide = true)]
    timeout: Option<String>,
    /// Print only names and states
    #[arg(short, long)]
    quiet: bool,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for Crmadmin {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let (nodes, transition) = match session.ask(&Request::Status)? {
            Reply::Status(status) => (status.nodes, status.transition.state),
            other => return Err(unexpected_reply(other)),
        };
        let Some(name) = self.status else {
            let dc = nodes.into_iter().find(|node| node.dc).map(|node| node.name);
            let dc = dc.ok_or_else(|| ToolError::failed("no node decides at the moment"))?;
            return Ok(if self.quiet { format!("{dc}\n") } else { format!("Designated Controller is: {dc}\n") });
        };
        let has_coordinator = nodes.iter().any(|node| node.dc);
        let node = nodes.into_iter().find(|node| node.name.eq_ignore_ascii_case(&name));
        match node {
            None => Err(ToolError::no_such(format_args!("there is no node '{name}'"))),
            Some(NodeStatus { online: false, .. }) => Err(ToolError::failed(format_args!("{name} is not there"))),
            Some(NodeStatus { name, dc, .. }) => {
                let state = match transition {
                    _ if !has_coordinator => "S_PENDING",
                    _ if !dc => "S_NOT_DC",
                    TransitionState::Idle => "S_IDLE",
                    TransitionState::Starting => "S_INTEGRATION",
                    TransitionState::Running | TransitionState::Aborting | TransitionState::Stopping => "S_TRANSITION_ENGINE",
                };
                // A handler of DRBD reads the last word.
                Ok(if self.quiet { format!("{state}\n") } else { format!("Controller on {name} in state {state}: ok\n") })
            }
        }
    }
}
