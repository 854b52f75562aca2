//! What `packaging/monitoring` ships, and the check for Nagios, with a real daemon and a real Prometheus.

mod prometheus;
mod webhook;

use std::fs::{self, Permissions};
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Command, Output};

use pengine_control::{Reply, Request};
use pengine_testing::{kill, needs};
use serde_json::{Value, json};

use crate::support::{Daemon, Home, cib_of, pengine, wait_for};
use prometheus::Prometheus;
use webhook::{SECRET, Webhook};

const SHIPPED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../packaging/monitoring");

fn shipped(name: &str) -> String {
    fs::read_to_string(Path::new(SHIPPED).join(name)).unwrap()
}

fn free_address(host: &str) -> String {
    TcpListener::bind((host, 0)).unwrap().local_addr().unwrap().to_string()
}

fn write_program(path: &Path, text: &str) {
    fs::write(path, text).unwrap();
    fs::set_permissions(path, Permissions::from_mode(0o755)).unwrap();
}

fn run(home: &Home, words: &str) -> Output {
    Command::new(pengine()).arg("--socket").arg(home.socket()).args(words.split(' ')).output().unwrap()
}

fn change(home: &Home, words: &str) {
    let output = run(home, words);
    assert!(output.status.success(), "{words}: {output:?}");
}

/// Waits for an exit status of the check for Nagios, and returns its line.
fn nagios(home: &Home, status: i32) -> String {
    let output =
        wait_for("state for Nagios", || Some(run(home, "status --nagios")).filter(|run| run.status.code() == Some(status)));
    let line = String::from_utf8(output.stdout).unwrap();
    assert_eq!(line.lines().count(), 1, "{line}");
    line
}

fn check_reference(daemon: &mut Daemon<'_>) {
    let Reply::Metrics { text } = daemon.client().ask(&Request::Metrics).unwrap() else { panic!("no metrics") };
    for name in text.lines().filter_map(|line| line.strip_prefix("# TYPE ")?.split(' ').next()) {
        assert!(include_str!("../../../docs/metrics.md").contains(&format!("`{name}`")), "docs/metrics.md lacks {name}");
    }
}

fn check_dashboard(prometheus: &Prometheus) {
    let dashboard: Value = serde_json::from_str(&shipped("pengine-dashboard.json")).unwrap();
    for target in dashboard["panels"].as_array().unwrap().iter().flat_map(|panel| panel["targets"].as_array().unwrap()) {
        let query = target["expr"].as_str().unwrap().replace("$cluster", "test");
        let query = query.replace("$__rate_interval", "1m").replace("$__range", "1h");
        wait_for(&format!("data for {query}"), || prometheus.series(&query)?.pop());
    }
}

#[test]
fn the_rules_pass_their_tests() {
    needs::programs(&["promtool"]);
    let output =
        Command::new("promtool").args(["test", "rules", "pengine.rules.test.yml"]).current_dir(SHIPPED).output().unwrap();
    assert!(output.status.success(), "{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
}

#[test]
fn an_outage_alerts_once_in_prometheus_at_a_webhook_and_in_nagios() {
    needs::programs(&["curl", "prometheus"]);
    let (home, webhook, address) = (Home::new(&cib_of(&["web", "db", "old"])), Webhook::start(), free_address("127.0.0.2"));
    // The agent runs as another user.
    fs::set_permissions(home.path(""), Permissions::from_mode(0o755)).unwrap();
    let (agent, url) = (home.path("pengine-alert"), home.path("url"));
    write_program(&agent, &shipped("pengine-alert"));
    fs::write(&url, webhook.url()).unwrap();
    fs::set_permissions(&url, Permissions::from_mode(0o644)).unwrap();
    let mut daemon = home.start(&["--metrics", &address]);
    let prometheus = Prometheus::start(&home.path("prometheus"), &address);
    daemon.status_with_running(&["web", "db", "old"]);
    change(&home, &format!("configure alert ops {} meta incidents=true incident-delay=2s to {}", agent.display(), url.display()));
    change(&home, "resource stop old --wait");
    let healthy = "The cluster has no problems. | problems=0;;;0 nodes_online=1;;;0;1 resources_active=2;;;0 failures=0;;;0";
    wait_for("idle cluster", || (nagios(&home, 0) == format!("PENGINE OK - {healthy}\n")).then_some(()));

    change(&home, "resource param web fail_on start --wait");
    kill("-KILL", &home.process_of("web").to_string());
    wait_for("outage", || nagios(&home, 2).contains("told to fail on start").then_some(()));
    let down = json!({ "alertname": "ClusterResourceDown", "cluster": "test", "job": "pengine", "resource": "web", "severity": "critical" });
    assert_eq!(wait_for("alert", || Some(prometheus.alerts()?).filter(|alerts| !alerts.is_empty())), [down]);
    check_dashboard(&prometheus);
    check_reference(&mut daemon);
    let first = webhook.next_message();
    assert_eq!([&first["status"], &first["summary"]], ["firing", "[alice] Incident: web"]);
    assert!(first["text"].as_str().unwrap().contains("told to fail on"), "{first}");

    change(&home, "resource param web fail_on nothing");
    change(&home, "resource cleanup web");
    let second = webhook.next_message();
    assert_eq!([&second["status"], &second["id"]], [&json!("resolved"), &first["id"]]);
    wait_for("end of the alert", || prometheus.alerts()?.is_empty().then_some(()));
    assert!(home.log().contains("HTTP status 503") && !home.log().contains(SECRET));

    // A crash from which the cluster recovers is an incident too, and leaves a warning.
    kill("-KILL", &home.process_of("web").to_string());
    let (third, fourth) = (webhook.next_message(), webhook.next_message());
    assert_eq!([&third["status"], &fourth["status"]], ["firing", "resolved"]);
    assert_ne!(third["id"], first["id"]);
    assert!(nagios(&home, 1).starts_with("PENGINE WARNING - "));

    daemon.crash();
    assert!(nagios(&home, 2).starts_with("PENGINE CRITICAL - can't reach the daemon"));
    let wrong = run(&home, "status --nagios --no-such-option");
    assert!(wrong.status.code() == Some(3) && wrong.stdout.starts_with(b"PENGINE UNKNOWN - "), "{wrong:?}");
    wait_for("alert", || prometheus.series(r#"ALERTS{alertstate="firing",alertname="ClusterUnreachable"}"#)?.pop());
}

#[test]
fn the_agent_sends_mail_and_rejects_what_it_cannot_send() {
    let folder = tempfile::tempdir().unwrap();
    write_program(&folder.path().join("sendmail"), "#!/bin/sh\necho \"$*\"\ncat\n");
    let call = |kind: &str, recipient: &str| {
        let mut agent = Command::new(Path::new(SHIPPED).join("pengine-alert"));
        agent.env("PATH", format!("{}:/usr/bin:/bin", folder.path().display())).env("sender", "ha@example.com");
        agent.envs([("CRM_alert_kind", kind), ("CRM_alert_recipient", recipient)]);
        agent.envs([("CRM_alert_desc", "Incident: web"), ("CRM_alert_incident_text", "100% down")]).output().unwrap()
    };
    let mail = String::from_utf8(call("incident", "mailto:ops@example.com").stdout).unwrap();
    assert!(mail.starts_with("-i -t\nFrom: ha@example.com\nTo: ops@example.com\nSubject: Incident: web\n"), "{mail}");
    assert!(mail.ends_with("\n\n100% down\n"), "{mail}");
    for (kind, recipient, complaint) in [
        ("node", "ops@example.com", "incidents=true"),
        ("incident", "", "the recipient must be"),
        ("incident", "htps://ann:word@example.com", "must begin with"),
        ("incident", "http://127.0.0.1:0/a b", "has a space"),
    ] {
        let output = call(kind, recipient);
        assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains(complaint), "{output:?}");
    }
}

#[test]
fn a_test_alert_reports_each_recipient_and_shows_no_secret() {
    needs::programs(&["curl"]);
    let (home, webhook) = (Home::new(&cib_of(&["web"])), Webhook::start());
    fs::set_permissions(home.path(""), Permissions::from_mode(0o755)).unwrap();
    let agent = home.path("pengine-alert");
    write_program(&agent, &shipped("pengine-alert"));
    let mut daemon = home.start(&[]);
    daemon.status_with_running(&["web"]);
    let test = |option: &str, status: i32| {
        let output = run(&home, &format!("cluster --here alice --directory {} test-alert{option}", home.path("").display()));
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(output.status.code() == Some(status) && !text.contains(SECRET), "{text}");
        text
    };
    assert!(test("", 1).contains("no alert is configured"));
    assert!(test(" --node nobody", 64).contains("there is no cluster node 'nobody'"));

    change(&home, &format!("configure alert ops {} meta incidents=true to {}", agent.display(), webhook.url()));
    assert!(test(" --dry-run", 0).contains(": would be sent"));
    // The webhook refuses its first request, so the dry run has sent none.
    assert!(test("", 1).contains("HTTP status 503"));
    assert!(nagios(&home, 0).contains("no problems"));
    assert!(test("", 0).contains(": delivered"));
    let message = webhook.next_message();
    assert_eq!([&message["status"], &message["summary"]], ["test", "[alice] Test alert from alice"]);

    fs::remove_file(&agent).unwrap();
    assert!(test(" --dry-run", 1).contains(": would fail"));
}
