//! Small and large clusters.

use std::fmt::Write as _;

/// A cluster of two nodes with this number of new resources.
pub fn cib(resources: usize) -> String {
    let mut list = String::new();
    for number in 0..resources {
        write!(list, "<primitive id=\"r{number}\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"/>").unwrap();
    }
    format!(
        "<cib validate-with=\"pacemaker-3.0\" crm_feature_set=\"3.16.1\" admin_epoch=\"0\" epoch=\"1\" num_updates=\"0\" have-quorum=\"1\" \
         dc-uuid=\"1\"><configuration><crm_config>\
         <cluster_property_set id=\"o\"><nvpair id=\"f\" name=\"stonith-enabled\" value=\"false\"/></cluster_property_set></crm_config>\
         <nodes><node id=\"1\" uname=\"n1\"/><node id=\"2\" uname=\"n2\"/></nodes><resources>{list}</resources><constraints/>\
         </configuration><status>{}{}</status></cib>",
        node_state(1),
        node_state(2)
    )
}

fn node_state(id: u32) -> String {
    format!(
        "<node_state id=\"{id}\" uname=\"n{id}\" in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\">\
         <lrm id=\"{id}\"><lrm_resources/></lrm></node_state>"
    )
}
