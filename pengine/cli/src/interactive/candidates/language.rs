//! The words that can follow in a command of the configuration language.

use pengine::agent::{AgentClass, AgentMetadata, ValueType};
use pengine::cib::{CLONE_ATTRIBUTES, META_ATTRIBUTES, option_names};
use pengine_host::agents::AgentCatalog;

use super::place::Place;

/// Names that most users need. The language takes others too.
const META: &[&str] = &[
    "target-role=",
    "is-managed=",
    "maintenance=",
    "priority=",
    "resource-stickiness=",
    "migration-threshold=",
    "failure-timeout=",
    "allow-migrate=",
    "multiple-active=",
    "requires=",
];
const CLONE_META: &[&str] =
    &["clone-max=", "clone-node-max=", "interleave=", "ordered=", "notify=", "promotable=", "promoted-max="];
const OPERATION: &[&str] = &["interval=", "timeout=", "on-fail=", "role=", "start-delay=", "enabled="];
const LISTS: &[&str] = &["params", "meta", "utilization", "op"];
const SCORES: &[&str] = &["inf:", "-inf:", "100:"];

/// The words that can come next. `done` has the complete words, beginning with the command; `current` is the one that is being typed.
pub(super) fn next_words(done: &[String], current: &str, place: &Place) -> Vec<String> {
    let Some((command, arguments)) = done.split_first() else { return Vec::new() };
    let owned = |words: &[&str]| words.iter().map(|word| (*word).to_owned()).collect::<Vec<_>>();
    match (command.as_str(), arguments.len()) {
        ("primitive" | "rsc_template", 1) => types(current, place),
        ("primitive" | "rsc_template", 2..) => in_resource(arguments, current),
        ("group" | "clone" | "ms" | "master", 1..) => {
            let is_in_meta = arguments.iter().any(|word| word == "meta");
            let words =
                if is_in_meta { owned(&[META, CLONE_META].concat()) } else { [place.resources(), owned(&["meta"])].concat() };
            without(words, arguments)
        }
        ("location", 1) | ("monitor", 0) => place.resources(),
        ("location", 2) => owned(&[SCORES, &["rule"]].concat()),
        ("location", 3) | ("node" | "fencing_topology", 0) => place.nodes(),
        ("node", 1..) => owned(&["attributes", "utilization"]),
        ("colocation", 1) => owned(SCORES),
        ("order", 1) => [owned(&["Mandatory:", "Optional:", "Serialize:"]), place.resources()].concat(),
        ("colocation" | "order" | "fencing_topology" | "rsc_ticket", _) if !arguments.is_empty() => {
            without(place.resources(), arguments)
        }
        ("tag", 1..) => without(place.ids(), arguments),
        ("property", _) => option_names().map(|name| format!("{name}=")).collect(),
        ("rsc_defaults", _) => owned(META),
        ("op_defaults", _) => owned(OPERATION),
        _ => Vec::new(),
    }
}

/// The meta-attributes of all kinds of resources.
pub(super) fn meta_names() -> Vec<String> {
    META_ATTRIBUTES.iter().chain(CLONE_ATTRIBUTES).map(|attribute| attribute.name.to_owned()).collect()
}

/// The parameters that the agent of a configured primitive has.
pub(super) fn parameter_names(resource: &str, place: &Place) -> Vec<String> {
    let agent = place.agent_of(resource).and_then(|agent| metadata(&[resource.to_owned(), agent]));
    agent.into_iter().flat_map(|agent| agent.parameters).map(|parameter| parameter.name).collect()
}

fn without(mut words: Vec<String>, given: &[String]) -> Vec<String> {
    words.retain(|word| !given.contains(word));
    words
}

/// The types of resources. Full names are many, so they are offered once the class is typed.
fn types(current: &str, place: &Place) -> Vec<String> {
    let catalog = AgentCatalog::new();
    if current.contains(':') {
        return catalog.names(None, None).iter().map(ToString::to_string).collect();
    }
    let mut names = catalog.types(AgentClass::Ocf, None);
    names.extend(catalog.classes().iter().map(|class| format!("{class}:")));
    names.extend(place.templates().iter().map(|template| format!("@{template}")));
    names
}

/// The words in a primitive, behind its id and type.
fn in_resource(arguments: &[String], current: &str) -> Vec<String> {
    let lists = || LISTS.iter().map(|word| (*word).to_owned());
    let list = arguments.iter().skip(2).rposition(|word| LISTS.contains(&word.as_str())).map(|at| at + 2);
    let names: Vec<String> = match list.and_then(|at| arguments.get(at)).map_or("params", String::as_str) {
        "meta" => META.iter().map(|name| (*name).to_owned()).collect(),
        "utilization" => Vec::new(),
        "op" if list == Some(arguments.len() - 1) => {
            let actions = metadata(arguments).map(|agent| agent.actions).unwrap_or_default();
            let mut names: Vec<String> = actions.into_iter().map(|action| action.name).collect();
            names.retain(|name| !matches!(name.as_str(), "meta-data" | "validate-all"));
            names.dedup();
            return names;
        }
        "op" => OPERATION.iter().map(|name| (*name).to_owned()).collect(),
        _ => match (metadata(arguments), current.split_once('=')) {
            (Some(agent), Some((name, _))) => return values(&agent, name),
            (Some(agent), None) => agent.parameters.iter().map(|parameter| format!("{}=", parameter.name)).collect(),
            (None, _) => Vec::new(),
        },
    };
    let is_given = |name: &String| arguments.iter().any(|word| word.starts_with(name));
    names.into_iter().filter(|name| !is_given(name)).chain(lists()).collect()
}

fn metadata(arguments: &[String]) -> Option<AgentMetadata> {
    let catalog = AgentCatalog::new();
    let agent = catalog.find(arguments.get(1)?).into_iter().next()?;
    catalog.metadata(&agent).ok().map(|metadata| (*metadata).clone())
}

/// The values that a parameter can have, with its name.
fn values(agent: &AgentMetadata, name: &str) -> Vec<String> {
    let values = match agent.parameter(name).map(|parameter| &parameter.value) {
        Some(ValueType::Boolean) => vec!["true".to_owned(), "false".to_owned()],
        Some(ValueType::Choice(words)) => words.clone(),
        _ => Vec::new(),
    };
    values.into_iter().map(|value| format!("{name}={value}")).collect()
}
