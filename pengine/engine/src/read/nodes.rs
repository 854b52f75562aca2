//! Reads nodes: those in the `nodes` section, and those that connection resources create (STATE-10 to STATE-21).

use std::cmp::Ordering;

use crate::agent::is_connection_agent;
use crate::cib::{ElementId, ElementRef, NameValues, Score, compare_names};
use crate::model::{Cluster, Node, NodeId, NodeKind, SchedulerState};
use crate::read::resources::connection_element::Connection;
use crate::read::status::attributes::add_attributes;

/// Reads the `nodes` section, up to the first node with an unknown type (CIB-101).
pub(super) fn read_nodes(run: &mut SchedulerState<'_>) {
    let cib = run.cib;
    for element in cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node")) {
        let Some(id) = element.id() else { continue };
        let kind = match element.attr("type") {
            None => NodeKind::Member,
            Some(kind) if kind.eq_ignore_ascii_case("member") => NodeKind::Member,
            Some(kind) if kind.eq_ignore_ascii_case("remote") => NodeKind::Remote,
            Some(_) => return,
        };
        let words = run.cluster.options.health_words;
        let score = element.attr("score").and_then(|text| Score::parse(text, words)).unwrap_or_default();
        let node = create_node(&mut run.cluster, id, element.attr("uname").unwrap_or_default(), kind, score);
        if kind == NodeKind::Member {
            mark_unclean_at_startup(&mut run.cluster, node);
        }
        add_attributes(run, node, element, false);
    }
}

/// Marks a node as unclean until its state is known, if startup fencing is on (STATE-33).
pub fn mark_unclean_at_startup(cluster: &mut Cluster, node: NodeId) {
    if cluster.options.startup_fencing {
        cluster[node].unclean = true;
    }
}

/// Creates a node. The list of nodes is sorted by name; among equal names, the newest comes first (STATE-10).
fn create_node(cluster: &mut Cluster, id: &str, name: &str, kind: NodeKind, score: Score) -> NodeId {
    let node = cluster.nodes.alloc(Node::new(id, name, kind, score));
    let nodes = &cluster.nodes;
    let place = cluster.node_order.partition_point(|&at| compare_names(&nodes[at].name, name) == Ordering::Less);
    cluster.node_order.insert(place, node);
    cluster.node_by_name.insert(name.to_ascii_lowercase(), node);
    index_id(cluster, id, node);
    cluster.has_remote_nodes |= kind == NodeKind::Remote;
    node
}

/// Makes a node findable by its id. If two nodes have the same id, the first one in the sorted list is found (STATE-13).
fn index_id(cluster: &mut Cluster, id: &str, node: NodeId) {
    let key = id.to_ascii_lowercase();
    let nodes = &cluster.nodes;
    let is_before = |known: &NodeId| compare_names(&nodes[node].name, &nodes[*known].name) != Ordering::Greater;
    if cluster.node_by_id.get(&key).is_none_or(is_before) {
        cluster.node_by_id.insert(key, node);
    }
}

/// Finds the node with this name, or creates it as a remote node.
pub fn create_remote_node(cluster: &mut Cluster, name: &str) -> NodeId {
    cluster.node_named(name).unwrap_or_else(|| create_node(cluster, name, name, NodeKind::Remote, Score::ZERO))
}

/// Creates the nodes of remote connections and guests. Returns the elements of the guests' connections (STATE-15).
pub(super) fn create_implicit_nodes(run: &mut SchedulerState<'_>) -> Vec<ElementId> {
    let mut connections = Vec::new();
    let cib = run.cib;
    for element in cib.resources().into_iter().flat_map(ElementRef::children) {
        if is_connection(element) {
            if let Some(id) = element.id() {
                create_remote_node(&mut run.cluster, id);
            }
        } else if element.name() == "primitive" {
            connections.extend(create_guest_node(run, element));
        } else if element.name() == "group" {
            connections.extend(element.children().filter_map(|member| create_guest_node(run, member)));
        }
    }
    connections
}

/// Whether an element defines a connection (agent `ocf:pacemaker:remote`).
pub(crate) fn is_connection(element: ElementRef<'_>) -> bool {
    let text = |name| element.attr(name).unwrap_or_default();
    is_connection_agent(text("class"), element.attr("provider"), text("type"))
}

/// Creates the guest node that a resource launches, and its connection. Only the text of the meta-attributes counts, not rules;
/// the last value of a name wins (STATE-16).
fn create_guest_node(run: &mut SchedulerState<'_>, launcher: ElementRef<'_>) -> Option<ElementId> {
    let mut values = NameValues::default();
    for set in launcher.children_named("meta_attributes") {
        for pair in set.children() {
            if let (Some(name), Some(value)) = (pair.attr("name"), pair.attr("value")) {
                values.insert(name, value);
            }
        }
    }
    let value = |name: &str| values.get(name);
    let connection = Connection {
        name: value("remote-node")?,
        launcher: launcher.id()?,
        migratable: value("remote-allow-migrate"),
        managed: value("is-managed"),
        address: value("remote-addr"),
        port: value("remote-port"),
        start_timeout: Some(value("remote-connect-timeout").unwrap_or("60s")),
    };
    let element = connection.create_element(run);
    create_remote_node(&mut run.cluster, connection.name);
    Some(element)
}
