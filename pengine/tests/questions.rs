//! What people ask when a cluster doesn't do what they expect. Each answer has to name the cause and the remedy.

use serde_json::Value;

use crate::files::{assert_says, pengine};
use crate::schema_check::assert_valid;

/// Runs a command on `questions/NAME.xml`. The JSON of an explanation has to follow the schema.
#[track_caller]
fn assert_answer(name: &str, words: &[&str], status: i32, parts: &[&str]) {
    let file = format!("../questions/{name}.xml");
    let words = [words, &["-x", &file]].concat();
    assert_says(&words, status, parts);
    if words[0] == "explain" {
        let answer: Value = serde_json::from_str(&pengine(&[&words[..], &["--output-as=json"]].concat()).1).unwrap();
        assert_valid("explain", &answer, name);
    }
}

#[track_caller]
fn assert_why_not(name: &str, expectation: &str, parts: &[&str]) {
    assert_answer(name, &["explain", "--expect", expectation], 1, parts);
}

#[test]
fn a_symmetrical_order_takes_the_address_before_the_demotion() {
    let remedy = [r#"id="db-then-vip" symmetrical="false""#, "order demote db-clone then stop vip"];
    assert_why_not("address-goes-before-demotion", "demote db before stop vip", &remedy);
}

#[test]
fn a_new_disk_of_a_fence_device_restarts_all_services() {
    assert_answer("disk-added-restarts-all", &["explain", "app"], 0, &["unfences oak again", "update-scsi-devices"]);
}

#[test]
fn a_guest_migrates_only_if_that_is_allowed() {
    assert_why_not("guest-is-rebooted-not-migrated", "migrate guest", &["guest set allow-migrate true"]);
}

#[test]
fn a_failed_helper_moves_the_primary() {
    let parts = ["The start of exporter failed on oak", "exporter-with-db", "cleanup exporter oak", "critical false"];
    assert_why_not("helper-causes-takeover", "db promoted on oak", &parts);
}

#[test]
fn the_lock_manager_needs_a_frozen_partition() {
    assert_answer("lock-manager-without-freeze", &["check"], 1, &["controld needs no-quorum-policy=freeze"]);
}

#[test]
fn a_misspelt_setting_only_goes_to_the_agent() {
    assert_answer(
        "misspelt-on-fail",
        &["check"],
        1,
        &["on_fail is only passed to the agent", "set on-fail as an attribute of the operation"],
    );
}

#[test]
fn nothing_starts_before_the_unfencing() {
    assert_answer("never-unfenced", &["explain", "app"], 0, &["disks has not unfenced oak yet", "the fencing history"]);
}

#[test]
fn notify_belongs_to_the_clone() {
    assert_answer(
        "notify-in-wrong-place",
        &["explain", "db-clone"],
        0,
        &["not installed", "set notify as a meta-attribute of the clone"],
    );
}

#[test]
fn an_old_primary_was_started_outside_the_cluster() {
    let parts = ["db is promoted on oak and elm at the same time", "found it promoted on oak", "rebuild it as a replica"];
    assert_answer("old-primary-returns", &["explain", "db-clone"], 0, &parts);
}

#[test]
fn an_order_says_nothing_about_the_node() {
    assert_why_not("ordered-but-not-together", "watcher with store", &["colocation add watcher with store"]);
}

#[test]
fn a_shutdown_waits_for_an_unmanaged_member() {
    assert_why_not("shutdown-hangs-on-unmanaged", "stop files", &["is-managed=false is set on server", "resource manage server"]);
}

#[test]
fn a_watchdog_counts_only_with_a_timeout() {
    assert_why_not("watchdog-does-not-count", "vip running", &["oak is lost", "stonith-watchdog-timeout="]);
}

#[test]
fn events_come_before_the_expectations() {
    let ask = |events: &[&str], status, part| {
        let words = [&["explain", "--expect", "watcher with store"], events].concat();
        assert_answer("ordered-but-not-together", &words, status, &[part]);
    };
    ask(&["--node-fail", "oak"], 0, "'watcher with store' holds.");
    ask(&[], 1, "doesn't hold");
}

#[test]
fn a_wrong_question_gets_an_error() {
    let ask = |words: &[&str], part| assert_says(&[&["explain", "../questions/never-unfenced.xml"], words].concat(), 64, &[part]);
    ask(&["--expect", "vip on nowhere"], "'nowhere'");
    ask(&["--expect", "vip running", "--node-fail", "nowhere"], "in the event 'nowhere'");
    ask(&["--expect", "vip running within 10s"], "in the expectation");
}

/// Asks about a cluster of three nodes with a fence device and these resources, and returns the answer.
#[track_caller]
fn answer_for(resources: &str, words: &[&str], parts: &[&str]) -> String {
    let file = tempfile::Builder::new().suffix(".crm").tempfile().unwrap();
    let text = format!("node a; node b; node c; primitive fence stonith:fence_sbd; op_defaults timeout=60; {resources}");
    std::fs::write(&file, text.replace("; ", "\n")).unwrap();
    assert_says(&[&["explain", "-x", file.path().to_str().unwrap()], words].concat(), 1, parts)
}

#[test]
fn no_answer_takes_an_address_away_from_its_primary() {
    let resources = "primitive db Stateful; clone dbs db meta promotable=true; primitive vip IPaddr2; location home dbs role=Promoted 100: a; \
                     colocation with-db inf: vip dbs:Promoted; order after-db Mandatory: dbs:promote vip:start";
    let answer = answer_for(resources, &["-e", "vip on b", "-e", "db promoted on a"], &["without the primary that it needs"]);
    assert!(!answer.contains("makes the expectations hold:"), "{answer}");
}

#[test]
fn a_weaker_dependency_comes_with_a_warning_and_after_a_start() {
    let resources = "primitive vip IPaddr2; primitive web apache meta target-role=Stopped; colocation with-web inf: vip web";
    let answer = answer_for(resources, &["-e", "vip running"], &["hold:\n  * pengine resource start web"]);
    assert!(
        answer.contains("only if the resources work without this dependency: pengine configure set with-web.score"),
        "{answer}"
    );
}

#[test]
fn a_service_on_a_node_that_is_not_fenced_is_not_stopped() {
    let resources = "primitive web apache; location home web 100: a; location nowhere fence rule -inf: defined #uname";
    let parts = ["web may still be active on a", "No device can fence a"];
    answer_for(resources, &["--node-fail", "a", "-e", "web stopped"], &parts);
}

#[test]
fn no_answer_starts_a_service_again_after_a_failed_stop() {
    let resources =
        "primitive files Filesystem op monitor interval=10 op stop interval=0 on-fail=block; location home files 10: a";
    let events = ["--op-inject", "files_stop_0@a=1", "-e", "files on b"];
    let answer = answer_for(resources, &events, &["The stop of files failed on a"]);
    assert!(!answer.contains("on-fail restart"), "{answer}");
}

#[test]
fn an_unseen_node_may_be_down_or_unreachable() {
    for name in ["vip", "elm"] {
        let parts = ["if corosync runs on elm", "real addresses into corosync.conf", "otherwise start the cluster on elm"];
        assert_answer("each-node-alone", &["explain", name], 0, &parts);
    }
}

#[test]
fn parameters_that_work_on_another_node_are_not_blamed() {
    let parts = ["although it works on oak", "before raid was started on elm", "update the agent", "cleanup volumes elm"];
    let text = assert_says(&["explain", "storage-clone", "../questions/probe-before-raid.xml"], 0, &parts);
    assert!(!text.contains("every node") && !text.contains("correct them"), "{text}");
}

#[test]
fn a_loop_is_named_with_its_ways_out() {
    let parts = ["is in a loop", "node attribute b-is-up", "constraint delete a-only-beside-b", "constraint delete net-a-then-b"];
    assert_answer("failover-goes-in-circles", &["explain", "stack-b"], 0, &parts);
    assert_answer("failover-goes-in-circles", &["audit"], 1, &parts);
    assert_says(&["history", "../questions/failover-goes-in-circles"], 0, &["This is a loop"]);
}

/// Asks about a resource or a node in the support bundle `questions/NAME`.
#[track_caller]
fn assert_answer_from_logs(name: &str, subject: &str, parts: &[&str]) -> String {
    let words = ["explain", subject, &format!("../questions/{name}")];
    let (_, json) = pengine(&[&words[..], &["--output-as=json"]].concat());
    let answer = serde_json::Deserializer::from_str(&json).into_iter::<Value>().next().unwrap().unwrap();
    assert_valid("explain", &answer, name);
    assert_says(&words, 0, parts)
}

#[test]
fn a_tie_goes_to_the_node_with_fewer_resources() {
    assert_answer("always-on-second-node", &["explain", "job"], 0, &["the same score", "fewer resources", "a score of 1 on oak"]);
}

#[test]
fn a_missing_agent_has_to_be_installed() {
    assert_answer(
        "drbd-agent-missing",
        &["explain", "disk-clone"],
        0,
        &["is not installed", "install the package", "cleanup disk"],
    );
}

#[test]
fn a_pending_node_holds_up_a_start() {
    let parts = ["the manager has not joined", "start the cluster manager there", "node-pending-timeout"];
    assert_answer("pending-node-blocks-start", &["explain", "vip"], 0, &parts);
}

#[test]
fn two_bans_of_a_partner_prevent_a_promotion() {
    let parts = ["cli-ban-app-on-elm", "primary-with-app", "What helps", "then db is promoted"];
    assert_answer("two-moves-no-primary", &["explain", "db-clone"], 0, &parts);
}

#[test]
fn a_primary_below_its_threshold_is_recovered_in_place() {
    assert_answer_from_logs("killed-primary-comes-back", "db-clone", &["migration-threshold=5", "With migration-threshold=1"]);
}

#[test]
fn a_shutdown_takes_the_disks_before_the_cluster_has_stopped() {
    assert_answer_from_logs("iscsi-stops-before-cluster", "elm", &["logged out of iSCSI", "resource-agents-deps.target"]);
}

#[test]
fn a_quorum_device_without_its_server_gives_no_vote() {
    let text = assert_answer_from_logs("quorum-device-down", "site", &["1 of 3 votes, and needs 2", "start corosync-qnetd"]);
    assert!(!text.contains("two_node") && !text.contains("wait_for_all"), "{text}");
}

#[test]
fn a_failed_probe_leads_to_a_stop_that_the_agent_lacks() {
    let parts = ["The probe of gateway failed", "doesn't implement the action stop", "answer 'not running'"];
    assert_answer_from_logs("stop-not-implemented", "elm", &parts);
}

#[test]
fn a_watchdog_resets_a_node_that_waits_for_the_quorum_device() {
    assert_answer_from_logs("survivor-resets-itself", "oak", &["The watchdog has reset oak", "longer than the sync_timeout"]);
}
