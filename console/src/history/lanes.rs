//! The lanes of the timeline: for each service, the stretches in which it stayed where it was.
//!
//! Time goes in steps. Step 0 is the time before the first entry, and each entry begins the next step.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;

use crate::past::{Entry, Nodes, Places};

/// A service with more nodes only says how many it has.
const NAMED: usize = 3;

/// The past of one service.
#[derive(Debug)]
pub(super) struct Lane<'p> {
    pub(super) service: &'p str,
    /// There are none while the service doesn't exist, or its state is unknown.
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
    /// The only node, or else the only one where the service is promoted.
    pub(super) fn main_node(&self) -> Option<&str> {
        let mut candidates = self.nodes.iter().filter(|(_, is_promoted)| **is_promoted || self.nodes.len() == 1);
        candidates.next().filter(|_| candidates.next().is_none()).map(|(node, _)| node.as_str())
    }

    /// The text for a bar with room for so many letters. If all nodes don't fit, it names the main one or counts them.
    pub(super) fn label(&self, room: usize) -> String {
        let short = match self.main_node() {
            Some(node) if self.nodes.len() > 1 => format!("★ {node} +{}", self.nodes.len() - 1),
            Some(node) => node.to_owned(),
            None => format!("{} nodes", self.nodes.len()),
        };
        let fitting = [&self.text("★"), &short].into_iter().find(|text| text.chars().count() <= room).cloned();
        fitting.unwrap_or_else(|| short.chars().take(room.saturating_sub(1)).chain(['…']).collect())
    }

    /// Where the service runs, such as "alice ★, bob". `promoted` follows the nodes with that role, which come first.
    pub(super) fn text(&self, promoted: &str) -> String {
        let with_role =
            |wanted: bool| self.nodes.iter().filter(move |(_, is_promoted)| **is_promoted == wanted).map(|(node, _)| node);
        let mut names: Vec<String> = with_role(true).take(NAMED).map(|node| format!("{node} {promoted}")).collect();
        match self.nodes.len() {
            0 => names.push("stopped".to_owned()),
            1..=NAMED => names.extend(with_role(false).cloned()),
            all if names.is_empty() => names.push(format!("{all} nodes")),
            all => names.push(format!("{} more", all - names.len())),
        }
        names.join(", ")
    }
}
