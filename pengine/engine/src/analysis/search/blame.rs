//! Which changes end a cause.

use super::ties::{Ties, is_device};
use crate::analysis::careful::{CORDON, MAKE_ROOM};
use crate::analysis::explain::{
    Chain, Change, Fact, MainCause, Measure, NewConstraint, NodeEvent, Obstacle, SettingPlace, ValueList,
};
use crate::cib::KnownOption;
use crate::cib::edit::MoveKind;
use crate::model::BanReason;
use crate::read::history::matching::base_name;

/// Whether a step of a measure ends one of the causes. No such step cuts a dependency.
pub(super) fn is_blamed(ties: &Ties<'_>, measure: &Measure, causes: &[Chain]) -> bool {
    causes.iter().any(|chain| measure.steps().iter().any(|step| ends(ties, step, &chain.fact)))
}

fn ends(ties: &Ties<'_>, step: &Measure, fact: &Fact) -> bool {
    match (fact, step) {
        (Fact::Decision { cause }, step) => ends_decision(step, cause),
        (fact, Measure::Change { change } | Measure::StopChecks { cleanup: change, .. }) => is_ended_by(ties, fact, change),
        (Fact::Ticket { ticket, .. }, Measure::ActivateTicket { ticket: activated }) => ticket == activated,
        (Fact::Node { node, event: NodeEvent::FencingRequested }, Measure::SetTransient { node: own, name, .. }) => {
            node == own && name == "terminate"
        }
        (Fact::PromotionScore { resource, node, .. }, Measure::SetTransient { node: own, name, .. }) => {
            node == own && name.strip_prefix("master-") == Some(resource)
        }
        (Fact::Location { node, by, .. }, Measure::SetValue { owner, name, .. }) => {
            by.precaution == Some(BanReason::Cordon) && owner == node && name == CORDON
        }
        (Fact::NotAllowed { node, .. }, Measure::Add { constraint: NewConstraint::Location { node: own, .. }, .. }) => {
            node == own
        }
        (Fact::Obstacle { .. } | Fact::Colocation { .. } | Fact::NoNodeApart { .. }, Measure::SetOption { name, .. })
            if name == MAKE_ROOM =>
        {
            true
        }
        (Fact::Obstacle { at, .. }, step) => match (&at.obstacle, step) {
            (Obstacle::Capacity { .. }, Measure::SetPriorities { .. }) => true,
            (Obstacle::Capacity { attribute, .. }, Measure::SetValue { owner, list: ValueList::Utilization, name, .. }) => {
                *owner == at.node && name == attribute
            }
            (Obstacle::ShutdownLock { .. }, Measure::SetOption { name, .. }) => name.starts_with("shutdown-lock"),
            _ => false,
        },
        _ => false,
    }
}

fn is_ended_by(ties: &Ties<'_>, fact: &Fact, change: &Change) -> bool {
    let is_unclean = |node: &str| ties.cluster.node_named(node).is_some_and(|node| ties.cluster[node].unclean);
    match (fact, change) {
        // The fencing comes first, and clears the node's failures itself.
        (_, Change::Cleanup { node, .. }) if is_unclean(node) => false,
        (Fact::Failure { resource, node, .. }, Change::Cleanup { resource: own, node: place }) => {
            resource == own && node == place
        }
        (Fact::Obstacle { resource, at }, Change::Cleanup { resource: own, node }) => resource == own && at.node == *node,
        (Fact::Node { node, event: NodeEvent::Standby }, Change::LeaveStandby { node: own })
        | (Fact::Node { node, event: NodeEvent::Maintenance }, Change::LeaveMaintenance { node: own })
        | (Fact::Node { node, event: NodeEvent::Offline | NodeEvent::Lost }, Change::Online { node: own })
        | (Fact::Health { node, .. }, Change::Recover { node: own }) => node == own,
        (Fact::Ticket { ticket, .. }, Change::Grant { ticket: granted }) => ticket == granted,
        (Fact::Location { resource, by, .. }, Change::Remove { constraint }) if by.id == *constraint => {
            // A fence device is mostly kept off the node that it fences for a good reason. And no constraint is to blame while a
            // node waits for its fencing.
            let has_other_cause =
                ties.resource(resource).is_some_and(is_device) || ties.cluster.nodes.iter().any(|(_, node)| node.unclean);
            MoveKind::of_id(constraint).is_some() || !has_other_cause
        }
        (Fact::Location { resource, node, by, .. }, Change::Cleanup { resource: own, node: place }) => {
            by.is_of_controller() && node == place && ties.placeable(own).is_some_and(|clone| clone.id() == Some(resource))
        }
        _ => false,
    }
}

fn ends_decision(step: &Measure, cause: &MainCause) -> bool {
    let is_option = |name: &str| matches!(step, Measure::SetOption { name: own, .. } if KnownOption::named(own).is_some_and(|own| own.name == name));
    match (cause, step) {
        (MainCause::NoFenceDevice, _) => is_option("fencing-enabled"),
        (MainCause::MaintenanceMode, _) => is_option("maintenance-mode"),
        (MainCause::StopAllResources, _) => is_option("stop-all-resources"),
        (MainCause::NoQuorum { .. }, Measure::Change { change: Change::Quorum }) => true,
        (MainCause::NotAllowed { .. }, Measure::Add { .. }) => true,
        (MainCause::Blocked { resource, .. }, Measure::Change { change: Change::Cleanup { resource: own, .. } }) => {
            base_name(resource) == own
        }
        (MainCause::TargetRole { resource, setting } | MainCause::NotManaged { resource, setting }, step) => {
            let is_default = setting.as_ref().is_some_and(|setting| setting.place == SettingPlace::Defaults);
            let has_name = |name: &str| setting.as_ref().is_some_and(|setting| setting.name == name);
            match step {
                Measure::SetDefault { name, value } => {
                    is_default && has_name(name) && !matches!(&**value, "Promoted" | "Unpromoted")
                }
                Measure::Change { change: Change::Start { resource: own } } => resource == own && has_name("target-role"),
                Measure::Change { change: Change::Manage { resource: own } } => resource == own && has_name("is-managed"),
                Measure::SetMeta { resource: own, name, .. } => resource == own && name == "maintenance" && has_name(name),
                _ => false,
            }
        }
        _ => false,
    }
}
