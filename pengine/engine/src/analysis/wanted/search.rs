//! Finds all shortfalls of a cluster.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use rustc_hash::{FxBuildHasher, FxHashMap};

use super::needs::{Need, Needs, switched_off};
use super::progress::Progress;
use super::{AwaitedPrimary, Circumstances, Hindrance, Restraint, Shortfall, Wanted};
use crate::analysis::careful::held_primaries::held_moves;
use crate::analysis::careful::{KeptPlace, Policy};
use crate::analysis::left_alone::LeftAlone;
use crate::analysis::outcome::{is_disabled, needs_primary};
use crate::analysis::readiness::Unready;
use crate::analysis::record::Entry;
use crate::analysis::redundancy::Redundancy;
use crate::analysis::votes::VoteTrouble;
use crate::cib::Score;
use crate::cib::edit::MoveKind;
use crate::cib::{Cib, NoQuorumPolicy};
use crate::model::{BanReason, Hold, NodeId, Precautions, Requires, ResourceId, Role, SchedulerState, Settings, Task};
use crate::place::promotion_score::agent_score;
use crate::read::history::entry::exit;
use crate::schedule::{Schedule, Snapshot};

/// How a cluster differs from what its configuration asks for.
#[derive(Debug, Clone, Default)]
pub struct Assessment {
    /// What should happen and doesn't.
    pub shortfalls: Vec<Shortfall>,
    /// The primitives that run nowhere yet, and whose start is on its way.
    pub starting: BTreeSet<String>,
    /// The primitives that are active and should have a primary, but have no healthy one at the moment.
    pub without_primary: BTreeSet<String>,
    /// What runs, or is promoted, more often than it may.
    pub duplicates: Vec<Duplicate>,
    /// The active primitives that the cluster doesn't manage, each with a node and the reason.
    pub held: Vec<(String, String, Hindrance)>,
    /// The nodes that are not tried for a promotion because one has failed there, by primitive.
    pub passed_over: BTreeMap<String, BTreeSet<String>>,
    /// The targets to which live migrations were refused, by primitive.
    pub refused: Vec<(String, BTreeSet<String>)>,
    /// The resources that stay where they are in spite of a move, each with the node of that move.
    pub unmoved: Vec<(String, String)>,
    /// Where the cluster keeps resources in order to end a loop.
    pub kept: Vec<KeptPlace>,
    /// The resources that need a ticket which this site lacks, or has in standby.
    pub without_ticket: BTreeSet<String>,
    /// What is wrong with the replicas of clones.
    pub replicas: Vec<super::ReplicaIssue>,
    /// Who could take over from each primary.
    pub redundancy: Vec<Redundancy>,
    /// The nodes that couldn't start a resource which may fail over to them.
    pub unready: Vec<Unready>,
    /// What is wrong with the votes.
    pub votes: Option<VoteTrouble>,
    /// `no-quorum-policy` is `ignore`.
    pub ignores_quorum: bool,
}

/// A primitive that runs, or is promoted, on more nodes than it may.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Duplicate {
    /// The primitive.
    pub resource: String,
    /// The nodes.
    pub nodes: Vec<String>,
    /// It is the promoted role that is there too often.
    pub is_promoted: bool,
}

impl Assessment {
    /// Plans for a CIB, and compares.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings, circumstances: Circumstances) -> Self {
        Self::of_snapshot(Snapshot::read(cib, settings), circumstances)
    }

    /// The same for a CIB that was read.
    #[must_use]
    pub fn of_snapshot(snapshot: Snapshot<'_>, circumstances: Circumstances) -> Self {
        let plain = snapshot.schedule();
        let careful = plain.revised(if circumstances.is_careful { Policy::Careful } else { Policy::Pacemaker });
        let plan = careful.as_ref().unwrap_or(&plain);
        let Precautions { holds, bans, .. } = &plan.run.precautions;
        let search = Search::of(&plan.run, Progress::of(plan, &plain, holds, circumstances));

        let mut shortfalls = search.outages();
        let changes = search.changes(&shortfalls);
        shortfalls.extend(search.lost().chain(changes).chain(search.held_changes(&plain, holds)));
        let mut held = Vec::new();
        for LeftAlone { resource, node, objections, .. } in plain.left_alone() {
            let hindrance = search.progress.held_by(&resource, Some(&node));
            // Nobody knows whether it still runs on a lost node, and another shortfall says so.
            let is_known = plan.run.cluster.node_named(&node).is_none_or(|node| search.lost_machine(node).is_none());
            let corrections =
                objections.into_iter().filter(|_| is_known).map(|objection| Wanted::Correction(node.clone(), objection));
            shortfalls.extend(corrections.map(|wanted| shortfall(&resource, wanted, hindrance.clone())));
            held.push((resource, node, hindrance));
        }
        Self {
            shortfalls,
            held,
            starting: search.starting(),
            without_primary: search.without_primary(),
            ignores_quorum: plain.run.cluster.options.no_quorum_policy == NoQuorumPolicy::Ignore,
            duplicates: search.duplicates(),
            passed_over: bans.get(&BanReason::FailedPromotion).cloned().unwrap_or_default(),
            refused: bans.get(&BanReason::RefusedMigration).cloned().into_iter().flatten().collect(),
            redundancy: Redundancy::all(&plain.run),
            unready: [Unready::relevant(&plain.run), Unready::after_failed_probes(&plain.run)].concat(),
            votes: VoteTrouble::of(plain.run.cib, &plain.run.cluster),
            unmoved: unmoved(&plan.run),
            kept: KeptPlace::occupied(&plan.run),
            replicas: super::ReplicaIssue::all(&plan.run),
            without_ticket: without_ticket(&plain.run),
        }
    }
}

struct Search<'s, 'c> {
    run: &'s SchedulerState<'c>,
    progress: Progress<'s, 'c>,
    /// The instances of each primitive, in the order of the configuration.
    instances: IndexMap<&'s str, Vec<ResourceId>, FxBuildHasher>,
}

impl<'s, 'c> Search<'s, 'c> {
    fn of(run: &'s SchedulerState<'c>, progress: Progress<'s, 'c>) -> Self {
        let mut instances: IndexMap<&str, Vec<ResourceId>, FxBuildHasher> = IndexMap::default();
        for (id, resource) in run.cluster.resources.iter() {
            if resource.is_primitive() && !(resource.removed && resource.active_on.is_empty()) {
                instances.entry(&resource.xml_id).or_default().push(id);
            }
        }
        Self { run, progress, instances }
    }

    /// The primitives that run nowhere or have no primary. The excuses are that they, or something that they need, are switched off
    /// or about to come up.
    fn outages(&self) -> Vec<Shortfall> {
        let run = self.run;
        let (mut missing, mut coming) = (Vec::new(), Vec::new());
        for (&name, instances) in &self.instances {
            let is_unsettled = instances.iter().any(|&id| self.progress.is_unsettled(id));
            let is_promotable = instances.iter().any(|&id| run.cluster.is_promotable(id));
            let (need, wanted, hindrance) = if instances.iter().all(|&id| run[id].active_on.is_empty()) {
                let hindrance = self.why_not_running(name, instances);
                let doubt = match hindrance {
                    Some(Hindrance::Fencing(_)) => self.unprobed_node(instances, true),
                    Some(Hindrance::Held(_, Restraint::ClusterMaintenance)) => self.unprobed_node(instances, false),
                    _ => None,
                };
                (Need::Running(name), doubt.map_or(Wanted::Running, Wanted::Recovery), hindrance)
            } else if is_promotable && instances.iter().all(|&id| run[id].role != Role::Promoted) {
                (Need::Promoted(name), Wanted::Primary, self.why_not_promoted(name, instances))
            } else {
                continue;
            };
            match hindrance.filter(|_| !is_unsettled) {
                Some(hindrance) => missing.push((need, shortfall(name, wanted, hindrance))),
                None => coming.push(need),
            }
        }
        if missing.is_empty() {
            return Vec::new();
        }
        let needs = Needs::of(run);
        let excused = needs.with_dependents([switched_off(run), coming].concat());
        missing.retain(|(need, _)| !excused.contains(need));
        let mut inherited = FxHashMap::default();
        for (need, found) in missing
            .iter()
            .filter(|(_, found)| matches!(found.hindrance, Hindrance::NoPromotionScore(_) | Hindrance::LastPrimary(_)))
        {
            inherited.extend(needs.with_dependents(vec![*need]).into_iter().map(|need| (need, found.hindrance.clone())));
        }
        let with_root_cause = |(need, found): (Need<'s>, Shortfall)| match inherited.remove(&need) {
            Some(hindrance) if !matches!(found.hindrance, Hindrance::Held(..)) => Shortfall { hindrance, ..found },
            _ => found,
        };
        missing.into_iter().map(with_root_cause).collect()
    }

    fn starting(&self) -> BTreeSet<String> {
        let run = self.run;
        let is_pending = |id: ResourceId| run[id].pending.as_ref().is_some_and(|pending| pending.task == Task::Start);
        let is_inactive = |&id: &ResourceId| run[id].active_on.is_empty() || is_pending(id);
        let will_start = |&id: &ResourceId| is_pending(id) || self.progress.hindrance(id, Task::Start).is_none();
        let inactive = self.instances.iter().filter(|(_, instances)| instances.iter().all(is_inactive));
        inactive.filter(|(_, instances)| instances.iter().any(will_start)).map(|(&name, _)| name.to_owned()).collect()
    }

    fn without_primary(&self) -> BTreeSet<String> {
        let (run, mut found) = (self.run, BTreeSet::new());
        let is_promoting = |id: ResourceId| run[id].pending.as_ref().is_some_and(|pending| pending.task == Task::Promote);
        let is_primary = |&id: &ResourceId| run[id].role == Role::Promoted && !run[id].failed && !is_promoting(id);
        let needs_one =
            |&id: &ResourceId| !run[id].active_on.is_empty() && needs_primary(&run.cluster, id) && !is_disabled(&run.cluster, id);
        for (&name, instances) in &self.instances {
            if instances.iter().any(needs_one) && !instances.iter().any(is_primary) {
                found.insert(name.to_owned());
            }
        }
        if !found.is_empty() {
            // Nobody waits for a promotion that is not wanted, for example without its ticket.
            let excused = Needs::of(run).with_dependents(switched_off(run));
            found.retain(|name| !excused.contains(&Need::Promoted(name)));
        }
        found
    }

    /// An unclean node where a primitive may be running. Nothing is probed on an online node after a cleanup while it waits to be
    /// fenced, nor on a remote node that a new cluster in maintenance has not connected yet.
    fn unprobed_node(&self, instances: &[ResourceId], is_online: bool) -> Option<String> {
        let nodes = self.run.cluster.nodes.iter().filter(|(_, node)| node.unclean && node.online == is_online);
        let mut nodes = nodes.filter(|(_, node)| is_online || node.is_remote_kind());
        let found = nodes.find(|&(node, _)| !instances.iter().any(|&id| self.run[id].known_on.contains(node)));
        found.map(|(_, node)| node.name.clone())
    }

    /// None if a start is on its way.
    fn why_not_running(&self, name: &str, instances: &[ResourceId]) -> Option<Hindrance> {
        let chosen = instances.iter().copied().filter(|&id| self.run[id].assigned.is_some());
        self.common_hindrance(chosen, Task::Start, || self.why_none_is_chosen(name, instances))
    }

    /// None if a promotion is on its way, or a start that may lead to one.
    fn why_not_promoted(&self, name: &str, instances: &[ResourceId]) -> Option<Hindrance> {
        let run = self.run;
        if instances.iter().any(|&id| self.progress.hindrance(id, Task::Start).is_none()) {
            return None;
        }
        let awaited = instances.first().and_then(|&id| AwaitedPrimary::of(run, id));
        let has_score = |&id: &ResourceId| run[id].active_on.iter().any(|&node| agent_score(run, id, node).is_some());
        let chosen = instances.iter().copied().filter(|&id| run[id].managed && run[id].next_role == Role::Promoted);
        self.common_hindrance(chosen, Task::Promote, || match self.why_none_is_chosen(name, instances) {
            Hindrance::NoNode => match awaited {
                Some(awaited) => Hindrance::LastPrimary(awaited),
                None if instances.iter().any(has_score) => Hindrance::NoNode,
                None => Hindrance::NoPromotionScore(name.to_owned()),
            },
            hindrance => hindrance,
        })
    }

    fn why_none_is_chosen(&self, name: &str, instances: &[ResourceId]) -> Hindrance {
        if instances.iter().all(|&id| !self.run[id].managed) {
            self.progress.held_by(name, None)
        } else if instances.iter().any(|&id| self.progress.lacks_quorum(id)) {
            Hindrance::NoQuorum
        } else {
            Hindrance::NoNode
        }
    }

    /// The first hindrance, if each of the chosen instances has one.
    fn common_hindrance(
        &self,
        chosen: impl Iterator<Item = ResourceId>,
        task: Task,
        without_choice: impl FnOnce() -> Hindrance,
    ) -> Option<Hindrance> {
        let hindrances: Vec<Hindrance> = chosen.map(|id| self.progress.hindrance(id, task)).collect::<Option<_>>()?;
        Some(hindrances.into_iter().next().unwrap_or_else(without_choice))
    }

    /// The instances on nodes that are lost and not fenced.
    fn lost(&self) -> impl Iterator<Item = Shortfall> {
        let run = self.run;
        let is_recovered =
            move |id: ResourceId| run[id].requires < Requires::Fencing && run[id].active_on.iter().any(|&node| run[node].online);
        self.all_instances().filter(move |&id| !is_recovered(id)).flat_map(move |id| {
            run[id].active_on.iter().filter_map(move |&node| {
                let fencing = Hindrance::Fencing(vec![run[self.lost_machine(node)?].name.clone()]);
                Some(shortfall(&run[id].xml_id, Wanted::Recovery(run[node].name.clone()), fencing))
            })
        })
    }

    /// The node itself if it is lost and not fenced, or such a host of a guest.
    fn lost_machine(&self, node: NodeId) -> Option<NodeId> {
        let run = self.run;
        let hosts = run.cluster.launcher_of(node).into_iter().flat_map(|launcher| run[launcher].active_on.iter().copied());
        hosts.chain([node]).find(|&machine| run[machine].unclean && !run[machine].online)
    }

    /// The changes of managed instances that don't happen, unless an outage says so already.
    fn changes(&self, outages: &[Shortfall]) -> Vec<Shortfall> {
        let outages: BTreeSet<&str> = outages.iter().map(|outage| outage.resource.as_str()).collect();
        let change = |id: ResourceId| {
            let name = self.run[id].xml_id.as_str();
            let (wanted, task) = self.progress.change_of(id)?;
            let hindrance = self.progress.hindrance(id, task)?;
            // Whether such a start or promotion is wanted at all is for the outages to say.
            let is_first = self.instances[name].iter().all(|&other| match task {
                Task::Promote => self.run[other].role != Role::Promoted,
                _ => self.run[other].active_on.is_empty(),
            });
            let is_excused = is_first && !matches!(hindrance, Hindrance::Awaits(_));
            let is_covered = matches!(task, Task::Start | Task::Promote)
                && (outages.contains(name) || is_excused || hindrance == Hindrance::Ordering);
            (!is_covered).then(|| shortfall(name, wanted, hindrance))
        };
        self.all_instances().filter_map(change).collect()
    }

    /// The moves and demotions that the plan doesn't even have, because of a resource that is not managed.
    fn held_changes(&self, plain: &Schedule<'_>, holds: &[Hold]) -> Vec<Shortfall> {
        let cluster = &plain.run.cluster;
        let moves = held_moves(cluster).into_iter().filter(|_| !cluster.options.maintenance_mode).map(|(id, node, by)| {
            let node = &cluster[node].name;
            shortfall(&cluster[id].xml_id, Wanted::Move(node.clone()), self.progress.held_by(&cluster[by].xml_id, Some(node)))
        });
        let demotions = holds.iter().map(|Hold { primary, node, dependent, .. }| {
            shortfall(primary, Wanted::Demotion(node.clone()), self.progress.held_by(dependent, Some(node)))
        });
        moves.chain(demotions).collect()
    }

    fn duplicates(&self) -> Vec<Duplicate> {
        let run = self.run;
        let online = |id: ResourceId| run[id].active_on.iter().copied().filter(|&node| run[node].online);
        let failures = run.history.failed.iter();
        let found_promoted = failures.filter(|failed| Entry::read(run.cib.element(failed.entry)).exit_status() == exit::PROMOTED);
        let found_promoted: Vec<ResourceId> = found_promoted.map(|failed| failed.resource).collect();
        let mut found = Vec::new();
        for (&name, instances) in &self.instances {
            let mut add = |nodes: Vec<NodeId>, most: usize, is_promoted: bool| {
                if nodes.len() > most {
                    let nodes = nodes.into_iter().map(|node| run[node].name.clone()).collect();
                    found.push(Duplicate { resource: name.to_owned(), nodes, is_promoted });
                }
            };
            // A failed probe or migration only leaves it open where the resource runs.
            let known =
                || instances.iter().copied().filter(|&id| (!run[id].failed || found_promoted.contains(&id)) && !run[id].removed);
            if let Some(clone) = known().find_map(|id| run[run.cluster.top_of(id)].clone_config()) {
                let primaries = known().filter(|&id| run[id].role == Role::Promoted).flat_map(online);
                add(primaries.collect(), clone.promoted_max.max(1) as usize, true);
            }
            // A fence device has no data, and may start elsewhere before a node that has it is fenced.
            let is_settled = |id: ResourceId| run[id].partial_migration.is_none() && run[id].pending.is_none();
            for id in known().filter(|&id| is_settled(id) && !run[id].fencing_device) {
                add(online(id).collect(), 1, false);
            }
        }
        found
    }

    fn all_instances(&self) -> impl Iterator<Item = ResourceId> {
        self.instances.values().flatten().copied()
    }
}

fn shortfall(resource: &str, wanted: Wanted, hindrance: Hindrance) -> Shortfall {
    Shortfall { resource: resource.to_owned(), wanted, hindrance }
}

fn without_ticket(run: &SchedulerState<'_>) -> BTreeSet<String> {
    let cluster = &run.cluster;
    let lacks = |ticket: usize| cluster.tickets.get(ticket).is_some_and(|ticket| !ticket.granted || ticket.standby);
    let resources = cluster.resources.iter().map(|(_, resource)| resource);
    let lacking = resources.filter(|resource| resource.tickets.iter().any(|&usage| lacks(cluster[usage].ticket)));
    lacking.map(|resource| resource.xml_id.clone()).collect()
}

fn unmoved(run: &SchedulerState<'_>) -> Vec<(String, String)> {
    let (cluster, mut found) = (&run.cluster, Vec::new());
    // A move that a resource holds up is a shortfall, which names that resource.
    let held: BTreeSet<ResourceId> = held_moves(cluster).into_iter().map(|(resource, ..)| resource).collect();
    let moves = cluster.locations.iter().filter(|(_, at)| MoveKind::of_id(&at.id).is_some() && !held.contains(&at.resource));
    for (_, location) in moves {
        let Some(&leaf) = cluster.leaves(location.resource).first().filter(|&&leaf| cluster.is_single(leaf) && run[leaf].managed)
        else {
            continue;
        };
        let stays_off = |node| cluster.healthy_node(leaf).is_some_and(|home| home != node && run[leaf].assigned == Some(home));
        // A ban or a failure on that node is reported by itself.
        let is_open = |node: NodeId| {
            run[node].is_available() && run.own_score(leaf, node).or(cluster.allowed[leaf].score(node)) == Some(Score::INFINITY)
        };
        let targets =
            location.nodes.iter().filter(|&&(node, score)| score == Score::INFINITY && stays_off(node) && is_open(node));
        found.extend(targets.map(|&(node, _)| (run[location.resource].xml_id.clone(), run[node].name.clone())));
    }
    found
}
