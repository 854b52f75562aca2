//! The page of a service: its cause, its scores and the drawing of its dependencies.

use pengine::crm_language::parse;
use pengine_control::{Change, ResourceChange};
use pengine_testing::browser::Page;
use pengine_testing::browser::steps::in_state;

use super::cluster::{CONFIGURATION, in_browser};
use super::failure::with_failing_service;

/// Three nodes without fencing, and what the text adds.
pub fn configuration(text: &str) -> String {
    parse(&format!("node 1: alice\nnode 2: bob\nnode 3: carol\nproperty stonith-enabled=false\n{text}")).unwrap().0.to_xml()
}

fn dummies(names: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    names.into_iter().map(|name| format!("primitive {} Dummy op monitor interval=10s\n", name.as_ref())).collect()
}

/// A shop with ties of each kind.
pub fn shop() -> String {
    let caches: Vec<String> = (1..=8).map(|number| format!("cache{number}")).collect();
    configuration(&format!(
        "{}{}group storage disk volume files
         colocation shop-with-db inf: shop db
         order db-then-shop Mandatory: db shop
         order storage-then-db Mandatory: storage db
         colocation shop-avoids-batch -100: shop batch
         order shop-then-caches Mandatory: shop ( {} )",
        dummies(["disk", "volume", "files", "db", "shop", "batch", "alone"]),
        dummies(&caches),
        caches.join(" ")
    ))
}

/// What the boxes of a drawing say.
async fn boxes(page: &Page, drawing: &str) -> Vec<String> {
    let script = format!("return [...document.querySelectorAll('svg.{drawing} title')].map((title) => title.textContent)");
    serde_json::from_value(page.script(&script).await).unwrap()
}

#[test]
fn a_failure_on_all_nodes_is_one_cause_with_a_remedy() {
    in_browser(&with_failing_service(), async |page, cluster| {
        cluster.enter(page).await;
        page.has("//*[@id='readiness']/*[contains(@class, 'badge')]").await;
        page.open(&cluster.url("/service/backup")).await;
        page.has("//*[@class='heading'][contains(., 'failed')]").await;
        page.has("//*[@class='cause'][contains(., 'the same happened on')]").await;
        let why = page.script("return document.getElementById('why').innerText").await;
        assert_eq!(why.as_str().unwrap().matches("/srv/backup is not mounted").count(), 1, "{why}");
        assert_eq!(page.count("//table[contains(@class, 'scores')]//td[.='-INFINITY']").await, 3);
        assert_eq!(page.count("//ul[@class='remedies']//button").await, 1);
        page.follow("//ul[@class='remedies']//button").await;
        page.has("//button[.='Apply']").await;
        page.shows("Clean up the failures of backup").await;
    });
}

#[test]
fn scores_are_a_table_with_their_parts() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("web-ip").await;
        page.has("//tr[@class='chosen'][th/a='alice'][contains(td[2], 'web-prefers-alice')]").await;
        page.has("//tr[th/a='bob'][td[1]='50']").await;
        page.has("//*[@class='cause'][contains(., 'alice')]").await;
    });
}

#[test]
fn the_drawing_shows_the_neighbourhood_and_leads_to_the_cause() {
    in_browser(&shop(), async |page, cluster| {
        cluster.enter(page).await;
        cluster.change(Change::Resource { resource: "disk".to_owned(), change: ResourceChange::Stop });
        page.has(&in_state("disk", "stopped")).await;
        page.press("shop").await;
        page.shows("and 3 more").await;
        let mut across = boxes(page, "across").await;
        assert_eq!(
            across[..3],
            [
                "shop: stopped; this resource",
                "db: stopped; same node, comes first, on the way to the cause",
                "storage: stopped; comes first, the cause"
            ]
        );
        assert!(across[3].starts_with("batch: running on ") && across[3].ends_with("; rather other node"), "{across:?}");
        assert_eq!(across[4..], [1, 2, 3, 4, 5].map(|number| format!("cache{number}: stopped; comes later")));
        let mut down = boxes(page, "down").await;
        across.sort();
        down.sort();
        assert_eq!(across, down);

        // The window has the width that the last test left.
        page.picture(1200, 800).await;
        page.follow("//*[@class='ties across']/*[@href='/service/storage']").await;
        page.has("//h1[.='storage']").await;
        assert!(boxes(page, "across").await.contains(&"disk: stopped; part 1 of 3, the cause".to_owned()));
        page.open(&cluster.url("/service/alone")).await;
        page.shows("It depends on no other resource").await;
    });
}

#[test]
fn a_cause_that_is_far_away_is_drawn_at_the_end_of_the_chain() {
    let members: Vec<String> = (1..=6).map(|number| format!("step{number}")).collect();
    in_browser(&configuration(&format!("{}group all {}", dummies(&members), members.join(" "))), async |page, cluster| {
        cluster.enter(page).await;
        cluster.change(Change::Resource { resource: "step1".to_owned(), change: ResourceChange::Stop });
        page.has(&in_state("step1", "stopped")).await;
        page.press("step6").await;
        page.has("//h1[.='step6']").await;
        let boxes = boxes(page, "across").await;
        assert!(boxes.contains(&"step1: stopped; at the end of the chain, the cause".to_owned()), "{boxes:?}");
    });
}
