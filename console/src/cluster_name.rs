//! The name of the cluster, so that nobody takes it for another one.

use std::sync::{Arc, Mutex, PoisonError};

use pengine::Cib;

/// The option `cluster-name`, as soon as it is known. All pages show it.
#[derive(Debug, Clone, Default)]
pub(crate) struct ClusterName {
    name: Arc<Mutex<Option<String>>>,
    is_practice: bool,
}

impl ClusterName {
    /// The name of a practice cluster. Its configuration may be that of a real one, so the name says what it is.
    pub(crate) fn of_practice() -> Self {
        Self { is_practice: true, ..Self::default() }
    }

    pub(crate) fn is_practice(&self) -> bool {
        self.is_practice
    }

    /// The name, if the cluster has one.
    pub(crate) fn get(&self) -> Option<String> {
        let name = self.name.lock().unwrap_or_else(PoisonError::into_inner).clone();
        if self.is_practice {
            Some(name.map_or_else(|| "practice".to_owned(), |name| format!("{name} (practice)")))
        } else {
            name
        }
    }

    /// Takes the name from a configuration.
    pub(crate) fn learn(&self, cib: &Cib) {
        *self.name.lock().unwrap_or_else(PoisonError::into_inner) = cib.cluster_name().map(str::to_owned);
    }
}
