//! Which requests the tools send, as a daemon reads them.
#![allow(clippy::unwrap_used)]

use std::io::{BufRead, BufReader, Write};
use std::os::unix::net::{UnixListener, UnixStream};
use std::thread;

use pengine_control::{AgentAnswer, AgentRequest, ClusterStatus, NodeName, NodeStatus, Reply, Request, TransitionState, Version};
use serde_json::{Value, json};

use super::*;

const CIB: &str = r#"<cib validate-with="pacemaker-4.0"><configuration><crm_config/><nodes><node id="1" uname="alice"/></nodes>
  <resources><primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>
    <group id="site"><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></group></resources>
  <constraints/></configuration>
  <status><node_state id="1" uname="alice"><lrm id="1"><lrm_resources><lrm_resource id="db">
    <lrm_rsc_op id="db_last_0" operation_key="db_start_0"/></lrm_resource></lrm_resources></lrm></node_state></status></cib>"#;

/// A daemon of the node `alice`, which is the coordinator.
#[derive(Clone, Copy, Default)]
struct Daemon {
    transition: TransitionState,
}

impl Daemon {
    fn reply(self, request: &Value) -> Reply {
        let nodes = vec![NodeName { name: "alice".to_owned(), id: "1".to_owned(), online: true }];
        match serde_json::from_value(request.clone()) {
            Ok(Request::Cib { .. }) => Reply::Cib { xml: CIB.to_owned(), version: Version::default() },
            Ok(Request::Status) => Reply::Status(Box::new(self.status())),
            Ok(Request::Agent(request)) => Reply::Agent(match request {
                AgentRequest::Nodes => AgentAnswer::Nodes { nodes, have_quorum: true },
                AgentRequest::Locate { .. } => AgentAnswer::Active { nodes: Vec::new() },
                request if request.needs_write() => AgentAnswer::Done,
                _ => AgentAnswer::Values { values: Vec::new() },
            }),
            _ => Reply::Changed { version: Version::default() },
        }
    }

    fn status(self) -> ClusterStatus {
        let node = |name: &str, dc| NodeStatus {
            name: name.to_owned(),
            online: true,
            standby: false,
            maintenance: false,
            dc,
            unclean: false,
        };
        let mut status = ClusterStatus { nodes: vec![node("alice", true), node("bob", false)], ..ClusterStatus::default() };
        status.transition.state = self.transition;
        status
    }

    /// Runs a tool. Returns its result and its requests.
    fn run(self, line: &str) -> (ToolOutput, Vec<Value>) {
        let folder = tempfile::tempdir().unwrap();
        let socket = folder.path().join("socket");
        let listener = UnixListener::bind(&socket).unwrap();
        let daemon = thread::spawn(move || {
            let (stream, _) = listener.accept().unwrap();
            let requests = BufReader::new(&stream).lines().map(|line| serde_json::from_str(&line.unwrap()).unwrap());
            let answer = |request: &Value| writeln!(&stream, "{}", serde_json::to_string(&self.reply(request)).unwrap()).unwrap();
            requests.inspect(answer).collect()
        });
        let words: Vec<OsString> = line.split(' ').map(OsString::from).collect();
        let output = answer(&words, &Environment { socket: socket.clone(), ..Environment::default() }).unwrap();
        // This ends the daemon if the tool has never connected.
        drop(UnixStream::connect(socket));
        (output, daemon.join().unwrap())
    }
}

/// The requests of a tool that succeeds.
fn requests(line: &str) -> Vec<Value> {
    let (output, requests) = Daemon::default().run(line);
    assert_eq!((output.status, output.err.as_str()), (0, ""), "{line}");
    requests
}

fn kinds(requests: &[Value]) -> Vec<&str> {
    requests.iter().map(|request| request["request"].as_str().unwrap()).collect()
}

/// NODE-20: the tools change the configuration without quorum, too.
#[test]
fn changes_of_the_configuration_need_no_quorum_and_are_checked() {
    for line in [
        "crm_attribute -n maintenance-mode -v true",
        "crm_attribute -N alice -n data -v LATEST",
        "crm_master -r db -v 1",
        "crm_resource -r db -m -p target-role -v Stopped",
        "crm_resource -r db -z -p cpu -v 1",
        "crm_resource -r db --move -N alice",
        "cibadmin --delete --xpath //group",
    ] {
        let request = requests(line).pop().unwrap();
        assert_eq!((&request["without_quorum"], &request["force"]), (&json!(true), &Value::Null), "{line}");
    }
}

/// EXEC-16: queries use only requests that a node answers from its own knowledge.
#[test]
fn queries_need_no_other_node() {
    for line in [
        "crm_node -n",
        "crm_node -q",
        "crm_mon -1",
        "crmadmin -D",
        "cibadmin -Q",
        "crm_ticket --info",
        "crm_simulate -Ls",
        "crm_failcount -r db",
        "crm_resource",
        "crm_resource -r db --locate",
        "crm_resource -r db -g ip",
        "crm_resource --list-operations",
        "crm_attribute -n option",
        "crm_attribute",
        "crm_attribute -l reboot -n x --wait=cluster",
        "attrd_updater -Q -n x --wait=cluster",
    ] {
        let (_, requests) = Daemon::default().run(line);
        assert!(!requests.is_empty(), "{line}");
        for request in requests {
            use Request::{Agent, Cib, Status};
            let request = serde_json::from_value(request).unwrap();
            assert!(
                matches!(&request, Cib { .. } | Status) || matches!(&request, Agent(query) if !query.needs_write()),
                "{line}"
            );
        }
    }
}

/// ATTR-5: only `--wait=cluster` waits for the other nodes.
#[test]
fn an_update_waits_as_long_as_was_asked_for() {
    for tool in ["attrd_updater -n x -U 1", "crm_attribute -l reboot -n x -v 1"] {
        for option in ["--wait=no", "--wait=local", "--wait"] {
            assert_eq!(kinds(&requests(&format!("{tool} {option}"))), ["agent"]);
        }
        let line = format!("{tool} --wait=cluster");
        assert_eq!(kinds(&requests(&line)), ["agent", "await-cluster"]);
        assert_eq!(Daemon::default().run(&format!("{tool} --wait=long")).0.status, 64);
    }
}

/// ATTR-13: a query of a missing attribute fails with 105 unless there is a default, and its deletion succeeds.
#[test]
fn a_missing_attribute_fails_only_a_query_without_a_default() {
    for (options, status, out) in [("--query", 105, ""), ("--query -q --default 3", 0, "3\n"), ("--delete", 0, "")] {
        let (output, _) = Daemon::default().run(&format!("crm_attribute -N alice -n x {options}"));
        assert_eq!((output.status, output.out.as_str()), (status, out), "{options}");
    }
}

/// ATTR-14: `--pattern` changes all matching attributes of a node, and `--refresh` releases all waiting values.
#[test]
fn patterns_and_refreshes_go_to_the_daemon() {
    for (line, value, node, lifetime) in [
        ("attrd_updater --pattern ^ping -U 0", Some("0"), None, "reboot"),
        ("attrd_updater -P ^ping -D -N bob", None, Some("bob"), "reboot"),
        ("crm_attribute -P ^ping -l reboot -D", None, None, "reboot"),
        ("crm_attribute -P ^ping -N bob -v 0", Some("0"), Some("bob"), "forever"),
    ] {
        let expected =
            json!({"request": "set-matching-attributes", "pattern": "^ping", "value": value, "node": node, "lifetime": lifetime});
        assert_eq!(requests(line), [expected]);
    }
    assert_eq!(kinds(&requests("attrd_updater --refresh")), ["release-attributes"]);
    for line in ["attrd_updater -P x -Q", "attrd_updater -P x -U 1 -d 5s", "crm_attribute -P x -v 1", "crm_attribute -P x -N bob"]
    {
        assert_eq!(Daemon::default().run(line).0.status, 64, "{line}");
    }
}

/// EXEC-12: a cleanup and a refresh are different requests.
#[test]
fn a_refresh_is_more_than_a_cleanup() {
    let cleanup = requests("crm_resource --cleanup -r db");
    assert!(kinds(&cleanup) == ["change"] && cleanup[0].to_string().contains("cleanup"), "{cleanup:?}");
    assert_eq!(requests("crm_resource --refresh -r db -N bob"), [json!({"request": "refresh", "resource": "db", "node": "bob"})]);
    let all = requests("crm_resource --refresh");
    assert_eq!(all[1..].iter().map(|request| &request["resource"]).collect::<Vec<_>>(), ["db", "site"]);
}

/// EXEC-13: `crm_resource --fail` asks the daemon to record a failure.
#[test]
fn a_program_can_report_a_failure() {
    let expected = json!({"request": "fail-resource", "resource": "db", "node": "bob"});
    assert_eq!(requests("crm_resource --fail --resource db --node bob"), [expected]);
}

/// NODE-35: `crmadmin -S` reports `S_IDLE` for the coordinator only if no transition runs or is due.
#[test]
fn the_coordinator_is_idle_only_without_work() {
    use TransitionState::{Aborting, Idle, Running, Starting, Stopping};
    for transition in [Starting, Idle, Running, Aborting, Stopping] {
        let state = |node: &str| Daemon { transition }.run(&format!("crmadmin -q -S {node}")).0.out;
        assert_eq!(state("alice") == "S_IDLE\n", transition == Idle);
        assert_eq!(state("bob"), "S_NOT_DC\n");
    }
}

/// NODE-42: tools accept names of nodes in any case.
#[test]
fn names_of_nodes_may_have_any_case() {
    for (line, expected) in
        [("crmadmin -S ALICE", "Controller on alice "), ("crm_resource -O -N Alice", "db_start_0 (node=alice")]
    {
        let (output, _) = Daemon::default().run(line);
        assert!(output.out.contains(expected), "{output:?}");
    }
}
