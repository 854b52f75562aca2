use std::fmt::Write;

use super::*;
use crate::model::Settings;
use crate::schedule;

/// Plans for a CIB, and returns the interruptions with their times. `+` marks those that take longer.
fn estimate(text: &str) -> Vec<String> {
    let cib = Cib::parse(text).unwrap();
    let settings = Settings { now: 1_767_230_000, ..Settings::default() };
    let found = interruptions(&cib, &schedule(&cib, &settings).transition());
    let line = |at: Interruption| {
        let time = at.duration_ms.map_or("for good".to_owned(), |time| time.to_string());
        format!("{} {:?} {time}{}", at.resource, at.kind, if at.is_complete { "" } else { "+" })
    };
    found.into_iter().map(line).collect()
}

/// Reads a fixture, and replaces the durations of its operations by those of another node.
fn fixture(name: &str, durations: &[(&str, &str, u32)]) -> String {
    let path = pengine_testing::fixtures().join(name).join("cib.xml");
    let text = std::fs::read_to_string(path).unwrap();
    let mut histories = String::new();
    for (resource, operation, time) in durations {
        let _ = write!(
            histories,
            r#"<lrm_resource id="{resource}"><lrm_rsc_op id="{resource}_{operation}" operation="{operation}" transition-key="1:1:0:id" op-status="0" rc-code="0" exec-time="{time}"/></lrm_resource>"#
        );
    }
    let state = format!(
        r#"<node_state id="old" uname="old"><lrm id="old"><lrm_resources>{histories}</lrm_resources></lrm></node_state>"#
    );
    text.replace(" exec-time=", " other-time=").replace("</status>", &format!("{state}</status>"))
}

#[test]
fn a_service_is_away_until_it_and_all_before_it_have_started() {
    let known = [
        ("webip", "stop", 100),
        ("webip", "start", 200),
        ("webdata", "stop", 1000),
        ("webdata", "start", 2000),
        ("webserver", "stop", 10_000),
        ("webserver", "start", 20_000),
    ];
    let all = ["webip Stopped 300", "webdata Stopped 3300", "webserver Stopped 33300"];
    assert_eq!(estimate(&fixture("web-standby", &known)), all);
}

#[test]
fn an_unknown_duration_makes_a_lower_limit() {
    // Nobody knows when the second service stops, so only its own actions count. All actions count for the one that stops first.
    let found = estimate(&fixture("web-standby", &[("webip", "stop", 100), ("webip", "start", 200)]));
    assert_eq!(found, ["webip Stopped 300+", "webdata Stopped 0+", "webserver Stopped 300+"]);
}

#[test]
fn the_same_node_tells_more_than_others() {
    let text = fixture("changed-parameter", &[("ip", "stop", 50), ("ip", "start", 9000)]);
    assert_eq!(estimate(&text), ["ip Stopped 9050"]);
    let text = text.replace(r#"operation_key="ip_start_0""#, r#"operation_key="ip_start_0" exec-time="500""#);
    assert_eq!(estimate(&text), ["ip Stopped 550"]);
    // That stop failed.
    let text = text.replace(r#"rc-code="0" exec-time="50""#, r#"rc-code="1" exec-time="50""#);
    assert_eq!(estimate(&text), ["ip Stopped 500+"]);
}

#[test]
fn another_instance_takes_over_the_promotion() {
    let known =
        [("db:7", "demote", 1000), ("db:7", "stop", 2000), ("db", "promote", 4000), ("ip", "stop", 100), ("ip", "start", 200)];
    let found = estimate(&fixture("promotable-failover", &known));
    assert_eq!(found, ["db:0 Demoted 7000", "db:0 Stopped for good", "ip Stopped 7300"]);
}

#[test]
fn a_live_migration_is_no_interruption() {
    assert_eq!(estimate(&fixture("migrate-ordered", &[])), [""; 0]);
}

#[test]
fn fencing_counts_too_but_its_duration_is_unknown() {
    let found = estimate(&fixture("web-node-lost-fencing", &[("webip", "start", 200), ("webdata", "start", 2000)]));
    let expected = ["webip Stopped 200+", "webdata Stopped 2200+", "webserver Stopped 2200+", "fence-datanode4 Stopped for good"];
    assert_eq!(found, expected);
}

#[test]
fn a_service_in_a_guest_is_away_while_the_guest_restarts() {
    let known = [("vm", "stop", 1000), ("vm", "start", 2000), ("guest", "stop", 10), ("guest", "start", 20), ("web", "start", 5)];
    assert_eq!(estimate(&fixture("guest-failed", &known)), ["vm Stopped 3000", "web Stopped 3025", "guest Stopped 3030"]);
}
