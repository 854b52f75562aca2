//! Tests of `pengine node fence` and `pengine node confirm-off`. The daemon here gives prepared answers.

use std::io::{BufRead, BufReader, Write};
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use pengine_control::{
    Change, ClusterStatus, DeviceFailure, Event, FailedFencing, Happening, Health, NodeChange, NodeStatus, Refusal, Reply,
    Request, ResourceStatus, Version,
};
use pengine_testing::needs;
use tempfile::TempDir;

/// A daemon of a cluster in which `bob` must be fenced.
struct Daemon {
    folder: TempDir,
    changes: Arc<Mutex<Vec<(Change, bool)>>>,
}

#[derive(Clone)]
struct Answers {
    bob: NodeStatus,
    follows: Option<Happening>,
    changes: Arc<Mutex<Vec<(Change, bool)>>>,
    events: Arc<Mutex<Option<Sender<Event>>>>,
}

fn node(name: &str, online: bool, unclean: bool) -> NodeStatus {
    NodeStatus { name: name.to_owned(), online, standby: false, maintenance: false, dc: false, unclean }
}

impl Daemon {
    /// Starts a daemon that reports the event `follows` after a request to fence `bob`.
    fn start(bob: NodeStatus, follows: Option<Happening>) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let listener = UnixListener::bind(folder.path().join("socket")).unwrap();
        let changes = Arc::new(Mutex::default());
        let answers = Answers { bob, follows, changes: Arc::clone(&changes), events: Arc::default() };
        thread::spawn(move || {
            for stream in listener.incoming() {
                let (stream, answers) = (stream.unwrap(), answers.clone());
                thread::spawn(move || answers.serve(&stream));
            }
        });
        Self { folder, changes }
    }

    fn command(&self, words: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
        command.args(words).env("PENGINE_SOCKET", self.folder.path().join("socket")).stdin(Stdio::null());
        command
    }

    fn run(&self, words: &[&str]) -> (String, Option<i32>) {
        told(&self.command(words).output().unwrap())
    }

    fn changed(&self) -> Vec<(Change, bool)> {
        self.changes.lock().unwrap().clone()
    }
}

fn told(output: &Output) -> (String, Option<i32>) {
    let text = [output.stdout.as_slice(), &output.stderr].concat();
    (String::from_utf8(text).unwrap(), output.status.code())
}

impl Answers {
    fn serve(&self, stream: &UnixStream) {
        let mut output = stream;
        let mut tell = |text: String| writeln!(output, "{text}");
        for line in BufReader::new(stream).lines() {
            let Ok(line) = line else { return };
            let request: Request = serde_json::from_str(&line).unwrap();
            let events = (request == Request::Follow).then(|| self.follow());
            tell(serde_json::to_string(&self.reply(request)).unwrap()).unwrap();
            for event in events.into_iter().flatten() {
                if tell(serde_json::to_string(&event).unwrap()).is_err() {
                    return;
                }
            }
        }
    }

    fn follow(&self) -> Receiver<Event> {
        let (sender, events) = channel();
        *self.events.lock().unwrap() = Some(sender);
        events
    }

    fn reply(&self, request: Request) -> Reply {
        match request {
            Request::Status => {
                let resource = ResourceStatus {
                    id: "web".to_owned(),
                    agent: "ocf:heartbeat:apache".to_owned(),
                    role: "Started".to_owned(),
                    node: Some("bob".to_owned()),
                    managed: true,
                    maintenance: false,
                    failed: false,
                    blocked: false,
                    pending: None,
                };
                let nodes = vec![node("alice", true, false), self.bob.clone()];
                Reply::Status(Box::new(ClusterStatus { nodes, resources: vec![resource], ..ClusterStatus::default() }))
            }
            Request::Health => Reply::Health(Box::new(Health { failed_fencing: vec![failed_fencing()], ..Health::default() })),
            Request::Follow => Reply::Following,
            Request::Change { change, dry_run } => {
                self.changes.lock().unwrap().push((change.clone(), dry_run));
                if self.bob.online && matches!(&change, Change::Node { change: NodeChange::ConfirmOff, .. }) {
                    return Reply::Refused(Refusal::Invalid { reason: "bob is not off".to_owned() });
                }
                if dry_run {
                    return Reply::Plan { text: String::new() };
                }
                if let (Some(sender), Some(what)) = (&*self.events.lock().unwrap(), self.follows.clone()) {
                    let unfenced = Happening::Succeeded { key: "on of bob".to_owned(), node: "bob".to_owned(), took_ms: 0 };
                    for what in [unfenced, what] {
                        sender.send(Event { at: 1_764_100_000, what }).unwrap();
                    }
                }
                Reply::Changed { version: Version::default() }
            }
            other => panic!("{other:?}"),
        }
    }
}

fn failed_fencing() -> FailedFencing {
    let device = |device: &str, by: &str, reason: &str| DeviceFailure {
        device: device.to_owned(),
        by: by.to_owned(),
        reason: reason.to_owned(),
    };
    let devices = vec![device("ipmi", "alice", "Connection timed out"), device("pdu", "carol", "Login failed")];
    FailedFencing { node: "bob".to_owned(), attempts: 1, at: 1_764_100_000, next_attempt: Some(1_764_100_005), devices }
}

fn succeeded() -> Happening {
    Happening::Succeeded { key: "reboot of bob".to_owned(), node: "bob".to_owned(), took_ms: 0 }
}

fn failed() -> Happening {
    let (key, node) = ("reboot of bob".to_owned(), "bob".to_owned());
    Happening::Failed { key, node, exit_status: 1, reason: "ipmi and pdu failed".to_owned() }
}

#[test]
fn the_command_ends_when_the_node_is_fenced() {
    let daemon = Daemon::start(node("bob", true, true), Some(succeeded()));
    assert_eq!(daemon.run(&["node", "fence", "bob"]), ("Done: bob is fenced\n".to_owned(), Some(0)));
    let (json, status) = daemon.run(&["node", "fence", "bob", "--output-as=json"]);
    assert!(json.contains("\"version\"") && status == Some(0), "{json}");
}

#[test]
fn failed_fencing_is_reported_with_the_error_of_each_device() {
    let daemon = Daemon::start(node("bob", false, true), Some(failed()));
    let (text, status) = daemon.run(&["node", "fence", "bob"]);
    let expected = "error: bob could not be fenced:\n  ipmi, called from alice: Connection timed out\n  pdu, called from carol: Login failed\n\
        The cluster keeps trying; if you have made sure that its power is off, confirm it with 'pengine node confirm-off bob'\n";
    assert_eq!((text.as_str(), status), (expected, Some(1)));
}

#[test]
fn a_node_can_count_as_fenced_without_a_device() {
    let daemon = Daemon::start(node("bob", false, false), None);
    assert_eq!(daemon.run(&["node", "fence", "bob"]), ("Done: bob is fenced\n".to_owned(), Some(0)));
}

#[test]
fn the_command_can_end_without_waiting() {
    let daemon = Daemon::start(node("bob", true, true), None);
    assert_eq!(
        daemon.run(&["node", "fence", "bob", "--no-wait"]),
        ("The change is saved; the CIB is at version 0.0.0\n".to_owned(), Some(0))
    );
    let change = Change::Node { node: "bob".to_owned(), change: NodeChange::Fence };
    assert_eq!(daemon.changed(), [(change.clone(), true), (change, false)]);
    let (text, status) = daemon.run(&["node", "fence", "bob", "--wait", "--timeout=1s"]);
    assert!(text.contains("bob is not fenced yet") && status == Some(1), "{text}");
}

#[test]
fn an_interrupted_command_says_that_fencing_goes_on() {
    let daemon = Daemon::start(node("bob", true, true), None);
    // An interrupt before the command begins to wait ends it without a message.
    let (text, status) = std::iter::repeat_with(|| {
        let program = daemon.command(&["node", "fence", "bob"]).stderr(Stdio::piped()).spawn().unwrap();
        thread::sleep(Duration::from_millis(300));
        pengine_testing::kill("-INT", &program.id().to_string());
        told(&program.wait_with_output().unwrap())
    })
    .find(|(text, _)| !text.is_empty())
    .unwrap();
    assert_eq!(status, Some(130));
    assert!(text.contains("the cluster continues to fence bob"), "{text}");
}

#[test]
fn confirm_off_needs_a_confirmation() {
    let daemon = Daemon::start(node("bob", false, true), None);
    let confirm = |dry_run| (Change::Node { node: "bob".to_owned(), change: NodeChange::ConfirmOff }, dry_run);
    let (text, status) = daemon.run(&["node", "confirm-off", "bob"]);
    assert!(text.contains("--yes") && status == Some(64), "{text}");
    assert_eq!(daemon.changed(), [confirm(true)]);
    let (_, status) = daemon.run(&["node", "confirm-off", "bob", "--yes"]);
    assert_eq!((status, daemon.changed()), (Some(0), vec![confirm(true), confirm(false)]));
    let online = Daemon::start(node("bob", true, false), None);
    assert_eq!(online.run(&["node", "confirm-off", "bob", "--yes"]), ("error: bob is not off\n".to_owned(), Some(1)));
}

#[test]
fn on_a_terminal_confirm_off_asks_for_the_confirmation() {
    needs::programs(&["script"]);
    for (answer, is_changed) in [("yes\n", true), ("no\n", false), ("\n", false)] {
        let daemon = Daemon::start(node("bob", false, true), None);
        let program = format!("'{}' node confirm-off bob", env!("CARGO_BIN_EXE_pengine"));
        let mut command = Command::new("script");
        command.args(["-qec", &program, "/dev/null"]).env("PENGINE_SOCKET", socket(&daemon));
        let mut terminal = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        terminal.stdin.take().unwrap().write_all(answer.as_bytes()).unwrap();
        let (text, status) = told(&terminal.wait_with_output().unwrap());
        assert!(text.contains("what ran there (web) will be started on other nodes"), "{text}");
        assert_eq!(daemon.changed().iter().any(|(_, dry_run)| !dry_run), is_changed, "{text}");
        assert_eq!(status, Some(i32::from(!is_changed)), "{text}");
    }
}

fn socket(daemon: &Daemon) -> PathBuf {
    daemon.folder.path().join("socket")
}
