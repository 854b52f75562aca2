//! The answers about a whole cluster: what is wrong, what some events come to, and what is different in another file.

use pengine::cib::write_xml;
use pengine::explain::{ClusterDifference, FORMAT, explain_difference};
use pengine::outcome::{self, Outcome, Prediction, Tense};
use pengine::wanted::ConfigurationView;
use pengine::{Cib, base_name};
use pengine_control::Problem;
use serde::Serialize;

use super::subject::not_found;
use crate::CommandError;
use crate::live::health::StatusReport;
use crate::live::palette::Palette;
use crate::situation::{Situation, unusable};

/// What `explain` says without a resource.
#[derive(Serialize)]
pub(super) struct Overview {
    format: u32,
    /// What the cluster does until it is stable.
    outcome: Outcome,
    /// What is wrong now, or in the end if there are events.
    problems: Vec<Problem>,
    #[serde(skip)]
    report: StatusReport,
    #[serde(skip)]
    has_events: bool,
    /// The failures that the cluster would not react to.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unnoticed: Vec<String>,
}

impl Overview {
    pub fn of(situation: &Situation, after_events: Option<Prediction>) -> Result<Self, CommandError> {
        let has_events = after_events.is_some();
        let unnoticed = after_events.iter().flat_map(Prediction::unnoticed_text).collect();
        let Prediction { outcome, end, .. } = after_events.map_or_else(|| situation.prediction(), Ok)?;
        let report = if has_events { StatusReport::predicted(situation, &end) } else { StatusReport::of(situation, &outcome)? };
        Ok(Self {
            format: FORMAT,
            outcome,
            problems: report.verdict.problems().map(Problem::from).collect(),
            report,
            has_events,
            unnoticed,
        })
    }

    pub fn to_text(&self) -> String {
        let (mut outcome, problems) = (self.outcome.to_text(Tense::Future), self.report.problems(Palette::of_process()));
        for sentence in &self.unnoticed {
            outcome = format!("{outcome}\n{sentence}");
        }
        let lead = match (self.has_events, self.outcome == Outcome::default()) {
            (true, _) if problems.is_empty() => outcome,
            (true, _) => format!("{outcome}\n\n'pengine status' would then show the following."),
            (false, true) => self.report.headline().1,
            (false, false) => format!("{}\nWhat happens next: {outcome}", self.report.headline().1),
        };
        format!("{lead}\n\n{problems}Name a resource or a node after 'explain' for its reasons, and for what helps.\n")
    }
}

/// What `explain --diff` says.
#[derive(Serialize)]
pub(super) struct Comparison {
    #[serde(flatten)]
    plans: ClusterDifference,
    outcome: Outcome,
    same_configuration: bool,
}

impl Comparison {
    /// Compares all resources, or one.
    pub fn of(situation: &Situation, other: &outcome::Situation, resource: Option<&str>) -> Result<Self, CommandError> {
        let both = [&situation.cluster, other].map(|cluster| (&cluster.cib, &cluster.settings));
        let plans = explain_difference(both, resource).map_err(not_found)?;
        let mut outcome = situation.cluster.difference_to(other).map_err(|error| unusable(&situation.source, error))?;
        if let Some(resource) = resource.map(base_name) {
            let views = both.map(|(cib, settings)| ConfigurationView::of(cib, settings));
            outcome = outcome.about(|name| {
                name == resource || views.iter().flat_map(|view| view.all_primitives_of(resource)).any(|part| part == name)
            });
        }
        let configuration = |cib: &Cib| cib.section("configuration").map(write_xml);
        Ok(Self { plans, outcome, same_configuration: configuration(&situation.cluster.cib) == configuration(&other.cib) })
    }

    pub fn to_text(&self) -> String {
        let mut lines = Vec::from_iter(self.outcome.override_sentences(Tense::Future));
        if !self.outcome.effects.is_empty() {
            lines.insert(0, self.outcome.to_text(Tense::Future));
        } else if !self.same_configuration {
            lines.insert(0, "The configurations differ, but that starts, stops and moves nothing.".to_owned());
        }
        match (lines.is_empty(), self.plans.is_empty()) {
            (true, _) => self.plans.to_text(),
            (false, true) => lines.join("\n") + "\n",
            (false, false) => format!("{}\n\n{}", lines.join("\n"), self.plans.to_text()),
        }
    }
}
