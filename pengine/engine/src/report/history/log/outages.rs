//! Finds each outage of each service, in one part of the log after the other.

use std::collections::{BTreeMap, BTreeSet};

use super::ActionLog;
use super::replay::{Gap, Replay};
use crate::analysis::audit::roll::Survey;
use crate::analysis::audit::{Premises, service_of};
use crate::analysis::outcome::needs_primary;
use crate::cib::Cib;
use crate::model::Settings;
use crate::schedule::Snapshot;

/// Where each service ran at the end of a part of the log, or since when it was down. The default knows no service yet.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(transparent))]
pub struct Availability(BTreeMap<String, Replay>);

/// An outage of a service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServiceOutage {
    /// A primitive or a bundle.
    pub service: String,
    /// The groups, clones and bundles that it belongs to.
    pub parts_of: Vec<String>,
    /// The service lacked a primary. Replicas may have run.
    pub is_of_primary: bool,
    /// It is not over.
    pub is_open: bool,
    /// Its times.
    pub gap: Gap,
}

impl Availability {
    /// Follows the next part of the log, and returns its outages with those that go on. `cib` is the state at its end. If the cluster
    /// is at rest, that state corrects what the log lacks.
    pub fn follow(&mut self, log: &ActionLog, cib: &Cib, settings: &Settings, is_at_rest: bool) -> Vec<ServiceOutage> {
        let cluster = Snapshot::read(cib, settings).run.cluster;
        let mut earlier = std::mem::take(&mut self.0);
        let mut wholes: BTreeMap<&str, Vec<String>> = BTreeMap::new();
        for (id, resource) in cluster.resources.iter() {
            if !resource.is_primitive() || resource.removed || resource.fencing_device || resource.is_connection {
                continue;
            }
            let (service, is_of_primary) = (service_of(&cluster, id), needs_primary(&cluster, id));
            if wholes.contains_key(service) {
                continue;
            }
            let ancestors = cluster.ancestry(id).filter(|&at| at != id).map(|at| cluster[at].xml_id.clone());
            wholes.insert(service, ancestors.filter(|whole| whole != service).collect());
            let is_known = earlier.get(service).is_some_and(|replay| replay.is_of_primary == is_of_primary);
            let known = if is_known { earlier.remove(service) } else { None };
            self.0.insert(service.to_owned(), known.unwrap_or_else(|| Replay::on(BTreeSet::new(), is_of_primary)));
        }
        log.replay(i64::MIN, &cluster, &mut self.0);
        if is_at_rest {
            // A survey leaves out the services that are stopped on purpose, so the log alone counts for these.
            for (service, presence) in Survey::of(cib, settings, &Premises::default()).services {
                if let Some(replay) = self.0.get_mut(&service) {
                    replay.correct(if replay.is_of_primary { presence.primaries } else { presence.nodes }, settings.now);
                }
            }
        }
        // An outage ends when its service is deleted.
        for replay in earlier.values_mut() {
            if let Some(gap) = replay.open.take() {
                let length_ms = u64::try_from(settings.now.saturating_sub(gap.began)).unwrap_or(0).saturating_mul(1000);
                replay.closed.push(Gap { length_ms: Some(length_ms), ..gap });
            }
        }
        let mut outages = Vec::new();
        for (service, replay) in earlier.iter_mut().chain(&mut self.0) {
            let closed = std::mem::take(&mut replay.closed).into_iter().map(|gap| (gap, false));
            for (gap, is_open) in closed.chain(replay.open.clone().map(|gap| (gap, true))) {
                let parts_of = wholes.get(service.as_str()).cloned().unwrap_or_default();
                outages.push(ServiceOutage {
                    service: service.clone(),
                    parts_of,
                    is_of_primary: replay.is_of_primary,
                    is_open,
                    gap,
                });
            }
        }
        outages
    }
}
