//! The queue of inputs and calls for the node. It is bounded.

use std::sync::Arc;
use std::time::{Duration, Instant};

use pengine_control::{Event as ClusterEvent, Refusal, Reply, Request, Response};
use pengine_controller::core::Call;
use pengine_host::agents::PrivateParameters;
use pengine_node::Input;
use tokio::sync::{broadcast, mpsc, oneshot};

use crate::shared_reads::SharedReads;
use crate::tool_waits::ToolWaits;

/// The longest pause between two answers to the same question.
const LONGEST_PAUSE: Duration = Duration::from_millis(200);

/// How many inputs may wait. After that senders wait, too.
const MAX_INPUTS: usize = 256;

/// How many events a follower may be behind before it misses some.
const MAX_EVENTS: usize = 1024;

/// What waits for the node.
#[derive(Debug)]
pub enum Incoming {
    /// Something has happened.
    Input(Input),
    /// A call, and where its answer goes. The server has checked that its caller may make it.
    Call(Box<Call>, oneshot::Sender<Response>),
}

/// Sends inputs and calls to the node. Clones have the same node.
#[derive(Debug, Clone)]
pub struct Inbox {
    inputs: mpsc::Sender<Incoming>,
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
    pub async fn send(&self, event: Input) {
        let _ = self.inputs.send(Incoming::Input(event)).await;
    }

    /// Like [`Self::send`], for threads outside the runtime.
    pub fn send_blocking(&self, event: Input) {
        let _ = self.inputs.blocking_send(Incoming::Input(event));
    }

    /// Sends a request of the daemon itself, and waits for the answer.
    pub async fn request(&self, request: Request) -> Reply {
        self.wait(request.into()).await.reply
    }

    /// Sends the call of a client, and waits for the answer.
    pub async fn call(&self, call: Call) -> Response {
        if !SharedReads::may_share(&call) {
            return self.wait(call).await;
        }
        let (waiter, response) = oneshot::channel();
        if self.reads.join(&call, waiter) {
            // The others need their answers even if this client disconnects.
            tokio::spawn(self.clone().answer_all(call));
        }
        response.await.unwrap_or_else(|_| shutting_down())
    }

    /// Asks the node for as long as clients wait for the answer to a question.
    async fn answer_all(self, question: Call) {
        loop {
            let (waiters, began) = (self.reads.take(&question), Instant::now());
            let reply = self.wait(question.clone()).await;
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

    async fn wait(&self, call: Call) -> Response {
        let (answer, response) = oneshot::channel();
        // If the event loop has ended, this drops the sender of the answer.
        let _ = self.inputs.send(Incoming::Call(Box::new(call), answer)).await;
        response.await.unwrap_or_else(|_| shutting_down())
    }

    /// The events that are published from now on.
    #[must_use]
    pub fn follow(&self) -> broadcast::Receiver<ClusterEvent> {
        self.events.subscribe()
    }
}

fn shutting_down() -> Response {
    Reply::Refused(Refusal::ShuttingDown).into()
}

/// The other end of an [`Inbox`].
#[derive(Debug)]
pub struct InboxReceiver {
    /// Inputs and calls for the node.
    pub inputs: mpsc::Receiver<Incoming>,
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
        let Some(Incoming::Call(call, answer)) = receiver.inputs.recv().await else { unreachable!() };
        assert_eq!(*call, Request::Metrics.into());
        answer.send(Reply::Following.into()).unwrap();
        assert_eq!(requester.await.unwrap(), Reply::Following);
    }

    /// EXEC-38: clients that ask the same at once share an answer, but never one that is older than their question.
    #[tokio::test]
    async fn equal_questions_share_the_next_answer() {
        let (inbox, mut receiver) = Inbox::new();
        let ask = || {
            let inbox = inbox.clone();
            tokio::spawn(async move { inbox.call(Request::Metrics.into()).await })
        };
        let reply = |text: &str| Response::from(Reply::Metrics { text: text.to_owned() });
        let first = ask();
        let Some(Incoming::Call(_, answer)) = receiver.inputs.recv().await else { unreachable!() };
        let later = [ask(), ask(), ask()];
        tokio::task::yield_now().await;
        answer.send(reply("old")).unwrap();
        let Some(Incoming::Call(_, answer)) = receiver.inputs.recv().await else { unreachable!() };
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
        inbox.send(Input::Tick).await;
        assert_eq!(inbox.request(Request::Status).await, Reply::Refused(Refusal::ShuttingDown));
        assert!(events.try_recv().is_err());
    }
}
