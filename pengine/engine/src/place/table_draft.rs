//! Drafts of score tables. A draft becomes the table of a resource only if some node is left in it.

use crate::cib::Score;
use crate::model::{AllowedNode, Cause, NodeId, NodeTable, ResourceId, SchedulerState, copy_table};

/// A score table that may still be thrown away. It notes its changes if the caller wants to know where scores come from.
#[derive(Debug, Default)]
pub(super) struct TableDraft {
    pub table: NodeTable,
    notes: Option<Vec<Note>>,
}

/// A change of one score.
#[derive(Debug, Clone, Copy)]
struct Note {
    node: NodeId,
    change: Change,
    cause: Cause,
}

#[derive(Debug, Clone, Copy)]
enum Change {
    Added(Score),
    Set(Score),
}

impl Change {
    fn between(before: Score, after: Score) -> Self {
        let difference = Score::new(i64::from(after.value()) - i64::from(before.value()));
        [after, difference].into_iter().find(|&added| before + added == after).map_or(Self::Set(after), Self::Added)
    }
}

fn note(notes: &mut Option<Vec<Note>>, node: NodeId, change: Change, cause: Cause) {
    if let Some(notes) = notes {
        notes.push(Note { node, change, cause });
    }
}

impl TableDraft {
    /// Begins with the table of a resource.
    pub(super) fn of(run: &SchedulerState<'_>, resource: ResourceId) -> Self {
        Self { table: run.cluster.allowed[resource].clone(), notes: run.score_trace.as_ref().map(|_| Vec::new()) }
    }

    /// Begins with a copy of the table of a resource. A copy can have its nodes in another order.
    pub(super) fn of_copy(run: &SchedulerState<'_>, resource: ResourceId) -> Self {
        Self { table: copy_table(run, &run.cluster.allowed[resource]), notes: run.score_trace.as_ref().map(|_| Vec::new()) }
    }

    /// Begins with a table that never becomes the table of a resource.
    pub(super) fn scratch(table: NodeTable) -> Self {
        Self { table, notes: None }
    }

    /// Returns whether the draft notes its changes.
    pub(super) fn keeps_notes(&self) -> bool {
        self.notes.is_some()
    }

    /// Adds to the score of each node.
    pub(super) fn add(&mut self, cause: Cause, added: impl Fn(NodeId) -> Score) {
        for (node, entry) in self.table.iter_mut() {
            let score = added(node);
            entry.score += score;
            note(&mut self.notes, node, Change::Added(score), cause);
        }
    }

    /// Replaces each score by its sum with the added score of the node. If `sum` returns nothing, the score stays.
    pub(super) fn add_up(
        &mut self,
        cause: Option<Cause>,
        added: &[Score],
        mut sum: impl FnMut(NodeId, &AllowedNode, Score) -> Option<Score>,
    ) {
        for (node, entry) in self.table.iter_mut() {
            let added = added.get(node.index()).copied().unwrap_or_default();
            let Some(sum) = sum(node, entry, added) else { continue };
            let before = std::mem::replace(&mut entry.score, sum);
            if let (Some(notes), Some(cause)) = (&mut self.notes, cause)
                && before + added == sum
            {
                notes.push(Note { node, change: Change::Added(added), cause });
            }
        }
    }

    /// Changes the table in any way. Each score that differs afterwards is noted as one change.
    pub(super) fn change(&mut self, cause: Cause, how: impl FnOnce(&mut NodeTable)) {
        let before = self.notes.as_ref().map(|_| self.table.clone());
        how(&mut self.table);
        let (Some(before), Some(notes)) = (before, &mut self.notes) else { return };
        for (node, entry) in self.table.iter() {
            let before = before.score(node).unwrap_or_default();
            if before != entry.score {
                notes.push(Note { node, change: Change::between(before, entry.score), cause });
            }
        }
    }

    /// Makes the draft the table of a resource.
    pub(super) fn put(self, run: &mut SchedulerState<'_>, resource: ResourceId) {
        *run.cluster.allowed.table_mut(resource) = self.table;
        let (Some(trace), Some(notes)) = (&mut run.score_trace, self.notes) else { return };
        for Note { node, change, cause } in notes {
            match change {
                Change::Added(score) => trace.add(resource, node, score, cause),
                Change::Set(score) => trace.set(resource, node, score, cause),
            }
        }
    }
}
