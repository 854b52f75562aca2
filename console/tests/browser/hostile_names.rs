//! Names and messages that look like HTML are only text.

use super::cluster::{CONFIGURATION, in_browser};

const SCRIPT: &str = "<script>document.title='ran'</script>";
const IMAGE: &str = "\"><img src=x onerror=alert(1)>";

fn escaped(text: &str) -> String {
    text.replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

#[test]
fn names_and_messages_are_only_text() {
    let service = format!(
        r#"<primitive id="{name}" class="ocf" provider="heartbeat" type="Dummy">
             <instance_attributes id="parameters">
               <nvpair id="fails" name="practice-fails" value="start"/>
               <nvpair id="reason" name="practice-reason" value="{reason}"/>
             </instance_attributes>
           </primitive></resources>"#,
        name = escaped(SCRIPT),
        reason = escaped(IMAGE)
    );
    let node = format!(r#"<node id="4" uname="{}"/></nodes>"#, escaped(IMAGE));
    let configuration = CONFIGURATION.replace("</resources>", &service).replace("</nodes>", &node);
    in_browser(&configuration, async |page, cluster| {
        cluster.enter(page).await;
        let is_harmless = async || {
            assert_eq!(page.count("//img | //body//script").await, 0);
            assert_ne!(page.script("return document.title").await, "ran");
        };
        page.shows(SCRIPT).await;
        page.shows(IMAGE).await;
        is_harmless().await;

        page.press("Why?").await;
        page.shows(SCRIPT).await;
        page.shows(IMAGE).await;
        is_harmless().await;

        page.press("Clean up").await;
        page.shows(&format!("Clean up the failures of {SCRIPT}")).await;
        is_harmless().await;

        page.open(&cluster.url("/what-if")).await;
        page.shows(IMAGE).await;
        is_harmless().await;
    });
}
