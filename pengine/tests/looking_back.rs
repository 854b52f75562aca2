//! `explain` tells what has happened, when the state no longer shows it.

use std::fs;

use crate::files::{assert_says, pengine};
use crate::practice::Cluster;
use crate::schema_check::assert_valid;

#[track_caller]
fn assert_answer(name: &str, report: &str, parts: &[&str]) -> String {
    let json = pengine(&["explain", name, report, "--output-as=json"]).1;
    assert_valid("explain", &serde_json::Deserializer::from_str(&json).into_iter().next().unwrap().unwrap(), report);
    assert_says(&["explain", name, report], 0, parts)
}

/// Asks about elm in a directory with a CIB and this log.
#[track_caller]
fn assert_from_log(log: &str, parts: &[&str]) -> String {
    let directory = tempfile::tempdir().unwrap();
    fs::write(directory.path().join("cluster.xml"), include_str!("questions/failover-goes-in-circles.xml")).unwrap();
    fs::write(directory.path().join("last-night.log"), log).unwrap();
    assert_answer("elm", directory.path().to_str().unwrap(), parts)
}

#[test]
fn a_fencing_by_hand_is_only_in_the_log() {
    let parts = ["last fenced at 2026-06-01 08:10:06 UTC by oak", "stonith_admin on oak", "doesn't reboot it", "add sbd"];
    assert_answer("elm", "../questions/scsi-fence-does-not-reboot", &parts);
    assert_answer("scsi", "../questions/scsi-fence-does-not-reboot", &parts[2..]);
}

#[test]
fn only_a_pause_of_the_fenced_node_just_before_counts() {
    let fencing = "2026-06-01T03:00:20Z oak stonith-ng[9]: notice: Operation reboot of elm by oak for crmd.12@oak.0a1b2c3d: OK\n";
    let log = |time, node| {
        format!(
            "2026-06-01T{time}Z {node} corosync[7]: [MAIN] Corosync main process was not scheduled (@1) for 9000 ms\n{fencing}"
        )
    };
    assert_from_log(&log("03:00:10", "elm"), &["not scheduled (@1) for 9000 ms", "elm was paused", "snapshots"]);
    for (time, node) in [("03:00:10", "oak"), ("02:00:10", "elm")] {
        assert!(!assert_from_log(&log(time, node), &["last fenced at 2026-06-01 03:00:20"]).contains("was paused"));
    }
}

#[test]
fn a_failed_fencing_has_the_error_of_its_agent() {
    let log = "2026-06-01T03:00:19Z oak pacemaker-fenced[9]: warning: fence_ipmilan[5] stderr: [ ERROR: Unable to connect, password=hunter2222 ]\n\
        2026-06-01T03:00:20Z oak pacemaker-fenced[9]: error: Operation 'reboot' targeting elm by oak for pacemaker-controld.3@oak: Error\n";
    assert!(!assert_from_log(log, &["to fence elm failed at", "Unable to connect"]).contains("hunter"));
}

#[test]
fn the_advice_on_a_failed_fencing_follows_the_device_and_not_the_node() {
    let (node, fencer) = ("2026-06-01T03:00:10Z elm kernel:", "2026-06-01T03:00:20Z oak pacemaker-fenced[9]:");
    for (of_node, of_agent, result, parts) in [
        ("Kernel panic - not syncing", "Failed: plug is not available", "Error", ["had crashed", "pcmk_host_map"]),
        ("eth1: NIC Link is Down", "", "Timer expired", ["lost its link", "fenced:\n  * the fence device hasn't answered"]),
        ("I/O error, dev sdb", "", "Error", ["dev sdb", "fenced:\n  * fix the error of the fence device"]),
    ] {
        let log = format!(
            "{node} {of_node}\n{fencer} fence_pdu[5] stderr: [ {of_agent} ]\n\
             {fencer} Operation 'reboot' targeting elm by oak for pacemaker-controld.3@oak: {result}\n"
        );
        assert_from_log(&log, &parts);
    }
}

#[test]
fn a_log_alone_shows_a_failed_stop_and_a_fence_race() {
    let lost = "corosync[9]: [TOTEM ] A processor failed, forming new configuration.";
    let decision = "Jun  1 03:00:10 oak pengine[9]: warning: Node elm will be fenced because of a reason";
    let log = format!(
        "Jun  1 03:00:09 elm lrmd[9]: warning: fs_stop_0 process (PID 3) timed out\n{decision}\nJun  1 03:00:14 oak {lost}"
    );
    assert!(!assert_from_log(&log, &["because of a reason", "A stop had failed or timed out on elm"]).contains("TOTEM"));
    assert_from_log(&format!("Jun  1 02:59:35 elm {lost}\nJun  1 02:59:35 oak {lost}\n{decision}"), &["elm was still running"]);
}

#[test]
fn advice_follows_the_lines_of_the_log() {
    let text =
        assert_answer("fence", "../questions/fence-agent-lacks-library", &["Python SDK not found", "a library is missing"]);
    assert!(!text.contains("firewall"), "{text}");
    let text = assert_answer("nfsd", "../questions/nfs-fails-on-second-start", &["can't use rpc_pipefs: mount it"]);
    assert!(!text.contains("longer timeout"), "{text}");
}

#[test]
fn saved_inputs_alone_are_enough() {
    assert_answer(
        "stack-b",
        "../questions/failover-goes-in-circles",
        &["last interrupted at 2026-06-01 08:10:27", "This is a loop"],
    );
}

const CONFIGURATION: &str = "node 1: a\nnode 2: b\nproperty fencing-enabled=false
primitive db Dummy op monitor interval=10s\nprimitive web Dummy\norder db-first Mandatory: db web
location db-home db 50: a\nlocation web-home web 50: b\n";

#[test]
fn a_move_back_and_the_restart_after_it_have_their_settings() {
    let cluster = Cluster::of(CONFIGURATION);
    cluster.text("node standby a --wait");
    cluster.text("node online a --wait");
    let (db, web) = (cluster.text("explain db"), cluster.text("explain web"));
    assert!(db.contains("move db from b to a") && db.contains("resource-stickiness above 50"), "{db}");
    assert!(web.contains("restart web on b") && web.contains("'db-first' is mandatory"), "{web}");
}

#[test]
fn a_silent_ping_target_comes_before_the_removal_of_its_rule() {
    let cluster = Cluster::of(&format!("{CONFIGURATION}location connected db rule -inf: pingd lt 1"));
    ["a", "b"].into_iter().for_each(|node| drop(cluster.text(&format!("node attribute set {node} pingd=0 --force --wait"))));
    let text = cluster.text("explain db");
    assert!(text.contains("helps:\n  * where pingd is 0, no host"), "{text}");
}

#[test]
fn one_failed_start_on_each_node_is_neither_a_loop_nor_an_interruption() {
    let cluster = crate::practice::Cluster::running("node a\nnode b\nnode c\nproperty fencing-enabled=false\n");
    cluster.text("configure primitive broken ocf:heartbeat:Dummy practice-fails=start --force");
    cluster.wait_until_idle();
    let text = cluster.text("explain broken");
    assert!(text.contains("stays stopped") && text.contains("broken last failed to start at"), "{text}");
    assert!(!text.contains("loop") && !text.contains("interrupted"), "{text}");
}
