//! What the tools on a remote node may do: only what agents need (REMOTE-53). Whoever can add a resource or an alert can run commands
//! on all nodes, and a remote node may be a container that anybody has broken into.

mod attributes;
mod sender;
mod shapes;
#[cfg(test)]
mod tests;

use pengine::Cib;
use pengine_control::{AgentRequest, Change, Lifetime, NodeChange, ResourceChange, UtilizationOwner};

use crate::core::calls::agents::matching_attributes;
use crate::core::context::Context;
use crate::core::document::{is_bookkeeping, is_status};
use crate::core::{Ask, Call, Draft, Mode};
use crate::rejection::{Denial, Rejection, require};
use attributes::{check_attribute, check_property, check_sharing, check_utilization};
use sender::Sender;
use shapes::Shapes;

/// Fails if a remote node may not make a call. If it changes the configuration, [`check_draft`] also judges the result.
pub(super) fn check_call(context: &Context, remote: &str, call: &Call) -> Result<(), Rejection> {
    let sender = Sender::new(context, remote);
    require(call.mode == Mode::Do, Denial::DryRun)
        .and_then(|()| check_ask(&sender, &call.what))
        .map_err(|denial| denial.of(remote))
}

fn check_ask(sender: &Sender<'_>, what: &Ask) -> Result<(), Denial> {
    let is_own = |node: &Option<String>| node.as_deref().is_none_or(|node| sender.is(node));
    match what {
        Ask::Status
        | Ask::Verdict
        | Ask::Cib { .. }
        | Ask::FencingHistory
        | Ask::ReleaseAttributes
        | Ask::AwaitCluster
        | Ask::RemoteShutdown => Ok(()),
        Ask::Agent(request) => check_request(sender, request),
        Ask::Change(Change::Several { changes, .. }) => changes.iter().try_for_each(|change| check_change(sender, change)),
        Ask::Change(change) => check_change(sender, change),
        Ask::Move(wish) => check_change(sender, &wish.command()),
        Ask::Refresh { resource, node } => check_cleanup(sender, resource, node.as_deref()),
        Ask::FailResource { node, .. } => require(is_own(node), Denial::ForeignFailure),
        Ask::SetMatchingAttributes { pattern, value, node, lifetime } => {
            require(is_own(node), Denial::ForeignPattern)?;
            let node = sender.context.node_name(Some(sender.name));
            let names = matching_attributes(sender.context, &node, pattern, *lifetime).map_err(Denial::Malformed)?;
            names.iter().try_for_each(|name| check_attribute(sender, &node, name, value.as_deref()))
        }
        Ask::Fence(_) => Err(Denial::Fencing),
        _ => Err(Denial::Request),
    }
}

fn check_request(sender: &Sender<'_>, request: &AgentRequest) -> Result<(), Denial> {
    // Where these requests name no node, the coordinator takes its own.
    let meant = |node: &Option<String>| sender.context.node_name(node.as_deref());
    match request {
        AgentRequest::GetAttribute { .. }
        | AgentRequest::GetOption { .. }
        | AgentRequest::GetUtilization { .. }
        | AgentRequest::GetParameter { .. }
        | AgentRequest::GetFailCount { .. }
        | AgentRequest::Locate { .. }
        | AgentRequest::Nodes => Ok(()),
        AgentRequest::SetAttribute { name, value, node, lifetime, private, dampening } => {
            check_attribute(sender, &meant(node), name, value.as_deref())?;
            if *lifetime == Lifetime::Forever && !private { Ok(()) } else { check_sharing(sender, name, *private, *dampening) }
        }
        AgentRequest::SetOption { name, value, .. } => check_property(sender, name, value.as_deref()),
        AgentRequest::SetUtilization { of, name, value } => {
            let is_own = match of {
                UtilizationOwner::Node(node) => sender.is(node),
                UtilizationOwner::Resource(resource) => sender.may_measure(resource),
            };
            require(is_own, Denial::Utilization).and_then(|()| check_utilization(name, value.as_deref()))
        }
        AgentRequest::ClearFailCount { resource, node } => check_cleanup(sender, resource, Some(&meant(node))),
    }
}

fn check_change(sender: &Sender<'_>, change: &Change) -> Result<(), Denial> {
    match change {
        // Only the draft shows what it does.
        Change::Cib(_) => Ok(()),
        Change::Node { node, change } => match change {
            NodeChange::Attribute { name, value, .. } => check_attribute(sender, node, name, value.as_deref()),
            NodeChange::Standby { .. } => check_attribute(sender, node, "standby", None),
            NodeChange::Maintenance { .. } => check_attribute(sender, node, "maintenance", None),
            NodeChange::Fence | NodeChange::ConfirmOff => Err(Denial::Fencing),
        },
        Change::Resource { resource, change } => match change {
            ResourceChange::Move { .. } | ResourceChange::Ban { .. } | ResourceChange::Clear { .. } => {
                require(sender.runs(resource), Denial::ForeignMove)
            }
            ResourceChange::Cleanup { node } => check_cleanup(sender, resource, node.as_deref()),
            _ => Err(Denial::ResourceCommand),
        },
        Change::Ticket { .. } | Change::Several { .. } => Err(Denial::Request),
    }
}

/// Without a node, a cleanup concerns all nodes.
fn check_cleanup(sender: &Sender<'_>, resource: &str, node: Option<&str>) -> Result<(), Denial> {
    require(node.is_some_and(|node| sender.is(node)) || sender.runs(resource), Denial::ForeignCleanup)
}

/// Fails if a remote node may not make the configuration of a draft. Apart from the elements that agents write, it must be the present
/// one, including its root. `raises_version`: the request asks for a higher version than the next.
pub(in crate::core) fn check_draft(
    context: &Context,
    remote: &str,
    draft: &Draft,
    raises_version: bool,
) -> Result<(), Rejection> {
    let (before, sender) = (context.document.cib(), Sender::new(context, remote));
    let rest = |cib: &Cib| {
        let shapes = Shapes::new(&sender, cib, [before, &draft.cib]);
        // A draft's status section is never adopted.
        cib.without(|element| is_status(element) || shapes.is_open(element))
    };
    let keeps_version = !raises_version && draft.version.admin_epoch == context.document.version().admin_epoch;
    let is_allowed = keeps_version && rest(before).has_configuration_of(&rest(&draft.cib), is_bookkeeping);
    require(is_allowed, Denial::Configuration).map_err(|denial| denial.of(remote))
}
