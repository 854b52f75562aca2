//! The order of the changes that wait to be saved. What agents record yields to all others, and is saved together (EXEC-38).

use std::collections::VecDeque;

use pengine_control::AgentRequest;

use super::{ConfigurationChange, PendingChange, Stage};
use crate::core::Urgency;
use crate::core::attribute_names::PROMOTION_SCORE;

impl PendingChange {
    pub(super) fn urgency(&self) -> Urgency {
        match &self.change {
            // A failover waits for the scores.
            ConfigurationChange::Agent(AgentRequest::SetAttribute { name, .. }) if name.starts_with(PROMOTION_SCORE) => {
                Urgency::Recovery
            }
            ConfigurationChange::Agent(_) if self.terms.is_outside_agent() => Urgency::Recovery,
            ConfigurationChange::Agent(_) => Urgency::Routine,
            _ => Urgency::Recovery,
        }
    }

    /// The names of the attributes that it and the changes merged with it set. None if they do more than that.
    pub(super) fn attribute_names(&self) -> Option<Vec<String>> {
        let name = |part: &Self| match &part.change {
            ConfigurationChange::Agent(AgentRequest::SetAttribute { name, .. }) => Some(name.clone()),
            _ => None,
        };
        std::iter::once(self).chain(&self.merged).map(name).collect()
    }

    /// Whether it can be saved together with another change. Their checks must be the same, and there is one record of the author.
    fn goes_with(&self, other: &Self) -> bool {
        let may_merge = |pending: &Self| {
            pending.urgency() == Urgency::Routine
                && matches!(pending.stage, Stage::Requested)
                && pending.by.limited.is_none()
                && pending.by.remote.is_none()
        };
        may_merge(self) && may_merge(other) && self.terms.checks == other.terms.checks && self.by.author == other.by.author
    }

    /// Splits a merged change that was refused, so that only the culprit among its parts is.
    pub(super) fn into_parts(mut self) -> Vec<Self> {
        let merged = std::mem::take(&mut self.merged);
        std::iter::once(self).chain(merged).map(|part| Self { stage: Stage::Alone, ..part }).collect()
    }
}

/// Adds a change after all that are at least as urgent. That keeps the order of each agent's changes, because a tool waits for its answer.
pub(super) fn add(waiting: &mut VecDeque<PendingChange>, pending: PendingChange) {
    let place = waiting.iter().rposition(|other| other.urgency() >= pending.urgency()).map_or(0, |last| last + 1);
    waiting.insert(place, pending);
}

/// Takes the next change, with those behind it that can be saved together with it.
pub(super) fn take(waiting: &mut VecDeque<PendingChange>) -> Option<PendingChange> {
    let mut first = waiting.pop_front()?;
    while waiting.front().is_some_and(|next| first.goes_with(next)) {
        first.merged.extend(waiting.pop_front());
    }
    Some(first)
}
