//! An issue of a cluster, as a value.

use pengine::careful::KeptPlace;
use pengine::fencing::UselessWatchdogs;
use pengine::outcome::Override;
use pengine::readiness::Unready;
use pengine::votes::VoteTrouble;
use pengine::wanted::{Duplicate, ReplicaIssue, Shortfall, Wanted};
use pengine_control::{FailedFencing, Failure, Problem, ProblemKind};
use serde::{Deserialize, Serialize};

use super::Remedy;

/// Something about a cluster that an administrator should know.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Issue {
    /// What it is.
    pub what: IssueKind,
    /// Whether it needs attention.
    pub level: Level,
    /// The causes that `explain` has found, in its words. Most kinds have their cause in them, and need none.
    pub explanation: String,
    /// What ends it.
    pub remedy: Option<Remedy>,
}

/// Whether an issue needs attention.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Level {
    /// It does.
    Problem,
    /// It does, but another problem already tells it, so it is not listed.
    Implied,
    /// Somebody has chosen it, or it is over.
    Note,
}

/// What an issue is.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum IssueKind {
    /// A resource runs, or is promoted, too often.
    Duplicate(Duplicate),
    NoQuorum {
        is_ignored: bool,
    },
    UncleanNode {
        node: String,
        is_being_fenced: bool,
    },
    /// An online node has to be fenced, and that has not begun.
    DueFencing {
        node: String,
    },
    /// An online node has to be fenced, and the others are too few for quorum.
    FencingCostsQuorum {
        node: String,
    },
    /// The daemon of a node has exited, and the cluster waits for the next one.
    AwaitedDaemon {
        node: String,
    },
    /// `is_forecast` if only a rehearsal has tried it.
    FailedFencing {
        failure: FailedFencing,
        is_online: bool,
        is_forecast: bool,
    },
    NoFenceDevice {
        down: Vec<String>,
    },
    /// Some nodes can't be fenced while these devices are stopped.
    DisabledFenceDevices {
        devices: Vec<String>,
        nodes: Vec<String>,
    },
    /// Something should happen to a resource, and doesn't.
    Unmet(Shortfall),
    /// The newest failure of a resource on a node.
    Failed {
        failure: Failure,
        aftermath: Aftermath,
    },
    /// A resource is failed or blocked, and its history has no failure.
    Faulty {
        resource: String,
        is_blocked: bool,
        is_on_several: bool,
    },
    /// A resource can't run on a node, however often it is tried.
    Unusable {
        resource: String,
        node: String,
        is_not_installed: bool,
        reason: String,
    },
    RepeatedActions {
        resource: String,
        failure: Option<Failure>,
    },
    Unsupported {
        resource: String,
        reason: String,
    },
    MissingNode {
        node: String,
        absence: Absence,
    },
    /// The daemon of a node has exited, and has left unmanaged resources running (NODE-36).
    LeftRunning {
        node: String,
        is_remote: bool,
    },
    /// A remote node has shut down or was fenced, and the attempts to connect have failed since.
    AbsentRemote {
        node: String,
        was_fenced: bool,
        reason: String,
    },
    /// The cluster is in maintenance, and has not connected to a remote node yet.
    UnconnectedRemote {
        node: String,
    },
    NoFailover {
        resource: String,
        banned_from: Vec<String>,
    },
    /// No replica could take over from the only primary. The agent doesn't offer those on the `outdated` nodes.
    NoCandidate {
        resource: String,
        outdated: Vec<String>,
        offline: Vec<String>,
        out_of_service: Vec<String>,
        /// The nodes that can't run what has to follow the primary.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        unready: Vec<String>,
    },
    /// A replica could not take over.
    UnfitReplica {
        resource: String,
        node: String,
    },
    /// The agent of a primary says that it can't serve, for example because commits wait for replicas.
    BlockedPrimary {
        resource: String,
        node: String,
    },
    /// The agent of a primary says that something else is wrong, for example that its disk is nearly full.
    ImpairedPrimary {
        resource: String,
        node: String,
    },
    /// What the agent of an instance wants an administrator to know.
    AgentNote {
        resource: String,
        node: String,
        text: String,
    },
    /// A replica has so much to replay.
    LaggingReplica {
        resource: String,
        node: String,
        bytes: u64,
    },
    /// A node was fenced so many times in a row, because the stop of one resource has failed.
    FencingLoop {
        node: String,
        resource: String,
        times: usize,
        is_switched_off: bool,
    },
    /// A fail count bans a resource from this node, and no failed operation shows that.
    BannedByFailCount {
        resource: String,
        node: String,
    },
    /// An instance has failed on this node, and its agent doesn't start it again if it was the primary.
    MayNeedRepair {
        resource: String,
        node: String,
    },
    /// A primary stays although these nodes are preferred, because promotions have failed there.
    PassedOver {
        resource: String,
        nodes: Vec<String>,
    },
    UselessWatchdogs(UselessWatchdogs),
    UnsavedConfiguration {
        node: String,
        error: String,
    },
    /// The configuration of a node had changes that the cluster's lacks, and is in this file on that node.
    ConfigurationSetAside {
        node: String,
        file: String,
    },
    CannotLeave {
        node: String,
    },
    FailedAlert {
        alert: String,
        node: String,
        error: String,
    },
    UnheededOption {
        name: String,
        instead: String,
    },
    /// The first probes have not ended.
    Probing,
    /// The option `stop-all-resources` is on.
    AllStopped,
    /// A roll that runs on `origin` works on a node, or has stopped there.
    Rolling {
        node: String,
        origin: String,
    },
    ClusterMaintenance,
    /// `pengine cluster stop` has stopped the resources, and keeps them stopped by a maintenance.
    ClusterStopped,
    NodeMaintenance {
        node: String,
    },
    /// A bundle node is in maintenance, but its container is managed.
    BundleNodeMaintenance {
        node: String,
        bundle: String,
    },
    Unmanaged {
        resources: Vec<String>,
        in_maintenance: bool,
    },
    FencingDisabled,
    RecentFencing {
        node: String,
        at: i64,
        /// How far the cluster's time zone was ahead of UTC then, in seconds.
        offset_s: i32,
        is_confirmed: bool,
    },
    MissingTicket {
        resource: String,
    },
    /// There are fence devices, but none that the other nodes can use against these.
    Unfenceable {
        nodes: Vec<String>,
    },
    /// A move or a ban has left its constraint.
    LeftoverMove(Override),
    /// Only an attribute remembers that a promotion has failed.
    FailedPromotion {
        resource: String,
        node: String,
    },
    /// Its live migrations to these nodes were refused.
    RefusedMigration {
        resource: String,
        targets: Vec<String>,
    },
    /// A move to this node has no effect.
    Unmoved {
        resource: String,
        node: String,
    },
    /// A daemon of another version has reported it in its own words.
    Reported(Problem),
    /// The cluster is in maintenance, because it runs with an earlier configuration in place of a damaged one.
    DamagedConfiguration,
    /// The daemon of a node has ended while it was saving the change with this number.
    UnacknowledgedChange {
        node: String,
        change: String,
    },
    /// Replicas are missing, are unevenly spread, or can't go on with a planned change.
    Replicas(ReplicaIssue),
    /// The cluster has ended a loop.
    KeptPlace(KeptPlace),
    Cordoned {
        node: String,
    },
    /// A node has found that it couldn't start a resource which may fail over to it.
    Unready(Unready),
    /// The cluster has quorum, but something is wrong with its votes.
    Votes(VoteTrouble),
}

/// What has become of a resource after a failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Aftermath {
    Degraded,
    Blocked,
    Ignored,
    NotPromoted,
    Recovering,
    Recovered,
    RunsElsewhere,
    NotRecovered,
    /// It was last active on a node that is lost.
    Unknown,
    Down,
}

/// Why a configured node is missing.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Absence {
    /// Corosync's list doesn't have it, so it can't come online.
    Unlisted,
    /// There is no such list, and it was never online.
    NeverSeen,
    /// It is in the list, and has not joined yet.
    NotJoined,
}

impl Issue {
    /// An issue that needs attention.
    #[must_use]
    pub fn problem(what: IssueKind, remedy: impl Into<Option<Remedy>>) -> Self {
        Self { what, level: Level::Problem, explanation: String::new(), remedy: remedy.into() }
    }

    /// An issue that is only good to know.
    #[must_use]
    pub fn note(what: IssueKind, remedy: impl Into<Option<Remedy>>) -> Self {
        Self { level: Level::Note, ..Self::problem(what, remedy) }
    }

    /// An issue that has only its sentences. Nodes and programs of all versions can read it.
    pub(crate) fn reported(problem: &Problem, is_note: bool) -> Self {
        let remedy = (!problem.remedy.is_empty()).then(|| Remedy::Reported(problem.remedy.clone()));
        let what = IssueKind::Reported(problem.clone());
        if is_note { Self::note(what, remedy) } else { Self::problem(what, remedy) }
    }

    /// Puts the issues together that say the same about different resources, such as all that wait for one fencing. Each group is
    /// where its first issue was.
    #[must_use]
    pub fn grouped<'i>(issues: impl IntoIterator<Item = &'i Self>) -> Vec<Vec<&'i Self>> {
        let mut groups: Vec<Vec<&Self>> = Vec::new();
        for issue in issues {
            match groups.iter_mut().find(|group| group[0].is_like(issue)) {
                Some(group) => group.push(issue),
                None => groups.push(vec![issue]),
            }
        }
        groups
    }

    /// The place in a list. Nodes that await fencing go by their names, because a file doesn't tell which attempts have failed.
    pub(super) fn rank(&self) -> (u8, ProblemKind, &str) {
        match self.what.urgency() {
            (group, ProblemKind::UncleanNode | ProblemKind::FailedFencing) => (group, ProblemKind::UncleanNode, self.subject()),
            (group, category) => (group, category, ""),
        }
    }

    fn is_like(&self, other: &Self) -> bool {
        let (Some(own), Some(others)) = (self.shortfall(), other.shortfall()) else { return false };
        // A remedy for one resource would seem to help all of them.
        let only_explains = |issue: &Self| matches!(issue.remedy, Some(Remedy::Explain { .. }));
        (&own.wanted, &own.hindrance, &self.explanation) == (&others.wanted, &others.hindrance, &other.explanation)
            && (self.remedy == other.remedy || (only_explains(self) && only_explains(other)))
    }

    /// What should happen and doesn't, if that is the issue.
    #[must_use]
    pub fn shortfall(&self) -> Option<&Shortfall> {
        if let IssueKind::Unmet(shortfall) = &self.what { Some(shortfall) } else { None }
    }

    /// The resource, node or option. It is empty for the whole cluster.
    #[must_use]
    pub fn subject(&self) -> &str {
        use IssueKind as Kind;
        match &self.what {
            Kind::Duplicate(Duplicate { resource, .. })
            | Kind::Unmet(Shortfall { resource, .. })
            | Kind::Failed { failure: Failure { resource, .. }, .. }
            | Kind::Faulty { resource, .. }
            | Kind::Unusable { resource, .. }
            | Kind::RepeatedActions { resource, .. }
            | Kind::Unsupported { resource, .. }
            | Kind::NoFailover { resource, .. }
            | Kind::NoCandidate { resource, .. }
            | Kind::UnfitReplica { resource, .. }
            | Kind::BlockedPrimary { resource, .. }
            | Kind::ImpairedPrimary { resource, .. }
            | Kind::AgentNote { resource, .. }
            | Kind::LaggingReplica { resource, .. }
            | Kind::BannedByFailCount { resource, .. }
            | Kind::MayNeedRepair { resource, .. }
            | Kind::PassedOver { resource, .. }
            | Kind::FailedPromotion { resource, .. }
            | Kind::RefusedMigration { resource, .. }
            | Kind::Unmoved { resource, .. }
            | Kind::KeptPlace(KeptPlace { resource, .. })
            | Kind::Replicas(ReplicaIssue { resource, .. })
            | Kind::Unready(Unready { resource, .. })
            | Kind::MissingTicket { resource } => resource,
            Kind::LeftoverMove(found) => found.resource().unwrap_or_default(),
            Kind::UncleanNode { node, .. }
            | Kind::FailedFencing { failure: FailedFencing { node, .. }, .. }
            | Kind::MissingNode { node, .. }
            | Kind::DueFencing { node }
            | Kind::FencingCostsQuorum { node }
            | Kind::AwaitedDaemon { node }
            | Kind::LeftRunning { node, .. }
            | Kind::AbsentRemote { node, .. }
            | Kind::UnconnectedRemote { node }
            | Kind::UnsavedConfiguration { node, .. }
            | Kind::ConfigurationSetAside { node, .. }
            | Kind::UnacknowledgedChange { node, .. }
            | Kind::Rolling { node, .. }
            | Kind::Cordoned { node }
            | Kind::CannotLeave { node }
            | Kind::FencingLoop { node, .. }
            | Kind::FailedAlert { node, .. }
            | Kind::NodeMaintenance { node }
            | Kind::BundleNodeMaintenance { node, .. }
            | Kind::RecentFencing { node, .. } => node,
            Kind::UnheededOption { name, .. } => name,
            Kind::Reported(problem) => &problem.subject,
            Kind::Unmanaged { resources, .. } => match resources.as_slice() {
                [only] => only,
                _ => "",
            },
            Kind::NoQuorum { .. }
            | Kind::NoFenceDevice { .. }
            | Kind::DisabledFenceDevices { .. }
            | Kind::Unfenceable { .. }
            | Kind::UselessWatchdogs(_)
            | Kind::Votes(_)
            | Kind::Probing
            | Kind::AllStopped
            | Kind::DamagedConfiguration
            | Kind::ClusterMaintenance
            | Kind::ClusterStopped
            | Kind::FencingDisabled => "",
        }
    }
}

impl IssueKind {
    /// The broad category, which daemons of all versions report.
    #[must_use]
    pub fn category(&self) -> ProblemKind {
        match self {
            Self::NoQuorum { .. } => ProblemKind::NoQuorum,
            Self::UncleanNode { .. } | Self::DueFencing { .. } | Self::AwaitedDaemon { .. } | Self::UnconnectedRemote { .. } => {
                ProblemKind::UncleanNode
            }
            Self::FailedFencing { .. } => ProblemKind::FailedFencing,
            Self::NoFenceDevice { .. } => ProblemKind::NoFenceDevice,
            Self::Unmet(unmet) if unmet.wanted.is_outage() && unmet.hindrance.is_of_placement() => ProblemKind::StoppedResource,
            Self::Unmet(_)
            | Self::Duplicate(_)
            | Self::Failed { aftermath: Aftermath::Blocked, .. }
            | Self::Faulty { is_blocked: true, .. } => ProblemKind::BlockedResource,
            Self::Unusable { is_not_installed: true, .. } => ProblemKind::NotInstalled,
            Self::Failed { .. } | Self::Faulty { .. } | Self::Unusable { .. } => ProblemKind::FailedResource,
            Self::RepeatedActions { .. } => ProblemKind::RepeatedActions,
            Self::Unsupported { .. } => ProblemKind::Unsupported,
            Self::MissingNode { .. } => ProblemKind::UnknownNode,
            Self::UnheededOption { .. } => ProblemKind::UnheededOption,
            Self::Reported(problem) => problem.kind,
            _ => ProblemKind::Other,
        }
    }

    /// The place in a list: danger to data, then what halts the whole cluster, then downtime, then all else.
    fn urgency(&self) -> (u8, ProblemKind) {
        let group = match self {
            Self::Duplicate(duplicate) => u8::from(!duplicate.is_promoted),
            // The problems that follow advise to end the maintenance, which would start what the lost change has stopped.
            Self::DamagedConfiguration => 1,
            Self::FencingCostsQuorum { .. } => 2,
            _ if self.category() <= ProblemKind::NoFenceDevice => 2,
            // A failure comes before the downtime of the resources that depend on it.
            Self::Failed { aftermath: Aftermath::Blocked | Aftermath::Down | Aftermath::NotPromoted, .. }
            | Self::Unusable { .. } => 3,
            Self::Unmet(Shortfall { wanted: Wanted::Running | Wanted::Primary | Wanted::Recovery(_), .. }) => 4,
            _ => 5,
        };
        (group, self.category())
    }
}
