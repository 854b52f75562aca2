//! What stages do that only a whole run shows.

#![allow(clippy::unwrap_used)]

use super::*;
use crate::model::Role;

/// Where an instance of a group of two is promoted, by what the members' agents say on each of two nodes.
fn promoted_on(scores: [[&str; 2]; 2]) -> String {
    let node = |id: usize| {
        let [first, second] = scores[id - 1];
        let history = |member: &str| {
            format!(
                "<lrm_resource id='{member}' class='ocf' provider='p' type='t'><lrm_rsc_op id='{member}_last_0' \
                 operation='monitor' operation_key='{member}_monitor_0' call-id='1' transition-key='1:1:7:x' \
                 transition-magic='0:7;1:1:7:x' rc-code='7' op-status='0' interval='0'/></lrm_resource>"
            )
        };
        format!(
            "<node_state id='{id}' uname='n{id}' in_ccm='true' crmd='online' join='member'><lrm><lrm_resources>\
             {}{}</lrm_resources></lrm><transient_attributes><instance_attributes><nvpair name='master-a' value='{first}'/>\
             <nvpair name='master-b' value='{second}'/></instance_attributes></transient_attributes></node_state>",
            history("a"),
            history("b")
        )
    };
    let member = |id: &str| format!("<primitive id='{id}' class='ocf' provider='p' type='t'/>");
    let text = format!(
        "<cib validate-with='none' have-quorum='1'><configuration><crm_config><cluster_property_set>\
         <nvpair name='fencing-enabled' value='false'/></cluster_property_set></crm_config><nodes><node id='1' uname='n1'/>\
         <node id='2' uname='n2'/></nodes><resources><clone id='c'><meta_attributes><nvpair name='promotable' value='true'/>\
         </meta_attributes><group id='g'>{}{}</group></clone></resources></configuration><status>{}{}</status></cib>",
        member("a"),
        member("b"),
        node(1),
        node(2)
    );
    let cib = Cib::parse(&text).unwrap();
    let settings = Settings { now: 1_700_000_000, ..Settings::default() };
    let run = schedule(&cib, &settings).run;
    let promoted = run.cluster.all_resources().into_iter().find(|&at| run[at].next_role == Role::Promoted).unwrap();
    run[run.cluster.single_assigned_node(promoted).unwrap()].name.clone()
}

#[test]
fn members_scores_add_up_beyond_infinity() {
    assert_eq!(promoted_on([["5", "0"], ["0", "6"]]), "n2");
    assert_eq!(promoted_on([["INFINITY", "0"], ["INFINITY", "0"]]), "n1");
    assert_eq!(promoted_on([["INFINITY", "0"], ["INFINITY", "100"]]), "n2");
}

/// The resources that a set with these references stands for.
fn located(references: &[&str]) -> Vec<String> {
    let primitives = ["a", "b", "c"].map(|id| format!("<primitive id='{id}' class='ocf' provider='heartbeat' type='Dummy'/>"));
    let tag = |(id, members): (&str, &[&str])| {
        let members: String = members.iter().map(|member| format!("<obj_ref id='{member}'/>")).collect();
        format!("<tag id='{id}'>{members}</tag>")
    };
    let tags: [(&str, &[&str]); 4] = [("T", &["b", "c"]), ("U", &["T", "a"]), ("lost", &["a", "none"]), ("loop", &["a", "loop"])];
    let references: String = references.iter().map(|id| format!("<resource_ref id='{id}'/>")).collect();
    let text = format!(
        "<cib validate-with='pacemaker-4.0'><configuration><nodes><node id='1' uname='n'/></nodes><resources>{}</resources>\
         <constraints><rsc_location id='l' node='n' score='1'><resource_set id='s'>{references}</resource_set></rsc_location>\
         </constraints><tags>{}</tags></configuration></cib>",
        primitives.concat(),
        tags.map(tag).concat(),
    );
    let cib = Cib::parse(text).unwrap();
    let settings = Settings::default();
    let cluster = schedule(&cib, &settings).run.cluster;
    cluster.locations.iter().map(|(_, location)| cluster[location.resource].id.clone()).collect()
}

#[test]
fn tags_in_sets_may_hold_tags() {
    assert_eq!(located(&["U"]), ["b", "c", "a"]);
    assert_eq!(located(&["a", "T"]), ["a", "b", "c"]);
}

#[test]
fn a_set_with_an_unknown_member_ends_there() {
    assert!(located(&["lost"]).is_empty());
    assert_eq!(located(&["a", "lost", "b"]), ["a"]);
    assert_eq!(located(&["b", "loop"]), ["b"]);
}
