//! Checks the names, values and places of meta-attributes.

use roxmltree::Node;
use rustc_hash::FxHashSet;

use super::Code;
use super::collector::FindingCollector;
use super::vocabulary::{
    Concern, Home, OPERATION_SETTINGS, home_of, is_one_of, is_option, meant_meta_attribute, meta_attribute, shortened_score,
};
use crate::base::spelling::{has_typographic_quotes, nearest, suggestion};
use crate::cib::{ON_FAIL, parse_bool};

/// The node attributes that switch something on.
const NODE_SWITCHES: [&str; 3] = ["standby", "maintenance", "cordon"];

/// Whether a setting of an operation also counts among its parameters. The crm language puts our own ones there, and the upgrade of an
/// old schema moves the others to their place.
fn is_read_from_parameters(name: &str, is_upgraded: bool) -> bool {
    matches!(name, "failure-threshold" | "monitor-on-exit") || (is_upgraded && OPERATION_SETTINGS.contains(&name))
}

/// The meta-attributes that a clone doesn't take from what is in it.
const READ_ON_CLONE: [&str; 12] = [
    "spread-over",
    "spread-max",
    "min-available",
    "clone-max",
    "clone-node-max",
    "clone-min",
    "interleave",
    "promotable",
    "promoted-max",
    "promoted-node-max",
    "master-max",
    "master-node-max",
];

/// The owner of a set of attributes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Owner {
    /// A resource, or the defaults of all resources; `cloned` says whether a clone may use the set.
    Resource {
        cloned: bool,
    },
    /// An operation, or the defaults of all operations.
    Operation,
    Node,
}

pub(super) fn check(collector: &mut FindingCollector<'_>) {
    let used_by_rules = names_in_rules(collector);
    for set in collector.configuration() {
        let Some(owner) = owner_of(set) else { continue };
        let is_meta = set.has_tag_name("meta_attributes");
        if !is_meta && !set.has_tag_name("instance_attributes") {
            continue;
        }
        for pair in set.descendants().filter(|pair| pair.has_tag_name("nvpair")) {
            let Some(name) = pair.attribute("name") else { continue };
            match owner {
                Owner::Resource { cloned } if is_meta => check_meta(collector, pair, name, cloned, &used_by_rules),
                Owner::Resource { .. } => check_parameter(collector, pair, name),
                Owner::Operation if is_meta => check_operation(collector, pair, name),
                Owner::Node => check_node_attribute(collector, pair, name),
                Owner::Operation if is_read_from_parameters(name, collector.is_upgraded()) => {}
                Owner::Operation => check_parameter(collector, pair, name),
            }
        }
    }
}

/// The names of meta-attributes that rules use.
fn names_in_rules<'d>(collector: &FindingCollector<'d>) -> FxHashSet<&'d str> {
    let by_meta = collector.named("expression").filter(|expression| expression.attribute("value-source") == Some("meta"));
    by_meta.filter_map(|expression| expression.attribute("value")).collect()
}

fn owner_of(set: Node<'_, '_>) -> Option<Owner> {
    let parent = set.parent_element()?;
    match parent.tag_name().name() {
        "primitive" | "group" => {
            let is_cloned = |at: Node<'_, '_>| matches!(at.tag_name().name(), "clone" | "master" | "bundle");
            Some(Owner::Resource { cloned: parent.ancestors().any(is_cloned) })
        }
        "clone" | "master" | "bundle" | "template" | "rsc_defaults" => Some(Owner::Resource { cloned: true }),
        "op" | "op_defaults" => Some(Owner::Operation),
        "node" => Some(Owner::Node),
        _ => None,
    }
}

fn check_meta<'d>(
    collector: &mut FindingCollector<'d>,
    pair: Node<'d, 'd>,
    name: &str,
    cloned: bool,
    used_by_rules: &FxHashSet<&str>,
) {
    let value = pair.attribute("value").unwrap_or_default();
    let Some(known) = meta_attribute(name) else {
        if OPERATION_SETTINGS.contains(&name) {
            let message = format!("{name} is a setting of operations, not of resources");
            collector.typo(Code::MisplacedSetting, pair, "name", message);
        } else if is_option(name) {
            collector.typo(Code::MisplacedSetting, pair, "name", format!("{name} is an option of the cluster, not of resources"));
        } else if let Some(similar) = meant_meta_attribute(name).filter(|_| !used_by_rules.contains(name)) {
            let message = format!("there is no meta-attribute '{name}'{}", suggestion(Some(similar)));
            collector.typo(Code::UnknownMetaAttribute, pair, "name", message);
        }
        return;
    };
    if known.concern == Concern::Clone && !cloned {
        let message = format!("{name} is a meta-attribute of clones, and this resource is not cloned");
        collector.note(Code::MisplacedSetting, pair, "name", message);
    }
    let owner = pair.ancestors().find(|at| at.has_tag_name("primitive") || is_collective(*at)).map(|at| at.tag_name().name());
    if cloned && matches!(owner, Some("primitive" | "group")) && READ_ON_CLONE.contains(&name) {
        let message = format!("{name} has no effect here, because the cluster reads it only from the clone itself");
        collector.warn(Code::MisplacedSetting, pair, "name", message);
    }
    if let Some(message) = idle_replica_rule(collector, pair, name, value) {
        collector.typo(Code::MisplacedSetting, pair, "name", message);
    }
    let least = [("spread-max", 1), ("min-available", 0)].into_iter().find_map(|(known, least)| (name == known).then_some(least));
    if let Some(least) = least.filter(|&least| !value.parse::<u32>().is_ok_and(|count| count >= least)) {
        let message = format!("'{value}' is not a valid value for {name}; write a number of replicas, at least {least}");
        collector.typo(Code::InvalidValue, pair, "value", message);
    } else if let Some(score) = shortened_score(name, value) {
        collector.typo(Code::InvalidValue, pair, "value", format!("{name}={value} is treated as {score}; write a whole number"));
    } else if known.accepts.is_some_and(|accepts| !accepts(value)) && !value.eq_ignore_ascii_case("#default") {
        collector.note(
            Code::InvalidValue,
            pair,
            "value",
            format!("'{value}' is not a valid value for the meta-attribute {name}"),
        );
    }
}

/// Why a setting for the replicas of a clone would silently do nothing.
fn idle_replica_rule(collector: &FindingCollector<'_>, pair: Node<'_, '_>, name: &str, value: &str) -> Option<String> {
    if !matches!(name, "spread-over" | "spread-max" | "min-available") {
        return None;
    }
    let pairs = || collector.named("nvpair");
    let owner = pair.ancestors().find(|at| is_collective(*at));
    let of_owner = |wanted: &str| {
        let is_own = |other: &Node<'_, '_>| other.ancestors().find(|at| is_collective(*at)).is_none_or(|at| Some(at) == owner);
        pairs().filter(|other| other.attribute("name") == Some(wanted)).find(is_own).and_then(|other| other.attribute("value"))
    };
    let is_unique = of_owner("globally-unique").is_some_and(crate::cib::is_true);
    if owner.is_some_and(|owner| owner.has_tag_name("bundle") || is_unique) {
        return Some(format!("{name} has no effect on a bundle or on a globally unique clone"));
    }
    if name == "spread-max" && of_owner("spread-over").is_none() {
        return Some("spread-max has no effect without spread-over, which names the node attribute".to_owned());
    }
    let is_unknown = name == "spread-over" && is_unknown_attribute(collector, value);
    is_unknown.then(|| format!("no node has the attribute '{value}', so the replicas would not be spread"))
}

/// Whether the nodes have attributes, and this is none of them.
pub(super) fn is_unknown_attribute(collector: &FindingCollector<'_>, name: &str) -> bool {
    let of_nodes = collector.named("nvpair").filter(|pair| pair.ancestors().any(|at| at.has_tag_name("node")));
    let known = Vec::from_iter(of_nodes.filter_map(|pair| pair.attribute("name")));
    !name.starts_with('#') && !known.is_empty() && !known.contains(&name)
}

fn check_parameter<'d>(collector: &mut FindingCollector<'d>, pair: Node<'d, 'd>, name: &str) {
    let is_cloned = pair.ancestors().any(|at| matches!(at.tag_name().name(), "clone" | "master"));
    match home_of(name).filter(|&(meant, _)| name.replace('_', "-").eq_ignore_ascii_case(meant)) {
        Some((meant, _)) if meant == name && meta_attribute(name).is_some_and(|known| known.distinct) => {
            let message = format!("{name} is a meta-attribute, but is set as a parameter of the agent");
            collector.typo(Code::MisplacedSetting, pair, "name", message);
        }
        // Agents have parameters such as `timeout` and `priority`, but hardly any that is spelt like a longer setting.
        Some((meant, home)) if meant.contains('-') || (meant == "notify" && is_cloned) => {
            let place = match home {
                Home::Cluster => "an option of the cluster",
                Home::Resource => "a meta-attribute of the resource",
                Home::Clone => "a meta-attribute of the clone",
                Home::Operation => "an attribute of the operation itself",
            };
            let message = format!(
                "{name} is only passed to the agent as a parameter, and the cluster doesn't read it. If you meant it for the \
                 cluster, set {meant} as {place}"
            );
            collector.warn(Code::MisplacedSetting, pair, "name", message);
        }
        _ => {}
    }
    // Members inherit the parameters of a group or clone, unless they set them.
    let Some(owner) = pair.ancestors().find(|owner| owner.has_tag_name("primitive") || is_collective(*owner)) else { return };
    let sets_it = |member: Node<'_, '_>| {
        let sets = member.children().filter(|set| set.has_tag_name("instance_attributes"));
        sets.flat_map(|set| set.children()).any(|own| own.attribute("name") == Some(name))
    };
    let mut members = owner.descendants().filter(|member| member.has_tag_name("primitive")).peekable();
    if is_collective(owner) && members.peek().is_some() && members.all(sets_it) {
        let id = owner.attribute("id").unwrap_or_default();
        let message = format!(
            "the parameter {name} of {id} has no effect, because every member overrides it; set it on the members instead"
        );
        collector.typo(Code::MisplacedSetting, pair, "name", message);
    }
}

fn is_collective(element: Node<'_, '_>) -> bool {
    matches!(element.tag_name().name(), "group" | "clone" | "master")
}

/// Checks the node attributes that the cluster takes for switches.
fn check_node_attribute<'d>(collector: &mut FindingCollector<'d>, pair: Node<'d, 'd>, name: &str) {
    if let Some(message) = node_attribute_problem(name, pair.attribute("value").unwrap_or_default()) {
        collector.note(Code::InvalidValue, pair, "value", message);
    } else if let Some(message) = node_attribute_doubt(name) {
        collector.typo(Code::UnknownMetaAttribute, pair, "name", message);
    }
}

/// Whether the cluster reads a meta-attribute with this name.
#[must_use]
pub fn is_meta_attribute(name: &str) -> bool {
    meta_attribute(name).is_some()
}

/// Says so if the name of a node attribute is similar to one of the cluster's switches.
#[must_use]
pub fn node_attribute_doubt(name: &str) -> Option<String> {
    let meant = nearest(name, NODE_SWITCHES.into_iter())?;
    Some(format!("the node attribute '{name}' has no special meaning to the cluster{}", suggestion(Some(meant))))
}

/// Says what is wrong with the value of a node attribute, if anything is.
#[must_use]
pub fn node_attribute_problem(name: &str, value: &str) -> Option<String> {
    let is_wrong = NODE_SWITCHES.contains(&name) && parse_bool(value).is_none();
    is_wrong.then(|| format!("'{value}' is not a valid value for {name}, and is treated as false; write true or false"))
}

/// Says why a parameter or an attribute can't have this name. Agents get `NAME=VALUE`, and would read another name and value.
#[must_use]
pub fn name_problem(name: &str) -> Option<String> {
    // What follows may be a password.
    let (start, _) = name.split_once('=')?;
    Some(format!("the name '{start}=...' contains '='; give the name '{start}' and its value separately"))
}

/// This is only a warning, because a cluster runs with such names.
pub(super) fn check_names(collector: &mut FindingCollector<'_>) {
    for pair in collector.named("nvpair") {
        if let Some(message) = pair.attribute("name").and_then(name_problem) {
            collector.typo(Code::InvalidValue, pair, "name", message);
        }
    }
}

/// Finds values that were pasted with the quotation marks of a guide or a mail. No message has the value, which may be a password.
pub(super) fn check_quotes(collector: &mut FindingCollector<'_>) {
    for pair in collector.named("nvpair").filter(|pair| pair.attribute("value").is_some_and(has_typographic_quotes)) {
        let name = pair.attribute("name").unwrap_or_default();
        let message = format!("typographic quotation marks have become a part of the value of {name}; write \" or ' instead");
        collector.typo(Code::InvalidValue, pair, "value", message);
    }
}

fn check_operation<'d>(collector: &mut FindingCollector<'d>, pair: Node<'d, 'd>, name: &str) {
    let value = pair.attribute("value").filter(|value| !value.eq_ignore_ascii_case("#default"));
    let is_wrong = |value: &&str| match name {
        "on-fail" => !is_one_of(value, ON_FAIL),
        "record-pending" | "enabled" => parse_bool(value).is_none(),
        _ => false,
    };
    if let Some(value) = value.filter(is_wrong) {
        collector.note(Code::InvalidValue, pair, "value", format!("'{value}' is not a valid value for {name}"));
    } else if meta_attribute(name).is_some_and(|known| known.distinct) {
        let message = format!("{name} is a meta-attribute of resources, not of operations");
        collector.typo(Code::MisplacedSetting, pair, "name", message);
    } else if let Some(similar) =
        nearest(name, OPERATION_SETTINGS.iter().copied()).filter(|_| !OPERATION_SETTINGS.contains(&name))
    {
        let message = format!("operations have no meta-attribute '{name}'{}", suggestion(Some(similar)));
        collector.typo(Code::UnknownMetaAttribute, pair, "name", message);
    }
}
