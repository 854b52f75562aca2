//! Estimates when each action of a transition begins and ends.

use super::durations::Durations;
use super::name::{ActionName, notification_of};
use crate::transition::{ElementKind, GraphAction, Transition};

/// A moment, in milliseconds after the beginning of the transition.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Moment {
    pub(super) time: u64,
    /// Whether the durations of all actions before it are known. Otherwise it is later.
    pub(super) is_known: bool,
}

/// When an action begins and ends.
#[derive(Debug, Clone, Copy)]
pub(super) struct Span {
    pub(super) begin: Moment,
    pub(super) end: Moment,
}

impl Span {
    pub(super) fn length(self) -> u64 {
        self.end.time.saturating_sub(self.begin.time)
    }
}

/// Returns the time of each action. Those that never run have none. An action begins when all that it waits for have ended.
pub(super) fn timeline(transition: &Transition, durations: &Durations<'_>) -> Vec<Option<Span>> {
    let order = transition.run_order();
    let mut spans: Vec<Option<Span>> = vec![None; transition.synapses.len()];
    for at in order.sequence {
        let (synapse, inputs) = (&transition.synapses[at], &order.inputs[at]);
        let before: Option<Vec<Span>> = inputs.iter().map(|&input| spans[input]).collect();
        // An action never runs if it waits for one that isn't in the graph (GRAPH-24).
        let Some(before) = before.filter(|_| inputs.len() == synapse.inputs.len()) else { continue };
        let time = before.iter().map(|span| span.end.time).max().unwrap_or_default();
        let begin = Moment { time, is_known: before.iter().all(|span| span.end.is_known) };
        let action = &synapse.action;
        let duration = duration(action, durations);
        let end =
            Moment { time: time.saturating_add(duration.unwrap_or_default()), is_known: begin.is_known && duration.is_some() };
        // What stops without a call of its agent is stopped by the fencing of its node, or by the stop of the guest that it runs in.
        let is_consequence = |input: &&usize| is_fencing(action) || is_fencing(&transition.synapses[**input].action);
        let causes = inputs.iter().filter(|_| action.kind == ElementKind::Pseudo).filter(is_consequence);
        let causes = causes.filter_map(|&input| spans[input]).map(|span| span.begin);
        let begin = causes.min_by_key(|begin| begin.time).unwrap_or(begin);
        spans[at] = Some(Span { begin, end });
    }
    spans
}

fn is_fencing(action: &GraphAction) -> bool {
    action.attribute("operation") == Some("stonith")
}

/// Returns how long an action takes. `None` if nothing tells it.
fn duration(action: &GraphAction, durations: &Durations<'_>) -> Option<u64> {
    match action.kind {
        ElementKind::Pseudo => Some(0),
        ElementKind::Cluster if is_fencing(action) => None,
        ElementKind::Cluster => Some(0),
        // These call no agent.
        ElementKind::Resource if matches!(action.attribute("operation"), Some("cancel" | "delete")) => Some(0),
        ElementKind::Resource if action.attribute("operation") == Some("notify") => {
            let (resource, name) = notification_of(action)?;
            durations.get(resource, &name, action.attribute("on_node")?)
        }
        ElementKind::Resource => {
            let name = ActionName::of(action)?;
            durations.get(name.resource, name.operation, action.attribute("on_node")?)
        }
    }
}
