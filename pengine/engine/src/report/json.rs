//! Shows reports as JSON.

use serde::Serialize;

use crate::analysis::audit::{AuditReport, Verdict};
use crate::analysis::explain::{ActionReport, ClusterDifference, Diagnosis, Explanation, NodeDiagnosis};

use super::agent::AgentPage;
use super::document::SimulationReport;

/// Formats a value as indented JSON.
fn pretty(value: &impl Serialize) -> serde_json::Result<String> {
    let mut text = serde_json::to_string_pretty(value)?;
    text.push('\n');
    Ok(text)
}

macro_rules! to_json {
    ($($report:ty, $schema:literal;)+) => {
        $(impl $report {
            #[doc = concat!("The report as indented JSON text. `schema/", $schema, ".schema.json` describes it.")]
            ///
            /// # Errors
            ///
            /// Returns errors of the serializer, which no report causes.
            pub fn to_json(&self) -> serde_json::Result<String> {
                pretty(self)
            }
        })+
    };
}

to_json! {
    SimulationReport, "simulate";
    Explanation, "explain";
    Diagnosis, "explain";
    NodeDiagnosis, "explain";
    ActionReport, "explain";
    ClusterDifference, "explain";
    AuditReport, "audit";
    Verdict, "audit";
    super::ComparisonReport, "history";
    AgentPage<'_>, "agent";
}

#[cfg(feature = "configure")]
to_json! {
    super::history::Actions, "history";
    super::history::Decisions, "history";
    super::history::DecisionDetails, "history";
    super::history::History, "history";
    super::history::TransitionDetails, "history";
}

#[cfg(feature = "check")]
to_json! {
    crate::analysis::check::Findings, "check";
}

#[cfg(feature = "check")]
impl super::explain::why_not::WhyNot {
    /// The answer as indented JSON text. It has the public fields of this type.
    ///
    /// # Errors
    ///
    /// Returns errors of the serializer, which no answer causes.
    pub fn to_json(&self) -> serde_json::Result<String> {
        pretty(self)
    }
}
