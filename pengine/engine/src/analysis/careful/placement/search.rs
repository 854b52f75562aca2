//! Leaves the healthy units where they are, and places the others. One that fits nowhere may push smaller ones to other nodes.

use std::cmp::Reverse;

use super::layout::Layout;
use super::units::{Fleet, Unit};
use crate::analysis::record::FAILED_START;
use crate::cib::Score;
use crate::model::{NodeId, PinReason};

/// How often one search may test whether something fits, before it stops pushing.
const BUDGET: usize = 60_000;
/// How many units may leave a node for one.
const MOST_PUSHED: usize = 5;
/// They are chosen among so many of the node's units.
const MOST_GUESTS: usize = 10;
/// How many such choices of each size are tried.
const MOST_CHOICES: usize = 30;
/// A unit that is pushed may push others in turn.
const DEPTH: usize = 2;

/// How a search goes about it.
#[derive(Debug, Clone, Copy)]
pub(super) struct Tactic {
    /// Of equally good nodes it takes the fullest.
    pub packs: bool,
    /// The units with the best claim come first, and not those that are hard to place.
    pub by_claim: bool,
    pub moves_healthy: bool,
    /// It may go against preferences that aren't infinite.
    pub is_relaxed: bool,
}

struct Search<'f> {
    layout: Layout<'f>,
    units: &'f [Unit],
    tactic: Tactic,
    /// The sum of each capacity on the available nodes.
    totals: Vec<i64>,
    sizes: Vec<i64>,
    least_scores: Vec<Score>,
    tests: usize,
    /// The changes so far, each with the unit's former node.
    journal: Vec<(usize, Option<NodeId>)>,
}

pub(super) fn search<'f>(fleet: &'f Fleet<'f>, tactic: Tactic) -> Layout<'f> {
    let available = || fleet.cluster.nodes.ids().filter(|&node| fleet.cluster[node].is_available());
    let totals =
        Vec::from_iter((0..fleet.capacities.len()).map(|at| available().map(|node| fleet.rooms[node.index()][at].max(0)).sum()));
    let least_score = |unit: &Unit| {
        Some(unit.least_score()).filter(|&least| !tactic.is_relaxed || least == Score::INFINITY).unwrap_or_default()
    };
    let mut search = Search {
        layout: Layout::empty(fleet),
        units: &fleet.units,
        tactic,
        sizes: fleet.units.iter().map(|unit| size(&unit.needs, &totals)).collect(),
        least_scores: fleet.units.iter().map(least_score).collect(),
        totals,
        tests: 0,
        journal: Vec::new(),
    };
    let homeless = search.keep_healthy();
    search.place_all(homeless);
    search.finish()
}

/// One number for amounts of several capacities: the sum of their shares, in millionths.
fn size(amounts: &[i64], totals: &[i64]) -> i64 {
    amounts
        .iter()
        .zip(totals)
        .map(|(amount, total)| amount.saturating_mul(1_000_000) / total.max(&1))
        .fold(0, i64::saturating_add)
}

impl<'f> Search<'f> {
    /// The node of a healthy unit that has no reason of its own to leave.
    fn home(&self, unit: usize) -> Option<NodeId> {
        self.units[unit].home.filter(|&home| self.allows(unit, home))
    }

    fn allows(&self, unit: usize, node: NodeId) -> bool {
        self.units[unit].score(node) >= Some(self.least_scores[unit])
    }

    fn nodes_for(&self, unit: usize, closed: &[NodeId]) -> Vec<NodeId> {
        self.layout
            .fleet
            .cluster
            .node_order
            .iter()
            .copied()
            .filter(|node| self.allows(unit, *node) && !closed.contains(node))
            .collect()
    }

    /// Returns the units that need another node.
    fn keep_healthy(&mut self) -> Vec<usize> {
        let mut all = Vec::from_iter(0..self.units.len());
        // If they no longer fit together, those are left over that are easiest to move.
        all.sort_by_key(|&at| (self.units[at].is_free_to_move(), self.units[at].migrates, Reverse(self.sizes[at])));
        all.retain(|&unit| {
            let Some(home) = self.home(unit) else { return true };
            let fits = self.layout.fits(unit, home, &[]);
            self.layout.put(unit, fits.then_some(home));
            !fits && self.tactic.moves_healthy
        });
        all
    }

    fn place_all(&mut self, mut homeless: Vec<usize>) {
        homeless.sort_by_cached_key(|&at| {
            let unit = &self.units[at];
            let choices = self.nodes_for(at, &[]).into_iter().filter(|&node| self.layout.fits(at, node, &[])).count();
            (
                Reverse(self.tactic.by_claim.then_some((unit.priority, unit.planned.is_some()))),
                choices > 1,
                Reverse(self.sizes[at]),
            )
        });
        for &unit in &homeless {
            let ways = [false].into_iter().chain(self.tactic.moves_healthy.then_some(true));
            let mut ways = ways.flat_map(|moves_healthy| (0..=DEPTH).map(move |depth| (depth, moves_healthy)));
            _ = self.has_room_in_all(unit) && ways.any(|(depth, moves_healthy)| self.insert(unit, depth, moves_healthy, &[]));
        }
    }

    fn has_room_in_all(&self, unit: usize) -> bool {
        let cluster = self.layout.fleet.cluster;
        let free = |at: usize| {
            cluster.nodes.ids().filter(|&node| cluster[node].is_available()).map(move |node| self.layout.free(node)[at].max(0))
        };
        self.units[unit].needs.iter().enumerate().all(|(at, &need)| need <= free(at).sum())
    }

    /// Uses the room that pushing has left, as the next decision would.
    fn finish(mut self) -> Layout<'f> {
        for (at, unit) in self.units.iter().enumerate() {
            let node = self.layout.node(at);
            let may_move = self.home(at).is_none() || unit.wants_to_move() || node.is_some() && node != unit.home;
            let best = may_move.then(|| self.best_node(at, &[])).flatten();
            if let Some(best) = best.filter(|&best| unit.score(best) > node.and_then(|node| unit.score(node))) {
                self.layout.put(at, Some(best));
            }
        }
        for (at, unit) in self.units.iter().enumerate() {
            let Some(home) = self.home(at).filter(|&home| self.layout.node(at) != Some(home) && !unit.wants_to_move()) else {
                continue;
            };
            let rank = |other: &usize| (self.units[*other].home != Some(home), unit.partners.contains(other), self.sizes[*other]);
            let winner = self.layout.guests(home).max_by_key(rank).and_then(|other| self.units[other].leaves.first());
            let cluster = self.layout.fleet.cluster;
            self.layout.reasons.extend(winner.map(|&leaf| (at, PinReason::MakesRoom(cluster[cluster.top_of(leaf)].id.clone()))));
        }
        self.layout
    }

    fn best_node(&mut self, unit: usize, closed: &[NodeId]) -> Option<NodeId> {
        let nodes = self.nodes_for(unit, closed);
        self.tests += nodes.len();
        nodes.into_iter().filter(|&node| self.layout.fits(unit, node, &[])).min_by_key(|&node| {
            let free = size(self.layout.free(node), &self.totals);
            (
                Reverse(self.units[unit].score(node)),
                if self.tactic.packs { free } else { free.saturating_neg() },
                self.units[unit].planned != Some(node),
            )
        })
    }

    fn put(&mut self, unit: usize, node: Option<NodeId>) {
        self.journal.push((unit, self.layout.node(unit)));
        self.layout.put(unit, node);
    }

    /// Gives a unit a node. Nothing healthy is pushed to a node of the same chain, so the moves never wait for each other.
    fn insert(&mut self, unit: usize, depth: usize, moves_healthy: bool, closed: &[NodeId]) -> bool {
        // One that runs nowhere holds no room that another one could wait for.
        let is_down = self.units[unit].leaves.iter().all(|&leaf| self.layout.fleet.cluster.healthy_node(leaf).is_none());
        if let Some(node) = self.best_node(unit, if is_down { &[] } else { closed }) {
            self.put(unit, Some(node));
            return true;
        }
        let Some(depth) = depth.checked_sub(1) else { return false };
        // Attempts that move nothing healthy must leave steps for the others.
        let budget = if moves_healthy { 3 * BUDGET } else { BUDGET };
        for count in 1..=MOST_PUSHED {
            let choices = if self.tests < budget { self.choices(unit, count, moves_healthy, closed) } else { Vec::new() };
            for (node, pushed) in choices {
                let (mark, closed) = (self.journal.len(), [closed, &[node]].concat());
                pushed.iter().for_each(|&other| self.put(other, None));
                self.put(unit, Some(node));
                if pushed.iter().all(|&other| self.insert(other, depth, moves_healthy, &closed)) {
                    return true;
                }
                self.journal.drain(mark..).rev().for_each(|(unit, node)| self.layout.put(unit, node));
            }
        }
        false
    }

    /// The nodes on which a unit fits once so many others have left, with these others. The cheapest come first.
    fn choices(&mut self, unit: usize, count: usize, moves_healthy: bool, closed: &[NodeId]) -> Vec<(NodeId, Vec<usize>)> {
        let mut found = Vec::new();
        for node in self.nodes_for(unit, closed) {
            let guests = self.pushable(unit, node, moves_healthy && !self.has_failed_to_start(unit, node));
            for set in (0..1_u32 << guests.len()).filter(|set| set.count_ones() as usize == count) {
                let pushed =
                    Vec::from_iter(guests.iter().enumerate().filter(|(at, _)| set >> at & 1 == 1).map(|(_, &guest)| guest));
                self.tests += 1;
                found.extend(self.layout.fits(unit, node, &pushed).then_some((node, pushed)));
            }
        }
        found.sort_by_cached_key(|(node, pushed)| {
            let healthy = || pushed.iter().filter(|&&other| self.home(other) == Some(*node));
            let bulk = pushed.iter().map(|&other| self.sizes[other].saturating_pow(2)).fold(0, i64::saturating_add);
            (
                healthy().filter(|&&other| !self.units[other].migrates).count(),
                healthy().count(),
                Reverse(self.units[unit].score(*node)),
                bulk,
            )
        });
        found.truncate(MOST_CHOICES);
        found
    }

    /// Whether room on a node would probably be made in vain. Healthy units would move for that each time the failure expires.
    fn has_failed_to_start(&self, unit: usize, node: NodeId) -> bool {
        let cluster = self.layout.fleet.cluster;
        let mut records = cluster[node].attributes.iter().filter_map(|(name, _)| name.strip_prefix(FAILED_START));
        records.any(|primitive| self.units[unit].leaves.iter().any(|&leaf| cluster[leaf].xml_id == primitive))
    }

    /// The units that might leave a node for another one: its partners, and then the largest that are easier to place.
    fn pushable(&self, unit: usize, node: NodeId, moves_healthy: bool) -> Vec<usize> {
        let is_partner = |other: usize| self.units[unit].partners.contains(&other);
        let choices = |at: usize| self.units[at].scores.iter().flatten().count().saturating_sub(self.units[at].partners.len());
        let is_easier =
            |other: usize| self.sizes[other] > 0 && (self.sizes[other] < self.sizes[unit] || choices(other) > choices(unit));
        let may_move = |other: usize| self.home(other) != Some(node) || moves_healthy && self.units[other].is_free_to_move();
        let mut guests =
            Vec::from_iter(self.layout.guests(node).filter(|&other| may_move(other) && (is_partner(other) || is_easier(other))));
        guests.sort_by_key(|&other| (!is_partner(other), self.sizes[other] > self.sizes[unit], Reverse(self.sizes[other])));
        guests.truncate(MOST_GUESTS);
        guests
    }
}
