//! Reads the meta-data of agents: once for each agent, and again when the agent has changed.

use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;
use std::time::{Duration, Instant};

use pengine::agent;
use pengine_controller::core::{Agent, AgentAction, AgentCall, AgentClass, AgentMetadata, AgentParameter, CallId};
use pengine_host::agents::METADATA_TIMEOUT;
use pengine_node::Input;
use tokio::sync::Mutex;

use super::agent_files::AgentFile;
use super::call_limits::CallLimits;
use super::process::{Program, ProgramResult};
use super::{ExecutorSettings, ocf, stonith};
use crate::inbox::Inbox;

/// How often an agent is asked for meta-data that it can't print.
const MAX_TRIES: u32 = 3;
/// An agent that fails within this time is asked again before each start and stop. It may need a file system that was not mounted at
/// first, and its advice decides the timeout.
const QUICK: Duration = Duration::from_secs(2);

/// The meta-data of all agents.
#[derive(Debug, Default)]
pub(super) struct MetadataCache(Mutex<HashMap<Agent, Arc<Mutex<Entry>>>>);

/// The meta-data of an agent.
#[derive(Debug, Default)]
struct Entry {
    file: Option<AgentFile>,
    /// How often it was asked.
    tries: u32,
    /// Its last answer took more than [`QUICK`].
    is_slow: bool,
    metadata: Option<AgentMetadata>,
    /// The defaults of its parameters, by their names.
    defaults: Vec<(String, String)>,
    /// Only the actions, with the times that the agent advises.
    advice: agent::AgentMetadata,
    /// The node has them.
    is_sent: bool,
}

impl MetadataCache {
    /// The meta-data of an agent, if they were read.
    pub(super) async fn get(&self, agent: &Agent) -> Option<AgentMetadata> {
        let entry = self.0.lock().await.get(agent).cloned()?;
        entry.lock().await.metadata.clone()
    }

    /// The defaults of an agent's parameters, if its meta-data were read.
    pub(super) async fn defaults(&self, agent: &Agent) -> Vec<(String, String)> {
        let Some(entry) = self.0.lock().await.get(agent).cloned() else { return Vec::new() };
        entry.lock().await.defaults.clone()
    }

    /// The timeout that the agent of a call advises in milliseconds, if that counts and is longer than the call's own (EXEC-14a).
    /// The meta-data must have been read.
    pub(super) async fn longer_timeout_ms(&self, call: &AgentCall) -> Option<u32> {
        if !call.has_default_timeout() {
            return None;
        }
        let depth = call.parameters.get("OCF_CHECK_LEVEL").and_then(|level| level.parse().ok()).unwrap_or(0);
        let advised = if matches!(call.agent.class, AgentClass::Ocf | AgentClass::Stonith) {
            let entry = self.0.lock().await.get(&call.agent).cloned()?;
            agent::advised_timeout(&entry.lock().await.advice, &call.action, depth)
        } else {
            agent::advised_timeout(&agent::AgentMetadata::of_service(String::new()), &call.action, depth)
        };
        advised.map(|time| time.ms).filter(|&advised_ms| advised_ms > call.timeout_ms)
    }

    /// Gives a call that timeout, and tells the node.
    pub(super) async fn extend(&self, call: &mut AgentCall, inbox: &Inbox) {
        if let Some(timeout_ms) = self.longer_timeout_ms(call).await {
            call.set_timeout(timeout_ms);
            inbox.send(Input::CallExtended(call.id, timeout_ms)).await;
        }
    }

    /// The meta-data of an agent, and whether they are taken for the first time.
    pub(super) async fn take(
        &self,
        settings: &ExecutorSettings,
        agent: &Agent,
        action: &str,
        file: Option<&AgentFile>,
    ) -> Option<(AgentMetadata, bool)> {
        let file = file.filter(|_| matches!(agent.class, AgentClass::Ocf | AgentClass::Stonith))?;
        let entry = Arc::clone(self.0.lock().await.entry(agent.clone()).or_default());
        let mut entry = entry.lock().await;
        if entry.file.as_ref() != Some(file) {
            *entry = Entry { file: Some(file.clone()), ..Entry::default() };
        }
        let is_worth_another = matches!(action, "start" | "stop") && !entry.is_slow;
        if entry.metadata.is_none() && (entry.tries < MAX_TRIES || is_worth_another) {
            entry.tries = entry.tries.saturating_add(1);
            let began = Instant::now();
            let answer = Box::pin(ask(&program(settings, agent, file)?)).await;
            entry.is_slow = began.elapsed() > QUICK;
            match answer {
                Ok(metadata) => {
                    entry.defaults =
                        metadata.parameters.iter().filter_map(|own| Some((own.name.clone(), own.default.clone()?))).collect();
                    entry.advice.actions.clone_from(&metadata.actions);
                    entry.metadata = Some(for_node(metadata));
                }
                Err(error) => tracing::warn!(agent = agent.name, %error, "the agent's meta-data can't be read"),
            }
        }
        entry.take()
    }
}

impl Entry {
    fn take(&mut self) -> Option<(AgentMetadata, bool)> {
        let metadata = self.metadata.clone()?;
        Some((metadata, !std::mem::replace(&mut self.is_sent, true)))
    }
}

/// The program that prints an agent's meta-data. None if its class has no meta-data.
fn program(settings: &ExecutorSettings, agent: &Agent, file: &AgentFile) -> Option<Program> {
    match agent.class {
        AgentClass::Ocf => {
            let call = AgentCall {
                id: CallId(0),
                resource: agent.name.clone(),
                agent: agent.clone(),
                action: "meta-data".to_owned(),
                interval_ms: 0,
                timeout_ms: 0,
                parameters: BTreeMap::new(),
            };
            Some(ocf::program(settings, &call, &call.action, file))
        }
        AgentClass::Stonith => Some(stonith::program(settings, file, "action=metadata\n".to_owned())),
        AgentClass::Lsb | AgentClass::Systemd | AgentClass::Service | AgentClass::Heartbeat => None,
    }
}

async fn ask(program: &Program) -> Result<agent::AgentMetadata, MetadataError> {
    match program.run(&CallLimits::time(METADATA_TIMEOUT)).await {
        ProgramResult::Exited(0, output) => Ok(agent::AgentMetadata::parse(&output.stdout)?),
        result => Err(MetadataError::Failed(format!("{result:?}"))),
    }
}

/// Why an agent's meta-data are unknown.
#[derive(Debug, thiserror::Error)]
enum MetadataError {
    #[error(transparent)]
    Unreadable(#[from] agent::MetadataError),
    #[error("asked for its meta-data, it did not end well: {0}")]
    Failed(String),
}

/// What the node needs of the meta-data.
fn for_node(metadata: agent::AgentMetadata) -> AgentMetadata {
    AgentMetadata {
        standard: metadata.standard,
        actions: metadata.actions.into_iter().map(action).collect(),
        parameters: metadata.parameters.into_iter().map(parameter).collect(),
    }
}

fn action(action: agent::AgentAction) -> AgentAction {
    AgentAction { name: action.name, automatic: action.automatic, on_target: action.on_target }
}

fn parameter(parameter: agent::AgentParameter) -> AgentParameter {
    AgentParameter {
        name: parameter.name,
        required: parameter.required,
        unique: parameter.unique,
        reloadable: parameter.reloadable,
        private: parameter.private,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = r#"<?xml version="1.0"?>
        <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
        <resource-agent name="Thing" version="0.9">
          <version>1.1</version>
          <parameters>
            <parameter name="ip" unique-group="address" required="1"><content type="string"/></parameter>
            <parameter name="level" reloadable="1" unique="0"/>
            <parameter name="password" private="true"/>
          </parameters>
          <actions>
            <action name="start" timeout="20s"/>
            <action name="reload-agent" timeout="20s"/>
            <action name="on" automatic="1" on_target="1"/>
          </actions>
        </resource-agent>"#;

    #[test]
    fn meta_data_tells_of_actions_and_parameters() {
        let metadata = agent::AgentMetadata::parse(TEXT).map(for_node).unwrap_or_default();
        assert_eq!(metadata.standard, "1.1");
        assert!(metadata.offers("reload-agent") && !metadata.offers("reload"));
        let on = metadata.actions.iter().find(|action| action.name == "on");
        assert!(on.is_some_and(|on| on.automatic && on.on_target));
        let marks = |name: &str| {
            let parameter = metadata.parameter(name)?;
            Some([parameter.required, parameter.unique, parameter.reloadable, parameter.private])
        };
        assert_eq!(marks("ip"), Some([true, true, false, false]));
        assert_eq!(marks("level"), Some([false, false, true, false]));
        assert_eq!(marks("password"), Some([false, false, false, true]));
        assert_eq!(marks("other"), None);
    }

    #[test]
    fn other_text_than_meta_data_is_an_error() {
        assert!(matches!(agent::AgentMetadata::parse("usage: thing {start|stop}"), Err(agent::MetadataError::NotXml(_))));
        assert!(matches!(agent::AgentMetadata::parse("<html/>"), Err(agent::MetadataError::NotAnAgent(_))));
    }
}
