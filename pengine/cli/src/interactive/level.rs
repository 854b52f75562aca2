//! The levels of the shell. Each has commands of its own.

/// A level.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Level {
    Top,
    Configure,
    Resource,
    Node,
    Agent,
}

/// The levels below the top one, with the words that enter them. The first word is in the prompt.
const NAMES: &[(Level, &[&str])] = &[
    (Level::Configure, &["configure", "cfg", "conf"]),
    (Level::Resource, &["resource", "resources", "rsc", "res"]),
    (Level::Node, &["node", "nodes"]),
    (Level::Agent, &["ra", "agent", "agents"]),
];

impl Level {
    /// The level that a word enters.
    pub fn of_word(word: &str) -> Option<Self> {
        NAMES.iter().find(|(_, names)| names.contains(&word)).map(|(level, _)| *level)
    }

    /// The names of all levels in the prompt.
    pub fn words() -> impl Iterator<Item = &'static str> {
        NAMES.iter().filter_map(|(_, names)| names.first().copied())
    }

    /// The name in the prompt.
    pub fn word(self) -> &'static str {
        let names = NAMES.iter().find(|(level, _)| *level == self);
        names.and_then(|(_, names)| names.first()).copied().unwrap_or_default()
    }

    /// The words of `pengine` that the commands of the level begin with.
    pub fn prefix(self) -> &'static [&'static str] {
        match self {
            Self::Top => &[],
            Self::Configure => &["configure"],
            Self::Resource => &["resource"],
            Self::Node => &["node"],
            Self::Agent => &["agent"],
        }
    }
}
