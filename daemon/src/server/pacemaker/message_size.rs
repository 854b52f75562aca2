//! The size of the largest message of a connection (IPC-7).

use std::sync::atomic::{AtomicUsize, Ordering};

use pengine_host::ipc::{USUAL_SIZE, sendable_size};

/// Linux makes no datagram much larger than this.
const LARGEST: usize = 4_000_000;

/// Chooses the size for each new connection.
#[derive(Debug)]
pub(super) struct MessageSize {
    /// What the site has set for Pacemaker's daemons.
    configured: usize,
    /// The largest compressed answer so far.
    needed: AtomicUsize,
}

impl MessageSize {
    pub(super) fn of_process() -> Self {
        let configured = std::env::var("PCMK_ipc_buffer").ok().and_then(|text| text.trim().parse().ok());
        Self { configured: configured.unwrap_or(0), needed: AtomicUsize::new(0) }
    }

    /// The size for a client that has asked for this one.
    pub(super) fn choose(&self, wanted: usize) -> usize {
        self.within(wanted, sendable_size())
    }

    /// A client compresses only what exceeds the size, and can't send more than `sendable`. So only a large answer justifies more.
    fn within(&self, wanted: usize, sendable: usize) -> usize {
        let needed = self.needed.load(Ordering::Relaxed);
        wanted.max(self.configured).min(sendable).max(needed.saturating_add(needed / 2)).clamp(USUAL_SIZE, LARGEST)
    }

    /// Takes note of the size of an answer, so that later connections keep ahead of a growing CIB.
    pub(super) fn note(&self, size: usize) {
        self.needed.fetch_max(size, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_large_answer_raises_the_size_above_what_clients_can_send() {
        let size = MessageSize { configured: 300_000, needed: AtomicUsize::new(0) };
        assert_eq!([131_072, 5_000_000].map(|wanted| size.within(wanted, 380_000)), [300_000, 380_000]);
        assert_eq!(size.within(5_000_000, 9_000_000), LARGEST);
        size.note(600_000);
        assert_eq!(size.within(131_072, 380_000), 900_000);
    }
}
