//! Messages as bytes. Large ones are split into parts. Nodes that were online for all parts put them together again.

use std::collections::BTreeMap;

use super::NodeId;
use super::supplement::{Envelope, Reader};

/// The oldest version of the protocol that this program speaks.
pub const OLDEST_PROTOCOL: u32 = 1;
/// The newest version of the protocol that this program speaks.
pub const NEWEST_PROTOCOL: u32 = if cfg!(feature = "remote") { WITH_REMOTES } else { WITH_REMOTES - 1 };
/// The version that has brought remote nodes, and nothing else.
pub(super) const WITH_REMOTES: u32 = 7;

/// The size of a part.
const MAX_PART_BYTES: usize = 256 * 1024;
/// The largest message. Larger ones are ignored.
const MAX_IN_ALL: usize = 256 * 1024 * 1024;

const FIRST: u8 = 1;
const LAST: u8 = 2;

/// A batch as parts to be sent in order.
///
/// # Errors
///
/// The batch can't be written as JSON. This doesn't happen, because it has only texts and numbers.
pub(super) fn parts(batch: &Envelope) -> Result<Vec<Vec<u8>>, serde_json::Error> {
    let bytes = serde_json::to_vec(batch)?;
    let chunks: Vec<&[u8]> = bytes.chunks(MAX_PART_BYTES).collect();
    let last = chunks.len().saturating_sub(1);
    let part = |(at, chunk): (usize, &&[u8])| {
        let flags = if at == 0 { FIRST } else { 0 } | if at == last { LAST } else { 0 };
        [&[flags], *chunk].concat()
    };
    Ok(chunks.iter().enumerate().map(part).collect())
}

/// Messages that are not complete.
#[derive(Debug, Clone, Default)]
pub struct Assembly {
    begun: BTreeMap<NodeId, Vec<u8>>,
}

impl Assembly {
    /// Takes a part. Returns the message if this completes it.
    ///
    /// # Errors
    ///
    /// What was sent is no message of this protocol.
    pub(super) fn take(&mut self, from: NodeId, part: &[u8], reader: Reader<'_>) -> Result<Option<Envelope>, serde_json::Error> {
        let Some((flags, chunk)) = part.split_first() else { return Ok(None) };
        if *flags == FIRST | LAST {
            self.begun.remove(&from);
            return Envelope::read(chunk, reader).map(Some);
        }
        if flags & FIRST != 0 {
            self.begun.insert(from, Vec::new());
        }
        // A node that missed the first part ignores the others.
        let Some(begun) = self.begun.get_mut(&from) else { return Ok(None) };
        if begun.len() + chunk.len() > MAX_IN_ALL {
            self.begun.remove(&from);
            return Ok(None);
        }
        begun.extend_from_slice(chunk);
        if flags & LAST == 0 {
            return Ok(None);
        }
        let bytes = self.begun.remove(&from).unwrap_or_default();
        Envelope::read(&bytes, reader).map(Some)
    }

    /// Drops incomplete messages after a change of the membership, because not all nodes have their first parts.
    pub fn forget(&mut self) {
        self.begun.clear();
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::super::{Message, Term};
    use super::*;

    const READER: Reader<'_> = Reader { id: NodeId(1), node: "alice", is_coordinator: false };

    fn batch(text: &str) -> Envelope {
        let mut batch = Envelope::default();
        batch.term = Some(Term { number: 3, coordinator: NodeId(1), origin: 9 });
        batch.push(Message::ShutdownAllowed(text.to_owned()));
        batch
    }

    #[test]
    fn large_messages_are_split_and_put_together() {
        let large = batch(&"long ".repeat(200_000));
        let parts_of_it = parts(&large).unwrap();
        assert_eq!(parts_of_it.len(), 4);
        let mut assembly = Assembly::default();
        for part in &parts_of_it[..3] {
            assert_eq!(assembly.take(NodeId(1), part, READER).unwrap(), None);
            // Another's message in between is another message.
            let small = batch("short");
            assert_eq!(assembly.take(NodeId(2), &parts(&small).unwrap()[0], READER).unwrap(), Some(small));
        }
        assert_eq!(assembly.take(NodeId(1), &parts_of_it[3], READER).unwrap(), Some(large));
    }

    #[test]
    fn a_message_without_its_first_part_is_ignored() {
        let parts = parts(&batch(&"long ".repeat(100_000))).unwrap();
        let mut assembly = Assembly::default();
        assert_eq!(assembly.take(NodeId(1), &parts[0], READER).unwrap(), None);
        assembly.forget();
        assert_eq!(assembly.take(NodeId(1), &parts[1], READER).unwrap(), None);
    }

    #[test]
    fn an_invalid_message_is_an_error() {
        assert!(Assembly::default().take(NodeId(1), b"\x03hello", READER).is_err());
        assert_eq!(Assembly::default().take(NodeId(1), b"", READER).unwrap(), None);
    }
}
