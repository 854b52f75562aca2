//! Tells the cluster what has happened to this node's saved configurations, so that `pengine status` shows it everywhere (NODE-55, NODE-78).

use std::path::Path;
use std::time::Duration;

use pengine_control::{AgentAnswer, AgentRequest, Lifetime, Refusal, Reply, Request};
use pengine_controller::verdict::{SET_ASIDE, UNACKNOWLEDGED};
use tracing::warn;

use crate::inbox::Inbox;

/// How long to wait before the next attempt. Nodes often join one after the other, and each join interrupts a change.
const PAUSE: Duration = Duration::from_secs(2);
const MOST_ATTEMPTS: u32 = 30;
/// How often to look for quorum.
const QUORUM_PAUSE: Duration = Duration::from_millis(500);

/// Says in the background that a configuration was set aside in this file.
pub(super) fn post_aside(inbox: &Inbox, file: &Path) {
    let file = std::path::absolute(file).unwrap_or_else(|_| file.to_owned()).display().to_string();
    tokio::spawn(set_attribute(inbox.clone(), SET_ASIDE, file));
}

/// Says in the background that the last daemon never acknowledged the change with this number.
pub(super) fn post_unacknowledged(inbox: &Inbox, change: u32) {
    let inbox = inbox.clone();
    tokio::spawn(async move {
        // Without quorum, the attribute would be lost when the node joins the others.
        loop {
            match inbox.request(Request::Agent(AgentRequest::Nodes)).await {
                Reply::Agent(AgentAnswer::Nodes { have_quorum: true, .. }) => break,
                Reply::Refused(Refusal::ShuttingDown) => return,
                _ => tokio::time::sleep(QUORUM_PAUSE).await,
            }
        }
        set_attribute(inbox, UNACKNOWLEDGED, change.to_string()).await;
    });
}

async fn set_attribute(inbox: Inbox, name: &'static str, value: String) {
    let update = AgentRequest::SetAttribute {
        name: name.to_owned(),
        value: Some(value.clone()),
        node: None,
        lifetime: Lifetime::Forever,
        private: false,
        dampening: None,
    };
    for _ in 0..MOST_ATTEMPTS {
        match inbox.request(Request::Agent(update.clone())).await {
            Reply::Refused(Refusal::ShuttingDown) => break,
            Reply::Refused(_) => tokio::time::sleep(PAUSE).await,
            _ => return,
        }
    }
    warn!("'pengine status' can't show {name}={value} for this node, because the cluster takes no change");
}
