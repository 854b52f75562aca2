//! `pengine resource`: shows and changes resources.

use std::collections::BTreeMap;

use clap::{Args, Subcommand};
use pengine_control::{Change, ClusterStatus, ExtendedRequest, ResourceChange, ResourceStatus, exit_status};

use super::super::CommandError;
use super::change::{ChangeArgs, Submission, unused_force};
use super::moves::{BanArgs, MoveArgs};
use super::palette::{Palette, Tone};
use super::table::{plain, table};
use super::{CommonArgs, Daemon, configure, fail_counts, selection};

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
    pengine resource clear web
  Move the primary of a database, and leave no constraint behind:
    pengine resource move db bob --promoted --once";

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
    /// Stop resources in order, and remove them with their members and constraints
    #[command(alias = "remove")]
    Delete(configure::DeleteArgs),
    /// Show or set a parameter of a resource
    Param(configure::ValueArgs),
    /// Show or set a setting that the cluster uses, such as target-role
    Meta(configure::ValueArgs),
    /// Start resources
    Start(ResourcesArgs),
    /// Stop resources
    Stop(ResourcesArgs),
    /// Stop resources and start them again: 'restart web', or 'restart db NODE' for one instance; needs quorum
    #[command(mut_arg("force", unused_force))]
    Restart(ResourcesArgs),
    /// Move a resource to a node, or away from its current node, until 'clear'
    Move(MoveArgs),
    /// Keep a resource off a node, by default its current one, until 'clear'
    #[command(mut_arg("away", |away| away.hide(true)))]
    Ban(BanArgs),
    /// Remove the constraints of 'move' and 'ban': 'clear web', or 'clear web NODE' for one node
    Clear(ResourcesArgs),
    /// Forget failures, and check again where they were: 'cleanup' for all, 'cleanup web', or 'cleanup web NODE'
    #[command(mut_arg("force", unused_force), mut_arg("resources", |names| names.required(false)))]
    Cleanup(ResourcesArgs),
    /// Forget all that is known about a resource and check its state again, on all nodes or on one
    #[command(mut_arg("force", unused_force))]
    Refresh(RefreshArgs),
    /// Show how often resources have failed since the last cleanup
    Failcount {
        /// The id of a primitive, group or clone [default: all]
        resource: Option<String>,
        /// The node's name [default: all]
        node: Option<String>,
    },
    /// Manage resources again after 'unmanage'
    Manage(ResourcesArgs),
    /// Don't start, stop or move resources any more
    Unmanage(ResourcesArgs),
    /// Leave resources alone and stop their monitors, or end that: 'maintenance web on', 'maintenance web off'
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
            ResourceCommand::List => {
                let status = daemon.status()?;
                let resources = super::health::with_unknown_roles(status.clone()).resources;
                daemon.show(|palette| resource_table(palette, &status), &BTreeMap::from([("resources", resources)]))
            }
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
                args.make(daemon, names, &ResourceChange::Clear { node })
            }
            ResourceCommand::Cleanup(args) => args.clean_up(daemon),
            ResourceCommand::Refresh(args) => args.run(daemon),
            ResourceCommand::Failcount { resource, node } => fail_counts::show(daemon, resource.as_ref(), node.as_ref()),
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

    /// The resources, and the node that follows them. The last word is a node unless it is only the name of a resource or tag.
    fn with_node(&self, daemon: &Daemon) -> (&[String], Option<String>) {
        let Some((last, names)) = self.resources.split_last().filter(|(_, names)| !names.is_empty()) else {
            return (&self.resources, None);
        };
        let is_resource = daemon.configuration().is_ok_and(|(cib, _)| {
            let has = |section, name| {
                cib.section(section).is_some_and(|all| all.descendants().any(|element| element.attr(name) == Some(last)))
            };
            (has("resources", "id") || has("tags", "id")) && !has("nodes", "uname")
        });
        if is_resource { (&self.resources, None) } else { (names, Some(last.clone())) }
    }

    fn restart(&self, daemon: &Daemon) -> Result<(), CommandError> {
        match self.with_node(daemon) {
            (names, None) => self.make(daemon, names, &ResourceChange::Restart),
            ([resource], Some(node)) => {
                let [real, trial] = [false, true].map(|dry_run| ExtendedRequest::RestartOn {
                    resource: resource.clone(),
                    node: node.clone(),
                    dry_run,
                });
                let goal = Change::Resource { resource: resource.clone(), change: ResourceChange::Restart };
                self.change.make(daemon, Submission::from(goal).by_request(real, trial))
            }
            (_, Some(node)) => Err(CommandError::new(
                exit_status::USAGE,
                format_args!("'{node}' is no resource; with a node, name only one resource"),
            )),
        }
    }

    fn clean_up(&self, daemon: &Daemon) -> Result<(), CommandError> {
        if !self.resources.is_empty() {
            let (names, node) = self.with_node(daemon);
            return self.make(daemon, names, &ResourceChange::Cleanup { node });
        }
        match &selection::failed(daemon)?[..] {
            [] => {
                daemon.show(|_| "No resource has failed\n".to_owned(), &BTreeMap::from([("version", daemon.status()?.version)]))
            }
            failed => self.make(daemon, failed, &ResourceChange::Cleanup { node: None }),
        }
    }
}

impl RefreshArgs {
    /// To waiting, a refresh is a cleanup.
    fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let (resource, node) = (self.resource.clone(), self.named_node.clone().or_else(|| self.node.clone()));
        let goal = Change::Resource { resource: resource.clone(), change: ResourceChange::Cleanup { node: node.clone() } };
        let real = ExtendedRequest::Refresh { resource: resource.clone(), node: node.clone() };
        self.change.make(daemon, Submission::from(goal).by_request(real, ExtendedRequest::TryRefresh { resource, node }))
    }
}

fn resource_table(palette: Palette, status: &ClusterStatus) -> String {
    let rows: Vec<_> = status
        .resources
        .iter()
        .map(|resource| {
            let node = resource.node.as_deref().unwrap_or("-");
            let (role, state) =
                if status.is_unknown(resource) { on_lost_node(resource) } else { (role(resource), state(resource)) };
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
        (!resource.managed && !resource.blocked, "unmanaged"),
        (resource.pending.is_some(), resource.pending.as_deref().unwrap_or_default()),
    ];
    let words: Vec<&str> = words.into_iter().filter_map(|(is_so, word)| is_so.then_some(word)).collect();
    let tone = if resource.failed || resource.blocked { Tone::Bad } else { Tone::Notable };
    (tone, words.join(", "))
}
