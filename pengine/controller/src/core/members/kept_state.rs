//! Keeps what probes can't find out again about a node whose daemon has crashed, and puts it back afterwards (NODE-51).

use std::collections::BTreeMap;

use pengine::base_name;
use pengine::cib::ElementRef;
use pengine::record::{OUTDATED, is_instance, last_entry, last_failure_entry, remembers_failures};

use super::restarts::set_stage;
use crate::core::attributes::{newest_attribute, transient_attributes, update_attribute};
use crate::core::context::Context;
use crate::core::shared::{KeptFailure, KeptState, RestartStage, SharedChange};
use crate::core::status_change::{StatusChange, histories_in, node_state};
use crate::core::{Forget, StateChange};

/// What has to be kept of a node that the document still has as it was.
pub(super) fn kept_state(context: &Context, node: &str) -> KeptState {
    // After a second crash, the document lacks what was not probed since the first one.
    let mut kept = probed_node(context, node).cloned().unwrap_or_default();
    kept.attributes = attributes_of(context, node);
    for history in node_state(context.document.cib(), node).into_iter().flat_map(histories_in) {
        let Some(name) = history.id() else { continue };
        kept.failures.extend(failure_in(history, name).map(|failure| (name.to_owned(), failure)));
        if last_entry(history).is_some_and(|entry| entry.attr("op-digest") == Some(OUTDATED)) {
            kept.restarts.insert(base_name(name).to_owned());
        }
    }
    kept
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
    let Some(kept) = probed_node(context, node) else { return };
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
fn probed_node<'c>(context: &'c Context, node: &str) -> Option<&'c KeptState> {
    if let RestartStage::Probing { kept } = &context.shared.restarts.get(node)?.stage { Some(kept) } else { None }
}

fn failure_in(history: ElementRef<'_>, name: &str) -> Option<KeptFailure> {
    let call = |entry: ElementRef<'_>| entry.attr("call-id").and_then(|call| call.parse::<i64>().ok());
    let id = last_failure_entry(name);
    let failure = history.children().find(|entry| entry.id() == Some(&id))?;
    let has_ended = |entry: &ElementRef<'_>| entry.attr("op-status") != Some("-1");
    let is_newest = history.children().filter(has_ended).all(|entry| call(entry) <= call(failure));
    let entry = failure.attributes().filter(|(name, _)| *name != "id").map(|(name, value)| (name.to_owned(), value.to_owned()));
    Some(KeptFailure { entry: entry.collect(), is_newest })
}

/// The visible and the private attributes. A value that waits for its delay comes again with the agent's next monitor.
fn attributes_of(context: &Context, node: &str) -> BTreeMap<String, String> {
    let private = context.shared.attributes.iter().filter(|(_, attribute)| attribute.is_private);
    let private = private.filter_map(|(name, attribute)| Some((name.as_str(), attribute.hidden.get(node)?.as_deref()?)));
    let all = transient_attributes(context.document.cib(), node).chain(private);
    all.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
}
