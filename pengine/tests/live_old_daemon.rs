//! Tests of the commands with a daemon of the first released version. This file has the lines that this daemon sends.

use crate::scripted::{Scripted, errors};

const STATUS: &str = concat!(
    r#"{"reply":"status","local_node":"alice","#,
    r#""nodes":[{"name":"alice","online":true,"standby":false,"maintenance":false,"dc":true,"unclean":false}],"#,
    r#""resources":[{"id":"web","agent":"ocf:heartbeat:apache","role":"Started","node":"alice","managed":true,"failed":false,"#,
    r#""blocked":false,"pending":null}],"failures":[],"have_quorum":true,"#,
    r#""transition":{"state":"idle","number":3,"done":0,"total":0,"running":[],"next_check":1764100900},"#,
    r#""version":{"admin_epoch":0,"epoch":12,"num_updates":3},"text":"Node List:\n  * Online: [ alice ]\n"}"#
);
const CIB: &str = r#"{"reply":"cib","xml":"<cib epoch=\"12\"/>","version":{"admin_epoch":0,"epoch":12,"num_updates":3}}"#;
const CHANGED: &str = r#"{"reply":"changed","version":{"admin_epoch":0,"epoch":13,"num_updates":0}}"#;
const PLAN: &str = r#"{"reply":"plan","text":"Transition Summary:\n"}"#;
const VALUES: &str = r#"{"reply":"agent","answer":"values","values":[{"node":"alice","value":"north"}]}"#;

fn answer(line: &str) -> String {
    let request: serde_json::Value = serde_json::from_str(line).unwrap();
    let known = match request["request"].as_str().unwrap() {
        "status" => STATUS,
        "cib" => CIB,
        "change" if request["dry_run"] == true => PLAN,
        "change" => CHANGED,
        "agent" => VALUES,
        other => {
            return format!(
                r#"{{"reply":"refused","refusal":"malformed","reason":"unknown variant `{other}`, expected one of `status`, `cib`, `change`, `follow`, `agent`, `metrics` at line 1 column 20"}}"#
            );
        }
    };
    known.to_owned()
}

/// Commands, each with a line that it must send so that the old daemon understands it.
const COMMANDS: &[(&[&str], &str)] = &[
    (&["status"], r#"{"request":"status"}"#),
    (&["status", "--output-as=json"], r#"{"request":"status"}"#),
    (&["node", "list"], r#"{"request":"status"}"#),
    (
        &["node", "attribute", "get", "alice", "site"],
        r#"{"request":"agent","agent":"get-attribute","name":"site","node":"alice","lifetime":null}"#,
    ),
    (
        &["node", "standby", "alice"],
        r#"{"request":"change","change":{"what":"node","node":"alice","change":{"change":"standby","on":true}},"dry_run":false}"#,
    ),
    (
        &["resource", "stop", "web"],
        r#"{"request":"change","change":{"what":"resource","resource":"web","change":{"change":"stop"}},"dry_run":false}"#,
    ),
    (
        &["resource", "ban", "web", "alice"],
        r#"{"request":"change","change":{"what":"resource","resource":"web","change":{"change":"ban","node":"alice"}},"dry_run":false}"#,
    ),
    (
        &["resource", "start", "web", "--wait"],
        r#"{"request":"change","change":{"what":"resource","resource":"web","change":{"change":"start"}},"dry_run":false}"#,
    ),
    (&["cib", "query"], r#"{"request":"cib","section":null}"#),
    (
        &["cib", "replace", "-", "--force", "--dry-run"],
        r#"{"request":"change","change":{"what":"cib","change":"replace","xml":"<cib/>","base":null},"dry_run":true,"force":true}"#,
    ),
    (
        &["cib", "patch", "-"],
        r#"{"request":"change","change":{"what":"cib","change":"patch","xml":"<cib/>","base":null},"dry_run":false}"#,
    ),
];

#[test]
fn commands_work_with_a_daemon_of_the_first_version() {
    for (words, expected) in COMMANDS {
        let daemon = Scripted::new(|line, _| answer(line));
        let output = daemon.run(words, "<cib/>");
        assert_eq!((errors(&output).as_str(), output.status.code()), ("", Some(0)), "{words:?}");
        assert!(daemon.asked().iter().any(|line| line == expected), "{words:?}: {:#?}", daemon.asked());
    }
}

#[test]
fn a_command_reports_what_an_old_daemon_cannot_answer() {
    let daemon = Scripted::new(|line, _| answer(line));
    let output = daemon.run(&["cib", "patch", "-", "--strict"], "<delete/>");
    assert_eq!(output.status.code(), Some(1));
    assert!(errors(&output).contains("--strict"), "{}", errors(&output));
    assert!(!daemon.asked().iter().any(|line| line.starts_with(r#"{"request":"change""#)));
}

#[test]
fn a_move_with_a_lifetime_reaches_an_old_daemon_as_an_edit() {
    let xml = "<cib validate-with='none' epoch='12'><configuration><crm_config/><nodes><node id='1' uname='alice'/></nodes>\
               <resources><primitive id='web' class='ocf' provider='heartbeat' type='apache'/></resources><constraints/>\
               </configuration><status/></cib>";
    let daemon = Scripted::new(move |line, _| answer(line).replace(r#"<cib epoch=\"12\"/>"#, xml));
    let output = daemon.run(&["resource", "ban", "web", "alice", "--lifetime", "1h", "--yes"], "");
    assert_eq!(output.status.code(), Some(0), "{}", errors(&output));
    let is_edit = |line: &String| line.contains("cli-ban-web-on-alice") && line.contains(r#""dry_run":false"#);
    assert!(daemon.asked().iter().any(is_edit), "{:#?}", daemon.asked());
}
