//! Writes the files of corosync for a converted configuration.

use std::net::{IpAddr, ToSocketAddrs as _};
use std::path::Path;

use pengine_convert::{Corosync, CorosyncNode};

use super::super::{CommandError, status};
use super::files::{self, Files, Folder};
use super::usage;
use crate::corosync_conf::Section;
use crate::corosync_conf::node::{self, Node};

/// The configuration of corosync, with an address for each node.
#[derive(Debug)]
pub(crate) struct Converted {
    configuration: Section,
    links: usize,
}

impl Converted {
    /// Finds the addresses of all nodes. `given` has texts such as `alice=192.0.2.11`, which count most.
    pub(crate) fn new(corosync: &Corosync, given: &[String]) -> Result<Self, CommandError> {
        let mut given: Vec<Node> = given.iter().map(|text| parse_given(text)).collect::<Result<_, _>>()?;
        let mut nodes = Vec::new();
        for old in &corosync.nodes {
            let addresses = match given.iter().position(|node| node.is_host(&old.name)) {
                Some(at) => given.swap_remove(at).addresses,
                None => addresses(old)?,
            };
            nodes.push(Node::new(&old.name, addresses).map_err(usage)?);
        }
        if let Some(unknown) = given.first() {
            let problem = format_args!("--address: the old configuration has no node '{}'", unknown.name);
            return Err(CommandError::new(status::USAGE, problem));
        }
        node::check(&nodes).map_err(usage)?;
        let links = nodes.first().map_or(0, |node| node.addresses.len());
        Ok(Self { configuration: configuration(corosync, &nodes, links), links })
    }

    /// The number of links between the nodes.
    pub(crate) fn links(&self) -> usize {
        self.links
    }

    /// Writes the configuration and a new key to a folder. Replaced files are kept beside them.
    pub(crate) fn write(&self, directory: &Path) -> Result<(), CommandError> {
        let files = Files { configuration: self.configuration.to_string(), key: files::new_key()? };
        let folder = Folder { address: None, directory };
        // Corosync can't check them here: it would create the log file that they name, which may be meant for another machine.
        folder.stage_unchecked(&files).inspect_err(|_| folder.discard(&files))?;
        folder.activate(&files)
    }
}

fn parse_given(text: &str) -> Result<Node, CommandError> {
    if !text.contains('=') {
        return Err(CommandError::new(status::USAGE, format_args!("--address {text}: write NAME=ADDRESS")));
    }
    text.parse().map_err(usage)
}

/// Returns the addresses of a node: those of the old configuration, or what its name leads to.
fn addresses(node: &CorosyncNode) -> Result<Vec<String>, CommandError> {
    let own_name = [node.name.clone()];
    let names = if node.addresses.is_empty() { &own_name[..] } else { &node.addresses };
    names.iter().map(|name| if name.parse::<IpAddr>().is_ok() { Ok(name.clone()) } else { resolve(&node.name, name) }).collect()
}

fn resolve(node: &str, name: &str) -> Result<String, CommandError> {
    // Some systems have their own name for the loopback address, where other nodes don't find them.
    let found = (name, 0).to_socket_addrs().into_iter().flatten().map(|address| address.ip());
    let mut usable: Vec<IpAddr> = found.filter(|address| !address.is_loopback()).collect();
    usable.sort_by_key(IpAddr::is_ipv6);
    usable.first().map(IpAddr::to_string).ok_or_else(|| {
        let problem = format_args!(
            "'{name}' doesn't resolve to an address that other nodes can reach; add --address \
            {node}=ADDRESS"
        );
        CommandError::new(status::USAGE, problem)
    })
}

fn configuration(corosync: &Corosync, nodes: &[Node], links: usize) -> Section {
    let name = corosync.cluster_name.as_deref().unwrap_or("cluster");
    let name = name.replace(|sign: char| sign.is_whitespace() || sign.is_control() || "{}#".contains(sign), "-");
    let mut all = Section::new(&name, nodes);
    if let Some(token) = corosync.token_ms {
        all.set("totem", "token", &token.to_string());
    }
    if let Some(port) = corosync.port {
        (0_u16..).zip(0..links).for_each(|(offset, link)| all.set_port(link, port.saturating_add(offset)));
    }
    for node in &corosync.nodes {
        for (name, value) in [("nodeid", node.id), ("quorum_votes", node.votes)] {
            if let Some(value) = value {
                all.set_of_node(&node.name, name, &value.to_string());
            }
        }
    }
    let logging = &corosync.logging;
    if logging.is_without_syslog {
        all.set("logging", "to_syslog", "no");
    }
    if let Some(facility) = &logging.facility {
        all.set("logging", "syslog_facility", facility);
    }
    if let Some(file) = &logging.file {
        all.set("logging", "to_logfile", "yes");
        all.set("logging", "logfile", file);
    }
    if logging.is_debug {
        all.set("logging", "debug", "on");
    }
    all
}
