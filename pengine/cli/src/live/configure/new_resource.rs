//! Checks a new resource against the meta-data of its agent, and adds the operations that the agent advises.

use std::collections::HashSet;
use std::rc::Rc;

use pengine::agent::{AgentFinding, AgentMetadata, AgentName, advised_operations, check};
use pengine::cib::{EditableCib, ElementRef, write_xml};
use pengine::crm_language::draft::Operation;
use pengine::crm_language::{LoadMode, LoadOptions, load};
use pengine_host::agents::{AgentCatalog, MetadataError, agent_of};

use super::super::super::output::print_message;
use super::super::super::{CommandError, status};

/// The agents that `pengined` has itself. They are not in the folder of the others.
const OWN_AGENTS: [&str; 2] = ["ocf:pengine:Service", "ocf:pengine:Stateful"];

/// What to do with a new resource.
#[derive(Debug, Clone, Copy)]
pub(super) struct NewResource {
    /// Adds no operations.
    pub is_bare: bool,
    /// Adds the resource even if its agent needs more parameters.
    pub force: bool,
    /// The cluster runs here, so its agents should be here too.
    pub is_live: bool,
}

impl NewResource {
    /// Completes the command for a new primitive or template. Fails if the resource can't work.
    pub fn complete(self, mut text: String, cib: &EditableCib, catalog: &AgentCatalog) -> Result<String, CommandError> {
        let mut trial = cib.clone();
        let find_provider = |name: &str| catalog.usual_provider(name);
        let options = LoadOptions { provider: &find_provider, ..LoadOptions::new(LoadMode::Add) };
        // The errors of the text are shown when it is loaded in earnest.
        if load(&mut trial, &text, &options).is_err() {
            return Ok(text);
        }
        let id = text.split_whitespace().nth(1).unwrap_or_default();
        let resources = trial.section("resources").into_iter().flat_map(ElementRef::children);
        let Some(resource) = resources.into_iter().find(|resource| resource.id() == Some(id)) else { return Ok(text) };
        let (agent, metadata) = match ask(resource, catalog) {
            Answer::Known(agent, metadata) => (agent, metadata),
            Answer::Unknown => return Ok(text),
            Answer::Missing { problem, meant } => {
                print_message(&problem);
                if self.force || meant.is_none() && !self.is_live {
                    return Ok(text);
                }
                let hint = meant.map_or_else(String::new, |meant| format!("; did you mean '{meant}'?"));
                let reason = format_args!("{id} was not added{hint}; --force adds it anyway");
                return Err(CommandError::new(status::USAGE, reason));
            }
        };
        let findings = check(&metadata, parameters(resource));
        let is_fatal = |finding: &AgentFinding| {
            matches!(finding, AgentFinding::Missing { .. }) && !self.force && resource.name() == "primitive"
        };
        findings.iter().for_each(|finding| print_message(&finding.message(&agent)));
        if findings.iter().any(is_fatal) {
            let reason =
                format!("{id} was not added; 'pengine agent show {agent}' explains the parameters, and --force adds it anyway");
            return Err(CommandError::new(status::USAGE, reason));
        }
        if !self.is_bare && resource.child("operations").is_none() {
            for operation in advised_operations(&metadata) {
                text.push_str(&format!(" {}", Operation::from(&operation).to_text()));
            }
        }
        Ok(text)
    }
}

/// Warns about the agents of resources that a text has added or changed. An agent that isn't installed here may be on the machines of the
/// cluster, so that is only told if its name looks misspelled.
pub(super) fn check_agents(before: &EditableCib, after: &EditableCib, catalog: &AgentCatalog) {
    let primitives = |cib: &EditableCib| -> Vec<(String, String)> {
        let all = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
        all.filter(|element| element.name() == "primitive")
            .filter_map(|element| Some((element.id()?.to_owned(), write_xml(element))))
            .collect()
    };
    let known: HashSet<(String, String)> = primitives(before).into_iter().collect();
    let changed: HashSet<String> =
        primitives(after).into_iter().filter(|primitive| !known.contains(primitive)).map(|(id, _)| id).collect();
    let all = after.section("resources").into_iter().flat_map(ElementRef::descendants);
    for resource in all.filter(|element| element.name() == "primitive" && element.id().is_some_and(|id| changed.contains(id))) {
        let id = resource.id().unwrap_or_default();
        match ask(resource, catalog) {
            Answer::Known(agent, metadata) => {
                let findings = check(&metadata, parameters(resource));
                findings.iter().for_each(|finding| print_message(&format!("{id}: {}", finding.message(&agent))));
            }
            Answer::Missing { problem, meant: Some(meant) } => {
                print_message(&format!("{id}: {problem}; did you mean '{meant}'?"))
            }
            Answer::Missing { .. } | Answer::Unknown => {}
        }
    }
}

fn parameters(resource: ElementRef<'_>) -> impl Iterator<Item = (&str, &str)> {
    let pairs = resource.children_named("instance_attributes").flat_map(ElementRef::children);
    pairs.filter_map(|pair| Some((pair.attr("name")?, pair.attr("value").unwrap_or_default())))
}

/// What is known about the agent of a resource.
enum Answer {
    Known(AgentName, Rc<AgentMetadata>),
    /// The agent can't be asked. `meant` is an installed one with a similar name.
    Missing {
        problem: String,
        meant: Option<String>,
    },
    /// The resource has a template, and no agent of its own.
    Unknown,
}

fn ask(resource: ElementRef<'_>, catalog: &AgentCatalog) -> Answer {
    let Some(agent) = agent_of(resource) else { return Answer::Unknown };
    if OWN_AGENTS.contains(&agent.to_string().as_str()) {
        return Answer::Known(agent, Rc::new(AgentMetadata::of_service(String::new())));
    }
    match catalog.metadata(&agent) {
        Ok(metadata) => Answer::Known(agent, metadata),
        Err(error) => {
            // Another class may have an agent of this name, such as 'stonith:fence_ipmilan'.
            let other = || catalog.find(&agent.type_name).first().map(ToString::to_string);
            let meant = (error.problem == MetadataError::NotInstalled)
                .then(|| other().or_else(|| catalog.similar(&agent.to_string())))
                .flatten();
            Answer::Missing { problem: error.to_string(), meant }
        }
    }
}
