//! Sends a test alert through the same runner as real alerts, so that its agents get the same user, environment and limits.

use std::os::unix::fs::PermissionsExt as _;

use jiff::Timestamp;
use pengine::Cib;
use pengine::agent::SecretNames;
use pengine::cib::edit::pairs_named;
use pengine_control::{AlertDelivery, Refusal, Reply};
use pengine_controller::alerts::{Alert, test_calls};
use pengine_controller::core::{Ask, Call, Terms};
use tokio::sync::Mutex;
use tokio::task::spawn_blocking;

use super::incidents::test_variables;
use crate::executor::AlertRunner;
use crate::inbox::Inbox;

/// Sends the test alerts of one node. Their failures don't appear in the status, because no recipient has missed an event.
#[derive(Debug)]
pub(crate) struct TestAlerts {
    node: String,
    runner: Mutex<AlertRunner>,
}

impl TestAlerts {
    pub(crate) fn new(node: String, runner: AlertRunner) -> Self {
        Self { node, runner: Mutex::new(runner) }
    }

    /// Calls the agent of each recipient, and waits for all of them. A dry run only checks that the agents are installed.
    pub(crate) async fn send(&self, inbox: &Inbox, is_dry_run: bool) -> Result<Vec<AlertDelivery>, Refusal> {
        let mut started = Vec::new();
        for call in self.calls(inbox).await? {
            let recipient = call.variables.get("CRM_alert_recipient");
            let mut delivery = AlertDelivery::default();
            delivery.alert.clone_from(&call.id);
            delivery.recipient = recipient.map(|value| SecretNames::default().shown("recipient", value).into_owned());
            let task = if is_dry_run {
                Some(spawn_blocking(move || check_program(&call.path)))
            } else {
                self.runner.lock().await.start(call)
            };
            started.push((delivery, task));
        }
        let mut deliveries = Vec::new();
        for (mut delivery, task) in started {
            delivery.failure = match task {
                Some(task) => task.await.map_err(invalid)?.err(),
                None => Some("too many test alerts are waiting for this recipient".to_owned()),
            };
            deliveries.push(delivery);
        }
        Ok(deliveries)
    }

    async fn calls(&self, inbox: &Inbox) -> Result<Vec<Alert>, Refusal> {
        // Real alerts come from the node's own copy of the CIB, too.
        let call = Call { terms: Terms { takes_copy: true, ..Terms::default() }, ..Call::of(Ask::Cib { section: None }) };
        let xml = match inbox.call(call).await.reply {
            Reply::Cib { xml, .. } => xml,
            Reply::Refused(refusal) => return Err(refusal),
            _ => return Err(invalid("the CIB is unknown")),
        };
        let node = self.node.clone();
        // Parsing a large CIB would hold up the event loop.
        spawn_blocking(move || Ok(calls_for(&node, &Cib::parse(xml).map_err(invalid)?))).await.map_err(invalid)?
    }
}

fn calls_for(node: &str, cib: &Cib) -> Vec<Alert> {
    let now = Timestamp::now().as_second();
    let (mut calls, of_incidents) = test_calls(node, cib, now);
    let name = cib.section("crm_config").and_then(|options| pairs_named(options, "cluster_property_set", "cluster-name").next());
    let cluster = name.and_then(|pair| pair.attr("value")).unwrap_or(node);
    for mut call in of_incidents {
        call.variables.extend(test_variables(cluster, node, now));
        calls.push(call);
    }
    for call in &mut calls {
        call.variables.insert("CRM_alert_test".to_owned(), "true".to_owned());
    }
    calls
}

fn check_program(path: &str) -> Result<(), String> {
    match std::fs::metadata(path) {
        Ok(file) if file.is_file() && file.permissions().mode() & 0o111 != 0 => Ok(()),
        Ok(_) => Err(format!("{path} is not an executable file")),
        Err(error) => Err(format!("{path}: {error}")),
    }
}

fn invalid(error: impl std::fmt::Display) -> Refusal {
    Refusal::Invalid { reason: format!("the test alert can't be sent: {error}") }
}
