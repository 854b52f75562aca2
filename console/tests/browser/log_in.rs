//! Logging in and out.

use pengine_testing::browser::steps::{log_in, log_out, running};

use super::cluster::{CONFIGURATION, PASSWORD, in_browser};

#[test]
fn a_user_logs_in_and_out() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.user(&["add", "dora"]);
        page.open(&cluster.url("/")).await;
        log_in(page, "dora", "wrong").await;
        page.shows("The name or the password is wrong.").await;
        let complaints = page.complaints().await;
        assert!(complaints.len() == 1 && complaints[0].contains("401"), "{complaints:?}");

        log_in(page, "dora", PASSWORD).await;
        page.has(&running("web-server", "alice")).await;
        log_out(page).await;
        page.open(&cluster.url("/")).await;
        page.has("//input[@name='password']").await;
    });
}

#[test]
fn after_the_end_of_a_session_the_wanted_page_appears() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.user(&["add", "dora"]);
        page.open(&cluster.url("/node/bob")).await;
        log_in(page, "dora", PASSWORD).await;
        page.has("//h1[.='bob']").await;

        cluster.user(&["remove", "dora"]);
        cluster.user(&["add", "dora"]);
        page.press("Create").await;
        log_in(page, "dora", PASSWORD).await;
        page.has("//h1[.='Create a resource']").await;
    });
}
