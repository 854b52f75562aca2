//! An agent that hangs.

use std::fs;

use rustix::process::Signal;

use crate::support::{Home, cib_of, is_idle, resource, wait_for};

const OPTIONS: [&str; 2] = ["--agent-dir", concat!(env!("CARGO_MANIFEST_DIR"), "/tests/support/agents")];

#[test]
fn a_hung_monitor_is_logged_and_ended() {
    let cib = cib_of(&["storage"]).replace(r#"provider="pengine" type="Service""#, r#"provider="test" type="Hanging""#);
    let home = Home::new(&cib.replace(r#"timeout="60s""#, r#"timeout="8s""#));
    let mut daemon = home.start(&OPTIONS);
    daemon.status_with_running(&["storage"]);
    let hangs = home.state().join("agents/rsctmp/Hanging-storage.hangs");
    fs::write(&hangs, "").unwrap();
    let process = home.process_of("storage");
    let words = format!("sleep 2147483647 (process {process})");
    let line = wait_for("word about it", || home.log().lines().find(|line| line.contains(&words)).map(str::to_owned));
    assert!(line.contains("took too long") && line.contains("storage") && line.contains("Hanging monitor"), "{line}");
    fs::remove_file(hangs).unwrap();

    let said = "monitor timed out after 8s and was ended; it had said: asking the storage";
    daemon.status_when("recovery", |status| {
        let is_told = status.failures.iter().any(|failure| failure.reason == said);
        is_idle(status) && is_told && resource(status, "storage").role == "Started"
    });
    wait_for("end of all that it started", || home.processes_of("storage").is_empty().then_some(()));
    assert!(daemon.terminate().success());
}

/// NODE-13: a second SIGTERM ends the daemon at once, and leaves the services as they are.
#[test]
fn a_second_signal_ends_a_daemon_that_waits_for_a_stop() {
    let slow = cib_of(&["storage"])
        .replace("</operations>", r#"<op id="slow" name="stop" interval="0" start-delay="1h"/></operations>"#);
    let home = Home::new(&slow);
    let mut daemon = home.start(&[]);
    daemon.status_with_running(&["storage"]);
    daemon.signal(Signal::TERM);
    daemon.status_when("stop", |status| resource(status, "storage").pending.as_deref() == Some("stopping"));
    daemon.signal(Signal::TERM);
    assert!(!daemon.wait().success());
    assert_eq!(home.processes_of("storage").len(), 1);
}
