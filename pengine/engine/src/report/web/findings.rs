//! The section with the findings of `pengine check`.

use std::collections::BTreeMap;
use std::ops::Range;

use maud::{Markup, html};

use crate::agent::SourceText;
use crate::analysis::check::{Code, Finding, Findings};

/// The number of findings of a kind that are shown at once. The others have to be opened.
const SHOWN_OF_A_KIND: usize = 5;
/// How many bytes of a long line are shown before and after the beginning of a finding.
const SHOWN_AROUND: usize = 200;

pub(super) fn section(text: &str, found: &Findings) -> Markup {
    let text = &SourceText::new(text);
    let mut kinds: BTreeMap<Code, Vec<&Finding>> = BTreeMap::new();
    found.findings.iter().for_each(|finding| kinds.entry(finding.code).or_default().push(finding));
    let mut kinds: Vec<(Code, Vec<&Finding>)> = kinds.into_iter().collect();
    kinds.sort_by_key(|(code, _)| std::cmp::Reverse(code.severity()));
    html! {
        section #findings {
            h2 { "Findings" }
            @if kinds.is_empty() { p { "The check of the configuration found nothing." } }
            @for (code, findings) in &kinds {
                @let (shown, others) = findings.split_at(findings.len().min(SHOWN_OF_A_KIND));
                h3 { (code.name()) " " small { (code.severity()) } }
                p.note { (code.explanation()) }
                (list(text, shown))
                @if !others.is_empty() { details { summary { (others.len()) " more of this kind" } (list(text, others)) } }
            }
        }
    }
}

fn list(text: &SourceText<'_>, findings: &[&Finding]) -> Markup {
    html! {
        ul {
            @for finding in findings {
                li {
                    (finding.message) " " small { "line " (finding.place.line) ", column " (finding.place.column) }
                    pre { (source(text, &finding.place.span)) }
                }
            }
        }
    }
}

/// Returns the line of a finding. Of a long line, only the part around the finding: some files have all their text in one line.
fn source(source: &SourceText<'_>, span: &Range<usize>) -> String {
    let text = source.original();
    let at = boundary(text, span.start);
    let start = boundary(text, at.saturating_sub(SHOWN_AROUND));
    let end = (at + SHOWN_AROUND..text.len()).find(|&end| text.is_char_boundary(end)).unwrap_or(text.len());
    let line_start = text[start..at].rfind('\n').map(|newline| start + newline + 1);
    let line_end = text[at..end].find('\n').map(|newline| at + newline);
    let quoted = source.quote(line_start.unwrap_or(start)..line_end.unwrap_or(end));
    (cut(line_start.is_none() && start > 0) + &quoted + &cut(line_end.is_none() && end < text.len())).trim().to_owned()
}

/// Returns the last position up to `at` where the text can be cut.
fn boundary(text: &str, at: usize) -> usize {
    (0..=at.min(text.len())).rev().find(|&at| text.is_char_boundary(at)).unwrap_or_default()
}

/// Marks a place where text is left out.
fn cut(is_cut: bool) -> String {
    if is_cut { "…".to_owned() } else { String::new() }
}
