//! `pengine postgresql`: sets up and looks after a database of the agent `ocf:pengine:postgresql`.

mod adopt;
mod create;
mod database;
mod upkeep;

use std::io;

use clap::{Args, Subcommand};
use pengine_postgresql::setup::Task;

use self::create::CreateArgs;
use self::database::Site;
pub(super) use self::database::databases;
use super::patience::incomplete;
use super::{Machines, print_line};
use crate::corosync_conf::node::Node;
use crate::live::steering::Steering;
use crate::socket::SocketArg;
use crate::{CommandError, status};

const EXAMPLES: &str = "\
Examples:
  Replicate the database of alice to all nodes, with a floating address for the clients:
    pengine postgresql create db --from alice --address 192.0.2.100/24
  Change a setting on all nodes:
    pengine postgresql set db max_connections=200
  Give a new or repaired machine the database:
    pengine postgresql copy db carol
  Replace the agent pgsqlms of PAF:
    pengine postgresql adopt db --dry-run";

/// Set up and look after a replicated PostgreSQL
///
/// The commands reach the other nodes by ssh, as those of 'pengine cluster' do. Each checks all nodes before it changes any, and can be
/// repeated after an interruption.
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct PostgresqlArgs {
    #[command(subcommand)]
    command: PostgresqlCommand,
    /// Only check, and show what would be done
    #[arg(long, global = true)]
    dry_run: bool,
    #[command(flatten)]
    machines: Machines,
}

#[derive(Debug, Subcommand)]
enum PostgresqlCommand {
    /// Turn the database of one node into a replicated one: prepare all nodes, add the resources, and wait for the copies
    Create(CreateArgs),
    /// Change settings on all nodes, or show them; they override postgresql.conf and ALTER SYSTEM
    Set {
        /// The database's resource
        resource: String,
        /// The new values
        #[arg(value_name = "NAME=VALUE")]
        settings: Vec<String>,
        /// Remove a setting, so that each node's postgresql.conf applies again
        #[arg(long, value_name = "NAME")]
        unset: Vec<String>,
    },
    /// Give a node a new copy from the primary, and prepare the node if it is new; its present data is kept beside the copy
    Copy {
        /// The database's resource
        resource: String,
        /// The node that gets the copy
        node: String,
    },
    /// Give the role of the replicas a new random password
    Password {
        /// The database's resource
        resource: String,
    },
    /// Let one node be the primary and commit without the others, which are lost; this can lose commits
    GoOnAlone {
        /// The database's resource
        resource: String,
        /// The node that goes on
        node: String,
        /// Don't ask for confirmation
        #[arg(long)]
        yes: bool,
        /// Go on even if another node has newer data, as after a recovery to a point in time
        #[arg(long)]
        force: bool,
    },
    /// Replace the agent pgsqlms of PAF; the database restarts once, and no data is copied
    Adopt {
        /// The primitive with that agent
        resource: String,
    },
    /// Carry out the step in the standard input on this node
    #[command(hide = true)]
    OnNode,
}

impl PostgresqlArgs {
    pub(crate) fn run(&self, socket: &SocketArg) -> Result<(), CommandError> {
        if matches!(self.command, PostgresqlCommand::OnNode) {
            return carry_out_task();
        }
        super::rights::require_root(super::Machine { address: None }, rustix::process::geteuid().is_root())?;
        let steering = Steering::of(socket);
        let (status, cib) = (steering.status()?, steering.cib()?);
        let of_node = |node: Node| if node.addresses.is_empty() { vec![node.name] } else { node.addresses };
        let addresses = self.machines.nodes()?.into_iter().flat_map(of_node).collect();
        self.machines.with_members(|members| {
            let site = Site { members, addresses, steering, status, cib, is_dry_run: self.dry_run };
            match &self.command {
                PostgresqlCommand::Create(args) => args.run(&site),
                PostgresqlCommand::Set { resource, settings, unset } => site.database(resource)?.set(settings, unset),
                PostgresqlCommand::Copy { resource, node } => site.database(resource)?.copy(site.member(node)?),
                PostgresqlCommand::Password { resource } => site.database(resource)?.change_password(),
                PostgresqlCommand::GoOnAlone { resource, node, yes, force } => {
                    site.database(resource)?.go_on_alone(site.member(node)?, *yes, *force)
                }
                PostgresqlCommand::Adopt { resource } => adopt::run(&site, resource),
                PostgresqlCommand::OnNode => Ok(()),
            }
        })
    }
}

/// Prints the answer or the error as JSON, so that the command can tell a refusal from a machine that it can't reach.
fn carry_out_task() -> Result<(), CommandError> {
    let task: Task = serde_json::from_reader(io::stdin()).map_err(|error| CommandError::new(status::UNREADABLE, error))?;
    let answer = task.carry_out().map_err(|error| error.to_string());
    print_line(&serde_json::to_string(&answer).map_err(incomplete)?)
}
