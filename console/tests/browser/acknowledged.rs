//! A change that the console has accepted takes effect, or the user learns that it doesn't.

use pengine_testing::browser::Page;
use pengine_testing::browser::steps::{add_line, confirm, in_state, planned_start, running, send};

use super::cluster::{CONFIGURATION, Cluster, in_browser};
use super::forms::shell;
use super::service::configuration;

async fn go(page: &Page, links: &[&str]) {
    for link in links {
        page.press(link).await;
    }
}

async fn plan_primitive(page: &Page, name: &str) {
    add_line(page, &format!("primitive {name} ocf:heartbeat:Dummy")).await;
    page.press("Show the plan").await;
}

fn has(cluster: &Cluster, text: &str) -> bool {
    cluster.configuration().contains(text)
}

#[test]
fn a_plan_that_another_tab_has_ended_is_refused() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        for ending in ["Cancel", "Apply"] {
            go(page, &["Overview", "alice", "Standby"]).await;
            page.in_other_tab(async || {
                page.open(&cluster.url("/service/mail")).await;
                go(page, &["Stop", ending]).await;
            })
            .await;
            page.press("Apply").await;
            page.shows("Nothing was done, because that plan is out of date.").await;
            assert!(!has(cluster, "standby"));
        }
    });
}

#[test]
fn a_plan_that_another_tab_has_applied_is_neither_repeated_nor_cancelled() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        for (node, button) in [("alice", "Apply"), ("bob", "Cancel")] {
            go(page, &["Overview", node, "Standby"]).await;
            page.in_other_tab(async || {
                page.open(&cluster.url("/changes")).await;
                page.press("Apply").await;
            })
            .await;
            shell(cluster, &format!("pengine node online {node} --wait"));
            page.press(button).await;
            page.shows(&format!("already applied, so nothing more was done. Its changes were: Put {node} in standby.")).await;
            assert!(!has(cluster, r#"name="standby""#));
        }
    });
}

#[test]
fn a_text_that_was_edited_further_keeps_its_first_edit() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("Configuration").await;
        plan_primitive(page, "first").await;
        page.press("Edit the text further").await;
        plan_primitive(page, "second").await;
        page.has(&planned_start("second")).await;
        shell(cluster, "pengine property batch-limit=3");
        confirm(page).await;
        page.has(&in_state("second", "running")).await;
        assert!(has(cluster, r#"id="first""#) && has(cluster, "batch-limit"));
    });
}

#[test]
fn two_edits_in_one_form_are_both_made() {
    let text = "primitive job Dummy op monitor interval=10s timeout=20s";
    in_browser(&configuration(text), async |page, cluster| {
        cluster.enter(page).await;
        for (field, value) in [("timeout", "77s"), ("interval", "33s")] {
            page.open(&cluster.url("/forms/operations/job")).await;
            send(page, &[(&format!("{field}@job-monitor-10s"), value)]).await;
            page.press("Add more changes first").await;
        }
        page.open(&cluster.url("/changes")).await;
        shell(cluster, "pengine property batch-limit=3");
        confirm(page).await;
        assert!(has(cluster, r#"timeout="77s""#) && has(cluster, r#"interval="33s""#), "{}", cluster.configuration());
    });
}

#[test]
fn an_undo_follows_its_resource_into_a_group_or_is_refused() {
    in_browser(&configuration("primitive job Dummy params fake=old"), async |page, cluster| {
        shell(
            cluster,
            "pengine configure set job.fake=new; pengine configure primitive extra Dummy; pengine configure group both job extra --wait",
        );
        let undo = |words: &str| format!("//ol[@class='edits']/li[contains(., '{words}')]//button");
        cluster.enter(page).await;
        page.press("History").await;
        page.follow(&undo("changed primitive job")).await;
        confirm(page).await;
        assert!(has(cluster, r#"value="old""#) && has(cluster, r#"id="both""#), "{}", cluster.configuration());

        page.press("History").await;
        page.follow(&undo("added primitive extra")).await;
        page.has("//*[@role='alert'][contains(., 'be undone, because change ')][contains(., 'changed extra again')]").await;
    });
}

#[test]
fn after_back_the_editor_sends_the_text_that_it_shows() {
    in_browser(&configuration("primitive job Dummy"), async |page, cluster| {
        cluster.enter(page).await;
        page.press("Configuration").await;
        plan_primitive(page, "first").await;
        page.has(&planned_start("first")).await;
        page.back().await;
        page.has("//*[@id='editor']").await;
        let shown = "return document.getElementById('editor').shadowRoot.querySelector('.cm-content').textContent";
        assert!(page.script(shown).await.as_str().unwrap().contains("primitive first"));
        plan_primitive(page, "second").await;
        page.has(&planned_start("first")).await;
        page.has(&planned_start("second")).await;
    });
}

#[test]
fn an_earlier_text_keeps_what_was_collected_since() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("Configuration").await;
        add_line(page, "primitive timer ocf:heartbeat:Dummy").await;
        go(page, &["Overview", "mail", "Stop", "Add more changes first", "Configuration", "Show the plan"]).await;
        page.shows("have changed since you began this text").await;
        page.press("Show the plan").await;
        confirm(page).await;
        page.has(&in_state("timer", "running")).await;
        page.has(&in_state("mail", "stopped")).await;
    });
}

#[test]
fn an_earlier_text_does_not_revive_what_was_cancelled() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        go(page, &["mail", "Stop", "Add more changes first", "Configuration"]).await;
        add_line(page, "primitive timer ocf:heartbeat:Dummy").await;
        go(page, &["Changes (1)", "Cancel", "Configuration", "Show the plan"]).await;
        page.shows("have changed since you began this text").await;
        page.press("Show the plan").await;
        confirm(page).await;
        page.has(&in_state("timer", "running")).await;
        assert!(!has(cluster, "Stopped"), "{}", cluster.configuration());
    });
}

#[test]
fn a_rebalance_is_refused_if_the_load_has_become_even() {
    let text = "node 4: dave utilization memory=32\nnode 5: erin attributes standby=on utilization memory=32\n\
        property placement: placement-strategy=balanced\nrsc_defaults resource-stickiness=1 allow-migrate=true\n\
        primitive x Dummy utilization memory=8\nprimitive y Dummy utilization memory=8";
    in_browser(&configuration(text), async |page, cluster| {
        shell(cluster, "pengine node online erin --wait");
        cluster.enter(page).await;
        page.open(&cluster.url("/load")).await;
        page.press("Rebalance …").await;
        shell(cluster, "pengine resource move y erin --wait; pengine resource clear y --wait");
        page.press("Apply").await;
        page.shows("The migrations of the rebalance were chosen for another load").await;
        assert_eq!(page.count("//button[.='Apply']").await, 0);
        page.press("Cancel").await;
        page.has(&running("x", "dave")).await;
        page.has(&running("y", "erin")).await;
    });
}

#[test]
fn a_replaced_change_is_named_and_can_be_kept() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        go(page, &["mail", "Stop", "Configuration"]).await;
        plan_primitive(page, "timer").await;
        page.shows("so this will not be done: “Stop mail”").await;
        page.press("Keep both").await;
        confirm(page).await;
        page.has(&in_state("timer", "running")).await;
        page.has(&in_state("mail", "stopped")).await;
    });
}
