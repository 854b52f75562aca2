//! What an administrator can do. Each remedy that changes the cluster was tried: its effect is that of a new plan.

use rustc_hash::FxHashMap;

use super::super::change::{section, set_meta_attribute};
use super::super::context::ExplainContext;
use super::super::{Change, NodeCondition, Part};
use super::edits::{NewConstraint, ValueList, set_transient, set_value};
use super::search::Found;
use super::{MainCause, Obstacle, PromotionNote, Spot};
use crate::analysis::careful::{Policy, decide};
use crate::analysis::fencing::FenceSetup;
use crate::analysis::wanted::condition_of_cleanup;
use crate::cib::edit::{MoveKind, Sets};
use crate::cib::{Cib, ElementId, ElementRef, Score};
use crate::model::{Cluster, NodeId, Resource, ResourceId, Role, Settings, Task, amount};
use crate::schedule;

/// The greatest number of remedies that are tried.
const MAX_TRIALS: usize = 12;
/// The greatest number of remedies that are named.
const MAX_REMEDIES: usize = 3;

/// Something that an administrator can do, and what comes of it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Remedy {
    /// What to do.
    pub measure: Measure,
    /// Whether something has to be repaired or checked first.
    pub condition: Option<Condition>,
    /// The state of the explained resource, or of its first part that changes, after that. `None` if it keeps its place, but the cluster
    /// looks after it again or forgets a failure.
    pub effect: Option<Part>,
    /// Other primitives that would change, too.
    pub also: Vec<Part>,
    /// One for each step of the measure.
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) spots: Vec<Spot>,
}

/// What has to be done or known before a remedy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Condition {
    /// The cause of the failure has to be mended.
    Mended,
    /// The cluster is only for tests.
    TestCluster,
    /// The data on the node have to be good.
    GoodData,
    /// No other site may have the ticket.
    TicketIsFree,
    /// The constraint isn't needed any more.
    NotNeeded,
    /// The node doesn't come back soon.
    NodeStaysAway,
    /// The agent has to support live migration.
    AgentMigrates,
    /// The node really has so much capacity.
    NodeHasRoom,
    /// The watchdogs reset a node in half of the time.
    WatchdogIsFaster,
    /// The resources work without a dependency between them.
    Independent,
    /// The nodes may get more than their capacities.
    MayOverload,
    /// The rule doesn't say what was meant.
    RuleIsWrong,
    /// The value of the attribute is true of the node.
    TrueOfNode,
    /// The cause of the failure has to be fixed, and the data has to be repaired if the instance was the primary.
    DataRepaired,
    /// The daemon of the node has to run again, or else the node is fenced.
    DaemonIsBack,
}

/// A change of the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
#[non_exhaustive]
pub enum Measure {
    /// One that [`Explanation::change`](super::super::Explanation::change) can name, too.
    Change {
        /// The change.
        change: Change,
    },
    /// Set a cluster option.
    SetOption {
        /// The option.
        name: String,
        /// Its new value.
        value: String,
    },
    /// Set a default of all resources (`rsc_defaults`).
    SetDefault {
        /// The meta-attribute.
        name: String,
        /// Its new value.
        value: String,
    },
    /// Set a meta-attribute of a resource.
    SetMeta {
        /// The resource.
        resource: String,
        /// The meta-attribute.
        name: String,
        /// Its new value.
        value: String,
    },
    /// End the standby of a ticket.
    ActivateTicket {
        /// The ticket.
        ticket: String,
    },
    /// Set the priorities of several resources, so that the one with the highest gets its place first.
    SetPriorities {
        /// The resources with their priorities.
        priorities: Vec<(String, i32)>,
    },
    /// Don't look for the resource on the nodes that a location constraint forbids, and clean up its failure there.
    StopChecks {
        /// The constraint.
        constraint: String,
        /// The clean-up.
        cleanup: Change,
    },
    /// Set the promotion score of a resource on a node.
    SetPromotionScore {
        /// The resource.
        resource: String,
        /// The node.
        node: String,
        /// The score.
        score: Score,
    },
    /// Set or remove a value of any element of the configuration.
    #[non_exhaustive]
    SetValue {
        /// The id of the element, or the name of a node.
        owner: String,
        /// Where the element has the value.
        list: ValueList,
        /// The name of the value.
        name: String,
        /// The new value. `None` removes it.
        value: Option<String>,
    },
    /// Set or remove a node attribute that lasts until the next boot.
    #[non_exhaustive]
    SetTransient {
        /// The node.
        node: String,
        /// The attribute.
        name: String,
        /// Its new value. `None` removes it.
        value: Option<String>,
    },
    /// Add a constraint.
    #[non_exhaustive]
    Add {
        /// Its id.
        id: String,
        /// What it says.
        constraint: NewConstraint,
    },
    /// Make several changes that help only together.
    Several {
        /// The changes, in their order.
        measures: Vec<Measure>,
    },
}

impl Measure {
    /// Returns the CIB after the change. Nothing changes if the element to change is missing.
    #[must_use]
    pub fn carry_out(&self, cib: &Cib, settings: &Settings) -> Cib {
        self.change(cib, &schedule(cib, settings).run.cluster)
    }

    /// The single changes that it consists of.
    pub(crate) fn steps(&self) -> &[Self] {
        match self {
            Self::Several { measures } => measures,
            single => std::slice::from_ref(single),
        }
    }

    /// Returns the CIB after the change. `cluster` is its model.
    pub(super) fn change(&self, cib: &Cib, cluster: &Cluster) -> Cib {
        let mut changed = cib.clone();
        self.apply(&mut changed, cluster);
        changed
    }

    pub(crate) fn apply(&self, changed: &mut Cib, cluster: &Cluster) {
        match self {
            Measure::SetValue { owner, list, name, value } => set_value(changed, owner, *list, name, value.as_deref()),
            Measure::SetTransient { node, name, value } => set_transient(changed, node, name, value.as_deref()),
            Measure::Add { id, constraint } => constraint.add_to(changed, id),
            Measure::Several { measures } => measures.iter().for_each(|step| step.apply(changed, cluster)),
            Measure::Change { change } => change.apply(changed, cluster),
            Measure::ActivateTicket { ticket } => {
                Change::Grant { ticket: ticket.clone() }.apply(changed, cluster);
            }
            Measure::SetOption { name, value } => set_option(changed, name, value),
            Measure::SetDefault { name, value } => set_default(changed, name, value),
            Measure::SetMeta { resource, name, value } => set_meta_attribute(changed, resource, name, value),
            Measure::StopChecks { constraint, cleanup } => {
                let found =
                    changed.section("constraints").and_then(|section| section.children().find(|at| at.id() == Some(constraint)));
                if let Some(id) = found.map(ElementRef::element_id) {
                    changed.tree_mut().set(id, "resource-discovery", "never");
                }
                cleanup.apply(changed, cluster);
            }
            Measure::SetPriorities { priorities } => {
                for (resource, priority) in priorities {
                    set_meta_attribute(changed, resource, "priority", &priority.to_string());
                }
            }
            Measure::SetPromotionScore { resource, node, score } => {
                let mut section = crate::analysis::record::StatusSection::new(changed, false);
                if let Ok(state) = section.node_state(node, None) {
                    section.put_transient_attribute(state, &format!("master-{resource}"), &score.to_string());
                }
                section.finish();
            }
        }
    }
}

fn set_option(cib: &mut Cib, name: &str, value: &str) {
    set_in(cib, "crm_config", "cluster_property_set", name, value);
}

fn set_default(cib: &mut Cib, name: &str, value: &str) {
    set_in(cib, "rsc_defaults", "meta_attributes", name, value);
}

/// Sets a value wherever a section has it, or else in a new set.
fn set_in(cib: &mut Cib, section_name: &str, set: &str, name: &str, value: &str) {
    let section = section(cib, section_name);
    let is_it = |at: &ElementRef<'_>| at.name() == "nvpair" && at.attr("name") == Some(name);
    let pairs: Vec<ElementId> = cib.element(section).descendants().filter(is_it).map(ElementRef::element_id).collect();
    let tree = cib.tree_mut();
    if pairs.is_empty() {
        Sets::of(tree, section, set).with_new_id("pengine-trial-options").add(&[(name, value)]);
    }
    pairs.into_iter().for_each(|pair| tree.set(pair, "value", value));
}

/// What a change does.
#[derive(Debug, Default)]
struct Outcome {
    /// The first part of the explained resource that starts, gets a higher role, or may stay where it is.
    gain: Option<Part>,
    /// The first part of it that changes in another way.
    moved: Option<Part>,
    /// What else changes.
    also: Vec<Part>,
}

impl ExplainContext<'_, '_> {
    /// Finds remedies for a cause, and keeps those that help the explained resource.
    pub(super) fn remedies(&self, cib: &Cib, settings: &Settings, asked: ResourceId, found: &Found) -> Vec<Remedy> {
        let settings = Settings { keep_causes: false, keep_scores: false, ..settings.clone() };
        let mut remedies: Vec<Remedy> = Vec::new();
        let mut candidates: Vec<(Measure, Option<Condition>)> = Vec::new();
        for candidate in self.candidates(cib, &settings, asked, found) {
            if !candidates.contains(&candidate) {
                candidates.push(candidate);
            }
        }
        let is_useful = is_worth_ending(&found.cause);
        candidates.sort_by_key(|(measure, condition)| risk(measure, *condition));
        for (measure, condition) in candidates.into_iter().take(MAX_TRIALS) {
            if remedies.len() == MAX_REMEDIES {
                break;
            }
            let (mut changed, mut spots) = (cib.clone(), Vec::new());
            for step in measure.steps() {
                spots.push(Spot::of(step, &changed));
                step.apply(&mut changed, &self.run.cluster);
            }
            match self.effect(&changed, &settings, asked) {
                Some(Outcome { gain: Some(gain), also, .. }) => {
                    remedies.push(Remedy { measure, condition, effect: Some(gain), also, spots })
                }
                Some(Outcome { moved, also, .. }) if is_useful => {
                    remedies.push(Remedy { measure, condition, effect: moved, also, spots })
                }
                _ => {}
            }
        }
        remedies
    }

    /// What the explained resource gains with another CIB, and what else changes. `None` if another resource would stop, or another node be fenced.
    fn effect(&self, cib: &Cib, settings: &Settings, asked: ResourceId) -> Option<Outcome> {
        let changed = decide(cib, settings, Policy::of(cib));
        let after = ExplainContext::of(&changed);
        let cluster = &self.run.cluster;
        let is_unclean = |name: &str| cluster.node_named(name).is_some_and(|node| cluster[node].unclean);
        if after.run.cluster.nodes.iter().any(|(_, node)| node.unclean && !is_unclean(&node.name)) {
            return None;
        }
        let asked_parts = cluster.tree_of(asked);
        let mut outcome = Outcome::default();
        let (old_places, new_places) = (self.instance_places(), after.instance_places());
        for leaf in cluster.all_resources().into_iter().filter(|&at| cluster[at].is_primitive()) {
            let Ok(same) = after.resource(&cluster[leaf].id) else { continue };
            let (before, now) = (self.reached(leaf), after.reached(same));
            let part = after.part(same);
            let stays = |part: &Part| part.assigned_to.is_some() && part.next_role > Role::Stopped;
            let is_lost = !part.active_on.is_empty() && stays(&self.part(leaf)) && !stays(&part);
            if is_lost || (before.0 != Role::Stopped && now.0 == Role::Stopped) {
                return None;
            }
            // A cleanup may renumber the instances of a clone, so they are compared by their nodes.
            let at = |node: &Option<String>| (cluster[leaf].xml_id.as_str(), node.clone());
            let before = match old_places.get(&at(&now.1)) {
                Some(&role) => (role, now.1.clone()),
                None if new_places.contains_key(&at(&before.1)) => (Role::Stopped, None),
                None => before,
            };
            if before == now {
                continue;
            }
            let gains = now.0 > before.0 || (now.0 == before.0 && self.stays(leaf, now.1.as_deref()));
            let first = if gains { &mut outcome.gain } else { &mut outcome.moved };
            if !asked_parts.contains(&leaf) {
                // A resource whose move is blocked reaches no node in the plan, although it keeps running.
                let stops = self.run.plan.with_task(leaf, Task::Stop).iter().any(|&stop| self.is_step(stop));
                let is_held = before.0 == Role::Stopped && !stops && cluster[leaf].role == now.0;
                outcome.also.extend((!(is_held && self.stays(leaf, now.1.as_deref()))).then_some(part));
            } else if first.is_none() {
                *first = Some(part);
            } else if now.1.is_some() && self.current(leaf).is_some() && !self.stays(leaf, now.1.as_deref()) {
                // A move interrupts a service, so each is named.
                outcome.also.push(part);
            }
        }
        Some(outcome)
    }

    /// The roles that the instances of anonymous clones reach, by primitive and node.
    fn instance_places(&self) -> FxHashMap<(&str, Option<String>), Role> {
        let instances = self.run.cluster.resources.iter().filter(|(_, at)| at.is_primitive() && !at.unique);
        let places = instances.map(|(leaf, at)| (at.xml_id.as_str(), self.reached(leaf))).filter(|(_, (_, node))| node.is_some());
        places.map(|(name, (role, node))| ((name, node), role)).collect()
    }

    /// Whether a place is the one where a primitive is now.
    fn stays(&self, leaf: ResourceId, place: Option<&str>) -> bool {
        place.is_some() && self.current(leaf).map(|node| self.run[node].name.as_str()) == place
    }

    /// How far a primitive gets: its role, and whether it is really started.
    fn reached(&self, leaf: ResourceId) -> (Role, Option<String>) {
        let is_up = self.run[leaf].assigned.is_some() && self.can_run(leaf) && self.awaited_remote(leaf).is_none();
        let role = if is_up { self.run[leaf].next_role.max(Role::Started) } else { Role::Stopped };
        (role, self.run[leaf].assigned.filter(|_| is_up).map(|node| self.node_name(node)))
    }

    /// Remedies that may help. None of them cuts a dependency.
    fn candidates(&self, cib: &Cib, settings: &Settings, asked: ResourceId, found: &Found) -> Vec<(Measure, Option<Condition>)> {
        let option = |name: &str, value: &str| Measure::SetOption { name: name.to_owned(), value: value.to_owned() };
        let change = |change: Change| Measure::Change { change };
        // The history knows only primitives.
        let leaf = self.run.cluster.leaves(found.at).first().copied().unwrap_or(found.at);
        let (name, primitive) = (self.run[found.at].xml_id.clone(), self.run[leaf].xml_id.clone());
        match &found.cause {
            MainCause::NoFenceDevice => vec![(option("fencing-enabled", "false"), Some(Condition::TestCluster))],
            MainCause::MaintenanceMode => vec![(option("maintenance-mode", "false"), None)],
            MainCause::StopAllResources => vec![(option("stop-all-resources", "false"), None)],
            MainCause::NoQuorum { .. } => vec![(change(Change::Quorum), None)],
            MainCause::Blocked { .. } => {
                let nodes = self.run[found.at].active_on.iter();
                let clean = nodes.map(|&node| Change::Cleanup { resource: name.clone(), node: self.node_name(node) });
                let condition = condition_of_cleanup(&self.run.cluster, &primitive);
                clean.map(|cleanup| (change(cleanup), Some(condition))).collect()
            }
            MainCause::ActiveOnSeveral { .. } | MainCause::Held { .. } => Vec::new(),
            MainCause::NodeMaintenance { node } => {
                let id = self.run.cluster.node_named(node).filter(|&id| !self.run.cluster.is_bundle_node(id));
                let is_away = id.is_some_and(|id| !self.run[id].online || self.is_unconnected(id));
                vec![(change(Change::LeaveMaintenance { node: node.clone() }), is_away.then_some(Condition::DaemonIsBack))]
            }
            MainCause::NotManaged { .. } | MainCause::TargetRole { .. } => {
                self.turn_on(cib, settings, asked, found).map(|measure| (measure, None)).into_iter().collect()
            }
            MainCause::FailedWhereForbidden { node, constraint, resource, .. } => {
                let cleanup = Change::Cleanup { resource: resource.clone(), node: node.clone() };
                vec![(Measure::StopChecks { constraint: constraint.clone(), cleanup }, None)]
            }
            MainCause::Removed { .. } | MainCause::Scores { .. } | MainCause::Promoted { .. } => Vec::new(),
            MainCause::NotAllowed { resource } => {
                // A device is of no use on the only node that it can fence.
                let setup = self.run[leaf].fencing_device.then(|| FenceSetup::read(cib, settings));
                let is_useless =
                    |node: NodeId| setup.as_ref().is_some_and(|setup| setup.serves_only(&primitive, &self.run[node].name));
                let nodes = self.run.cluster.node_order.iter().filter(|&&node| !self.is_unusable(node) && !is_useless(node));
                let prefer = nodes.map(|&node| Change::Prefer {
                    resource: resource.clone(),
                    node: self.node_name(node),
                    score: Score::new(100),
                });
                prefer.map(|prefer| (change(prefer), None)).collect()
            }
            MainCause::KeptOff { nodes, .. } => {
                let is_device = self.run[found.at].fencing_device;
                // A fence device is mostly kept off the node that it fences for a good reason.
                // And no constraint is to blame while a node waits for its fencing.
                let keeps_bans =
                    is_device || nodes.iter().any(|at| at.obstacle == Obstacle::Condition { condition: NodeCondition::Unclean });
                let nodes = nodes.iter().filter(|at| !keeps_bans || !matches!(at.obstacle, Obstacle::Location { .. }));
                nodes.flat_map(|at| self.against(&at.obstacle, &at.node, &primitive)).collect()
            }
            MainCause::NotPromoted { nodes, .. } => nodes.iter().flat_map(|note| self.for_promotion(note, found.at)).collect(),
        }
    }

    /// What helps against an obstacle on a node.
    fn against(&self, obstacle: &Obstacle, node: &str, resource: &str) -> Vec<(Measure, Option<Condition>)> {
        let node = node.to_owned();
        let (change, condition) = match obstacle {
            // Only the cluster can connect a remote node.
            Obstacle::Condition { condition: NodeCondition::Offline }
                if self.run.cluster.node_named(&node).is_some_and(|node| self.run[node].is_remote_kind()) =>
            {
                return Vec::new();
            }
            Obstacle::Condition { condition } => return back_in_service(*condition, node).into_iter().collect(),
            Obstacle::Failed { .. } => {
                let condition = condition_of_cleanup(&self.run.cluster, resource);
                (Change::Cleanup { resource: resource.to_owned(), node }, Some(condition))
            }
            Obstacle::Location { by } => (Change::Remove { constraint: by.id.clone() }, Some(Condition::NotNeeded)),
            Obstacle::Health => (Change::Recover { node }, Some(Condition::Mended)),
            Obstacle::Ticket { ticket, standby: true } => {
                return vec![(Measure::ActivateTicket { ticket: ticket.clone() }, None)];
            }
            Obstacle::Ticket { ticket, .. } => (Change::Grant { ticket: ticket.clone() }, Some(Condition::TicketIsFree)),
            Obstacle::ShutdownLock { locked_to } => {
                let option = |name: &str, value: &str| Measure::SetOption { name: name.to_owned(), value: value.to_owned() };
                let online = Measure::Change { change: Change::Online { node: locked_to.clone() } };
                let unlock = [option("shutdown-lock-limit", "5min"), option("shutdown-lock", "false")];
                let unlock = unlock.into_iter().map(|measure| (measure, Some(Condition::NodeStaysAway)));
                return std::iter::once((online, None)).chain(unlock).collect();
            }
            Obstacle::Capacity { attribute, needed, free, .. } => {
                let by = needed.saturating_sub(*free);
                let enlarge = Measure::Change { change: Change::Enlarge { node, attribute: attribute.clone(), by } };
                return vec![(self.by_need(attribute), None), (enlarge, None)];
            }
            Obstacle::Colocation { .. } | Obstacle::Other { .. } => return Vec::new(),
        };
        vec![(Measure::Change { change }, condition)]
    }

    /// Priorities that let the resources that need most of something get their places first.
    fn by_need(&self, attribute: &str) -> Measure {
        let cluster = &self.run.cluster;
        let need = |at: ResourceId| cluster[at].utilization.get(attribute).map_or(0, amount);
        let mut users: Vec<ResourceId> = cluster.top.iter().copied().filter(|&at| need(at) > 0).collect();
        users.sort_by_key(|&at| need(at));
        let base = users.iter().map(|&at| cluster[at].priority).min().unwrap_or(0);
        let priorities = (base..).zip(users).map(|(priority, at)| (cluster[at].xml_id.clone(), priority));
        Measure::SetPriorities { priorities: priorities.collect() }
    }

    fn for_promotion(&self, note: &PromotionNote, clone: ResourceId) -> Vec<(Measure, Option<Condition>)> {
        if note.condition != NodeCondition::Online {
            return back_in_service(note.condition, note.node.clone()).into_iter().collect();
        }
        let mut found = Vec::new();
        if let Some(ticket) = &note.ticket {
            found.push((Measure::Change { change: Change::Grant { ticket: ticket.clone() } }, Some(Condition::TicketIsFree)));
        }
        // A second primary destroys data, and an instance that can't be stopped or reached may still be one.
        let is_unknown = |at: &Resource| at.blocked || at.active_on.iter().any(|&node| self.run[node].unclean);
        if self.run.cluster.leaves(clone).into_iter().any(|leaf| is_unknown(&self.run[leaf])) {
            return Vec::new();
        }
        for by in note.locations.iter().filter(|by| by.score.is_minus_infinite()) {
            let condition = if MoveKind::of_id(&by.id).is_some() { Condition::NotNeeded } else { Condition::GoodData };
            found.push((Measure::Change { change: Change::Remove { constraint: by.id.clone() } }, Some(condition)));
        }
        // An agent that insists on repairs knows where the data is current, and has a way to bring that instance back.
        if note.agent_score.is_none_or(Score::is_negative)
            && let Some(leaf) = self.run.cluster.leaves(clone).first()
            && condition_of_cleanup(&self.run.cluster, &self.run[*leaf].xml_id) != Condition::DataRepaired
        {
            let resource = self.run[*leaf].xml_id.clone();
            let score = Measure::SetPromotionScore { resource, node: note.node.clone(), score: Score::new(1) };
            found.push((score, Some(Condition::GoodData)));
        }
        found
    }
}

/// Whether it helps to end a cause even if nothing starts or moves at once.
fn is_worth_ending(cause: &MainCause) -> bool {
    match cause {
        MainCause::KeptOff { nodes, .. } => nodes.iter().any(|at| matches!(at.obstacle, Obstacle::Ticket { .. })),
        MainCause::Blocked { .. }
        | MainCause::NotManaged { .. }
        | MainCause::NodeMaintenance { .. }
        | MainCause::MaintenanceMode
        | MainCause::NoFenceDevice
        | MainCause::FailedWhereForbidden { .. } => true,
        _ => false,
    }
}

/// How much a remedy may harm or cost. Those that undo a manual step, or only forget something, come first.
fn risk(measure: &Measure, condition: Option<Condition>) -> u8 {
    match (measure, condition) {
        (_, Some(Condition::GoodData)) => 5,
        (Measure::Change { change: Change::Enlarge { .. } }, _) => 4,
        (Measure::Change { change: Change::Remove { constraint } }, _) if MoveKind::of_id(constraint).is_some() => 1,
        (Measure::Change { change: Change::Remove { .. } }, _) => 3,
        (Measure::Change { change: Change::Online { .. } | Change::Grant { .. } }, _) => 1,
        (Measure::Change { .. } | Measure::ActivateTicket { .. } | Measure::StopChecks { .. }, _) => 0,
        _ => 2,
    }
}

/// The change that lets a node run resources again.
fn back_in_service(condition: NodeCondition, node: String) -> Option<(Measure, Option<Condition>)> {
    // An unclean node has to be fenced first.
    let change = super::super::change_search::remedy(condition, node).filter(|_| condition != NodeCondition::Unclean);
    change.map(|change| (Measure::Change { change }, None))
}
