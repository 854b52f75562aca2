//! Finds location constraints that were probably forgotten, and rules that name no node or a misspelt attribute.

use roxmltree::Node;

use super::{Code, collector::FindingCollector};
use crate::base::spelling::{nearest, suggestion};
use crate::cib::edit::MoveKind;
use crate::model::Role;

/// The node attributes that the cluster itself sets.
pub(super) const BUILT_IN: [&str; 6] = ["#uname", "#id", "#kind", "#is_dc", "#cluster-name", "#site-name"];

pub(super) fn check(collector: &mut FindingCollector<'_>) {
    for expression in collector.named("expression") {
        let name = expression.attribute("attribute").filter(|name| name.starts_with('#') && !BUILT_IN.contains(name));
        if let Some((name, meant)) = name.and_then(|name| Some((name, nearest(name, BUILT_IN.into_iter())?))) {
            collector.note(
                Code::InvalidValue,
                expression,
                "attribute",
                format!("nodes have no attribute '{name}'{}", suggestion(Some(meant))),
            );
        }
    }
    for location in collector.named("rsc_location") {
        check_leftover(collector, location);
        for rule in location.children().filter(|child| child.has_tag_name("rule")) {
            check_rule(collector, location, rule);
        }
    }
}

/// Finds constraints that a command made to move or ban a resource. Those that end by themselves are left out.
fn check_leftover<'d>(collector: &mut FindingCollector<'d>, location: Node<'d, 'd>) {
    let id = location.attribute("id").unwrap_or_default();
    let is_of_primary = location.attribute("role").and_then(Role::parse) == Some(Role::Promoted);
    let effect = match MoveKind::of_id(id) {
        Some(MoveKind::Ban) if is_of_primary => "prevents its promotion on",
        Some(MoveKind::Ban) => "keeps it away from",
        Some(MoveKind::Prefer) if is_of_primary => "makes its promoted role prefer",
        Some(MoveKind::Prefer) => "makes it prefer",
        None => return,
    };
    if has_time(location) {
        return;
    }
    let resource = location.attribute("rsc").unwrap_or("RESOURCE");
    let node = location.attribute("node").unwrap_or("a node");
    let message = format!(
        "this constraint is left over from a command to move or ban {resource}, and still {effect} {node}; 'pengine \
         resource clear {resource}' removes it"
    );
    collector.note(Code::LeftoverConstraint, location, "id", message);
}

fn check_rule<'d>(collector: &mut FindingCollector<'d>, location: Node<'d, 'd>, rule: Node<'d, 'd>) {
    // Another rule may be referred to, at any depth.
    let may_name_node = |at: Node<'_, '_>| at.has_tag_name("expression") || at.has_attribute("id-ref");
    if !has_time(rule) || rule.descendants().any(may_name_node) {
        return;
    }
    let resource = location.attribute("rsc").unwrap_or("the resource");
    let period = period(rule);
    let effect = match rule.attribute("score") {
        Some(score) if score.starts_with('-') => match rule.attribute("role") {
            Some("Promoted" | "Master") => format!("{period}, {resource} is promoted on no node"),
            _ => format!("{period}, {resource} is banned from all nodes"),
        },
        _ => "it applies to all nodes alike".to_owned(),
    };
    let message = format!(
        "this rule has no condition on the node, so {effect}; add a #uname \
         expression to limit it to one node"
    );
    collector.note(Code::RuleWithoutNode, rule, "", message);
}

/// Says when a rule holds that has only one date.
fn period(rule: Node<'_, '_>) -> String {
    let mut dates = rule.descendants().filter(|at| at.has_tag_name("date_expression"));
    let (Some(date), None) = (dates.next(), dates.next()) else { return "while it holds".to_owned() };
    match (date.attribute("operation"), date.attribute("start"), date.attribute("end")) {
        (Some("gt"), Some(start), _) => format!("from {start} on"),
        (Some("lt"), _, Some(end)) => format!("until {end}"),
        (Some("in_range") | None, Some(start), Some(end)) => format!("from {start} until {end}"),
        _ => "while it holds".to_owned(),
    }
}

fn has_time(element: Node<'_, '_>) -> bool {
    element.descendants().any(|at| at.has_tag_name("date_expression"))
}
