//! `pengine node`: shows and changes nodes and their attributes.

use std::collections::BTreeMap;

use clap::{Args, Subcommand, ValueEnum};
use pengine_control::{AgentAnswer, AgentRequest, Change, Lifetime, NodeChange, Reply, Request, exit_status};
use pengine_controller::verdict::{Issue, IssueKind};
use serde_json::json;

use super::super::CommandError;
use super::change::{ChangeArgs, unused_force};
use super::health::verdict_over;
use super::pair::pairs;
use super::{CommonArgs, Daemon, fence, selection, status_over, unexpected_reply};

const EXAMPLES: &str = "\
Examples:
  What would happen if this node were taken out of service?
    pengine node standby alice --dry-run
  Take it out of service, and back:
    pengine node standby alice
    pengine node online alice
  If fencing fails, check that the node is powered off, and then tell the cluster:
    pengine node confirm-off alice
  Store its site in an attribute:
    pengine node attribute set alice site north";

/// Show nodes, take them out of service, fence them, and set their attributes
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in super::super) struct NodeArgs {
    #[command(flatten)]
    pub(super) common: CommonArgs,
    #[command(subcommand)]
    command: NodeCommand,
}

#[derive(Debug, Subcommand)]
enum NodeCommand {
    /// List all nodes
    #[command(visible_alias = "status")]
    List,
    /// Put a node in standby: its resources move to other nodes or stop
    Standby {
        /// The node's name
        node: String,
        /// Turn standby on or off
        #[arg(default_value = "on")]
        switch: Switch,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// Take a node out of standby
    #[command(visible_alias = "unstandby")]
    Online {
        /// The node's name
        node: String,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// Let a node keep and restart its resources, and give it no new ones
    Cordon {
        /// The node's name
        node: String,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// Let a cordoned node get new resources again
    Uncordon {
        /// The node's name
        node: String,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// Turn maintenance mode of a node on or off: the cluster doesn't manage resources there
    Maintenance {
        /// The node's name
        node: String,
        /// Turn maintenance mode on or off
        #[arg(default_value = "on")]
        switch: Switch,
        /// Don't ask for confirmation if the node would be fenced
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// The same as 'maintenance NODE off'
    #[command(visible_alias = "ready")]
    Unmaintenance {
        /// The node's name
        node: String,
        /// Don't ask for confirmation if the node would be fenced
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// Fence a node, and wait for the result: everything that runs there is killed
    #[command(mut_arg("force", unused_force))]
    Fence {
        /// The node's name
        node: String,
        /// Don't wait for the result
        #[arg(long)]
        no_wait: bool,
        /// Don't ask for confirmation if the cluster would lose quorum
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// Confirm that a node is off, if no device can fence it: other nodes take over its resources
    #[command(mut_arg("force", unused_force))]
    ConfirmOff {
        /// The node's name
        node: String,
        /// Don't ask for confirmation: you have made sure that the power is off
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// Show, set or delete a node's attributes
    #[command(subcommand)]
    Attribute(AttributeCommand),
}

#[derive(Debug, Subcommand)]
enum AttributeCommand {
    /// Show the value of an attribute
    Get {
        #[command(flatten)]
        attribute: AttributeArgs,
        /// Only look for an attribute with this lifetime
        #[arg(long)]
        lifetime: Option<LifetimeArg>,
    },
    /// Set attributes: 'set alice site north', or 'set alice site=north rack=2'
    Set {
        /// The node's name
        node: String,
        /// The attributes with their values; one may also be given as NAME VALUE
        #[arg(value_name = "NAME=VALUE", required = true, allow_negative_numbers = true)]
        words: Vec<String>,
        /// How long it lasts
        #[arg(long, default_value = "forever")]
        lifetime: LifetimeArg,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// Delete an attribute
    Delete {
        #[command(flatten)]
        attribute: AttributeArgs,
        /// The lifetime of the attribute to delete
        #[arg(long, default_value = "forever")]
        lifetime: LifetimeArg,
        #[command(flatten)]
        change: ChangeArgs,
    },
}

#[derive(Debug, Args)]
struct AttributeArgs {
    /// The node's name
    node: String,
    /// The attribute's name
    name: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Switch {
    On,
    Off,
}

/// How long an attribute lasts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum LifetimeArg {
    /// Until it is deleted
    Forever,
    /// Until the node restarts
    Reboot,
}

impl From<LifetimeArg> for Lifetime {
    fn from(lifetime: LifetimeArg) -> Self {
        match lifetime {
            LifetimeArg::Forever => Self::Forever,
            LifetimeArg::Reboot => Self::Reboot,
        }
    }
}

fn cordon(is_on: bool) -> NodeChange {
    let (name, value) = (pengine::careful::CORDON.to_owned(), is_on.then(|| "true".to_owned()));
    NodeChange::Attribute { name, value, lifetime: pengine_control::Lifetime::Forever }
}

impl NodeArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let (node, node_change, change) = match &self.command {
            NodeCommand::List => {
                let mut client = daemon.connect_with_timeout()?;
                let (status, outline) = (status_over(&mut client)?, daemon.outline(&mut client)?);
                return daemon.show(|palette| outline.node_table(palette, &status), &BTreeMap::from([("nodes", &status.nodes)]));
            }
            NodeCommand::Standby { node, switch, change } => (node, NodeChange::Standby { on: *switch == Switch::On }, change),
            NodeCommand::Online { node, change } => (node, NodeChange::Standby { on: false }, change),
            NodeCommand::Cordon { node, change } => (node, cordon(true), change),
            NodeCommand::Uncordon { node, change } => (node, cordon(false), change),
            NodeCommand::Maintenance { node, switch, yes, change } => {
                let maintenance = NodeChange::Maintenance { on: *switch == Switch::On };
                return change.make_with_warning(daemon, Change::Node { node: node.clone(), change: maintenance }, *yes);
            }
            NodeCommand::Unmaintenance { node, yes, change } => {
                let end = NodeChange::Maintenance { on: false };
                return change.make_with_warning(daemon, Change::Node { node: node.clone(), change: end }, *yes);
            }
            NodeCommand::Fence { node, no_wait, yes, change } => {
                if !change.is_dry_run() {
                    fence::warn_about_quorum(daemon, node, *yes)?;
                    if !no_wait {
                        return fence::fence(daemon, node, change.deadline());
                    }
                }
                return change.not_waiting().make(daemon, Change::Node { node: node.clone(), change: NodeChange::Fence });
            }
            NodeCommand::ConfirmOff { node, yes, change } => {
                if !yes && !change.is_dry_run() {
                    fence::confirm_off(daemon, node)?;
                }
                (node, NodeChange::ConfirmOff, change)
            }
            NodeCommand::Attribute(command) => return command.run(daemon),
        };
        if node_change == (NodeChange::Standby { on: false }) && !change.is_forced() {
            refuse_rolled_node(daemon, node)?;
        }
        change.make(daemon, Change::Node { node: node.clone(), change: node_change })
    }
}

/// Resources would start there while its packages are being replaced, or just before it reboots.
fn refuse_rolled_node(daemon: &Daemon, name: &str) -> Result<(), CommandError> {
    let verdict = verdict_over(&mut daemon.connect_with_timeout()?)?;
    let is_meant = |issue: &&Issue| matches!(&issue.what, IssueKind::Rolling { node, .. } if node.eq_ignore_ascii_case(name));
    verdict.notes().find(is_meant).map_or(Ok(()), |roll| {
        let problem = format_args!("nothing was changed, because {}. To end the standby anyway, add --force", roll.what);
        Err(CommandError::new(exit_status::FAILED, problem))
    })
}

impl AttributeCommand {
    fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let (node, values, lifetime, change) = match self {
            Self::Get { attribute, lifetime } => return attribute.show(daemon, lifetime.map(Lifetime::from)),
            Self::Set { node, words, lifetime, change } => {
                (node, pairs(words)?.into_iter().map(|(name, value)| (name, Some(value))).collect(), lifetime, change)
            }
            Self::Delete { attribute, lifetime, change } => {
                (&attribute.node, vec![(attribute.name.as_str(), None)], lifetime, change)
            }
        };
        let changes = values.into_iter().map(|(name, value)| {
            let (name, value, lifetime) = (name.to_owned(), value.map(str::to_owned), (*lifetime).into());
            Change::Node { node: node.clone(), change: NodeChange::Attribute { name, value, lifetime } }
        });
        change.make_with_warning(daemon, selection::as_one(changes.collect()), false)
    }
}

impl AttributeArgs {
    fn show(&self, daemon: &Daemon, lifetime: Option<Lifetime>) -> Result<(), CommandError> {
        let Self { node, name } = self;
        let request = AgentRequest::GetAttribute { name: name.clone(), node: Some(node.clone()), lifetime };
        let values = match daemon.ask(&Request::Agent(request))? {
            Reply::Agent(AgentAnswer::Values { values }) => values,
            other => return Err(unexpected_reply(other)),
        };
        let Some(value) = values.into_iter().next().map(|value| value.value) else {
            let problem = format_args!("node '{node}' has no attribute '{name}'; 'pengine node attribute set' sets it");
            return Err(CommandError::new(exit_status::NO_SUCH, problem));
        };
        daemon.show(|_| format!("{value}\n"), &json!({ "name": name, "node": node, "value": value }))
    }
}
