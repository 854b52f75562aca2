//! Why a text is not a usable CIB.

use roxmltree::{Error, TextPos};

use super::MAX_NODES;
use super::open_element::{OpenElement, line_and_column, open_at_end};

/// Why a text is not a usable CIB.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CibError {
    /// The text ends too early.
    #[error(
        "line {line}, column {column}: the element <{element}> that begins here has no end, because the end of the text is missing"
    )]
    #[allow(missing_docs)]
    CutOff { element: String, line: u32, column: u32 },
    /// The text has a document type declaration, with which a small document could expand into a huge one.
    #[error("line {line}, column {column}: a document type declaration (<!DOCTYPE ...>) is not allowed in a CIB; remove it")]
    #[allow(missing_docs)]
    DocumentType { line: u32, column: u32 },
    /// The text has more elements, comments and texts than are supported.
    #[error("the document has more than {MAX_NODES} XML nodes, which is the limit 'xml_nodes'; no real CIB is that large")]
    TooManyNodes,
    /// The text is not well-formed.
    #[error("line {line}, column {column}: this is not well-formed XML: {message}")]
    #[allow(missing_docs)]
    NotXml { message: String, line: u32, column: u32 },
    /// The root element is not `cib`.
    #[error(
        "line {line}, column {column}: a CIB begins with a <cib> element, but this document begins with <{name}>{}",
        explain_root(name)
    )]
    #[allow(missing_docs)]
    NoCibElement { name: String, line: u32, column: u32 },
    /// The document names no schema, or an unknown one (CIB-12).
    #[error("line {line}, column {column}: {}", explain_schema(schema.as_deref()))]
    #[allow(missing_docs)]
    UnknownSchema { schema: Option<String>, line: u32, column: u32 },
}

const WEB_PAGE: &str = "it is a web page; download the file itself";

fn explain_root(name: &str) -> String {
    if name == "html" { format!(": {WEB_PAGE}") } else { String::new() }
}

fn is_web_page(text: &str) -> bool {
    let start = text.trim_start();
    ["<!doctype html", "<html"].into_iter().any(|tag| start.get(..tag.len()).is_some_and(|begin| begin.eq_ignore_ascii_case(tag)))
}

fn explain_schema(schema: Option<&str>) -> String {
    let problem = match schema {
        Some(schema) => format!("validate-with names an unknown schema, '{schema}'"),
        None => "the <cib> element has no validate-with attribute".to_owned(),
    };
    format!("{problem}; set it to the schema that the document follows, pacemaker-1.0 to pacemaker-4.0, or to none")
}

impl CibError {
    /// Explains an error of the parser.
    pub(super) fn of_parser(error: &Error, text: &str) -> Self {
        let TextPos { row: line, col: column } = error.pos();
        if is_web_page(text) {
            return Self::NotXml { message: WEB_PAGE.to_owned(), line, column };
        }
        if matches!(error, Error::NodesLimitReached) {
            return Self::TooManyNodes;
        }
        if matches!(error, Error::DtdDetected) {
            let (line, column) = line_and_column(text, text.find("<!DOCTYPE").unwrap_or_default());
            return Self::DocumentType { line, column };
        }
        // The parser reports some early ends at their place, and others at the start.
        let may_be_early_end = |open: &OpenElement<'_>| {
            matches!(error, Error::NoRootNode | Error::UnclosedRootNode | Error::UnexpectedEndOfStream)
                || (line, column) >= open.last_tag
        };
        if let Some(open) = open_at_end(text).filter(may_be_early_end) {
            let (line, column) = open.position;
            return Self::CutOff { element: open.name.to_owned(), line, column };
        }
        let wrong = text
            .lines()
            .nth((line as usize).saturating_sub(1))
            .and_then(|row| row.chars().nth((column as usize).saturating_sub(1)));
        if wrong == Some('\u{a0}') {
            let message =
                "there is a non-breaking space, as in a text that was copied from a web page; replace all of them by spaces";
            return Self::NotXml { message: message.to_owned(), line, column };
        }
        let message = error.to_string();
        // The parser's message ends with the position, which the error shows separately.
        let message = message.strip_suffix(&format!(" at {line}:{column}")).unwrap_or(&message).to_owned();
        Self::NotXml { message, line, column }
    }
}
