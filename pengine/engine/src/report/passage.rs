//! An explanation as sentences and nested lists. The terminal and the console show the same ones.

use std::fmt;

use super::Page;
use crate::analysis::explain::Measure;

/// A sentence or a title, and the list that follows it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Passage {
    /// What the text is.
    pub kind: PassageKind,
    /// The sentence, or the title without a colon.
    pub text: String,
    /// The list.
    pub items: Vec<Item>,
}

/// What the text of a passage is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PassageKind {
    /// A sentence that begins a paragraph.
    Sentence,
    /// A sentence that goes on with the paragraph before it.
    Sequel,
    /// The title of a list.
    Title,
}

/// What a passage of a diagnosis is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Topic {
    /// What it does now and next.
    Headline,
    /// What happens, why, and what the cluster waits for.
    Events,
    /// What helps.
    Remedies,
    /// What `check` says, and whether a loss is avoidable.
    Findings,
    /// Why it has its node.
    Placement,
    /// The scores of the nodes.
    Scores,
    /// Its parts and actions, and what changes with it.
    Details,
}

impl Topic {
    /// A list about this, unless it is empty.
    pub(super) fn list(self, title: &str, items: impl IntoIterator<Item = impl Into<Item>>) -> Option<(Self, Passage)> {
        Some((self, Passage::list(title, items)?))
    }
}

/// An item of a list.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Item {
    /// A text.
    Text {
        /// The text.
        text: String,
        /// The texts in the list below it.
        below: Vec<String>,
    },
    /// Something that an administrator can do.
    Remedy {
        /// What has to hold first. It is empty, or ends in a colon and a blank.
        condition: &'static str,
        /// What to do.
        measure: Measure,
        /// The same as a command, or in words.
        instruction: String,
        /// What comes of it.
        effect: String,
    },
}

impl From<String> for Item {
    fn from(text: String) -> Self {
        Self::Text { text, below: Vec::new() }
    }
}

impl Item {
    /// The item with the list below it, in one line.
    pub(super) fn to_line(&self) -> String {
        match self {
            Self::Text { text, below } if !below.is_empty() => format!("{}: {}", text.trim_end_matches(':'), below.join("; ")),
            _ => self.to_string(),
        }
    }
}

/// Writes the item's own line.
impl fmt::Display for Item {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text { text, .. } => f.write_str(text),
            Self::Remedy { condition, instruction, effect, .. } => write!(f, "{condition}{instruction} -> {effect}"),
        }
    }
}

impl Passage {
    /// A passage without a list.
    #[must_use]
    pub fn new(kind: PassageKind, text: String) -> Self {
        Self { kind, text, items: Vec::new() }
    }

    /// A list with a title, unless it is empty.
    pub fn list(title: &str, items: impl IntoIterator<Item = impl Into<Item>>) -> Option<Self> {
        let items: Vec<Item> = items.into_iter().map(Into::into).collect();
        (!items.is_empty()).then(|| Self { kind: PassageKind::Title, text: title.to_owned(), items })
    }
}

/// Passages as text for a terminal.
#[must_use]
pub fn to_text(passages: &[Passage]) -> String {
    super::explain::text_of(page_of(passages))
}

/// Writes passages for a terminal.
pub(super) fn page_of(passages: &[Passage]) -> Page {
    let mut page = Page::new(false);
    for (index, Passage { kind, text, items }) in passages.iter().enumerate() {
        if index > 0 && *kind != PassageKind::Sequel {
            page.blank();
        }
        match kind {
            PassageKind::Title => page.begin(text),
            PassageKind::Sentence | PassageKind::Sequel => page.open(text),
        }
        for item in items {
            page.open(item);
            if let Item::Text { below, .. } = item {
                below.iter().for_each(|text| page.item(text));
            }
            page.end();
        }
        page.end();
    }
    page
}
