//! The history: its timeline, and changes that are taken back.

use pengine_benches::{Kind, State, Synthetic};
use pengine_control::{Change, CibChange, NodeChange};
use pengine_testing::browser::steps::{confirm, running};
use pengine_testing::browser::{Page, with_browser};

use super::cluster::{CONFIGURATION, PASSWORD, in_browser};
use super::practice::Practice;
use crate::client::Console;

/// The button of the newest change whose entry has this text.
fn undo(text: &str) -> String {
    format!("(//ol[@class='edits']/li[contains(., '{text}')])[1]//button")
}

/// Where the timeline says that a service ran, in order.
async fn stretches(page: &Page, service: &str) -> Vec<String> {
    let script = format!(
        "const found = []; let at = [...document.querySelectorAll('#timeline dt')].find(name => name.textContent == '{service}');
         while ((at = at.nextElementSibling)?.tagName == 'DD') found.push(at.textContent.split(/ from | at /)[0]); return found"
    );
    serde_json::from_value(page.script(&script).await).unwrap()
}

#[test]
fn a_change_is_undone_with_its_plan_first() {
    with_browser(
        || Practice::new(None),
        async |page, practice| {
            practice.enter(page).await;
            page.has(&running("mail", "carol")).await;
            page.press("History").await;
            page.follow(&undo("admin added location mail-prefers-carol")).await;
            page.has("//h1[.='What will happen?']").await;
            page.shows("which added location mail-prefers-carol").await;
            confirm(page).await;
            page.has("//table[contains(@class, 'board')]").await;
            page.press("History").await;
            page.has("//ol[@class='edits']/li[1][contains(., 'removed location mail-prefers-carol')]").await;

            // The operator has put alice in standby, and then ended that.
            page.follow("(//ol[@class='edits']/li[contains(., 'operator')])[last()]//button").await;
            page.has("//*[@role='alert'][contains(., 'be undone, because change ')][contains(., 'alice')]").await;
            assert_eq!(page.count("//nav/a[starts-with(., 'Changes')]").await, 0);
        },
    );
}

#[test]
fn an_undo_keeps_later_changes_of_other_elements() {
    in_browser(CONFIGURATION, async |page, cluster| {
        for node in ["alice", "bob"] {
            cluster.change(Change::Node { node: node.to_owned(), change: NodeChange::Standby { on: true } });
        }
        cluster.enter(page).await;
        page.has(&running("web-server", "carol")).await;
        page.press("History").await;
        page.follow(&undo("changed node alice")).await;
        page.has("//table[contains(@class, 'plan')]//td[contains(., 'alice')]").await;
        assert_eq!(cluster.configuration().matches(r#"name="standby""#).count(), 2);
        confirm(page).await;
        page.has(&running("web-server", "alice")).await;
        assert_eq!(cluster.configuration().matches(r#"name="standby""#).count(), 1);
    });
}

#[test]
fn who_may_only_look_gets_no_button_and_no_secret() {
    in_browser(CONFIGURATION, async |page, cluster| {
        let device = r#"<primitive id="fence-2" class="stonith" type="fence_ipmilan"><instance_attributes id="fence-2-parameters">
            <nvpair id="fence-2-password" name="password" value="sesame"/></instance_attributes></primitive></resources>"#;
        let configuration = cluster.configuration().replace("</resources>", device);
        let xml = format!(r#"<cib validate-with="pacemaker-4.0">{configuration}</cib>"#);
        cluster.change(Change::Cib(CibChange::Replace { xml, base: None }));
        cluster.user(&["add", "guest", "--read-only"]);
        page.open(&cluster.url("/history")).await;
        pengine_testing::browser::steps::log_in(page, "guest", PASSWORD).await;
        page.shows("added primitive fence-2").await;
        assert_eq!(page.count("//main//button").await, 0);

        let console = &cluster.console;
        let cookies = console.log_in("guest", &PASSWORD.replace(' ', "+"), "/").cookies();
        let history = console.get("/history", &[&cookies]);
        assert!(history.body.contains("password=") && !history.body.contains("sesame"));
        let form = format!("token={}&number={}", history.field("token"), cluster.version().epoch);
        assert_eq!(console.ask("POST", "/history", &[&cookies], &form).status(), 403);
    });
}

#[test]
fn the_timeline_shows_where_services_ran_and_leads_to_the_entries() {
    with_browser(
        || Practice::new(None),
        async |page, practice| {
            practice.enter(page).await;
            page.press("History").await;
            page.has("//div[@class='timeline']").await;
            for headline in
                ["mail failed on bob", "bob was lost", "alice was put in standby", "admin added location mail-prefers-carol"]
            {
                page.follow(&format!("//ol[@class='history']//summary[strong='{headline}']")).await;
                page.has(&format!("//details[@open][summary/strong='{headline}']//a[starts-with(@href, '/history/')]")).await;
            }
            assert_eq!(stretches(page, "mail").await, ["on bob", "on carol", "failed"]);
            // In a narrower window, the oldest marks are scrolled out of view.
            page.picture(2000, 800).await;
            for (mark, text) in [("Failure of mail", "failed"), ("Fencing", "fence"), ("Change of the configuration", "operator")]
            {
                practice.open(page, "/history").await;
                page.follow(&format!("//*[@class='mark']/*[starts-with(@aria-label, '{mark}')]")).await;
                page.has("//h1[starts-with(., 'What the cluster planned')]").await;
                assert!(page.text().await.to_lowercase().contains(text), "{mark}");
            }
            practice.open(page, "/history").await;
            page.picture(390, 800).await;
            assert_eq!(page.script("return document.documentElement.scrollWidth <= innerWidth").await, true);
            page.picture(1200, 800).await;
        },
    );
}

/// A console without a daemon, which has these saved inputs.
fn with_inputs(inputs: &[String]) -> (Console, tempfile::TempDir) {
    let folder = tempfile::tempdir().unwrap();
    for (number, text) in inputs.iter().enumerate() {
        std::fs::write(folder.path().join(format!("pe-input-{number}")), text).unwrap();
    }
    (Console::start(folder.path(), &["--inputs", folder.path().to_str().unwrap()]), folder)
}

async fn open_history(page: &Page, console: &Console) {
    // The overview can't be shown without a daemon.
    let cookies = console.get(&console.link, &[]).cookies();
    page.open(&format!("http://{}/login", console.address)).await;
    page.script(&format!("document.cookie = '{}; path=/'", cookies.trim_start_matches("Cookie: "))).await;
    page.open(&format!("http://{}/history", console.address)).await;
}

#[test]
fn an_empty_history_says_what_will_be_there() {
    with_browser(
        || with_inputs(&[]),
        async |page, (console, _)| {
            open_history(page, console).await;
            page.shows("There is nothing to draw yet.").await;
            page.shows("The changes can't be shown").await;
        },
    );
}

#[test]
fn of_a_thousand_services_those_that_changed_come_first() {
    let cib = |state| Synthetic { kind: Kind::Primitives, nodes: 32, resources: 1000, state }.cib();
    // The first node is lost, and its services no longer run.
    let [warm, lost] = [State::Warm, State::Failover].map(cib);
    let later = |text: String, epoch| text.replace(" epoch=\"1\"", &format!(" epoch=\"{epoch}\""));
    let inputs = [
        warm,
        later(lost.clone(), 2),
        later(lost.replace("stonith-enabled\" value=\"true", "stonith-enabled\" value=\"false"), 3),
    ];
    with_browser(
        || with_inputs(&inputs),
        async |page, (console, _)| {
            open_history(page, console).await;
            page.shows("These are 25 of 100").await;
            page.has("//div[@class='timeline']/ul/li[.='r00032']").await;
            page.fill("service", "R0099").await;
            page.press("Filter").await;
            page.shows("Show all").await;
            assert_eq!(page.count("//div[@class='timeline']/ul/li").await, 10);
            page.fill("service", "nothing").await;
            page.press("Filter").await;
            page.shows("No resource has “nothing” in its name.").await;
        },
    );
}

#[test]
fn the_program_shows_the_history_of_a_practice_cluster() {
    let cluster = super::cluster::Cluster::new(CONFIGURATION);
    let text = super::forms::shell(&cluster, "pengine node standby alice --wait >/dev/null 2>&1; pengine history 2>&1");
    assert!(text.contains("standby") && !text.contains("warning"), "{text}");
}
