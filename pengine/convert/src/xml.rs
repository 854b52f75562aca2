//! XML files, with the line of each element.

use roxmltree::{Document, NodeId, ParsingOptions};

use super::ConvertError;
use super::input::InputFile;
use pengine::cib::{ElementId, ElementRef, Tree};

/// Far more than any real file has, so that a hostile one can't fill the memory.
const MAX_NODES: u32 = 5_000_000;

/// A parsed file.
#[derive(Debug)]
pub(super) struct XmlFile<'a> {
    pub(super) name: &'a str,
    pub(super) tree: Tree,
    pub(super) root: ElementId,
    /// The line of each element, by the number of its id.
    lines: Vec<u32>,
}

impl<'a> XmlFile<'a> {
    pub(super) fn parse(file: InputFile<'a>) -> Result<Self, ConvertError> {
        let text = file.text.trim_start_matches('\u{feff}');
        // An XML declaration must come first, but people leave lines before it.
        let skipped = text.len() - text.trim_start().len();
        let text = if text.trim_start().starts_with("<?xml") { &text[skipped..] } else { text };
        let mut line = 1 + count_lines(&file.text[..file.text.len() - text.len()]);
        let options = ParsingOptions { allow_dtd: false, nodes_limit: MAX_NODES, ..ParsingOptions::default() };
        let document = Document::parse_with_options(text, options).map_err(|error| {
            let (row, message) = match error {
                // The parser names the first line, but the end is missing.
                roxmltree::Error::UnclosedRootNode => (1 + count_lines(text.trim_end()), "the file ends too early".to_owned()),
                error => (error.pos().row, error.to_string()),
            };
            ConvertError::NotXml { file: file.name.to_owned(), line: row + line - 1, message }
        })?;
        let (mut tree, mut lines) = (Tree::default(), Vec::new());
        let root = tree.add_root(document.root_element().tag_name().name());
        let mut open: Vec<(NodeId, ElementId)> = Vec::new();
        let mut position = 0;
        for node in document.root_element().descendants().filter(roxmltree::Node::is_element) {
            let parent = node.parent().map(|parent| parent.id());
            while open.last().is_some_and(|(last, _)| Some(*last) != parent) {
                open.pop();
            }
            let attributes = node.attributes().map(|attribute| (attribute.name(), attribute.value()));
            let id = match open.last() {
                Some(&(_, parent)) => tree.add_child_new(parent, node.tag_name().name(), attributes),
                None => {
                    attributes.for_each(|(name, value)| tree.set(root, name, value));
                    root
                }
            };
            line += count_lines(&text[position..node.range().start]);
            position = node.range().start;
            lines.push(line);
            open.push((node.id(), id));
        }
        Ok(Self { name: file.name, tree, root, lines })
    }

    pub(super) fn root(&self) -> ElementRef<'_> {
        self.tree.get(self.root)
    }

    /// Returns the line of an element. For an added element, it is that of the last one in the file.
    pub(super) fn line(&self, id: ElementId) -> u32 {
        self.lines.get(id.index()).or(self.lines.last()).copied().unwrap_or(1)
    }
}

fn count_lines(text: &str) -> u32 {
    u32::try_from(text.bytes().filter(|&byte| byte == b'\n').count()).unwrap_or(u32::MAX)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn elements_know_their_lines() {
        let text = "\u{feff}\r\n<?xml version='1.0'?>\n<a x='1'>\n  <b>\n<c/></b>\n\n  <d/>\n</a>";
        let file = XmlFile::parse(InputFile { name: "f", text }).unwrap();
        let found: Vec<_> = file.root().descendants().map(|at| (at.name(), file.line(at.element_id()))).collect();
        assert_eq!(found, [("a", 3), ("b", 4), ("c", 5), ("d", 7)]);
        assert_eq!(file.root().attr("x"), Some("1"));
        let error = XmlFile::parse(InputFile { name: "f", text: "<a>\n<b>\n</a>" }).unwrap_err();
        assert!(matches!(error, ConvertError::NotXml { line: 3, .. }), "{error}");
    }
}
