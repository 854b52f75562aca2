//! Tests of the commands that change a running cluster: what they check before the change, and what they wait for after it.

use std::os::unix::net::UnixListener;
use std::process::{Command, Stdio};
use std::thread;

use crate::scripted::{Scripted, errors};
use pengine_control::{
    Change, ClusterStatus, Failure, Health, NodeStatus, Problem, ProblemKind, Refusal, Reply, Request, ResourceChange,
    ResourceStatus, TransitionState, TransitionStatus, Version,
};
use pengine_testing::needs;
use serde_json::{Value, json};

const VERSION: Version = Version { admin_epoch: 0, epoch: 12, num_updates: 0 };

fn line(reply: &Reply) -> String {
    serde_json::to_string(reply).unwrap()
}

/// The answer to a dry run.
fn plan(forecast: &Value) -> String {
    json!({"reply": "plan", "text": "", "forecast": forecast}).to_string()
}

/// A service that can run on one node.
fn cib(constraints: &str, state: &str) -> String {
    format!(
        r#"<cib validate-with="pacemaker-4.0" epoch="12" have-quorum="1"><configuration>
             <crm_config><cluster_property_set id="o"><nvpair id="f" name="fencing-enabled" value="false"/></cluster_property_set></crm_config>
             <nodes><node id="1" uname="alice"/></nodes>
             <resources><primitive id="web" class="ocf" provider="heartbeat" type="apache"/></resources>
             <constraints>{constraints}</constraints>
           </configuration>{state}</cib>"#
    )
}

/// A daemon that accepts changes, and foresees that a ban stops the service.
fn daemon_with_one_node() -> Scripted {
    Scripted::new(|asked, _| {
        let reply = match serde_json::from_str(asked).unwrap() {
            Request::Change { change: Change::Resource { change: ResourceChange::Ban { .. }, .. }, dry_run: true } => {
                let down = json!({"kind": "down", "name": "web", "resources": ["web"], "from": ["alice"], "to": [],
                    "is_old": false, "is_auxiliary": false});
                return plan(&json!({"outcome": {"effects": [down]}}));
            }
            Request::Preview { .. } => Reply::Cib { xml: cib("", ""), version: VERSION },
            Request::Directories => Reply::Refused(Refusal::ShuttingDown),
            Request::Cib { section: Some(_) } => {
                let whole = cib("", "");
                let section = &whole[whole.find("<configuration>").unwrap()..whole.find("</cib>").unwrap()];
                Reply::Cib { xml: section.to_owned(), version: VERSION }
            }
            Request::Cib { .. } => {
                let state = r#"<node_state id="1" uname="alice" in_ccm="true" crmd="online" join="member" expected="member"/>"#;
                Reply::Cib { xml: cib("", &format!("<status>{state}</status>")), version: VERSION }
            }
            Request::Change { .. } => Reply::Changed { version: VERSION },
            Request::Health => Reply::Health(Box::default()),
            Request::Status => Reply::Status(Box::default()),
            other => panic!("{other:?}"),
        };
        line(&reply)
    })
}

fn changes(daemon: &Scripted) -> usize {
    daemon.asked().iter().filter(|line| line.starts_with(r#"{"request":"change""#) && !line.contains(r#""dry_run":true"#)).count()
}

#[test]
fn a_ban_from_the_last_node_is_reported_and_made_in_scripts() {
    let daemon = daemon_with_one_node();
    let output = daemon.run(&["resource", "ban", "web", "alice"], "");
    assert!(errors(&output).contains("web can't run on any node after this change"), "{}", errors(&output));
    assert_eq!((output.status.code(), changes(&daemon)), (Some(0), 1));
    let output = daemon.run(&["resource", "move", "web", "alice"], "");
    assert_eq!((errors(&output).as_str(), output.status.code(), changes(&daemon)), ("", Some(0), 2));
}

#[test]
fn the_end_of_a_maintenance_shows_the_warning_of_its_dry_run() {
    let daemon = Scripted::new(|asked, _| match serde_json::from_str(asked).unwrap() {
        Request::Change { dry_run: true, .. } => plan(&json!({"hazard": "this change causes alice to be fenced"})),
        Request::Cib { .. } | Request::Preview { .. } => line(&Reply::Cib { xml: cib("", ""), version: VERSION }),
        _ => line(&Reply::Changed { version: VERSION }),
    });
    for command in [&["node", "maintenance", "alice", "off"][..], &["node", "attribute", "delete", "alice", "maintenance"]] {
        let output = daemon.run(command, "");
        assert!(errors(&output).contains("this change causes alice to be fenced"), "{}", errors(&output));
    }
    let output = daemon.run(&["property", "maintenance-mode=false", "--yes"], "");
    assert!(errors(&output).contains("unexpected argument '--yes'"), "{}", errors(&output));
}

#[test]
fn on_a_terminal_a_ban_from_the_last_node_needs_a_confirmation() {
    needs::programs(&["script"]);
    for (options, answer, expected) in [("", "n\n", 0), ("", "y\n", 1), ("--yes", "", 1)] {
        let daemon = daemon_with_one_node();
        let program = format!("'{}' resource ban web alice {options}", env!("CARGO_BIN_EXE_pengine"));
        let mut command = Command::new("script");
        command.args(["-qec", &program, "/dev/null"]).env("PENGINE_SOCKET", daemon.socket());
        let mut terminal = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().unwrap();
        let mut input = terminal.stdin.take().unwrap();
        std::io::Write::write_all(&mut input, answer.as_bytes()).unwrap();
        let output = terminal.wait_with_output().unwrap();
        drop(input);
        let shown = String::from_utf8_lossy(&output.stdout);
        assert_eq!((changes(&daemon), shown.contains("[y/N]")), (expected, options.is_empty()), "{shown}");
    }
}

fn status(state: TransitionState, role: &str, failures: Vec<Failure>) -> ClusterStatus {
    let web = ResourceStatus {
        id: "web".to_owned(),
        agent: "ocf:heartbeat:apache".to_owned(),
        role: role.to_owned(),
        node: (role != "Stopped").then(|| "alice".to_owned()),
        managed: true,
        maintenance: false,
        failed: false,
        blocked: false,
        pending: None,
    };
    let transition = TransitionStatus { state, ..TransitionStatus::default() };
    ClusterStatus { resources: vec![web], failures, transition, have_quorum: true, ..ClusterStatus::default() }
}

fn failure(operation: &str, interval_ms: u64) -> Failure {
    Failure {
        resource: "web".to_owned(),
        operation: operation.to_owned(),
        interval_ms,
        node: "alice".to_owned(),
        exit_status: 1,
        exit_text: "error".to_owned(),
        reason: "no such document root".to_owned(),
        at: 1_764_099_000,
        count: None,
    }
}

/// The result of a command that waits for the cluster. The daemon reports these states one after the other: the first one before the
/// change, and the last one until the end.
fn waited(words: &[&str], states: Vec<ClusterStatus>) -> (Option<i32>, String) {
    let looked = std::sync::Mutex::new(0);
    let daemon = Scripted::new(move |asked, _| {
        line(&match serde_json::from_str(asked).unwrap() {
            Request::Status => {
                let mut looked = looked.lock().unwrap();
                let state = states.get(*looked).or(states.last()).unwrap();
                *looked += 1;
                Reply::Status(Box::new(state.clone()))
            }
            Request::Cib { .. } => {
                let xml = r#"<configuration><resources><group id="site"><primitive id="web" class="lsb" type="web"/>
                    <primitive id="log" class="lsb" type="log">
                    <meta_attributes id="m"><nvpair id="r" name="target-role" value="Stopped"/></meta_attributes>
                    </primitive></group></resources></configuration>"#;
                Reply::Cib { xml: xml.to_owned(), version: VERSION }
            }
            Request::Change { .. } => Reply::Changed { version: VERSION },
            Request::Preview { .. } => Reply::Cib { xml: String::new(), version: VERSION },
            Request::Health => Reply::Health(Box::default()),
            other => panic!("{other:?}"),
        })
    });
    let output = daemon.run(&[words, &["--wait"]].concat(), "");
    (output.status.code(), errors(&output) + &String::from_utf8_lossy(&output.stdout))
}

#[test]
fn waiting_fails_if_the_resource_stays_as_it_was() {
    let on_alice = status(TransitionState::Idle, "Started", vec![]);
    let (mut on_bob, mut blocked) = (on_alice.clone(), on_alice.clone());
    on_bob.resources[0].node = Some("bob".to_owned());
    for (words, complaint) in [
        (&["resource", "move", "web", "bob"][..], "web does not run on bob"),
        (&["resource", "move", "web"], "web still runs on alice"),
        (&["resource", "ban", "web", "alice"], "web still runs on alice"),
    ] {
        let (code, text) = waited(words, vec![on_alice.clone()]);
        assert_eq!((code, text.contains(complaint)), (Some(1), true), "{text}");
        assert_eq!(waited(words, vec![on_alice.clone(), on_bob.clone()]).0, Some(0));
    }
    let stopped = || vec![status(TransitionState::Idle, "Stopped", vec![])];
    assert_eq!(waited(&["resource", "ban", "web", "alice"], stopped()).0, Some(0));
    assert_eq!(waited(&["resource", "move", "web"], stopped()).0, Some(0));
    // Only `log` is told to stop. Something else holds `web` back, such as a shutdown lock.
    assert_eq!(waited(&["resource", "move", "log", "bob"], stopped()).0, Some(0));
    let (code, text) = waited(&["resource", "move", "web", "bob"], stopped());
    assert_eq!((code, text.contains("web does not run on bob")), (Some(1), true), "{text}");
    let (code, text) = waited(&["resource", "start", "site"], vec![on_alice.clone()]);
    assert_eq!((code, text.contains("log does not run; 'pengine explain log'")), (Some(1), true), "{text}");
    assert_eq!(waited(&["resource", "manage", "web"], vec![blocked.clone()]).0, Some(0));
    blocked.resources[0].managed = false;
    assert_eq!(waited(&["resource", "manage", "web"], vec![blocked.clone()]).0, Some(1));
    let stops = || vec![on_alice.clone(), status(TransitionState::Idle, "Stopped", vec![])];
    assert_eq!(waited(&["resource", "move", "web"], stops()).0, Some(1));
    assert_eq!(waited(&["resource", "ban", "web"], stops()).0, Some(0));
    (blocked.resources[0].failed, blocked.resources[0].blocked) = (true, true);
    let (code, text) = waited(&["resource", "start", "web"], vec![blocked]);
    assert_eq!((code, text.contains("web has failed and is blocked")), (Some(1), true), "{text}");
}

#[test]
fn waiting_fails_if_a_node_keeps_a_service_or_is_lost() {
    let state = |role: &str, online: bool| {
        let alice =
            NodeStatus { name: "alice".to_owned(), online, standby: false, maintenance: false, dc: false, unclean: false };
        ClusterStatus { nodes: vec![alice], ..status(TransitionState::Idle, role, vec![]) }
    };
    for words in [["node", "standby", "alice"], ["resource", "stop", "web"]] {
        for (after, code, part) in [
            (state("Stopped", true), 0, "carried out"),
            (state("Started", true), 1, "web still runs"),
            (state("Stopped", false), 1, "alice was fenced"),
        ] {
            let (found, text) = waited(&words, vec![state("Started", true), after]);
            assert_eq!((found, text.contains(part)), (Some(code), true), "{text}");
        }
    }
}

#[test]
fn a_move_waits_for_the_promoted_role() {
    for (role, code) in [("Promoted", 0), ("Unpromoted", 1)] {
        let mut after = status(TransitionState::Idle, role, vec![]);
        after.resources[0].node = Some("bob".to_owned());
        let states = vec![status(TransitionState::Idle, "Promoted", vec![]), after];
        assert_eq!(waited(&["resource", "move", "web", "bob"], states).0, Some(code));
    }
}

#[test]
fn a_command_that_waits_reports_the_result() {
    use TransitionState::{Aborting, Idle, Running};
    let start = ["resource", "start", "web"];
    let old = failure("monitor", 0);
    let stopped = |state| status(state, "Stopped", vec![old.clone()]);
    let runs = |failures| status(Idle, "Started", failures);

    let (code, text) = waited(&start, vec![stopped(Idle), stopped(Aborting), stopped(Running), runs(vec![old.clone()])]);
    assert_eq!((code, text.contains("saved and carried out")), (Some(0), true), "{text}");

    let failed = vec![old.clone(), failure("start", 0)];
    let (code, text) = waited(&start, vec![stopped(Idle), stopped(Running), status(Idle, "Stopped", failed)]);
    assert_eq!((code, text.contains("start of web on alice failed")), (Some(1), true), "{text}");
    assert!(text.contains("no such document root") && !text.contains("monitor of web"), "{text}");

    let (code, text) = waited(&start, vec![stopped(Idle), stopped(Idle)]);
    assert_eq!((code, text.contains("web does not run")), (Some(1), true), "{text}");

    // The service failed while the command waited for a node.
    let standby = ["node", "online", "alice"];
    let (code, text) = waited(&standby, vec![runs(vec![]), runs(vec![failure("monitor", 10_000)])]);
    assert_eq!(code, Some(0), "{text}");

    let (code, text) = waited(&["node", "online", "alice", "--timeout=1s"], vec![runs(vec![]), stopped(Running)]);
    assert_eq!((code, text.contains("still carrying it out")), (Some(1), true), "{text}");
}

#[test]
fn a_daemon_that_hangs_is_reported() {
    let folder = tempfile::tempdir().unwrap();
    let socket = folder.path().join("socket");
    let _listener = UnixListener::bind(&socket).unwrap();
    let run = |words: &'static [&'static str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
        command.env("PENGINE_SOCKET", &socket).args(words);
        thread::spawn(move || command.output().unwrap())
    };
    for program in [run(&["status"]), run(&["cib", "query"]), run(&["status", "--watch"])] {
        let output = program.join().unwrap();
        assert_eq!(output.status.code(), Some(102));
        assert!(errors(&output).contains("has not answered for"), "{}", errors(&output));
    }
}

/// NODE-20: only `--force` asks for a change of the configuration without quorum.
#[test]
fn each_kind_of_change_can_be_forced() {
    let commands: [&[&str]; 7] = [
        &["resource", "stop", "web"],
        &["node", "standby", "alice"],
        &["node", "attribute", "set", "alice", "site", "north"],
        &["property", "--force", "maintenance-mode=true"],
        &["configure", "set", "web.meta.priority", "1"],
        &["cib", "patch", "-"],
        &["shell", "-F", "resource", "stop", "web"],
    ];
    for command in commands {
        let plain: Vec<&str> = command.iter().copied().filter(|word| !["--force", "-F"].contains(word)).collect();
        let forced = if plain == command { [command, &["--force"]].concat() } else { command.to_vec() };
        for (words, is_forced) in [(plain, false), (forced, true)] {
            let daemon = daemon_with_one_node();
            let output = daemon.run(&words, "<modify/>");
            assert_eq!((output.status.code(), changes(&daemon)), (Some(0), 1), "{words:?}: {}", errors(&output));
            assert_eq!(daemon.asked().iter().any(|line| line.contains(r#""force":true"#)), is_forced, "{words:?}");
        }
    }
}

#[test]
fn a_refresh_is_no_cleanup() {
    let commands: [&[&str]; 2] =
        [&["resource", "refresh", "web", "--node", "alice"], &["shell", "resource", "reprobe", "web", "alice"]];
    for command in commands {
        let daemon = Scripted::new(|_, _| line(&Reply::Changed { version: VERSION }));
        let output = daemon.run(command, "");
        assert_eq!(output.status.code(), Some(0), "{}", errors(&output));
        assert_eq!(daemon.asked()[0].trim_end(), r#"{"request":"refresh","resource":"web","node":"alice"}"#);
        assert_eq!(changes(&daemon), 0);
    }
}

#[test]
fn nothing_changes_the_cluster_while_a_copy_is_named() {
    let commands: [&[&str]; 9] = [
        &["resource", "stop", "web"],
        &["resource", "stop", "web", "--force"],
        &["resource", "refresh", "web"],
        &["ticket", "revoke", "site-a"],
        &["node", "standby", "alice"],
        &["configure", "set", "web.meta.priority", "1"],
        &["configure", "delete", "web"],
        &["shell", "resource", "stop", "web"],
        &["crm_mon", "-1"],
    ];
    for command in commands {
        let daemon = daemon_where_web_runs(TransitionState::Idle, || Reply::Changed { version: VERSION });
        let output = daemon.run_with(&[("CIB_shadow", "test")], command, "");
        assert_eq!((output.status.code(), changes(&daemon)), (Some(64), 0), "{command:?}: {}", errors(&output));
        assert!(errors(&output).contains("unset CIB_shadow"), "{}", errors(&output));
    }
    for command in &commands[..5] {
        let daemon = daemon_where_web_runs(TransitionState::Idle, || Reply::Changed { version: VERSION });
        let output = daemon.run_with(&[("CIB_file", "cib.xml")], command, "");
        assert_eq!((output.status.code(), changes(&daemon)), (Some(64), 0), "{command:?}: {}", errors(&output));
        assert!(errors(&output).contains("unset CIB_file"), "{}", errors(&output));
    }
}

/// A daemon at rest, whose status a function has changed.
fn daemon_with_status(change: fn(&mut ClusterStatus)) -> Scripted {
    Scripted::new(move |asked, _| {
        line(&match serde_json::from_str(asked).unwrap() {
            Request::Status => {
                let mut status = status(TransitionState::Idle, "Started", vec![]);
                change(&mut status);
                Reply::Status(Box::new(status))
            }
            Request::Cib { .. } | Request::Preview { .. } => Reply::Cib { xml: cib("", ""), version: VERSION },
            Request::Change { dry_run: true, .. } => Reply::Plan { text: String::new() },
            other => panic!("{other:?}"),
        })
    })
}

#[test]
fn a_service_on_a_lost_node_is_not_listed_as_started() {
    let daemon = daemon_with_status(|status| {
        let name = "alice".to_owned();
        status.nodes.push(NodeStatus { name, online: false, standby: false, maintenance: false, dc: false, unclean: true });
    });
    let text = String::from_utf8(daemon.run(&["resource", "list"], "").stdout).unwrap();
    assert!(text.contains("Unknown") && text.contains("node lost, was started") && !text.contains("Started"), "{text}");
}

/// A daemon whose service never stops. After the first look, a node has a full disk.
fn daemon_where_web_runs(state: TransitionState, answer_change: fn() -> Reply) -> Scripted {
    let was_asked = std::sync::atomic::AtomicBool::new(false);
    Scripted::new(move |asked, _| {
        line(&match serde_json::from_str(asked).unwrap() {
            Request::Status => {
                let name = "alice".to_owned();
                let alice = NodeStatus { name, online: true, standby: false, maintenance: false, dc: true, unclean: false };
                Reply::Status(Box::new(ClusterStatus { nodes: vec![alice], ..status(state, "Started", vec![]) }))
            }
            Request::Cib { .. } | Request::Preview { .. } => Reply::Cib { xml: cib("", ""), version: VERSION },
            Request::Change { dry_run: true, .. } => Reply::Plan { text: String::new() },
            Request::Change { .. } => answer_change(),
            Request::Directories => Reply::Refused(Refusal::ShuttingDown),
            Request::Health if was_asked.swap(true, std::sync::atomic::Ordering::Relaxed) => {
                let full = Problem {
                    kind: ProblemKind::Other,
                    subject: "alice".to_owned(),
                    text: "alice can't save the configuration".to_owned(),
                    cause: "the disk is full; repeat the change".to_owned(),
                    remedy: "make room".to_owned(),
                };
                Reply::Health(Box::new(Health { problems: vec![full], ..Health::default() }))
            }
            Request::Health => Reply::Health(Box::default()),
            other => panic!("{other:?}"),
        })
    })
}

fn next_version() -> Reply {
    Reply::Changed { version: Version { epoch: VERSION.epoch + 1, ..VERSION } }
}

#[test]
fn a_full_disk_of_one_node_is_a_warning_after_a_change() {
    let output =
        daemon_where_web_runs(TransitionState::Idle, next_version).run(&["resource", "move", "web", "alice", "--wait"], "");
    assert_eq!(output.status.code(), Some(0), "{}", errors(&output));
    assert_eq!(
        errors(&output),
        "warning: alice can't save the configuration\n  why: the disk is full; repeat the change\n  try: make room\n"
    );
}

#[test]
fn a_removal_that_fails_gives_the_true_reason() {
    let delete = |state, answer: fn() -> Reply, options: &[&str]| {
        let daemon = daemon_where_web_runs(state, answer);
        let output = daemon.run(&[&["configure", "delete", "web"], options].concat(), "");
        assert_eq!(output.status.code(), Some(1), "{}", errors(&output));
        (errors(&output), changes(&daemon))
    };
    let (text, sent) = delete(TransitionState::Idle, || Reply::Refused(Refusal::NoQuorum), &[]);
    assert!(text.contains("without quorum") && !text.contains("not stop") && !text.contains("restored") && sent == 1, "{text}");

    let never = || loop {
        thread::park();
    };
    let (text, _) = delete(TransitionState::Running, never, &["--force", "--wait", "--timeout=1s"]);
    assert!(text.contains("the timeout has expired"), "{text}");
}

#[test]
fn fencing_takes_a_timeout_without_the_option_to_wait() {
    let output = daemon_with_one_node().run(&["node", "fence", "alice", "--timeout=20s", "--no-wait"], "");
    assert_eq!(output.status.code(), Some(0), "{}", errors(&output));
}
