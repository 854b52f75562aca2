//! The remedies of a diagnosis: what the search finds for the obvious wish.

use super::super::context::ExplainContext;
use super::super::{ChangeNote, Part};
use super::{Chain, Condition, Fact, Measure, Spot};
use crate::analysis::search::{SideEffect, Solution, Wish, remedies};
use crate::analysis::wanted::ban_before_failure;
use crate::cib::edit::MoveKind;
use crate::model::{Cause, Contribution, NodeId, ResourceId, Role};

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
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) side_effects: Vec<SideEffect>,
    #[cfg_attr(feature = "serde", serde(skip))]
    pub(crate) wish: Wish,
}

impl Remedy {
    fn of(Solution { measure, spots, condition, effects, also, .. }: Solution, wish: &Wish) -> Self {
        let mut effects = effects.into_iter();
        let effect = effects.next();
        // A move interrupts a service, so each is named.
        let moves = effects.filter(|part| !part.active_on.is_empty() && part.active_on != part.assigned_to.as_slice());
        let moves = moves.map(|part| SideEffect::Move { resource: part.resource, nodes: Vec::from_iter(part.assigned_to) });
        let side_effects: Vec<SideEffect> = moves.chain(also).collect();
        let also = side_effects.iter().map(SideEffect::to_part).collect();
        Self { measure, condition, effect, also, spots, side_effects, wish: wish.clone() }
    }

    /// The same as a single change that gives the resource one of these nodes, if it is one.
    fn change_for(&self, nodes: &[String]) -> Option<ChangeNote> {
        let Measure::Change { change } = &self.measure else { return None };
        let assigned_to = self.effect.as_ref()?.assigned_to.clone().filter(|node| nodes.contains(node))?;
        // The note has no room for a warning.
        (self.condition != Some(Condition::GoodData)).then(|| ChangeNote { change: change.clone(), assigned_to })
    }
}

impl ExplainContext<'_, '_> {
    /// What helps a resource with these chains.
    pub(super) fn remedies(&self, asked: ResourceId, chains: &[Chain]) -> Vec<Remedy> {
        let (cluster, leaves) = (&self.run.cluster, self.run.cluster.leaves(asked));
        let falls_short = |&leaf: &ResourceId| {
            let is_demoted = cluster[leaf].role == Role::Promoted && cluster[leaf].next_role != Role::Promoted;
            let place = self.placed(leaf);
            is_demoted || place.is_empty() || self.current(leaf).is_some_and(|node| !place.contains(&node))
        };
        let is_unmanaged = leaves.iter().any(|&leaf| !cluster[leaf].managed && !cluster[leaf].removed);
        // If an unmanaged resource runs, its user may have told it to stop. Then no remedy may take that back.
        let should_run = if is_unmanaged { !cluster.is_active(asked) } else { leaves.iter().any(falls_short) };
        let stays_unpromoted = self.lacks_promotion(asked) || leaves.iter().any(|&leaf| self.cannot_promote(leaf));
        let wishes = [
            (Wish::Promoted, !is_unmanaged && stays_unpromoted),
            (Wish::Running, should_run && !self.lacks_promotion(asked) && !chains.iter().all(Chain::is_remark)),
            (Wish::Managed, is_unmanaged),
        ];
        let mut found =
            wishes.iter().filter(|(_, is_obvious)| *is_obvious).map(|(wish, _)| self.remedies_for(asked, wish, chains));
        let found = found.find(|remedies| !remedies.is_empty()).unwrap_or_default();
        let banned = self.nodes_with_passing_bans(asked, chains);
        if !found.is_empty() || banned.is_empty() || self.placed(asked).is_empty() {
            return found;
        }
        let wish = Wish::Allowed(banned.iter().map(|&node| self.node_name(node)).collect());
        self.remedies_for(asked, &wish, &[chains, &self.chains_against(asked, &banned)].concat())
    }

    /// The nodes that a resource avoids because it has failed there, or because somebody has banned it with a command.
    fn nodes_with_passing_bans(&self, asked: ResourceId, chains: &[Chain]) -> Vec<NodeId> {
        let (cluster, cib) = (&self.run.cluster, self.run.cib);
        let family: Vec<ResourceId> = cluster.ancestry(asked).chain(cluster.tree_of(asked)).collect();
        let is_passing = |ban: Contribution| match ban.cause {
            Cause::Location(id) => MoveKind::of_id(&cluster[id].id) == Some(MoveKind::Ban),
            cause => matches!(cause, Cause::MigrationThreshold | Cause::HardError | Cause::MaskedProbe | Cause::Failure),
        };
        let is_banned = |&node: &NodeId| family.iter().any(|&part| self.bans(part, node).into_iter().any(is_passing));
        let probed_in_vain = chains.iter().filter_map(|chain| match &chain.fact {
            Fact::Failure { resource, node, .. } => {
                ban_before_failure(cib, cluster, resource, node).and(cluster.node_named(node))
            }
            _ => None,
        });
        cluster.node_order.iter().copied().filter(is_banned).chain(probed_in_vain).collect()
    }

    /// The first single change that gives a resource one of some nodes. `known` are remedies that were found before.
    pub(in super::super) fn change_towards(&self, asked: ResourceId, nodes: &[NodeId], known: &[Remedy]) -> Option<ChangeNote> {
        let names: Vec<String> = nodes.iter().map(|&node| self.node_name(node)).collect();
        let first = |remedies: &[Remedy]| remedies.iter().find_map(|remedy| remedy.change_for(&names));
        if !known.is_empty() || nodes.is_empty() {
            return first(known);
        }
        let chains = [self.chains_of_resource(asked), self.chains_against(asked, nodes)].concat();
        first(&self.remedies_for(asked, &Wish::Elsewhere(names.clone()), &chains))
    }

    fn remedies_for(&self, asked: ResourceId, wish: &Wish, chains: &[Chain]) -> Vec<Remedy> {
        remedies(self.run, asked, wish, chains).into_iter().map(|solution| Remedy::of(solution, wish)).collect()
    }
}
