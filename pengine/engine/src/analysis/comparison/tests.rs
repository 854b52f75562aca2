use super::*;
use crate::cib::Cib;
use crate::model::Settings;
use crate::schedule;

const CIB: &str = r#"<cib validate-with="pacemaker-4.0" have-quorum="1"><configuration>
      <crm_config><cluster_property_set id="options">
        <nvpair id="no-fencing" name="fencing-enabled" value="false"/>
      </cluster_property_set></crm_config>
      <nodes><node id="1" uname="alice"/></nodes>
      <resources><group id="site">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>
        <primitive id="web" class="ocf" provider="heartbeat" type="apache"/>
      </group></resources>
      <constraints/>
    </configuration><status>
      <node_state id="1" uname="alice" in_ccm="true" crmd="online" join="member" expected="member"/>
    </status></cib>"#;

fn transition() -> Transition {
    let settings = Settings { now: 1_700_000_000, ..Settings::default() };
    schedule(&Cib::parse(CIB).unwrap(), &settings).transition()
}

fn step(action: &str, node: Option<&str>) -> Step {
    Step { action: action.to_owned(), node: node.map(str::to_owned) }
}

#[test]
fn a_graph_equals_itself_under_old_names() {
    let ours = transition();
    let old = ours.to_xml().replace("fencing-timeout", "stonith-timeout").replace("transition_id=\"0\"", "transition_id=\"7\"");
    assert_eq!(compare(&ours, &old).unwrap(), Comparison::default());
}

#[test]
fn each_difference_is_named() {
    let ours = transition();
    let mut theirs = ours.clone();
    let at =
        |key: &str| theirs.synapses.iter().position(|synapse| synapse.action.attribute("operation_key") == Some(key)).unwrap();
    let (vip, web) = (at("vip_start_0"), at("web_start_0"));
    theirs.synapses[web].inputs.retain(|id| *id != ours.synapses[vip].action.id);
    theirs.header.retain(|(name, _)| *name != "batch-limit");
    theirs.synapses.retain(|synapse| synapse.action.attribute("operation_key") != Some("site_running_0"));
    let found = compare(&ours, &theirs.to_xml()).unwrap().differences;
    let alice = Some("alice");
    let order =
        Difference::Order { step: step("web_start_0", alice), only_ours: vec![step("vip_start_0", alice)], only_theirs: vec![] };
    assert!(found.contains(&order), "{found:?}");
    assert!(found.contains(&Difference::OnlyOurs { step: step("site_running_0", None) }), "{found:?}");
    let limit = Difference::Value { step: None, name: "batch-limit".to_owned(), ours: Some("0".to_owned()), theirs: None };
    assert!(found.contains(&limit), "{found:?}");
}

#[test]
fn other_documents_are_refused() {
    assert!(matches!(compare(&transition(), "<cib/>"), Err(GraphError::NotAGraph(name)) if name == "cib"));
    assert!(matches!(compare(&transition(), "<cib"), Err(GraphError::NotXml(_))));
}
