//! The order in which the synapses of a transition run (SIM-101).
//!
//! Pacemaker walks over all synapses again and again, and runs those that are ready. A synapse that becomes ready after the current
//! position runs in the same walk, one before it in the next walk. Two heaps by position give the same order without walking.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use rustc_hash::FxHashMap;

use crate::model::ActionId;
use crate::plan::selection::inputs::Selection;

/// The synapses that are ready, and the inputs that the others wait for.
#[derive(Debug, Clone)]
pub(super) struct Worklist {
    /// The number of unfinished inputs of each synapse.
    waiting: Vec<usize>,
    /// The synapses that wait for each action, grouped by action.
    dependents: Vec<usize>,
    /// The index in `dependents` where the group of each action begins.
    first_dependent: Vec<usize>,
    this_walk: BinaryHeap<Reverse<usize>>,
    next_walk: BinaryHeap<Reverse<usize>>,
    position: usize,
}

impl Worklist {
    pub(super) fn new(selection: &Selection) -> Self {
        Self::of(|| selection.chosen.iter().map(|&id| selection.triggers(id)))
    }

    /// The same with further inputs, by the index of their synapse.
    pub(super) fn with_inputs(selection: &Selection, more: &FxHashMap<usize, Vec<ActionId>>) -> Self {
        let inputs = |(at, &id): (usize, &ActionId)| selection.triggers(id).chain(more.get(&at).into_iter().flatten().copied());
        Self::of(|| selection.chosen.iter().enumerate().map(inputs))
    }

    /// Builds the worklist from the inputs of each synapse.
    fn of<S: Iterator<Item = I>, I: Iterator<Item = ActionId>>(synapses: impl Fn() -> S) -> Self {
        let waiting: Vec<usize> = synapses().map(Iterator::count).collect();
        let ready = waiting.iter().enumerate().filter(|&(_, &inputs)| inputs == 0).map(|(at, _)| Reverse(at));
        let this_walk = ready.collect();
        let (first_dependent, dependents) = dependents(synapses);
        Self { this_walk, next_walk: BinaryHeap::new(), position: 0, dependents, first_dependent, waiting }
    }

    /// The next synapse that is ready.
    pub(super) fn next(&mut self) -> Option<usize> {
        if self.this_walk.is_empty() {
            std::mem::swap(&mut self.this_walk, &mut self.next_walk);
        }
        let Reverse(at) = self.this_walk.pop()?;
        self.position = at;
        Some(at)
    }

    /// Marks an action as complete for the synapses that wait for it and that `applies_to` selects.
    pub(super) fn confirm(&mut self, action: ActionId, applies_to: impl Fn(usize) -> bool) {
        let action = action.index();
        let (Some(&from), Some(&to)) = (self.first_dependent.get(action), self.first_dependent.get(action + 1)) else { return };
        for &at in self.dependents.get(from..to).unwrap_or_default() {
            let Some(waiting) = self.waiting.get_mut(at).filter(|_| applies_to(at)) else { continue };
            *waiting = waiting.saturating_sub(1);
            if *waiting == 0 {
                let walk = if at > self.position { &mut self.this_walk } else { &mut self.next_walk };
                walk.push(Reverse(at));
            }
        }
    }
}

/// Returns the start of each action's group, and the groups of waiting synapses.
fn dependents<S: Iterator<Item = I>, I: Iterator<Item = ActionId>>(synapses: impl Fn() -> S) -> (Vec<usize>, Vec<usize>) {
    let inputs = || synapses().enumerate().flat_map(|(at, inputs)| inputs.map(move |input| (input.index(), at)));
    let actions = inputs().map(|(input, _)| input + 1).max().unwrap_or(0);
    let mut first = vec![0; actions + 1];
    inputs().for_each(|(input, _)| first[input + 1] += 1);
    (0..actions).for_each(|at| first[at + 1] += first[at]);
    let (mut next, mut dependents) = (first.clone(), vec![0; first[actions]]);
    for (input, at) in inputs() {
        dependents[next[input]] = at;
        next[input] += 1;
    }
    (first, dependents)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn later_nodes_that_become_ready_are_handled_in_the_same_walk() {
        let waits_for: [&[usize]; 5] = [&[2], &[], &[1], &[0], &[98]];
        let mut worklist = Worklist::of(|| waits_for.iter().map(|inputs| inputs.iter().map(|&input| ActionId::new(input))));
        let mut fired = Vec::new();
        while let Some(at) = worklist.next() {
            fired.push(at);
            worklist.confirm(ActionId::new(at), |_| true);
        }
        assert_eq!(fired, [1, 2, 0, 3]);
    }
}
