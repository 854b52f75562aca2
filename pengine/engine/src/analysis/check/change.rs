//! Checks a change that a person makes. That is stricter than the check of a configuration, where a typo is only a warning: the
//! person is still there to correct it.

use roxmltree::{Document, Node};
use rustc_hash::FxHashSet;

use super::collector::FindingCollector;
use super::{Code, Finding, KnownFindings, collect, rule_names, without_status};
use crate::analysis::record::known_tickets;
use crate::base::spelling::{nearest_of_few, suggestion};
use crate::cib::{Cib, parse_document, parse_interval_ms};
use crate::model::Severity;

/// The findings that a change adds. The typos that it writes are errors among them. Rules are also compared with the attributes
/// that nodes have in `state`, or else in `before`.
#[must_use]
pub fn check_change(before: &str, after: &str, state: Option<&Cib>, now: i64) -> Vec<Finding> {
    // The caller learns elsewhere that a text is no CIB.
    let (Ok(old_cib), Ok(new_cib)) = (Cib::parse(before), Cib::parse(after)) else { return Vec::new() };
    let (before, after) = (without_status(before, &old_cib), without_status(after, &new_cib));
    let (Ok(old), Ok(new)) = (parse_document(&before), parse_document(&after)) else { return Vec::new() };
    let state = state.unwrap_or(&old_cib);

    let mut collector = collect(&new, &new_cib, now);
    rule_names::check(&mut collector, state);
    check_ended_monitors(&mut collector, &old);
    let mut found = collector.finish_with_typos();
    // The configuration doesn't show the capacities that nodes report (ATTR-16).
    let mut of_status = state.section("status").into_iter().flat_map(crate::cib::ElementRef::descendants);
    if found.iter().any(|(finding, _)| finding.code == Code::UnofferedUtilization)
        && of_status.any(|pair| {
            pair.attr("name").is_some_and(|name| name.starts_with(crate::read::status::attributes::REPORTED_CAPACITY))
        })
    {
        found.retain(|(finding, _)| finding.code != Code::UnofferedUtilization);
    }
    if found.is_empty() {
        return Vec::new();
    }
    let mut collector = collect(&old, &old_cib, now);
    rule_names::check(&mut collector, state);
    let known = collector.finish().findings;
    // Renaming a resource gives its old typos new ids.
    let old_messages: FxHashSet<String> = known.iter().map(|finding| finding.message.clone()).collect();
    let mut known = KnownFindings::of(known);
    // Removing a node turns the names that refer to it into unknown ones, although nobody has written them.
    let old_tags: FxHashSet<_> = old.descendants().filter(Node::is_element).map(start_tag).collect();

    let mut findings = Vec::new();
    for (mut finding, typo) in found.into_iter().filter(|(finding, _)| !known.take(finding)) {
        if typo.is_some_and(|element| !old_tags.contains(&start_tag(element))) && !old_messages.contains(&finding.message) {
            finding.severity = Severity::Error;
        }
        findings.push(finding);
    }
    findings
}

fn start_tag<'d>(element: Node<'d, '_>) -> (&'d str, Vec<(&'d str, &'d str)>) {
    let mut attributes: Vec<_> = element.attributes().map(|attribute| (attribute.name(), attribute.value())).collect();
    attributes.sort_unstable();
    (element.tag_name().name(), attributes)
}

/// Finds the last recurring monitor of a resource if its interval becomes 0. Such an operation only gives the timeout of probes.
fn check_ended_monitors(collector: &mut FindingCollector<'_>, before: &Document<'_>) {
    let is_monitor = |op: &Node<'_, '_>| op.has_tag_name("op") && op.attribute("name") == Some("monitor");
    let recurs = |op: &Node<'_, '_>| is_monitor(op) && op.attribute("interval").and_then(parse_interval_ms) != Some(0);
    let recurring: FxHashSet<&str> = before.descendants().filter(recurs).filter_map(|op| op.attribute("id")).collect();
    for operations in collector.named("operations").filter(|operations| !operations.children().any(|op| recurs(&op))) {
        for op in operations.children().filter(is_monitor) {
            if op.attribute("id").is_some_and(|id| recurring.contains(id)) {
                let message = "a monitor with the interval 0 doesn't recur, so no failure of the resource would be noticed; to pause \
                               it, set enabled=false";
                collector.typo(Code::InvalidValue, op, "interval", message.to_owned());
            }
        }
    }
}

/// Says so if the cluster knows no ticket with this name, but a similar one.
#[must_use]
pub fn ticket_typo(cib: &Cib, ticket: &str) -> Option<String> {
    let known = known_tickets(cib);
    let meant = nearest_of_few(ticket, known.keys().map(String::as_str)).filter(|_| !known.contains_key(ticket))?;
    Some(format!("no resource needs the ticket '{ticket}'{}", suggestion(Some(meant))))
}
