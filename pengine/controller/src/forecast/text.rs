//! A forecast in words.

use std::collections::BTreeSet;

use pengine::outcome::{EffectKind, Outcome, Tense};
use pengine::record::is_instance;
use pengine::report::document::Role;
use pengine_control::{ClusterStatus, Forecast, Problem, ProblemKind, Step, StepKind};

use super::outcome_of;
use crate::verdict::{REPAIR_GUIDE, short_list};

/// How many actions the text lists in their order. The summary has all.
const LISTED: usize = 60;

/// A forecast as the socket carries it. Its summary has the form that `pengine simulate` uses.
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
    let lines: Vec<String> = summary.collect();
    let mut text = match lines.len() {
        0 => "Transition Summary:\n  All resources stay as they are.\n".to_owned(),
        _ => format!("Transition Summary:\n  * {}\n", lines.join("\n  * ")),
    };
    text += &details_text(forecast);
    if let Some(miss) = &forecast.miss {
        text += &format!("\n{}:\n  * {miss}\n", miss_heading(forecast));
    }
    text
}

/// The words that introduce the reason why a change would not succeed.
#[must_use]
pub fn miss_heading(forecast: &Forecast) -> &'static str {
    if forecast.same_configuration {
        "The request would be accepted, but would leave this problem"
    } else {
        "The change would be saved, but would leave this problem"
    }
}

/// The order of the actions, the problems, the repairs and the assumptions of a forecast. Each list begins with an empty line.
#[must_use]
pub fn details_text(forecast: &Forecast) -> String {
    let more = forecast.actions.len().checked_sub(LISTED).filter(|&more| more > 0).map(|more| format!("and {more} more"));
    let actions = forecast.actions.iter().take(LISTED).map(Step::to_string).chain(more);
    let problem = |Problem { text, cause, .. }: &Problem| {
        if cause.is_empty() { text.clone() } else { format!("{text}\n      why: {cause}") }
    };
    let sections: [(&str, Vec<String>); 5] = [
        ("Actions, in a possible order", actions.filter(|_| forecast.actions.len() > forecast.summary.len()).collect()),
        ("New problems, and resources that would stay blocked", forecast.problems.iter().map(problem).collect()),
        ("What would not stop gracefully", kill_warnings(forecast).collect()),
        ("What you have to do yourself", repair_warnings(forecast).collect()),
        ("This plan assumes", forecast.assumptions.clone()),
    ];
    let filled = sections.iter().filter(|(_, lines)| !lines.is_empty());
    filled.map(|(title, lines)| format!("\n{title}:\n  * {}\n", lines.join("\n  * "))).collect()
}

/// Names the former primaries that stay down until somebody repairs them.
pub fn repair_warnings(forecast: &Forecast) -> impl Iterator<Item = String> {
    let is_started = |resource: &str, node: &str| forecast.actions.contains(&Step::new(StepKind::Start, Some(resource), node));
    forecast.repairs.iter().filter_map(move |Step { action, resource, node, .. }| {
        let resource = resource.as_ref()?;
        Some(match action {
            StepKind::Start => format!(
                "If {resource} was the primary on {node}, its start there fails unless you have first followed \
                 {REPAIR_GUIDE}"
            ),
            StepKind::Stop if is_started(resource, node) => format!(
                "The agent promotes {resource} on {node} again only after a delay. Although the plan may not show it, the resources \
                 that run with the primary are stopped until then"
            ),
            StepKind::Stop => format!(
                "This stops the primary of {resource} on {node}. If its agent refuses to start it there again, follow {REPAIR_GUIDE}"
            ),
            _ => format!(
                "{resource} will stay down on {node} after the switchover, because its agent doesn't restart a former primary. \
                 Repair it on {node} as described in {REPAIR_GUIDE}"
            ),
        })
    })
}

/// Names what stops before a change removes it, and what else stops for that. None if nothing does.
#[must_use]
pub fn stopping_text(forecast: &Forecast) -> Option<String> {
    let removed = forecast.stopped_first.as_ref().filter(|removed| !removed.is_empty())?;
    let stops = forecast.actions.iter().filter(|step| step.action == StepKind::Stop).filter_map(|step| step.resource.as_ref());
    let others: BTreeSet<&str> =
        stops.filter(|id| !removed.contains(id) && !forecast.unrelated.contains(id)).map(String::as_str).collect();
    let text = format!("stopping {} first", removed.join(", "));
    let comes_back =
        |step: &Step| step.action == StepKind::Start && step.resource.as_deref().is_some_and(|id| others.contains(id));
    let verb = if forecast.actions.iter().any(comes_back) { "interrupts" } else { "stops" };
    Some(if others.is_empty() { text } else { format!("{text}; this also {verb} {}", short_list(others.into_iter())) })
}

/// While fencing fails, the cluster stops resources, and starts none that requires fencing.
#[must_use]
pub fn stop_warning(forecast: &Forecast) -> Option<String> {
    let stops = forecast.summary.iter().filter(|step| step.action == StepKind::Stop);
    let stopped: BTreeSet<&str> = stops.filter_map(|step| step.resource.as_deref()).collect();
    let failures = forecast.problems.iter().filter(|problem| problem.kind == ProblemKind::FailedFencing);
    let nodes: Vec<&str> = failures.map(|problem| problem.subject.as_str()).collect();
    (!stopped.is_empty() && !nodes.is_empty()).then(|| {
        format!(
            "this change stops {}, which may not start again until the fencing of {} succeeds",
            short_list(stopped.into_iter()),
            short_list(nodes.into_iter())
        )
    })
}

/// Names the unmanaged resources that end with their container or virtual machine.
pub fn kill_warnings(forecast: &Forecast) -> impl Iterator<Item = String> {
    forecast.killed.iter().filter_map(|Step { resource, node, .. }| {
        let resource = resource.as_ref()?;
        Some(format!("{resource} may be killed together with {node}. It is unmanaged, so its agent is not called to stop it"))
    })
}

/// What a change sets off, in one line.
#[must_use]
pub fn effect_text(forecast: &Forecast) -> String {
    let connections = connection_text(forecast).map_or_else(String::new, |text| format!(" {text}."));
    let outcome = outcome_of(forecast);
    if !outcome.fenced.is_empty() {
        format!("If the fencing succeeds: {}{connections}", own_text(forecast, outcome, Tense::Future))
    } else if forecast.own_steps().next().is_none() && !forecast.summary.is_empty() {
        format!("This change starts, stops and moves nothing.{connections}")
    } else {
        own_text(forecast, outcome.about(|id| forecast.unrelated.iter().all(|other| other != id)), Tense::Future) + &connections
    }
}

/// Says which remote nodes a plan counts on although they are not connected, and what they affect even without the change.
#[must_use]
pub fn connection_text(forecast: &Forecast) -> Option<String> {
    let list = |names: &[String]| (!names.is_empty()).then(|| short_list(names.iter().map(String::as_str)));
    let nodes = list(&forecast.awaited_remotes)?;
    let others: Vec<String> = forecast.unrelated.iter().filter(|id| !forecast.awaited_remotes.contains(id)).cloned().collect();
    let others =
        list(&others).map_or_else(String::new, |others| format!(". That connection affects {others} even without this change"));
    Some(format!("The actions that need {nodes} take place only if the cluster can connect to {nodes}{others}"))
}

/// The same for a cluster that has come to rest. Agents may have chosen another primary, or a fencing may have failed.
#[must_use]
pub fn outcome_text(forecast: &Forecast, after: &ClusterStatus) -> String {
    const OTHERWISE: &str = "result differs from the plan; 'pengine status' shows where the resources run now.";
    // A probe or a monitor may have found something else than the forecast took for granted.
    if forecast.summary.is_empty() && !forecast.assumptions.is_empty() {
        return "No start, stop or move was expected; 'pengine status' shows the present state.".to_owned();
    }
    let mut outcome = outcome_of(forecast);
    let is_detour = |step: &Step| {
        let goes_on =
            |next: &Step| next.resource == step.resource && next.target.is_some() && step.target.as_ref() == Some(&next.node);
        step.target.is_some() && forecast.summary.iter().skip_while(|&other| other != step).any(goes_on)
    };
    let missed: Vec<&Step> = forecast.summary.iter().filter(|step| !is_detour(step) && !has_come_true(step, after)).collect();
    if missed.is_empty() {
        return own_text(forecast, outcome, Tense::Present);
    }
    // The status can't show a restart or a reload. They are only believed if all else has come true.
    outcome.effects.retain(|effect| {
        let refutes = |step: &&Step| {
            step.resource.as_ref().is_some_and(|id| effect.resources.contains(id))
                && (effect.kind.changes_primary() || !matches!(step.action, StepKind::Promote | StepKind::Demote))
        };
        !effect.kind.is_outage()
            && !matches!(effect.kind, EffectKind::Restart | EffectKind::Reload)
            && !missed.iter().any(refutes)
    });
    if outcome.effects.is_empty() {
        return format!("The {OTHERWISE}");
    }
    format!("{} Otherwise the {OTHERWISE}", Outcome { effects: outcome.effects, ..Outcome::default() }.to_text(Tense::Present))
}

fn has_come_true(step: &Step, after: &ClusterStatus) -> bool {
    let Some(resource) = &step.resource else { return after.nodes.iter().all(|node| node.name != step.node || !node.unclean) };
    // The connection of a guest isn't listed, but its node is.
    let is_listed = || after.resources.iter().any(|found| found.id == *resource);
    if let Some(guest) = after.nodes.iter().find(|node| node.name == *resource && !is_listed()) {
        return guest.online != (step.action == StepKind::Stop);
    }
    let node = step.target.as_ref().unwrap_or(&step.node);
    let mut there = after.resources.iter().filter(|found| is_instance(&found.id, resource) && found.node.as_ref() == Some(node));
    match step.action {
        StepKind::Stop => there.next().is_none(),
        StepKind::Promote => there.any(|found| found.role == Role::Promoted.as_str()),
        StepKind::Demote => there.all(|found| found.role != Role::Promoted.as_str()),
        _ => there.next().is_some(),
    }
}

/// The outcome without what the cluster was already working on.
fn own_text(forecast: &Forecast, outcome: Outcome, tense: Tense) -> String {
    let has_effects = !outcome.effects.is_empty();
    let own = outcome.about(|id| forecast.under_way.iter().all(|other| other != id));
    if has_effects && own.effects.is_empty() {
        return "This change adds nothing to the actions that were already under way.".to_owned();
    }
    own.to_text(tense)
}

#[cfg(test)]
mod tests {
    use pengine_control::ResourceStatus;

    use super::*;

    #[test]
    fn a_move_to_an_unconnected_remote_node_has_its_condition() {
        let steps = [Step::new(StepKind::Stop, Some("worker"), "n1"), Step::new(StepKind::Start, Some("worker"), "far")];
        let mut forecast = crate::forecast::of_actions(steps.into());
        assert_eq!(effect_text(&forecast), "worker moves from n1 to far.");
        forecast.awaited_remotes.push("far".to_owned());
        assert_eq!(
            effect_text(&forecast),
            "worker moves from n1 to far. The actions that need far take place only if the cluster can connect to far."
        );
        forecast.unrelated.push("worker".to_owned());
        assert!(effect_text(&forecast).starts_with("This change starts, stops and moves nothing. The actions that need far"));
    }

    #[test]
    fn a_change_takes_no_credit_for_actions_that_are_under_way() {
        let steps = ["web", "mail"].map(|id| Step::new(StepKind::Start, Some(id), "n1"));
        let mut forecast = crate::forecast::of_actions(steps.into());
        forecast.under_way.push("web".to_owned());
        assert_eq!(effect_text(&forecast), "mail starts on n1.");
        forecast.under_way.push("mail".to_owned());
        assert!(effect_text(&forecast).starts_with("This change adds nothing"));
    }

    #[test]
    fn the_outcome_names_no_promotion_that_went_to_another_node() {
        let steps = [StepKind::Start, StepKind::Promote].map(|action| Step::new(action, Some("db"), "n1"));
        let forecast = crate::forecast::of_actions(steps.into());
        let text = |role: Role| {
            let db = ResourceStatus {
                id: "db:0".to_owned(),
                agent: String::new(),
                role: role.as_str().to_owned(),
                node: Some("n1".to_owned()),
                pending: None,
                managed: true,
                maintenance: false,
                failed: false,
                blocked: false,
            };
            outcome_text(&forecast, &ClusterStatus { resources: vec![db], ..ClusterStatus::default() })
        };
        assert_eq!(text(Role::Promoted), "db is promoted on n1. db now runs on n1.");
        assert!(text(Role::Unpromoted).starts_with("db now runs on n1. Otherwise the result differs from the plan"));
    }
}
