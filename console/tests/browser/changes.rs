//! Changes of nodes and services: first the plan, then the change.

use pengine_control::{Change, Lifetime, NodeChange, ResourceChange};
use pengine_testing::browser::steps::{confirm, in_state, running, start, stop};

use super::cluster::{CONFIGURATION, in_browser};

#[test]
fn a_node_goes_into_standby() {
    in_browser(CONFIGURATION, async |page, cluster| {
        let before = cluster.configuration();
        cluster.enter(page).await;
        page.has(&running("web-server", "alice")).await;

        let plan = async || {
            page.press("alice").await;
            page.press("Standby").await;
            page.shows("Put alice in standby").await;
            for service in ["web-ip", "web-server"] {
                page.has(&format!("//table[contains(@class, 'plan')]//td[.='Move {service} from alice to bob']")).await;
            }
            page.has("//table[contains(@class, 'plan')]//tr[td[.='Stop postgres on alice']]/td[.='alice is in standby']").await;
        };
        plan().await;
        page.press("Cancel").await;
        page.has(&running("web-server", "alice")).await;
        assert_eq!(cluster.configuration(), before);

        plan().await;
        confirm(page).await;
        page.has("//table[contains(@class, 'board')]").await;
        page.script("document.body.dataset.same = 'yes'").await;
        page.has(&running("web-ip", "bob")).await;
        page.has(&running("web-server", "bob")).await;
        page.has("//th[a='alice'][small='in standby']").await;
        page.has("//body[@data-same]").await;
    });
}

#[test]
fn a_service_is_stopped_and_started() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        stop(page, "mail").await;
        start(page, "mail").await;
    });
}

#[test]
fn an_impossible_move_says_why() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("alice").await;
        page.press("Standby").await;
        confirm(page).await;
        page.has("//th[a='alice'][small='in standby']").await;

        page.press("mail").await;
        page.press("Move to alice").await;
        page.shows("Move mail to alice").await;
        page.has("//section[h2='Why it stays as it is'][contains(., 'standby')]").await;
    });
}

#[test]
fn a_group_is_deleted_with_its_parts() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("web").await;
        page.press("Stop").await;
        confirm(page).await;
        page.has(&in_state("web-ip", "stopped")).await;
        page.has(&in_state("web-server", "stopped")).await;
        page.press("web").await;
        page.press("Delete").await;
        page.shows("Delete web, and with it ").await;
        confirm(page).await;
        page.has("//table[contains(@class, 'board')][not(.//a='web-ip')]").await;
        assert!(!cluster.configuration().contains("web-server"));
    });
}

#[test]
fn a_plan_names_the_services_that_stay_on_a_node() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("mail").await;
        page.press("Unmanage").await;
        confirm(page).await;
        page.has("//th[a='mail'][small='unmanaged']").await;
        page.press("bob").await;
        page.press("Standby").await;
        page.shows("or stop them yourself: mail").await;
    });
}

#[test]
fn a_plan_says_that_a_cluster_without_fence_device_does_nothing() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        stop(page, "fence-rack").await;
        page.press("fence-rack").await;
        page.press("Delete").await;
        page.has("//ul[@class='findings']/li").await;
        page.shows("the cluster does nothing at all").await;
        confirm(page).await;
        page.press("alice").await;
        page.press("Standby").await;
        page.shows("the cluster does nothing at all").await;
        page.open(&cluster.url("/what-if?node:alice=fails")).await;
        page.shows("alice can't be fenced, so its resources don't fail over. web stops").await;
    });
}

#[test]
fn an_expectation_gets_its_answer() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.open(&cluster.url("/what-if?expect=web+on+bob")).await;
        page.shows("'web on bob' doesn't hold").await;
        page.shows("the expectation").await;
        page.open(&cluster.url("/what-if?node:alice=fails&expect=web+on+bob")).await;
        page.shows("'web on bob' holds").await;
        page.open(&cluster.url("/what-if?expect=web+on+nobody")).await;
        page.shows("in the expectation 'web on nobody'").await;
    });
}

#[test]
fn fencing_stands_out_in_a_plan() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("bob").await;
        page.press("Fence").await;
        page.shows("bob is cut off at once").await;
        page.press("Add more changes first").await;
        page.press("alice").await;
        page.press("Fence").await;
        page.shows("The cluster has no quorum").await;
    });
}

#[test]
fn an_impossible_change_does_not_block_the_others() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("mail").await;
        page.press("Stop").await;
        page.press("Add more changes first").await;
        page.press("database").await;
        // The choice of a node for a clone is needed.
        page.script("document.querySelector('button[value=ban]').form.node.required = false").await;
        page.press("Ban").await;
        page.shows("“Ban database from its present node” can't be done, so it was not added").await;
        page.has("//td[.='Stop mail on bob']").await;
        assert_eq!(page.complaints().await.len(), 1);
    });
}

#[test]
fn each_collected_change_can_be_taken_out() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("mail").await;
        page.press("Stop").await;
        page.press("Add more changes first").await;
        page.has("//table[contains(@class, 'board')]").await;
        page.open(&cluster.url("/create/recipe/address")).await;
        page.fill("id", "shop").await;
        page.fill("ip", "192.0.2.40").await;
        page.press("Show the plan").await;
        page.has("//td[.='Stop mail on bob']").await;
        page.follow("//button[@aria-label='Take out: Stop mail']").await;
        page.has("//table[contains(@class, 'plan')][not(.//a='mail')]//td[starts-with(., 'Start shop on ')][not(a)]").await;
        confirm(page).await;
        page.has(&in_state("shop", "running")).await;
        page.has(&running("mail", "bob")).await;
    });
}

#[test]
fn a_change_that_leaves_the_plan_as_it_is_does_not_hold_it_up() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("alice").await;
        page.press("Standby").await;
        page.has("//td[.='Move web-ip from alice to bob']").await;
        let rack = NodeChange::Attribute { name: "rack".to_owned(), value: Some("7".to_owned()), lifetime: Lifetime::Forever };
        cluster.change(Change::Node { node: "carol".to_owned(), change: rack });
        let before = cluster.version();
        page.press("Apply").await;
        assert_eq!(cluster.version().epoch, before.epoch + 1);
    });
}

#[test]
fn a_plan_is_shown_again_if_the_state_has_changed() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.press("alice").await;
        page.press("Standby").await;
        page.has("//td[.='Move web-ip from alice to bob']").await;
        let resting =
            NodeChange::Attribute { name: "standby".to_owned(), value: Some("on".to_owned()), lifetime: Lifetime::Reboot };
        cluster.change(Change::Node { node: "bob".to_owned(), change: resting });
        page.press("Apply").await;
        page.shows("The cluster has changed since you saw the plan, so nothing was done.").await;
        page.has("//td[.='Move web-ip from alice to carol']").await;
    });
}

#[test]
fn the_buttons_that_end_a_ban_mean_the_whole_name() {
    const SERVICE: &str = "sign-on-portal";
    in_browser(&CONFIGURATION.replace("mail", SERVICE), async |page, cluster| {
        for node in ["alice", "bob", "carol"] {
            let change = ResourceChange::Ban { node: Some(node.to_owned()) };
            cluster.change(Change::Resource { resource: SERVICE.to_owned(), change });
        }
        cluster.enter(page).await;
        page.has("//button[.='Clear the moves and bans of sign-on-portal …']").await;
        page.press("Why?").await;
        page.press("Clear the moves and bans of sign-on-portal on alice …").await;
        confirm(page).await;
        page.has(&running(SERVICE, "alice")).await;
    });
}
