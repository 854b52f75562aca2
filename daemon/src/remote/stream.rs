//! An open channel as two queues of messages. Neither direction waits for the other, so a peer that doesn't read blocks nothing here.

use tokio::sync::{OwnedSemaphorePermit, mpsc};
use tokio::task::JoinSet;

use super::framing::{self, ReadError};
use super::message::Element;
use super::tls::Stream;

/// How many messages may wait to be sent. A peer that leaves so many unread is given up.
const MAX_UNSENT: usize = 10_000;
/// How many received messages may wait to be handled.
const MAX_UNHANDLED: usize = 4;

/// A message, and what its sender holds until it is sent.
type Unsent = (Element, Option<OwnedSemaphorePermit>);

/// An open channel. Dropping it closes the channel.
#[derive(Debug)]
pub(crate) struct MessageStream {
    unsent: mpsc::Sender<Unsent>,
    received: mpsc::Receiver<Result<Element, ReadError>>,
    is_clogged: bool,
    _task: JoinSet<()>,
}

impl MessageStream {
    pub(crate) fn new(stream: Stream) -> Self {
        let (unsent, mut outgoing) = mpsc::channel::<Unsent>(MAX_UNSENT);
        let (incoming, received) = mpsc::channel(MAX_UNHANDLED);
        let mut task = JoinSet::new();
        task.spawn(async move {
            let (mut input, mut output) = tokio::io::split(stream);
            let read = async {
                loop {
                    let message = framing::read(&mut input).await?;
                    incoming.send(Ok(message)).await.map_err(|_| ReadError::Closed)?;
                }
            };
            let write = async {
                while let Some((message, _permit)) = outgoing.recv().await {
                    framing::write(&mut output, &message).await?;
                }
                Ok(())
            };
            // Results that have arrived come before the error of a write.
            let ended: Result<(), ReadError> = tokio::select! { biased; ended = read => ended, ended = write => ended };
            // Nobody is left to tell if the channel was dropped.
            let _ = incoming.send(Err(ended.err().unwrap_or(ReadError::Closed))).await;
        });
        Self { unsent, received, is_clogged: false, _task: task }
    }

    /// Sends a message. If that fails, [`Self::receive`] says so.
    pub(crate) fn send(&mut self, message: Element) {
        self.send_holding(message, None);
    }

    /// The same for a large message. The permit limits how many of them may wait.
    pub(crate) fn send_holding(&mut self, message: Element, permit: Option<OwnedSemaphorePermit>) {
        self.is_clogged |= matches!(self.unsent.try_send((message, permit)), Err(mpsc::error::TrySendError::Full(_)));
    }

    /// The next message. Waiting for it can be cancelled without a loss.
    pub(crate) async fn receive(&mut self) -> Result<Element, ReadError> {
        if self.is_clogged {
            return Err(ReadError::Io(std::io::Error::other("the other side doesn't read its messages")));
        }
        self.received.recv().await.unwrap_or(Err(ReadError::Closed))
    }
}
