//! Tests of the library as other programs use it.

use pengine::report::document::{PlannedAction, ScoreEntry};
use pengine::{Cib, NodeMembership, Settings, Snapshot, schedule};

/// Two nodes and a service, without a status section.
const CIB: &str = r#"<cib validate-with="pacemaker-4.0" crm_feature_set="3.20.5" have-quorum="1" dc-uuid="1"><configuration>
    <crm_config><cluster_property_set id="options">
        <nvpair id="no-fencing" name="fencing-enabled" value="false"/></cluster_property_set></crm_config>
    <nodes><node id="1" uname="alice"/><node id="2" uname="bob"/></nodes>
    <resources><primitive id="web" class="ocf" provider="heartbeat" type="apache"/></resources>
    <constraints><rsc_location id="home" rsc="web" node="alice" score="100"/></constraints></configuration></cib>"#;

fn membership(node: &str, is_member: bool) -> NodeMembership {
    NodeMembership {
        node: node.to_owned(),
        member: is_member,
        controller: is_member,
        join: if is_member { "member" } else { "down" }.to_owned(),
        expected: if is_member { "member" } else { "down" }.to_owned(),
    }
}

/// The node where the service starts.
fn home(settings: &Settings) -> Option<String> {
    let cib = Cib::parse(CIB).unwrap();
    let transition = schedule(&cib, settings).transition();
    let starts = transition.synapses.iter().map(|synapse| &synapse.action);
    let mut starts = starts.filter(|action| action.attribute("operation") == Some("start"));
    starts.next().map(|start| start.attribute("on_node").unwrap().to_owned())
}

#[test]
fn membership_in_the_settings_decides_which_nodes_are_online() {
    let with = |membership| Settings { now: 1_700_000_000, membership, ..Settings::default() };
    assert_eq!(home(&with(Vec::new())), None, "no node is known to be online");
    assert_eq!(home(&with(vec![membership("alice", true), membership("bob", true)])).as_deref(), Some("alice"));
    assert_eq!(home(&with(vec![membership("alice", false), membership("bob", true)])).as_deref(), Some("bob"));
}

#[test]
fn a_schedule_has_status_summary_and_scores_as_values() {
    let cib = Cib::parse(CIB).unwrap();
    let nodes = vec![membership("alice", true), membership("bob", true)];
    let settings = Settings { now: 1_700_000_000, membership: nodes, keep_scores: true, ..Settings::default() };
    let mut snapshot = Snapshot::read(&cib, &settings);
    let online: Vec<_> = snapshot.status().nodes.into_iter().map(|node| (node.name, node.online)).collect();
    assert_eq!(online, [("alice".to_owned(), true), ("bob".to_owned(), true)]);

    let schedule = snapshot.schedule();
    assert!(matches!(&schedule.summary()[..], [PlannedAction::Resource(start)] if start.resource == "web"));
    let scores = schedule.scores();
    assert!(scores.iter().any(|score| matches!(score, ScoreEntry::Assignment { node, .. } if node == "alice")), "{scores:?}");
    assert!(schedule.dot(pengine::transition::DotOptions::default()).contains("\"web_start_0 alice\""));
    assert!(schedule.diagnostics().is_empty());
}

#[test]
fn the_same_input_gives_the_same_bytes() {
    let cib = Cib::parse(CIB).unwrap();
    let nodes = vec![membership("alice", true), membership("bob", true)];
    let settings = Settings { now: 1_700_000_000, membership: nodes, ..Settings::default() };
    assert_eq!(schedule(&cib, &settings).graph(), schedule(&cib, &settings).transition().to_xml());
}

#[test]
fn a_healthy_cluster_needs_no_fencing_if_the_time_is_not_set() {
    let device = r#"<primitive id="power" class="stonith" type="fence_ipmilan"/></resources>"#;
    let fenced = CIB.replace(r#"value="false""#, r#"value="true""#).replace("</resources>", device);
    let state = |id, name| {
        format!(r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member"/>"#)
    };
    let with_status = fenced.replace("</cib>", &format!("<status>{}{}</status></cib>", state(1, "alice"), state(2, "bob")));
    let given = vec![membership("alice", true), membership("bob", true)];
    for (text, membership) in [(with_status, Vec::new()), (fenced, given)] {
        let transition = schedule(&Cib::parse(text).unwrap(), &Settings { membership, ..Settings::default() }).transition();
        let operations: Vec<_> = transition.synapses.iter().filter_map(|synapse| synapse.action.attribute("operation")).collect();
        assert!(operations.contains(&"start") && !operations.contains(&"stonith"), "{operations:?}");
    }
}
