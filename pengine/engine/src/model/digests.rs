//! Parameter digests, cached for a whole run.

use std::sync::Arc;

use rustc_hash::FxHashMap;

use crate::model::{ActionKey, NodeId, ResourceId};

/// The digests calculated in this run (HIST-86).
#[derive(Debug, Clone, Default)]
pub struct DigestCache {
    pub digests: FxHashMap<(ResourceId, NodeId, ActionKey), Digests>,
}

/// The digests of an operation on a node. The first history entry that needed them decided which there are.
#[derive(Debug, Clone)]
pub struct Digests {
    pub all: Arc<str>,
    /// The digest of the parameters that need a restart, if the entry had such a digest.
    pub restart: Option<Arc<str>>,
    /// The digest without private parameters.
    pub secure: Option<Arc<str>>,
    /// A change needs a restart: a one-time operation has parameters of its own, or a comparison found that it does.
    pub needs_restart: bool,
}
