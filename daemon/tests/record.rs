//! `pengine history` from the record of a real daemon (NODE-100).

use std::process::Command;

use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;

use crate::support::{Home, cib_of, is_idle, pengine, wait_for};

fn run(home: &Home, line: &str) -> String {
    let output = Command::new(pengine()).args(line.split(' ')).env("PENGINE_SOCKET", home.socket()).output().unwrap();
    assert!(output.status.success(), "{line}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap().split_whitespace().collect::<Vec<_>>().join(" ")
}

fn valid_json(home: &Home, line: &str) -> Value {
    let schema: Value = serde_json::from_str(include_str!("../../pengine/schema/history.schema.json")).unwrap();
    let answer = serde_json::from_str(&run(home, &format!("{line} --output-as json"))).unwrap();
    assert!(jsonschema::is_valid(&schema, &answer), "{line}: {answer:#}");
    answer
}

#[test]
fn incidents_and_changes_outlast_scores_and_a_restart() {
    let home = Home::new(&cib_of(&["web"]));
    let mut daemon = home.start(&["--generations", "5"]);
    daemon.status_with_running(&["web"]);
    daemon.status_when("rest", is_idle);
    kill_process(Pid::from_raw(home.process_of("web")).unwrap(), Signal::KILL).unwrap();
    wait_for("the recovery", || run(&home, "history").contains("web was back").then_some(()));
    run(&home, "resource param web password first-word --force --wait");
    run(&home, "resource param web password second-word --force --wait");
    run(&home, "resource cleanup web --wait");
    wait_for("the request", || run(&home, "history --changes").contains("requested cleanup").then_some(()));
    for score in 1..=8 {
        assert!(
            home.tool("crm_master").args(["-r", "web", "-l", "forever", "-v", &score.to_string()]).status().unwrap().success()
        );
    }
    daemon.terminate();
    let mut daemon = home.start(&["--generations", "5"]);
    daemon.status_with_running(&["web"]);

    let history = run(&home, "history --resource web");
    assert_eq!([history.matches("Incident: ").count(), history.matches("(password)").count()], [1, 2], "{history}");
    assert!(!run(&home, "history").contains("crm_master") && !run(&home, "history --incidents").contains("Change"));
    let events = valid_json(&home, "history --incidents --changes");
    assert!(!events.to_string().contains("-word"), "{events:#}");
    let downtime = valid_json(&home, "history --downtime");
    assert!(downtime["services"][0]["outages"].as_u64() >= Some(2), "{downtime:#}");
    assert!(run(&home, "history --downtime").contains("AFTER FAILURES"));
    assert!(valid_json(&home, "history")["transitions"].is_array());

    run(&home, "configure undo --yes");
    assert!(run(&home, "cib query").contains("first-word"));
}
