//! Plays a transition without carrying it out.

use std::collections::{BTreeMap, BTreeSet};

use super::inputs::Selection;
use crate::model::ActionId;

/// Which actions of a transition can begin.
#[derive(Debug, Default)]
pub struct Progress {
    ready: Vec<ActionId>,
    missing: BTreeMap<ActionId, usize>,
    dependents: BTreeMap<ActionId, Vec<ActionId>>,
}

impl Progress {
    /// The beginning of a transition in which only some actions are waited for.
    pub fn of(selection: &Selection, is_awaited: impl Fn(ActionId) -> bool) -> Self {
        let mut progress = Self::default();
        for &action in &selection.chosen {
            for first in selection.triggers(action).filter(|&first| is_awaited(first)) {
                progress.dependents.entry(first).or_default().push(action);
                *progress.missing.entry(action).or_default() += 1;
            }
            progress.ready.extend((!progress.missing.contains_key(&action)).then_some(action));
        }
        progress
    }

    pub fn take_ready(&mut self) -> Option<ActionId> {
        self.ready.pop()
    }

    pub fn finish(&mut self, action: ActionId) {
        for then in self.dependents.remove(&action).unwrap_or_default() {
            let missing = self.missing.entry(then).or_insert(1);
            *missing -= 1;
            self.ready.extend((*missing == 0).then_some(then));
        }
    }

    /// The actions that can never begin.
    pub fn into_unreachable(mut self) -> BTreeSet<ActionId> {
        while let Some(action) = self.take_ready() {
            self.finish(action);
        }
        self.missing.into_iter().filter(|&(_, missing)| missing > 0).map(|(action, _)| action).collect()
    }
}
