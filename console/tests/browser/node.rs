//! The page of a node.

use pengine_testing::browser::steps::running;

use super::cluster::in_browser;
use super::service::configuration;

#[test]
fn a_node_shows_what_it_has() {
    let text =
        "node 4: dave attributes site=north password=sesame utilization cpu=8\nprimitive web Dummy\nlocation home web inf: dave";
    in_browser(&configuration(text), async |page, cluster| {
        cluster.enter(page).await;
        page.has(&running("web", "dave")).await;
        page.press("dave").await;
        page.has("//ul[@class='tiles']/li[a='web']").await;
        page.has("//*[@id='attributes'][not(contains(., 'sesame'))]//div[dt='site'][dd='north']").await;
        page.has("//*[@id='capacities']//div[dt='cpu'][dd='8']").await;
        page.has("//*[@id='devices'][contains(., 'No device can fence this node.')]").await;
        page.has("//button[@class='destructive'][.='Fence']").await;
    });
}
