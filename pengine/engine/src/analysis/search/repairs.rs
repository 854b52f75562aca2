//! Candidates that change the state of a cluster: failures, nodes, their attributes, and tickets.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use super::candidate::{Candidate, Kind, pairs, set_value};
use super::ties::{Ties, failures};
use super::{Aim, Events};
use crate::agent::{Need, has_need, known_as, needs_all_nodes_at_start};
use crate::analysis::audit::service_of;
use crate::analysis::careful::{CORDON, is_cordoned};
use crate::analysis::explain::{Change, Condition, Measure, ValueList};
use crate::analysis::wanted::{ban_before_failure, condition_of_cleanup};
use crate::cib::edit::{MoveKind, is_resource};
use crate::cib::{ConfiguredResource, ElementRef, is_true, parse_integer};
use crate::model::Node;
use crate::read::constraints;
use crate::schedule::Snapshot;

/// The meta-attributes with which people take a resource out of service.
pub(super) const SWITCHES: [&str; 3] = ["target-role", "is-managed", "maintenance"];

/// None of them takes back an event, because the question is what follows from it.
pub(super) fn all(ties: &Ties<'_>, events: &Events) -> Vec<Candidate> {
    let mut found = cleanups(ties, events);
    let injected = &events.injections;
    let nodes = ties.cluster.node_order.iter().map(|&node| &ties.cluster[node]);
    for node in nodes.filter(|node| !injected.node_down.contains(&node.name) && !injected.node_fail.contains(&node.name)) {
        found.extend(of_node(ties, node));
    }
    if !ties.cluster.has_quorum && injected.is_empty() {
        found.push(Candidate::of_change(Kind::Repair, "quorum".to_owned(), Change::Quorum));
    }
    let tickets: BTreeSet<&str> = ties.constraints.iter().filter_map(|constraint| constraint.attr("ticket")).collect();
    for ticket in tickets.into_iter().filter(|ticket| injected.tickets.iter().all(|(_, other)| other != ticket)) {
        let (topic, ticket) = (format!("ticket {ticket}"), ticket.to_owned());
        found.push(match ties.cluster.tickets.iter().any(|known| known.id == ticket && known.granted) {
            true => Candidate::new(Kind::Repair, topic, Measure::ActivateTicket { ticket }),
            false => Candidate::of_change(Kind::Repair, topic, Change::Grant { ticket }).only_if(Condition::TicketIsFree),
        });
    }
    let moves = ties.constraints.iter().filter_map(|constraint| constraint.id()).filter(|id| MoveKind::of_id(id).is_some());
    found.extend(moves.map(|id| Candidate::of_change(Kind::Repair, id.to_owned(), Change::Remove { constraint: id.to_owned() })));
    found.extend(tested_attributes(ties));
    found.extend(ties.resources.iter().flat_map(|&resource| switches(resource)));
    found
}

/// A cleanup on each node, and on all of them.
fn cleanups(ties: &Ties<'_>, events: &Events) -> Vec<Candidate> {
    let mut by_primitive: BTreeMap<&str, Vec<Measure>> = BTreeMap::new();
    let constrained = LazyCell::new(|| {
        let mut run = Snapshot::read(ties.cib, ties.settings).run;
        constraints::read(&mut run);
        run.cluster
    });
    for (resource, node) in failures(ties.cib) {
        let is_injected = |text: &String| text.starts_with(&format!("{resource}_")) && text.contains(&format!("@{node}="));
        let is_online = ties.cluster.node_named(node).is_some_and(|node| ties.cluster[node].online);
        // The containers of a bundle have no elements.
        let configured = ties.cluster.find(resource).map_or(resource, |leaf| service_of(ties.cluster, leaf));
        let is_tied = ties.resources.iter().any(|at| at.id() == Some(configured));
        if is_online && is_tied && !events.injections.operations.iter().any(is_injected) {
            let change = Change::Cleanup { resource: resource.to_owned(), node: node.to_owned() };
            // After a cleanup alone, the next probe would fail again.
            by_primitive.entry(resource).or_default().push(match ban_before_failure(ties.cib, &constrained, resource, node) {
                Some(constraint) => Measure::StopChecks { constraint, cleanup: change },
                None => Measure::Change { change },
            });
        }
    }
    let of_primitive = |(resource, measures): (&str, Vec<Measure>)| {
        let all = (measures.len() > 1).then(|| Measure::Several { measures: measures.clone() });
        let (topic, condition) = (format!("failures {resource}"), condition_of_cleanup(ties.cluster, resource));
        measures.into_iter().chain(all).map(move |measure| {
            let needs_repair = !matches!(measure, Measure::StopChecks { .. });
            Candidate::new(Kind::Repair, topic.clone(), measure).only_if(needs_repair.then_some(condition))
        })
    };
    by_primitive.into_iter().flat_map(of_primitive).collect()
}

fn of_node(ties: &Ties<'_>, node: &Node) -> Vec<Candidate> {
    let name = || node.name.clone();
    let repair = |what: &str, measure| Candidate::new(Kind::Repair, format!("{what} {}", node.name), measure);
    let change = |what: &str, change| repair(what, Measure::Change { change });
    let transient = |attribute: &str, value: Option<&str>| {
        repair(attribute, Measure::SetTransient { node: name(), name: attribute.to_owned(), value: value.map(str::to_owned) })
    };
    let is_unwell =
        node.attributes.iter().any(|(name, value)| name.starts_with("#health") && !matches!(value.as_str(), "green" | "0"));
    let is_away = ties.cluster.node_named(&node.name).is_some_and(|id| {
        !ties.cluster.is_bundle_node(id) && (!node.online || ties.cluster.unconnected_remotes().any(|remote| remote == id))
    });
    let entry = ties.nodes().find(|at| at.attr("uname") == Some(&node.name));
    let is_cordoned = ties.cluster.node_named(&node.name).is_some_and(|id| is_cordoned(ties.cluster, id));
    let wants_standby = entry.filter(|_| ties.aims.contains(&Aim::Standby(name())));
    let mut found = Vec::from_iter(
        [
            (node.standby && !node.standby_on_fail).then(|| change("standby", Change::LeaveStandby { node: name() })),
            node.maintenance.then(|| {
                change("maintenance", Change::LeaveMaintenance { node: name() })
                    .only_if(is_away.then_some(Condition::DaemonIsBack))
            }),
            is_unwell.then(|| change("health", Change::Recover { node: name() }).only_if(Condition::Mended)),
            // An unclean node has to be fenced first, and only the cluster can connect a remote node.
            (!node.online && !node.unclean && !node.is_remote_kind()).then(|| change("online", Change::Online { node: name() })),
            entry.filter(|_| is_cordoned).map(|entry| repair(CORDON, set_value(entry, ValueList::Parameters, CORDON, None))),
            node.attribute("terminate").map(|_| transient("terminate", None)),
            wants_standby.map(|entry| repair("standby", set_value(entry, ValueList::Parameters, "standby", Some("on")))),
        ]
        .into_iter()
        .flatten(),
    );
    let primitives = ties.near.iter().filter(|at| at.name() == "primitive").filter_map(|at| at.id());
    for attribute in primitives.filter(|id| node.online && may_be_given_score(ties, id)).map(|id| format!("master-{id}")) {
        if node.attribute(&attribute).and_then(parse_integer).is_none_or(|score| score < 0) {
            found.push(transient(&attribute, Some("1000")).only_if(Condition::GoodData));
        }
    }
    found
}

/// Whether people may set the promotion score of a primitive in place of its agent.
fn may_be_given_score(ties: &Ties<'_>, primitive: &str) -> bool {
    // A second primary destroys data, and an instance that can't be stopped or reached may still be one.
    let mut instances =
        ties.cluster.resources.iter().map(|(_, instance)| instance).filter(|instance| instance.xml_id == primitive);
    let is_unknown =
        instances.any(|instance| instance.blocked || instance.active_on.iter().any(|&node| ties.cluster[node].unclean));
    // PAF keeps its scores in the configuration. A transient one would hide them, even after its replica has fallen behind.
    let resource = ties.resource(primitive).map(ConfiguredResource::of);
    let agent = resource.and_then(|resource| Some(known_as(resource.agent_element().attr("provider"), resource.agent()?)));
    if agent.is_some_and(|agent| needs_all_nodes_at_start(agent) || has_need(agent, Need::Majority)) {
        return false;
    }
    // An agent that insists on repairs knows where the data is current, and has a way to bring that instance back.
    ties.is_promotable(primitive) && !is_unknown && condition_of_cleanup(ties.cluster, primitive) != Condition::DataRepaired
}

/// Starts or manages a resource again. Its parts, and what it is in, may have the same setting.
fn switches(resource: ElementRef<'_>) -> Vec<Candidate> {
    let Some(id) = resource.id().filter(|_| is_resource(resource.name())) else { return Vec::new() };
    let mut found = Vec::new();
    for name in SWITCHES {
        let is_off = |value: &str| match name {
            "target-role" => !value.eq_ignore_ascii_case("started"),
            _ => is_true(value) == (name == "maintenance"),
        };
        let has_it = |part: &ElementRef<'_>| {
            is_resource(part.name()) && ConfiguredResource::of(*part).value("meta_attributes", name).is_some_and(is_off)
        };
        let turn_on = |part: &str| match (name, part.to_owned()) {
            ("target-role", resource) => Measure::Change { change: Change::Start { resource } },
            ("is-managed", resource) => Measure::Change { change: Change::Manage { resource } },
            (_, resource) => Measure::SetMeta { resource, name: name.to_owned(), value: "false".to_owned() },
        };
        if !has_it(&resource) {
            continue;
        }
        // A managed member can't start in a group that is not managed.
        let around = resource.ancestry().filter(|_| name != "target-role");
        let others = resource.descendants().chain(around).filter(has_it).filter_map(ElementRef::id).filter(|other| *other != id);
        let measures: Vec<Measure> = [id].into_iter().chain(others).map(turn_on).collect();
        let measure = if measures.len() > 1 { Measure::Several { measures } } else { turn_on(id) };
        found.push(Candidate::new(Kind::Repair, format!("{id}.{name}"), measure));
    }
    found
}

/// Other values for the node attributes that rules read: those of other nodes, and those that the rules name.
fn tested_attributes(ties: &Ties<'_>) -> Vec<Candidate> {
    let nodes = || ties.cluster.node_order.iter().map(|&node| &ties.cluster[node]).filter(|node| node.online);
    let mut values: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (name, compared) in ties.tested_attributes() {
        let above = compared.and_then(parse_integer).map(|number| number.saturating_add(1).to_string());
        let known = nodes().filter_map(|node| node.attribute(name)).chain(compared).map(str::to_owned);
        let all = values.entry(name).or_default();
        for value in known.chain(above).chain(["1".to_owned()]) {
            all.extend((!all.contains(&value)).then_some(value));
        }
    }
    let mut found = Vec::new();
    for (name, values) in values {
        let has_it = |entry: ElementRef<'_>| pairs(entry, "instance_attributes").any(|(own, _)| own == name);
        // An attribute that agents keep is in no node's configuration.
        let is_measured = !ties.nodes().any(has_it) && nodes().any(|node| node.attribute(name).is_some());
        for node in nodes() {
            let entry = ties.nodes().find(|at| at.attr("uname") == Some(&node.name));
            let values =
                values.iter().map(|value| Some(value.as_str())).chain([None]).filter(|value| *value != node.attribute(name));
            let topic = format!("{name} {}", node.name);
            found.extend(values.map(|value| {
                match entry.filter(|&entry| has_it(entry) || (!is_measured && node.attribute(name).is_none())) {
                    Some(entry) => {
                        let measure = set_value(entry, ValueList::Parameters, name, value);
                        Candidate::new(Kind::Revision, topic.clone(), measure).only_if(Condition::TrueOfNode)
                    }
                    None => {
                        let measure = Measure::SetTransient {
                            node: node.name.clone(),
                            name: name.to_owned(),
                            value: value.map(str::to_owned),
                        };
                        Candidate::new(Kind::Revision, topic.clone(), measure).only_if(Condition::Mended)
                    }
                }
            }));
        }
    }
    found
}
