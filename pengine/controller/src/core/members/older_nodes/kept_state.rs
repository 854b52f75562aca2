//! Keeps what probes can't find out again about a node whose daemon has crashed, and puts it back afterwards.

use pengine::base_name;
use pengine::cib::ElementRef;
use pengine::record::{Entry, OUTDATED, is_instance, last_entry, remembers_failures};
use pengine_control::Dampening;

use crate::core::attributes::{newest_attribute, set_transient_attribute, transient_attributes, update_attribute};
use crate::core::context::Context;
use crate::core::fencing::inquiries::doubt_unfencing;
use crate::core::members::restarts::set_stage;
use crate::core::shared::{DelayedAttribute, KeptFailure, KeptRemote, KeptState, RestartStage, SharedChange};
use crate::core::status_change::{StatusChange, histories_in, node_state};
use crate::core::{Document, Forget, RemoteState, SharedState, StateChange};

/// What has to be kept of a node that the document still has as it was.
pub(in crate::core) fn kept_state(document: &Document, shared: &SharedState, node: &str) -> KeptState {
    // After a second crash, the document lacks what was not probed since the first one.
    let mut kept = probed_node(shared, node).cloned().unwrap_or_default();
    keep_attributes(&mut kept, document, shared, node);
    let histories = || node_state(document.cib(), node).into_iter().flat_map(histories_in);
    for name in histories().filter_map(ElementRef::id) {
        // An instance that has a history again has got back what was kept of it, and may have recovered since.
        kept.failures.remove(name);
        kept.restarts.remove(base_name(name));
    }
    for history in histories() {
        let Some(name) = history.id() else { continue };
        kept.failures.extend(failure_in(history).map(|failure| (name.to_owned(), failure)));
        if last_entry(history).is_some_and(|entry| entry.attr("op-digest") == Some(OUTDATED)) {
            kept.restarts.insert(base_name(name).to_owned());
        }
    }
    kept
}

/// Adds the remote nodes that a node is connected to.
pub(super) fn keep_remotes(kept: &mut KeptState, document: &Document, shared: &SharedState, host: &str) {
    for remote in RemoteState::all(document.cib()).filter(|remote| remote.host() == Some(host)) {
        let Some(run) = remote.run() else { continue };
        let mut state = KeptState::default();
        keep_attributes(&mut state, document, shared, remote.name());
        kept.remotes.insert(remote.name().to_owned(), KeptRemote { run: run.to_owned(), state });
    }
}

/// What the crashed daemon of a host has kept of a remote node that it was connected to.
pub(in crate::core) fn kept_remote<'s>(shared: &'s SharedState, host: &str, node: &str) -> Option<&'s KeptRemote> {
    probed_node(shared, host)?.remotes.get(node)
}

/// Applies a cleanup or a requested restart to what is kept.
pub(in crate::core) fn follow_state_change(context: &mut Context, change: &StateChange) {
    let (primitives, only, what) = match change {
        StateChange::Forgotten { primitives, node, what } => (&primitives[..], node, *what),
        StateChange::FailuresForgotten { resource, node } => (std::slice::from_ref(resource), node, Forget::History),
        _ => return,
    };
    for (node, restart) in context.shared.restarts.clone() {
        let mut stage = restart.stage.clone();
        let (RestartStage::Awaited { kept, .. } | RestartStage::Probing { kept }) = &mut stage else { continue };
        for primitive in primitives.iter().filter(|_| only.iter().all(|only| only.eq_ignore_ascii_case(&node))) {
            match what {
                Forget::Parameters => drop(kept.restarts.insert(primitive.clone())),
                Forget::History => {
                    kept.failures.retain(|name, _| !is_instance(name, primitive));
                    kept.attributes.retain(|name, _| !remembers_failures(name, primitive));
                }
            }
        }
        if stage != restart.stage {
            set_stage(context, &node, stage);
        }
    }
}

/// Puts back what was kept of an instance whose probe has just been recorded.
pub(in crate::core) fn restore_after_probe(context: &mut Context, node: &str, instance: &str, is_running: bool) {
    let Some(kept) = probed_node(&context.shared, node) else { return };
    let (failure, has_to_restart) = (kept.failures.get(instance).cloned(), kept.restarts.contains(base_name(instance)));
    context.request_decision(&format!("{node} is probed after the restart of its daemon"));
    if let Some(failure) = failure {
        let (node, resource) = (node.to_owned(), instance.to_owned());
        context.share(SharedChange::Status(StatusChange::FailureRestored { node, resource, failure }));
    }
    if is_running && has_to_restart {
        let primitives = vec![instance.to_owned()];
        context.change_state(StateChange::Forgotten { primitives, node: Some(node.to_owned()), what: Forget::Parameters });
    }
    if !is_running {
        drop_promotion_score(context, node, instance);
    }
}

/// If an instance has died with the daemon, no stop has removed its promotion score, and it may have lost the data that the score
/// stood for.
fn drop_promotion_score(context: &mut Context, node: &str, instance: &str) {
    for name in [instance, base_name(instance)].map(|name| format!("master-{name}")) {
        if newest_attribute(context, node, &name).is_some() {
            update_attribute(context, node, &name, None, false, None);
        }
    }
}

/// What is kept of a node, if it is being probed after a crash.
fn probed_node<'s>(shared: &'s SharedState, node: &str) -> Option<&'s KeptState> {
    if let RestartStage::Probing { kept } = &shared.restarts.get(node)?.stage { Some(kept) } else { None }
}

fn failure_in(history: ElementRef<'_>) -> Option<KeptFailure> {
    let failure = Entry::last_failure_in(history)?;
    // A demotion and its notifications are only the first steps of a recovery.
    let may_end_it = |entry: &Entry<'_>| !entry.is_pending() && !matches!(entry.operation(), "demote" | "notify");
    let is_newest = Entry::all_in(history).filter(may_end_it).all(|entry| entry.call() <= failure.call());
    let entry = failure.element().attributes().filter(|(name, _)| *name != "id");
    let entry = entry.map(|(name, value)| (name.to_owned(), value.to_owned()));
    Some(KeptFailure { entry: entry.collect(), is_newest })
}

/// Notes the visible, the private and the delayed attributes. Whoever starts a daemon doesn't want the last one's shutdown to go on.
fn keep_attributes(kept: &mut KeptState, document: &Document, shared: &SharedState, node: &str) {
    let visible = transient_attributes(document.cib(), node).filter(|(name, _)| *name != "shutdown");
    kept.attributes = visible.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    for (name, attribute) in shared.attributes.iter() {
        let (hidden, visible) = (attribute.hidden.get(node).cloned(), kept.attributes.get(name).cloned());
        if attribute.is_private {
            let Some(value) = hidden.flatten() else { continue };
            kept.attributes.insert(name.clone(), value);
            kept.private.insert(name.clone());
        } else if attribute.delay_ms > 0 && (hidden.is_some() || visible.is_some()) {
            kept.delayed
                .insert(name.clone(), DelayedAttribute { delay_ms: attribute.delay_ms, newest: hidden.unwrap_or(visible) });
        }
    }
}

/// Gives a node the attributes back that were kept. A value that was waiting begins its delay anew.
pub(in crate::core) fn restore_attributes(context: &mut Context, node: &str, kept: &mut KeptState) {
    let private = std::mem::take(&mut kept.private);
    for (name, value) in std::mem::take(&mut kept.attributes) {
        // A coordinator of version 0.1.1 doesn't note which ones are private.
        if context.shared.attributes.get(&name).map_or(private.contains(&name), |attribute| attribute.is_private) {
            update_attribute(context, node, &name, Some(&value), true, None);
        } else {
            set_transient_attribute(context, node, &name, Some(&value));
        }
    }
    for (name, DelayedAttribute { delay_ms, newest }) in std::mem::take(&mut kept.delayed) {
        update_attribute(context, node, &name, newest.as_deref(), false, Some(Dampening { delay_ms, anew: false }));
    }
    doubt_unfencing(context, node);
}
