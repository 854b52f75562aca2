//! The commands of the converted configuration.

mod text;

pub(crate) use text::text;

use pengine::cib::Score;

/// Names with values, in their order.
pub(crate) type Pairs = Vec<(String, String)>;

/// A command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Command {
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
    /// An element that the other commands can't say.
    Xml(String),
    /// The devices of each level, for each node.
    FencingTopology(Vec<(String, Vec<Vec<String>>)>),
    Property(Pairs),
    RscDefaults(Pairs),
    OpDefaults(Pairs),
}

/// A resource that runs one agent.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Primitive {
    pub(crate) id: String,
    /// The agent, such as `IPaddr2` or `systemd:nginx`.
    pub(crate) agent: String,
    pub(crate) parameters: Pairs,
    pub(crate) meta: Pairs,
    pub(crate) operations: Vec<Operation>,
}

/// An operation of a primitive, with its attributes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Operation {
    pub(crate) name: String,
    pub(crate) attributes: Pairs,
}

/// A resource in a constraint, with its role or action.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Member {
    pub(crate) resource: String,
    pub(crate) state: Option<String>,
}

/// What a location says about nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Place {
    Node(Score, String),
    Rules(Vec<Rule>),
}

/// A score for all nodes that pass the tests.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Rule {
    pub(crate) score: Score,
    /// Whether one test is enough.
    pub(crate) is_any: bool,
    pub(crate) tests: Vec<Test>,
}

/// A test of a node attribute.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Test {
    /// `defined` or `not_defined`, and the attribute.
    Presence(String, String),
    /// The attribute, the comparison, such as `eq` or `number:lte`, and the value.
    Comparison(String, String, String),
}

impl Member {
    pub(crate) fn new(resource: &str) -> Self {
        Self { resource: resource.to_owned(), state: None }
    }

    pub(crate) fn with_state(resource: &str, state: &str) -> Self {
        Self { resource: resource.to_owned(), state: Some(state.to_owned()) }
    }
}

/// Makes pairs from texts.
pub(crate) fn pairs(pairs: &[(&str, &str)]) -> Pairs {
    pairs.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
}

impl Command {
    /// Returns the place of the command in the text (LANG-61: resources, constraints, options).
    pub(crate) fn rank(&self) -> u8 {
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
