//! Builds text output: nested lists with headings, and notes for standard error.

use std::fmt::{Display, Write};

/// A piece of output for one of the two streams.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Chunk {
    /// For standard output.
    Out(String),
    /// For standard error.
    Err(String),
}

/// The output of a run, in the order in which a terminal shows it.
#[derive(Debug, Clone, Default)]
pub struct Page {
    chunks: Vec<Chunk>,
    text: String,
    delivered: usize,
    depth: usize,
    plain: bool,
    separate: bool,
    /// Resources on a lost node are shown as unknown. Pacemaker shows their last role.
    pub(super) doubts_lost_nodes: bool,
}

impl Page {
    /// An empty page. A plain page has no headings, indentation or bullets (SIM-32).
    #[must_use]
    pub fn new(plain: bool) -> Self {
        Self { plain, ..Self::default() }
    }

    /// An empty page that shows the resources of a lost node as unknown.
    #[doc(hidden)]
    #[must_use]
    pub fn doubting_lost_nodes() -> Self {
        Self { doubts_lost_nodes: true, ..Self::default() }
    }

    /// Writes a heading and opens a list below it (SIM-30).
    pub fn begin(&mut self, heading: impl Display) {
        if !self.plain {
            self.bullet();
            let _ = writeln!(self.text, "{heading}:");
        }
        self.depth += 1;
    }

    /// Closes the list that was opened last.
    pub fn end(&mut self) {
        self.depth = self.depth.saturating_sub(1);
    }

    /// Writes an item of the open list.
    pub fn item(&mut self, item: impl Display) {
        if !self.plain {
            self.bullet();
        }
        let _ = writeln!(self.text, "{item}");
        self.delivered = self.text.len();
    }

    /// Writes an item and opens a list below it, which [`Page::end`] closes.
    pub fn open(&mut self, item: impl Display) {
        self.item(item);
        self.depth += 1;
    }

    fn bullet(&mut self) {
        if self.depth > 0 {
            let _ = write!(self.text, "{:width$}* ", "", width = 2 * self.depth);
        }
    }

    /// Writes a line without indentation.
    pub fn line(&mut self, line: impl Display) {
        let _ = writeln!(self.text, "{line}");
    }

    /// Writes an empty line.
    pub fn blank(&mut self) {
        self.text.push('\n');
    }

    /// Starts a section: writes an empty line if there is a section above (SIM-34).
    pub fn begin_section(&mut self) {
        self.separate_section();
        self.separate = true;
    }

    /// Writes an empty line if there is a section above.
    pub fn separate_section(&mut self) {
        if self.separate {
            self.blank();
        }
    }

    /// Marks the text above as a section, so that the next section starts with an empty line.
    pub fn mark_section(&mut self) {
        self.separate = true;
    }

    /// Writes a line for standard error. It comes before the text that was written since the last item (SIM-31).
    pub fn note(&mut self, note: impl Display) {
        let waiting = self.text.split_off(self.delivered);
        let delivered = std::mem::replace(&mut self.text, waiting);
        self.delivered = 0;
        if !delivered.is_empty() {
            self.chunks.push(Chunk::Out(delivered));
        }
        self.chunks.push(Chunk::Err(format!("{note}\n")));
    }

    /// Returns the output.
    #[must_use]
    pub fn finish(mut self) -> Vec<Chunk> {
        if !self.text.is_empty() {
            self.chunks.push(Chunk::Out(self.text));
        }
        self.chunks
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_nest() {
        let mut page = Page::new(false);
        page.begin("Outer");
        page.begin("Inner");
        page.item("one");
        page.end();
        page.item("two");
        page.end();
        assert_eq!(page.finish(), [Chunk::Out("Outer:\n  * Inner:\n    * one\n  * two\n".to_owned())]);
    }

    #[test]
    fn a_note_overtakes_a_heading_without_items() {
        let mut page = Page::new(false);
        page.begin("First");
        page.item("one");
        page.end();
        page.begin("Second");
        page.note("careful");
        let expected =
            [Chunk::Out("First:\n  * one\n".to_owned()), Chunk::Err("careful\n".to_owned()), Chunk::Out("Second:\n".to_owned())];
        assert_eq!(page.finish(), expected);
    }

    #[test]
    fn plain_pages_have_items_only() {
        let mut page = Page::new(true);
        page.begin("Scores");
        page.item("one");
        page.end();
        assert_eq!(page.finish(), [Chunk::Out("one\n".to_owned())]);
    }
}
