//! Tests of `pengine shell` and of completion: with files, and with a daemon that gives prepared answers.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::os::unix::fs::symlink;
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};
use std::sync::{Arc, Mutex};
use std::thread;

use pengine_control::{Change, CibChange, ClusterStatus, Refusal, Reply, Request, ResourceStatus, Version};
use tempfile::TempDir;

const CIB: &str = r#"<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="7" num_updates="0">
<configuration><crm_config/><nodes><node id="1" uname="alice"/><node id="2" uname="bob"/></nodes>
<resources><primitive id="web" class="systemd" type="nginx"/></resources><constraints/></configuration><status/></cib>"#;

/// A folder with a CIB, a link called `crm` to the program, and perhaps the socket of a daemon.
struct Scene {
    folder: TempDir,
    changes: Arc<Mutex<Vec<Change>>>,
}

impl Scene {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("cib.xml"), CIB).unwrap();
        symlink(env!("CARGO_BIN_EXE_pengine"), folder.path().join("crm")).unwrap();
        Self { folder, changes: Arc::default() }
    }

    fn with_daemon() -> Self {
        let scene = Self::new();
        let listener = UnixListener::bind(scene.path("socket")).unwrap();
        let changes = scene.changes.clone();
        thread::spawn(move || {
            for stream in listener.incoming() {
                let changes = changes.clone();
                thread::spawn(move || serve(&stream.unwrap(), &changes));
            }
        });
        scene
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn crm(&self) -> Command {
        let mut command = Command::new(self.path("crm"));
        command.current_dir(self.folder.path()).env("PENGINE_SOCKET", self.path("socket")).env("TMPDIR", self.folder.path());
        command.env_remove("XDG_RUNTIME_DIR");
        command
    }

    /// Gives a script to the shell. Returns the status, the output and the messages.
    fn run(&self, words: &[&str], script: &str) -> (Option<i32>, String, String) {
        let mut command = self.crm();
        let mut child = command.args(words).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        // A single command doesn't read the script.
        let _ = child.stdin.take().unwrap().write_all(script.as_bytes());
        let Output { status, stdout, stderr } = child.wait_with_output().unwrap();
        (status.code(), String::from_utf8(stdout).unwrap(), String::from_utf8(stderr).unwrap())
    }

    /// The words that are offered for a command line.
    fn offered(&self, line: &str) -> Vec<String> {
        let words: Vec<&str> = line.split(' ').collect();
        let mut command = self.crm();
        command.arg("--").args(&words).env("COMPLETE", "bash").env("_CLAP_COMPLETE_INDEX", (words.len() - 1).to_string());
        let output = command.output().unwrap();
        assert_eq!(String::from_utf8(output.stderr).unwrap(), "");
        String::from_utf8(output.stdout).unwrap().lines().map(str::to_owned).collect()
    }
}

fn serve(stream: &UnixStream, changes: &Mutex<Vec<Change>>) {
    let version = Version { admin_epoch: 0, epoch: 7, num_updates: 0 };
    let mut output = stream;
    for line in BufReader::new(stream).lines() {
        let reply = match serde_json::from_str(&line.unwrap()).unwrap() {
            Request::Cib { .. } => Reply::Cib { xml: CIB.to_owned(), version },
            Request::Status => Reply::Status(Box::new(status())),
            Request::Change { change, dry_run } => {
                changes.lock().unwrap().extend((!dry_run).then_some(change));
                Reply::Changed { version }
            }
            _ => Reply::Refused(Refusal::ShuttingDown),
        };
        writeln!(output, "{}", serde_json::to_string(&reply).unwrap()).unwrap();
    }
}

fn status() -> ClusterStatus {
    let web = ResourceStatus {
        id: "web".to_owned(),
        agent: "systemd:nginx".to_owned(),
        role: "Started".to_owned(),
        node: Some("bob".to_owned()),
        managed: true,
        maintenance: false,
        failed: false,
        blocked: false,
        pending: None,
    };
    let version = Version { admin_epoch: 0, epoch: 7, num_updates: 0 };
    ClusterStatus { local_node: "alice".to_owned(), resources: vec![web], version, ..ClusterStatus::default() }
}

#[test]
fn a_script_collects_changes_and_commits_them_at_its_end() {
    let scene = Scene::new();
    let script = "# a comment\nconfigure\nproperty no-quorum-policy=ignore\nproperty fencing-enabled=false\n\
                  location home web \\\n  100: bob\ndiff\n";
    let (status, output, messages) = scene.run(&["-x", "cib.xml"], script);
    let warning = "warning[no-fencing]: fencing is disabled (in 'cib-bootstrap-options-fencing-enabled')\n";
    assert_eq!((status, messages.as_str()), (Some(0), warning));
    let changes = "+ location home web 100: bob\n+ property cib-bootstrap-options: \\\n+ \tno-quorum-policy=ignore \\\n+ \tfencing-enabled=false\n";
    assert_eq!(output, changes);
    assert_eq!(scene.run(&["-x", "cib.xml", "configure", "show", "home"], "").1, "location home web 100: bob\n");
    let left = fs::read_dir(scene.folder.path()).unwrap().count();
    assert_eq!(left, 2, "the working copy is gone");
}

#[test]
fn a_script_stops_at_the_first_error_and_saves_nothing() {
    let scene = Scene::new();
    fs::write(scene.path("bad.crm"), "configure\nlocation home web 100: bob\n\ndelete wbe\nlocation b web inf: bob\n").unwrap();
    let (status, _, messages) = scene.run(&["-x", "cib.xml", "-f", "bad.crm"], "");
    assert_eq!(status, Some(105));
    assert!(messages.contains("there is no 'wbe'") && messages.contains("bad.crm, line 4"), "{messages}");
    assert_eq!(fs::read_to_string(scene.path("cib.xml")).unwrap(), CIB);
}

#[test]
fn refresh_drops_changes_and_commit_saves_them() {
    let scene = Scene::new();
    let script = "configure\nlocation a web 1: bob\nrefresh\nlocation b web 2: bob\ncommit\nup\nbye\nnonsense\n";
    assert_eq!(scene.run(&["-x", "cib.xml"], script).0, Some(0));
    let shown = scene.run(&["-x", "cib.xml", "configure", "show"], "").1;
    assert!(shown.contains("location b ") && !shown.contains("location a "), "{shown}");
}

#[test]
fn commands_from_books_work_on_a_running_cluster() {
    let scene = Scene::with_daemon();
    for words in [&["resource", "migrate", "web", "alice"][..], &["resources", "stop", "web"], &["node", "standby"]] {
        assert_eq!(scene.run(words, "").0, Some(0), "{words:?}");
    }
    assert_eq!(scene.run(&["resource", "status", "web"], "").1, "web: Started on bob\n");
    let changes = serde_json::to_string(&*scene.changes.lock().unwrap()).unwrap();
    for part in ["\"move\"", "\"stop\"", "\"alice\"", "\"standby\""] {
        assert!(changes.contains(part), "{part}: {changes}");
    }
}

#[test]
fn a_commit_is_one_change_of_the_cluster() {
    let scene = Scene::with_daemon();
    let (status, _, messages) = scene.run(&["configure"], "location a web 1: bob\nlocation b web 2: bob\n");
    assert_eq!(status, Some(0), "{messages}");
    let changes = scene.changes.lock().unwrap();
    let [Change::Cib(CibChange::Replace { xml, base: Some(base) })] = changes.as_slice() else { unreachable!("{changes:?}") };
    assert!(xml.contains("id=\"a\"") && xml.contains("id=\"b\"") && base.epoch == 7, "{base:?} {xml}");
}

#[test]
fn commands_that_do_not_exist_say_what_to_use() {
    let scene = Scene::new();
    let (status, _, messages) = scene.run(&["corosync", "show"], "");
    assert!(status == Some(64) && messages.contains("corosync-cfgtool"), "{messages}");
    assert!(scene.run(&["resource", "strat", "web"], "").2.contains("did you mean 'start'"));
    assert!(scene.run(&["--help"], "").1.contains("Usage: crm"));
}

#[test]
fn completion_offers_ids_of_a_file_and_of_the_cluster() {
    let scene = Scene::with_daemon();
    assert_eq!(scene.offered("pengine resource stop "), ["web"]);
    assert_eq!(scene.offered("pengine node standby "), ["alice", "bob"]);
    assert_eq!(scene.offered("pengine history --node b"), ["bob"]);
    assert_eq!(scene.offered("pengine explain w"), ["web"]);
    assert_eq!(scene.offered("pengine resource meta web target"), ["target-role"]);
    assert_eq!(scene.offered("pengine resource maintenance web of"), ["off"]);
    assert_eq!(scene.offered("pengine property maintenance"), ["maintenance-mode="]);
    assert_eq!(scene.offered("crm resource migrate web "), ["alice", "bob"]);
    assert_eq!(scene.offered("pengine configure -x cib.xml location home web inf : b"), ["bob"]);
    assert_eq!(scene.offered("crm -x cib.xml configure order first w"), ["web"]);
}

#[test]
fn completion_is_silent_without_a_daemon() {
    let scene = Scene::new();
    assert!(scene.offered("pengine resource stop ").iter().all(|word| word.starts_with("--")));
    assert_eq!(scene.offered("pengine resource st"), ["status", "start", "stop"]);
}
