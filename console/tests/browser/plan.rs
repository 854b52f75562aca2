//! The page of a plan: its summary, its picture of the nodes, and its steps.

use pengine_testing::browser::Page;
use pengine_testing::browser::steps::{confirm, running};

use super::cluster::{CONFIGURATION, in_browser};

const STEPS: &str = "//table[contains(@class, 'plan')]/tbody/tr";

/// What the picture has on a node, `before` or `after`.
async fn drawn(page: &Page, node: &str, side: &str) -> Vec<String> {
    let script =
        format!("return [...document.querySelectorAll('.nodes [data-node={node}] .{side} li')].map(chip => chip.textContent)");
    serde_json::from_value(page.script(&script).await).unwrap()
}

fn primary(node: &str) -> String {
    format!("//tr[th/a='postgres']/td[@data-node='{node}' and @class='promoted' and not(@data-pending)]")
}

#[test]
fn a_switchover_is_one_step() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.has(&primary("carol")).await;
        page.press("postgres").await;
        page.press("Switch to bob").await;
        page.has("//*[@id='summary'][.='The primary of postgres moves from carol to bob.']").await;
        page.has(&format!("{STEPS}/td[.='Switch the primary of postgres from carol to bob']")).await;
        assert_eq!(page.count(STEPS).await, 1);
        for (node, side) in [("carol", "before"), ("bob", "after")] {
            assert!(drawn(page, node, side).await.contains(&"postgres primary".to_owned()), "{node}");
        }
        assert!(drawn(page, "carol", "after").await.contains(&"postgres down, needs repair".to_owned()));
        confirm(page).await;
        page.has(&primary("bob")).await;
    });
}

#[test]
fn the_standby_of_a_primary_empties_its_node() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.has(&primary("carol")).await;
        page.press("carol").await;
        page.press("Standby").await;
        page.has(&format!(
            "{STEPS}/td[starts-with(., 'Switch the primary of postgres from carol')][contains(., 'on carol stops')]"
        ))
        .await;
        assert_eq!(page.count(&format!("{STEPS}[td/a='postgres']")).await, 1);
        assert_eq!(drawn(page, "carol", "after").await, ["nothing"]);
    });
}

#[test]
fn a_requested_restart_gives_no_reason_of_the_scheduler() {
    // This agent starts a former primary again.
    in_browser(&CONFIGURATION.replace(r#"type="pgsql""#, r#"type="Stateful""#), async |page, cluster| {
        cluster.enter(page).await;
        page.has(&running("web-server", "alice")).await;
        page.press("web").await;
        page.press("Restart").await;
        page.has(&format!("{STEPS}[td[1]='Restart web-ip on alice'][td[3]='you asked for it']")).await;
        page.press("Cancel").await;
        page.press("database").await;
        page.press("Restart").await;
        page.has("//*[@id='summary'][contains(., 'postgres restarts')]").await;
        assert_eq!(page.count("//*[@class='after']//b[.='primary']").await, 1);
        page.press("Cancel").await;
        page.press("web").await;
        page.press("Move to bob").await;
        page.has("//*[@id='summary'][contains(., 'web moves from alice to bob')]").await;
        assert_eq!(page.count("//h2[.='Why it stays as it is']").await, 0);
    });
}

#[test]
fn a_failover_promises_no_time() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.has(&running("web-server", "alice")).await;
        page.press("alice").await;
        page.press("Fence").await;
        page.has(&format!("{STEPS}[td/a='web-server'][td[2]='until the failover is done']")).await;
        assert_eq!(drawn(page, "alice", "after").await, ["nothing"]);
    });
}
