//! Forms that don't come from a page of the console.

use super::cluster::{CONFIGURATION, in_browser};

#[test]
fn forms_without_the_right_token_do_nothing() {
    in_browser(CONFIGURATION, async |page, cluster| {
        let before = cluster.configuration();
        cluster.enter(page).await;
        for forge in ["field.value = 'wrong'", "field.value = ''", "field.remove()"] {
            page.open(&cluster.url("/node/alice")).await;
            page.script(&format!("document.querySelectorAll('main [name=token]').forEach((field) => {{ {forge} }})")).await;
            page.press("Standby").await;
            page.shows("This form is out of date, or comes from another website.").await;
            let complaints = page.complaints().await;
            assert!(complaints.len() == 1 && complaints[0].contains("403"), "{forge}: {complaints:?}");
        }
        page.open(&cluster.url("/changes")).await;
        page.shows("No change is waiting.").await;
        assert_eq!(cluster.configuration(), before);
    });
}
