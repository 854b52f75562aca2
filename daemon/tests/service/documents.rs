//! The unit and the guides match the program.

use std::fs;
use std::process::Command;

use clap::{CommandFactory, Parser};
use pengine_testing::needs;
use pengined::cli::Cli;

const UNIT: &str = include_str!("../../pengined.service");
const DEFAULTS: &str = include_str!("../../pengined.default");
const MANUAL: &str = include_str!("../../../docs/daemon.md");
const CLUSTER: &str = include_str!("../../../docs/cluster-setup.md");

/// The options that a text gives to the service.
fn service_options(text: &str) -> Vec<&str> {
    let values = text.lines().filter_map(|line| line.split_once("PENGINED_OPTIONS=")).map(|(_, value)| value);
    values.map(|value| value.split('\'').next().unwrap().trim()).collect()
}

fn command_of_unit() -> &'static str {
    UNIT.lines().find_map(|line| line.strip_prefix("ExecStart=")).unwrap()
}

#[test]
fn the_service_is_started_with_options_that_there_are() {
    let options: Vec<&str> = [UNIT, DEFAULTS, MANUAL, CLUSTER].into_iter().flat_map(service_options).collect();
    assert!(options.len() >= 3, "{options:?}");
    for options in options {
        let line = command_of_unit().replace("$PENGINED_OPTIONS", options);
        Cli::try_parse_from(line.split_whitespace()).unwrap_or_else(|error| panic!("{line}: {error}"));
    }
}

#[test]
fn only_the_options_say_that_a_machine_is_alone() {
    assert!(!command_of_unit().contains("--standalone"));
    assert!(!CLUSTER.contains("--standalone"));
    assert!(service_options(MANUAL).contains(&"--standalone"));
}

#[test]
fn the_manual_names_options_that_there_are() {
    let command = Cli::command();
    let known: Vec<&str> = command.get_arguments().filter_map(|argument| argument.get_long()).collect();
    let cells = MANUAL.lines().filter(|line| line.starts_with("| `--")).filter_map(|line| line.split('|').nth(1));
    let named: Vec<&str> =
        cells.flat_map(|cell| cell.split("--").skip(1)).filter_map(|text| text.split([' ', '`']).next()).collect();
    assert!(named.len() >= 10, "{named:?}");
    for name in named {
        assert!(known.contains(&name), "there is no --{name}");
    }
    let lines: Vec<&str> = MANUAL.lines().filter_map(|line| line.strip_prefix("    cargo run -p pengined -- ")).collect();
    assert!(!lines.is_empty());
    for line in lines {
        let words = std::iter::once("pengined").chain(line.split_whitespace());
        Cli::try_parse_from(words).unwrap_or_else(|error| panic!("{line}: {error}"));
    }
}

#[test]
fn in_a_cluster_the_service_begins_after_corosync_and_ends_before_it() {
    let has = |wanted: &str| UNIT.lines().any(|line| line == wanted);
    assert!(has("After=corosync.service") && has("PartOf=corosync.service"));
    assert!(!has("Requires=corosync.service") && !has("Wants=corosync.service"), "a machine alone has no corosync");
}

/// The values of a setting of the unit.
fn setting(name: &str) -> Vec<&'static str> {
    UNIT.lines().filter_map(|line| line.strip_prefix(name)?.strip_prefix('=')).flat_map(str::split_whitespace).collect()
}

/// NODE-16: the daemon starts after what services need, and pulls in `resource-agents-deps.target`.
#[test]
fn the_service_begins_after_all_that_agents_need() {
    for unit in ["corosync.service", "network-online.target", "dbus.service", "time-sync.target", "resource-agents-deps.target"] {
        assert!(setting("After").contains(&unit), "{unit}");
    }
    assert!(setting("Wants").contains(&"resource-agents-deps.target"));
}

/// EXEC-23: the unit limits neither tasks nor system calls, has no private mounts, and systemd ends only the daemon.
#[test]
fn the_unit_does_not_restrict_services() {
    assert_eq!([setting("TasksMax"), setting("KillMode")], [["infinity"], ["process"]]);
    let restrictions = ["SystemCall", "LockPersonality", "Protect", "Private", "Restrict", "ReadOnly", "Limit", "MountFlags"];
    assert_eq!(UNIT.lines().find(|line| restrictions.iter().any(|name| line.starts_with(name))), None);
}

#[test]
fn systemd_understands_the_unit() {
    needs::programs(&["systemd-analyze"]);
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("pengined.service");
    fs::write(&path, UNIT.replace("/usr/sbin/pengined", env!("CARGO_BIN_EXE_pengined"))).unwrap();
    let output = Command::new("systemd-analyze").args(["verify", "--man=no"]).arg(&path).output().unwrap();
    let complaints = String::from_utf8_lossy(&output.stderr);
    // It may complain about units of the system.
    let ours: Vec<&str> = complaints.lines().filter(|line| line.contains("pengined.service")).collect();
    assert!(ours.is_empty(), "{ours:#?}");
}
