//! One transition in detail.

use super::cause::Cause;
use super::entry::HistoryEntry;
use super::text::{cause_text, single_change_text, time_text};
use crate::analysis::explain::Explanation;
use crate::crm_language::CommandChange;
use crate::report::document::FORMAT;
use crate::report::explain::{section, text_of};
use crate::report::page::Page;

/// A transition with all its causes, and explanations of what it changes.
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
        let mut page = Page::new(false);
        page.line(format_args!("{}, saved in {}", time_text(self.entry.time), self.file));
        section(&mut page, "What changed before", &self.entry.causes, write_cause);
        section(&mut page, "What the cluster planned", &self.entry.changes, |page, change| page.item(single_change_text(change)));
        if self.entry.changes.is_empty() {
            page.blank();
            page.line("The cluster planned no change of nodes or resources.");
        }
        for explanation in &self.explanations {
            page.blank();
            page.line(explanation.to_text().trim_end());
        }
        text_of(page)
    }
}

fn write_cause(page: &mut Page, cause: &Cause) {
    page.open(cause_text(cause));
    if let Cause::Configuration { changes, .. } = cause {
        changes.iter().for_each(|change| write_lines(page, change));
    }
    page.end();
}

fn write_lines(page: &mut Page, change: &CommandChange) {
    page.open(&change.element);
    change.removed.iter().for_each(|line| page.item(format_args!("before: {line}")));
    change.added.iter().for_each(|line| page.item(format_args!("now: {line}")));
    page.end();
}
