//! The effect of a merge: what it adds on each node, and for which tables that is valid.

use std::sync::Arc;

use crate::cib::Score;
use crate::model::{NodeId, NodeTable, SchedulerState};
use crate::place::colocation::clamped_offset::{ClampedOffset, NEVER};

/// The result of one step of a merge. The scores are those of all nodes, by node.
#[derive(Debug)]
pub(super) enum StepResult {
    /// The step led in a circle, or to an empty group.
    Nothing,
    /// These scores were not added, because no node would have been left.
    RolledBack(Vec<Score>),
    /// These scores were added, and then the effect of the steps after it.
    Passed(Vec<Score>, Option<Arc<MergeEffect>>),
}

/// What a series of steps did, and the limits within which it would do the same to another table: some node must be left after
/// every step that passed, and none after a step that was rolled back.
#[derive(Debug, Clone, Default)]
pub(super) struct MergeEffect {
    /// By node; empty if nothing was added.
    nodes: Vec<NodeEffect>,
    /// How many steps passed.
    steps: u64,
    rolled_back: bool,
}

/// What happened to one node. The limits refer to the score that it had at the beginning.
#[derive(Debug, Clone, Copy)]
struct NodeEffect {
    offset: ClampedOffset,
    /// From this score on, it was never negative after a step that passed.
    survives_from: i32,
    /// From this score on, some step that was rolled back would have left this node.
    rescues_from: i32,
    /// No step raised the score.
    never_rises: bool,
}

impl NodeEffect {
    const NONE: Self = Self { offset: ClampedOffset::NONE, survives_from: i32::MIN, rescues_from: NEVER, never_rises: true };

    fn add(&mut self, score: Score) {
        self.offset = self.offset.then(ClampedOffset::of(score));
        self.survives_from = self.survives_from.max(self.offset.least_for(0));
        self.never_rises &= score <= Score::ZERO;
    }

    fn reject(&mut self, score: Score) {
        let rejected = self.offset.then(ClampedOffset::of(score));
        self.rescues_from = self.rescues_from.min(rejected.least_for(0));
    }

    fn append(&mut self, next: &Self) {
        self.survives_from = self.survives_from.max(self.offset.least_for(next.survives_from));
        self.rescues_from = self.rescues_from.min(self.offset.least_for(next.rescues_from));
        self.offset = self.offset.then(next.offset);
        self.never_rises &= next.never_rises;
    }

    /// Returns whether a score is not negative after any step. With `nonnegative`, a zero never never_rises (COLO-73).
    fn keeps(&self, score: Score, nonnegative: bool) -> bool {
        score.value() >= self.survives_from || (nonnegative && self.never_rises && score == Score::ZERO)
    }

    /// Returns whether the effect on a score is the same with `nonnegative`.
    fn is_same_nonnegative(&self, score: Score) -> bool {
        self.keeps(score, true) || score.is_minus_infinite() || (self.never_rises && score.is_negative())
    }
}

impl MergeEffect {
    /// Adds the result of the next step.
    pub(super) fn record(&mut self, result: &StepResult) {
        match result {
            StepResult::Nothing => {}
            StepResult::RolledBack(scores) => {
                self.rolled_back = true;
                self.each(scores, NodeEffect::reject);
            }
            StepResult::Passed(scores, rest) => {
                self.steps = self.steps.saturating_add(1);
                self.each(scores, NodeEffect::add);
                if let Some(rest) = rest {
                    self.append(rest);
                }
            }
        }
    }

    fn each(&mut self, scores: &[Score], change: impl Fn(&mut NodeEffect, Score)) {
        if self.nodes.is_empty() {
            self.nodes = vec![NodeEffect::NONE; scores.len()];
        }
        for (node, &score) in self.nodes.iter_mut().zip(scores) {
            change(node, score);
        }
    }

    fn append(&mut self, next: &Self) {
        self.steps = self.steps.saturating_add(next.steps);
        self.rolled_back |= next.rolled_back;
        for (node, next) in self.nodes.iter_mut().zip(&next.nodes) {
            node.append(next);
        }
    }

    fn at(&self, node: NodeId) -> NodeEffect {
        self.nodes.get(node.index()).copied().unwrap_or(NodeEffect::NONE)
    }

    /// Returns how many steps passed.
    pub(super) fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns whether the effect is valid for a table.
    pub(super) fn fits(&self, run: &SchedulerState<'_>, table: &NodeTable, nonnegative: bool) -> bool {
        let mut survives = self.steps == 0;
        for (node, entry) in table.iter() {
            let (effect, score) = (self.at(node), entry.score);
            if nonnegative && !effect.is_same_nonnegative(score) {
                return false;
            }
            if run[node].is_available() {
                if score.value() >= effect.rescues_from {
                    return false;
                }
                survives |= effect.keeps(score, nonnegative);
            }
        }
        survives && !(nonnegative && self.rolled_back)
    }

    /// Changes a table that the effect is valid for.
    pub(super) fn apply(&self, table: &mut NodeTable, nonnegative: bool) {
        for (node, entry) in table.iter_mut() {
            let effect = self.at(node);
            if !(nonnegative && effect.never_rises && entry.score == Score::ZERO) {
                entry.score = effect.offset.apply(entry.score);
            }
        }
    }
}
