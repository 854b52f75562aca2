//! Decides whether this machine may continue a roll that another one has run.

use pengine_controller::verdict::rolled_nodes;

use super::super::patience::incomplete;
use super::claim;
use super::copies::Copies;
use super::record::Record;
use super::site::Site;
use crate::{CommandError, status};

/// Fails unless the record is current, and the process that wrote it has ended. Returns the node whose mark has to name this machine
/// from now on, if it names another one.
pub(super) fn check(site: &Site<'_>, copies: &Copies<'_>, record: &Record) -> Result<Option<String>, CommandError> {
    let runner = copies.newest.stamp.runner.as_str();
    let cib = match site.steering.cib() {
        // The command or a reboot has stopped this machine's daemon, and the roll will start it.
        Err(error) if error.status == status::DISCONNECTED && runner == site.here() => return Ok(None),
        cib => cib?,
    };
    claim::refuse_unrecorded(&cib, record.current.as_ref().map(|visit| visit.node.as_str()))?;
    let foreign_mark = rolled_nodes(&cib).find(|&(_, runner)| runner != site.here());
    let nodes = site.steering.status()?.nodes;
    // The lock of a machine that answers has shown that no roll runs there. For any other, only the cluster can tell.
    for (name, reason) in &copies.unreachable {
        let has_run_it = *name == runner || foreign_mark.is_some_and(|(_, runner)| runner == *name);
        if has_run_it && nodes.iter().any(|node| node.name.eq_ignore_ascii_case(name) && (node.online || node.unclean)) {
            return Err(incomplete(format_args!(
                "nothing was changed, because the roll may still be running on {name}: {reason}\nIf {name} is down, wait until \
                 'pengine status' shows it as offline. Otherwise repair ssh, or continue the roll there"
            )));
        }
    }
    Ok(foreign_mark.map(|(node, _)| node.to_owned()))
}
