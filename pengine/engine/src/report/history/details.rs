//! One transition in detail.

use std::collections::BTreeSet;

use indexmap::IndexSet;
use rustc_hash::FxBuildHasher;

use super::cause::Cause;
use super::decision::Decision;
use super::entry::HistoryEntry;
use super::log::TimeSpent;
use super::reason::Reason;
use super::text::{cause_text, single_change_text, time_text};
use crate::agent::Reading;
use crate::analysis::explain::{Chain, Explanation};
use crate::analysis::record::LAST_ENTRY;
use crate::crm_language::CommandChange;
use crate::report::document::FORMAT;
use crate::report::explain::{section, text_of};
use crate::report::page::Page;

/// A transition with all its causes, and explanations of what it changes. [`DecisionDetails`] also tells what became of the plan.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct TransitionDetails {
    /// The version of the output format.
    pub format: u32,
    /// The file with the saved input.
    pub file: String,
    /// The transition.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub entry: HistoryEntry,
    /// Explanations of resources that it changes.
    pub explanations: Vec<Explanation>,
}

impl TransitionDetails {
    /// The details of a transition.
    #[must_use]
    pub fn of(file: String, entry: HistoryEntry, explanations: Vec<Explanation>) -> Self {
        Self { format: FORMAT, file, entry, explanations }
    }

    /// The details as readable text.
    #[must_use]
    pub fn to_text(&self) -> String {
        DecisionDetails::of(self.file.clone(), Decision::of_entry(&self.entry), self.explanations.clone()).to_text(time_text)
    }
}

/// A decision with all that changed before it, and explanations of what it changes.
#[derive(Debug, Clone, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct DecisionDetails {
    format: u32,
    file: String,
    #[cfg_attr(feature = "serde", serde(flatten))]
    decision: Decision,
    explanations: Vec<Explanation>,
}

impl DecisionDetails {
    /// The details of the decision whose input is in this file.
    #[must_use]
    pub fn of(file: String, decision: Decision, explanations: Vec<Explanation>) -> Self {
        Self { format: FORMAT, file, decision, explanations }
    }

    /// The details as readable text.
    #[must_use]
    pub fn to_text(&self, time_text: impl Fn(i64) -> String) -> String {
        let (mut page, decision) = (Page::new(false), &self.decision);
        page.line(format_args!("{}, saved in {}", time_text(decision.time), self.file));
        let planned: Vec<_> = decision.changes.iter().chain(&decision.called_off).collect();
        section(&mut page, "What the cluster planned", &planned, |page, change| page.item(single_change_text(change)));
        if planned.is_empty() {
            page.blank();
            page.line("The cluster planned no change of nodes or resources.");
        }
        section(&mut page, "What ran", &decision.actions, |page, action| {
            page.item(format_args!("{}  {}", time_text(action.time), action.to_line()));
        });
        if let Some(time) = TimeSpent::of(&decision.actions) {
            page.blank();
            page.line(format_args!("{time}."));
            if let Some(Reading { meaning, remedy }) = decision.slowness {
                page.line(format_args!("{meaning}. To speed it up, {remedy}."));
            }
        }
        section(&mut page, "What led to it", &decision.reasons, |page, reason| {
            page.open(reason.text());
            reason.cause().into_iter().for_each(|cause| write_commands(page, cause));
            let consequences: IndexSet<String, FxBuildHasher> = reason.chains().iter().flat_map(Chain::consequences).collect();
            consequences.iter().for_each(|line| page.item(line));
            page.end();
        });
        section(&mut page, "What else changed since the previous input", &other_causes(decision), |page, cause| {
            page.open(cause_text(cause));
            write_commands(page, cause);
            page.end();
        });
        for explanation in &self.explanations {
            page.blank();
            page.line(explanation.to_text().trim_end());
        }
        text_of(page)
    }
}

/// The changes since the input before that the reasons don't tell of.
fn other_causes(decision: &Decision) -> Vec<&Cause> {
    let told: BTreeSet<String> = decision.reasons.iter().filter_map(Reason::cause).map(cause_text).collect();
    let is_other = |cause: &&Cause| match cause {
        Cause::Continuation | Cause::Unknown | Cause::Beginning => false,
        Cause::Forgotten { operation, .. } if operation.ends_with(LAST_ENTRY) => false,
        other => !told.contains(&cause_text(other)),
    };
    decision.causes.iter().filter(is_other).collect()
}

fn write_commands(page: &mut Page, cause: &Cause) {
    if let Cause::Configuration { changes, .. } = cause {
        changes.iter().for_each(|change| write_lines(page, change));
    }
}

fn write_lines(page: &mut Page, change: &CommandChange) {
    page.open(&change.element);
    change.removed.iter().for_each(|line| page.item(format_args!("before: {line}")));
    let label = if change.removed.is_empty() { "added" } else { "after" };
    change.added.iter().for_each(|line| page.item(format_args!("{label}: {line}")));
    page.end();
}
