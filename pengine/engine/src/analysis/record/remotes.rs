//! The nodes and primitives that resources define without an element of their own (STATE-15, RSC-106).

use crate::cib::{Cib, ElementRef};
use crate::read::nodes::is_connection;
use crate::read::resources::bundle_config::containers_of_nodes;

/// The scheduler uses far fewer replicas, so a mistyped number must not cost memory here.
const MOST_REPLICAS: usize = 1_000;

/// A remote, guest or bundle node of a configuration.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConfiguredRemote {
    /// Its name, which is also that of its connection.
    pub name: String,
    /// A resource starts it.
    pub is_guest: bool,
    /// The container that it is in, if it is a bundle node.
    pub container: Option<String>,
}

/// The remote, guest and bundle nodes that the resources below the root of a CIB define.
#[must_use]
pub fn configured_remotes(root: ElementRef<'_>) -> Vec<ConfiguredRemote> {
    let resources = root.child("configuration").and_then(|configuration| configuration.child("resources"));
    let guest = |name: &str| ConfiguredRemote { name: name.to_owned(), is_guest: true, container: None };
    let mut remotes = Vec::new();
    for resource in resources.into_iter().flat_map(ElementRef::children) {
        let id = resource.id().unwrap_or_default();
        match resource.name() {
            "primitive" if is_connection(resource) => {
                remotes.push(ConfiguredRemote { name: id.to_owned(), is_guest: false, container: None });
            }
            "primitive" => remotes.extend(guest_of(resource).map(guest)),
            "group" => remotes.extend(resource.children().filter_map(guest_of).map(guest)),
            "bundle" => {
                remotes.extend(containers_of_nodes(resource).take(MOST_REPLICAS).enumerate().map(|(offset, container)| {
                    ConfiguredRemote { name: format!("{id}-{offset}"), is_guest: true, container: Some(container) }
                }))
            }
            _ => {}
        }
    }
    remotes
}

/// Whether the scheduler makes a primitive with this name for a resource: the connection of a guest, or a container, address or
/// connection of a bundle.
#[must_use]
pub fn is_made_for(primitive: &str, resource: ElementRef<'_>) -> bool {
    if resource.name() != "bundle" {
        return guest_of(resource) == Some(primitive);
    }
    let Some(part) = suffix_in(primitive, resource) else { return false };
    let is_address =
        |text: &str| text.contains(['.', ':']) && text.chars().all(|sign| sign.is_ascii_hexdigit() || ".:".contains(sign));
    part.parse::<u32>().is_ok() || part.strip_prefix("ip-").is_some_and(is_address) || is_container_of(primitive, resource)
}

/// Whether the scheduler makes a container with this name for a bundle.
pub(super) fn is_container_of(primitive: &str, bundle: ElementRef<'_>) -> bool {
    let offset =
        suffix_in(primitive, bundle).and_then(|part| ["podman-", "docker-"].into_iter().find_map(|kind| part.strip_prefix(kind)));
    offset.is_some_and(|offset| offset.parse::<u32>().is_ok())
}

fn suffix_in<'p>(primitive: &'p str, bundle: ElementRef<'_>) -> Option<&'p str> {
    primitive.strip_prefix(bundle.id()?)?.strip_prefix('-')
}

/// Whether a node is the one inside a container of a bundle.
#[must_use]
pub fn is_bundle_node(cib: &Cib, node: &str) -> bool {
    cib.section("resources").into_iter().flat_map(|all| all.children_named("bundle")).any(|bundle| is_made_for(node, bundle))
}

/// The guest node that a resource launches.
#[must_use]
pub fn guest_of(launcher: ElementRef<'_>) -> Option<&str> {
    let pairs = launcher.children_named("meta_attributes").flat_map(ElementRef::children);
    pairs.filter(|pair| pair.attr("name") == Some("remote-node")).filter_map(|pair| pair.attr("value")).last()
}
