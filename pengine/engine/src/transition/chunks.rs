//! Passes a long text on in chunks. The graph of a large cluster has many megabytes, and fresh memory for all of it costs more time than
//! making the text.

use std::fmt::{self, Write};

/// Chunks end at multiples of this length. Linux writes such chunks into a file in half the time of others.
const CHUNK: usize = 128 * 1024;

/// Collects small pieces of a text for a writer.
pub(super) struct Chunks<'o> {
    /// What wasn't passed on yet.
    pub text: String,
    /// The number of bytes that were passed on.
    passed: usize,
    out: &'o mut dyn Write,
}

impl<'o> Chunks<'o> {
    pub fn new(out: &'o mut dyn Write) -> Self {
        Self { text: String::new(), passed: 0, out }
    }

    /// Passes the text on if there is enough of it.
    pub fn pass_on(&mut self) -> fmt::Result {
        let beyond = (self.passed + self.text.len()) % CHUNK;
        if beyond < self.text.len() {
            // A chunk that would end inside a character is a little longer.
            let end = (self.text.len() - beyond..self.text.len()).find(|&at| self.text.is_char_boundary(at));
            let end = end.unwrap_or(self.text.len());
            self.out.write_str(&self.text[..end])?;
            self.text.drain(..end);
            self.passed += end;
        }
        Ok(())
    }

    /// Passes the rest on.
    pub fn finish(self) -> fmt::Result {
        self.out.write_str(&self.text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chunks_end_between_characters_and_lose_nothing() -> fmt::Result {
        let (piece, mut whole) = ("€".repeat(1000), String::new());
        let mut chunks = Chunks::new(&mut whole);
        for _ in 0..200 {
            chunks.text.push_str(&piece);
            chunks.pass_on()?;
            assert!(chunks.text.len() < CHUNK);
        }
        chunks.finish()?;
        assert_eq!(whole, piece.repeat(200));
        Ok(())
    }
}
