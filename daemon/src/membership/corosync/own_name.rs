//! Chooses the name of this node (NODE-42).
//!
//! Version 0.1.0 could not read long names in corosync's list, and used the host name instead. Constraints and fence devices
//! of such a cluster have that name, so the node keeps it until an administrator gives it another one.

use pengine::Cib;
use serde::{Deserialize, Serialize};
use tracing::warn;

use super::{Corosync, configured_name};
use crate::disk::Store;

/// The record in the store.
const RECORD: &str = "name";
/// The longest name that version 0.1.0 could read, in bytes.
const FORMER_LIMIT: usize = 15;

/// What the last start of the daemon has found.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct NameRecord {
    listed: Option<String>,
    /// The name from version 0.1.0 that the node uses instead.
    inherited: Option<String>,
}

impl Corosync {
    /// The name of this node, unless nothing but its host name is known. `given` is that of the command line.
    pub(crate) fn own_name(&self, given: Option<&str>, store: &Store, cib: &Cib) -> Option<String> {
        let (last, configured) = (store.record(RECORD), configured_name(cib, self.id));
        let as_member = configured.as_deref().filter(|_| store.term().is_some());
        let inherited = inherited(self.name.as_deref(), last.as_ref(), as_member).filter(|_| given.is_none());
        if let (Some(inherited), Some(listed)) = (&inherited, &self.name) {
            warn!(
                "this node keeps the name {inherited} from version 0.1.0, although corosync's list calls it {listed}. To rename it, \
                 adapt constraints and fence devices, and start pengined once with --node {listed}"
            );
        }
        let record = NameRecord { listed: self.name.clone(), inherited };
        if last.as_ref() != Some(&record)
            && let Err(error) = store.keep_record(RECORD, &record)
        {
            warn!("the name of this node can't be recorded in {}: {error}", store.folder().display());
        }
        given.map(str::to_owned).or(record.inherited).or(record.listed).or(configured).or_else(|| self.host.clone())
    }
}

/// `as_member` is the node's name in the configuration, if it has been part of a cluster.
fn inherited(listed: Option<&str>, last: Option<&NameRecord>, as_member: Option<&str>) -> Option<String> {
    let listed = listed.filter(|name| name.len() > FORMER_LIMIT)?;
    match last {
        Some(last) => last.inherited.clone().filter(|_| last.listed.as_deref() == Some(listed)),
        None => as_member.filter(|name| *name != listed).map(str::to_owned),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// NODE-42: an upgrade renames no node, but a change of corosync's list does.
    #[test]
    fn a_name_from_an_older_version_stays_until_the_list_changes() {
        let (long, other) = (Some("alice.cluster.example.org"), Some("spare.cluster.example.org"));
        let upgraded = NameRecord { listed: long.map(str::to_owned), inherited: inherited(long, None, Some("alice")) };
        assert_eq!(inherited(long, Some(&upgraded), Some("alice")).as_deref(), Some("alice"));
        assert_eq!(inherited(other, Some(&upgraded), Some("alice")), None);
        assert_eq!(inherited(long, None, None), None);
        assert_eq!(inherited(Some("spare"), None, Some("alice")), None);
    }
}
