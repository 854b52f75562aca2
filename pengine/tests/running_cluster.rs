//! Without a file, commands use the running cluster. Here a small script stands for Pacemaker's `cibadmin`.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::process::{Command, Output, Stdio};

const CIB: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../fixtures/web-standby/cib.xml");

/// Runs the program where `cibadmin` is this script. `CIB_shadow` keeps it from asking a daemon of this machine.
fn pengine(folder: &Path, cibadmin: &str, words: &[&str], input: Stdio) -> Output {
    let script = folder.join("cibadmin");
    fs::write(&script, format!("#!/bin/sh\n{cibadmin}\n")).unwrap();
    fs::set_permissions(&script, Permissions::from_mode(0o755)).unwrap();
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap());
    let mut command = Command::new(env!("CARGO_BIN_EXE_pengine"));
    command.env("PATH", path).env("CIB_shadow", "test").env_remove("CIB_file").env_remove("PENGINE_SOCKET");
    command.args(words).stdin(input).output().unwrap()
}

#[test]
fn pacemaker_gives_its_cib() {
    let folder = tempfile::tempdir().unwrap();
    let live = format!("test \"$*\" = --query && exec cat {CIB}");
    let commands = [
        (&["simulate", "--run"][..], "Move       webserver"),
        (&["explain", "webserver"], "webserver"),
        (&["audit", "--all"], "webserver"),
        (&["check"], "running cluster: 0 errors, 1 warning"),
        (&["report"], "webserver"),
    ];
    for (words, expected) in commands {
        let output = pengine(folder.path(), &live, words, Stdio::null());
        let text = String::from_utf8_lossy(&output.stdout);
        assert!(text.contains(expected), "{words:?}: {text}{}", String::from_utf8_lossy(&output.stderr));
    }
}

#[test]
fn standard_input_comes_first_unless_the_cluster_is_asked_for() {
    let folder = tempfile::tempdir().unwrap();
    let other = Path::new(CIB).with_file_name("../clone-dlm-filesystem/cib.xml");
    let shows = |words: &[&str]| {
        let input = fs::File::open(&other).unwrap();
        String::from_utf8(pengine(folder.path(), &format!("cat {CIB}"), words, input.into()).stdout).unwrap()
    };
    assert!(!shows(&["simulate"]).contains("webserver"));
    assert!(shows(&["simulate", "--live-check"]).contains("webserver"));
}

#[test]
fn a_cluster_that_does_not_answer_is_reported() {
    let folder = tempfile::tempdir().unwrap();
    let output = pengine(folder.path(), "echo 'Could not connect' >&2; exit 102", &["check"], Stdio::null());
    let message = String::from_utf8(output.stderr).unwrap();
    assert_eq!(message, "error: could not get the CIB from Pacemaker; cibadmin says: Could not connect\n");
}
