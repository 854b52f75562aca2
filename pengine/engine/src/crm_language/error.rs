//! What can be wrong with a text, and how it is said.

use std::fmt;
use std::ops::Range;

use crate::agent::SecretNames;
use crate::base::spelling::suggestion;

/// A word as a message quotes it. A misplaced word may be a parameter with its password.
fn shown(word: &str) -> String {
    match word.split_once('=') {
        Some((name, value)) if !value.is_empty() => format!("{name}={}", SecretNames::default().shown(name, value)),
        _ => word.to_owned(),
    }
}

/// What may be meant by a word that is no command. Mail programs wrap long lines, so that one begins with a parameter.
fn instead_of_command(word: &str, nearest: Option<&str>) -> String {
    if word.contains('=') {
        "; if this line continues the one before it, end that one with a backslash".to_owned()
    } else {
        suggestion(nearest)
    }
}

/// An error or a warning about a text, with its place.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("line {line}, column {column}: {problem}")]
pub struct LanguageError {
    /// What is wrong.
    pub problem: Problem,
    /// The line, from 1.
    pub line: u32,
    /// The character in the line, from 1.
    pub column: u32,
    /// The bytes of the text.
    pub span: Range<usize>,
    /// The line in which the command begins.
    pub command_line: u32,
}

/// A problem and its place, before lines are counted.
#[derive(Debug, Clone)]
pub(super) struct Failure {
    pub problem: Problem,
    pub span: Range<usize>,
}

impl Failure {
    pub fn new(problem: Problem, span: Range<usize>) -> Self {
        Self { problem, span }
    }
}

/// The kind of a problem (LANG-75).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ErrorKind {
    /// The command can't be read.
    Syntax,
    /// An id is not valid.
    Id,
    /// An id or a member is given twice.
    Duplicate,
    /// Something that is named does not exist.
    Reference,
    /// A resource can't be where a command puts it.
    Conflict,
    /// The configuration would not be valid.
    Schema,
    /// The text is taken, but is probably a mistake (LANG-76).
    Warning,
}

/// Something that is missing at the end of a command or before a word.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // The names say it, and `Display` has an example of each.
pub enum Expected {
    Id,
    AgentType,
    Resource,
    Resources,
    Operation,
    Score,
    NodeOrRule,
    Node,
    Interval,
    Test,
    Value,
    Ticket,
    Property,
    Device,
    Role,
    Right,
    Path,
    Receiver,
    Container,
    Element,
}

impl fmt::Display for Expected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Id => "an id, such as 'web'",
            Self::AgentType => "the type of the agent, such as 'IPaddr2' or 'systemd:nginx'",
            Self::Resource => "the id of a resource",
            Self::Resources => "two resources",
            Self::Operation => "the name of the operation, such as 'monitor'",
            Self::Score => "a score, such as '100:' or 'inf:'",
            Self::NodeOrRule => "a score with a node, such as '100: alice', or a rule",
            Self::Node => "the name of a node",
            Self::Interval => "the interval, such as '10s'",
            Self::Test => "a test, such as '#uname eq alice'",
            Self::Value => "a value to compare with",
            Self::Ticket => "the name of a ticket with a colon, such as 'site-a:'",
            Self::Property => "an option, such as 'maintenance-mode=true'",
            Self::Device => "a fence device",
            Self::Role => "the id of a role",
            Self::Right => "'read', 'write' or 'deny', followed by what it applies to",
            Self::Path => "the path of a program",
            Self::Receiver => "a receiver",
            Self::Container => "the program that runs the containers, such as 'podman image=web:1'",
            Self::Element => "an XML element",
        })
    }
}

/// Something that has only a few possible words.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // The names say it.
pub enum Choice {
    Role,
    Action,
    OrderKind,
    LossPolicy,
    NodeType,
    Comparison,
    DateComparison,
    DatePart,
    SetAttribute,
    Boolean,
    Right,
    Container,
    Class,
    EventKind,
}

impl fmt::Display for Choice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Role => "role",
            Self::Action => "action",
            Self::OrderKind => "kind of order",
            Self::LossPolicy => "policy for a lost ticket",
            Self::NodeType => "type of node",
            Self::Comparison => "comparison",
            Self::DateComparison => "comparison with a date",
            Self::DatePart => "part of a date",
            Self::SetAttribute => "attribute of a set",
            Self::Boolean => "truth value",
            Self::Right => "right",
            Self::Container => "container runtime for this schema version",
            Self::Class => "class of agents",
            Self::EventKind => "kind of event",
        })
    }
}

/// What is wrong with a text.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
#[allow(missing_docs)] // The messages say it.
pub enum Problem {
    #[error("the quotation mark {mark} is not closed in this line")]
    OpenQuote { mark: char },
    #[error("there is no command '{shown}'{}", instead_of_command(word, nearest.as_deref()), shown = shown(word))]
    UnknownCommand { word: String, nearest: Option<String> },
    #[error("this is a crm shell command, not part of a configuration; leave out '{word}'")]
    ShellCommand { word: String },
    #[error("expected {0}")]
    Missing(Expected),
    #[error("'{shown}' has no meaning here{}", suggestion(nearest.as_deref()), shown = shown(word))]
    UnexpectedWord { word: String, nearest: Option<String> },
    #[error("'{shown}' is not a valid {choice}; use {}", known.join(", "), shown = shown(word))]
    NoSuchChoice { choice: Choice, word: String, known: Vec<&'static str> },
    #[error("'{shown}' has a space beside the equals sign; write name=value", shown = shown(word))]
    BlankBesideEquals { word: String },
    #[error("'{shown}' is not a valid agent; write it as class:provider:type, class:type or type", shown = shown(word))]
    InvalidType { word: String },
    #[error("'{value}' contains a space, which values in rules can't have")]
    BlankInValue { value: String },
    #[error("'{word}' needs a colon after it: write '{word}:'")]
    MissingColon { word: String },
    /// The id of a set of options lacks its colon.
    #[error(
        "'{word}' has no colon after it. pengine treats it as the id of this set of options, but the same line would define \
         an option without a value if you loaded it with crmsh 4. Write '{word}:', which both read as an id"
    )]
    IdWithoutColon { word: String },
    #[error("'{shown}' is not a command; if it belongs to the command before, that line needs a backslash at its end", shown = shown(word))]
    MissingBackslash { word: String },
    #[error("'{shown}' is not a command; the empty line above it ends the command before, in spite of the backslash, so remove that line", shown = shown(word))]
    EmptyLineAfterBackslash { word: String },
    #[error(
        "'{letter}' has a special meaning to a shell here; write one command on each line, and use plain values or put them \
        in single quotes"
    )]
    ShellSyntax { letter: char },
    #[error("'{name}' has no value; write {name}=VALUE")]
    NoOptionValue { name: String },
    #[error("there is no operation '{name}'{}", suggestion(nearest.as_deref()))]
    UnknownOperation { name: String, nearest: Option<String> },
    #[error("a comment needs a line of its own; '#' has no special meaning after a command")]
    CommentBehindCommand,
    #[error("a rule has either 'and' or 'or', not both; use two rules")]
    MixedRule,
    #[error(
        "this date range is incomplete; give both start= and end=, or one of them and a duration. For an \
         open-ended range, use 'date gt' or 'date lt'"
    )]
    IncompleteDateRange,
    #[error("'{word}' must be the last word of the command")]
    NotLast { word: String },
    #[error("'{name}' must come before the parameters of the operation")]
    LateOperationAttribute { name: String },
    #[error("the operation '{operation}' has no interval; write for example interval=10s")]
    NoInterval { operation: String },
    #[error("a set in brackets can't contain another one")]
    NestedSet,
    #[error("this set is empty")]
    EmptySet,
    #[error("'{0}' is not closed")]
    OpenBracket(char),
    #[error("'{open}' is closed with '{close}'")]
    WrongBracket { open: char, close: char },
    #[error("'{close}' closes nothing")]
    StrayBracket { close: char },
    #[error("in an access rule, 'attr:' has to follow the element that has the attribute, as in 'type:nvpair attr:name'")]
    AttributeWithoutType,
    #[error("a comment can't have two dashes side by side or a dash at its end, because the configuration is saved as XML")]
    DashesInComment,
    #[error("this is not an XML element: {message}")]
    NotXml { message: String },
    #[error("{reason}")]
    Unstorable { reason: String },
    #[error("<{name}> is not a valid configuration element")]
    UnknownElement { name: String },
    #[error("'{}' can't be an id: an id begins with a letter, and has only letters, digits, '_', '-' and '.'", shown(id))]
    InvalidId { id: String },
    #[error("'{id}' is defined twice; the first definition is in line {first_line}")]
    Duplicate { id: String, first_line: u32 },
    #[error("'{id}' already exists; change it with 'set' or 'edit'")]
    Exists { id: String },
    #[error("'{id}' is a member twice")]
    DuplicateMember { id: String },
    #[error("there is no resource '{id}'{}", suggestion(nearest.as_deref()))]
    UnknownResource { id: String, nearest: Option<String> },
    #[error("there is no template '{id}'{}", suggestion(nearest.as_deref()))]
    UnknownTemplate { id: String, nearest: Option<String> },
    #[error("there is nothing with the id '{id}' to refer to")]
    UnknownReference { id: String },
    #[error("'{id}' is in '{container}' already")]
    InOtherContainer { id: String, container: String },
    #[error("'{id}' can't be in a {container}: {}", explain_container(container))]
    NotContainable { id: String, container: &'static str },
    #[error("'{resource}' has the operation '{operation}' with this interval already")]
    DuplicateOperation { resource: String, operation: String },
    #[error("the id '{id}' is in use for something else; choose another one")]
    IdInUse { id: String },
    #[error("'{name}' would produce the id '{id}', which is not a valid XML id")]
    UnusableName { name: String, id: String },
    #[error("<{element}> has no attribute '{attribute}'")]
    UnknownAttribute { element: String, attribute: String },
    #[error("{attribute} can't be '{value}'; use {}", known.join(", "))]
    InvalidValue { attribute: String, value: String, known: Vec<&'static str> },
    #[error("'{score}' is not a score; write a number, 'inf' or '-inf'")]
    InvalidScore { score: String },
    #[error("this password is masked with asterisks; replace them with the real password")]
    HiddenPassword,
    #[error("all operations of a resource must be listed together")]
    ScatteredOperations,
    #[error("a group or clone needs at least one resource")]
    EmptyContainer,
    #[error(
        "the ACL command 'user' works only with old CIB schemas; define the permissions with 'role', and assign \
         them with 'acl_target ID ROLE'"
    )]
    OldUser,
    #[error("'{word}' is not a keyword, so it is read as a parameter or attribute without a value; did you mean '{keyword}'?")]
    SuspiciousName { word: String, keyword: String },
    #[error("this is a parameter called 'description'; to describe the resource, put the description before its parameters")]
    LateDescription,
    #[error("there is no node '{name}'{}", suggestion(nearest.as_deref()))]
    UnknownNode { name: String, nearest: Option<String> },
    #[error("these quotation marks are typographic, and become a part of the value; write \" or '")]
    TypographicQuotes,
    #[error("a monitor with the interval 0 runs only once")]
    MonitorOnce,
    #[error("'{name}' is a meta-attribute; write 'meta {name}=...'")]
    MetaAmongParameters { name: String },
    #[error("write 'modgroup GROUP add ID [after|before ID]' or 'modgroup GROUP remove ID'")]
    ModgroupSyntax,
    #[error("there is no group '{id}'")]
    UnknownGroup { id: String },
    #[error("'{id}' is not a member of {group}")]
    NoMember { id: String, group: String },
    #[error("there is no primitive '{id}' outside of groups and clones")]
    NoFreePrimitive { id: String },
    #[error("{id} is the last member of {group}; 'delete {group}' removes the group and keeps this resource")]
    LastMember { id: String, group: String },
}

fn explain_container(container: &str) -> &'static str {
    match container {
        "group" => "a group can contain only primitives",
        "bundle" => "a bundle can contain only one primitive",
        _ => "a clone can contain only one primitive or one group",
    }
}

impl Problem {
    /// The kind of the problem.
    #[must_use]
    pub fn kind(&self) -> ErrorKind {
        match self {
            Self::InvalidId { .. } => ErrorKind::Id,
            Self::Duplicate { .. } | Self::DuplicateMember { .. } | Self::Exists { .. } => ErrorKind::Duplicate,
            Self::UnknownResource { .. } | Self::UnknownTemplate { .. } | Self::UnknownReference { .. } => ErrorKind::Reference,
            Self::InOtherContainer { .. } | Self::NotContainable { .. } | Self::DuplicateOperation { .. } => ErrorKind::Conflict,
            Self::UnknownGroup { .. } | Self::NoMember { .. } | Self::NoFreePrimitive { .. } => ErrorKind::Reference,
            Self::IdInUse { .. }
            | Self::LastMember { .. }
            | Self::Unstorable { .. }
            | Self::UnusableName { .. }
            | Self::UnknownAttribute { .. }
            | Self::InvalidValue { .. }
            | Self::InvalidScore { .. }
            | Self::ScatteredOperations
            | Self::EmptyContainer
            | Self::OldUser => ErrorKind::Schema,
            Self::SuspiciousName { .. }
            | Self::LateDescription
            | Self::UnknownNode { .. }
            | Self::MonitorOnce
            | Self::TypographicQuotes
            | Self::IdWithoutColon { .. }
            | Self::MetaAmongParameters { .. } => ErrorKind::Warning,
            _ => ErrorKind::Syntax,
        }
    }
}

/// Counts lines, to say where failures are.
pub(super) struct LineIndex<'t> {
    text: &'t str,
    starts: Vec<usize>,
}

impl<'t> LineIndex<'t> {
    pub fn new(text: &'t str) -> Self {
        Self { text, starts: std::iter::once(0).chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect() }
    }

    /// The line of a byte, from 1.
    pub fn line(&self, at: usize) -> u32 {
        to_u32(self.starts.partition_point(|&start| start <= at))
    }

    /// Makes an error of a failure in the command that begins at `command`.
    pub fn error(&self, failure: Failure, command: usize) -> LanguageError {
        let Failure { problem, span } = failure;
        let line = self.line(span.start);
        let start = self.starts.get(line as usize - 1).copied().unwrap_or_default();
        let before = self.text.get(start..span.start).unwrap_or_default();
        LanguageError { problem, line, column: to_u32(before.chars().count() + 1), span, command_line: self.line(command) }
    }
}

fn to_u32(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}
