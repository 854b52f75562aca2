//! A forecast in words.

use std::collections::BTreeSet;

use pengine_control::{Forecast, Problem, ProblemKind, Step, StepKind};

/// How many actions the text lists in their order. The summary has all.
const LISTED: usize = 60;
/// How many effects fit into one line.
const IN_A_LINE: usize = 5;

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
    if let Some(miss) = &forecast.miss {
        text += &format!("\nThe change would be saved, but not carried out:\n  * {miss}\n");
    }
    text
}

/// What a change sets off, in one line.
#[must_use]
pub fn effect_text(forecast: &Forecast) -> String {
    let homeless = forecast.problems.iter().filter(|problem| problem.kind == ProblemKind::StoppedResource);
    let homeless: BTreeSet<&str> = homeless.map(|problem| problem.subject.as_str()).collect();
    let is_stranded =
        |step: &Step| step.action == StepKind::Stop && step.resource.as_deref().is_some_and(|id| homeless.contains(id));
    let mut steps: Vec<&Step> = forecast.summary.iter().collect();
    // The line may be cut, so downtime comes first.
    steps.sort_by_key(|step| (!is_stranded(step), !step.action.interrupts()));
    let mut effects: Vec<String> = steps.iter().take(IN_A_LINE).map(|step| effect(step, is_stranded(step))).collect();
    effects.extend((steps.len() > IN_A_LINE).then(|| format!("and {} more", steps.len() - IN_A_LINE)));
    let needs_fencing = steps.iter().any(|step| step.action == StepKind::Fence);
    match effects.join("; ") {
        line if line.is_empty() => "Nothing starts, stops or moves".to_owned(),
        line if needs_fencing => format!("If the fencing succeeds: {line}"),
        line => line,
    }
}

fn effect(step: &Step, is_stranded: bool) -> String {
    let (resource, node) = (step.resource.as_deref().unwrap_or_default(), &step.node);
    let target = step.target.as_deref().unwrap_or_default();
    match step.action {
        StepKind::Stop if is_stranded => format!("{resource} stops on {node}, and can run nowhere"),
        StepKind::Stop => format!("{resource} stops on {node}"),
        StepKind::Start => format!("{resource} starts on {node}"),
        StepKind::Restart => format!("{resource} restarts on {node}"),
        StepKind::Reload => format!("{resource} reloads on {node}"),
        StepKind::Promote => format!("{resource} is promoted on {node}"),
        StepKind::Demote => format!("{resource} is demoted on {node}"),
        StepKind::Move => format!("{resource} moves from {node} to {target}"),
        StepKind::Migrate => format!("{resource} migrates from {node} to {target}"),
        StepKind::Fence => format!("{node} is fenced"),
        StepKind::Unfence => format!("{node} is unfenced"),
        _ => step.to_string(),
    }
}
