//! The words for issues and remedies.

use std::fmt;

use pengine::cib::TimeZone;
use pengine::readiness::Unready;
use pengine::report::lists::with_verb;
use pengine::report::operation_name;
use pengine::wanted::{Duplicate, Hindrance, Restraint, Shortfall, Wanted};
use pengine::{Objection, pengine_command};
use pengine_control::{FailedFencing, Failure};

use super::failures::reason_of;
use super::{Absence, Aftermath, Issue, IssueKind, Remedy, Verdict};

/// Where the repair of a former primary is described.
pub(crate) const REPAIR_GUIDE: &str = "the manual's guide \"A PostgreSQL cluster\" (/usr/share/doc/pengine/docs/database.md)";

impl Issue {
    /// Why it is so. The text is empty if that is not known.
    #[must_use]
    pub fn cause(&self) -> String {
        match &self.what {
            _ if !self.explanation.is_empty() => self.explanation.clone(),
            IssueKind::FailedFencing { failure, .. } => {
                failure.devices.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")
            }
            IssueKind::NoFenceDevice { down } if !down.is_empty() => format!("until then, {} can't start", list(down)),
            IssueKind::DisabledFenceDevices { devices, .. } => match devices.as_slice() {
                [device] => format!("the fence device {device} is disabled (target-role=Stopped)"),
                _ => format!("the fence devices {} are disabled (target-role=Stopped)", list(devices)),
            },
            IssueKind::Unmet(Shortfall { resource, wanted: Wanted::Correction(_, Objection::Parameters), hindrance }) => {
                format!("its parameters have changed, and {}", hindrance_text(resource, hindrance))
            }
            IssueKind::Unmet(shortfall) => hindrance_text(&shortfall.resource, &shortfall.hindrance),
            IssueKind::Failed { failure, .. } | IssueKind::RepeatedActions { failure: Some(failure), .. } => {
                reason_of(failure).to_owned()
            }
            IssueKind::Unusable { reason: text, .. }
            | IssueKind::AbsentRemote { reason: text, .. }
            | IssueKind::UnsavedConfiguration { error: text, .. }
            | IssueKind::FailedAlert { error: text, .. } => text.clone(),
            IssueKind::NoFailover { banned_from, .. } => {
                format!("a constraint from a move or ban command keeps it from running on {}", list(banned_from))
            }
            IssueKind::PassedOver { nodes, .. } => format!("the promotion has failed on {}", list(nodes)),
            IssueKind::NoCandidate { outdated, offline, out_of_service, unready, .. } => {
                let reasons = [
                    (outdated, "has a negative promotion score or none", "have negative promotion scores or none"),
                    (offline, "is offline", "are offline"),
                    (out_of_service, "is in standby or maintenance", "are in standby or maintenance"),
                    (
                        unready,
                        "can't run a resource that has to follow the primary",
                        "can't run resources that have to follow the primary",
                    ),
                ];
                let reasons = reasons.into_iter().filter(|(nodes, ..)| !nodes.is_empty());
                let texts = reasons
                    .map(|(nodes, one, several)| with_verb(&Vec::from_iter(nodes.iter().map(String::as_str)), one, several));
                Vec::from_iter(texts).join(", and ")
            }
            IssueKind::UnfitReplica { .. } if self.level == super::Level::Note => "it may still be catching up".to_owned(),
            IssueKind::UnfitReplica { .. } => {
                "its promotion score is negative or missing, so it probably doesn't replicate".to_owned()
            }
            IssueKind::UselessWatchdogs(watchdogs) => watchdogs.obstacle.to_string(),
            IssueKind::Unready(unready) => unready.gap.to_string(),
            IssueKind::Votes(trouble) => trouble.cause(),
            IssueKind::Reported(problem) => problem.cause.clone(),
            _ => String::new(),
        }
    }

    /// What to do in preference to the remedy, if that is only a way around the issue, and the words that introduce the remedy then.
    #[must_use]
    pub fn better_remedy(&self) -> Option<(&'static str, &'static str)> {
        const ADD_DEVICE: &str = "add a fence device. 'pengine agent list stonith' lists the agents, and 'pengine agent show AGENT' has a sample command";
        (matches!(self.what, IssueKind::NoFenceDevice { .. }) && self.remedy.is_some())
            .then_some((ADD_DEVICE, "or, only for a test"))
    }
}

impl Verdict {
    /// The note that people must not overlook in a cluster without problems, as a sentence.
    #[must_use]
    pub fn caveat(&self) -> Option<String> {
        let subjects = |is_meant: fn(&IssueKind) -> bool| {
            Some(Vec::from_iter(self.notes().filter(|note| is_meant(&note.what)).map(Issue::subject)))
                .filter(|all| !all.is_empty())
        };
        if subjects(|what| *what == IssueKind::ClusterMaintenance).is_some() {
            return Some("The cluster is in maintenance, so it would not recover from a failure.".to_owned());
        }
        if subjects(|what| *what == IssueKind::ClusterStopped).is_some() {
            return Some("All resources are kept stopped until 'pengine cluster start'.".to_owned());
        }
        if subjects(|what| *what == IssueKind::AllStopped).is_some() {
            return Some("All resources are kept stopped (stop-all-resources).".to_owned());
        }
        if let Some(resources) = subjects(|what| matches!(what, IssueKind::NoCandidate { .. })) {
            return Some(with_verb(&resources, "has no replica that could take over.", "have no replicas that could take over."));
        }
        let awaits = |what: &IssueKind| {
            matches!(what, IssueKind::Unmet(Shortfall { wanted: Wanted::Start(_), hindrance: Hindrance::Awaits(_), .. }))
        };
        if let Some(resources) = subjects(awaits) {
            return Some(with_verb(&resources, "waits for a resource that doesn't run.", "wait for resources that don't run."));
        }
        let of_resources = self.notes().flat_map(|note| match &note.what {
            IssueKind::Unmanaged { resources, in_maintenance: true } => &resources[..],
            IssueKind::NodeMaintenance { node } => std::slice::from_ref(node),
            _ => &[],
        });
        let names = Vec::from_iter(of_resources.map(String::as_str));
        (!names.is_empty()).then(|| with_verb(&names, "is in maintenance.", "are in maintenance."))
    }
}

/// What is wrong, and why.
impl fmt::Display for Issue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let cause = self.cause();
        match &self.what {
            _ if cause.is_empty() => self.what.fmt(out),
            // These end with advice, which the cause must not seem to continue.
            IssueKind::Failed { aftermath: Aftermath::Blocked, .. }
            | IssueKind::FailedFencing { .. }
            | IssueKind::UncleanNode { is_being_fenced: false, .. }
            | IssueKind::NoFenceDevice { .. }
            | IssueKind::Unusable { is_not_installed: true, .. } => write!(out, "{}. The reported cause is: {cause}", self.what),
            what => write!(out, "{what}: {cause}"),
        }
    }
}

impl IssueKind {
    /// The text without the command that some notes end with, because an embedding program has no command line.
    pub(crate) fn fact(&self) -> String {
        match self {
            Self::LeftoverMove(found) => format!("{} is still in force", found.name()),
            Self::BannedByFailCount { resource, node } => {
                format!("{resource} is banned from {node} because of earlier failures there")
            }
            other => other.to_string(),
        }
    }
}

impl fmt::Display for IssueKind {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&match self {
            Self::Duplicate(Duplicate { resource, nodes, is_promoted }) => {
                let state = if *is_promoted { "promoted" } else { "active" };
                format!("{resource} is {state} on several nodes at once ({}), which can corrupt its data", list(nodes))
            }
            Self::NoQuorum { is_ignored: true } => {
                "this partition has no quorum, but keeps managing resources, because no-quorum-policy is ignore".to_owned()
            }
            Self::NoQuorum { .. } => "this partition has no quorum, so it can't fence nodes or take over resources".to_owned(),
            Self::AwaitedDaemon { node } => {
                format!(
                    "the daemon of {node} has exited; the cluster waits for its restart, and treats the node as lost \
                     if it doesn't restart in time"
                )
            }
            Self::UncleanNode { node, is_being_fenced: true } => format!("{node} is being fenced"),
            Self::UncleanNode { node, .. } => {
                format!(
                    "the state of {node} is unknown until it is fenced. Confirm the fencing manually only if you are \
                     certain that the node is powered off"
                )
            }
            Self::DueFencing { node } => format!("{node} is online, but has to be fenced, and the fencing has not started yet"),
            Self::FencingCostsQuorum { node } => {
                format!("the cluster loses quorum when {node} is fenced, and by default it then stops all resources")
            }
            Self::FailedFencing { failure, is_forecast: true, .. } => {
                format!("{} has to be fenced, and the fencing is expected to fail", failure.node)
            }
            Self::FailedFencing { failure: FailedFencing { node, attempts, .. }, is_online, .. } => {
                let advice = if *is_online {
                    ""
                } else {
                    ". Fix the fencing, or confirm it manually if you are certain that the node is powered off"
                };
                format!("{node} has to be fenced, and {} failed{advice}", last_attempts(*attempts))
            }
            Self::NoFenceDevice { .. } => {
                "no resource starts or stops, because fencing is enabled and there is no fence device. Configure one, or disable fencing if no data can be lost"
                    .to_owned()
            }
            Self::LeftoverMove(found) => {
                let clear = pengine_command(&["resource", "clear", found.resource().unwrap_or_default()]);
                format!("{}; '{clear}' removes its constraint", self.fact())
            }
            Self::RefusedMigration { resource, targets } => {
                format!("the live migration of {resource} to {} was refused, so it still runs on its source", list(targets))
            }
            Self::Replicas(issue) => issue.to_string(),
            Self::KeptPlace(place) => place.to_string(),
            Self::Unready(Unready { resource, node, .. }) => format!("{node} can't run {resource}, so a failover to {node} would fail"),
            Self::Votes(trouble) => trouble.to_string(),
            Self::Cordoned { node } => format!("{node} is cordoned, so it gets no new resources"),
            Self::Unmoved { resource, node } => {
                format!("{resource} was told to move to {node}, but stays where it is: it has no room there, or a mandatory constraint or an infinite stickiness prevents it")
            }
            Self::FailedPromotion { resource, node } => {
                format!("a promotion of {resource} has failed on {node}, so there can be no switchover to that node until a cleanup")
            }
            Self::DisabledFenceDevices { nodes, .. } | Self::Unfenceable { nodes } => {
                format!("{} can't be fenced, so resources there would not fail over", list(nodes))
            }
            Self::Unmet(shortfall) => shortfall_text(shortfall),
            Self::Failed { failure, aftermath } => failure_text(failure, *aftermath),
            Self::Faulty { resource, is_blocked: false, .. } => format!("{resource} failed"),
            Self::Faulty { resource, is_on_several: true, .. } => {
                format!("{resource} is blocked, because it is active on several nodes. Stop it by hand on all but one, and then clean up")
            }
            Self::Faulty { resource, .. } => format!("{resource} is blocked until you fix the cause and clean up the resource"),
            Self::Unusable { resource, node, is_not_installed: true, .. } => {
                format!(
                    "{resource} can't run on {node}. Install what is missing there, or correct its settings, and then clean up"
                )
            }
            Self::Unusable { resource, node, .. } => format!("{resource} can't run on {node}, because the agent rejects its parameters there"),
            Self::RepeatedActions { resource, .. } => {
                format!("{resource} keeps restarting, so the cluster now pauses between the attempts")
            }
            Self::Unsupported { resource, reason } => format!("{resource} is left alone: {reason}"),
            Self::MissingNode { node, absence } => format!("{node} {}", absence_text(*absence)),
            Self::LeftRunning { node, is_remote: true } => format!(
                "{node} is disconnected with unmanaged resources running. When they are managed again, the cluster tries to reconnect, \
                 and fences {node} if that fails. It does not reconnect if {node} is meant to be stopped"
            ),
            Self::AbsentRemote { node, was_fenced: true, .. } => {
                format!("the remote node {node} was fenced, and the cluster has not been able to reconnect")
            }
            Self::AbsentRemote { node, .. } => {
                format!("the remote node {node} has shut down, and the cluster tries to reconnect about every five minutes")
            }
            Self::UnconnectedRemote { node } => format!(
                "the remote node {node} is not connected, and may be running resources. When the maintenance ends, the cluster connects, \
                 and fences {node} if that fails"
            ),
            Self::LeftRunning { node, .. } => {
                format!("{node} has left the cluster with unmanaged resources running. It is fenced as soon as they are managed again")
            }
            Self::NoFailover { resource, .. } => format!("{resource} has no node to fail over to"),
            Self::NoCandidate { resource, .. } => format!("no replica of {resource} can take over now"),
            Self::UnfitReplica { resource, node } => format!("the replica of {resource} on {node} can't take over"),
            Self::BlockedPrimary { resource, node } => format!("the primary of {resource} on {node} can't serve its clients"),
            Self::ImpairedPrimary { resource, node } => format!("the primary of {resource} on {node} needs attention"),
            Self::AgentNote { resource, node, text } => format!("{resource} on {node}: {text}"),
            Self::LaggingReplica { resource, node, bytes } => {
                format!("the replica of {resource} on {node} is {} MB behind the primary", bytes >> 20)
            }
            Self::FencingLoop { node, resource, times, is_switched_off } => {
                let end = if *is_switched_off { ". The cluster has switched it off" } else { "" };
                format!("{node} is in a fencing loop: it was fenced {times} times in a row, because {resource} fails to stop there{end}")
            }
            Self::BannedByFailCount { resource, node } => {
                let cleanup = pengine_command(&["resource", "cleanup", resource, node]);
                format!("{}. Once their cause is fixed, run '{cleanup}'", self.fact())
            }
            Self::MayNeedRepair { resource, node } => format!(
                "if {resource} was the primary on {node}, a cleanup alone is not enough. The repair depends on whether another node is \
                 the primary now. Follow {REPAIR_GUIDE}"
            ),
            Self::PassedOver { resource, nodes } => {
                format!(
                    "the primary of {resource} doesn't move, although {0} is preferred; clean up the failure to retry the promotion on {0}",
                    list(nodes)
                )
            }
            Self::UselessWatchdogs(watchdogs) => watchdogs.summary(),
            Self::UnsavedConfiguration { node, .. } => format!("{node} can't save the configuration, and has it only in memory"),
            Self::CannotLeave { node } => format!("{node} can't shut down, because its resources can't be stopped"),
            Self::FailedAlert { alert, node, .. } => {
                format!("the alert {alert} has failed on {node}, so its recipients may have missed events")
            }
            Self::UnheededOption { name, instead } => format!("the option {name} has no effect: {instead}"),
            Self::Probing => "the cluster is still probing, so a resource that is shown as stopped may be running".to_owned(),
            Self::AllStopped => "stop-all-resources is on, so the cluster keeps all resources stopped".to_owned(),
            Self::Rolling { node, origin } => {
                format!("a roll is working on {node}, or has stopped there. It was last run on {origin}; 'pengine cluster roll' on any node continues it, and --abandon gives it up")
            }
            Self::ClusterMaintenance => {
                "the cluster is in maintenance, so it doesn't start, stop or recover any resource".to_owned()
            }
            Self::ClusterStopped => "the resources are kept stopped, as after 'pengine cluster stop' or a restore".to_owned(),
            Self::NodeMaintenance { node } => format!("{node} is in maintenance, so the cluster doesn't manage its resources"),
            Self::BundleNodeMaintenance { node, bundle } => format!(
                "the bundle node {node} is in maintenance, but that doesn't keep the cluster from stopping its container, or from starting the container and its resource. \
                 The state that is shown for the resource in that container may be out of date. End the maintenance of {node}, and \
                 put the bundle {bundle} into maintenance instead"
            ),
            Self::Unmanaged { resources, in_maintenance } => {
                let verb = if resources.len() == 1 { "is" } else { "are" };
                let state = if *in_maintenance { "in maintenance" } else { "unmanaged" };
                format!("{} {verb} {state}, and will not be recovered after a failure", list(resources))
            }
            Self::FencingDisabled => "fencing is disabled, so a split brain could run a resource on two nodes at once".to_owned(),
            // The status shows no remedies of notes.
            Self::ConfigurationSetAside { node, file } => format!(
                "the configuration of {node} was set aside when the nodes met, so some of its changes are not in effect. To see the \
                 difference, run '{}' on {node}. Repeat the changes that you still need, and then dismiss this note with '{}'",
                pengine_command(&["configure", "diff", "--file", file]),
                pengine_command(&["node", "attribute", "delete", node, super::SET_ASIDE]),
            ),
            Self::DamagedConfiguration => "the newest saved configuration was damaged, so the cluster uses an earlier one, and has put \
                itself into maintenance. The last changes are lost, perhaps the stop of a resource; the daemon's log names the damaged \
                file. Repeat those changes, and then end the maintenance"
                .to_owned(),
            Self::UnacknowledgedChange { node, change } => format!(
                "pengined on {node} ended while it was saving change {change}, and never acknowledged it. That change may be in effect \
                 even if its command has failed. Check it with '{}', and then dismiss this problem with '{}'",
                pengine_command(&["configure", "diff", change]),
                pengine_command(&["node", "attribute", "delete", node, super::UNACKNOWLEDGED]),
            ),
            Self::RecentFencing { node, at, offset_s, is_confirmed } => {
                let time = TimeZone::default().format(at.saturating_add(i64::from(*offset_s)), "%F %T");
                if *is_confirmed {
                    format!("an administrator confirmed at {time} that {node} was off")
                } else {
                    format!("{node} was fenced at {time}")
                }
            }
            Self::MissingTicket { resource } => format!("{resource} needs a ticket that is not granted to this site, or is in \
                standby"),
            Self::Reported(problem) => problem.text.clone(),
        })
    }
}

fn absence_text(absence: Absence) -> &'static str {
    match absence {
        Absence::Unlisted => {
            "is configured, but is not in corosync's list of nodes: add it there, or remove it from the configuration"
        }
        Absence::NeverSeen => "is configured, but has never joined. Start pengined on it, or remove it from the configuration",
        Absence::NotJoined => "has not joined the cluster",
    }
}

fn failure_text(Failure { resource, node, operation, .. }: &Failure, aftermath: Aftermath) -> String {
    let operation = operation_name(operation);
    let now = match aftermath {
        Aftermath::Degraded => {
            return format!("{resource} runs on {node}, but its agent reports that it is degraded and might fail soon");
        }
        Aftermath::Blocked => {
            return format!("{resource} is blocked, because its {operation} on {node} failed. Fix the cause, and then clean up");
        }
        Aftermath::Ignored => "the failure is ignored".to_owned(),
        Aftermath::NotPromoted => format!("{resource} is promoted nowhere"),
        Aftermath::Recovering => format!("{resource} is being recovered"),
        Aftermath::Recovered => format!("{resource} now runs again"),
        Aftermath::RunsElsewhere => format!("{resource} runs only on other nodes"),
        Aftermath::NotRecovered => format!("{resource} has not recovered"),
        Aftermath::Unknown => format!("the state of {resource} is unknown"),
        Aftermath::Down => format!("{resource} does not run"),
    };
    format!("the {operation} of {resource} failed on {node}; {now}")
}

fn shortfall_text(Shortfall { resource, wanted, hindrance }: &Shortfall) -> String {
    let should = |what: &str, node: &str| match hindrance {
        Hindrance::Postponed => format!("{resource} is going to {what} {node}"),
        _ => format!("{resource} should {what} {node}, but can't"),
    };
    let is_behind_failure = matches!(hindrance, Hindrance::Held(_, Restraint::Failure));
    let although = |node: &str, why: &str| format!("{resource} still runs on {node}, although {why}");
    match wanted {
        Wanted::Running if *hindrance == Hindrance::NoNode => {
            format!("{resource} is not running, because there is no node where it can start")
        }
        Wanted::Running => format!("{resource} does not run"),
        Wanted::Primary => format!("{resource} has no primary"),
        Wanted::Recovery(node) => format!("the state of {resource} on {node} is unknown, and it may be down"),
        Wanted::Start(node) => should("start on", node),
        Wanted::Stop(node) => should("stop on", node),
        Wanted::Restart(node) | Wanted::Correction(node, Objection::Parameters) => should("restart on", node),
        // The failure itself may be the only reason for the move or the demotion.
        Wanted::Move(node) if is_behind_failure => format!("{resource} can't be moved away from {node}"),
        Wanted::Demotion(node) if is_behind_failure => {
            format!("{resource} can't be demoted on {node}")
        }
        Wanted::Move(node) => should("move away from", node),
        Wanted::Promotion(node) => should("be promoted on", node),
        Wanted::Demotion(node) => should("be demoted on", node),
        // After a failure, nobody knows whether it still runs.
        Wanted::Correction(node, _) if matches!(hindrance, Hindrance::Held(_, Restraint::Failure)) => should("stop on", node),
        Wanted::Correction(node, Objection::TargetRole) => although(node, "its target-role is Stopped"),
        Wanted::Correction(node, Objection::Standby) => although(node, "that node is in standby"),
        Wanted::Correction(node, Objection::Ban) => although(node, "a constraint bans it from that node"),
        Wanted::Correction(node, Objection::Ticket) => although(node, "it needs a ticket that this site no longer holds"),
    }
}

/// Why something doesn't happen to a resource, as a clause that can follow "because". It is empty where only `explain` knows more.
#[must_use]
pub fn hindrance_text(resource: &str, hindrance: &Hindrance) -> String {
    match hindrance {
        Hindrance::NoNode => String::new(),
        Hindrance::NoPromotionScore(of) if of == resource => "its agent has set no promotion score".to_owned(),
        Hindrance::NoPromotionScore(of) => format!("it needs the primary of {of}, whose agent has set no promotion score"),
        Hindrance::LastPrimary(awaited) => awaited.to_string(),
        Hindrance::Awaits(other) => format!("it waits for {other}, which does not run"),
        Hindrance::Held(_, Restraint::NodeMaintenance(node)) if node == resource => {
            format!("the cluster doesn't connect to {node} while that node is in maintenance")
        }
        Hindrance::Held(by, restraint) if by == resource => format!("it {}", restraint_text(restraint)),
        Hindrance::Held(by, restraint) => format!("it is held up by {by}, which {}", restraint_text(restraint)),
        Hindrance::Fencing(nodes) => format!("it waits for the fencing of {}", list(nodes)),
        Hindrance::AwaitedDaemons(nodes) => format!("the cluster is waiting for pengined to restart on {}", list(nodes)),
        Hindrance::PendingNodes(nodes) => {
            format!(
                "it may be running on {}, so the cluster waits until pengined starts there or the node is fenced",
                list(nodes)
            )
        }
        Hindrance::NoQuorum => "this partition has no quorum".to_owned(),
        Hindrance::NoFenceDevice => "fencing is enabled, and there is no fence device".to_owned(),
        Hindrance::Postponed => "the cluster has postponed the action until the next transition".to_owned(),
        Hindrance::Ordering => "it has to wait for another action, which can't run".to_owned(),
    }
}

fn restraint_text(restraint: &Restraint) -> &'static str {
    match restraint {
        Restraint::Failure => "has failed",
        Restraint::SeveralNodes => "is blocked by multiple-active=block",
        Restraint::Frozen => "is frozen because its ticket was lost (loss-policy=freeze)",
        Restraint::ClusterMaintenance | Restraint::Maintenance(_) => "is in maintenance",
        Restraint::NodeMaintenance(_) => "is on a node in maintenance",
        Restraint::Unmanaged(_) => "is unmanaged",
    }
}

impl fmt::Display for Remedy {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&match self {
            Self::DeleteNode { node } => pengine_command(&["configure", "delete", node]),
            Self::Explain { resource } => pengine_command(&["explain", resource]),
            Self::ShowHistory { node } => pengine_command(&["history", "--node", node]),
            Self::AddFenceDevice { node } => {
                format!("add a fence device for {node}; 'pengine audit' says why the present ones can't fence it")
            }
            Self::RepairUnprobed { resource, node } => {
                let id = format!("repair-{resource}");
                let ban = pengine_command(&["configure", "location", &id, resource, "resource-discovery=never", "-inf:", node]);
                format!("run '{ban}', boot {node}, repair {resource} there, and then delete that constraint")
            }
            Self::StartOrGiveUp(awaited) => awaited.advice(),
            Self::Uncordon { node } => pengine_command(&["node", "uncordon", node]),
            Self::Rebalance => pengine_command(&["resource", "rebalance"]),
            Self::StartCluster => pengine_command(&["cluster", "start"]),
            Self::ShowTickets => pengine_command(&["ticket", "list"]),
            Self::RestoreQuorum => "start the other nodes, or fix the network between them".to_owned(),
            Self::StartOrUnlist { node } => format!("start pengined on {node}, or remove the node from corosync's node list"),
            Self::StartBeforeManaging { node } => {
                format!("make sure that the daemon on {node} is running before you end the maintenance")
            }
            Self::ReachBeforeManaging { node } => format!(
                "make sure that the daemon on {node} runs and can be reached, and only then end the maintenance. If the \
                 maintenance was left by a failed 'pengine cluster adopt', don't end it yourself, but repeat that command \
                 on the node where you ran it"
            ),
            Self::RepairOrUnmanage => {
                "fix these resources, or unmanage them so that the daemon can shut down and leave them running".to_owned()
            }
            Self::FreeDisk { node } => {
                format!(
                    "free some space in the state directory of {node}, or repair its disk; the node then saves the \
                    configuration automatically"
                )
            }
            Self::RepairAlert => "repair the alert's program. This problem is cleared the next time the program \
                succeeds"
                .to_owned(),
            Self::Prepare(unready) => unready.remedy(),
            Self::RepairVotes(trouble) => trouble.remedy(),
            Self::RepairWatchdog(obstacle) => obstacle.remedy().to_owned(),
            Self::Reported(text) => text.clone(),
            change => change.measure().map(|measure| measure.instruction()).unwrap_or_default(),
        })
    }
}

/// "the last attempt" or "the last 3 attempts". A cleanup of the device resets the count, so there may have been more.
#[must_use]
pub fn last_attempts(count: u32) -> String {
    if count == 1 { "the last attempt".to_owned() } else { format!("the last {count} attempts") }
}

fn list(names: &[String]) -> String {
    short_list(names.iter().map(String::as_str))
}

/// The first names of a list, so that messages stay short.
pub fn short_list<'a>(names: impl Iterator<Item = &'a str>) -> String {
    const MAX_COUNT: usize = 10;
    let names: Vec<&str> = names.collect();
    match names.get(..MAX_COUNT) {
        _ if names.is_empty() => "none".to_owned(),
        Some(first) if names.len() > MAX_COUNT => format!("{}, … ({} in all)", first.join(", "), names.len()),
        _ => names.join(", "),
    }
}
