//! Answers requests that agents make through the tools.

use std::collections::BTreeSet;

use pengine::check::is_option;
use pengine::cib::ElementRef;
use pengine::record::Parts;
use pengine::report::document::Role;
use pengine::{Cib, Snapshot};
use pengine_control::{AgentAnswer, AgentRequest, Change, Lifetime, NodeChange, NodeName, NodeValue, UtilizationOwner};
use regex_lite::Regex;

use super::Next;
use crate::core::attributes::{
    INFINITY, attribute_names, has_had_update, new_value, newest_attribute, note_update, stored_name, update_attribute,
};
use crate::core::change::records::is_own_record;
use crate::core::change::{Editor, set_option, set_permanent_attribute};
use crate::core::configurator::ConfigurationChange;
use crate::core::context::Context;
use crate::core::document::base_name;
use crate::core::executor::ExecutorInput;
use crate::core::executor::failure_counts::{clear_fail_counts, fail_count};
use crate::core::known_nodes::configured_nodes;
use crate::core::storable::transient_value;
use crate::core::{Answer, ClusterOption, Terms};
use crate::rejection::Rejection;

pub(super) fn answer_agent(context: &mut Context, terms: &Terms, what: &AgentRequest) -> Result<Next, Rejection> {
    if let AgentRequest::SetAttribute { name, value, .. } = what {
        terms.checks.check_attribute(name, value.as_deref())?;
    }
    if is_switch_of_person(terms, what) {
        context.tell(ExecutorInput::ForgetRepetitions);
    }
    let answer = match what.clone() {
        AgentRequest::GetAttribute { name, node, lifetime } => attribute(context, &name, node.as_deref(), lifetime),
        AgentRequest::SetAttribute { lifetime: Lifetime::Forever, private: false, .. }
        | AgentRequest::SetOption { .. }
        | AgentRequest::SetUtilization { .. } => return Ok(Next::Configure(ConfigurationChange::Agent(what.clone()))),
        AgentRequest::SetAttribute { name, value, node, private, dampening, .. } => {
            let name = stored_name(context, &name);
            check_capacity(&name, value.as_deref())?;
            let (node, value) = (context.node_name(node.as_deref()), transient_value(&name, value.as_deref())?);
            if !terms.key.as_ref().is_some_and(|key| has_had_update(context, &name, key)) {
                update_attribute(context, &node, &name, value.as_deref(), private, dampening);
                terms.key.iter().for_each(|key| note_update(context, &name, key));
            }
            Ok(AgentAnswer::Done)
        }
        AgentRequest::GetOption { name, set } => option_values(context, &name, set.as_deref()),
        AgentRequest::GetUtilization { of, name } => utilization(context, &of, &name),
        AgentRequest::Nodes => Ok(node_names(context)),
        AgentRequest::Locate { resource } => active_nodes(context, &resource),
        AgentRequest::GetParameter { resource, name, meta } => parameter(context, &resource, &name, meta),
        AgentRequest::GetFailCount { resource, node } => Ok(fail_count_answer(context, &resource, node)),
        AgentRequest::ClearFailCount { resource, node } => {
            let node = node.unwrap_or_else(|| context.settings.node.clone());
            for primitive in counted_primitives(context, &resource) {
                clear_fail_counts(context, &primitive, Some(&node));
            }
            context.request_decision("failures were cleared");
            Ok(AgentAnswer::Done)
        }
    };
    answer.map(|answer| Next::Answer(Answer::Agent(answer)))
}

fn check_capacity(name: &str, value: Option<&str>) -> Result<(), Rejection> {
    match name.strip_prefix(pengine::record::REPORTED_CAPACITY).zip(value) {
        Some((name, value)) if !value.parse::<i32>().is_ok_and(|amount| amount >= 0) => {
            Err(Rejection::Mistake(format!("the capacity {name} must be a whole number, and not '{value}'")))
        }
        _ => Ok(()),
    }
}

/// Whether a request ends the pauses between repeated actions, as a person's change does (EXEC-34). A script that keeps a time stamp or
/// a load in an attribute must not end them, so only options and the modes of a node count.
fn is_switch_of_person(terms: &Terms, what: &AgentRequest) -> bool {
    terms.is_outside_agent()
        && match what {
            AgentRequest::SetAttribute { name, .. } => matches!(name.as_str(), "standby" | "maintenance"),
            AgentRequest::SetOption { name, .. } => is_option(name),
            _ => false,
        }
}

/// Sets or removes the attributes of a node whose names match a regular expression.
pub(super) fn set_matching_attributes(
    context: &mut Context,
    node: &str,
    pattern: &str,
    value: Option<&str>,
    lifetime: Lifetime,
) -> Result<Next, Rejection> {
    let names = matching_attributes(context, node, pattern, lifetime)?;
    if lifetime == Lifetime::Forever && !names.is_empty() {
        let change = |name| {
            let change = NodeChange::Attribute { name, value: value.map(str::to_owned), lifetime };
            Change::Node { node: node.to_owned(), change }
        };
        let changes = Change::Several { changes: names.into_iter().map(change).collect(), base: None };
        return Ok(Next::Configure(ConfigurationChange::AgentCommand(changes)));
    }
    for name in names {
        update_attribute(context, node, &name, value, false, None);
    }
    Ok(Next::Answer(Answer::Agent(AgentAnswer::Done)))
}

pub(in crate::core) fn matching_attributes(
    context: &Context,
    node: &str,
    pattern: &str,
    lifetime: Lifetime,
) -> Result<BTreeSet<String>, Rejection> {
    let invalid = |error: regex_lite::Error| Rejection::BadPattern { pattern: pattern.to_owned(), error: error.to_string() };
    let pattern = Regex::new(pattern).map_err(invalid)?;
    let names: Vec<&str> = match lifetime {
        Lifetime::Reboot => attribute_names(context, node).collect(),
        Lifetime::Forever => {
            let entries = context.document.cib().section("nodes").into_iter().flat_map(ElementRef::children);
            let entries = entries.filter(|entry| entry.attr("uname") == Some(node));
            let sets = entries.flat_map(|entry| entry.children_named("instance_attributes"));
            sets.flat_map(ElementRef::children).filter_map(|pair| pair.attr("name")).collect()
        }
    };
    Ok(names.into_iter().filter(|name| pattern.is_match(name) && !is_own_record(name)).map(str::to_owned).collect())
}

/// Makes a change of the configuration that an agent requested.
pub(in crate::core) fn configure_for_agent(context: &Context, cib: &mut Cib, request: &AgentRequest) -> Result<(), Rejection> {
    match request {
        AgentRequest::SetAttribute { name, value, node, .. } => {
            let node = node.clone().unwrap_or_else(|| context.settings.node.clone());
            let present = permanent_attribute(cib, &node, name).map(str::to_owned);
            let value = value.as_deref().map(|value| new_value(present.as_deref(), value));
            set_permanent_attribute(&mut Editor::new(cib), &node, name, value.as_deref())
        }
        AgentRequest::SetOption { name, value, set } => {
            set_option(&mut Editor::new(cib), name, value.as_deref(), set.as_deref());
            Ok(())
        }
        AgentRequest::SetUtilization { of, name, value } => {
            let mut editor = Editor::new(cib);
            let mut sets = match of {
                UtilizationOwner::Node(node) => {
                    let owner = editor.node_entry(node)?;
                    editor.sets(owner, "utilization").with_new_id(&format!("nodes-{node}-utilization"))
                }
                UtilizationOwner::Resource(resource) => {
                    let owner = editor.resource(resource)?;
                    editor.sets(owner, "utilization")
                }
            };
            sets.set(name, value.as_deref());
            Ok(())
        }
        _ => Ok(()),
    }
}

fn attribute(context: &Context, name: &str, node: Option<&str>, lifetime: Option<Lifetime>) -> Result<AgentAnswer, Rejection> {
    let cib = context.document.cib();
    let nodes = match node {
        Some(_) => vec![context.node_name(node)],
        None => {
            let remotes = context.document.remotes().iter().map(|remote| remote.name.clone());
            known_nodes(context).into_iter().map(|node| node.name).chain(remotes).collect()
        }
    };
    let value = |node: &str| {
        let permanent = || permanent_attribute(cib, node, name);
        let transient = || newest_attribute(context, node, &stored_name(context, name));
        match lifetime {
            None => permanent().or_else(transient),
            Some(Lifetime::Forever) => permanent(),
            Some(Lifetime::Reboot) => transient(),
        }
    };
    let values = nodes.iter().filter_map(|node| Some(NodeValue { node: node.clone(), value: value(node)?.to_owned() }));
    let mut values: Vec<NodeValue> = values.collect();
    // A transient attribute stays known after its last value is deleted, and `attrd_updater` shows that as an empty value (ATTR-13).
    if values.is_empty() && node.is_none() && lifetime == Some(Lifetime::Reboot) && context.shared.attributes.get(name).is_some()
    {
        values.push(NodeValue { node: context.settings.node.clone(), value: String::new() });
    }
    Ok(AgentAnswer::Values { values })
}

fn option_values(context: &Context, name: &str, set: Option<&str>) -> Result<AgentAnswer, Rejection> {
    let section = context.document.cib().section("crm_config");
    let sets = section.into_iter().flat_map(|section| section.children_named("cluster_property_set"));
    let sets = sets.filter(|at| set.is_none() || at.id() == set);
    let pairs: Vec<_> = sets.flat_map(|set| set.children_named("nvpair")).collect();
    // Agents ask for the name that their version of Pacemaker has (STON-44).
    let other_names = ClusterOption::ALL.iter().map(|option| option.names()).find(|names| names.contains(&name));
    let mut names = [name].into_iter().chain(other_names.into_iter().flatten().copied());
    let value = names.find_map(|name| pairs.iter().find(|pair| pair.attr("name") == Some(name)));
    Ok(single_value(value.and_then(|pair| pair.attr("value"))))
}

fn utilization(context: &Context, of: &UtilizationOwner, name: &str) -> Result<AgentAnswer, Rejection> {
    let resource = if let UtilizationOwner::Resource(resource) = of { Some(resource.as_str()) } else { None };
    let mut scratch = context.document.scratch(resource);
    let mut editor = Editor::new(&mut scratch);
    let owner = match of {
        UtilizationOwner::Node(node) => editor.node_entry(node)?,
        UtilizationOwner::Resource(resource) => editor.resource(resource)?,
    };
    Ok(single_value(named_value(editor.tree().get(owner), "utilization", name)))
}

fn parameter(context: &Context, resource: &str, name: &str, meta: bool) -> Result<AgentAnswer, Rejection> {
    let mut scratch = context.document.scratch(Some(base_name(resource)));
    let mut editor = Editor::new(&mut scratch);
    let element = editor.resource(base_name(resource))?;
    let kind = if meta { "meta_attributes" } else { "instance_attributes" };
    let above = std::iter::successors(Some(editor.tree().get(element)), |at| at.parent());
    let defaults = context.document.cib().section("rsc_defaults").filter(|_| meta);
    let mut values = above.chain(defaults).filter_map(|at| named_value(at, kind, name));
    Ok(single_value(values.next()))
}

/// All cluster nodes that are configured or online: this node first, the others by name.
pub(in crate::core) fn known_nodes(context: &Context) -> Vec<NodeName> {
    let members = context.members.online().members.iter().map(|member| (member.name.clone(), member.id.clone()));
    let mut nodes: Vec<NodeName> = members.map(|(name, id)| NodeName { name, id, online: true }).collect();
    for node in configured_nodes(context.document.cib()) {
        let (Some(name), Some(id)) = (node.attr("uname"), node.id()) else { continue };
        if !nodes.iter().any(|known| known.name.eq_ignore_ascii_case(name)) {
            nodes.push(NodeName { name: name.to_owned(), id: id.to_owned(), online: false });
        }
    }
    nodes.sort_by_key(|node| (!context.is_local(&node.name), node.name.clone()));
    nodes
}

fn node_names(context: &Context) -> AgentAnswer {
    AgentAnswer::Nodes { nodes: known_nodes(context), have_quorum: context.members.online().quorum }
}

fn active_nodes(context: &Context, resource: &str) -> Result<AgentAnswer, Rejection> {
    let Some(parts) = Parts::of(context.document.cib().root(), base_name(resource)) else {
        return Err(Editor::new(&mut context.document.without_histories()).unknown_resource(base_name(resource)).into());
    };
    let settings = context.engine_settings();
    let status = Snapshot::read(context.document.cib(), &settings).status();
    let mut nodes: Vec<(String, bool)> = Vec::new();
    for primitive in status.primitives() {
        let is_meant = parts.is_located_by(&primitive.id);
        for node in primitive.nodes.iter().filter(|_| is_meant) {
            let found = (node.name.clone(), primitive.role == Role::Promoted);
            if !nodes.contains(&found) {
                nodes.push(found);
            }
        }
    }
    Ok(AgentAnswer::Active { nodes })
}

/// A name, and the primitives with a history that it stands for. A group, clone or bundle has no fail count of its own.
fn counted_primitives(context: &Context, resource: &str) -> BTreeSet<String> {
    let parts = Parts::of(context.document.cib().root(), resource);
    let names = context.document.histories().filter_map(|(_, history)| history.id());
    let own = names.filter(|name| parts.as_ref().is_some_and(|parts| parts.have(name))).map(base_name);
    own.chain([resource]).map(str::to_owned).collect()
}

fn fail_count_answer(context: &Context, resource: &str, node: Option<String>) -> AgentAnswer {
    let node = node.unwrap_or_else(|| context.settings.node.clone());
    let count = fail_count(context, resource, &node);
    let value = if count == INFINITY { "INFINITY".to_owned() } else { count.to_string() };
    AgentAnswer::Values { values: vec![NodeValue { node, value }] }
}

fn single_value(value: Option<&str>) -> AgentAnswer {
    let values = value.into_iter().map(|value| NodeValue { node: String::new(), value: value.to_owned() });
    AgentAnswer::Values { values: values.collect() }
}

fn named_value<'t>(owner: ElementRef<'t>, kind: &str, name: &str) -> Option<&'t str> {
    let pairs = owner.children_named(kind).flat_map(|set| set.children_named("nvpair"));
    pairs.filter(|pair| pair.attr("name") == Some(name)).find_map(|pair| pair.attr("value"))
}

pub(in crate::core) fn permanent_attribute<'c>(cib: &'c Cib, node: &str, name: &str) -> Option<&'c str> {
    let nodes = cib.root().child("configuration")?.child("nodes")?;
    let mut meant = nodes.children_named("node");
    let node = meant.find(|at| at.attr("uname").is_some_and(|uname| uname.eq_ignore_ascii_case(node)))?;
    named_value(node, "instance_attributes", name)
}
