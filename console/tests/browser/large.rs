//! A cluster with too many nodes and resources for one table.

use pengine_testing::browser::{Page, with_browser};

use super::practice::Practice;

const HEAD: &str = "primitive fence-rack stonith:fence_ipmilan params ip=192.0.2.200 pcmk_host_check=none op monitor interval=60s
primitive backup ocf:heartbeat:Dummy params practice-fails=start practice-reason=\"The directory /srv/backup is not mounted\"
location backup-host backup rule -inf: #uname ne node01
property cluster-name=datacenter
rsc_defaults resource-stickiness=0
op_defaults timeout=60s";

/// Nodes from `node01` on, and virtual machines without stickiness. The resource `backup` can't start.
pub fn configuration(nodes: usize, machines: usize) -> String {
    let nodes = (1..=nodes).map(|number| format!("node node{number:02}"));
    let machines = (1..=machines).map(|number| format!("primitive vm{number:03} ocf:heartbeat:Dummy op monitor interval=10min"));
    nodes.chain([HEAD.to_owned()]).chain(machines).collect::<Vec<_>>().join("\n")
}

/// Waits until the machines run, and `backup` has failed.
pub async fn wait_for_start(page: &Page, machines: usize) {
    page.has(&format!("//*[@id='digest']//*[.='{} running']", machines + 1)).await;
    page.has("//table[@id='attention']//tr[th/a='backup' and @data-state='failed']").await;
}

async fn visible_rows(page: &Page) -> u64 {
    let script = "return [...document.querySelectorAll('#board tr[data-state]')].filter(row => row.checkVisibility()).length";
    page.script(script).await.as_u64().unwrap()
}

#[test]
fn the_overview_folds_what_is_well_and_the_plan_gives_each_reason_once() {
    with_browser(
        || Practice::new(Some(&configuration(10, 50))),
        async |page, practice| {
            practice.enter(page).await;
            wait_for_start(page, 50).await;
            assert_eq!(page.count("//ul[@class='machines']/li/a").await, 10);
            assert_eq!(page.count("//table[@id='attention']/tbody/tr").await, 1);
            assert_eq!(visible_rows(page).await, 0);
            page.fill("text", "vm007").await;
            assert_eq!(visible_rows(page).await, 1);

            page.press("node02").await;
            page.press("Standby").await;
            page.has("//*[@id='rebalancing'][contains(., 'resources move only to balance the load')]/a[@href='/forms/defaults']")
                .await;
            assert_eq!(page.count("//*[@id='reasons']/details").await, 2);
            page.has("//*[@id='reasons']//summary[contains(., 'node02 is in standby')]").await;
            page.has("//*[@id='reasons']//summary[contains(., 'without stickiness')]").await;
        },
    );
}
