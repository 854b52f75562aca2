//! Failover domains: which nodes a service prefers (OLD-30).

use rustc_hash::FxHashMap;

use super::super::corosync::CorosyncNode;
use super::super::draft::Draft;
use super::super::node_names::{NodeNames, short};
use super::super::notes::Advice;
use super::{Source, is_on, text};
use pengine::cib::Score;
use pengine::crm_language::draft::{Command, Place, Rule, Test};

/// The difference between two priorities. It outweighs whatever else speaks for a node.
const STEP: i64 = 1000;

/// More than any cluster of rgmanager had. Each service gets a constraint for each member.
const MOST_MEMBERS: usize = 64;

/// A failover domain.
pub(super) struct Domain {
    /// The nodes with their scores.
    members: Vec<(String, Score)>,
    is_restricted: bool,
    /// Whether services stay where they are when a better node returns.
    stays: bool,
}

/// Reads all domains.
pub(super) fn read_domains(source: Source<'_>, nodes: &[CorosyncNode], draft: &mut Draft<'_>) -> FxHashMap<String, Domain> {
    let names = NodeNames::new(nodes.iter().map(|node| node.name.as_str()));
    let mut domains = FxHashMap::default();
    for element in source.at(["rm", "failoverdomains"]).flat_map(|all| all.children_named("failoverdomain")) {
        let mut members = Vec::new();
        for member in element.children_named("failoverdomainnode").take(MOST_MEMBERS) {
            let name = text(member, "name");
            let known = names.find(&name).map(str::to_owned);
            if known.as_ref() != Some(&name) {
                source.note(draft, member, Advice::OtherNodeName { name: name.clone(), known: known.clone() });
            }
            members.push((known.unwrap_or(name), text(member, "priority").parse::<u32>().unwrap_or(u32::MAX)));
        }
        let is_ordered = is_on(element, "ordered");
        let mut priorities: Vec<u32> = members.iter().map(|(_, priority)| *priority).collect();
        priorities.sort_unstable();
        priorities.dedup();
        let score = |priority: u32| {
            let better = priorities.partition_point(|&other| other < priority);
            let steps = if is_ordered { priorities.len() - better } else { 1 };
            Score::new(STEP * i64::try_from(steps).unwrap_or(1))
        };
        let domain = Domain {
            members: members.into_iter().map(|(name, priority)| (name, score(priority))).collect(),
            is_restricted: is_on(element, "restricted"),
            stays: is_on(element, "nofailback"),
        };
        domains.insert(text(element, "name"), domain);
    }
    domains
}

impl Domain {
    /// Returns the stickiness that keeps a service away from better nodes.
    pub(super) fn stickiness(&self) -> Option<Score> {
        let highest = self.members.iter().map(|(_, score)| *score).max().unwrap_or_default();
        self.stays.then(|| highest + Score::new(STEP))
    }

    /// Adds the constraints of a service.
    pub(super) fn apply(&self, service: &str, draft: &mut Draft<'_>) {
        for (node, score) in &self.members {
            draft.prefer(&format!("{service}-on-{}", short(node)), service, *score, node);
        }
        self.ban_others(service, draft);
    }

    /// Keeps a DRBD device within a restricted domain. If it is the whole service, its primary has the preferences.
    pub(super) fn apply_to_device(&self, device: &str, is_alone: bool, draft: &mut Draft<'_>) {
        for (node, score) in self.members.iter().filter(|_| is_alone) {
            let (id, place) = (draft.ids.take(&format!("{device}-on-{}", short(node))), Place::Node(*score, node.clone()));
            draft.commands.push(Command::Location { id, resource: device.to_owned(), role: Some("Promoted"), place });
        }
        // The peer of a single node must go on replicating.
        if self.only_node().is_none() {
            self.ban_others(device, draft);
        }
    }

    fn ban_others(&self, service: &str, draft: &mut Draft<'_>) {
        if self.is_restricted && !self.members.is_empty() {
            restrict(service, self.members.iter().map(|(node, _)| node.as_str()), draft);
        }
    }

    /// Returns the node of a domain that allows no other.
    pub(super) fn only_node(&self) -> Option<&str> {
        match self.members.as_slice() {
            [(node, _)] if self.is_restricted => Some(node),
            _ => None,
        }
    }
}

/// Bans a service from all other nodes.
pub(super) fn restrict<'n>(service: &str, nodes: impl Iterator<Item = &'n str>, draft: &mut Draft<'_>) {
    let test = |node: &str| Test::Comparison("#uname".to_owned(), "ne".to_owned(), node.to_owned());
    let rule = Rule { score: Score::MINUS_INFINITY, is_any: false, tests: nodes.map(test).collect() };
    let id = draft.ids.take(&format!("{service}-only-in-domain"));
    draft.commands.push(Command::Location { id, resource: service.to_owned(), role: None, place: Place::Rules(vec![rule]) });
}
