//! The server with a simulated node.
#![allow(clippy::unwrap_used)]

use std::path::Path;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use pengine_control::{
    AgentAnswer, AgentRequest, Change, Client, ClientError, ClusterStatus, Event as ClusterEvent, Happening, NodeChange, Refusal,
    Reply, ReplyDetails, Request, Version,
};
use pengine_host::files;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::sync::{broadcast, oneshot};
use tokio::task::JoinHandle;

use super::access::Access;
use super::sender::Sender;
use super::*;
use crate::inbox::{InboxReceiver, Incoming};

const CIB: &str = r#"<cib validate-with="none"><configuration><resources><primitive id="p" class="lsb" type="p">
    <instance_attributes id="a"><nvpair id="w" name="password" value="hunter2"/></instance_attributes>
    </primitive></resources></configuration></cib>"#;

/// A server in its own folder, with a simulated node that answers everything.
struct Running {
    folder: tempfile::TempDir,
    events: broadcast::Sender<ClusterEvent>,
    stop: oneshot::Sender<()>,
    server: JoinHandle<()>,
    core: JoinHandle<()>,
}

impl Running {
    fn start() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let settings = ServerSettings { path: folder.path().join("socket"), ..ServerSettings::default() };
        let server = Server::bind(&settings).unwrap();
        let (inbox, receiver) = Inbox::new();
        let (stop, stopped) = oneshot::channel();
        let events = receiver.events.clone();
        let server = tokio::spawn(server.serve(inbox, async { stopped.await.unwrap() }));
        Self { folder, events, stop, server, core: tokio::spawn(be_core(receiver)) }
    }

    fn path(&self) -> std::path::PathBuf {
        self.folder.path().join("socket")
    }

    /// Ends the server, and waits for that.
    async fn stop(self) -> tempfile::TempDir {
        self.stop.send(()).unwrap();
        self.server.await.unwrap();
        self.core.abort();
        self.folder
    }
}

/// Answers all requests.
async fn be_core(mut receiver: InboxReceiver) {
    while let Some(input) = receiver.inputs.recv().await {
        let Incoming::Call(call, answer) = input else { continue };
        let is_dry_run = call.mode != pengine_controller::core::Mode::Do;
        let reply = match pengine_controller::protocol::request_of(call.what, is_dry_run) {
            Request::Status => {
                Reply::Status(Box::new(ClusterStatus { local_node: "alice".to_owned(), ..ClusterStatus::default() }))
            }
            Request::Follow => Reply::Following,
            Request::Cib { section: Some(xml) } => Reply::Cib { xml, version: Version::default() },
            Request::Cib { section: None } | Request::Configurations => {
                Reply::Cib { xml: CIB.to_owned(), version: Version::default() }
            }
            Request::Change { dry_run: true, .. } => Reply::Plan { text: "nothing".to_owned() },
            Request::Change { .. } => Reply::Changed { version: Version::default() },
            _ => Reply::Agent(AgentAnswer::Done),
        };
        // The one who asked may be gone.
        let _ = answer.send(reply.into());
    }
}

fn warning(text: &str) -> ClusterEvent {
    ClusterEvent { at: 1, what: Happening::Warning { text: text.to_owned() } }
}

fn standby(dry_run: bool) -> Request {
    Request::Change { change: Change::Node { node: "alice".to_owned(), change: NodeChange::Standby { on: true } }, dry_run }
}

/// Asks from another thread, as programs do.
async fn ask(path: &Path, request: Request) -> Result<Reply, ClientError> {
    let path = path.to_owned();
    tokio::task::spawn_blocking(move || Client::connect(&path)?.ask(&request)).await.unwrap()
}

/// A peer's end of a connection. The server answers at the other end, with some access.
struct Peer {
    input: BufReader<tokio::net::unix::OwnedReadHalf>,
    output: tokio::net::unix::OwnedWriteHalf,
    events: broadcast::Sender<ClusterEvent>,
    _closing: watch::Sender<()>,
}

impl Peer {
    fn connect(access: Access) -> Self {
        Self::with_inputs(access, None)
    }

    fn with_inputs(access: Access, other_nodes: Option<Arc<dyn InputSource>>) -> Self {
        let (ours, theirs) = UnixStream::pair().unwrap();
        let (inbox, receiver) = Inbox::new();
        let events = receiver.events.clone();
        tokio::spawn(be_core(receiver));
        let (closing, closed) = watch::channel(());
        let sender = Sender { access, user: "eve".to_owned(), limited: None };
        tokio::spawn(async move {
            Connection {
                inbox,
                store: None,
                evidence: None,
                record: None,
                other_nodes,
                directories: None,
                test_alerts: None,
                followers: None,
                closing: closed,
            }
            .answer(theirs, &sender)
            .await
        });
        let (input, output) = ours.into_split();
        Self { input: BufReader::new(input), output, events, _closing: closing }
    }

    async fn say(&mut self, text: &str) {
        self.output.write_all(text.as_bytes()).await.unwrap();
    }

    async fn ask(&mut self, request: &Request) -> Reply {
        self.say(&format!("{}\n", serde_json::to_string(request).unwrap())).await;
        self.reply().await
    }

    async fn line(&mut self) -> String {
        let mut line = String::new();
        self.input.read_line(&mut line).await.unwrap();
        line
    }

    async fn reply(&mut self) -> Reply {
        serde_json::from_str(&self.line().await).unwrap()
    }

    async fn event(&mut self) -> ClusterEvent {
        serde_json::from_str(&self.line().await).unwrap()
    }
}

#[tokio::test]
async fn the_daemons_own_user_may_do_everything() {
    let running = Running::start();
    assert!(matches!(ask(&running.path(), Request::Status).await, Ok(Reply::Status(status)) if status.local_node == "alice"));
    assert!(matches!(ask(&running.path(), standby(false)).await, Ok(Reply::Changed { .. })));
    let folder = running.stop().await;
    assert!(!folder.path().join("socket").exists());
    assert!(matches!(ask(&folder.path().join("socket"), Request::Status).await, Err(ClientError::Unreachable { .. })));
}

#[tokio::test]
async fn requests_are_answered_in_their_order() {
    let mut peer = Peer::connect(Access::Write);
    let sections = ["nodes", "resources", "status"];
    let lines = sections.map(|section| {
        let request = Request::Cib { section: Some(section.to_owned()) };
        format!("{}\n", serde_json::to_string(&request).unwrap())
    });
    peer.say(&lines.concat()).await;
    for section in sections {
        assert_eq!(peer.reply().await, Reply::Cib { xml: section.to_owned(), version: Version::default() });
    }
}

#[tokio::test]
async fn after_lines_that_are_no_requests_the_connection_goes_on() {
    let mut peer = Peer::connect(Access::Write);
    let too_long = format!("\"{}\"", "much".repeat(4 * 1024 * 1024));
    for (line, reason) in [
        ("status", "expected value at line 1 column 1"),
        (r#"{"request":"state"}"#, "unknown variant `state`"),
        ("\u{0}", "expected value at line 1 column 1"),
        (&too_long, "a line may be 16777216 bytes long, and this one is longer"),
    ] {
        peer.say(&format!("{line}\n")).await;
        let Reply::Refused(Refusal::Malformed { reason: said }) = peer.reply().await else { unreachable!() };
        assert!(said.starts_with(reason), "{said}");
    }
    assert!(matches!(peer.ask(&Request::Status).await, Reply::Status(_)));
}

#[tokio::test]
async fn readers_may_look_and_try_but_not_change() {
    let mut peer = Peer::connect(Access::Read);
    assert!(matches!(peer.ask(&Request::Status).await, Reply::Status(_)));
    assert!(matches!(peer.ask(&standby(true)).await, Reply::Plan { .. }));
    assert_eq!(peer.ask(&standby(false)).await, Reply::Refused(Refusal::NotAllowed));
    let clear = AgentRequest::ClearFailCount { resource: "web".to_owned(), node: None };
    assert_eq!(peer.ask(&Request::Agent(clear)).await, Reply::Refused(Refusal::NotAllowed));
    for dry_run in [true, false] {
        assert_eq!(peer.ask(&Request::TestAlert { dry_run }).await, Reply::Refused(Refusal::NotAllowed));
    }
    assert_eq!(peer.ask(&Request::Follow).await, Reply::Following);
}

#[tokio::test]
async fn only_writers_get_the_passwords_in_the_inputs_of_other_nodes() {
    let state = tempfile::tempdir().unwrap();
    let mut archive = crate::disk::Archive::open(state.path(), 1).unwrap();
    archive.keep(1, CIB).unwrap();
    for (access, password) in [(Access::Write, "hunter2"), (Access::Read, "******")] {
        let others = only_archive::OnlyArchive { nodes: vec!["bob".to_owned()], folder: archive.folder().to_owned() };
        let mut peer = Peer::with_inputs(access, Some(Arc::new(others)));
        peer.say("{\"request\":\"inputs-of-others\"}\n").await;
        let line = peer.line().await;
        let details: ReplyDetails = serde_json::from_str(&line).unwrap();
        let file = &details.inputs[0].files[0];
        let input = files::text(&BASE64_STANDARD.decode(&file.content).unwrap()).unwrap();
        assert!(line.contains(password) && input.contains(password), "{line}\n{input}");
    }
}

#[tokio::test]
async fn a_peer_follows_and_asks_for_others() {
    let mut peer = Peer::connect(Access::Write);
    let for_ann = |may_change: bool, request: Request| {
        let (user, client) = ("ann".to_owned(), "console".to_owned());
        Request::OnBehalf { user, client, may_change, request: Box::new(request) }
    };
    assert!(matches!(peer.ask(&for_ann(false, Request::Status)).await, Reply::Status(_)));
    assert!(matches!(peer.ask(&for_ann(true, standby(false))).await, Reply::Changed { .. }));
    assert_eq!(peer.ask(&for_ann(false, standby(false))).await, Reply::Refused(Refusal::NotAllowed));
    assert!(matches!(peer.ask(&for_ann(false, standby(true))).await, Reply::Plan { .. }));
    assert_eq!(peer.ask(&for_ann(false, Request::Follow)).await, Reply::Following);
    peer.events.send(warning("one")).unwrap();
    assert_eq!(peer.event().await, warning("one"));
}

#[tokio::test]
async fn strangers_are_refused_whatever_they_ask() {
    let (mut ours, theirs) = UnixStream::pair().unwrap();
    let refusal = tokio::spawn(connection::refuse(theirs, Refusal::NotAllowed));
    ours.write_all(b"{\"request\":\"status\"}\n").await.unwrap();
    let mut said = String::new();
    ours.read_to_string(&mut said).await.unwrap();
    assert_eq!(said, "{\"reply\":\"refused\",\"refusal\":\"not-allowed\"}\n");
    refusal.await.unwrap().unwrap();
}

#[tokio::test]
async fn followers_get_what_happens_until_the_end() {
    let mut peer = Peer::connect(Access::Read);
    assert_eq!(peer.ask(&Request::Follow).await, Reply::Following);
    for text in ["one", "two"] {
        peer.events.send(warning(text)).unwrap();
        assert_eq!(peer.event().await, warning(text));
    }
    // What a follower says has no effect, and no answer.
    peer.say("{\"request\":\"status\"}\n").await;
    peer.events.send(warning("three")).unwrap();
    assert_eq!(peer.event().await, warning("three"));
}

#[tokio::test]
async fn the_last_events_reach_followers_when_the_server_ends() {
    let running = Running::start();
    let path = running.path();
    let (following, followed) = oneshot::channel();
    let follower = tokio::task::spawn_blocking(move || {
        let mut client = Client::connect(&path).unwrap();
        following.send(client.ask(&Request::Follow).unwrap()).unwrap();
        (client.next_event().unwrap(), client.next_event().unwrap_err())
    });
    assert_eq!(followed.await.unwrap(), Reply::Following);
    running.events.send(ClusterEvent { at: 2, what: Happening::Stopping { leave_running: false } }).unwrap();
    running.stop().await;
    let (event, end) = follower.await.unwrap();
    assert_eq!(event.what, Happening::Stopping { leave_running: false });
    assert!(matches!(end, ClientError::Broken { .. }));
}

#[tokio::test]
async fn a_follower_that_falls_behind_is_told_and_dropped() {
    let mut peer = Peer::connect(Access::Read);
    assert_eq!(peer.ask(&Request::Follow).await, Reply::Following);
    for number in 0..5000 {
        peer.events.send(warning(&number.to_string())).unwrap();
    }
    let mut last = None;
    loop {
        let line = peer.line().await;
        if line.is_empty() {
            break;
        }
        last = Some(serde_json::from_str::<ClusterEvent>(&line).unwrap());
    }
    let Some(ClusterEvent { what: Happening::Warning { text }, .. }) = last else { unreachable!() };
    assert!(text.starts_with("you read too slowly and missed "), "{text}");
}

#[tokio::test]
async fn a_follower_that_hangs_up_is_forgotten() {
    let mut peer = Peer::connect(Access::Read);
    assert_eq!(peer.ask(&Request::Follow).await, Reply::Following);
    assert_eq!(peer.events.receiver_count(), 1);
    drop((peer.input, peer.output));
    let forgotten = async {
        while peer.events.receiver_count() > 0 {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), forgotten).await.unwrap();
}
