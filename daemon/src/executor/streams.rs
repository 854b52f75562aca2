//! Reads the standard output and the standard error of a program, and keeps their ends.

use std::fs::File;
use std::io;
use std::os::fd::{AsRawFd as _, OwnedFd};

use tokio::io::AsyncReadExt as _;
use tokio::net::unix::pipe::Receiver;

use super::service_pipes::{self, Origin};

/// How much of each stream is kept.
pub(super) const MAX_KEPT: usize = 256 * 1024;
const PIECE: usize = 4 * 1024;

#[derive(Debug)]
pub(super) struct Stream {
    /// None after its end.
    pipe: Option<Receiver>,
    tail: Tail,
}

impl Stream {
    /// A stream of which so many bytes are kept, and the end that the program writes to.
    pub(super) fn new(origin: &Origin, most: usize) -> io::Result<(Self, OwnedFd)> {
        let (reader, writer) = io::pipe()?;
        // A service whose end is open for reading, too, doesn't die of SIGPIPE while one runner replaces another.
        let reopen = || File::options().read(true).write(true).open(format!("/proc/self/fd/{}", writer.as_raw_fd()));
        let both = origin.is_lasting.then(reopen).and_then(Result::ok);
        rustix::io::ioctl_fionbio(&reader, true)?;
        let pipe = Some(Receiver::from_owned_fd_unchecked(reader.into())?);
        Ok((Self { pipe, tail: Tail { bytes: Vec::new(), most } }, both.map_or_else(|| writer.into(), OwnedFd::from)))
    }

    pub(super) async fn read_to_end(&mut self) {
        let mut piece = vec![0; PIECE];
        while let Some(pipe) = &mut self.pipe {
            match pipe.read(&mut piece).await {
                Ok(length @ 1..) => self.tail.add(&piece[..length]),
                _ => self.pipe = None,
            }
        }
    }

    /// Reads what has arrived, which includes all that a program has written before its end.
    pub(super) fn catch_up(&mut self) {
        let mut piece = [0; PIECE];
        // Something that never stops writing must not block this.
        for _ in 0..MAX_KEPT / PIECE {
            match self.pipe.as_ref().map(|pipe| rustix::io::read(pipe, &mut piece)) {
                Some(Ok(length @ 1..)) => self.tail.add(&piece[..length]),
                Some(Err(rustix::io::Errno::AGAIN)) | None => return,
                Some(_) => self.pipe = None,
            }
        }
    }

    /// The text so far. What a process in the background writes later is dropped.
    pub(super) fn into_text(self, origin: &Origin) -> String {
        if let Some(Err(error)) = self.pipe.map(|pipe| service_pipes::drain(pipe.into_nonblocking_fd()?, origin)) {
            tracing::warn!("the output of a process that {} has left running can't be read: {error}", origin.resource);
        }
        self.tail.text()
    }
}

/// The end of a stream.
#[derive(Debug)]
pub(super) struct Tail {
    bytes: Vec<u8>,
    most: usize,
}

impl Default for Tail {
    fn default() -> Self {
        Self { bytes: Vec::new(), most: MAX_KEPT }
    }
}

impl Tail {
    pub(super) fn add(&mut self, piece: &[u8]) {
        self.bytes.extend_from_slice(piece);
        if self.bytes.len() > 2 * self.most {
            self.cut();
        }
    }

    fn cut(&mut self) {
        self.bytes.drain(..self.bytes.len().saturating_sub(self.most));
    }

    pub(super) fn text(mut self) -> String {
        self.cut();
        String::from_utf8_lossy(&self.bytes).into_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tail_does_not_grow() {
        let mut tail = Tail::default();
        for number in 0..100_000 {
            tail.add(format!("line {number}\n").as_bytes());
            assert!(tail.bytes.len() <= 2 * MAX_KEPT);
        }
        let text = tail.text();
        assert!(text.len() <= MAX_KEPT && text.ends_with("line 99999\n"));
    }
}
