//! What the parameters of a device say about a target: whether the device serves it, by which name, and after which delay.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::fence_devices::FenceDevice;
use crate::cib::parse_interval_ms;

/// A device as it is used for one target.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct DeviceUse<'d> {
    /// The device, with the parameters that count for its caller.
    pub device: &'d FenceDevice,
    /// The device's own name for the target.
    pub port: String,
    /// How long to wait before the device acts.
    pub delay: Delay,
    /// The action that tells whether the device serves the target. `None` if the configuration says that it does.
    pub check: Option<&'static str>,
    /// Whether the device's list or map names the target.
    pub is_listed: bool,
}

/// How long to wait before a device acts (STON-30). If nodes fence each other, the faster one wins.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Delay {
    /// The part that is always there, in milliseconds.
    pub fixed_ms: u64,
    /// The most that chance adds, in milliseconds.
    pub random_ms: u64,
}

/// How a device finds its targets (STON-18).
#[derive(Debug, Clone, Copy)]
enum HostCheck {
    All,
    Listed,
    /// The agent answers this action.
    Ask(&'static str),
}

/// A device with its parameters about targets parsed. All names of nodes are in lower case.
#[derive(Debug)]
pub(super) struct Targets {
    pub(super) device: FenceDevice,
    check: HostCheck,
    listed: BTreeSet<String>,
    ports: BTreeMap<String, String>,
    delays: BTreeMap<String, String>,
}

impl Targets {
    pub(super) fn of(device: FenceDevice) -> Self {
        let ports = by_node(device.parameter("pcmk_host_map"));
        let listed = listed_nodes(device.parameter("pcmk_host_list")).chain(ports.keys().cloned()).collect();
        let check = match device.parameter("pcmk_host_check") {
            "none" => HostCheck::All,
            "static-list" => HostCheck::Listed,
            "status" => HostCheck::Ask("status"),
            "dynamic-list" => HostCheck::Ask("list"),
            // An empty list is a list, too.
            _ if device.parameters.contains_key("pcmk_host_list") || !ports.is_empty() => HostCheck::Listed,
            _ => HostCheck::Ask("list"),
        };
        Self { check, listed, ports, delays: by_node(device.parameter("pcmk_delay_base")), device }
    }

    /// Whether the device may serve a node, as far as its parameters tell.
    pub(super) fn may_serve(&self, target: &str) -> bool {
        !matches!(self.check, HostCheck::Listed) || self.listed.contains(&target.to_ascii_lowercase())
    }

    /// The parameters that name its nodes, with their values.
    pub(super) fn host_settings(&self) -> Vec<String> {
        let setting = |name: &str| Some(format!("{name}={}", self.device.parameters.get(name)?));
        ["pcmk_host_map", "pcmk_host_list"].into_iter().filter_map(setting).collect()
    }

    /// The device for a node. `None` if its parameters say that it can't fence the node.
    pub(super) fn for_node(&self, target: &str) -> Option<DeviceUse<'_>> {
        let name = target.to_ascii_lowercase();
        self.may_serve(target).then(|| DeviceUse {
            device: &self.device,
            port: self.ports.get(&name).map_or(target, String::as_str).to_owned(),
            delay: self.delay(&name),
            check: if let HostCheck::Ask(action) = self.check { Some(action) } else { None },
            is_listed: self.listed.contains(&name),
        })
    }

    fn delay(&self, name: &str) -> Delay {
        let ms = |text: &str| parse_interval_ms(text).map_or(0, u64::from);
        let base = ms(self.delays.get(name).map_or(self.device.parameter("pcmk_delay_base"), String::as_str));
        let most = ms(self.device.parameter("pcmk_delay_max"));
        let fixed_ms = if most > 0 { base.min(most) } else { base };
        Delay { fixed_ms, random_ms: most.saturating_sub(fixed_ms) }
    }
}

/// Reads a list of nodes.
pub(crate) fn listed_nodes(text: &str) -> impl Iterator<Item = String> {
    text.split([' ', ',', ';', '\t', '\n']).map(str::to_ascii_lowercase)
}

/// Reads a value for each node: `node1:1;node2:2,3`. A comma belongs to the value. A backslash escapes the next character:
/// `node3:My\ VM`.
pub(crate) fn by_node(text: &str) -> BTreeMap<String, String> {
    let mut map = BTreeMap::new();
    let (mut node, mut word) = (None, String::new());
    let mut letters = text.chars().chain([';']);
    while let Some(letter) = letters.next() {
        match letter {
            '\\' => word.extend(letters.next()),
            ';' | ' ' | '\t' | '\n' => {
                let value = std::mem::take(&mut word);
                map.extend(node.take().map(|node| (node, value)));
            }
            ':' | '=' if node.is_none() => node = Some(std::mem::take(&mut word).to_ascii_lowercase()),
            letter => word.push(letter),
        }
    }
    map
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn device(parameters: &[(&str, &str)]) -> Targets {
        let parameters = parameters.iter().map(|&(name, value)| (name.to_owned(), value.to_owned())).collect();
        Targets::of(FenceDevice { id: "pdu".to_owned(), agent: "fence_apc".to_owned(), parameters, active_on: Vec::new() })
    }

    /// STON-18: `pcmk_host_check` and its default say which targets a device serves, in any case of their names.
    #[test]
    fn the_parameters_say_how_to_check_a_target() {
        let check = |parameters: &[(&str, &str)]| device(parameters).for_node("a").map(|device| device.check);
        assert_eq!(check(&[("pcmk_host_list", "b, A")]), Some(None));
        assert_eq!(check(&[("pcmk_host_map", "a:7")]), Some(None));
        assert_eq!(check(&[("pcmk_host_list", "b")]), None);
        assert_eq!(check(&[("pcmk_host_check", "static-list")]), None);
        assert_eq!(check(&[("pcmk_host_list", "b"), ("pcmk_host_check", "none")]), Some(None));
        assert_eq!(check(&[("pcmk_host_check", "status")]), Some(Some("status")));
        assert_eq!(check(&[]), Some(Some("list")));
    }

    /// STON-30: a delay is between the base and the maximum, a lower maximum caps the base, and the base can differ by target.
    #[test]
    fn delays_have_a_base_and_a_random_part() {
        let delay = |parameters: &[(&str, &str)]| {
            let Delay { fixed_ms, random_ms } = device(parameters).for_node("a").unwrap().delay;
            (fixed_ms, random_ms)
        };
        assert_eq!(delay(&[("pcmk_delay_base", "a:3s;b:9s")]), (3000, 0));
        assert_eq!(delay(&[("pcmk_delay_max", "10s")]), (0, 10_000));
        assert_eq!(delay(&[("pcmk_delay_base", "2s"), ("pcmk_delay_max", "10s")]), (2000, 8000));
        assert_eq!(delay(&[("pcmk_delay_base", "9s"), ("pcmk_delay_max", "1s")]), (1000, 0));
    }

    #[test]
    fn ports_may_have_blanks() {
        let pairs = |text: &str| by_node(text).into_iter().map(|(node, port)| format!("{node}>{port}")).collect::<Vec<_>>();
        assert_eq!(pairs("a:1;b:2,3"), ["a>1", "b>2,3"]);
        assert_eq!(pairs("a=1 B:My\\ VM;\n c:x:y; d"), ["a>1", "b>My VM", "c>x:y"]);
        assert_eq!(pairs("a:semi\\;colon"), ["a>semi;colon"]);
        assert!(pairs("").is_empty());
    }
}
