//! The commands that take a cluster through one step of its life, from blank machines to running daemons.
//!
//! Each checks all machines first. None keeps a record of its progress: every step leaves alone what is already done, so a command that
//! was interrupted is simply run again.

mod certificates;
mod create;
mod daemons;
mod host;
mod key;
mod last_node;
mod new_machine;
mod quorum_device;
mod running;

use std::path::Path;

use clap::Subcommand;

pub(super) use self::create::NewCluster;
use self::running::RunningCluster;
use super::machine::Machine;
use super::{DIRECTORY, Machines, rights};
use crate::corosync_conf::node::{self, Node};
use crate::socket::SocketArg;
use crate::{CommandError, status};

#[derive(Debug, Subcommand)]
pub(super) enum LifecycleCommand {
    /// Make a cluster of these machines, and start it on all of them, now and at boot
    Create(NewCluster),
    /// Add another machine to the running cluster, and start the cluster on it, now and at boot
    Add {
        /// The new node; add addresses, one for each link, if the name can't be resolved
        #[arg(value_name = "NODE[=ADDRESS[,ADDRESS...]]")]
        node: Node,
    },
    /// Put a new machine with the same addresses in the place of a dead one; the node keeps its attributes and constraints
    Replace {
        /// The node's name
        node: String,
    },
    /// Let another machine decide which half of a split cluster keeps quorum; this makes the certificates, and stops no service
    AddQuorumDevice {
        /// The address of a machine outside the cluster, with corosync-qnetd installed
        #[arg(value_parser = node::address)]
        server: String,
    },
    /// Remove the quorum device, even if its server is down; this stops no service
    RemoveQuorumDevice,
    /// Give this node quorum although the others are lost; if they still run, this causes a split brain
    GoOnAlone {
        /// Don't ask whether the other nodes are powered off
        #[arg(long)]
        yes: bool,
    },
    /// After go-on-alone: start the cluster on the other nodes, one at a time, and count all votes again
    ReturnToNormal,
    /// Give corosync a new key on all nodes; this stops no service
    ChangeKey,
}

impl LifecycleCommand {
    pub(super) fn run(&self, machines: &Machines, socket: &SocketArg, is_dry_run: bool) -> Result<(), CommandError> {
        if machines.directory != Path::new(DIRECTORY) {
            let problem = format_args!(
                "this command works with the running corosync, which reads {DIRECTORY}. With --directory, use 'init', 'propagate' or 'join'"
            );
            return Err(CommandError::new(status::USAGE, problem));
        }
        rights::require_root(Machine { address: None }, rustix::process::geteuid().is_root())?;
        let cluster = || RunningCluster::find(machines, socket, is_dry_run);
        match self {
            Self::Create(new) => new.create(machines, socket, is_dry_run),
            Self::Add { node } => new_machine::add(&cluster()?, node),
            Self::Replace { node } => new_machine::replace(&cluster()?, node),
            Self::AddQuorumDevice { server } => quorum_device::add(&cluster()?, server),
            Self::RemoveQuorumDevice => quorum_device::remove(&cluster()?),
            Self::GoOnAlone { yes } => last_node::go_on_alone(&cluster()?, *yes),
            Self::ReturnToNormal => last_node::return_to_normal(&cluster()?),
            Self::ChangeKey => key::change(&cluster()?),
        }
    }
}
