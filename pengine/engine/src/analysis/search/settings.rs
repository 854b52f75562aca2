//! Candidates that give a setting another value. They come from the tables of options and attributes.

use std::collections::{BTreeMap, BTreeSet};

use super::candidate::{Candidate, Kind, operations, pairs, pairs_in, set_meta, set_value};
use super::repairs::SWITCHES;
use super::ties::{Ties, below, failures, ids_in, is_device};
use super::{Act, Aim};
use crate::agent::{Need, SecretNames, has_need};
use crate::analysis::careful::MAKE_ROOM;
use crate::analysis::explain::{Change, Condition, Measure, ValueList};
use crate::cib::names_in;
use crate::cib::{
    Accepts, CLONE_ATTRIBUTES, ConfiguredResource, ELEMENT_ATTRIBUTES, ElementRef, KnownOption, META_ATTRIBUTES, RARE_ATTRIBUTES,
    SCHEDULER_OPTIONS, parse_bool, parse_integer,
};
use crate::model::{Cluster, ResourceId, amount};

/// With more nodes, a location constraint is tried only with those of the expectations.
const FEW_NODES: usize = 8;
/// The cluster sets these itself.
const OWN_OPTIONS: [&str; 1] = ["have-watchdog"];

pub(super) fn all(ties: &Ties<'_>) -> Vec<Candidate> {
    let mut found = Vec::new();
    for &resource in &ties.resources {
        found.extend(of_resource(ties, resource, ties.near.iter().any(|near| near.element_id() == resource.element_id())));
    }
    found.extend(ties.constraints.iter().flat_map(|&constraint| of_constraint(ties, constraint)));
    found.extend(of_defaults(ties));
    found.extend(of_options(ties));
    found.extend(of_operations(ties));
    found.extend(of_parameters(ties));
    found.extend(of_capacities(ties));
    found
}

/// The values to try for a setting, the mildest first.
fn values(option: &KnownOption, present: Option<&str>) -> Vec<String> {
    let present = present.unwrap_or(option.default);
    let texts = |texts: &[&str]| texts.iter().map(|&text| text.to_owned()).collect::<Vec<_>>();
    let is_count = option.name.ends_with("-max") || option.name.ends_with("-min");
    let others = match option.accepts {
        Accepts::Boolean => texts(&["true", "false"]),
        Accepts::Word(words) | Accepts::ExactWord(words) => texts(words),
        Accepts::Interval => texts(&["60s"]),
        Accepts::Integer if is_count => {
            let count = parse_integer(present).unwrap_or(2);
            vec![count.saturating_add(1).to_string(), count.saturating_sub(1).max(0).to_string(), "2".to_owned()]
        }
        Accepts::Integer if option.name.ends_with("threshold") => texts(&["1"]),
        Accepts::Integer => texts(&["0", "100", "1000", "INFINITY"]),
        Accepts::Any | Accepts::Admission => Vec::new(),
    };
    let is_present = |value: &str| match option.accepts {
        Accepts::Boolean => parse_bool(value) == parse_bool(present),
        _ => value.eq_ignore_ascii_case(present),
    };
    let mut all: Vec<String> = Vec::new();
    for value in [option.default.to_owned()].into_iter().chain(others).filter(|value| !value.is_empty() && !is_present(value)) {
        all.extend((!all.contains(&value)).then_some(value));
    }
    all
}

fn kind_for(present: Option<&str>) -> Kind {
    if present.is_some() { Kind::Revision } else { Kind::Setting }
}

/// The meta-attributes that a resource of this kind reads.
fn meta_attributes(element: &str) -> impl Iterator<Item = &'static KnownOption> {
    let further = CLONE_ATTRIBUTES.iter().chain(RARE_ATTRIBUTES);
    let applies =
        move |option: &&KnownOption| matches!(element, "clone" | "master") || (element, option.name) == ("group", "ordered");
    META_ATTRIBUTES.iter().chain(further.filter(applies))
}

fn of_resource(ties: &Ties<'_>, resource: ElementRef<'_>, is_near: bool) -> Vec<Candidate> {
    let id = resource.id().unwrap_or_default();
    let mut found = Vec::new();
    // A switch is set on the resource itself, and never removed. Changing it in a template would affect all its other users.
    let is_open = |name: &str| resource.name() != "template" || !SWITCHES.contains(&name);
    let may_go =
        |&(name, value): &(&str, &str)| !SWITCHES.contains(&name) && (name != "clone-max" || may_run_everywhere(ties, value));
    for (name, _) in pairs(resource, "meta_attributes").filter(may_go) {
        found.push(Candidate::new(Kind::Revision, format!("{id}.{name}"), set_value(resource, ValueList::Meta, name, None)));
    }
    for option in meta_attributes(resource.name()).filter(|option| is_open(option.name)) {
        let present = ConfiguredResource::of(resource).value("meta_attributes", option.name);
        for value in values(option, present)
            .into_iter()
            .filter(|value| option.name != "clone-max" || may_have_instances(ties, resource, present, value))
            .filter(|value| present.is_some() || (is_near && makes_sense(ties, resource, option.name, value)))
        {
            let candidate =
                Candidate::new(kind_for(present), format!("{id}.{}", option.name), set_meta(resource, option.name, &value));
            found.push(candidate.only_if(match (option.name, &*value) {
                ("allow-migrate", "true") => Some(Condition::AgentMigrates),
                ("failure-timeout", _) => Some(Condition::Mended),
                _ => None,
            }));
        }
    }
    found
}

/// A clone gets fewer instances only if the expectations say where it runs, or that it stops. Nobody gives up a replica for less.
fn may_have_instances(ties: &Ties<'_>, clone: ElementRef<'_>, present: Option<&str>, value: &str) -> bool {
    let old = present.and_then(|count| count.parse().ok()).unwrap_or(ties.cluster.nodes.len());
    let is_placed =
        |aim: &Aim| matches!(aim, Aim::Place { resource, is_promoted: false, .. } if ids_in(clone).any(|id| id == resource));
    value.parse().is_ok_and(|new: usize| new >= old)
        || ties.aims.iter().any(is_placed)
        || ids_in(clone).any(|id| ties.may_go_down(id))
}

/// Without its number, a clone runs on each node. Who asks for it on one more node doesn't want that.
fn may_run_everywhere(ties: &Ties<'_>, instances: &str) -> bool {
    let places = ties.aims.iter().filter(|aim| matches!(aim, Aim::Place { is_wanted: true, .. })).count();
    places == 0 || !instances.parse().is_ok_and(|count: usize| count.saturating_add(places) < ties.cluster.nodes.len())
}

/// Whether somebody could mean to give a resource a setting that it lacks. Some would help only by upsetting a tie between nodes, or by
/// taking a service out of the way.
fn makes_sense(ties: &Ties<'_>, resource: ElementRef<'_>, name: &str, value: &str) -> bool {
    let id = resource.id().unwrap_or_default();
    match (name, value) {
        _ if is_device(resource) && !ties.subjects.contains(id) => false,
        ("requires", "unfencing") => ties.cluster.unfencing,
        ("allow-migrate", "true") => ConfiguredResource::of(resource).agent().is_none_or(|agent| !has_need(agent, Need::Storage)),
        ("priority", _) => ties.course.places.values().any(BTreeMap::is_empty),
        ("target-role", "Stopped" | "Unpromoted") => ids_in(resource).any(|id| ties.may_go_down(id)),
        _ => true,
    }
}

fn of_defaults(ties: &Ties<'_>) -> Vec<Candidate> {
    let sets: Vec<ElementRef<'_>> = below(ties.cib, "rsc_defaults").filter(|at| at.name() == "meta_attributes").collect();
    let mut found = Vec::new();
    for (&set, (name, _)) in sets.iter().flat_map(|set| pairs_in(*set).map(move |pair| (set, pair))) {
        found.push(Candidate::new(Kind::Revision, format!("default {name}"), set_value(set, ValueList::Own, name, None)));
    }
    for option in META_ATTRIBUTES {
        let present = sets.iter().flat_map(|set| pairs_in(*set)).find(|(name, _)| *name == option.name).map(|(_, value)| value);
        // A new default changes all resources, so it is tried only where it is the usual place.
        for value in values(option, present).into_iter().filter(|_| present.is_some() || option.name == "resource-stickiness") {
            let measure = Measure::SetDefault { name: option.name.to_owned(), value };
            found.push(Candidate::new(kind_for(present), format!("default {}", option.name), measure));
        }
    }
    found
}

fn of_options(ties: &Ties<'_>) -> Vec<Candidate> {
    let set: Vec<(&str, &str)> = below(ties.cib, "crm_config").flat_map(pairs_in).collect();
    // A watchdog counts only with a timeout.
    let watchdog = KnownOption::named("fencing-watchdog-timeout").filter(|_| ties.cluster.options.have_watchdog);
    let mut found = Vec::new();
    let make_room = KnownOption::named(MAKE_ROOM).filter(|_| ties.course.places.values().any(BTreeMap::is_empty));
    for option in SCHEDULER_OPTIONS.iter().filter(|option| !OWN_OPTIONS.contains(&option.name)).chain(watchdog).chain(make_room) {
        let present = option.names().find_map(|name| set.iter().find(|(own, _)| *own == name));
        let (name, present) = present.map_or((option.name, None), |&(name, value)| (name, Some(value)));
        // Another strategy of placement upsets all ties, and so helps by chance.
        let kind = if present.is_none() && name == "placement-strategy" { Kind::Pin } else { kind_for(present) };
        let is_watchdog = watchdog.is_some_and(|watchdog| watchdog.name == option.name);
        for value in if is_watchdog { vec!["30s".to_owned()] } else { values(option, present) } {
            let overloads = (name == "placement-strategy" && value == "default").then_some(Condition::MayOverload);
            let candidate = Candidate::new(kind, format!("option {name}"), Measure::SetOption { name: name.to_owned(), value });
            let unlocks = name.starts_with("shutdown-lock").then_some(Condition::NodeStaysAway);
            found.push(candidate.only_if(is_watchdog.then_some(Condition::WatchdogIsFaster).or(overloads).or(unlocks)));
        }
    }
    found
}

/// The changes of the XML attributes of an element.
fn attribute_changes(element: ElementRef<'_>, applies: impl Fn(&KnownOption, &str) -> bool) -> Vec<Measure> {
    let options = ELEMENT_ATTRIBUTES.iter().filter(|(name, _)| *name == element.name()).map(|(_, option)| option);
    let values =
        options.flat_map(|option| values(option, element.attr(option.name)).into_iter().map(move |value| (option, value)));
    let values = values.filter(|(option, value)| applies(option, value));
    values.map(|(option, value)| set_value(element, ValueList::Own, option.name, Some(&value))).collect()
}

/// Whether the expectations only want a healthy cluster to put running resources on further nodes.
fn only_wants_another_node(ties: &Ties<'_>) -> bool {
    ties.course.steps.is_empty()
        && ties.course.places.values().all(|places| !places.is_empty())
        && ties.aims.iter().all(|aim| matches!(aim, Aim::Place { is_wanted: true, is_promoted: false, .. }))
}

fn of_constraint(ties: &Ties<'_>, constraint: ElementRef<'_>) -> Vec<Candidate> {
    let Some(id) = constraint.id() else { return Vec::new() };
    let has_roles = names_in(constraint).any(|name| ties.is_promotable(name));
    let is_down = |action: &str| matches!(action, "stop" | "demote");
    let wants_distance = ties.aims.iter().any(|aim| matches!(aim, Aim::Together { is_wanted: false, .. }));
    let mut measures = Vec::new();
    // The first change that helps is offered, and one of a set is smaller than one of its whole constraint.
    let mut parts: Vec<ElementRef<'_>> = constraint.descendants().filter(|part| part.id().is_some()).collect();
    parts.sort_by_key(|part| part.name() != "resource_set");
    for part in parts {
        let applies = |option: &KnownOption, value: &str| match option.name {
            // A constraint with rules has its scores in them. One with sets has its roles and actions there.
            "score" if value.starts_with('-') && !part.attr("score").is_some_and(|old| old.starts_with('-')) => {
                part.attr("score").is_some() && wants_distance
            }
            "score" if part.name() != "rsc_location" && !value.starts_with('-') => {
                part.attr("score").is_some_and(|old| !old.starts_with('-'))
            }
            // A rule that lets a resource run, and keeps it off some nodes, does what it is for.
            "operation" | "score"
                if part.name() != "rsc_location" && constraint.child("rule").is_some() && only_wants_another_node(ties) =>
            {
                false
            }
            "score" | "operation" => part.attr(option.name).is_some(),
            _ if part.child("resource_set").is_some() => matches!(option.name, "influence" | "symmetrical" | "kind"),
            "rsc-role" => part.attr("rsc").is_some_and(|name| ties.is_promotable(name)),
            "with-rsc-role" => part.attr("with-rsc").is_some_and(|name| ties.is_promotable(name)),
            "role" => has_roles && part.child("rule").is_none(),
            // An order of a start and a stop is another constraint, and often a loop.
            "first-action" | "then-action"
                if is_down(value) != is_down(part.attr(option.name).or(part.attr("first-action")).unwrap_or_default()) =>
            {
                false
            }
            "first-action" | "then-action" if matches!(value, "promote" | "demote") => {
                part.attr(option.name.trim_end_matches("-action")).is_some_and(|name| ties.is_promotable(name))
            }
            _ => has_roles || !matches!(value, "promote" | "demote"),
        };
        measures.extend(attribute_changes(part, applies));
    }
    let set = |name, value| set_value(constraint, ValueList::Own, name, value);
    for (one, other) in [("rsc", "with-rsc"), ("first", "then")] {
        let has_more =
            constraint.attributes().any(|(name, value)| name.ends_with("-role") || name.ends_with("-action") && value != "start");
        if constraint.attr(one).and(constraint.attr(other)).is_some() && !has_more {
            measures
                .push(Measure::Several { measures: vec![set(one, constraint.attr(other)), set(other, constraint.attr(one))] });
        }
    }
    let is_asked = |name: &str| ties.aims.iter().any(|aim| matches!(aim, Aim::Place { node, .. } if node == name));
    let nodes = ties
        .nodes()
        .filter_map(|node| node.attr("uname"))
        .filter(|&name| ties.cluster.nodes.len() <= FEW_NODES || is_asked(name));
    measures
        .extend(nodes.filter(|&name| constraint.attr("node").is_some_and(|own| own != name)).map(|name| set("node", Some(name))));
    let removal = Candidate::of_change(Kind::Revision, id.to_owned(), Change::Remove { constraint: id.to_owned() });
    let of_rule = constraint.child("rule").map(|_| Condition::RuleIsWrong);
    let changes = measures.into_iter().map(|measure| Candidate::new(Kind::Revision, id.to_owned(), measure).only_if(of_rule));
    let removal = [removal.only_if(Condition::NotNeeded)];
    // Nobody turns a ban round. It goes.
    match constraint.name() == "rsc_location" && constraint.attr("score").is_some_and(|score| score.starts_with('-')) {
        true => removal.into_iter().chain(changes).collect(),
        false => changes.chain(removal).collect(),
    }
}

/// The operations of what has failed, and the defaults of operations.
fn of_operations(ties: &Ties<'_>) -> Vec<Candidate> {
    let failed = failures(ties.cib).into_iter().map(|(primitive, _)| primitive);
    let failing = ties.course.steps.iter().filter(|step| !step.has_succeeded).map(|step| step.subject.as_str());
    let failed: BTreeSet<&str> = failed.chain(failing).collect();
    let mut found = Vec::new();
    let wants_standby = ties.aims.iter().any(|aim| matches!(aim, Aim::Standby(_)));
    let resources = ties.resources.iter().filter(|resource| resource.id().is_some_and(|id| failed.contains(id)));
    for operation in resources.flat_map(|resource| operations(*resource)) {
        let (topic, kind) = (operation.id().unwrap_or_default(), kind_for(operation.attr("on-fail")));
        // Nobody empties a whole node to move one service.
        let changes = attribute_changes(operation, |_, value| value != "standby" || wants_standby);
        found.extend(changes.into_iter().map(|measure| Candidate::new(kind, topic.to_owned(), measure)));
    }
    for set in
        below(ties.cib, "op_defaults").filter(|set| !failed.is_empty() && pairs_in(*set).any(|(name, _)| name == "on-fail"))
    {
        found.push(Candidate::new(Kind::Revision, "default on-fail".to_owned(), set_value(set, ValueList::Own, "on-fail", None)));
    }
    found
}

/// Guesses the parameters that a restarting resource had: without one of them, or without the end of a list. Only the right guess
/// prevents the restart, because the history has a digest of them.
fn of_parameters(ties: &Ties<'_>) -> Vec<Candidate> {
    let does = |id: &str, act| ties.course.steps.iter().any(|step| step.subject == id && step.act == act);
    let secrets = SecretNames::default().with_history(ties.cib.root());
    let mut found = Vec::new();
    for &resource in ties.resources.iter().filter(|at| at.id().is_some_and(|id| does(id, Act::Stop) && does(id, Act::Start))) {
        // A command would show a part of a password.
        for (name, value) in pairs(resource, "instance_attributes")
            .filter(|(name, value)| !secrets.hides(name) && secrets.shown(name, value) == *value)
        {
            let shorter = value.rsplit_once([',', ';', ' ']).map(|(before, _)| Some(before));
            let topic = format!("{}.{name}", resource.id().unwrap_or_default());
            let measures = shorter.into_iter().chain([None]).map(|value| set_value(resource, ValueList::Parameters, name, value));
            found.extend(measures.map(|measure| Candidate::new(Kind::Revision, topic.clone(), measure)));
        }
    }
    found
}

/// More capacity for a node: just enough, up to that of the largest node, by what a subject needs, or by all that it has.
fn of_capacities(ties: &Ties<'_>) -> Vec<Candidate> {
    let mut found = Vec::new();
    let needs = ties.near.iter().flat_map(|&resource| ConfiguredResource::of(resource).pairs("utilization"));
    for (name, need) in needs.filter_map(|pair| pair.attr("name").zip(pair.attr("value"))).collect::<BTreeSet<_>>() {
        found.push(Candidate::new(Kind::Revision, format!("priorities by {name}"), largest_first(ties.cluster, name)));
        for node in ties.nodes().filter(|node| node.attr("uname").is_some_and(|name| may_be_meant(ties, name))) {
            let has =
                pairs(node, "utilization").find(|(own, _)| *own == name).and_then(|(_, has)| parse_integer(has)).unwrap_or(0);
            let need = parse_integer(need).unwrap_or(0);
            let others = ties.nodes().flat_map(|other| pairs(other, "utilization")).filter(|(own, _)| *own == name);
            let most = others.filter_map(|(_, amount)| parse_integer(amount)).max().filter(|&most| most > has);
            let guests =
                ties.course.places.iter().filter(|(_, places)| node.attr("uname").is_some_and(|node| places.contains_key(node)));
            let uses = guests.filter_map(|(guest, _)| {
                parse_integer(ConfiguredResource::of(ties.resource(guest)?).value("utilization", name)?)
            });
            let enough = Some(uses.fold(need, i64::saturating_add)).filter(|&enough| enough > has);
            for larger in
                enough.into_iter().chain(most).chain([has.saturating_add(need), has.saturating_mul(2).saturating_add(need)])
            {
                let measure = set_value(node, ValueList::Utilization, name, Some(&larger.to_string()));
                let topic = format!("{name} {}", node.attr("uname").unwrap_or_default());
                found.push(Candidate::new(Kind::Revision, topic, measure).only_if(Condition::NodeHasRoom));
            }
        }
    }
    found
}

/// Whether the expectations name a node, or leave the node open.
fn may_be_meant(ties: &Ties<'_>, name: &str) -> bool {
    ties.aims.iter().any(|aim| !matches!(aim, Aim::Place { node, is_wanted: true, .. } if node != name))
}

/// Priorities that let the resources that need most of something get their places first.
fn largest_first(cluster: &Cluster, attribute: &str) -> Measure {
    let need = |resource: ResourceId| cluster[resource].utilization.get(attribute).map_or(0, amount);
    let mut users: Vec<ResourceId> = cluster.top.iter().copied().filter(|&resource| need(resource) > 0).collect();
    users.sort_by_key(|&user| need(user));
    let base = users.iter().map(|&user| cluster[user].priority).min().unwrap_or(0);
    let priorities = (base..).zip(users).map(|(priority, user)| (cluster[user].xml_id.clone(), priority));
    Measure::SetPriorities { priorities: priorities.collect() }
}
