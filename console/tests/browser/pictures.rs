//! Pictures for the manual. This makes them again, with the program pngquant, which makes them small:
//!
//!     cargo test -p pengine-console --test console -- --ignored pictures

use std::fs;
use std::path::Path;
use std::process::Command;

use pengine_testing::browser::steps::{confirm, in_state};
use pengine_testing::browser::{Page, with_browser};

use super::cluster::{Cluster, in_browser};
use super::failure::with_failing_service;
use super::large;
use super::practice::Practice;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/console");
/// In pixels.
const WIDTH: u64 = 1280;
const MOST_HEIGHT: u64 = 860;

async fn take(page: &Page, name: &str) {
    fs::create_dir_all(FOLDER).unwrap();
    let path = Path::new(FOLDER).join(format!("{name}.png"));
    fs::write(&path, page.picture(WIDTH, MOST_HEIGHT).await).unwrap();
    let status = Command::new("pngquant").args(["--force", "--strip", "--ext=.png", "64"]).arg(&path).status().unwrap();
    assert!(status.success());
}

#[test]
#[ignore = "makes the pictures of the manual"]
fn pictures() {
    in_browser(&with_failing_service(), async |page, cluster: &Cluster| {
        cluster.enter(page).await;
        page.has(&in_state("backup", "failed")).await;

        page.open(&cluster.url("/service/backup")).await;
        page.has("//h1[.='backup']").await;
        // Only practice clusters have these parameters.
        page.script("document.querySelector('form[action$=parameters]').parentElement.remove()").await;
        take(page, "failed-service").await;

        page.open(&cluster.url("/create")).await;
        page.has("//a[@class='choice']").await;
        take(page, "create").await;

        page.open(&cluster.url("/audit")).await;
        page.press("Try every failure").await;
        page.has("//button[.='Try again']").await;
        take(page, "every-failure").await;
    });
}

#[test]
#[ignore = "makes the pictures of the manual"]
fn pictures_of_a_cluster_with_a_past() {
    with_browser(
        || Practice::new(None),
        async |page, practice| {
            practice.enter(page).await;
            page.has("//*[@id='readiness']/*[contains(@class, 'badge')]").await;
            take(page, "overview").await;

            page.press("History").await;
            page.has("//div[@class='timeline']").await;
            take(page, "history").await;

            // With the primary on alice, the plan has a switchover as well as moves.
            practice.open(page, "/service/database").await;
            page.press("Switch to alice").await;
            confirm(page).await;
            page.has("//td[@data-node='alice' and @class='promoted' and not(@data-pending)]").await;
            page.has("//*[@id='readiness']/*[contains(@class, 'badge')]").await;
            page.press("alice").await;
            page.press("Standby").await;
            page.has("//table[contains(@class, 'plan')]").await;
            take(page, "plan").await;
        },
    );
}

#[test]
#[ignore = "makes the pictures of the manual"]
fn pictures_of_a_large_cluster() {
    const MACHINES: usize = 298;
    with_browser(
        || Practice::new(Some(&large::configuration(16, MACHINES))),
        async |page, practice| {
            practice.enter(page).await;
            large::wait_for_start(page, MACHINES).await;
            // While a debug build probes all these resources, it may answer too late for a page. The page then loads itself again.
            page.complaints().await;
            page.has("//*[@id='readiness']/*[contains(@class, 'badge')]").await;
            take(page, "large-cluster").await;

            page.press("node02").await;
            page.press("Standby").await;
            page.has("//*[@id='rebalancing']").await;
            // The buttons would cover a part of this section.
            page.script(
                "const commands = document.getElementById('commands'); commands.previousSibling.remove(); commands.remove()",
            )
            .await;
            take(page, "large-plan").await;
        },
    );
}
