//! Pages that must not look better than the cluster is, or hide what matters.

use pengine_testing::browser::steps::{add_line, confirm, running, send};
use pengine_testing::browser::{Page, with_browser};

use super::forms::shell_at;
use super::practice::{Practice, press_for};

const CLUSTER: &str = "node n1\nnode n2\nnode n3
    primitive power stonith:fence_x pcmk_host_list=n1,n2,n3,far
    primitive far ocf:pacemaker:remote server=192.0.2.77 op monitor interval=10s
    primitive app Dummy op monitor interval=10s
    location app-far app rule -inf: #uname ne far
    primitive strict Dummy op monitor interval=30s on-fail=stop
    primitive unwatched Dummy
    primitive twice Dummy op monitor interval=5s on-fail=ignore op monitor interval=20s
    primitive web Dummy op monitor interval=20s
    primitive db Stateful op monitor interval=10s role=Promoted on-fail=fence op monitor interval=11s role=Unpromoted
    clone dbs db meta promotable=true
    location home dbs role=Promoted 100: n2
    location not-far dbs -inf: far
    location at-n3 web 100: n3
    rsc_defaults resource-stickiness=10";

fn in_practice(test: impl AsyncFnOnce(&Page, &Practice)) {
    with_browser(
        || Practice::new(Some(CLUSTER)),
        async |page, practice| {
            practice.enter(page).await;
            page.has(&running("web", "n3")).await;
            test(page, practice).await;
        },
    );
}

#[test]
fn what_if_fails_a_resource_through_its_own_monitor() {
    in_practice(async |page, practice| {
        for (query, words) in [
            ("node:far=fails", "far is fenced"),
            ("service=strict", "strict stops, and stays down"),
            ("service=unwatched", "for healthy, and not recover it"),
            ("service=twice", "twice restarts"),
            ("service=db", "n2 is fenced"),
            ("service=db+on+n1", "db restarts on n1"),
            ("service=web+on+n1", "'web' doesn't run on n1"),
        ] {
            practice.open(page, &format!("/what-if?{query}")).await;
            page.shows(words).await;
        }
    });
}

#[test]
fn what_if_knows_maintenance_and_the_sbd_of_a_remote_node() {
    let text =
        CLUSTER.replace("fence_x", "fence_sbd") + "\nprimitive resting Dummy meta maintenance=false op monitor interval=10s";
    with_browser(
        || Practice::new(Some(&text)),
        async |page, practice| {
            practice.enter(page).await;
            let run = |command| shell_at(&practice.socket(), command);
            run("pengine resource start resting --wait; pengine resource maintenance resting on --wait");
            assert!(run("pengine explain -L --resource-fail resting").contains("for healthy"));
            let loss = run("pengine explain -L --node-fail far");
            assert!(!loss.contains("far is fenced"), "{loss}");
        },
    );
}

#[test]
fn a_crash_comes_first_on_the_page_of_its_resource() {
    in_practice(async |page, practice| {
        practice.open(page, "/service/web").await;
        page.in_other_tab(async || {
            practice.open(page, "/practice").await;
            page.select("//option[.='web on n3']").await;
            page.press("Crash it once").await;
            page.shows("web failed earlier and is running again.").await;
        })
        .await;
        page.has("//*[@id='stale'][not(@hidden)]").await;
        page.press("Load it again").await;
        page.has("//div[@class='cause'][contains(., 'The monitor of web failed')]").await;
        page.has("//button[@class='main'][.='Clean up']").await;
    });
}

#[test]
fn a_node_in_standby_and_in_maintenance_shows_both() {
    in_practice(async |page, practice| {
        for button in ["Standby", "Maintenance"] {
            practice.open(page, "/node/n1").await;
            page.press(button).await;
            confirm(page).await;
        }
        practice.open(page, "/node/n1").await;
        page.shows("in standby and in maintenance").await;
        page.has("//button[.='End maintenance']").await;
    });
}

#[test]
fn an_audit_of_another_configuration_is_not_shown() {
    in_practice(async |page, practice| {
        practice.open(page, "/audit").await;
        page.press("Try every failure").await;
        page.has("//tr[th='far']/td[@data-node='if far fails'][contains(., 'stops')]").await;
        practice.open(page, "/service/web").await;
        page.select("//summary[contains(., 'Move')]").await;
        page.press("Move to n1").await;
        confirm(page).await;
        page.has("//ul[@class='notes']//button[starts-with(., 'Clear the moves and bans of web')]").await;
        practice.open(page, "/audit").await;
        page.shows("that result no longer holds").await;
    });
}

#[test]
fn a_typo_in_a_value_has_its_line() {
    in_practice(async |page, practice| {
        practice.open(page, "/edit").await;
        add_line(page, "primitive late ocf:heartbeat:Dummy op monitor interval=10s timeout=6Os").await;
        page.has("//ul[@class='findings']/li[@data-line][starts-with(., 'Line ')][contains(., '6Os')]").await;
    });
}

#[test]
fn a_recipe_refuses_a_harmful_mount() {
    in_practice(async |page, practice| {
        for (field, value, words) in
            [("pgdata", "/var/lib/db", "DRBD would not copy"), ("directory", "/", "is not a mount point")]
        {
            practice.open(page, "/create/recipe/database").await;
            send(page, &[("id", "shop"), ("ip", "192.0.2.11"), (field, value)]).await;
            page.shows(words).await;
        }
    });
}

#[test]
fn an_outage_that_ends_with_the_return_of_a_node_has_its_length() {
    in_practice(async |page, practice| {
        shell_at(&practice.socket(), "pengine configure location only-n3 web rule -inf: '#uname' ne n3 --wait");
        press_for(page, "Cut the power: n3").await;
        page.shows("web is down.").await;
        press_for(page, "Switch it on: n3").await;
        page.has(&running("web", "n3")).await;
        let history = shell_at(&practice.socket(), "pengine resource start web --wait; pengine history 2>&1");
        assert!(!history.contains("warning"), "{history}");
        assert!(history.contains("Recovery: ") && history.contains("web was back on n3"), "{history}");
    });
}

#[test]
fn nobody_restarts_an_unmanaged_resource() {
    in_practice(async |page, practice| {
        shell_at(&practice.socket(), "pengine resource unmanage web --wait");
        practice.open(page, "/practice").await;
        page.select("//option[.='web on n3']").await;
        page.press("Crash it once").await;
        page.shows("web is down.").await;
        practice.open(page, "/service/web").await;
        page.has("//*[@id='why'][contains(., 'The monitor of web failed')][not(contains(., 'on-fail=restart'))]").await;
    });
}

#[test]
fn a_remote_node_that_is_fenced_for_its_connection_comes_back() {
    in_practice(async |page, practice| {
        practice.open(page, "/practice").await;
        page.select("//option[starts-with(., 'far on ')]").await;
        page.press("Crash it once").await;
        page.shows("far was fenced").await;
        page.has(&running("app", "far")).await;
    });
}
