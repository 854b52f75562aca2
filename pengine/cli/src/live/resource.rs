//! `pengine resource`: shows and changes resources.

use std::collections::{BTreeMap, BTreeSet};

use clap::{Args, Subcommand};
use pengine_control::{Change, ClusterStatus, ResourceChange, ResourceStatus};

use super::super::CommandError;
use super::change::{ChangeArgs, unused_force};
use super::palette::{Palette, Tone};
use super::table::{plain, table};
use super::{CommonArgs, Daemon, configure};

const EXAMPLES: &str = "\
Examples:
  Where do resources run?
    pengine resource list
  Forget failures, and try again:
    pengine resource cleanup web
  Stop a resource, and wait until it has stopped:
    pengine resource stop web --wait
  Move a resource to another node, and later let the cluster choose the node again:
    pengine resource move web bob
    pengine resource clear web";

/// Show, start, stop and move resources
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in super::super) struct ResourceArgs {
    #[command(flatten)]
    pub(super) common: CommonArgs,
    #[command(subcommand)]
    command: ResourceCommand,
}

#[derive(Debug, Subcommand)]
enum ResourceCommand {
    /// List all resources, with one line for each node where they are active
    List,
    /// Add a resource: 'create web nginx port=80'
    Create(configure::ResourceArgs),
    /// Show or set a parameter of a resource
    Param(configure::ValueArgs),
    /// Show or set a setting that the cluster uses, such as target-role
    Meta(configure::ValueArgs),
    /// Start a resource
    Start(ResourceArg),
    /// Stop a resource
    Stop(ResourceArg),
    /// Stop a resource, and start it again; needs quorum, unless no-quorum-policy is ignore
    #[command(mut_arg("force", unused_force))]
    Restart(ResourceArg),
    /// Move a resource to a node, or away from its current node, until 'clear'
    Move(MoveArgs),
    /// Keep a resource off a node, by default its current one, until 'clear'
    Ban(MoveArgs),
    /// Remove the constraints of 'move' and 'ban', for all nodes or for one
    Clear(ResourceAndNodeArgs),
    /// Forget the failures of a resource and check its state again where it failed, on all nodes or on one
    #[command(mut_arg("force", unused_force))]
    Cleanup(ResourceAndNodeArgs),
    /// Forget all that is known about a resource and check its state again, on all nodes or on one
    #[command(mut_arg("force", unused_force))]
    Refresh(RefreshArgs),
    /// Manage a resource again after 'unmanage'
    Manage(ResourceArg),
    /// Don't start, stop or move a resource any more
    Unmanage(ResourceArg),
}

#[derive(Debug, Args)]
struct ResourceArg {
    /// The id of a primitive, group, clone or bundle
    resource: String,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Debug, Args)]
struct ResourceAndNodeArgs {
    /// The id of a primitive, group, clone or bundle
    resource: String,
    /// The node's name
    node: Option<String>,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Debug, Args)]
struct MoveArgs {
    #[command(flatten)]
    target: ResourceAndNodeArgs,
    /// Don't ask for confirmation, even if the resource can't run on any node afterwards
    #[arg(long)]
    yes: bool,
}

#[derive(Debug, Args)]
struct RefreshArgs {
    #[command(flatten)]
    target: ResourceAndNodeArgs,
    /// The same as NODE; it may be down, and then this ends a shutdown lock
    #[arg(long = "node", value_name = "NODE", conflicts_with = "node")]
    named_node: Option<String>,
}

impl ResourceArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        match &self.command {
            ResourceCommand::List => {
                let status = daemon.status()?;
                daemon.show(|palette| resource_table(palette, &status), &BTreeMap::from([("resources", &status.resources)]))
            }
            ResourceCommand::Create(args) => args.add(daemon),
            ResourceCommand::Param(args) => args.run(daemon, "params"),
            ResourceCommand::Meta(args) => args.run(daemon, "meta"),
            ResourceCommand::Start(args) => args.make(daemon, ResourceChange::Start),
            ResourceCommand::Stop(args) => args.make(daemon, ResourceChange::Stop),
            ResourceCommand::Restart(args) => args.make(daemon, ResourceChange::Restart),
            ResourceCommand::Move(args) => args.make(daemon, |node| ResourceChange::Move { node }),
            ResourceCommand::Ban(args) => args.make(daemon, |node| ResourceChange::Ban { node }),
            ResourceCommand::Clear(args) => args.make(daemon, |node| ResourceChange::Clear { node }),
            ResourceCommand::Cleanup(args) => args.make(daemon, |node| ResourceChange::Cleanup { node }),
            ResourceCommand::Refresh(RefreshArgs { target, named_node }) => {
                target.change.refresh(daemon, target.resource.clone(), named_node.clone().or_else(|| target.node.clone()))
            }
            ResourceCommand::Manage(args) => args.make(daemon, ResourceChange::Manage),
            ResourceCommand::Unmanage(args) => args.make(daemon, ResourceChange::Unmanage),
        }
    }
}

impl ResourceArg {
    fn make(&self, daemon: &Daemon, change: ResourceChange) -> Result<(), CommandError> {
        self.change.make_with_warning(daemon, Change::Resource { resource: self.resource.clone(), change }, true)
    }
}

impl ResourceAndNodeArgs {
    /// Returns the change with this resource and node.
    fn to_change(&self, change: impl FnOnce(Option<String>) -> ResourceChange) -> Change {
        Change::Resource { resource: self.resource.clone(), change: change(self.node.clone()) }
    }

    fn make(&self, daemon: &Daemon, change: impl FnOnce(Option<String>) -> ResourceChange) -> Result<(), CommandError> {
        self.change.make(daemon, self.to_change(change))
    }
}

impl MoveArgs {
    fn make(&self, daemon: &Daemon, change: impl FnOnce(Option<String>) -> ResourceChange) -> Result<(), CommandError> {
        self.target.change.make_with_warning(daemon, self.target.to_change(change), self.yes)
    }
}

fn resource_table(palette: Palette, status: &ClusterStatus) -> String {
    let lost = status.nodes.iter().filter(|node| node.unclean && !node.online);
    let lost: BTreeSet<&str> = lost.map(|node| node.name.as_str()).collect();
    let rows: Vec<_> = status
        .resources
        .iter()
        .map(|resource| {
            let node = resource.node.as_deref().unwrap_or("-");
            let (role, state) = if lost.contains(node) { on_lost_node(resource) } else { (role(resource), state(resource)) };
            [plain(&resource.id), role, plain(node), plain(&resource.agent), state]
        })
        .collect();
    table(palette, ["RESOURCE", "ROLE", "NODE", "AGENT", "STATE"], &rows)
}

/// The role and the state of a primitive whose node is lost. It may run until the node is fenced.
fn on_lost_node(resource: &ResourceStatus) -> ((Tone, String), (Tone, String)) {
    let state = format!("node lost, was {}", resource.role.to_lowercase());
    ((Tone::Bad, "Unknown".to_owned()), (Tone::Bad, state))
}

fn role(resource: &ResourceStatus) -> (Tone, String) {
    let tone = if resource.role == "Stopped" { Tone::Notable } else { Tone::Good };
    (tone, resource.role.clone())
}

fn state(resource: &ResourceStatus) -> (Tone, String) {
    let words = [
        (resource.failed, "failed"),
        (resource.blocked, "blocked"),
        (!resource.managed, "unmanaged"),
        (resource.pending.is_some(), resource.pending.as_deref().unwrap_or_default()),
    ];
    let words: Vec<&str> = words.into_iter().filter_map(|(is_so, word)| is_so.then_some(word)).collect();
    let tone = if resource.failed || resource.blocked { Tone::Bad } else { Tone::Notable };
    (tone, words.join(", "))
}
