//! Finds the outcome between two states.

use std::collections::{BTreeMap, BTreeSet};

use super::state::Primitive;
use super::{Act, Effect, EffectKind, Groups, Outcome, Override, State, Step};
use crate::model::Role;

type Nodes<'s> = BTreeSet<&'s String>;

impl Outcome {
    /// Compares two states. Only the steps between them show a restart, a live migration or a fencing.
    #[must_use]
    pub fn between(before: &State, after: &State, steps: &[Step]) -> Self {
        let mut by_subject: BTreeMap<&String, Vec<&Step>> = BTreeMap::new();
        for step in steps.iter().filter(|step| step.has_succeeded) {
            by_subject.entry(&step.subject).or_default().push(step);
        }
        let (absent, mut effects) = (Primitive::default(), Vec::new());
        for name in before.primitives.keys().chain(after.primitives.keys()).collect::<BTreeSet<_>>() {
            let [old, new] = [before, after].map(|state| state.primitives.get(name).unwrap_or(&absent));
            effects.extend(Comparison { name, old, new, steps: by_subject.get(name).map_or(&[], Vec::as_slice) }.effects(after));
        }
        let fenced: Nodes<'_> = steps.iter().filter(|step| step.act == Act::Fence).map(|step| &step.node).collect();
        // What is deleted takes its overrides with it, and so does a node that goes down with a transient attribute.
        let remains = |ended: &&Override| match ended {
            Override::Standby { node } | Override::NodeMaintenance { node } => {
                after.names.contains(node) && before.offline.contains(node) == after.offline.contains(node)
            }
            _ => ended.resource().is_none_or(|resource| after.names.contains(resource)),
        };
        let outcome = Self {
            no_quorum: after.no_quorum.clone(),
            unfenced: after.unclean.iter().cloned().collect(),
            is_unstable: false,
            swapping: Vec::new(),
            fenced: fenced.into_iter().filter(|node| !after.unclean.contains(*node)).cloned().collect(),
            effects,
            begun: after.overrides.difference(&before.overrides).cloned().collect(),
            ended: before.overrides.difference(&after.overrides).filter(remains).cloned().collect(),
        };
        outcome.ranked(&after.groups)
    }

    /// What some steps come to, if nothing else is known. That shows no outage.
    #[must_use]
    pub fn of_steps(steps: &[Step], groups: Groups) -> Self {
        let before = State::implied_by(steps, groups);
        Self::between(&before, &before.clone().after(steps), steps)
    }
}

/// One primitive in both states.
struct Comparison<'c> {
    name: &'c str,
    old: &'c Primitive,
    new: &'c Primitive,
    steps: &'c [&'c Step],
}

fn with_role(places: &BTreeMap<String, Role>, least: Role) -> Nodes<'_> {
    places.iter().filter(|&(_, &role)| role >= least).map(|(node, _)| node).collect()
}

impl Comparison<'_> {
    fn effects(&self, after: &State) -> Vec<Effect> {
        let none = Nodes::new();
        let primary = match after.outage(self.new) {
            Some(kind @ (EffectKind::Down | EffectKind::MaybeDown)) => {
                return vec![Effect { is_old: self.old.places.is_empty(), ..self.effect(kind, &none, &none) }];
            }
            Some(kind) => vec![Effect { is_old: !self.old.has_primary(), ..self.effect(kind, &none, &none) }],
            None => self.of_primary(),
        };
        primary.into_iter().chain(self.of_instances(after)).collect()
    }

    fn effect(&self, kind: EffectKind, from: &Nodes<'_>, to: &Nodes<'_>) -> Effect {
        let [from, to] = [from, to].map(|nodes| nodes.iter().copied().cloned().collect());
        Effect { from, to, is_auxiliary: self.old.is_implicit || self.new.is_implicit, ..Effect::new(kind, self.name) }
    }

    fn nodes_of(&self, act: Act) -> Nodes<'_> {
        self.steps.iter().filter(|step| step.act == act).map(|step| &step.node).collect()
    }

    /// The nodes with at least a role that it leaves, that it comes to, and that it has in both states.
    fn changes(&self, least: Role) -> [Nodes<'_>; 3] {
        let old = &with_role(&self.old.places, least) | &with_role(&self.old.remnants, least);
        let new = with_role(&self.new.places, least);
        [&(&old - &new) - &with_role(&self.new.remnants, least), &new - &old, &new & &old]
    }

    fn of_primary(&self) -> Vec<Effect> {
        let [mut left, came, kept] = self.changes(Role::Promoted);
        if !came.is_empty() {
            return vec![self.effect(if left.is_empty() { EffectKind::Promote } else { EffectKind::Switch }, &left, &came)];
        }
        // A stop says more than the demotion before it.
        left.retain(|node| self.new.places.contains_key(*node));
        let again = &kept & &self.nodes_of(Act::Promote);
        let promotion = (!again.is_empty()).then(|| self.effect(EffectKind::PromoteAgain, &came, &again));
        promotion.into_iter().chain((!left.is_empty()).then(|| self.effect(EffectKind::Demote, &left, &came))).collect()
    }

    fn of_instances(&self, after: &State) -> Vec<Effect> {
        let [mut left, came, kept] = self.changes(Role::Unknown);
        let [started, stopped, migrated, reloaded] =
            [Act::Start, Act::Stop, Act::Migrate, Act::Reload].map(|act| self.nodes_of(act));
        let (none, mut effects) = (Nodes::new(), Vec::new());
        // A node may keep other instances of a unique clone.
        left.extend(&(&(&kept & &stopped) - &started) - &migrated);
        if came.is_empty() {
            // That an instance of a clone ends with its node goes without saying.
            left.retain(|node| !after.offline.contains(*node) || stopped.contains(node));
            effects.push(self.effect(EffectKind::Stop, &left, &none));
        } else if left.is_empty() {
            effects.push(self.effect(EffectKind::Start, &none, &came));
        } else {
            let is_live = came.is_subset(&migrated) && started.is_empty();
            effects.push(self.effect(if is_live { EffectKind::Migrate } else { EffectKind::Move }, &left, &came));
        }
        effects.push(self.effect(EffectKind::Restart, &none, &(&kept & &started)));
        effects.push(self.effect(EffectKind::Reload, &none, &(&kept & &reloaded)));
        effects.retain(|effect| !effect.from.is_empty() || !effect.to.is_empty());
        effects
    }
}
