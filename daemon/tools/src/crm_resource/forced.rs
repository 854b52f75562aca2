//! `--validate` and `--force-start` with its relatives: calls of an agent that bypass the cluster.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::Duration;

use clap::Args;
use pengine::agent::{AgentName, STORED_SECRET, SecretNames, advised_timeout};
use pengine::cib::parse_interval_ms;
use pengine::record::is_made_for;
use pengine::report::exit_text;
use pengine::{Cib, Settings, Snapshot};
use pengine_host::agents::{AgentCatalog, SECRETS_FOLDER, SecretFiles};

use super::agent_call::{AgentCall, name_and_value};
use super::queries::active_nodes;
use super::{CrmResource, parameters};
use crate::cibadmin::UNSAFE;
use crate::session::{Session, ToolError, host_name, real_now};
use crate::xml;

/// The exit status of Pacemaker's tool for a call of an agent in a bundle.
const UNIMPLEMENTED: u8 = 3;
/// How long an agent may take if nothing says otherwise.
const TIMEOUT: Duration = Duration::from_secs(20);

#[derive(Debug, Args)]
pub(super) struct ForcedArgs {
    /// Let the agent check the parameters of the resource, or those of --option
    #[arg(long, value_name = "LEVEL", group = "task", num_args = 0..=1, require_equals = true, default_missing_value = "")]
    validate: Option<String>,
    /// Call the agent's monitor on this machine
    #[arg(long, value_name = "LEVEL", group = "task", num_args = 0..=1, require_equals = true, default_missing_value = "")]
    force_check: Option<String>,
    /// Start the resource on this machine, behind the cluster's back; needs --force if it is active elsewhere
    #[arg(long, group = "task")]
    force_start: bool,
    /// Stop it in that way
    #[arg(long, group = "task")]
    force_stop: bool,
    /// Promote it in that way; needs --force if it is promoted elsewhere
    #[arg(long, group = "task")]
    force_promote: bool,
    /// Demote it in that way
    #[arg(long, group = "task")]
    force_demote: bool,
    /// The class of the agent for --validate without a resource
    #[arg(long, value_name = "CLASS", requires = "agent")]
    class: Option<String>,
    /// Its provider
    #[arg(long, value_name = "PROVIDER", requires = "class")]
    provider: Option<String>,
    /// Its name
    #[arg(long, value_name = "AGENT", requires = "class")]
    agent: Option<String>,
    /// A parameter for it
    #[arg(long, value_name = "NAME=VALUE", value_parser = name_and_value)]
    option: Vec<(String, String)>,
    /// Parameters that replace the configured ones in such a call
    #[arg(value_name = "NAME=VALUE", value_parser = name_and_value)]
    pub(super) overrides: Vec<(String, String)>,
}

impl ForcedArgs {
    /// The name of the task and the agent's action. None if the command line has another task.
    pub(super) fn task(&self) -> Option<(&'static str, &'static str)> {
        let tasks = [
            (self.validate.is_some(), "validate", "validate-all"),
            (self.force_check.is_some(), "force-check", "monitor"),
            (self.force_start, "force-start", "start"),
            (self.force_stop, "force-stop", "stop"),
            (self.force_promote, "force-promote", "promote"),
            (self.force_demote, "force-demote", "demote"),
        ];
        tasks.into_iter().find(|(is_meant, ..)| *is_meant).map(|(_, task, action)| (task, action))
    }

    /// Whether the command line has parameters that no other task uses.
    pub(super) fn has_parameters(&self) -> bool {
        !self.option.is_empty() || !self.overrides.is_empty()
    }
}

impl CrmResource {
    pub(super) fn call_agent(&self, session: &mut Session<'_>, (task, action): (&str, &str)) -> Result<String, ToolError> {
        let args = &self.forced;
        let mut call = match &args.class {
            Some(_) if args.validate.is_none() => return Err(ToolError::usage("--class is for --validate")),
            Some(_) => {
                let agent = agent_name([&args.class, &args.provider, &args.agent].map(Option::as_ref))?;
                AgentCall {
                    agent,
                    resource: "validation".to_owned(),
                    parameters: BTreeMap::new(),
                    timeout: TIMEOUT,
                    secrets: SecretNames::default(),
                }
            }
            None => self.configured_call(session, action)?,
        };
        call.parameters.extend(args.option.iter().chain(&args.overrides).cloned());
        let level = args.validate.as_ref().or(args.force_check.as_ref()).filter(|level| !level.is_empty());
        call.parameters.extend(level.map(|level| ("OCF_CHECK_LEVEL".to_owned(), level.clone())));
        call.timeout = self.timeout.unwrap_or(call.timeout);
        let ended = call.run(action)?;
        let (AgentCall { agent, resource, .. }, meaning) = (&call, exit_text(ended.status.into()).to_lowercase());
        let out = if session.is_xml {
            let (class, code) = (agent.class.to_string(), ended.status.to_string());
            let what = [("action", task), ("class", &class), ("type", &agent.type_name), ("rsc", resource)];
            let what: Vec<_> = what.into_iter().chain(agent.provider.as_deref().map(|provider| ("provider", provider))).collect();
            let status =
                [("code", code.as_str()), ("message", &meaning), ("execution_code", "0"), ("execution_message", "complete")];
            let status: Vec<_> = status.into_iter().chain(ended.reason().map(|reason| ("reason", reason))).collect();
            xml::element("resource-agent-action", &what, &(xml::element("agent-status", &status, "") + &ended.element()))
        } else {
            format!("Operation {task} for {resource} ({agent}) returned {} ({meaning})\n{}{}", ended.status, ended.out, ended.err)
        };
        if ended.status == 0 { Ok(out) } else { Err(ToolError { out, ..ToolError::new(ended.status, "") }) }
    }

    fn configured_call(&self, session: &mut Session<'_>, action: &str) -> Result<AgentCall, ToolError> {
        let (name, cib) = (session.resource(self.resource.clone())?, session.cib()?);
        let node = session.local_node().map_or_else(|_| host_name(), |node| node.name);
        if let Some(bundle) = parameters::parts(&cib, &name)?.bundle()
            && action != "validate-all"
            && !is_made_for(&node, bundle)
        {
            let bundle = bundle.id().unwrap_or_default();
            let problem = format_args!(
                "the agent of {name} can't be called directly on this node, because the cluster runs {bundle} in containers"
            );
            return Err(ToolError::new(UNIMPLEMENTED, problem));
        }
        let found = Snapshot::read(&cib, &Settings { now: real_now(), ..Settings::default() }).resource_settings(&name, &node);
        let settings =
            found.ok_or_else(|| ToolError::usage(format_args!("{name} has no agent of its own; name one of its members")))?;
        let is_rival = |(other, is_promoted): &(String, bool)| {
            *other != node && (action == "start" && !settings.is_cloned || action == "promote" && *is_promoted)
        };
        if let Some((other, _)) = active_nodes(session, &name)?.into_iter().find(|place| is_rival(place) && !self.force) {
            return Err(ToolError::new(
                UNSAFE,
                format_args!("{name} has that role on {other}, and would have it twice; --force does it anyway"),
            ));
        }
        let agent = agent_name(["class", "provider", "type"].map(|part| settings.meta.get(part)))?;
        let mut parameters = settings.parameters;
        let mut secrets = SecretNames::default();
        for (parameter, value) in parameters.iter_mut().filter(|(_, value)| *value == STORED_SECRET) {
            secrets = secrets.with_marked([parameter.as_str()]);
            *value = SecretFiles::of(Path::new(SECRETS_FOLDER), &settings.id, parameter)
                .and_then(|files| files.read())
                .map_err(ToolError::failed)?;
        }
        let meta = settings.meta.into_iter().chain([("on_node".to_owned(), node)]);
        parameters.extend(meta.map(|(name, value)| (format!("CRM_meta_{name}"), value)));
        Ok(AgentCall {
            timeout: configured_timeout(&cib, &settings.id, action).unwrap_or_else(|| default_timeout(&agent, action)),
            agent,
            resource: settings.id,
            parameters,
            secrets,
        })
    }
}

fn agent_name(parts: [Option<&String>; 3]) -> Result<AgentName, ToolError> {
    parts.into_iter().flatten().cloned().collect::<Vec<_>>().join(":").parse().map_err(ToolError::usage)
}

/// The timeout in the operation of a primitive, or else the default of all operations.
fn configured_timeout(cib: &Cib, primitive: &str, action: &str) -> Option<Duration> {
    let operations = cib.find_unique("primitive", primitive).into_iter().flat_map(|primitive| primitive.descendants());
    let own = operations.filter(|op| op.name() == "op" && op.attr("name") == Some(action)).filter_map(|op| op.attr("timeout"));
    let pairs = cib.section("op_defaults").into_iter().flat_map(|section| section.descendants());
    let default = pairs.filter(|pair| pair.attr("name") == Some("timeout")).filter_map(|pair| pair.attr("value"));
    own.chain(default).find_map(parse_interval_ms).map(|ms| Duration::from_millis(ms.into()))
}

/// The time that the cluster would give an action without a configured timeout (EXEC-14a). The call itself reports a broken agent.
fn default_timeout(agent: &AgentName, action: &str) -> Duration {
    let advised = AgentCatalog::new().metadata(agent).ok().and_then(|metadata| advised_timeout(&metadata, action, 0));
    advised.map_or(TIMEOUT, |time| TIMEOUT.max(Duration::from_millis(time.ms.into())))
}
