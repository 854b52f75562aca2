//! Writes an element as XML, for which the language has no words (LANG-73, LANG-74).

use std::fmt::Write;

use super::same::comments_in;
use super::{Writer, comment};
use crate::cib::{ElementRef, write_attribute};
use crate::crm_language::command::CommandKind;
use crate::crm_language::dialect::Dialect;

impl Writer<'_> {
    /// Writes `xml ELEMENT`. Comments directly in the element stand before the command, unless they have several lines.
    pub fn xml(&self, kind: CommandKind, element: ElementRef<'_>, without_comments: bool) -> String {
        let mut printer = Printer { text: String::from("xml "), depth_in_cib: element_depth(element) };
        // crmsh 4 leaves out the element around defaults.
        let is_default =
            matches!(kind, CommandKind::ResourceDefaults | CommandKind::OperationDefaults) && self.dialect == Dialect::Crmsh5;
        if is_default {
            printer.text.push_str(&format!("<{}> \\\n", kind.section()));
        }
        printer.print(element, usize::from(is_default), without_comments);
        if is_default {
            printer.text.push_str(&format!(" \\\n</{}>", kind.section()));
        }
        printer.text.push('\n');
        printer.text
    }
}

fn element_depth(element: ElementRef<'_>) -> usize {
    std::iter::successors(element.parent(), |parent| parent.parent()).count()
}

/// Writes elements with indentation. Lines are joined by backslashes.
struct Printer {
    text: String,
    /// How deep the element of the command is in the CIB.
    depth_in_cib: usize,
}

/// What comes next.
enum Step<'t> {
    Open(ElementRef<'t>, usize, bool),
    Close(ElementRef<'t>, usize, bool),
    Comment(String, usize),
}

impl Printer {
    fn print(&mut self, top: ElementRef<'_>, indent: usize, without_comments: bool) {
        // There is no recursion, so a deep document can't overflow the call stack.
        let mut steps = vec![Step::Open(top, 0, false)];
        while let Some(step) = steps.pop() {
            match step {
                Step::Open(element, depth, is_inline) => {
                    if !is_inline {
                        self.new_line(depth, indent);
                    }
                    self.text.push_str(&format!("<{}", element.name()));
                    for (name, value) in element.attributes() {
                        // Writing into a string can't fail.
                        let _ = write_attribute(&mut self.text, name, value);
                    }
                    let has_comments = comments_in(element).next().is_some() && !(depth == 0 && without_comments);
                    if element.children().next().is_none() && !has_comments {
                        self.text.push_str("/>");
                        continue;
                    }
                    self.text.push('>');
                    // An element with a comment keeps its line breaks as they are in the document.
                    let is_inline = is_inline || has_comments;
                    let first = steps.len();
                    for (number, child) in element.children().enumerate() {
                        if has_comments && depth > 0 {
                            steps.extend(child.comments_before().map(|text| Step::Comment(text.to_owned(), depth + 1)));
                        }
                        steps.push(Step::Open(child, depth + 1, is_inline));
                        if has_comments && depth == 0 && number == 0 {
                            // The comments of the command itself stand behind the first element.
                            steps.extend(comments_in(element).map(|text| Step::Comment(comment(text), 1)));
                        }
                    }
                    if has_comments && depth > 0 {
                        steps.extend(element.comments_at_end().map(|text| Step::Comment(text.to_owned(), depth)));
                    }
                    steps.push(Step::Close(element, depth, is_inline));
                    steps[first..].reverse();
                }
                Step::Close(element, depth, is_inline) => {
                    if !is_inline {
                        self.text.push_str(" \\\n");
                        self.text.push_str(&"  ".repeat(depth + indent));
                    }
                    let _ = write!(self.text, "</{}>", element.name());
                }
                Step::Comment(comment, next_depth) => {
                    let indentation = "  ".repeat(self.depth_in_cib + next_depth);
                    let _ = write!(self.text, "<!--{}--> \\\n{indentation}", comment.replace('\n', " \\\n"));
                }
            }
        }
    }

    fn new_line(&mut self, depth: usize, indent: usize) {
        if depth > 0 {
            self.text.push_str(" \\\n");
        }
        self.text.push_str(&"  ".repeat(depth + indent));
    }
}
