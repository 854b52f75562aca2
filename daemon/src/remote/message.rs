//! The XML element that a message consists of.

use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

use pengine::cib::write_attribute;

/// How deep the elements of a message may be nested. The requests of tools need about ten levels.
const MAX_DEPTH: usize = 32;
/// How many elements a message may have.
const MAX_ELEMENTS: u32 = 100_000;

/// An element without text.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Element {
    /// Its name.
    pub name: String,
    /// Its attributes, by name.
    pub attributes: BTreeMap<String, String>,
    /// The elements in it.
    pub children: Vec<Element>,
    /// Further elements in it that are already written as XML. A whole CIB need not be parsed to be sent.
    written: String,
}

/// Why a text is no message.
#[derive(Debug, thiserror::Error)]
pub enum ParseError {
    /// It is not well-formed.
    #[error(transparent)]
    Xml(#[from] roxmltree::Error),
    /// It has too many levels.
    #[error("its elements are nested more than {MAX_DEPTH} levels deep")]
    TooDeep,
}

impl Element {
    /// An element with nothing in it.
    #[must_use]
    pub fn new(name: &str) -> Self {
        Self { name: name.to_owned(), ..Self::default() }
    }

    /// Reads an element.
    ///
    /// # Errors
    ///
    /// See [`ParseError`].
    pub fn parse(text: &str) -> Result<Self, ParseError> {
        if is_too_deep(text) {
            return Err(ParseError::TooDeep);
        }
        let options = roxmltree::ParsingOptions { nodes_limit: MAX_ELEMENTS, ..roxmltree::ParsingOptions::default() };
        Ok(Self::of(roxmltree::Document::parse_with_options(text, options)?.root_element()))
    }

    fn of(node: roxmltree::Node<'_, '_>) -> Self {
        Self {
            attributes: node.attributes().map(|attribute| (attribute.name().to_owned(), attribute.value().to_owned())).collect(),
            children: node.children().filter(roxmltree::Node::is_element).map(Self::of).collect(),
            ..Self::new(node.tag_name().name())
        }
    }

    /// The same element with an attribute.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl ToString) -> Self {
        self.attributes.insert(name.to_owned(), value.to_string());
        self
    }

    /// The same element with an attribute, if there is a value.
    #[must_use]
    pub fn with_optional(self, name: &str, value: Option<impl ToString>) -> Self {
        value.into_iter().fold(self, |element, value| element.with(name, value))
    }

    /// The same element with one more child.
    #[must_use]
    pub fn with_child(mut self, child: Self) -> Self {
        self.children.push(child);
        self
    }

    /// The same element with children that are already written as XML.
    #[must_use]
    pub fn with_written(self, written: String) -> Self {
        Self { written, ..self }
    }

    /// The value of an attribute.
    #[must_use]
    pub fn attr(&self, name: &str) -> Option<&str> {
        self.attributes.get(name).map(String::as_str)
    }

    /// The same as a number.
    #[must_use]
    pub fn number<T: FromStr>(&self, name: &str) -> Option<T> {
        self.attr(name)?.parse().ok()
    }

    /// The first child with this name.
    #[must_use]
    pub fn child(&self, name: &str) -> Option<&Self> {
        self.children.iter().find(|child| child.name == name)
    }
}

/// The parser calls itself for each level, so a deep text would overflow the stack before it is refused.
fn is_too_deep(mut text: &str) -> bool {
    let mut depth = 0_usize;
    while let Some((_, tag)) = text.split_once('<') {
        let skipped = [("!--", "-->"), ("![CDATA[", "]]>"), ("?", "?>")].into_iter();
        let mut skipped = skipped.filter_map(|(begin, end)| Some(tag.strip_prefix(begin)?.split_once(end).unwrap_or_default().1));
        text = skipped.next().unwrap_or_else(|| {
            let mut quote = None;
            let end = tag.find(|letter| {
                match quote {
                    None if matches!(letter, '"' | '\'') => quote = Some(letter),
                    Some(open) if open == letter => quote = None,
                    _ => {}
                }
                quote.is_none() && letter == '>'
            });
            let (inside, rest) = tag.split_at(end.unwrap_or(tag.len()));
            depth = if inside.starts_with('/') { depth.saturating_sub(1) } else { depth + usize::from(!inside.ends_with('/')) };
            rest
        });
        if depth > MAX_DEPTH {
            return true;
        }
    }
    false
}

impl fmt::Display for Element {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "<{}", self.name)?;
        self.attributes.iter().try_for_each(|(name, value)| write_attribute(out, name, value))?;
        if self.children.is_empty() && self.written.is_empty() {
            return out.write_str("/>");
        }
        out.write_str(">")?;
        self.children.iter().try_for_each(|child| child.fmt(out))?;
        write!(out, "{}</{}>", self.written.trim(), self.name)
    }
}
