//! Every page works without complaints of the browser.

use super::cluster::{CONFIGURATION, in_browser};
use super::failure::with_failing_service;

#[test]
fn no_page_makes_the_browser_complain() {
    in_browser(&with_failing_service(), async |page, cluster| {
        cluster.enter(page).await;
        for path in [
            "/",
            "/service/web",
            "/service/backup",
            "/service/database",
            "/node/alice",
            "/changes",
            "/create",
            "/create/recipe/fencing",
            "/create/agent?name=ocf:heartbeat:Dummy",
            "/what-if",
            "/what-if?node:alice=fails",
            "/history",
            "/edit",
            "/audit",
            "/manual/docs/SUMMARY.md",
        ] {
            page.open(&cluster.url(path)).await;
            page.has("//main//*[self::h1 or self::table]").await;
            assert_eq!(page.complaints().await, [""; 0], "{path}");
            let has_icons =
                "return [...document.querySelectorAll('use')].every(icon => document.querySelector(icon.href.baseVal))";
            assert_eq!(page.script(has_icons).await, true, "{path}");
        }
        page.open(&cluster.url("/what-if?service=web")).await;
        page.shows("'web' has several resources. Choose the one that fails: web-ip, web-server").await;
        page.open(&cluster.url("/audit")).await;
        page.press("Try every failure").await;
        page.has("//button[.='Try again']").await;
    });
}

#[test]
fn each_page_names_the_cluster() {
    let options = r#"<crm_config><cluster_property_set id="options"><nvpair id="name" name="cluster-name" value="west"/></cluster_property_set></crm_config>"#;
    in_browser(&CONFIGURATION.replace("<crm_config/>", options), async |page, cluster| {
        cluster.enter(page).await;
        // The console may have started before the cluster. Then it learns the name a moment later.
        while page.count("//header/strong").await == 0 {
            page.open(&cluster.url("/")).await;
        }
        for path in ["/", "/edit", "/create"] {
            page.open(&cluster.url(path)).await;
            page.has("//header/strong[.='west']").await;
            assert!(page.script("return document.title").await.as_str().unwrap().ends_with(" · west · pengine"));
        }
    });
}

/// The other tests rely on this, because the verdict above the table changes its height while the cluster works.
#[test]
fn a_link_is_followed_although_another_takes_its_place() {
    in_browser(CONFIGURATION, async |page, cluster| {
        cluster.enter(page).await;
        let shift = "const row = document.querySelector(`#board [href='/service/mail']`).closest('tr');
            const intruder = row.cloneNode(true);
            intruder.querySelector('a').outerHTML = `<a href='/service/web'>another resource</a>`;
            addEventListener('mousedown', () => row.before(intruder), {once: true});";
        page.script(shift).await;
        page.press("mail").await;
        assert_eq!(page.script("return location.pathname").await, "/service/mail");
    });
}
