//! Tests of `pengine crm_mon`: with files, without a daemon, and in the background.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::thread::sleep;
use std::time::Duration;

const PROGRAM: &str = env!("CARGO_BIN_EXE_pengine");

fn fixture(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../fixtures").join(name).join("cib.xml")
}

/// The exit status and output of `crm_mon` for a fixture, without the line with the time.
fn shown(name: &str, words: &[&str]) -> (Option<i32>, String) {
    let output = Command::new(PROGRAM).arg("crm_mon").args(words).env("CIB_file", fixture(name)).output().unwrap();
    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
    let text = String::from_utf8(output.stdout).unwrap();
    let lines = text.lines().filter(|line| !line.contains("Last updated") && !line.contains("last_update"));
    (output.status.code(), lines.map(|line| format!("{line}\n")).collect())
}

#[test]
fn the_text_shows_active_resources_and_failures() {
    let expected = "\
Cluster Summary:
  * Stack: unknown
  * Current DC: n1 (version unknown) - partition with quorum
  * Last change:  Thu Jan  1 00:00:00 2026
  * 2 nodes configured
  * 1 resource instance configured

Node List:
  * Online: [ n1 n2 ]

Active Resources:
  * web\t(systemd:nginx):\t FAILED n1

Failed Resource Actions:
  * web 10s-interval monitor on n1 returned 'Not running' at Thu Jan  1 00:00:06 2026
";
    assert_eq!(shown("failure-restart", &["-1"]), (Some(0), expected.to_owned()));
    // Without a terminal, the state is shown only once.
    assert_eq!(shown("failure-restart", &[]), (Some(0), expected.to_owned()));
}

#[test]
fn options_choose_sections_in_their_order() {
    let nodes = "Node List:\n  * Node n1: standby (with active resources)\n  * Online: [ n2 ]\n";
    for words in [&["--include=none,nodes"][..], &["--exclude=all", "--include", "nodes"], &["-U", "all", "-I", "nodes"]] {
        assert_eq!(shown("promotable-failover", words).1, nodes, "{words:?}");
    }
    assert_eq!(shown("promotable-failover", &["--include=nodes", "--exclude=all"]).1, "");
    let failures = "Migration Summary:\n  * Node: n1:\n    * web: migration-threshold=1000000 fail-count=1 last-failure='Thu Jan  1 00:00:06 2026'\n";
    assert_eq!(shown("failure-restart", &["--include=none,failcounts"]).1, failures);
}

#[test]
fn resources_are_listed_below_their_nodes() {
    let expected = "\
Node List:
  * Node n1: standby (with active resources):
    * Resources:
      * db\t(ocf:heartbeat:pgsql):\t Promoted
      * ip\t(ocf:heartbeat:IPaddr2):\t Started
  * Node n2: online:
    * Resources:
      * db\t(ocf:heartbeat:pgsql):\t Unpromoted

Inactive Resources:
  * No inactive resources
";
    assert_eq!(shown("promotable-failover", &["-1", "-n", "-r", "--include=none,nodes,resources"]).1, expected);
}

#[test]
fn the_xml_lists_nodes_with_their_resources() {
    let (status, text) = shown("promotable-failover", &["-X", "--group-by-node", "--inactive"]);
    assert_eq!(status, Some(0));
    let document = roxmltree::Document::parse(&text).unwrap();
    assert_eq!(document.root_element().tag_name().name(), "crm_mon");
    let find = |name: &str| document.descendants().filter(|at| at.has_tag_name(name)).collect::<Vec<_>>();
    assert_eq!(find("current_dc")[0].attribute("with_quorum"), Some("true"));
    let nodes: Vec<_> = find("nodes")[0].children().filter(|at| at.is_element()).collect();
    let roles = |at: usize| nodes[at].children().filter_map(|at| at.attribute("role")).collect::<Vec<_>>();
    assert_eq!((roles(0), roles(1)), (vec!["Promoted", "Started"], vec!["Unpromoted"]));
    assert_eq!(find("operation_history").len(), 6);
    let (_, text) = shown("promotable-failover", &["--output-as=xml"]);
    assert!(text.starts_with("<pacemaker-result api-version=") && text.contains("<status code=\"0\" message=\"OK\"/>"), "{text}");
}

#[test]
fn a_missing_daemon_is_reported() {
    let folder = tempfile::tempdir().unwrap();
    let tool = folder.path().join("crm_mon");
    symlink(PROGRAM, &tool).unwrap();
    let socket = folder.path().join("socket");
    let Output { status, stdout, stderr } =
        Command::new(&tool).arg("-1").env("PENGINE_SOCKET", &socket).env_remove("CIB_file").output().unwrap();
    let error = String::from_utf8(stderr).unwrap();
    assert_eq!((status.code(), stdout.is_empty()), (Some(102), true));
    assert!(error.starts_with("crm_mon: can't reach the daemon at "), "{error}");
}

#[test]
fn a_background_process_updates_the_page() {
    let folder = tempfile::tempdir().unwrap();
    let (page, number) = (folder.path().join("page.html"), folder.path().join("pid"));
    // The agent ClusterMon uses these options.
    let mut command = Command::new(PROGRAM);
    command.args(["crm_mon", "-p"]).arg(&number).args(["-d", "-i", "1", "-n", "-r", "-h"]).arg(&page);
    assert!(command.env("CIB_file", fixture("failure-restart")).status().unwrap().success());
    let process = fs::read_to_string(&number).unwrap();
    let written = || {
        while !page.exists() {
            sleep(Duration::from_millis(20));
        }
        let text = fs::read_to_string(&page).unwrap();
        fs::remove_file(&page).unwrap();
        text
    };
    let text = written();
    assert!(text.contains("<li>Node n1: online:</li>") && text.contains("content=\"1\""), "{text}");
    written();
    pengine_testing::kill("-TERM", &process);
}
