//! Checks the timeouts, intervals and values of operations.

use std::collections::BTreeMap;
use std::num::NonZeroU32;

use roxmltree::Node;
use rustc_hash::FxHashMap;

use super::vocabulary::is_one_of;
use super::{Code, collector::FindingCollector};
use crate::agent::ActionTime;
use crate::base::spelling::{nearest, suggestion};
use crate::cib::ON_FAIL;
use crate::cib::{leading_integer, parse_bool, parse_interval_ms};
use crate::model::Task;

/// The names of operations that agents commonly have.
const OPERATIONS: [&str; 14] = [
    "start",
    "stop",
    "monitor",
    "status",
    "promote",
    "demote",
    "notify",
    "reload",
    "reload-agent",
    "migrate_to",
    "migrate_from",
    "meta-data",
    "validate-all",
    "restart",
];

const AN_HOUR: i64 = 3600;

pub(super) fn check(collector: &mut FindingCollector<'_>) {
    let has_default = collector.named("op_defaults").any(|defaults| has_pair(defaults, "timeout"));
    for operations in collector.named("operations") {
        let ops: Vec<_> = operations.children().filter(|op| op.has_tag_name("op") && is_enabled(*op)).collect();
        // Only installed agents advise timeouts.
        let has_default =
            has_default || operations.parent().is_some_and(|owner| owner.attribute("provider") == Some(crate::agent::CALLER));
        for &op in &ops {
            check_name(collector, op);
            check_timeout(collector, op, has_default);
            check_values(collector, op);
        }
        check_duplicates(collector, &ops);
        check_multiples(collector, &ops);
    }
}

fn is_enabled(op: Node<'_, '_>) -> bool {
    op.attribute("enabled").and_then(parse_bool) != Some(false) && !op.has_attribute("id-ref")
}

fn has_pair(element: Node<'_, '_>, name: &str) -> bool {
    element.descendants().any(|pair| pair.has_tag_name("nvpair") && pair.attribute("name") == Some(name))
}

/// Finds misspelt operations. An agent may have operations of its own, so only a similar name counts.
fn check_name<'d>(collector: &mut FindingCollector<'d>, op: Node<'d, 'd>) {
    let name = op.attribute("name").filter(|name| !OPERATIONS.contains(name)).unwrap_or_default();
    let Some(meant) = nearest(name, OPERATIONS.into_iter()) else { return };
    let message = format!("agents have no operation '{name}'{}", suggestion(Some(meant)));
    // The cluster calls a recurring operation, and stops the resource when the agent doesn't know it.
    if op.attribute("interval").and_then(parse_interval_ms).is_some_and(|interval| interval > 0) {
        collector.note(Code::InvalidValue, op, "name", message);
    } else {
        collector.typo(Code::InvalidValue, op, "name", message);
    }
}

fn check_timeout<'d>(collector: &mut FindingCollector<'d>, op: Node<'d, 'd>, has_default: bool) {
    let name = op.attribute("name").unwrap_or_default();
    match op.attribute("timeout") {
        // The usual tools write other operations without one, and only a failed stop gets the node fenced.
        None if name == "stop" && !has_default && !has_pair(op, "timeout") && !op.has_attribute("on-fail") => {
            collector.note(Code::NoTimeout, op, "timeout", format!("the operation {name} has no timeout"));
        }
        None => {}
        Some(text) => check_unit(collector, op, "timeout", text),
    }
}

fn check_values<'d>(collector: &mut FindingCollector<'d>, op: Node<'d, 'd>) {
    if let Some(text) = op.attribute("interval") {
        check_unit(collector, op, "interval", text);
        let name = op.attribute("name").filter(|name| Task::from_name(name).is_some_and(|task| !task.may_recur()));
        if let Some(name) = name.filter(|_| parse_interval_ms(text).is_some_and(|interval| interval > 0)) {
            let message = format!("the operation {name} can't recur; write interval=0");
            collector.typo(Code::InvalidValue, op, "interval", message);
        }
    }
    let words: [(&str, &[&str]); 2] =
        [("on-fail", ON_FAIL), ("role", &["Stopped", "Started", "Unpromoted", "Promoted", "Slave", "Master"])];
    for (name, words) in words {
        let Some(text) = op.attribute(name) else { continue };
        if !is_one_of(text, words) {
            let message = format!("'{text}' is not a valid value for {name}; use one of {}", words.join(", "));
            collector.note(Code::InvalidValue, op, name, message);
        }
    }
    let thresholds = op.descendants().filter(|pair| pair.attribute("name") == Some("failure-threshold"));
    for pair in thresholds.filter(|pair| pair.attribute("value").is_none_or(|text| text.parse::<NonZeroU32>().is_err())) {
        collector.note(Code::InvalidValue, pair, "value", "failure-threshold must be a whole number of at least 1".to_owned());
    }
    let switches = op.descendants().filter(|pair| pair.attribute("name") == Some("monitor-on-exit"));
    for pair in switches.filter(|pair| pair.attribute("value").and_then(crate::cib::MonitorOnExit::parse).is_none()) {
        collector.note(Code::InvalidValue, pair, "value", "monitor-on-exit must be true, false or always".to_owned());
    }
    check_failed_stop(collector, op);
}

/// Finds reactions that make no sense for a stop that failed. The cluster uses the default instead (CIB-130).
fn check_failed_stop<'d>(collector: &mut FindingCollector<'d>, op: Node<'d, 'd>) {
    if op.attribute("name") != Some("stop") {
        return;
    }
    let in_set = op.descendants().filter(|pair| pair.has_tag_name("nvpair") && pair.attribute("name") == Some("on-fail"));
    for (element, attribute) in std::iter::once((op, "on-fail")).chain(in_set.map(|pair| (pair, "value"))) {
        let Some(text) = element.attribute(attribute).filter(|text| is_one_of(text, &["stop", "standby", "demote"])) else {
            continue;
        };
        let message =
            format!("a stop operation can't have on-fail={text}, so this setting is ignored; use fence, block or ignore");
        collector.note(Code::InvalidValue, element, attribute, message);
    }
}

fn check_unit<'d>(collector: &mut FindingCollector<'d>, op: Node<'d, 'd>, attribute: &str, text: &str) {
    let bare = leading_integer(text).filter(|number| number.rest.is_empty());
    let Some(seconds) = bare.map(|number| number.value).filter(|&value| value >= AN_HOUR && value % 1000 == 0) else { return };
    let (hours, minutes) = (seconds / AN_HOUR, seconds % AN_HOUR / 60);
    let message = format!(
        "{text} has no unit, so it is read as seconds ({hours} h {minutes} min), not milliseconds; did you mean {}s?",
        seconds / 1000
    );
    collector.note(Code::SuspiciousUnit, op, attribute, message);
}

/// Finds operations with the same name and interval, which the cluster can't distinguish (CIB-126).
fn check_duplicates<'d>(collector: &mut FindingCollector<'d>, ops: &[Node<'d, 'd>]) {
    let mut known = FxHashMap::default();
    for &op in ops {
        let interval = op.attribute("interval").and_then(parse_interval_ms).unwrap_or(0);
        let name = op.attribute("name").unwrap_or_default();
        // Operations without an interval may differ in their role only.
        let role = if interval == 0 { op.attribute("role") } else { None };
        if let Some(first) = known.insert((name, interval, role), op) {
            let message = match interval {
                0 => format!("the operation {name} is defined twice"),
                _ => format!(
                    "two {name} operations have the same interval of {}, so the cluster runs only one of them; change one of the intervals, for example to {}",
                    ActionTime { ms: interval },
                    ActionTime { ms: interval + 1000 }
                ),
            };
            collector.note_pair(Code::DuplicateOperation, op, (first, "the other one"), message);
        }
    }
}

/// Finds recurring operations that duplicate a more frequent one.
fn check_multiples<'d>(collector: &mut FindingCollector<'d>, ops: &[Node<'d, 'd>]) {
    let mut by_kind: FxHashMap<_, BTreeMap<u32, Node<'d, 'd>>> = FxHashMap::default();
    for &op in ops {
        let interval = op.attribute("interval").and_then(parse_interval_ms).unwrap_or(0);
        // An operation with its own parameters does something else.
        if interval > 0 && !op.has_children() {
            let kind = ["name", "role", "on-fail"].map(|attribute| op.attribute(attribute));
            by_kind.entry(kind).or_default().insert(interval, op);
        }
    }
    for (shortest, first, less_frequent) in by_kind.into_values().filter_map(split_shortest) {
        for (interval, op) in less_frequent.into_iter().filter(|(interval, _)| interval % shortest == 0) {
            let name = op.attribute("name").unwrap_or_default();
            let message = format!(
                "this {name} every {} is redundant: another one already runs every {}",
                ActionTime { ms: interval },
                ActionTime { ms: shortest }
            );
            collector.note_pair(Code::RedundantInterval, op, (first, "the more frequent one"), message);
        }
    }
}

type ByInterval<'d> = BTreeMap<u32, Node<'d, 'd>>;

fn split_shortest(mut ops: ByInterval<'_>) -> Option<(u32, Node<'_, '_>, ByInterval<'_>)> {
    let (shortest, first) = ops.pop_first()?;
    Some((shortest, first, ops))
}
