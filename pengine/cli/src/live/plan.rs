//! The result of a dry run as text, with the answer first.

use pengine::outcome::Tense;
use pengine::report::fold_long_lines;
use pengine_control::{Forecast, Step};
use pengine_controller::forecast::{details_text, effect_text, miss_heading, outcome_of};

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
    let (tone, answer) = answer(forecast);
    let refusal = forecast.refusal.as_ref().map_or_else(String::new, |refusal| {
        format!("{}\n\nWith --force:\n", palette.paint(Tone::Bad, &format!("The change would be rejected:\n  * {refusal}")))
    });
    fold_long_lines(&format!("{refusal}{}\n{steps}{}", palette.paint(tone, &answer), details_text(forecast)))
}

fn answer(forecast: &Forecast) -> (Tone, String) {
    let outcome = outcome_of(forecast);
    let interrupts = forecast.summary.iter().any(|step| step.action.interrupts());
    let mut lines = vec![effect_text(forecast)];
    if !interrupts && !forecast.summary.is_empty() && !outcome.is_alarming() {
        lines.push("The cluster would interrupt no resource.".to_owned());
    }
    lines.extend(outcome.override_sentences(Tense::Future));
    lines.extend(forecast.miss.iter().map(|miss| format!("{}:\n  * {miss}", miss_heading(forecast))));
    let tone = match (forecast.miss.is_some() || outcome.is_alarming(), interrupts || !outcome.ended.is_empty()) {
        (true, _) => Tone::Bad,
        (false, true) => Tone::Notable,
        (false, false) => Tone::Plain,
    };
    (tone, lines.join("\n"))
}
