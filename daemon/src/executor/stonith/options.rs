//! The options for a fence agent, and how often to call it.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::time::Duration;

use pengine::cib::parse_interval_ms;
use pengine_controller::core::{AgentCall, AgentMetadata};
use tokio::time::{Instant, timeout};

use super::super::call_limits::CallLimits;
use super::super::process::{Program, ProgramResult};
use crate::executor::Context;

/// How often to try an action in all, unless the device has its own number.
const DEFAULT_TRIES: u32 = 2;
/// No try begins after this part of the time.
const LAST_START: f64 = 0.7;
/// How long to wait before an action is repeated.
const PAUSE: Duration = Duration::from_secs(1);
/// The exit status of `status` for a machine that is off.
pub(super) const OFF: i32 = 2;

/// A device for one action.
pub(super) struct Device<'a> {
    pub(super) parameters: &'a BTreeMap<String, String>,
    pub(super) action: &'a str,
    pub(super) metadata: Option<&'a AgentMetadata>,
}

impl Device<'_> {
    fn setting(&self, what: &str) -> Option<&str> {
        self.parameters.get(&format!("pcmk_{}_{what}", self.action)).map(String::as_str)
    }

    /// Whether the agent lacks the action, and the configuration has no replacement for it.
    pub(super) fn is_missing(&self) -> bool {
        self.setting("action").is_none() && self.metadata.is_some_and(|metadata| !metadata.offers(self.action))
    }

    /// The timeout of the action with all repetitions. None if the timeout of the call counts.
    pub(super) fn timeout(&self) -> Option<Duration> {
        let configured = self.setting("timeout").and_then(parse_interval_ms).map(u64::from);
        let usual = || self.parameters.get(AgentCall::TIMEOUT).and_then(|ms| ms.parse().ok());
        configured.or_else(usual).map(Duration::from_millis)
    }

    /// Runs a program until it succeeds, was tried often enough, or has used up most of `time` (STON-29).
    pub(super) async fn run(
        &self,
        context: &Context,
        call: &AgentCall,
        program: &Program,
        time: Duration,
        limits: &CallLimits,
    ) -> ProgramResult {
        let mut tries = self.setting("retries").and_then(|tries| tries.trim().parse().ok()).unwrap_or(DEFAULT_TRIES);
        let (limits, last_start) = (limits.with_time(time), Instant::now() + time.mul_f64(LAST_START));
        loop {
            let result = context.run_program(call, program.clone(), &limits).await;
            let may_work_later = match result {
                ProgramResult::Exited(OFF, _) => self.action != "status",
                ProgramResult::Exited(status, _) => status != 0,
                _ => false,
            };
            let has_time = Instant::now() + PAUSE <= last_start;
            if !may_work_later || tries <= 1 || !has_time || timeout(PAUSE, limits.reached()).await.is_ok() {
                return result;
            }
            tries -= 1;
        }
    }

    /// The name of the action for the agent.
    fn command(&self) -> &str {
        let usual = if self.action == "monitor" && self.is_missing() { "status" } else { self.action };
        self.setting("action").unwrap_or(usual)
    }

    /// The option with the name of the target. None if the agent needs none.
    fn host_option(&self) -> Option<&str> {
        match self.parameters.get("pcmk_host_argument").map(String::as_str) {
            Some("none") => None,
            Some(configured) => Some(configured),
            None => match self.metadata {
                Some(metadata) => ["plug", "port"].into_iter().find(|option| metadata.parameter(option).is_some()),
                None => Some("port"),
            },
        }
    }

    /// The options for the action, one on each line.
    pub(super) fn options(&self) -> String {
        let mut options = format!("action={}\n", self.command());
        let mut set = |name: &str, value: &str| {
            // Writing to a string can't fail.
            let _ = writeln!(options, "{name}={value}");
        };
        let mut filled = None;
        // These actions are about the device itself.
        let has_target = !matches!(self.action, "monitor" | "list");
        if let Some(target) = self.parameters.get(AgentCall::TARGET).filter(|_| has_target) {
            set("nodename", target);
            let port = self.parameters.get(AgentCall::TARGET_PORT).unwrap_or(target);
            match self.host_option() {
                Some(option) if self.parameters.get(option).is_none_or(String::is_empty) => {
                    set(option, port);
                    filled = Some(option);
                }
                _ => {}
            }
        }
        let ours = |name: &str| {
            matches!(name, "action" | "crm_feature_set" | "provides")
                || Some(name) == filled
                || name.starts_with("pcmk_")
                || name.starts_with("CRM_meta_")
        };
        for (name, value) in self.parameters.iter().filter(|(name, _)| !ours(name)) {
            set(name, value);
        }
        options
    }
}

#[cfg(test)]
mod tests {
    use pengine_controller::core::{Agent, AgentAction, AgentClass, AgentParameter, CallId};

    use super::*;

    fn call(parameters: &[(&str, &str)]) -> AgentCall {
        AgentCall {
            id: CallId(1),
            resource: "device".to_owned(),
            agent: Agent { class: AgentClass::Stonith, provider: None, name: "fence_thing".to_owned() },
            action: "off".to_owned(),
            interval_ms: 0,
            timeout_ms: 1000,
            parameters: parameters.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect(),
        }
    }

    fn metadata(parameter: &str) -> AgentMetadata {
        let parameter =
            AgentParameter { name: parameter.to_owned(), required: false, unique: false, reloadable: false, private: false };
        let status = AgentAction { name: "status".to_owned(), automatic: false, on_target: false };
        AgentMetadata { standard: String::new(), actions: vec![status], parameters: vec![parameter] }
    }

    fn told(call: &AgentCall, action: &str, metadata: Option<&AgentMetadata>) -> String {
        Device { parameters: &call.parameters, action, metadata }.options()
    }

    /// STON-26: an agent gets the action, the target and its own parameters. STON-27: a parameter `action` is ignored.
    #[test]
    fn agents_are_told_what_is_theirs() {
        let call = call(&[("ip", "192.0.2.9"), ("action", "reboot"), ("pcmk_off_timeout", "9s"), ("CRM_meta_on_node", "alice")]);
        assert_eq!(told(&call, "off", None), "action=off\nnodename=alice\nport=alice\nip=192.0.2.9\n");
        assert_eq!(told(&call, "off", Some(&metadata("plug"))), "action=off\nnodename=alice\nplug=alice\nip=192.0.2.9\n");
        assert_eq!(told(&call, "off", Some(&metadata("ip"))), "action=off\nnodename=alice\nip=192.0.2.9\n");
    }

    /// STON-26: `pcmk_host_argument` names the parameter for the target, unless that has a value.
    #[test]
    fn a_device_may_want_to_be_told_otherwise() {
        let parameters = [
            ("pcmk_off_action", "poweroff"),
            ("pcmk_host_argument", "vm"),
            ("CRM_meta_on_node", "alice"),
            ("CRM_meta_port", "7"),
        ];
        assert_eq!(told(&call(&parameters), "off", None), "action=poweroff\nnodename=alice\nvm=7\n");
        let parameters = [("pcmk_host_argument", "none"), ("CRM_meta_on_node", "alice")];
        assert_eq!(told(&call(&parameters), "off", None), "action=off\nnodename=alice\n");
        let parameters = [("port", "fixed"), ("CRM_meta_on_node", "alice")];
        assert_eq!(told(&call(&parameters), "off", None), "action=off\nnodename=alice\nport=fixed\n");
        let parameters = [("plug", ""), ("CRM_meta_on_node", "alice")];
        let mut both = metadata("port");
        both.parameters.extend(metadata("plug").parameters);
        assert_eq!(told(&call(&parameters), "off", Some(&both)), "action=off\nnodename=alice\nplug=alice\n");
    }

    #[test]
    fn a_device_without_monitor_is_asked_for_its_status() {
        assert_eq!(told(&call(&[]), "monitor", Some(&metadata("port"))), "action=status\n");
        assert_eq!(told(&call(&[]), "monitor", None), "action=monitor\n");
        assert_eq!(told(&call(&[("pcmk_monitor_action", "list")]), "monitor", Some(&metadata("port"))), "action=list\n");
    }
}
