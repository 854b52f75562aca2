//! The questions of `stonith_admin` about fence agents and devices.

use std::collections::BTreeMap;
use std::time::Duration;

use clap::Args;
use pengine::agent::{AgentClass, AgentName};
use pengine::fencing::FenceSetup;
use pengine::{Settings, Snapshot};
use pengine_host::agents::AgentCatalog;

use crate::crm_resource::agent_call::{AgentCall, name_and_value};
use crate::crm_resource::agents::metadata;
use crate::session::{Session, ToolError, real_now};
use crate::xml;

#[derive(Debug, Args)]
pub(super) struct DeviceArgs {
    /// Print the installed fence agents
    #[arg(short = 'I', long, group = "task")]
    list_installed: bool,
    /// Print the configured devices that are not disabled
    #[arg(short = 'L', long, group = "task")]
    list_registered: bool,
    /// Print the devices whose configuration lets them fence a node
    #[arg(short, long, value_name = "NODE", group = "task")]
    list: Option<String>,
    /// Print the meta-data of --agent
    #[arg(short = 'M', long, group = "task", requires = "agent")]
    metadata: bool,
    /// Let --agent check the parameters of --option
    #[arg(short = 'K', long, group = "task", requires = "agent")]
    validate: bool,
    /// A fence agent
    #[arg(short, long, value_name = "AGENT")]
    agent: Option<String>,
    /// A parameter for --validate
    #[arg(short, long, value_name = "NAME=VALUE", value_parser = name_and_value)]
    option: Vec<(String, String)>,
}

impl DeviceArgs {
    /// None if the command line has another task.
    pub(super) fn run(&self, session: &mut Session<'_>, timeout: Duration) -> Option<Result<String, ToolError>> {
        let agent = AgentName::of_class(AgentClass::Stonith, self.agent.clone().unwrap_or_default());
        Some(match () {
            () if self.metadata => metadata(&agent.to_string(), session.is_xml),
            () if self.validate => validate(agent, self.option.iter().cloned().collect(), timeout, session.is_xml),
            () if self.list_installed => Ok(devices(&AgentCatalog::new().types(AgentClass::Stonith, None), session.is_xml)),
            () if self.list_registered || self.list.is_some() => {
                configured_devices(session, self.list.as_deref()).map(|names| devices(&names, session.is_xml))
            }
            () => return None,
        })
    }
}

/// The devices that are not disabled, or those whose configuration lets them fence a node.
pub(crate) fn configured_devices(session: &mut Session<'_>, target: Option<&str>) -> Result<Vec<String>, ToolError> {
    let (cib, settings) = (session.cib()?, Settings { now: real_now(), ..Settings::default() });
    Ok(match target {
        Some(node) => FenceSetup::read(&cib, &settings).candidates(node).map(str::to_owned).collect(),
        None => Snapshot::read(&cib, &settings).fence_devices().into_iter().map(|device| device.id).collect(),
    })
}

fn devices(names: &[String], is_xml: bool) -> String {
    if is_xml {
        let items: String = names.iter().map(|name| xml::text("item", &[("name", "device")], name)).collect();
        return xml::element("list", &[("name", "fence_devices"), ("count", &names.len().to_string())], &items);
    }
    let lines: String = names.iter().flat_map(|name| [name, "\n"]).collect();
    format!("{lines}{} fence device{} found\n", names.len(), if names.len() == 1 { "" } else { "s" })
}

fn validate(
    agent: AgentName,
    parameters: BTreeMap<String, String>,
    timeout: Duration,
    is_xml: bool,
) -> Result<String, ToolError> {
    let name = agent.type_name.clone();
    let ended = AgentCall {
        agent,
        resource: "validation".to_owned(),
        parameters,
        timeout,
        secrets: pengine::agent::SecretNames::default(),
    }
    .run("validate-all")?;
    let is_valid = ended.status == 0;
    let out = if is_xml {
        xml::element("validate", &[("agent", &name), ("valid", &is_valid.to_string())], &ended.element())
    } else {
        format!("Validation of {name} {}\n{}{}", if is_valid { "succeeded" } else { "failed" }, ended.out, ended.err)
    };
    if is_valid { Ok(out) } else { Err(ToolError { out, ..ToolError::failed("") }) }
}
