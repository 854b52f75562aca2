//! A service that fails.

use pengine_testing::browser::steps::{clean_up, confirm, in_state};

use super::cluster::{CONFIGURATION, in_browser};

/// The usual configuration, with a service that can't be started.
pub fn with_failing_service() -> String {
    let service = r#"<primitive id="backup" class="ocf" provider="heartbeat" type="Dummy">
          <instance_attributes id="backup-parameters">
            <nvpair id="backup-fails" name="practice-fails" value="start"/>
            <nvpair id="backup-reason" name="practice-reason" value="The directory /srv/backup is not mounted"/>
          </instance_attributes>
        </primitive></resources>"#;
    CONFIGURATION.replace("</resources>", service)
}

#[test]
fn a_failure_is_shown_explained_and_cleaned_up() {
    in_browser(&with_failing_service(), async |page, cluster| {
        cluster.enter(page).await;
        page.has(&in_state("backup", "failed")).await;
        page.has("//*[@class='banner bad'][contains(., 'backup is down.')]").await;
        page.press("Why?").await;
        page.has("//h1[.='backup']").await;
        page.has("//tr[@class='bad'][contains(., 'The directory /srv/backup is not mounted')]").await;

        page.fill("p:practice-fails", "").await;
        page.press("Show the plan").await;
        confirm(page).await;
        page.has(&in_state("backup", "running")).await;
        page.press("backup").await;
        clean_up(page, "backup").await;
        page.shows("The cluster is healthy.").await;
    });
}

#[test]
fn a_service_that_can_not_be_stopped_is_found_again_by_a_cleanup() {
    let fails = r#"<instance_attributes id="mail-parameters"><nvpair id="mail-fails" name="practice-fails" value="stop"/></instance_attributes>"#;
    let mail = r#"<primitive id="mail" class="systemd" type="postfix">"#;
    let options = r#"<crm_config><cluster_property_set id="options"><nvpair id="fencing" name="fencing-enabled" value="false"/></cluster_property_set></crm_config>"#;
    let configuration = CONFIGURATION.replace(mail, &[mail, fails].concat()).replace("<crm_config/>", options);
    in_browser(&configuration, async |page, cluster| {
        cluster.enter(page).await;
        page.press("mail").await;
        page.press("Stop").await;
        confirm(page).await;
        page.has(&in_state("mail", "failed")).await;
        page.press("mail").await;
        page.press("Stop").await;
        page.shows("mail stays where it is. Its stop has failed").await;
        page.press("Clean up the failures of mail …").await;
        page.has("//td[.='Stop mail on bob']").await;

        page.open(&cluster.url("/audit")).await;
        page.press("Try every failure").await;
        page.shows("nothing was tried with them: mail").await;
    });
}
