//! A transition as a partial order: which actions always come before which others.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use pengine::transition::{ElementKind, GraphAction, Transition};

use super::random_cluster::Part;

/// The number of bits in a word.
const WORD: usize = 64;

#[derive(Debug)]
pub struct Graph {
    pub actions: Vec<Action>,
    /// The inputs of each action.
    inputs: Vec<Vec<usize>>,
    /// For each action, a bit for each action that always comes before it.
    before: Vec<Vec<u64>>,
    /// Actions that are never done. They wait for themselves, for a missing action, or for another action that is never done.
    stuck: BTreeSet<usize>,
}

/// An action of the graph.
#[derive(Debug, Clone)]
pub struct Action {
    pub at: usize,
    pub kind: ElementKind,
    pub task: String,
    pub interval: u32,
    /// The name of the resource in the history. For fencing and shutdown, the name of the node.
    pub resource: String,
    /// The node. Pseudo-actions have none.
    pub node: Option<String>,
}

impl Graph {
    /// The partial order of a transition.
    pub fn of(transition: &Transition) -> Self {
        let synapses = &transition.synapses;
        let numbers: BTreeMap<u32, usize> = synapses.iter().enumerate().map(|(at, synapse)| (synapse.action.id, at)).collect();
        let inputs: Vec<Vec<usize>> =
            synapses.iter().map(|synapse| synapse.inputs.iter().filter_map(|id| numbers.get(id).copied()).collect()).collect();
        let mut before = vec![vec![0u64; synapses.len().div_ceil(WORD)]; synapses.len()];
        let mut waiting: Vec<usize> = synapses.iter().map(|synapse| synapse.inputs.len()).collect();
        let mut followers = vec![Vec::new(); synapses.len()];
        for (at, inputs) in inputs.iter().enumerate() {
            inputs.iter().for_each(|&input| followers[input].push(at));
        }
        let mut ready: VecDeque<usize> = (0..synapses.len()).filter(|&at| waiting[at] == 0).collect();
        while let Some(at) = ready.pop_front() {
            let mut known = before[at].clone();
            known[at / WORD] |= 1 << (at % WORD);
            for &follower in &followers[at] {
                before[follower].iter_mut().zip(&known).for_each(|(word, more)| *word |= more);
                waiting[follower] -= 1;
                if waiting[follower] == 0 {
                    ready.push_back(follower);
                }
            }
        }
        let actions: Vec<Action> = synapses.iter().enumerate().map(|(at, synapse)| Action::of(at, &synapse.action)).collect();
        let stuck = (0..actions.len()).filter(|&at| waiting[at] > 0).collect();
        Self { actions, inputs, before, stuck }
    }

    /// Whether an action is always done before another one begins.
    pub fn precedes(&self, first: &Action, then: &Action) -> bool {
        self.before[then.at][first.at / WORD] & (1 << (first.at % WORD)) != 0
    }

    /// Whether an action has another one among its inputs.
    pub fn has_input(&self, then: &Action, first: &Action) -> bool {
        self.inputs[then.at].contains(&first.at)
    }

    /// Whether an action waits for another one, directly or through others. Both may be part of a loop.
    pub fn waits_for(&self, then: &Action, first: &Action) -> bool {
        let mut seen = BTreeSet::new();
        let mut next = vec![then.at];
        while let Some(at) = next.pop() {
            next.extend(self.inputs[at].iter().filter(|&&input| seen.insert(input)));
        }
        seen.contains(&first.at)
    }

    /// The actions that are done.
    pub fn done(&self) -> impl Iterator<Item = &Action> {
        self.actions.iter().filter(|action| !self.stuck.contains(&action.at))
    }

    /// The actions that are never done.
    pub fn stuck(&self) -> impl Iterator<Item = &Action> {
        self.actions.iter().filter(|action| self.stuck.contains(&action.at))
    }

    /// The fencings of nodes.
    pub fn fencings(&self) -> impl Iterator<Item = &Action> {
        self.done().filter(|action| action.task == "stonith")
    }

    /// The fencing of a node.
    pub fn fencing_of(&self, node: &str) -> Option<&Action> {
        self.fencings().find(|action| action.resource == node)
    }

    /// The actions of a primitive, without recurring monitors.
    pub fn of_part(&self, part: &Part) -> impl Iterator<Item = &Action> {
        self.done().filter(|action| action.interval == 0 && !action.is_of_node() && part.is_called(&action.resource))
    }

    /// The action of a primitive on a node.
    pub fn at_node(&self, part: &Part, task: &str, node: &str) -> Option<&Action> {
        self.of_part(part).find(|action| action.task == task && action.node.as_deref() == Some(node))
    }
}

impl Action {
    /// Reads an action. `at` is its place in the graph.
    pub fn of(at: usize, action: &GraphAction) -> Self {
        let task = action.attribute("operation").unwrap_or_default().to_owned();
        let key = action.attribute("operation_key").unwrap_or_default();
        let node = action.attribute("on_node").map(str::to_owned);
        let (rest, interval) = key.rsplit_once('_').unwrap_or((key, "0"));
        let resource = match &node {
            Some(node) if is_of_node(&task) => node.clone(),
            _ => rest.strip_suffix(&format!("_{task}")).unwrap_or(rest).to_owned(),
        };
        Self { at, kind: action.kind, task, interval: interval.parse().unwrap_or(0), resource, node }
    }

    /// Whether the action concerns a node, not a resource.
    pub fn is_of_node(&self) -> bool {
        is_of_node(&self.task)
    }

    /// Whether the action calls an agent.
    pub fn is_real(&self) -> bool {
        self.kind == ElementKind::Resource
    }

    /// Whether the action makes a resource active on a node.
    pub fn activates(&self) -> bool {
        self.is_real() && matches!(self.task.as_str(), "start" | "migrate_from")
    }

    /// The action in words.
    pub fn key(&self) -> String {
        let Self { resource, task, interval, node, .. } = self;
        format!("{resource}_{task}_{interval} {}", node.as_deref().unwrap_or("-"))
    }
}

fn is_of_node(task: &str) -> bool {
    matches!(task, "stonith" | "do_shutdown")
}
