//! The lanes of the timeline: for each service, the stretches in which it stayed where it was.
//!
//! Time goes in steps. Step 0 is the time before the first entry, and each entry begins the next step.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;

use pengine::report::lists::listed;

use crate::past::{Entry, Nodes, Places, Presence};

/// A service with more nodes only says how many it has.
const NAMED: usize = 3;

/// The past of one service.
#[derive(Debug)]
pub(super) struct Lane<'p> {
    pub(super) service: &'p str,
    /// There are none while the service doesn't exist, or is unmanaged on a node that is offline.
    pub(super) stretches: Vec<Stretch<'p>>,
    /// The positions of the entries that tell of its failures.
    pub(super) failures: Vec<usize>,
}

/// Steps in which a service has the same nodes and roles.
#[derive(Debug)]
pub(super) struct Stretch<'p> {
    pub(super) steps: Range<usize>,
    pub(super) nodes: &'p Nodes,
}

/// The lanes of the services whose names have a text in them. Those that have changed last come first.
pub(super) fn lanes<'p>(steps: &[&'p Places], entries: &[Entry], filter: &str) -> Vec<Lane<'p>> {
    let filter = filter.to_lowercase();
    let services: BTreeSet<&'p String> = steps.iter().flat_map(|places| places.keys()).collect();
    let wanted = services.into_iter().filter(|service| service.to_lowercase().contains(&filter));
    let mut lanes: Vec<Lane<'p>> = wanted.map(|service| Lane::of(service, steps, entries)).collect();
    lanes.sort_by_key(|lane| Reverse(lane.last_change()));
    lanes
}

impl<'p> Lane<'p> {
    fn of(service: &'p str, steps: &[&'p Places], entries: &[Entry]) -> Self {
        let mut stretches: Vec<Stretch<'p>> = Vec::new();
        for (step, nodes) in steps.iter().enumerate().filter_map(|(step, places)| Some((step, places.get(service)?))) {
            match stretches.last_mut() {
                Some(last) if last.steps.end == step && last.nodes == nodes => last.steps.end += 1,
                _ => stretches.push(Stretch { steps: step..step + 1, nodes }),
            }
        }
        let failures = entries.iter().enumerate().filter(|(_, entry)| entry.failed.contains(service)).map(|(at, _)| at);
        Self { service, stretches, failures: failures.collect() }
    }

    /// The step that began with its last change or failure.
    fn last_change(&self) -> usize {
        self.stretches.last().map_or(0, |last| last.steps.start).max(self.failures.last().map_or(0, |at| at + 1))
    }
}

impl Stretch<'_> {
    fn nodes_with(&self, wanted: Presence) -> impl Iterator<Item = &str> {
        self.nodes.iter().filter(move |(_, presence)| **presence == wanted).map(|(node, _)| node.as_str())
    }

    /// Whether the service is only on nodes that are lost and not fenced.
    pub(super) fn is_unknown(&self) -> bool {
        !self.nodes.is_empty() && self.nodes_with(Presence::Unknown).count() == self.nodes.len()
    }

    /// The only node, or else the only one where the service is promoted.
    pub(super) fn main_node(&self) -> Option<&str> {
        let only = self.nodes_with(Presence::Running).filter(|_| self.nodes.len() == 1);
        let mut candidates = self.nodes_with(Presence::Promoted).chain(only);
        candidates.next().filter(|_| candidates.next().is_none())
    }

    /// The text for a bar with room for so many letters. If all nodes don't fit, it names the main one or counts them.
    pub(super) fn label(&self, room: usize) -> String {
        let short = match self.main_node() {
            Some(node) if self.nodes.len() > 1 => format!("★ {node} +{}", self.nodes.len() - 1),
            Some(node) => node.to_owned(),
            None if self.is_unknown() => "unknown".to_owned(),
            None => format!("{} nodes", self.nodes.len()),
        };
        let fitting = [&self.text("★"), &short].into_iter().find(|text| text.chars().count() <= room).cloned();
        fitting.unwrap_or_else(|| short.chars().take(room.saturating_sub(1)).chain(['…']).collect())
    }

    /// Where the service runs, such as "alice ★, bob". `promoted` follows the nodes with that role, which come first.
    pub(super) fn text(&self, promoted: &str) -> String {
        let unknown = Vec::from_iter(self.nodes_with(Presence::Unknown));
        let mut names: Vec<String> =
            self.nodes_with(Presence::Promoted).take(NAMED).map(|node| format!("{node} {promoted}")).collect();
        match self.nodes.len() - unknown.len() {
            0 => names.extend(unknown.is_empty().then(|| "stopped".to_owned())),
            1..=NAMED => names.extend(self.nodes_with(Presence::Running).map(str::to_owned)),
            known if names.is_empty() => names.push(format!("{known} nodes")),
            known => names.push(format!("{} more", known - names.len())),
        }
        names.extend((!unknown.is_empty()).then(|| format!("unknown on {}", listed(&unknown))));
        names.join(", ")
    }
}
