//! `pengine cluster add` and `replace`: bring a blank machine into the running cluster.

use std::slice;

use pengine::Settings;
use pengine::fencing::FenceSetup;
use pengine::record::configured_remotes;

use super::super::files::Files;
use super::super::postgresql::databases;
use super::super::remote_key::RemoteKey;
use super::super::setup::Setup;
use super::super::steps::{act, refusal, refuse_if_any};
use super::super::units::{self, QUORUM_DEVICE_UNIT, SBD_UNIT};
use super::super::{print_line, usage};
use super::host::{HERE, Host, inspect};
use super::running::{RunningCluster, Survey};
use crate::corosync_conf::Section;
use crate::corosync_conf::node::{self, Node};
use crate::output::print_warning;
use crate::{CommandError, real_now};

pub(super) fn add(cluster: &RunningCluster, node: &Node) -> Result<(), CommandError> {
    if let Some(host) = cluster.hosts.iter().find(|host| host.node == *node && host.is_online(&cluster.status)) {
        return report_online(host);
    }
    // An interrupted call may have listed the node already.
    let mut hosts = Vec::from_iter(cluster.hosts.iter().filter(|host| host.node != *node).cloned());
    node::check(&Vec::from_iter(hosts.iter().map(|host| &host.node).chain([node]).cloned())).map_err(usage)?;
    let new = Host { name: node.name.clone(), node: node.clone(), is_here: false };
    let change = |all: &mut Section| {
        if !all.nodes().contains(node) {
            all.add_node(node);
        }
    };
    let mut obstacles = obstacles_of(cluster, &new)?;
    let Survey { setups, obstacles: of_others } = cluster.survey(&hosts, change)?;
    obstacles.extend(of_others);
    if cluster.configuration.has_device() && !setups.iter().all(|(_, setup)| setup.has_vote_of_device()) {
        obstacles.push(
            "the vote of the quorum device is missing, and the cluster may need it until the new node has joined. 'pengine status' says \
             what to do"
                .to_owned(),
        );
    }
    refuse_if_any(obstacles)?;

    hosts.push(new.clone());
    equip(cluster, &cluster.files_after(change), &hosts, &new)?;
    cluster.reload()?;
    start(cluster, &new)?;
    if cluster.configuration.has_device() && hosts.len() % 2 == 1 {
        print_line(
            "An odd number of nodes is better off without a quorum device; 'pengine cluster remove-quorum-device' removes it",
        )?;
    }
    Ok(())
}

/// Corosync's list stays as it is. So this needs no other node, and doesn't undo `go-on-alone`.
pub(super) fn replace(cluster: &RunningCluster, name: &str) -> Result<(), CommandError> {
    let new = cluster.host(name)?;
    if new.is_online(&cluster.status) {
        return report_online(new);
    }
    refuse_if_any(obstacles_of(cluster, new)?)?;
    equip(cluster, &cluster.files, slice::from_ref(new), new)?;
    start(cluster, new)
}

/// Going online is the last step, so an earlier call has left nothing undone.
fn report_online(host: &Host) -> Result<(), CommandError> {
    print_line(&format!("Nothing to do: {} is online", host.name))
}

fn obstacles_of(cluster: &RunningCluster, new: &Host) -> Result<Vec<String>, CommandError> {
    let name = &new.name;
    if new.node == cluster.own.node {
        return Err(refusal(format_args!("this machine is {name}. Run the command on another node")));
    }
    // Once the new machine has joined under its name, the cluster would never fence the old one.
    if new.is_lost(&cluster.status) {
        return Err(refusal(format_args!(
            "the old {name} has not been fenced, and may still run resources. If you are certain that it is powered off, run 'pengine \
             node confirm-off {name}'"
        )));
    }
    let mut found = Vec::new();
    if configured_remotes(cluster.cib.root()).iter().any(|remote| remote.name.eq_ignore_ascii_case(name)) {
        found.push(format!("the cluster has a remote node '{name}'. Choose another name"));
    }
    let own = Setup::of(HERE)?;
    let mut nodes = cluster.configuration.nodes();
    if !nodes.contains(&new.node) {
        nodes.push(new.node.clone());
    }
    for (_, setup) in inspect([new])? {
        found.extend(new.address_problems(&nodes)?);
        let is_ours = |text: &str| Section::parse(text).is_ok_and(|theirs| theirs.is_of_same_cluster(&cluster.configuration));
        match new.configuration_in_use()? {
            Some(text) if !is_ours(&text) => found.push(new.belongs_to_another_cluster(&setup)),
            Some(_) if !setup.is_stopped("pengined") && !is_beside(&setup, &own) => {
                found.push(format!(
                    "pengined runs on {name}, but is cut off from this node. Repair the network, or stop it there"
                ));
            }
            Some(_) if is_beside(&setup, &own) && setup.text("node-id") != listed_id(cluster, new) => {
                found.push(format!("the machine at {} is another node of this cluster", new.node.address()));
            }
            text => found.extend(new.obstacles_to_start(&setup, text.is_some())),
        }
        if cluster.configuration.has_device() {
            found.extend(new.lack_of(QUORUM_DEVICE_UNIT, &setup));
        }
        if own.is_enabled(SBD_UNIT) {
            found.extend(new.lack_of(SBD_UNIT, &setup));
        }
        if own.has_option("--watchdog") && !setup.has_option("--watchdog") {
            found
                .push(format!("pengined uses a watchdog here, but not on {name}. Add --watchdog to /etc/default/pengined there"));
        }
    }
    Ok(found)
}

/// Whether corosync on that machine is in the same partition as here.
fn is_beside(setup: &Setup, own: &Setup) -> bool {
    setup.text("members") == own.text("members")
}

/// The id that corosync's list has for a host. It is empty for one that isn't listed.
fn listed_id<'a>(cluster: &'a RunningCluster, host: &Host) -> &'a str {
    cluster.configuration.id_of(&host.node.name).unwrap_or_default()
}

/// Gives corosync's files to some hosts, and to the new one all else that it needs to start.
fn equip(cluster: &RunningCluster, files: &Files, hosts: &[Host], new: &Host) -> Result<(), CommandError> {
    cluster.install(files, hosts)?;
    if let Some(key) = RemoteKey::of(HERE, cluster.is_dry_run)? {
        key.install(new.member())?;
    }
    let what = format_args!("set up sbd and the quorum device on {} as they are here, if the cluster uses them", new.name);
    act(cluster.is_dry_run, what, || units::take_over(HERE, new.member()).map(drop))
}

fn start(cluster: &RunningCluster, new: &Host) -> Result<(), CommandError> {
    let name = &new.name;
    cluster.daemons(slice::from_ref(new)).start_now_and_at_boot(&cluster.steering)?;
    if cluster.is_dry_run {
        return Ok(());
    }
    let cib = cluster.steering.cib()?;
    if FenceSetup::read(&cib, &Settings { now: real_now(), ..Settings::default() }).is_unfenceable(name) {
        print_warning(format_args!("no fence device can fence {name}, so its resources can't be recovered if it fails. Add one"));
    }
    print_line(&format!("{name} is online. Next: 'pengine cluster doctor' names what it still lacks"))?;
    for database in databases(&cib) {
        print_line(&format!("To give it the database, run 'pengine postgresql copy {database} {name}'"))?;
    }
    Ok(())
}
