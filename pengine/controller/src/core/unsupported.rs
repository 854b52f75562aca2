//! Resources that a cluster can't run while one of its daemons was built without remote nodes.
//!
//! They are left alone. Resources that depend on them wait, as for any resource that doesn't run. Everything else works.

use std::fmt;

use pengine::Cib;
use pengine::careful::PlanStep;
use pengine::cib::{ElementId, ElementRef};

use super::change::Editor;
use crate::verdict::IssueKind;

/// The agent type of placeholders for resources that can't be probed.
const PLACEHOLDER: &str = "Unsupported";

/// The meta-attributes that make a resource a guest node.
const GUEST: [&str; 5] = ["remote-node", "remote-addr", "remote-port", "remote-connect-timeout", "remote-allow-migrate"];

/// A resource that the daemon doesn't support.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unsupported {
    /// Its id.
    pub resource: String,
    kind: Kind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    RemoteNode,
    Guest,
    Bundle,
}

impl Unsupported {
    pub(super) fn issue(&self) -> IssueKind {
        IssueKind::Unsupported { resource: self.resource.clone(), reason: self.reason() }
    }

    /// Why the daemon can't run it.
    #[must_use]
    pub fn reason(&self) -> String {
        let what = match self.kind {
            Kind::RemoteNode => "remote nodes (ocf:pacemaker:remote)",
            Kind::Guest => "guest nodes (remote-node)",
            Kind::Bundle => "bundles",
        };
        format!(
            "{what} are supported only if every cluster node runs a recent enough pengined that was built with \
             the Cargo feature 'remote'"
        )
    }
}

impl fmt::Display for Unsupported {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.issue().fmt(out)
    }
}

/// The resources of a configuration that the daemon doesn't support.
#[must_use]
pub fn unsupported(cib: &Cib) -> Vec<Unsupported> {
    let elements = || cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let kind = |element: ElementRef<'_>| match element.name() {
        "bundle" => Some(Kind::Bundle),
        "primitive" if is_remote_connection(element) => Some(Kind::RemoteNode),
        "primitive" if is_guest(element) => Some(Kind::Guest),
        "primitive" if pengine::cib::ConfiguredResource::of(element).template().is_some_and(is_guest) => Some(Kind::Guest),
        _ => None,
    };
    elements().filter_map(|element| Some(Unsupported { resource: element.id()?.to_owned(), kind: kind(element)? })).collect()
}

fn is_remote_connection(primitive: ElementRef<'_>) -> bool {
    let text = |name| primitive.attr(name).unwrap_or_default();
    pengine::agent::is_connection_agent(text("class"), primitive.attr("provider"), text("type"))
}

fn is_guest(resource: ElementRef<'_>) -> bool {
    guest_pairs(resource).any(|pair| pair.attr("name") == Some(GUEST[0]))
}

fn guest_pairs(resource: ElementRef<'_>) -> impl Iterator<Item = ElementRef<'_>> {
    let pairs = resource.children_named("meta_attributes").flat_map(|set| set.children_named("nvpair"));
    pairs.filter(|pair| pair.attr("name").is_some_and(|name| GUEST.contains(&name)))
}

/// Whether a step is for a placeholder.
#[must_use]
pub fn is_for_placeholder(step: &PlanStep) -> bool {
    step.call().is_some_and(|call| call.kind == PLACEHOLDER && call.provider.as_deref() == Some("pengine"))
}

/// The document for the scheduler. Unsupported resources are in maintenance, and placeholders stand for those that can't be
/// probed.
#[must_use]
pub fn with_placeholders(unsupported: &[Unsupported], mut cib: Cib) -> Cib {
    let remote_nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"));
    let mut superfluous: Vec<ElementId> =
        remote_nodes.filter(|node| node.attr("type").is_some_and(|kind| kind != "member")).map(ElementRef::element_id).collect();
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let owners = resources.filter(|element| matches!(element.name(), "primitive" | "template"));
    superfluous.extend(owners.flat_map(guest_pairs).map(ElementRef::element_id));
    superfluous.into_iter().for_each(|element| cib.tree_mut().remove(element));

    let mut editor = Editor::new(&mut cib);
    for Unsupported { resource, kind } in unsupported {
        let Ok(element) = editor.resource(resource) else { continue };
        if *kind != Kind::Guest {
            let children: Vec<ElementId> = editor.tree().get(element).children().map(ElementRef::element_id).collect();
            children.into_iter().for_each(|child| editor.tree().remove(child));
            editor.tree().rename(element, "primitive");
            for (name, value) in [("class", "ocf"), ("provider", "pengine"), ("type", PLACEHOLDER)] {
                editor.tree().set(element, name, value);
            }
        }
        editor.sets(element, "meta_attributes").set("maintenance", Some("true"));
    }
    cib
}
