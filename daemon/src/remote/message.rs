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
        let options = roxmltree::ParsingOptions { nodes_limit: MAX_ELEMENTS, ..roxmltree::ParsingOptions::default() };
        Self::of(roxmltree::Document::parse_with_options(text, options)?.root_element(), MAX_DEPTH)
    }

    fn of(node: roxmltree::Node<'_, '_>, levels: usize) -> Result<Self, ParseError> {
        let levels = levels.checked_sub(1).ok_or(ParseError::TooDeep)?;
        let children = node.children().filter(roxmltree::Node::is_element).map(|child| Self::of(child, levels));
        Ok(Self {
            attributes: node.attributes().map(|attribute| (attribute.name().to_owned(), attribute.value().to_owned())).collect(),
            children: children.collect::<Result<_, _>>()?,
            ..Self::new(node.tag_name().name())
        })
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
