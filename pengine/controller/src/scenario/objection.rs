//! Why a scenario doesn't pass, and how it is said.

use std::ops::Range;

use pengine::spelling::{nearest, suggestion};

/// How many names a message lists.
const LISTED: usize = 12;

/// A mistake in a scenario, or something that the cluster has done otherwise than expected.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Objection {
    /// What is wrong.
    pub message: String,
    /// The bytes of the scenario that it is about.
    pub span: Range<usize>,
    /// Paragraphs that say what has happened, and why.
    pub causes: Vec<String>,
    is_mistake: bool,
}

impl Objection {
    pub(super) fn failure(message: impl ToString, span: Range<usize>, causes: Vec<String>) -> Self {
        Self { message: message.to_string(), span, causes, is_mistake: false }
    }

    pub(super) fn is_mistake(&self) -> bool {
        self.is_mistake
    }
}

/// What can be wrong with a scenario.
#[derive(Debug, thiserror::Error)]
pub(super) enum Mistake {
    #[error("a scenario begins with its configuration; write for example 'cluster web.crm'")]
    NoCluster,
    #[error("a scenario has only one cluster; put the rest into another file")]
    SecondCluster,
    #[error("this scenario tests nothing; add a line such as 'expect web on alice'")]
    NoExpectation,
    #[error("'{0}' must come directly after 'cluster', before the cluster starts")]
    TooLate(&'static str),
    #[error("there is no command '{word}'{hint}")]
    UnknownCommand { word: String, hint: String },
    #[error("{what} is missing; write '{form}'")]
    Missing { what: &'static str, form: &'static str },
    #[error("'{word}' has no meaning here{hint}")]
    Unexpected { word: String, hint: String },
    #[error("'{text}' is not {what}; write for example {example}")]
    Value { text: String, what: &'static str, example: &'static str },
    #[error("there is no {what} '{name}'{hint}")]
    Unknown { what: &'static str, name: String, hint: String },
    #[error("no rule of the configuration uses the attribute '{name}'{hint}")]
    UnusedAttribute { name: String, hint: String },
    #[error("the configuration has no nodes; name them in the next line, such as 'nodes alice bob'")]
    NoNodes,
    #[error("a scenario can have at most {0} nodes; test the configuration with fewer of them")]
    TooManyNodes(usize),
    #[error("{0} is not in a promotable clone")]
    NotPromotable(String),
    #[error("{0} is off; 'join {0}' brings it back")]
    Off(String),
    #[error("{0} is in the cluster already; 'online {0}' ends a standby")]
    Joined(String),
    #[error("{0} is a guest or bundle node, so only its resource can start it")]
    Launched(String),
    #[error("only cluster nodes can be isolated. To the cluster, 'crash {0}' looks the same")]
    IsolatedRemote(String),
    #[error("no node is left that {0} could join; begin another scenario for a new start")]
    NobodyLeft(String),
    #[error("{0} is not running, so it can't fail")]
    NotRunning(String),
    #[error("{resource} runs on several nodes; say which one is meant, such as 'on {node}'")]
    SeveralNodes { resource: String, node: String },
    #[error("no failure of {0} is left to repair")]
    NothingToRepair(String),
    #[error("too few nodes are online for quorum; let more of them join, or write 'keep quorum'")]
    TooFewVotes,
    #[error("that time has already passed; the scenario's clock is at {0}")]
    Past(String),
    #[error("this needs more than {0} steps of the simulation; shorten the wait, or give the monitors longer intervals")]
    TooLong(usize),
    #[error("the nodes have started without watchdogs; set the watchdog's timeout in the file of 'cluster'")]
    NoWatchdogs,
    #[error("a plan has no timing information; 'within' works only in the scenarios of 'pengine test'")]
    NoTime,
    #[error("the cluster refuses this: {0}")]
    Refused(String),
    /// The reader of a file or of the configuration language has made the message.
    #[error("{0}")]
    Configuration(String),
}

impl Mistake {
    pub(super) fn at(self, span: Range<usize>) -> Objection {
        Objection { message: self.to_string(), span, causes: Vec::new(), is_mistake: true }
    }
}

/// The end of a message about an unknown word: the most similar known one, or else `otherwise`.
pub(super) fn hint<'n>(word: &str, known: impl Iterator<Item = &'n str> + Clone, otherwise: impl FnOnce() -> String) -> String {
    let in_other_case = known.clone().find(|name| name.eq_ignore_ascii_case(word));
    in_other_case.or_else(|| nearest(word, known)).map_or_else(otherwise, |name| suggestion(Some(name)))
}

/// The same for a name of the configuration. Short names have no similar ones, so it lists some.
pub(super) fn name_hint<'n>(word: &str, known: impl Iterator<Item = &'n str> + Clone) -> String {
    let names: Vec<&str> = known.clone().take(LISTED + 1).collect();
    hint(word, known, || match names.split_at_checked(LISTED) {
        _ if names.is_empty() => String::new(),
        Some((first, [_])) => format!("; the configuration has {} and more", first.join(", ")),
        _ => format!("; the configuration has {}", names.join(", ")),
    })
}
