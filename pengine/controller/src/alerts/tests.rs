use pengine_control::Happening;

use super::*;
use crate::core::{CallEnd, CallResult, Digests, Membership, Operation, RecordedResult};

const NOW: Now = Now { monotonic_ms: 0, epoch_s: 1_700_000_000 };

fn cib(alerts: &str) -> Cib {
    let text = format!(r#"<cib validate-with="none"><configuration><alerts>{alerts}</alerts></configuration></cib>"#);
    Cib::parse(text).unwrap()
}

fn members(names: &[&str]) -> StateChange {
    let member = |(at, name): (usize, &&str)| Member { name: (*name).to_owned(), id: (at + 1).to_string() };
    let membership = Membership { members: names.iter().enumerate().map(member).collect(), quorum: true };
    StateChange::Members { membership, coordinator: "1".to_owned() }
}

fn attribute(name: &str, value: Option<&str>) -> StateChange {
    StateChange::Attribute { node: "bob".to_owned(), name: name.to_owned(), value: value.map(str::to_owned) }
}

fn result(action: &str, end: CallEnd, exit_status: i32) -> StateChange {
    let operation = Operation {
        resource: "web".to_owned(),
        class: "ocf".to_owned(),
        provider: Some("heartbeat".to_owned()),
        kind: "nginx".to_owned(),
        action: action.to_owned(),
        interval_ms: 10_000,
        timeout_ms: 20_000,
        node: "alice".to_owned(),
        expected: 0,
        digest: String::new(),
        parameters: BTreeMap::new(),
        number: 1,
        transition: 1,
        owner: String::new(),
        is_fatal: false,
    };
    let result = CallResult { end, exit_status, reason: String::new(), output: String::new(), exec_ms: 12, queue_ms: 0 };
    StateChange::Result(Box::new(RecordedResult { operation, result, digests: Digests::default(), at: NOW.epoch_s }))
}

/// The values of these variables, for each alert.
fn told(alerts: Vec<Alert>, names: &[&str]) -> Vec<String> {
    let value = |alert: &Alert, name: &&str| alert.variables.get(&format!("CRM_alert_{name}")).cloned().unwrap_or_default();
    alerts.iter().map(|alert| names.iter().map(|name| value(alert, name)).collect::<Vec<_>>().join(" ")).collect()
}

#[test]
fn nodes_are_told_of_when_they_come_and_when_they_are_lost() {
    let (cib, mut alerts) = (cib(r#"<alert id="a" path="/a"/>"#), Alerts::default());
    let mut tell =
        |names: &[&str]| told(alerts.of_state_change("alice", &cib, NOW, &members(names)), &["kind", "node", "nodeid", "desc"]);
    assert_eq!(tell(&["alice", "bob"]), ["node alice 1 member", "node bob 2 member"]);
    assert!(tell(&["alice", "bob"]).is_empty());
    assert_eq!(tell(&["alice"]), ["node bob 2 lost"]);
}

#[test]
fn results_are_told_where_the_agent_ran() {
    let (cib, mut alerts) = (cib(r#"<alert id="a" path="/a"/>"#), Alerts::default());
    let names = ["kind", "node", "rsc", "task", "interval", "target_rc", "rc", "status", "exec_time", "desc"];
    let mut tell = |here: &str, change: &StateChange| told(alerts.of_state_change(here, &cib, NOW, change), &names);
    let failed = result("monitor", CallEnd::Exited, 7);
    assert_eq!(tell("alice", &failed), ["resource alice web monitor 10000 0 7 0 12 Not running"]);
    assert!(tell("bob", &failed).is_empty());
    assert_eq!(tell("alice", &result("stop", CallEnd::TimedOut, 1)), ["resource alice web stop 10000 0 1 2 12 Timed out"]);
    assert!(tell("alice", &result("notify", CallEnd::Exited, 0)).is_empty());
}

#[test]
fn fencing_is_told_of_at_its_end() {
    let cib = cib(r#"<alert id="a" path="/a"/>"#);
    let tell = |what| {
        told(of_event("alice", &cib, NOW, &ClusterEvent { at: NOW.epoch_s, what }), &["kind", "node", "task", "rc", "desc"])
    };
    let (key, node) = ("reboot of bob".to_owned(), "bob".to_owned());
    let succeeded = Happening::Succeeded { key: key.clone(), node: node.clone(), took_ms: 0 };
    assert_eq!(tell(succeeded), ["fencing bob reboot 0 Operation reboot of bob for pengined@alice: OK"]);
    let failed = Happening::Failed { key, node: node.clone(), exit_status: 1, reason: "no power".to_owned() };
    assert_eq!(tell(failed), ["fencing bob reboot 1 Operation reboot of bob for pengined@alice: failed (no power)"]);
    assert!(tell(Happening::Succeeded { key: "web_start_0".to_owned(), node, took_ms: 0 }).is_empty());
}

#[test]
fn agents_hear_what_they_select() {
    let cib = cib(r#"<alert id="all" path="/all"/>
           <alert id="nodes" path="/nodes"><select><select_nodes/></select></alert>
           <alert id="any" path="/any"><select><select_attributes/></select></alert>
           <alert id="one" path="/one"><select><select_resources/><select_attributes><attribute id="x" name="load"/></select_attributes>
           </select></alert>"#);
    let tell = |change: StateChange| {
        let alerts = Alerts::default().of_state_change("alice", &cib, NOW, &change);
        alerts.into_iter().map(|alert| alert.id).collect::<Vec<_>>()
    };
    assert_eq!(tell(members(&["alice"])), ["all", "nodes"]);
    assert_eq!(tell(result("start", CallEnd::Exited, 0)), ["all", "one"]);
    assert_eq!(tell(attribute("load", Some("7"))), ["any", "one"]);
    assert_eq!(tell(attribute("other", None)), ["any"]);
}

#[test]
fn each_recipient_has_what_is_its_own_and_what_is_for_all() {
    let cib = cib(r#"<alert id="mail" path="/mail">
             <meta_attributes id="m"><nvpair id="m-t" name="timeout" value="15s"/></meta_attributes>
             <instance_attributes id="i"><nvpair id="i-a" name="from" value="all"/><nvpair id="i-b" name="CRM_alert_kind" value="x"/>
             </instance_attributes>
             <recipient id="one" value="one@example.com">
               <meta_attributes id="o"><nvpair id="o-f" name="timestamp-format" value="%c"/></meta_attributes>
               <instance_attributes id="oi"><nvpair id="oi-a" name="from" value="me"/></instance_attributes>
             </recipient>
             <recipient id="two" value="two@example.com"/>
             <recipient id="off" value="off@example.com">
               <meta_attributes id="f"><nvpair id="f-e" name="enabled" value="false"/></meta_attributes>
             </recipient>
           </alert>
           <alert id="off-all" path="/off"><meta_attributes id="g"><nvpair id="g-e" name="enabled" value="false"/></meta_attributes></alert>"#);
    let alerts = Alerts::default().of_state_change("alice", &cib, NOW, &members(&["alice"]));
    let seen = alerts.iter().map(|alert| {
        let value = |name: &str| alert.variables[name].as_str();
        assert_eq!((alert.path.as_str(), alert.timeout_ms, value("CRM_alert_kind")), ("/mail", 15_000, "node"));
        assert_eq!(value("CRM_notify_recipient"), value("CRM_alert_recipient"));
        (value("CRM_alert_recipient"), value("from"), alert.timestamp_format.as_str())
    });
    assert_eq!(seen.collect::<Vec<_>>(), [("one@example.com", "me", "%c"), ("two@example.com", "all", "%H:%M:%S.%06N")]);
}

#[test]
fn a_test_is_of_a_selected_kind_and_about_nothing_real() {
    let cib = cib(r#"<alert id="all" path="/a"><recipient id="one" value="ann"/><recipient id="two" value="ben">
          <meta_attributes id="m"><nvpair id="n" name="incidents" value="true"/></meta_attributes></recipient></alert>
        <alert id="f" path="/a"><select><select_fencing/></select></alert>
        <alert id="r" path="/a"><select><select_resources/></select></alert>
        <alert id="t" path="/a"><select><select_attributes><attribute id="i" name="site"/></select_attributes></select></alert>"#);
    let (of_events, of_incidents) = test_calls("alice", &cib, NOW.epoch_s);
    assert_eq!(
        told(of_events, &["kind", "node", "rsc", "attribute_name"]).iter().map(|line| line.trim_end()).collect::<Vec<_>>(),
        [
            "node test-alert-from-alice",
            "fencing test-alert-from-alice",
            "resource alice test-alert-from-alice",
            "attribute test-alert-from-alice  site"
        ]
    );
    assert_eq!(told(of_incidents, &["kind", "recipient"]), ["incident ben"]);
}
