//! Compares the names in location constraints with what the cluster has: node attributes, their values, and resources.

use std::collections::{BTreeMap, BTreeSet};

use roxmltree::Node;

use super::location_texts::BUILT_IN;
use super::{Code, collector::FindingCollector};
use crate::agent::AgentAttribute;
use crate::base::spelling::suggestion;
use crate::cib::{Cib, NameValues};
use crate::read::constraints::location::pattern;

/// The node attributes of a cluster.
#[derive(Default)]
struct Attributes<'d> {
    /// The values of those in the configuration, and the names of nodes.
    lasting: BTreeMap<&'d str, BTreeSet<&'d str>>,
    /// Those that agents set, and the cluster itself. They may get any value.
    changing: BTreeSet<String>,
}

impl<'d> Attributes<'d> {
    fn of(collector: &FindingCollector<'d>, state: &Cib) -> Self {
        let mut found = Self::default();
        for node in collector.named("node") {
            found.lasting.entry("#uname").or_default().extend(node.attribute("uname"));
            for (name, value) in parameters(node) {
                found.lasting.entry(name).or_default().insert(value);
            }
        }
        for primitive in collector.named("primitive") {
            let [id, agent] = ["id", "type"].map(|name| primitive.attribute(name).unwrap_or_default());
            let set = AgentAttribute::of_agent(agent, id, true, &parameters(primitive).collect::<NameValues>());
            found.changing.extend(set.into_iter().chain([AgentAttribute::promotion_score(id)]).map(|attribute| attribute.name));
        }
        for node in state.section("status").into_iter().flat_map(|status| status.children_named("node_state")) {
            let pairs = node.children_named("transient_attributes").flat_map(|all| all.descendants());
            found.changing.extend(pairs.filter_map(|pair| pair.attr("name")).map(str::to_owned));
        }
        // Remote nodes, guests and bundles need no entry among the nodes.
        let is_connection = |element: Node<'_, '_>| {
            element.has_tag_name("bundle")
                || element.attribute("type") == Some("remote")
                || element.attribute("name") == Some("remote-node")
        };
        let has_more_nodes = collector.configuration().any(is_connection);
        found.changing.extend(BUILT_IN.into_iter().filter(|name| *name != "#uname" || has_more_nodes).map(str::to_owned));
        found
    }
}

fn parameters<'d>(owner: Node<'d, 'd>) -> impl Iterator<Item = (&'d str, &'d str)> {
    let sets = owner.children().filter(|set| set.has_tag_name("instance_attributes"));
    sets.flat_map(|set| set.children()).filter_map(|pair| pair.attribute("name").zip(pair.attribute("value")))
}

pub(super) fn check(collector: &mut FindingCollector<'_>, state: &Cib) {
    let mut attributes = None;
    for location in collector.named("rsc_location") {
        check_pattern(collector, location);
        for expression in location.descendants().filter(|element| element.has_tag_name("expression")) {
            let attributes = attributes.get_or_insert_with(|| Attributes::of(collector, state));
            // A configuration without nodes tells nothing about their attributes.
            if !attributes.lasting.is_empty() {
                check_expression(collector, expression, attributes);
            }
        }
    }
}

fn check_expression<'d>(collector: &mut FindingCollector<'d>, expression: Node<'d, 'd>, attributes: &Attributes<'d>) {
    // With a pattern, `%1` stands for a part of the resource's name.
    let name = expression.attribute("attribute").filter(|name| !name.contains('%') && !attributes.changing.contains(*name));
    let Some(name) = name else { return };
    let Some(values) = attributes.lasting.get(name) else {
        // Another check knows the names that begin with '#'.
        if !name.starts_with('#') {
            let known = attributes.lasting.keys().copied().chain(attributes.changing.iter().map(String::as_str));
            let meant = collector.meant_among(name, known).filter(|meant| !differ_in_number(name, meant));
            let message = format!("no node has the attribute '{name}'");
            collector.unknown(Code::InvalidValue, (expression, "attribute"), &message, meant);
        }
        return;
    };
    let is_equation = matches!(expression.attribute("operation"), Some("eq" | "ne"))
        && matches!(expression.attribute("value-source"), None | Some("literal"))
        && matches!(expression.attribute("type"), None | Some("string"));
    let is_unknown = |value: &&str| is_equation && !values.iter().any(|known| known.eq_ignore_ascii_case(value));
    let Some(value) = expression.attribute("value").filter(is_unknown) else { return };
    let meant = collector.meant_among(value, values.iter().copied());
    if name == "#uname" {
        collector.unknown(Code::UnknownNode, (expression, "value"), &format!("there is no node '{value}'"), meant);
    } else {
        // Values are free text, and a node may get this one later. So even a similar one is only a warning.
        let hint = suggestion(meant.filter(|meant| !differ_in_number(value, meant)));
        collector.warn(Code::InvalidValue, expression, "value", format!("no node has {name}={value}{hint}"));
    }
}

/// Whether two words are of one series, as `rack1` and `rack2` are. Then the unknown one may simply be the next.
fn differ_in_number(one: &str, other: &str) -> bool {
    let letters = |word: &str| word.replace(|letter: char| letter.is_ascii_digit(), "");
    letters(one) == letters(other)
}

fn check_pattern<'d>(collector: &mut FindingCollector<'d>, location: Node<'d, 'd>) {
    let Some(text) = location.attribute("rsc-pattern").filter(|text| !text.starts_with('!')) else { return };
    let Some(regex) = pattern::compile(text) else { return };
    let mut resources = collector.named("resources").flat_map(|section| section.children());
    if !resources.any(|resource| resource.attribute("id").is_some_and(|id| regex.is_match(id))) {
        let message =
            format!("the pattern '{text}' matches no resource; patterns don't match resources inside groups and clones");
        collector.warn(Code::DanglingReference, location, "rsc-pattern", message);
    }
}
