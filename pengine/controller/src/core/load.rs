//! Counts the running actions, and says whether one more may start (NODE-33).

use std::collections::BTreeMap;

use pengine::careful::{AgentInput, PlanStep, Verb};
use serde::{Deserialize, Serialize};

use super::{Operation, Urgency};

/// How many actions may run at once. 0 is no limit.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Limits {
    /// In the whole cluster (`batch-limit`).
    pub total: usize,
    /// On a node that has no limit of its own.
    pub node: usize,
    /// On these nodes.
    pub of_nodes: BTreeMap<String, usize>,
    /// Live migrations from or to one node (`migration-limit`).
    pub migrations: usize,
    /// The limits of nodes come from their processors, not from `node-action-limit`.
    pub are_estimates: bool,
}

/// So many actions of systemd units count as one under estimated limits. They mostly wait.
const UNITS_PER_ACTION: usize = 4;

/// Beyond so many probes and first monitors in the cluster, a node gets more of them only if it has fewer than the second number. Each open
/// one takes some kilobytes, and a large fleet may need millions.
const MOST_ROUTINE: (usize, usize) = (4096, 64);

/// The nodes that an action keeps busy.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Demand {
    Node(String),
    /// An action of a systemd unit.
    Unit(String),
    /// A live migration counts on its source and on its target.
    Migration([String; 2]),
}

impl Demand {
    /// Only the work of workers has one. A connection calls no agent, and may wait long for its remote node.
    pub fn of_step(step: &PlanStep) -> Option<Self> {
        let node = step.node().filter(|_| step.needs_worker() && !step.call().is_some_and(AgentInput::is_connection))?;
        let Some(call) = step.call() else { return Some(Self::Node(node.to_owned())) };
        Some(Self::new(&call.class, node, (step.verb == Verb::Migrate).then(|| call.migration_ends())))
    }

    pub fn of_operation(operation: &Operation) -> Self {
        let ends = operation.is_migration().then(|| [operation.migration_source(), operation.migration_target()]);
        Self::new(&operation.class, &operation.node, ends)
    }

    fn new(class: &str, node: &str, migration_ends: Option<[Option<&str>; 2]>) -> Self {
        match migration_ends {
            Some(ends) => Self::Migration(ends.map(|end| end.unwrap_or(node).to_owned())),
            None if class.eq_ignore_ascii_case("systemd") => Self::Unit(node.to_owned()),
            None => Self::Node(node.to_owned()),
        }
    }

    fn nodes(&self) -> &[String] {
        match self {
            Self::Node(node) | Self::Unit(node) => std::slice::from_ref(node),
            Self::Migration(ends) => ends,
        }
    }
}

/// The actions that are running, whichever transition or coordinator began them.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Load {
    #[serde(flatten)]
    all: Counts,
    /// The same without probes and first monitors.
    #[serde(default)]
    urgent: Counts,
}

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
struct Counts {
    total: usize,
    nodes: BTreeMap<String, NodeLoad>,
}

#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
struct NodeLoad {
    actions: usize,
    /// How many of the actions are those of units.
    units: usize,
    migrations: usize,
}

impl Counts {
    fn change(&mut self, demand: &Demand, step: isize) {
        self.total = self.total.saturating_add_signed(step);
        for node in demand.nodes() {
            let load = self.nodes.entry(node.clone()).or_default();
            load.actions = load.actions.saturating_add_signed(step);
            match demand {
                Demand::Node(_) => {}
                Demand::Unit(_) => load.units = load.units.saturating_add_signed(step),
                Demand::Migration(_) => load.migrations = load.migrations.saturating_add_signed(step),
            }
        }
    }
}

impl Load {
    pub fn add(&mut self, demand: &Demand, urgency: Urgency) {
        self.change(demand, urgency, 1);
    }

    pub fn remove(&mut self, demand: &Demand, urgency: Urgency) {
        self.change(demand, urgency, -1);
    }

    fn change(&mut self, demand: &Demand, urgency: Urgency, step: isize) {
        self.all.change(demand, step);
        if urgency > Urgency::Routine {
            self.urgent.change(demand, step);
        }
    }

    /// Whether one more action may start. Routine actions must not keep urgent ones waiting. So these ignore them under an estimated limit,
    /// and get the last place under a configured one, which is never exceeded.
    pub fn has_room(&self, demand: &Demand, urgency: Urgency, limits: &Limits) -> bool {
        self.fits_in(demand, urgency, limits, urgency > Urgency::Routine)
    }

    /// The same for a probe or first monitor that an urgent action waits for. It may take the last place.
    pub fn has_room_for_awaited(&self, demand: &Demand, limits: &Limits) -> bool {
        self.fits_in(demand, Urgency::Routine, limits, true)
    }

    fn has_enough_routine(&self, node: &str) -> bool {
        let on_node = |counts: &Counts| counts.nodes.get(node).map_or(0, |load| load.actions);
        self.all.total.saturating_sub(self.urgent.total) >= MOST_ROUTINE.0
            && on_node(&self.all).saturating_sub(on_node(&self.urgent)) >= MOST_ROUTINE.1
    }

    fn fits_in(&self, demand: &Demand, urgency: Urgency, limits: &Limits, takes_last_place: bool) -> bool {
        let is_routine = urgency == Urgency::Routine;
        let configured = |limit: usize| if !takes_last_place && limit > 1 { limit - 1 } else { limit };
        let counts = if limits.are_estimates && !is_routine { &self.urgent } else { &self.all };
        for node in demand.nodes() {
            let load = counts.nodes.get(node).copied().unwrap_or_default();
            if is_routine && self.has_enough_routine(node) {
                return false;
            }
            let limit = limits.of_nodes.get(node).copied().unwrap_or(limits.node);
            let has_place = if limits.are_estimates {
                fits(load.actions.saturating_sub(load.units - load.units / UNITS_PER_ACTION), limit)
            } else {
                fits(load.actions, configured(limit))
            };
            if !has_place || matches!(demand, Demand::Migration(_)) && !fits(load.migrations, limits.migrations) {
                return false;
            }
        }
        fits(self.all.total, configured(limits.total))
    }
}

fn fits(load: usize, limit: usize) -> bool {
    limit == 0 || load < limit
}

#[cfg(test)]
mod tests {
    use super::Urgency::Recovery;
    use super::*;

    /// NODE-33: the limits hold for the cluster and for each node, and a migration counts on both its nodes.
    #[test]
    fn limits_hold_for_each_node_and_for_all() {
        let on = |node: &str| Demand::Node(node.to_owned());
        let between = |source: &str, target: &str| Demand::Migration([source.to_owned(), target.to_owned()]);
        let mut load = Load::default();
        load.add(&between("a", "b"), Recovery);
        let one_each = Limits { node: 1, ..Limits::default() };
        assert_eq!(["a", "b", "c"].map(|node| load.has_room(&on(node), Recovery, &one_each)), [false, false, true]);
        assert!(load.has_room(&on("b"), Recovery, &Limits { of_nodes: [("b".to_owned(), 2)].into(), ..one_each.clone() }));
        assert!(!load.has_room(&on("c"), Recovery, &Limits { total: 1, ..Limits::default() }));
        let one_migration = Limits { migrations: 1, ..Limits::default() };
        assert!(!load.has_room(&between("c", "b"), Recovery, &one_migration));
        assert!(load.has_room(&between("c", "d"), Recovery, &one_migration) && load.has_room(&on("a"), Recovery, &one_migration));
        load.remove(&between("a", "b"), Recovery);
        assert!(load.has_room(&on("a"), Recovery, &one_each));
    }

    /// EXEC-38: slow probes and first monitors leave room for a recovery.
    #[test]
    fn routine_actions_never_take_the_last_place() {
        let node = Demand::Node("a".to_owned());
        for (are_estimates, places) in [(true, [3, 3]), (false, [2, 1])] {
            let (limits, mut load) = (Limits { node: 3, are_estimates, ..Limits::default() }, Load::default());
            for (urgency, places) in [Urgency::Routine, Recovery].into_iter().zip(places) {
                for _ in 0..places {
                    assert!(load.has_room(&node, urgency, &limits));
                    load.add(&node, urgency);
                }
                assert!(!load.has_room(&node, urgency, &limits));
            }
        }
    }

    #[test]
    fn four_units_count_as_one_action_unless_the_limit_is_configured() {
        let (unit, mut load) = (Demand::Unit("a".to_owned()), Load::default());
        let configured = Limits { node: 1, ..Limits::default() };
        let estimated = Limits { are_estimates: true, ..configured.clone() };
        for is_room_left in [true, true, true, false] {
            load.add(&unit, Recovery);
            assert_eq!(
                (load.has_room(&unit, Recovery, &estimated), load.has_room(&unit, Recovery, &configured)),
                (is_room_left, false)
            );
        }
    }
}
