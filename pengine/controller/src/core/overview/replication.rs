//! The figures that the agent of a primary keeps in the private attribute `ID-figures` (NODE-87).

use std::collections::BTreeMap;

use pengine::wanted::{Fitness, Redundancy};
use serde::Deserialize;

use super::Overview;
use super::metric_family::MetricFamily;
use crate::core::attributes::newest_attribute;
use crate::verdict::{Issue, IssueKind};

/// A smaller lag is normal for a busy database, and gets no note.
const NOTABLE_LAG: u64 = 16 << 20;

#[derive(Debug, Deserialize)]
struct Figures {
    /// How much each replica has yet to replay.
    #[serde(default)]
    lag_bytes: BTreeMap<String, u64>,
    waiting_commits: Option<u64>,
}

impl Overview<'_> {
    /// The figures by their resources. Any program may use an attribute with that name for something else.
    fn figures<'r>(&self, all: &'r [Redundancy]) -> Vec<(&'r str, Figures)> {
        let of_resource = |redundancy: &'r Redundancy| {
            let primary = redundancy.those(Fitness::Primary).pop_first()?;
            let text = newest_attribute(self.context, &primary, &format!("{}-figures", redundancy.resource))?;
            Some((redundancy.resource.as_str(), serde_json::from_str(text).ok()?))
        };
        all.iter().filter_map(of_resource).collect()
    }

    pub(super) fn lagging_replicas(&self, all: &[Redundancy]) -> Vec<Issue> {
        let mut notes = Vec::new();
        for (resource, figures) in self.figures(all) {
            for (node, bytes) in figures.lag_bytes.into_iter().filter(|&(_, bytes)| bytes >= NOTABLE_LAG) {
                notes.push(Issue::note(IssueKind::LaggingReplica { resource: resource.to_owned(), node, bytes }, None));
            }
        }
        notes
    }

    pub(super) fn replication_metrics(&self, all: &[Redundancy]) -> [MetricFamily<'static>; 2] {
        let mut lags =
            MetricFamily::new("gauge", "resource_replica_lag_bytes", "How much a connected replica has yet to replay.");
        let mut waiting = MetricFamily::new("gauge", "resource_waiting_commits", "Commits that wait for replicas.");
        for (resource, figures) in self.figures(all) {
            for (node, bytes) in &figures.lag_bytes {
                lags.add(&[("resource", resource), ("node", node)], bytes);
            }
            if let Some(count) = figures.waiting_commits {
                waiting.add(&[("resource", resource)], count);
            }
        }
        [lags, waiting]
    }
}
