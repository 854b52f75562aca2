//! `crmadmin`: the state of a node, and the coordinator.

use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::{ArgGroup, Parser};
use pengine::cib::parse_interval_ms;
use pengine_control::{ClusterStatus, NodeName, NodeStatus, Reply, Request, TransitionState};

use super::session::{PAUSE, Session, ToolError, unexpected_reply};
use super::{CommonArgs, OutputArgs, Tool, xml};

/// How long Pacemaker's `crmadmin` waits for an answer by default.
pub(super) const COORDINATOR_PATIENCE: Duration = Duration::from_secs(30);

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
    /// How long `--dc_lookup` waits for a coordinator [default: 30s]
    #[arg(short, long, value_name = "TIME")]
    timeout: Option<String>,
    /// Print the nodes as commands of a shell that export each id under the node's name
    #[arg(short = 'B', long)]
    bash_export: bool,
    /// Without effect: the name by which the tool introduces itself
    #[arg(short, long, value_name = "NAME", hide = true)]
    ipc_name: Option<String>,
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
        let Some(name) = self.status else {
            let patience = self.timeout.as_deref().and_then(parse_interval_ms).filter(|&ms| ms > 0);
            let status =
                await_coordinator(session, patience.map_or(COORDINATOR_PATIENCE, |ms| Duration::from_millis(ms.into())))?;
            let dc = coordinator(&status).unwrap_or_default();
            return Ok(if session.is_xml {
                xml::element("dc", &[("node_name", dc)], "")
            } else if self.quiet {
                format!("{dc}\n")
            } else {
                format!("Designated Controller is: {dc}\n")
            });
        };
        let status = status(session)?;
        let (name, state) = controller_state(&status.nodes, status.transition.state, &name)?;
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
            (false, false) if self.bash_export => format!("export {name}={id}\n"),
            (false, false) => format!("cluster node: {name} ({id})\n"),
        };
        let lines: String = nodes.iter().map(line).collect();
        Ok(if session.is_xml { xml::element("nodes", &[], &lines) } else { lines })
    }
}

pub(super) fn status(session: &mut Session<'_>) -> Result<ClusterStatus, ToolError> {
    match session.ask(&Request::Status)? {
        Reply::Status(status) => Ok(*status),
        other => Err(unexpected_reply(other)),
    }
}

pub(super) fn coordinator(status: &ClusterStatus) -> Option<&str> {
    status.nodes.iter().find(|node| node.dc).map(|node| node.name.as_str())
}

/// A status that names a coordinator. While corosync waits for a lost node, the daemon answers from its copy, which names none.
pub(super) fn await_coordinator(session: &mut Session<'_>, patience: Duration) -> Result<ClusterStatus, ToolError> {
    let begin = Instant::now();
    loop {
        let status = status(session)?;
        if coordinator(&status).is_some() {
            return Ok(status);
        }
        if patience <= begin.elapsed() {
            return Err(ToolError::failed("no node decides at the moment"));
        }
        sleep(PAUSE);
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
