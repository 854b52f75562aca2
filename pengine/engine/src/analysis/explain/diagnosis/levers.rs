//! The setting behind a move, a restart or a wait, where the chain of causes doesn't name it: often it is one that nobody has set.

use super::super::context::ExplainContext;
use super::{Bond, Chain, Effect, Fact, NodeEvent, SettingNote, SettingPlace};
use crate::analysis::careful::Policy;
use crate::analysis::record::{Entry, remembers_failures};
use crate::cib::{ConfiguredResource, Score, parse_integer, parse_interval_ms};
use crate::model::{FailedOperation, NodeId, ResourceId, Role, Task};
use crate::read::history::entry::{HistoryEntry, exit};
use crate::read::history::matching::base_name;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Lever {
    /// A resource stays on a node where it has failed.
    BelowThreshold { resource: String, node: String, count: Score, threshold: SettingNote },
    /// A resource returns to a node where it had failed.
    ExpiredFailure { resource: String, node: String, timeout: SettingNote },
    /// A resource leaves a node where it could stay. It would stay with a stickiness above `needed` for each of its members.
    WeakStickiness { resource: String, node: String, stickiness: SettingNote, needed: i64 },
    /// A healthy resource restarts with another one.
    MandatoryOrder { resource: String, first: String, constraint: String },
    /// The plan waits for an operation. Pacemaker also waits for those of unrelated resources.
    AwaitsOperation { resource: String, node: String, operation: String, is_unrelated: bool },
    /// The plan waits for a fencing that these settings delay.
    AwaitsFencing { node: String, delays: Vec<SettingNote> },
    /// The plan waits for the fencing of the node that would win a fence race.
    AwaitsRace { node: String },
    /// The cluster waits for the cluster manager of a member.
    AwaitsJoin { node: String, limit: SettingNote },
    /// A resource waits for the return of its node.
    AwaitsReturn { resource: String, limit: SettingNote },
}

impl Lever {
    /// Whether it explains a change, and so is worth telling afterwards.
    #[cfg(feature = "configure")]
    pub(crate) fn explains_change(&self) -> bool {
        matches!(
            self,
            Self::BelowThreshold { .. } | Self::ExpiredFailure { .. } | Self::WeakStickiness { .. } | Self::MandatoryOrder { .. }
        )
    }
}

impl ExplainContext<'_, '_> {
    pub(super) fn levers(&self, asked: ResourceId, chains: &[Chain]) -> Vec<Lever> {
        let cluster = &self.run.cluster;
        let own = cluster.leaves(cluster.top_of(asked));
        let followed = chains.iter().filter_map(|chain| self.resource(&chain.path.last()?.on).ok());
        let concerned = own.iter().copied().chain(followed.flat_map(|other| cluster.leaves(cluster.top_of(other))));
        let moving = Vec::from_iter(concerned.filter_map(|leaf| Some((leaf, self.move_of(leaf)?))));
        let mut found = Vec::from_iter(chains.iter().find_map(|chain| self.below_threshold(chain)));
        found.extend(moving.iter().find_map(|&(leaf, (_, to))| self.expired_failure(leaf, to)));
        found.extend(moving.iter().find_map(|&(leaf, nodes)| self.weak_stickiness(leaf, nodes)));
        found.extend(chains.iter().find_map(|chain| self.mandatory_order(chain)));
        found.extend(self.awaited_operation(asked, chains));
        if own.iter().any(|&leaf| cluster[leaf].lock.is_some() && cluster[leaf].assigned.is_none()) {
            found.push(Lever::AwaitsReturn { resource: self.resource_name(asked), limit: self.option("shutdown-lock-limit") });
        }
        found.extend(self.levers_of_nodes(chains));
        found
    }

    pub(super) fn levers_of_nodes(&self, chains: &[Chain]) -> Option<Lever> {
        chains.iter().find_map(|chain| match &chain.fact {
            Fact::Node { node, event: NodeEvent::Joining } => {
                Some(Lever::AwaitsJoin { node: node.clone(), limit: self.option("node-pending-timeout") })
            }
            Fact::Node { node, event: NodeEvent::Lost | NodeEvent::ManagerGone } => self.delayed_fencing(node),
            _ => None,
        })
    }

    fn plans(&self, leaf: ResourceId, task: Task) -> bool {
        self.run.plan.with_task(leaf, task).iter().any(|&action| self.is_step(action))
    }

    /// The old and the new node of a healthy primitive.
    fn move_of(&self, leaf: ResourceId) -> Option<(NodeId, NodeId)> {
        let resource = &self.run[leaf];
        let (&[from], Some(to)) = (&resource.active_on[..], resource.assigned) else { return None };
        (from != to && !resource.failed && self.run[from].is_available()).then_some((from, to))
    }

    fn below_threshold(&self, chain: &Chain) -> Option<Lever> {
        let Fact::Failure { resource, node, failure, count, forbids: None, .. } = &chain.fact else { return None };
        let cluster = &self.run.cluster;
        // The name of a cloned primitive stands for its clone.
        let leaf = cluster
            .leaves(self.resource(resource).ok()?)
            .into_iter()
            .find(|&leaf| cluster[leaf].xml_id == base_name(resource))?;
        let is_restarted =
            cluster[leaf].managed && chain.rules.iter().all(|rule| matches!(rule.effect, Effect::Restart | Effect::Remember));
        let stays = cluster.node_named(node).is_some_and(|node| self.is_recovered_in_place(leaf, node));
        let has_choice = cluster.node_order.iter().filter(|&&other| cluster[other].is_available()).count() > 1;
        (is_restarted && stays && has_choice && failure.interval_ms > 0 && *count > Score::ZERO).then(|| Lever::BelowThreshold {
            resource: resource.clone(),
            node: node.clone(),
            count: *count,
            threshold: self.setting_or(leaf, "migration-threshold", "INFINITY"),
        })
    }

    /// Whether a resource that could fail over stays on the node where it has failed. Of a clone, only the primary can fail over.
    fn is_recovered_in_place(&self, resource: ResourceId, node: NodeId) -> bool {
        let (cluster, top) = (&self.run.cluster, self.run.cluster.top_of(resource));
        if !cluster[top].is_clone() {
            return cluster[resource].assigned == Some(node);
        }
        let is_promoted_there =
            |&leaf: &ResourceId| cluster[leaf].assigned == Some(node) && cluster[leaf].next_role == Role::Promoted;
        let was_primary = |failed: &FailedOperation| {
            failed.node == node && HistoryEntry::read(self.run.cib.element(failed.entry)).target_rc() == exit::PROMOTED
        };
        cluster.leaves(top).iter().any(is_promoted_there) && self.failed_operations(resource).any(was_primary)
    }

    fn expired_failure(&self, leaf: ResourceId, to: NodeId) -> Option<Lever> {
        let (run, resource) = (self.run, &self.run[leaf]);
        let times = run[to]
            .attributes
            .iter()
            .filter(|(name, _)| name.starts_with("last-failure-") && remembers_failures(name, &resource.xml_id));
        let last = times.filter_map(|(_, time)| parse_integer(time)).max()?;
        let timeout = i64::from(resource.failure_timeout_ms / 1000);
        (timeout > 0 && last.saturating_add(timeout) <= run.cluster.now).then(|| Lever::ExpiredFailure {
            resource: resource.xml_id.clone(),
            node: self.node_name(to),
            timeout: self.setting_or(leaf, "failure-timeout", "0"),
        })
    }

    fn weak_stickiness(&self, leaf: ResourceId, (from, to): (NodeId, NodeId)) -> Option<Lever> {
        let (here, there) = (self.score(leaf, from)?, self.score(leaf, to)?);
        let whole = self.run[leaf].parent.filter(|&parent| self.run[parent].group().is_some()).unwrap_or(leaf);
        let members = i64::try_from(self.run[whole].children.len().max(1)).ok()?;
        let is_by_scores = self.option("placement-strategy").value == "default";
        (is_by_scores && !here.is_negative() && here <= there && !there.is_infinite()).then(|| Lever::WeakStickiness {
            resource: self.run[whole].xml_id.clone(),
            node: self.node_name(from),
            stickiness: self.setting_or(leaf, "resource-stickiness", &self.run[leaf].stickiness.to_string()),
            needed: i64::from(self.run[leaf].stickiness.value()) + (i64::from(there.value()) - i64::from(here.value())) / members,
        })
    }

    fn mandatory_order(&self, chain: &Chain) -> Option<Lever> {
        let link = chain.path.iter().find(|link| !matches!(link.by, Bond::Group { .. }))?;
        let Bond::Ordered { id } = &link.by else { return None };
        let (cluster, dependent) = (&self.run.cluster, self.resource(&link.resource).ok()?);
        let restarts = |&leaf: &ResourceId| {
            !cluster[leaf].failed && self.current(leaf) == cluster[leaf].assigned && self.plans(leaf, Task::Stop)
        };
        // For clones, the answer is usually interleave, which `check` names.
        (!cluster[cluster.top_of(dependent)].is_clone() && cluster.leaves(dependent).iter().any(restarts))
            .then(|| Lever::MandatoryOrder { resource: link.resource.clone(), first: link.on.clone(), constraint: id.clone() })
    }

    fn awaited_operation(&self, asked: ResourceId, chains: &[Chain]) -> Option<Lever> {
        let (run, leaves) = (self.run, self.run.cluster.leaves(asked));
        let has_plan =
            leaves.iter().any(|&leaf| [Task::Start, Task::Stop, Task::Promote].iter().any(|&task| self.plans(leaf, task)));
        let waits_for_all = has_plan && Policy::of(run.cib) == Policy::Pacemaker;
        let mut found = Vec::new();
        for state in run.cib.section("status")?.children_named("node_state") {
            let Some(node) = state.attr("uname").filter(|name| self.node(name).is_ok_and(|node| run[node].online)) else {
                continue;
            };
            for entry in Entry::all_below(state).filter(|entry| entry.is_pending() && entry.operation() != "monitor") {
                let resource = base_name(entry.element().parent()?.id()?);
                let is_related = leaves.iter().any(|&leaf| run[leaf].xml_id == resource)
                    || chains.iter().any(|chain| base_name(chain.fact.subject()) == resource);
                found.extend(
                    (is_related || waits_for_all).then(|| (!is_related, [resource, node, entry.operation()].map(str::to_owned))),
                );
            }
        }
        let (is_unrelated, [resource, node, operation]) = found.into_iter().min()?;
        Some(Lever::AwaitsOperation { resource, node, operation, is_unrelated })
    }

    fn delayed_fencing(&self, node: &str) -> Option<Lever> {
        self.fencing_of(self.node(node).ok()?)?;
        let setup = self.fence_setup();
        let is_lost = !self.run[self.node(node).ok()?].online;
        if is_lost && Policy::of(self.run.cib) == Policy::Careful && setup.race_of_pair().is_some_and(|race| race.winner == node)
        {
            return Some(Lever::AwaitsRace { node: node.to_owned() });
        }
        let mut delays = vec![self.option("priority-fencing-delay")];
        delays.extend(setup.has_only_watchdog(node).then(|| self.option("fencing-watchdog-timeout")));
        for id in setup.ways(node).first().into_iter().flatten() {
            let Some(device) = self.definition(id).map(ConfiguredResource::of) else { continue };
            for name in ["pcmk_delay_base", "pcmk_delay_max", "delay"] {
                let place = SettingPlace::Resource { id: id.clone() };
                delays.extend(device.parameter(name).map(|value| SettingNote {
                    name: name.to_owned(),
                    value: value.to_owned(),
                    place,
                }));
            }
        }
        delays.retain(|delay| delay.place != SettingPlace::Default && parse_interval_ms(&delay.value) != Some(0));
        (!delays.is_empty()).then(|| Lever::AwaitsFencing { node: node.to_owned(), delays })
    }
}
