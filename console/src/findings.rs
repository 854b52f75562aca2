//! What `pengine check` finds in a configuration.

use std::collections::HashMap;

use maud::{Markup, html};
use pengine::Severity;
use pengine::check::Finding;
use pengine_host::agents::Remark;

use crate::clock::now;

/// How many findings are shown at once.
const SHOWN: usize = 20;

/// The findings that only the new configuration has.
pub(crate) fn new_findings(before: &str, after: &str) -> Vec<Finding> {
    pengine::check::check_change(before, after, None, now())
}

/// The line of a text in which each element is defined, by its id.
#[derive(Debug, Default)]
pub(crate) struct Lines(HashMap<String, u32>);

impl Lines {
    /// A text with an error has none. The errors have their own lines.
    pub(crate) fn of(text: &str) -> Self {
        let Ok((cib, _)) = pengine::crm_language::parse(text) else { return Self::default() };
        let starts: Vec<usize> = text.match_indices('\n').map(|(at, _)| at).collect();
        let line = |position: usize| u32::try_from(starts.partition_point(|&end| end < position) + 1).ok();
        Self(cib.root().descendants().filter_map(|at| Some((at.id()?.to_owned(), line(at.position()?)?))).collect())
    }

    fn item(&self, id: Option<&str>, class: &str, content: &Markup) -> Markup {
        let line = id.and_then(|id| self.0.get(id));
        html! { li class=(class) data-line=[line] { @if let Some(line) = line { "Line " (line) ": " } (content) } }
    }
}

/// A list of findings, and of what agents say about changed services. It is empty without any.
pub(crate) fn list(findings: &[Finding], remarks: &[Remark], lines: &Lines) -> Markup {
    html! {
        @if !findings.is_empty() || !remarks.is_empty() {
            h2 { "Likely mistakes" }
            ul.findings {
                @for remark in remarks.iter().take(SHOWN) { (lines.item(Some(&remark.id), "bad", &html! { (remark.text) })) }
                @for finding in findings.iter().take(SHOWN) {
                    @let content = html! { @if let Some(id) = &finding.id { strong { (id) } ": " } (finding.message) };
                    (lines.item(finding.id.as_deref(), if finding.severity == Severity::Error { "bad" } else { "notable" }, &content))
                }
                @if findings.len() > SHOWN { li { "And " (findings.len() - SHOWN) " more" } }
            }
        }
    }
}
