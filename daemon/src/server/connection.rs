//! One connection: answers requests in their order, or sends events to a follower.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use pengine_control::{
    AgentAnswer, Directories, Event as ClusterEvent, Happening, Refusal, Reply, ReplyDetails, Request, Response,
};
use pengine_controller::core::{Ask, Call, Caller};
use pengine_controller::protocol::RequestLine;
use serde::Serialize;
use tokio::io::AsyncWriteExt;
use tokio::net::UnixStream;
use tokio::net::unix::{OwnedReadHalf, OwnedWriteHalf};
use tokio::sync::{broadcast, watch};
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use super::access::{Access, Peer, Policy};
use super::lines::{Line, Lines};
use super::record::RecordSource;
use super::secrets::{Masking, call_masked, may_be_masked};
use super::sender::{Sender, unknown_user};
use super::watchers::Watchers;
use crate::disk::saved_configurations;
use crate::inbox::Inbox;
use crate::membership::InputSource;
use crate::observability::TestAlerts;

/// The longest request. No sensible configuration is longer.
pub(super) const LONGEST_LINE: usize = 16 * 1024 * 1024;

/// The longest request of a peer without access, who is refused in any case.
const LONGEST_UNAUTHORIZED_LINE: usize = 4 * 1024;

/// How long a peer without access may take to send a request.
pub(super) const UNAUTHORIZED_TIME: Duration = Duration::from_secs(5);

/// How long a peer may take to read a line.
pub(super) const SEND_TIME: Duration = Duration::from_secs(30);

/// What a connection needs.
#[derive(Debug)]
pub(super) struct Connection {
    pub(super) inbox: Inbox,
    /// The folder of saved configurations, if the node has one.
    pub(super) store: Option<PathBuf>,
    pub(super) evidence: Option<Arc<crate::disk::EvidenceStore>>,
    pub(super) record: Option<RecordSource>,
    pub(super) other_nodes: Option<Arc<dyn InputSource>>,
    pub(super) directories: Option<Arc<Directories>>,
    pub(super) test_alerts: Option<Arc<TestAlerts>>,
    /// None for ordinary users, whose connections are limited anyway.
    pub(super) followers: Option<Arc<Watchers>>,
    /// Closes when the server ends.
    pub(super) closing: watch::Receiver<()>,
}

impl Connection {
    /// Answers a peer until either side ends the connection.
    pub(super) async fn serve(mut self, stream: UnixStream, policy: Arc<Policy>) {
        let result = match peer(&stream).await {
            Ok(peer) => {
                let sender = policy.sender(&peer);
                tracing::debug!(?peer, access = ?sender.access, "a connection");
                match sender.access {
                    Access::Nothing => refuse(stream, Refusal::NotAllowed).await,
                    Access::Read | Access::Write => self.answer(stream, &sender).await,
                }
            }
            Err(error) => refuse(stream, unknown_user(&error)).await,
        };
        if let Err(error) = result {
            tracing::debug!(%error, "a connection broke");
        }
    }

    /// Answers requests, one after the other.
    pub(super) async fn answer(&mut self, stream: UnixStream, sender: &Sender) -> io::Result<()> {
        let process = stream.peer_cred()?.pid();
        let (input, mut output) = stream.into_split();
        let mut lines = Lines::new(input, LONGEST_LINE);
        loop {
            let longest = lines.longest();
            let line = tokio::select! {
                line = lines.next() => line?,
                _ = self.closing.changed() => return Ok(()),
            };
            let Some(line) = line else { return Ok(()) };
            let response = match parse(&line, longest) {
                Ok(line) => self.respond(line, sender, process).await?,
                Err(refusal) => Reply::Refused(refusal).into(),
            };
            if response.reply == Reply::Following {
                return self.send_events(&mut lines, &mut output).await;
            }
            send(&mut output, &response).await?;
        }
    }

    async fn respond(&self, line: RequestLine, sender: &Sender, process: Option<i32>) -> io::Result<Response> {
        let files = WantedFiles::of(&line.request);
        let wants_directories = line.request == Request::Directories;
        let test_alert = if let Request::TestAlert { dry_run } = line.request { Some(dry_run) } else { None };
        let call = match sender.judge(line).await {
            Ok(call) => call,
            Err(refusal) => return Ok(Reply::Refused(refusal).into()),
        };
        if wants_directories {
            let mut response = Response::from(Reply::Agent(AgentAnswer::Done));
            response.details.directories = self.directories.as_deref().cloned().map(Box::new);
            return Ok(response);
        }
        if let Some(is_dry_run) = test_alert {
            return Ok(self.send_test_alert(&call.by, is_dry_run).await.unwrap_or_else(|refusal| Reply::Refused(refusal).into()));
        }
        if call.what == Ask::Follow && call.by.limited.is_none() {
            // This needs no answer of the node, because nothing is hidden from this peer.
            return Ok(Reply::Following.into());
        }
        match files {
            Some(wanted) => self.respond_with_files(call, wanted).await,
            None => Ok(call_for_process(&self.inbox, process, call).await),
        }
    }

    /// The core never sees this request, so it can't apply access control lists. The answer has the output of agents.
    async fn send_test_alert(&self, caller: &Caller, is_dry_run: bool) -> Result<Response, Refusal> {
        if may_be_masked(caller) {
            return Err(Refusal::NotAllowed);
        }
        let Some(test_alerts) = &self.test_alerts else {
            return Err(Refusal::Invalid { reason: "a practice cluster calls no alert agents".to_owned() });
        };
        let mut response = Response::from(Reply::Agent(AgentAnswer::Done));
        response.details.deliveries = test_alerts.send(&self.inbox, is_dry_run).await?;
        Ok(response)
    }

    /// Adds files to the node's reply, without the secrets that the caller may not see. The node only judges the rights.
    async fn respond_with_files(&self, call: Call, wanted: WantedFiles) -> io::Result<Response> {
        let caller = call.by.clone();
        let reply = call_masked(&self.inbox, call).await.reply;
        if let (WantedFiles::Record, Reply::Cib { .. }, Some(record)) = (wanted, &reply, &self.record) {
            let mut response = Response::from(reply);
            match record.entries().await {
                Ok(entries) => response.details.record = Some(entries),
                Err(error) => response.reply = Reply::Refused(Refusal::Invalid { reason: error.to_string() }),
            }
            return Ok(response);
        }
        let mut details = self.files(wanted, &reply).await?;
        if details.configurations.is_empty() && details.inputs.is_empty() {
            return Ok(Response { reply, details });
        }
        match Masking::of(&self.inbox, &caller).await {
            Ok(None) => {}
            Ok(Some(masking)) => {
                let masked = spawn_blocking(move || {
                    masking.mask_files(&mut details);
                    details
                });
                details = masked.await?;
            }
            Err(refusal) => return Ok(Reply::Refused(refusal).into()),
        }
        Ok(Response { reply, details })
    }

    /// The saved configurations, inputs or evidence, if the cluster has allowed the request for them.
    async fn files(&self, wanted: WantedFiles, reply: &Reply) -> io::Result<ReplyDetails> {
        let mut details = ReplyDetails::default();
        let &Reply::Cib { version, .. } = reply else { return Ok(details) };
        match wanted {
            WantedFiles::Configurations => {
                if let Some(store) = self.store.clone() {
                    details.configurations = spawn_blocking(move || saved_configurations(&store, version)).await?;
                }
            }
            WantedFiles::InputsOfOthers { since, until } => {
                if let Some(others) = self.other_nodes.clone() {
                    details.inputs = spawn_blocking(move || others.inputs(since, until)).await?;
                }
            }
            WantedFiles::Evidence => {
                if let Some(evidence) = self.evidence.clone() {
                    details.evidence = spawn_blocking(move || evidence.all()).await??;
                }
            }
            // A practice cluster has none.
            WantedFiles::Record => {}
        }
        Ok(details)
    }

    /// Sends all events from now on, until the follower disconnects or is too slow.
    async fn send_events(&mut self, lines: &mut Lines<OwnedReadHalf>, output: &mut OwnedWriteHalf) -> io::Result<()> {
        let mut events = self.inbox.follow();
        let mut displaced = self.followers.as_deref().map(Watchers::admit);
        send(output, &Reply::Following).await?;
        loop {
            let event = tokio::select! {
                event = events.recv() => event,
                hung_up = lines.end() => return hung_up,
                Some(_) = async { Some(displaced.as_mut()?.await) } => {
                    let text = "too many programs follow the events on this node, and this is the oldest; connect again".to_owned();
                    return send(output, &last_warning(text)).await;
                }
                _ = self.closing.changed() => break,
            };
            match event {
                Ok(event) => send(output, &event).await?,
                Err(broadcast::error::RecvError::Lagged(missed)) => {
                    let text = format!("you read too slowly and missed {missed} events; connect again");
                    return send(output, &last_warning(text)).await;
                }
                Err(broadcast::error::RecvError::Closed) => return Ok(()),
            }
        }
        while let Ok(event) = events.try_recv() {
            send(output, &event).await?;
        }
        Ok(())
    }
}

/// Asks the node for a process. If that is an agent's tool, the agent isn't blamed for the wait (EXEC-39). Other requests may wait for
/// further agents, such as a fencing does, and then the agent has chosen that.
pub(super) async fn call_for_process(inbox: &Inbox, process: Option<i32>, call: Call) -> Response {
    let is_our_delay =
        matches!(call.what, Ask::Agent(_) | Ask::Status | Ask::Cib { .. } | Ask::FencingHistory | Ask::AwaitCluster)
            || matches!(call.what, Ask::FailResource { .. } | Ask::SetMatchingAttributes { .. } | Ask::ReleaseAttributes);
    inbox.tool_waits().measure(process.filter(|_| is_our_delay), call_masked(inbox, call)).await
}

/// The files of this machine that a request asks for.
#[derive(Debug, Clone, Copy)]
enum WantedFiles {
    Configurations,
    InputsOfOthers { since: Option<i64>, until: Option<i64> },
    Evidence,
    Record,
}

impl WantedFiles {
    fn of(request: &Request) -> Option<Self> {
        match *request {
            Request::Configurations => Some(Self::Configurations),
            Request::InputsOfOthers { since, until } => Some(Self::InputsOfOthers { since, until }),
            Request::Evidence => Some(Self::Evidence),
            Request::Record => Some(Self::Record),
            Request::OnBehalf { ref request, .. } => Self::of(request),
            _ => None,
        }
    }
}

/// Who is at the other end.
pub(super) async fn peer(stream: &UnixStream) -> io::Result<Peer> {
    let credentials = stream.peer_cred()?;
    if credentials.uid() == 0 {
        return Ok(Peer::root());
    }
    spawn_blocking(move || Peer::look_up(credentials)).await?
}

/// Reads a request before the refusal, because the peer reads the answer only after it has asked.
pub(super) async fn refuse(stream: UnixStream, refusal: Refusal) -> io::Result<()> {
    let (input, mut output) = stream.into_split();
    timeout(UNAUTHORIZED_TIME, Lines::new(input, LONGEST_UNAUTHORIZED_LINE).next()).await??;
    send(&mut output, &Reply::Refused(refusal)).await
}

fn parse(line: &Line<'_>, longest: usize) -> Result<RequestLine, Refusal> {
    let malformed = |reason: String| Refusal::Malformed { reason };
    match line {
        Line::Whole(line) => RequestLine::parse(line).map_err(|error| malformed(error.to_string())),
        Line::TooLong => Err(malformed(format!("a line may be {longest} bytes long, and this one is longer"))),
    }
}

/// Sends a line.
async fn send(output: &mut OwnedWriteHalf, what: &impl Serialize) -> io::Result<()> {
    let mut line = serde_json::to_vec(what)?;
    line.push(b'\n');
    timeout(SEND_TIME, output.write_all(&line)).await?
}

/// The last event for a follower that is disconnected.
fn last_warning(text: String) -> ClusterEvent {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    ClusterEvent { at: i64::try_from(since.as_secs()).unwrap_or(i64::MAX), what: Happening::Warning { text } }
}
