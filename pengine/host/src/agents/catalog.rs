//! The agents that are installed on this machine, and what they say about themselves.

use std::cell::{OnceCell, RefCell};
use std::collections::HashMap;
use std::path::PathBuf;
use std::rc::Rc;

use pengine::agent::{AgentClass, AgentMetadata, AgentName, AgentNameError, nearest};
use pengine::cib::ElementRef;
use thiserror::Error;

use super::{AgentFolders, MetadataError};

/// Why the meta-data of an agent are unknown.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("{agent} {problem}")]
#[non_exhaustive]
pub struct AgentError {
    agent: AgentName,
    /// What went wrong.
    pub problem: MetadataError,
}

type Answer = Result<Rc<AgentMetadata>, AgentError>;

/// The agents of this machine. Each is asked for its meta-data at most once.
#[derive(Debug)]
pub struct AgentCatalog {
    pub(super) folders: AgentFolders,
    language: String,
    answers: RefCell<HashMap<AgentName, Answer>>,
    /// The providers of each OCF agent that was searched. A large configuration names the same few again and again.
    providers: RefCell<HashMap<String, Vec<String>>>,
    /// All agents, once a suggestion has needed them.
    all: OnceCell<Vec<AgentName>>,
}

impl Default for AgentCatalog {
    fn default() -> Self {
        Self::new()
    }
}

impl AgentCatalog {
    /// The agents of this machine, with texts in the user's language.
    pub fn new() -> Self {
        Self::in_language(user_language())
    }

    /// The agents of this machine, with texts in a language such as `en`.
    pub fn in_language(language: impl Into<String>) -> Self {
        Self::of(AgentFolders::of_machine(), language.into())
    }

    /// The same catalog, which also has the OCF agents below the roots of a daemon. `OCF_ROOT` still comes first.
    #[must_use]
    pub fn with_roots(mut self, roots: &[PathBuf]) -> Self {
        let usual = AgentFolders::usual().ocf_roots;
        let place = self.folders.ocf_roots.iter().take_while(|root| !usual.contains(root)).count();
        let new =
            Vec::from_iter(roots.iter().filter(|root| !usual.contains(root) && !self.folders.ocf_roots.contains(root)).cloned());
        self.folders.ocf_roots.splice(place..place, new);
        self
    }

    fn of(folders: AgentFolders, language: String) -> Self {
        Self { folders, language, answers: RefCell::default(), providers: RefCell::default(), all: OnceCell::new() }
    }

    /// The classes that have agents.
    pub fn classes(&self) -> Vec<AgentClass> {
        AgentClass::ALL.into_iter().filter(|&class| !self.types(class, None).is_empty()).collect()
    }

    /// The names of the agents of a class. `provider` limits OCF agents to those of one provider.
    pub fn types(&self, class: AgentClass, provider: Option<&str>) -> Vec<String> {
        self.folders.types(class.into(), provider)
    }

    /// The providers that have an OCF agent of this name.
    pub fn providers(&self, type_name: &str) -> Vec<String> {
        let search = || {
            let mut providers = self.folders.providers();
            providers.retain(|provider| self.is_installed(&AgentName::ocf(provider, type_name)));
            providers
        };
        self.providers.borrow_mut().entry(type_name.to_owned()).or_insert_with(search).clone()
    }

    /// The provider that a short name of an OCF agent means, as crmsh chooses it.
    pub fn usual_provider(&self, type_name: &str) -> Option<String> {
        let providers = self.providers(type_name);
        let usual = ["heartbeat", "pacemaker"].into_iter().find(|usual| providers.iter().any(|provider| provider == usual));
        usual.map(str::to_owned).or_else(|| providers.into_iter().next())
    }

    /// The file of an installed agent.
    pub fn file(&self, agent: &AgentName) -> Option<PathBuf> {
        self.folders.find(agent.into())
    }

    /// Whether an agent is installed.
    pub fn is_installed(&self, agent: &AgentName) -> bool {
        self.file(agent).is_some()
    }

    /// The full names of the agents that a class, and perhaps a provider, has. `None` means all classes.
    pub fn names(&self, class: Option<AgentClass>, provider: Option<&str>) -> Vec<AgentName> {
        // Agents of the class `service` are those of other classes.
        let all = || self.classes().into_iter().filter(|&class| class != AgentClass::Service).collect();
        let classes: Vec<AgentClass> = class.map_or_else(all, |class| vec![class]);
        let names = |class| match class {
            AgentClass::Ocf => {
                let providers = provider.map_or_else(|| self.folders.providers(), |provider| vec![provider.to_owned()]);
                let of_provider = |provider: String| {
                    let types = self.types(class, Some(&provider));
                    types.into_iter().map(move |name| AgentName::ocf(&provider, name))
                };
                providers.into_iter().flat_map(of_provider).collect::<Vec<_>>()
            }
            _ => self.types(class, None).into_iter().map(|name| AgentName::of_class(class, name)).collect(),
        };
        classes.into_iter().flat_map(names).collect()
    }

    /// The installed agents that a full or short name can mean, such as `IPaddr2` or `ocf:IPaddr2`. The likeliest comes first.
    pub fn find(&self, name: &str) -> Vec<AgentName> {
        let of_ocf = |name: &str| self.providers(name).into_iter().map(|provider| AgentName::ocf(provider, name)).collect();
        let mut found: Vec<AgentName> = match name.parse() {
            Ok(agent) => vec![agent],
            Err(AgentNameError::NoProvider(_)) => of_ocf(name.split_once(':').map_or(name, |(_, rest)| rest)),
            Err(AgentNameError::NoClass(_)) if !name.contains('/') => {
                let others = [AgentClass::Stonith, AgentClass::Systemd, AgentClass::Lsb, AgentClass::Heartbeat];
                let mut found: Vec<AgentName> = of_ocf(name);
                found.extend(others.map(|class| AgentName::of_class(class, name)));
                found
            }
            Err(_) => Vec::new(),
        };
        found.retain(|agent| self.is_installed(agent));
        found
    }

    /// The installed agent with the most similar name, as a suggestion for a name that no agent has.
    pub fn similar(&self, name: &str) -> Option<String> {
        let names = self.all.get_or_init(|| self.names(None, None));
        if name.contains(':') {
            // A common class and provider don't make two short names similar.
            let own = name.rsplit(':').next().unwrap_or(name);
            let is_near = |agent: &&AgentName| {
                strsim::normalized_damerau_levenshtein(&own.to_lowercase(), &agent.type_name.to_lowercase()) >= 0.5
            };
            let names: Vec<String> = names.iter().filter(is_near).map(AgentName::to_string).collect();
            nearest(name, names.iter().map(String::as_str)).map(str::to_owned)
        } else {
            nearest(name, names.iter().map(|agent| agent.type_name.as_str())).map(str::to_owned)
        }
    }

    /// What an agent says about itself.
    ///
    /// # Errors
    ///
    /// The agent is missing, or its answer is no meta-data.
    pub fn metadata(&self, agent: &AgentName) -> Answer {
        if let Some(answer) = self.answers.borrow().get(agent) {
            return answer.clone();
        }
        let answer = self.ask(agent).map(Rc::new);
        self.answers.borrow_mut().insert(agent.clone(), answer.clone());
        answer
    }

    fn ask(&self, agent: &AgentName) -> Result<AgentMetadata, AgentError> {
        let error = |problem| AgentError { agent: agent.clone(), problem };
        if let AgentClass::Systemd | AgentClass::Lsb | AgentClass::Service = agent.class {
            return self.folders.service_summary(agent.into()).map(AgentMetadata::of_service).map_err(error);
        }
        let text = match self.folders.metadata(agent.into()) {
            Err(MetadataError::NotInstalled) if is_connection(agent) => include_str!("connection.xml").to_owned(),
            text => text.map_err(error)?,
        };
        let metadata = AgentMetadata::parse_in(&text, &self.language);
        metadata.map_err(|problem| error(MetadataError::NoMetadata(problem.to_string())))
    }
}

/// Whether an agent stands for the connection to a remote node, which needs no program.
fn is_connection(agent: &AgentName) -> bool {
    pengine::agent::is_connection_agent(&agent.class.to_string(), agent.provider.as_deref(), &agent.type_name)
}

/// The agent of a primitive. `None` if it has none of its own, because it uses a template.
#[must_use]
pub fn agent_of(primitive: ElementRef<'_>) -> Option<AgentName> {
    let parts = ["class", "provider", "type"].into_iter().filter_map(|name| primitive.attr(name));
    parts.collect::<Vec<_>>().join(":").parse().ok()
}

/// The user's language, such as `de_AT`.
fn user_language() -> String {
    let set = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().filter_map(|name| std::env::var(name).ok());
    let language = set.into_iter().find(|value| !value.is_empty()).unwrap_or_default();
    let language = language.split(['.', '@']).next().unwrap_or_default();
    if matches!(language, "" | "C" | "POSIX") { "en".to_owned() } else { language.to_owned() }
}

#[cfg(test)]
mod tests;
