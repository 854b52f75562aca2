//! What an earlier run has found out about histories. An audit plans for the same cluster thousands of times, and each scenario changes only
//! a few of them.

use crate::cib::{ElementId, ElementRef};
use crate::model::{ResourceId, Role};

/// What is known about the histories of a CIB. It holds for copies of the CIB as long as the history itself isn't changed.
#[derive(Debug, Clone, Default)]
pub struct KnownHistories {
    by_element: Vec<Option<KnownHistory>>,
    /// The time of the latest result, in seconds since the epoch.
    pub latest_result: Option<i64>,
}

/// What is known about a history.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KnownHistory {
    /// The resource doesn't run there, and nothing failed.
    Quiet {
        /// The resource.
        resource: ResourceId,
        /// The role that the configuration requests for it.
        next_role: Role,
    },
    /// The resource runs as it is configured.
    AsConfigured {
        /// The resource. If it is an instance of an anonymous clone, another instance may have taken its place.
        resource: ResourceId,
        /// Whether it is such an instance.
        is_instance: bool,
        /// The history has only a successful start, and a successful monitor with this interval in milliseconds, or none if it is 0.
        monitor_ms: Option<u32>,
    },
}

impl KnownHistories {
    /// Remembers something about a history.
    pub fn insert(&mut self, element: ElementId, known: KnownHistory) {
        let at = element.index();
        if self.by_element.len() <= at {
            self.by_element.resize(at + 1, None);
        }
        self.by_element[at] = Some(known);
    }

    /// Returns what is known about a history that hasn't changed.
    #[must_use]
    pub fn get(&self, history: ElementRef<'_>) -> Option<KnownHistory> {
        let known = self.by_element.get(history.element_id().index()).copied().flatten()?;
        history.is_unchanged().then_some(known)
    }
}
