//! Checks configurations in the language of `crm configure`. Findings point to the text.

use std::ops::Range;

use super::{Findings, Place, check};
use crate::cib::{CibError, ElementRef, parse_document};
use crate::crm_language::{LanguageError, parse};

/// Checks a text in the configuration language. `now` is the time for its rules, in seconds since the epoch.
///
/// # Errors
///
/// Everything that keeps the text from being read.
pub fn check_language(text: &str, now: i64) -> Result<Findings, Vec<LanguageError>> {
    let (cib, _) = parse(text)?;
    let xml = cib.to_xml();
    let mut findings = check(&xml, now).unwrap_or_default();
    // The elements of the CIB know which word they come from, and the XML has them in the same order.
    let places: Vec<Option<usize>> = cib.root().descendants().map(ElementRef::position).collect();
    let starts = element_starts(&xml).unwrap_or_default();
    let lines = line_starts(text);
    let to_text = |place: &mut Place| {
        let element = starts.partition_point(|&start| start <= place.span.start).saturating_sub(1);
        let at = places.get(..=element).unwrap_or_default().iter().rev().find_map(|place| *place).unwrap_or(0);
        *place = place_of_word(text, &lines, at);
    };
    for finding in &mut findings.findings {
        to_text(&mut finding.place);
        finding.related.iter_mut().for_each(|(place, _)| to_text(place));
    }
    findings.findings.sort_by(|a, b| (a.place.span.start, a.code, &a.message).cmp(&(b.place.span.start, b.code, &b.message)));
    Ok(findings)
}

/// Where each element begins.
fn element_starts(xml: &str) -> Result<Vec<usize>, CibError> {
    let document = parse_document(xml)?;
    Ok(document.descendants().filter(roxmltree::Node::is_element).map(|element| element.range().start).collect())
}

impl Place {
    /// The place of the word that begins at a byte of a text.
    #[doc(hidden)]
    #[must_use]
    pub fn of_word(text: &str, start: usize) -> Self {
        place_of_word(text, &line_starts(text), start)
    }
}

fn line_starts(text: &str) -> Vec<usize> {
    std::iter::once(0).chain(text.match_indices('\n').map(|(at, _)| at + 1)).collect()
}

fn place_of_word(text: &str, lines: &[usize], start: usize) -> Place {
    let rest = text.get(start..).unwrap_or_default();
    let span: Range<usize> = start..start + rest.find(char::is_whitespace).unwrap_or(rest.len());
    let line = lines.partition_point(|&at| at <= start);
    let before = text.get(lines.get(line.saturating_sub(1)).copied().unwrap_or_default()..start).unwrap_or_default();
    let number = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
    Place { line: number(line), column: number(before.chars().count() + 1), span }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn findings_point_to_the_text() {
        let text = "primitive web apache \\\n  meta migation-threshold=3\nproperty fencing-enabled=false";
        let findings = check_language(text, 0).unwrap().findings;
        let places: Vec<&str> = findings.iter().map(|finding| &text[finding.place.span.clone()]).collect();
        assert_eq!(places, ["migation-threshold=3", "fencing-enabled=false"]);
        assert_eq!((findings[0].place.line, findings[0].place.column), (2, 8));
    }
}
