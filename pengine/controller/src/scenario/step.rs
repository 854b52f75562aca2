//! A scenario as values.

use std::fmt;
use std::ops::Range;
use std::time::Duration;

use pengine::crm_language::LoadMode;
use pengine_control::{NodeChange, TicketChange};

/// A part of a scenario's text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Word<'t> {
    pub text: &'t str,
    /// Its first byte in the whole text.
    pub start: usize,
}

impl Word<'_> {
    pub fn span(self) -> Range<usize> {
        self.start..self.start + self.text.len()
    }
}

impl fmt::Display for Word<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.text)
    }
}

#[derive(Debug)]
pub(super) struct Scenario<'t> {
    /// The name of the file with the configuration.
    pub cluster: Word<'t>,
    /// Nodes that the file lacks.
    pub nodes: Vec<Word<'t>>,
    /// When it begins, in seconds since 1970.
    pub date: Option<u64>,
    pub steps: Vec<Step<'t>>,
}

impl Scenario<'_> {
    pub fn has_expectation(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.kind, StepKind::Expect(..)))
    }
}

#[derive(Debug)]
pub(super) struct Step<'t> {
    pub line: Word<'t>,
    pub kind: StepKind<'t>,
}

#[derive(Debug)]
pub(super) enum StepKind<'t> {
    Event(Event<'t>),
    /// With the time in which it has to come true.
    Expect(Expectation<'t>, Option<Duration>),
}

/// Something that happens to the cluster.
#[derive(Debug)]
pub(super) enum Event<'t> {
    /// All nodes come online for the first time.
    Begin,
    /// These nodes lose their power at the same moment.
    Crash(Vec<Word<'t>>),
    /// The network between these nodes and the others fails.
    Isolate(Vec<Word<'t>>),
    /// A service dies, or a node with this name.
    Fail(Target<'t>),
    Fault(FaultLine<'t>),
    /// Ends the faults of a resource or a device, or those of the fencing of a node.
    Repair(Target<'t>),
    Leave(Vec<Word<'t>>),
    Join(Vec<Word<'t>>),
    Quorum(Quorum),
    Attribute {
        name: Word<'t>,
        value: Option<&'t str>,
        nodes: Vec<Word<'t>>,
    },
    PromotionScore {
        resource: Word<'t>,
        score: Option<&'t str>,
        nodes: Vec<Word<'t>>,
        /// The agent sets it when it fails there next.
        is_after_failure: bool,
    },
    Ticket(Word<'t>, TicketChange),
    Node(Vec<Word<'t>>, NodeChange),
    Resource(ResourceCommand, Target<'t>),
    Configure(Edit<'t>),
    Wait(Duration),
    WaitUntil(Word<'t>),
}

impl Event<'_> {
    /// Whether it only tells agents how to behave. Directly after `cluster`, that holds for the first start, too.
    pub fn prepares(&self) -> bool {
        match self {
            Self::Fault(fault) => fault.operation != Operation::Monitor,
            other => matches!(other, Self::PromotionScore { .. }),
        }
    }
}

/// A resource, on one node or on any.
#[derive(Debug, Clone, Copy)]
pub(super) struct Target<'t> {
    pub name: Word<'t>,
    pub node: Option<Word<'t>>,
}

/// What decides about quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Quorum {
    ByVotes,
    Lost,
    Kept,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ResourceCommand {
    Start,
    Stop,
    Restart,
    Move,
    Ban,
    Clear,
    Cleanup,
    Refresh,
    Manage,
    Unmanage,
}

/// A change of the configuration.
#[derive(Debug)]
pub(super) enum Edit<'t> {
    Command(Word<'t>),
    Load(LoadMode, Word<'t>),
    Delete(Vec<Word<'t>>),
    Set { path: Word<'t>, value: &'t str },
}

/// An operation that shall fail.
#[derive(Debug)]
pub(super) struct FaultLine<'t> {
    pub operation: Operation,
    /// None for fencing with any device.
    pub resource: Option<Word<'t>>,
    pub node: Option<Word<'t>>,
    pub end: End,
    /// None means until a repair.
    pub times: Option<u32>,
}

/// What an agent can fail to do.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Operation {
    Probe,
    Monitor,
    Start,
    Stop,
    Promote,
    Demote,
    MigrateTo,
    MigrateFrom,
    Fence,
    Unfence,
}

/// How a failing agent ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum End {
    Exit(u8),
    Timeout,
}

#[derive(Debug)]
pub(super) enum Expectation<'t> {
    /// The instances in a role are on these nodes.
    Placed {
        resource: Word<'t>,
        role: Role,
        nodes: Nodes<'t>,
    },
    /// No instance in a role is on these nodes. Without nodes, there is none anywhere.
    Absent {
        resource: Word<'t>,
        role: Role,
        nodes: Vec<Word<'t>>,
    },
    Together {
        resource: Word<'t>,
        other: Word<'t>,
        is_wanted: bool,
    },
    Node {
        node: Word<'t>,
        state: NodeCondition,
    },
    Quorum(bool),
    /// Each of these has happened, and had ended before the next began.
    Actions(Vec<Pattern<'t>>),
    NoAction(Pattern<'t>),
    NoActions(Option<Word<'t>>),
    NoFencing,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// Healthy, in any role.
    Running,
    Promoted,
    Unpromoted,
}

#[derive(Debug)]
pub(super) enum Nodes<'t> {
    Any,
    Exactly(Vec<Word<'t>>),
    Among(Vec<Word<'t>>),
    /// These, and perhaps others.
    AtLeast(Vec<Word<'t>>),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NodeCondition {
    Online,
    Standby,
    Offline,
}

/// Describes actions. For fencing, the name is that of the node.
#[derive(Debug, Clone, Copy)]
pub(super) struct Pattern<'t> {
    pub verb: Verb,
    pub target: Target<'t>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Verb {
    Start,
    Stop,
    Promote,
    Demote,
    Migrate,
    Fence,
    Unfence,
}

impl Verb {
    pub fn is_of_node(self) -> bool {
        matches!(self, Self::Fence | Self::Unfence)
    }

    pub fn noun(self) -> &'static str {
        match self {
            Self::Start => "start",
            Self::Stop => "stop",
            Self::Promote => "promotion",
            Self::Demote => "demotion",
            Self::Migrate => "migration",
            Self::Fence => "fencing",
            Self::Unfence => "unfencing",
        }
    }
}

/// For example `start of web on alice`.
impl fmt::Display for Pattern<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let preposition = if self.verb == Verb::Migrate { "to" } else { "on" };
        write!(out, "{} of {}", self.verb.noun(), self.target.name)?;
        self.target.node.iter().try_for_each(|node| write!(out, " {preposition} {node}"))
    }
}
