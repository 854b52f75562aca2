//! The steps of a plan as people count them. They come from the daemon's forecast if there is one, and else from the scheduler's actions.

use std::collections::BTreeSet;

use pengine::report::document::{ClusterStatus, NodeAction, NodeVerb, PlannedAction, ResourceAction, Role, Verb};
use pengine_control::{Forecast, Step, StepKind};

use super::Plan;
use super::downtime::Downtime;
use super::reason::{REQUESTED, loss_of, reason};
use crate::links::service_id;

/// What a step does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Fence,
    ShutDown,
    Unfence,
    /// One instance loses the promoted role, and another one gets it.
    Switch,
    Move,
    Migrate,
    Restart,
    Recover,
    Stop,
    Demote,
    Start,
    Promote,
    Reload,
    Other,
}

impl Kind {
    /// The command.
    pub(super) fn word(self) -> &'static str {
        match self {
            Self::Fence => "Fence",
            Self::ShutDown => "Shut down",
            Self::Unfence => "Unfence",
            Self::Switch => "Switch the primary of",
            Self::Move => "Move",
            Self::Migrate => "Migrate",
            Self::Restart => "Restart",
            Self::Recover => "Recover",
            Self::Stop => "Stop",
            Self::Demote => "Demote",
            Self::Start => "Start",
            Self::Promote => "Promote",
            Self::Reload => "Reload",
            Self::Other => "Change",
        }
    }

    pub(super) fn is_move(self) -> bool {
        matches!(self, Self::Move | Self::Migrate)
    }

    pub(super) fn of_action(action: &PlannedAction) -> Self {
        match action {
            PlannedAction::Node(NodeAction { action: NodeVerb::Fence, .. }) => Self::Fence,
            PlannedAction::Node(NodeAction { action: NodeVerb::Shutdown, .. }) => Self::ShutDown,
            PlannedAction::Resource(action) => match action.action {
                Verb::Migrate => Self::Migrate,
                Verb::Reload => Self::Reload,
                Verb::Stop => Self::Stop,
                Verb::Recover => Self::Recover,
                Verb::Move => Self::Move,
                Verb::Restart => Self::Restart,
                Verb::Demote => Self::Demote,
                Verb::Promote | Verb::RePromote => Self::Promote,
                Verb::Start => Self::Start,
            },
        }
    }

    fn of_step(step: &Step) -> Self {
        match step.action {
            StepKind::Start => Self::Start,
            StepKind::Stop => Self::Stop,
            StepKind::Promote => Self::Promote,
            StepKind::Demote => Self::Demote,
            StepKind::Migrate => Self::Migrate,
            StepKind::Reload => Self::Reload,
            StepKind::Fence => Self::Fence,
            StepKind::Unfence => Self::Unfence,
            StepKind::Restart => Self::Restart,
            StepKind::Move => Self::Move,
            _ => Self::Other,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Row {
    pub(super) kind: Kind,
    /// The primitive, without the number of an instance. A step of a node has none.
    pub(super) resource: Option<String>,
    /// Where it happens or begins.
    pub(super) node: String,
    /// Where it ends, if that is another node.
    pub(super) target: Option<String>,
    /// Whether the instance is promoted afterwards, if the step tells.
    pub(super) is_promoted: Option<bool>,
    pub(super) is_blocked: bool,
    pub(super) remark: Option<String>,
    pub(super) downtime: Downtime,
    pub(super) reason: Option<String>,
}

impl Row {
    fn new(kind: Kind, resource: Option<&str>, node: &str, target: Option<&String>) -> Self {
        Self {
            kind,
            resource: resource.map(|id| service_id(id).to_owned()),
            node: node.to_owned(),
            target: target.filter(|target| *target != node).cloned(),
            is_promoted: match kind {
                Kind::Promote => Some(true),
                Kind::Demote | Kind::Restart | Kind::Move | Kind::Start => Some(false),
                _ => None,
            },
            is_blocked: false,
            remark: None,
            downtime: Downtime::None,
            reason: None,
        }
    }

    fn of_action(plan: &Plan, planned: &PlannedAction) -> Self {
        let kind = Kind::of_action(planned);
        match planned {
            PlannedAction::Node(action) => Self {
                remark: action.fencing.clone(),
                reason: Some(action.reason.text.clone()),
                ..Self::new(kind, None, &action.node, None)
            },
            PlannedAction::Resource(action) => {
                let node = action.origin.as_deref().or(action.destination.as_deref()).unwrap_or_default();
                Self {
                    is_promoted: Some(action.next_role == Role::Promoted),
                    is_blocked: action.blocked,
                    downtime: if action.blocked { Downtime::Unknown } else { downtime(plan, kind, action) },
                    reason: reason(plan, action),
                    ..Self::new(kind, Some(&action.resource), node, action.destination.as_ref())
                }
            }
        }
    }

    /// The scheduler's plans add the reason and the downtime to a step of the forecast.
    fn of_step(plan: &Plan, step: &Step) -> Self {
        let mut row = Self::new(Kind::of_step(step), step.resource.as_deref(), &step.node, step.target.as_ref());
        let is_same = |action: &&PlannedAction| match (action, &step.resource) {
            (PlannedAction::Node(action), None) => action.node == step.node,
            (PlannedAction::Resource(action), Some(resource)) => {
                service_id(&action.resource) == resource
                    && [&action.origin, &action.destination].into_iter().flatten().any(|node| *node == step.node)
            }
            _ => false,
        };
        let mut plans = plan.stopping.as_deref().into_iter().chain([plan]);
        let planned = plans.find_map(|plan| Some((plan, plan.actions().iter().find(is_same)?)));
        // The first plan may stop a resource that a later one starts.
        let is_outdated = |plan: &Plan, action: &ResourceAction| {
            action.action == Verb::Stop && step.action != StepKind::Stop && !plan.returning.contains(&action.resource)
        };
        match planned {
            Some((_, PlannedAction::Node(action))) => row.reason = Some(action.reason.text.clone()),
            Some((plan, PlannedAction::Resource(action))) if !is_outdated(plan, action) => {
                (row.downtime, row.reason) = (downtime(plan, row.kind, action), reason(plan, action));
            }
            _ => {
                row.downtime = match row.kind {
                    Kind::Start if plan.has_fallen(row.subject()) => Downtime::UntilDone,
                    Kind::Move | Kind::Restart | Kind::Stop | Kind::Other => Downtime::Unknown,
                    Kind::Demote => Downtime::StaysDemoted,
                    _ => Downtime::None,
                };
            }
        }
        if plan.forecast.as_ref().is_some_and(|forecast| restarts_guarded_primary(forecast, row.subject())) {
            row.downtime = Downtime::Unknown;
        }
        row
    }

    /// The resource, or else the node.
    pub(super) fn subject(&self) -> &str {
        self.resource.as_deref().unwrap_or(&self.node)
    }

    /// Where the resource is afterwards.
    pub(super) fn destination(&self) -> &str {
        self.target.as_deref().unwrap_or(&self.node)
    }
}

/// Whether a database is restarted whose agent decides by itself if and when there is a primary again.
fn restarts_guarded_primary(forecast: &Forecast, resource: &str) -> bool {
    let concerns = |step: &&Step| step.resource.as_deref() == Some(resource);
    forecast.repairs.iter().filter(concerns).any(|step| step.action != StepKind::Start)
        && forecast.actions.iter().filter(concerns).any(|step| step.action == StepKind::Start)
}

fn downtime(plan: &Plan, kind: Kind, action: &ResourceAction) -> Downtime {
    let instance = &action.resource;
    match kind {
        _ if plan.returning.contains(instance) => Downtime::UntilRemoved,
        Kind::Move | Kind::Restart | Kind::Recover | Kind::Other => Downtime::of_return(plan, instance),
        Kind::Promote if action.role == Role::Promoted => Downtime::of_return(plan, instance),
        Kind::Start if plan.has_fallen(instance) => Downtime::UntilDone,
        Kind::Stop => Downtime::of_stop(plan, instance),
        Kind::Demote => Downtime::StaysDemoted,
        _ => Downtime::None,
    }
}

/// One row for each instance and node that something happens to.
pub(super) fn rows(plan: &Plan) -> Vec<Row> {
    match &plan.forecast {
        Some(forecast) => forecast.summary.iter().map(|step| Row::of_step(plan, step)).collect(),
        None => plan.actions().iter().map(|action| Row::of_action(plan, action)).collect(),
    }
}

/// The same rows, but the end of a resource's only primary and the promotion of the next one are a single step.
pub(super) fn with_switches(plan: &Plan, mut rows: Vec<Row>) -> Vec<Row> {
    let promotes = |row: &Row| row.kind == Kind::Promote && !row.is_blocked;
    let promoted: BTreeSet<String> = rows.iter().filter(|row| promotes(row)).filter_map(|row| row.resource.clone()).collect();
    let primitives = plan.present().map(ClusterStatus::primitives).unwrap_or_default();
    for resource in &promoted {
        let is_own = |row: &Row| row.resource.as_ref() == Some(resource);
        let primaries = primitives.iter().filter(|found| found.role == Role::Promoted && service_id(&found.name) == resource);
        let old: Vec<&String> = primaries.flat_map(|primary| &primary.nodes).map(|node| &node.name).collect();
        let new: Vec<usize> = (0..rows.len()).filter(|&index| is_own(&rows[index]) && promotes(&rows[index])).collect();
        let (&[from], &[promotion]) = (&old[..], &new[..]) else { continue };
        let ends =
            |row: &Row| is_own(row) && row.node == *from && matches!(row.kind, Kind::Demote | Kind::Stop) && !row.is_blocked;
        let to = rows[promotion].destination().to_owned();
        // Otherwise the resource gets a second primary.
        if to == *from || !(plan.is_lost(from) || rows.iter().any(ends)) {
            continue;
        }
        let endings = || rows.iter().filter(|row| ends(row));
        rows[promotion] = Row {
            remark: (!plan.is_lost(from) && endings().any(|row| row.kind == Kind::Stop))
                .then(|| format!("its instance on {from} stops")),
            downtime: Downtime::of_switch(plan, resource, from),
            reason: match () {
                () if plan.is_lost(from) => Some(loss_of(plan, from)),
                () => endings()
                    .find_map(|row| row.reason.clone())
                    .or(plan.requested.contains(resource).then(|| REQUESTED.to_owned())),
            },
            ..Row::new(Kind::Switch, Some(resource), from, Some(&to))
        };
        rows.retain(|row| !ends(row));
    }
    // The promoted role returns, but not in a single switch.
    for row in rows.iter_mut().filter(|row| row.kind == Kind::Demote && promoted.contains(row.subject())) {
        row.downtime = Downtime::Unknown;
    }
    rows
}
