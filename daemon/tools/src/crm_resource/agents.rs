//! The agents of this machine, and their meta-data.

use clap::Args;
use pengine::agent::{AgentClass, AgentName};
use pengine_host::agents::{AgentCatalog, AgentFolders};

use crate::option_lists::{descriptions, fence_parameters, listed, meta_attributes};
use crate::session::ToolError;
use crate::xml;

/// The actions of a unit or an init script, with the timeouts that clients write into a new resource.
const SERVICE_ACTIONS: [&[(&str, &str)]; 3] = [
    &[("name", "start"), ("timeout", "100s")],
    &[("name", "stop"), ("timeout", "100s")],
    &[("name", "monitor"), ("timeout", "100s"), ("interval", "60s")],
];

#[derive(Debug, Args)]
pub(super) struct AgentArgs {
    /// Print the classes of agents
    #[arg(long, group = "task")]
    list_standards: bool,
    /// Print the providers of OCF agents
    #[arg(long, group = "task")]
    list_ocf_providers: bool,
    /// Print the providers that have this agent
    #[arg(long, value_name = "AGENT", group = "task")]
    list_ocf_alternatives: Option<String>,
    /// Print the agents of a class, or of an OCF provider
    #[arg(long, value_name = "CLASS[:PROVIDER]", group = "task")]
    list_agents: Option<String>,
    /// Print the meta-data of an agent
    #[arg(long, value_name = "CLASS:[PROVIDER:]AGENT", group = "task")]
    show_metadata: Option<String>,
    /// Describe the parameters of all fence devices, or the meta-attributes of primitives
    #[arg(long, value_name = "TYPE", group = "task", value_parser = ["fencing", "primitive"])]
    list_options: Option<String>,
    /// Without effect: all options are listed
    #[arg(long, hide = true)]
    all: bool,
}

impl AgentArgs {
    /// None if the command line has another task.
    pub(super) fn run(&self, is_xml: bool) -> Option<Result<String, ToolError>> {
        let list = |names: Vec<String>, outer: &str, attributes: &[(&str, &str)], inner: &str| match (names.is_empty(), is_xml) {
            (true, _) => Err(ToolError::no_such(format_args!("this machine has no such {inner}"))),
            (false, true) => {
                Ok(xml::element(outer, attributes, &names.iter().map(|name| xml::text(inner, &[], name)).collect::<String>()))
            }
            (false, false) => Ok(names.join("\n") + "\n"),
        };
        if let Some(name) = &self.show_metadata {
            return Some(metadata(name, is_xml));
        }
        if let Some(name) = &self.list_ocf_alternatives {
            return Some(list(AgentCatalog::new().providers(name), "providers", &[("for", name)], "provider"));
        }
        if let Some(group) = &self.list_agents {
            let (class, provider) =
                group.split_once(':').map_or((group.as_str(), None), |(class, provider)| (class, Some(provider)));
            let names = AgentClass::from_name(class).map(|class| AgentCatalog::new().types(class, provider)).unwrap_or_default();
            let attributes: Vec<_> =
                [("standard", class)].into_iter().chain(provider.map(|provider| ("provider", provider))).collect();
            return Some(list(names, "agents", &attributes, "agent"));
        }
        Some(match self.list_options.as_deref() {
            Some("fencing") => Ok(listed("fence-attributes", "Parameters of all fence devices", &fence_parameters(), is_xml)),
            Some(_) => Ok(listed("primitive-meta", "Meta-attributes of primitives", &meta_attributes(), is_xml)),
            None if self.list_ocf_providers => {
                list(AgentFolders::of_machine().providers(), "providers", &[("standard", "ocf")], "provider")
            }
            None if self.list_standards => {
                // Clients don't know the class of Heartbeat 1.
                let classes = AgentClass::ALL.into_iter().filter(|&class| class != AgentClass::Heartbeat);
                let names: Vec<String> = classes.map(|class| class.to_string()).collect();
                list(names.clone(), "list", &[("name", "standards"), ("count", &names.len().to_string())], "item")
            }
            None => return None,
        })
    }
}

/// The meta-data of an agent. Units and init scripts have none, so they get the usual ones.
pub(crate) fn metadata(name: &str, is_xml: bool) -> Result<String, ToolError> {
    let (agent, folders): (AgentName, _) = (name.parse().map_err(ToolError::usage)?, AgentFolders::of_machine());
    let text = match agent.class {
        AgentClass::Ocf | AgentClass::Stonith => folders.metadata((&agent).into()),
        _ => folders.service_summary((&agent).into()).map(|summary| {
            let actions = SERVICE_ACTIONS.map(|action| xml::element("action", action, "")).concat();
            let parts = [
                xml::text("version", &[], "1.1"),
                descriptions(&summary),
                xml::element("parameters", &[], ""),
                xml::element("actions", &[], &actions),
            ];
            xml::element("resource-agent", &[("name", &agent.type_name)], &parts.concat())
        }),
    };
    let text = text.map_err(|problem| ToolError::no_such(format_args!("{agent} {problem}")))?;
    Ok(if is_xml { xml::text("metadata", &[], &text) } else { text })
}
