//! Asks an agent for its meta-data.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use thiserror::Error;

use super::folders::PROGRAM_FOLDERS;
use super::{Agent, AgentFolders, Class};
use crate::pacemaker::{output, output_with_pipe};

/// How long an agent may take to print its meta-data.
pub const METADATA_TIMEOUT: Duration = Duration::from_secs(10);

/// How the line begins in which an agent says why it has failed.
pub const EXIT_REASON_MARK: &str = "ocf-exit-reason:";

/// Why the meta-data of an agent are unknown. The texts go on after the name of the agent.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum MetadataError {
    /// The agent may exist on another machine.
    #[error("is not installed on this machine")]
    NotInstalled,
    /// The agent answers with something else.
    #[error("prints no meta-data: {0}")]
    NoMetadata(String),
    /// The agent can't be started, or doesn't end.
    #[error("can't be asked for its meta-data: {0}")]
    CannotRun(String),
}

impl AgentFolders {
    /// Asks an OCF agent or a fence agent for its meta-data, an XML document. It may take up to 10 seconds.
    ///
    /// # Errors
    ///
    /// The agent isn't installed, can't be started, doesn't end in time, or prints no meta-data. Agents of other classes have none.
    pub fn metadata(&self, agent: Agent<'_>) -> Result<String, MetadataError> {
        let path = self.find(agent).ok_or(MetadataError::NotInstalled)?;
        match agent.class {
            Class::Ocf | Class::Stonith => {}
            Class::Systemd | Class::Lsb | Class::Service => {
                return Err(MetadataError::NoMetadata("services have none".to_owned()));
            }
            Class::Heartbeat => return Err(MetadataError::NoMetadata("scripts of Heartbeat 1 have none".to_owned())),
        }
        let mut command = command(agent, &path, self.ocf_root_for(&path));
        // A fence agent gets its action as the cluster gives it. Without one, some would reboot a machine (STON-26).
        let output = match agent.class {
            Class::Stonith => output_with_pipe(&mut command, "action=metadata\n".to_owned(), METADATA_TIMEOUT),
            _ => output(&mut command, METADATA_TIMEOUT),
        };
        let output = output.map_err(|problem| MetadataError::CannotRun(problem.to_string()))?;
        if !output.status.success() {
            let complaint = String::from_utf8_lossy(&output.stderr);
            let last = complaint.lines().rfind(|line| !line.trim().is_empty()).map(|line| format!(": {}", line.trim()));
            return Err(MetadataError::NoMetadata(format!("it ends with {}{}", output.status, last.unwrap_or_default())));
        }
        Ok(String::from_utf8_lossy(&output.stdout).into_owned())
    }

    /// Returns what the file of a systemd unit or an init script says about the service, in a few words.
    ///
    /// # Errors
    ///
    /// The service isn't installed, or its file can't be read.
    pub fn service_summary(&self, service: Agent<'_>) -> Result<String, MetadataError> {
        let text = fs::read(self.find(service).ok_or(MetadataError::NotInstalled)?)
            .map_err(|error| MetadataError::CannotRun(error.to_string()))?;
        let text = String::from_utf8_lossy(&text);
        let mut summaries = text
            .lines()
            .filter_map(|line| line.strip_prefix("Description=").or_else(|| line.strip_prefix("# Short-Description:")));
        Ok(summaries.next().unwrap_or_default().trim().to_owned())
    }
}

/// The command that prints the meta-data of an OCF agent or a fence agent.
fn command(agent: Agent<'_>, program: &Path, ocf_root: Option<&Path>) -> Command {
    let mut command = Command::new(program);
    // The user's variables could change what the agent says.
    command.env_clear().env("PATH", PROGRAM_FOLDERS.join(":")).env("LANG", "C").env("HOME", "/");
    if agent.class != Class::Stonith {
        command.arg("meta-data").envs(ocf_variables(agent, agent.type_name, &BTreeMap::new()));
        command.envs(ocf_root.map(|root| ("OCF_ROOT", root)));
        // This must be empty, not missing. Without it some agents use the system's log.
        command.env("HA_LOGFACILITY", "");
    }
    command
}

/// The variables that tell an OCF agent about its resource and the parameters. `OCF_ROOT` is not among them.
#[must_use]
pub fn ocf_variables(agent: Agent<'_>, resource: &str, parameters: &BTreeMap<String, String>) -> Vec<(String, String)> {
    let fixed = [
        ("OCF_RA_VERSION_MAJOR", Some("1")),
        ("OCF_RA_VERSION_MINOR", Some("1")),
        ("OCF_EXIT_REASON_PREFIX", Some(EXIT_REASON_MARK)),
        ("OCF_RESOURCE_INSTANCE", Some(resource)),
        ("OCF_RESOURCE_TYPE", Some(agent.type_name)),
        ("OCF_RESOURCE_PROVIDER", agent.provider),
        ("OCF_CHECK_LEVEL", parameters.get("OCF_CHECK_LEVEL").map(String::as_str)),
    ];
    let fixed = fixed.into_iter().filter_map(|(name, value)| Some((name.to_owned(), value?.to_owned())));
    let variable = |name: &str| {
        // Parameters keep their names, as far as the name of a variable can (EXEC-17).
        let is_replaced = |letter: char| letter == '=' || name.starts_with("CRM_meta_") && !letter.is_ascii_alphanumeric();
        format!("OCF_RESKEY_{}", name.replace(is_replaced, "_"))
    };
    fixed.chain(parameters.iter().map(|(name, value)| (variable(name), value.clone()))).collect()
}
