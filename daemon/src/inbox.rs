//! The queue of events and requests for the node. It is bounded.

pub use crate::former_paths::inbox::*;

use std::sync::Arc;
use std::time::{Duration, Instant};

use pengine_control::{Event as ClusterEvent, Refusal, Reply, Request};
use pengine_host::agents::PrivateParameters;
use tokio::sync::{broadcast, mpsc, oneshot};

use crate::core::RequestSource;
use crate::node::NodeEvent;
use crate::shared_reads::{Question, SharedReads};
use crate::tool_waits::ToolWaits;

/// The longest pause between two answers to the same question.
const LONGEST_PAUSE: Duration = Duration::from_millis(200);

/// How many inputs may wait. After that senders wait, too.
const MAX_INPUTS: usize = 256;

/// How many events a follower may be behind before it misses some.
const MAX_EVENTS: usize = 1024;

/// An input for the node.
#[derive(Debug)]
pub enum Input {
    /// An event.
    Event(NodeEvent),
    /// A request of the daemon itself, and where its answer goes.
    Request(Request, oneshot::Sender<Reply>),
    /// The same from somebody else. The server has checked that they may request it.
    UserRequest(RequestSource, Request, oneshot::Sender<Reply>),
}

/// Sends events and requests to the node. Clones have the same node.
#[derive(Debug, Clone)]
pub struct Inbox {
    inputs: mpsc::Sender<Input>,
    events: broadcast::Sender<ClusterEvent>,
    private: Arc<PrivateParameters>,
    reads: Arc<SharedReads>,
    tool_waits: Arc<ToolWaits>,
}

impl Inbox {
    /// An inbox, and its receiver.
    #[must_use]
    pub fn new() -> (Self, InboxReceiver) {
        Self::with_backlog(MAX_EVENTS)
    }

    /// The same with room for this many events, which is allocated at once.
    pub(crate) fn with_backlog(most_events: usize) -> (Self, InboxReceiver) {
        let (inputs, waiting) = mpsc::channel(MAX_INPUTS);
        let (events, _) = broadcast::channel(most_events);
        let (private, reads, tool_waits) = Default::default();
        (Self { inputs, events: events.clone(), private, reads, tool_waits }, InboxReceiver { inputs: waiting, events })
    }

    /// The same inbox for a node whose agents mark these parameters as private.
    pub(crate) fn with_private_parameters(self, private: PrivateParameters) -> Self {
        Self { private: Arc::new(private), ..self }
    }

    /// The parameters that are masked in the node's answers, beside those with the usual names of secrets.
    pub(crate) fn private_parameters(&self) -> Arc<PrivateParameters> {
        Arc::clone(&self.private)
    }

    /// How long the tools of agents have waited for the node.
    pub(crate) fn tool_waits(&self) -> &ToolWaits {
        &self.tool_waits
    }

    /// Sends an event. It is dropped if the event loop has ended.
    pub async fn send(&self, event: NodeEvent) {
        let _ = self.inputs.send(Input::Event(event)).await;
    }

    /// Like [`Self::send`], for threads outside the runtime.
    pub fn send_blocking(&self, event: NodeEvent) {
        let _ = self.inputs.blocking_send(Input::Event(event));
    }

    /// Sends a request of the daemon itself, and waits for the answer.
    pub async fn request(&self, request: Request) -> Reply {
        self.wait(|answer| Input::Request(request, answer)).await
    }

    /// Like [`Self::request`], for somebody else.
    pub async fn request_as(&self, source: RequestSource, request: Request) -> Reply {
        if !SharedReads::may_share(&request) {
            return self.wait(|answer| Input::UserRequest(source, request, answer)).await;
        }
        let (question, (waiter, reply)) = ((source, request), oneshot::channel());
        if self.reads.join(&question, waiter) {
            // The others need their answers even if this client disconnects.
            tokio::spawn(self.clone().answer_all(question));
        }
        reply.await.unwrap_or(Reply::Refused(Refusal::ShuttingDown))
    }

    /// Asks the node for as long as clients wait for the answer to a question.
    async fn answer_all(self, question: Question) {
        loop {
            let (waiters, began, (source, request)) = (self.reads.take(&question), Instant::now(), question.clone());
            let reply = self.wait(|answer| Input::UserRequest(source, request, answer)).await;
            let goes_on = self.reads.goes_on(&question);
            for waiter in waiters {
                // The client may have disconnected.
                let _ = waiter.send(reply.clone());
            }
            if !goes_on {
                return;
            }
            // This leaves the node most of its time, however many clients ask.
            tokio::time::sleep(LONGEST_PAUSE.min(3 * began.elapsed())).await;
        }
    }

    async fn wait(&self, input: impl FnOnce(oneshot::Sender<Reply>) -> Input) -> Reply {
        let (answer, reply) = oneshot::channel();
        let refusal = Reply::Refused(Refusal::ShuttingDown);
        match self.inputs.send(input(answer)).await {
            Ok(()) => reply.await.unwrap_or(refusal),
            Err(_) => refusal,
        }
    }

    /// The events that are published from now on.
    #[must_use]
    pub fn follow(&self) -> broadcast::Receiver<ClusterEvent> {
        self.events.subscribe()
    }
}

/// The other end of an [`Inbox`].
#[derive(Debug)]
pub struct InboxReceiver {
    /// Events and requests for the node.
    pub inputs: mpsc::Receiver<Input>,
    /// Where the node's events go.
    pub events: broadcast::Sender<ClusterEvent>,
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_request_gets_its_answer() {
        let (inbox, mut receiver) = Inbox::new();
        let requester = tokio::spawn(async move { inbox.request(Request::Metrics).await });
        let Some(Input::Request(Request::Metrics, answer)) = receiver.inputs.recv().await else { unreachable!() };
        answer.send(Reply::Following).unwrap();
        assert_eq!(requester.await.unwrap(), Reply::Following);
    }

    /// EXEC-38: clients that ask the same at once share an answer, but never one that is older than their question.
    #[tokio::test]
    async fn equal_questions_share_the_next_answer() {
        let (inbox, mut receiver) = Inbox::new();
        let ask = || {
            let inbox = inbox.clone();
            tokio::spawn(async move { inbox.request_as(RequestSource::default(), Request::Metrics).await })
        };
        let reply = |text: &str| Reply::Metrics { text: text.to_owned() };
        let first = ask();
        let Some(Input::UserRequest(.., answer)) = receiver.inputs.recv().await else { unreachable!() };
        let later = [ask(), ask(), ask()];
        tokio::task::yield_now().await;
        answer.send(reply("old")).unwrap();
        let Some(Input::UserRequest(.., answer)) = receiver.inputs.recv().await else { unreachable!() };
        answer.send(reply("new")).unwrap();
        assert_eq!(first.await.unwrap(), reply("old"));
        for client in later {
            assert_eq!(client.await.unwrap(), reply("new"));
        }
        assert!(receiver.inputs.try_recv().is_err());
    }

    #[tokio::test]
    async fn after_the_end_askers_are_refused() {
        let (inbox, receiver) = Inbox::new();
        let mut events = inbox.follow();
        drop(receiver);
        inbox.send(NodeEvent::Tick).await;
        assert_eq!(inbox.request(Request::Status).await, Reply::Refused(Refusal::ShuttingDown));
        assert!(events.try_recv().is_err());
    }
}
