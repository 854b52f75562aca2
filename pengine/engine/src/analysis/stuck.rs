//! Finds the actions that are in a transition and will never run.

use rustc_hash::{FxHashMap, FxHashSet};

use super::careful::Policy;
use crate::model::{ActionId, ActionKey, Task};
use crate::plan::selection::progress::Progress;
use crate::schedule::Schedule;

/// Each action that will never run, with the action that keeps it from running.
pub(crate) type Stuck = FxHashMap<ActionId, ActionId>;

impl Schedule<'_> {
    /// The actions that wait for one that the transition doesn't have, or for a loop.
    pub(crate) fn stuck_actions(&self) -> Stuck {
        let mut stuck = self.behind_absent_actions();
        let open = Progress::of(&self.selection, |first| self.is_in_transition(first)).into_unreachable();
        for &then in &open {
            let first = self.selection.triggers(then).find(|first| open.contains(first));
            stuck.extend(first.filter(|_| !stuck.contains_key(&then)).map(|first| (then, first)));
        }
        stuck
    }

    fn behind_absent_actions(&self) -> Stuck {
        self.waiting_for(self.selection.absent().into_iter().collect())
    }

    /// The same, with the actions that a controller of ours leaves out because of them.
    pub(crate) fn stuck_or_futile_actions(&self) -> Stuck {
        let stuck = self.stuck_actions();
        let futile = self.futile_restarts(&self.behind_absent_actions());
        let mut all = self.waiting_for(futile.keys().copied().collect());
        all.extend(futile.into_iter().chain(stuck));
        all
    }

    /// One or the other, according to the policy of the cluster.
    pub(crate) fn actions_that_never_run(&self) -> Stuck {
        if Policy::of(self.run.cib) == Policy::Careful { self.stuck_or_futile_actions() } else { self.stuck_actions() }
    }

    /// The numbers of the stops that would take a healthy resource down for a restart that can't be completed.
    pub(crate) fn futile_stops(&self) -> Vec<u32> {
        self.futile_restarts(&self.behind_absent_actions())
            .keys()
            .filter_map(|stop| u32::try_from(stop.index() + 1).ok())
            .collect()
    }

    /// These stops, each with its start.
    fn futile_restarts(&self, stuck: &Stuck) -> Stuck {
        let (run, cluster) = (&self.run, &self.run.cluster);
        // A resource must not keep running on top of one that has failed.
        if stuck.is_empty() || cluster.resources.iter().any(|(_, resource)| resource.failed) {
            return Stuck::default();
        }
        let stop_before = |&start: &ActionId| {
            let (id, node) = run[start].resource.zip(run[start].node).filter(|_| run[start].task == Task::Start)?;
            // Demotions and notifications come before the stop, and would be repeated with each plan.
            let is_plain = run[id].is_primitive() && !cluster.is_promotable(id) && !run[id].notify;
            let mut stops = run.plan.on_node(id, ActionKey::once(Task::Stop), node);
            let stop = stops.find(|&stop| self.is_in_transition(stop) && !stuck.contains_key(&stop))?;
            (is_plain && run[id].active_on == [node]).then_some((stop, start))
        };
        stuck.keys().filter_map(stop_before).collect()
    }

    pub(crate) fn is_in_transition(&self, action: ActionId) -> bool {
        self.selection.in_graph.get(action.index()) == Some(&true)
    }

    /// The actions of the transition that wait for one of these, directly or through others.
    pub(crate) fn waiting_for(&self, mut firsts: Vec<ActionId>) -> Stuck {
        let mut found = Stuck::default();
        if firsts.is_empty() {
            return found;
        }
        let mut dependents: FxHashMap<ActionId, Vec<ActionId>> = FxHashMap::default();
        for &then in &self.selection.chosen {
            for first in self.selection.triggers(then) {
                dependents.entry(first).or_default().push(then);
            }
        }
        let mut seen: FxHashSet<ActionId> = firsts.iter().copied().collect();
        while let Some(first) = firsts.pop() {
            for then in dependents.remove(&first).into_iter().flatten().filter(|&then| seen.insert(then)) {
                found.insert(then, first);
                firsts.push(then);
            }
        }
        found
    }
}

/// The actions of the loop that an action is in, or waits for.
pub(crate) fn loop_before(stuck: &Stuck, action: ActionId) -> Option<Vec<ActionId>> {
    let way = |from| std::iter::successors(Some(from), |action| stuck.get(action).copied());
    let mut seen = FxHashSet::default();
    let first = way(action).find(|&action| !seen.insert(action))?;
    Some(way(first).skip(1).take_while(|&action| action != first).chain([first]).collect())
}
