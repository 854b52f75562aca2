//! The state directory of a released cluster node still opens whole.
#![allow(clippy::unwrap_used)]

use std::process::Command;

use super::{Archive, InstanceStore, PreviousMode, Store};

/// A copy from a running node, without its programs, its lock and its note of the boot.
const RELEASED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/service/state-of-684e2a44/.");

#[test]
fn a_released_node_keeps_its_configuration_term_tickets_instances_and_inputs() {
    let copy = tempfile::tempdir().unwrap();
    let state = copy.path();
    assert!(Command::new("cp").args(["-R", RELEASED]).arg(state).status().unwrap().success());
    assert_eq!(PreviousMode::of(state), PreviousMode::Cluster);

    let (store, loaded) = Store::open(state, 10).unwrap();
    assert_eq!(loaded.skipped, []);
    let document = loaded.document.unwrap();
    assert!(document.contains(r#"name="standby""#) && pengine::Cib::parse(document.as_str()).is_ok(), "{document}");
    assert_eq!(store.term().map(|last| (last.term.number, last.quorate)), Some((2, Some(2))));
    let tickets = store.tickets();
    assert_eq!((tickets.changed, tickets.states["site-a"]["granted"].as_str()), ((2, 11), "true"));
    assert_eq!(InstanceStore::open(&state.join("agents")).unwrap().1[0].resource, "web");

    for input in std::fs::read_dir(state.join("inputs")).unwrap() {
        pengine::Cib::parse(pengine_host::files::read(&input.unwrap().path()).unwrap()).unwrap();
    }
    let next = Archive::open(state, 10).unwrap().keep(1, "<cib/>").unwrap().unwrap();
    assert!(next.ends_with("pe-input-000004-transition-1.xml.gz"));
}
