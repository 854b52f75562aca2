//! Tests of `pengine audit`: its JSON follows the schema and doesn't depend on the number of threads.

use std::path::Path;
use std::process::{Command, Output};

use serde_json::Value;

use crate::schema_check::assert_valid;

fn audit(name: &str, words: &[&str]) -> Output {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../fixtures").join(name).join("cib.xml");
    Command::new(env!("CARGO_BIN_EXE_pengine")).arg("audit").arg("-x").arg(file).args(words).output().unwrap()
}

/// Runs a command for three nodes with this configuration. Returns its output and its messages.
fn run_with(command: &str, configuration: &str) -> [String; 2] {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, format!("node a\nnode b\nnode c\n{configuration}\n")).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_pengine")).arg(command).arg(file.path()).output().unwrap();
    [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap())
}

#[test]
fn nodes_that_no_device_can_fence_are_named() {
    for (device, nodes) in [
        ("pcmk_host_list=a", Some("b, c")),
        ("pcmk_host_list=A pcmk_host_map=c:1", Some("b")),
        ("meta target-role=Stopped", Some("a, b, c")),
        ("pcmk_host_list=a,b,c", None),
        ("pcmk_host_list=a pcmk_host_check=status", None),
        ("pcmk_host_list=a\nprimitive any stonith:fence_x", None),
        ("pcmk_host_list=a\nproperty have-watchdog=true", Some("b, c")),
        ("pcmk_host_list=a\nproperty have-watchdog=true fencing-watchdog-timeout=10s", None),
    ] {
        for command in ["audit", "check"] {
            let text = run_with(command, &format!("primitive f stonith:fence_x {device}")).concat();
            let named = text.split_once("no device can fence ").and_then(|(_, rest)| rest.split([';', '\n']).next());
            assert_eq!(named, nodes, "{device}: {text}");
        }
    }
}

#[test]
fn check_points_at_the_first_node_that_no_device_can_fence() {
    let text = run_with("check", "primitive f stonith:fence_x pcmk_host_list=a,c").concat();
    assert!(text.contains("2 | node b"), "{text}");
}

#[test]
fn a_script_of_heartbeat_is_audited_like_an_init_script() {
    let audit = |class: &str| {
        run_with("audit", &format!("primitive f stonith:fence_x\nprimitive old {class}:old op monitor interval=10s"))
    };
    assert_eq!(audit("heartbeat"), audit("lsb"));
}

#[test]
fn services_without_a_monitor_are_named() {
    let configuration = "primitive f stonith:fence_x\nprimitive db Dummy op monitor interval=10s\nprimitive web Dummy";
    let [_, messages] = run_with("audit", configuration);
    assert!(messages.ends_with("no monitor checks web\n"), "{messages}");
}

#[test]
fn an_instance_fails_in_the_monitor_of_its_role() {
    let (promoted, unpromoted) =
        ("op monitor interval=10s role=Promoted on-fail=stop", "op monitor interval=11s role=Unpromoted");
    for monitors in [[promoted, unpromoted], [unpromoted, promoted]] {
        let rest = "clone all db meta promotable=true\nlocation l all rule role=Promoted 100: #uname eq b";
        let [text, _] =
            run_with("audit", &format!("primitive f stonith:fence_x\nprimitive db Stateful {}\n{rest}", monitors.join(" ")));
        assert!(text.contains("fails on b: db\n") && !text.contains("fails on a: db\n"), "{text}");
    }
}

/// No constraint connects the two. The instance takes its partner on the node with the fewest resources (INST-62).
#[test]
fn a_paired_instance_moves_when_another_resource_stops() {
    let configuration = "property fencing-enabled=false\nprimitive web Dummy\nprimitive disk Dummy\nprimitive db Dummy\n\
                         clone disks disk\n\
                         clone dbs db meta interleave=true clone-max=2 resource-stickiness=0\ncolocation with 100: dbs disks";
    let [text, _] = run_with("audit", configuration);
    assert!(text.contains("the start of web fails everywhere: db (c -> a)"), "{text}");
}

#[test]
fn reports_follow_the_schema() {
    for name in ["web-standby", "active-active", "colocation-apart", "promotable-scores", "clone-interleave", "guest-start"] {
        let output = audit(name, &["--depth=2", "--output-as=json"]);
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_valid("audit", &report, name);
        let entries = report["scenarios"].as_array().unwrap();
        assert!(entries.iter().any(|entry| entry["scenario"]["kind"] == "pair_failure"), "{name}");
        let messages = String::from_utf8(output.stderr).unwrap();
        assert!(messages.lines().all(|line| line.contains("warning")), "only a terminal shows progress: {messages}");
    }
}

#[test]
fn the_exit_status_shows_whether_every_service_survives() {
    assert_eq!(audit("web-location-n", &[]).status.code(), Some(0));
    assert_eq!(audit("asymmetric-cluster", &[]).status.code(), Some(1));
    assert_eq!(audit("web-location-n", &["--depth=3"]).status.code(), Some(64));
    assert_eq!(audit("no-such-fixture", &[]).status.code(), Some(65));
}

#[test]
fn the_order_does_not_depend_on_the_number_of_threads() {
    let alone = audit("active-active", &["--depth=2", "--jobs=1"]);
    assert!(!alone.stdout.is_empty());
    assert_eq!(alone.stdout, audit("active-active", &["--depth=2", "--jobs=7"]).stdout);
}
