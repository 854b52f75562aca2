//! Makes the draft of a change: on the part of the configuration that it concerns if that is possible, and otherwise on the whole.

use pengine::Cib;
use pengine_control::{AgentRequest, Change};

use super::own_settings::{forget_damage, write_own_options, write_start_states};
use super::removal::check_removal_of_failed;
use super::{ConfigurationChange, PendingChange};
use crate::core::calls::agents::configure_for_agent;
use crate::core::context::Context;
use crate::core::document::Draft;
use crate::core::fencing::self_reset::check_watchdogs;
use crate::core::known_nodes::Reconciliation;
use crate::core::option::align_renamed_options;
use crate::core::storable::{check_configuration, check_size, keep_masked_secrets};
use crate::core::{Checks, change, obstacles};
use crate::rejection::Rejection;
use crate::verdict::Hold;

/// The whole document with a change in it.
pub(in crate::core) fn draft(context: &Context, change: &ConfigurationChange) -> Result<Draft, Rejection> {
    whole_draft(context, change, &[])
}

/// The same with further changes of agents.
pub(super) fn whole_draft(context: &Context, change: &ConfigurationChange, merged: &[PendingChange]) -> Result<Draft, Rejection> {
    let (before, mut corrections) = (context.document.cib(), Vec::new());
    let make = |cib: &mut Cib| {
        corrections = make_in(context, before, cib, change, merged)?;
        check_size(before, cib)
    };
    let mut draft = match change {
        ConfigurationChange::Move(..) => context.document.draft(make)?,
        _ => context.document.draft_without_histories(make)?,
    };
    draft.corrections = corrections;
    check_removal_of_failed(context, &draft).map(|()| draft)
}

/// The same, but with only a part of the configuration if that is enough. A refusal always comes from the whole, which knows all names.
pub(in crate::core) fn smallest_draft(
    context: &Context,
    change: &ConfigurationChange,
    merged: &[PendingChange],
) -> Result<Draft, Rejection> {
    let (mut names, mut corrections) = (Vec::new(), Vec::new());
    let is_local = std::iter::once(change).chain(merged.iter().map(|part| &part.change)).all(|part| add_names(part, &mut names));
    let make = |before: &Cib, cib: &mut Cib| make_in(context, before, cib, change, merged).map(|made| corrections = made);
    // Nothing has to stop for such a patch, and its constraints were checked against the nodes.
    let lacks_nodes =
        merged.is_empty() && matches!(change, ConfigurationChange::Patch { patch, is_checked: true } if patch.only_adds());
    let Some(mut draft) = is_local.then(|| context.document.draft_of_part(&names, lacks_nodes, make)).flatten() else {
        return whole_draft(context, change, merged);
    };
    draft.corrections = corrections;
    check_removal_of_failed(context, &draft).map(|()| draft)
}

/// Adds the resources and constraints that a change reads. Returns false if these may be any.
fn add_names<'c>(change: &'c ConfigurationChange, names: &mut Vec<&'c str>) -> bool {
    match change {
        ConfigurationChange::Command(command) | ConfigurationChange::AgentCommand(command) => {
            add_names_of_command(command, names)
        }
        ConfigurationChange::Patch { patch, .. } => {
            names.extend(patch.names());
            true
        }
        ConfigurationChange::Agent(request) => matches!(request, AgentRequest::SetAttribute { .. }),
        ConfigurationChange::ReconcileNodes | ConfigurationChange::StartState { .. } => true,
        ConfigurationChange::Move(..) => false,
    }
}

fn add_names_of_command<'c>(command: &'c Change, names: &mut Vec<&'c str>) -> bool {
    match command {
        Change::Node { .. } => true,
        Change::Resource { resource, .. } => {
            names.push(resource);
            true
        }
        Change::Several { changes, .. } => changes.iter().all(|part| add_names_of_command(part, names)),
        Change::Cib(_) | Change::Ticket { .. } => false,
    }
}

/// Whether the ids of all new elements are made here. Those that a caller has chosen are never changed.
fn makes_ids(change: &ConfigurationChange) -> bool {
    match change {
        ConfigurationChange::Command(command) | ConfigurationChange::AgentCommand(command) => !brings_elements(command),
        ConfigurationChange::Move(..) | ConfigurationChange::Agent(_) | ConfigurationChange::StartState { .. } => true,
        ConfigurationChange::Patch { .. } | ConfigurationChange::ReconcileNodes => false,
    }
}

fn brings_elements(command: &Change) -> bool {
    match command {
        Change::Cib(_) => true,
        Change::Several { changes, .. } => changes.iter().any(brings_elements),
        Change::Node { .. } | Change::Resource { .. } | Change::Ticket { .. } => false,
    }
}

/// Makes a change in a copy of `before`, and returns the corrections.
fn make_in(
    context: &Context,
    before: &Cib,
    cib: &mut Cib,
    change: &ConfigurationChange,
    merged: &[PendingChange],
) -> Result<Vec<String>, Rejection> {
    let mut reconciliation = Reconciliation::Change(before);
    match change {
        ConfigurationChange::Command(change) | ConfigurationChange::AgentCommand(change) => {
            let active = change::reads_places(change).then(|| context.active_resources());
            change::configure(cib, change, &active.unwrap_or_default(), context.document.version())?;
        }
        ConfigurationChange::Patch { patch, .. } => patch.apply(cib),
        ConfigurationChange::Move(wish, checks) => wish.make(cib, *checks == Checks::All, context.now.epoch_s)?,
        ConfigurationChange::Agent(request) => configure_for_agent(context, cib, request)?,
        ConfigurationChange::StartState { node, state } => state.write(context, cib, node)?,
        ConfigurationChange::ReconcileNodes => reconciliation = Reconciliation::Present,
    }
    for part in merged {
        if let ConfigurationChange::Agent(request) = &part.change {
            configure_for_agent(context, cib, request)?;
        }
    }
    if makes_ids(change) {
        cib.rename_new_duplicates(before);
    }
    keep_masked_secrets(before, cib)?;
    check_configuration(before, cib, context.now.epoch_s)?;
    // A patch changes neither the nodes nor the options, nor any fence device.
    if matches!(change, ConfigurationChange::Patch { .. }) {
        return obstacles::check_new(context, before, cib).map(|()| Vec::new());
    }
    align_renamed_options(before, cib);
    let corrections = context.members.known(context.settings.has_cluster).reconcile(cib, reconciliation)?;
    check_watchdogs(context, cib)?;
    obstacles::check_new(context, before, cib)?;
    forget_damage(cib);
    Hold::Maintenance.forget_if_off(cib);
    write_own_options(context, cib);
    if matches!(change, ConfigurationChange::ReconcileNodes) {
        write_start_states(context, cib);
    }
    Ok(corrections)
}
