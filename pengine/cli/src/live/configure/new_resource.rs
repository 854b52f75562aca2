//! Checks a new resource against the meta-data of its agent, and adds the operations that the agent advises.

use std::rc::Rc;

use pengine::agent::{AdvisedOperation, AgentFinding, AgentMetadata, AgentName, advised_operations, check};
use pengine::cib::{ConfiguredResource, EditableCib, ElementRef};
use pengine::crm_language::draft::Operation;
use pengine::crm_language::{LoadMode, LoadOptions, load, names_monitor};
use pengine::record::configured_remotes;
use pengine_host::agents::{AgentCatalog, MetadataError, agent_of, is_own_agent, parameters_of};

use super::super::super::output::print_warning;
use super::super::super::{CommandError, status};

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
                // An agent may exist only on remote nodes (REMOTE-17).
                let may_be_elsewhere = !self.is_live || !configured_remotes(cib.root()).is_empty();
                let is_added = self.force || meant.is_none() && may_be_elsewhere;
                // When the text is loaded, an agent with a similar name is pointed out.
                if !is_added || meant.is_none() {
                    print_warning(&problem);
                }
                if is_added {
                    return Ok(text);
                }
                let hint = meant.map_or_else(String::new, |meant| format!(". Did you mean '{meant}'?"));
                let reason = format_args!("{id} was not added, because its agent can't be used{hint}\n--force adds it anyway");
                return Err(CommandError::new(status::USAGE, reason));
            }
        };
        let findings = check(&metadata, parameters_of(resource));
        let is_fatal = |finding: &AgentFinding| {
            matches!(finding, AgentFinding::Missing { .. }) && !self.force && resource.name() == "primitive"
        };
        if findings.iter().any(is_fatal) {
            findings.iter().for_each(|finding| print_warning(finding.message(&agent)));
            let reason = format!(
                "{id} was not added, because it lacks a required parameter\n  see: pengine agent show {agent}\n--force adds it anyway"
            );
            return Err(CommandError::new(status::USAGE, reason));
        }
        if !self.is_bare && !names_monitor(resource) {
            // Beside the user's own operations only a monitor is missing: the others get their advised time anyway (EXEC-14a).
            let has_own = resource.child("operations").is_some();
            for operation in
                advised_operations(&metadata).into_iter().filter(|operation| !has_own || operation.interval.is_some())
            {
                text.push_str(&format!(" {}", Operation::from(&operation).to_text()));
            }
        }
        Ok(text)
    }
}

/// The operations that the agent of a primitive advises. There are none if the agent can't be asked here.
pub(super) fn advice(primitive: ElementRef<'_>, catalog: &AgentCatalog) -> Vec<AdvisedOperation> {
    match ask(ConfiguredResource::of(primitive).agent_element(), catalog) {
        Answer::Known(_, metadata) => advised_operations(&metadata),
        Answer::Missing { .. } | Answer::Unknown => Vec::new(),
    }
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
    if is_own_agent(&agent) && !catalog.is_installed(&agent) {
        return Answer::Known(agent, Rc::new(AgentMetadata::of_service(String::new())));
    }
    match catalog.metadata(&agent) {
        Ok(metadata) => Answer::Known(agent, metadata),
        Err(error) => {
            let meant = (error.problem == MetadataError::NotInstalled).then(|| catalog.meant_by(&agent)).flatten();
            Answer::Missing { problem: error.to_string(), meant }
        }
    }
}
