//! Agents of the Open Cluster Framework.

use std::path::PathBuf;

use pengine::agent::SecretValues;
use pengine_host::agents::DEFAULT_PROVIDER;

use super::Context;
use super::agent_log::AgentLog;
use super::call_limits::CallLimits;
use super::environment;
use super::outcome::CallOutcome;
use super::process::Program;
use super::settings::ExecutorSettings;
use crate::core::{Agent, AgentCall, RELOAD_AGENT};

/// Where an agent is.
#[derive(Debug, Clone)]
pub(super) struct Place {
    pub(super) path: PathBuf,
    /// The root that the agent needs in its environment.
    pub(super) root: PathBuf,
}

pub(super) async fn run(context: &Context, call: &AgentCall, secrets: &SecretValues, limits: &CallLimits) -> CallOutcome {
    let settings = &context.settings;
    let Some(place) = find(settings, &call.agent) else {
        return CallOutcome::not_installed(missing(settings, &call.agent));
    };
    let mut program = program(settings, call, place);
    if call.action == RELOAD_AGENT {
        let metadata = context.metadata.get(settings, &call.agent).await;
        program.arguments = vec![metadata.and_then(|metadata| metadata.reload()).unwrap_or(RELOAD_AGENT).to_owned()];
    }
    let log = AgentLog::new(&context.logs, call, secrets);
    environment::log_to(&mut program.environment, &log);
    let (result, logged) = log.follow(std::pin::pin!(context.run_program(call, program, limits))).await;
    CallOutcome::of_program(result.with_log(&logged), secrets, |status, _| status)
}

/// Finds an agent.
pub(super) fn find(settings: &ExecutorSettings, agent: &Agent) -> Option<Place> {
    let path = settings.program(agent)?;
    let root = settings.ocf_folders().ocf_root_for(&path)?.to_owned();
    Some(Place { path, root })
}

/// The program that runs an agent for a call.
pub(super) fn program(settings: &ExecutorSettings, call: &AgentCall, place: Place) -> Program {
    Program {
        environment: environment::of_call(settings, call, &place.root),
        path: place.path,
        arguments: vec![call.action.clone()],
        input: String::new(),
        grace: settings.grace,
    }
}

fn missing(settings: &ExecutorSettings, agent: &Agent) -> String {
    let roots: Vec<String> = settings.ocf_roots.iter().map(|root| root.display().to_string()).collect();
    let provider = agent.provider.as_deref().unwrap_or(DEFAULT_PROVIDER);
    format!("there is no agent resource.d/{provider}/{} below {}", agent.name, roots.join(", "))
}
