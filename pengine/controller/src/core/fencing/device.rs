//! Calls of fence devices, and their answers.

use std::collections::BTreeMap;

use pengine::FenceDevice;
use pengine::cib::parse_interval_ms;
use pengine::fencing::DeviceUse;

use super::super::{Agent, AgentCall, AgentClass, CallId};

/// Whether the configuration lets a device reboot by switching off only.
pub(super) fn stays_off(device: &FenceDevice) -> bool {
    device.parameters.get("pcmk_reboot_action").is_some_and(|action| action == "off")
}

/// The call that lets a device do an action to its target.
pub(super) fn call(used: &DeviceUse<'_>, target: &str, user: &str, action: &str, timeout_ms: u32) -> AgentCall {
    let mut parameters = used.device.parameters.clone();
    // Sites raise only the timeout of the action that they expect, but the cluster may choose `off` in its place (STON-28).
    let timeout_ms = match action {
        "off" => timeout_ms.max(action_timeout_ms(&parameters, "reboot").unwrap_or(0)),
        _ => timeout_ms,
    };
    let ours = [
        (AgentCall::TARGET, target.to_owned()),
        (AgentCall::TARGET_PORT, used.port.clone()),
        (AgentCall::USER, user.to_owned()),
        (AgentCall::TIMEOUT, timeout_ms.to_string()),
    ];
    parameters.extend(ours.map(|(name, value)| (name.to_owned(), value)));
    AgentCall {
        // The worker gives the call its number.
        id: CallId(0),
        resource: used.device.id.clone(),
        agent: Agent { class: AgentClass::Stonith, provider: None, name: used.device.agent.clone() },
        action: action.to_owned(),
        interval_ms: 0,
        timeout_ms: longest_ms(&used.device.parameters, action, timeout_ms),
        parameters,
    }
}

/// The timeout for an action. If the agent lacks the action, it may be called for another one.
fn longest_ms(parameters: &BTreeMap<String, String>, action: &str, usual: u32) -> u32 {
    let timeout = |action: &str| action_timeout_ms(parameters, action).unwrap_or(usual);
    match action {
        "reboot" => timeout("reboot").max(timeout("off")),
        "list" => timeout("list").saturating_add(timeout("status")),
        action => timeout(action),
    }
}

/// The device's own timeout for an action, in milliseconds (`pcmk_ACTION_timeout`).
pub fn action_timeout_ms(parameters: &BTreeMap<String, String>, action: &str) -> Option<u32> {
    parameters.get(&format!("pcmk_{action}_timeout")).and_then(|text| parse_interval_ms(text))
}

/// Whether a node is in a device's list. A line may also have its number or its state, and a name may have spaces.
pub fn lists(output: &str, port: &str) -> bool {
    let words = output.split([',', ' ', '\t', '\r', '\n']);
    let names = output.split([',', '\n']).map(str::trim);
    !port.is_empty() && words.chain(names).any(|name| name.eq_ignore_ascii_case(port))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_are_read_by_line_and_comma() {
        assert!(lists("node1,\nA,up\n", "a") && lists("a", "a") && lists("7,a\n8,b\n", "a") && lists("7,My VM\n", "my vm"));
        assert!(!lists("ab,\n", "a") && !lists("", "a") && !lists("7,My VM\n", "My V") && !lists("a,\n", ""));
    }

    /// STON-28: each action has its own timeout, or else the usual one.
    #[test]
    fn a_call_has_time_for_all_that_it_may_take() {
        let timeouts = [("pcmk_off_timeout", "90s"), ("pcmk_status_timeout", "5s")];
        let parameters = timeouts.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
        let time = |action: &str| longest_ms(&parameters, action, 60_000);
        assert_eq!(["on", "off", "reboot", "list", "status"].map(time), [60_000, 90_000, 90_000, 65_000, 5_000]);
    }
}
