//! Follows a colocation to its other resource. If nothing has changed there, the colocation itself is the fact.

use std::collections::VecDeque;
use std::collections::hash_map::Entry;

use rustc_hash::FxHashMap;

use crate::model::{Cause, ColocationId, Contribution, NodeId, Resource, ResourceId, Role, this_with, with_this};

use super::super::super::Relation;
use super::super::super::context::ExplainContext;
use super::Fact;
use super::search::{Contest, Leads, Question, Tie};

/// A colocation that counts against a node, and its other resource.
struct Partner<'x, 's, 'c> {
    context: &'x ExplainContext<'s, 'c>,
    contest: Contest,
    via: ColocationId,
    with: ResourceId,
    /// Its primitives; for an instance those of the whole clone.
    parts: Vec<ResourceId>,
}

impl ExplainContext<'_, '_> {
    pub(super) fn blame_colocation(&self, contest: Contest, via: ColocationId, with: ResourceId, leads: &mut Leads) {
        let cluster = &self.run.cluster;
        let top = cluster.top_of(with);
        let partner = Partner {
            context: self,
            contest,
            via,
            with,
            parts: cluster.leaves(if self.is_collective(top) { top } else { with }),
        };
        match Relation::between(cluster, via, with) {
            Relation::For => partner.blame_follower(leads),
            Relation::Apart => partner.blame_presence(leads),
            Relation::With if cluster[via].primary_role == Some(Role::Promoted) && cluster.is_promotable(top) => {
                partner.blame_missing_primary(leads)
            }
            Relation::With => partner.blame_absence(leads),
        }
    }

    /// The resources that colocations connect with one, and that change. Scores show where they will be, not what has ended.
    pub(super) fn changed_partners(&self, resource: ResourceId, leads: &mut Leads) {
        let cluster = &self.run.cluster;
        let primaries = this_with(self.run, resource).into_iter().map(|via| (via, cluster[via].primary));
        let dependents = with_this(self.run, resource).into_iter().map(|via| (via, cluster[via].dependent));
        for (via, partner) in primaries.chain(dependents) {
            let changes = |&leaf: &ResourceId| cluster.is_active(leaf) && (self.changes_place(leaf) || cluster[leaf].failed);
            cluster
                .leaves(partner)
                .into_iter()
                .filter(changes)
                .for_each(|leaf| leads.follow(Question::Change(leaf), Tie::Colocation(via)));
        }
    }

    /// The colocations that lead from a resource to a distant one among its followers. A score names only that last one.
    pub(super) fn links_before(&self, resource: ResourceId, last: ColocationId) -> Vec<ColocationId> {
        let cluster = &self.run.cluster;
        let (goal, start) = (cluster.top_of(resource), cluster.top_of(cluster[last].primary));
        if cluster.top_of(cluster[last].dependent) == goal {
            return Vec::new();
        }
        let (mut reached_by, mut open) = (FxHashMap::default(), VecDeque::from([start]));
        while let Some(top) = open.pop_front().filter(|&top| top != goal) {
            for &via in cluster.tree_of(top).into_iter().flat_map(|at| &cluster[at].this_with) {
                let next = cluster.top_of(cluster[via].primary);
                if let (Entry::Vacant(free), true) = (reached_by.entry(next), next != start) {
                    free.insert(via);
                    open.push_back(next);
                }
            }
        }
        let further = |&via: &ColocationId| reached_by.get(&cluster.top_of(cluster[via].dependent)).copied();
        std::iter::successors(reached_by.get(&goal).copied(), further).collect()
    }

    fn counts_against(&self, resource: ResourceId, node: NodeId, colocation: ColocationId) -> bool {
        let is_its = |part: &Contribution| matches!(part.cause, Cause::Colocation { via, .. } if via == colocation);
        self.contributions(resource, node).iter().any(|part| is_its(part) && part.score.is_negative())
    }

    /// A primitive can go to its new node only because one that it must avoid leaves that node, or is demoted there.
    pub(super) fn yielding_partners(&self, leaf: ResourceId, leads: &mut Leads) {
        let cluster = &self.run.cluster;
        let Some(node) = cluster[leaf].assigned.filter(|node| !cluster[leaf].active_on.contains(node)) else { return };
        for via in this_with(self.run, leaf).into_iter().filter(|&via| cluster[via].score.is_minus_infinite()) {
            let has_role = |role: Role| cluster[via].primary_role.is_none_or(|wanted| role == wanted);
            let yields = |&other: &ResourceId| {
                let at = &cluster[other];
                at.active_on.contains(&node) && has_role(at.role) && (at.assigned != Some(node) || !has_role(at.next_role))
            };
            let yielding = cluster.leaves(cluster[via].primary).into_iter().filter(yields);
            yielding.for_each(|other| leads.follow(Question::Change(other), Tie::Colocation(via)));
        }
    }

    /// A primitive can't start while one that it has to be with is blocked, or can't start.
    pub(super) fn blocking_partners(&self, leaf: ResourceId, leads: &mut Leads) {
        let cluster = &self.run.cluster;
        for via in this_with(self.run, leaf).into_iter().filter(|&via| cluster[via].score.is_infinite()) {
            let blocks = |&other: &ResourceId| {
                cluster[other].assigned == cluster[leaf].assigned && (cluster[other].blocked || !self.can_run(other))
            };
            let blocking = cluster.leaves(cluster[via].primary).into_iter().filter(blocks);
            blocking.for_each(|other| leads.follow(Question::Change(other), Tie::Colocation(via)));
        }
    }
}

impl Partner<'_, '_, '_> {
    fn fact(&self) -> Fact {
        let (context, cluster) = (self.context, &self.context.run.cluster);
        let colocation = &cluster[self.via];
        let is_primary = colocation.explicit && cluster.ancestry(self.with).any(|at| at == colocation.primary);
        let is_distant = !context.links_before(self.contest.resource, self.via).is_empty();
        Fact::Colocation {
            resource: cluster[if is_distant { colocation.primary } else { self.contest.resource }].xml_id.clone(),
            node: context.node_name(self.contest.node),
            with: cluster[if is_primary { colocation.primary } else { self.with }].xml_id.clone(),
            by: context.colocation_bond(self.via, self.with),
        }
    }

    fn any(&self, holds: impl Fn(&Resource) -> bool) -> bool {
        self.parts.iter().any(|&leaf| holds(&self.context.run[leaf]))
    }

    fn follow(&self, question: Question, leads: &mut Leads) {
        leads.follow(question, Tie::Colocation(self.via));
    }

    /// Asks why some of its primitives change.
    fn follow_changes(&self, holds: impl Fn(&Resource) -> bool, leads: &mut Leads) {
        self.parts
            .iter()
            .filter(|&&leaf| holds(&self.context.run[leaf]))
            .for_each(|&leaf| self.follow(Question::Change(leaf), leads));
    }

    /// The other resource is placed by this one, and its wishes count here.
    fn blame_follower(&self, leads: &mut Leads) {
        let (context, Contest { node, rather, .. }) = (self.context, self.contest);
        let colocation = &context.run[self.via];
        // If the two have to be apart, this one leaves the node that the other one wants.
        let (unwanted, rather): (Vec<NodeId>, _) = match colocation.score.is_negative() {
            true => (rather.map_or_else(|| context.ranked(self.with), |rather| vec![rather]), Some(node)),
            false => (vec![node], rather),
        };
        for node in unwanted.into_iter().filter(|&other| Some(other) != rather) {
            let wish = Question::Wish(Contest { resource: self.with, node, rather });
            self.follow(if context.is_unusable(node) { Question::Node(node) } else { wish }, leads);
        }
        // The score names the last of a chain of followers, and an earlier link may be negative.
        let cluster = &context.run.cluster;
        let tree = cluster.tree_of(cluster.top_of(self.contest.resource));
        let followers = || tree.iter().flat_map(|&at| &cluster[at].with_this).copied();
        let is_turned = followers().any(|via| cluster[via].score.is_negative());
        // A follower that is out of place pulls, whatever its wish is.
        for via in followers().filter(|&via| cluster[via].explicit && self.is_out_of_place(via)) {
            let contest = Contest { resource: cluster[via].primary, ..self.contest };
            leads.fact(Partner { context, contest, via, with: cluster[via].dependent, parts: Vec::new() }.fact());
        }
        if let Some(node) = self.contest.rather.filter(|_| is_turned) {
            self.follow(Question::Wish(Contest { resource: self.with, node, rather: None }), leads);
        }
        // Its stickiness may be its only wish, and that ends with its present state.
        self.follow_changes(|at| at.active_on.len() > 1, leads);
        leads.fallbacks.extend(colocation.explicit.then(|| self.fact()));
    }

    /// Whether the node that a follower has now speaks against the one that this resource has now.
    fn is_out_of_place(&self, via: ColocationId) -> bool {
        let (cluster, Contest { resource, node, rather }) = (&self.context.run.cluster, self.contest);
        let theirs = cluster.active_nodes(cluster[via].dependent);
        cluster.active_nodes(resource).contains(&node)
            && match cluster[via].score.is_negative() {
                true => theirs.contains(&node) && rather.is_none_or(|rather| !theirs.contains(&rather)),
                false => !theirs.contains(&node) && rather.is_some_and(|rather| theirs.contains(&rather)),
            }
    }

    /// The other resource will be on the node, and the two keep apart.
    fn blame_presence(&self, leads: &mut Leads) {
        let (context, Contest { resource, node, rather }) = (self.context, self.contest);
        let (cluster, colocation) = (&context.run.cluster, &context.run[self.via]);
        let is_on = |node: NodeId| self.any(|at| at.assigned == Some(node));
        let clone =
            Some(cluster.top_of(self.with)).filter(|&top| context.is_collective(top) && colocation.primary_role.is_none());
        match (clone, rather.filter(|&rather| is_on(rather) && !context.counts_against(resource, rather, self.via))) {
            (Some(clone), Some(spared)) => {
                leads.fact(Fact::NoNodeApart {
                    resource: cluster[resource].xml_id.clone(),
                    with: cluster[clone].xml_id.clone(),
                    spared: context.node_name(spared),
                    by: context.colocation_bond(self.via, self.with),
                });
                // The wishes of its followers give its instances their order.
                self.follow(Question::Wish(Contest { resource: self.with, node: spared, rather: Some(node) }), leads);
                self.follow(Question::Partners(clone), leads);
            }
            _ => leads.fact(self.fact()),
        }
        self.follow_changes(|at| at.assigned == Some(node) && (!at.active_on.contains(&node) || at.next_role > at.role), leads);
    }

    /// The other resource will not be promoted on the node.
    fn blame_missing_primary(&self, leads: &mut Leads) {
        let (run, Contest { resource, node, .. }) = (self.context.run, self.contest);
        let stays_elsewhere =
            self.any(|at| at.role == Role::Promoted && at.next_role == Role::Promoted && at.assigned != Some(node));
        let was_there = run[resource].active_on.contains(&node)
            || self.any(|at| at.active_on.contains(&node) && (at.role == Role::Promoted || at.failed));
        if !stays_elsewhere && (was_there || !self.any(|at| at.next_role == Role::Promoted)) {
            self.follow(Question::Primary(run.cluster.top_of(self.with), node), leads);
            leads.fallbacks.push(self.fact());
        } else {
            leads.fact(self.fact());
            self.follow_changes(|at| at.blocked, leads);
        }
    }

    /// The other resource will not be on the node, or will be promoted there although it must not.
    fn blame_absence(&self, leads: &mut Leads) {
        let (context, Contest { resource, node, .. }) = (self.context, self.contest);
        let (cluster, colocation) = (&context.run.cluster, &context.run[self.via]);
        let moves = |at: &Resource| at.active_on != at.assigned.as_slice();
        if colocation.primary_role.is_some() && self.any(|at| at.assigned == Some(node) && at.next_role == Role::Promoted) {
            leads.fact(self.fact());
            return self.follow_changes(|at| at.assigned == Some(node), leads);
        }
        // That the members of a group stay together is no news, if anything else explains it.
        let is_member_kept_off = !colocation.explicit && (self.any(moves) || !context.bans(self.with, node).is_empty());
        let has_left = self.any(|at| at.active_on.contains(&node)) || !self.any(|at| at.assigned.is_some());
        if has_left || is_member_kept_off || context.is_collective(cluster.top_of(self.with)) {
            // An instance is paired with one elsewhere if the one on its own node is of no use.
            let other = Some(cluster.top_of(self.with)).filter(|&top| context.is_collective(top)).unwrap_or(self.with);
            self.follow(Question::Off(Contest { resource: other, node, rather: context.assigned(self.with) }), leads);
            return leads.fallbacks.extend(colocation.explicit.then(|| self.fact()));
        }
        leads.fact(self.fact());
        if colocation.score.is_infinite() {
            cluster.leaves(colocation.primary).into_iter().for_each(|leaf| self.follow(Question::State(leaf), leads));
            if self.any(moves) {
                self.follow(Question::Wish(Contest { resource: self.with, node, rather: None }), leads);
            }
        }
        if cluster[resource].active_on.contains(&node) {
            self.follow_changes(|at| !at.active_on.is_empty() && moves(at), leads);
        }
    }
}
