//! Remembers the health checks that end with a warning, so that no start waits for them (EXEC-40).
//!
//! A node reports a warning if a running service has got a check that it has never passed. That check is probably mistyped, and each
//! start would then fail on every node. The record is a permanent node attribute, because it has to outlast the loss of that node.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::{ElementRef, HealthCheck};
use pengine::record::parameter_digest;
use pengine::{Cib, base_name};

use super::permanent_attributes::set_permanent_attributes;
use crate::core::context::Context;
use crate::core::{CallResult, Operation};

/// Digests of checks.
type Checks = BTreeSet<String>;

fn attribute_for(operation: &Operation) -> String {
    format!("{}-unproven-checks", base_name(&operation.resource))
}

/// The digest of each check of an operation, with the name of its parameter.
fn checks_of(operation: &Operation) -> impl Iterator<Item = (&str, String)> {
    let is_check = |name: &str| HealthCheck::ALL.iter().any(|kind| name.starts_with(kind.parameter()));
    let checks = operation.parameters.iter().filter(move |(name, _)| is_check(name));
    checks.map(|(name, value)| (name.as_str(), digest(value)))
}

/// A check may have a password in it, and everybody can read node attributes.
fn digest(check: &str) -> String {
    parameter_digest([("check", check)], 0)
}

/// The checks of all resources and templates. A record of any other one is of no use any more.
fn configured_checks(cib: &Cib) -> Checks {
    let pairs = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let checks = pairs.filter(|pair| pair.attr("name").and_then(HealthCheck::of_setting).is_some());
    checks.filter_map(|pair| pair.attr("value")).map(digest).collect()
}

/// What the nodes with this attribute have recorded, by their names.
fn recorded(cib: &Cib, attribute: &str) -> BTreeMap<String, Checks> {
    let mut found = BTreeMap::new();
    for node in cib.section("nodes").into_iter().flat_map(ElementRef::children) {
        let mut pairs = node.children_named("instance_attributes").flat_map(ElementRef::children);
        let value = pairs.find(|pair| pair.attr("name") == Some(attribute)).and_then(|pair| pair.attr("value"));
        if let Some((name, value)) = node.attr("uname").zip(value) {
            found.insert(name.to_owned(), value.split(',').map(str::to_owned).collect());
        }
    }
    found
}

/// Tells the node which checks of an operation are unproven.
pub(super) fn name_unproven_checks(context: &Context, operation: &mut Operation) {
    if checks_of(operation).next().is_none() {
        return;
    }
    let unproven = Checks::from_iter(recorded(context.document.cib(), &attribute_for(operation)).into_values().flatten());
    let names = Vec::from_iter(checks_of(operation).filter(|(_, digest)| unproven.contains(digest)).map(|(name, _)| name));
    if !names.is_empty() {
        let names = names.join(" ");
        operation.parameters.insert(HealthCheck::UNPROVEN.to_owned(), names);
    }
}

/// Records the checks of a monitor that has given a warning, and removes the records when they have passed on any node.
pub(super) fn note_checked_monitor(context: &mut Context, operation: &Operation, result: &CallResult) {
    let own = Checks::from_iter(checks_of(operation).map(|(_, digest)| digest));
    // A partition without quorum must not get a newer configuration than the others.
    if own.is_empty() || operation.interval_ms == 0 || !operation.is_expected(result) || !context.acts_as_with_quorum() {
        return;
    }
    let attribute = attribute_for(operation);
    let known = recorded(context.document.cib(), &attribute);
    let mut wanted = known.clone();
    if Operation::is_degraded(result.exit_status) {
        wanted.entry(operation.node.clone()).or_default().extend(own);
    } else if !known.is_empty() {
        let configured = configured_checks(context.document.cib());
        for checks in wanted.values_mut() {
            checks.retain(|check| !own.contains(check) && configured.contains(check));
        }
    }
    wanted.retain(|node, checks| known.get(node) != Some(checks));
    let value = |checks: Checks| Some(Vec::from_iter(checks).join(",")).filter(|value| !value.is_empty());
    set_permanent_attributes(context, &attribute, wanted.into_iter().map(|(node, checks)| (node, value(checks))));
}
