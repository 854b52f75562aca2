//! The machine of a node, and whether it may become part of a cluster.

use std::path::Path;

use pengine_control::{ClusterStatus, NodeStatus};
use pengine_controller::verdict::short_list;

use super::super::files::Folder;
use super::super::machine::{Machine, Member};
use super::super::setup::Setup;
use super::super::steps::refuse_if_any;
use super::super::{DIRECTORY, addresses, is_in_use};
use crate::CommandError;
use crate::corosync_conf::node::Node;

pub(super) const HERE: Machine<'static> = Machine { address: None };

#[derive(Debug, Clone)]
pub(super) struct Host {
    /// The node's name in the cluster. Corosync's list may have only its address.
    pub(super) name: String,
    pub(super) node: Node,
    pub(super) is_here: bool,
}

impl Host {
    pub(super) fn machine(&self) -> Machine<'_> {
        Machine { address: (!self.is_here).then(|| self.node.address()) }
    }

    pub(super) fn member(&self) -> Member<'_> {
        Member { name: &self.name, machine: self.machine() }
    }

    pub(super) fn folder(&self) -> Folder<'_> {
        Folder { address: self.machine().address, directory: Path::new(DIRECTORY) }
    }

    pub(super) fn state<'a>(&self, status: &'a ClusterStatus) -> Option<&'a NodeStatus> {
        status.nodes.iter().find(|node| node.name.eq_ignore_ascii_case(&self.name))
    }

    pub(super) fn is_online(&self, status: &ClusterStatus) -> bool {
        self.state(status).is_some_and(|node| node.online)
    }

    /// Whether it has left the cluster, and may still run resources.
    pub(super) fn is_lost(&self, status: &ClusterStatus) -> bool {
        self.state(status).is_some_and(|node| node.unclean && !node.online)
    }

    /// Its corosync.conf, unless that is the package's sample.
    pub(super) fn configuration_in_use(&self) -> Result<Option<String>, CommandError> {
        Ok(self.folder().current_configuration()?.filter(|text| is_in_use(text)))
    }

    /// Why the cluster can't be started on this machine. With `has_our_files`, it has belonged to this cluster before.
    pub(super) fn obstacles_to_start(&self, setup: &Setup, has_our_files: bool) -> Vec<String> {
        let name = &self.name;
        let mut found = Vec::new();
        for package in ["corosync", "pengined"] {
            found.extend(self.lack_of(package, setup));
        }
        if !setup.is_stopped("pacemaker") || setup.is_enabled("pacemaker") {
            found.push(format!(
                "Pacemaker runs on {name}, or starts at boot. Disable it, or take its cluster over with 'pengine cluster adopt'"
            ));
        }
        if setup.has_option("--standalone") {
            found.push(format!("pengined has the option --standalone on {name}. Remove it from /etc/default/pengined"));
        }
        if has_our_files {
            return found;
        }
        if !setup.is_stopped("pengined") {
            found.push(format!("pengined already runs on {name}, outside this cluster. Stop it there"));
        } else if !setup.text("saved-configuration").is_empty() {
            found.push(format!(
                "{name} has the configuration of an earlier cluster, which could replace that of this one. If you no longer need it, move \
                 /var/lib/pengine away there"
            ));
        }
        found
    }

    /// Why corosync would not work on this machine with a list of these nodes.
    pub(super) fn address_problems(&self, all: &[Node]) -> Result<Vec<String>, CommandError> {
        addresses::problems(self.machine(), &self.name, &self.node, all)
    }

    /// Debian's packages have the names of their units.
    pub(super) fn lack_of(&self, unit: &str, setup: &Setup) -> Option<String> {
        (!setup.is_installed(unit)).then(|| format!("{unit} is not installed on {}. Install it there", self.name))
    }

    /// Names all that is in the way, so that the next attempt isn't refused for the rest.
    pub(super) fn belongs_to_another_cluster(&self, setup: &Setup) -> String {
        let state = if setup.text("saved-configuration").is_empty() { "" } else { " and /var/lib/pengine" };
        format!(
            "{DIRECTORY}/corosync.conf on {} already defines a different cluster. If you no longer need it, stop the cluster there, and \
             move the file{state} away",
            self.name
        )
    }
}

/// Reads the setup of each host. Fails with all that can't be reached.
pub(super) fn inspect<'a>(hosts: impl IntoIterator<Item = &'a Host>) -> Result<Vec<(&'a Host, Setup)>, CommandError> {
    let hosts = Vec::from_iter(hosts);
    let (mut reached, mut obstacles) = (Vec::new(), Vec::new());
    for (host, setup) in hosts.iter().zip(Setup::of_all(hosts.iter().map(|host| host.machine()))?) {
        match setup {
            Ok(setup) => reached.push((*host, setup)),
            Err(error) => obstacles.push(unreachable(&host.name, host.node.address(), &error)),
        }
    }
    refuse_if_any(obstacles).map(|()| reached)
}

pub(super) fn unreachable(name: &str, address: &str, error: &CommandError) -> String {
    let problem = format!("{name} can't be reached: {}", error.message);
    if !is_host_key_refused(&error.message) {
        return problem;
    }
    format!(
        "{problem}\nLog in once with 'ssh {address}', and check its host key. If the machine was reinstalled, first remove the old key with \
         'ssh-keygen -R {address}'"
    )
}

pub(super) fn is_host_key_refused(errors_of_ssh: &str) -> bool {
    errors_of_ssh.contains("Host key verification failed")
}

pub(super) fn names<'a>(hosts: impl IntoIterator<Item = &'a Host>) -> String {
    short_list(Vec::from_iter(hosts).into_iter().map(|host| host.name.as_str()))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn obstacles(lines: &str, has_our_files: bool) -> String {
        let host = Host { name: "bob".to_owned(), node: "bob".parse().unwrap(), is_here: false };
        let setup = Setup::parse(&format!("corosync-loaded=loaded\npengined-loaded=loaded\ncorosync-active=active\n{lines}"));
        host.obstacles_to_start(&setup, has_our_files).concat()
    }

    #[test]
    fn only_a_free_machine_with_the_packages_is_started() {
        assert_eq!(obstacles("", false), "");
        for (line, words) in [
            ("pengined-loaded=not-found", "pengined is not installed on bob"),
            ("pacemaker-enabled=enabled", "Pacemaker"),
            ("pacemaker-active=active", "Pacemaker"),
            ("options=--standalone", "--standalone"),
            ("pengined-active=activating", "already runs"),
            ("saved-configuration=yes", "earlier cluster"),
        ] {
            assert!(obstacles(line, false).contains(words), "{line}");
        }
    }

    #[test]
    fn the_work_of_an_interrupted_command_is_no_obstacle() {
        assert_eq!(obstacles("pengined-active=active\nsaved-configuration=yes", true), "");
    }
}
