//! Writes elements as XML text, indented by two spaces per level (GRAPH-33, GRAPH-34).

use super::storable::{MAX_DEPTH, as_stored};
use super::{ElementRef, Tree, write_attribute};
use crate::base::passes;

/// Writes an element and everything in it, also the comments.
#[must_use]
pub fn write_xml(element: ElementRef<'_>) -> String {
    let mut text = String::new();
    write_without(&mut text, element, &|_| false);
    text
}

/// Appends an element to a text, without some of the elements in it.
pub(super) fn write_without(text: &mut String, element: ElementRef<'_>, is_left_out: &dyn Fn(ElementRef<'_>) -> bool) {
    let tree: &Tree = element.tree();
    // Each entry of the stack opens or closes an element. There is no recursion, so a deep document can't overflow the call stack.
    let mut stack = vec![(element.element_id(), 0, false)];
    while let Some((id, depth, is_end)) = stack.pop() {
        let element = tree.get(id);
        if is_end {
            write_comments(text, element.comments_at_end(), depth + 1);
            indent(text, depth);
            text.push_str("</");
            text.push_str(element.name());
            text.push_str(">\n");
            continue;
        }
        if depth > 0 {
            write_comments(text, element.comments_before(), depth);
        }
        indent(text, depth);
        text.push('<');
        text.push_str(element.name());
        for (name, value) in element.attributes() {
            // Writing into a string can't fail.
            let _ = write_attribute(text, name, value);
        }
        stack.push((id, depth, true));
        let first = stack.len();
        let children = element.children().filter(|&child| !is_left_out(child));
        stack.extend(children.map(|child| (child.element_id(), depth + 1, false)));
        if stack.len() == first && element.comments_at_end().next().is_none() {
            stack.pop();
            text.push_str("/>\n");
        } else {
            stack[first..].reverse();
            text.push_str(">\n");
        }
    }
    passes::count(|passes| passes.written_bytes += text.len());
}

fn indent(text: &mut String, depth: usize) {
    // Without a limit, the text of a deep document would grow with the square of its depth.
    (0..depth.min(MAX_DEPTH)).for_each(|_| text.push_str("  "));
}

/// Writes each comment on its own.
pub(super) fn write_comments<'c>(text: &mut String, comments: impl Iterator<Item = &'c str>, depth: usize) {
    for comment in comments {
        indent(text, depth);
        text.extend(["<!--", &as_stored(comment), "-->\n"]);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::cib::Cib;

    #[test]
    fn elements_are_indented_and_values_escaped() {
        let mut tree = Tree::default();
        let root = tree.add_root("a");
        let child = tree.add_child_with(root, "b", &[("x", "<\"&'>\u{e9}\t\n\u{7f}"), ("empty", "")]);
        tree.add_child(child, "c");
        tree.add_child(root, "d");
        let expected =
            "<a>\n  <b x=\"&lt;&quot;&amp;'&gt;\u{e9}&#x09;&#x0A;&#x7F;\" empty=\"\">\n    <c/>\n  </b>\n  <d/>\n</a>\n";
        assert_eq!(write_xml(tree.get(root)), expected);
    }

    #[test]
    fn comments_stay_at_their_places() {
        let text = "<!-- top -->\n<cib validate-with=\"none\">\n  <!-- a -->\n  <!-- b -->\n  <a>\n    <!-- in a -->\n  </a>\n  <b>\n    <c/>\n    \
                    <!-- end of b -->\n  </b>\n  <status/>\n  <!-- end -->\n</cib>\n";
        let mut cib = Cib::parse(text).unwrap();
        assert_eq!(cib.to_xml(), text);
        let b = cib.root().child("b").unwrap().element_id();
        cib.tree_mut().add_child(b, "d");
        assert!(cib.to_xml().contains("<!-- end of b -->\n    <d/>\n  </b>"));
        let mut copy = Tree::default();
        let root = copy.add_copy(None, cib.root());
        assert_eq!(write_xml(copy.get(root)), write_xml(cib.root()));
    }
}
