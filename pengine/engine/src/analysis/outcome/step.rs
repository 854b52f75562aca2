//! The actions that an outcome is made of.

/// An action that services or nodes notice.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)]
pub enum Act {
    Start,
    Stop,
    Promote,
    Demote,
    Migrate,
    Fence,
    Unfence,
    Reload,
}

/// An action that the cluster has carried out.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Step {
    /// The primitive, or the node for fencing.
    pub subject: String,
    /// What was done.
    pub act: Act,
    /// Where. For a migration, that is its target.
    pub node: String,
    /// It starts or stops a fence device.
    pub is_of_device: bool,
    /// False if it was told to fail.
    pub has_succeeded: bool,
}

impl Act {
    /// Only its second half completes a migration.
    pub(crate) fn of_operation(operation: &str) -> Option<Self> {
        Some(match operation {
            "start" => Self::Start,
            "stop" => Self::Stop,
            "promote" => Self::Promote,
            "demote" => Self::Demote,
            "migrate_from" => Self::Migrate,
            "reload" | "reload-agent" => Self::Reload,
            _ => return None,
        })
    }

    pub(crate) fn of_fencing(action: &str) -> Self {
        if action.eq_ignore_ascii_case("on") { Self::Unfence } else { Self::Fence }
    }

    /// Its place among the actions that one transition has for a resource.
    pub(crate) fn place_in_transition(self) -> usize {
        const ORDER: [Act; 6] = [Act::Fence, Act::Demote, Act::Stop, Act::Migrate, Act::Start, Act::Promote];
        ORDER.iter().position(|&act| act == self).unwrap_or(ORDER.len())
    }
}

impl Step {
    /// Whether an instance or its promoted role ends with it.
    #[must_use]
    pub fn interrupts(&self) -> bool {
        matches!(self.act, Act::Stop | Act::Demote)
    }

    /// A step that has succeeded.
    #[must_use]
    pub fn new(act: Act, subject: &str, node: &str) -> Self {
        Self { subject: subject.to_owned(), act, node: node.to_owned(), is_of_device: false, has_succeeded: true }
    }
}
