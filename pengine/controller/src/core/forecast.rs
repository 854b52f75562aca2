//! Says what a change would lead to, from a [`Rehearsal`] of it.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::write_xml;
use pengine::report::document::Role;
use pengine::transition::Work;
use pengine::wanted::{ConfigurationView, Hindrance, PrimitiveView, Shortfall, Wanted};
use pengine_control::{
    Aim, Change, FailedFencing, Forecast, NodeChange, Problem, ProblemKind, Refusal, Reply, ReplyDetails, Request, Step, StepKind,
};

use super::agent_requests::permanent_attribute;
use super::change::short_list;
use super::document::base_name;
use super::rehearsal::Rehearsal;
use super::{Core, RequestSource, forecast_text};
use crate::completion::{Expectation, Observation, is_same};
use crate::verdict::{Issue, IssueKind, Level, Verdict, times};

impl Core {
    /// The answer to a dry run of a request.
    pub(super) fn dry_run(&self, source: &RequestSource, what: Request) -> Reply {
        match self.forecast(source, vec![what]) {
            Ok(forecast) => {
                let text = format!("{}\n{}", self.status_text("Current cluster status"), forecast_text(&forecast));
                let mut details = ReplyDetails::default();
                details.forecast = Some(forecast);
                source.details.reply_with(Reply::Plan { text }, &details)
            }
            Err(refusal) => Reply::Refused(refusal),
        }
    }

    /// What some requests lead to. Each is made when the cluster has carried out the one before.
    pub(super) fn forecast(&self, source: &RequestSource, requests: Vec<Request>) -> Result<Forecast, Refusal> {
        let mut source = source.clone();
        source.details.needs_no_quorum = true;
        let mut assumptions: Vec<String> = requests.iter().filter_map(|what| self.fencing_doubt(what)).collect();
        let Aim { command, named } = source.details.aim.take().map(|aim| *aim).unwrap_or_default();
        let changes = requests
            .iter()
            .filter_map(|what| if let Request::Change { change, .. } = what { Some(change.clone()) } else { None });
        let command = command.unwrap_or_else(|| Change::Several { changes: changes.collect(), base: None });
        let mut rehearsal = Rehearsal::of(self).with_failing_fencing();
        requests.into_iter().try_for_each(|what| rehearsal.request(&source, what))?;
        let mut actions: Vec<Step> = rehearsal.work.iter().filter_map(step).collect();
        // Several devices may fence one node.
        actions.dedup_by(|one, other| one.resource.is_none() && one == other);
        if !actions.is_empty() {
            assumptions.push("each action succeeds, and nothing else happens meanwhile".to_owned());
        }
        if !rehearsal.has_come_to_rest() {
            assumptions.push("the list of actions has an end, but the cluster would keep repeating some of them".to_owned());
        }
        let (before, after) = (self.document.cib(), rehearsal.core.document.cib());
        let settings = self.engine_settings();
        let views = [before, after].map(|cib| ConfigurationView::of(cib, &settings));
        assumptions.extend(self.probe_assumptions(&rehearsal, &views[0]));
        assumptions.extend(rehearsal.core.score_assumptions(&actions));
        assumptions.extend(self.fencing_assumptions(&rehearsal, &actions));
        assumptions.extend(maintenance_assumption(&views));

        let observe = |core: &Core| Observation { status: core.status(), verdict: core.verdict_for(&source) };
        let (old, mut new) = (observe(self), observe(&rehearsal.core));
        let is_predictable = adapt_to_rehearsal(&mut new.verdict, &actions);
        let is_new = |issue: &Issue| !old.verdict.issues().iter().any(|known| is_same(known, issue));
        let is_blocked = |issue: &Issue| issue.what.category() == ProblemKind::BlockedResource && issue.level != Level::Note;
        let is_listed = |issue: &&Issue| match issue.level {
            Level::Problem => is_blocked(issue) || is_new(issue),
            Level::Implied => is_new(issue),
            Level::Note => is_new(issue) && issue.what.category() == ProblemKind::UnheededOption,
        };
        let problems = new.verdict.issues().iter().filter(is_listed).map(Problem::from).collect();
        let mut forecast = Forecast::new(actions, problems, assumptions);
        let held_back =
            new.verdict.issues().iter().filter(|issue| {
                is_blocked(issue) && (has_new_orders(issue, &views) || issue.shortfall().is_some() && is_new(issue))
            });
        let held_back: BTreeSet<&str> = held_back.map(|issue| base_name(issue.subject())).collect();
        forecast.held_back = held_back.into_iter().map(str::to_owned).collect();
        forecast.same_configuration =
            before.section("configuration").map(write_xml) == after.section("configuration").map(write_xml);
        let may_be_lost = || self.check_authority(|| self.fences_differently(after)).is_err();
        if !forecast.same_configuration && may_be_lost() && !self.document.has_quorum_policy(&["ignore"]) {
            let assumption = if self.expects_authority() {
                "the lost node is fenced within a minute. The change waits for that, unless you use --force"
            } else {
                "you use --force. Too few nodes are online to confirm the change, so it may be lost later"
            };
            forecast.assumptions.push(assumption.to_owned());
        }
        let judgement = Expectation::new(command, old, Some(&forecast)).naming(&named).judge(&new, after, &settings);
        forecast.miss = judgement.miss.filter(|_| is_predictable).map(|miss| miss.to_string());
        Ok(forecast)
    }

    /// Says that a requested fencing will hardly succeed.
    fn fencing_doubt(&self, what: &Request) -> Option<String> {
        let Request::Change { change: Change::Node { node, change: NodeChange::Fence }, .. } = what else { return None };
        let is_unfenceable = self.fence_setup().unfenceable_nodes().any(|name| name.eq_ignore_ascii_case(node));
        is_unfenceable.then(|| format!("{node} is fenced. No other node has a device for {node}, so expect the fencing to fail"))
    }

    /// Which fencing is taken to succeed, and which to keep failing.
    fn fencing_assumptions(&self, rehearsal: &Rehearsal, actions: &[Step]) -> Vec<String> {
        let known = self.failed_fencing();
        let failures = |node: &str| known.iter().find(|failed| failed.node == node).map(|failed| times(failed.attempts));
        let succeeding = actions.iter().filter(|step| step.action == StepKind::Fence).map(|Step { node, .. }| {
            let doubt = failures(node).map_or_else(String::new, |times| format!(", although it has failed {times}"));
            format!("the fencing of {node} succeeds{doubt}")
        });
        let failing = rehearsal.core.failed_fencing().into_iter().filter_map(|FailedFencing { node, .. }| {
            let times = failures(&node)?;
            Some(format!(
                "the fencing of {node} keeps failing; it has failed {times}. Once it succeeds, what waits for it follows"
            ))
        });
        // The monitor for the old role is cancelled even if the change of the role has to wait.
        let is_untouched = |id: &&String| actions.iter().all(|step| step.resource.as_ref() != Some(id));
        let unmonitored: Vec<&str> = rehearsal.monitored.iter().filter(is_untouched).map(String::as_str).collect();
        let unmonitored = (!known.is_empty() && !unmonitored.is_empty()).then(|| {
            let names = short_list(unmonitored.into_iter());
            format!("the recorded state of {names} is still true. Some monitors may have paused while the fencing was failing")
        });
        succeeding.chain(failing).chain(unmonitored).collect()
    }

    /// What the probes are taken to find, where the cluster can't know.
    fn probe_assumptions(&self, rehearsal: &Rehearsal, before: &ConfigurationView) -> Vec<String> {
        let failed = self.failed_primitives();
        let is_unmonitored =
            |id: &str| before.primitives().get(id).is_some_and(|primitive| primitive.instances_in_maintenance > 0);
        let doubtful =
            rehearsal.probed.iter().filter(|&(place, &runs)| failed.contains(place) || (runs && is_unmonitored(&place.0)));
        let found = doubtful.map(|((primitive, node), &runs)| {
            format!("a probe finds {primitive} {} on {node}", if runs { "running" } else { "stopped" })
        });
        let known: BTreeSet<&str> = self.document.histories().filter_map(|(_, history)| history.id()).map(base_name).collect();
        let running = rehearsal.running();
        let new = rehearsal.probed.keys().map(|(primitive, _)| primitive.as_str());
        let new: BTreeSet<&str> = new.filter(|primitive| !known.contains(primitive) && running.contains(primitive)).collect();
        found.chain((!new.is_empty()).then(|| format!("nothing has started {} already", short_list(new.into_iter())))).collect()
    }

    /// The promotion scores of the primitives that some actions concern. Their agents may change these at any time.
    fn score_assumptions(&self, actions: &[Step]) -> Vec<String> {
        let concerned: BTreeSet<&str> = actions.iter().filter_map(|step| step.resource.as_deref()).collect();
        let mut scores: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for instance in self.active_in(self.document.cib()).iter().filter(|instance| instance.role > Role::Started) {
            let primitive = base_name(&instance.name);
            let name = format!("master-{}", instance.name);
            for node in instance.nodes.iter().map(|node| &node.name).filter(|_| concerned.contains(primitive)) {
                let score = permanent_attribute(self.document.cib(), node, &name).or_else(|| self.newest_attribute(node, &name));
                scores.entry(primitive.to_owned()).or_default().push(format!("{} on {node}", score.unwrap_or("none")));
            }
        }
        let text = |(primitive, scores): (String, Vec<String>)| {
            format!(
                "the agent of {primitive} changes no promotion score ({}); with other scores, other promotions follow",
                scores.join(", ")
            )
        };
        scores.into_iter().map(text).collect()
    }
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
    let Some((old, new)) = before.primitives().get(name).zip(after.primitives().get(name)) else { return false };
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
            "the recorded state of {} is still true. Nothing is monitored during maintenance, so check with 'pengine resource refresh' first",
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
