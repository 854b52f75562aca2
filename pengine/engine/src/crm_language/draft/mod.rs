//! Commands that a program puts together, for people to read or for [`load`](super::load()). They may leave out what has a default.

mod element;
#[cfg(test)]
mod tests;

use super::write::xml_command;
use crate::agent::AdvisedOperation;
use crate::cib::{ElementRef, Score};

/// Names with values, in their order.
pub type Pairs = Vec<(String, String)>;

/// A command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Command {
    /// The node with this name.
    Node(String),
    Primitive(Primitive),
    Group {
        id: String,
        members: Vec<String>,
        meta: Pairs,
    },
    Clone {
        id: String,
        resource: String,
        meta: Pairs,
    },
    Location {
        id: String,
        resource: String,
        role: Option<&'static str>,
        place: Place,
    },
    Colocation {
        id: String,
        score: Score,
        resource: Member,
        with: Member,
    },
    Order {
        id: String,
        score: Option<Score>,
        first: Member,
        then: Member,
        is_symmetrical: bool,
    },
    /// The text of an element that the other commands can't say. [`Command::xml`] makes it.
    Xml(String),
    /// The devices of each level, for each node.
    FencingTopology(Vec<(String, Vec<Vec<String>>)>),
    Property(Pairs),
    RscDefaults(Pairs),
    OpDefaults(Pairs),
}

/// A resource that runs one agent.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Primitive {
    pub id: String,
    /// The agent, such as `IPaddr2` or `systemd:nginx`.
    pub agent: String,
    pub parameters: Pairs,
    pub meta: Pairs,
    pub operations: Vec<Operation>,
}

/// An operation of a primitive, with its attributes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Operation {
    pub name: String,
    pub attributes: Pairs,
}

/// A resource in a constraint, with its role or action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Member {
    pub resource: String,
    pub state: Option<String>,
}

/// What a location says about nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Place {
    Node(Score, String),
    Rules(Vec<Rule>),
}

/// A score for all nodes that pass the tests.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Rule {
    pub score: Score,
    /// Whether one test is enough.
    pub is_any: bool,
    pub tests: Vec<Test>,
}

/// A test of a node attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Test {
    /// `defined` or `not_defined`, and the attribute.
    Presence(String, String),
    /// The attribute, the comparison, such as `eq` or `number:lte`, and the value.
    Comparison(String, String, String),
}

impl From<&AdvisedOperation> for Operation {
    fn from(advised: &AdvisedOperation) -> Self {
        let attributes = advised.attributes().map(|(name, value)| (name.to_owned(), value)).collect();
        Self { name: advised.name.to_owned(), attributes }
    }
}

impl Member {
    pub fn new(resource: &str) -> Self {
        Self { resource: resource.to_owned(), state: None }
    }

    pub fn with_state(resource: &str, state: &str) -> Self {
        Self { resource: resource.to_owned(), state: Some(state.to_owned()) }
    }
}

/// Makes pairs from texts.
pub fn pairs(pairs: &[(&str, &str)]) -> Pairs {
    pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
}

/// Writes commands as text.
pub fn text(commands: &[Command]) -> String {
    commands.iter().map(Command::to_text).collect()
}

impl Command {
    /// The command that adds a resource or a constraint as it is.
    pub fn xml(element: ElementRef<'_>) -> Self {
        Self::Xml(xml_command(element))
    }

    /// Returns the place of the command in the text (LANG-61: resources, constraints, options).
    pub fn rank(&self) -> u8 {
        match self {
            Self::Node(_) => 0,
            Self::Primitive(_) => 1,
            Self::Group { .. } => 2,
            Self::Clone { .. } => 3,
            Self::Location { .. } | Self::Colocation { .. } | Self::Order { .. } | Self::Xml(_) => 4,
            Self::FencingTopology(_) => 5,
            Self::Property(_) => 6,
            Self::RscDefaults(_) => 7,
            Self::OpDefaults(_) => 8,
        }
    }
}
