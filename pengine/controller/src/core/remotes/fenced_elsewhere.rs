//! Lets the fencing of a remote node count when partitions meet, whichever of them supplies the state (REMOTE-33).

use std::collections::BTreeMap;

use pengine::Cib;
use pengine::careful::Idleness;
use pengine::cib::write_xml;
use serde::{Deserialize, Serialize};

use super::state::RemoteState;
use crate::core::SharedState;

/// A remote node that a partition has fenced, and has not connected since.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FencedRemote {
    /// The run of its daemon at that time.
    run: String,
    /// Its `node_state`.
    pub state: String,
}

impl FencedRemote {
    /// Those of a document, by name.
    #[must_use]
    pub fn all(cib: &Cib) -> BTreeMap<String, Self> {
        RemoteState::all(cib)
            .filter(|remote| remote.idleness() == Some(Idleness::Fenced) && !remote.is_guest())
            .filter_map(|remote| {
                Some((remote.name().to_owned(), Self { run: remote.run()?.to_owned(), state: write_xml(remote.0) }))
            })
            .collect()
    }

    /// Whether our partition has missed that fencing, has lost its connection to the same daemon, and would fence it again.
    #[must_use]
    pub fn is_news(&self, name: &str, cib: &Cib, ours: &SharedState, theirs: &SharedState) -> bool {
        let last = theirs.fencing.history().iter().rfind(|record| record.is_for(name) && record.succeeded_at().is_some());
        let Some(fencing) = last.filter(|record| !record.is_confirmed && !record.unfences()) else { return false };
        // A daemon survives a device that only cuts off its storage. If we have fenced it, too, it may have been let in again since.
        let mut own = ours.fencing.history().iter().filter(|record| record.is_for(name) && record.succeeded_at().is_some());
        let is_missed = own.all(|record| record.id != fencing.id && theirs.fencing.history().contains(record));
        let is_lost = |remote: RemoteState<'_>| remote.is_up() && remote.host().is_none() && remote.run() == Some(&self.run);
        is_missed && RemoteState::of(cib, name).is_some_and(is_lost)
    }
}
