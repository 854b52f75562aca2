//! `crm_standby`: the node attribute `standby`.

use clap::Parser;
use pengine_control::{AgentRequest, Lifetime};

use super::crm_attribute::{LifetimeArg, shown};
use super::session::{Session, ToolError};
use super::{CommonArgs, Tool};

const NAME: &str = "standby";

/// Prints, begins or ends the standby of a node
#[derive(Debug, Parser)]
#[command(name = "crm_standby", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct CrmStandby {
    /// Print the value; this is the default
    #[arg(short = 'G', long)]
    query: bool,
    /// Set it to on or off
    #[arg(short = 'v', long, value_name = "VALUE", conflicts_with = "query")]
    update: Option<String>,
    /// Remove it
    #[arg(short = 'D', long, conflicts_with_all = ["query", "update"])]
    delete: bool,
    /// The node, if it isn't this one
    #[arg(short = 'N', long, short_alias = 'U', value_name = "NODE")]
    node: Option<String>,
    /// How long it lasts [default: forever; a query looks at both]
    #[arg(short, long, value_name = "LIFETIME")]
    lifetime: Option<LifetimeArg>,
    /// Print only the value
    #[arg(short, long, short_alias = 'Q')]
    quiet: bool,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmStandby {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let (node, given) = (Some(session.node(self.node)?), self.lifetime.map(Lifetime::from));
        if self.delete || self.update.is_some() {
            let (name, value, lifetime) = (NAME.to_owned(), self.update, given.unwrap_or(Lifetime::Forever));
            session.make_change(AgentRequest::SetAttribute {
                name,
                value,
                node: node.clone(),
                lifetime,
                private: false,
                dampening: None,
            })?;
            // An attribute until the reboot would hide the new one.
            node.iter().filter(|_| given.is_none()).try_for_each(|node| session.set_transient(node, NAME, None))?;
            return Ok(String::new());
        }
        for (lifetime, scope) in [(Lifetime::Reboot, "status"), (Lifetime::Forever, "nodes")] {
            let question = AgentRequest::GetAttribute { name: NAME.to_owned(), node: node.clone(), lifetime: Some(lifetime) };
            if given.is_none_or(|given| given == lifetime)
                && let Some(value) = session.value(question)?
            {
                return Ok(shown(scope, NAME, &value, self.quiet));
            }
        }
        Ok(shown("nodes", NAME, "off", self.quiet))
    }
}
