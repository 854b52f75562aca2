//! Questions whose answers lie below the scheduler: in corosync, an agent or a fence device. The right answers are model-labelled.

use std::fs;
use std::path::Path;

use crate::files::assert_says;

/// Runs a command, in which `@` stands for the folder of a question. Returns the output.
#[track_caller]
fn answer(question: &str, command: &[&str], status: i32, parts: &[&str]) -> String {
    let words: Vec<String> = command.iter().map(|word| word.replace('@', &format!("question-{question}"))).collect();
    assert_says(&Vec::from_iter(words.iter().map(String::as_str)), status, parts)
}

fn cib_of(question: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/files/question-{question}/cib.xml"))).unwrap()
}

#[track_caller]
fn explain(subject: &str, cib: &str, parts: &[&str]) -> String {
    let file = tempfile::NamedTempFile::with_suffix(".xml").unwrap();
    fs::write(&file, cib).unwrap();
    assert_says(&["explain", subject, file.path().to_str().unwrap()], 0, parts)
}

/// Removes the state of a node.
fn without_state(cib: &str, node: &str) -> String {
    let at = cib.find(&format!("uname=\"{node}\" in_ccm")).unwrap();
    let (begin, end) = (cib[..at].rfind("<node_state").unwrap(), at + cib[at..].find("</node_state>").unwrap());
    [&cib[..begin], &cib[end + "</node_state>".len()..]].concat()
}

#[test]
fn a_known_exit_reason_is_translated_and_the_next_step_is_named() {
    let parts = [
        "no network interface with a route",
        "the parameter nic",
        "journalctl --since '2026-06-01 08:00:08 UTC'",
        "debug-start vip",
    ];
    answer("address-finds-no-interface", &["explain", "vip", "@/cib.xml"], 0, &parts);
}

#[test]
fn a_role_without_effect_is_repaired_rather_than_hidden() {
    let text = answer("address-has-promoted-role", &["explain", "vip", "@/cib.xml"], 0, &["Remove the role of vip"]);
    assert!(!text.contains("adding a location constraint"), "{text}");
    answer("address-has-promoted-role", &["explain", "--expect", "vip on elm", "@/cib.xml"], 1, &["rsc-role=\"Started\""]);
}

#[test]
fn the_operation_is_named_during_which_a_node_was_lost() {
    let (question, lost) = ("bind-mount-kills-daemons", "oak was lost during the stop of homes-bind");
    answer(question, &["history", "@"], 0, &[lost]);
    answer(question, &["explain", "oak", "@/cib.xml"], 0, &[lost, "force_unmount=safe"]);
    answer(question, &["check", "@/cib.xml"], 1, &["homes-bind is a bind mount"]);
    let text = explain("oak", &cib_of(question).replace("\"bind\"", "\"noatime\""), &[lost, "token timeout"]);
    assert!(!text.contains("force_unmount"), "{text}");
}

#[test]
fn corosync_is_not_blamed_for_what_may_be_a_crash_of_pengined() {
    let cib = cib_of("bind-mount-kills-daemons").replace("\"bind\"", "\"noatime\"").replace("do_state_transition", "pengined");
    explain("oak", &cib, &["Either pengined has exited on oak", "token timeout"]);
}

#[test]
fn an_audit_says_that_nothing_watches_the_network() {
    answer("client-network-lost", &["audit", "@/cib.xml"], 0, &["if a node loses the link for vip, nothing fails over"]);
}

#[test]
fn the_state_of_an_agent_is_shown_and_read() {
    let parts = ["hana_qx1_roles=4:N:", "system replication is switched off", "hdbnsutil -sr_enable"];
    answer("hana-replication-not-enabled", &["explain", "hana-clone", "@/cib.xml"], 0, &parts);
    answer("hana-replication-not-enabled", &["explain", "--expect", "hana-clone promoted", "@/cib.xml"], 1, &parts);
    explain("hana-clone", &cib_of("hana-replication-not-enabled").replace(":N:", ":P:"), &["holds it back on purpose"]);
}

#[test]
fn without_a_coordinator_nobody_is_told_to_confirm_a_fencing() {
    for subject in ["vip", "oak"] {
        let text =
            answer("no-quorum-provider", &["explain", subject, "@/cib.xml"], 0, &["no coordinator (DC)", "corosync_votequorum"]);
        assert!(!text.contains("confirm") && !text.contains("no live state"), "{text}");
    }
}

#[test]
fn one_of_two_nodes_waits_for_all() {
    let alone = without_state(&cib_of("watchdog-timeout-without-sbd"), "elm").replace("have-quorum=\"1\"", "have-quorum=\"0\"");
    explain("vip", &alone, &["has not seen elm since it started", "wait_for_all", "start the cluster on elm"]);
}

#[test]
fn a_migration_during_a_reboot_needs_no_longer_timeout() {
    let text = answer(
        "reboot-does-not-migrate",
        &["explain", "guest", "@/cib.xml"],
        0,
        &["into standby before", "resource-agents-deps"],
    );
    assert!(!text.contains("give it a longer timeout"), "{text}");
}

#[test]
fn a_stopped_device_still_fences() {
    let parts = ["majority of the disks", "elm can be fenced by oak", "even while it is stopped"];
    answer("sbd-one-disk-lost", &["explain", "sbd", "@/cib.xml"], 0, &parts);
}

#[test]
fn the_history_says_where_the_time_went() {
    let question = "switchover-became-slow";
    answer(question, &["history", "@"], 0, &["It took 51 s; 11 stop operations on oak took 2.3 s each"]);
    answer(question, &["history", "show", "1", "--dir", "@"], 0, &["stop of fs10 on oak: done in 2.5 s", "signal_delay"]);
    let text =
        answer(question, &["history", "--actions", "--resource", "store", "--node", "elm", "@"], 0, &["start of fs1 on elm"]);
    assert_eq!(text.lines().count(), 10, "{text}");
}

#[test]
fn a_watchdog_timeout_needs_a_watchdog() {
    let (question, part) = ("watchdog-timeout-without-sbd", "but sbd is not running");
    answer(question, &["check", "@/cib.xml"], 1, &[part]);
    let text = answer(question, &["audit", "@/cib.xml"], 0, &[]);
    assert!(text.lines().next().unwrap().contains(part), "{text}");
}

#[test]
fn a_node_that_corosync_lacks_has_no_vote() {
    assert_says(&["audit", "leftover-node.tar.xz"], 0, &["Quorum requires 2 of the 3 nodes", "the CIB lists spare"]);
    assert_says(&["explain", "spare", "leftover-node.tar.xz"], 0, &["only a leftover in the CIB"]);
}

/// The node's clock is two hours ahead of UTC, and the log doesn't say so.
#[test]
fn a_report_has_the_lines_of_the_failure() {
    let log = "\
Jun 01 09:40:13.001 elm kernel: eth0: error of an earlier time
Jun 01 10:00:13  IPaddr2(vip)[900]:    ERROR: Unable to find nic, password=swordfish
Jun 01 10:00:13  IPaddr2(vip2)[901]:    ERROR: another resource is unhappy
Jun 01 10:00:13.100 oak kernel: eth9: error on another node
Jun 01 10:00:13.200 elm kernel: eth0: link is down, cannot send
Jun 01 10:00:13.300 elm pacemaker-controld  [812] (log_executor_event) notice: Result of start operation for vip on elm: error
";
    let report = tempfile::tempdir().unwrap();
    fs::create_dir(report.path().join("elm")).unwrap();
    fs::write(report.path().join("elm/cib.xml.live"), cib_of("address-finds-no-interface")).unwrap();
    fs::write(report.path().join("elm/pacemaker.log"), log).unwrap();
    let parts = ["pacemaker.log: IPaddr2(vip)[900]:    ERROR: Unable to find nic", "eth0: link is down"];
    let text = assert_says(&["explain", "vip", report.path().to_str().unwrap()], 0, &parts);
    for stale in ["earlier time", "swordfish", "unhappy", "another node", "Result of", "journalctl"] {
        assert!(!text.contains(stale), "{text}");
    }
}

#[test]
fn the_former_name_of_a_node_is_not_to_be_fenced() {
    let cib = cib_of("client-network-lost").replace("<nodes>", "<nodes><node id=\"9\" uname=\"oak.example.com\"/>");
    let text = explain("oak.example.com", &cib, &["an earlier name of oak", "pcs cluster node clear oak.example.com"]);
    assert!(!text.contains("correct a fence device") && !text.contains("stonith confirm"), "{text}");
}

#[test]
fn a_failed_device_makes_a_fencing_doubtful() {
    let lost = cib_of("sbd-one-disk-lost").replace(
        "\"oak\" in_ccm=\"true\" crmd=\"online\" join=\"member\"",
        "\"oak\" in_ccm=\"false\" crmd=\"offline\" join=\"down\"",
    );
    explain("oak", &lost, &["The fencing of oak will probably fail, because the start or the monitor of sbd has failed"]);
}

#[test]
fn the_corosync_conf_of_a_report_is_examined_if_there_is_no_coordinator() {
    let report = tempfile::tempdir().unwrap();
    let node = |name, address| format!("node {{\nname: {name}\nring0_addr: {address}\n}}\n");
    fs::write(report.path().join("cib.xml.live"), cib_of("no-quorum-provider")).unwrap();
    fs::write(
        report.path().join("corosync.conf"),
        format!("nodelist {{\n{}{}}}\n", node("oak", "127.0.1.1"), node("elm", "192.0.2.2")),
    )
    .unwrap();
    assert_says(
        &["explain", "vip", report.path().to_str().unwrap()],
        0,
        &["oak has a loopback address", "names no quorum provider"],
    );
}
