//! Says what a change would lead to, from a [`Rehearsal`] of it.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::write_xml;
use pengine::outcome::{Groups, Outcome, State};
use pengine::record::ConfiguredRemote;
use pengine::transition::Work;
use pengine::wanted::{ConfigurationView, Hindrance, Shortfall, Wanted};
use pengine_control::{Aim, Change, ClusterStatus, Forecast, NodeChange, Problem, ProblemKind, ResourceStatus, Step, StepKind};

use super::assumptions;
use super::former_primaries::{awaits_promotion_score, refused_restart, repairs};
use crate::completion::{Expectation, Observation, is_same};
use crate::core::configurator::{check_authority, expects_authority};
use crate::core::context::Context;
use crate::core::document::base_name;
use crate::core::fencing::failures::fences_differently;
use crate::core::rehearsal::{Rehearsal, attempt_to_connect};
use crate::core::{Ask, Call, Caller, Checks, Core, Mode};
use crate::forecast::{Assumption, Obstruction, set_outcome, steps_of};
use crate::rejection::Rejection;
use crate::verdict::{Issue, IssueKind, Level, Verdict};

/// Some requests that were rehearsed, and how the cluster is before and after them.
pub(super) struct Rehearsed<'c> {
    pub core: &'c Core,
    pub changes: Vec<Change>,
    calls: Vec<Call>,
    pub rehearsal: Rehearsal<'c>,
    /// The nodes whose daemons are taken to come back.
    pub returning: Vec<String>,
    pub actions: Vec<Step>,
    /// The configuration before and after.
    pub views: [ConfigurationView; 2],
    states: [State; 2],
    pub old: Observation,
    new: Observation,
    /// The outcome doesn't depend on promotion scores that only real agents know.
    is_predictable: bool,
}

/// What some requests of a caller lead to. Each is made when the cluster has carried out the one before. Also returns the
/// present status as text.
pub(super) fn forecast(core: &Core, call: &Call, aim: &Aim, asks: Vec<Ask>) -> Result<(Forecast, String), Rejection> {
    let mut tried = Rehearsed::of(core, call, asks)?;
    let status = std::mem::take(&mut tried.old.status.text);
    let mut forecast = crate::forecast::of_actions(tried.actions.clone());
    forecast.problems = tried.problems();
    forecast.held_back = tried.held_back();
    forecast.awaited_remotes = awaited_remotes(&core.context, &tried.old.status, &tried.actions);
    forecast.killed = stops_with_guests(&core.context, &tried.old.status, &tried.actions);
    forecast.summary.extend(forecast.killed.clone());
    forecast.repairs = repairs(&tried.actions, &tried.views[1], &tried.old.verdict);
    if !forecast.awaited_remotes.is_empty() || forecast.actions.iter().any(|step| step.action == StepKind::Fence) {
        forecast.unrelated = unrelated(core, &tried.calls, &forecast, &tried.views)?;
    } else if core.is_busy() && !forecast.summary.is_empty() {
        forecast.under_way = unrelated(core, &tried.calls, &forecast, &tried.views)?;
    }
    let outcome = tried.outcome(&forecast);
    set_outcome(&mut forecast, &outcome);
    forecast.stopped_first = Some(tried.stopped_first());
    forecast.same_configuration = tried.keeps_configuration();
    if !forecast.same_configuration {
        forecast.hazard = tried.hazard()?.map(|hazard| hazard.to_string());
    }
    forecast.changes_node_mode = forecast.same_configuration && tried.changes_node_mode();

    let risk = tried.risk_of_saving(forecast.same_configuration);
    let (waits, is_forced) =
        (expects_authority(&core.context), call.terms.needs_no_quorum || call.terms.checks == Checks::Nothing);
    forecast.refusal = risk.as_ref().filter(|_| !waits && !is_forced).map(ToString::to_string);
    let of_saving = risk.map(|_| if waits { Assumption::FencingComesFirst } else { Assumption::Forced });
    let assumed = assumptions::of(&tried, &forecast.awaited_remotes).into_iter().chain(of_saving);
    forecast.assumptions = assumed.map(|assumption| assumption.to_string()).collect();
    forecast.miss = tried.obstruction(aim, &forecast).map(|obstruction| obstruction.to_string());
    Ok((forecast, status))
}

impl<'c> Rehearsed<'c> {
    fn of(core: &'c Core, call: &Call, asks: Vec<Ask>) -> Result<Self, Rejection> {
        let changes: Vec<Change> = asks.iter().filter_map(Ask::command).collect();
        let mut rehearsal = Rehearsal::of(core).with_failing_fencing();
        let returning = if asks.iter().any(may_end_wait_for_daemons) { Vec::new() } else { rehearsal.let_daemons_return() };
        let call_of = |what| Call { what, mode: Mode::Do, terms: call.terms.clone(), by: call.by.clone() };
        let calls: Vec<Call> = asks.into_iter().map(call_of).collect();
        calls.iter().try_for_each(|call| rehearsal.call(call.clone()))?;
        if calls.is_empty() {
            rehearsal.settle()?;
        }
        let actions = actions_of(&rehearsal, &changes);
        let (old, old_state, old_view) = observe(core, &call.by);
        let (mut new, new_state, new_view) = observe(&rehearsal.core, &call.by);
        let (views, states) = ([old_view, new_view], [old_state, new_state]);
        let is_predictable = adapt_to_rehearsal(&mut new.verdict, &actions);
        Ok(Self { core, changes, calls, rehearsal, returning, actions, views, states, old, new, is_predictable })
    }

    fn hazard(&self) -> Result<Option<crate::forecast::Hazard>, Rejection> {
        // Each hazard concerns a node that is offline, and most clusters have none.
        if self.old.status.nodes.iter().all(|node| node.online) {
            return Ok(None);
        }
        let before = self.core.document();
        let states: Vec<String> = before.states().into_iter().map(|(_, state)| state).collect();
        let after = crate::core::Document::assemble(&self.rehearsal.core.document().configuration(), &states);
        let after = after.map_err(|error| pengine_control::Refusal::Invalid { reason: error.to_string() })?;
        Ok(crate::forecast::Hazard::between(before.cib(), after.cib(), &self.core.context.engine_settings()))
    }

    fn outcome(&self, forecast: &Forecast) -> Outcome {
        let [before, after] = &self.states;
        let mut outcome = Outcome::between(before, after, &steps_of(forecast)).without_old_outages();
        // What only a probe finds, or an action that has begun already, is no effect of the change.
        let acted_on: BTreeSet<&String> = forecast.summary.iter().filter_map(|step| step.resource.as_ref()).collect();
        outcome.effects.retain(|effect| effect.kind.is_outage() || effect.resources.iter().any(|id| acted_on.contains(id)));
        let present = self.new.verdict.outage(&self.new.status, &Groups::default());
        Outcome {
            no_quorum: present.no_quorum,
            unfenced: present.unfenced,
            swapping: self.rehearsal.swapping.iter().cloned().collect(),
            ..outcome
        }
    }

    fn is_new(&self, issue: &Issue) -> bool {
        !self.old.verdict.issues().iter().any(|known| is_same(known, issue))
    }

    /// The new problems, and all that stays blocked.
    fn problems(&self) -> Vec<Problem> {
        let is_listed = |issue: &&Issue| match issue.level {
            Level::Problem => is_blocked(issue) || self.is_new(issue) || matches!(issue.what, IssueKind::FailedFencing { .. }),
            Level::Implied => self.is_new(issue),
            Level::Note => self.is_new(issue) && issue.what.category() == ProblemKind::UnheededOption,
        };
        let problem = |issue: &Issue| match issue.what {
            // In a forecast it makes no difference that the loss has to wait.
            IssueKind::FencingCostsQuorum { .. } => Problem { kind: ProblemKind::NoQuorum, ..Problem::from(issue) },
            _ => Problem::from(issue),
        };
        self.new.verdict.issues().iter().filter(is_listed).map(problem).collect()
    }

    /// The blocked primitives of which the requests ask something.
    fn held_back(&self) -> Vec<String> {
        let is_asked = |issue: &&Issue| has_new_orders(issue, &self.views) || issue.shortfall().is_some() && self.is_new(issue);
        let issues = self.new.verdict.issues().iter().filter(|issue| is_blocked(issue)).filter(is_asked);
        Vec::from_iter(BTreeSet::from_iter(issues.map(|issue| base_name(issue.subject()).to_owned())))
    }

    fn stopped_first(&self) -> Vec<String> {
        let is_own = |id: &&String| self.core.configurator.leaving_primitives().all(|other| other != *id);
        self.rehearsal.stopped_first.iter().filter(is_own).cloned().collect()
    }

    fn keeps_configuration(&self) -> bool {
        let text = |core: &Core| core.document().cib().section("configuration").map(write_xml);
        text(self.core) == text(&self.rehearsal.core)
    }

    fn changes_node_mode(&self) -> bool {
        let modes = |status: &ClusterStatus| Vec::from_iter(status.nodes.iter().map(|node| (node.standby, node.maintenance)));
        modes(&self.old.status) != modes(&self.new.status)
    }

    /// Why the new configuration can't be saved safely now. A rehearsal saves it anyway.
    fn risk_of_saving(&self, keeps_configuration: bool) -> Option<Rejection> {
        let context = &self.core.context;
        let is_saved = !keeps_configuration || self.changes.iter().any(|change| !change.is_of_state());
        if !is_saved || context.document.has_quorum_policy(&["ignore"]) {
            return None;
        }
        check_authority(context, || fences_differently(context, self.rehearsal.core.document().cib())).err()
    }

    fn obstruction(self, aim: &Aim, forecast: &Forecast) -> Option<Obstruction> {
        if let Some(unready) = self.rehearsal.unready.first() {
            return Some(Obstruction::Unready(unready.clone()));
        }
        if let Some(place) = self.rehearsal.refused.first() {
            return Some(refused_restart(place, &self.actions));
        }
        let command = aim.command.clone().unwrap_or(Change::Several { changes: self.changes, base: None });
        let expectation = Expectation::new(command, self.old, Some(forecast)).naming(&aim.named);
        let judgement = expectation.judge_with(&self.new, self.rehearsal.core.document().cib(), &self.views[1]);
        let miss = judgement.miss.filter(|_| self.is_predictable)?;
        Some(Obstruction::Missed { miss, awaits_score: awaits_promotion_score(&self.new.verdict, &self.actions, &self.views[1]) })
    }
}

fn observe(core: &Core, by: &Caller) -> (Observation, State, ConfigurationView) {
    let (status, state, view) = core.overview().status_for_forecast();
    (Observation { status, verdict: core.overview().verdict_for(by) }, state, view)
}

fn actions_of(rehearsal: &Rehearsal<'_>, changes: &[Change]) -> Vec<Step> {
    let is_confirmed = |name: &str| {
        changes.iter().any(
            |change| matches!(change, Change::Node { node, change: NodeChange::ConfirmOff } if node.eq_ignore_ascii_case(name)),
        )
    };
    let mut actions: Vec<Step> = rehearsal.work.iter().filter_map(step).collect();
    // The confirmation takes the place of a fencing that has begun.
    actions.retain(|step| step.action != StepKind::Fence || !is_confirmed(&step.node));
    // Several devices may fence one node.
    actions.dedup_by(|one, other| one.resource.is_none() && one == other);
    actions
}

fn is_blocked(issue: &Issue) -> bool {
    issue.what.category() == ProblemKind::BlockedResource && issue.level != Level::Note
}

/// The primitives that have the same actions without the change. If a fencing or a connection fails, these are held up, but not by
/// the change.
fn unrelated(
    core: &Core,
    calls: &[Call],
    forecast: &Forecast,
    [before, after]: &[ConfigurationView; 2],
) -> Result<Vec<String>, Rejection> {
    let Forecast { actions, awaited_remotes, .. } = forecast;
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
pub(super) fn is_left_running(node: &str, before: &ClusterStatus) -> bool {
    before.nodes.iter().any(|found| found.name == node && found.maintenance)
        && before.resources.iter().any(|instance| instance.node.as_deref() == Some(node))
}

fn by_primitive(steps: &[Step]) -> BTreeMap<&str, Vec<&Step>> {
    let mut found: BTreeMap<&str, Vec<&Step>> = BTreeMap::new();
    for (primitive, step) in steps.iter().filter_map(|step| Some((step.resource.as_deref()?, step))) {
        found.entry(primitive).or_default().push(step);
    }
    found
}

/// Whether a request may make the cluster fence a node although its daemon could still come back (NODE-52).
fn may_end_wait_for_daemons(ask: &Ask) -> bool {
    matches!(ask, Ask::Fence(_))
        || matches!(
            ask.command(),
            Some(Change::Node { change: NodeChange::Fence | NodeChange::ConfirmOff, .. } | Change::Ticket { .. })
        )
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
