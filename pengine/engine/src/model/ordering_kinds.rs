//! What a relation means for the two actions that it orders.

use std::ops::{BitAnd, BitOr, BitOrAssign, SubAssign};

/// A set of effects; a relation with none is disabled (ORD-1). "First" is the action that comes first, "then" the one that
/// comes after it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Hash)]
pub struct OrderingKinds(u32);

impl OrderingKinds {
    /// Only orders the two actions, if both are in the graph.
    pub const SEQUENCE: Self = Self(1);
    /// As [`Self::SEQUENCE`], from `kind=Serialize`.
    pub const SERIALIZE: Self = Self(1 << 1);
    /// If first is required, then is required.
    pub const FIRST_IMPLIES_THEN: Self = Self(1 << 2);
    /// If first can't run, then can't run.
    pub const UNRUNNABLE_BLOCKS: Self = Self(1 << 3);
    /// By its name: if then is required, first is required. It has no such effect (ORD-74).
    pub const THEN_IMPLIES_FIRST: Self = Self(1 << 4);
    /// The relation comes from an asymmetric mandatory order.
    pub const ASYMMETRIC: Self = Self(1 << 5);
    /// If then is required and its resource is promoted, first is required.
    pub const PROMOTED_THEN_IMPLIES_FIRST: Self = Self(1 << 6);
    /// Stop before start: if then is required, or can't run on the same resource, first is required.
    pub const RESTART: Self = Self(1 << 7);
    /// First counts toward the number of runnable actions that then needs.
    pub const MIN_RUNNABLE: Self = Self(1 << 8);
    /// If first is required and can run, then goes into the graph.
    pub const THEN_IN_GRAPH: Self = Self(1 << 9);
    /// If then is required, first goes into the graph.
    pub const FIRST_IN_GRAPH: Self = Self(1 << 10);
    /// Applies only if both are on the same node.
    pub const SAME_NODE: Self = Self(1 << 11);
    /// As [`Self::FIRST_IMPLIES_THEN`], but only on first's node.
    pub const FIRST_IMPLIES_SAME_NODE_THEN: Self = Self(1 << 12);
    /// If then is required, first is optional.
    pub const THEN_CANCELS_FIRST: Self = Self(1 << 13);
    /// The cluster created the relation for a guest. It may connect the guest's own actions.
    pub const GUEST_ALLOWED: Self = Self(1 << 14);
    /// As [`Self::UNRUNNABLE_BLOCKS`], but disabled if first can't run and its resource is active.
    pub const NESTED_PROBE: Self = Self(1 << 15);
    /// As part of a migration, first can run only if then can.
    pub const UNMIGRATABLE_THEN_BLOCKS: Self = Self(1 << 16);
    /// If first can't run, then becomes a real action instead of a pseudo-action.
    pub const UNRUNNABLE_FIRST_REVIVES: Self = Self(1 << 17);
    /// Applies only if first is not part of a migration.
    pub const UNLESS_MIGRATABLE: Self = Self(1 << 18);
    /// Used alone, for negative colocations: applies only if first is required and on then's node.
    pub const REQUIRED_ON_SAME_NODE: Self = Self(1 << 19);
    /// Used alone, for utilization: applies only if first is on then's node or on a migration's target.
    pub const LOAD: Self = Self(1 << 20);

    /// The empty set.
    #[must_use]
    pub const fn empty() -> Self {
        Self(0)
    }

    /// Returns the union of two sets.
    #[must_use]
    pub const fn and(self, others: Self) -> Self {
        Self(self.0 | others.0)
    }

    /// Whether the set is empty.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Whether the set has all of these.
    #[must_use]
    pub const fn contains(self, these: Self) -> bool {
        self.0 & these.0 == these.0
    }

    /// Whether the set has any of these.
    #[must_use]
    pub const fn intersects(self, these: Self) -> bool {
        self.0 & these.0 != 0
    }
}

impl BitOr for OrderingKinds {
    type Output = Self;
    fn bitor(self, other: Self) -> Self {
        self.and(other)
    }
}

impl BitOrAssign for OrderingKinds {
    fn bitor_assign(&mut self, other: Self) {
        *self = self.and(other);
    }
}

impl BitAnd for OrderingKinds {
    type Output = Self;
    fn bitand(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }
}

impl SubAssign for OrderingKinds {
    fn sub_assign(&mut self, other: Self) {
        self.0 &= !other.0;
    }
}
