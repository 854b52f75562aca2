//! The running cluster as a command finds it, and the checks before corosync's files are changed under it.

use pengine::Cib;
use pengine_control::{ClusterStatus, exit_status};

use super::super::files::{Files, install};
use super::super::setup::Setup;
use super::super::steps::{act, refusal};
use super::super::{Machines, parse, print_line};
use super::daemons::Daemons;
use super::host::{Host, inspect, names};
use crate::CommandError;
use crate::corosync_conf::Section;
use crate::corosync_conf::node::Node;
use crate::live::node_removal::ids_and_names;
use crate::live::steering::Steering;
use crate::socket::SocketArg;

#[derive(Debug)]
pub(super) struct RunningCluster {
    /// Those of this machine.
    pub(super) files: Files,
    pub(super) configuration: Section,
    /// All nodes of corosync's list.
    pub(super) hosts: Vec<Host>,
    pub(super) own: Host,
    pub(super) steering: Steering,
    pub(super) status: ClusterStatus,
    pub(super) cib: Cib,
    pub(super) is_dry_run: bool,
}

/// The hosts with their setups, and what keeps a command from going on.
pub(super) struct Survey<'a> {
    pub(super) setups: Vec<(&'a Host, Setup)>,
    pub(super) obstacles: Vec<String>,
}

impl RunningCluster {
    pub(super) fn find(machines: &Machines, socket: &SocketArg, is_dry_run: bool) -> Result<Self, CommandError> {
        let files = machines.folder(None).read()?;
        let configuration = parse(&files)?;
        let nodes = configuration.nodes();
        let own_node = machines.own_node(&nodes)?;
        if !socket.path().exists() {
            return Err(refusal("pengined doesn't run on this machine. Start it with 'systemctl start corosync pengined'"));
        }
        let (steering, in_cluster) = (Steering::of(socket), ids_and_names(socket)?);
        let host_of = |node: &Node| {
            let known = in_cluster.iter().find(|(id, _)| configuration.id_of(&node.name) == Some(id));
            Host { name: known.map_or(&node.name, |(_, name)| name).clone(), node: node.clone(), is_here: node == own_node }
        };
        let (hosts, own) = (nodes.iter().map(host_of).collect(), host_of(own_node));
        let (status, cib) = (steering.status()?, steering.cib()?);
        Ok(Self { files, configuration, hosts, own, steering, status, cib, is_dry_run })
    }

    pub(super) fn host(&self, name: &str) -> Result<&Host, CommandError> {
        let is_meant = |host: &&Host| host.name.eq_ignore_ascii_case(name) || host.node.name.eq_ignore_ascii_case(name);
        self.hosts.iter().find(is_meant).ok_or_else(|| {
            let problem = format_args!("there is no cluster node '{name}', only {}", names(&self.hosts));
            CommandError::new(exit_status::NO_SUCH, problem)
        })
    }

    pub(super) fn daemons<'a>(&self, hosts: &'a [Host]) -> Daemons<'a> {
        Daemons { hosts, has_device: self.configuration.has_device(), is_dry_run: self.is_dry_run }
    }

    /// This machine's files after a change.
    pub(super) fn files_after(&self, change: impl Fn(&mut Section)) -> Files {
        let mut configuration = self.configuration.clone();
        change(&mut configuration);
        Files { configuration: configuration.to_string(), key: self.files.key.clone() }
    }

    /// Checks that these hosts can all take a change of corosync.conf, and reload it without losing quorum.
    pub(super) fn survey<'a>(&self, hosts: &'a [Host], change: impl Fn(&mut Section)) -> Result<Survey<'a>, CommandError> {
        let (setups, mut obstacles) = (inspect(hosts)?, Vec::new());
        for (host, _) in &setups {
            let name = &host.name;
            if !host.is_online(&self.status) {
                obstacles.push(format!("{name} is not online. Start the cluster there first"));
            }
            obstacles.extend(self.difference(host, &change)?);
        }
        Ok(Survey { setups, obstacles })
    }

    /// After an interruption, some nodes have the change already. So the files are compared as they would be with it.
    pub(super) fn difference(&self, host: &Host, change: impl Fn(&mut Section)) -> Result<Option<String>, CommandError> {
        let mut theirs = parse(&host.folder().read()?)?;
        change(&mut theirs);
        Ok((theirs.to_string() != self.files_after(change).configuration).then(|| {
            format!(
                "corosync.conf on {} differs from the one here. Run 'pengine cluster propagate --reload' on the node that has the right one",
                host.name
            )
        }))
    }

    pub(super) fn install(&self, files: &Files, hosts: &[Host]) -> Result<(), CommandError> {
        install(files, &Vec::from_iter(hosts.iter().map(Host::folder)), self.is_dry_run)
    }

    pub(super) fn reload(&self) -> Result<(), CommandError> {
        act(self.is_dry_run, "reload corosync on all nodes", || self.own.folder().reload())
    }

    /// Prints the outcome of a command, unless this is a dry run.
    pub(super) fn conclude(&self, outcome: &str) -> Result<(), CommandError> {
        if self.is_dry_run { Ok(()) } else { print_line(outcome) }
    }
}
