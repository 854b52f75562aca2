//! The agents of this machine, and what they say about themselves.

use std::collections::HashSet;
use std::rc::Rc;

use pengine::agent::{AgentMetadata, AgentName, check};
use pengine::cib::{EditableCib, ElementRef, write_xml};
use pengine_host::agents::{AgentCatalog, agent_of};

use crate::addresses::{self, primitives};

/// The language of the pages.
const LANGUAGE: &str = "en";

/// How many changed services are checked. Each check calls an agent.
const MOST_ASKED: usize = 20;

/// The agents of this machine as they are now.
pub(crate) fn catalog() -> AgentCatalog {
    AgentCatalog::in_language(LANGUAGE)
}

/// What an agent says about itself, or why that is unknown. The agent is called, so this takes a moment.
pub(crate) fn metadata(agent: &AgentName) -> Result<AgentMetadata, String> {
    catalog().metadata(agent).map(Rc::unwrap_or_clone).map_err(|error| error.to_string())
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
    if !catalog().is_installed(&agent) {
        let meant = catalog().similar(&agent.to_string());
        let question = meant.map(|meant| format!("; did you mean {meant}?")).unwrap_or_default();
        return vec![format!("{id}: {agent} is not installed on this machine{question}")];
    }
    let Ok(metadata) = metadata(&agent) else { return Vec::new() };
    let pairs = primitive.children_named("instance_attributes").flat_map(ElementRef::children);
    let parameters = pairs.filter_map(|pair| Some((pair.attr("name")?, pair.attr("value").unwrap_or_default())));
    check(&metadata, parameters).iter().map(|finding| format!("{id}: {}", finding.message(&agent))).collect()
}
