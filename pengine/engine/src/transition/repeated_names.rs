//! Uses the attributes of an action's start tag again. Actions with the same operation follow each other, and there are few nodes.

use crate::cib::write_escaped;

use super::element::{ElementWriter, Subject};

/// The parts of earlier start tags, as text.
#[derive(Debug, Default)]
pub(super) struct RepeatedNames {
    subject: Option<Subject>,
    operation: String,
    /// By the index of the node. A text is empty until it is needed.
    nodes: Vec<String>,
}

impl RepeatedNames {
    /// Writes all that [`ElementWriter::names`] hands over.
    pub fn write(&mut self, element: ElementWriter<'_, '_>, with_lock: bool, out: &mut String) {
        element.number_names(into(out));
        let subject = element.subject();
        if subject.is_none() || subject != self.subject {
            self.subject = subject;
            self.operation.clear();
            element.operation_names(into(&mut self.operation));
        }
        out.push_str(&self.operation);
        match element.cluster_node() {
            Some(node) => out.push_str(self.of_node(node.index(), element)),
            None => element.node_names(into(out)),
        }
        element.lock_names(with_lock, into(out));
    }

    fn of_node(&mut self, index: usize, element: ElementWriter<'_, '_>) -> &str {
        if self.nodes.len() <= index {
            self.nodes.resize(index + 1, String::new());
        }
        let text = &mut self.nodes[index];
        if text.is_empty() {
            element.node_names(into(text));
        }
        text
    }
}

/// Returns a function that writes an attribute. Inlined, each name is a constant, and is copied without a call.
fn into(out: &mut String) -> impl FnMut(&'static str, &[&str]) {
    #[inline(always)]
    |name, pieces| {
        out.push(' ');
        out.push_str(name);
        out.push_str("=\"");
        // Writing into a string can't fail.
        pieces.iter().filter(|piece| !piece.is_empty()).for_each(|piece| _ = write_escaped(out, piece));
        out.push('"');
    }
}
