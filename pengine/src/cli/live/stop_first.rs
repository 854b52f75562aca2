//! Stops resources before a change removes them from the configuration, and starts them again if one doesn't stop.
//!
//! The daemon stops removed resources in order, too, but it restores nothing, and a coordinator of an earlier version stops them all
//! at once.

use std::collections::BTreeSet;

use pengine::cib::{EditableCib, ElementRef};
use pengine::record::is_instance;
use pengine_control::{Change, CibChange, Reply, Request, ResourceChange, Version, exit_status};

use super::super::output::print_message;
use super::super::{CommandError, status};
use super::wait::WaitArgs;
use super::{Daemon, unexpected_reply};

/// Stops what runs and is missing in a new configuration, which was made from the version `base`. Returns the version that the new
/// configuration may replace. If something doesn't stop, the old configuration is restored.
pub(super) fn stop_removed(
    daemon: &Daemon,
    new: &str,
    base: Option<Version>,
    is_forced: bool,
) -> Result<Option<Version>, CommandError> {
    let (before, mut version) = match daemon.ask(&Request::Cib { section: None })? {
        Reply::Cib { xml, version } => (xml, version),
        other => return Err(unexpected_reply(other)),
    };
    // The daemon refuses a change of an old version, and says why.
    if base.is_some_and(|base| (base.admin_epoch, base.epoch) != (version.admin_epoch, version.epoch)) {
        return Ok(base);
    }
    let removed = removed_and_active(daemon, &before, new)?;
    let Some(last) = removed.last() else { return Ok(base) };
    let names: Vec<&str> = removed.iter().map(String::as_str).collect();
    print_message(&format!("stopping {} first", names.join(", ")));
    let mut result = Ok(());
    let waiter = WaitArgs::always().prepare(daemon)?;
    for resource in &removed {
        let change = Change::Resource { resource: resource.clone(), change: ResourceChange::Stop };
        match daemon.ask_with_force(&Request::Change { change, dry_run: false }, is_forced) {
            Ok(Reply::Changed { version: next }) if next.epoch <= version.epoch + 1 => version = next,
            Ok(Reply::Changed { .. }) => {
                let reason = "somebody else has changed the configuration meanwhile; get it again and repeat the change";
                return Err(CommandError::stale(exit_status::FAILED, reason));
            }
            Ok(other) => result = Err(unexpected_reply(other)),
            Err(error) => result = Err(error),
        }
    }
    if let (Ok(()), Some(waiter)) = (&result, waiter) {
        result = waiter.wait(daemon, &Change::Resource { resource: last.clone(), change: ResourceChange::Stop });
    }
    if result.is_ok() {
        let left = removed_and_active(daemon, &before, new)?;
        if !left.is_empty() {
            result = Err(CommandError::new(exit_status::FAILED, format_args!("{} still runs", left.join(", "))));
        }
    }
    match result {
        Ok(()) => Ok(Some(version)),
        Err(error) => {
            let still_active = removed_and_active(daemon, &before, new).unwrap_or_default();
            let restore = Change::Cib(CibChange::Replace { xml: before, base: Some(version) });
            let problem =
                if still_active.is_empty() { error.message } else { format!("{} did not stop", still_active.join(", ")) };
            let message = match daemon.ask_with_force(&Request::Change { change: restore, dry_run: false }, is_forced) {
                Ok(_) => {
                    format!("{problem}, so nothing was changed; 'pengine status' may say why, and --force changes it anyway")
                }
                Err(failure) => format!("{problem}, and the old configuration can't be restored: {}", failure.message),
            };
            Err(CommandError { message, ..error })
        }
    }
}

/// The primitives that run, are configured, and are missing in the new configuration.
fn removed_and_active(daemon: &Daemon, before: &str, new: &str) -> Result<Vec<String>, CommandError> {
    let invalid = |error| CommandError::new(status::UNREADABLE, error);
    let (before, new) =
        (primitives(&EditableCib::parse(before).map_err(invalid)?), primitives(&EditableCib::parse(new).map_err(invalid)?));
    let removed: Vec<&String> = before.difference(&new).collect();
    if removed.is_empty() {
        return Ok(Vec::new());
    }
    let resources = daemon.status()?.resources;
    let runs = |id: &str| resources.iter().any(|resource| is_instance(&resource.id, id) && resource.node.is_some());
    Ok(removed.into_iter().filter(|id| runs(id)).cloned().collect())
}

fn primitives(cib: &EditableCib) -> BTreeSet<String> {
    let all = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    all.filter(|element| element.name() == "primitive").filter_map(ElementRef::id).map(str::to_owned).collect()
}
