//! The bytes between nodes, which are those of 0.1.3. No other module knows them.
//!
//! A large batch is split into parts. Nodes that were online for all parts put them together again.

mod call;
mod envelope;
mod join;
#[cfg(test)]
mod names;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

pub use self::call::{PackedCall, pack_response, unpack_response};
use self::envelope::Envelope;
pub(crate) use self::envelope::Reader;
use crate::message::Batch;
use crate::term::NodeId;

/// The version of the protocol that a daemon speaks if it was built without remote nodes.
pub(crate) const WITHOUT_REMOTES: u32 = 6;
/// The same with remote nodes. Nothing else differs.
pub(crate) const WITH_REMOTES: u32 = 7;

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
pub(crate) fn parts(batch: Batch) -> serde_json::Result<Vec<Vec<u8>>> {
    let bytes = serde_json::to_vec(&Envelope::of(batch)?)?;
    let count = bytes.len().div_ceil(MAX_PART_BYTES);
    let mut parts = Vec::with_capacity(count);
    for (index, chunk) in bytes.chunks(MAX_PART_BYTES).enumerate() {
        let flags = if index == 0 { FIRST } else { 0 } | if index + 1 == count { LAST } else { 0 };
        parts.push([&[flags], chunk].concat());
    }
    Ok(parts)
}

/// Messages that are not complete.
#[derive(Debug, Clone, Default)]
pub(crate) struct Assembly {
    begun: BTreeMap<NodeId, Vec<u8>>,
}

impl Assembly {
    /// Takes a part. Returns the message if this completes it.
    ///
    /// # Errors
    ///
    /// What was sent is no message of this protocol.
    pub(crate) fn take(&mut self, from: NodeId, part: &[u8], reader: Reader<'_>) -> serde_json::Result<Option<Batch>> {
        let Some((flags, chunk)) = part.split_first() else { return Ok(None) };
        if *flags == FIRST | LAST {
            self.begun.remove(&from);
            return Envelope::read(chunk, reader)?.into_batch().map(Some);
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
        Envelope::read(&bytes, reader)?.into_batch().map(Some)
    }

    /// Drops incomplete messages after a change of the membership, because not all nodes have their first parts.
    pub(crate) fn forget(&mut self) {
        self.begun.clear();
    }
}
