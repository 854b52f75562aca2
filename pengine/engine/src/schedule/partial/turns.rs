//! The turns in which the top-level resources of a cluster get their nodes, and the load of the nodes before each turn.

use std::collections::BTreeSet;

use crate::model::{Loads, NodeId, Tie, Turn};

/// The turns of all configured resources.
#[derive(Debug, Clone)]
pub(super) struct Turns {
    all: Vec<Turn>,
    /// A Fenwick tree of the added loads. It gives and changes the sum before a turn in logarithmic time.
    sums: Vec<Loads>,
    /// The turns that depend on the load.
    with_ties: BTreeSet<usize>,
    node_names: Vec<String>,
}

impl Turns {
    /// Creates turns in which nothing happens.
    pub fn new(count: usize, node_names: Vec<String>) -> Self {
        let sums = vec![vec![0; node_names.len()]; count];
        Self { all: vec![Turn::default(); count], sums, with_ties: BTreeSet::new(), node_names }
    }

    /// Rearranges the turns: each new one is an old one, or one in which nothing happens. Returns nothing if that changes the load
    /// before any of the old ones.
    pub fn rearrange(&mut self, origins: &[Option<usize>]) -> Option<()> {
        if origins.iter().copied().eq((0..self.all.len()).map(Some)) {
            return Some(());
        }
        if !origins.iter().flatten().is_sorted_by(|earlier, later| earlier < later) {
            return None;
        }
        let mut old = std::mem::take(&mut self.all);
        *self = Self::new(origins.len(), std::mem::take(&mut self.node_names));
        for (number, origin) in origins.iter().enumerate() {
            self.replace(number, origin.and_then(|origin| old.get_mut(origin)).map(std::mem::take).unwrap_or_default());
        }
        old.iter().all(|dropped| dropped.added.iter().all(|&(_, load)| load == 0)).then_some(())
    }

    pub fn node_name(&self, node: NodeId) -> &str {
        &self.node_names[node.index()]
    }

    pub fn replace(&mut self, number: usize, turn: Turn) {
        let mut at = number;
        while let Some(sum) = self.sums.get_mut(at) {
            exchange(sum, &self.all[number].added, &turn.added);
            at |= at + 1;
        }
        if turn.ties.is_empty() {
            self.with_ties.remove(&number);
        } else {
            self.with_ties.insert(number);
        }
        self.all[number] = turn;
    }

    fn loads_before(&self, number: usize) -> Loads {
        let mut loads = vec![0; self.node_names.len()];
        let mut end = number;
        while end > 0 {
            loads.iter_mut().zip(&self.sums[end - 1]).for_each(|(load, more)| *load += more);
            end &= end - 1;
        }
        loads
    }

    /// Returns what other turns add before each of these, and after the last one.
    pub fn loads_between(&self, numbers: &[usize]) -> Vec<Loads> {
        let starts = [0].into_iter().chain(numbers.iter().map(|number| number + 1));
        let ends = numbers.iter().copied().chain([self.all.len()]);
        let added = |(start, end)| self.loads_before(end).iter().zip(self.loads_before(start)).map(|(a, b)| a - b).collect();
        starts.zip(ends).map(added).collect()
    }

    /// Whether new turns add the same loads as those with these numbers.
    pub fn add_the_same(&self, numbers: &[usize], new: &[Turn]) -> bool {
        numbers.iter().zip(new).all(|(&number, turn)| self.all[number].added == turn.added)
    }

    /// Returns the other turns in which a tie ends differently if new turns replace those with these numbers. The first one is certain. The
    /// later ones are a guess, because they depend on what the first one does instead.
    pub fn with_other_winners(&self, numbers: &[usize], new: &[Turn]) -> Vec<usize> {
        let mut found = Vec::new();
        let mut difference = vec![0; self.node_names.len()];
        let ends = numbers.iter().copied().skip(1).chain([self.all.len()]);
        for ((&number, turn), end) in numbers.iter().zip(new).zip(ends) {
            exchange(&mut difference, &self.all[number].added, &turn.added);
            for &other in self.with_ties.range(number + 1..end) {
                if difference.iter().all(|&more| more == 0) {
                    break;
                }
                let Some(winner) = self.other_winner(other, &difference) else { continue };
                found.push(other);
                if let added @ [(_, count)] = &self.all[other].added[..] {
                    exchange(&mut difference, added, &[(winner, *count)]);
                }
            }
        }
        found
    }

    /// Returns the first node that wins a tie of this turn only with the changed loads (PLACE-61).
    fn other_winner(&self, number: usize, difference: &Loads) -> Option<NodeId> {
        let before = self.loads_before(number);
        let winner = |tie: &Tie| {
            let rank = |&&(node, added): &&(NodeId, i32)| {
                (before[node.index()] + difference[node.index()] + added, tie.current != Some(node), self.node_name(node))
            };
            tie.nodes.iter().min_by_key(rank).map(|&(node, _)| node)
        };
        self.all[number].ties.iter().find_map(|tie| winner(tie).filter(|&node| node != tie.winner))
    }
}

/// Takes old loads away, and adds new ones.
fn exchange(loads: &mut Loads, old: &[(NodeId, i32)], new: &[(NodeId, i32)]) {
    old.iter().for_each(|(node, count)| loads[node.index()] -= count);
    new.iter().for_each(|(node, count)| loads[node.index()] += count);
}
