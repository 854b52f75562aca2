//! The fence agents that the compatibility package has in place of Pacemaker's.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/agents/fence");

/// Whether an agent succeeds with these lines as its input, and its output. A stand-in for `stonith` prints how it was called.
fn call(agent: &str, lines: &str) -> (bool, String) {
    let folder = tempfile::tempdir().unwrap();
    let stonith = folder.path().join("stonith");
    fs::write(&stonith, "#!/bin/sh\necho \"$* with $passwd\"\n").unwrap();
    fs::set_permissions(stonith, fs::Permissions::from_mode(0o755)).unwrap();
    let script = format!("printf '{lines}' | PATH={}:$PATH {FOLDER}/{agent}", folder.path().display());
    let output = Command::new("sh").args(["-c", &script]).output().unwrap();
    (output.status.success(), String::from_utf8(output.stdout).unwrap())
}

#[test]
fn a_plugin_gets_its_password_in_the_environment() {
    let device = "plugin=external/ipmi\npasswd=a b=c\n";
    let called = call("fence_legacy", &format!("action=reboot\n{device}port=n2\n"));
    assert_eq!(called, (true, "-t external/ipmi -E -T reset n2 with a b=c\n".to_owned()));
    assert_eq!(call("fence_legacy", &format!("action=off\n{device}")), (false, String::new()));
}

#[test]
fn the_agent_of_watchdogs_never_claims_to_have_fenced() {
    assert_eq!(
        ["off", "reboot", "monitor"].map(|action| call("fence_watchdog", &format!("action={action}\n")).0),
        [false, false, true]
    );
    for agent in ["fence_watchdog", "fence_legacy"] {
        roxmltree::Document::parse(&call(agent, "action=metadata\n").1).unwrap();
    }
}
