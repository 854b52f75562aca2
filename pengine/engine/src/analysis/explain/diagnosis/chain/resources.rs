//! Why a primitive changes or doesn't run: its settings, its own state, and which further questions to ask.

use std::collections::BTreeSet;

use super::super::super::Verdict;
use super::super::super::context::ExplainContext;
use super::super::{MainCause, Obstacle, SettingNote, SettingPlace};
use super::search::{Contest, Leads, Question, Tie};
use super::{Chain, Effect, Fact, Rule};
use crate::analysis::careful::held_primaries::held_moves;
use crate::analysis::record::OUTDATED;
use crate::analysis::stuck::loop_before;
use crate::cib::{NoQuorumPolicy, Score};
use crate::model::{ActionKey, BanReason, MultipleActive, NodeId, Reason, ResourceId, Role, Task};

impl ExplainContext<'_, '_> {
    /// Whether the plan changes a primitive, or wants to.
    pub(super) fn is_affected(&self, leaf: ResourceId) -> bool {
        let resource = &self.run[leaf];
        resource.failed || resource.actions.iter().any(|&id| self.is_open(id) && self.verdict_of(id) != Verdict::NotNeeded)
    }

    /// The primitives that begin or end to run on some node.
    pub(super) fn moving_primitives(&self) -> impl Iterator<Item = ResourceId> {
        let moves = |&at: &ResourceId| self.run[at].is_primitive() && self.run[at].active_on != self.run[at].assigned.as_slice();
        self.run.cluster.all_resources().into_iter().filter(moves)
    }

    pub(super) fn why_changed(&self, leaf: ResourceId, leads: &mut Leads) {
        let resource = &self.run[leaf];
        self.state_facts(leaf, leads);
        if !resource.managed {
            return;
        }
        self.definition_facts(leaf, leads);
        let off = |node: NodeId| Question::Off(Contest { resource: leaf, node, rather: resource.assigned });
        let left = resource.active_on.iter().filter(|&&node| Some(node) != resource.assigned);
        // A second copy has to go, whatever the scores say.
        let is_telling =
            |node: NodeId| self.current(leaf) == Some(node) || self.is_unusable(node) || !self.bans(leaf, node).is_empty();
        left.filter(|&&node| is_telling(node)).for_each(|&node| leads.ask(off(node)));
        match resource.assigned {
            None if !leads.facts.iter().any(forbids_all_nodes) => self.why_no_node(leaf, leads),
            Some(node) if resource.active_on.is_empty() => self.why_started(leaf, node, leads),
            _ => {}
        }
        if resource.active_on.is_empty() && resource.assigned.is_some() {
            leads.fallbacks.push(Fact::NotRunning { resource: resource.xml_id.clone(), node: None });
        }
        if !self.can_run(leaf) {
            self.blocking_partners(leaf, leads);
        }
        if !self.is_collective(self.run.cluster.top_of(leaf)) && self.is_affected(leaf) {
            self.abandoned_nodes(leaf).into_iter().for_each(|node| leads.ask(Question::Node(node)));
        }
        leads.ask(Question::Room(leaf));
        self.role_leads(leaf, leads);
        resource.actions.iter().filter(|&&id| self.is_open(id)).for_each(|&id| leads.ask(Question::Action(id)));
    }

    fn why_no_node(&self, leaf: ResourceId, leads: &mut Leads) {
        let (cluster, mut nodes) = (&self.run.cluster, self.ranked(leaf));
        let top = cluster.top_of(leaf);
        if nodes.is_empty() && !cluster.options.symmetric_cluster {
            leads.fact(Fact::Decision { cause: MainCause::NotAllowed { resource: self.resource_name(top) } });
        }
        if self.is_collective(top) {
            // An instance that has to stop explains itself by its node. Others are needed only where none runs.
            let taken = cluster.assigned_nodes(top);
            let is_spare = |node: &NodeId| !taken.contains(node) && (taken.is_empty() || !cluster.is_active(leaf));
            nodes.retain(is_spare);
        }
        nodes.into_iter().for_each(|node| leads.ask(Question::Off(Contest { resource: leaf, node, rather: None })));
    }

    fn why_started(&self, leaf: ResourceId, node: NodeId, leads: &mut Leads) {
        let cluster = &self.run.cluster;
        let top = cluster.top_of(leaf);
        // A failed operation may leave the resource stopped.
        leads.facts.extend(
            self.failures_of(leaf, None).into_iter().filter(|chain| !matches!(chain.fact, Fact::Failure { is_over: true, .. })),
        );
        let mut nodes = self.nodes_to_probe(leaf);
        nodes.retain(|&other| other == node || !self.is_collective(top));
        if !nodes.is_empty() && self.has_state() {
            let is_whole = cluster[top].is_group() && cluster.leaves(top).into_iter().all(|at| self.nodes_to_probe(at) == nodes);
            let resource = cluster[if is_whole { top } else { leaf }].xml_id.clone();
            leads.fact(Fact::NoRecord { resource, nodes: nodes.into_iter().map(|node| self.node_name(node)).collect() });
        }
        // A probe can't run on a node that is pending, and the start waits for all probes.
        let probes =
            self.run.plan.with_key(leaf, ActionKey::once(Task::Monitor)).iter().filter(|&&probe| !self.run[probe].runnable);
        for pending in probes.filter_map(|&probe| self.run[probe].node).filter(|&other| cluster[other].pending) {
            leads.ask(Question::Node(pending));
        }
        // It may run on a node that has to be fenced, whatever the history says.
        let unclean = cluster.node_order.iter().filter(|&&node| cluster[node].unclean && cluster[leaf].needs_fencing());
        unclean.for_each(|&node| leads.ask(Question::Node(node)));
        if leads.facts.is_empty() && self.can_run(leaf) && (self.is_collective(top) || self.abandoned_nodes(leaf).is_empty()) {
            let resource =
                cluster[if cluster.is_active(top) || cluster.bundle_of(leaf).is_some() { leaf } else { top }].xml_id.clone();
            leads.fact(Fact::NotRunning { resource, node: self.is_collective(top).then(|| self.node_name(node)) });
        }
    }

    fn nodes_to_probe(&self, leaf: ResourceId) -> Vec<NodeId> {
        let probes = self.run.plan.with_key(leaf, ActionKey::once(Task::Monitor)).iter();
        let mut nodes: Vec<NodeId> =
            probes.filter(|&&id| self.verdict_of(id) == Verdict::Planned).filter_map(|&id| self.run[id].node).collect();
        nodes.sort_by_key(|&node| &self.run[node].name);
        nodes
    }

    /// The migrations from a primitive's node that were refused.
    fn refusals(&self, leaf: ResourceId, leads: &mut Leads) {
        let cluster = &self.run.cluster;
        for (id, ban) in cluster.locations.iter().filter(|(_, ban)| ban.precaution == Some(BanReason::RefusedMigration)) {
            if cluster.active_nodes(ban.resource) == cluster[leaf].active_on {
                ban.nodes.iter().for_each(|&(node, _)| leads.fact(self.location_fact(id, node, None)));
            }
        }
    }

    fn ordering_loop(&self, leaf: ResourceId) -> Option<Fact> {
        let run = self.run;
        let actions = run[leaf].actions.iter().find_map(|&action| loop_before(&self.stuck, action))?;
        let tops = actions.into_iter().filter_map(|action| run[action].resource).map(|part| run.cluster.outermost_of(part));
        let members = Vec::from_iter(BTreeSet::from_iter(tops.map(|top| run[top].xml_id.clone())));
        Some(Fact::OrderingLoop { resource: members.first()?.clone(), members })
    }

    /// The settings and failures of a primitive that count on all nodes.
    pub(super) fn state_facts(&self, leaf: ResourceId, leads: &mut Leads) {
        if self.run.precautions.unmovable.contains(&self.run[leaf].xml_id) {
            return self.refusals(leaf, leads);
        }
        self.ordering_loop(leaf).into_iter().for_each(|fact| leads.fact(fact));
        let (cluster, resource) = (&self.run.cluster, &self.run[leaf]);
        if let Some(cause) = self.cause_for_all(leaf) {
            leads.fact(Fact::Decision { cause });
        }
        if self.has_failed(leaf)
            || resource.blocked
            || resource.partial_migration.is_some()
            || !resource.dangling_sources.is_empty()
        {
            let nodes = resource.active_on.iter().chain(&resource.dangling_sources);
            leads.facts.extend(nodes.flat_map(|&node| self.failures_of(leaf, Some(node))));
        }
        if self.is_affected(leaf) {
            let migrations = self.failed_operations(leaf).filter(|failed| self.is_failed_migration(failed));
            leads.facts.extend(migrations.map(|failed| self.failure_chain(failed)));
            self.failed_parts(leaf, leads);
        }
        if self.run.cluster.active_count(leaf) > 1 && resource.partial_migration.is_none() {
            leads.fact(self.several_copies(leaf));
        }
        let is_explained = !leads.facts.is_empty();
        match self.cause_in_settings(leaf) {
            None | Some(MainCause::ActiveOnSeveral { .. }) => {}
            Some(MainCause::Blocked { .. }) if is_explained => {}
            Some(MainCause::NotManaged { setting: None, .. }) if is_explained => {}
            Some(cause @ MainCause::Blocked { .. }) => {
                let others = resource.parent.into_iter().flat_map(|parent| cluster.leaves(parent));
                others
                    .filter(|&other| cluster[other].blocked)
                    .for_each(|other| leads.follow(Question::State(other), Tie::Family));
                leads.fallbacks.push(Fact::Decision { cause });
            }
            Some(MainCause::KeptOff { nodes, .. }) if nodes.iter().any(|at| matches!(at.obstacle, Obstacle::Ticket { .. })) => {
                leads.facts.extend(self.missing_tickets(leaf));
            }
            // An instance beyond `clone-max` counts as removed.
            Some(MainCause::Removed { .. }) if !cluster[cluster.top_of(leaf)].removed => {
                let clone = &cluster[cluster.top_of(leaf)];
                let surplus = clone.clone_config().filter(|_| cluster.is_active(leaf) && !resource.failed);
                leads.facts.extend(
                    surplus.map(|config| Fact::TooManyInstances { resource: clone.xml_id.clone(), most: config.max }.into()),
                );
            }
            Some(MainCause::NodeMaintenance { node }) => leads.fact(Fact::Node { node, event: super::NodeEvent::Maintenance }),
            Some(cause) => leads.fact(Fact::Decision { cause: self.for_owner(leaf, cause) }),
        }
    }

    /// A setting of a group or clone is one fact, not one for each part.
    fn for_owner(&self, leaf: ResourceId, cause: MainCause) -> MainCause {
        let owner = |setting: &Option<SettingNote>| match setting {
            Some(SettingNote { place: SettingPlace::Resource { id }, .. }) => id.clone(),
            Some(SettingNote { place: SettingPlace::Template { .. }, .. }) => self.run[leaf].xml_id.clone(),
            _ => self.run[self.run.cluster.top_of(leaf)].xml_id.clone(),
        };
        match cause {
            MainCause::TargetRole { setting, .. } => MainCause::TargetRole { resource: owner(&setting), setting },
            MainCause::NotManaged { setting, .. } => {
                self.held(leaf).unwrap_or_else(|| MainCause::NotManaged { resource: owner(&setting), setting })
            }
            cause => cause,
        }
    }

    /// A container fails with what runs in it.
    fn failed_parts(&self, leaf: ResourceId, leads: &mut Leads) {
        let cluster = &self.run.cluster;
        let failed = cluster[leaf].launched.iter().filter(|&&inner| cluster[inner].failed);
        failed.for_each(|&inner| leads.follow(Question::State(inner), Tie::Order));
        if let Some(node) = cluster.guest_connection_of(leaf).and_then(|connection| cluster.node_of_connection(connection))
            && cluster[leaf].failed
        {
            leads.ask(Question::Node(node));
        }
    }

    fn several_copies(&self, leaf: ResourceId) -> Chain {
        let resource = &self.run[leaf];
        let effect = match resource.multiple_active {
            MultipleActive::StopStart => Effect::Restart,
            MultipleActive::StopUnexpected => Effect::StopOthers,
            MultipleActive::StopOnly => Effect::Stop,
            MultipleActive::Block => Effect::Block,
        };
        let nodes = resource.active_on.iter().map(|&node| self.node_name(node)).collect();
        let rule = Rule { setting: self.setting_or(leaf, "multiple-active", "stop_start"), effect };
        let rules = (resource.managed || effect == Effect::Block).then_some(rule).into_iter().collect();
        let is_assumed = self.has_failed(leaf);
        Chain { rules, ..Fact::ActiveOnSeveral { resource: resource.xml_id.clone(), nodes, is_assumed }.into() }
    }

    /// What differs between the definition of a primitive and its history.
    fn definition_facts(&self, leaf: ResourceId, leads: &mut Leads) {
        let (run, resource) = (self.run, &self.run[leaf]);
        let name = || resource.xml_id.clone();
        // What stops anyway needs no restart.
        if let Some(&entry) = run.history.changed_parameters.get(&leaf).filter(|_| resource.assigned.is_some()) {
            let is_reloaded =
                run.plan.with_task(leaf, Task::ReloadAgent).iter().any(|&id| self.verdict_of(id) == Verdict::Planned);
            leads.fact(match run.cib.element(entry).attr("op-digest") {
                None => Fact::ParametersUnknown { resource: name() },
                Some(OUTDATED) => Fact::RestartRequested { resource: name() },
                Some(_) => Fact::ParametersChanged { resource: name(), is_reloaded },
            });
        }
        let unfinished = |node: NodeId, task: Task| Fact::Unfinished {
            resource: name(),
            node: self.node_name(node),
            operation: run.cluster.tasks.name(task).to_owned(),
        };
        match (&resource.pending, resource.partial_migration) {
            (Some(pending), _) if pending.task != Task::Monitor => leads.fact(unfinished(pending.node, pending.task)),
            (None, _) if resource.start_pending => leads.fact(Fact::AgentChanged { resource: name() }),
            (_, Some(migration)) => leads.fallbacks.push(unfinished(migration.target, Task::MigrateFrom)),
            _ => leads.fallbacks.extend(resource.dangling_sources.iter().map(|&node| unfinished(node, Task::Stop))),
        }
    }

    /// Why a resource that runs is left where it is, if somebody may expect otherwise.
    pub(super) fn why_stays(&self, resource: ResourceId, leads: &mut Leads) {
        let (cluster, leaves) = (&self.run.cluster, self.run.cluster.leaves(resource));
        let top = cluster.top_of(resource);
        for (_, node, by) in held_moves(cluster).into_iter().filter(|&(held, ..)| cluster.top_of(held) == top) {
            leads.follow(Question::State(by), Tie::Node(node));
        }
        if leaves.iter().any(|&leaf| self.is_affected(leaf) || !cluster[leaf].managed) {
            return;
        }
        // A member of a group stays with an unmanaged one, even on a node that it may not use.
        let is_banned = self.assigned(resource).and_then(|node| self.score(top, node)).is_some_and(Score::is_minus_infinite);
        if is_banned && !self.is_collective(top) {
            let unmanaged = cluster.leaves(top).into_iter().filter(|&member| !cluster[member].managed);
            unmanaged.for_each(|member| leads.follow(Question::State(member), Tie::Family));
        }
        leads.facts.extend(self.stickiness_wins(resource).map(Chain::from));
        let unmonitored = leaves.into_iter().filter(|&leaf| cluster.is_active(leaf) && !self.is_monitored(leaf));
        leads.fallbacks.extend(unmonitored.map(|leaf| Fact::Unmonitored {
            resource: cluster[leaf].xml_id.clone(),
            role: cluster.is_promotable(leaf).then_some(cluster[leaf].role.max(Role::Unpromoted)),
        }));
    }

    /// Whether the plan keeps a recurring monitor for the role of a primitive.
    fn is_monitored(&self, leaf: ResourceId) -> bool {
        let monitors = self.run[leaf].actions.iter().map(|&id| &self.run[id]).filter(|action| action.task == Task::Monitor);
        let is_kept = monitors.into_iter().any(|action| action.key.interval > 0 && action.node == self.run[leaf].assigned);
        is_kept || self.run[leaf].fencing_device || self.run[leaf].role == Role::Stopped
    }

    /// Whether the lack of quorum changes a primitive, or keeps it from changing.
    pub(in super::super) fn waits_for_quorum(&self, at: ResourceId) -> bool {
        let leaves = self.run.cluster.leaves(at).into_iter();
        let demotes = self.run.cluster.options.no_quorum_policy == NoQuorumPolicy::Demote;
        leaves.into_iter().any(|leaf| {
            if demotes && self.run[leaf].role == Role::Promoted && self.run[leaf].managed {
                return true;
            }
            let is_barred = |&id: &_| matches!(self.run.plan[id].reason, Some(Reason::NoQuorum | Reason::QuorumFreeze));
            self.run[leaf].actions.iter().any(|id| is_barred(id) && (self.is_relevant(*id) || self.is_affected(leaf)))
        })
    }
}

/// Whether a fact says all about why a resource runs nowhere.
fn forbids_all_nodes(chain: &Chain) -> bool {
    matches!(
        chain.fact,
        Fact::Decision { cause: MainCause::TargetRole { .. } | MainCause::StopAllResources | MainCause::Removed { .. } }
    )
}
