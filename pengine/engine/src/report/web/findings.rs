//! The section with the findings of `pengine check`.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::ops::Range;

use crate::agent::SourceText;
use crate::analysis::check::{Code, Finding, Findings};
use crate::cib::Escaped;

/// The number of findings of a kind that are shown at once. The others have to be opened.
const SHOWN_OF_A_KIND: usize = 5;
/// How many bytes of a long line are shown before and after the beginning of a finding.
const SHOWN_AROUND: usize = 200;

pub(super) fn section(text: &str, found: &Findings) -> String {
    let mut page = String::from("<section id=\"findings\">\n<h2>Findings</h2>\n");
    if found.findings.is_empty() {
        return page + "<p>Nothing was found.</p>\n</section>\n";
    }
    let text = &SourceText::new(text);
    let mut kinds: BTreeMap<Code, Vec<&Finding>> = BTreeMap::new();
    found.findings.iter().for_each(|finding| kinds.entry(finding.code).or_default().push(finding));
    let mut kinds: Vec<(Code, Vec<&Finding>)> = kinds.into_iter().collect();
    kinds.sort_by_key(|(code, _)| std::cmp::Reverse(code.severity()));
    for (code, findings) in kinds {
        let _ = writeln!(page, "<h3>{} <small>{}</small></h3>", code.name(), code.severity());
        let _ = writeln!(page, "<p class=\"note\">{}</p>", Escaped(code.explanation()));
        let (shown, others) = findings.split_at(findings.len().min(SHOWN_OF_A_KIND));
        list(&mut page, text, shown);
        if !others.is_empty() {
            let _ = writeln!(page, "<details><summary>{} more of this kind</summary>", others.len());
            list(&mut page, text, others);
            page.push_str("</details>\n");
        }
    }
    page + "</section>\n"
}

fn list(page: &mut String, text: &SourceText<'_>, findings: &[&Finding]) {
    page.push_str("<ul>\n");
    for finding in findings {
        let (message, place) = (Escaped(&finding.message), &finding.place);
        let _ = write!(page, "<li>{message} <small>line {}, column {}</small>", place.line, place.column);
        let _ = writeln!(page, "<pre>{}</pre></li>", Escaped(&source(text, &place.span)));
    }
    page.push_str("</ul>\n");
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
