//! Who could take over from a primary now (NODE-73). The verdict, the metrics and a roll all ask here.

use std::collections::{BTreeMap, BTreeSet};

use super::readiness::Unready;
use super::record::Entry;
use crate::cib::{ElementRef, Score};
use crate::model::{Cluster, NodeId, Resource, ResourceId, Role, SchedulerState, Task};
use crate::place::promotion_score::agent_score;
use crate::read::history::matching::base_name;

/// How long a replica gets to catch up after a start or a change of the primary, in seconds, beyond the intervals of the monitors.
const CATCH_UP_S: i64 = 60;

/// The nodes of which a majority must have an active instance for a resource to have a primary that serves (NODE-88).
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Voters(Vec<String>);

impl Voters {
    /// None unless the agent of the primitive names them. Each instance does, so the loss of a node doesn't hide them.
    pub(crate) fn of(cluster: &Cluster, primitive: &str) -> Option<Self> {
        let name = format!("{primitive}-voters");
        let names = cluster.node_order.iter().find_map(|&node| cluster[node].attribute(&name))?;
        Some(Self(names.split_whitespace().map(str::to_owned).collect()))
    }

    pub(crate) fn have_majority(&self, is_active: impl Fn(&str) -> bool) -> bool {
        2 * self.0.iter().filter(|node| is_active(node)).count() > self.0.len()
    }
}

/// The primaries and replicas of a promotable resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Redundancy {
    /// The primitive. Of a group, it is the member that has the promotion scores.
    pub resource: String,
    /// The nodes on which the constraints allow a primary, and those that have one.
    pub nodes: BTreeMap<String, Fitness>,
    /// How many replicas could take over if all were well.
    pub planned: usize,
    /// The time in which the monitors of all roles run once. A promotion score can be that old.
    pub(crate) score_age_ms: u32,
    /// The replicas alone are too few to elect a primary.
    lacks_voters: bool,
}

/// Whether a node could take over.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fitness {
    /// It has a primary.
    Primary,
    /// Its replica could be promoted.
    Candidate,
    /// Its replica can't be promoted, but has had little time to catch up.
    CatchingUp,
    /// Its replica has had that time.
    Unfit,
    /// Its replica could be promoted, but the node can't run a resource that has to follow the primary.
    Unready,
    /// Its replica follows the primary, and the agent holds it back on purpose.
    Reserve,
    /// It is online, and has no working instance.
    Stopped,
    /// An administrator has put it in standby or maintenance.
    OutOfService,
    /// It is down, or lost.
    Offline,
}

impl Redundancy {
    /// One for each promotable resource. The constraints must have been read.
    pub(crate) fn all(run: &SchedulerState<'_>) -> Vec<Self> {
        let cluster = &run.cluster;
        let mut clones: BTreeMap<ResourceId, BTreeMap<&str, Vec<ResourceId>>> = BTreeMap::new();
        for (id, resource) in cluster.resources.iter() {
            if resource.is_primitive() && !resource.removed && cluster.is_promotable(id) {
                clones.entry(cluster.top_of(id)).or_default().entry(&resource.xml_id).or_default().push(id);
            }
        }
        let unready = if clones.is_empty() { Vec::new() } else { Unready::relevant(run) };
        let is_scored = |&id: &ResourceId| run[id].active_on.iter().any(|&node| agent_score(run, id, node).is_some());
        let of_clone = |members: BTreeMap<&str, Vec<ResourceId>>| {
            let (_, instances) = members.into_iter().max_by_key(|(_, instances)| instances.iter().any(is_scored))?;
            let (first, has_scores) = (*instances.first()?, instances.iter().any(is_scored));
            let replicas = Replicas { run, first, has_scores, instances, unready: without_followers(cluster, first, &unready) };
            Some(replicas.redundancy())
        };
        clones.into_values().filter_map(of_clone).collect()
    }

    /// The nodes with this fitness.
    #[must_use]
    pub fn those(&self, fitness: Fitness) -> BTreeSet<String> {
        self.nodes.iter().filter(|&(_, &own)| own == fitness).map(|(node, _)| node.clone()).collect()
    }

    /// Whether nobody could take over from the only primary, although somebody is meant to.
    #[must_use]
    pub fn is_lost(&self) -> bool {
        self.has_single_primary() && self.successors() == 0
    }

    /// How many replicas could take over now.
    #[must_use]
    pub fn successors(&self) -> usize {
        if self.lacks_voters { 0 } else { self.those(Fitness::Candidate).len() }
    }

    /// Whether no replica is up to date, whatever an election would need beside that.
    pub(crate) fn lacks_candidate(&self) -> bool {
        self.has_single_primary() && self.those(Fitness::Candidate).is_empty()
    }

    fn has_single_primary(&self) -> bool {
        self.planned > 0 && self.those(Fitness::Primary).len() == 1
    }
}

/// The nodes that can't run a resource which has to be with the primary of this instance's clone.
fn without_followers<'u>(cluster: &Cluster, instance: ResourceId, unready: &'u [Unready]) -> BTreeSet<&'u str> {
    let colocations = cluster.ancestry(instance).flat_map(|part| &cluster[part].with_this).map(|&id| &cluster[id]);
    let mandatory = colocations.filter(|at| at.score == Score::INFINITY && at.primary_role == Some(Role::Promoted));
    let followers = mandatory.flat_map(|at| cluster.leaves(cluster.top_of(at.dependent)));
    let followers = BTreeSet::from_iter(followers.map(|leaf| &cluster[leaf].xml_id));
    unready.iter().filter(|found| followers.contains(&found.resource)).map(|found| found.node.as_str()).collect()
}

/// The instances of a promotable primitive.
struct Replicas<'r, 'c> {
    run: &'r SchedulerState<'c>,
    first: ResourceId,
    instances: Vec<ResourceId>,
    /// Otherwise the constraints alone choose the primary.
    has_scores: bool,
    /// See [`without_followers`].
    unready: BTreeSet<&'r str>,
}

impl Replicas<'_, '_> {
    fn redundancy(&self) -> Redundancy {
        let run = self.run;
        let all = run.cluster.node_order.iter().map(|&node| (node, self.fitness(node)));
        let allowed = all.filter(|&(node, fitness)| fitness == Fitness::Primary || self.may_be_promoted_on(node));
        let nodes: BTreeMap<String, Fitness> = allowed.map(|(node, fitness)| (run[node].name.clone(), fitness)).collect();
        let places = nodes.values().filter(|&&fitness| fitness != Fitness::Reserve).count().min(self.instances.len());
        let resource = &run[self.first];
        let has_replica = |node: &str| {
            run.cluster.node_named(node).is_some_and(|node| {
                !matches!(self.fitness(node), Fitness::Primary | Fitness::Stopped | Fitness::OutOfService | Fitness::Offline)
            })
        };
        Redundancy {
            lacks_voters: Voters::of(&run.cluster, &resource.xml_id).is_some_and(|voters| !voters.have_majority(has_replica)),
            resource: resource.xml_id.clone(),
            nodes,
            planned: places.saturating_sub(1),
            score_age_ms: score_age_ms(resource),
        }
    }

    fn may_be_promoted_on(&self, node: NodeId) -> bool {
        let cluster = &self.run.cluster;
        let locations = cluster.ancestry(self.first).flat_map(|part| &cluster[part].locations).map(|&id| &cluster[id]);
        let configured = locations.filter(|at| at.role != Some(Role::Unpromoted) && !at.is_health && at.precaution.is_none());
        let scores = Vec::from_iter(configured.flat_map(|at| &at.nodes).filter(|(own, _)| *own == node).map(|&(_, score)| score));
        let is_in_bundle = cluster.ancestry(self.first).any(|part| cluster[part].is_bundle());
        let is_place = if is_in_bundle {
            cluster.is_bundle_node(node)
                && cluster[node]
                    .name
                    .rsplit_once('-')
                    .is_some_and(|(id, _)| cluster.ancestry(self.first).any(|part| cluster[part].xml_id == id))
        } else {
            !cluster.is_bundle_node(node) && (cluster.options.symmetric_cluster || !scores.is_empty())
        };
        is_place && !scores.iter().any(|score| score.is_negative() && score.is_infinite())
    }

    fn fitness(&self, id: NodeId) -> Fitness {
        let (run, node) = (self.run, &self.run[id]);
        let is_up = node.online && !node.unclean;
        let instance = self.instances.iter().copied().find(|&at| is_up && run[at].active_on.contains(&id) && !run[at].failed);
        if instance.is_some_and(|at| run[at].role == Role::Promoted) {
            return Fitness::Primary;
        }
        if ["standby", "maintenance"].iter().any(|name| node.attribute(name).is_some_and(crate::cib::is_true)) {
            return Fitness::OutOfService;
        }
        let Some(instance) = instance else { return if is_up { Fitness::Stopped } else { Fitness::Offline } };
        // The agent pgsql offers only its synchronous replica.
        let replication = || node.attribute(&format!("{}-data-status", run[instance].xml_id));
        if agent_score(run, instance, id).map_or(!self.has_scores, |score: Score| !score.is_negative()) {
            if self.unready.contains(node.name.as_str()) { Fitness::Unready } else { Fitness::Candidate }
        } else if replication().is_some_and(|state| state.starts_with("STREAMING")) {
            Fitness::Reserve
        } else if self.has_changed_lately(&node.name) {
            Fitness::CatchingUp
        } else {
            Fitness::Unfit
        }
    }

    /// Whether the instance on a node has started or was demoted a moment ago, or another one was promoted.
    fn has_changed_lately(&self, node: &str) -> bool {
        let (run, resource) = (self.run, &self.run[self.first]);
        let since = run.cluster.now.saturating_sub(CATCH_UP_S + i64::from(score_age_ms(resource) / 1000));
        run.cib.section("status").into_iter().flat_map(ElementRef::children).any(|state| {
            let histories = state.children_named("lrm").flat_map(ElementRef::children).flat_map(ElementRef::children);
            let mut last =
                histories.filter(|history| history.id().map(base_name) == Some(&resource.xml_id)).filter_map(Entry::last_in);
            last.any(|entry| {
                (state.attr("uname") == Some(node) || entry.operation() == "promote") && entry.changed_at() > Some(since)
            })
        })
    }
}

/// The interval of the most frequent monitor, for the role in which that is longest.
fn score_age_ms(resource: &Resource) -> u32 {
    let monitors = || resource.ops.iter().filter(|op| op.enabled && op.task == Task::Monitor && op.interval_ms > 0);
    let shortest = |is_promoted: bool| {
        let of_role = monitors().filter(|op| (op.role.as_deref().and_then(Role::parse) == Some(Role::Promoted)) == is_promoted);
        of_role.map(|op| op.interval_ms).min()
    };
    shortest(true).max(shortest(false)).unwrap_or(0)
}
