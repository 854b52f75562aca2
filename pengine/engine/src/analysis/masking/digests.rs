//! The digests of a masked CIB. With a real one, somebody could find a password by trying values.

use std::collections::{BTreeMap, BTreeSet};

use crate::actions::digest::WITHHELD;
use crate::agent::set_all;
use crate::analysis::digests::histories;
use crate::analysis::record::OUTDATED;
use crate::cib::{Cib, ElementRef};
use crate::model::Settings;
use crate::read::history::matching::base_name;
use crate::schedule::Snapshot;

const DIGESTS: [&str; 3] = ["op-digest", "op-restart-digest", "op-secure-digest"];

/// The digests that match masked parameters wherever the real ones have matched, so that the scheduler decides the same.
#[derive(Debug, Default)]
pub(super) struct NewDigests {
    /// The primitives whose parameters have a secret.
    primitives: BTreeSet<String>,
    /// The new digest for each old one of these.
    digests: BTreeMap<String, String>,
}

impl NewDigests {
    /// Adds those of a document, which `masked` is a copy of.
    pub(super) fn learn(&mut self, cib: &Cib, masked: &Cib, settings: &Settings) {
        let [old, new] = [cib, masked].map(|cib| Snapshot::read(cib, settings).expected_digests());
        self.primitives.extend(old.iter().zip(&new).filter(|(old, new)| old != new).map(|((id, _), _)| id.clone()));
        self.digests.extend(old.into_iter().zip(new).map(|((_, old), (_, new))| (old, new)));
    }

    /// Puts them into the status section of a document.
    pub(super) fn replace(&mut self, cib: &mut Cib) {
        let mut changes = Vec::new();
        for (_, history) in histories(cib.root()) {
            if history.id().is_some_and(|id| self.primitives.contains(base_name(id))) {
                for (entry, name) in history.children().flat_map(|entry| DIGESTS.map(|name| (entry, name))) {
                    changes.extend(entry.attr(name).map(|old| (entry.element_id(), name.to_owned(), self.digest_for(old))));
                }
            }
        }
        for element in cib.root().children_named("status").flat_map(ElementRef::descendants) {
            let is_of_unfencing = element.attr("name").is_some_and(|name| name.starts_with("#digests-"));
            let Some(list) = element.attr("value").filter(|_| is_of_unfencing) else { continue };
            let devices = list.split(',').map(|device| match device.rsplit_once(':') {
                Some((name, old)) if self.primitives.iter().any(|id| name.starts_with(&format!("{id}:"))) => {
                    format!("{name}:{}", self.digest_for(old))
                }
                _ => device.to_owned(),
            });
            changes.push((element.element_id(), "value".to_owned(), devices.collect::<Vec<_>>().join(",")));
        }
        set_all(cib.tree_mut(), &changes);
    }

    /// A digest of parameters that no document has would let somebody guess an earlier password, so it gets a number.
    fn digest_for(&mut self, old: &str) -> String {
        if old == OUTDATED || old == WITHHELD {
            return old.to_owned();
        }
        let number = self.digests.len();
        self.digests.entry(old.to_owned()).or_insert_with(|| format!("{number:032x}")).clone()
    }
}
