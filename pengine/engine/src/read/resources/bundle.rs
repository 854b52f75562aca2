//! Builds the parts of bundles: containers, IP addresses, connections, and the clone inside (RSC-100 to RSC-114).

use std::net::Ipv4Addr;

use crate::base::limits::UsedLimits;
use crate::cib::{ElementId, ElementRef, Score, Tree, xml_id};
use crate::model::{
    AllowedNode, Bundle, Cause, Discovery, Kind, NodeId, NodeTable, Replica, ResourceId, SchedulerState, ban_where, insert_node,
    replace_table, set_score,
};
use crate::read::resources::bundle_config::BundleConfig;
use crate::read::resources::connection_element::{Connection, add_name_value_set};
use crate::read::resources::definition::DefinitionSource;

/// Builds the parts of a bundle: first the clone inside, then each replica. The clone becomes the last child.
pub(super) fn build<'c>(run: &mut SchedulerState<'c>, bundle: ResourceId, source: DefinitionSource<'c>) -> Option<()> {
    let DefinitionSource::Document(element) = source else { return None };
    let mut config = BundleConfig::read(element)?;
    config.replica_count = crate::read::resources::limit_instances(run, bundle, config.replica_count, UsedLimits::replicas);
    // With only a `control-port`, a host can have one replica, but the bundle still counts as unique (RSC-104).
    run[bundle].unique = config.per_host > 1;
    if config.content.is_some() {
        config.apply_network_limits()?;
    }
    run[bundle].kind = Kind::Bundle(Bundle {
        technology: config.technology,
        image: config.container.attr("image").unwrap_or_default().to_owned(),
        replicas_per_host: config.per_host,
        replicas: Vec::new(),
        inner: None,
    });
    let inner = match config.content {
        Some(content) => Some(build_inner(run, bundle, &config, content)?),
        None => None,
    };
    if inner.is_some() {
        config.add_defaults();
    }
    let mut replicas = create_replicas(run, &config, inner);
    let host_options = config.host_options(&replicas);
    for replica in &mut replicas {
        build_replica(run, bundle, &config, replica, &host_options)?;
    }
    if let Some(inner) = inner {
        run[bundle].children.push(inner);
        copy_inner_settings(run, bundle, inner, &replicas);
    }
    if let Kind::Bundle(bundle) = &mut run[bundle].kind {
        bundle.replicas = replicas;
        bundle.inner = inner;
    }
    Some(())
}

/// Builds the clone of the resource inside (RSC-106).
fn build_inner<'c>(
    run: &mut SchedulerState<'c>,
    bundle: ResourceId,
    config: &BundleConfig<'c>,
    content: ElementRef<'c>,
) -> Option<ResourceId> {
    let suffix = if config.promoted_max > 0 { "master" } else { "clone" };
    let replicas = config.replica_count.to_string();
    let per_host = config.per_host.to_string();
    let promoted_max = config.promoted_max.to_string();
    let promoted = config.promoted_max > 0;
    let tree = &mut run.cluster.definitions;
    let element = tree.add_root("clone");
    tree.set(element, "id", &format!("{}-{suffix}", config.id));
    let values = [
        ("ordered", Some("true")),
        ("clone-max", Some(replicas.as_str())),
        ("clone-node-max", Some(per_host.as_str())),
        ("globally-unique", Some(if config.per_host > 1 { "true" } else { "false" })),
        ("promotable", promoted.then_some("true")),
        ("promoted-max", promoted.then_some(promoted_max.as_str())),
    ];
    add_name_value_set(tree, element, "meta_attributes", &values);
    let definition = crate::read::resources::definition::define(run, DefinitionSource::Created(element), None)?;
    let inner = crate::read::resources::allocate(run, &definition, Some(bundle), None);
    run[inner].meta = crate::read::resources::meta::read(run, inner).into();
    crate::read::resources::properties::derive_settings(run, inner);
    crate::read::resources::clone::build_instances(run, inner, content.parent()?)?;
    crate::read::resources::add_default_nodes(run, inner);
    Some(inner)
}

/// Creates the replicas with their IP addresses, one for each instance inside. Without a resource inside, the configuration has
/// their number (RSC-107).
fn create_replicas(run: &SchedulerState<'_>, config: &BundleConfig<'_>, inner: Option<ResourceId>) -> Vec<Replica> {
    let children = inner.map_or(&[][..], |inner| &run[inner].children);
    let count = if inner.is_some() { children.len() } else { config.replica_count as usize };
    let mut replicas = Vec::new();
    let mut last: Option<String> = None;
    for offset in 0..count {
        let address = match (&last, config.first_address) {
            (Some(last), _) => next_address(last),
            (None, first) => first.map(str::to_owned),
        };
        last.clone_from(&address);
        let offset_number = u32::try_from(offset).unwrap_or(u32::MAX);
        let child = children.get(offset).copied();
        replicas.push(Replica { offset: offset_number, address, child, ..Replica::default() });
    }
    replicas
}

fn next_address(address: &str) -> Option<String> {
    let [a, b, c, d] = address.parse::<Ipv4Addr>().ok()?.octets();
    match (c, d) {
        (254.., _) => None,
        (_, 254..) => Some(format!("{a}.{b}.{}.1", c + 1)),
        _ => Some(format!("{a}.{b}.{c}.{}", d + 1)),
    }
}

fn build_replica<'c>(
    run: &mut SchedulerState<'c>,
    bundle: ResourceId,
    config: &BundleConfig<'c>,
    replica: &mut Replica,
    host_options: &str,
) -> Option<()> {
    if let Some(child) = replica.child {
        run[child].exclusive_discovery = true;
    }
    replica.container = Some(build_container(run, bundle, config, replica, host_options)?);
    if let Some(address) = replica.address.clone() {
        replica.ip = Some(build_address(run, bundle, config, &address)?);
    }
    if let Some(child) = replica.child {
        replica.connection = Some(build_connection(run, bundle, config, replica, child)?);
        // The container uses the utilization of the primitive inside it (RSC-114).
        if let Some(container) = replica.container {
            let used = std::mem::take(&mut run[child].utilization);
            run[child].utilization = std::mem::replace(&mut run[container].utilization, used);
        }
    }
    Some(())
}

/// Builds a part of the bundle from its element, and adds it as the last child.
fn build_part(run: &mut SchedulerState<'_>, bundle: ResourceId, element: ElementId) -> Option<ResourceId> {
    let part = crate::read::resources::build(run, DefinitionSource::Created(element), Some(bundle), None)?;
    run[bundle].children.push(part);
    Some(part)
}

fn create_part_element(tree: &mut Tree, id: &str, kind: &str, parameters: &[(&str, Option<&str>)]) -> ElementId {
    let element = tree.add_root("primitive");
    for (name, value) in [("id", id), ("class", "ocf"), ("provider", "heartbeat"), ("type", kind)] {
        tree.set(element, name, value);
    }
    add_name_value_set(tree, element, "instance_attributes", parameters);
    let operations = tree.add_child(element, "operations");
    let monitor = format!("{id}-monitor-60s");
    let attributes = [("id", monitor.as_str()), ("name", "monitor"), ("interval", "60s")];
    tree.add_child_with(operations, "op", &attributes);
    element
}

fn build_container(
    run: &mut SchedulerState<'_>,
    bundle: ResourceId,
    config: &BundleConfig<'_>,
    replica: &Replica,
    host_options: &str,
) -> Option<ResourceId> {
    let id = config.container_id(replica.offset);
    let per_replica = config.mounts.iter().filter(|mount| mount.per_replica);
    let sources: Vec<_> = per_replica.map(|mount| format!("{}/{}-{}", mount.source, config.id, replica.offset)).collect();
    let (mount_points, run_options) = (sources.join(","), config.run_options(replica, host_options));
    let default_command = replica.child.map(|_| "/usr/sbin/pacemaker-remoted");
    let parameters = [
        ("image", config.container.attr("image")),
        ("allow_pull", Some("true")),
        ("force_kill", Some("false")),
        ("reuse", Some("false")),
        ("run_opts", Some(run_options.as_str())),
        ("mount_points", Some(mount_points.as_str())),
        ("run_cmd", config.container.attr("run-command").or(default_command)),
        ("monitor_cmd", Some("/bin/true")),
    ];
    let element = create_part_element(&mut run.cluster.definitions, &id, config.technology, &parameters);
    let container = build_part(run, bundle, element)?;
    run[container].replica_container = true;
    Some(container)
}

fn build_address(
    run: &mut SchedulerState<'_>,
    bundle: ResourceId,
    config: &BundleConfig<'_>,
    address: &str,
) -> Option<ResourceId> {
    let id = xml_id(&format!("{}-ip-{address}", config.id));
    let network = |name: &str| config.network.and_then(|network| network.attr(name));
    let parameters = [
        ("ip", Some(address)),
        ("nic", network("host-interface")),
        ("cidr_netmask", Some(network("host-netmask").unwrap_or("32"))),
    ];
    let element = create_part_element(&mut run.cluster.definitions, &id, "IPaddr2", &parameters);
    build_part(run, bundle, element)
}

/// Builds the connection into a container, and the node inside (RSC-112).
fn build_connection(
    run: &mut SchedulerState<'_>,
    bundle: ResourceId,
    config: &BundleConfig<'_>,
    replica: &mut Replica,
    child: ResourceId,
) -> Option<ResourceId> {
    let plain = format!("{}-{}", config.id, replica.offset);
    let taken = run.cluster.find(&plain).is_some();
    let name = if taken { format!("pcmk-internal-{}-remote-{}", run[child].id, replica.offset) } else { plain };
    let container = replica.container?;
    let launcher = run[container].id.clone();
    let connection = Connection {
        name: &name,
        launcher: &launcher,
        migratable: None,
        managed: None,
        address: Some(replica.address.as_deref().unwrap_or("#uname")),
        port: Some(config.control_port()),
        start_timeout: None,
    };
    let element = connection.create_element(run);
    let node = create_bundle_node(run, &name);
    replica.node = Some(node);
    allow_only_bundle_node(run, child, node);
    let connection = build_part(run, bundle, element)?;
    ban_from_remote_kind(run, connection, node);
    run[connection].allows_nested_remote = true;
    run[connection].launcher = Some(container);
    run[container].launched.push(connection);
    run[node].connection = Some(connection);
    run[node].attributes.insert("#kind", "container");
    if let Some(address) = &replica.address {
        run[child].meta.change().insert("external-ip", address.clone());
    }
    Some(connection)
}

/// Creates the node inside a container. All other resources are banned from it and aren't probed there (RSC-112).
fn create_bundle_node(run: &mut SchedulerState<'_>, name: &str) -> NodeId {
    let node = crate::read::nodes::create_remote_node(&mut run.cluster, name);
    run[node].score = Score::MINUS_INFINITY;
    run[node].discovery = Discovery::Never;
    for at in run.cluster.all_resources() {
        set_score(run, at, node, Score::MINUS_INFINITY, Cause::BundleNode);
        if let Some(entry) = run.cluster.allowed.table_mut(at).get_mut(node) {
            entry.discovery = Discovery::Never;
        }
    }
    node
}

/// Allows the instance inside only on this node. The clone inside is banned from the node (RSC-112).
fn allow_only_bundle_node(run: &mut SchedulerState<'_>, child: ResourceId, node: NodeId) {
    let mut table = NodeTable::default();
    table.insert(node, AllowedNode { score: Score::new(500), count: 0, discovery: Discovery::Exclusive });
    replace_table(run, child, table, Cause::BundleNode);
    if let Some(inner) = run[child].parent {
        let banned = AllowedNode { score: Score::MINUS_INFINITY, count: 0, discovery: Discovery::Exclusive };
        insert_node(run, inner, node, banned, Cause::BundleNode);
    }
}

/// Bans a connection from all remote, guest and bundle nodes. The connection's own node counts as one, although it isn't linked
/// yet.
fn ban_from_remote_kind(run: &mut SchedulerState<'_>, connection: ResourceId, own_node: NodeId) {
    ban_where(run, connection, Cause::NestedRemote, |run, node| run[node].is_remote_kind() || node == own_node);
}

/// Copies settings from the instances inside to the clone inside and the bundle (RSC-108, RSC-109).
fn copy_inner_settings(run: &mut SchedulerState<'_>, bundle: ResourceId, inner: ResourceId, replicas: &[Replica]) {
    let children = run[inner].children.clone();
    if children.iter().any(|&child| run[child].notify) {
        run[inner].notify = true;
    }
    let last = replicas.last().and_then(|replica| replica.child);
    if let Some(target) = last.and_then(|child| run[child].meta("container-attribute-target")).map(str::to_owned) {
        for at in [bundle, inner] {
            run[at].meta.change().insert("container-attribute-target", target.clone());
        }
    }
}
