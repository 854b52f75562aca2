//! What `pengine check` finds in a configuration.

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

/// A list of findings, and of what agents say about changed services. It is empty without any.
pub(crate) fn list(findings: &[Finding], remarks: &[Remark]) -> Markup {
    html! {
        @if !findings.is_empty() || !remarks.is_empty() {
            h2 { "Likely mistakes" }
            ul.findings {
                @for remark in remarks.iter().take(SHOWN) { li.bad { (remark.text) } }
                @for finding in findings.iter().take(SHOWN) {
                    li class=(if finding.severity == Severity::Error { "bad" } else { "notable" }) {
                        @if let Some(id) = &finding.id { strong { (id) } ": " }
                        (finding.message)
                    }
                }
                @if findings.len() > SHOWN { li { "And " (findings.len() - SHOWN) " more" } }
            }
        }
    }
}
