//! Shows how our plans differ from those of another scheduler.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use crate::analysis::comparison::{Comparison, Difference, Step};
use crate::report::document::FORMAT;

/// The plans for many inputs, compared with those of another scheduler.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ComparisonReport {
    /// The version of the output format.
    pub format: u32,
    /// The other scheduler, such as `crm_simulate 2.1.5`.
    pub scheduler: String,
    /// For how many inputs both plan the same.
    pub agreeing: usize,
    /// The inputs for which the plans differ.
    pub differing: Vec<DifferingInput>,
    /// The inputs that could not be compared.
    pub failed: Vec<FailedInput>,
}

/// An input for which two plans differ.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct DifferingInput {
    /// The input.
    pub input: String,
    /// The differences.
    pub comparison: Comparison,
}

/// An input that could not be compared.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct FailedInput {
    /// The input.
    pub input: String,
    /// Why it could not be compared.
    pub reason: String,
}

impl ComparisonReport {
    /// Sums up comparisons.
    #[must_use]
    pub fn of(scheduler: String, results: Vec<(String, Result<Comparison, String>)>) -> Self {
        let mut report = Self { format: FORMAT, scheduler, agreeing: 0, differing: Vec::new(), failed: Vec::new() };
        for (input, result) in results {
            match result {
                Ok(comparison) if comparison.agrees() => report.agreeing += 1,
                Ok(comparison) => report.differing.push(DifferingInput { input, comparison }),
                Err(reason) => report.failed.push(FailedInput { input, reason }),
            }
        }
        report
    }

    /// The report as readable text.
    #[must_use]
    pub fn to_text(&self) -> String {
        let all = self.agreeing + self.differing.len() + self.failed.len();
        let (same, other, scheduler) = (self.agreeing, self.differing.len(), &self.scheduler);
        let mut text = format!("pengine and {scheduler} agree on {same} of the {all} inputs, and differ on {other} of them.");
        if !self.failed.is_empty() {
            // Writing into a string can't fail.
            let _ = write!(text, " {} could not be compared.", self.failed.len());
        }
        text.push('\n');
        for at in &self.differing {
            let _ = writeln!(text, "\n{}:", at.input);
            at.comparison.to_lines().iter().for_each(|line| {
                let _ = writeln!(text, "  * {line}");
            });
        }
        // Many inputs usually fail for the same reason.
        let mut by_reason: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        self.failed.iter().for_each(|at| by_reason.entry(&at.reason).or_default().push(&at.input));
        for (reason, inputs) in by_reason {
            let _ = writeln!(text, "\nNot compared: {}\n  {reason}", inputs.join(", "));
        }
        text
    }
}

impl Comparison {
    /// A line for each difference.
    #[must_use]
    pub fn to_lines(&self) -> Vec<String> {
        self.differences.iter().map(difference_text).collect()
    }
}

fn difference_text(difference: &Difference) -> String {
    match difference {
        Difference::OnlyOurs { step } => format!("only pengine plans {step}"),
        Difference::OnlyTheirs { step } => format!("only the other scheduler plans {step}"),
        Difference::Order { step, only_ours, only_theirs } => {
            let steps = |steps: &[Step]| steps.iter().map(Step::to_string).collect::<Vec<_>>().join(", ");
            let part = |who: &str, all: &[Step]| (!all.is_empty()).then(|| format!("{} only {who}", steps(all)));
            let parts: Vec<String> =
                [part("for pengine", only_ours), part("for the other scheduler", only_theirs)].into_iter().flatten().collect();
            format!("{step} waits for {}", parts.join(", and for "))
        }
        Difference::Value { step, name, ours, theirs } => {
            let of = step.as_ref().map_or_else(|| "of the transition".to_owned(), |step| format!("of {step}"));
            let value =
                |value: &Option<String>| value.as_ref().map_or_else(|| "not set".to_owned(), |value| format!("'{value}'"));
            format!("{name} {of} is {} for pengine, and {} for the other scheduler", value(ours), value(theirs))
        }
    }
}
