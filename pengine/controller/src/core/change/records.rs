//! The names of the node attributes in which the cluster keeps its own records. No client may change them (ATTR-15).

use pengine::cib::xml_id;
use pengine::record::{AWAITED_DAEMON, COLD_START, FAILED_FENCING, FAILED_START, LossRecord, REFUSED_MIGRATION};

/// How the attributes with the incidents that were reported begin. The id of the recipient follows.
pub const INCIDENTS: &str = "incidents-";
/// How the attributes begin that say why an alert agent has failed. The id of the alert follows.
pub const FAILED_ALERT: &str = "failed-alert-";
/// How the private attributes begin in which nodes compare the results of `validate-all`. The id of the primitive follows.
pub const VALIDATION: &str = "validate-all-of-";
/// The prefix of the attributes that list the health checks which a running service has not passed yet. The primitive's id follows.
pub(in crate::core) const NEW_CHECKS: &str = "new-checks-";
/// After how many milliseconds a node's watchdog resets it. The other records about the watchdog begin like this.
pub(in crate::core) const WATCHDOG: &str = "#watchdog";
/// Somebody has cleaned up the resource for which the node was fenced again and again.
pub(in crate::core) const LOOP_REPAIRED: &str = "#fencing-loop-repaired";
/// The host on which the connection of a guest is paused.
pub(in crate::core) const PAUSED_CONNECTION: &str = "#connection-paused-on";

/// Whether a transient attribute of this name is one of the records, or would take the place of one.
#[must_use]
pub fn is_own_record(name: &str) -> bool {
    let records = [
        INCIDENTS,
        FAILED_ALERT,
        WATCHDOG,
        PAUSED_CONNECTION,
        FAILED_FENCING,
        AWAITED_DAEMON,
        REFUSED_MIGRATION,
        COLD_START,
        FAILED_START,
        LossRecord::ATTRIBUTE,
        LOOP_REPAIRED,
        pengine::careful::ASSIGNED,
        pengine::careful::AWAITS_TRIAL,
        pengine::careful::KEPT,
        pengine::careful::PLANNED_START,
        pengine::careful::SERVING_PRIMARY,
        pengine::readiness::CANNOT_RUN,
        pengine::votes::VOTES,
        pengine::fencing::LACKS_SBD,
        NEW_CHECKS,
        VALIDATION,
    ];
    records.into_iter().any(|record| begins_like(name, record))
}

/// The state finds an attribute by an id, in which all special characters become dots. So `.a` would overwrite `#a`.
pub(in crate::core) fn begins_like(name: &str, beginning: &str) -> bool {
    let id = |name: &str| xml_id(&format!("node-{name}")).to_ascii_lowercase();
    id(name).starts_with(&id(beginning))
}
