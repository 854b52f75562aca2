//! Fencing and its history with a coordinator that fences only through its scheduler, and keeps no history.

use std::time::{Duration, Instant};

use pengine_control::{Change, Client, ClientError, Happening, NodeChange, NodeStatus, Reply, Request};

use super::super::session::{Session, ToolError, unexpected_reply};
use super::history::{Entry, Progress};

/// After this time without events the tool checks the state of the node.
const CHECK_AFTER: Duration = Duration::from_secs(2);

/// Fences a node. It succeeds only when the node is fenced, because data depend on that.
pub(super) fn fence(session: &mut Session<'_>, node: String, timeout: Duration) -> Result<(), ToolError> {
    // The tool must see all events that follow from the request.
    let mut follower = session.connect()?;
    follower.ask(&Request::Follow)?;
    follower.set_patience(Some(CHECK_AFTER))?;
    session.change(Change::Node { node: node.clone(), change: NodeChange::Fence })?;
    wait(session, &mut follower, &node, timeout)
}

fn wait(session: &mut Session<'_>, follower: &mut Client, node: &str, timeout: Duration) -> Result<(), ToolError> {
    let begin = Instant::now();
    let mut is_clean = false;
    while begin.elapsed() < timeout {
        match follower.next_event() {
            Ok(event) => match event.what {
                Happening::Succeeded { key, .. } if is_fencing(&key, node) => return Ok(()),
                Happening::Failed { key, reason, .. } if is_fencing(&key, node) => {
                    return Err(ToolError::failed(format_args!("{node} could not be fenced: {reason}")));
                }
                _ => {}
            },
            // The state may change before the event arrives.
            Err(ClientError::Silent { .. }) => match state(session, node)? {
                Some(NodeStatus { unclean: true, .. }) => is_clean = false,
                Some(NodeStatus { online: false, .. }) if is_clean => return Ok(()),
                _ if is_clean => {
                    return Err(ToolError::failed(format_args!("{node} was not fenced: the request was taken back")));
                }
                _ => is_clean = true,
            },
            Err(error) => return Err(error.into()),
        }
    }
    Err(ToolError::timed_out(format_args!("the cluster is still fencing {node}")))
}

/// Whether an action fences this node.
fn is_fencing(key: &str, node: &str) -> bool {
    key.split_once(" of ").is_some_and(|(action, target)| action != "on" && target.eq_ignore_ascii_case(node))
}

fn state(session: &mut Session<'_>, node: &str) -> Result<Option<NodeStatus>, ToolError> {
    match session.ask(&Request::Status)? {
        Reply::Status(status) => Ok(status.nodes.into_iter().find(|at| at.name.eq_ignore_ascii_case(node))),
        other => Err(unexpected_reply(other)),
    }
}

/// Failed and running fencing.
pub(super) fn history(session: &mut Session<'_>) -> Result<Vec<Entry>, ToolError> {
    let running = match session.ask(&Request::Status)? {
        Reply::Status(status) => status.transition.running,
        other => return Err(unexpected_reply(other)),
    };
    let failed = match session.ask(&Request::Health)? {
        Reply::Health(health) => health.failed_fencing,
        other => return Err(unexpected_reply(other)),
    };
    let failed = failed.into_iter().map(|failed| {
        let reason = failed.devices.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ");
        let caller = failed.devices.last().map_or("", |device| &device.by);
        entry("fencing", &failed.node, caller, Progress::Failed { at: failed.at, reason })
    });
    Ok(failed.chain(running.iter().filter_map(|action| pending(action))).collect())
}

/// Reads `reboot of n2 on n1`. None if it isn't fencing.
fn pending(action: &str) -> Option<Entry> {
    let (action, rest) = action.split_once(" of ")?;
    let (target, caller) = rest.split_once(" on ")?;
    Some(entry(action, target, caller, Progress::Pending))
}

fn entry(action: &str, target: &str, origin: &str, progress: Progress) -> Entry {
    let (action, target, origin) = (action.to_owned(), target.to_owned(), origin.to_owned());
    Entry { action, target, client: "pengined".to_owned(), origin, caller: None, progress }
}
