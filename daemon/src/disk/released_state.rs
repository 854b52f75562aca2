//! The state directories of released cluster nodes still open whole. That of 160d11f is a standalone daemon's, which a test of the daemon
//! opens.
#![allow(clippy::unwrap_used)]

use std::fs;
use std::path::Path;
use std::process::Command;

use pengine::Cib;
use pengine::history::ActionLog;
use pengine_node::lineage::Lineage;
use pengine_node::recovery::Migration;
use serde_json::{Value, json};
use tempfile::TempDir;

use super::{Archive, EvidenceStore, InstanceStore, PreviousMode, Store};
use crate::recorded::{self, assert_kept};

/// What a running node of a release had saved, without its programs, its lock and its note of the boot.
fn state_of(release: &str) -> TempDir {
    let (released, copy) = (recorded::path(&format!("state-of-{release}/.")), TempDir::new().unwrap());
    assert!(Command::new("cp").arg("-R").arg(released).arg(copy.path()).status().unwrap().success());
    assert_eq!(PreviousMode::of(copy.path()), PreviousMode::Cluster);
    copy
}

/// The store and its newest configuration, which has a node in standby.
fn open_with_term(state: &Path, term: u64) -> (Store, String) {
    let (store, loaded) = Store::open(state, 10).unwrap();
    assert_eq!(loaded.skipped, []);
    let document = loaded.document.unwrap();
    assert!(document.contains(r#"name="standby""#) && Cib::parse(document.as_str()).is_ok(), "{document}");
    assert_eq!(store.term().map(|last| (last.term.number, last.quorate)), Some((term, Some(term))));
    (store, document)
}

fn assert_ticket_and_instance(state: &Path, store: &Store, changed: (u64, u64)) {
    let tickets = store.tickets();
    assert_eq!((tickets.changed, tickets.states["site-a"]["granted"].as_str()), (changed, "true"));
    assert!(InstanceStore::open(&state.join("agents")).unwrap().1.iter().any(|instance| instance.resource == "web"));
}

fn assert_inputs(state: &Path, count: u32) {
    for input in fs::read_dir(state.join("inputs")).unwrap() {
        Cib::parse(pengine_host::files::read(&input.unwrap().path()).unwrap()).unwrap();
    }
    let next = Archive::open(state, 20).unwrap().keep(1, "<cib/>").unwrap().unwrap();
    assert!(next.ends_with(format!("pe-input-{:06}-transition-1.xml.gz", count + 1)), "{}", next.display());
}

#[test]
fn a_node_of_0dc477e_keeps_its_configuration_term_and_inputs() {
    let state = state_of("0dc477e");
    open_with_term(state.path(), 4);
    assert_inputs(state.path(), 3);
}

#[test]
fn a_node_of_684e2a44_also_keeps_its_tickets_and_instances() {
    let state = state_of("684e2a44");
    let (store, _) = open_with_term(state.path(), 2);
    assert_ticket_and_instance(state.path(), &store, (2, 11));
    assert_inputs(state.path(), 3);
}

/// The last confirmed change was made in term 5. After the other two nodes had left, another one was forced.
#[test]
fn a_node_of_73a44d80_also_keeps_the_terms_of_its_configuration() {
    let state = state_of("73a44d80");
    let (store, document) = open_with_term(state.path(), 7);
    let lineage = json!(Lineage::of_saved(&document));
    assert_eq!(lineage["term"], 5);
    assert_eq!(lineage["provisional"]["base"], json!([4, "28bcbb8eada3b3d994c8de6a1c4de44fe6f300f516edceec7e462d1170b4fcda"]));
    assert_eq!(lineage["provisional"]["is_contested"], true);
    assert_ticket_and_instance(state.path(), &store, (5, 5));
    assert_inputs(state.path(), 12);
}

fn value_in(file: &Path) -> Value {
    serde_json::from_str(&fs::read_to_string(file).unwrap()).unwrap()
}

fn assert_actions_and_evidence(state: &Path) {
    let log = fs::read_to_string(state.join("actions/actions-000001.jsonl")).unwrap();
    let actions = log.lines().filter(|line| !line.is_empty()).map(|line| serde_json::from_str::<Value>(line).unwrap());
    assert_kept(&actions.collect(), &json!(ActionLog::parse(&log).collect::<Vec<_>>()));

    let evidence = fs::read_dir(state.join("evidence")).unwrap().next().unwrap().unwrap().path();
    assert_kept(&value_in(&evidence), &json!(EvidenceStore::in_state(state).all().unwrap()));
}

/// A monitor had failed, a roll had stopped at the other node, and a start was running. The memo comes from the folder of calls, and
/// a test of the command line reads the roll's record.
#[test]
fn a_node_of_0abdb427_also_keeps_its_actions_evidence_and_memo() {
    let state = state_of("0abdb427");
    let (store, document) = open_with_term(state.path(), 2);
    assert_ticket_and_instance(state.path(), &store, (2, 50));
    assert_inputs(state.path(), 9);
    let cib = Cib::parse(document.as_str()).unwrap();
    assert_eq!(pengine_controller::verdict::rolled_nodes(&cib).collect::<Vec<_>>(), [("bob", "alice")]);

    assert_actions_and_evidence(state.path());

    let (_, instances) = InstanceStore::open(&state.path().join("agents")).unwrap();
    let (file, migration) = (state.path().join("memo.json"), Migration { node_id: "1", cib: &cib, instances: &instances });
    let (boot, memo) = migration.read(&std::fs::read(&file).unwrap(), std::time::Duration::ZERO).unwrap();
    let (old, new) = (value_in(&file), json!(memo));
    assert_eq!(boot, old[0]);
    assert_kept(&old[1]["tickets"], &new["tickets"]);
    assert_kept(&old[1]["node"]["operations"]["running"], &new["state"]["work"]["running"]);
    assert_eq!(new["state"]["work"]["instances"].as_object().unwrap().len(), instances.len());
    let own_state = new["state"]["states"]["alice"].as_str().unwrap();
    for part in [r#"name="fail-count-web#monitor_2000" value="1""#, r#"name="mark" value="1""#, r#"id="slow_last_0""#] {
        assert!(own_state.contains(part), "{own_state}");
    }

    // A failure that nothing has ended yet keeps its entry, too.
    let failing = std::fs::read_to_string(&file).unwrap().replace(r#""is_newest":false"#, r#""is_newest":true"#);
    let (_, memo) = migration.read(failing.as_bytes(), std::time::Duration::ZERO).unwrap();
    let own_state = json!(memo)["state"]["states"]["alice"].to_string();
    assert!(own_state.contains("web_last_failure_0") && own_state.contains("No process state file found"), "{own_state}");
}

/// A monitor had failed, and a node was fenced. A test of the executor reads the memo and the call records.
#[test]
fn a_node_of_73f3cc43_also_keeps_which_daemons_were_fenced() {
    let state = state_of("73f3cc43");
    let (store, _) = open_with_term(state.path(), 2);
    assert_ticket_and_instance(state.path(), &store, (1, 26));
    assert_inputs(state.path(), 9);
    assert_actions_and_evidence(state.path());
    assert_kept(&value_in(&state.path().join("configuration/successions")), &json!(store.successions()));
}
