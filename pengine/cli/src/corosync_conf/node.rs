//! Nodes as the command line and corosync.conf describe them.

use std::fs;
use std::net::{IpAddr, UdpSocket};
use std::str::FromStr;

use crate::{CommandError, status};

/// The maximum number of links in corosync.
pub(crate) const MAX_LINKS: usize = 8;

/// A node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Node {
    pub(crate) name: String,
    /// The node's address on each link of corosync. The first one is also for ssh.
    pub(crate) addresses: Vec<String>,
}

/// An error in the description of nodes.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub(crate) enum NodeError {
    #[error("'{0}' can't be a node's name: use letters, digits, '-', '_' and '.'")]
    Name(String),
    #[error("'{0}' is not an address: use an IP address or a host name")]
    Address(String),
    #[error("node '{0}' has more than {MAX_LINKS} addresses, the maximum of corosync")]
    TooManyLinks(String),
    #[error("two nodes are named '{0}'")]
    SameName(String),
    #[error("nodes '{0}' and '{1}' have the same address {2}")]
    SameAddress(String, String, String),
    #[error("node '{0}' has the address {1} twice: each link needs its own address")]
    SameLink(String, String),
    #[error("node '{0}' has {1}, but node '{2}' has {3}: every node needs one address for each link")]
    OtherLinks(String, Addresses, String, Addresses),
}

/// A number of addresses, for messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Addresses(usize);

impl std::fmt::Display for Addresses {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let plural = if self.0 == 1 { "" } else { "es" };
        write!(f, "{} address{plural}", self.0)
    }
}

impl FromStr for Node {
    type Err = NodeError;

    /// Parses `NAME` or `NAME=ADDRESS[,ADDRESS...]`.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let (name, addresses) = text.split_once('=').unwrap_or((text, text));
        Self::new(name, addresses.split(',').map(str::to_owned).collect())
    }
}

impl Node {
    pub(crate) fn new(name: &str, addresses: Vec<String>) -> Result<Self, NodeError> {
        if !is_word(name, "-_.") {
            return Err(NodeError::Name(name.to_owned()));
        }
        for text in &addresses {
            address(text)?;
        }
        if addresses.len() > MAX_LINKS {
            return Err(NodeError::TooManyLinks(name.to_owned()));
        }
        Ok(Self { name: name.to_owned(), addresses })
    }

    /// Returns the address for ssh.
    pub(crate) fn address(&self) -> &str {
        self.addresses.first().unwrap_or(&self.name)
    }

    /// Whether this host name is the node's. As in corosync, the domain doesn't matter.
    pub(crate) fn is_host(&self, host: &str) -> bool {
        without_domain(&self.name).eq_ignore_ascii_case(without_domain(host))
    }

    /// Whether corosync's list has only an IP address for the node. The cluster then uses its host name.
    pub(crate) fn is_nameless(&self) -> bool {
        self.name.parse::<IpAddr>().is_ok()
    }

    /// Whether the node has only loopback addresses, so that no other machine can reach it.
    pub(crate) fn is_unreachable(&self) -> bool {
        let is_loopback = |address: &str| match address.parse::<IpAddr>() {
            Ok(address) => address.is_loopback(),
            Err(_) => address == "localhost",
        };
        self.addresses.iter().all(|address| is_loopback(address))
    }
}

/// Checks that a text is an IP address or a host name.
pub(crate) fn address(text: &str) -> Result<String, NodeError> {
    if is_word(text, "-_.:%") { Ok(text.to_owned()) } else { Err(NodeError::Address(text.to_owned())) }
}

/// Returns the host name of this machine.
pub(crate) fn host_name() -> Result<String, CommandError> {
    let name = fs::read_to_string("/proc/sys/kernel/hostname").map_err(|error| {
        CommandError::new(
            status::USAGE,
            format_args!("can't read the host name: {error}; specify this machine's node name with --here"),
        )
    })?;
    let name = name.trim().to_owned();
    if name.is_empty() {
        return Err(CommandError::new(status::USAGE, "this machine has no host name; specify its node name with --here"));
    }
    Ok(name)
}

/// The node that a host name stands for. Names that differ only in their domains need an exact match.
pub(crate) fn of_host<'a>(nodes: &'a [Node], host: &str) -> Option<&'a Node> {
    nodes.iter().find(|node| node.name.eq_ignore_ascii_case(host)).or_else(|| only(nodes, |node| node.is_host(host)))
}

/// The node whose address this machine has. With `ip_nonlocal_bind` each address can be bound, and then there is no answer.
pub(crate) fn with_local_address(nodes: &[Node]) -> Option<&Node> {
    only(nodes, |node| UdpSocket::bind((node.address(), 0)).is_ok())
}

fn only(nodes: &[Node], is_wanted: impl Fn(&Node) -> bool) -> Option<&Node> {
    let mut found = nodes.iter().filter(|node| is_wanted(node));
    found.next().filter(|_| found.next().is_none())
}

/// Checks that names and addresses are unique, and that each node has an address for each link.
pub(crate) fn check(nodes: &[Node]) -> Result<(), NodeError> {
    for (at, node) in nodes.iter().enumerate() {
        if let Some((_, address)) =
            node.addresses.iter().enumerate().find(|&(link, address)| node.addresses[..link].contains(address))
        {
            return Err(NodeError::SameLink(node.name.clone(), address.clone()));
        }
        for other in nodes.iter().take(at) {
            if node.name.eq_ignore_ascii_case(&other.name) {
                return Err(NodeError::SameName(node.name.clone()));
            }
            if let Some(address) = node.addresses.iter().find(|address| other.addresses.contains(address)) {
                return Err(NodeError::SameAddress(other.name.clone(), node.name.clone(), address.clone()));
            }
            let counts = [other, node].map(|node| Addresses(node.addresses.len()));
            if counts[0] != counts[1] {
                return Err(NodeError::OtherLinks(other.name.clone(), counts[0], node.name.clone(), counts[1]));
            }
        }
    }
    Ok(())
}

/// Removes the domain from a host name. An IP address stays as it is.
fn without_domain(name: &str) -> &str {
    if name.parse::<IpAddr>().is_ok() {
        return name;
    }
    name.split('.').next().unwrap_or(name)
}

/// Whether a text consists of letters, digits and these other characters, and doesn't look like an option.
fn is_word(text: &str, signs: &str) -> bool {
    !text.is_empty() && !text.starts_with('-') && text.chars().all(|sign| sign.is_alphanumeric() || signs.contains(sign))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn checked(nodes: &[&str]) -> Result<(), NodeError> {
        let nodes: Result<Vec<Node>, NodeError> = nodes.iter().map(|node| node.parse()).collect();
        check(&nodes?)
    }

    #[test]
    fn names_and_addresses_are_unique() {
        assert_eq!(checked(&["alice", "bob=192.0.2.2", "carol=fe80::1%eth0"]), Ok(()));
        assert_eq!(checked(&["alice", "bob", "alice=192.0.2.3"]), Err(NodeError::SameName("alice".to_owned())));
        let same = checked(&["alice=192.0.2.1", "bob=192.0.2.1"]).unwrap_err().to_string();
        assert_eq!(same, "nodes 'alice' and 'bob' have the same address 192.0.2.1");
        let links = checked(&["alice=192.0.2.1,198.51.100.1", "bob=192.0.2.2"]).unwrap_err().to_string();
        assert_eq!(
            links,
            "node 'alice' has 2 addresses, but node 'bob' has 1 address: every node needs one address for each link"
        );
    }

    #[test]
    fn invalid_names_and_addresses_are_refused() {
        for wrong in ["web server", "", "=192.0.2.1", "a{", "-a", "a\nb"] {
            assert!(matches!(wrong.parse::<Node>(), Err(NodeError::Name(_))), "{wrong}");
        }
        for wrong in ["a=", "a=1,", "a=-oProxyCommand", "a=b c"] {
            assert!(matches!(wrong.parse::<Node>(), Err(NodeError::Address(_))), "{wrong}");
        }
    }

    #[test]
    fn the_domain_of_a_host_does_not_matter() {
        let node = |text: &str| text.parse::<Node>().unwrap();
        assert!(node("alice").is_host("alice.example.org") && node("alice.example.org").is_host("alice"));
        assert!(!node("alice").is_host("bob") && !node("192.0.2.1").is_host("192.0.2.2"));
    }
}
