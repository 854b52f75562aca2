//! Fence agents. They read their options from standard input.

mod options;
mod plugins;

use std::time::Duration;

use options::{Device, OFF};
use pengine::agent::SecretValues;
use pengine_controller::core::{
    ASK_AUTOMATIC, Agent, AgentAction, AgentCall, AgentMetadata, CallEnd, IS_AUTOMATIC, WATCHDOG_AGENT, lists,
};

use super::agent_files::AgentFile;
use super::call_limits::CallLimits;
use super::outcome::{CallOutcome, ocf_status};
use super::process::{Program, ProgramResult};
use super::settings::ExecutorSettings;
use super::{Context, environment};

/// How long the likely winner of a race waits for its own status, in milliseconds. That is half of the loser's delay.
const OWN_STATUS_MS: u32 = 5_000;

pub(super) async fn run(
    context: &Context,
    call: &AgentCall,
    file: Option<&AgentFile>,
    secrets: &SecretValues,
    limits: &CallLimits,
) -> CallOutcome {
    let is_own = call.agent.name == WATCHDOG_AGENT;
    let is_probe = call.action == "monitor" && call.interval_ms == 0 && (is_own || file.is_some());
    match call.action.as_str() {
        // A device doesn't run anywhere. After a stop it just isn't used any more.
        "stop" => {
            context.devices.lock().await.remove(&call.resource);
            return CallOutcome::exited(ocf_status::FINE, "");
        }
        // A device that can be reached isn't necessarily started.
        _ if is_probe && !context.devices.lock().await.contains(&call.resource) => {
            return CallOutcome::exited(ocf_status::NOT_RUNNING, "");
        }
        _ => {}
    }
    if is_own {
        // The daemon itself takes care of the machine's watchdog, so there is nothing to reach.
        context.devices.lock().await.insert(call.resource.clone());
        return CallOutcome::exited(ocf_status::FINE, "");
    }
    let metadata = context.metadata.get(&call.agent).await;
    let device_call = DeviceCall { context, call, file, metadata: metadata.as_ref(), secrets, limits };
    let outcome = match call.action.as_str() {
        // A device is started when it can be reached.
        "start" => device_call.act("monitor").await,
        "on" => device_call.unfence().await,
        action @ ("off" | "reboot") => match device_call.reason_to_yield().await {
            Some(reason) => CallOutcome::exited(ocf_status::FAILED, reason),
            // A device that can't reboot a node can cut it off from something, which is enough.
            None if action == "reboot" && device_call.lacks("reboot") => device_call.act("off").await,
            None => device_call.act(action).await,
        },
        "list" => device_call.list().await,
        // An agent without this action may refuse it with the exit status that means "off".
        "status" if call.parameters.contains_key(AgentCall::INQUIRY) && device_call.lacks("status") => answer(""),
        "status" if call.parameters.contains_key(AgentCall::INQUIRY) => device_call.status_of_each_disk().await,
        ASK_AUTOMATIC => answer(if device_call.on().is_some_and(|on| on.automatic) { IS_AUTOMATIC } else { "" }),
        action => device_call.act(action).await,
    };
    if call.action == "start" && has_succeeded(&outcome) {
        context.devices.lock().await.insert(call.resource.clone());
    }
    outcome
}

fn has_succeeded(outcome: &CallOutcome) -> bool {
    (outcome.end, outcome.exit_status) == (CallEnd::Exited, ocf_status::FINE)
}

/// A success with an output that the cluster reads as data. No secret is hidden in it: a password may be part of a machine's name.
fn answer(output: &str) -> CallOutcome {
    CallOutcome { output: output.to_owned(), ..CallOutcome::exited(ocf_status::FINE, "") }
}

/// The outcome of an action in OCF's terms.
fn outcome_of(action: &str, result: ProgramResult, secrets: &SecretValues) -> CallOutcome {
    CallOutcome::of_program(only_standard_output(result), secrets, |status, _| match status {
        0 => ocf_status::FINE,
        OFF if action == "status" => ocf_status::NOT_RUNNING,
        _ => ocf_status::FAILED,
    })
}

/// An action of a device. It may take several calls of the agent.
struct DeviceCall<'a> {
    context: &'a Context,
    call: &'a AgentCall,
    file: Option<&'a AgentFile>,
    metadata: Option<&'a AgentMetadata>,
    secrets: &'a SecretValues,
    limits: &'a CallLimits,
}

impl DeviceCall<'_> {
    fn device<'a>(&'a self, action: &'a str) -> Device<'a> {
        Device { parameters: &self.call.parameters, action, metadata: self.metadata }
    }

    /// Whether the agent lacks an action, and the configuration has no replacement for it.
    fn lacks(&self, action: &str) -> bool {
        self.device(action).is_missing()
    }

    fn parameter(&self, name: &str) -> Option<&str> {
        self.call.parameters.get(name).map(String::as_str)
    }

    /// What the agent says about its action `on`.
    fn on(&self) -> Option<&AgentAction> {
        self.metadata?.actions.iter().find(|action| action.name == "on")
    }

    /// Unfences a node.
    async fn unfence(&self) -> CallOutcome {
        let on = self.on();
        // Some devices unfence a node after it has joined, and not before.
        let is_for_later = on.is_some_and(|on| on.automatic) || self.lacks("on");
        if self.parameter(AgentCall::AFTER_OFF).is_some() && is_for_later {
            return CallOutcome::exited(ocf_status::FINE, "");
        }
        let (target, user) = (self.parameter(AgentCall::TARGET), self.parameter(AgentCall::USER));
        if let Some((target, user)) = target.zip(user)
            && on.is_some_and(|on| on.on_target)
            && !target.eq_ignore_ascii_case(user)
        {
            let reason = format!(
                "{} lets a node back only if that node does it: {target} has to be there, and to be allowed to use the device",
                self.call.agent.name
            );
            return CallOutcome::exited(ocf_status::UNIMPLEMENTED, reason);
        }
        self.act("on").await
    }

    /// Finds out whether the device knows the target: then the output is its name there. If the agent has no usable list, the
    /// device must tell the status of the target. If it can't do that either, it counts as knowing the target (STON-18, STON-19).
    async fn list(&self) -> CallOutcome {
        let Some(port) = self.parameter(AgentCall::TARGET_PORT) else { return self.act("list").await };
        let is_list_wanted = self.parameter("pcmk_host_check") == Some("dynamic-list");
        if is_list_wanted || !self.lacks("list") {
            let (result, options) = (self.call_agent("list").await, self.device("list").options());
            let mut known = self.context.device_lists.lock().await;
            if let ProgramResult::Exited(0, output) = &result {
                known.insert(self.call.resource.clone(), (options.clone(), output.stdout.clone()));
            }
            if let Some((_, list)) = known.get(&self.call.resource).filter(|(asked_with, _)| *asked_with == options) {
                return answer(if lists(list, port) { port } else { "" });
            }
            let failure = outcome_of("list", result, self.secrets);
            if is_list_wanted || matches!(failure.end, CallEnd::Cancelled | CallEnd::NotInstalled) {
                return failure;
            }
        }
        if !self.lacks("status") {
            let status = self.act("status").await;
            if status.end != CallEnd::Exited || !matches!(status.exit_status, ocf_status::FINE | ocf_status::NOT_RUNNING) {
                return status;
            }
        }
        answer(port)
    }

    /// Why the calling node must not cut the target off (STON-48). A node that has waited has lost the race if the target still runs, so it
    /// needs the device's word that it has its own access. The other node must not lose its lead to a slow device.
    async fn reason_to_yield(&self) -> Option<&'static str> {
        let (port, user) = (self.parameter(AgentCall::OWN_PORT)?, self.parameter(AgentCall::USER)?);
        let has_waited = self.parameter(AgentCall::HAS_WAITED).is_some();
        if self.lacks("status") {
            let is_second = self.parameter(AgentCall::IS_SECOND).is_some();
            return is_second.then_some("the agent has no action 'status', so this node can't tell whether it was fenced first");
        }
        let mut call = self.call.clone();
        if !has_waited {
            // This setting goes before all other timeouts.
            call.parameters.insert("pcmk_status_timeout".to_owned(), format!("{OWN_STATUS_MS}ms"));
        }
        call.parameters
            .extend([(AgentCall::TARGET, user), (AgentCall::TARGET_PORT, port)].map(|(name, value)| (name.into(), value.into())));
        let status = DeviceCall { call: &call, ..*self }.act("status").await;
        match (status.end, status.exit_status) {
            (CallEnd::Exited, ocf_status::FINE) => None,
            (CallEnd::Exited, ocf_status::NOT_RUNNING) => {
                Some("this node has lost its own access to the storage, so it was fenced first")
            }
            _ => has_waited.then_some("the device doesn't tell this node's own status, so this node may have been fenced first"),
        }
    }

    /// The agents for SCSI reservations answer "on" if any of their disks has the target's key. A fencing may have been interrupted
    /// between two disks, so each is asked alone, and the first that is not "on" decides (STON-36).
    async fn status_of_each_disk(&self) -> CallOutcome {
        let has_reservations = matches!(self.call.agent.name.as_str(), "fence_scsi" | "fence_mpath");
        let Some(disks) = self.parameter("devices").filter(|_| has_reservations) else { return self.act("status").await };
        for disk in disks.split([',', ' ']).filter(|disk| !disk.is_empty()) {
            let mut call = self.call.clone();
            call.parameters.insert("devices".to_owned(), disk.to_owned());
            let outcome = DeviceCall { call: &call, ..*self }.act("status").await;
            if !has_succeeded(&outcome) {
                return outcome;
            }
        }
        answer("")
    }

    /// Calls the agent for an action.
    async fn act(&self, action: &str) -> CallOutcome {
        outcome_of(action, self.call_agent(action).await, self.secrets)
    }

    async fn call_agent(&self, action: &str) -> ProgramResult {
        let Self { context, call, limits, .. } = self;
        let settings = &context.settings;
        let device = self.device(action);
        let Some(program) = self.file.map(|file| program(settings, file, device.options())) else {
            return ProgramResult::NotFound(missing(settings, &call.agent));
        };
        let time = device.timeout().unwrap_or_else(|| Duration::from_millis(call.timeout_ms.into()));
        device.run(context, call, &program, time, limits).await
    }
}

/// Why this node can't call a fence agent, if it can't.
pub(crate) fn why_no_fence_agent(settings: &ExecutorSettings, agent: &Agent) -> Option<String> {
    (agent.name != WATCHDOG_AGENT && settings.program(agent).is_none()).then(|| missing(settings, agent))
}

fn missing(settings: &ExecutorSettings, agent: &Agent) -> String {
    if let Some(advice) = plugins::advice(&agent.name) {
        return advice;
    }
    let directories: Vec<String> = settings.search_path.iter().map(|directory| directory.display().to_string()).collect();
    format!("there is no fence agent {} in {}", agent.name, directories.join(":"))
}

/// The program of a fence agent, with its options.
pub(super) fn program(settings: &ExecutorSettings, file: &AgentFile, input: String) -> Program {
    let mut environment = environment::basic(settings);
    // From this variable fence agents know that the caller enforces the timeout.
    environment.insert("PCMK_service".to_owned(), "pacemaker-fenced".into());
    Program { path: file.path.clone(), arguments: Vec::new(), environment, input, grace: settings.grace }
}

/// Removes the standard error after a success. The standard output may be a list.
fn only_standard_output(result: ProgramResult) -> ProgramResult {
    match result {
        ProgramResult::Exited(0, mut output) => {
            output.stderr.clear();
            ProgramResult::Exited(0, output)
        }
        result => result,
    }
}
