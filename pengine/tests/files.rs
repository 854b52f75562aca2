//! Files in `files/` that are easy to misjudge: sound clusters that look wrong, wrong ones that look sound, and texts that people paste.

use std::path::Path;
use std::process::Command;

/// Runs the program in `files/`, and returns its status and all that it has printed.
pub fn pengine(words: &[&str]) -> (i32, String) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/files");
    let output = Command::new(env!("CARGO_BIN_EXE_pengine")).args(words).current_dir(folder).output().unwrap();
    (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
}

#[track_caller]
pub fn assert_says(words: &[&str], status: i32, parts: &[&str]) -> String {
    let (found, output) = pengine(words);
    assert_eq!(found, status, "{words:?}: {output}");
    for part in parts {
        assert!(output.contains(part), "{words:?} doesn't say '{part}':\n{output}");
    }
    output
}

#[test]
fn an_audit_passes_with_an_accepted_loss() {
    let audit = |accepted, status, part| {
        assert_says(&["audit", "audit-helper-of-one-node.crm", "--accept-loss", accepted], status, &[part])
    };
    audit("link-oak,link-elm", 0, "Losing link-elm, link-oak is accepted");
    audit("link-oak", 1, "elm fails: link-elm is lost");
    audit("link", 64, "there is no resource 'link'");
}

#[test]
fn kdump_alone_fences_nothing() {
    assert_says(&["audit", "audit-kdump-only.crm"], 1, &["oak fails: vip is lost", "can't switch a node off"]);
    assert_says(&["check", "audit-kdump-only.crm"], 1, &["no-fencing"]);
}

#[test]
fn an_agent_may_forbid_a_monitor() {
    assert_says(&["audit", "audit-monitor-forbidden.crm"], 0, &["agent of starter doesn't allow a recurring monitor"]);
    assert!(!pengine(&["check", "audit-monitor-forbidden.crm"]).1.contains("starter"));
}

#[test]
fn a_cluster_with_disk_fencing_comes_to_rest() {
    assert_says(&["audit", "audit-unfencing-never-rests.crm"], 0, &["PASSED"]);
    assert_says(&["test", "test-expect-unfenced.scenario"], 0, &["1 passed"]);
}

#[test]
fn a_primary_must_not_follow_what_waits_for_it() {
    assert_says(&["check", "check-colocation-backwards.crm"], 1, &["colocation-against-order"]);
}

#[test]
fn a_node_that_is_off_is_no_fault_of_the_fence_device() {
    assert_says(&["check", "check-while-a-node-is-off.xml"], 0, &["nothing found"]);
}

#[test]
fn a_connection_never_runs_on_its_own_node() {
    let output = assert_says(&["explain", "far", "explain-connection-on-itself.xml"], 0, &["cleanup far"]);
    assert!(!output.contains("far started on far"), "{output}");
}

#[test]
fn a_history_names_no_event_that_did_not_happen() {
    assert!(!assert_says(&["history", "history-fenced-as-refresh"], 0, &["oak was fenced; oak came online"]).contains("refresh"));
    assert!(!assert_says(&["history", "history-shutdown-as-standby"], 0, &["oak went offline"]).contains("standby"));
}

#[test]
fn a_log_and_a_file_for_ansible_are_recognized() {
    assert_says(&["check", "paste-log.txt"], 2, &["this is a log", "pengine history"]);
    assert_says(&["check", "paste-ansible.yml"], 2, &["for Ansible", "pcs cluster cib"]);
}

#[test]
fn scripts_for_crmsh_are_read() {
    assert_says(&["check", "paste-commit.txt"], 0, &["nothing found", "counts as a part"]);
    assert_says(&["check", "paste-short-command.txt"], 0, &["nothing found"]);
    let output = assert_says(&["configure", "-x", "paste-property-twice.txt", "show"], 0, &["maintenance-mode=false"]);
    assert!(!output.contains("maintenance-mode=true"), "{output}");
}

#[test]
fn a_report_begins_with_two_primaries() {
    let folder = tempfile::tempdir().unwrap();
    let page = folder.path().join("report.html");
    assert_says(&["report", "../questions/old-primary-returns.xml", "-o", page.to_str().unwrap()], 0, &[]);
    let page = std::fs::read_to_string(page).unwrap();
    assert!(page.contains("db is promoted on several nodes at once") && !page.contains("Nothing is wrong"));
}

#[test]
fn a_resource_that_is_active_twice_names_its_nodes_once() {
    let words = ["simulate", "-S", "-x", "status-active-twice.xml", "-t", "2026-11-24 12:00:00"];
    assert_says(&words, 0, &["FAILED [ node1 node2 ]"]);
}

#[test]
fn a_user_of_storage_needs_constraints_on_what_provides_it() {
    assert_says(&["audit", "check-drbd-user-unconstrained.crm"], 0, &[").\n    Warning: lun uses /dev/drbd0"]);
    assert_says(&["check", "check-drbd-user-unconstrained.crm"], 1, &["lun uses /dev/drbd0", "1 warning"]);
    assert_says(&["check", "check-gfs2-without-order.crm"], 1, &["shared mounts gfs2", "1 warning"]);
    assert_says(&["check", "check-primary-without-order.crm"], 1, &["start-before-promotion", "1 warning"]);
    assert_says(&["check", "explain-healthy-drbd.crm"], 0, &["nothing found"]);
}

#[test]
fn a_mistake_is_reported_once() {
    let output = assert_says(&["check", "check-said-twice.crm"], 1, &["misplaced-setting"]);
    assert_eq!(output.matches("is a meta-attribute").count(), 1, "{output}");
}

#[test]
fn a_file_without_state_blames_no_node_and_no_agent() {
    let output = assert_says(&["explain", "vip", "explain-without-status.xml"], 0, &["has no live state", "vip is started on"]);
    assert!(!output.contains("offline"), "{output}");
    let output = assert_says(&["explain", "files", "explain-healthy-drbd.crm"], 0, &["has no live state", "files is started on"]);
    assert!(!output.contains("master-disk"), "{output}");
}

#[test]
fn the_live_cib_of_a_sosreport_is_read() {
    let folder = tempfile::tempdir().unwrap();
    let archive = folder.path().join("sosreport.tar.gz");
    let files = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/files");
    assert!(Command::new("tar").arg("-czf").arg(&archive).arg("sosreport").current_dir(files).status().unwrap().success());
    for report in ["sosreport", archive.to_str().unwrap()] {
        assert_says(&["explain", "vip", report], 0, &["oak/cib.xml.live", "vip is started on oak"]);
        assert_says(&["simulate", "-R", "-x", report], 0, &["oak/cib.xml.live", "Started oak"]);
    }
}

#[test]
fn a_script_a_wrapped_line_and_a_log_get_advice() {
    assert_says(&["check", "paste-script.txt"], 2, &["this is a shell script"]);
    assert_says(&["check", "paste-wrapped.txt"], 2, &["end that one with a backslash"]);
    assert_says(&["check", "paste-log-with-input.txt"], 2, &["this is a log", "pe-warn-0.bz2"]);
    assert_says(&["history", "paste-log-with-input.txt"], 65, &["this is a log", "pe-warn-0.bz2"]);
}

#[test]
fn a_guessed_attribute_makes_no_verdict() {
    assert_says(&["audit", "attribute-of-unknown-agent.crm"], 0, &["can't tell the real ones: lustred=1"]);
    assert_says(&["explain", "target", "attribute-of-unknown-agent.crm"], 0, &["target is started"]);
    assert_says(&["audit", "attribute-of-unknown-agent.crm", "--attribute", "lustred=0"], 1, &["target is not running"]);
    assert_says(&["audit", "hana-read-address.crm"], 0, &["PASSED"]);
}

#[test]
fn an_audit_says_how_to_accept_a_resource_of_one_node() {
    assert_says(&["audit", "audit-helper-of-one-node.crm"], 1, &["--accept-loss link-elm,link-oak"]);
}

#[test]
fn what_tools_and_vendors_write_is_no_finding() {
    for file in ["fence-monitor-timeout.crm", "hana-read-address.crm", "here-document.sh"] {
        assert_says(&["check", file], 0, &["nothing found"]);
    }
    assert_says(&["check", "address-beside-standby.crm"], 1, &["vip may be on a replica"]);
}

#[test]
fn scripts_are_read_as_guides_print_them() {
    let commands = "rsc_defaults priority=1\nrsc_defaults migration-threshold=3\nprimitive a Dummy\ngroup g a";
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("guide.sh").display().to_string();
    let show = |text: String, status, parts: &[&str]| {
        std::fs::write(&file, text + "\nsudo crm -F configure primitive b Dummy\ncrm configure modgroup g add b before a\n")
            .unwrap();
        assert_says(&["configure", "-x", &file, "show"], status, parts);
    };
    for (opening, end) in [
        ("#!/bin/sh\nset -e\ncrm configure <<END", "commit\nEND"),
        ("$ sudo crm -F << 'EOF'\nconfigure", "EOF"),
        ("cat <<-EOF | crm configure load update -", "\tEOF"),
        ("cat >new.txt <<EOF", "EOF\ncrm configure load update new.txt"),
    ] {
        show(format!("{opening}\n{commands}\n{end}"), 0, &["group g b a", "priority=1", "migration-threshold=3"]);
    }
    show(format!("crm configure <<END\n{commands}\nprimitive c Dummy params fake=$NAME\nEND"), 65, &["shell"]);
}

#[test]
fn a_text_that_is_no_cib_is_not_called_xml() {
    for (words, status, part) in [
        (["check", "blank-after-backslash.crm"], 2, "the empty line above it"),
        (["check", "editor-line-first.crm"], 1, "no-fencing"),
        (["check", "quorum-settings.conf"], 2, "this is corosync.conf"),
    ] {
        assert!(!assert_says(&words, status, &[part]).contains("XML"));
    }
    assert!(pengine(&["explain", "quorum-settings.conf"]).1.contains("this is corosync.conf"));
}

#[test]
fn two_nodes_with_a_quorum_device_do_not_fence_each_other() {
    assert_says(&["check", "report-with-quorum-device"], 0, &["nothing found"]);
    assert_says(&["explain", "report-with-quorum-device"], 0, &["The cluster has no problems"]);
}

#[test]
fn an_audit_says_how_votes_are_counted() {
    let sample = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/files/report-with-quorum-device/oak");
    let nodes = |votes| {
        format!("nodelist {{\nnode {{\nname: oak\nnodeid: 1\nquorum_votes: {votes}\n}}\nnode {{\nname: elm\nnodeid: 2\n}}\n}}\n")
    };
    for (quorum, votes, words) in [
        ("", 2, "Quorum requires 2 of the 3 votes. Of these, oak has 2."),
        ("auto_tie_breaker: 1", 1, "2 of the 2 votes, or half of them with oak"),
    ] {
        let report = tempfile::tempdir().unwrap();
        std::fs::copy(sample.join("cib.xml"), report.path().join("cib.xml")).unwrap();
        let text = format!("\u{feff}{}quorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\n", nodes(votes));
        let utf16 = Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes));
        std::fs::write(report.path().join("corosync.conf"), utf16).unwrap();
        assert_says(&["audit", report.path().to_str().unwrap()], 1, &[words]);
    }
}
