//! Carries out the commands of administrators that change the state. Those that change the configuration go to the configurator.

use std::collections::BTreeSet;

use pengine::Snapshot;
use pengine::cib::ElementRef;
use pengine::record::{Parts, guest_of, is_made_for};
use pengine_control::{Change, Lifetime, NodeChange, ResourceChange};

use super::Next;
use super::cleanup::{cleanup_changes, end_failed_trials, note_cleanup};
use super::restart::check_restarts;
use crate::core::attributes::drop_waiting_value;
use crate::core::change::{Editor, Forget, describe, primitives_below, refuse_bundle_maintenance};
use crate::core::configurator::ConfigurationChange;
use crate::core::context::Context;
use crate::core::document::base_name;
use crate::core::executor::ExecutorInput;
use crate::core::executor::demotions::prepare_restart;
use crate::core::fencing::FencerInput;
use crate::core::fencing::permission::{may_be_fenced, may_confirm_off};
use crate::core::journal::{record_outcome, record_request, record_state_before};
use crate::core::members::restarts::clean_or_postpone;
use crate::core::members::restarts::end_waits;
use crate::core::storable::transient_value;
use crate::core::tickets::{takes_ticket_away, ticket_change};
use crate::core::{Call, Caller, Core, StateChange, serving_primaries};
use crate::rejection::Rejection;
use crate::verdict::TERMINATE;

pub(super) fn change(core: &mut Core, call: &Call, change: &Change) -> Result<Next, Rejection> {
    core.send(ExecutorInput::ForgetRepetitions);
    call.terms.checks.check_names(change, core.context.document.cib())?;
    let states = state_changes_for(&core.context, change)?;
    check_restarts(core, &states)?;
    if states.is_empty() {
        return Ok(Next::Configure(ConfigurationChange::Command(change.clone())));
    }
    record_state_before(&mut core.context, &call.by);
    if states.iter().any(|state| matches!(state, StateChange::Forgotten { what: Forget::History, .. })) {
        record_outcome(&mut core.context);
    }
    for state in states {
        if let StateChange::Attribute { node, name, .. } = &state {
            drop_waiting_value(&mut core.context, node, name);
        }
        // Another site may be about to get the ticket (NODE-21).
        if takes_ticket_away(&state) {
            end_waits(&mut core.context);
        }
        make_requested_state_change(&mut core.context, state, &call.by);
    }
    if let Change::Node { node, change: NodeChange::Fence } = change {
        let node = core.context.node_name(Some(node));
        core.context.tell(FencerInput::FenceUnlessScheduled { node, by: call.by.clone() });
    }
    core.route();
    record_request(&mut core.context, &call.by, describe(change));
    core.context.request_decision("somebody changed the state");
    Ok(Next::Answer(core.context.changed()))
}

/// The changes of the state that a request means. There are none if it is about the configuration.
pub(in crate::core) fn state_changes_for(context: &Context, change: &Change) -> Result<Vec<StateChange>, Rejection> {
    let is_of_history = |change: &Change| matches!(change, Change::Resource { .. }) && change.is_of_state();
    let is_transient =
        |change: &Change| matches!(change, Change::Node { change: NodeChange::Attribute { .. }, .. }) && change.is_of_state();
    let are_alike = |changes: &[Change]| changes.iter().all(is_of_history) || changes.iter().all(is_transient);
    let changes = match change {
        Change::Several { changes, .. } if changes.len() <= Change::MAX_SEVERAL && are_alike(changes) => changes,
        change => std::slice::from_ref(change),
    };
    changes.iter().filter_map(|change| state_change_for(context, change).transpose()).collect()
}

/// Makes a change of the state that somebody requested. Some of them also affect failed fencing.
fn make_requested_state_change(context: &mut Context, change: StateChange, by: &Caller) {
    match &change {
        StateChange::Fenced { node } => return context.tell(FencerInput::ConfirmOff { node: node.clone(), by: by.clone() }),
        StateChange::Attribute { node, name, .. } if name == TERMINATE => context.tell(FencerInput::RetryNow(node.clone())),
        StateChange::Forgotten { primitives, what: Forget::History, node } => {
            note_cleanup(context, primitives, node.as_deref());
            end_failed_trials(context, primitives);
            let changes = cleanup_changes(context, primitives, node.as_deref());
            if changes.iter().any(|change| matches!(change, StateChange::Forgotten { .. })) {
                serving_primaries::remember(context, primitives);
            }
            return changes.into_iter().for_each(|change| clean_or_postpone(context, change));
        }
        StateChange::Forgotten { primitives, what: Forget::Parameters, .. } => prepare_restart(context, primitives, None),
        _ => {}
    }
    context.change_state(change);
}

/// The change of the state that a request means. None if it is about the configuration.
pub(super) fn state_change_for(context: &Context, change: &Change) -> Result<Option<StateChange>, Rejection> {
    if !change.is_of_state() {
        return Ok(None);
    }
    let resource = if let Change::Resource { resource, .. } = change { Some(resource.as_str()) } else { None };
    let mut scratch = context.document.scratch(resource);
    let mut editor = Editor::new(&mut scratch);
    Ok(Some(match change {
        Change::Resource { resource, change: ResourceChange::Cleanup { node } } => {
            node.as_ref().map(|node| editor.node_name(node)).transpose()?;
            let primitives = match editor.resource(resource) {
                Ok(element) => with_implicit_primitives(context, editor.tree().get(element)),
                // It may have been removed from the configuration, and still have a history.
                Err(_) if context.document.has_history(resource) => vec![resource.clone()],
                Err(refusal) => return Err(refusal.into()),
            };
            StateChange::Forgotten { primitives, node: node.clone(), what: Forget::History }
        }
        Change::Resource { resource, change: ResourceChange::Restart } => {
            let element = editor.resource(resource)?;
            let primitives = with_containers(context, editor.get(element));
            are_managed(context, resource, &primitives)?;
            if !context.acts_as_with_quorum() {
                return Err(Rejection::RestartWithoutQuorum(resource.clone()));
            }
            StateChange::Forgotten { primitives, node: None, what: Forget::Parameters }
        }
        Change::Node { node, change: NodeChange::Fence } => {
            let node = editor.node_name(node)?;
            may_fence(context)?;
            may_be_fenced(context, &node)?;
            StateChange::Attribute { node, name: TERMINATE.to_owned(), value: Some("true".to_owned()) }
        }
        Change::Node { node, change: NodeChange::ConfirmOff } => {
            let node = editor.node_name(node)?;
            may_confirm_off(context, &node)?;
            StateChange::Fenced { node }
        }
        Change::Node { node, change: NodeChange::Attribute { name, value, lifetime: Lifetime::Reboot } } => {
            refuse_bundle_maintenance(&editor, node, name, value.as_deref())?;
            StateChange::Attribute {
                node: editor.node_name(node)?,
                name: name.clone(),
                value: transient_value(name, value.as_deref())?,
            }
        }
        Change::Ticket { ticket, change } => ticket_change(context, ticket, change)?,
        _ => return Ok(None),
    }))
}

/// The primitives of a resource, with those that the scheduler makes for bundles and guests.
fn with_implicit_primitives(context: &Context, resource: ElementRef<'_>) -> Vec<String> {
    let makers: Vec<ElementRef<'_>> =
        resource.descendants().filter(|&at| at.name() == "bundle" || guest_of(at).is_some()).collect();
    let mut primitives = primitives_below(resource);
    if !makers.is_empty() {
        let names = context.document.histories().filter_map(|(_, history)| history.id());
        let made: BTreeSet<&str> = names.filter(|name| makers.iter().any(|&maker| is_made_for(name, maker))).collect();
        primitives.extend(made.into_iter().map(str::to_owned));
    }
    primitives
}

/// The primitives that a restart of a resource restarts. A bundle's connections follow their containers.
fn with_containers(context: &Context, resource: ElementRef<'_>) -> Vec<String> {
    let parts = Parts::below(resource);
    let names = context.document.histories().filter_map(|(_, history)| history.id());
    let containers: BTreeSet<&str> = names.filter(|name| parts.is_container(name) && parts.have(name)).collect();
    primitives_below(resource).into_iter().chain(containers.into_iter().map(str::to_owned)).collect()
}

/// Fails if none of a resource's primitives is managed, because then nothing restarts them.
fn are_managed(context: &Context, resource: &str, primitives: &[String]) -> Result<(), Rejection> {
    let status = Snapshot::read(context.document.cib(), &context.engine_settings()).status();
    let mut own =
        status.primitives().into_iter().filter(|at| primitives.iter().any(|primitive| primitive == base_name(&at.id))).peekable();
    if own.peek().is_some() && own.all(|at| !at.managed) {
        return Err(Rejection::RestartOfUnmanaged(resource.to_owned()));
    }
    Ok(())
}

/// Fails if no node can be fenced.
fn may_fence(context: &Context) -> Result<(), Rejection> {
    if !Snapshot::read(context.document.cib(), &context.engine_settings()).is_fencing_enabled() {
        Err(Rejection::FencingDisabled)
    } else if !context.members.online().quorum {
        Err(Rejection::FencingWithoutQuorum)
    } else {
        Ok(())
    }
}
