//! Why an instance is promoted or demoted, or none is promoted.

use crate::cib::{ElementRef, Score, is_instance};
use crate::model::{Cause, NodeId, Resource, ResourceId, Role, this_with, with_this};
use crate::place::promotion_score::agent_score;

use super::super::super::context::ExplainContext;
use super::super::MainCause;
use super::places::differences;
use super::search::{Contest, Leads, Question, Tie};
use super::{Chain, Fact};

impl ExplainContext<'_, '_> {
    /// The questions for a clone that runs, and will have no primary.
    pub(super) fn missing_primary(&self, clone: ResourceId) -> Vec<Question> {
        let nodes = if self.lacks_promotion(clone) { self.run.cluster.assigned_nodes(clone) } else { Vec::new() };
        nodes.into_iter().map(|node| Question::Primary(clone, node)).collect()
    }

    pub(super) fn role_leads(&self, leaf: ResourceId, leads: &mut Leads) {
        let (cluster, resource) = (&self.run.cluster, &self.run[leaf]);
        let clone = cluster.top_of(leaf);
        if resource.role == Role::Promoted {
            leads.facts.extend(self.several_primaries(leaf).map(Chain::from));
        }
        match (resource.role == Role::Promoted, resource.next_role == Role::Promoted, resource.assigned) {
            (true, false, Some(node)) => leads.ask(Question::Primary(clone, node)),
            (false, true, _) => {
                if self.cannot_promote(leaf) {
                    self.absent_partners(leaf, leads);
                }
                let leaves = cluster.leaves(clone);
                let loses =
                    |&other: &ResourceId| cluster[other].role == Role::Promoted && cluster[other].next_role != Role::Promoted;
                let mut former: Vec<ResourceId> = leaves.iter().copied().filter(loses).collect();
                if former.is_empty() {
                    // After a failure, the history may not show that an instance was the primary.
                    let is_hurt = |at: &Resource| at.failed || at.active_on.iter().any(|&node| Some(node) != at.assigned);
                    former.extend(leaves.into_iter().filter(|&other| is_hurt(&cluster[other])));
                    self.abandoned_nodes(leaf).into_iter().for_each(|node| leads.ask(Question::Node(node)));
                    leads
                        .facts
                        .extend(self.recorded_failures(&cluster.leaves(clone)).into_iter().filter(|chain| !chain.is_remark()));
                    leads.fallbacks.push(Fact::NoPrimary { resource: cluster[clone].xml_id.clone() });
                }
                leads.facts.extend(former.iter().filter_map(|&other| self.outbid(other, leaf)).map(Chain::from));
                former.into_iter().for_each(|other| leads.follow(Question::Change(other), Tie::Family));
            }
            _ => {}
        }
    }

    /// A promotion can't run while a resource that the primary has to be with runs nowhere.
    fn absent_partners(&self, leaf: ResourceId, leads: &mut Leads) {
        let cluster = &self.run.cluster;
        for via in cluster.ancestry(leaf).flat_map(|part| &cluster[part].this_with).copied() {
            if cluster[via].dependent_role == Some(Role::Promoted) && cluster[via].score == Score::INFINITY {
                let mut partners = cluster.leaves(cluster[via].primary).into_iter();
                if let Some(absent) = partners.find(|&other| cluster[other].assigned.is_none()) {
                    leads.follow(Question::Change(absent), Tie::Colocation(via));
                }
            }
        }
    }

    fn several_primaries(&self, leaf: ResourceId) -> Option<Fact> {
        let (cluster, name) = (&self.run.cluster, &self.run[leaf].xml_id);
        let clone = cluster.top_of(leaf);
        // An instance that has failed in the promoted role has its failure as its fact.
        let is_primary = |at: &&Resource| at.xml_id == *name && at.role == Role::Promoted && !at.failed;
        let promoted = cluster.leaves(clone).into_iter().map(|at| &cluster[at]).filter(is_primary);
        let online = promoted.flat_map(|at| &at.active_on).filter(|&&node| cluster[node].online);
        let nodes: Vec<String> = online.map(|&node| self.node_name(node)).collect();
        if nodes.len() <= cluster[clone].clone_config()?.promoted_max.max(1) as usize {
            return None;
        }
        let states = self.run.cib.section("status")?.children_named("node_state");
        let is_found = |state: &ElementRef<'_>| {
            let histories =
                state.descendants().filter(|at| at.name() == "lrm_resource" && at.id().is_some_and(|id| is_instance(id, name)));
            histories.flat_map(ElementRef::children).all(|entry| entry.attr("operation") == Some("monitor"))
        };
        let found =
            states.filter(is_found).filter_map(|state| state.attr("uname")).filter(|node| nodes.iter().any(|at| at == node));
        Some(Fact::SeveralPrimaries { resource: name.clone(), found: found.map(str::to_owned).collect(), nodes })
    }

    /// The lower promotion score of a former primary that also has to stop.
    fn outbid(&self, former: ResourceId, next: ResourceId) -> Option<Fact> {
        let run = self.run;
        let (node, rather) = (self.current(former).filter(|_| run[former].assigned.is_none())?, run[next].assigned?);
        let (score, rival) = (agent_score(run, former, node)?, agent_score(run, next, rather)?);
        let (resource, node) = (run[former].xml_id.clone(), self.node_name(node));
        (score < rival).then(|| Fact::PromotionScore {
            resource,
            node,
            score: Some(score),
            rival: Some((self.node_name(rather), rival)),
        })
    }

    pub(super) fn why_not_promoted(&self, clone: ResourceId, node: NodeId, leads: &mut Leads) {
        let cluster = &self.run.cluster;
        let instances = || cluster[clone].children.iter().copied();
        let place = |instance: ResourceId| cluster.single_assigned_node(instance);
        let Some(instance) = instances().find(|&at| place(at) == Some(node)).filter(|_| !self.is_unusable(node)) else {
            return leads.ask(Question::Off(Contest { resource: clone, node, rather: None }));
        };
        if cluster.next_role_of(instance) == Role::Promoted {
            return;
        }
        let leaves = cluster.leaves(instance);
        leaves.iter().for_each(|&leaf| leads.ask(Question::State(leaf)));
        // A failed promotion keeps the instance unpromoted, also after its recovery.
        let failures = self.recorded_failures(&leaves).into_iter();
        leads.facts.extend(failures.filter(|chain| matches!(&chain.fact, Fact::Failure { node: at, failure, .. } if *at == cluster[node].name && failure.operation == "promote")));
        let tickets = self.missing_tickets(clone);
        if !tickets.is_empty()
            || leaves.iter().any(|&leaf| self.cause_for_all(leaf).or_else(|| self.cause_in_settings(leaf)).is_some())
        {
            return leads.facts.extend(tickets);
        }
        let winners = instances().filter(|&at| cluster.next_role_of(at) == Role::Promoted);
        let winner = winners.min_by_key(|&at| cluster.role_of(at)).and_then(|at| Some((at, place(at)?)));
        let contest = Contest { resource: instance, node, rather: winner.map(|(_, node)| node) };
        self.blame_promotion_bans(clone, contest, leads);
        let score = self.promotion(clone, instance, node).agent_score;
        let rival = winner.and_then(|(at, node)| Some((self.node_name(node), self.promotion(clone, at, node).agent_score?)));
        let is_unoffered = score.is_none_or(Score::is_negative);
        let is_ruled_out =
            leads.facts.iter().any(|chain| matches!(&chain.fact, Fact::Location { by, .. } if by.score.is_minus_infinite()));
        if is_unoffered || (!is_ruled_out && rival.as_ref().is_some_and(|(_, rival)| Some(*rival) > score)) {
            let resource = leaves.first().map(|&leaf| cluster[leaf].xml_id.clone()).unwrap_or_default();
            leads.fact(Fact::PromotionScore {
                resource,
                node: self.node_name(node),
                score,
                rival: rival.filter(|_| !is_unoffered),
            });
        }
        if let (Some(trace), Some(rather), false) = (&self.run.score_trace, contest.rather, is_ruled_out) {
            self.changed_partners(clone, leads);
            // Their bans count only as a lower score here, so the sheet may not show them.
            for via in with_this(self.run, clone)
                .into_iter()
                .filter(|&via| cluster[via].primary_role == Some(Role::Promoted) && cluster[via].score.is_infinite())
            {
                leads.follow(
                    Question::Wish(Contest { resource: cluster[via].dependent, node, rather: None }),
                    Tie::Colocation(via),
                );
            }
            let cause = MainCause::Promoted { resource: cluster[clone].xml_id.clone(), nodes: self.promotions(clone) };
            leads.fallbacks.push(Fact::Decision { cause });
            let parts = differences(trace.sheet(clone).on(node), trace.sheet(clone).on(rather));
            let is_preference = |cause: Cause| matches!(cause, Cause::Location(_) | Cause::Colocation { .. });
            parts
                .filter(|part| is_preference(part.cause))
                .for_each(|part| self.blame(Contest { resource: clone, ..contest }, part, leads));
        }
    }

    /// The constraints about the promoted role that count against a node.
    fn blame_promotion_bans(&self, clone: ResourceId, contest: Contest, leads: &mut Leads) {
        let (cluster, Contest { resource: instance, node, rather }) = (&self.run.cluster, contest);
        let locations = cluster[instance].locations.iter().chain(&cluster[clone].locations);
        for &id in locations.filter(|&&id| cluster[id].role == Some(Role::Promoted)) {
            let score = |node: NodeId| self.location_score(id, node);
            if score(node) < rather.map_or(Score::ZERO, score) {
                leads.fact(self.location_fact(id, node, rather.filter(|_| !score(node).is_minus_infinite())));
            }
        }
        for via in this_with(self.run, instance).into_iter().filter(|&via| cluster[via].dependent_role == Some(Role::Promoted)) {
            let (colocation, primary) = (&cluster[via], cluster[via].primary);
            let has_role = |leaf: ResourceId| colocation.primary_role.is_none_or(|role| cluster[leaf].next_role == role);
            let is_there = cluster.leaves(primary).into_iter().any(|leaf| cluster[leaf].assigned == Some(node) && has_role(leaf));
            if is_there == colocation.score.is_negative() {
                self.blame_colocation(contest, via, primary, leads);
            }
        }
    }
}
