//! The words for a plan that takes one node after the other out of service.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fmt;

use super::lists::listed;
use super::outcome::Tense;
use crate::analysis::audit::roll::{Lack, LackKind, Obstacle, TrialMove, Turn};

/// How many downtimes a turn names.
const TIMES: usize = 3;

impl fmt::Display for Lack {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let service = &self.service;
        match self.kind {
            LackKind::Departure => write!(out, "{service} is still active on the node"),
            LackKind::Arrival => write!(out, "{service} has not moved to the patched node"),
            LackKind::Place => write!(out, "{service} is not running"),
            LackKind::Primary => write!(out, "{service} has no primary"),
            LackKind::Instance => write!(out, "{service} has fewer instances than before"),
            LackKind::Candidate => write!(out, "a replica of {service} can't be promoted yet"),
            LackKind::Successor => write!(out, "{service} has no replica that could take over"),
        }
    }
}

impl fmt::Display for TrialMove {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { resource, node, extra_downtime, .. } = self;
        write!(out, "To prove that {node} still works, {resource} moves to {node} before the next node is patched. ")?;
        if extra_downtime.is_empty() {
            return write!(out, "It stays there until the roll ends, so the roll's total downtime doesn't grow.");
        }
        let services = Vec::from_iter(extra_downtime.iter().map(String::as_str));
        write!(out, "That interrupts {}, which the roll would not need otherwise.", listed(&services))
    }
}

impl Turn {
    /// A sentence for each obstacle.
    pub fn obstacle_texts(&self) -> impl Iterator<Item = String> {
        let node = &self.node;
        self.obstacles.iter().map(move |obstacle| match obstacle {
            Obstacle::Meanwhile(Lack { service, kind: LackKind::Departure }) => {
                format!("{service} would stay on {node}, because it is unmanaged, in maintenance or blocked")
            }
            Obstacle::Meanwhile(Lack { service, kind: LackKind::Primary }) => {
                format!("{service} would have no primary while {node} is away")
            }
            Obstacle::Meanwhile(Lack { service, kind: LackKind::Successor }) => {
                format!("{service} would have no working replica while {node} is away, which blocks synchronous commits. Bring its other replicas back first")
            }
            Obstacle::Meanwhile(Lack { service, .. }) => format!("{service} has nowhere else to run while {node} is away"),
            Obstacle::Afterwards(Lack { service, kind: LackKind::Primary }) => {
                format!("{service} would have no primary when {node} is back")
            }
            Obstacle::Afterwards(Lack { service, .. }) => {
                format!("{service} would not start again by itself when {node} is back")
            }
            Obstacle::Unrest => format!("the cluster would not come to rest after a standby of {node}"),
        })
    }

    /// The outcome, and then the expected downtimes, the longest first.
    #[must_use]
    pub fn effect_texts(&self) -> Vec<String> {
        let node = &self.node;
        let is_harmless = self.interruptions.is_empty() && !self.outcome.is_alarming();
        let mut lines = Vec::from_iter(is_harmless.then(|| "no resource is interrupted".to_owned()));
        lines.extend(
            (!self.outcome.effects.is_empty()).then(|| format!("While {node} is away: {}", self.outcome.to_text(Tense::Future))),
        );
        lines.extend(self.on_return.iter().map(|outcome| format!("When {node} is back: {}", outcome.to_text(Tense::Future))));
        lines.extend(self.trial.iter().map(TrialMove::to_string));
        lines.extend(self.on_release.iter().map(|outcome| format!("When the roll ends: {}", outcome.to_text(Tense::Future))));
        let mut longest = Vec::from_iter(&self.interruptions);
        longest.sort_by_key(|interruption| Reverse(interruption.duration_ms));
        let times = longest.iter().filter_map(|at| Some(format!("{} is {}", at.resource, at.to_text()?))).take(TIMES);
        let times = Vec::from_iter(times).join("; ");
        lines.extend((!times.is_empty()).then(|| format!("The longest expected downtimes: {times}.")));
        let unknown = longest.iter().filter(|at| at.to_text().is_none()).map(|at| at.resource.as_str());
        let unknown = Vec::from_iter(BTreeSet::from_iter(unknown));
        lines.extend((!unknown.is_empty()).then(|| format!("The downtime of {} has not been measured yet.", listed(&unknown))));
        lines
    }
}
