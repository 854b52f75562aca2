//! `crm_attribute` and `crm_master`: node attributes, promotion scores and cluster options.

use clap::{Args, Parser, ValueEnum};
use pengine::agent::{nearest, suggestion};
use pengine::check::node_attribute_doubt;
use pengine::cib::{ElementRef, KnownOption, is_true};
use pengine::record::REPORTED_CAPACITY;
use pengine_control::{AgentRequest, Change, CibChange, Lifetime, NodeChange, Reply, Request, UtilizationOwner};
use pengine_controller::core::change::{Editor, set_option};
use pengine_controller::core::section;

use super::attribute_update::{WaitArgs, set_matching};
use super::document::parse;
use super::option_lists::{cluster_options, listed};
use super::session::{Session, ToolError};
use super::{CommonArgs, OutputArgs, Tool, xml};

/// Prints, sets or removes a node attribute or a cluster option
///
/// Without a node, a lifetime or a section of nodes it is about a cluster option.
#[derive(Debug, Parser)]
#[command(name = "crm_attribute", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct CrmAttribute {
    /// The name of the attribute or option
    #[arg(short, long, value_name = "NAME", alias = "attr-name")]
    name: Option<String>,
    /// Describe the cluster options
    #[arg(short = 'L', long, value_name = "TYPE", value_parser = ["cluster"])]
    list_options: Option<String>,
    /// Without effect: all options are listed, and `++` always adds
    #[arg(short, long, hide = true, alias = "score")]
    all: bool,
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
    output: OutputArgs,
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
    #[arg(short = 'v', long, alias = "attr-value", value_name = "VALUE", allow_hyphen_values = true)]
    update: Option<String>,
    /// Remove it
    #[arg(short = 'D', long, alias = "delete-attr", conflicts_with = "update")]
    delete: bool,
    /// The node, if it isn't the agent's
    #[arg(short = 'N', long, short_alias = 'U', alias = "node-uname", value_name = "NODE")]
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
    /// Defaults of resources
    RscDefaults,
    /// Defaults of operations
    OpDefaults,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(super) enum LifetimeArg {
    /// Until it is removed
    Forever,
    /// Until the node restarts
    Reboot,
}

/// What to print or change.
enum Target {
    Option {
        set: Option<String>,
    },
    Attribute(Lifetime),
    Utilization,
    /// A default in this section.
    Default(&'static str),
}

impl Target {
    /// Its section, in the words that scripts read.
    fn scope(&self) -> &'static str {
        match self {
            Self::Option { .. } => "crm_config",
            Self::Default(section) => section,
            Self::Attribute(Lifetime::Reboot) => "status",
            Self::Attribute(Lifetime::Forever) | Self::Utilization => "nodes",
        }
    }
}

impl Tool for CrmAttribute {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        if self.list_options.is_some() {
            return Ok(listed("cluster-options", "Cluster options", &cluster_options(KnownOption::all()), session.is_xml));
        }
        let target = self.target();
        if let Some(pattern) = self.pattern {
            return self.common.set_matching(session, pattern, &target);
        }
        let name = match (self.name, self.promotion) {
            (Some(name), _) => name,
            (None, Some(resource)) => promotion_score(&session.resource(Some(resource))?),
            (None, None) if !self.common.delete && self.common.update.is_none() => return self.common.show_all(session, &target),
            (None, None) => return Err(ToolError::usage("name the attribute with --name")),
        };
        // A capacity that lasts until the next reboot must not replace the configured one (ATTR-16).
        let is_transient =
            matches!(self.section, Some(Section::Status)) || self.common.lifetime.map(Lifetime::from) == Some(Lifetime::Reboot);
        if self.utilization && is_transient {
            let name = if self.common.update.is_some() { format!("{REPORTED_CAPACITY}{name}") } else { name };
            return self.common.run(session, &name, &Target::Attribute(Lifetime::Reboot), self.default);
        }
        self.common.run(session, &name, &target, self.default)
    }

    fn output(&self) -> Option<&OutputArgs> {
        Some(&self.output)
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
            Some(Section::RscDefaults) => Target::Default("rsc_defaults"),
            Some(Section::OpDefaults) => Target::Default("op_defaults"),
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
        let (value, owner) = self.value(session, name, target)?;
        let value = value.or(default).ok_or_else(|| ToolError::no_such(format_args!("{owner} '{name}'")))?;
        Ok(self.line(target, name, &value, session.is_xml))
    }

    fn line(&self, target: &Target, name: &str, value: &str, is_xml: bool) -> String {
        if is_xml {
            return xml::element("attribute", &[("name", name), ("value", value), ("scope", target.scope())], "");
        }
        shown(target.scope(), name, value, self.quiet)
    }

    fn show_all(&self, session: &mut Session<'_>, target: &Target) -> Result<String, ToolError> {
        let pairs = self.pairs(session, target)?;
        Ok(pairs.iter().map(|(name, value)| self.line(target, name, value, session.is_xml)).collect())
    }

    /// The names and values that the CIB has for a target.
    fn pairs(&self, session: &mut Session<'_>, target: &Target) -> Result<Vec<(String, String)>, ToolError> {
        let is_of_node = matches!(target, Target::Attribute(_) | Target::Utilization);
        let node = is_of_node.then(|| session.node(self.node.clone())).transpose()?;
        let cib = session.cib()?;
        let is_meant = |owner: &ElementRef<'_>| {
            node.as_ref().is_none_or(|node| owner.attr("uname").is_some_and(|name| name.eq_ignore_ascii_case(node)))
        };
        let owners = section(&cib, target.scope()).into_iter().flat_map(ElementRef::children).filter(is_meant);
        let is_utilization = |pair: &ElementRef<'_>| pair.parent().is_some_and(|set| set.name() == "utilization");
        let pairs =
            owners.flat_map(ElementRef::descendants).filter(|pair| is_utilization(pair) == matches!(target, Target::Utilization));
        Ok(pairs.filter_map(|pair| Some((pair.attr("name")?.to_owned(), pair.attr("value")?.to_owned()))).collect())
    }

    fn set(self, session: &mut Session<'_>, name: &str, target: &Target) -> Result<String, ToolError> {
        let (name, value) = (name.to_owned(), self.update);
        if session.file().is_none() && !value.as_deref().is_some_and(is_true) {
            warn_at_end_of_maintenance(session, target, &name, self.node.clone())?;
        }
        let doubt = match target {
            Target::Option { set: None } if KnownOption::named(&name).is_none() => {
                let meant = nearest(&name, KnownOption::all().flat_map(KnownOption::names));
                meant.map(|meant| format!("there is no cluster option '{name}'{}", suggestion(Some(meant))))
            }
            Target::Attribute(_) => node_attribute_doubt(&name),
            _ => None,
        };
        doubt.filter(|_| value.is_some()).iter().for_each(|doubt| session.warn(doubt));
        let request = match target {
            Target::Default(section) => return set_default(session, section, &name, value.as_deref()),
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

    /// The value, and the beginning of the error if there is none.
    fn value(&self, session: &mut Session<'_>, name: &str, target: &Target) -> Result<(Option<String>, String), ToolError> {
        let name = name.to_owned();
        let (request, owner) = match target {
            Target::Default(section) => {
                let found = self.pairs(session, target)?.into_iter().find(|(own, _)| *own == name);
                return Ok((found.map(|(_, value)| value), format!("{section} has no")));
            }
            Target::Option { set } => {
                (AgentRequest::GetOption { name, set: set.clone() }, "there is no cluster option".to_owned())
            }
            Target::Attribute(_) | Target::Utilization => {
                let node = session.node(self.node.clone())?;
                let owner = format!("node '{node}' has no attribute");
                match target {
                    &Target::Attribute(lifetime) => {
                        (AgentRequest::GetAttribute { name, node: Some(node), lifetime: Some(lifetime) }, owner)
                    }
                    _ => (AgentRequest::GetUtilization { of: UtilizationOwner::Node(node), name }, owner),
                }
            }
        };
        Ok((session.value(request)?, owner))
    }
}

fn set_default(session: &mut Session<'_>, section: &str, name: &str, value: Option<&str>) -> Result<String, ToolError> {
    session.change_cib(&|cib| {
        let mut editor = Editor::new(cib);
        let owner = editor.section(section);
        editor.sets(owner, "meta_attributes").with_new_id(&format!("{section}-options")).set(name, value);
        Ok(())
    })?;
    Ok(String::new())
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
            Change::Cib(CibChange::Replace { xml: cib.to_xml_without(|element| element.name() == "status"), base: None })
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
