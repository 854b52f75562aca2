//! What the tools on a remote node may do: only what agents need (REMOTE-53). Whoever can add a resource or an alert can run commands
//! on all nodes, and a remote node may be a container that anybody has broken into.

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::cib::{ElementRef, KnownOption, write_xml};
use pengine_control::{AgentRequest, Change, NodeChange, Refusal, ResourceChange};

use crate::core::context::Context;
use crate::core::{Ask, Call, Draft, Mode, base_name};

/// The attributes with which the cluster itself controls a node.
const RESERVED: [&str; 5] = ["standby", "maintenance", "terminate", "shutdown", "resource-discovery-enabled"];
/// The beginnings of the names of further ones.
const RESERVED_PREFIXES: [&str; 3] = ["#", "fail-count-", "last-failure-"];

fn forbidden(remote: &str, what: &str) -> Refusal {
    Refusal::Invalid { reason: format!("the remote node {remote} is not allowed to {what}. Run the command on a cluster node") }
}

fn may_set(remote: &str, node: &str, attribute: &str) -> bool {
    let is_reserved = RESERVED.iter().any(|name| attribute.eq_ignore_ascii_case(name))
        || RESERVED_PREFIXES.iter().any(|prefix| attribute.starts_with(prefix));
    !is_reserved || node.eq_ignore_ascii_case(remote)
}

/// Fails if a remote node may not make a call. A change of the configuration is judged later, by [`check_draft`].
pub(super) fn check_call(context: &Context, remote: &str, call: &Call) -> Result<(), Refusal> {
    let is_own = |node: &Option<String>| node.as_ref().is_none_or(|node| node.eq_ignore_ascii_case(remote));
    let may_refresh = |resource: &str, node: &Option<String>| {
        (node.is_some() && is_own(node)) || own_resources(context, remote).contains(base_name(resource))
    };
    let (is_allowed, what) = match &call.what {
        _ if call.mode != Mode::Do => (false, "make dry runs"),
        Ask::Agent(AgentRequest::SetAttribute { name, node, .. }) => {
            (may_set(remote, node.as_deref().unwrap_or_default(), name), "set this attribute for another node")
        }
        Ask::Change(Change::Node { node, change: NodeChange::Attribute { name, .. } }) => {
            (may_set(remote, node, name), "set this attribute for another node")
        }
        Ask::SetMatchingAttributes { node, .. } => {
            (is_own(node), "change another node's attributes, including those selected by a name pattern")
        }
        Ask::FailResource { node, .. } => (is_own(node), "report failures on another node"),
        Ask::Refresh { resource, node }
        | Ask::Change(Change::Resource { resource, change: ResourceChange::Cleanup { node } }) => {
            (may_refresh(resource, node), "clean up or refresh other nodes' history of a resource that it doesn't run itself")
        }
        Ask::Change(change) => (!is_of_state(change), "fence nodes, restart resources or change tickets"),
        Ask::Status
        | Ask::Verdict
        | Ask::Cib { .. }
        | Ask::FencingHistory
        | Ask::Agent(_)
        | Ask::Move(_)
        | Ask::ReleaseAttributes
        | Ask::AwaitCluster
        | Ask::RemoteShutdown => (true, ""),
        Ask::Fence(_) => (false, "fence nodes"),
        _ => (false, "make this request"),
    };
    if is_allowed { Ok(()) } else { Err(forbidden(remote, what)) }
}

fn is_of_state(change: &Change) -> bool {
    match change {
        Change::Several { changes, .. } => changes.iter().any(Change::is_of_state),
        change => change.is_of_state(),
    }
}

/// The ids of the primitives that are active on a remote node, and of the groups, clones and bundles that they are in.
fn own_resources<'c>(context: &'c Context, remote: &str) -> BTreeSet<&'c str> {
    let active = context.active_resources().active;
    let there: BTreeSet<&str> =
        active.iter().filter(|(_, node)| node == remote).map(|(instance, _)| base_name(instance)).collect();
    let elements = context.document.cib().section("resources").into_iter().flat_map(ElementRef::descendants);
    let primitives =
        elements.filter(|element| element.name() == "primitive" && element.id().is_some_and(|id| there.contains(id)));
    primitives.flat_map(|primitive| std::iter::successors(Some(primitive), |at| at.parent())).filter_map(ElementRef::id).collect()
}

/// Fails if a remote node may not make the configuration of a draft.
pub(in crate::core) fn check_draft(context: &Context, remote: &str, draft: &Draft) -> Result<(), Refusal> {
    let (before, after) = (context.document.cib(), &draft.cib);
    let references = configuration(before).chain(configuration(after)).filter_map(|element| element.attr("id-ref")).collect();
    let changes_constraints = before.section("constraints").map(write_xml) != after.section("constraints").map(write_xml);
    let own = if changes_constraints { own_resources(context, remote) } else { BTreeSet::new() };
    let rights = Rights { context, remote, references, own };
    let rest = |cib: &Cib| {
        let rest = cib.without(|element| element.name() == "status" || rights.may_change(element));
        rest.root().child("configuration").map(write_xml)
    };
    if rest(before) == rest(after) && draft.version.admin_epoch == context.document.version().admin_epoch {
        return Ok(());
    }
    Err(forbidden(
        remote,
        "make this change. A remote node may change only node attributes, cluster properties set by its resource agents, \
         and bans of its own resources",
    ))
}

fn configuration(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.root().child("configuration").into_iter().flat_map(ElementRef::descendants)
}

/// The elements of the configuration that a remote node may add, change and remove.
struct Rights<'a> {
    context: &'a Context,
    remote: &'a str,
    /// The ids that other elements refer to. These may be parameters of any resource.
    references: BTreeSet<&'a str>,
    own: BTreeSet<&'a str>,
}

impl Rights<'_> {
    /// It calls itself only from a node to its sets, and from a set to its pairs.
    fn may_change(&self, element: ElementRef<'_>) -> bool {
        let Some(parent) = element.parent() else { return false };
        let only_has = |name: &str| element.children().all(|child| child.name() == name && self.may_change(child));
        match (parent.name(), element.name()) {
            _ if element.attr("id-ref").is_some() || element.id().is_some_and(|id| self.references.contains(id)) => false,
            ("constraints", "rsc_location") => {
                element.id().is_some_and(|id| id.starts_with("cli-ban-") || id.starts_with("cli-prefer-"))
                    && element.attr("rsc").is_some_and(|resource| self.own.contains(resource))
            }
            ("nodes", "node") => {
                let name = element.attr("uname").filter(|&name| element.id() == Some(name));
                element.attr("type") == Some("remote")
                    && element.attr("score").is_none()
                    && name.is_some_and(|name| self.context.document.defines_remote(name))
                    && element.children().all(|set| set.name() != "node" && self.may_change(set))
            }
            ("node", "instance_attributes" | "utilization") | ("crm_config", "cluster_property_set") => only_has("nvpair"),
            ("cluster_property_set", "nvpair") => element.attr("name").is_some_and(|name| !is_cluster_option(name)),
            ("instance_attributes" | "utilization", "nvpair") => {
                let node = parent.parent().filter(|owner| owner.name() == "node").and_then(|node| node.attr("uname"));
                node.zip(element.attr("name")).is_some_and(|(node, name)| may_set(self.remote, node, name))
            }
            _ => false,
        }
    }
}

fn is_cluster_option(name: &str) -> bool {
    KnownOption::all().any(|option| option.name == name || option.old_name == Some(name))
}
