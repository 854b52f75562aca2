//! What a world is made of.

use std::cell::Cell;

use pengine::{Cib, crm_language};
use pengine_node::term::NodeId;
use pengine_testing::unclean::{NODE_IDS, NODE_NAMES};

use super::remotes::REMOTES;
use super::world::World;

/// How corosync finds a quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Quorum {
    /// More than half of the nodes have it.
    Majority,
    /// `two_node`: a node keeps it alone, once it has met the other (NODE-48).
    TwoNode,
    /// A quorum device gives it to one of two halves, up to this many milliseconds after the new members (NODE-44).
    Device(u64),
}

/// The machines of a cluster, and the settings of their corosync.
#[derive(Debug, Clone, Copy)]
pub struct Site {
    /// The nodes are `n1`, `n2` and so on, with the numbers 1, 2 and so on. [`with_real_names`] gives them other names and ids.
    pub nodes: u32,
    pub token_ms: u64,
    pub quorum: Quorum,
    /// The timeout of the machines' watchdogs, if they have any.
    pub watchdog_ms: Option<u64>,
    /// sbd without disks feeds them, and not the daemon.
    pub has_sbd: bool,
    /// They take this much longer than they claim, in milliseconds. That has the same effect as a wait that is so much too short.
    pub watchdog_lag_ms: u64,
    /// How long a machine takes to come back after a reboot. None if it stays off.
    pub boot_ms: Option<u64>,
    /// With a seed, agents, disks and daemons take random times. Without one, each action of an agent takes 20 ms.
    pub seed: Option<u64>,
    /// The machines of the module `remotes` exist.
    pub has_remotes: bool,
    /// The only daemon runs without corosync.
    pub is_standalone: bool,
}

impl Site {
    /// So many nodes with corosync's defaults.
    pub fn of(nodes: u32) -> Self {
        let quorum = if nodes == 2 { Quorum::TwoNode } else { Quorum::Majority };
        Self {
            nodes,
            token_ms: 3_000,
            quorum,
            watchdog_ms: None,
            has_sbd: false,
            watchdog_lag_ms: 0,
            boot_ms: Some(15_000),
            seed: None,
            has_remotes: false,
            is_standalone: false,
        }
    }

    pub fn consensus_ms(&self) -> u64 {
        self.token_ms * 6 / 5
    }

    /// How long corosync delivers nothing after a node has failed (NODE-43).
    pub fn pause_ms(&self) -> u64 {
        self.token_ms + self.consensus_ms()
    }

    /// A world whose machines are off, and have this configuration on their disks. It is in the crm language, or XML.
    pub fn off(self, configuration: &str) -> World {
        World::new(self, xml_of(configuration))
    }

    /// A world whose machines were booted together a minute ago.
    pub fn running(self, configuration: &str) -> World {
        let mut world = self.off(configuration);
        world.nodes().for_each(|node| world.boot(node));
        world.run_for(60_000);
        world
    }
}

/// A configuration as XML.
pub fn xml_of(configuration: &str) -> String {
    if configuration.starts_with('<') {
        return configuration.to_owned();
    }
    let (cib, _) = crm_language::parse(configuration).unwrap();
    Cib::parse(cib.to_xml()).unwrap().to_xml()
}

thread_local! {
    /// Changes and configurations name nodes before there is a world that could know this.
    static HAS_REAL_NAMES: Cell<bool> = const { Cell::new(false) };
}

/// Plays with the names and ids of a real site. The trace still says `n1`.
pub fn with_real_names<T>(play: impl FnOnce() -> T) -> T {
    HAS_REAL_NAMES.set(true);
    let result = play();
    HAS_REAL_NAMES.set(false);
    result
}

/// The name of a node.
pub fn name(node: u32) -> String {
    if let Some((_, name, _)) = REMOTES.into_iter().find(|(number, ..)| *number == node) {
        return name.to_owned();
    }
    if HAS_REAL_NAMES.get() { NODE_NAMES[node as usize - 1].to_owned() } else { format!("n{node}") }
}

/// The id that corosync has for a node.
pub fn node_id(node: u32) -> NodeId {
    NodeId(if HAS_REAL_NAMES.get() { NODE_IDS[node as usize - 1] } else { node })
}

/// The number of a node.
pub fn number(name: &str) -> u32 {
    let mut known = (1..).zip(NODE_NAMES).chain(REMOTES.map(|(number, name, _)| (number, name)));
    known.find(|(_, known)| *known == name).map_or_else(|| name.trim_start_matches('n').parse().unwrap(), |(number, _)| number)
}
