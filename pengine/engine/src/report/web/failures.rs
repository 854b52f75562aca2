//! The section with the operations that have failed.

use maud::{Markup, html};

use crate::report::document::FailedAction;

/// Without failures there is no section.
pub(super) fn section(failed: &[FailedAction]) -> Markup {
    html! {
        @if !failed.is_empty() {
            section #failures {
                h2 { "Failed operations" }
                ul {
                    @for action in failed {
                        li {
                            b { (action.key) } " on " i { (action.node) } ": " (action.exit_text) " (exit status " (action.exit_status) ")"
                            @if let Some(reason) = action.exit_reason.as_ref().filter(|reason| !reason.is_empty()) { ": " (reason) }
                        }
                    }
                }
            }
        }
    }
}
