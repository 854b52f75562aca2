//! Tells the cluster that a configuration was set aside on this node, so that `pengine status` shows it everywhere (NODE-55).

use std::path::Path;
use std::time::Duration;

use pengine_control::{AgentRequest, Lifetime, Refusal, Reply, Request};
use pengine_controller::verdict::SET_ASIDE;
use tracing::warn;

use crate::inbox::Inbox;

/// How long to wait before the next attempt. Nodes often join one after the other, and each join interrupts a change.
const PAUSE: Duration = Duration::from_secs(2);
const MOST_ATTEMPTS: u32 = 30;

/// Sets the node's attribute in the background.
pub(super) fn post(inbox: &Inbox, file: &Path) {
    let file = std::path::absolute(file).unwrap_or_else(|_| file.to_owned()).display().to_string();
    let (name, value, lifetime) = (SET_ASIDE.to_owned(), Some(file.clone()), Lifetime::Forever);
    let update = AgentRequest::SetAttribute { name, value, node: None, lifetime, private: false, dampening: None };
    let inbox = inbox.clone();
    tokio::spawn(async move {
        for _ in 0..MOST_ATTEMPTS {
            match inbox.request(Request::Agent(update.clone())).await {
                Reply::Refused(Refusal::ShuttingDown) => break,
                Reply::Refused(_) => tokio::time::sleep(PAUSE).await,
                _ => return,
            }
        }
        warn!("'pengine status' can't show that a configuration was set aside in {file}, because the cluster takes no change");
    });
}
