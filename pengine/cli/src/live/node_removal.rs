//! What `pengine cluster remove` asks of the running cluster.

use pengine::cib::EditableCib;
use pengine::cib::edit::remove_mentions_of_nodes;
use pengine::crm_language::remove;
use pengine::fencing::FenceSetup;
use pengine::{Cib, Settings};
use pengine_control::exit_status;

use super::super::socket::SocketArg;
use super::super::{CommandError, real_now, status};
use super::{CommonArgs, Daemon, OutputFormat};

pub(super) fn daemon_at(socket: &SocketArg) -> Daemon {
    Daemon::of(&CommonArgs { socket: None, output_as: OutputFormat::Text }, socket)
}

/// Fails unless the cluster knows that a node is off.
pub(crate) fn refuse_running_node(socket: &SocketArg, name: &str) -> Result<(), CommandError> {
    let status = daemon_at(socket).status()?;
    let node = status.nodes.iter().find(|node| node.name == name);
    let problem = match node {
        _ if !status.have_quorum => "the cluster has no quorum; start more of its nodes".to_owned(),
        Some(node) if node.online => format!("{name} is online; stop pengined and corosync there first"),
        Some(node) if node.unclean => {
            format!(
                "{name} may still be running resources; wait until it is fenced, or use 'pengine node confirm-off' if \
                 you are certain that it is powered off"
            )
        }
        _ if status.resources.iter().any(|resource| resource.node.as_deref() == Some(name)) => {
            format!("{name} left the cluster while resources were still running on it")
        }
        _ => return Ok(()),
    };
    Err(CommandError::new(exit_status::FAILED, format_args!("nothing was changed: {problem}")))
}

/// Fails if the two nodes that remain without this one need their watchdogs, which `two_node` makes useless (STON-12).
pub(crate) fn refuse_pair_with_only_watchdogs(socket: &SocketArg, name: &str) -> Result<(), CommandError> {
    let cib = Cib::parse(daemon_at(socket).cib_text(None)?.0).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
    let setup = FenceSetup::read(&cib, &Settings { now: real_now(), ..Settings::default() });
    let nodes = setup.needing_watchdogs_without(name);
    if nodes.is_empty() {
        return Ok(());
    }
    let problem = format_args!(
        "nothing was changed: without {name}, only a watchdog could fence {}, and watchdog fencing doesn't work with two nodes. \
         Nothing would fail over any more. First add a fence device for each remaining node, or a quorum device",
        nodes.join(" and ")
    );
    Err(CommandError::new(exit_status::FAILED, problem))
}

/// The fence devices that can fence no other node than this one.
pub(crate) fn own_fence_devices(socket: &SocketArg, name: &str) -> Result<Vec<String>, CommandError> {
    let cib = Cib::parse(daemon_at(socket).cib_text(None)?.0).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
    Ok(devices_only_for(&cib, name))
}

fn devices_only_for(cib: &Cib, name: &str) -> Vec<String> {
    let setup = FenceSetup::read(cib, &Settings { now: real_now(), ..Settings::default() });
    let remotes = pengine::record::configured_remotes(cib.root());
    let mut others = Vec::from_iter(remotes.iter().map(|remote| remote.name.as_str()));
    let nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children());
    others.extend(nodes.filter_map(|node| node.attr("uname")).filter(|other| *other != name));
    let is_shared = |device: &str| others.iter().any(|other| setup.candidates(other).any(|id| id == device));
    setup.candidates(name).filter(|device| !setup.is_watchdog(device) && !is_shared(device)).map(str::to_owned).collect()
}

/// The id and the name of each node of the running cluster.
pub(crate) fn ids_and_names(socket: &SocketArg) -> Result<Vec<(String, String)>, CommandError> {
    let cib = Cib::parse(daemon_at(socket).cib_text(None)?.0).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
    let nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children());
    Ok(nodes.filter_map(|node| Some((node.id()?.to_owned(), node.attr("uname")?.to_owned()))).collect())
}

/// Removes a node from the configuration of the running cluster, with its constraints and fencing levels.
pub(crate) fn remove_node(socket: &SocketArg, name: &str) -> Result<(), CommandError> {
    if ids_and_names(socket)?.iter().all(|(_, known)| known != name) {
        return Ok(());
    }
    daemon_at(socket).edit(|cib| remove_from(cib, name))
}

/// Shows what the configuration loses with a node, for those who want to add it again.
pub(crate) fn show_losses(socket: &SocketArg, name: &str) -> Result<(), CommandError> {
    if ids_and_names(socket)?.iter().all(|(_, known)| known != name) {
        return Ok(());
    }
    let (before, _) = daemon_at(socket).configuration()?;
    let mut after = before.clone();
    remove_from(&mut after, name)?;
    let losses = super::configure::lines(&pengine::crm_language::difference(&before, &after));
    crate::output::print_stdout(format!("Without {name}, the configuration loses this:\n{losses}")).map(drop)
}

fn remove_from(cib: &mut EditableCib, name: &str) -> Result<(), CommandError> {
    remove(cib, &[name.to_owned()]).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
    remove_mentions_of_nodes(cib, |node| node == name);
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_device_that_another_node_needs_is_not_left_over() {
        let text = "node 1: a\nnode 2: b\nprimitive own stonith:fence_x params pcmk_host_list=b\n\
                    primitive shared stonith:fence_x params pcmk_host_list=\"a b\"\n";
        let cib = Cib::parse(pengine::crm_language::parse(text).unwrap().0.to_xml()).unwrap();
        assert_eq!(devices_only_for(&cib, "b"), ["own"]);
        assert!(devices_only_for(&cib, "a").is_empty());
    }
}
