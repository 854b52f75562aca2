//! The page with the load of the nodes.

use pengine_control::{Change, Lifetime, NodeChange};
use pengine_testing::browser::steps::{confirm, running};

use super::cluster::in_browser;
use super::service::configuration;

#[test]
fn a_node_that_returns_is_filled_on_request() {
    let text = "node 4: dave utilization memory=32\nnode 5: erin attributes standby=on utilization memory=32\n\
        property placement: placement-strategy=balanced\nrsc_defaults resource-stickiness=1 allow-migrate=true\n\
        primitive x Dummy utilization memory=8\nprimitive y Dummy utilization memory=8";
    in_browser(&configuration(text), async |page, cluster| {
        cluster.enter(page).await;
        page.has(&running("y", "dave")).await;
        let change = NodeChange::Attribute { name: "standby".to_owned(), value: None, lifetime: Lifetime::Forever };
        cluster.change(Change::Node { node: "erin".to_owned(), change });
        page.open(&cluster.url("/load")).await;
        page.has("//tr[th='dave'][contains(., '16 of 32 (50%)')]").await;
        page.fill("most_moves", "1.0").await;
        page.press("Rebalance …").await;
        page.shows("pengine resource rebalance --max-moves 1").await;
        page.shows("the cluster has chosen another node than dave for it").await;
        confirm(page).await;
        page.has(&running("x", "erin")).await;
    });
}
