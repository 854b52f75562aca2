//! Stops resources before a change removes them, and starts them again if one doesn't stop.
//!
//! A daemon of today does that itself. That of 684e2a44 restores nothing, and an earlier one stops all removed resources at once.

use std::collections::BTreeSet;
use std::time::Instant;

use pengine::cib::{EditableCib, ElementRef};
use pengine::record::is_instance;
use pengine_control::{Change, CibChange, Reply, Request, ResourceChange, ResourceStatus, Version, exit_status};
use pengine_controller::core::DAEMON;
use pengine_controller::forecast::stopping_text;
use pengine_controller::rejection::{Unstoppable, stops_before_removal};

use super::super::change::{ChangeArgs, Submission};
use super::super::wait::Waiter;
use super::super::{Daemon, unexpected_reply};
use crate::output::print_note;
use crate::{CommandError, status};

/// For an older daemon, stops what runs and is missing in a new configuration, which was made from the version `base`.
/// Returns the version that the new
/// configuration may replace. If something doesn't stop, the old configuration is restored. A dry run only fails for what is known
/// not to stop.
pub(in super::super) fn stop_removed(
    daemon: &Daemon,
    new: &str,
    base: Option<Version>,
    (args, named): (&ChangeArgs, &[String]),
    deadline: Option<Instant>,
) -> Result<Option<Version>, CommandError> {
    let (before, mut version) = daemon.cib_text(None)?;
    // The daemon refuses a change of an old version, and says why.
    if base.is_some_and(|base| (base.admin_epoch, base.epoch) != (version.admin_epoch, version.epoch)) {
        return Ok(base);
    }
    let running = removed_and_active(daemon, &before, new)?;
    if running.is_empty() {
        return Ok(base);
    }
    let whole = Submission::from(Change::Cib(CibChange::Replace { xml: new.to_owned(), base })).naming(named).restoring(true);
    // What the daemon or --no-interruption would refuse in the end must stop nothing.
    let forecast = args.plan(daemon, &whole)?.forecast;
    if forecast.as_ref().is_some_and(|forecast| forecast.stopped_first.is_some()) {
        return Ok(base);
    }
    if let Some(found) =
        Unstoppable::among(running.iter().map(|resource| (resource.id.as_str(), resource.managed, resource.blocked)))
    {
        return Err(CommandError::new(exit_status::FAILED, found));
    }
    let removed = ids(running.iter());
    let Some(last) = removed.last().filter(|_| !args.is_dry_run()) else { return Ok(base) };
    let stop = |resource: &String| Change::Resource { resource: resource.clone(), change: ResourceChange::Stop };
    let mut options = args.options(&whole);
    options.program = Some(DAEMON.to_owned());
    let send = |change| daemon.send(&Request::Change { change, dry_run: false }, &options, None).map(|(reply, _)| reply);
    let first_epoch = version.epoch;
    let waiter = Waiter::new(daemon, stop(last), forecast.as_ref(), deadline)?;
    let mut refusal = None;
    for resource in &removed {
        match send(stop(resource)) {
            Ok(Reply::Changed { version: next }) if next.epoch <= version.epoch + 1 => version = next,
            Ok(Reply::Changed { .. }) => {
                let reason = "somebody else has changed the configuration meanwhile; query the CIB again and repeat the change";
                return Err(CommandError::stale(exit_status::FAILED, reason));
            }
            answer => {
                refusal = Some(answer.map_or_else(|error| error, unexpected_reply));
                break;
            }
        }
    }
    let error = match refusal {
        Some(refusal) => refusal,
        None => {
            let mut told = forecast.clone().unwrap_or_default();
            told.stopped_first = Some(removed.clone());
            print_note(stopping_text(&told).unwrap_or_default());
            let outcome = waiter.outcome(daemon).map(Result::err);
            let left = || removed_and_active(daemon, &before, new).map(|running| ids(running.iter()));
            match outcome.and_then(|trouble| Ok(why_not_stopped(&left()?, trouble, deadline))) {
                Ok(None) => return Ok(Some(version)),
                Ok(Some(reason)) => CommandError::new(exit_status::FAILED, reason),
                Err(error) => error,
            }
        }
    };
    if version.epoch == first_epoch {
        return Err(error);
    }
    let message = match send(Change::Cib(CibChange::Replace { xml: before, base: Some(version) })) {
        Ok(_) => format!("{}. The old configuration is restored", error.message),
        Err(failure) => format!(
            "{}. The old configuration can't be restored, so the resources still have target-role=Stopped: {}",
            error.message, failure.message
        ),
    };
    Err(CommandError { message, ..error })
}

/// Says why the change can't go on after the wait, if so. `left` are the resources that still run.
fn why_not_stopped(left: &[String], trouble: Option<String>, deadline: Option<Instant>) -> Option<String> {
    if left.is_empty() {
        return trouble.map(|trouble| format!("nothing was removed, because the stop did not succeed: {trouble}"));
    }
    let left = left.join(", ");
    Some(if deadline.is_some_and(|deadline| deadline <= Instant::now()) {
        format!("{left} did not stop in time, so nothing was removed; repeat the change with a longer --timeout")
    } else {
        format!(
            "{left} did not stop, so nothing was removed; 'pengine status' may say why. To remove a resource that doesn't stop, set its target-role to Stopped, and then repeat the change with --force"
        )
    })
}

/// The primitives that run, are configured, and are missing in the new configuration.
fn removed_and_active(daemon: &Daemon, before: &str, new: &str) -> Result<Vec<ResourceStatus>, CommandError> {
    let invalid = |error| CommandError::new(status::UNREADABLE, error);
    let (before, new) =
        (primitives(&EditableCib::parse(before).map_err(invalid)?), primitives(&EditableCib::parse(new).map_err(invalid)?));
    let removed: Vec<&String> = before.difference(&new).collect();
    if removed.is_empty() {
        return Ok(Vec::new());
    }
    let running = daemon
        .status()?
        .resources
        .into_iter()
        .filter(|resource| resource.node.is_some() && stops_before_removal(&resource.agent));
    let as_configured = |resource: ResourceStatus| {
        let id = removed.iter().find(|id| is_instance(&resource.id, id))?;
        Some(ResourceStatus { id: (*id).clone(), ..resource })
    };
    Ok(running.filter_map(as_configured).collect())
}

/// The ids of primitives, sorted and each once.
fn ids<'r>(resources: impl Iterator<Item = &'r ResourceStatus>) -> Vec<String> {
    resources.map(|resource| resource.id.clone()).collect::<BTreeSet<_>>().into_iter().collect()
}

fn primitives(cib: &EditableCib) -> BTreeSet<String> {
    let all = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    all.filter(|element| element.name() == "primitive").filter_map(ElementRef::id).map(str::to_owned).collect()
}
