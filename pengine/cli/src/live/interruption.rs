//! The option `--no-interruption`: refuses a change that users of other services would notice.

use std::collections::BTreeSet;

use pengine::base_name;
use pengine::cib::ElementRef;
use pengine::record::is_made_for;
use pengine_control::{Forecast, ProblemKind, Step, exit_status};
use pengine_controller::core::follower_of_restarted_primary;

use super::super::CommandError;
use super::Daemon;

/// How many interruptions the error names.
const NAMED: usize = 10;

/// Fails if a forecast interrupts a service other than the named resources and their parts.
pub(super) fn refuse_interruptions(daemon: &Daemon, forecast: Option<&Forecast>, named: &[String]) -> Result<(), CommandError> {
    let refusal =
        |reason: String| Err(CommandError::new(exit_status::FAILED, format_args!("nothing was changed, because {reason}")));
    let Some(forecast) = forecast else {
        return refusal(
            "--no-interruption needs a forecast, which the daemon gives only to users who may read the whole configuration"
                .to_owned(),
        );
    };
    let (cib, _) = daemon.configuration()?;
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let named = resources.filter(|resource| resource.id().is_some_and(|id| named.iter().any(|name| name == id)));
    let parts: Vec<ElementRef<'_>> = named.flat_map(ElementRef::descendants).collect();
    let affected = forecast.summary.iter().filter_map(|step| step.resource.as_deref());
    // The containers and connections of a bundle, and the connection of a guest, are not in the configuration.
    let implicit = affected.filter(|id| parts.iter().any(|part| is_made_for(id, *part)));
    let named: BTreeSet<&str> = parts.iter().copied().filter_map(ElementRef::id).chain(implicit).collect();
    let is_unwanted = |step: &&Step| step.action.interrupts() && step.resource.as_deref().is_none_or(|id| !named.contains(id));
    let unwanted: Vec<String> = forecast.own_steps().filter(is_unwanted).map(Step::to_string).collect();
    if unwanted.is_empty() {
        if let Some((primary, dependent)) = follower_of_restarted_primary(&cib, forecast, &named) {
            return refusal(format!(
                "you specified --no-interruption, but the cluster would restart the promoted instance of {primary}. Many agents then \
                 let another instance take over, which would interrupt {dependent}"
            ));
        }
        let later = postponed(daemon, forecast, &named)?.join(", ");
        if later.is_empty() {
            return Ok(());
        }
        return refusal(format!(
            "you specified --no-interruption, but a node is waiting to be fenced, and the change may interrupt {later} once \
             the fencing has succeeded"
        ));
    }
    let more = if unwanted.len() > NAMED { ", and more" } else { "" };
    refusal(format!(
        "you specified --no-interruption, but the cluster would {}{more}",
        unwanted[..unwanted.len().min(NAMED)].join(", ")
    ))
}

/// The running primitives whose actions are missing from a forecast, because they wait for a fencing that fails.
fn postponed(daemon: &Daemon, forecast: &Forecast, named: &BTreeSet<&str>) -> Result<Vec<String>, CommandError> {
    if forecast.problems.iter().all(|problem| problem.kind != ProblemKind::FailedFencing) {
        return Ok(Vec::new());
    }
    let status = daemon.status()?;
    let running = status.resources.iter().filter(|instance| instance.node.is_some() && !status.is_unknown(instance));
    let running: BTreeSet<&str> = running.map(|instance| base_name(&instance.id)).collect();
    Ok(forecast.held_back.iter().filter(|id| running.contains(id.as_str()) && !named.contains(id.as_str())).cloned().collect())
}
