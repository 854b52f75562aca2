//! The overview says how the nodes are, and what the failure of one would do.

use pengine_control::{Change, NodeChange, ResourceChange};
use pengine_testing::browser::steps::{log_in, log_out};

use super::cluster::{CONFIGURATION, PASSWORD, in_browser};

fn fate(service: &str, text: &str) -> String {
    format!("//tr[th/a='{service}']/td[contains(@class, 'fate')][.='{text}']")
}

#[test]
fn the_readiness_follows_the_cluster() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.has(&fate("web-server", "→ bob")).await;
        page.has("//tr[th/a='postgres']/td[starts-with(., '→ ')][small='if carol fails']").await;
        page.shows("What runs now survives the failure of any one node.").await;

        // Nothing moves, so only the answer changes.
        let ban = |node: &str| Change::Resource {
            resource: "web".to_owned(),
            change: ResourceChange::Ban { node: Some(node.to_owned()) },
        };
        cluster.change(ban("bob"));
        page.has(&fate("web-server", "→ carol")).await;
        cluster.change(ban("carol"));
        page.has(&fate("web-server", "would be down")).await;
        page.shows("The failure of one node could take down web-ip and web-server.").await;

        cluster.change(Change::Resource { resource: "web".to_owned(), change: ResourceChange::Stop });
        page.has(&fate("web-server", "")).await;
        page.shows("What runs now survives").await;
    });
}

#[test]
fn each_node_has_its_state_in_the_header() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.has("//thead//th[a='bob'][small='online']").await;
        cluster.change(Change::Node { node: "bob".to_owned(), change: NodeChange::Standby { on: true } });
        page.has("//thead//th[a='bob'][small='in standby']").await;
    });
}

#[test]
fn only_who_sees_the_whole_cluster_gets_the_readiness() {
    let options = r#"<crm_config><cluster_property_set id="options"><nvpair id="acl" name="enable-acl" value="true"/></cluster_property_set></crm_config>"#;
    let lists = r#"<acls>
        <acl_role id="all"><acl_permission id="read-all" kind="read" xpath="/cib"/></acl_role>
        <acl_role id="no-wish"><acl_permission id="deny-wish" kind="deny" reference="web-likes-bob"/></acl_role>
        <acl_target id="dora"><role id="all"/></acl_target>
        <acl_target id="emil"><role id="all"/><role id="no-wish"/></acl_target>
      </acls></configuration>"#;
    let configuration = CONFIGURATION.replace("<crm_config/>", options).replace("</configuration>", lists);
    in_browser(&configuration, async |page, cluster| {
        cluster.user(&["add", "dora", "--read-only"]);
        cluster.user(&["add", "emil", "--read-only"]);
        page.open(&cluster.url("/")).await;
        log_in(page, "dora", PASSWORD).await;
        page.has(&fate("web-server", "→ bob")).await;
        log_out(page).await;
        log_in(page, "emil", PASSWORD).await;
        page.shows("You see only a part of the cluster").await;
        page.has(&fate("web-server", "")).await;
    });
}
