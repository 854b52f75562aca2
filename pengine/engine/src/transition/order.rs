//! The order in which the actions of a transition can run.

use rustc_hash::FxHashMap;

use super::{Synapse, Transition};

/// The order of a transition's actions, as indexes of its synapses.
pub(crate) struct RunOrder {
    /// Each action comes after all that it waits for. Actions that wait for themselves are missing.
    pub sequence: Vec<usize>,
    /// What each action waits for. Actions that the transition doesn't have are missing.
    pub inputs: Vec<Vec<usize>>,
}

impl Transition {
    /// Returns an order in which the actions can run, one at a time.
    pub(crate) fn run_order(&self) -> RunOrder {
        let synapses = &self.synapses;
        let index: FxHashMap<u32, usize> = synapses.iter().enumerate().map(|(at, synapse)| (synapse.action.id, at)).collect();
        let inputs_of = |synapse: &Synapse| synapse.inputs.iter().filter_map(|input| index.get(input).copied()).collect();
        let inputs: Vec<Vec<usize>> = synapses.iter().map(inputs_of).collect();
        let mut followers: Vec<Vec<usize>> = vec![Vec::new(); synapses.len()];
        for (at, before) in inputs.iter().enumerate() {
            before.iter().for_each(|&before| followers[before].push(at));
        }
        let mut waits: Vec<usize> = inputs.iter().map(Vec::len).collect();
        let mut sequence: Vec<usize> = (0..synapses.len()).filter(|&at| waits[at] == 0).collect();
        let mut done = 0;
        while let Some(&at) = sequence.get(done) {
            done += 1;
            for &next in &followers[at] {
                waits[next] -= 1;
                if waits[next] == 0 {
                    sequence.push(next);
                }
            }
        }
        RunOrder { sequence, inputs }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::transition::{ElementKind, GraphAction};

    #[test]
    fn actions_in_a_loop_never_run() {
        let synapse = |id, inputs: &[u32]| Synapse {
            priority: 0,
            action: GraphAction { kind: ElementKind::Pseudo, id, attributes: Vec::new(), details: None },
            inputs: inputs.to_vec(),
        };
        let synapses = vec![synapse(1, &[2]), synapse(2, &[]), synapse(3, &[4]), synapse(4, &[3]), synapse(5, &[1, 99])];
        let order = Transition { synapses, ..Transition::default() }.run_order();
        assert_eq!(order.sequence, [1, 0, 4]);
        assert_eq!(order.inputs[4], [0]);
    }
}
