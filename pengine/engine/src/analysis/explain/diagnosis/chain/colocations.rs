//! Follows a colocation to its other resource. If nothing has changed there, the colocation itself is the fact.

use crate::model::{ColocationId, NodeId, Resource, ResourceId, Role, this_with, with_this};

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
        Fact::Colocation {
            resource: cluster[self.contest.resource].xml_id.clone(),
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
        let mut followers =
            cluster.tree_of(cluster.top_of(self.contest.resource)).into_iter().flat_map(|at| &cluster[at].with_this);
        let is_turned = followers.any(|&via| cluster[via].score.is_negative());
        if let Some(node) = self.contest.rather.filter(|_| is_turned) {
            self.follow(Question::Wish(Contest { resource: self.with, node, rather: None }), leads);
        }
        // Its stickiness may be its only wish, and that ends with its present state.
        self.follow_changes(|at| at.active_on.len() > 1, leads);
        leads.fallbacks.extend(colocation.explicit.then(|| self.fact()));
    }

    /// The other resource will be on the node, and the two keep apart.
    fn blame_presence(&self, leads: &mut Leads) {
        let node = self.contest.node;
        leads.fact(self.fact());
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
