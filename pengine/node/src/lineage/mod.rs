//! Where a configuration comes from. `cluster/ranking.rs` chooses among configurations by that (NODE-26).
//!
//! Changes of a partition with full [`Authority`] are *confirmed*. Others are *provisional*, because another partition may have
//! changed the configuration at the same time.

mod ancestry;

use std::collections::BTreeSet;

use pengine_control::Version;
use pengine_controller::core::{Authority, Document};
use serde::{Deserialize, Serialize};

pub(crate) use self::ancestry::Ancestry;
use crate::digest::sha256;

/// The comment around a lineage. It ends a saved configuration, so that a crash can't separate the two.
const COMMENT: (&str, &str) = ("<!-- lineage ", " -->\n");

/// Where a configuration comes from.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Lineage {
    /// The term of its last confirmed change. None if it comes from a file, a standalone daemon, or version 0.1.0.
    pub(crate) term: Option<u64>,
    pub(crate) provisional: Option<Provisional>,
    /// One node of two has gone on alone with it, and has not met the other since. So no newer configuration exists.
    is_of_survivor: bool,
    #[serde(skip_serializing_if = "Ancestry::is_empty")]
    pub(crate) ancestry: Ancestry,
}

/// The changes since the last confirmed one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Provisional {
    /// The epoch and the digest of the configuration before them.
    pub(crate) base: (u32, String),
    /// Another partition may have been running when one of them was made.
    pub(crate) is_contested: bool,
    /// The daemon has made all of them by itself, as it does for `dc-version`, and would make them again.
    #[serde(default)]
    pub(crate) is_automatic: bool,
}

impl Lineage {
    /// The lineage at the end of a saved configuration. The store's checksum covers it, so it is never damaged.
    #[must_use]
    pub fn of_saved(text: &str) -> Self {
        let comment = text.strip_suffix(COMMENT.1).and_then(|text| text.rsplit_once(COMMENT.0));
        comment.and_then(|(_, json)| serde_json::from_str(json).ok()).unwrap_or_default()
    }

    /// A configuration with this lineage, as it is saved.
    pub(crate) fn attach_to(&self, xml: &str) -> String {
        format!("{xml}{}{}{}", COMMENT.0, serde_json::json!(self), COMMENT.1)
    }

    pub(crate) fn is_provisional(&self) -> bool {
        self.provisional.is_some()
    }

    /// Whether another node may have confirmed changes on top of this configuration.
    pub(crate) fn may_be_behind(&self) -> bool {
        self.term.is_some() && !self.is_of_survivor
    }

    pub(crate) fn is_of_survivor(&self) -> bool {
        self.is_of_survivor
    }

    pub(crate) fn of_survivor(&self, is_of_survivor: bool) -> Self {
        Self { is_of_survivor, ..self.clone() }
    }

    /// The lineage after a partition has changed the configuration of `before` in a term. `is_automatic` is asked only for a
    /// provisional change.
    pub(crate) fn after_change(
        &self,
        before: &Document,
        term: Option<u64>,
        authority: Authority,
        is_automatic: impl FnOnce() -> bool,
    ) -> Self {
        if authority == Authority::Full {
            return self.confirmed_in(term);
        }
        let first = || Provisional { base: (before.version().epoch, digest_of(before)), is_contested: false, is_automatic: true };
        let mut provisional = self.provisional.clone().unwrap_or_else(first);
        provisional.is_contested |= authority == Authority::Contested;
        provisional.is_automatic = provisional.is_automatic && is_automatic();
        Self { provisional: Some(provisional), ..self.clone() }
    }

    /// The lineage after all changes were confirmed in a term.
    pub(crate) fn confirmed_in(&self, term: Option<u64>) -> Self {
        // The numbers of terms begin again if all nodes have lost their records.
        Self { term: term.max(self.term), provisional: None, ..self.clone() }
    }

    /// The same with a version that was made in the term with this origin.
    pub(crate) fn with_version(mut self, version: Version, origin: u64) -> Self {
        self.ancestry.add(version, origin);
        self
    }

    /// Whether it has provisional changes that a person or an agent has asked for.
    pub(crate) fn has_requested_changes(&self) -> bool {
        self.provisional.as_ref().is_some_and(|provisional| !provisional.is_automatic)
    }

    /// Whether the configuration with this lineage and version has changes that the winner lacks. If not, it is merely out of date.
    pub(crate) fn loses_changes(&self, version: Version, winner: &Self, winners_version: Version) -> bool {
        let epoch =
            self.provisional.as_ref().filter(|changes| changes.is_automatic).map_or(version.epoch, |changes| changes.base.0);
        let ours = Version { epoch, ..version };
        if (ours.admin_epoch, ours.epoch) > (winners_version.admin_epoch, winners_version.epoch) {
            return true;
        }
        match (self.ancestry.origin_of(ours), winner.ancestry.origin_of(ours)) {
            (Some(ours), Some(theirs)) => ours != theirs,
            // It was edited in a file, while the winner has made the same version in the cluster.
            (None, Some(_)) if self.term.is_none() => true,
            // A configuration that an early release has saved has no ancestry, and a long history loses its beginning.
            _ => {
                let common =
                    winner.provisional.as_ref().map_or(winners_version.epoch.saturating_sub(1), |changes| changes.base.0);
                self.has_requested_changes() || (ours.admin_epoch == winners_version.admin_epoch && epoch > common)
            }
        }
    }
}

/// The digest of a document's configuration.
pub(crate) fn digest_of(document: &Document) -> String {
    sha256(document.configuration_section().as_bytes())
}

/// What a node says for its configuration before a new term.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Claim {
    pub(crate) lineage: Lineage,
    /// The node comes straight from a partition with full authority.
    pub(crate) is_in_charge: bool,
    /// It comes straight from a partition with quorum.
    pub(crate) has_quorum: bool,
    pub(crate) has_resources: bool,
    /// The last term that its daemon shared with the other node of a two-node cluster.
    pub(crate) paired_term: Option<u64>,
    /// The names of the nodes that its partition has fenced, if that has quorum.
    pub(crate) fenced: BTreeSet<String>,
    /// Version 0.1.3 sends none, and doesn't rank by it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) integrity: Option<Integrity>,
}

/// Whether a node may have lost a change with its newest saved configuration (NODE-77).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Integrity {
    Whole,
    /// Among this many whole nodes, one must have each change that was acknowledged.
    Damaged {
        witnesses: usize,
    },
}
