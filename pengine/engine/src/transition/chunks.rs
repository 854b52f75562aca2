//! Passes a long text on in chunks. The graph of a large cluster has many megabytes, and fresh memory for all of it costs more time than
//! making the text.

use std::fmt::{self, Write};

/// About so many bytes are passed on at once.
const CHUNK: usize = 60 * 1024;

/// Collects small pieces of a text for a writer.
pub(super) struct Chunks<'o> {
    /// What wasn't passed on yet.
    pub text: String,
    out: &'o mut dyn Write,
}

impl<'o> Chunks<'o> {
    pub fn new(out: &'o mut dyn Write) -> Self {
        Self { text: String::new(), out }
    }

    /// Passes the text on if there is enough of it.
    pub fn pass_on(&mut self) -> fmt::Result {
        if self.text.len() >= CHUNK {
            self.out.write_str(&self.text)?;
            self.text.clear();
        }
        Ok(())
    }

    /// Passes the rest on.
    pub fn finish(self) -> fmt::Result {
        self.out.write_str(&self.text)
    }
}
