//! Agents of the Open Cluster Framework.

use pengine::agent::SecretValues;
use pengine_controller::core::{Agent, AgentCall, RELOAD_AGENT};
use pengine_host::agents::DEFAULT_PROVIDER;

use super::agent_files::AgentFile;
use super::agent_log::AgentLog;
use super::call_limits::CallLimits;
use super::outcome::CallOutcome;
use super::process::Program;
use super::settings::ExecutorSettings;
use super::{Context, environment};

/// The interpreter of our own agents.
const SHELL: &str = "/bin/sh";

pub(super) async fn run(
    context: &Context,
    call: &AgentCall,
    file: Option<&AgentFile>,
    secrets: &SecretValues,
    limits: &CallLimits,
) -> CallOutcome {
    let settings = &context.settings;
    let Some(file) = file else { return CallOutcome::not_installed(missing(settings, &call.agent)) };
    let mut action = call.action.as_str();
    if action == RELOAD_AGENT {
        action = context.metadata.get(&call.agent).await.and_then(|metadata| metadata.reload()).unwrap_or(RELOAD_AGENT);
    }
    let mut program = program(settings, call, action, file);
    let log = AgentLog::new(&context.logs, call, secrets);
    environment::log_to(&mut program.environment, &log);
    let (result, logged) = log.follow(std::pin::pin!(context.run_program(call, program, limits))).await;
    CallOutcome::of_program(result.with_log(&logged), secrets, |status, _| status)
}

/// The program that runs an action of an agent for a call.
pub(super) fn program(settings: &ExecutorSettings, call: &AgentCall, action: &str, file: &AgentFile) -> Program {
    // Most systems run no programs from the run directory.
    let (path, arguments) = match file.path.to_str().filter(|_| settings.is_own_script(&file.path)) {
        Some(script) => (SHELL.into(), vec![script.to_owned(), action.to_owned()]),
        None => (file.path.clone(), vec![action.to_owned()]),
    };
    Program {
        environment: environment::of_call(settings, call, &file.ocf_root.clone().unwrap_or_default()),
        path,
        arguments,
        input: String::new(),
        grace: settings.grace,
    }
}

fn missing(settings: &ExecutorSettings, agent: &Agent) -> String {
    let roots: Vec<String> = settings.ocf_roots.iter().map(|root| root.display().to_string()).collect();
    let provider = agent.provider.as_deref().unwrap_or(DEFAULT_PROVIDER);
    format!("there is no agent resource.d/{provider}/{} below {}", agent.name, roots.join(", "))
}
