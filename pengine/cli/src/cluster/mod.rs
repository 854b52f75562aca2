//! `pengine cluster`: works on the machines of a cluster, by ssh.

mod addresses;
mod backup;
pub(super) mod converted;
mod corosync_check;
mod doctor;
pub(super) mod files;
mod handover;
mod lifecycle;
mod machine;
mod patience;
pub(super) mod postgresql;
mod remote_key;
mod remote_nodes;
pub(super) mod report;
mod restart_daemon;
mod rights;
mod roll;
mod setup;
mod shutdown;
mod steps;
mod tar_entry;
mod test_alert;
mod units;

use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};

use self::backup::{BackupArgs, RestoreArgs};
use self::files::{Files, Folder, check_rights, install};
use self::handover::{Handover, Kind};
use self::lifecycle::{LifecycleCommand, NewCluster};
use self::machine::{Machine, Member};
use self::remote_key::RemoteKey;
use self::remote_nodes::AddRemoteArgs;
use self::report::ReportArgs;
use self::roll::RollArgs;
use self::shutdown::{StartArgs, StopArgs};
use super::live::node_removal;
use super::live::steering::Steering;
use super::output::print_stdout;
use super::socket::SocketArg;
use super::{CommandError, status};
use crate::corosync_conf::Section;
use crate::corosync_conf::node::{self, Node, NodeError};

/// How often, and after which pause, to try whether the daemon knows a new list of nodes.
const RELOAD_TRIES: usize = 20;
const RELOAD_PAUSE: std::time::Duration = std::time::Duration::from_millis(500);

/// The folder where corosync looks for its configuration.
const DIRECTORY: &str = "/etc/corosync";

const EXAMPLES: &str = "\
Examples:
  Create and start a cluster of two machines; this one is alice:
    pengine cluster create --name web alice=192.0.2.11 bob=192.0.2.12
  Create the same cluster with two links between the machines:
    pengine cluster create --name web alice=192.0.2.11,198.51.100.11 bob=192.0.2.12,198.51.100.12
  Let a third machine decide which of the two keeps quorum in a split:
    pengine cluster add-quorum-device 192.0.2.50
  Check whether a node can be added, and add it:
    pengine cluster add carol=192.0.2.13 --dry-run
    pengine cluster add carol=192.0.2.13
  Add a machine without corosync as a remote node:
    pengine cluster add-remote dave=192.0.2.21
  Reboot one node after the other; 'roll --help' shows how to patch them:
    pengine cluster roll --reboot
  Take the whole cluster down, and up again:
    pengine cluster stop
    pengine cluster start
  Take a running cluster over from Pacemaker:
    pengine cluster adopt --dry-run
    pengine cluster adopt
  Collect what happened in the last two hours, for a support case:
    pengine cluster report --since 2h";

/// Create, patch, stop and start a cluster, add and remove nodes, and take over from Pacemaker
///
/// The program uses ssh to reach other nodes at the addresses in corosync.conf. It doesn't ask for passwords. If ssh logs in
/// as another user than root, that user needs sudo without a password.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(super) struct ClusterArgs {
    #[command(subcommand)]
    command: ClusterCommand,
    /// Only show what would be done; other nodes are read, but nothing is changed
    #[arg(long, global = true)]
    dry_run: bool,
    #[command(flatten)]
    machines: Machines,
}

#[derive(Debug, Subcommand)]
enum ClusterCommand {
    #[command(flatten)]
    Lifecycle(LifecycleCommand),
    /// Write corosync.conf and a new key on this machine, for a cluster of these nodes; existing files are kept as copies
    Init {
        #[command(flatten)]
        cluster: NewCluster,
        /// Replace the configuration even if this machine is already in a cluster
        #[arg(long)]
        force: bool,
    },
    /// Add this machine to a cluster: fetch its configuration and key, add this node, and update all other nodes
    Join {
        /// The address of a node in the cluster
        member: String,
        /// This machine's addresses, one for each link [default: its name]
        #[arg(long, value_delimiter = ',')]
        address: Vec<String>,
        /// Join even if this machine is already in another cluster
        #[arg(long)]
        force: bool,
    },
    /// Copy corosync.conf and the key of this machine to all other nodes
    Propagate {
        /// Also make the running corosync apply them
        #[arg(long)]
        reload: bool,
    },
    /// Take a node out of the cluster for good: out of corosync's list on all other nodes, and out of the configuration
    Remove {
        /// The node's name; it must be off, or have left in order
        node: String,
    },
    /// Add a machine without corosync as a remote node: give it the key, start its daemon, and connect it
    AddRemote(AddRemoteArgs),
    /// Make the key for remote nodes, guest nodes and bundles if there is none, and copy it to all nodes
    RemoteKey {
        /// Further machines that need it, such as guests
        #[arg(value_name = "ADDRESS")]
        machines: Vec<String>,
    },
    /// Patch or reboot one node after the other: drain it, run a command, reboot it, and wait until it is back
    Roll(RollArgs),
    /// Stop all resources where they are, and then the cluster on all nodes
    Stop(StopArgs),
    /// Start the cluster on all nodes, and the resources when all have joined
    Start(StartArgs),
    /// Save the configuration, corosync's files and keys, and the settings of all nodes in one archive
    Backup(BackupArgs),
    /// Restore such an archive on all its nodes, which must be blank or stopped
    Restore(RestoreArgs),
    /// Replace a running Pacemaker by pengined on all nodes, while services go on
    Adopt,
    /// Replace pengined by Pacemaker on all nodes, with the present configuration, while services go on
    HandBack,
    /// Restart pengined on this machine while its services go on, for example after an upgrade
    RestartDaemon,
    /// Check on all nodes what no CIB shows: agents, secrets, units, fence devices, and the times of corosync, watchdog and sbd
    Doctor,
    /// Send a test message through the configured alerts from each node, and report whether it was delivered
    TestAlert(test_alert::TestAlertArgs),
    /// Collect a support bundle from all nodes: saved inputs, logs, settings, versions and the history of fencing, with secrets masked
    Report(ReportArgs),
}

/// The options that find the machines of the cluster.
#[derive(Debug, Args)]
struct Machines {
    /// The folder of corosync's configuration, on all nodes
    #[arg(long, global = true, value_name = "DIR", default_value = DIRECTORY, value_parser = absolute_path)]
    directory: PathBuf,
    /// This machine's name in the cluster [default: the node with its host name or its address]
    #[arg(long, global = true, value_name = "NAME")]
    here: Option<String>,
}

impl Machines {
    /// This machine's node. Like corosync, this tries the host name first, and then the addresses.
    fn own_node<'a>(&self, nodes: &'a [Node]) -> Result<&'a Node, CommandError> {
        if nodes.is_empty() {
            return Err(CommandError::new(status::UNUSABLE, "corosync.conf names no nodes; add a nodelist with each of them"));
        }
        let here = self.here()?;
        let by_address = || if self.here.is_none() { node::with_local_address(nodes) } else { None };
        if let Some(node) = node::of_host(nodes, &here).or_else(by_address) {
            return Ok(node);
        }
        let names: Vec<&str> = nodes.iter().map(|node| node.name.as_str()).collect();
        let problem = format!(
            "this machine is '{here}', which is not one of the nodes {}; use --here to say which node it \
            is",
            names.join(", ")
        );
        Err(CommandError::new(status::USAGE, problem))
    }

    /// The nodes in corosync's list. A machine that is alone has only itself.
    fn nodes(&self) -> Result<Vec<Node>, CommandError> {
        match self.folder(None).current_configuration()?.filter(|text| is_in_use(text)) {
            Some(configuration) => Ok(parse(&Files { configuration, key: Vec::new() })?.nodes()),
            None => Ok(vec![Node::new(&self.here()?, Vec::new()).map_err(usage)?]),
        }
    }

    /// Does something with all machines, under the names that the cluster has for them.
    fn with_members<T>(&self, work: impl FnOnce(&[Member<'_>]) -> Result<T, CommandError>) -> Result<T, CommandError> {
        self.with_machines_of(&self.nodes()?, work)
    }

    fn with_machines_of<T>(
        &self,
        nodes: &[Node],
        work: impl FnOnce(&[Member<'_>]) -> Result<T, CommandError>,
    ) -> Result<T, CommandError> {
        let own = self.own_node(nodes)?;
        let mut named = Vec::new();
        for node in nodes {
            let machine = Machine { address: (node != own).then(|| node.address()) };
            // The work itself reports a machine that can't be reached.
            let host = if node.is_nameless() { machine.text("uname -n").ok() } else { None };
            named.push((host.unwrap_or_else(|| node.name.clone()), machine));
        }
        work(&named.iter().map(|(name, machine)| Member { name: name.trim(), machine: *machine }).collect::<Vec<_>>())
    }

    /// Returns the name of this machine in the cluster.
    fn here(&self) -> Result<String, CommandError> {
        self.here.clone().map_or_else(node::host_name, Ok)
    }

    fn folder<'a>(&'a self, address: Option<&'a str>) -> Folder<'a> {
        Folder { address, directory: &self.directory }
    }
}

impl ClusterArgs {
    /// Runs the command. Returns the exit status.
    pub(super) fn run(&self, socket: &SocketArg) -> Result<u8, CommandError> {
        match &self.command {
            ClusterCommand::Lifecycle(command) => command.run(&self.machines, socket, self.dry_run),
            ClusterCommand::Init { cluster, force } => self.init(cluster, *force),
            ClusterCommand::Join { member, address, force } => self.join(member, address, *force),
            ClusterCommand::Remove { node } => self.remove(node, socket),
            ClusterCommand::AddRemote(args) => self.machines.with_members(|members| args.run(members, socket, self.dry_run)),
            ClusterCommand::RemoteKey { machines } => {
                self.machines.with_members(|members| remote_key::hand_out(members, machines, self.dry_run))
            }
            ClusterCommand::Roll(args) => {
                self.machines.with_members(|members| args.run(members, socket, self.own_options(socket)?, self.dry_run))
            }
            ClusterCommand::Stop(args) => {
                self.machines.with_members(|members| args.run(members, &Steering::of(socket), self.dry_run))
            }
            ClusterCommand::Start(args) => {
                self.machines.with_members(|members| args.run(members, &Steering::of(socket), self.dry_run))
            }
            ClusterCommand::Backup(args) => {
                check_rights(&[self.machines.folder(None)])?;
                self.machines.with_members(|members| {
                    args.run(members, self.machines.folder(None).read()?, &Steering::of(socket), self.dry_run)
                })
            }
            ClusterCommand::Restore(args) => self.restore(args),
            ClusterCommand::Adopt => self.machines.with_members(|members| Handover::new(Kind::Adopt, members)?.run(self.dry_run)),
            ClusterCommand::HandBack => {
                self.machines.with_members(|members| Handover::new(Kind::HandBack, members)?.run(self.dry_run))
            }
            ClusterCommand::RestartDaemon => restart_daemon::run(&Steering::of(socket), self.dry_run),
            ClusterCommand::TestAlert(args) => args.run(&self.machines, socket, self.dry_run),
            ClusterCommand::Doctor => return self.machines.with_members(doctor::run),
            ClusterCommand::Report(args) => self.machines.with_members(|members| args.run(members, socket, self.dry_run)),
            ClusterCommand::Propagate { reload } => self.propagate(socket, *reload),
        }?;
        Ok(0)
    }

    fn propagate(&self, socket: &SocketArg, reloads: bool) -> Result<(), CommandError> {
        let files = self.machines.folder(None).read()?;
        let nodes = parse(&files)?.nodes();
        let own = self.machines.own_node(&nodes)?;
        self.machines.folder(None).check_current(&files)?;
        install(&files, &self.others(&nodes, own), self.dry_run)?;
        if reloads {
            return steps::act(self.dry_run, "reload corosync on all nodes", || self.machines.folder(None).reload());
        }
        if self.dry_run || !socket.path().exists() {
            return Ok(());
        }
        print_line(
            "Next: 'pengine cluster propagate --reload'. Until then, corosync runs with its old files, and a node that reboots may not rejoin",
        )
    }

    fn restore(&self, args: &RestoreArgs) -> Result<(), CommandError> {
        let restore = args.open()?;
        self.machines.with_machines_of(&parse(restore.corosync())?.nodes(), |members| {
            let folders = Vec::from_iter(members.iter().map(|member| self.machines.folder(member.machine.address)));
            restore.run(members, || install(restore.corosync(), &folders, self.dry_run), self.dry_run)
        })
    }

    fn init(&self, cluster: &NewCluster, is_forced: bool) -> Result<(), CommandError> {
        let configuration = cluster.configuration()?.to_string();
        self.machines.own_node(&cluster.nodes)?;
        let folder = self.machines.folder(None);
        if !is_forced && folder.current_configuration()?.is_some_and(|text| is_in_use(&text)) {
            return Err(self.already_in_cluster());
        }
        let files = Files { configuration, key: files::new_key()? };
        install(&files, &[folder], self.dry_run)?;
        let option = if self.machines.directory == Path::new(DIRECTORY) {
            String::new()
        } else {
            format!(" --directory {}", self.machines.directory.display())
        };
        print_line(&format!("Next: 'pengine cluster propagate{option}'; then restart corosync, and start pengined, on all nodes"))
    }

    fn already_in_cluster(&self) -> CommandError {
        let file = self.machines.directory.join("corosync.conf");
        let problem = format_args!(
            "{} already exists and defines a cluster; --force \
                 replaces the file and keeps a backup",
            file.display()
        );
        CommandError::new(status::USAGE, problem)
    }

    fn join(&self, member: &str, addresses: &[String], is_forced: bool) -> Result<(), CommandError> {
        check_rights(&[self.machines.folder(None), self.machines.folder(Some(member))])?;
        let files = self.machines.folder(Some(member)).read()?;
        let mut configuration = parse(&files)?;
        let is_other_cluster = |text: &String| {
            is_in_use(text) && !Section::parse(text).is_ok_and(|current| current.is_of_same_cluster(&configuration))
        };
        if !is_forced && self.machines.folder(None).current_configuration()?.as_ref().is_some_and(is_other_cluster) {
            return Err(self.already_in_cluster());
        }
        let name = self.machines.here()?;
        let addresses = if addresses.is_empty() { vec![name.clone()] } else { addresses.to_vec() };
        let node = Node::new(&name, addresses).map_err(usage)?;
        let nodes = configuration.nodes();
        if nodes.is_empty() {
            let problem = format_args!("corosync.conf on {member} lists no nodes; add a nodelist with all of them there first");
            return Err(CommandError::new(status::UNUSABLE, problem));
        }
        if is_member(&node, &nodes, member)? {
            install(&files, &[self.machines.folder(None)], self.dry_run)?;
        } else {
            check_links(&node, &nodes, member)?;
            configuration.add_node(&node);
            // Files in another directory can be for another machine.
            if self.machines.directory == Path::new(DIRECTORY) {
                let here = Machine { address: None };
                steps::refuse_if_any(addresses::problems(here, "this machine", &node, &configuration.nodes())?)?;
            }
            let files = Files { configuration: configuration.to_string(), ..files };
            let mut folders = vec![self.machines.folder(None)];
            folders.extend(self.others(&nodes, &node));
            install(&files, &folders, self.dry_run)?;
            if self.dry_run {
                print_line(&format!("Would reload the configuration of corosync on {member}"))?;
            } else {
                self.machines.folder(Some(member)).reload()?;
            }
        }
        // With another directory, this may not be the machine's real configuration.
        let mut to_start = Vec::new();
        if self.machines.directory == Path::new(DIRECTORY) {
            let (from, joining) = (Machine { address: Some(member) }, Member { name: &name, machine: Machine { address: None } });
            if let Some(key) = RemoteKey::of(from, self.dry_run)? {
                key.install(joining)?;
            }
            if !self.dry_run {
                to_start = units::take_over(from, joining)?;
            }
        }
        to_start.push("pengined");
        print_line(&format!("Next: restart corosync, and start {}, on this machine", to_start.join(" and ")))
    }

    fn remove(&self, name: &str, socket: &SocketArg) -> Result<(), CommandError> {
        let files = self.machines.folder(None).read()?;
        let mut configuration = parse(&files)?;
        let before = configuration.nodes();
        let (listed, name) = &both_names(&configuration, name, socket)?;
        node_removal::refuse_running_node(socket, name)?;
        let own = self.machines.own_node(&before)?;
        if own.name == *listed {
            return Err(CommandError::new(
                status::USAGE,
                format_args!("this machine is {name}, and a node can't remove itself; run the command on another node"),
            ));
        }
        configuration.remove_node(listed);
        if configuration.has_quorum_flag("two_node") {
            node_removal::refuse_pair_with_only_watchdogs(socket, name)?;
        }
        node_removal::show_losses(socket, name)?;
        let devices = node_removal::own_fence_devices(socket, name)?;
        let nodes = configuration.nodes();
        let mut folders = vec![self.machines.folder(None)];
        folders.extend(self.others(&nodes, own));
        install(&Files { configuration: configuration.to_string(), ..files }, &folders, self.dry_run)?;
        if configuration.has_quorum_flag("two_node") {
            print_line("Two nodes remain, so corosync.conf gets two_node")?;
        }
        if self.dry_run {
            return print_line(&format!("Would reload the configuration of corosync, and remove {name} from the CIB"));
        }
        self.machines.folder(None).reload()?;
        // The daemon keeps a node until corosync has told it the new list.
        let has_ended = || node_removal::remove_node(socket, name).inspect_err(|_| std::thread::sleep(RELOAD_PAUSE)).is_ok();
        if !std::iter::repeat_with(has_ended).take(RELOAD_TRIES).any(|has_ended| has_ended) {
            node_removal::remove_node(socket, name)?;
        }
        print_line(&format!("Removed {name}. Make sure that corosync and pengined stay disabled there"))?;
        for device in devices {
            print_line(&format!(
                "No other node needs the fence device {device}; 'pengine configure delete {device}' removes it"
            ))?;
        }
        Ok(())
    }

    /// The options that lead another process to the same cluster and the same node.
    fn own_options(&self, socket: &SocketArg) -> Result<Vec<String>, CommandError> {
        let absolute = |path: &Path| std::path::absolute(path).map_err(|error| CommandError::new(status::SOFTWARE, error));
        Ok(vec![
            format!("--directory={}", absolute(&self.machines.directory)?.display()),
            format!("--here={}", self.machines.own_node(&self.machines.nodes()?)?.name),
            format!("--socket={}", absolute(&socket.path())?.display()),
        ])
    }

    /// Returns the folders of all other nodes.
    fn others<'a>(&'a self, nodes: &'a [Node], own: &Node) -> Vec<Folder<'a>> {
        nodes.iter().filter(|node| *node != own).map(|node| self.machines.folder(Some(node.address()))).collect()
    }
}

/// A node's names in corosync's list and in the cluster, given one of them. They differ if the node uses its host name.
fn both_names(configuration: &Section, name: &str, socket: &SocketArg) -> Result<(String, String), CommandError> {
    let (nodes, in_cluster) = (configuration.nodes(), node_removal::ids_and_names(socket));
    let name_in_cluster = |node: &Node| {
        let entry = in_cluster.iter().flatten().find(|(id, _)| configuration.id_of(&node.name) == Some(id));
        entry.map_or(&node.name, |(_, name)| name).clone()
    };
    let listed = nodes.iter().find(|node| node.name.eq_ignore_ascii_case(name));
    let Some(node) = listed.or_else(|| nodes.iter().find(|node| name_in_cluster(node).eq_ignore_ascii_case(name))) else {
        let names: Vec<&str> = nodes.iter().map(|node| node.name.as_str()).collect();
        let problem = format_args!(
            "corosync's node list has no node '{name}', only {}; to remove a node that is only in the CIB, use \
             'pengine configure delete'",
            names.join(", ")
        );
        return Err(CommandError::new(status::CANNOT_CREATE, problem));
    };
    let names = (node.name.clone(), name_in_cluster(node));
    in_cluster.map(|_| names)
}

fn print_line(line: &str) -> Result<(), CommandError> {
    print_stdout(format!("{line}\n")).map(drop)
}

fn usage(error: NodeError) -> CommandError {
    CommandError::new(status::USAGE, error)
}

/// Corosync and ssh work in other directories than this command.
fn absolute_path(text: &str) -> std::io::Result<PathBuf> {
    std::path::absolute(text)
}

/// Whether a configuration may be in use. The sample in packages is not: other machines can't reach its only node.
fn is_in_use(text: &str) -> bool {
    let nodes = Section::parse(text).map(|all| all.nodes()).unwrap_or_default();
    nodes.is_empty() || !nodes.iter().all(Node::is_unreachable)
}

/// Whether the cluster already has an entry for a machine that joins, for example because the machine was reinstalled.
///
/// A second entry would count as another machine that never starts, and the others could lose quorum.
fn is_member(node: &Node, nodes: &[Node], member: &str) -> Result<bool, CommandError> {
    let Node { name, addresses } = node;
    let shares_address = |other: &Node| addresses.iter().any(|address| other.addresses.contains(address));
    let problem = match nodes.iter().find(|other| other.name.eq_ignore_ascii_case(name) || shares_address(other)) {
        None => return Ok(false),
        Some(known)
            if known.name.eq_ignore_ascii_case(name) && addresses.iter().all(|address| known.addresses.contains(address)) =>
        {
            return Ok(true);
        }
        Some(known) if known.name.eq_ignore_ascii_case(name) => format!(
            "the cluster of {member} already has a node '{name}' with the address {0}: if that is this machine, add --address {0}; if \
             not, choose another name with --here",
            known.addresses.join(",")
        ),
        Some(known) => format!(
            "the cluster of {member} already has the address {} for node '{1}': if that is this machine, add --here {1}",
            addresses.iter().find(|address| known.addresses.contains(address)).unwrap_or(name),
            known.name
        ),
    };
    Err(CommandError::new(status::USAGE, problem))
}

/// Checks that a new node has an address for each link of the cluster.
fn check_links(node: &Node, nodes: &[Node], member: &str) -> Result<(), CommandError> {
    let Some(known) = nodes.first().filter(|known| known.addresses.len() != node.addresses.len()) else { return Ok(()) };
    let addresses = known.addresses.join(",");
    let links = known.addresses.len();
    let plural = if links == 1 { "" } else { "s" };
    let problem = format!(
        "the cluster of {member} has {links} link{plural} ('{}' has {addresses}): give this machine's address on each link, in the \
         same order, with --address ADDRESS{}",
        known.name,
        ",ADDRESS".repeat(links - 1)
    );
    Err(CommandError::new(status::USAGE, problem))
}

fn parse(files: &Files) -> Result<Section, CommandError> {
    Section::parse(&files.configuration).map_err(|error| CommandError::new(status::UNUSABLE, error))
}
