//! The scripts that `haresources` names, and the agents that do the same (OLD-3, OLD-4).

use std::net::{IpAddr, Ipv4Addr};

use super::super::notes::Advice;
use pengine::crm_language::draft::{Pairs, pairs};

/// What a word of `haresources` becomes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Service {
    Agent(Agent),
    /// A DRBD device, by its name.
    Drbd(String),
}

/// An agent with its parameters.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Agent {
    pub(super) name: String,
    pub(super) parameters: Pairs,
    pub(super) naming: Naming,
    /// What a person has to know about it.
    pub(super) advice: Vec<Advice>,
}

/// What the id of a resource is made of.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Naming {
    /// The name of the service itself.
    Own(String),
    /// The name of the line's main service, and this ending.
    Part(&'static str),
}

impl Default for Naming {
    fn default() -> Self {
        Self::Part("service")
    }
}

/// A script with the agent of the same name, the ending of its ids, and its parameters in order.
struct Script {
    name: &'static str,
    ending: &'static str,
    parameters: &'static [&'static str],
    /// How many parameters the agent needs.
    needed: usize,
}

const SCRIPTS: &[Script] = &[
    Script { name: "Filesystem", ending: "fs", parameters: &["device", "directory", "fstype", "options"], needed: 2 },
    Script { name: "LVM", ending: "lvm", parameters: &["vgname"], needed: 1 },
    Script { name: "apache", ending: "apache", parameters: &["configfile"], needed: 0 },
    Script { name: "MailTo", ending: "mail", parameters: &["email", "subject"], needed: 1 },
    Script { name: "IPsrcaddr", ending: "source-ip", parameters: &["ipaddress"], needed: 1 },
    Script { name: "SendArp", ending: "arp", parameters: &["ip", "nic"], needed: 2 },
    Script { name: "ServeRAID", ending: "raid", parameters: &["serveraid", "mergegroup"], needed: 2 },
    Script { name: "WinPopup", ending: "popup", parameters: &["hostfile"], needed: 1 },
    Script { name: "ICP", ending: "icp", parameters: &["driveid", "device"], needed: 2 },
    Script { name: "Raid1", ending: "raid", parameters: &["raidconf", "raiddev"], needed: 2 },
    Script { name: "portblock", ending: "ports", parameters: &["protocol", "portno", "action"], needed: 3 },
];

impl Service {
    /// Converts a word of `haresources`.
    pub(super) fn of(word: &str) -> Self {
        if is_address(word) {
            return Self::Agent(address(word));
        }
        let (name, rest) = word.split_once("::").unwrap_or((word, ""));
        // Addresses of IPv6 have the separator in them.
        match name {
            "IPaddr" | "IPaddr2" => return Self::Agent(address(rest)),
            "IPv6addr" => return Self::Agent(address_6(rest)),
            _ => {}
        }
        let arguments: Vec<&str> = if rest.is_empty() { Vec::new() } else { rest.split("::").collect() };
        match (name, arguments.as_slice()) {
            ("drbddisk", [resource]) => Self::Drbd((*resource).to_owned()),
            _ => Self::Agent(match SCRIPTS.iter().find(|script| script.name == name) {
                Some(script) => script.agent(&arguments),
                None => other(name, &arguments),
            }),
        }
    }
}

impl Script {
    fn agent(&self, arguments: &[&str]) -> Agent {
        let mut parameters: Pairs = self.parameters.iter().copied().zip(arguments.iter().copied()).map(pair).collect();
        let mut advice = Vec::new();
        if let Some(missing) = self.parameters.get(arguments.len()..self.needed) {
            let parameters = missing.iter().map(|name| (*name).to_owned()).collect();
            advice.extend((!missing.is_empty()).then(|| Advice::MissingParameters { agent: self.name.to_owned(), parameters }));
        }
        if arguments.len() > self.parameters.len() {
            let rest = arguments[self.parameters.len()..].join("::");
            advice.push(Advice::TooManyArguments { script: self.name.to_owned(), rest });
        }
        let mut name = self.name;
        if name == "LVM" {
            name = "LVM-activate";
            parameters.push(pair(("vg_access_mode", "system_id")));
            advice.push(Advice::VolumeGroupMode);
        }
        let is_nfs = arguments.first().is_some_and(|device| device.contains(":/"));
        if name == "Filesystem" && arguments.len() == 2 {
            if is_nfs {
                parameters.push(pair(("fstype", "nfs")));
            } else {
                advice.push(Advice::MissingParameters { agent: name.to_owned(), parameters: vec!["fstype".to_owned()] });
            }
        }
        Agent { name: name.to_owned(), parameters, naming: Naming::Part(self.ending), advice }
    }
}

fn pair((name, value): (&str, &str)) -> (String, String) {
    (name.to_owned(), value.to_owned())
}

/// Converts a script that has no agent of its own.
fn other(name: &str, arguments: &[&str]) -> Agent {
    let naming = Naming::Own(name.to_owned());
    if name == "drbddisk" {
        let advice = vec![Advice::DrbdWithoutName];
        return Agent { name: "heartbeat:drbddisk".to_owned(), naming, advice, ..Agent::default() };
    }
    if arguments.is_empty() {
        let advice = vec![Advice::InitScript { name: name.to_owned() }];
        return Agent { name: format!("lsb:{name}"), naming, advice, ..Agent::default() };
    }
    let numbered = (1..).zip(arguments).map(|(number, value): (u32, _)| (number.to_string(), (*value).to_owned()));
    let advice = vec![Advice::HeartbeatScript { name: name.to_owned() }];
    Agent { name: format!("heartbeat:{name}"), parameters: numbered.collect(), naming, advice }
}

/// Whether a word is an address, also a misspelled one.
pub(super) fn is_address(word: &str) -> bool {
    let address = word.split('/').next().unwrap_or(word);
    let is_like_ipv4 = address.contains('.') && address.chars().all(|sign| sign.is_ascii_digit() || sign == '.');
    is_like_ipv4 || address.parse::<IpAddr>().is_ok()
}

/// Converts `ADDRESS[/PREFIX[/INTERFACE][/BROADCAST]]` (OLD-3).
fn address(text: &str) -> Agent {
    let mut parts = text.split('/');
    let ip = parts.next().unwrap_or_default();
    let mut parameters = pairs(&[("ip", ip)]);
    let mut advice = Vec::new();
    if ip.parse::<IpAddr>().is_err() {
        advice.push(Advice::NoAddress { text: ip.to_owned() });
    }
    if let Some(mask) = parts.next().filter(|mask| !mask.is_empty()) {
        match prefix_length(mask) {
            Some(length) => parameters.push(("cidr_netmask".to_owned(), length.to_string())),
            None => advice.push(Advice::NoNetmask { text: mask.to_owned() }),
        }
    }
    for part in parts.filter(|part| !part.is_empty()) {
        if part.parse::<IpAddr>().is_ok() {
            parameters.push(pair(("broadcast", part)));
            continue;
        }
        // The agent has a parameter of its own for the label of an alias such as `eth0:1`.
        let (interface, label) = part.split_once(':').unwrap_or((part, ""));
        parameters.push(pair(("nic", interface)));
        parameters.extend((!label.is_empty()).then(|| pair(("iflabel", label))));
    }
    Agent { name: "IPaddr2".to_owned(), parameters, naming: Naming::Part("ip"), advice }
}

/// Converts the arguments of `IPv6addr`.
fn address_6(text: &str) -> Agent {
    let mut agent = address(text);
    agent.name = "IPv6addr".to_owned();
    if let Some((name, _)) = agent.parameters.first_mut() {
        *name = "ipv6addr".to_owned();
    }
    agent
}

/// Returns the length of a netmask such as `24` or `255.255.255.0`.
fn prefix_length(mask: &str) -> Option<u32> {
    if let Ok(length) = mask.parse::<u32>() {
        return (length <= 128).then_some(length);
    }
    let bits = u32::from(mask.parse::<Ipv4Addr>().ok()?);
    (bits.leading_ones() == bits.count_ones()).then(|| bits.leading_ones())
}

#[cfg(test)]
#[allow(clippy::panic)]
mod tests {
    use super::*;

    fn agent(word: &str) -> String {
        let Service::Agent(agent) = Service::of(word) else { panic!("{word}") };
        let parameters: String = agent.parameters.iter().map(|(name, value)| format!(" {name}={value}")).collect();
        format!("{}{parameters}{}", agent.name, "!".repeat(agent.advice.len()))
    }

    #[test]
    fn addresses_have_a_netmask_an_interface_and_a_broadcast_address() {
        for (word, expected) in [
            ("10.0.0.1", "IPaddr2 ip=10.0.0.1"),
            ("10.0.0.1/24/eth0:1/10.0.0.255", "IPaddr2 ip=10.0.0.1 cidr_netmask=24 nic=eth0 iflabel=1 broadcast=10.0.0.255"),
            ("IPaddr::10.0.0.1/255.255.255.128/10.0.0.127", "IPaddr2 ip=10.0.0.1 cidr_netmask=25 broadcast=10.0.0.127"),
            ("IPaddr2::10.0.0.1/255.0.255.0", "IPaddr2 ip=10.0.0.1!"),
            ("2001:db8::7/64", "IPaddr2 ip=2001:db8::7 cidr_netmask=64"),
            ("IPv6addr::2001:db8::7/64/eth1", "IPv6addr ipv6addr=2001:db8::7 cidr_netmask=64 nic=eth1"),
            ("10.0.0.256", "IPaddr2 ip=10.0.0.256!"),
        ] {
            assert_eq!(agent(word), expected);
        }
    }

    #[test]
    fn arguments_become_parameters() {
        for (word, expected) in [
            ("Filesystem::nas:/web::/srv", "Filesystem device=nas:/web directory=/srv fstype=nfs"),
            ("Filesystem::/dev/sdb1::/srv", "Filesystem device=/dev/sdb1 directory=/srv!"),
            ("Filesystem::/dev/sdb1", "Filesystem device=/dev/sdb1!"),
            ("LVM::vg0", "LVM-activate vgname=vg0 vg_access_mode=system_id!"),
            ("MailTo::a@b.c::Hi::there", "MailTo email=a@b.c subject=Hi!"),
            ("httpd", "lsb:httpd!"),
            ("backup::/srv::daily", "heartbeat:backup 1=/srv 2=daily!"),
        ] {
            assert_eq!(agent(word), expected);
        }
        assert_eq!(Service::of("drbddisk::r0"), Service::Drbd("r0".to_owned()));
    }
}
