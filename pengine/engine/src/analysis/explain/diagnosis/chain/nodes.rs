//! Why a node is fenced or can't run resources, and which tickets are missing.

use crate::actions::can_fence;
use crate::analysis::record::Entry;
use crate::cib::{ElementRef, Score, is_instance, is_true};
use crate::model::{Cause, Contribution, FenceReason, LossPolicy, NodeId, OnFail, Reason, ResourceId, Role, TicketUseId};
use crate::read::status::membership::is_termination_requested;

use super::super::super::NodeCondition;
use super::super::super::context::ExplainContext;
use super::super::{MainCause, SettingNote, SettingPlace};
use super::search::{Leads, Question, Tie};
use super::{Chain, Effect, Fact, NodeEvent, Rule};

impl ExplainContext<'_, '_> {
    pub(super) fn why_unusable(&self, id: NodeId, leads: &mut Leads) {
        let (run, node) = (self.run, &self.run[id]);
        let event = |event: NodeEvent| Fact::Node { node: node.name.clone(), event };
        let is_set = |name: &str| node.attribute(name).is_some_and(is_true);
        // The node of a connection is as usable as the connection and its container.
        for carrier in node.connection.into_iter().chain(run.cluster.launcher_of(id)) {
            if run[carrier].failed || run[carrier].assigned.is_none() || self.is_affected(carrier) {
                leads.follow(Question::Change(carrier), Tie::Node(id));
            }
        }
        for failed in run
            .history
            .failed
            .iter()
            .filter(|failed| failed.node == id && (node.unclean || node.standby_on_fail || node.reset_needed))
        {
            if self.failed_settings(failed).is_some_and(|settings| settings.on_fail >= OnFail::Standby) {
                leads.follow(Question::State(failed.resource), Tie::Node(id));
                // A resource that is stopped by now has no state to ask for.
                if !run[failed.resource].failed || !run[failed.resource].active_on.contains(&id) {
                    leads.fact(self.failure_chain(failed));
                }
            }
        }
        if node.unclean {
            self.why_fenced(id, leads);
        }
        leads.facts.extend(is_set("standby").then(|| event(NodeEvent::Standby).into()));
        match self.condition(id) {
            NodeCondition::Offline | NodeCondition::ShuttingDown if !leads.next.is_empty() => {}
            NodeCondition::Offline if node.expected_up && !run.cluster.options.fencing_enabled => {
                leads.fact(Chain { rules: vec![self.fencing_rule()], ..event(NodeEvent::Lost).into() });
            }
            NodeCondition::Offline => leads.fact(event(NodeEvent::Offline)),
            NodeCondition::Pending => leads.fact(event(NodeEvent::Joining)),
            NodeCondition::ShuttingDown => leads.fact(event(NodeEvent::ShuttingDown)),
            _ if node.maintenance => leads.fact(event(NodeEvent::Maintenance)),
            _ => {}
        }
    }

    fn why_fenced(&self, id: NodeId, leads: &mut Leads) {
        let (run, node) = (self.run, &self.run[id]);
        let event =
            |event: NodeEvent| Chain { rules: vec![self.fencing_rule()], ..Fact::Node { node: node.name.clone(), event }.into() };
        let reason = match self.fencing_of(id).and_then(|action| run[action].reason.as_ref()) {
            Some(&Reason::Fence(reason)) => reason,
            _ => FenceReason::NodeUnclean,
        };
        match reason {
            FenceReason::NoLongerMember | FenceReason::UnexpectedlyDown => leads.fact(event(NodeEvent::Lost)),
            FenceReason::ProcessGone => leads.fact(event(NodeEvent::ManagerGone)),
            FenceReason::PendingTimeout => leads.fact(event(NodeEvent::JoinTimedOut)),
            FenceReason::PeerBanned | FenceReason::UnknownState => leads.fact(event(NodeEvent::Refused)),
            FenceReason::FencingRequested => leads.fact(event(NodeEvent::FencingRequested)),
            FenceReason::PeerNotSeen => leads.fact(event(NodeEvent::NeverSeen)),
            FenceReason::NodeUnclean if !node.seen && !node.is_remote_kind() => leads.fact(event(NodeEvent::NeverSeen)),
            FenceReason::ActiveThere(_) if !node.is_remote_kind() => {
                leads.fact(event(if node.expected_up { NodeEvent::Lost } else { NodeEvent::LeftWithResources }));
                leads.facts.extend(is_termination_requested(run, id).then(|| event(NodeEvent::FencingRequested)));
            }
            FenceReason::FailedThere(resource) => leads.follow(Question::State(resource), Tie::Node(id)),
            FenceReason::NoQuorum => leads.fact(Fact::Decision { cause: self.no_quorum() }),
            FenceReason::TicketLost => {}
            _ if node.online => {}
            _ => leads.fallbacks.push(event(NodeEvent::Lost).fact),
        }
        if run.cluster.options.fencing_enabled && !run.cluster.has_quorum && !can_fence(run, id) {
            leads.fact(Fact::Decision { cause: self.no_quorum() });
        }
        if run.cluster.options.maintenance_mode {
            leads.fact(Fact::Decision { cause: MainCause::MaintenanceMode });
        }
        for &resource in node.running.iter().filter(|_| node.online) {
            let mut tickets = self.missing_tickets(resource);
            tickets.retain(|chain| chain.rules.iter().any(|rule| rule.effect == Effect::Fence));
            leads.facts.extend(tickets);
        }
    }

    /// The offline nodes where a primitive ran last. Without fencing, the engine doesn't read their histories.
    pub(super) fn abandoned_nodes(&self, leaf: ResourceId) -> Vec<NodeId> {
        let (run, name) = (self.run, &self.run[leaf].xml_id);
        let ran_there = |&node: &NodeId| {
            let list = run.history.caches.lists.as_ref().and_then(|lists| lists.list(&run[node].name));
            let mut histories = list.into_iter().flat_map(ElementRef::children);
            let last = histories.find(|history| history.id().is_some_and(|id| is_instance(id, name))).and_then(Entry::last_in);
            last.is_some_and(|last| !last.has_succeeded() || last.reported_role() != Some(Role::Stopped))
        };
        run.cluster
            .node_order
            .iter()
            .copied()
            .filter(|&node| !run[node].online && !run[node].history_read)
            .filter(ran_there)
            .collect()
    }

    pub(super) fn fencing_rule(&self) -> Rule {
        let effect = if self.run.cluster.options.fencing_enabled { Effect::Fence } else { Effect::NoFencing };
        Rule { setting: self.option("fencing-enabled"), effect }
    }

    /// The health attributes of a node, unless they don't count.
    pub(super) fn health(&self, node: NodeId) -> Option<Chain> {
        let words = self.run.cluster.options.health_words;
        let counts = |value: &str| Score::parse(value, words).is_some_and(|score| score != Score::ZERO);
        let attributes = self.run[node].attributes.iter().filter(|(name, value)| name.starts_with("#health") && counts(value));
        let attributes: Vec<(String, String)> = attributes.map(|(name, value)| (name.to_string(), value.to_string())).collect();
        let rules = vec![Rule { setting: self.option("node-health-strategy"), effect: Effect::CountHealth }];
        let fact = |attributes| Fact::Health { node: self.node_name(node), attributes, watchers: self.banned_watchers(node) };
        (!attributes.is_empty()).then(|| Chain { rules, ..fact(attributes).into() })
    }

    /// The clones whose names say that they measure the health of nodes, and that this health keeps off a node.
    fn banned_watchers(&self, node: NodeId) -> Vec<String> {
        let cluster = &self.run.cluster;
        let is_health = |ban: &Contribution| matches!(ban.cause, Cause::Location(id) if cluster[id].is_health);
        let watcher = |clone: ResourceId| {
            let leaf = *cluster.leaves(*cluster[clone].children.first()?).first()?;
            let names = format!("{} {}", cluster[leaf].xml_id, cluster[leaf].meta("type").unwrap_or_default()).to_lowercase();
            let is_watcher = ["health", "sysinfo", "events"].iter().any(|word| names.contains(word));
            (is_watcher && self.bans(leaf, node).iter().any(is_health)).then(|| cluster[leaf].xml_id.clone())
        };
        cluster.top.iter().copied().filter(|&top| cluster[top].is_clone()).filter_map(watcher).collect()
    }

    /// The same, if it counts against the node.
    pub(super) fn bad_health(&self, node: NodeId) -> Option<Chain> {
        let mut scores = self.run.cluster.locations.iter().filter(|(_, at)| at.is_health).flat_map(|(_, at)| &at.nodes);
        scores.any(|&(at, score)| at == node && score.is_negative()).then(|| self.health(node)).flatten()
    }

    /// The tickets that a resource needs and this site lacks.
    pub(super) fn missing_tickets(&self, resource: ResourceId) -> Vec<Chain> {
        let uses = self.run.cluster.ancestry(resource).flat_map(|at| &self.run[at].tickets);
        uses.filter_map(|&id| self.missing_ticket(id)).collect()
    }

    pub(super) fn missing_ticket(&self, id: TicketUseId) -> Option<Chain> {
        let usage = &self.run.cluster[id];
        let ticket = self.run.cluster.tickets.get(usage.ticket).filter(|ticket| !ticket.granted || ticket.standby)?;
        let (policy, effect) = match usage.loss_policy {
            LossPolicy::Stop => ("stop", Effect::Stop),
            LossPolicy::Demote if usage.role == Some(Role::Promoted) => ("demote", Effect::Demote),
            LossPolicy::Demote => ("demote", Effect::Stop),
            LossPolicy::Fence => ("fence", Effect::Fence),
            LossPolicy::Freeze => ("freeze", Effect::Block),
        };
        let constraint = self.constraint(&usage.id);
        let value = constraint.and_then(|constraint| constraint.attr("loss-policy"));
        let place = value.map_or(SettingPlace::Default, |_| SettingPlace::Constraint { id: self.constraint_id(&usage.id) });
        let setting = SettingNote { name: "loss-policy".to_owned(), value: value.unwrap_or(policy).to_owned(), place };
        // The policy is for a ticket that is lost.
        let rules = (!ticket.granted).then_some(Rule { setting, effect }).into_iter().collect();
        Some(Chain { rules, ..Fact::Ticket { ticket: ticket.id.clone(), standby: ticket.granted }.into() })
    }
}
