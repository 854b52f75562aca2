//! Says what a change would lead to, from a [`Rehearsal`] of it.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::write_xml;
use pengine::record::ConfiguredRemote;
use pengine::report::document::Role;
use pengine::transition::Work;
use pengine::wanted::{ConfigurationView, Hindrance, PrimitiveView, Shortfall, Wanted};
use pengine_control::{
    Aim, Change, ClusterStatus, FailedFencing, Forecast, NodeChange, Problem, ProblemKind, Refusal, ResourceStatus, Step,
    StepKind,
};

use super::agents::permanent_attribute;
use super::cleanup::failed_primitives;
use super::former_primaries::{LATE_SCORE, awaits_promotion_score, refusal_text, refused_restarts, repairs};
use crate::completion::{Expectation, Observation, is_same};
use crate::core::attributes::newest_attribute;
use crate::core::change::short_list;
use crate::core::configurator::{check_authority, expects_authority};
use crate::core::context::Context;
use crate::core::document::base_name;
use crate::core::fencing::failures::fences_differently;
use crate::core::fencing::fence_setup;
use crate::core::rehearsal::{Rehearsal, attempt_to_connect};
use crate::core::restarted_primaries::restarted_primaries;
use crate::core::{Ask, Call, Checks, Core, Mode};
use crate::verdict::{Issue, IssueKind, Level, Verdict, last_attempts};

/// What some requests of a caller lead to. Each is made when the cluster has carried out the one before.
pub(super) fn forecast(core: &Core, call: &Call, aim: &Aim, asks: Vec<Ask>) -> Result<Forecast, Refusal> {
    let changes: Vec<Change> = asks.iter().filter_map(Ask::command).collect();
    let mut assumptions: Vec<String> = changes.iter().filter_map(|change| fencing_doubt(&core.context, change)).collect();
    let confirmed: Vec<String> = changes.iter().filter_map(confirmed_node).collect();
    let asks_for_saving = changes.iter().any(|change| !change.is_of_state());
    let command = aim.command.clone().unwrap_or(Change::Several { changes, base: None });
    let expects_daemons = !asks.iter().any(may_end_wait_for_daemons);
    let call_of = |what| Call { what, mode: Mode::Do, terms: call.terms.clone(), by: call.by.clone() };
    let calls: Vec<Call> = asks.into_iter().map(call_of).collect();
    let rehearse = |refused| {
        let mut rehearsal = Rehearsal::of(core).with_failing_fencing().with_refused(refused);
        let awaited = if expects_daemons { rehearsal.let_daemons_return() } else { Vec::new() };
        calls.iter().try_for_each(|call| rehearsal.call(call.clone()))?;
        let actions: Vec<Step> = rehearsal.work.iter().filter_map(step).collect();
        Ok::<_, Refusal>((rehearsal, awaited, actions))
    };
    // Only a first rehearsal shows which primaries are restarted.
    let (mut rehearsal, awaited, mut actions) = rehearse(Vec::new())?;
    let refused = refused_restarts(&actions, &rehearsal.core.context, &core.context);
    if !refused.is_empty() {
        (rehearsal, _, actions) = rehearse(refused.clone())?;
    }
    assumptions.extend(awaited.iter().map(|node| format!("the daemon of {node} restarts in time")));
    // The confirmation takes the place of a fencing that has begun.
    actions.retain(|step| step.action != StepKind::Fence || !confirmed.iter().any(|node| node.eq_ignore_ascii_case(&step.node)));
    // Several devices may fence one node.
    actions.dedup_by(|one, other| one.resource.is_none() && one == other);
    if !actions.is_empty() {
        assumptions.push("each action succeeds, and nothing else happens meanwhile".to_owned());
    }
    if !rehearsal.has_come_to_rest() && !rehearsal.core.fencer.has_failures() {
        assumptions.push("the cluster keeps repeating some of the actions, so the plan lists only the first ones".to_owned());
    }
    let (before, after) = (core.context.document.cib(), rehearsal.core.document().cib());
    let settings = core.context.engine_settings();
    let views = [before, after].map(|cib| ConfigurationView::of(cib, &settings));
    assumptions.extend(probe_assumptions(&core.context, &rehearsal, &views[0]));
    assumptions.extend(score_assumptions(&rehearsal.core.context, &actions));
    assumptions.extend(fencing_assumptions(core, &rehearsal, &actions));
    assumptions.extend(monitor_assumption(&rehearsal, &actions, &views[0]));
    assumptions.extend(maintenance_assumption(&views));

    let observe = |core: &Core| Observation { status: core.overview().status(), verdict: core.overview().verdict_for(&call.by) };
    let (old, mut new) = (observe(core), observe(&rehearsal.core));
    let is_predictable = adapt_to_rehearsal(&mut new.verdict, &actions);
    let is_new = |issue: &Issue| !old.verdict.issues().iter().any(|known| is_same(known, issue));
    let is_blocked = |issue: &Issue| issue.what.category() == ProblemKind::BlockedResource && issue.level != Level::Note;
    let is_listed = |issue: &&Issue| match issue.level {
        Level::Problem => is_blocked(issue) || is_new(issue) || matches!(issue.what, IssueKind::FailedFencing { .. }),
        Level::Implied => is_new(issue),
        Level::Note => is_new(issue) && issue.what.category() == ProblemKind::UnheededOption,
    };
    let problem = |issue: &Issue| match issue.what {
        // In a forecast it makes no difference that the loss has to wait.
        IssueKind::FencingCostsQuorum { .. } => Problem { kind: ProblemKind::NoQuorum, ..Problem::from(issue) },
        _ => Problem::from(issue),
    };
    let problems = new.verdict.issues().iter().filter(is_listed).map(problem).collect();
    let mut forecast = Forecast::new(actions, problems, assumptions);
    let held_back = new
        .verdict
        .issues()
        .iter()
        .filter(|issue| is_blocked(issue) && (has_new_orders(issue, &views) || issue.shortfall().is_some() && is_new(issue)));
    let held_back: BTreeSet<&str> = held_back.map(|issue| base_name(issue.subject())).collect();
    forecast.held_back = held_back.into_iter().map(str::to_owned).collect();
    forecast.awaited_remotes = awaited_remotes(&core.context, &old.status, &forecast.actions);
    // These can cost a node, so they come first.
    forecast.assumptions.splice(..0, forecast.awaited_remotes.iter().map(|node| connection_assumption(node, &old.status)));
    forecast.killed = stops_with_guests(&core.context, &old.status, &forecast.actions);
    forecast.summary.extend(forecast.killed.clone());
    forecast.repairs = repairs(&forecast.actions, &views[1], &old.verdict);
    forecast.unrelated = unrelated(core, &calls, &forecast, &views)?;
    let is_own = |id: &&String| core.configurator.leaving_primitives().all(|other| other != *id);
    forecast.stopped_first = Some(rehearsal.stopped_first.iter().filter(is_own).cloned().collect());
    forecast.same_configuration = before.section("configuration").map(write_xml) == after.section("configuration").map(write_xml);
    let modes = |status: &ClusterStatus| status.nodes.iter().map(|node| (node.standby, node.maintenance)).collect::<Vec<_>>();
    forecast.changes_node_mode = forecast.same_configuration && modes(&old.status) != modes(&new.status);
    let is_saved = (asks_for_saving || !forecast.same_configuration) && !core.context.document.has_quorum_policy(&["ignore"]);
    if is_saved && let Err(refusal) = check_authority(&core.context, || fences_differently(&core.context, after)) {
        let assumption = if expects_authority(&core.context) {
            "the cluster manages to fence the lost node within a minute. Unless you use --force, the change waits for that fencing"
        } else {
            let is_forced = call.terms.needs_no_quorum || call.terms.checks == Checks::Nothing;
            forecast.refusal = (!is_forced).then(|| refusal.to_string());
            "the use of --force. Too few nodes are online to confirm the change, so it may be lost later"
        };
        forecast.assumptions.push(assumption.to_owned());
    }
    let judgement = Expectation::new(command, old, Some(&forecast)).naming(&aim.named).judge(&new, after, &settings);
    let hope = if awaits_promotion_score(&new.verdict, &forecast.actions, &views[1]) { LATE_SCORE } else { "" };
    let miss = judgement.miss.filter(|_| is_predictable).map(|miss| format!("{miss}{hope}"));
    forecast.miss = refused.first().map(|place| refusal_text(place, &forecast.actions)).or(miss);
    Ok(forecast)
}

/// The primitives that have the same actions without the change. If a fencing or a connection fails, these are held up, but not by
/// the change.
fn unrelated(
    core: &Core,
    calls: &[Call],
    forecast: &Forecast,
    [before, after]: &[ConfigurationView; 2],
) -> Result<Vec<String>, Refusal> {
    let Forecast { actions, awaited_remotes, .. } = forecast;
    if awaited_remotes.is_empty() && actions.iter().all(|step| step.action != StepKind::Fence) {
        return Ok(Vec::new());
    }
    let mut baseline = Rehearsal::of(core).with_failing_fencing();
    baseline.settle()?;
    let due: Vec<Step> = baseline.work.iter().filter_map(step).collect();
    let (due, planned) = (by_primitive(&due), by_primitive(actions));
    let parameters = |view: &'_ ConfigurationView, id: &str| view.primitives().get(id).map(|found| found.parameters.clone());
    let same =
        planned.iter().filter(|&(id, steps)| due.get(id) == Some(steps) && parameters(before, id) == parameters(after, id));
    let mut same: Vec<String> = same.map(|(&id, _)| id.to_owned()).collect();
    // What would move to a remote node anyway may have to move elsewhere if that node stays away.
    if !awaited_remotes.is_empty() && !same.is_empty() {
        let mut without = Rehearsal::of(core).with_failing_fencing().with_unreachable(awaited_remotes);
        calls.iter().try_for_each(|call| without.call(call.clone()))?;
        let is_spared = |id: &String| without.work.iter().all(|work| work.resource().map(base_name) != Some(id));
        same.retain(|id| awaited_remotes.contains(id) || is_spared(id));
    }
    Ok(same)
}

/// The unmanaged instances that end because their virtual machine or container is stopped. No agent is called for them.
fn stops_with_guests(context: &Context, before: &ClusterStatus, actions: &[Step]) -> Vec<Step> {
    let has = |kind, launcher: &str| actions.iter().any(|step| step.action == kind && step.resource.as_deref() == Some(launcher));
    // A live migration ends with a stop on the old node, which the guest survives.
    let stops = |launcher: &str| has(StepKind::Stop, launcher) && !has(StepKind::Migrate, launcher);
    let stop = |instance: &ResourceStatus| {
        let guest = instance.node.as_deref()?;
        stops(context.remote(guest)?.launcher()?).then(|| Step::new(StepKind::Stop, Some(base_name(&instance.id)), guest))
    };
    before.resources.iter().filter(|instance| !instance.managed).filter_map(stop).collect()
}

/// The remote nodes without a connection that some actions count on. Nobody knows whether their machines are up. A guest is among
/// them only after a maintenance, because otherwise the cluster starts its machine itself.
fn awaited_remotes(context: &Context, before: &ClusterStatus, actions: &[Step]) -> Vec<String> {
    let is_needed = |name: &str| {
        // The stop of a connection that is still being made has to wait for the end of the attempt.
        let connects = |step: &Step| {
            step.resource.as_deref() == Some(name) && (step.action == StepKind::Start || is_connecting(context, name))
        };
        // An attempt that is under way is not among the actions, but what follows it is.
        let uses = |step: &Step| !step.action.interrupts() && step.target.as_ref().unwrap_or(&step.node) == name;
        actions.iter().any(|step| connects(step) || uses(step))
    };
    let is_doubtful = |remote: &&ConfiguredRemote| !remote.is_guest || is_left_running(&remote.name, before);
    let is_offline = |name: &str| before.nodes.iter().any(|node| node.name == name && !node.online);
    let doubtful = context.document.remotes().iter().filter(is_doubtful).map(|remote| remote.name.as_str());
    doubtful.filter(|name| is_offline(name) && is_needed(name)).map(str::to_owned).collect()
}

fn is_connecting(context: &Context, remote: &str) -> bool {
    context.commands.iter().filter_map(attempt_to_connect).any(|name| name == remote)
}

/// Whether a node is in maintenance, and still has resources.
fn is_left_running(node: &str, before: &ClusterStatus) -> bool {
    before.nodes.iter().any(|found| found.name == node && found.maintenance)
        && before.resources.iter().any(|instance| instance.node.as_deref() == Some(node))
}

fn connection_assumption(node: &str, before: &ClusterStatus) -> String {
    let outcome = match is_left_running(node, before) {
        true => format!("the cluster fences {node}, which interrupts its resources"),
        false => format!("the actions that need {node} don't take place"),
    };
    format!("the daemon on {node} is running and can be reached. Otherwise {outcome}")
}

fn by_primitive(steps: &[Step]) -> BTreeMap<&str, Vec<&Step>> {
    let mut found: BTreeMap<&str, Vec<&Step>> = BTreeMap::new();
    for (primitive, step) in steps.iter().filter_map(|step| Some((step.resource.as_deref()?, step))) {
        found.entry(primitive).or_default().push(step);
    }
    found
}

fn confirmed_node(change: &Change) -> Option<String> {
    if let Change::Node { node, change: NodeChange::ConfirmOff } = change { Some(node.clone()) } else { None }
}

/// Whether a request may make the cluster fence a node although its daemon could still come back (NODE-52).
fn may_end_wait_for_daemons(ask: &Ask) -> bool {
    matches!(ask, Ask::Fence(_))
        || matches!(
            ask.command(),
            Some(Change::Node { change: NodeChange::Fence | NodeChange::ConfirmOff, .. } | Change::Ticket { .. })
        )
}

/// Says that a requested fencing will hardly succeed.
fn fencing_doubt(context: &Context, change: &Change) -> Option<String> {
    let Change::Node { node, change: NodeChange::Fence } = change else { return None };
    fence_setup(context).is_unfenceable(node).then(|| {
        format!("the fencing of {node} succeeds. Expect it to fail, however, because no other node has a fence device for {node}")
    })
}

/// What the probes are taken to find, where the cluster can't know.
fn probe_assumptions(context: &Context, rehearsal: &Rehearsal, before: &ConfigurationView) -> Vec<String> {
    let failed = failed_primitives(context);
    let is_unmonitored = |id: &str| before.primitives().get(id).is_some_and(|primitive| primitive.instances_in_maintenance > 0);
    let doubtful = rehearsal.probed.iter().filter(|&(place, &runs)| failed.contains(place) || (runs && is_unmonitored(&place.0)));
    let found = doubtful.map(|((primitive, node), &runs)| {
        if runs {
            format!(
                "a probe finds {primitive} running on {node}. If {primitive} was started with parameters other than the \
                configured ones, the cluster will restart it after the probe"
            )
        } else {
            format!("a probe finds {primitive} stopped on {node}")
        }
    });
    let known: BTreeSet<&str> = context.document.histories().filter_map(|(_, history)| history.id()).map(base_name).collect();
    let running = rehearsal.running();
    let new = rehearsal.probed.keys().map(|(primitive, _)| primitive.as_str());
    let new: BTreeSet<&str> = new.filter(|primitive| !known.contains(primitive) && running.contains(primitive)).collect();
    found
        .chain(
            (!new.is_empty()).then(|| format!("nothing outside the cluster has already started {}", short_list(new.into_iter()))),
        )
        .collect()
}

/// The promotion scores of the primitives that some actions concern. Their agents may change these at any time.
fn score_assumptions(context: &Context, actions: &[Step]) -> Vec<String> {
    let concerned: BTreeSet<&str> = actions.iter().filter_map(|step| step.resource.as_deref()).collect();
    let mut scores: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for instance in context.active_in(context.document.cib()).iter().filter(|instance| instance.role > Role::Started) {
        let primitive = base_name(&instance.name);
        let name = format!("master-{}", instance.name);
        for node in instance.nodes.iter().map(|node| &node.name).filter(|_| concerned.contains(primitive)) {
            let score =
                permanent_attribute(context.document.cib(), node, &name).or_else(|| newest_attribute(context, node, &name));
            scores.entry(primitive.to_owned()).or_default().push(format!("{} on {node}", score.unwrap_or("none")));
        }
    }
    let text = |(primitive, scores): (String, Vec<String>)| {
        let doubt = match restarted_primaries(actions).any(|restarted| restarted == primitive) {
            true => {
                "Many agents remove the score when they stop, so another instance may be promoted instead. The resources that are colocated with the primary would then move"
            }
            false => "If its agent changes them, the cluster may promote a different instance",
        };
        format!("unchanged promotion scores for {primitive} (currently {}). {doubt}", scores.join(", "))
    };
    scores.into_iter().map(text).collect()
}

/// Which fencing is taken to succeed, and which to keep failing.
fn fencing_assumptions(core: &Core, rehearsal: &Rehearsal, actions: &[Step]) -> Vec<String> {
    let known = Vec::from_iter(core.fencer.failures());
    // During maintenance nothing waits for a fencing, so only the history still has its failures.
    let recorded_failure = |node: &str| {
        let last = core.context.shared.fencing.history().iter().rfind(|record| record.is_for(node) && !record.unfences())?;
        (last.end.is_some() && last.succeeded_at().is_none()).then(|| last_attempts(1))
    };
    let failures = |node: &str| known.iter().find(|failed| failed.node == node).map(|failed| last_attempts(failed.attempts));
    let succeeding = actions.iter().filter(|step| step.action == StepKind::Fence).map(|Step { node, .. }| {
        let doubt = failures(node)
            .or_else(|| recorded_failure(node))
            .map_or_else(String::new, |attempts| format!(", although {attempts} failed"));
        format!("the fencing of {node} succeeds{doubt}")
    });
    let failing = rehearsal.core.fencer.failures().filter_map(|FailedFencing { node, .. }| {
        let attempts = failures(node)?;
        Some(format!(
            "the fencing of {node} keeps failing ({attempts} failed so far). Once the fencing succeeds, the actions \
             that wait for it will run"
        ))
    });
    succeeding.chain(failing).collect()
}

/// Names the running primitives that have had no monitor for a reason other than maintenance.
fn monitor_assumption(rehearsal: &Rehearsal, actions: &[Step], before: &ConfigurationView) -> Option<String> {
    let is_untouched = |id: &&String| actions.iter().all(|step| step.resource.as_ref() != Some(id));
    let is_outside_maintenance = |id: &&String| before.primitives().get(*id).is_some_and(|old| old.instances_in_maintenance == 0);
    let names: Vec<&str> =
        rehearsal.monitored.iter().filter(is_untouched).filter(is_outside_maintenance).map(String::as_str).collect();
    (!names.is_empty()).then(|| {
        format!(
            "no unnoticed change in the state of {}. A monitor operation will verify the recorded state",
            short_list(names.into_iter())
        )
    })
}

/// Drops what holds only for a rehearsal. Returns false if the outcome depends on promotion scores that real agents would set.
fn adapt_to_rehearsal(verdict: &mut Verdict, actions: &[Step]) -> bool {
    let starts = |primitive: &String| {
        actions.iter().any(|step| step.action == StepKind::Start && step.resource.as_ref() == Some(primitive))
    };
    let mut is_predictable = true;
    verdict.retain(|issue| {
        match &mut issue.what {
            IssueKind::FailedFencing { is_forecast, .. } => *is_forecast = true,
            IssueKind::Unmet(Shortfall { hindrance: Hindrance::NoPromotionScore(primitive), .. }) if starts(primitive) => {
                is_predictable = false;
                return false;
            }
            _ => {}
        }
        true
    });
    is_predictable
}

/// Whether a change asks something new of the resource that an issue blocks. The history can't tell: it says that a restart is due,
/// but not for which change.
fn has_new_orders(issue: &Issue, [before, after]: &[ConfigurationView; 2]) -> bool {
    let name = base_name(issue.subject());
    let Some(old) = before.primitives().get(name) else { return false };
    // A removal asks for a stop.
    let Some(new) = after.primitives().get(name) else { return true };
    // New parameters ask nothing of an instance that doesn't run.
    let is_active = !matches!(issue.shortfall(), Some(Shortfall { wanted: Wanted::Running | Wanted::Start(_), .. }));
    is_active && (old.parameters != new.parameters || new.is_told_to_stop != old.is_told_to_stop)
}

/// Nothing monitors a resource in maintenance, so the records may be out of date when that ends.
fn maintenance_assumption([before, after]: &[ConfigurationView; 2]) -> Option<String> {
    let is_monitored_again = |(name, old): &(&String, &PrimitiveView)| {
        after.primitives().get(*name).is_some_and(|new| new.instances_in_maintenance < old.instances_in_maintenance)
    };
    let names: Vec<&str> = before.primitives().iter().filter(is_monitored_again).map(|(name, _)| name.as_str()).collect();
    (!names.is_empty()).then(|| {
        format!(
            "no change in the state of {} during maintenance, when nothing is monitored. To make sure, run 'pengine \
             resource refresh' first",
            short_list(names.into_iter())
        )
    })
}

fn step(work: &Work) -> Option<Step> {
    let on = |action| Step::new(action, work.resource().map(base_name), work.node());
    Some(match work {
        Work::Start { .. } => on(StepKind::Start),
        Work::Stop { .. } => on(StepKind::Stop),
        Work::Promote { .. } => on(StepKind::Promote),
        Work::Demote { .. } => on(StepKind::Demote),
        Work::MigrateTo { target, .. } => on(StepKind::Migrate).to(target),
        Work::Reload { .. } => on(StepKind::Reload),
        Work::Fence { .. } => on(StepKind::Fence),
        Work::Unfence { .. } => on(StepKind::Unfence),
        _ => return None,
    })
}
