//! Says what a change would lead to, from a [`Rehearsal`] of it.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::write_xml;
use pengine::report::document::Role;
use pengine::transition::Work;
use pengine_control::{
    Change, Forecast, NodeChange, Problem, ProblemKind, Refusal, Reply, ReplyDetails, Request, Step, StepKind,
};

use super::agent_requests::permanent_attribute;
use super::change::short_list;
use super::document::base_name;
use super::held_back::with_new_orders;
use super::rehearsal::Rehearsal;
use super::{Core, RequestSource};

/// How many actions the text lists in their order. The summary has all.
const LISTED: usize = 60;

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
        let mut rehearsal = Rehearsal::of(self);
        requests.into_iter().try_for_each(|what| rehearsal.request(&source, what))?;
        let mut actions: Vec<Step> = rehearsal.work.iter().filter_map(step).collect();
        // Several devices may fence one node.
        actions.dedup_by(|one, other| one.resource.is_none() && one == other);
        if !actions.is_empty() {
            assumptions.push("each action succeeds, and nothing else happens meanwhile".to_owned());
        }
        assumptions.extend(self.probe_assumptions(&rehearsal));
        assumptions.extend(rehearsal.core.score_assumptions(&actions));
        let known = self.health().problems;
        let mut problems = rehearsal.core.health().problems;
        problems.retain(|problem| problem.kind == ProblemKind::BlockedResource || !known.contains(problem));
        // The rehearsal has repeated the attempt many times, which says nothing about the real cluster.
        for problem in problems.iter_mut().filter(|problem| problem.kind == ProblemKind::FailedFencing) {
            problem.text = format!("{} has to be fenced, and that would fail", problem.subject);
        }
        let mut forecast = Forecast::new(actions, problems, assumptions);
        let (before, after) = (self.document.cib(), rehearsal.core.document.cib());
        let blocked = forecast.problems.iter().filter(|problem| problem.kind == ProblemKind::BlockedResource);
        forecast.held_back =
            with_new_orders(before, after, blocked.map(|problem| base_name(&problem.subject)).collect(), &self.engine_settings());
        forecast.same_configuration =
            before.section("configuration").map(write_xml) == after.section("configuration").map(write_xml);
        if !forecast.same_configuration && self.check_authority().is_err() && !self.document.has_quorum_policy(&["ignore"]) {
            forecast
                .assumptions
                .push("you use --force. Too few nodes are online to confirm the change, so it may be lost later".to_owned());
        }
        Ok(forecast)
    }

    /// Says that a requested fencing will hardly succeed.
    fn fencing_doubt(&self, what: &Request) -> Option<String> {
        let Request::Change { change: Change::Node { node, change: NodeChange::Fence }, .. } = what else { return None };
        let is_unfenceable = self.fence_setup().unfenceable_nodes().any(|name| name.eq_ignore_ascii_case(node));
        is_unfenceable.then(|| format!("{node} is fenced. No other node has a device for {node}, so expect the fencing to fail"))
    }

    /// What the probes are taken to find, where the cluster can't know.
    fn probe_assumptions(&self, rehearsal: &Rehearsal) -> Vec<String> {
        let failed = self.failed_primitives();
        let doubtful = rehearsal.probed.iter().filter(|(place, _)| failed.contains(place));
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

/// A forecast for people. Its summary has the form that `pengine simulate` uses.
#[must_use]
pub fn forecast_text(forecast: &Forecast) -> String {
    let width = forecast.summary.iter().filter_map(|step| step.resource.as_ref()).map(String::len).max().unwrap_or(0);
    let summary = forecast.summary.iter().map(|Step { action, resource, node, target, .. }| {
        let target = target.as_ref().map_or_else(String::new, |target| format!(" -> {target}"));
        match resource {
            Some(resource) => format!("{:<10} {resource:<width$}     ( {node}{target} )", action.as_str()),
            None => format!("{} {node}", action.as_str()),
        }
    });
    let more = forecast.actions.len().checked_sub(LISTED).filter(|&more| more > 0).map(|more| format!("and {more} more"));
    let actions = forecast.actions.iter().take(LISTED).map(Step::to_string).chain(more);
    let problem =
        |Problem { text, cause, .. }: &Problem| if cause.is_empty() { text.clone() } else { format!("{text}: {cause}") };
    let lines: Vec<String> = summary.collect();
    let mut text = match lines.len() {
        0 => "Transition Summary:\n  Nothing starts, stops or moves.\n".to_owned(),
        _ => format!("Transition Summary:\n  * {}\n", lines.join("\n  * ")),
    };
    let sections = [
        ("Actions, in a possible order", actions.filter(|_| forecast.actions.len() > lines.len()).collect()),
        ("Problems afterwards", forecast.problems.iter().map(problem).collect()),
        ("This plan assumes", forecast.assumptions.clone()),
    ];
    for (title, lines) in sections.iter().filter(|(_, lines): &&(_, Vec<String>)| !lines.is_empty()) {
        text += &format!("\n{title}:\n  * {}\n", lines.join("\n  * "));
    }
    text
}
