//! `pengine configure rename`.
//!
//! To the cluster, a renamed resource is a new one. It stops the old one first, along with the rest of its group, and no stickiness
//! holds a stopped resource. So the command keeps it on its node by a move, and clears that once it runs again.

use pengine::cib::EditableCib;
use pengine::cib::edit::{Move, MoveKind, MoveLimits, add_move, moves, remove_moves};
use pengine::crm_language::{EditError, element, rename};
use pengine_control::{Change, CibChange, ReplyDetails, Request, StepKind, exit_status};

use super::super::super::CommandError;
use super::super::super::output::print_note;
use super::super::Daemon;
use super::EditArgs;
use super::changes::change;
use super::document::{Base, Document};

pub(super) fn run(document: &Document<'_>, old: &str, new: &str, edit: &EditArgs) -> Result<(), CommandError> {
    let named = [old.to_owned()];
    if let Document::Cluster(daemon) = document
        && let Some(node) = node_it_would_leave(daemon, old, new, edit)?
    {
        print_note(format!(
            "a temporary move keeps {new} on {node} until it runs again. If this command is interrupted, run 'pengine resource clear {new}'"
        ));
        let waiting = EditArgs { change: edit.change.waiting(), ..*edit };
        let renamed = change(document, &waiting, &named, |cib| rename_and_hold(cib, old, new, &node));
        // The move must also go if the start has failed.
        let released = if edit.change.is_dry_run() { Ok(()) } else { release(daemon, new, &node) };
        return renamed.and(released);
    }
    change(document, edit, &named, |cib| rename(cib, old, new))
}

/// The node of a running primitive, if it would start on another one under its new name.
fn node_it_would_leave(daemon: &Daemon, old: &str, new: &str, edit: &EditArgs) -> Result<Option<String>, CommandError> {
    let (before, version) = daemon.configuration()?;
    let mut cib = before.clone();
    // The change itself says what is wrong with it.
    if !is_uncloned_primitive(&before, old) || rename(&mut cib, old, new).is_err() {
        return Ok(None);
    }
    let replacement = Base::of(&before, Some(version), Vec::new()).replacement(&cib);
    let request = Request::Change {
        change: Change::Cib(CibChange::Replace { xml: cib.to_xml_without_status(), base: Some(version) }),
        dry_run: true,
    };
    let forecast = match daemon.send(&request, &edit.change.options(&replacement), None) {
        Ok((_, ReplyDetails { forecast: Some(forecast), .. })) => forecast,
        Err(error) if error.status == exit_status::DISCONNECTED => return Err(error),
        _ => return Ok(None),
    };
    let node_of = |action: StepKind, id: &str| {
        let step = forecast.actions.iter().find(|step| step.action == action && step.resource.as_deref() == Some(id));
        step.map(|step| step.node.clone())
    };
    Ok(node_of(StepKind::Stop, old).zip(node_of(StepKind::Start, new)).filter(|(from, to)| from != to).map(|(from, _)| from))
}

fn is_uncloned_primitive(cib: &EditableCib, id: &str) -> bool {
    let primitive = element(cib, id).filter(|found| found.name() == "primitive");
    let mut ancestors = std::iter::successors(primitive, |at| at.parent());
    primitive.is_some() && !ancestors.any(|at| matches!(at.name(), "clone" | "master" | "bundle"))
}

fn rename_and_hold(cib: &mut EditableCib, old: &str, new: &str, node: &str) -> Result<(), EditError> {
    rename(cib, old, new)?;
    let root = cib.root().element_id();
    add_move(cib.tree_mut(), root, MoveKind::Prefer, new, node, MoveLimits::default());
    Ok(())
}

fn release(daemon: &Daemon, resource: &str, node: &str) -> Result<(), CommandError> {
    let is_own = |found: &Move<'_>| found.kind == MoveKind::Prefer && found.resource == resource && found.is_on(node);
    if !moves(daemon.configuration()?.0.root()).any(|found| is_own(&found)) {
        return Ok(());
    }
    daemon.edit(|cib| {
        let root = cib.root().element_id();
        remove_moves(cib.tree_mut(), root, is_own);
        Ok(())
    })?;
    print_note(format!("the temporary move of {resource} is cleared"));
    Ok(())
}
