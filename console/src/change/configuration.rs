//! What changes in the configuration, in the language of `crm configure`.

use maud::{Markup, html};
use pengine::cib::EditableCib;
use pengine::crm_language::{CommandChange, difference_hiding};

use crate::agents;

/// How many changed elements are shown.
const SHOWN: usize = 30;

/// The changed lines. Without any, this is empty.
pub(super) fn difference_element(before: &str, after: &str) -> Markup {
    let parse = |text: &str| EditableCib::parse(text).ok();
    let changes = parse(before)
        .zip(parse(after))
        .map(|(before, after)| difference_hiding(&before, &after, &agents::catalog().secret_names([before.root(), after.root()])))
        .unwrap_or_default();
    html! { @if !changes.is_empty() { details { summary { "What changes in the configuration" } (changed_lines(&changes)) } } }
}

/// The lines that each element loses and gets.
pub(crate) fn changed_lines(changes: &[CommandChange]) -> Markup {
    html! {
        @for CommandChange { element, removed, added, .. } in changes.iter().take(SHOWN) {
            h3 { (element) }
            pre {
                @for line in removed { "- " (line) "\n" }
                @for line in added { "+ " (line) "\n" }
            }
        }
        @if changes.len() > SHOWN { p { "And " (changes.len() - SHOWN) " more" } }
        @if changes.is_empty() { p { "At most a password, or something that the text doesn't show." } }
    }
}
