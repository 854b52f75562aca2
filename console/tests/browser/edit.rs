//! The configuration as text.

use pengine_testing::browser::steps::{add_as_text, confirm, in_state, log_in, planned_start};

use super::cluster::{CONFIGURATION, PASSWORD, in_browser};

#[test]
fn errors_appear_while_somebody_types() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        add_as_text(page, "timer").await;
    });
}

#[test]
fn a_text_outlives_the_session() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.user(&["add", "dora"]);
        page.open(&cluster.url("/edit")).await;
        log_in(page, "dora", PASSWORD).await;
        page.has("//*[@id='editor']").await;
        let add = "const text = document.querySelector('textarea'); text.value += '\\nprimitive timer ocf:heartbeat:Dummy\\n'; \
                   text.dispatchEvent(new Event('input'))";
        cluster.user(&["remove", "dora"]);
        cluster.user(&["add", "dora"]);
        page.script(add).await;
        page.shows("Your session has ended.").await;
        page.press("Show the plan").await;
        log_in(page, "dora", PASSWORD).await;
        page.shows("This is the text that you began.").await;

        page.press("Overview").await;
        page.press("Configuration").await;
        page.shows("This is the text that you began.").await;
        page.press("Show the plan").await;
        page.has(&planned_start("timer")).await;
        page.press("Cancel").await;
        page.press("Configuration").await;
        page.has("//textarea[not(contains(., 'timer'))]").await;
        page.has("//*[@id='kept'][@hidden]").await;
        let complaints = page.complaints().await;
        assert!(complaints.len() == 1 && complaints[0].contains("401"), "{complaints:?}");
    });
}

#[test]
fn the_plan_says_that_a_removed_member_stops_after_those_that_need_it() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.has(&in_state("web-server", "running")).await;
        page.press("Configuration").await;
        page.has("//textarea").await;
        let remove = r"const text = document.querySelector('textarea');
                       text.value = text.value.replace(/^primitive web-ip (.*\\\n)*.*\n/m, '').replace('web web-ip ', 'web ');
                       text.dispatchEvent(new Event('input'))";
        page.script(remove).await;
        page.press("Show the plan").await;
        page.shows("This removes resources that are running: web-ip.").await;
        page.has("//tr[td[starts-with(., 'Stop web-ip on ')]][td[.='it is removed']]").await;
        page.has("//tr[td[starts-with(., 'Restart web-server on ')]][td[.='until the removal is done']]").await;
        page.shows("it needs a resource that is removed").await;
        confirm(page).await;
        page.has(&in_state("web-server", "running")).await;
        page.has("//main[not(contains(., 'web-ip'))]").await;
    });
}
