//! Arranges the actions of a transition in layers. Each action is in a later layer than all actions that it waits for.
//!
//! Pseudo-actions execute nothing, so they are left out. What waits for one of them waits for its inputs instead.

use std::collections::BTreeSet;

use crate::transition::{ElementKind, GraphAction, Transition};

use super::steps::fencing;

/// An action with its position.
pub(super) struct Placed<'t> {
    pub(super) action: &'t GraphAction,
    /// The numbers of the actions that it waits for.
    pub(super) inputs: Vec<u32>,
    /// The number of the layer.
    pub(super) layer: usize,
    /// The position in the layer.
    pub(super) row: usize,
}

/// Returns all actions that execute something, sorted by layer and row.
pub(super) fn arrange(transition: &Transition) -> Vec<Placed<'_>> {
    let actions: Vec<&GraphAction> = transition.synapses.iter().map(|synapse| &synapse.action).collect();
    let is_pseudo = |index: usize| actions[index].kind == ElementKind::Pseudo;
    let order = transition.run_order();
    // An action in a loop is not in the sequence. It stays in the first layer, without inputs.
    let mut inputs = vec![BTreeSet::new(); actions.len()];
    let mut layer_of = vec![0; actions.len()];
    for &index in &order.sequence {
        let mut awaited: BTreeSet<usize> = BTreeSet::new();
        for &input in &order.inputs[index] {
            if is_pseudo(input) {
                awaited.extend(&inputs[input]);
            } else {
                awaited.insert(input);
            }
        }
        layer_of[index] = awaited.iter().map(|&input| layer_of[input] + 1).max().unwrap_or_default();
        inputs[index] = awaited;
    }
    let mut layers: Vec<Vec<usize>> = vec![Vec::new(); layer_of.iter().max().map_or(0, |last| last + 1)];
    for index in (0..actions.len()).filter(|&index| !is_pseudo(index)) {
        layers[layer_of[index]].push(index);
    }
    let mut rows = vec![0.0_f64; actions.len()];
    let mut placed = Vec::with_capacity(actions.len());
    for (layer, members) in layers.iter().enumerate() {
        // An action has the average height of the actions that it waits for, so that fewer lines cross.
        let height =
            |index: usize| inputs[index].iter().map(|&input| rows[input]).sum::<f64>() / inputs[index].len().max(1) as f64;
        let mut heights: Vec<(f64, usize)> = members.iter().map(|&index| (height(index), index)).collect();
        // Fencing comes first, where it can't be overlooked.
        let comes_later = |index: usize| fencing(actions[index]).is_none();
        heights.sort_by(|a, b| comes_later(a.1).cmp(&comes_later(b.1)).then(a.0.total_cmp(&b.0)).then(a.1.cmp(&b.1)));
        for (row, &(_, index)) in heights.iter().enumerate() {
            rows[index] = row as f64;
            let inputs = inputs[index].iter().map(|&input| actions[input].id).collect();
            placed.push(Placed { action: actions[index], inputs, layer, row });
        }
    }
    placed
}
