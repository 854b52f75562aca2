//! Refuses to remove a remote node whose services can't be stopped first. The cluster would forget them, and start them again elsewhere.

use pengine::record::{ConfiguredRemote, configured_remotes};
use pengine::report::document::PrimitiveStatus;
use pengine::{Cib, Snapshot};

use crate::core::context::Context;
use crate::rejection::Rejection;

/// `can_stop_first`: the change has not yet waited for any stops.
pub(in crate::core) fn check_removed_remotes(context: &Context, changed: &Cib, can_stop_first: bool) -> Result<(), Rejection> {
    let kept = configured_remotes(changed.root());
    // A guest stops with its launcher.
    let is_removed = |remote: &&ConfiguredRemote| !remote.is_guest && !kept.contains(remote);
    let removed: Vec<&str> = context.document.remotes().iter().filter(is_removed).map(|remote| remote.name.as_str()).collect();
    if removed.is_empty() {
        return Ok(());
    }
    let status = Snapshot::read(context.document.cib(), &context.engine_settings()).status();
    let instances = status.primitives();
    for node in removed {
        let there: Vec<&PrimitiveStatus> =
            instances.iter().copied().filter(|at| at.nodes.iter().any(|at| at.name == node)).collect();
        let mut involved = there.iter().copied().chain(instances.iter().copied().filter(|connection| connection.name == node));
        let is_usable = status.nodes.iter().any(|at| at.name == node && at.online && !at.unclean && !at.maintenance);
        let will_stop = can_stop_first && is_usable && involved.all(|at| at.managed && !at.blocked && !at.maintenance);
        if !there.is_empty() && !will_stop {
            let primitives = there.iter().map(|at| at.name.clone()).collect();
            return Err(Rejection::RemovalOfBusyRemote { node: node.to_owned(), primitives });
        }
    }
    Ok(())
}
