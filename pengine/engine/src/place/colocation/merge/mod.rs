//! Merging: the scores of a dependent, and those of its own dependents in turn, are added to the primary's (COLO section 10).

use std::sync::Arc;

use crate::cib::Score;
use crate::model::{
    AllowedNode, Cause, ColocationEnd, ColocationId, NodeId, NodeSet, NodeTable, ResourceId, SchedulerState,
    applicable_colocations, reorder_like_copy,
};
use crate::place::colocation::attribute_view::AttributeView;
use crate::place::colocation::effect::has_influence;
use crate::place::colocation::merge_cache;
use crate::place::colocation::merge_cache::MergeApproach;
use crate::place::colocation::merge_effect::{MergeEffect, StepResult};
use crate::place::colocation::own_scores::{factor_over, own_scores};
use crate::place::state::PlacementState;
use crate::place::table_draft::TableDraft;

/// How many steps are noted one by one if the caller wants to know where scores come from. After that only sums are noted,
/// because a network of colocations can have more paths than could ever be walked.
const MAX_NOTED_STEPS: u64 = 1000;

/// How one resource's scores are merged into a table.
#[derive(Debug, Clone, Copy)]
pub struct Merge {
    /// The resource whose table it is.
    pub target: ResourceId,
    /// No score falls below zero. So it is for a clone or bundle, because other instances can run elsewhere.
    pub nonnegative: bool,
    /// The table stays as it is if no node would be left.
    pub may_roll_back: bool,
}

/// One step along a chain of colocations.
#[derive(Debug, Clone, Copy)]
struct MergeStep {
    source: ResourceId,
    /// The colocation that led here; none if the chain begins with the source's own table.
    via: Option<ColocationId>,
    approach: MergeApproach,
}

impl MergeStep {
    /// Returns the first step of a chain that begins with a colocation.
    fn first(run: &SchedulerState<'_>, source: ResourceId, via: ColocationId) -> Self {
        let approach = MergeApproach { factor: factor_over(1.0, run[via].score), follow: ColocationEnd::Primary };
        Self { source, via: Some(via), approach }
    }

    /// Returns the next step over a colocation, or none if the colocation has no influence.
    fn over(self, run: &SchedulerState<'_>, via: ColocationId) -> Option<Self> {
        let colocation = &run[via];
        let source = match self.approach.follow {
            ColocationEnd::Dependent => colocation.primary,
            ColocationEnd::Primary if !has_influence(run, colocation, colocation.primary) => return None,
            ColocationEnd::Primary => colocation.dependent,
        };
        let factor = factor_over(self.approach.factor, colocation.score);
        Some(Self { source, via: Some(via), approach: MergeApproach { factor, ..self.approach } })
    }

    /// Returns the cause that its scores are noted with.
    fn cause(self) -> Option<Cause> {
        self.via.map(|via| Cause::Colocation { via, with: self.source })
    }

    /// Returns the resources whose tables count in this step. That of the dependent decides whether it has a choice.
    fn tables(self, run: &SchedulerState<'_>) -> [Option<ResourceId>; 3] {
        [Some(self.source), run[self.source].children.first().copied(), self.via.map(|via| run[via].dependent)]
    }
}

impl Merge {
    /// Merges the scores of the dependent of a colocation into the target's own table, unless the placer has found that futile.
    pub fn apply_dependent(self, run: &mut PlacementState<'_>, via: ColocationId) {
        if run.precautions.futile_colocations.contains(&run[via].id) {
            return;
        }
        let (step, draft) = (MergeStep::first(run, run[via].dependent, via), TableDraft::of(run, self.target));
        self.begin(run, step, draft).put(run, self.target);
    }

    /// Merges the scores of a resource at the other end of a colocation into a table.
    pub fn merge(self, run: &mut PlacementState<'_>, source: ResourceId, via: ColocationId, table: NodeTable) -> NodeTable {
        self.begin(run, MergeStep::first(run, source, via), TableDraft::scratch(table)).table
    }

    fn begin(self, run: &mut PlacementState<'_>, step: MergeStep, draft: TableDraft) -> TableDraft {
        merge_cache::refresh(run);
        let mut walk = MergeWalk::new(run, self, draft);
        if walk.is_pinned_out_of_reach(step) {
            (walk.heeds_pins, walk.uses_cache) = (false, false);
        }
        walk.walk(step, self.may_roll_back);
        walk.finish()
    }

    /// Returns an entry's score after an addition, or nothing if it may not fall below zero but would (COLO-73).
    fn sum(self, unusable: &NodeSet, node: NodeId, entry: &AllowedNode, added: Score) -> Option<Score> {
        let sum = entry.score + added;
        if unusable.contains(node) {
            None
        } else if !self.nonnegative || !sum.is_negative() || entry.score.is_negative() {
            Some(sum)
        } else {
            Some(entry.score).filter(|&score| score == Score::ZERO)
        }
    }
}

/// A source whose own scores were merged. Its chain goes on.
struct Entered {
    step: MergeStep,
    /// The same step, but for a group with its first member as source.
    at: MergeStep,
    scores: Vec<Score>,
    rest: Rest,
}

/// The rest of the chain after a source.
enum Rest {
    /// It was merged at once from the cache, or there is nothing.
    Known(Option<Arc<MergeEffect>>),
    /// These colocations are left; `effect` is that of the others.
    Open { left: std::vec::IntoIter<ColocationId>, effect: MergeEffect },
}

impl Entered {
    /// Returns the next step of the chain.
    fn next(&mut self, run: &SchedulerState<'_>) -> Option<MergeStep> {
        match &mut self.rest {
            Rest::Known(_) => None,
            Rest::Open { left, .. } => left.find_map(|via| self.at.over(run, via)),
        }
    }
}

/// A merge that has begun.
struct MergeWalk<'r, 'c> {
    run: &'r mut PlacementState<'c>,
    merge: Merge,
    /// What is added doesn't depend on the target, so that the cache can be used.
    uses_cache: bool,
    heeds_pins: bool,
    draft: TableDraft,
    /// Nodes whose scores would have fallen below zero (COLO-77).
    unusable: NodeSet,
    /// How often Pacemaker would have copied the table, which decides the order of its nodes.
    copies: u64,
}

impl<'r, 'c> MergeWalk<'r, 'c> {
    fn new(run: &'r mut PlacementState<'c>, merge: Merge, draft: TableDraft) -> Self {
        let has_own_view_of_pins = run[merge.target].promotable && !run.precautions.pins.is_empty();
        let uses_cache = AttributeView::new(run, "", merge.target).is_plain() && !has_own_view_of_pins;
        Self { run, merge, uses_cache, heeds_pins: true, draft, unusable: NodeSet::default(), copies: 0 }
    }

    /// Whether the target is a replica that can't be on the node to which a follower is pinned, usually because a sibling is there. With
    /// the pin, the follower's scores would not count at all. The replica would move, and return with the next decision that has no pins.
    fn is_pinned_out_of_reach(&self, step: MergeStep) -> bool {
        let (cluster, target) = (&self.run.cluster, self.merge.target);
        if self.run.precautions.pins.is_empty() || step.via.is_none() || !cluster[cluster.top_of(target)].is_clone() {
            return false;
        }
        let first_member = cluster[step.source].children.first().filter(|_| cluster[step.source].is_group());
        !self.leaves_some(&self.own_scores(MergeStep { source: first_member.copied().unwrap_or(step.source), ..step }))
    }

    fn finish(mut self) -> TableDraft {
        reorder_like_copy(self.run, &mut self.draft.table, self.copies);
        self.draft
    }

    /// Merges a source and the rest of its chain.
    ///
    /// A chain can be as long as the list of resources, so steps that wait for later ones are kept in a list.
    fn walk(&mut self, step: MergeStep, may_roll_back: bool) {
        let Ok(entered) = self.enter(step, may_roll_back) else { return };
        let mut open = vec![entered];
        while let Some(last) = open.last_mut() {
            if let Some(next) = last.next(self.run) {
                match self.enter(next, true) {
                    Ok(entered) => open.push(entered),
                    Err(result) => self.record(last, next, &result),
                }
            } else if let Some(entered) = open.pop() {
                let (step, result) = self.leave(entered);
                if let Some(last) = open.last_mut() {
                    self.record(last, step, &result);
                }
            }
        }
    }

    /// Merges the scores of a source itself, unless the chain leads in a circle or no node would be left (COLO-71, COLO-72).
    fn enter(&mut self, step: MergeStep, may_roll_back: bool) -> Result<Entered, StepResult> {
        let source = self.mark(step.source).ok_or(StepResult::Nothing)?;
        let at = MergeStep { source, ..step };
        let scores = self.own_scores(at);
        let leaves_some = self.leaves_some(&scores);
        if may_roll_back && !leaves_some {
            self.unmark(step.source, source);
            return Err(StepResult::RolledBack(scores));
        }
        self.add(at, &scores);
        let rest = if leaves_some { self.rest(at) } else { Rest::Known(None) };
        Ok(Entered { step, at, scores, rest })
    }

    /// Marks a source as being merged. Returns the resource whose scores count: of a group its first member.
    fn mark(&mut self, source: ResourceId) -> Option<ResourceId> {
        let is_new = |run: &mut PlacementState<'_>, at: ResourceId| !std::mem::replace(&mut run[at].merging, true);
        if !is_new(self.run, source) {
            return None;
        }
        if !self.run[source].is_group() {
            return Some(source);
        }
        // An empty group keeps its mark (COLO-71).
        let first = *self.run[source].children.first()?;
        if !is_new(self.run, first) {
            self.run[source].merging = false;
            return None;
        }
        Some(first)
    }

    fn unmark(&mut self, source: ResourceId, stand_in: ResourceId) {
        self.run[stand_in].merging = false;
        self.run[source].merging = false;
    }

    /// Returns the rest of the chain after a source, and merges it at once if its effect is in the cache.
    fn rest(&mut self, at: MergeStep) -> Rest {
        let effect = self.apply_cached(at);
        if effect.is_some() {
            return Rest::Known(effect);
        }
        let colocations = applicable_colocations(&self.run.cluster, at.source, at.approach.follow);
        if colocations.is_empty() {
            return Rest::Known(None);
        }
        Rest::Open { left: colocations.into_iter(), effect: MergeEffect::default() }
    }

    /// Notes the result of a step after a source.
    fn record(&mut self, entered: &mut Entered, next: MergeStep, result: &StepResult) {
        if let Rest::Open { effect, .. } = &mut entered.rest {
            effect.record(result);
        }
        let tables = next.tables(self.run);
        self.run.merge_cache.note_tables(entered.at.source, tables);
    }

    /// Ends a step when the rest of its chain is merged.
    fn leave(&mut self, entered: Entered) -> (MergeStep, StepResult) {
        let Entered { step, at, scores, rest } = entered;
        let rest = match rest {
            Rest::Known(effect) => effect,
            Rest::Open { effect, .. } => Some(self.remember(at, effect)),
        };
        if self.merge.nonnegative {
            self.make_usable(at);
        }
        self.unmark(step.source, at.source);
        (step, StepResult::Passed(scores, rest))
    }

    /// Keeps the effect of the rest of the chain for the next time.
    fn remember(&mut self, at: MergeStep, effect: MergeEffect) -> Arc<MergeEffect> {
        let effect = Arc::new(effect);
        if self.uses_cache {
            merge_cache::keep(self.run, at.source, at.approach, &effect);
        }
        effect
    }

    /// Applies the rest of the chain at once if its effect is in the cache.
    fn apply_cached(&mut self, step: MergeStep) -> Option<Arc<MergeEffect>> {
        let nonnegative = self.merge.nonnegative;
        if !self.uses_cache || !self.unusable.is_empty() {
            return None;
        }
        if self.draft.keeps_notes() && self.copies < MAX_NOTED_STEPS {
            return None;
        }
        let effect = merge_cache::cached_effect(self.run, step.source, step.approach, &self.draft.table, nonnegative)?;
        self.change(step, |table| effect.apply(table, nonnegative));
        self.copies = self.copies.saturating_add(effect.steps());
        Some(effect)
    }

    fn own_scores(&self, step: MergeStep) -> Vec<Score> {
        let scores = |via| own_scores(self.run, self.merge.target, step.source, via, step.approach.factor, self.heeds_pins);
        step.via.map(scores).unwrap_or_default()
    }

    /// Returns whether a node would be left.
    fn leaves_some(&self, added: &[Score]) -> bool {
        let mut entries = self.draft.table.iter();
        entries.any(|(node, entry)| {
            let added = added.get(node.index()).copied().unwrap_or_default();
            let sum = || self.merge.sum(&self.unusable, node, entry, added);
            self.run[node].is_available() && sum().is_some_and(|sum| !sum.is_negative())
        })
    }

    fn add(&mut self, step: MergeStep, added: &[Score]) {
        self.copies = self.copies.saturating_add(1);
        let Self { merge, draft, unusable, .. } = self;
        draft.add_up(step.cause(), added, |node, entry, added| {
            let sum = merge.sum(unusable, node, entry, added);
            if sum.is_none() {
                unusable.insert(node);
            }
            sum
        });
    }

    /// Gives a node that would have fallen below zero the lowest score with which it can still be used.
    fn make_usable(&mut self, step: MergeStep) {
        let unusable = std::mem::take(&mut self.unusable);
        self.change(step, |table| {
            for (_, entry) in table.iter_mut().filter(|(node, _)| unusable.contains(*node)) {
                entry.score = Score::new(1);
            }
        });
    }

    /// Changes the table in another way than by additions.
    fn change(&mut self, step: MergeStep, how: impl FnOnce(&mut NodeTable)) {
        match step.cause() {
            Some(cause) => self.draft.change(cause, how),
            None => how(&mut self.draft.table),
        }
    }
}

/// Returns a copy of a resource's table with the scores of all that it is colocated with. For a group the last member counts
/// (PLACE-55).
pub fn table_with_primaries(run: &mut PlacementState<'_>, resource: ResourceId) -> NodeTable {
    let is_group = run[resource].is_group();
    let start = if is_group { run[resource].children.last().copied() } else { Some(resource) };
    let start = start.unwrap_or(resource);
    let step = MergeStep { source: start, via: None, approach: MergeApproach { factor: 1.0, follow: ColocationEnd::Dependent } };
    let merge = Merge { target: start, nonnegative: false, may_roll_back: false };
    let own = TableDraft::scratch(run.cluster.allowed[start].clone());
    run[resource].merging = is_group;
    let table = merge.begin(run, step, own).table;
    run[resource].merging = false;
    table
}

#[cfg(test)]
mod tests;
