//! The kind of an order constraint, and its directions (ORD-3 to ORD-5).

use crate::model::{OrderingKinds, Task};
use crate::read::constraints::expand::OptionalBool;

/// The kind of an order constraint.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OrderKind {
    /// The second action depends on the first one.
    Mandatory,
    /// The order matters only if both actions are done.
    Optional,
    /// The actions are never done at the same time.
    Serialize,
}

/// The direction of an ordering that comes from an order constraint.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Direction {
    /// The configured direction, and there is no inverse.
    Asymmetric,
    /// The configured direction, and there is an inverse.
    Normal,
    /// The inverse of the configured direction.
    Inverse,
}

impl OrderKind {
    /// Parses a kind (exact case).
    pub fn parse(text: &str) -> Option<Self> {
        match text {
            "Mandatory" => Some(OrderKind::Mandatory),
            "Optional" => Some(OrderKind::Optional),
            "Serialize" => Some(OrderKind::Serialize),
            _ => None,
        }
    }

    /// Returns what the ordering means. `first` is the action that comes first in this direction (ORD-5).
    pub fn kinds(self, direction: Direction, first: Task) -> OrderingKinds {
        match (self, direction) {
            (OrderKind::Optional, _) => OrderingKinds::SEQUENCE,
            (OrderKind::Serialize, _) => OrderingKinds::SERIALIZE,
            (OrderKind::Mandatory, Direction::Asymmetric) => OrderingKinds::SEQUENCE | OrderingKinds::ASYMMETRIC,
            (OrderKind::Mandatory, Direction::Inverse) => OrderingKinds::SEQUENCE | OrderingKinds::THEN_IMPLIES_FIRST,
            (OrderKind::Mandatory, Direction::Normal) => {
                let kinds = OrderingKinds::SEQUENCE | OrderingKinds::FIRST_IMPLIES_THEN;
                let blocks = matches!(first, Task::Start | Task::Promote | Task::MigrateFrom);
                if blocks { kinds | OrderingKinds::UNRUNNABLE_BLOCKS } else { kinds }
            }
        }
    }

    /// Whether the constraint also applies in the inverse direction. `configured` is what `symmetrical` says (ORD-4).
    pub fn is_symmetric(self, configured: Option<bool>) -> bool {
        self != OrderKind::Serialize && configured.unwrap_or(true)
    }
}

/// Returns what `symmetrical` says for a constraint or set. If the element has no valid value, that of its parent counts, and
/// an invalid value there means false (ORD-4).
pub fn configured_symmetry(own: OptionalBool, parent: OptionalBool) -> Option<bool> {
    match (own, parent) {
        (OptionalBool::Valid(configured), _) | (_, OptionalBool::Valid(configured)) => Some(configured),
        (_, OptionalBool::Invalid) => Some(false),
        (_, OptionalBool::Unset) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn kinds_are_those_of_the_table() {
        let normal = OrderingKinds::SEQUENCE | OrderingKinds::FIRST_IMPLIES_THEN;
        let cases = [
            (OrderKind::Optional, Direction::Normal, Task::Start, OrderingKinds::SEQUENCE),
            (OrderKind::Optional, Direction::Asymmetric, Task::Start, OrderingKinds::SEQUENCE),
            (OrderKind::Serialize, Direction::Asymmetric, Task::Start, OrderingKinds::SERIALIZE),
            (OrderKind::Mandatory, Direction::Asymmetric, Task::Start, OrderingKinds::SEQUENCE | OrderingKinds::ASYMMETRIC),
            (OrderKind::Mandatory, Direction::Normal, Task::Start, normal | OrderingKinds::UNRUNNABLE_BLOCKS),
            (OrderKind::Mandatory, Direction::Normal, Task::Promote, normal | OrderingKinds::UNRUNNABLE_BLOCKS),
            (OrderKind::Mandatory, Direction::Normal, Task::Stop, normal),
            (OrderKind::Mandatory, Direction::Inverse, Task::Start, OrderingKinds::SEQUENCE | OrderingKinds::THEN_IMPLIES_FIRST),
        ];
        for (kind, direction, first, expected) in cases {
            assert_eq!(kind.kinds(direction, first), expected, "{kind:?} {direction:?} {first:?}");
        }
    }

    #[test]
    fn symmetry_comes_from_the_nearest_that_says_so() {
        assert_eq!(configured_symmetry(OptionalBool::Valid(true), OptionalBool::Valid(false)), Some(true));
        assert_eq!(configured_symmetry(OptionalBool::Invalid, OptionalBool::Valid(true)), Some(true));
        assert_eq!(configured_symmetry(OptionalBool::Unset, OptionalBool::Invalid), Some(false));
        assert_eq!(configured_symmetry(OptionalBool::Invalid, OptionalBool::Unset), None);
    }

    #[test]
    fn only_serialize_has_no_inverse_by_default() {
        assert!(OrderKind::Optional.is_symmetric(None));
        assert!(OrderKind::Mandatory.is_symmetric(None));
        assert!(!OrderKind::Mandatory.is_symmetric(Some(false)));
        assert!(!OrderKind::Serialize.is_symmetric(Some(true)));
        assert_eq!(OrderKind::parse("mandatory"), None);
    }
}
