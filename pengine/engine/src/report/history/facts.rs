//! The chains of causes of one input, as `explain` has them. A chain says which facts lead to a plan, but not which of them are new.
//! So this file finds the chains that belong to each change between two inputs.

use std::collections::{BTreeMap, BTreeSet};
use std::slice::from_ref;

use super::cause::{Cause, NodeChange};
use super::moment::{Moment, PlannedChange};
use super::state::FailureId;
use crate::analysis::explain::{Chain, Fact, MainCause, NodeEvent, Subject, chains};
use crate::cib::Cib;
use crate::model::PrintedKey;
use crate::read::history::matching::base_name;
use crate::report::document::PlannedAction;

/// For how many resources and nodes chains are searched one by one. For more, one search covers the whole plan.
const MOST_SUBJECTS: usize = 16;

/// The attribute that requests the fencing of a node.
const TERMINATE: &str = "terminate";

/// What a fact and a change may both be about.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Topic {
    Failure { resource: String, node: String, operation: String, interval_ms: u32 },
    Loss(String),
    Shutdown(String),
    Standby(String),
    Maintenance(String),
    Attribute { node: String, name: String },
    MissingTicket(String),
    NoQuorum,
}

#[derive(Debug, Default)]
pub(super) struct Facts {
    /// The chains that lead to the planned changes.
    pub leading: Vec<Chain>,
    /// The positions in `leading`.
    by_topic: BTreeMap<Topic, Vec<usize>>,
    /// Other chains. They may lead to other changes, or to none.
    aside: BTreeMap<Topic, Chain>,
}

impl Facts {
    /// Finds the chains for some changes of a plan, and for the failures and fenced nodes among the causes.
    pub(super) fn of(cib: &Cib, now: &Moment, planned: &[PlannedChange], causes: &[Cause]) -> Self {
        let mut subjects = subjects(now, planned);
        let count = subjects.len();
        let others = causes.iter().filter_map(|cause| match cause {
            Cause::Failure { operation } => {
                let name = now.record_name(PrintedKey::parse(&operation.key)?.resource);
                now.is_configured(name).then_some(Subject::Resource(name))
            }
            Cause::Node { node, change: NodeChange::Lost } => Some(Subject::Node(node)),
            Cause::Attribute { node, name, .. } if name == TERMINATE => now.node(node).map(|_| Subject::Node(node)),
            _ => None,
        });
        subjects.extend(others.take(MOST_SUBJECTS));
        // Several subjects may have the same fact.
        let mut seen = BTreeSet::new();
        let mut facts = Self::default();
        let found = if subjects.is_empty() { Vec::new() } else { chains(cib, &now.settings, &subjects).unwrap_or_default() };
        for (at, chains) in found.into_iter().enumerate() {
            for chain in chains {
                // A rule may test one attribute twice.
                let mut topics = topics_of_fact(&chain.fact);
                topics.sort();
                topics.dedup();
                let is_leading = at < count && !chain.is_remark();
                if is_leading && seen.insert(Chain::summaries(from_ref(&chain))) {
                    topics.into_iter().for_each(|topic| facts.by_topic.entry(topic).or_default().push(facts.leading.len()));
                    facts.leading.push(chain);
                } else if let [topic] = &topics[..] {
                    facts.aside.insert(topic.clone(), chain);
                }
            }
        }
        facts
    }

    /// The chains by which a change leads to the plan.
    pub(super) fn leading_from(&self, cause: &Cause) -> Vec<Chain> {
        let positions = topic_of_cause(cause).and_then(|topic| self.by_topic.get(&topic));
        positions.into_iter().flatten().filter_map(|&at| self.leading.get(at)).cloned().collect()
    }

    /// The leading failures that an earlier input has no record of. The status leaves out some, such as those on a lost node.
    pub(super) fn failures_since(&self, before: &Moment) -> Vec<&Chain> {
        let old: BTreeSet<_> =
            before.state.recorded_failures.iter().cloned().chain(before.state.failures.iter().map(FailureId::of)).collect();
        let old: BTreeSet<_> = old.iter().filter_map(FailureId::occasion).collect();
        let is_new = |chain: &&Chain| matches!(&chain.fact, Fact::Failure { resource, node, failure, .. } if !old.contains(&(resource.as_str(), node.as_str(), failure.at)));
        self.leading.iter().filter(is_new).collect()
    }

    /// The chain of a change that doesn't lead to these changes of the plan.
    pub(super) fn aside(&self, cause: &Cause) -> Option<Chain> {
        self.aside.get(&topic_of_cause(cause)?).cloned()
    }
}

fn subjects<'p>(now: &Moment, planned: &'p [PlannedChange]) -> Vec<Subject<'p>> {
    let mut subjects = Vec::new();
    for change in planned {
        let subject = match &change.action {
            PlannedAction::Node(planned) => Subject::Node(&planned.node),
            PlannedAction::Resource(planned) => Subject::Resource(now.record_name(&planned.resource)),
        };
        if matches!(subject, Subject::Resource(name) if !now.is_configured(name)) || subjects.len() == MOST_SUBJECTS {
            return vec![Subject::Plan];
        }
        if !subjects.contains(&subject) {
            subjects.push(subject);
        }
    }
    subjects
}

fn topics_of_fact(fact: &Fact) -> Vec<Topic> {
    let attribute = |node: &String, name: &str| Topic::Attribute { node: node.clone(), name: name.to_owned() };
    match fact {
        Fact::Failure { resource, node, failure, .. } => {
            let (operation, interval_ms) = (failure.operation.clone(), failure.interval_ms);
            vec![Topic::Failure { resource: resource.clone(), node: node.clone(), operation, interval_ms }]
        }
        Fact::Node { node, event } => match event {
            NodeEvent::Lost => vec![Topic::Loss(node.clone())],
            NodeEvent::ShuttingDown => vec![Topic::Shutdown(node.clone())],
            NodeEvent::Standby => vec![Topic::Standby(node.clone())],
            NodeEvent::Maintenance => vec![Topic::Maintenance(node.clone())],
            NodeEvent::FencingRequested => vec![attribute(node, TERMINATE)],
            _ => Vec::new(),
        },
        Fact::Health { node, attributes, .. } => attributes.iter().map(|(name, _)| attribute(node, name)).collect(),
        Fact::Location { node, by, rather, .. } => {
            let notes = [(node, by)].into_iter().chain(rather.iter().map(|(node, by)| (node, by)));
            notes.flat_map(|(node, by)| by.tests.iter().map(move |test| attribute(node, &test.attribute))).collect()
        }
        Fact::PromotionScore { resource, node, rival, .. } => {
            let nodes = [node].into_iter().chain(rival.iter().map(|(node, _)| node));
            nodes.map(|node| attribute(node, &format!("master-{resource}"))).collect()
        }
        Fact::Ticket { ticket, .. } => vec![Topic::MissingTicket(ticket.clone())],
        Fact::Decision { cause: MainCause::NoQuorum { .. } } => vec![Topic::NoQuorum],
        _ => Vec::new(),
    }
}

fn topic_of_cause(cause: &Cause) -> Option<Topic> {
    Some(match cause {
        Cause::Failure { operation: failed } => Topic::Failure {
            resource: base_name(PrintedKey::parse(&failed.key)?.resource).to_owned(),
            node: failed.node.clone(),
            operation: failed.operation.clone(),
            interval_ms: failed.interval_ms,
        },
        Cause::Node { node, change: NodeChange::Lost } => Topic::Loss(node.clone()),
        Cause::Node { node, change: NodeChange::ShuttingDown } => Topic::Shutdown(node.clone()),
        Cause::Node { node, change: NodeChange::Standby } => Topic::Standby(node.clone()),
        Cause::Node { node, change: NodeChange::Maintenance } => Topic::Maintenance(node.clone()),
        Cause::Attribute { node, name, .. } => Topic::Attribute { node: node.clone(), name: name.clone() },
        Cause::Ticket { ticket, granted: false } => Topic::MissingTicket(ticket.clone()),
        Cause::Quorum { has_quorum: false } => Topic::NoQuorum,
        _ => return None,
    })
}
