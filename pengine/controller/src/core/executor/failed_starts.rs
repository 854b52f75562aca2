//! Remembers where a resource has failed at or soon after its start, so that `make-room` moves healthy resources only once for each node (NODE-86).

use pengine::careful::MAKE_ROOM;
use pengine::cib::{ElementRef, parse_bool, write_xml};
use pengine::record::{Entry, FAILED_START};
use pengine::{Cib, base_name};

use crate::core::attributes::{set_transient_attribute, transient_attributes};
use crate::core::context::Context;
use crate::core::{CallResult, Draft, Operation};

/// After so many seconds of running, a start has worked. A service with damaged data often starts, and dies a moment later.
const PROVEN_S: i64 = 600;

fn makes_room(context: &Context) -> bool {
    context.document.named_option(&[MAKE_ROOM]).and_then(parse_bool) == Some(true)
}

pub(super) fn note_early_failure(context: &mut Context, operation: &Operation, result: &CallResult) {
    let may_count = operation.action == "start" || operation.action == "monitor" && operation.interval_ms > 0;
    if !may_count || !operation.is_failure(result) || !makes_room(context) {
        return;
    }
    let history = context.document.history(&operation.node, &operation.resource);
    if !history.is_some_and(|history| has_run_long(context, history)) {
        let name = format!("{FAILED_START}{}", base_name(&operation.resource));
        set_transient_attribute(context, &operation.node, &name, Some("true"));
    }
}

fn has_run_long(context: &Context, history: ElementRef<'_>) -> bool {
    let is_up =
        |entry: &Entry<'_>| ["start", "promote", "demote", "migrate_from"].iter().any(|action| entry.is_successful(action));
    let since = Entry::all_in(history).filter(is_up).filter_map(|entry| entry.changed_at()).max();
    since.is_some_and(|since| context.now.epoch_s.saturating_sub(since) >= PROVEN_S)
}

/// Forgets the records of the primitives that have worked somewhere since. Only a decision reads them, so it is enough to do that then.
pub(super) fn forget_failed_starts_of_proven(context: &mut Context) {
    if !makes_room(context) {
        return;
    }
    let mut proven = Vec::from_iter(records(context).into_iter().map(|(_, primitive)| primitive));
    proven.retain(|primitive| {
        context.document.histories_of(&[primitive.as_str()].into()).any(|(_, history)| has_run_long(context, history))
    });
    if !proven.is_empty() {
        forget_failed_starts(context, None, |primitive| proven.iter().any(|known| known == primitive));
    }
}

/// Forgets the records of some primitives, on one node or on all.
pub(in crate::core) fn forget_failed_starts(context: &mut Context, node: Option<&str>, is_meant: impl Fn(&str) -> bool) {
    for (at, primitive) in records(context) {
        if is_meant(&primitive) && node.is_none_or(|node| node.eq_ignore_ascii_case(&at)) {
            set_transient_attribute(context, &at, &format!("{FAILED_START}{primitive}"), None);
        }
    }
}

/// Forgets the records of the primitives that a new configuration changes, because that may be their repair.
pub(in crate::core) fn forget_failed_starts_of_changed(context: &mut Context, draft: &Draft) {
    // The search for records reads the attributes of all nodes, and they have no effect without that option.
    if !makes_room(context) {
        return;
    }
    let mut changed = Vec::from_iter(records(context).into_iter().map(|(_, primitive)| primitive));
    changed.retain(|primitive| definition(context.document.before(draft), primitive) != definition(&draft.cib, primitive));
    if !changed.is_empty() {
        forget_failed_starts(context, None, |primitive| changed.iter().any(|known| known == primitive));
    }
}

fn definition(cib: &Cib, primitive: &str) -> Option<String> {
    let mut all = cib.resources().into_iter().flat_map(ElementRef::descendants);
    all.find(|element| element.name() == "primitive" && element.id() == Some(primitive)).map(write_xml)
}

/// Each node with a primitive whose start has failed there.
fn records(context: &Context) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for node in context.online_nodes() {
        let names = transient_attributes(context.document.cib(), node).filter_map(|(name, _)| name.strip_prefix(FAILED_START));
        found.extend(names.map(|primitive| (node.to_owned(), primitive.to_owned())));
    }
    found
}
