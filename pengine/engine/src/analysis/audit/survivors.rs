//! The services that survive a scenario. A large cluster has many scenarios, and nearly all services survive each, so they share one list.

use std::sync::Arc;

/// The names of some services, sorted. It is serialized as a list.
#[derive(Clone, Default)]
pub struct Survivors {
    all: Arc<[String]>,
    /// The indices of those that are not among them, sorted.
    gone: Vec<usize>,
}

impl Survivors {
    /// The names must be sorted.
    pub(super) fn of(names: impl Iterator<Item = String>) -> Self {
        Self { all: names.collect(), gone: Vec::new() }
    }

    pub(super) fn remove(&mut self, service: &str) {
        if let Some(index) = self.index_of(service)
            && let Err(place) = self.gone.binary_search(&index)
        {
            self.gone.insert(place, index);
        }
    }

    fn index_of(&self, service: &str) -> Option<usize> {
        self.all.binary_search_by(|name| name.as_str().cmp(service)).ok()
    }

    /// Whether a service is among them.
    #[must_use]
    pub fn contains(&self, service: &str) -> bool {
        self.index_of(service).is_some_and(|index| self.gone.binary_search(&index).is_err())
    }

    /// Their names.
    pub fn iter(&self) -> impl Iterator<Item = &String> {
        self.all.iter().enumerate().filter(|(index, _)| self.gone.binary_search(index).is_err()).map(|(_, name)| name)
    }

    /// How many they are.
    #[must_use]
    pub fn len(&self) -> usize {
        self.all.len() - self.gone.len()
    }

    /// Whether no service survives.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

impl PartialEq for Survivors {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl Eq for Survivors {}

impl std::fmt::Debug for Survivors {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.debug_list().entries(self.iter()).finish()
    }
}

#[cfg(feature = "serde")]
impl serde::Serialize for Survivors {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}
