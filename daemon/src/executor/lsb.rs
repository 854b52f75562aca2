//! Init scripts, as the Linux Standard Base defines them.

use pengine::agent::SecretValues;
use pengine_controller::core::AgentCall;

use super::agent_files::AgentFile;
use super::call_limits::CallLimits;
use super::outcome::{CallOutcome, ocf_status};
use super::process::Program;
use super::{Context, environment};

pub(super) async fn run(context: &Context, call: &AgentCall, file: Option<&AgentFile>, limits: &CallLimits) -> CallOutcome {
    let settings = &context.settings;
    let Some(path) = file.map(|file| file.path.clone()) else {
        let (name, folder) = (&call.agent.name, settings.init_directory.display());
        return CallOutcome::not_installed(format!("there is no init script '{name}' in {folder}"));
    };
    let argument = match call.action.as_str() {
        "monitor" | "status" => "status",
        action @ ("start" | "stop" | "reload") => action,
        action => return CallOutcome::unimplemented(action),
    };
    let program = Program {
        path,
        arguments: vec![argument.to_owned()],
        environment: environment::basic(settings),
        input: String::new(),
        grace: settings.grace,
    };
    // An init script gets no parameters.
    CallOutcome::of_program(context.run_program(call, program, limits).await, &SecretValues::default(), |status, _| {
        meaning(argument, status)
    })
}

/// An exit status in OCF's terms.
fn meaning(argument: &str, status: i32) -> i32 {
    match (argument, status) {
        (_, 0) => ocf_status::FINE,
        // Dead with a pid file left, dead with a lock file left, not running.
        ("status", 1..=3) => ocf_status::NOT_RUNNING,
        // The standard reserves these for scripts. Pacemaker gives them a meaning.
        ("status", 150) => ocf_status::NOT_INSTALLED,
        ("status", 151) => ocf_status::NO_PERMISSION,
        ("status", _) => ocf_status::FAILED,
        ("stop", ocf_status::NOT_RUNNING) => ocf_status::FINE,
        // For all actions but `status` the standard's exit statuses are those of OCF.
        (_, 1..=7) => status,
        _ => ocf_status::FAILED,
    }
}

#[cfg(test)]
mod tests {
    use super::meaning;

    /// EXEC-30: for `status`, 0 means running, and 1 to 3 mean not running.
    #[test]
    fn statuses_are_read_as_the_standard_has_them() {
        for (argument, status, ours) in [
            ("status", 0, 0),
            ("status", 1, 7),
            ("status", 2, 7),
            ("status", 3, 7),
            ("status", 4, 1),
            ("status", 150, 5),
            ("status", 151, 4),
            ("status", 152, 1),
            ("start", 0, 0),
            ("start", 5, 5),
            ("start", 7, 7),
            ("start", 99, 1),
            ("stop", 7, 0),
            ("stop", 4, 4),
        ] {
            assert_eq!(meaning(argument, status), ours, "{argument} {status}");
        }
    }
}
