//! A cluster that can't be reached for a while.

use std::fs;

use super::cluster::{CONFIGURATION, in_browser};

#[test]
fn a_page_recovers_by_itself() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        let [socket, away] = ["socket", "away"].map(|name| cluster.folder().join(name));
        fs::rename(&socket, &away).unwrap();
        page.open(&cluster.url("/edit")).await;
        page.shows("This page tries again by itself.").await;
        fs::rename(&away, &socket).unwrap();
        page.has("//textarea").await;
        let complaints = page.complaints().await;
        assert!(complaints.iter().all(|complaint| complaint.contains("502")), "{complaints:?}");
    });
}
