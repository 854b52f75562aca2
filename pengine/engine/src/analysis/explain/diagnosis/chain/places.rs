//! Why a resource is not on a node: the parts of its scores that count against the node.

use super::super::super::context::ExplainContext;
use super::super::super::{ContributionNote, PlacementReason, Relation};
use super::super::{MainCause, NodeObstacle, Obstacle};
use super::Fact;
use super::search::{Contest, Leads, Question, Tie};
use crate::analysis::attribute_sources::sources_of;
use crate::cib::Score;
use crate::model::{BanReason, Cause, Contribution, LocationId, NodeId, ResourceId, Role, ShutdownLock, this_with};

impl ExplainContext<'_, '_> {
    pub(super) fn why_off(&self, contest: Contest, leads: &mut Leads) {
        let (cluster, Contest { resource, node, rather }) = (&self.run.cluster, contest);
        // A container or virtual machine can't run inside itself, whatever the state of its node.
        if cluster.launcher_of(node) == Some(resource) {
            return;
        }
        // The troubles of a remote node are no cause if the resource could not run there anyway.
        let is_absence = |ban: &Contribution| matches!(ban.cause, Cause::Location(id) if cluster[id].precaution == Some(BanReason::AbsentRemote));
        let is_lasting = |ban: &Contribution| {
            matches!(ban.cause, Cause::NestedRemote | Cause::Container(_) | Cause::Location(_) | Cause::BundleNode)
                && !is_absence(ban)
        };
        let is_excluded = cluster[node].is_remote_kind()
            && cluster[resource].assigned != Some(node)
            && self.bans(resource, node).iter().any(is_lasting);
        if self.is_unusable(node) && !is_excluded {
            return leads.ask(Question::Node(node));
        }
        if !cluster[resource].is_primitive() {
            let leaves = self.leaves_for(resource, node).into_iter();
            return leaves
                .for_each(|leaf| leads.ask(Question::Off(Contest { resource: leaf, node, rather: cluster[leaf].assigned })));
        }
        leads.ask(Question::State(resource));
        if cluster[resource].assigned == Some(node) || !cluster[resource].managed {
            return;
        }
        if let Some(missing) = self.run.score_trace.as_ref().and_then(|trace| trace.missing_partner(resource)) {
            let via = this_with(self.run, resource).into_iter().find(|&via| cluster[via].primary == missing.others);
            let question = Question::Off(Contest { resource: missing.others, node: missing.node.unwrap_or(node), rather: None });
            leads.follow(question, via.map_or(Tie::Order, Tie::Colocation));
        }
        if self.score(resource, node).is_none() && !cluster.options.symmetric_cluster {
            return leads.fact(Fact::NotAllowed {
                resource: cluster[cluster.top_of(resource)].xml_id.clone(),
                node: self.node_name(node),
            });
        }
        let mut bans = self.bans(resource, node);
        bans.retain(|ban| !(is_excluded && is_absence(ban)));
        // The scheduler never looks at the room on a node that a pin has closed. Any other ban says more than a pin, unless it follows from it.
        let is_pin =
            |ban: &Contribution| matches!(ban.cause, Cause::Location(id) if cluster[id].precaution == Some(BanReason::Pinned));
        if bans.iter().any(|ban| !is_pin(ban) && !matches!(ban.cause, Cause::Colocation { .. } | Cause::Instances)) {
            bans.retain(|ban| !is_pin(ban));
        } else if cluster[resource].assigned.is_none()
            && cluster.counts_capacities()
            && self.missing_capacity(resource, node).is_some()
        {
            bans.iter_mut().filter(|ban| is_pin(ban)).for_each(|ban| ban.cause = Cause::Utilization);
        }
        if !bans.is_empty() {
            bans.iter().for_each(|&ban| self.blame(contest, ban, leads));
            // Others avoid a node for the sake of a resource that is banned there. That is no second cause.
            if bans.iter().any(|ban| !matches!(ban.cause, Cause::Colocation { .. })) {
                leads.facts.retain(|chain| !matches!(chain.fact, Fact::Colocation { .. }));
            }
            return;
        }
        let theirs = rather.map_or(&[][..], |rather| self.contributions(resource, rather));
        differences(self.contributions(resource, node), theirs).for_each(|part| self.blame(contest, part, leads));
        // Only its own state is asked for so far.
        let is_alone = leads.next.len() == 1;
        self.changed_partners(resource, leads);
        if let Some(link) = self.placement_chain(resource).into_iter().next().filter(|_| rather.is_some()) {
            match link.reason {
                PlacementReason::Tie { .. } if leads.facts.is_empty() && is_alone => {
                    leads.fact(Fact::Decision { cause: MainCause::Scores { link } });
                    leads.follow(Question::Load, Tie::Load);
                }
                _ => leads.fallbacks.push(Fact::Decision { cause: MainCause::Scores { link } }),
            }
        }
    }

    /// The primitives that explain why a group, clone or bundle is not on a node.
    fn leaves_for(&self, resource: ResourceId, node: NodeId) -> Vec<ResourceId> {
        let cluster = &self.run.cluster;
        if !self.is_collective(resource) {
            return cluster.leaves(resource);
        }
        let instances = || cluster[resource].children.iter().copied();
        let there = instances().find(|&instance| cluster.active_nodes(instance).contains(&node));
        let idle = || instances().find(|&instance| cluster.assigned_nodes(instance).is_empty());
        there.or_else(idle).or_else(|| instances().next()).map(|instance| cluster.leaves(instance)).unwrap_or_default()
    }

    pub(super) fn wishes(&self, contest: Contest, leads: &mut Leads) {
        let Contest { resource, node, rather } = contest;
        if !self.run[resource].is_primitive() {
            let leaves = self.leaves_for(resource, node).into_iter();
            return leaves.for_each(|leaf| leads.ask(Question::Wish(Contest { resource: leaf, ..contest })));
        }
        // What it takes over from those that it follows is not its own wish.
        let is_own = |part: &Contribution| !matches!(self.note(*part).relation, Some(Relation::With | Relation::Apart));
        let mut parts: Vec<Contribution> = self.bans(resource, node).into_iter().filter(is_own).collect();
        if parts.is_empty() {
            let theirs = rather.map_or(&[][..], |rather| self.contributions(resource, rather));
            parts.extend(differences(self.contributions(resource, node), theirs).filter(is_own));
        }
        if parts.is_empty() {
            // It may follow a second resource, which is banned from the node, or stays on another one.
            for ban in self.bans(resource, node) {
                let Cause::Colocation { via, with } = ban.cause else { continue };
                if self.run[via].explicit && !self.run.cluster.leaves(with).into_iter().any(|leaf| self.changes_place(leaf)) {
                    parts.push(ban);
                } else if !self.run[via].score.is_negative() {
                    leads.follow(Question::Wish(Contest { resource: with, node, rather: None }), Tie::Colocation(via));
                }
            }
        }
        parts.into_iter().for_each(|part| self.blame(contest, part, leads));
    }

    /// Finds what is behind a part of a score that counts against the node, or for the other one.
    pub(super) fn blame(&self, contest: Contest, part: Contribution, leads: &mut Leads) {
        let (cluster, Contest { resource, node, rather }) = (&self.run.cluster, contest);
        let obstacle = || {
            let at = NodeObstacle { node: self.node_name(node), obstacle: self.obstacle_of(resource, node, part) };
            Fact::Obstacle { resource: cluster[resource].xml_id.clone(), at }
        };
        match part.cause {
            Cause::MigrationThreshold
            | Cause::FailedStop
            | Cause::MaskedProbe
            | Cause::HardError
            | Cause::Failure
            | Cause::FatalError => {
                let is_local = !matches!(part.cause, Cause::Failure | Cause::FatalError);
                let before = leads.facts.len();
                // A failure of one primitive may ban the whole clone.
                for owner in [resource, cluster.top_of(resource)] {
                    let leaves = if leads.facts.len() == before { cluster.leaves(owner) } else { Vec::new() };
                    let failures = self.recorded_failures(&leaves).into_iter().filter(|chain| {
                        matches!(&chain.fact, Fact::Failure { node: at, is_over: false, .. } if !is_local || *at == self.run[node].name)
                    });
                    leads.facts.extend(failures);
                }
                if leads.facts.len() == before {
                    leads.fact(obstacle());
                }
            }
            Cause::Location(id) if cluster[id].is_health => {
                leads.facts.extend(self.health(if part.score.is_negative() { node } else { rather.unwrap_or(node) }))
            }
            Cause::Location(id) => {
                leads.fact(self.location_fact(id, node, rather.filter(|_| !part.score.is_minus_infinite())));
                // An attribute may be missing only because its agent doesn't run.
                let missing =
                    self.location(&cluster[id], part.score, node).tests.into_iter().filter(|test| test.actual.is_none());
                let sources = missing
                    .flat_map(|test| sources_of(self.run.cib, &test.attribute))
                    .filter_map(|name| self.resource(name).ok());
                let stopped = sources.filter(|&source| !cluster.is_active(cluster.top_of(source)));
                stopped.flat_map(|source| cluster.leaves(source)).take(1).for_each(|leaf| leads.ask(Question::State(leaf)));
            }
            Cause::Ticket(id) => leads.facts.extend(self.missing_ticket(id)),
            Cause::Colocation { via, with } => self.blame_colocation(contest, via, with, leads),
            Cause::Utilization => {
                leads.fact(obstacle());
                if cluster.is_active(resource) {
                    leads.follow(Question::Load, Tie::Load);
                }
            }
            Cause::ShutdownLock | Cause::ExclusiveDiscovery | Cause::NestedRemote | Cause::Container(_) => leads.fact(obstacle()),
            Cause::TargetRole | Cause::RemovedResource | Cause::Unmanaged | Cause::MultiplyActive => {
                leads.ask(Question::State(resource))
            }
            Cause::Instances if cluster[resource].active_on.contains(&node) => leads.fallbacks.push(obstacle()),
            Cause::Instances | Cause::Node | Cause::BundleNode | Cause::Stickiness | Cause::KeptPlace | Cause::Promotion => {}
        }
    }

    pub(in super::super) fn obstacle_of(&self, at: ResourceId, node: NodeId, part: Contribution) -> Obstacle {
        let cluster = &self.run.cluster;
        match part.cause {
            Cause::MigrationThreshold | Cause::Failure | Cause::HardError | Cause::FatalError | Cause::FailedStop => {
                let (count, mut failure) = (self.fail_count(at, node), self.last_failure(at, node));
                let is_hard = |ban: &Contribution| matches!(ban.cause, Cause::HardError | Cause::FatalError);
                if let Some(failure) = failure.as_mut().filter(|_| self.bans(at, node).iter().any(is_hard)) {
                    failure.is_fatal = false;
                }
                // Some failures on one node ban the resource from all.
                if failure.is_none() && count == Score::ZERO {
                    return Obstacle::Other { by: self.note(part) };
                }
                Obstacle::Failed { count, threshold: self.run[at].migration_threshold, failure }
            }
            Cause::Location(id) if cluster[id].is_health => Obstacle::Health,
            Cause::Location(id) => Obstacle::Location { by: self.location(&cluster[id], part.score, node) },
            Cause::Ticket(id) => {
                let ticket = cluster.tickets.get(cluster[id].ticket);
                Obstacle::Ticket {
                    ticket: ticket.map(|ticket| ticket.id.clone()).unwrap_or_default(),
                    standby: ticket.is_some_and(|ticket| ticket.granted && ticket.standby),
                }
            }
            Cause::ShutdownLock => {
                let locked_to = self.run[at].lock.as_ref().map(|lock: &ShutdownLock| self.node_name(lock.node));
                Obstacle::ShutdownLock { locked_to: locked_to.unwrap_or_default() }
            }
            Cause::Utilization => self.missing_capacity(at, node).unwrap_or_else(|| Obstacle::Other { by: self.note(part) }),
            Cause::Colocation { via, with } if cluster[via].explicit && !cluster[via].score.is_negative() => {
                let colocation = &cluster[via];
                let role = if colocation.primary == with { colocation.primary_role } else { None };
                Obstacle::Colocation { id: self.constraint_id(&colocation.id), with: self.resource_name(with), role }
            }
            _ => Obstacle::Other { by: self.note(part) },
        }
    }

    pub(super) fn location_score(&self, id: LocationId, node: NodeId) -> Score {
        self.run[id].nodes.iter().filter(|(at, _)| *at == node).fold(Score::ZERO, |sum, &(_, score)| sum + score)
    }

    pub(super) fn location_fact(&self, id: LocationId, node: NodeId, rather: Option<NodeId>) -> Fact {
        let location = &self.run[id];
        let score = |node: NodeId| self.location_score(id, node);
        let note = |node: NodeId| self.location(location, score(node), node);
        Fact::Location {
            resource: self.run[location.resource].xml_id.clone(),
            node: self.node_name(node),
            by: note(node),
            for_promotion: location.role == Some(Role::Promoted),
            rather: rather.filter(|&other| score(other) != Score::ZERO).map(|other| (self.node_name(other), note(other))),
        }
    }

    /// The constraint that would send a resource elsewhere if it had no stickiness.
    pub(super) fn stickiness_wins(&self, resource: ResourceId) -> Option<Fact> {
        let cluster = &self.run.cluster;
        let whole = Some(cluster.top_of(resource)).filter(|&top| !self.is_collective(top))?;
        let (leaves, node) = (cluster.leaves(whole), self.assigned(whole)?);
        let rival = self.ranked(whole).into_iter().find(|&other| other != node && !self.is_unusable(other))?;
        let lead = i64::from(self.score(whole, node)?.value()) - i64::from(self.score(whole, rival)?.value());
        // The members of a group are kept off the other nodes only because the first one is here.
        let is_banned = |leaf| self.bans(leaf, rival).iter().any(|ban| !matches!(ban.cause, Cause::Colocation { .. }));
        if lead < 0 || leaves.iter().any(|&leaf| !cluster[leaf].managed || is_banned(leaf)) {
            return None;
        }
        let sum = leaves.iter().fold(Score::ZERO, |sum, &leaf| sum + cluster[leaf].stickiness);
        let needed = Some(i64::from(sum.value()) - lead).filter(|&needed| needed > 0 && !sum.is_infinite())?;
        let against = differences(self.contributions(whole, node), self.contributions(whole, rival));
        let against = against.filter(|part| matches!(part.cause, Cause::Location(_) | Cause::Colocation { .. }));
        let against = self.note(against.max_by_key(|part| part.score.value().abs()).filter(|part| !part.score.is_mandatory())?);
        let against = ContributionNote { id: against.id.as_deref().map(|id| self.constraint_id(id)), ..against };
        let members = i64::try_from(leaves.len()).ok()?;
        let (resource, node, limit) = (cluster[whole].xml_id.clone(), self.node_name(node), (needed + members - 1) / members);
        Some(Fact::Stickiness { resource, node, members: leaves.len(), sum, against, limit })
    }
}

/// The parts of two scores that make the first one lower: its negative ones, and the positive ones of the other.
pub(super) fn differences<'p>(own: &'p [Contribution], theirs: &'p [Contribution]) -> impl Iterator<Item = Contribution> + 'p {
    let sum = |parts: &[Contribution], cause: Cause| {
        parts.iter().filter(|part| part.cause == cause).fold(Score::ZERO, |sum, part| sum + part.score)
    };
    let parts = own.iter().filter(|part| part.score.is_negative()).chain(theirs.iter().filter(|part| !part.score.is_negative()));
    parts.copied().filter(move |part| sum(own, part.cause) < sum(theirs, part.cause))
}
