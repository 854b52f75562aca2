//! Checks that a machine is the one that corosync's list describes. Corosync itself starts with a wrong address, and leaves that link down.

use std::net::IpAddr;

use super::corosync_check::quote;
use super::machine::Machine;
use crate::CommandError;
use crate::corosync_conf::node::{self, Node};

/// Prints a line such as `2: eth0 inet 192.0.2.1/24 ...` for each address, or nothing if `ip` is missing.
const LIST: &str = "PATH=$PATH:/usr/sbin:/sbin; ip -o address || true";

/// A sentence for each way in which a machine doesn't fit its node, which is one of `all`. The sentences call the machine `subject`.
pub(super) fn problems(machine: Machine<'_>, subject: &str, node: &Node, all: &[Node]) -> Result<Vec<String>, CommandError> {
    let own = listed(&machine.text(LIST)?);
    let mut found = Vec::new();
    for address in &node.addresses {
        // Only the machine's own answer counts, because its corosync binds to that.
        let meant = match literal(address) {
            Some(literal) => vec![literal],
            None => resolved(&machine.text(&format!("getent ahosts {} || true", quote(address)))?),
        };
        found.extend(problem(subject, address, &meant, &own, all.len() > 1));
    }
    // Corosync looks for its own entry by the host name first, and only then by the addresses.
    let host = machine.text("uname -n")?;
    if let Some(other) = node::of_host(all, host.trim()).filter(|other| *other != node) {
        found.push(format!(
            "{subject} has the host name {}, so corosync would take it for {}. Check whether the addresses are swapped, or change the \
             host name",
            host.trim(),
            other.name
        ));
    }
    Ok(found)
}

/// `meant` are the IP addresses that `address` stands for. `own` is empty if those of the machine are unknown.
fn problem(subject: &str, address: &str, meant: &[IpAddr], own: &[IpAddr], has_peers: bool) -> Option<String> {
    if meant.is_empty() {
        return Some(format!("{subject} can't resolve the name {address}. Add it to /etc/hosts there, or use an IP address"));
    }
    if meant.iter().all(IpAddr::is_loopback) {
        return has_peers.then(|| {
            format!("for {subject}, {address} is a loopback address, which no other node can reach. Use the machine's IP address")
        });
    }
    if own.is_empty() || meant.iter().any(|meant| own.contains(meant)) {
        return None;
    }
    let resolution = if literal(address).is_some() { String::new() } else { format!(" ({})", meant[0]) };
    let is_usable = |own: &&IpAddr| !own.is_loopback() && !matches!(own, IpAddr::V6(own) if own.is_unicast_link_local());
    let usable = Vec::from_iter(own.iter().filter(is_usable).map(IpAddr::to_string));
    let others = if usable.is_empty() { "none".to_owned() } else { usable.join(", ") };
    Some(format!("{subject} doesn't have the address {address}{resolution}. It has {others}"))
}

/// An IP address, which may be followed by an interface or by the length of a prefix.
fn literal(text: &str) -> Option<IpAddr> {
    text.split(['%', '/']).next()?.parse().ok()
}

fn listed(output_of_ip: &str) -> Vec<IpAddr> {
    output_of_ip.lines().filter_map(|line| literal(line.split_whitespace().nth(3)?)).collect()
}

fn resolved(output_of_getent: &str) -> Vec<IpAddr> {
    output_of_getent.lines().filter_map(|line| literal(line.split_whitespace().next()?)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const ADDRESSES: &str = "\
1: lo    inet 127.0.0.1/8 scope host lo
2: eth0    inet 192.0.2.2/24 brd 192.0.2.255 scope global eth0
2: eth0    inet6 fe80::2/64 scope link
3: tun0    inet 198.51.100.2 peer 198.51.100.1/32 scope global tun0
";

    fn found(address: &str, output_of_getent: &str, has_peers: bool) -> String {
        problem("bob", address, &resolved(output_of_getent), &listed(ADDRESSES), has_peers).unwrap_or_default()
    }

    #[test]
    fn a_machine_must_have_each_of_its_addresses() {
        for address in ["192.0.2.2", "198.51.100.2", "fe80:0::2%eth0"] {
            assert_eq!(found(address, address, true), "");
        }
        let mistyped = found("198.51.100.22", "198.51.100.22", true);
        assert_eq!(mistyped, "bob doesn't have the address 198.51.100.22. It has 192.0.2.2, 198.51.100.2");
        assert_eq!(problem("bob", "192.0.2.9", &resolved("192.0.2.9"), &[], true), None, "its addresses are unknown");
    }

    #[test]
    fn a_name_counts_as_the_machine_resolves_it() {
        assert_eq!(found("bob", "192.0.2.2 STREAM bob\n192.0.2.2 DGRAM\n", true), "");
        assert!(found("bob", "192.0.2.9 STREAM bob\n", true).contains("address bob (192.0.2.9)"));
        assert!(found("bob", "", true).contains("can't resolve"));
        assert!(found("bob", "127.0.1.1 STREAM bob\n", true).contains("loopback"));
        assert_eq!(found("bob", "127.0.1.1 STREAM bob\n", false), "");
    }
}
