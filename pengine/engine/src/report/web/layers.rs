//! Arranges the actions of a transition in layers. Each action is in a later layer than all actions that it waits for.

use crate::transition::{Synapse, Transition};

use super::steps::fencing;

/// An action with its position.
pub(super) struct Placed<'t> {
    pub(super) synapse: &'t Synapse,
    /// The number of the layer.
    pub(super) layer: usize,
    /// The position in the layer.
    pub(super) row: usize,
}

/// Returns all actions, sorted by layer and row.
pub(super) fn arrange(transition: &Transition) -> Vec<Placed<'_>> {
    let synapses = &transition.synapses;
    let order = transition.run_order();
    let layer = layer_numbers(&order.sequence, &order.inputs);
    let mut layers: Vec<Vec<usize>> = vec![Vec::new(); layer.iter().max().map_or(0, |last| last + 1)];
    for (at, &layer) in layer.iter().enumerate() {
        layers[layer].push(at);
    }
    let mut rows = vec![0.0_f64; synapses.len()];
    let mut placed = Vec::with_capacity(synapses.len());
    for (layer, members) in layers.iter_mut().enumerate() {
        // An action has the average height of the actions that it waits for, so that fewer lines cross.
        let height = |at: usize| {
            let inputs: Vec<f64> = order.inputs[at].iter().map(|&input| rows[input]).collect();
            if inputs.is_empty() { 0.0 } else { inputs.iter().sum::<f64>() / inputs.len() as f64 }
        };
        let mut heights: Vec<(f64, usize)> = members.iter().map(|&at| (height(at), at)).collect();
        // Fencing comes first, where it can't be overlooked.
        let comes_later = |at: usize| fencing(&synapses[at].action).is_none();
        heights.sort_by(|a, b| comes_later(a.1).cmp(&comes_later(b.1)).then(a.0.total_cmp(&b.0)).then(a.1.cmp(&b.1)));
        for (row, &(_, at)) in heights.iter().enumerate() {
            rows[at] = row as f64;
            placed.push(Placed { synapse: &synapses[at], layer, row });
        }
    }
    placed
}

/// Returns the layer of each action: the length of the longest path from an action that waits for nothing. Loops are ignored.
fn layer_numbers(sequence: &[usize], inputs: &[Vec<usize>]) -> Vec<usize> {
    let mut layer = vec![0; inputs.len()];
    for &at in sequence {
        layer[at] = inputs[at].iter().map(|&input| layer[input] + 1).max().unwrap_or_default();
    }
    layer
}
