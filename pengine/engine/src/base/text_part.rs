//! A part of a long text. Texts that resemble each other share most of their parts.

use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash, Hasher};
use std::ops::Range;
use std::sync::Arc;

/// How many bytes a part of a split text has. Longer parts are packed better, but a change costs more.
const LENGTH: Range<usize> = 8 * 1024..128 * 1024;
/// One in so many lines can end a part.
const LINES: u64 = 256;

/// A part of a text. Copying it, and comparing it with a copy, take the same short time for any length.
#[derive(Debug, Clone)]
pub struct TextPart {
    hash: u64,
    text: Arc<str>,
}

impl TextPart {
    /// Makes one part of a text.
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self { hash: hash(text), text: text.into() }
    }

    /// Splits a text. The content of a line decides whether a part ends with it, so a change leaves distant parts as they are.
    #[must_use]
    pub fn split(text: &str) -> Vec<Self> {
        let (mut parts, mut start, mut end) = (Vec::new(), 0, 0);
        for line in text.split_inclusive('\n') {
            end += line.len();
            let is_long_enough = end - start >= LENGTH.start;
            if end == text.len() || end - start >= LENGTH.end || is_long_enough && hash(line).is_multiple_of(LINES) {
                parts.push(Self::new(&text[start..end]));
                start = end;
            }
        }
        parts
    }

    /// Its text.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.text
    }
}

impl PartialEq for TextPart {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.text, &other.text) || self.text == other.text
    }
}

impl Eq for TextPart {}

impl Hash for TextPart {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.hash.hash(state);
    }
}

fn hash(text: &str) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(text)
}
