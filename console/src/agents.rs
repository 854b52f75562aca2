//! The agents of this machine, and what they say about themselves.

use std::collections::HashSet;
use std::path::PathBuf;

use pengine::agent::{AgentClass, AgentMetadata, AgentName, check, nearest};
use pengine::cib::{EditableCib, ElementRef, write_xml};
use pengine_host::agents::{Agent, AgentFolders, Class};

use crate::addresses::{self, primitives};

/// The language of the pages.
const LANGUAGE: &str = "en";

/// How many changed services are checked. Each check calls an agent.
const MOST_ASKED: usize = 20;

/// The classes whose agents are listed, besides OCF.
const CLASSES: [(Class, AgentClass); 3] =
    [(Class::Stonith, AgentClass::Stonith), (Class::Systemd, AgentClass::Systemd), (Class::Lsb, AgentClass::Lsb)];

/// What an agent says about itself, or why that is unknown. The agent is called, so this takes a moment.
pub(crate) fn metadata(agent: &AgentName) -> Result<AgentMetadata, String> {
    let folders = AgentFolders::of_machine();
    let named = named(agent);
    if matches!(agent.class, AgentClass::Systemd | AgentClass::Lsb | AgentClass::Service) {
        let summary = folders.service_summary(named).map_err(|error| format!("{agent} {error}"))?;
        return Ok(AgentMetadata::of_service(summary));
    }
    let text = folders.metadata(named).map_err(|error| format!("{agent} {error}"))?;
    AgentMetadata::parse_in(&text, LANGUAGE).map_err(|error| format!("{agent} prints no meta-data: {error}"))
}

/// The provider of an installed OCF agent.
pub(crate) fn provider(type_name: &str) -> Option<String> {
    let folders = AgentFolders::of_machine();
    let mut providers = folders.providers();
    providers.retain(|provider| folders.find(Agent::new(Class::Ocf, Some(provider), type_name)).is_some());
    let usual = ["heartbeat", "pacemaker"].into_iter().find(|usual| providers.iter().any(|provider| provider == usual));
    usual.map(str::to_owned).or_else(|| providers.into_iter().next())
}

/// Whether an agent is installed.
pub(crate) fn is_installed(agent: &AgentName) -> bool {
    file(agent).is_some()
}

/// The file of an installed agent.
pub(crate) fn file(agent: &AgentName) -> Option<PathBuf> {
    AgentFolders::of_machine().find(named(agent))
}

/// All installed agents.
pub(crate) fn all() -> Vec<AgentName> {
    let folders = AgentFolders::of_machine();
    let of_provider = |provider: String| {
        let types = folders.types(Class::Ocf, Some(&provider));
        types.into_iter().map(move |name| AgentName::ocf(&provider, name)).collect::<Vec<_>>()
    };
    let ocf = folders.providers().into_iter().flat_map(of_provider);
    let others = CLASSES
        .into_iter()
        .flat_map(|(class, named)| folders.types(class, None).into_iter().map(move |name| AgentName::of_class(named, name)));
    ocf.chain(others).collect()
}

/// What agents say about the parameters of services that are new or changed, and what is wrong with their addresses.
pub(crate) fn remarks(before: &str, after: &str) -> Vec<String> {
    let (Ok(before), Ok(after)) = (EditableCib::parse(before), EditableCib::parse(after)) else { return Vec::new() };
    let known: HashSet<String> = primitives(&before).map(write_xml).collect();
    let changed = primitives(&after).filter(|primitive| !known.contains(&write_xml(*primitive)));
    let remarks = |service| addresses::remarks(&after, service).into_iter().chain(remarks_about(service));
    changed.take(MOST_ASKED).flat_map(remarks).collect()
}

fn remarks_about(primitive: ElementRef<'_>) -> Vec<String> {
    let id = primitive.id().unwrap_or_default();
    let Some(agent) = agent_of(primitive) else { return Vec::new() };
    if !is_installed(&agent) {
        let names: Vec<String> = all().iter().map(AgentName::to_string).collect();
        let meant = nearest(&agent.to_string(), names.iter().map(String::as_str));
        let question = meant.map(|meant| format!("; did you mean {meant}?")).unwrap_or_default();
        return vec![format!("{id}: {agent} is not installed on this machine{question}")];
    }
    let Ok(metadata) = metadata(&agent) else { return Vec::new() };
    let pairs = primitive.children_named("instance_attributes").flat_map(ElementRef::children);
    let parameters = pairs.filter_map(|pair| Some((pair.attr("name")?, pair.attr("value").unwrap_or_default())));
    check(&metadata, parameters).iter().map(|finding| format!("{id}: {}", finding.message(&agent))).collect()
}

/// The agent of a primitive.
pub(crate) fn agent_of(primitive: ElementRef<'_>) -> Option<AgentName> {
    let parts = ["class", "provider", "type"].into_iter().filter_map(|name| primitive.attr(name));
    parts.collect::<Vec<_>>().join(":").parse().ok()
}

fn named(agent: &AgentName) -> Agent<'_> {
    let class = match agent.class {
        AgentClass::Ocf => Class::Ocf,
        AgentClass::Stonith => Class::Stonith,
        AgentClass::Systemd => Class::Systemd,
        AgentClass::Lsb => Class::Lsb,
        AgentClass::Service => Class::Service,
        AgentClass::Heartbeat => Class::Heartbeat,
    };
    Agent::new(class, agent.provider.as_deref(), &agent.type_name)
}
