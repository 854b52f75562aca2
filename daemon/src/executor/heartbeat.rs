//! Scripts of Heartbeat 1. They get positional arguments, then the action.

use pengine::agent::SecretValues;
use pengine_controller::core::AgentCall;

use super::agent_files::AgentFile;
use super::call_limits::CallLimits;
use super::outcome::{CallOutcome, ocf_status};
use super::process::{Output, Program};
use super::{Context, environment};

pub(super) async fn run(
    context: &Context,
    call: &AgentCall,
    file: Option<&AgentFile>,
    secrets: &SecretValues,
    limits: &CallLimits,
) -> CallOutcome {
    let settings = &context.settings;
    let Some(path) = file.map(|file| file.path.clone()) else {
        let path = settings.legacy_directory.join(&call.agent.name);
        return CallOutcome::not_installed(format!("there is no script {}", path.display()));
    };
    let action = match call.action.as_str() {
        "monitor" | "status" => "status",
        action @ ("start" | "stop") => action,
        action => return CallOutcome::unimplemented(action),
    };
    let arguments = (1..).map_while(|position: u32| call.parameters.get(&position.to_string())).cloned();
    let program = Program {
        path,
        arguments: arguments.chain([action.to_owned()]).collect(),
        environment: environment::basic(settings),
        input: String::new(),
        grace: settings.grace,
    };
    CallOutcome::of_program(context.run_program(call, program, limits).await, secrets, |status, output| match action {
        "status" => state(output),
        _ if status == 0 => ocf_status::FINE,
        _ => ocf_status::FAILED,
    })
}

/// The exit status for `status`. The output tells the state, not the script's own exit status.
fn state(output: &Output) -> i32 {
    let words = output.stdout.to_lowercase();
    let stopped = words.contains("stopped") || words.contains("not running");
    let runs = words.contains("running") || words.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == "ok");
    if runs && !stopped { ocf_status::FINE } else { ocf_status::NOT_RUNNING }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_words_of_a_status_count() {
        let state = |stdout: &str| state(&Output { stdout: stdout.to_owned(), stderr: String::new() });
        for running in ["running", "OK", "INFO: Running OK\n", "web is running (pid 7)"] {
            assert_eq!(state(running), 0, "{running}");
        }
        for stopped in ["stopped", "not running", "", "web is stopped", "broken"] {
            assert_eq!(state(stopped), 7, "{stopped}");
        }
    }
}
