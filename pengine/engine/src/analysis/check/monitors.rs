//! Finds resources whose failure nothing would notice.

use std::collections::BTreeSet;

use crate::agent::{Need, has_need};
use crate::cib::Cib;
use crate::model::{Resource, Settings, Task};
use crate::plan::recurring::recurs;
use crate::schedule::Snapshot;

/// The primitives without a recurring monitor. That may be meant, so it is no finding.
#[must_use]
pub fn unmonitored(cib: &Cib, now: i64) -> BTreeSet<String> {
    let settings = Settings { now, ..Settings::default() };
    let cluster = Snapshot::read(cib, &settings).run.cluster;
    let is_service = |at: &&Resource| {
        at.is_primitive()
            && !at.removed
            && !at.fencing_device
            && !at.is_connection
            && !at.meta("type").is_some_and(|agent| has_need(agent, Need::NoMonitor))
    };
    let services = cluster.resources.iter().map(|(_, at)| at).filter(is_service);
    services.filter(|at| !at.ops.iter().any(|op| op.task == Task::Monitor && recurs(op))).map(|at| at.xml_id.clone()).collect()
}
