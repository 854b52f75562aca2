//! Why the core refuses a call. This module is the only place with words for that.

mod denial;
mod for_programs;
mod pause_obstacle;
mod stuck_removal;

use std::collections::BTreeSet;

use pengine::CibError;
use pengine::cib::storable::Unstorable;
use pengine::transition::Work;
use pengine::wanted::Hindrance;
use pengine_control::{Change, Refusal};
use serde::{Deserialize, Serialize};

use crate::verdict::{Issue, Remedy, hindrance_text, short_list};
pub use denial::Denial;
pub(crate) use denial::{MAX_DELAY_S, PUNCTUATION, require};
pub use pause_obstacle::PauseObstacle;
pub use stuck_removal::{Aftermath, StuckRemoval, Trouble, Unstoppable, stops_before_removal};

/// How the reason of each refusal by access control lists begins. The released protocol has no other way to tell one.
pub const DENIED_BY_ACLS: &str = "the access control lists don't let";
/// Stands for a list of known names that is too long, or that the user may not see.
pub(crate) const SEE_CONFIGURATION: &str = "see 'pengine cib query'";
/// The rule of [`is_id`](pengine::cib::edit::is_id).
pub(crate) const RULE: &str = "a valid name begins with a letter, and contains only letters, digits, '.', '-' and '_'";
const UNCHANGED: &str = "nothing was changed, because";
const OVERRIDE: &str = "On the command line, --force saves the change anyway";

/// A refusal as a value. The socket and a saved controller have it as a [`Refusal`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(from = "Refusal", into = "Refusal")]
#[allow(missing_docs)]
pub enum Rejection {
    /// The socket has a kind of its own for it.
    #[error(transparent)]
    General(#[from] Refusal),
    /// What a check of the configuration says about a document or a value.
    #[error("{0}")]
    Mistake(String),

    #[error("{DENIED_BY_ACLS} {user} {what}")]
    Forbidden { user: String, what: String },
    #[error("access control lists are enabled, and the {what} '{id}' can't be used: {reason}")]
    UnusableAcl { what: String, id: String, reason: String },
    #[error("the remote node {0} is not allowed to {1}. Run the command on a cluster node")]
    DeniedToRemote(String, Box<Denial>),
    #[error("the node attribute '{0}' is reserved for the cluster's own records; choose another name")]
    OwnRecord(String),

    #[error("{UNCHANGED} {0}. The cluster option 'admission' asks for this check. {OVERRIDE}")]
    NotAdmitted(pengine::audit::Shortage),
    #[error("{UNCHANGED} the daemon on {node} doesn't know the setting '{setting}'. Upgrade all nodes first")]
    UnknownToNode { setting: String, node: String },

    #[error("the list of changes is empty")]
    NoChanges,
    #[error("there are {0} changes, but at most {most} can be applied together in one request", most = Change::MAX_SEVERAL)]
    TooManyChanges(usize),
    #[error("there are {count} changes, but one request can preview at most {most}")]
    TooManyToPreview { count: usize, most: usize },
    #[error("a list of changes can't contain another list; put all changes into one")]
    NestedChanges,
    #[error(
        "only changes of the configuration can be applied together in one request; fencing, restarts, cleanups, tickets and \
         transient attributes change the cluster's state, so request each of them separately"
    )]
    StateAmongChanges,

    #[error("the configuration is not valid: {0}")]
    UnreadableConfiguration(String),
    #[error("the patch is not valid: {0}")]
    UnreadablePatch(String),
    #[error("the patch changes nothing; it needs <create>, <modify> or <delete>")]
    EmptyPatch,
    #[error("a patch consists of <create>, <modify> and <delete>, not of <{0}>")]
    UnknownPatchStep(String),
    #[error("an element with the id '{0}' already exists; modify it, or choose another id")]
    DuplicateId(String),
    #[error("<{0}> has no id to find it by")]
    MissingId(String),
    #[error("there are several <{element} id=\"{id}\">, and a patch can't tell them apart; use 'pengine cib replace'")]
    AmbiguousId { element: String, id: String },
    #[error("'{id}' is the id of <{found}>, not of <{element}>")]
    IdOfAnother { element: String, id: String, found: String },
    #[error(
        "the new configuration has no section <{0}>; edit the complete output of 'pengine cib query', or write <{0}/> to remove \
         everything in that section"
    )]
    MissingSection(String),
    #[error("'{name}' is longer than {most_kib} KiB, so no agent could be run with it; keep such data in a file")]
    HugeParameter { name: String, most_kib: usize },
    #[error("the configuration would be larger than {most_mib} MiB; keep large values in files")]
    HugeConfiguration { most_mib: usize },
    #[error("{UNCHANGED} {0}")]
    PastLimit(pengine::Excess),
    #[error("{UNCHANGED} {0} {OVERRIDE}")]
    Typo(String),
    #[error(
        "{UNCHANGED} {address} is the address that corosync uses for {node}. A stop of {resource} would remove it and cut that node off. \
         Give {resource} an address that no machine has"
    )]
    AddressOfNode { resource: String, address: String, node: String },
    #[error("{UNCHANGED} {0}")]
    UnusableName(String),
    #[error("{UNCHANGED} the change has errors: {}. Correct them. {OVERRIDE}", .0.join(". "))]
    Findings(Vec<String>),
    /// The daemon's corrections have undone the whole change.
    #[error("nothing was changed: {}", .0.join("; "))]
    Corrected(Vec<String>),
    #[error("{UNCHANGED} {0}")]
    Obstacle(String),

    #[error("an attribute needs a name")]
    NamelessAttribute,
    #[error("'{pattern}' is not a valid regular expression: {error}")]
    BadPattern { pattern: String, error: String },
    #[error("'{0}' can't be the name of a ticket: {RULE}")]
    BadTicketName(String),
    #[error("'{0}' can't be the name of a ticket's attribute: {why}", why = if .0 == "id" { "that name is reserved for the ticket's own id" } else { RULE })]
    BadTicketAttribute(String),
    #[error("'{value}' is not a valid value for {name}; use true or false")]
    NotBoolean { name: String, value: String },
    #[error("two nodes are called {name}, with the ids '{}' and '{}'", ids[0], ids[1])]
    DuplicateNode { name: String, ids: [String; 2] },
    #[error("node '{name}' has the id {id}, which belongs to {owner}")]
    ForeignNodeId { name: String, id: String, owner: String },
    #[error(
        "node '{name}' can't be part of this cluster: corosync's list of nodes has only {}; add the node to corosync.conf first, or \
         leave it out",
        listed.join(", ")
    )]
    UnlistedNode { name: String, listed: Vec<String> },
    #[error(
        "{node} is a node of the bundle {bundle}, and maintenance of that node would not keep the cluster from stopping its \
         container. Put the bundle into maintenance instead: pengine resource maintenance {bundle} on"
    )]
    MaintenanceOfBundleNode { node: String, bundle: String },

    #[error("'{0}' has no promoted role: it is not a promotable clone or bundle, nor a part of one")]
    NotPromotable(String),
    #[error("{node} is the node inside a container of {bundle}. Name the cluster node that should run the container")]
    MoveIntoContainer { node: String, bundle: String },
    #[error(
        "the primary of {bundle} runs in a container. Instead of {node}, name the node inside a container ({bundle}-0, {bundle}-1 \
         and so on); 'pengine status' shows which cluster node hosts each container"
    )]
    PrimaryOnHost { node: String, bundle: String },
    #[error("'{0}' runs nowhere, so there is no node to move it from; name a node")]
    MoveFromNowhere(String),
    #[error("'{resource}' runs on several nodes ({}); to take it off one of them, run 'pengine resource ban {resource} NODE'", nodes.join(", "))]
    MoveFromSeveral { resource: String, nodes: Vec<String> },
    #[error("{UNCHANGED} the promotion has failed on {node}; fix the cause, and run '{cleanup}'")]
    FailedPromotion { node: String, cleanup: Remedy },
    #[error(
        "{UNCHANGED} {resource} has no promotion score on {node}, or a negative one; the data there may be outdated. --force adds \
         the constraint anyway, but the agent's score may still prevent the promotion"
    )]
    NoPromotionScore { resource: String, node: String },
    #[error(
        "{UNCHANGED} the move would stop {0}, and {0} could not start again while it, or a resource that it depends on, is blocked \
         or unmanaged. The status shows such resources. On the command line, --force makes the move anyway"
    )]
    StuckMove(String),

    #[error("without quorum '{0}' would stop, and could not start again")]
    RestartWithoutQuorum(String),
    #[error("the cluster can't restart '{0}' while it is unmanaged, blocked by a failure, or in maintenance")]
    RestartOfUnmanaged(String),
    #[error(
        "the cluster can't restart '{resource}' on {node}, because {}{}",
        hindrance_text(resource, hindrance),
        if *has_others { "; restart the other instances individually" } else { "" }
    )]
    RestartOfHeld { resource: String, node: String, hindrance: Box<Hindrance>, has_others: bool },
    #[error("{resource} runs in a container or virtual machine on {node}. Name that guest node instead; the status shows it")]
    RunsInGuest { resource: String, node: String },
    #[error("{resource} does not run on {node}")]
    NotRunning { resource: String, node: String },
    #[error("{UNCHANGED} the restart would get stuck: {0}")]
    BlockedRestart(Box<Issue>),
    #[error("{UNCHANGED} {0} would not be restarted; the cluster would {1} instead. Stop the resource and then start it")]
    ReplacedRestart(String, Box<Work>),
    #[error("{UNCHANGED} the restart would get stuck; the status shows what keeps {0} running")]
    StuckRestart(String),

    #[error(
        "'{0}' can't be refreshed without quorum. It would appear stopped until it is probed again, and the probes may have to wait \
         for a lost node, so resources that depend on it could be stopped. Wait until quorum is back"
    )]
    RefreshWithoutQuorum(String),
    #[error(
        "{0} is lost, and its operation history is the only record of what may still be running there; wait until {0} is fenced"
    )]
    RefreshOnLostNode(String),
    #[error(
        "{0} is about to be fenced, so it can't be probed, and its operation history is the only record of what is running there"
    )]
    RefreshBeforeFencing(String),
    #[error("{0} is migrating; refresh it after the migration has finished")]
    RefreshInMigration(String),
    #[error(
        "no primitive '{resource}' runs on {node}. Only a primitive that the cluster considers running on that node can be marked as \
         failed"
    )]
    NothingToFail { resource: String, node: String },

    #[error("{0}")]
    Unstoppable(Unstoppable),
    #[error("{0}")]
    Stuck(StuckRemoval),
    /// A rehearsal has shown that. The hindrance belongs to the primitive beside it.
    #[error(
        "{} would not stop{}. Nothing was changed. To remove it anyway, set its target-role to Stopped first, and then use --force",
        names(primitives),
        cause.as_ref().map_or_else(String::new, |cause| format!(", because {}", hindrance_text(&cause.0, &cause.1)))
    )]
    WouldNotStop { primitives: BTreeSet<String>, cause: Option<Box<(String, Hindrance)>> },
    #[error(
        "{primitive} has failed on {node} and is blocked. Removing it also removes its on-fail=block, so {node} would be fenced. \
         Stop {primitive} by hand, run 'pengine resource cleanup {primitive}', and then remove the resource"
    )]
    RemovalFences { primitive: String, node: String },
    #[error(
        "{UNCHANGED} {} may be running on {node}, and the cluster can't stop anything there now. If {node} were removed, the cluster \
         would start a second copy elsewhere. First end any maintenance, or have {node} fenced. If {node} is off, run 'pengine node \
         confirm-off {node}'",
        names(primitives)
    )]
    RemovalOfBusyRemote { node: String, primitives: Vec<String> },

    #[error("nodes can't be fenced, because fencing is disabled in the configuration (fencing-enabled)")]
    FencingDisabled,
    #[error("nodes can't be fenced without quorum")]
    FencingWithoutQuorum,
    #[error(
        "{0} is a guest or bundle node, and has no fence device. To reset it, restart its virtual machine's resource, or ban its \
         bundle from the container's host and then clear the ban"
    )]
    UnfenceableGuest(String),
    #[error(
        "the cluster already treats {0} as off, for example after fencing or a graceful shutdown, so there is nothing to fence"
    )]
    AlreadyOff(String),
    #[error("{0} is not off. It is an online member of the cluster")]
    NotOff(String),
    #[error("{node} could not be {}: {reason}", if *unfences { "unfenced" } else { "fenced" })]
    FailedFencing { node: String, unfences: bool, reason: String },
    #[error("this shutdown request did not come from a remote node; only the daemon of a remote node may send one")]
    ShutdownOfNoRemote,
    #[error("{0} is in maintenance, so its services keep running")]
    ShutdownInMaintenance(String),
}

/// Why a change that is saved now may be lost later.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Risk {
    #[error(
        "a lost node is not fenced yet. If it is still running, it may fence this node, and the change would be lost. Repair \
         fencing, or run 'pengine node confirm-off' if you are certain that the node is powered off, or use --force and accept that \
         the change may be lost"
    )]
    Contested,
    #[error(
        "pengined runs on only {online} of {all} nodes, so the configuration of the others could replace this one later. Start \
         pengined on more nodes, or use --force and accept that the change may be lost"
    )]
    TooFewDaemons { online: usize, all: usize },
}

fn names<'n>(all: impl IntoIterator<Item = &'n String>) -> String {
    short_list(all.into_iter().map(String::as_str))
}

impl From<Risk> for Rejection {
    fn from(risk: Risk) -> Self {
        Refusal::NotSaved { reason: risk.to_string(), may_return: false }.into()
    }
}

impl From<CibError> for Rejection {
    fn from(error: CibError) -> Self {
        Self::Mistake(error.to_string())
    }
}

impl From<Unstorable> for Rejection {
    fn from(problem: Unstorable) -> Self {
        Self::Mistake(problem.to_string())
    }
}

impl From<Rejection> for Refusal {
    fn from(rejection: Rejection) -> Self {
        match rejection {
            Rejection::General(refusal) => refusal,
            other => Self::Invalid { reason: other.to_string() },
        }
    }
}
