//! `stonith_admin`: fences nodes, and shows the history of fencing.

mod devices;
mod dlm;
pub(super) mod history;

use std::time::Duration;

use clap::{ArgGroup, Parser};
use devices::DeviceArgs;
pub(super) use devices::configured_devices;
pub(super) use dlm::DlmFence;
use history::Entry;
use pengine_control::{Change, FenceAction, NodeChange, Request};
use pengine_host::duration::parse_duration;

use super::session::{Session, ToolError, real_now};
use super::{CommonArgs, OutputArgs, Tool, xml};

/// Fences a node and waits for the result, or prints the history of fencing
#[derive(Debug, Parser)]
#[command(name = "stonith_admin", version, disable_version_flag = true, disable_help_flag = true, args_override_self = true)]
#[command(group = ArgGroup::new("task").required(true))]
pub(super) struct StonithAdmin {
    /// Switch a node off, or cut it off
    #[arg(short = 'F', long, value_name = "NODE", group = "task")]
    fence: Option<String>,
    /// Reboot a node
    #[arg(short = 'B', long, value_name = "NODE", group = "task")]
    reboot: Option<String>,
    /// Switch a node on, or unfence it
    #[arg(short = 'U', long, value_name = "NODE", group = "task")]
    unfence: Option<String>,
    /// Confirm that a node is off
    #[arg(short = 'C', long, value_name = "NODE", group = "task")]
    confirm: Option<String>,
    /// Print pending, failed and successful fencing of a node, or of all nodes with '*'
    #[arg(short = 'H', long, value_name = "NODE", group = "task")]
    history: Option<String>,
    /// Print when a node was last fenced
    #[arg(short = 'h', long, value_name = "NODE", group = "task", num_args = 0..=1, default_missing_value = "")]
    last: Option<String>,
    /// The node of --last is corosync's number for it
    #[arg(short = 'n', long, requires = "last")]
    as_node_id: bool,
    /// Drop what has ended from the history
    #[arg(short, long, requires = "history")]
    cleanup: bool,
    /// Print only the time of the last success in the history, in seconds since the epoch
    #[arg(short, long)]
    quiet: bool,
    #[command(flatten)]
    devices: DeviceArgs,
    #[command(flatten)]
    output: OutputArgs,
    /// The timeout of each device that has none of its own, in seconds or with a unit
    #[arg(short, long, value_name = "TIME", default_value = "120", value_parser = parse_duration)]
    timeout: Duration,
    /// Do nothing if the same action has succeeded within this time
    #[arg(long, value_name = "TIME", default_value = "0", value_parser = parse_duration)]
    tolerance: Duration,
    /// Wait for this many seconds first; -1 also leaves out the delays of the devices
    #[arg(short = 'y', long, value_name = "SECONDS", default_value = "0", allow_negative_numbers = true)]
    delay: i32,
    /// A name for the caller in the history
    #[arg(short = 'T', long, value_name = "TAG")]
    tag: Option<String>,
    /// Without effect: all nodes know the same
    #[arg(short, long)]
    broadcast: bool,
    /// Print help
    #[arg(short = '?', long, action = clap::ArgAction::Help)]
    help: (),
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for StonithAdmin {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if let Some(result) = self.devices.run(session, self.timeout) {
            return result;
        }
        let actions = [(&self.fence, FenceAction::Off), (&self.reboot, FenceAction::Reboot), (&self.unfence, FenceAction::On)];
        let asked = actions.into_iter().find_map(|(node, action)| Some((node.clone()?, action)));
        Ok(match (asked, &self.confirm, &self.history, self.last.as_deref()) {
            (Some((node, action)), ..) => self.request(node, action).send(session).map(|()| String::new())?,
            (_, Some(node), ..) => session.change(Change::Node { node: node.clone(), change: NodeChange::ConfirmOff })?,
            (_, _, Some(node), _) if self.cleanup => self.clean_up(session, node)?,
            (_, _, Some(node), _) => self.show_history(&history::read(session, node)?, session.is_xml),
            // Alone, -h asks for help.
            (.., None | Some("")) => return Ok(<Self as clap::CommandFactory>::command().render_help().to_string()),
            (.., Some(node)) => self.show_last(session, node)?,
        })
    }

    fn output(&self) -> Option<&OutputArgs> {
        Some(&self.output)
    }
}

impl StonithAdmin {
    fn request(&self, node: String, action: FenceAction) -> FenceRequest {
        let tolerance_s = i64::try_from(self.tolerance.as_secs()).ok().filter(|&seconds| seconds > 0);
        FenceRequest {
            node,
            action,
            enough_since: tolerance_s.map(|seconds| real_now() - seconds),
            timeout: Some(self.timeout),
            delay_s: self.delay,
            client: self.tag.as_ref().map_or_else(|| "stonith_admin".to_owned(), |tag| format!("stonith_admin.{tag}")),
        }
    }

    fn clean_up(&self, session: &mut Session<'_>, node: &str) -> Result<String, ToolError> {
        session.perform(&Request::ClearFencingHistory { node: (node != "*").then(|| node.to_owned()) })?;
        let is_silent = self.quiet || session.is_xml;
        Ok(if is_silent { String::new() } else { format!("cleaning up fencing-history for node {node}\n") })
    }

    fn show_history(&self, entries: &[Entry], is_xml: bool) -> String {
        if is_xml {
            return history::element(entries);
        }
        if self.quiet {
            return entries.iter().find_map(Entry::succeeded_at).map(|at| format!("{at}\n")).unwrap_or_default();
        }
        let events = if entries.len() == 1 { "event" } else { "events" };
        format!("{}{} {events} found\n", entries.iter().map(Entry::line).collect::<String>(), entries.len())
    }

    fn show_last(&self, session: &mut Session<'_>, node: &str) -> Result<String, ToolError> {
        let name = if self.as_node_id { name_of_id(session, node)? } else { node.to_owned() };
        Ok(match (history::last_fenced(&history::read(session, &name)?), session.is_xml) {
            (Some(at), false) => format!("Node {node} last fenced at: {}\n", history::time_text(at, "%a %b %e %T %Y")),
            (None, false) => format!("Node {node} has never been fenced\n"),
            (Some(at), true) => xml::element("last-fenced", &[("target", node), ("when", &history::exact_time(at))], ""),
            (None, true) => String::new(),
        })
    }
}

/// The name of the node with this number in corosync.
pub(super) fn name_of_id(session: &mut Session<'_>, id: &str) -> Result<String, ToolError> {
    let node = session.nodes()?.0.into_iter().find(|node| node.id == id);
    node.map(|node| node.name).ok_or_else(|| ToolError::no_such(format_args!("no node has the number {id}")))
}

/// See [`Request::Fence`].
pub(super) struct FenceRequest {
    pub(super) node: String,
    pub(super) action: FenceAction,
    pub(super) enough_since: Option<i64>,
    pub(super) timeout: Option<Duration>,
    pub(super) delay_s: i32,
    pub(super) client: String,
}

impl FenceRequest {
    /// Waits for the result, however long that takes: a request that was reported as failed must not strike later.
    pub(super) fn send(self, session: &mut Session<'_>) -> Result<(), ToolError> {
        let Self { node, action, enough_since, timeout, delay_s, client } = self;
        let timeout_s = timeout.and_then(|timeout| u32::try_from(timeout.as_secs()).ok());
        session.perform(&Request::Fence { node, action, enough_since, timeout_s, delay_s, client })
    }
}
