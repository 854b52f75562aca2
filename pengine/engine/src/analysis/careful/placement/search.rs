//! Finds free room for an instance. If there is none, it pushes smaller instances to other nodes.

use std::cmp::Reverse;

use super::fleet::{Fleet, UnitKind};
use super::ledger::Ledger;
use crate::cib::{PlacementStrategy, Score};
use crate::model::NodeId;

/// How often one search may test whether something fits, before it stops pushing.
const BUDGET: usize = 60_000;
/// How many instances may leave a node for one.
const MOST_PUSHED: usize = 5;
/// They are chosen among so many of the node's instances.
const MOST_GUESTS: usize = 10;
/// How many such choices of each size are tried.
const MOST_CHOICES: usize = 30;
/// An instance that is pushed may push others in turn.
const DEPTH: usize = 2;

/// Which one of equally good nodes an instance takes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Filling {
    Emptiest,
    FewestResources,
    First,
    Fullest,
}

impl Filling {
    /// That of the cluster's placement strategy.
    pub fn of(fleet: &Fleet<'_>) -> Self {
        match fleet.cluster.options.placement_strategy {
            PlacementStrategy::Balanced => Self::Emptiest,
            PlacementStrategy::Minimal => Self::First,
            PlacementStrategy::Default | PlacementStrategy::Utilization => Self::FewestResources,
        }
    }
}

/// The best node with room for an instance. An infinite score goes before the spreading, and that before any other score.
pub(super) fn best_node(
    ledger: &Ledger<'_>,
    instance: usize,
    filling: Filling,
    is_open: impl Fn(NodeId) -> bool,
) -> Option<NodeId> {
    let rank = |&node: &NodeId| {
        let (score, free) = (ledger.score(instance, node), ledger.fleet.size(ledger.free(node)));
        let load = ledger.fleet.other_loads[node.index()] + ledger.guests(node).len();
        let fill = match filling {
            Filling::Emptiest => (free.saturating_neg(), load),
            Filling::FewestResources => (0, load),
            Filling::First => (0, 0),
            Filling::Fullest => (free, 0),
        };
        (
            score != Some(Score::INFINITY),
            ledger.crowd(instance, node),
            Reverse(score),
            !ledger.unit(instance).is_active_on(node),
            fill,
        )
    };
    ledger.fleet.nodes.iter().copied().filter(|&node| ledger.fits(instance, node, &[]) && is_open(node)).min_by_key(rank)
}

pub(super) struct Search<'l, 'f> {
    ledger: &'l mut Ledger<'f>,
    filling: Filling,
    tests: usize,
    /// The instance that has been ordered to move. It may also push instances that are no easier to place.
    forced: Option<usize>,
}

impl<'l, 'f> Search<'l, 'f> {
    pub fn new(ledger: &'l mut Ledger<'f>, filling: Filling) -> Self {
        Self { ledger, filling, tests: 0, forced: None }
    }

    /// Gives a waiting instance a node for all of its parts, or changes nothing.
    pub fn place(&mut self, instance: usize, moves_healthy: bool) {
        let mark = self.ledger.mark();
        self.ledger.evict(instance);
        if !(self.has_room_in_all(instance) && self.insert_gently(instance, moves_healthy, &[])) {
            self.ledger.undo(mark);
        }
    }

    /// Moves an instance to a node that is not closed, or changes nothing.
    pub fn force(&mut self, instance: usize, closed: &[NodeId]) -> bool {
        let (mark, from) = (self.ledger.mark(), self.ledger.node(instance));
        self.ledger.put(instance, None);
        self.forced = Some(instance);
        // A swap with those that it pushes comes last, because the moves then wait for each other (NODE-71).
        for taken in [from.as_slice(), &[]] {
            for count in 1..=MOST_PUSHED {
                let choices = self.choices(instance, count, self.ledger.unit(instance).may_displace, closed);
                if choices.iter().any(|(node, pushed)| self.push(instance, (*node, pushed), DEPTH - 1, true, taken)) {
                    return true;
                }
            }
        }
        self.ledger.undo(mark);
        false
    }

    /// Tries the ways that disturb least first.
    fn insert_gently(&mut self, instance: usize, moves_healthy: bool, closed: &[NodeId]) -> bool {
        let may_displace = moves_healthy && self.ledger.unit(instance).may_displace;
        (0..=DEPTH).any(|depth| self.insert(instance, depth, false, closed))
            || may_displace && (1..=DEPTH).any(|depth| self.insert(instance, depth, true, closed))
    }

    fn has_room_in_all(&self, instance: usize) -> bool {
        let free = |at: usize| self.ledger.fleet.nodes.iter().map(|&node| self.ledger.free(node)[at].max(0)).sum();
        self.ledger.get(instance).needs.iter().enumerate().all(|(at, &need)| need <= free(at))
    }

    /// Gives an instance a node. Nothing healthy is pushed to a node of the same chain, so the moves never wait for each other.
    fn insert(&mut self, instance: usize, depth: usize, moves_healthy: bool, closed: &[NodeId]) -> bool {
        // One that runs nowhere holds no room that another one could wait for.
        let is_down = !self.ledger.unit(instance).homes.iter().any(|home| home.is_healthy);
        self.tests += self.ledger.fleet.nodes.len();
        if let Some(node) = best_node(self.ledger, instance, self.filling, |node| is_down || !closed.contains(&node)) {
            self.ledger.put(instance, Some(node));
            return true;
        }
        let Some(depth) = depth.checked_sub(1) else { return false };
        // Attempts that move nothing healthy must leave steps for the others.
        let budget = if moves_healthy { 3 * BUDGET } else { BUDGET };
        for count in 1..=MOST_PUSHED {
            let choices = if self.tests < budget { self.choices(instance, count, moves_healthy, closed) } else { Vec::new() };
            if choices.iter().any(|(node, pushed)| self.push(instance, (*node, pushed), depth, moves_healthy, closed)) {
                return true;
            }
        }
        false
    }

    fn push(
        &mut self,
        instance: usize,
        (node, pushed): (NodeId, &[usize]),
        depth: usize,
        moves_healthy: bool,
        closed: &[NodeId],
    ) -> bool {
        let (mark, closed) = (self.ledger.mark(), [closed, &[node]].concat());
        let displaces = pushed.iter().any(|&other| self.ledger.is_active(other));
        for &other in pushed {
            self.ledger.put(other, None);
        }
        self.ledger.put(instance, Some(node));
        let has_worked = pushed.iter().all(|&other| self.insert(other, depth, moves_healthy, &closed));
        if has_worked {
            self.ledger.has_displaced |= displaces;
        } else {
            self.ledger.undo(mark);
        }
        has_worked
    }

    /// The nodes on which an instance fits once so many others have left, with these others. The cheapest come first.
    fn choices(&mut self, instance: usize, count: usize, moves_healthy: bool, closed: &[NodeId]) -> Vec<(NodeId, Vec<usize>)> {
        let (ledger, mut found) = (&*self.ledger, Vec::new());
        for &node in ledger.fleet.nodes.iter().filter(|&&node| !closed.contains(&node) && ledger.admits(instance, node)) {
            // Room would probably be made in vain, and again each time that the failure expires.
            let moves_healthy = moves_healthy && !ledger.unit(instance).failed_starts.contains(&node);
            let guests = pushable(ledger, instance, node, moves_healthy, self.forced == Some(instance));
            for set in (0..1_u32 << guests.len()).filter(|set| set.count_ones() as usize == count) {
                let pushed =
                    Vec::from_iter(guests.iter().enumerate().filter(|(at, _)| set >> at & 1 == 1).map(|(_, &guest)| guest));
                self.tests += 1;
                found.extend(ledger.fits(instance, node, &pushed).then_some((node, pushed)));
            }
        }
        found.sort_by_cached_key(|(node, pushed)| {
            let active = || pushed.iter().filter(|&&other| ledger.is_active(other));
            let restarts = active().filter(|&&other| !ledger.unit(other).migrates).count();
            let bulk = pushed.iter().map(|&other| ledger.size(other).saturating_pow(2)).fold(0, i64::saturating_add);
            (restarts, active().count(), ledger.crowd(instance, *node), Reverse(ledger.score(instance, *node)), bulk)
        });
        found.truncate(MOST_CHOICES);
        found
    }
}

/// The instances that might leave a node for another one: its partners, and then the largest that are easier to place.
fn pushable(ledger: &Ledger<'_>, instance: usize, node: NodeId, moves_healthy: bool, is_forced: bool) -> Vec<usize> {
    let mut guests = Vec::from_iter(ledger.guests(node).filter(|&other| may_move(ledger, other, node, moves_healthy)));
    if guests.is_empty() {
        return guests;
    }
    let (rivals, size) = (Vec::from_iter(ledger.rivals(ledger.get(instance).unit, node)), ledger.size(instance));
    let choices =
        |at: usize| ledger.unit(at).parts[0].scores.open_nodes(ledger.fleet).saturating_sub(ledger.unit(at).partners.len());
    let is_easier =
        |other: usize| ledger.size(other) > 0 && (is_forced || ledger.size(other) < size || choices(other) > choices(instance));
    guests.retain(|&other| rivals.contains(&other) || is_easier(other));
    guests.sort_by_key(|&other| (!rivals.contains(&other), ledger.size(other) > size, Reverse(ledger.size(other))));
    guests.truncate(MOST_GUESTS);
    guests
}

/// A stored assignment counts as a healthy instance. Otherwise the result would depend on which starts have begun.
fn may_move(ledger: &Ledger<'_>, instance: usize, node: NodeId, moves_healthy: bool) -> bool {
    let unit = ledger.unit(instance);
    if unit.kind == UnitKind::Reserved || ledger.score(instance, node) == Some(Score::INFINITY) {
        return false;
    }
    ledger.home(instance).is_none_or(|home| {
        let is_disruptive = home.is_starting || home.is_primary || unit.is_ordered_first || unit.min_available > 0;
        moves_healthy && !home.is_fixed && !(home.is_active && is_disruptive)
    })
}
