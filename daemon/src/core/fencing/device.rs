//! A fence device as it is used for one node.

use std::collections::BTreeMap;

use pengine::FenceDevice;
use pengine::cib::parse_interval_ms;

use super::super::{Agent, AgentCall, AgentClass, CallId};

/// A fence device as it is used for one node.
#[derive(Debug, Clone)]
pub struct Device<'d> {
    pub device: &'d FenceDevice,
    /// The device's own name for the node.
    pub port: String,
    pub delay: Delay,
    /// The action that tells whether the device serves the node. None if the configuration says so (`pcmk_host_check`).
    pub check: Option<&'static str>,
}

/// How long to wait before a device acts, in milliseconds. If nodes fence each other, the faster one wins.
#[derive(Debug, Clone, Copy)]
pub struct Delay {
    /// The fixed part (`pcmk_delay_base`).
    base: u64,
    /// The longest delay with a random part (`pcmk_delay_max`).
    most: u64,
}

impl<'d> Device<'d> {
    /// The device for a node. None if the configuration says that the device can't fence the node.
    pub fn for_node(device: &'d FenceDevice, target: &str) -> Option<Self> {
        let parameter = |name: &str| device.parameters.get(name).map(String::as_str);
        let map = host_map(parameter("pcmk_host_map").unwrap_or_default());
        let list = parameter("pcmk_host_list").unwrap_or_default();
        let mut listed = list.split([' ', ',', ';', '\t', '\n']).chain(map.keys().map(String::as_str));
        let is_listed = listed.any(|name| name.eq_ignore_ascii_case(target));
        let has_list = parameter("pcmk_host_list").is_some() || !map.is_empty();
        let check = match parameter("pcmk_host_check") {
            Some("none") => None,
            Some("status") => Some("status"),
            Some("dynamic-list") => Some("list"),
            _ if is_listed => None,
            Some("static-list") => return None,
            _ if has_list => return None,
            _ => Some("list"),
        };
        let port = of_node(&map, target).cloned().unwrap_or_else(|| target.to_owned());
        Some(Self { device, port, delay: Delay::of(device, target), check })
    }

    /// Whether the configuration lets the device reboot by switching off only.
    pub fn stays_off(&self) -> bool {
        self.device.parameters.get("pcmk_reboot_action").is_some_and(|action| action == "off")
    }

    /// The call that lets the device do an action to the node.
    pub fn call(&self, target: &str, user: &str, action: &str, timeout_ms: u32) -> AgentCall {
        let mut parameters = self.device.parameters.clone();
        let ours = [
            (AgentCall::TARGET, target.to_owned()),
            (AgentCall::TARGET_PORT, self.port.clone()),
            (AgentCall::USER, user.to_owned()),
            (AgentCall::TIMEOUT, timeout_ms.to_string()),
        ];
        parameters.extend(ours.map(|(name, value)| (name.to_owned(), value)));
        AgentCall {
            // The worker gives the call its number.
            id: CallId(0),
            resource: self.device.id.clone(),
            agent: Agent { class: AgentClass::Stonith, provider: None, name: self.device.agent.clone() },
            action: action.to_owned(),
            interval_ms: 0,
            timeout_ms: self.longest_ms(action, timeout_ms),
            parameters,
        }
    }

    /// The timeout for an action. If the agent lacks the action, it may be called for another one.
    fn longest_ms(&self, action: &str, usual: u32) -> u32 {
        let timeout = |action: &str| action_timeout_ms(&self.device.parameters, action).unwrap_or(usual);
        match action {
            "reboot" => timeout("reboot").max(timeout("off")),
            "list" => timeout("list").saturating_add(timeout("status")),
            action => timeout(action),
        }
    }
}

/// The device's own timeout for an action, in milliseconds (`pcmk_ACTION_timeout`).
pub fn action_timeout_ms(parameters: &BTreeMap<String, String>, action: &str) -> Option<u32> {
    parameters.get(&format!("pcmk_{action}_timeout")).and_then(|text| parse_interval_ms(text))
}

impl Delay {
    fn of(device: &FenceDevice, target: &str) -> Self {
        let parameter = |name: &str| device.parameters.get(name).map(String::as_str);
        let ms = |text: Option<&str>| text.and_then(parse_interval_ms).map_or(0, u64::from);
        let base = parameter("pcmk_delay_base");
        // There may be a delay for each node.
        let each = host_map(base.unwrap_or_default());
        let base = ms(of_node(&each, target).map(String::as_str).or(base));
        let most = ms(parameter("pcmk_delay_max"));
        Self { base: if most > 0 { base.min(most) } else { base }, most }
    }

    /// `random` returns a part of a time span.
    pub fn ms(self, random: impl FnOnce(u64) -> u64) -> u64 {
        self.base + random(self.most.saturating_sub(self.base))
    }
}

/// Whether a node is in a device's list. A line may also have its number or its state, and a name may have spaces.
pub(crate) fn lists(output: &str, port: &str) -> bool {
    let words = output.split([',', ' ', '\t', '\r', '\n']);
    let names = output.split([',', '\n']).map(str::trim);
    !port.is_empty() && words.chain(names).any(|name| name.eq_ignore_ascii_case(port))
}

/// The entry of a map for a node.
fn of_node<'m>(map: &'m BTreeMap<String, String>, target: &str) -> Option<&'m String> {
    map.iter().find(|(name, _)| name.eq_ignore_ascii_case(target)).map(|(_, value)| value)
}

/// Reads `pcmk_host_map`: `node1:1;node2:2,3`. A backslash escapes the next character: `node3:My\ VM`.
fn host_map(text: &str) -> BTreeMap<String, String> {
    let mut map = BTreeMap::new();
    let (mut node, mut word) = (None, String::new());
    let mut letters = text.chars().chain([';']);
    while let Some(letter) = letters.next() {
        match letter {
            '\\' => word.extend(letters.next()),
            ';' | ' ' | '\t' | '\n' => {
                let port = std::mem::take(&mut word);
                map.extend(node.take().map(|node| (node, port)));
            }
            ':' | '=' if node.is_none() => node = Some(std::mem::take(&mut word)),
            letter => word.push(letter),
        }
    }
    map
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn device(parameters: &[(&str, &str)]) -> FenceDevice {
        let parameters = parameters.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect();
        FenceDevice { id: "pdu".to_owned(), agent: "fence_apc".to_owned(), parameters, active_on: Vec::new() }
    }

    /// STON-18: `pcmk_host_check` and its default say which targets a device serves, in any case of their names.
    #[test]
    fn the_parameters_say_how_to_check_a_target() {
        let check = |parameters: &[(&str, &str)]| Device::for_node(&device(parameters), "a").map(|device| device.check);
        assert_eq!(check(&[("pcmk_host_list", "b, A")]), Some(None));
        assert_eq!(check(&[("pcmk_host_map", "a:7")]), Some(None));
        assert_eq!(check(&[("pcmk_host_list", "b")]), None);
        assert_eq!(check(&[("pcmk_host_check", "static-list")]), None);
        assert_eq!(check(&[("pcmk_host_list", "b"), ("pcmk_host_check", "none")]), Some(None));
        assert_eq!(check(&[("pcmk_host_check", "status")]), Some(Some("status")));
        assert_eq!(check(&[]), Some(Some("list")));
    }

    #[test]
    fn lists_are_read_by_line_and_comma() {
        assert!(lists("node1,\nA,up\n", "a") && lists("a", "a") && lists("7,a\n8,b\n", "a") && lists("7,My VM\n", "my vm"));
        assert!(!lists("ab,\n", "a") && !lists("", "a") && !lists("7,My VM\n", "My V") && !lists("a,\n", ""));
    }

    /// STON-30: a delay is between the base and the maximum, a lower maximum caps the base, and the base can differ by target.
    #[test]
    fn delays_have_a_base_and_a_random_part() {
        let delay = |parameters: &[(&str, &str)]| Delay::of(&device(parameters), "a").ms(|span| span / 2);
        assert_eq!(delay(&[("pcmk_delay_base", "a:3s;b:9s")]), 3000);
        assert_eq!(delay(&[("pcmk_delay_max", "10s")]), 5000);
        assert_eq!(delay(&[("pcmk_delay_base", "2s"), ("pcmk_delay_max", "10s")]), 6000);
        assert_eq!(delay(&[("pcmk_delay_base", "9s"), ("pcmk_delay_max", "1s")]), 1000);
    }

    /// STON-28: each action has its own timeout, or else the usual one.
    #[test]
    fn a_call_has_time_for_all_that_it_may_take() {
        let device = device(&[("pcmk_off_timeout", "90s"), ("pcmk_status_timeout", "5s")]);
        let device = Device::for_node(&device, "alice").unwrap();
        let time = |action: &str| device.call("alice", "bob", action, 60_000).timeout_ms;
        assert_eq!(["on", "off", "reboot", "list", "status"].map(time), [60_000, 90_000, 90_000, 65_000, 5_000]);
    }

    #[test]
    fn ports_may_have_blanks() {
        let pairs = |text: &str| host_map(text).into_iter().map(|(node, port)| format!("{node}>{port}")).collect::<Vec<_>>();
        assert_eq!(pairs("a:1;b:2,3"), ["a>1", "b>2,3"]);
        assert_eq!(pairs("a=1 b:My\\ VM;\n c:x:y; d"), ["a>1", "b>My VM", "c>x:y"]);
        assert_eq!(pairs("a:semi\\;colon"), ["a>semi;colon"]);
        assert!(pairs("").is_empty());
    }
}
