//! No comment is lost when an old document is upgraded.

use super::tests::upgraded;

#[test]
fn comments_stay_where_elements_are_renamed_or_moved() {
    let user = "<acl_user id='a'><!-- 1 --><read id='r' xpath='/'/><!-- 2 --></acl_user><!-- 3 -->";
    let (xml, _) = upgraded("pacemaker-1.2", &format!("<acls><!-- 0 -->{user}</acls>"));
    let target = "<!-- 0 --><acl_target id='a'><!-- 2 --><role id='auto-a'/></acl_target>";
    let role = "<acl_role id='auto-a'><!-- 1 --><acl_permission id='r' kind='read' xpath='/'/></acl_role><!-- 3 -->";
    assert!(xml.replace('"', "'").contains(&format!("{target}{role}")), "{xml}");
}

#[test]
fn comments_of_a_split_location_are_before_the_first_part() {
    let rules = "<!-- 2 --><rule id='1'/><!-- 3 --><rule id='2'/><!-- 4 -->";
    let location = format!("<!-- 1 --><rsc_location id='l' rsc='r'>{rules}</rsc_location><!-- 5 -->");
    let (xml, _) = upgraded("pacemaker-3.0", &format!("<constraints>{location}</constraints>"));
    let part =
        |n, comment| format!("<rsc_location id='pcmk__3_10_upgrade-l-{n}' rsc='r'>{comment}<rule id='{n}'/></rsc_location>");
    let parts = format!("<!-- 1 --><!-- 4 -->{}{}<!-- 5 -->", part(1, "<!-- 2 -->"), part(2, "<!-- 3 -->"));
    assert!(xml.replace('"', "'").contains(&parts), "{xml}");
}

#[test]
fn comments_of_removed_elements_stay_in_their_place() {
    let pair =
        "<!-- 1 --><nvpair id='x' name='remove_after_stop' value='1'/><!-- 2 --><nvpair id='y' name='dc_deadtime' value='1'/>";
    let options = format!("<crm_config><cluster_property_set id='s'>{pair}<!-- 3 --></cluster_property_set></crm_config>");
    let inner = "<!-- 5 --><meta_attributes id='m'><!-- 6 --></meta_attributes><!-- 7 -->";
    let resources = format!("<!-- 4 --><primitive id='p' class='upstart' type='t'>{inner}</primitive><!-- 8 -->");
    let order = "<!-- 9 --><rsc_order id='o' first='p' then='p'/>";
    let rest = format!("<resources>{resources}</resources><constraints>{order}</constraints>");
    let (xml, _) = upgraded("pacemaker-2.0", &(options + &rest));
    let comments: Vec<&str> = xml.split("<!-- ").skip(1).filter_map(|rest| rest.split(' ').next()).collect();
    assert_eq!(comments, ["1", "2", "3", "4", "5", "6", "7", "8", "9"], "{xml}");
    assert!(xml.contains("<!-- 2 --><nvpair"), "{xml}");
}
