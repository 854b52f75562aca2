//! Alert agents in real processes: their environment, and that nothing waits for them.

use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use pengine_controller::alerts::Alert;
use pengine_testing::needs;
use pengined::executor::{AlertRunner, ExecutorSettings};
use tempfile::TempDir;

/// A sample agent that comes with Pacemaker.
const SAMPLE: &str = "/usr/share/pacemaker/alerts/alert_file.sh.sample";

/// A folder that agents of any user can write to.
fn folder() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::set_permissions(folder.path(), Permissions::from_mode(0o777)).unwrap();
    folder
}

fn script(folder: &Path, text: &str) -> PathBuf {
    let path = folder.join("agent.sh");
    fs::write(&path, format!("#!/bin/sh\n{text}\n")).unwrap();
    fs::set_permissions(&path, Permissions::from_mode(0o755)).unwrap();
    path
}

fn runner(folder: &Path) -> AlertRunner {
    let mut settings = ExecutorSettings::new(folder.to_owned(), folder.join("socket"));
    settings.grace = Duration::from_millis(100);
    AlertRunner::new(&settings)
}

fn alert(path: &Path, variables: &[(&str, &str)]) -> Alert {
    Alert {
        id: "test".to_owned(),
        path: path.display().to_string(),
        timeout_ms: 30_000,
        timestamp_format: "%Y".to_owned(),
        variables: variables.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect(),
    }
}

async fn content(path: &Path) -> String {
    loop {
        match fs::read_to_string(path) {
            Ok(text) if !text.is_empty() => return text,
            _ => tokio::time::sleep(Duration::from_millis(10)).await,
        }
    }
}

#[test]
async fn an_agent_finds_all_in_its_environment() {
    let folder = folder();
    let told = folder.path().join("told");
    let agent =
        script(folder.path(), r#"env > "$CRM_alert_recipient.new"; mv "$CRM_alert_recipient.new" "$CRM_alert_recipient""#);
    let mut runner = runner(folder.path());
    runner.call(alert(&agent, &[("CRM_alert_recipient", told.to_str().unwrap()), ("debug", "a b")]));
    let text = content(&told).await;
    let environment: BTreeMap<&str, &str> = text.lines().filter_map(|line| line.split_once('=')).collect();
    for (name, value) in [("debug", "a b"), ("CRM_alert_node_sequence", "1"), ("CRM_notify_node_sequence", "1")] {
        assert_eq!(environment.get(name), Some(&value), "{name}");
    }
    assert!(environment["CRM_alert_timestamp"].len() == 4 && environment["CRM_alert_timestamp_usec"].parse::<u32>().is_ok());
    assert!(environment["CRM_alert_timestamp_epoch"].parse::<i64>().unwrap() > 1_700_000_000);
    assert!(!environment.contains_key("HA_RSCTMP"), "what is left of it is no agent of a resource");
    runner.close().await;
}

#[test]
async fn an_agent_with_a_timeout_is_ended_with_its_children() {
    let folder = folder();
    let agent = script(folder.path(), r#"sleep 1234 & echo $! > "$CRM_alert_recipient"; wait"#);
    let child = folder.path().join("child");
    let mut runner = runner(folder.path());
    runner.call(Alert { timeout_ms: 4000, ..alert(&agent, &[("CRM_alert_recipient", child.to_str().unwrap())]) });
    let process = format!("/proc/{}/cmdline", content(&child).await.trim());
    while fs::read_to_string(&process).is_ok_and(|line| line.contains("1234")) {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    runner.close().await;
}

#[test]
async fn many_agents_run_in_the_end_though_few_run_at_once() {
    let folder = folder();
    let agent = script(folder.path(), r#"echo x >> "$CRM_alert_recipient""#);
    let told = folder.path().join("told");
    let mut runner = runner(folder.path());
    (0..100).for_each(|_| runner.call(alert(&agent, &[("CRM_alert_recipient", told.to_str().unwrap())])));
    runner.call(alert(Path::new("/nowhere"), &[]));
    while content(&told).await.len() < 200 {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    runner.close().await;
}

#[test]
async fn pacemakers_sample_agent_works() {
    needs::file(SAMPLE);
    let sample = fs::read_to_string(SAMPLE).unwrap();
    let folder = folder();
    let agent = script(folder.path(), &sample);
    let told = folder.path().join("told");
    let variables = [
        ("CRM_alert_version", "3.0.2"),
        ("CRM_alert_kind", "node"),
        ("CRM_alert_node", "bob"),
        ("CRM_alert_desc", "lost"),
        ("CRM_alert_recipient", told.to_str().unwrap()),
    ];
    let mut runner = runner(folder.path());
    runner.call(alert(&agent, &variables));
    assert!(content(&told).await.ends_with(": Node 'bob' is now 'lost'\n"));
    runner.close().await;
}

#[test]
async fn an_agent_that_hangs_delays_no_other_alert_or_recipient() {
    let folder = folder();
    // It hangs until the test removes the folder.
    let agent = script(folder.path(), r#"while [ -n "$hangs" -a -e "$0" ]; do sleep 1; done; echo x >"$CRM_alert_recipient""#);
    let [first, second] = ["first", "second"].map(|name| folder.path().join(name));
    let to = |file: &Path, hangs| alert(&agent, &[("CRM_alert_recipient", file.to_str().unwrap()), ("hangs", hangs)]);
    let mut runner = runner(folder.path());
    for _ in 0..1100 {
        runner.call(Alert { timeout_ms: u32::MAX, ..to(&first, "yes") });
    }
    runner.call(Alert { id: "other".to_owned(), ..to(&first, "") });
    runner.call(to(&second, ""));
    tokio::time::timeout(pengine_testing::PATIENCE, async { (content(&first).await, content(&second).await) }).await.unwrap();
}
