//! Says what the input shows of the layers below the scheduler, and what helps there.

use super::chain::sentence;
use super::commands::{confirm_off, remove_node, run_by_hand};
use super::words::{names_text, pin_text};
use crate::agent::Reading;
use crate::analysis::explain::{Diagnosis, Fact, NodeDiagnosis, Observation, Tool, Wait};
use crate::analysis::fencing::MISSING_WATCHDOG;
use crate::cib::TimeZone;
use crate::read::history::matching::base_name;
use crate::report::passage::{Item, Passage, PassageKind};

/// How many nodes a list shows.
const SHOWN_NODES: usize = 8;

impl Observation {
    pub(in crate::report) fn passages(&self) -> Vec<Passage> {
        let meaning = |reading: &Option<&Reading>| {
            reading.map(|reading| Passage::new(PassageKind::Sequel, format!("{}.", reading.meaning)))
        };
        let (text, items, sequel) = match self {
            Self::NoCoordinator => {
                let text = "The cluster has no coordinator (DC): no node has joined it. So nothing is planned, started or fenced, and all nodes \
                    look unclean. That is normal in the first minute after a start. If it lasts, the fault is below the scheduler, usually \
                    in corosync.";
                (text.to_owned(), Vec::new(), None)
            }
            Self::Avoidable(loss) => (loss.to_string(), Vec::new(), None),
            Self::Replicas { resource, pin } => (format!("{}.", pin_text(resource, pin)), Vec::new(), None),
            Self::KeptPlace(place) => (format!("{place}."), Vec::new(), None),
            Self::ReplicaIssue(issue) => (format!("{issue}."), Vec::new(), None),
            Self::NoWatchdog => (format!("{}.", MISSING_WATCHDOG.meaning), Vec::new(), None),
            Self::WaitsForAll { absent, may_lack_two_node } => {
                let other_cause = if *may_lack_two_node {
                    " Without two_node or a quorum device, one of two nodes never has quorum."
                } else {
                    ""
                };
                let text = format!(
                    "The cluster has not seen {} since it started. The CIB can't tell a node that is down from one that runs, but is \
                     unreachable. Corosync probably waits until it has seen all nodes once (wait_for_all, which \
                     two_node switches on).{other_cause}",
                    names_text(absent)
                );
                (text, Vec::new(), None)
            }
            Self::Votes(trouble) => (sentence(&trouble.with_cause()), Vec::new(), None),
            Self::Unready(unready) => (format!("{unready}."), Vec::new(), None),
            Self::NoQuorumAlone => {
                let text = "One of two nodes keeps quorum only if corosync.conf sets two_node, or if it has the vote of a quorum device. With \
                    two_node, a node that has restarted corosync also waits until it has seen the other one (wait_for_all).";
                (text.to_owned(), Vec::new(), None)
            }
            Self::RefusesChanges => {
                let text = "Until the cluster has quorum again, a change of the configuration needs --force, and can be lost when the \
                    other nodes return.";
                (text.to_owned(), Vec::new(), None)
            }
            Self::LostToken { node, may_be_daemon: true } => {
                let text = format!(
                    "Either pengined has exited on {node} and has not returned in time, or corosync has had no answer from {node} within \
                     its token timeout, because it has crashed, or was reset, paused, overloaded or cut off from the cluster network."
                );
                (text, Vec::new(), None)
            }
            Self::LostToken { node, may_be_daemon: false } => {
                let text = format!(
                    "Corosync has had no answer from {node} within its token timeout. Either {node} has crashed or was reset, or it is \
                     still running, and was paused, overloaded or cut off from the cluster network."
                );
                (text, Vec::new(), None)
            }
            Self::Interrupted { node, resource, operation, reading } => {
                (format!("{node} was lost during the {operation} of {resource}."), Vec::new(), meaning(reading))
            }
            Self::NeverJoined { node, twin: Some(twin) } => {
                let text = format!(
                    "{node} has never been a member, and is probably a leftover: an earlier name of {twin}, which is online. Don't fence it."
                );
                (text, Vec::new(), None)
            }
            Self::FailedDevices { node, devices } => {
                let text = format!(
                    "The fencing of {node} will probably fail, because the start or the monitor of {} has failed.",
                    names_text(devices)
                );
                (text, Vec::new(), None)
            }
            Self::NeverJoined { node, twin: None } => {
                let text = format!(
                    "{node} has not been a member since the cluster started. If corosync.conf doesn't list it, it has no vote, and is only \
                     a leftover in the CIB."
                );
                (text, Vec::new(), None)
            }
            Self::AgentState { nodes, reading } => {
                let line = |(node, state): &(String, Vec<(String, String)>)| {
                    format!("{node}: {}", Vec::from_iter(state.iter().map(|(name, value)| format!("{name}={value}"))).join(", "))
                };
                (
                    "The agent keeps its state in these node attributes:".to_owned(),
                    nodes.iter().map(line).collect(),
                    meaning(reading),
                )
            }
            Self::UnfitReplicas { resource, nodes, alone } => {
                let text = format!(
                    "{resource} can't take over on {}, because its agent gives it no promotion score there, or a negative one.",
                    names_text(nodes)
                );
                let danger = alone.as_ref().map(|node| format!("If {node} fails, no other instance can be promoted."));
                (text, Vec::new(), danger.map(|text| Passage::new(PassageKind::Sequel, text)))
            }
            Self::Lever(lever) => (lever.text(), Vec::new(), None),
            Self::OnlyStorageFencing { devices } => {
                let text = format!(
                    "Fencing with {} only cuts a node off from the shared disks, and doesn't reboot it. The node stays on, and its \
                     cluster manager exits when it learns that it was fenced.",
                    names_text(devices)
                );
                (text, Vec::new(), None)
            }
            Self::KnownFailure { resource, reading } => {
                (format!("About the failure of {resource}: {}.", uncapitalized(reading.meaning)), Vec::new(), None)
            }
            Self::MigrationAtShutdown { resource, node } => {
                let text = format!(
                    "The migration of {resource} failed while {node} was shutting down. During a reboot, systemd stops the hypervisor's \
                     services and the guests at the same time as the cluster, unless the units are ordered. A longer timeout doesn't help then."
                );
                (text, Vec::new(), None)
            }
            Self::Fencers { targets, stopped } => fencers_text(targets, stopped.as_deref()),
        };
        let more = (items.len() > SHOWN_NODES).then(|| format!("and {} more nodes", items.len() - SHOWN_NODES));
        let items = items.into_iter().take(SHOWN_NODES).chain(more).map(Item::from).collect();
        [Passage { kind: PassageKind::Sentence, text, items }].into_iter().chain(sequel).collect()
    }

    pub(in crate::report) fn advice(&self, tool: Tool) -> Vec<String> {
        match self {
            Self::NoCoordinator => vec![
                "on each node, run 'corosync-quorumtool -s' and 'journalctl --boot --unit corosync'".to_owned(),
                "check that corosync.conf is the same on all nodes, lists each node under its name, and has a quorum section with \
                 'provider: corosync_votequorum'"
                    .to_owned(),
                "check that the nodes reach each other on corosync's ports (UDP 5405), and not by a loopback address".to_owned(),
            ],
            Self::Avoidable(_) | Self::Replicas { .. } | Self::KeptPlace(_) | Self::ReplicaIssue(_) | Self::Lever(_) => Vec::new(),
            Self::OnlyStorageFencing { .. } => {
                vec!["reboot a fenced node by hand. For an automatic reboot, add sbd, a watchdog or a power device".to_owned()]
            }
            Self::NoWatchdog => vec![MISSING_WATCHDOG.remedy.to_owned()],
            Self::WaitsForAll { absent, .. } => {
                let confirmations = Vec::from_iter(absent.iter().map(|node| confirm_off(tool, node))).join("; ");
                let absent = names_text(absent);
                vec![
                    if_unreachable(&absent),
                    format!("otherwise start the cluster on {absent}; 'corosync-quorumtool -s' shows the flag WaitForAll and the votes"),
                    format!(
                        "with that flag, and only after you have verified that the power of {absent} is off: corosync-cmapctl -s quorum.cancel_wait_for_all \
                         u8 1; {confirmations}"
                    ),
                ]
            }
            Self::RefusesChanges => Vec::new(),
            Self::Votes(trouble) => vec![trouble.remedy()],
            Self::Unready(unready) => vec![unready.remedy()],
            Self::NoQuorumAlone => {
                vec!["check the votes and flags with 'corosync-quorumtool -s'. For the future, set two_node: 1, or add a quorum device".to_owned()]
            }
            Self::LostToken { node, may_be_daemon: true } => vec![format!(
                "read 'journalctl --unit pengined --unit corosync' on {node} and on another node. If corosync has lost {node} while it was \
                 running, look for snapshots, backups and network faults, and raise the token timeout or add a second link"
            )],
            Self::LostToken { node, may_be_daemon: false } => vec![format!(
                "read the end of the log of {node} ('journalctl --boot -1' after a reset), and 'journalctl --unit corosync' on another node. If \
                 {node} was still running, look for snapshots, backups and network faults, and raise the token timeout or add a second link"
            )],
            Self::Interrupted { resource, reading: Some(reading), .. } => vec![format!("for {resource}, {}", reading.remedy)],
            Self::Interrupted { node, resource, operation, .. } => {
                vec![format!("if {node} is lost during the {operation} of {resource} again, find out what that agent does to the node")]
            }
            Self::NeverJoined { node, twin: Some(_) } => vec![format!("if corosync.conf doesn't list {node}: {}", remove_node(tool, node))],
            Self::FailedDevices { node, devices } => vec![
                format!("repair {}; 'pengine explain' shows the failures of a device", names_text(devices)),
                format!("only after you have verified that {node} is powered off: {}", confirm_off(tool, node)),
            ],
            Self::NeverJoined { node, twin: None } => vec![
                if_unreachable(node),
                format!("otherwise start the cluster on {node}, or if it is a leftover: {}", remove_node(tool, node)),
            ],
            Self::AgentState { reading, .. } => reading.iter().map(|reading| reading.remedy.to_owned()).collect(),
            Self::UnfitReplicas { nodes, .. } => vec![format!(
                "check the replication, and the logs of the service and its agent on {}. Don't override the promotion scores",
                names_text(nodes)
            )],
            Self::KnownFailure { reading, .. } => vec![reading.remedy.to_owned()],
            Self::MigrationAtShutdown { node, .. } => vec![
                format!("put {node} into standby before you reboot it, and wait until its guests have moved"),
                "or make the cluster stop first: add Wants= and After= for libvirtd.service and virt-guest-shutdown.target to a drop-in for \
                 resource-agents-deps.target, and disable libvirt-guests.service"
                    .to_owned(),
            ],
            Self::Fencers { .. } => Vec::new(),
        }
    }
}

fn if_unreachable(nodes: &str) -> String {
    format!(
        "if corosync runs on {nodes}, the nodes don't reach each other, and forcing quorum would start resources twice. Put real \
         addresses into corosync.conf, because a name may resolve to a loopback address ('corosync-cfgtool -s' shows it). Also check \
         the firewall (UDP 5405) and the authkey"
    )
}

/// The waits that advice may be given for. Fencing the former name of an online node would hit that node.
pub(super) fn advisable(waits: &[Wait], observations: &[Observation]) -> Vec<Wait> {
    let is_twin = |name: &String| {
        observations.iter().any(|one| matches!(one, Observation::NeverJoined { node, twin: Some(_) } if node == name))
    };
    waits.iter().filter(|wait| !matches!(wait, Wait::Fencing { node, .. } if is_twin(node))).cloned().collect()
}

fn uncapitalized(sentence: &str) -> String {
    let (first, rest) = sentence.split_once(' ').unwrap_or((sentence, ""));
    let is_name = first.chars().skip(1).any(char::is_uppercase);
    format!("{} {rest}", if is_name { first.to_owned() } else { first.to_lowercase() })
}

fn fencers_text(targets: &[(String, Vec<String>)], stopped: Option<&str>) -> (String, Vec<String>, Option<Passage>) {
    let line = |(target, callers): &(String, Vec<String>)| match callers.len() {
        0 => format!("{target} can't be fenced by any online node"),
        1..=3 => format!("{target} can be fenced by {}", names_text(callers)),
        count => format!("{target} can be fenced by {count} nodes"),
    };
    let remark = stopped.map(|device| {
        let text = format!(
            "The cluster uses {device} for fencing even while it is stopped, unless it is disabled or banned by a constraint."
        );
        Passage::new(PassageKind::Sequel, text)
    });
    let mut targets = Vec::from_iter(targets);
    targets.sort_by_key(|(_, callers)| !callers.is_empty());
    match targets[..] {
        [only] => (format!("According to the configuration, {}.", line(only)), Vec::new(), remark),
        _ => ("According to the configuration:".to_owned(), targets.into_iter().map(line).collect(), remark),
    }
}

#[cfg(feature = "serde")]
impl serde::Serialize for Observation {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let kind = match self {
            Self::NoCoordinator => "no_coordinator",
            Self::Avoidable(_) => "avoidable_loss",
            Self::Replicas { .. } => "placed_replicas",
            Self::KeptPlace(_) => "kept_place",
            Self::ReplicaIssue(_) => "replica_issue",
            Self::NoWatchdog => "no_watchdog",
            Self::WaitsForAll { .. } => "wait_for_all",
            Self::RefusesChanges => "refuses_changes",
            Self::NoQuorumAlone => "no_quorum_alone",
            Self::Votes(_) => "votes",
            Self::Unready(_) => "unready_node",
            Self::LostToken { .. } => "lost_token",
            Self::Interrupted { .. } => "interrupted",
            Self::NeverJoined { .. } => "never_joined",
            Self::FailedDevices { .. } => "failed_devices",
            Self::AgentState { .. } => "agent_state",
            Self::UnfitReplicas { .. } => "unfit_replicas",
            Self::Lever(_) => "setting",
            Self::OnlyStorageFencing { .. } => "only_storage_fencing",
            Self::KnownFailure { .. } => "known_failure",
            Self::MigrationAtShutdown { .. } => "migration_at_shutdown",
            Self::Fencers { .. } => "fencers",
        };
        let text = super::text_of(crate::report::passage::page_of(&self.passages())).trim_end().to_owned();
        crate::report::document::ReasonNote { kind, text }.serialize(serializer)
    }
}

/// The answer to any question about a cluster that has no coordinator. `None` if it has one.
pub(super) fn without_coordinator(
    subject: &str,
    observations: &[Observation],
    tool: Tool,
) -> Option<(Vec<Passage>, Option<Passage>)> {
    observations.contains(&Observation::NoCoordinator).then(|| {
        let headline = Passage::new(PassageKind::Sentence, format!("The state of {subject} is unknown."));
        let passages = [headline].into_iter().chain(observations.iter().flat_map(Observation::passages));
        (passages.collect(), Passage::list("What helps", observations.iter().flat_map(|observation| observation.advice(tool))))
    })
}

/// Whether corosync's configuration may be the cause.
fn suspects_corosync(observations: &[Observation]) -> bool {
    observations.iter().any(|one| match one {
        Observation::Votes(trouble) => trouble.is_of_lost_quorum(),
        _ => matches!(one, Observation::NoCoordinator | Observation::WaitsForAll { .. } | Observation::NoQuorumAlone),
    })
}

impl NodeDiagnosis {
    /// Whether corosync's configuration may be the cause.
    #[doc(hidden)]
    #[must_use]
    pub fn suspects_corosync(&self) -> bool {
        suspects_corosync(&self.observations)
    }
}

impl Diagnosis {
    /// Whether corosync's configuration may be the cause.
    #[doc(hidden)]
    #[must_use]
    pub fn suspects_corosync(&self) -> bool {
        suspects_corosync(&self.observations)
    }

    /// Lets the text say where to look for the cause of the last failure, because the caller has no evidence on it.
    #[doc(hidden)]
    pub fn note_lack_of_evidence(&mut self) {
        self.lacks_evidence = true;
    }

    pub(super) fn next_steps(&self) -> Vec<String> {
        let failures = self.chains.iter().filter(|_| self.lacks_evidence).filter_map(|chain| match &chain.fact {
            Fact::Failure { resource, node, failure, .. } => Some((failure.span?, base_name(resource), node, failure)),
            _ => None,
        });
        let Some(((began, ended), resource, node, failure)) = failures.max_by_key(|(span, ..)| *span) else {
            return Vec::new();
        };
        let time = |seconds| TimeZone::default().format(seconds, "%F %T UTC");
        let (since, until) = (time(began.saturating_sub(5)), time(ended.saturating_add(5)));
        if self.tool == Tool::Library {
            return vec![format!("find out what happened to {resource} on {node} between {since} and {until}")];
        }
        let mut steps = vec![format!("read the log of {node}: journalctl --since '{since}' --until '{until}'")];
        if failure.lacks_agent() {
            return steps;
        }
        if failure.operation == "start"
            && !self.explanation.runs()
            && !self.explanation.failed
            && self.explanation.active_on.is_empty()
        {
            let [start, stop] = ["start", "stop"].map(|action| run_by_hand(self.tool, resource, action));
            steps.push(format!(
                "while {resource} is stopped everywhere, and what it depends on runs on {node}, call its agent there by hand: {start}. \
                 Stop it again before you clean up: {stop}"
            ));
        } else {
            steps.push(format!(
                "on {node}, let the agent check the service by hand: {}",
                run_by_hand(self.tool, resource, "monitor")
            ));
        }
        steps
    }
}
