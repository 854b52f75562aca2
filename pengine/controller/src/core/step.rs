//! What follows from one event.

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

/// What follows from one event.
#[derive(Debug)]
pub struct Step<E> {
    /// The effects in the order in which they must be carried out.
    pub effects: Vec<E>,
    /// The inputs to keep.
    pub inputs: Vec<TransitionInput>,
}

impl<E> Step<E> {
    /// The effects, with one more for each input. That copies the whole document.
    pub fn into_effects(self, archive: impl Fn(u32, String) -> E) -> Vec<E> {
        self.inputs.iter().map(|input| archive(input.transition, input.xml())).chain(self.effects).collect()
    }
}
