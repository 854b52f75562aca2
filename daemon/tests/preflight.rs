//! `pengined --check` names what would keep the daemon from running a configuration.

use std::fs;
use std::process::Command;

fn check(options: &str, resources: &str) -> (Option<i32>, String) {
    let folder = tempfile::tempdir().unwrap();
    let (file, state) = (folder.path().join("cib.xml"), folder.path().join("state"));
    let cib = format!(
        r#"<cib validate-with="pacemaker-3.9"><configuration>
           <crm_config><cluster_property_set id="options">{options}</cluster_property_set></crm_config>
           <nodes><node id="1" uname="alice"/></nodes><resources>{resources}</resources><constraints/></configuration></cib>"#
    );
    fs::write(&file, cib).unwrap();
    let mut daemon = Command::new(env!("CARGO_BIN_EXE_pengined"));
    let output =
        daemon.args(["--standalone", "--node", "alice", "--check"]).arg(file).arg("--state-dir").arg(&state).output().unwrap();
    assert!(!state.exists());
    (output.status.code(), String::from_utf8(output.stdout).unwrap())
}

#[test]
fn a_watchdog_needs_a_device_but_no_agent() {
    assert_eq!(check("", r#"<primitive id="dog" class="stonith" type="fence_watchdog"/>"#), (Some(0), String::new()));
    assert_eq!(check("", r#"<primitive id="dlm" class="ocf" provider="pacemaker" type="controld"/>"#), (Some(0), String::new()));
    let (status, text) = check(r#"<nvpair id="wait" name="stonith-watchdog-timeout" value="10s"/>"#, "");
    assert!(status == Some(1) && text.contains("a watchdog that alice lacks"), "{text}");
}

#[test]
fn each_resource_that_cannot_run_is_named() {
    for (agent, words) in [
        (r#"class="stonith" type="external/sbd""#, "use fence_sbd"),
        (r#"class="stonith" type="fence_absent""#, "there is no fence agent"),
        (r#"class="ocf" provider="pacemaker" type="o2cb""#, "needs Pacemaker's own cluster"),
        (r#"class="nagios" type="check_tcp""#, "class nagios"),
    ] {
        let (status, text) = check("", &format!(r#"<primitive id="odd" {agent}/>"#));
        assert!(status == Some(1) && text.starts_with("odd") && text.contains(words), "{agent}: {text}");
    }
}
