//! Remembers the health checks that a running service has got and never passed, so that no start waits for them (EXEC-40).
//!
//! Such a check is probably mistyped, and each start would then fail on every node. All online nodes get a transient attribute together
//! with the change, so that no call misses it. A warning of the monitor adds a permanent one, which outlasts a restart of the whole
//! cluster. A check that is right therefore causes no further change of the configuration.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::{ElementRef, HealthCheck};
use pengine::record::Entry;
use pengine::report::document::Role;
use pengine::{Cib, base_name};

use super::attributes::{set_transient_attribute, transient_attribute};
use super::change::records::NEW_CHECKS;
use super::configurator::set_permanent_attributes;
use super::context::Context;
use super::{CallResult, Operation};

/// The ids of the settings of some checks. Their values may have passwords in them.
pub(super) type Checks = BTreeSet<String>;

/// The value of each check of a primitive, by the id of its setting.
fn settings_of<'c>(cib: &'c Cib, primitive: ElementRef<'c>) -> BTreeMap<&'c str, &'c str> {
    let template = primitive.attr("template").and_then(|id| cib.resources()?.children().find(|top| top.id() == Some(id)));
    let pairs = [primitive].into_iter().chain(template).flat_map(ElementRef::descendants);
    let checks = pairs.filter(|pair| pair.attr("name").and_then(HealthCheck::of_setting).is_some());
    checks.filter_map(|pair| pair.id().zip(pair.attr("value"))).collect()
}

fn all_settings(cib: &Cib) -> BTreeSet<[&str; 3]> {
    let mut found = BTreeSet::new();
    for primitive in cib.resources().into_iter().flat_map(ElementRef::descendants).filter(|at| at.name() == "primitive") {
        let name = primitive.id().unwrap_or_default();
        found.extend(settings_of(cib, primitive).into_iter().map(|(id, value)| [name, id, value]));
    }
    found
}

/// The checks of a primitive that differ between two configurations.
#[derive(Debug, Default)]
pub(super) struct ChangedChecks {
    gone: Checks,
    new: Checks,
}

/// These by primitive.
pub(super) fn changed_checks(before: &Cib, after: &Cib) -> BTreeMap<String, ChangedChecks> {
    let (before, after) = (all_settings(before), all_settings(after));
    let mut found: BTreeMap<String, ChangedChecks> = BTreeMap::new();
    for &[primitive, id, _] in before.difference(&after) {
        found.entry(primitive.to_owned()).or_default().gone.insert(id.to_owned());
    }
    for &[primitive, id, _] in after.difference(&before) {
        found.entry(primitive.to_owned()).or_default().new.insert(id.to_owned());
    }
    found
}

/// Marks the new checks of the primitives that run. A check that a stopped one gets counts at its first start.
pub(super) fn note_changed_checks(context: &mut Context, changed: BTreeMap<String, ChangedChecks>) {
    for (primitive, ChangedChecks { gone, mut new }) in changed {
        if !is_active(context, &primitive) {
            new.clear();
        }
        let marked = &(&transient(context, &primitive) - &gone) | &new;
        set_transient(context, &primitive, &marked);
        remove_permanent(context, &primitive, &gone);
    }
}

fn is_active(context: &Context, primitive: &str) -> bool {
    let primitives = BTreeSet::from([primitive]);
    let histories = context.document.histories_of(&primitives).filter(|(node, _)| context.is_online(node));
    let mut last = histories.filter_map(|(_, history)| Entry::last_in(history));
    last.any(|last| (last.has_succeeded() || last.is_probe()) && last.reported_role() != Some(Role::Stopped))
}

/// The names of an operation's parameters with checks, by the ids of their settings.
fn checks_of<'o>(context: &Context, operation: &'o Operation) -> BTreeMap<String, &'o str> {
    let is_check = |name: &str| HealthCheck::ALL.iter().any(|kind| name.starts_with(kind.parameter()));
    let (cib, mut found) = (context.document.cib(), BTreeMap::new());
    for (name, value) in operation.parameters.iter().filter(|(name, _)| is_check(name)) {
        let Some(primitive) = context.document.catalog().element_of(base_name(&operation.resource)) else { break };
        let settings = settings_of(cib, cib.element(primitive)).into_iter().filter(|(_, configured)| configured == value);
        found.extend(settings.map(|(id, _)| (id.to_owned(), name.as_str())));
    }
    found
}

/// Tells the node which checks of an operation are unproven.
pub(super) fn name_unproven_checks(context: &Context, operation: &mut Operation) {
    let (primitive, mut checks) = (base_name(&operation.resource), checks_of(context, operation));
    if checks.is_empty() {
        return;
    }
    let mut unproven = transient(context, primitive);
    unproven.extend(permanent(context, primitive).into_values().flatten());
    checks.retain(|id, _| unproven.contains(id));
    if !checks.is_empty() {
        let names = Vec::from_iter(checks.into_values()).join(" ");
        operation.parameters.insert(HealthCheck::UNPROVEN.to_owned(), names);
    }
}

/// Makes the marks of a monitor's checks permanent if it has given a warning, and removes them if it has succeeded on any node.
pub(super) fn note_checked_monitor(context: &mut Context, operation: &Operation, result: &CallResult) {
    if operation.interval_ms == 0 || !operation.is_expected(result) {
        return;
    }
    let (primitive, own) = (base_name(&operation.resource), Checks::from_iter(checks_of(context, operation).into_keys()));
    if own.is_empty() {
        return;
    }
    let marked = transient(context, primitive);
    if !Operation::is_degraded(result.exit_status) {
        set_transient(context, primitive, &(&marked - &own));
        return remove_permanent(context, primitive, &own);
    }
    let known = permanent(context, primitive).remove(&operation.node).unwrap_or_default();
    let wanted = &known | &(&own & &marked);
    if wanted != known {
        set_permanent(context, primitive, vec![(operation.node.clone(), wanted)]);
    }
}

fn checks_in(value: &str) -> impl Iterator<Item = String> {
    value.split_whitespace().map(str::to_owned)
}

fn value_of(checks: &Checks) -> Option<String> {
    (!checks.is_empty()).then(|| Vec::from_iter(checks.iter().map(String::as_str)).join(" "))
}

fn members(context: &Context) -> impl Iterator<Item = &str> {
    context.members.online().members.iter().map(|member| member.name.as_str())
}

fn transient(context: &Context, primitive: &str) -> Checks {
    let name = format!("{NEW_CHECKS}{primitive}");
    members(context).filter_map(|node| transient_attribute(context.document.cib(), node, &name)).flat_map(checks_in).collect()
}

fn set_transient(context: &mut Context, primitive: &str, checks: &Checks) {
    let (name, value) = (format!("{NEW_CHECKS}{primitive}"), value_of(checks));
    let differs = |node: &&str| transient_attribute(context.document.cib(), node, &name) != value.as_deref();
    for node in Vec::from_iter(members(context).filter(differs).map(str::to_owned)) {
        set_transient_attribute(context, &node, &name, value.as_deref());
    }
}

/// It begins with the primitive, as the records of agents do, so a loaded configuration doesn't change it.
fn permanent_name(primitive: &str) -> String {
    format!("{primitive}-unproven-checks")
}

/// The permanent marks, by the names of their nodes.
fn permanent(context: &Context, primitive: &str) -> BTreeMap<String, Checks> {
    let (name, mut found) = (permanent_name(primitive), BTreeMap::new());
    for node in context.document.cib().section("nodes").into_iter().flat_map(ElementRef::children) {
        let mut pairs = node.children_named("instance_attributes").flat_map(ElementRef::children);
        let value = pairs.find(|pair| pair.attr("name") == Some(&name)).and_then(|pair| pair.attr("value"));
        found.extend(node.attr("uname").zip(value).map(|(node, value)| (node.to_owned(), checks_in(value).collect())));
    }
    found
}

fn remove_permanent(context: &mut Context, primitive: &str, checks: &Checks) {
    let concerned = permanent(context, primitive).into_iter().filter(|(_, known)| !known.is_disjoint(checks));
    let rest = concerned.map(|(node, known)| (node, &known - checks)).collect();
    set_permanent(context, primitive, rest);
}

fn set_permanent(context: &mut Context, primitive: &str, marks: Vec<(String, Checks)>) {
    // A partition without quorum must not get a newer configuration than the others.
    if context.acts_as_with_quorum() {
        let values = marks.into_iter().map(|(node, checks)| (node, value_of(&checks)));
        set_permanent_attributes(context, &permanent_name(primitive), values);
    }
}
