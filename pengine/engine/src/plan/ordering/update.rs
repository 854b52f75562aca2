//! Settling the flags of an action by the actions before it (ORD section 10).
//!
//! If one relation changes an action, the actions after that one are updated at once, before the next relation applies. A chain
//! can be as long as the list of actions, so updates that wait for others are kept in a list, not on the program's stack.

use crate::model::{ActionFlags, ActionId, DecisiveRelations, SchedulerState};
use crate::plan::ordering::colocation::ColocationBlock;
use crate::plan::ordering::relation::RelationUpdate;
use crate::plan::ordering::variant::VariantUpdate;
use petgraph::Direction::Outgoing;
use petgraph::graph::WalkNeighbors;

/// Which of two related actions changed.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Changed {
    pub first: bool,
    pub then: bool,
}

impl std::ops::BitOrAssign for Changed {
    fn bitor_assign(&mut self, other: Self) {
        self.first |= other.first;
        self.then |= other.then;
    }
}

/// An update that has begun.
pub(super) enum Update {
    Action(ActionUpdate),
    /// Updates all actions after one.
    Followers(WalkNeighbors<u32>),
    /// Updates the parts of a group, clone or bundle.
    Variant(VariantUpdate),
    /// Blocks the resources that must run with one that can't start.
    Blocking(ColocationBlock),
}

/// What an update needs next.
pub(super) enum UpdateProgress {
    /// Another update has to be done first. The next call of `resume` gets its result.
    Wait(Update),
    /// The update is done.
    Done(Changed),
}

impl Update {
    /// Updates an action by all actions before it. If it changes, all actions that depend on it are updated too. This ends
    /// because flags change in one direction only.
    pub(super) fn action(run: &mut SchedulerState<'_>, then: ActionId) -> Self {
        Self::Action(ActionUpdate::begin(run, then))
    }

    /// Updates all actions after one. A relation that is disabled for its later action leads there all the same (ORD-61).
    pub(super) fn followers(run: &SchedulerState<'_>, first: ActionId) -> Self {
        Self::Followers(followers_of(run, first))
    }

    /// Carries out the update and all others that it leads to. `waiting` is a buffer; it is empty before and after.
    pub(super) fn run_to_end(self, run: &mut SchedulerState<'_>, waiting: &mut Vec<Self>) {
        let mut result = Changed::default();
        waiting.push(self);
        while let Some(last) = waiting.last_mut() {
            match last.resume(run, std::mem::take(&mut result)) {
                UpdateProgress::Wait(update) => waiting.push(update),
                UpdateProgress::Done(changed) => {
                    result = changed;
                    waiting.pop();
                }
            }
        }
    }

    fn resume(&mut self, run: &mut SchedulerState<'_>, result: Changed) -> UpdateProgress {
        match self {
            Self::Action(update) => update.resume(run, result),
            Self::Followers(walk) => update_next(run, walk),
            Self::Variant(update) => update.resume(run, result),
            Self::Blocking(blocking) => blocking.resume(run),
        }
    }
}

/// Returns a walk over the actions after one.
fn followers_of(run: &SchedulerState<'_>, first: ActionId) -> WalkNeighbors<u32> {
    run.plan.graph.neighbors_directed(first, Outgoing).detach()
}

fn update_next(run: &mut SchedulerState<'_>, walk: &mut WalkNeighbors<u32>) -> UpdateProgress {
    match walk.next_node(&run.plan.graph) {
        Some(then) => UpdateProgress::Wait(Update::action(run, then)),
        None => UpdateProgress::Done(Changed::default()),
    }
}

/// All flags that orderings change.
type AllFlags = (ActionFlags, bool, bool);

fn snapshot(run: &SchedulerState<'_>, action: ActionId) -> AllFlags {
    (ActionFlags::own(run, action), run[action].pseudo, run[action].always_in_graph)
}

/// The update of one action.
pub(super) struct ActionUpdate {
    then: ActionId,
    entry: AllFlags,
    /// The relations that have not been applied yet.
    relations: DecisiveRelations,
    relation: Option<RelationUpdate>,
    runnable_firsts: u32,
    changed: bool,
    stage: ActionStage,
}

enum ActionStage {
    /// The relations are applied, one after the other.
    Relations,
    /// This first action changed, and the actions after it were updated. Next comes the first action itself.
    ChangedFirst(ActionId),
    /// The action changed, and its colocated resources were blocked. Next it is updated again.
    Repeat,
    /// The action was updated again.
    Repeated,
    /// The actions after it are updated, one after the other.
    Followers(WalkNeighbors<u32>),
}

impl ActionUpdate {
    fn begin(run: &mut SchedulerState<'_>, then: ActionId) -> Self {
        let entry = snapshot(run, then);
        if run[then].required_firsts > 0 {
            run[then].runnable = false;
        }
        let relations = DecisiveRelations::of(&run.plan, then);
        Self { then, entry, relations, relation: None, runnable_firsts: 0, changed: false, stage: ActionStage::Relations }
    }

    fn resume(&mut self, run: &mut SchedulerState<'_>, result: Changed) -> UpdateProgress {
        let then = self.then;
        match &mut self.stage {
            ActionStage::Relations => match self.apply_relations(run, result) {
                Some(update) => UpdateProgress::Wait(update),
                None => self.conclude(run),
            },
            ActionStage::ChangedFirst(first) => {
                let update = Update::action(run, *first);
                self.stage = ActionStage::Relations;
                UpdateProgress::Wait(update)
            }
            ActionStage::Repeat => {
                self.stage = ActionStage::Repeated;
                UpdateProgress::Wait(Update::action(run, then))
            }
            ActionStage::Repeated => {
                self.stage = ActionStage::Followers(followers_of(run, then));
                self.resume(run, result)
            }
            ActionStage::Followers(walk) => update_next(run, walk),
        }
    }

    /// Applies relations until one needs another update first. `result` is that of the last such update.
    fn apply_relations(&mut self, run: &mut SchedulerState<'_>, mut result: Changed) -> Option<Update> {
        loop {
            if let Some(relation) = &mut self.relation {
                let changed = match relation.resume(run, std::mem::take(&mut result)) {
                    UpdateProgress::Wait(update) => return Some(update),
                    UpdateProgress::Done(changed) => changed,
                };
                let first = relation.first();
                self.runnable_firsts = relation.runnable_firsts();
                self.relation = None;
                self.changed |= changed.then;
                if changed.first {
                    self.stage = ActionStage::ChangedFirst(first);
                    return Some(Update::followers(run, first));
                }
            }
            let (edge, first) = self.relations.next(&run.plan)?;
            match RelationUpdate::begin(run, edge, first, self.then, self.runnable_firsts) {
                Ok(relation) => self.relation = Some(relation),
                Err(changed) => self.changed |= changed.then,
            }
        }
    }

    /// Continues after all relations were applied.
    fn conclude(&mut self, run: &mut SchedulerState<'_>) -> UpdateProgress {
        let then = self.then;
        if run[then].required_firsts > 0 {
            self.changed = snapshot(run, then) != self.entry;
        }
        if !self.changed {
            return UpdateProgress::Done(Changed::default());
        }
        self.stage = ActionStage::Repeat;
        let blocked = self.entry.0.runnable && !run[then].runnable;
        match blocked.then(|| ColocationBlock::by(run, then)).flatten() {
            Some(blocking) => UpdateProgress::Wait(Update::Blocking(blocking)),
            None => self.resume(run, Changed::default()),
        }
    }
}
