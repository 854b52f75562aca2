//! `pengine resource`: shows and changes resources.

use std::collections::BTreeMap;

use clap::{Args, Subcommand};
use pengine::record::{Parts, configured_remotes};
use pengine_control::{Change, ResourceChange, exit_status};
use pengine_controller::core::Ask;

use super::super::CommandError;
use super::change::{ChangeArgs, Submission, unused_force};
use super::moves::{BanArgs, MoveArgs};
use super::rebalance::RebalanceArgs;
use super::{CommonArgs, Daemon, configure, fail_counts, selection, status_over};

const EXAMPLES: &str = "\
Examples:
  Where do resources run?
    pengine resource list
  Clear the failures of a resource, so that the cluster tries again:
    pengine resource cleanup web
  Stop a resource, and wait until it has stopped:
    pengine resource stop web --wait
  Move a resource to another node, and later let the cluster choose the node again:
    pengine resource move web bob
    pengine resource clear web
  Move it, and leave no constraint behind:
    pengine resource move web bob --once
  Switch the primary of a database:
    pengine resource move db bob --promoted";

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
    /// List resources, with one line for each node where they are active
    #[command(visible_alias = "status")]
    List {
        /// The id of a primitive, group, clone or bundle [default: all]
        resource: Option<String>,
    },
    /// Add a resource: 'create web nginx port=80'
    Create(configure::ResourceArgs),
    /// Stop resources in order, and remove them with their members and constraints
    #[command(alias = "remove")]
    Delete(configure::DeleteArgs),
    /// Show or set parameters: 'param web port', 'param web port=80 host=www'
    Param(configure::ValueArgs),
    /// Show or set meta-attributes, such as target-role
    Meta(configure::ValueArgs),
    /// Start resources
    #[command(visible_alias = "enable")]
    Start(ResourcesArgs),
    /// Stop resources
    #[command(visible_alias = "disable")]
    Stop(ResourcesArgs),
    /// Stop resources and start them again: 'restart web', or 'restart db NODE' for one instance; needs quorum
    #[command(mut_arg("force", unused_force))]
    #[command(override_usage = "pengine resource restart [OPTIONS] <RESOURCE>... [NODE]")]
    Restart(OnNodeArgs),
    /// Move a resource to a node, or away from its current node, until 'clear'
    #[command(visible_alias = "migrate")]
    Move(MoveArgs),
    /// Ban a resource from a node, by default its current one, until 'clear'
    #[command(mut_arg("away", |away| away.hide(true)))]
    Ban(BanArgs),
    /// Remove the constraints of 'move' and 'ban': 'clear web', or 'clear web NODE' for one node
    #[command(visible_alias = "unmove", aliases = ["unmigrate", "unban"], override_usage = "pengine resource clear [OPTIONS] <RESOURCE>... [NODE]")]
    Clear(OnNodeArgs),
    /// Set the number of replicas of a clone: 'scale web 5'
    Scale(configure::ScaleArgs),
    /// Even out the load, the replicas and the primaries, and leave no constraint behind
    #[command(mut_arg("force", unused_force))]
    Rebalance(RebalanceArgs),
    /// Clear failures, and probe again: 'cleanup' for all, 'cleanup web', or 'cleanup web NODE'
    #[command(mut_arg("force", unused_force), mut_arg("resources", |names| names.required(false)))]
    #[command(override_usage = "pengine resource cleanup [OPTIONS] [RESOURCE]... [NODE]")]
    Cleanup(OnNodeArgs),
    /// Discard the recorded state of a resource and probe it again, on all nodes or on one
    #[command(mut_arg("force", unused_force))]
    Refresh(RefreshArgs),
    /// Show how often resources have failed since the last cleanup
    Failcount {
        /// The id of a primitive, group, clone or bundle [default: all]
        resource: Option<String>,
        /// The node's name [default: all]
        node: Option<String>,
        /// The same as NODE
        #[arg(long = "node", value_name = "NODE", conflicts_with = "node")]
        named_node: Option<String>,
    },
    /// Manage resources again after 'unmanage'
    Manage(ResourcesArgs),
    /// Don't start, stop or move resources any more
    Unmanage(ResourcesArgs),
    /// Put resources into maintenance, where they are neither managed nor monitored: 'maintenance web on', 'maintenance web off'
    Maintenance(configure::MaintenanceArgs),
}

#[derive(Debug, Args)]
struct ResourcesArgs {
    /// The ids of primitives, groups, clones, bundles or tags
    #[arg(value_name = "RESOURCE", required = true)]
    resources: Vec<String>,
    #[command(flatten)]
    change: ChangeArgs,
}

/// Resources, and perhaps a node.
#[derive(Debug, Args)]
struct OnNodeArgs {
    #[command(flatten)]
    common: ResourcesArgs,
    /// Only on this node; the same as NODE
    #[arg(long = "node", value_name = "NODE")]
    named_node: Option<String>,
}

#[derive(Debug, Args)]
struct RefreshArgs {
    /// The id of a primitive, group, clone or bundle
    resource: String,
    /// The node's name
    node: Option<String>,
    /// The same as NODE; it may be down, and then this ends a shutdown lock
    #[arg(long = "node", value_name = "NODE", conflicts_with = "node")]
    named_node: Option<String>,
    #[command(flatten)]
    change: ChangeArgs,
}

impl ResourceArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        match &self.command {
            ResourceCommand::List { resource } => list(daemon, resource.as_ref()),
            ResourceCommand::Create(args) => args.add(daemon),
            ResourceCommand::Delete(args) => args.remove_resources(daemon),
            ResourceCommand::Param(args) => args.run(daemon, "params"),
            ResourceCommand::Meta(args) => args.run(daemon, "meta"),
            ResourceCommand::Start(args) => args.make(daemon, &args.resources, &ResourceChange::Start),
            ResourceCommand::Stop(args) => args.make(daemon, &args.resources, &ResourceChange::Stop),
            ResourceCommand::Restart(args) => args.restart(daemon),
            ResourceCommand::Move(args) => args.run(daemon),
            ResourceCommand::Ban(args) => args.run(daemon),
            ResourceCommand::Clear(args) => {
                let (names, node) = args.with_node(daemon);
                args.common.make(daemon, names, &ResourceChange::Clear { node })
            }
            ResourceCommand::Cleanup(args) => args.clean_up(daemon),
            ResourceCommand::Scale(args) => args.run(daemon),
            ResourceCommand::Rebalance(args) => args.run(daemon),
            ResourceCommand::Refresh(args) => args.run(daemon),
            ResourceCommand::Failcount { resource, node, named_node } => {
                fail_counts::show(daemon, resource.as_ref(), node.as_ref().or(named_node.as_ref()))
            }
            ResourceCommand::Manage(args) => args.make(daemon, &args.resources, &ResourceChange::Manage),
            ResourceCommand::Unmanage(args) => args.make(daemon, &args.resources, &ResourceChange::Unmanage),
            ResourceCommand::Maintenance(args) => args.run(daemon),
        }
    }
}

impl ResourcesArgs {
    fn make(&self, daemon: &Daemon, names: &[String], change: &ResourceChange) -> Result<(), CommandError> {
        let changes =
            selection::resources(daemon, names).into_iter().map(|resource| Change::Resource { resource, change: change.clone() });
        self.change.make_with_warning(daemon, selection::as_one(changes.collect()), true)
    }
}

impl OnNodeArgs {
    /// The resources, and the node that follows them. The last word is a node unless it is only the name of a resource or tag. A remote
    /// node has the name of its connection, which is meant only after other connections, because these never run on a remote node.
    fn with_node(&self, daemon: &Daemon) -> (&[String], Option<String>) {
        if self.named_node.is_some() {
            return (&self.common.resources, self.named_node.clone());
        }
        let Some((last, names)) = self.common.resources.split_last().filter(|(_, names)| !names.is_empty()) else {
            return (&self.common.resources, None);
        };
        let is_resource = daemon.configuration().is_ok_and(|(cib, _)| {
            let has = |section, name| {
                cib.section(section).is_some_and(|all| all.descendants().any(|element| element.attr(name) == Some(last)))
            };
            let remotes = configured_remotes(cib.root());
            let is_remote = |name: &String| remotes.iter().any(|remote| remote.name == *name);
            if is_remote(last) {
                return names.iter().all(is_remote);
            }
            (Parts::of(cib.root(), last).is_some() || has("tags", "id")) && !has("nodes", "uname")
        });
        if is_resource { (&self.common.resources, None) } else { (names, Some(last.clone())) }
    }

    fn restart(&self, daemon: &Daemon) -> Result<(), CommandError> {
        match self.with_node(daemon) {
            (names, None) => self.common.make(daemon, names, &ResourceChange::Restart),
            ([resource], Some(node)) => {
                let ask = Ask::RestartOn { resource: resource.clone(), node: node.clone() };
                let goal = Change::Resource { resource: resource.clone(), change: ResourceChange::Restart };
                self.common.change.make(daemon, Submission::from(goal).by_ask(ask))
            }
            (_, Some(node)) => Err(CommandError::new(
                exit_status::USAGE,
                format_args!(
                    "there is no resource '{node}'. If you meant a node, name only one resource: 'pengine \
                     resource restart RESOURCE NODE'"
                ),
            )),
        }
    }

    fn clean_up(&self, daemon: &Daemon) -> Result<(), CommandError> {
        if !self.common.resources.is_empty() {
            let (names, node) = self.with_node(daemon);
            return self.common.make(daemon, names, &ResourceChange::Cleanup { node });
        }
        match &selection::failed(daemon)?[..] {
            [] => {
                daemon.show(|_| "No resource has failed\n".to_owned(), &BTreeMap::from([("version", daemon.status()?.version)]))
            }
            failed => self.common.make(daemon, failed, &ResourceChange::Cleanup { node: self.named_node.clone() }),
        }
    }
}

impl RefreshArgs {
    /// To waiting, a refresh is a cleanup.
    fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let (resource, node) = (self.resource.clone(), self.named_node.clone().or_else(|| self.node.clone()));
        let goal = Change::Resource { resource: resource.clone(), change: ResourceChange::Cleanup { node: node.clone() } };
        self.change.make(daemon, Submission::from(goal).by_ask(Ask::Refresh { resource, node }))
    }
}

fn list(daemon: &Daemon, only: Option<&String>) -> Result<(), CommandError> {
    let mut client = daemon.connect_with_timeout()?;
    let (mut status, outline) = (status_over(&mut client)?, daemon.outline(&mut client)?);
    if let Some(id) = only {
        let cib = super::configuration_over(&mut client)?;
        let parts = Parts::of(cib.root(), id);
        status.resources.retain(|resource| resource.id == *id || parts.as_ref().is_some_and(|parts| parts.have(&resource.id)));
        if status.resources.is_empty() {
            return Err(CommandError::new(exit_status::NO_SUCH, format_args!("there is no resource '{id}'")));
        }
    }
    let resources = super::health::with_unknown_roles(status.clone()).resources;
    daemon.show(|palette| outline.resource_table(palette, &status), &BTreeMap::from([("resources", resources)]))
}
