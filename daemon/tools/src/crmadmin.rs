//! `crmadmin`: the state of a node, and the coordinator.

use clap::{ArgGroup, Parser};
use pengine_control::{NodeName, NodeStatus, Reply, Request, TransitionState};

use super::session::{Session, ToolError, unexpected_reply};
use super::{CommonArgs, OutputArgs, Tool, xml};

/// Prints the state of a node, or the coordinator
#[derive(Debug, Parser)]
#[command(name = "crmadmin", version, disable_version_flag = true, args_override_self = true, arg_required_else_help = true)]
#[command(group = ArgGroup::new("task").required(true))]
pub(super) struct Crmadmin {
    /// Print the state of a node; it is an error if the node is offline
    #[arg(short = 'S', long, value_name = "NODE", group = "task")]
    status: Option<String>,
    /// Print the coordinator
    #[arg(short = 'D', long = "dc_lookup", group = "task")]
    dc_lookup: bool,
    /// Print the configured nodes: all, or those of the type cluster
    #[arg(short = 'N', long, value_name = "TYPE", group = "task", num_args = 0..=1, default_missing_value = "all")]
    #[arg(value_parser = ["all", "cluster"])]
    nodes: Option<String>,
    /// Print whether the daemon of this node answers
    #[arg(short = 'P', long, group = "task")]
    pacemakerd: bool,
    /// Without effect: an answer comes or the connection breaks
    #[arg(short, long, value_name = "TIME", hide = true)]
    timeout: Option<String>,
    /// Print only names and states
    #[arg(short, long)]
    quiet: bool,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for Crmadmin {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if self.nodes.is_some() {
            return self.list(session);
        }
        if self.pacemakerd {
            session.refuse_xml()?;
            return session
                .ask(&Request::Status)
                .map(|_| if self.quiet { "running\n" } else { "Status of pengined: 'running'\n" }.to_owned());
        }
        let (nodes, transition) = match session.ask(&Request::Status)? {
            Reply::Status(status) => (status.nodes, status.transition.state),
            other => return Err(unexpected_reply(other)),
        };
        let Some(name) = self.status else {
            let dc = nodes.into_iter().find(|node| node.dc).map(|node| node.name);
            let dc = dc.ok_or_else(|| ToolError::failed("no node decides at the moment"))?;
            return Ok(if session.is_xml {
                xml::element("dc", &[("node_name", &dc)], "")
            } else if self.quiet {
                format!("{dc}\n")
            } else {
                format!("Designated Controller is: {dc}\n")
            });
        };
        let (name, state) = controller_state(&nodes, transition, &name)?;
        if session.is_xml {
            return Ok(xml::element("crmd", &[("node_name", name), ("state", state), ("result", "ok")], ""));
        }
        // A handler of DRBD reads the last word.
        Ok(if self.quiet { format!("{state}\n") } else { format!("Controller on {name} in state {state}: ok\n") })
    }

    fn output(&self) -> Option<&OutputArgs> {
        Some(&self.output)
    }
}

impl Crmadmin {
    fn list(&self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let mut nodes = session.nodes()?.0;
        nodes.sort_by(|a, b| a.name.cmp(&b.name));
        let line = |NodeName { name, id, .. }: &NodeName| match (session.is_xml, self.quiet) {
            (true, _) => xml::element("node", &[("type", "member"), ("name", name), ("id", id)], ""),
            (false, true) => format!("{name}\n"),
            (false, false) => format!("cluster node: {name} ({id})\n"),
        };
        let lines: String = nodes.iter().map(line).collect();
        Ok(if session.is_xml { xml::element("nodes", &[], &lines) } else { lines })
    }
}

/// The name of a node, and the state that Pacemaker's controller would have there.
pub(super) fn controller_state<'n>(
    nodes: &'n [NodeStatus],
    transition: TransitionState,
    name: &str,
) -> Result<(&'n str, &'static str), ToolError> {
    let node = nodes.iter().find(|node| node.name.eq_ignore_ascii_case(name));
    let node = node.ok_or_else(|| ToolError::no_such(format_args!("there is no node '{name}'")))?;
    let state = match transition {
        _ if !node.online => return Err(ToolError::failed(format_args!("{name} is not there"))),
        _ if nodes.iter().all(|other| !other.dc) => "S_PENDING",
        _ if !node.dc => "S_NOT_DC",
        TransitionState::Idle => "S_IDLE",
        TransitionState::Starting => "S_INTEGRATION",
        TransitionState::Running | TransitionState::Aborting | TransitionState::Stopping => "S_TRANSITION_ENGINE",
    };
    Ok((&node.name, state))
}
