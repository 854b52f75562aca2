//! The words for scenarios, causes and assumptions.

use std::fmt::{self, Display};

use crate::analysis::audit::{Assumption, Cause, Caveat, End, Scenario};
use crate::analysis::explain::Chain;
use crate::analysis::fencing::{MISSING_WATCHDOG, unusable_device_text};
use crate::report::explain::chain_passages;
use crate::report::lists;
use crate::report::passage::Item;

/// How many entries a shortened list has.
const SHOWN: usize = 10;
/// How many facts of a decision are told with their consequences.
const TOLD_FACTS: usize = 5;

/// Keeps the first entries of a long list, and counts the others.
pub(super) fn shortened(mut list: Vec<String>, what: &str) -> Vec<String> {
    let others = list.len().saturating_sub(SHOWN);
    if others > 1 {
        list.truncate(SHOWN);
        list.push(format!("and {others} other {what}"));
    }
    list
}

/// The first of some names in one line.
pub(super) fn listed(names: &[String], what: &str) -> String {
    shortened(names.to_vec(), what).join(", ")
}

pub(super) fn counted(count: usize, what: impl Display) -> String {
    format!("{count} {what}{}", if count == 1 { "" } else { "s" })
}

/// Describes a scenario.
#[must_use]
pub fn scenario_text(scenario: &Scenario) -> String {
    match scenario {
        Scenario::NodeFailure { node } => format!("{node} fails"),
        Scenario::Standby { node } => format!("{node} goes into standby"),
        Scenario::ResourceFailure { resource, node, .. } => format!("{resource} fails on {node}"),
        Scenario::StopFailure { resource, node, .. } => format!("the stop of {resource} fails on {node}"),
        Scenario::StartFailure { service } => format!("the start of {service} fails everywhere"),
        Scenario::DomainFailure { attribute, value, .. } => format!("{attribute} {value} fails"),
        Scenario::QuorumLoss => "quorum is lost".to_owned(),
        Scenario::PairFailure { nodes: [one, other] } => format!("{one} and {other} fail"),
    }
}

/// Describes why the cluster doesn't become stable, with one text for each transition of a cycle.
pub(super) fn cycle_of(end: &End) -> Vec<String> {
    match end {
        End::Settled => Vec::new(),
        End::Cycle { rounds } => rounds
            .iter()
            .map(|actions| {
                format!(
                    "the cluster plans {} again and again",
                    lists::listed(&Vec::from_iter(actions.iter().map(String::as_str)))
                )
            })
            .collect(),
        End::Unsettled => vec!["the cluster keeps scheduling new actions".to_owned()],
        End::Broken { problem } => vec![problem.clone()],
    }
}

fn obstacles_text(devices: &[(String, String)]) -> String {
    shortened(devices.iter().map(|(id, obstacle)| unusable_device_text(id, obstacle)).collect(), "devices").join("; ")
}

impl Display for Caveat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unfenceable(nodes) => write!(f, "no device can fence {}", listed(nodes, "nodes")),
            Self::Obstacles { node, devices } => write!(f, "{node} can't be fenced, because {}", obstacles_text(devices)),
            Self::Unmonitored(services) => write!(f, "a monitor is missing for {}", listed(services, "resources")),
            Self::NoWatchdog => write!(f, "{}; {}", MISSING_WATCHDOG.meaning.replacen("The", "the", 1), MISSING_WATCHDOG.remedy),
            Self::NeverJoined(nodes) => write!(
                f,
                "the cluster has never seen {}, which may have no vote. Compare the nodes with corosync.conf",
                listed(nodes, "nodes")
            ),
            Self::Leftovers(nodes) => write!(
                f,
                "the CIB lists {}, but corosync.conf doesn't. Remove such a leftover with 'crm_node --force --remove NODE'",
                listed(nodes, "nodes")
            ),
            Self::UntiedStorage(message) => f.write_str(message),
            Self::Unready(unready) => unready.fmt(f),
            Self::KeptPlace(place) => place.fmt(f),
            Self::Votes(trouble) => write!(f, "{}. To fix this, {}", trouble.with_cause(), trouble.remedy()),
            Self::UnfitReplicas { resource, nodes } => {
                write!(f, "{resource} can't take over on {}; 'pengine explain {resource}' says why", listed(nodes, "nodes"))
            }
        }
    }
}

impl Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoNodes => write!(f, "The configuration has no nodes."),
            Self::NoNodeLeft => write!(f, "No node is online."),
            Self::NoFenceDevice => write!(f, "Fencing is enabled, but there is no fence device."),
            Self::NoQuorum { left, needed } => {
                write!(
                    f,
                    "The cluster has no quorum. Quorum requires {}, and the cluster has only \
                    {left}.",
                    counted(*needed, "node")
                )
            }
            Self::Unfenced { node, devices } => {
                write!(f, "No resource fails over until {node} is fenced, and no other node can fence it")?;
                if devices.is_empty() {
                    write!(f, ": the cluster has no fence device.")
                } else {
                    write!(f, "; {}.", obstacles_text(devices))
                }
            }
            Self::Unnoticed { service, only_promoted: false } => {
                write!(f, "No monitor checks {service}, so the cluster doesn't notice the failure.")
            }
            Self::Unnoticed { service, only_promoted: true } => {
                write!(
                    f,
                    "{service} has no monitor with role=Promoted, so the cluster doesn't notice that its primary has failed."
                )
            }
            Self::Stuck { behind, has_failed } => {
                let state = if *has_failed { "is blocked by its failure" } else { "can't be started or stopped at the moment" };
                write!(f, "The planned actions have to wait for {behind}, which {state}.")
            }
            Self::Avoidable(loss) => loss.fmt(f),
            Self::Unready(unready) => write!(f, "{unready}."),
            Self::Votes(trouble) => write!(f, "The cluster has no quorum: {}.", trouble.cause()),
            Self::Decision(chains) => f.write_str(&fact_sentences(chains).join(" ")),
        }
    }
}

impl Cause {
    /// Its text as the items of a list.
    pub(super) fn sentences(&self) -> Vec<String> {
        match self {
            Self::Decision(chains) => fact_sentences(chains),
            other => vec![other.to_string()],
        }
    }
}

/// What `explain` says about some chains, with one text for each fact.
fn fact_sentences(chains: &[Chain]) -> Vec<String> {
    let told = chain_passages(chains).into_iter().take(TOLD_FACTS).map(|passage| {
        let items: Vec<String> = passage.items.iter().map(Item::to_line).collect();
        if items.is_empty() {
            passage.text
        } else {
            format!("{}; {}.", passage.text.trim_end_matches(['.', ':']), items.join("; "))
        }
    });
    let others: Vec<String> = Chain::summaries(chains).into_iter().skip(TOLD_FACTS).collect();
    told.chain((!others.is_empty()).then(|| format!("Further causes: {}.", shortened(others, "causes").join("; ")))).collect()
}

impl Display for Assumption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoLiveState => write!(
                f,
                "All nodes are online and healthy. The input has no live state, so their real \
                state is unknown."
            ),
            Self::PromotionScores(services) => {
                write!(
                    f,
                    "The agent of each of these resources sets a promotion score on every node where the resource runs: {}.",
                    listed(services, "resources")
                )
            }
            Self::AgentAttributes(attributes) => {
                let attributes: Vec<String> = attributes.iter().map(|(name, value)| format!("{name}={value}")).collect();
                write!(f, "Agents set these node attributes on the nodes where they run: {}.", listed(&attributes, "attributes"))
            }
            Self::HealthyAttributes(attributes) => write!(
                f,
                "All nodes have these attributes, because the rules need such values and the input can't tell the real ones: {}. \
                 Make sure that something sets them.",
                listed(&Vec::from_iter(attributes.iter().map(|(name, value)| format!("{name}={value}"))), "attributes")
            ),
            Self::UnsetAttributes(names) => {
                write!(f, "Rules refer to these node attributes, which are not set on any node: {}.", listed(names, "attributes"))
            }
            Self::Tickets(tickets) => write!(f, "These tickets are granted to this site: {}.", listed(tickets, "tickets")),
            Self::ClientNetworkWorks(addresses) => write!(
                f,
                "The clients' network works. Nothing watches it, so if a node loses the link for {}, nothing fails over. A clone of ping \
                 or ethmonitor, with a location rule on its attribute, would notice that.",
                listed(addresses, "addresses")
            ),
            Self::FencingWorks => write!(f, "Each node can be fenced."),
            Self::FencingKeepsFailing(nodes) => {
                write!(f, "The fencing of {} has failed, and keeps failing.", nodes.join(", "))
            }
            Self::LostNodesAreOff => write!(
                f,
                "A lost node is really off. Fencing is disabled, so nothing makes sure of that. If the node only \
                 hangs or is cut off, its resources run on two nodes at once, which can destroy their data."
            ),
            Self::Quorum { needed: 1, nodes: 2 } => {
                write!(
                    f,
                    "If one node fails, the other keeps quorum, because corosync.conf sets two_node or there is a quorum device."
                )
            }
            Self::Votes { needed, expected, weights, of_device, tie_breaker } => {
                write!(f, "Quorum requires {needed} of the {expected} votes")?;
                if let Some(node) = tie_breaker {
                    write!(f, ", or half of them with {node} (auto_tie_breaker)")?;
                }
                let mut weights = Vec::from_iter(weights.iter().map(|(node, votes)| format!("{node} has {votes}")));
                weights.extend(of_device.map(|votes| format!("the quorum device has {votes}, and keeps working")));
                if weights.is_empty() { f.write_str(".") } else { write!(f, ". Of these, {}.", weights.join(", ")) }
            }
            Self::Quorum { needed, nodes } => {
                write!(f, "Quorum requires {needed} of the {nodes} nodes.")
            }
            Self::AcceptedLosses(services) => {
                write!(f, "Losing {} is accepted, so such losses are not reported.", services.join(", "))
            }
            Self::DueActionsSucceed(services) => {
                write!(
                    f,
                    "The starts and promotions that are due succeed. Right now, these are down or have no primary: {}.",
                    services.join(", ")
                )
            }
            Self::NeedNoMonitor(services) => {
                write!(
                    f,
                    "The agent of {} doesn't allow a recurring monitor, so a failure of the resource itself is not \
                    simulated.",
                    services.join(", ")
                )
            }
            Self::QuorumDevice => write!(
                f,
                "The two nodes have a quorum device. Without one, watchdog fencing doesn't work in a \
                two-node cluster."
            ),
        }
    }
}

/// JSON has the sentences.
#[cfg(feature = "serde")]
macro_rules! serialize_as_text {
    ($($kind:ty),+) => {
        $(impl serde::Serialize for $kind {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        })+
    };
}

#[cfg(feature = "serde")]
serialize_as_text!(Cause, Caveat, Assumption, crate::analysis::audit::AuditRemedy);
