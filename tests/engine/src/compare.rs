//! How the outputs of a recorded case are compared: without white space, and without the order of lines where it has no meaning.

use std::borrow::Cow;
use std::fmt;

use pengine_testing::expected;

/// An output of a case.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Part {
    Summary,
    Scores,
    Dot,
    Graph,
    Stderr,
}

/// All parts.
pub const PARTS: [Part; 5] = [Part::Summary, Part::Scores, Part::Dot, Part::Graph, Part::Stderr];

impl Part {
    /// The part's name.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Part::Summary => "summary",
            Part::Scores => "scores",
            Part::Dot => "dot",
            Part::Graph => "graph",
            Part::Stderr => "stderr",
        }
    }

    /// The folder of the expected outputs, which is also their file extension.
    pub(crate) fn folder(self) -> &'static str {
        if self == Part::Graph { "exp" } else { self.name() }
    }
}

/// The outputs of a case.
#[derive(Debug, Clone, Default)]
pub(crate) struct Outputs {
    pub(crate) summary: String,
    pub(crate) scores: String,
    pub(crate) dot: String,
    pub(crate) graph: String,
    pub(crate) stderr: String,
}

/// A part that differs from the expected output.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Difference {
    /// The part.
    pub part: Part,
    /// The lines that differ.
    lines: String,
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "  {}:{}", self.part.name(), self.lines)
    }
}

/// Compares a part with the expected output. Returns nothing if they are equal.
pub(crate) fn compare(part: Part, outputs: &Outputs, expected: &str) -> Option<Difference> {
    let mut found: Vec<Cow<'_, str>> = match part {
        Part::Summary => lines(&outputs.summary),
        Part::Stderr => lines(&outputs.stderr),
        Part::Graph => graph_lines(&outputs.graph),
        Part::Scores => lines(&outputs.scores),
        Part::Dot => dot_lines(&outputs.dot),
    };
    if part == Part::Scores {
        found.sort();
    }
    let expected = if part == Part::Graph { graph_lines(expected) } else { lines(expected) };
    let without_space = |line: &str| line.split_whitespace().collect::<String>();
    let is_equal = |a: &str, b: &str| without_space(a) == without_space(b);
    let lines = expected::difference(&not_empty(&expected), &not_empty(&found), is_equal)?;
    Some(Difference { part, lines })
}

fn lines(text: &str) -> Vec<Cow<'_, str>> {
    text.lines().map(Cow::Borrowed).collect()
}

/// The lines between the first and the last have no order, and equal lines count once.
fn dot_lines(text: &str) -> Vec<Cow<'_, str>> {
    let mut lines = lines(text);
    if let [_, between @ .., _] = &mut lines[..] {
        between.sort();
    }
    lines.dedup();
    lines
}

/// Removes two attributes that depend on the program's version, not on its decisions.
fn graph_lines(text: &str) -> Vec<Cow<'_, str>> {
    let without = |line| without_attribute(without_attribute(Cow::Borrowed(line), "crm_feature_set"), "batch-limit");
    text.lines().map(without).collect()
}

fn without_attribute<'t>(line: Cow<'t, str>, name: &str) -> Cow<'t, str> {
    let begin = format!("{name}=\"");
    let Some((before, rest)) = line.split_once(&begin) else { return line };
    let Some((_, after)) = rest.split_once('"') else { return line };
    Cow::Owned(format!("{before}{after}"))
}

fn not_empty(lines: &[Cow<'_, str>]) -> Vec<String> {
    lines.iter().map(|line| line.trim()).filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spaces_and_empty_lines_do_not_matter() {
        let dot = "digraph {\nb -> a\na\nb -> a\n\na\n}\n".to_owned();
        let outputs = Outputs { dot, summary: "* a\n".to_owned(), ..Outputs::default() };
        assert_eq!(compare(Part::Dot, &outputs, "digraph {\na\nb->a\n}"), None);
        assert_eq!(compare(Part::Summary, &outputs, "\n  *a"), None);
        let difference = compare(Part::Summary, &outputs, "* a\n* b").map(|difference| difference.to_string());
        assert_eq!(difference.as_deref(), Some("  summary:\n    - * b"));
    }

    #[test]
    fn the_graph_may_have_another_version() {
        let graph = "<g batch-limit=\"0\" x=\"1\">\n<a crm_feature_set=\"3\"/>".to_owned();
        let outputs = Outputs { graph, ..Outputs::default() };
        assert_eq!(compare(Part::Graph, &outputs, "<g batch-limit=\"9\" x=\"1\">\n<a crm_feature_set=\"4\"/>"), None);
        assert!(compare(Part::Graph, &outputs, "<g x=\"2\">\n<a/>").is_some());
    }
}
