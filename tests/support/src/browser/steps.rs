//! What an administrator does with the console. The tests of the daemon do the same with real machines and agents.

use serde_json::json;

use super::Page;

/// How often a plan may be outdated before that counts as a mistake.
const MOST_PLANS: usize = 10;

/// Control and End, and Shift and Home, in the codes of `WebDriver`.
const TO_THE_END: &str = "\u{e009}\u{e010}\u{e000}";
const SELECT_LINE: &str = "\u{e008}\u{e011}\u{e000}";

/// The path of the cell that says that a service runs on a node.
pub fn running(service: &str, node: &str) -> String {
    format!("//tr[th/a='{service}']/td[@data-node='{node}' and not(@data-pending) and @class='started']")
}

/// The path of the row of a service that has a state.
pub fn in_state(service: &str, state: &str) -> String {
    format!("//tr[th/a='{service}' and @data-state='{state}']")
}

/// The path of a line in a plan that starts a service.
pub fn planned_start(service: &str) -> String {
    format!("//table[contains(@class, 'plan')]//td[starts-with(., 'Start {service} on ')]")
}

/// Logs in, on the page for that.
pub async fn log_in(page: &Page, name: &str, password: &str) {
    page.fill("name", name).await;
    page.fill("password", password).await;
    page.press("Log in").await;
}

/// Logs out.
pub async fn log_out(page: &Page) {
    page.press("Log out").await;
    page.has("//input[@name='password']").await;
}

/// Stops a service, from the overview.
pub async fn stop(page: &Page, service: &str) {
    page.press(service).await;
    page.press("Stop").await;
    page.shows(&format!("Stop {service}")).await;
    confirm(page).await;
    page.has(&in_state(service, "stopped")).await;
}

/// Starts a service, from the overview.
pub async fn start(page: &Page, service: &str) {
    page.press(service).await;
    page.press("Start").await;
    page.shows(&format!("Start {service}")).await;
    confirm(page).await;
    page.has(&in_state(service, "running")).await;
}

/// Cleans up the failures of a service, from its page.
pub async fn clean_up(page: &Page, service: &str) {
    page.press("Clean up").await;
    page.shows(&format!("Clean up the failures of {service}")).await;
    confirm(page).await;
    page.has(&in_state(service, "running")).await;
}

/// Makes an address by the recipe for one.
pub async fn create_address(page: &Page, name: &str, ip: &str) {
    page.press("Create").await;
    page.has("//a[strong='Address']").await;
    page.follow("//a[strong='Address']").await;
    page.fill("id", name).await;
    page.fill("ip", ip).await;
    page.press("Show the plan").await;
    page.has(&planned_start(name)).await;
    confirm(page).await;
    page.has(&in_state(name, "running")).await;
}

/// Adds a service to the configuration's text, first with a spelling mistake.
pub async fn add_as_text(page: &Page, service: &str) {
    page.press("Configuration").await;
    page.type_in_editor(&format!("{TO_THE_END}primtive {service} ocf:heartbeat:Dummy")).await;
    let lines = page.script("return document.querySelector('textarea').value.split('\\n').length").await;
    page.has(&format!("//*[@id='remarks']//li[starts-with(., 'Line {lines}: ')]")).await;
    let marked =
        "return [...document.getElementById('editor').shadowRoot.querySelectorAll('.mistake')].map(line => line.textContent)";
    assert_eq!(page.script(marked).await, json!([format!("primtive {service} ocf:heartbeat:Dummy")]));

    page.type_in_editor(&format!("{TO_THE_END}{SELECT_LINE}primitive {service} ocf:heartbeat:Dummy")).await;
    // Other lines may have remarks about agents that this machine lacks.
    page.has(&format!("//*[@id='remarks'][not(.//li[starts-with(., 'Line {lines}: ')])]")).await;
    page.press("Show the plan").await;
    page.has(&planned_start(service)).await;
    confirm(page).await;
    page.has(&in_state(service, "running")).await;
}

/// Types a line at the end of the configuration's text.
pub async fn add_line(page: &Page, line: &str) {
    page.type_in_editor(&format!("{TO_THE_END}{line}\n")).await;
}

/// Chooses a value in a list.
pub async fn choose(page: &Page, name: &str, value: &str) {
    page.select(&format!("//select[@name='{name}']/option[@value='{value}']")).await;
}

/// Fills the fields and lists of a form, and sends it.
pub async fn send(page: &Page, values: &[(&str, &str)]) {
    for (name, value) in values {
        page.has(&format!("//*[@name='{name}']")).await;
        if page.count(&format!("//select[@name='{name}']")).await > 0 {
            choose(page, name, value).await;
        } else {
            page.fill(name, value).await;
        }
    }
    page.press("Show the plan").await;
}

/// Applies the plan of a change whose words have this text.
pub async fn apply(page: &Page, words: &str) {
    page.has(&format!("//ol[@class='drafts'][contains(., \"{words}\")]")).await;
    confirm(page).await;
    page.has("//*[@data-live]").await;
}

/// Presses Apply. If the cluster is still at work, its plan changes meanwhile, and the console asks again.
pub async fn confirm(page: &Page) {
    for _ in 0..MOST_PLANS {
        page.press("Apply").await;
        if page.count("//*[@role='alert'][starts-with(., 'The cluster has changed since')]").await == 0 {
            return;
        }
    }
    panic!("the plan is always outdated\n{}", page.text().await);
}
