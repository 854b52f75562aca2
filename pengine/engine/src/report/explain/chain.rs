//! Shows chains of causes, and what the cluster waits for.

use indexmap::IndexMap;
use rustc_hash::FxBuildHasher;

use super::words::pin_text;
use crate::analysis::explain::{Bond, Chain, Dependency, Effect, Fact, MainCause, NodeEvent, Reach, Rule, Wait};
use crate::analysis::fencing::unusable_device_text;
use crate::cib::Score;
use crate::model::Role;
use crate::report::passage::{Item, Passage, PassageKind};

use super::cause::cause_text;
use super::facts::{failure_clause, location_facts, location_origin, location_text, obstacle_text, promotion_text, setting_text};
use super::words::names_text;

/// How many causes the text names. JSON has all of them.
const SHOWN_CAUSES: usize = 8;
/// How many causes one line names.
const BRIEF_CAUSES: usize = 3;
/// How many links of a long way the text names at each end.
const SHOWN_LINKS: usize = 3;

impl Chain {
    /// The facts of some chains in words, each without a full stop. Facts that differ only in their node are said once.
    #[must_use]
    pub fn summaries(chains: &[Self]) -> Vec<String> {
        merged(chains).into_iter().map(|(_, text)| text).collect()
    }

    /// The first facts of some chains in one line, for lists of problems. Remarks are left out.
    #[must_use]
    pub fn brief(chains: &[Self]) -> String {
        let causes: Vec<Self> = chains.iter().filter(|chain| !chain.is_remark()).cloned().collect();
        let mut facts = Self::summaries(&causes);
        let more = facts.len().saturating_sub(BRIEF_CAUSES);
        facts.truncate(BRIEF_CAUSES);
        facts.extend((more > 0).then(|| format!("and {more} more")));
        facts.join("; ")
    }

    /// What follows from the fact, and by which setting.
    #[must_use]
    pub fn consequences(&self) -> Vec<String> {
        let mut lines = Vec::new();
        if let Fact::Failure { resource, node, failure, forbids, is_over, .. } = &self.fact {
            let is_harmless = failure.is_degraded() || self.rules.iter().any(|rule| rule.effect == Effect::Ignore);
            lines.extend((*is_over && !is_harmless).then(|| "the cluster has already reacted to this failure".to_owned()));
            lines.extend(forbids.map(|reach| match reach {
                Reach::Node => format!("a retry can't fix this error, so {resource} is banned from {node}"),
                Reach::Cluster if failure.signs.works_on.is_empty() => {
                    format!("the cluster takes this for an error in the configuration, so {resource} is banned from all nodes")
                }
                Reach::Cluster => format!(
                    "the cluster takes this for an error in the configuration, so {resource} is banned from all nodes, although it works on {}",
                    names_text(&failure.signs.works_on)
                ),
            }));
        }
        if let Fact::Decision { cause: MainCause::Promoted { nodes, .. } } = &self.fact {
            lines.extend(nodes.iter().take(SHOWN_CAUSES).map(promotion_text));
        }
        lines.extend(self.rules.iter().map(|rule| rule_text(rule, &self.fact)));
        if let Fact::Failure { failure, .. } = &self.fact {
            lines.extend(failure.expiry_text().map(|time| format!("the failure expires at {time} (failure-timeout)")));
        }
        lines
    }
}

/// The chains as sentences that go on with a paragraph.
pub(in crate::report) fn chain_passages(chains: &[Chain]) -> Vec<Passage> {
    let (mut causes, mut ways) = (Vec::<(&Chain, String, Vec<&str>)>::new(), Vec::new());
    for (chain, text) in merged(chains) {
        match causes.iter_mut().find_map(|(first, _, nodes)| Some((nodes, repeated_on(first, chain)?))) {
            Some((nodes, node)) => nodes.push(node),
            None => causes.push((chain, text, Vec::new())),
        }
    }
    let more = causes.len().checked_sub(SHOWN_CAUSES).filter(|&more| more > 0);
    let mut passages = Vec::new();
    for (chain, text, other_nodes) in causes.into_iter().take(SHOWN_CAUSES) {
        let way = connection(&chain.path).filter(|way| !ways.contains(way));
        ways.extend(way.clone());
        let again = (!other_nodes.is_empty()).then(|| format!("the same happened on {}", names_text(&other_nodes)));
        let lines = chain.consequences().into_iter().chain(again);
        let items = lines.map(Item::from).chain(way.map(|(text, below)| Item::Text { text, below })).collect();
        passages.push(Passage { kind: PassageKind::Sequel, text: sentence(&text), items });
    }
    let more = more.map(|more| format!("There are {more} more causes; --output-as=json lists all of them."));
    passages.extend(more.map(|text| Passage::new(PassageKind::Sequel, text)));
    passages
}

/// The node of a later chain, if it tells of the same failure as the first one, with the same consequences, on another node.
fn repeated_on<'c>(first: &'c Chain, later: &'c Chain) -> Option<&'c str> {
    let (node, essence) = failure_essence(later)?;
    failure_essence(first).is_some_and(|(first_node, first)| first_node != node && first == essence).then_some(node)
}

/// The node of a failure, and what would be the same if the failure were repeated elsewhere.
fn failure_essence(chain: &Chain) -> Option<(&str, impl PartialEq)> {
    let Fact::Failure { resource, node, failure, forbids, is_over, .. } = &chain.fact else { return None };
    let result = (&failure.operation, failure.status, failure.execution, &failure.reason, failure.expires);
    let effects: Vec<Effect> = chain.rules.iter().map(|rule| rule.effect).collect();
    Some((node, (resource, result, forbids, is_over, effects, connection(&chain.path))))
}

/// Begins a sentence with a capital letter, unless it begins with a name.
pub(super) fn sentence(clause: &str) -> String {
    let capital = [("the ", "The "), ("no ", "No "), ("somebody ", "Somebody "), ("if ", "If ")].into_iter();
    let text = capital.into_iter().find_map(|(small, capital)| Some(format!("{capital}{}", clause.strip_prefix(small)?)));
    format!("{}.", text.as_deref().unwrap_or(clause))
}

/// The first chain of each text, with that text for all nodes that it holds for.
fn merged(chains: &[Chain]) -> Vec<(&Chain, String)> {
    let mut groups: IndexMap<String, (&Chain, Vec<&str>), FxBuildHasher> = IndexMap::default();
    for chain in chains {
        let nodes = &mut groups.entry(fact_text(&chain.fact, &[])).or_insert((chain, Vec::new())).1;
        nodes.extend(shared_node(&chain.fact));
    }
    groups.into_values().map(|(chain, nodes)| (chain, fact_text(&chain.fact, &nodes))).collect()
}

/// The node of a fact that may be the same on several.
fn shared_node(fact: &Fact) -> Option<&str> {
    match fact {
        Fact::Node { node, .. }
        | Fact::Health { node, .. }
        | Fact::Location { node, .. }
        | Fact::NotAllowed { node, .. }
        | Fact::Colocation { node, .. }
        | Fact::Unfencing { node, .. }
        | Fact::PromotionScore { node, .. } => Some(node),
        Fact::NotRunning { node, .. } => node.as_deref(),
        Fact::Obstacle { at, .. } => Some(&at.node),
        _ => None,
    }
}

fn fact_text(fact: &Fact, shared: &[&str]) -> String {
    let nodes = names_text(shared);
    match fact {
        Fact::Failure { resource, node, failure, .. } => failure_clause(failure, Some((resource, node))),
        Fact::ActiveOnSeveral { resource, nodes, is_assumed: true } => {
            format!(
                "the cluster has to assume that {resource} is active on {}, because a failed resource may still be running",
                names_text(nodes)
            )
        }
        Fact::ParametersUnknown { resource } => format!("the history doesn't say which parameters {resource} was started with"),
        Fact::RestartRequested { resource } => format!("a restart was requested for {resource}"),
        Fact::ActiveOnSeveral { resource, nodes, .. } => {
            format!("{resource} is active on {} at the same time", names_text(nodes))
        }
        Fact::ParametersChanged { resource, is_reloaded } => {
            let result = if *is_reloaded { "the cluster lets its agent reload them" } else { "the cluster has to restart it" };
            format!("the parameters of '{resource}' have changed since it was started, so {result}")
        }
        Fact::AgentChanged { resource } => format!("the agent of {resource} has changed since it was started"),
        Fact::Unfinished { resource, node, operation } => format!("the {operation} of {resource} on {node} has no result yet"),
        Fact::NoRecord { resource, nodes } => {
            format!("the cluster has no record of {resource} on {}, so its state there is unknown", names_text(nodes))
        }
        Fact::OrderingLoop { members, .. } => {
            format!("the actions of {} wait for each other, because their order constraints form a loop", names_text(members))
        }
        Fact::NotRunning { resource, node: None } => format!("{resource} should be running, but has not started yet"),
        Fact::NotRunning { resource, .. } => format!("{resource} should be running on {nodes}, but has not started there yet"),
        Fact::Unmonitored { resource, role: Some(role) } => format!(
            "{resource} has no recurring monitor with role={}, so the cluster would not notice a failure in that role",
            role.as_str()
        ),
        Fact::Unmonitored { resource, .. } => format!(
            "{resource} has no recurring monitor, so its state is only the result of its last operation, and the cluster would not notice a failure"
        ),
        Fact::Node { event, .. } => event_text(*event, &nodes, shared.len() > 1),
        Fact::Health { attributes, .. } => {
            let values: Vec<String> = attributes.iter().map(|(name, value)| format!("{name} is {value}")).collect();
            format!("the node attribute {} on {nodes}", values.join(" and "))
        }
        Fact::Ticket { ticket, standby: false } => format!("the ticket {ticket} is not granted to this site"),
        Fact::Ticket { ticket, standby: true } => format!("the ticket {ticket} is in standby"),
        Fact::Location { resource, by, for_promotion, rather, .. } => {
            let what = if *for_promotion { format!("the promoted role of {resource}") } else { resource.clone() };
            if let Some(pin) = &by.pin {
                return pin_text(resource, pin);
            }
            if by.is_of_controller() {
                let done = if *for_promotion { "promoted" } else { "started" };
                return format!("{resource} is not {done} on {nodes}: {}", location_text(by));
            }
            let here = format!("{} on {nodes}{}", by.score, location_facts(by));
            let scores = match rather {
                Some((other, there)) if by.score == Score::ZERO && by.tests.is_empty() => {
                    format!("{} on {other}{}", there.score, location_facts(there))
                }
                Some((other, there)) => format!("{} on {other}{}, and {here}", there.score, location_facts(there)),
                None => here,
            };
            format!("the constraint '{}' gives {what} a score of {scores}{}", by.id, location_origin(by))
        }
        Fact::NotAllowed { resource, .. } => {
            format!("no location constraint allows {resource} on {nodes}, and this cluster is opt-in (symmetric-cluster=false)")
        }
        Fact::Colocation { resource, with, by, .. } => {
            let link = dependency_text(resource, by, with);
            match by {
                Bond::Followed { .. } => format!("{link}. {with} prefers not to run on {nodes}"),
                Bond::Apart { .. } => format!("{link}, which lowers the score of {resource} on {nodes}"),
                Bond::Colocation { role: Some(_), .. } => format!("{link}, and {with} is not in that role on {nodes}"),
                Bond::Preferred { .. } => format!("{link}. That counts against {nodes}, because {with} doesn't run there"),
                _ => format!("{link}. That rules out {nodes}, because {with} doesn't run there"),
            }
        }
        Fact::NoNodeApart { resource, with, spared, by } => format!(
            "{}, but {with} runs on every node, so the two can't be kept apart. The scheduler applies the constraint to \
             every instance of {with} except the one that it places last. That instance is on {spared}, so the constraint \
             doesn't lower the score of {resource} there",
            dependency_text(resource, by, with)
        ),
        Fact::PromotionScore { resource, score: None, .. } => {
            format!("the agent of {resource} has set no promotion score on {nodes}")
        }
        Fact::PromotionScore { resource, score: Some(score), rival, .. } => {
            let rival = rival.as_ref().map_or_else(String::new, |(node, score)| format!(", and {score} on {node}"));
            format!("the promotion score of {resource} is {score} on {nodes}{rival}")
        }
        Fact::TooManyInstances { resource, most } => {
            format!("{resource} has more instances than allowed (clone-max is {most})")
        }
        Fact::SeveralPrimaries { resource, nodes, found } => {
            let found = match found.len() {
                count if count == 0 || count == nodes.len() => String::new(),
                _ => format!(
                    ". A probe has found it promoted on {}, so it was started there outside the cluster",
                    names_text(found)
                ),
            };
            format!("{resource} is promoted on {} at the same time, so their data may differ{found}", names_text(nodes))
        }
        Fact::Unfencing { devices, has_changed: true, .. } => format!(
            "the parameters of the fence device {} have changed, so the cluster unfences {nodes} again, and restarts all resources there that require unfencing",
            names_text(devices)
        ),
        Fact::Unfencing { devices, .. } => format!(
            "the fence device {} has not unfenced {nodes} yet, and nothing that requires unfencing is probed or started there until then",
            names_text(devices)
        ),
        Fact::NoPrimary { resource } => format!("no instance of {resource} is promoted yet"),
        Fact::Stickiness { resource, node, members, sum, against, .. } => {
            let total =
                if *members > 1 { format!("the total stickiness of its {members} members") } else { "its stickiness".to_owned() };
            format!(
                "{resource} stays on {node}, because {total} ({sum}) outweighs the constraint {} (score {})",
                against.id.as_deref().unwrap_or_default(),
                against.score
            )
        }
        Fact::Obstacle { resource, at } => format!("{resource} can't be on {nodes}: {}", obstacle_text(&at.obstacle)),
        Fact::Decision { cause } => cause_text(cause).trim_end_matches(['.', ':']).to_owned(),
        Fact::Planned { action, reason } => format!("{action} is scheduled, because {}", reason.text),
    }
}

fn event_text(event: NodeEvent, nodes: &str, are_several: bool) -> String {
    let (is, has, it) = if are_several { ("are", "have", "they") } else { ("is", "has", "it") };
    match event {
        NodeEvent::Lost => format!("{nodes} {is} lost: {it} {has} left the cluster without a graceful shutdown"),
        NodeEvent::ManagerGone => format!("the cluster manager on {nodes} has exited without a graceful shutdown, or hangs"),
        NodeEvent::NeverSeen => format!("the cluster has not seen {nodes} yet, so any resource could be running there"),
        NodeEvent::LeftWithResources => format!("{nodes} {is} offline, and resources were left running there"),
        NodeEvent::JoinTimedOut => format!("{nodes} {has} not joined the cluster in time (node-pending-timeout)"),
        NodeEvent::Refused => format!("the cluster has not let {nodes} join"),
        NodeEvent::FencingRequested => format!("an administrator has asked to fence {nodes} (the node attribute terminate)"),
        NodeEvent::Offline => format!("{nodes} {is} offline"),
        NodeEvent::Joining => format!("{nodes} {is} joining or leaving the cluster"),
        NodeEvent::ShuttingDown => format!("{nodes} {is} shutting down"),
        NodeEvent::Standby => format!("{nodes} {is} in standby (the node attribute standby)"),
        NodeEvent::Maintenance => format!("{nodes} {is} in maintenance, so the cluster doesn't manage the resources there"),
    }
}

fn rule_text(Rule { setting, effect }: &Rule, fact: &Fact) -> String {
    let (it, node) = match fact {
        Fact::Failure { resource, node, .. } => (resource.as_str(), node.as_str()),
        Fact::ActiveOnSeveral { resource, .. } => (resource.as_str(), ""),
        Fact::Ticket { .. } => ("the resources that need this ticket", "every node that runs a resource depending on the ticket"),
        _ => ("", "the node"),
    };
    let text = match (effect, fact) {
        (Effect::Ignore, _) => "the cluster ignores that".to_owned(),
        (Effect::Demote, _) => format!("the cluster demotes {it}"),
        (Effect::Restart, Fact::ActiveOnSeveral { .. }) => {
            format!("the cluster stops {it} on all nodes, and then starts it on one")
        }
        (Effect::Restart, Fact::Failure { forbids: Some(Reach::Cluster), .. }) => format!("the cluster stops {it}"),
        (Effect::Restart, _) => format!("the cluster stops {it}, and starts it where it may run"),
        (Effect::Reconnect, _) => "the cluster recovers the remote node and its connection".to_owned(),
        (Effect::RestartContainer, _) => format!("the cluster restarts the container or virtual machine that {it} runs in"),
        (Effect::Ban, Fact::Failure { failure, .. }) if failure.is_fatal => {
            format!("a single failed start bans {it} from {node}")
        }
        (Effect::Ban, Fact::Failure { count, .. }) if setting.name != "on-fail" => {
            format!("a fail count of {count} bans {it} from {node}")
        }
        (Effect::Ban, _) => format!("that keeps {it} off {node}"),
        (Effect::Block, Fact::Failure { .. }) => format!("the cluster blocks {it} until you clean up the failure"),
        (Effect::Block, _) => format!("the cluster no longer manages {it}"),
        (Effect::Stop, _) => format!("the cluster stops {it}"),
        (Effect::StopOthers, _) => format!("the cluster stops {it} on all nodes but one"),
        (Effect::Standby, _) => format!("the cluster puts {node} into standby"),
        (Effect::Fence, Fact::Failure { .. }) => format!(
            "the cluster fences {node} because of this failure, although the node \
            is still reachable"
        ),
        (Effect::Fence, _) => format!("the cluster has to fence {node}"),
        (Effect::NoFencing, Fact::Failure { .. }) => {
            "a failed stop can only be recovered by fencing, which is disabled".to_owned()
        }
        (Effect::NoFencing, _) => "fencing is disabled, so the cluster can't make sure that the node is down".to_owned(),
        (Effect::CountHealth, _) => "that attribute determines the health of the node".to_owned(),
        (Effect::Remember, _) => "the failure stays listed until somebody cleans it up".to_owned(),
    };
    format!("{text}{}", setting_text(Some(setting)))
}

/// Why a fact matters for the explained resource, if it is about another one: a sentence, and the links of a longer way.
fn connection(path: &[Dependency]) -> Option<(String, Vec<String>)> {
    let steps = path.chunk_by(|one, next| matches!(one.by, Bond::Group { .. }) && one.by == next.by);
    let steps = steps.filter_map(|steps| Some((steps.first()?, steps.last()?))).filter(|(first, last)| first.resource != last.on);
    let mut links: Vec<String> = steps.map(|(first, last)| dependency_text(&first.resource, &first.by, &last.on)).collect();
    if let Some(hidden) = links.len().checked_sub(2 * SHOWN_LINKS).filter(|&hidden| hidden > 1) {
        links.splice(SHOWN_LINKS..SHOWN_LINKS + hidden, [format!("{hidden} more dependencies follow")]);
    }
    let resource = &path.first().filter(|_| !links.is_empty())?.resource;
    Some(match &links[..] {
        [only] => (format!("this affects {resource}, because {only}"), Vec::new()),
        _ => (format!("this affects {resource} through the following dependencies:"), links),
    })
}

fn dependency_text(resource: &str, by: &Bond, on: &str) -> String {
    match by {
        Bond::Group { id } => format!("{resource} and {on} are in the group {id}, where each member needs those before it"),
        Bond::Colocation { id, role: Some(role) } if *role > Role::Started => {
            format!("{resource} must run on the node where {on} has the {} role (colocation '{id}')", role.as_str())
        }
        Bond::Colocation { id, .. } | Bond::Set { id, .. } => format!("{resource} must run with {on} (colocation '{id}')"),
        Bond::Preferred { id } => format!("{resource} prefers to run with {on} (colocation '{id}')"),
        Bond::Apart { id } => format!("{resource} and {on} are configured to run apart (colocation '{id}')"),
        Bond::Followed { id } => {
            format!("{on} is colocated with {resource} (colocation '{id}'), so the cluster looks for a node that suits both")
        }
        Bond::Order => format!("{resource} depends on {on}"),
        Bond::Ordered { id } => format!("{resource} has to wait for {on} (order constraint '{id}')"),
        Bond::Node { node } => format!("the state of {on} affects whether {resource} can run on the node {node} or move off it"),
        Bond::Parts { id } => format!("{resource} and {on} are both parts of the same clone or bundle, '{id}'"),
        Bond::Load => {
            format!("the placement of {resource} depends on the load of the nodes, and {on} changes that load")
        }
    }
}

/// Says what a resource waits for. A node waits for nothing, so without a resource only the obstacles are said.
pub(super) fn wait_passage(wait: &Wait, resource: Option<&str>) -> Option<Passage> {
    let (is_for_node, it) = (resource.is_none(), resource.unwrap_or("the resource"));
    let sequel = |text: String| Passage::new(PassageKind::Sequel, text);
    Some(match wait {
        Wait::Fencing { node, obstacles: Some(obstacles) } => {
            let text = if is_for_node {
                format!("No device can fence {node}")
            } else {
                format!("This resource has to wait until {node} is fenced, but no device can fence that node")
            };
            let items =
                obstacles.iter().take(SHOWN_CAUSES).map(|at| unusable_device_text(&at.device, &at.reason).into()).collect();
            Passage { items, ..sequel(text + if obstacles.is_empty() { "." } else { ":" }) }
        }
        Wait::Fencing { .. } if is_for_node => return None,
        Wait::Fencing { node, .. } => sequel(format!("This resource has to wait until {node} is fenced.")),
        Wait::InTheWay { resource, change, by } => sequel(format!(
            "{resource} can't {}: it is held up by {by}, which the cluster can't start or stop now.",
            if *change == "demote" { "be demoted" } else { change }
        )),
        Wait::Probes { nodes } => sequel(format!(
            "Before the cluster starts {it}, it probes {}. If {it} turns out to be running already, it is not started again.",
            names_text(nodes)
        )),
        Wait::RemoteMaintenance { node } => sequel(format!(
            "The cluster doesn't connect to {node} while that node is in maintenance, so the start of {it} has to wait. \
             Make sure that the daemon on {node} is running before you end the maintenance, or else the node may be fenced."
        )),
        Wait::Connection { node } if node == it => sequel(format!(
            "{node} is the connection to the remote node of the same name, so it starts only if the daemon on that node can be \
             reached. An attempt to connect may already be under way, possibly from another node than the one that is chosen below."
        )),
        Wait::Connection { node } => sequel(format!(
            "The remote node {node} is not connected at the moment. Nothing starts there unless its daemon can be reached."
        )),
        Wait::UnorderedStop { constraint, first, then } => sequel(format!(
            "The order constraint {constraint} delays only the start of {then}, not its stop. So {then} may stop on its old node before \
             {first} has started. To prevent that, add an order constraint that puts {first}:start before {then}:stop."
        )),
    })
}
