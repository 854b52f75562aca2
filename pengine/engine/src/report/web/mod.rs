//! The parts of a web page about a cluster and its plan. `pengine report` puts them into one file.
//!
//! Each function returns a section of HTML. A page needs [`STYLE`] for the look, and [`SCRIPT`] for the search and the steps. The sections
//! have no styles or scripts of their own, so the page may have a strict content security policy.

mod drawing;
mod failures;
mod findings;
mod layers;
mod nodes;
mod plan;
#[cfg(feature = "json")]
mod scores;
mod services;
mod steps;
mod summary;

use super::document::{FailedAction, SimulationReport};
use crate::analysis::check::Findings;
#[cfg(feature = "json")]
use crate::analysis::explain::ScoreSheet;
use crate::analysis::interruption::Interruption;
use crate::analysis::outcome::{Groups, Outcome};
use crate::transition::Transition;

/// The style sheet.
pub const STYLE: &str =
    concat!(include_str!("colours.css"), include_str!("base.css"), include_str!("page.css"), include_str!("transition.css"));
/// The part of the style sheet that the console shares: text, panels, badges, buttons and tables. It needs the colours.
#[doc(hidden)]
pub const BASE_STYLE: &str = include_str!("base.css");
/// The bar at the side of the report and of the console. It is no part of [`STYLE`], because it would change the header of another site.
#[doc(hidden)]
pub const FRAME_STYLE: &str = include_str!("frame.css");
/// The part of the style sheet that [`transition_section`] needs, with the colours for light and dark pages.
pub const TRANSITION_STYLE: &str = concat!(include_str!("colours.css"), include_str!("transition.css"));
/// The part of the script that [`transition_section`] needs.
pub const TRANSITION_SCRIPT: &str = include_str!("steps.js");
/// The search and the switch that shows everything. It belongs before the plan. It needs the script, which makes it visible.
pub const FILTER: &str = include_str!("filter.html");
/// The script. It works inside the page's `head`, and as a file that the page loads with `defer`. Any section may be missing.
pub const SCRIPT: &str = concat!(include_str!("filter.js"), include_str!("drawing.js"), include_str!("steps.js"));

/// Returns the section that says whether everything is well, and how much happens. It has the id `summary`.
#[must_use]
pub fn summary_section(report: &SimulationReport, found: &Findings) -> String {
    // A report has only one transition.
    let mut outcome = Outcome::of_plan(report.actions.iter().flatten(), Groups::default());
    let outages = services::collect(report).into_iter().filter_map(|service| service.outage());
    outcome.effects.splice(..0, outages);
    summary_with_problems(&outcome, report, found, &[])
}

/// The same section, with the outcome of all transitions and a list of the problems that `pengine status` would name.
#[doc(hidden)]
#[must_use]
pub fn summary_with_problems(outcome: &Outcome, report: &SimulationReport, found: &Findings, named: &[String]) -> String {
    let maintenance = report.current_status.as_ref().is_some_and(|status| status.maintenance_mode);
    summary::section(
        outcome,
        maintenance,
        failed(report).len(),
        &nodes::collect(report),
        &services::collect(report),
        found,
        named,
    )
    .into_string()
}

/// Returns the section with the operations that have failed, with the id `failures`. Without failures, it is empty.
#[must_use]
pub fn failures_section(report: &SimulationReport) -> String {
    failures::section(failed(report)).into_string()
}

/// Returns the section with each node and resource before and after the transition, and with what is planned for it. It has the id `plan`.
/// [`interruptions`](crate::analysis::interruption::interruptions) says for how long resources are away.
#[must_use]
pub fn plan_section(report: &SimulationReport, interruptions: &[Interruption]) -> String {
    plan::section(&nodes::collect(report), &services::collect(report), interruptions).into_string()
}

/// Returns the section with the findings about a configuration, with the id `findings`. `text` is the text that was checked.
#[must_use]
pub fn findings_section(text: &str, found: &Findings) -> String {
    findings::section(text, found).into_string()
}

/// Returns the section with the steps of the transition, as a drawing and as a list. It has the id `transition`.
#[must_use]
pub fn transition_section(transition: Option<&Transition>) -> String {
    steps::section(transition).into_string()
}

/// Returns the section with the scores of each resource, and what they are made of. It has the id `scores`.
#[cfg(feature = "json")]
#[must_use]
pub fn scores_section(report: &SimulationReport, sheets: &[ScoreSheet]) -> String {
    let services = services::collect(report);
    let changing = services.iter().filter(|service| service.changes()).flat_map(|service| service.ids.iter().copied()).collect();
    scores::section(sheets, &changing).into_string()
}

fn failed(report: &SimulationReport) -> &[FailedAction] {
    report.current_status.as_ref().and_then(|status| status.failed_actions.as_deref()).unwrap_or_default()
}
