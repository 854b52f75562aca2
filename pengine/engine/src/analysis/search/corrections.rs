//! Candidates that correct a name, or move a setting to the place where it is read.

use std::collections::BTreeSet;

use super::candidate::{Candidate, Kind, operations, pairs, pairs_in, set_meta, set_value};
use super::ties::{Ties, below};
use crate::analysis::check::{Home, home_of};
use crate::analysis::explain::{Measure, ValueList};
use crate::base::spelling::nearest_of_few;
use crate::cib::ElementRef;
use crate::cib::edit::is_resource;

/// A pair of the configuration.
#[derive(Clone, Copy)]
struct Pair<'c> {
    /// The resource or operation that has it, or its set of options or defaults.
    owner: ElementRef<'c>,
    list: ValueList,
    name: &'c str,
    value: &'c str,
}

pub(super) fn all(ties: &Ties<'_>) -> Vec<Candidate> {
    let operations = ties.resources.iter().flat_map(|resource| operations(*resource));
    let in_lists = ties.resources.iter().copied().chain(operations).flat_map(|owner| {
        let lists = [ValueList::Meta, ValueList::Parameters].into_iter();
        lists.flat_map(move |list| {
            pairs(owner, list.set_name().unwrap_or_default()).map(move |(name, value)| Pair { owner, list, name, value })
        })
    });
    let sets = ["crm_config", "rsc_defaults", "op_defaults"].into_iter().filter_map(|name| ties.cib.section(name));
    let in_sets = sets
        .flat_map(ElementRef::children)
        .flat_map(|owner| pairs_in(owner).map(move |(name, value)| Pair { owner, list: ValueList::Own, name, value }));
    let mut found = Vec::new();
    for pair in in_lists.chain(in_sets) {
        let removal = set_value(pair.owner, pair.list, pair.name, None);
        let topic = format!("{}.{}", pair.owner.id().unwrap_or_default(), pair.name);
        let moves = right_places(pair).into_iter().map(|measure| Measure::Several { measures: vec![removal.clone(), measure] });
        found.extend(moves.map(|measure| Candidate::new(Kind::Correction, topic.clone(), measure)));
    }
    found.extend(references(ties));
    found.extend(idle_roles(ties));
    found
}

/// Takes the promoted role out of constraints that give it to a resource which is never promoted.
fn idle_roles(ties: &Ties<'_>) -> Vec<Candidate> {
    let mut found = Vec::new();
    for &constraint in &ties.constraints {
        for (end, role) in [("rsc", "rsc-role"), ("with-rsc", "with-rsc-role"), ("rsc", "role")] {
            let resource = constraint.attr(end).and_then(|name| ties.cluster.find_for_constraint(name));
            if matches!(constraint.attr(role), Some("Promoted" | "Master"))
                && resource.is_some_and(|at| !ties.cluster.is_promotable(at))
            {
                let measure = set_value(constraint, ValueList::Own, role, Some("Started"));
                found.push(Candidate::new(Kind::Correction, constraint.id().unwrap_or_default().to_owned(), measure));
            }
        }
    }
    found
}

/// The measures that set what a pair seems to mean, unless the cluster reads it as it is.
fn right_places(Pair { owner, list, name, value }: Pair<'_>) -> Vec<Measure> {
    let Some((meant, home)) = home_of(name) else { return Vec::new() };
    let section = owner.parent().filter(|_| list == ValueList::Own).map_or("", ElementRef::name);
    let resource = owner.ancestry().find(|at| is_resource(at.name()) || at.name() == "template");
    let is_in_place = match home {
        Home::Cluster => section == "crm_config",
        Home::Resource => section == "rsc_defaults" || (list == ValueList::Meta && owner.name() != "op"),
        Home::Clone => section == "rsc_defaults" || (list == ValueList::Meta && matches!(owner.name(), "clone" | "master")),
        Home::Operation => section == "op_defaults" || (list == ValueList::Meta && owner.name() == "op"),
    };
    let (meant, own) = (meant.to_owned(), value.to_owned());
    match (home, resource) {
        _ if is_in_place && meant == name => Vec::new(),
        (Home::Cluster, _) => vec![Measure::SetOption { name: meant, value: own }],
        (Home::Resource | Home::Clone, None) => vec![Measure::SetDefault { name: meant, value: own }],
        (Home::Resource, Some(resource)) => vec![set_meta(resource, &meant, value)],
        (Home::Clone, Some(resource)) => {
            let wholes = resource.ancestry().filter(|at| matches!(at.name(), "clone" | "master" | "group"));
            wholes.map(|whole| set_meta(whole, &meant, value)).collect()
        }
        (Home::Operation, _) if section == "op_defaults" || owner.name() == "op" => {
            vec![set_value(owner, ValueList::Own, &meant, Some(value))]
        }
        (Home::Operation, resource) => resource
            .into_iter()
            .flat_map(operations)
            .map(|operation| set_value(operation, ValueList::Own, &meant, Some(value)))
            .collect(),
    }
}

/// Corrects the names in constraints that nothing has: of resources, nodes and node attributes.
fn references(ties: &Ties<'_>) -> Vec<Candidate> {
    let named = below(ties.cib, "resources").chain(below(ties.cib, "tags"));
    let resources =
        named.filter(|at| is_resource(at.name()) || matches!(at.name(), "template" | "tag")).filter_map(ElementRef::id);
    let nodes = || ties.cluster.nodes.iter().map(|(_, node)| node);
    let resources: BTreeSet<&str> = resources.collect();
    let names: BTreeSet<&str> = nodes().map(|node| node.name.as_str()).collect();
    let attributes: BTreeSet<&str> = nodes().flat_map(|node| node.attributes.iter().map(|(name, _)| name.as_str())).collect();
    let mut found = Vec::new();
    for constraint in &ties.constraints {
        for (part, (attribute, name)) in constraint.descendants().flat_map(|part| part.attributes().map(move |pair| (part, pair)))
        {
            let known = match attribute {
                "rsc" | "with-rsc" | "first" | "then" => &resources,
                "node" => &names,
                "value" if part.attr("attribute") == Some("#uname") => &names,
                "attribute" | "score-attribute" | "node-attribute" => &attributes,
                _ => continue,
            };
            let meant = (!known.contains(name)).then(|| nearest_of_few(name, known.iter().copied())).flatten();
            let measure = meant.map(|meant| set_value(part, ValueList::Own, attribute, Some(meant)));
            found.extend(
                measure.map(|measure| Candidate::new(Kind::Correction, constraint.id().unwrap_or_default().to_owned(), measure)),
            );
        }
    }
    found
}
