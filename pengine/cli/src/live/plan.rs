//! The result of a dry run as text, with the answer first.

use std::collections::BTreeSet;

use pengine_control::{Forecast, ProblemKind, Step, StepKind};
use pengine_controller::forecast::{connection_text, details_text, miss_heading};
use pengine_controller::verdict::short_list;

use super::palette::{Palette, Tone};
use super::table::{plain, table};

pub(super) fn text(palette: Palette, forecast: &Forecast) -> String {
    let row = |Step { action, resource, node, target, .. }: &Step| {
        let tone = if action.interrupts() { Tone::Notable } else { Tone::Plain };
        let place = target.as_ref().map_or_else(|| node.clone(), |target| format!("{node} -> {target}"));
        [(tone, action.as_str().to_owned()), plain(resource.as_deref().unwrap_or("-")), plain(place)]
    };
    let rows: Vec<_> = forecast.summary.iter().map(row).collect();
    let steps =
        if rows.is_empty() { String::new() } else { format!("\n{}", table(palette, ["ACTION", "RESOURCE", "NODE"], &rows)) };
    let (tone, mut answer) = answer(forecast);
    answer.extend(connection_text(forecast).map(|text| format!("\n{text}.")));
    let refusal = forecast.refusal.as_ref().map_or_else(String::new, |refusal| {
        format!("{}\n\nWith --force:\n", palette.paint(Tone::Bad, &format!("The change would be rejected:\n  * {refusal}")))
    });
    format!("{refusal}{}\n{steps}{}", palette.paint(tone, &answer), details_text(forecast))
}

fn answer(forecast: &Forecast) -> (Tone, String) {
    let Some(miss) = &forecast.miss else { return effects(forecast) };
    let text = format!("{}:\n  * {miss}", miss_heading(forecast));
    match effects(forecast) {
        (Tone::Notable, effects) => (Tone::Bad, format!("{text}\n{effects}")),
        _ => (Tone::Bad, text),
    }
}

fn effects(forecast: &Forecast) -> (Tone, String) {
    let fenced = forecast.summary.iter().filter(|step| step.action == StepKind::Fence).map(|step| step.node.as_str());
    // What an awaited connection interrupts has a sentence of its own. What a fencing interrupts is listed here.
    let is_told = |step: &&Step| forecast.awaited_remotes.is_empty() || forecast.own_steps().any(|own| own == *step);
    let interrupted = forecast
        .summary
        .iter()
        .filter(is_told)
        .filter(|step| step.action.interrupts())
        .filter_map(|step| step.resource.as_deref());
    let listed = |names: BTreeSet<&str>| (!names.is_empty()).then(|| short_list(names.into_iter()));
    match (listed(fenced.collect()), listed(interrupted.collect())) {
        _ if forecast.summary.is_empty() => (Tone::Plain, "Nothing starts, stops or moves.".to_owned()),
        (None, None) if !forecast.unrelated.is_empty() => (Tone::Plain, "This change would interrupt no resource.".to_owned()),
        (None, None) => (Tone::Good, "The cluster would interrupt no resource.".to_owned()),
        (None, Some(resources)) => (Tone::Notable, format!("The cluster would interrupt these resources: {resources}.")),
        (Some(nodes), others) => {
            let others =
                others.map_or_else(String::new, |resources| format!(" It would also interrupt these resources: {resources}."));
            let loses_quorum = forecast.problems.iter().any(|problem| problem.kind == ProblemKind::NoQuorum);
            let quorum = if loses_quorum { " It would then have no quorum." } else { "" };
            (Tone::Notable, format!("The cluster would fence {nodes}, which kills whatever runs there.{quorum}{others}"))
        }
    }
}
