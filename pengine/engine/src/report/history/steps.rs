//! The operations that a planned change consists of. Records tell of operations, so only these can be followed through the inputs.

use crate::analysis::outcome::{self, Act, Groups, Outcome};
use crate::read::history::matching::base_name;
use crate::report::document::{NodeVerb, PlannedAction, ResourceAction, Role, Verb};

/// An operation that changes a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Operation {
    Demote,
    MigrateTo,
    Stop,
    Start,
    MigrateFrom,
    Promote,
    Reload,
}

impl Operation {
    pub(super) fn parse(name: &str) -> Option<Self> {
        Some(match name {
            "demote" => Self::Demote,
            "migrate_to" => Self::MigrateTo,
            "stop" => Self::Stop,
            "start" => Self::Start,
            "migrate_from" => Self::MigrateFrom,
            "promote" => Self::Promote,
            "reload" | "reload-agent" => Self::Reload,
            _ => return None,
        })
    }
}

/// An operation on a node.
pub(super) type Step<'p> = (Operation, &'p str);

/// The steps of a change, in their order. The last one is its goal.
pub(super) fn steps_of(planned: &ResourceAction) -> Vec<Step<'_>> {
    let (verb, origin) = (planned.action, planned.origin.as_deref());
    let destination = planned.destination.as_deref().or(origin);
    let leaves = matches!(verb, Verb::Stop | Verb::Move | Verb::Restart | Verb::Recover) || origin != destination;
    let runs_afterwards = verb != Verb::Stop && planned.next_role != Role::Stopped;
    let demotes = planned.role == Role::Promoted && (leaves || matches!(verb, Verb::Demote | Verb::RePromote));
    let possible = match verb {
        Verb::Reload => vec![(true, Operation::Reload, destination)],
        Verb::Migrate => {
            vec![
                (true, Operation::MigrateTo, origin),
                (true, Operation::Stop, origin),
                (true, Operation::MigrateFrom, destination),
            ]
        }
        _ => vec![
            (demotes, Operation::Demote, origin),
            (leaves && verb != Verb::Start, Operation::Stop, origin),
            (runs_afterwards && (leaves || verb == Verb::Start || planned.role == Role::Stopped), Operation::Start, destination),
            (runs_afterwards && planned.next_role == Role::Promoted, Operation::Promote, destination),
        ],
    };
    possible.into_iter().filter_map(|(is_needed, operation, node)| Some((operation, node.filter(|_| is_needed)?))).collect()
}

/// The steps of some changes of one transition, as an outcome counts them.
pub(super) fn outcome_steps<'a>(actions: impl IntoIterator<Item = &'a PlannedAction>) -> Vec<outcome::Step> {
    let mut steps = Vec::new();
    for action in actions {
        match action {
            PlannedAction::Node(planned) if planned.action == NodeVerb::Fence => {
                let act = Act::of_fencing(planned.fencing.as_deref().unwrap_or_default());
                steps.push(outcome::Step::new(act, &planned.node, &planned.node));
            }
            PlannedAction::Resource(planned) if !planned.blocked => {
                for (operation, node) in steps_of(planned) {
                    let act = match operation {
                        Operation::Demote => Act::Demote,
                        Operation::Stop => Act::Stop,
                        Operation::Start => Act::Start,
                        Operation::MigrateFrom => Act::Migrate,
                        Operation::Promote => Act::Promote,
                        Operation::Reload => Act::Reload,
                        Operation::MigrateTo => continue,
                    };
                    steps.push(outcome::Step::new(act, base_name(&planned.resource), node));
                }
            }
            PlannedAction::Node(_) | PlannedAction::Resource(_) => {}
        }
    }
    steps.sort_by_key(|step| step.act.place_in_transition());
    steps
}

impl Outcome {
    /// What the changes of one transition come to.
    pub fn of_plan<'a>(actions: impl IntoIterator<Item = &'a PlannedAction>, groups: Groups) -> Self {
        Self::of_steps(&outcome_steps(actions), groups)
    }
}
