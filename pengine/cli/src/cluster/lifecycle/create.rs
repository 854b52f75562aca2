//! `pengine cluster create`: makes a running cluster of blank machines.

use clap::Args;

use super::super::files::{Files, install, new_key};
use super::super::steps::refuse_if_any;
use super::super::{Machines, print_line, usage};
use super::daemons::Daemons;
use super::host::{Host, inspect, names};
use crate::corosync_conf::Section;
use crate::corosync_conf::node::{self, Node};
use crate::live::steering::Steering;
use crate::socket::SocketArg;
use crate::{CommandError, status};

#[derive(Debug, Args)]
pub(in crate::cluster) struct NewCluster {
    /// The cluster's name
    #[arg(long, default_value = "cluster", value_parser = cluster_name)]
    name: String,
    /// For two nodes: notice a lost node 3 seconds sooner, but fence a node after a network outage of only 2 seconds
    #[arg(long)]
    short_consensus: bool,
    /// The nodes; add addresses, one for each link, if the names can't be resolved
    #[arg(required = true, value_name = "NODE[=ADDRESS[,ADDRESS...]]")]
    pub(in crate::cluster) nodes: Vec<Node>,
}

impl NewCluster {
    pub(in crate::cluster) fn configuration(&self) -> Result<Section, CommandError> {
        node::check(&self.nodes).map_err(usage)?;
        let usual = Section::new(&self.name, &self.nodes);
        if !self.short_consensus {
            return Ok(usual);
        }
        if self.nodes.len() != 2 {
            let problem =
                "--short-consensus is only for two nodes: with more, healthy nodes could drop out when another one fails";
            return Err(CommandError::new(status::USAGE, problem));
        }
        Ok(usual.with_consensus_of_pair())
    }

    pub(super) fn create(&self, machines: &Machines, socket: &SocketArg, is_dry_run: bool) -> Result<(), CommandError> {
        let configuration = self.configuration()?.to_string();
        let own = machines.own_node(&self.nodes)?;
        let hosts = Vec::from_iter(self.nodes.iter().map(|node| Host {
            name: node.name.clone(),
            node: node.clone(),
            is_here: node == own,
        }));
        let key = check_and_choose_key(&hosts, &self.nodes, &configuration)?;
        install(&Files { configuration, key }, &Vec::from_iter(hosts.iter().map(Host::folder)), is_dry_run)?;
        Daemons { hosts: &hosts, has_device: false, is_dry_run }.start_now_and_at_boot(&Steering::of(socket))?;
        if is_dry_run {
            return Ok(());
        }
        print_line(&format!(
            "The cluster runs on {}. Next: add fence devices, because no resource starts without them",
            names(&hosts)
        ))
    }
}

/// Fails unless all hosts are free. The key of an interrupted call is kept, because corosync may already run with it.
fn check_and_choose_key(hosts: &[Host], nodes: &[Node], configuration: &str) -> Result<Vec<u8>, CommandError> {
    let (mut obstacles, mut keys) = (Vec::new(), Vec::new());
    for (host, setup) in inspect(hosts)? {
        obstacles.extend(host.address_problems(nodes)?);
        match host.configuration_in_use()? {
            Some(text) if text != configuration => obstacles.push(host.belongs_to_another_cluster(&setup)),
            Some(_) => {
                keys.push(host.folder().read()?.key);
                obstacles.extend(host.obstacles_to_start(&setup, true));
            }
            None => obstacles.extend(host.obstacles_to_start(&setup, false)),
        }
    }
    keys.dedup();
    if keys.len() > 1 {
        obstacles.push(
            "the machines already have this corosync.conf, but different keys. Run 'pengine cluster propagate' on the one whose key is to stay"
                .to_owned(),
        );
    }
    refuse_if_any(obstacles)?;
    keys.pop().map_or_else(new_key, Ok)
}

/// Checks that corosync.conf can hold this cluster name.
fn cluster_name(text: &str) -> Result<String, String> {
    let is_word =
        !text.is_empty() && !text.contains(|sign: char| sign.is_whitespace() || sign.is_control() || "{}#".contains(sign));
    if is_word { Ok(text.to_owned()) } else { Err("a cluster name must be one word without braces and '#'".to_owned()) }
}
