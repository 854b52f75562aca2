//! `crm_attribute` and `crm_master`: node attributes, promotion scores and cluster options.

use clap::{Args, Parser, ValueEnum};
use pengine::cib::is_true;
use pengine_control::{AgentRequest, Change, CibChange, Lifetime, NodeChange, Reply, Request, UtilizationOwner};
use pengine_controller::core::change::{Editor, set_option};

use super::attribute_update::{WaitArgs, set_matching};
use super::document::parse;
use super::session::{Session, ToolError};
use super::{CommonArgs, Tool};

/// Prints, sets or removes a node attribute or a cluster option
///
/// Without a node, a lifetime or a section of nodes it is about a cluster option.
#[derive(Debug, Parser)]
#[command(name = "crm_attribute", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct CrmAttribute {
    /// The name of the attribute or option
    #[arg(short, long, value_name = "NAME", required_unless_present_any = ["promotion", "pattern"])]
    name: Option<String>,
    /// Set or remove all existing attributes of the node whose names match this regular expression
    #[arg(short = 'P', long, value_name = "PATTERN", conflicts_with_all = ["name", "promotion"])]
    pattern: Option<String>,
    /// The promotion score of this resource, or of the one in OCF_RESOURCE_INSTANCE
    #[arg(short, long, value_name = "RESOURCE", num_args = 0..=1, default_missing_value = "", conflicts_with = "name")]
    promotion: Option<String>,
    /// The section of the attribute or option
    #[arg(short = 't', long = "type", value_name = "SECTION")]
    section: Option<Section>,
    /// The id of the set with the cluster option
    #[arg(short, long, value_name = "ID")]
    set_name: Option<String>,
    /// Use a utilization attribute of the node
    #[arg(short = 'z', long)]
    utilization: bool,
    /// What to print if there is no value
    #[arg(short, long, value_name = "VALUE", allow_hyphen_values = true)]
    default: Option<String>,
    #[command(flatten)]
    common: AttributeArgs,
}

/// Prints, sets or removes the promotion score of a resource
///
/// Without a lifetime the score is permanent.
#[derive(Debug, Parser)]
#[command(name = "crm_master", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct CrmMaster {
    /// The resource, if it isn't the one in OCF_RESOURCE_INSTANCE
    #[arg(short, long, value_name = "RESOURCE")]
    resource: Option<String>,
    #[command(flatten)]
    common: AttributeArgs,
}

/// The options of both tools.
#[derive(Debug, Args)]
struct AttributeArgs {
    /// Print the value; this is the default
    #[arg(short = 'G', long, alias = "get-value")]
    query: bool,
    /// Set it
    #[arg(short = 'v', long, value_name = "VALUE", allow_hyphen_values = true)]
    update: Option<String>,
    /// Remove it
    #[arg(short = 'D', long, conflicts_with = "update")]
    delete: bool,
    /// The node, if it isn't the agent's
    #[arg(short = 'N', long, value_name = "NODE")]
    node: Option<String>,
    /// How long it lasts
    #[arg(short, long, value_name = "LIFETIME")]
    lifetime: Option<LifetimeArg>,
    /// Print only the value
    #[arg(short, long, short_alias = 'Q')]
    quiet: bool,
    #[command(flatten)]
    wait: WaitArgs,
    #[command(flatten)]
    common: CommonArgs,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
#[value(rename_all = "snake_case")]
enum Section {
    /// Cluster options
    CrmConfig,
    /// Permanent node attributes
    Nodes,
    /// Transient node attributes
    Status,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum LifetimeArg {
    /// Until it is removed
    Forever,
    /// Until the node restarts
    Reboot,
}

/// What to print or change.
enum Target {
    Option { set: Option<String> },
    Attribute(Lifetime),
    Utilization,
}

impl Target {
    /// Its section, in the words that scripts read.
    fn scope(&self) -> &'static str {
        match self {
            Self::Option { .. } => "crm_config",
            Self::Attribute(Lifetime::Reboot) => "status",
            Self::Attribute(Lifetime::Forever) | Self::Utilization => "nodes",
        }
    }
}

impl Tool for CrmAttribute {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let target = self.target();
        if let Some(pattern) = self.pattern {
            return self.common.set_matching(session, pattern, &target);
        }
        let name = match (self.name, self.promotion) {
            (Some(name), _) => name,
            (None, resource) => promotion_score(&session.resource(resource)?),
        };
        self.common.run(session, &name, &target, self.default)
    }
}

impl Tool for CrmMaster {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let name = promotion_score(&session.resource(self.resource.clone())?);
        let lifetime = self.common.lifetime.unwrap_or(LifetimeArg::Forever);
        self.common.run(session, &name, &Target::Attribute(lifetime.into()), None)
    }
}

impl CrmAttribute {
    fn target(&self) -> Target {
        let lifetime = self.common.lifetime.map(Lifetime::from);
        match self.section {
            _ if self.utilization => Target::Utilization,
            _ if self.promotion.is_some() => Target::Attribute(lifetime.unwrap_or(Lifetime::Reboot)),
            Some(Section::CrmConfig) => Target::Option { set: self.set_name.clone() },
            Some(Section::Nodes) => Target::Attribute(lifetime.unwrap_or(Lifetime::Forever)),
            Some(Section::Status) => Target::Attribute(Lifetime::Reboot),
            None if lifetime.is_none() && self.common.node.is_none() => Target::Option { set: self.set_name.clone() },
            None => Target::Attribute(lifetime.unwrap_or(Lifetime::Forever)),
        }
    }
}

impl From<LifetimeArg> for Lifetime {
    fn from(lasting: LifetimeArg) -> Self {
        match lasting {
            LifetimeArg::Forever => Self::Forever,
            LifetimeArg::Reboot => Self::Reboot,
        }
    }
}

impl AttributeArgs {
    fn run(self, session: &mut Session<'_>, name: &str, target: &Target, default: Option<String>) -> Result<String, ToolError> {
        if self.delete || self.update.is_some() {
            return self.set(session, name, target);
        }
        let quiet = self.quiet;
        let (request, owner) = self.question(session, name, target)?;
        let Some(value) = session.value(request)?.or(default) else {
            return Err(ToolError::no_such(format_args!("{owner} '{name}'")));
        };
        Ok(shown(target.scope(), name, &value, quiet))
    }

    fn set(self, session: &mut Session<'_>, name: &str, target: &Target) -> Result<String, ToolError> {
        let (name, value) = (name.to_owned(), self.update);
        if session.file().is_none() && !value.as_deref().is_some_and(is_true) {
            warn_at_end_of_maintenance(session, target, &name, self.node.clone())?;
        }
        let request = match target {
            Target::Option { set } => AgentRequest::SetOption { name, value, set: set.clone() },
            &Target::Attribute(lifetime) => {
                let node = session.named_node(self.node);
                AgentRequest::SetAttribute { name, value, node, lifetime, private: false, dampening: None }
            }
            Target::Utilization => {
                AgentRequest::SetUtilization { of: UtilizationOwner::Node(session.node(self.node)?), name, value }
            }
        };
        session.make_change(request)?;
        self.wait.wait(session)
    }

    fn set_matching(self, session: &mut Session<'_>, pattern: String, target: &Target) -> Result<String, ToolError> {
        let (&Target::Attribute(lifetime), true) = (target, self.delete || self.update.is_some()) else {
            return Err(ToolError::usage("--pattern is for --update and --delete of node attributes; give --node or --lifetime"));
        };
        set_matching(session, pattern, self.update, self.node, lifetime)?;
        self.wait.wait(session)
    }

    /// The request for the daemon, and the beginning of the error if there is no value.
    fn question(self, session: &mut Session<'_>, name: &str, target: &Target) -> Result<(AgentRequest, String), ToolError> {
        let name = name.to_owned();
        if let Target::Option { set } = target {
            return Ok((AgentRequest::GetOption { name, set: set.clone() }, "there is no cluster option".to_owned()));
        }
        let node = session.node(self.node)?;
        let owner = format!("node '{node}' has no attribute");
        Ok(match target {
            &Target::Attribute(lifetime) => {
                (AgentRequest::GetAttribute { name, node: Some(node), lifetime: Some(lifetime) }, owner)
            }
            _ => (AgentRequest::GetUtilization { of: UtilizationOwner::Node(node), name }, owner),
        })
    }
}

/// Managing the services of a node that has left gets it fenced (NODE-36).
fn warn_at_end_of_maintenance(
    session: &mut Session<'_>,
    target: &Target,
    name: &str,
    node: Option<String>,
) -> Result<(), ToolError> {
    let change = match (target, name) {
        (Target::Attribute(_), "maintenance") => {
            Change::Node { node: session.node(node)?, change: NodeChange::Maintenance { on: false } }
        }
        (Target::Option { .. }, "maintenance-mode") => {
            let Ok(Reply::Cib { xml, .. }) = session.ask(&Request::Cib { section: None }) else { return Ok(()) };
            let mut cib = parse(xml)?;
            set_option(&mut Editor::new(&mut cib), name, None, None);
            Change::Cib(CibChange::Replace { xml: cib.to_xml(), base: None })
        }
        _ => return Ok(()),
    };
    session.warn_of_fencing(change)
}

/// A value in the form that scripts read.
pub(super) fn shown(scope: &str, name: &str, value: &str, quiet: bool) -> String {
    if quiet { format!("{value}\n") } else { format!("scope={scope}  name={name} value={value}\n") }
}

/// The name of the node attribute that is a resource's promotion score.
fn promotion_score(resource: &str) -> String {
    format!("master-{resource}")
}
