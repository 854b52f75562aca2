//! Whether the daemon is standalone or in a cluster, and its first configuration.

use std::fs;

use pengine_control::{Change, CibChange, Reply, Request};

use crate::support::{Home, cib_of};

/// The path of corosync's configuration. The usual one is ignored then.
const COROSYNC: &str = "COROSYNC_MAIN_CONFIG_FILE";

#[test]
fn an_earlier_standalone_node_stays_standalone_with_a_warning() {
    let home = Home::new(&cib_of(&["web"]));
    let mut daemon = home.start(&[]);
    daemon.status_with_running(&["web"]);
    let process = home.process_of("web");
    daemon.crash();
    assert!(!home.log().contains("PENGINED_OPTIONS"), "{}", home.log());
    let mut daemon = home.start_bare(&[], &[(COROSYNC, "/nowhere/corosync.conf")]);
    daemon.status_with_running(&["web"]);
    assert_eq!(home.processes_of("web"), [process]);
    assert!(home.log().contains("say so by --standalone in the options (of the service: PENGINED_OPTIONS"), "{}", home.log());
    assert!(daemon.terminate().success());
}

#[test]
fn a_new_node_needs_the_standalone_option() {
    let home = Home::new(&cib_of(&[]));
    for _ in 0..2 {
        let mut daemon = home.start_bare(&[], &[(COROSYNC, "/nowhere/corosync.conf")]);
        let status = if cfg!(feature = "corosync") { 1 } else { 64 };
        assert_eq!(daemon.wait().code(), Some(status));
    }
    let log = home.log();
    assert!(log.contains("alone") && log.contains("--standalone") && log.contains("cluster"), "{log}");
    assert!(!home.state().join("configuration").exists(), "nothing begins");
}

#[test]
fn the_first_service_of_an_empty_configuration_starts() {
    let home = Home::new("");
    fs::remove_file(home.cib()).unwrap();
    let mut daemon = home.start_bare(&["--standalone"], &[]);
    let xml = r#"<create parent="resources"><primitive id="first" class="ocf" provider="pengine" type="Service"/></create>"#;
    let change = Change::Cib(CibChange::Patch { xml: xml.to_owned(), base: None });
    let reply = daemon.client().ask(&Request::Change { change, dry_run: false }).unwrap();
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
    daemon.status_with_running(&["first"]);
    for file in fs::read_dir(home.state().join("configuration")).unwrap() {
        let saved = fs::read_to_string(file.unwrap().path()).unwrap_or_default();
        assert!(!saved.contains("fencing-enabled"), "STON-49: only a person switches fencing off: {saved}");
    }
    assert!(daemon.terminate().success());
}
