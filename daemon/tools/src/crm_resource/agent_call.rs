//! Calls an agent on this machine, without the cluster.

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::process::Command;
use std::time::Duration;

use pengine::agent::NOT_RUNNING;
use pengine::agent::{AgentClass, AgentName, SecretNames, SecretValues};
use pengine::cib::FEATURE_SET;
use pengine_host::agents::{AgentCatalog, AgentFolders, EXIT_REASON_MARK, ocf_variables, unit_name};
use pengine_host::pacemaker::output_for;

use crate::session::ToolError;
use crate::xml;

const NOT_INSTALLED: u8 = 5;

/// An agent with the parameters of a resource.
#[derive(Debug)]
pub(crate) struct AgentCall {
    pub(crate) agent: AgentName,
    pub(crate) resource: String,
    pub(crate) parameters: BTreeMap<String, String>,
    pub(crate) timeout: Duration,
    /// The parameters that are secret even if the agent doesn't mark them.
    pub(crate) secrets: SecretNames,
}

/// How a call has ended.
#[derive(Debug, Default)]
pub(crate) struct Ended {
    /// The exit status, with the meanings of OCF.
    pub(crate) status: u8,
    pub(crate) out: String,
    pub(crate) err: String,
    reason: Option<String>,
}

impl AgentCall {
    pub(crate) fn run(&self, action: &str) -> Result<Ended, ToolError> {
        let folders = AgentFolders::of_machine();
        let missing = || ToolError::new(NOT_INSTALLED, format_args!("{} is not installed on this machine", self.agent));
        let path = folders.find((&self.agent).into()).ok_or_else(missing)?;
        let (mut command, mut input) = (Command::new(&path), String::new());
        let is_unit = folders.units.iter().any(|folder| path.starts_with(folder));
        match self.agent.class {
            AgentClass::Ocf => {
                command.arg(action).envs(ocf_variables((&self.agent).into(), &self.resource, &self.parameters));
                command.envs(folders.ocf_root_for(&path).map(|root| ("OCF_ROOT", root))).env("HA_LOGFACILITY", "");
                command.env("OCF_RESKEY_CRM_meta_timeout", self.timeout.as_millis().to_string());
                command.env("OCF_RESKEY_crm_feature_set", FEATURE_SET);
            }
            AgentClass::Stonith if matches!(action, "validate-all" | "monitor") => {
                let own = self
                    .parameters
                    .iter()
                    .filter(|(name, _)| !name.starts_with("pcmk_") && !name.starts_with("CRM_meta_") && *name != "action");
                input = own.map(|(name, value)| format!("{name}={value}\n")).chain([format!("action={action}\n")]).collect();
            }
            _ if action == "validate-all" => return Ok(Ended::default()),
            AgentClass::Systemd | AgentClass::Service if is_unit && matches!(action, "start" | "stop" | "monitor") => {
                command = Command::new("systemctl");
                command.args([if action == "monitor" { "is-active" } else { action }, "--", &unit_name(&self.agent.type_name)]);
            }
            AgentClass::Lsb | AgentClass::Service if matches!(action, "start" | "stop" | "monitor") => {
                command.arg(if action == "monitor" { "status" } else { action });
            }
            class => {
                return Err(ToolError::usage(format_args!("this tool can't call '{action}' of an agent of the class {class}")));
            }
        }
        let output = output_for(&mut command, input.as_bytes(), self.timeout).map_err(|error| match error.kind() {
            ErrorKind::TimedOut => ToolError::timed_out(format_args!("{}: {error}", self.agent)),
            _ => ToolError::failed(format_args!("can't call {}: {error}", self.agent)),
        })?;
        let status = match (output.status.code().and_then(|code| u8::try_from(code).ok()), self.agent.class) {
            (Some(status), AgentClass::Ocf) | (Some(status @ 0), _) => status,
            (Some(1..=3), AgentClass::Systemd | AgentClass::Service | AgentClass::Lsb) if action == "monitor" => {
                NOT_RUNNING as u8
            }
            _ => 1,
        };
        let [out, err] = [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes));
        // If the agent prints no meta-data, the usual names of passwords still apply.
        let names = self.secrets.clone().with_agent(AgentCatalog::new().metadata(&self.agent).ok().as_deref());
        let secrets = SecretValues::of(&self.parameters, &names);
        let reason = err.lines().rev().find_map(|line| line.strip_prefix(EXIT_REASON_MARK)).map(|reason| secrets.hide(reason));
        Ok(Ended { status, out: secrets.hide(&out), err: secrets.hide(&err), reason })
    }
}

impl Ended {
    /// Why the agent has failed, in its own words.
    pub(crate) fn reason(&self) -> Option<&str> {
        self.reason.as_deref()
    }

    /// The status and the output as XML.
    pub(crate) fn element(&self) -> String {
        let streams = [("stdout", &self.out), ("stderr", &self.err)].into_iter().filter(|(_, text)| !text.is_empty());
        let streams: String = streams.map(|(source, text)| xml::text("output", &[("source", source)], text)).collect();
        xml::element("command", &[("code", &self.status.to_string())], &streams)
    }
}

/// Reads `NAME=VALUE` from a command line.
pub(crate) fn name_and_value(text: &str) -> Result<(String, String), String> {
    let (name, value) = text.split_once('=').ok_or("write NAME=VALUE")?;
    Ok((name.to_owned(), value.to_owned()))
}
