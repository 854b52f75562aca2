//! The input of a transition.

use pengine::TextPart;

/// The document that a transition was planned from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TransitionInput {
    /// The number of the transition.
    pub transition: u32,
    /// The document's text. Successive inputs share the parts that haven't changed.
    pub parts: Vec<TextPart>,
}

impl TransitionInput {
    /// The document as one text.
    #[must_use]
    pub fn xml(&self) -> String {
        self.parts.iter().map(TextPart::as_str).collect()
    }
}
