//! Finds the element that is still open at the end of a text that was cut off.

/// An element without an end.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct OpenElement<'t> {
    pub(super) name: &'t str,
    /// The line and column where it begins, from 1.
    pub(super) position: (u32, u32),
    /// The line and column of the last tag or other markup in the text.
    pub(super) last_tag: (u32, u32),
}

/// Returns the innermost element that is open at the end of the text. Returns `None` if there is none, or if the tags don't match.
pub(super) fn open_at_end(text: &str) -> Option<OpenElement<'_>> {
    // The open elements: where they begin, and their names.
    let mut open: Vec<(usize, &str)> = Vec::new();
    let (mut at, mut last) = (0, 0);
    while let Some(start) = text[at..].find('<').map(|found| at + found) {
        last = start;
        let rest = &text[start..];
        let name = tag_name(rest);
        let length = length_of_markup(rest);
        if let Some(name) = name {
            open.push((start, name));
        }
        let Some(length) = length else { break };
        at = start + length;
        let markup = &rest[..length];
        if name.is_some() && markup.ends_with("/>") {
            open.pop();
        } else if let Some(end) = markup.strip_prefix("</") {
            let (_, name) = open.pop()?;
            if end.trim_end_matches('>').trim_end() != name {
                return None;
            }
        }
    }
    let &(start, name) = open.last()?;
    Some(OpenElement { name, position: line_and_column(text, start), last_tag: line_and_column(text, last) })
}

/// Returns the name of the element that begins here, if one does.
fn tag_name(text: &str) -> Option<&str> {
    let inside = &text[1..];
    let name = &inside[..inside.find(|c: char| c.is_whitespace() || matches!(c, '/' | '>' | '<')).unwrap_or(inside.len())];
    (!name.is_empty() && !name.starts_with(['!', '?'])).then_some(name)
}

/// Returns the length of a tag, comment or other markup. Returns `None` if it has no end.
fn length_of_markup(text: &str) -> Option<usize> {
    for (start, end) in [("<!--", "-->"), ("<![CDATA[", "]]>"), ("<?", "?>")] {
        if text.starts_with(start) {
            return text.get(start.len()..)?.find(end).map(|at| start.len() + at + end.len());
        }
    }
    // A value may have `>` in it.
    let mut at = 0;
    loop {
        let next = at + text[at..].find(['>', '"', '\''])?;
        if text[next..].starts_with('>') {
            return Some(next + 1);
        }
        let quote = &text[next..=next];
        at = next + 1 + text[next + 1..].find(quote)? + 1;
    }
}

/// Returns the line and column of a byte, from 1.
pub(super) fn line_and_column(text: &str, at: usize) -> (u32, u32) {
    let before = &text[..at];
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let number = |count: usize| u32::try_from(count + 1).unwrap_or(u32::MAX);
    (number(before.matches('\n').count()), number(before[line_start..].chars().count()))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use crate::cib::{Cib, CibError};

    const CIB: &str = "<?xml version='1.0'?>\n<cib validate-with='none'>\n  <!-- <a> -->\n  <b x=\"a > b\"/>\n  <c>\n    <d y='\"'></d>\n  </c >\n</cib>";

    #[test]
    fn a_text_that_is_cut_off_anywhere_is_recognised() {
        Cib::parse(CIB).unwrap();
        let first = CIB.find("<cib").unwrap() + 2;
        for length in first..CIB.len() {
            let error = Cib::parse(&CIB[..length]).unwrap_err();
            assert!(matches!(error, CibError::CutOff { .. }), "{length}: {error}");
        }
        let inside = &CIB[..CIB.find("</c ").unwrap()];
        assert_eq!(Cib::parse(inside).unwrap_err(), CibError::CutOff { element: "c".to_owned(), line: 5, column: 3 });
    }

    #[test]
    fn other_mistakes_are_not_taken_for_a_missing_end() {
        for text in ["<cib><a></cib>", "<cib>\n&wrong;\n<a>", "<cib>\n<a x=1>\n<b>", "<cib></cib><cib/>", "a"] {
            let error = Cib::parse(text).unwrap_err();
            assert!(matches!(error, CibError::NotXml { .. }), "{text}: {error}");
        }
    }
}
