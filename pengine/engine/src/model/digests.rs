//! Parameter digests, cached for a whole run.

use std::sync::Arc;

use rustc_hash::FxHashMap;

use crate::cib::{ElementId, NameValues};
use crate::model::{ActionKey, NodeId, ResourceId};

/// The digests calculated in this run (HIST-86).
#[derive(Debug, Clone, Default)]
pub struct DigestCache {
    pub digests: FxHashMap<(ResourceId, NodeId, ActionKey), Digests>,
    /// The latest parameters of an operation of a clone's instances, by their definition. Mostly all instances have the same.
    pub of_instances: FxHashMap<(ElementId, ActionKey), Arc<DigestedParameters>>,
}

/// The parameters of an operation, with the digest of all of them.
#[derive(Debug)]
pub struct DigestedParameters {
    pub values: NameValues,
    pub digest: String,
}

/// The digests of an operation on a node. The first history entry that needed them decided which there are.
#[derive(Debug, Clone)]
pub struct Digests {
    pub all: Arc<DigestedParameters>,
    /// The digest of the parameters that need a restart, if the entry had such a digest.
    pub restart: Option<Arc<str>>,
    /// That entry. It says which parameters are private. The digest without them is needed only after a change.
    pub entry: ElementId,
    /// A change needs a restart: a one-time operation has parameters of its own, or a comparison found that it does.
    pub needs_restart: bool,
}
