//! The console refuses what the command line refuses, and shows the same verdict.

use pengine_control::{Change, CibChange, NodeChange, ResourceChange};
use pengine_testing::browser::steps::{confirm, in_state, log_in, running};

use super::cluster::{CONFIGURATION, PASSWORD, in_browser};

fn of_resource(resource: &str, change: ResourceChange) -> Change {
    Change::Resource { resource: resource.to_owned(), change }
}

#[test]
fn the_editor_saves_no_invalid_value() {
    in_browser(CONFIGURATION, async |page, cluster| {
        let before = cluster.configuration();
        cluster.enter(page).await;
        page.press("Configuration").await;
        page.has("//textarea").await;
        let add = "const text = document.querySelector('textarea'); text.value += '\\nprimitive q Dummy meta target-role=stoped\\n'; \
                   text.dispatchEvent(new Event('input'))";
        page.script(add).await;
        page.press("Show the plan").await;
        page.has("//*[@role='alert'][contains(., 'stoped')]").await;
        page.has("//main[not(.//button[.='Apply'])]").await;
        assert_eq!(cluster.configuration(), before);
    });
}

#[test]
fn a_move_away_that_leaves_no_node_for_a_failover_is_a_problem() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.change(of_resource("web", ResourceChange::Ban { node: Some("carol".to_owned()) }));
        cluster.enter(page).await;
        page.open(&cluster.url("/service/web")).await;
        page.press("Move away").await;
        page.has("//*[@class='verdict notable'][starts-with(., 'Afterwards')][contains(., 'web')]").await;
        confirm(page).await;
        page.has(&running("web-server", "bob")).await;
        page.has("//ul[@class='problems']/li[@class='notable'][contains(., 'web')]").await;
    });
}

#[test]
fn a_node_in_standby_that_still_runs_a_service_is_a_problem() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        page.has(&in_state("web-server", "running")).await;
        cluster.change(of_resource("web-server", ResourceChange::Unmanage));
        cluster.change(Change::Node { node: "alice".to_owned(), change: NodeChange::Standby { on: true } });
        for resource in ["web-server", "web-ip"] {
            page.has(&format!("//ul[@class='problems']/li[a/@href='/service/{resource}'][contains(., 'alice')]")).await;
        }
    });
}

#[test]
fn a_reader_sees_no_password() {
    in_browser(CONFIGURATION, async |page, cluster| {
        let pairs = ["password", "monitor_password", "snmp_priv_passwd"]
            .map(|name| format!(r#"<nvpair id="{name}" name="{name}" value="example-word"/>"#));
        let xml = format!(r#"<create parent="web-ip-parameters">{}</create>"#, pairs.concat());
        cluster.change(Change::Cib(CibChange::Patch { xml, base: None }));
        cluster.user(&["add", "dora", "--read-only"]);
        page.open(&cluster.url("/edit")).await;
        log_in(page, "dora", PASSWORD).await;
        page.has("//main[contains(., 'snmp_priv_passwd')][not(contains(., 'example-word'))]").await;
    });
}
