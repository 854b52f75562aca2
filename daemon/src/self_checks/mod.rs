//! What each node of a cluster finds out about itself, and records in its attributes: whether it could run the resources that may fail
//! over to it (NODE-98), and how its corosync counts votes (NODE-99).
//!
//! Both tasks compare what they know with the node's copy of the CIB, and send the difference. So a new coordinator, a restart of this
//! daemon or a lost request needs no step of its own.

mod readiness;
mod series;
mod votes;

use std::collections::BTreeMap;

use pengine_control::{AgentRequest, Lifetime, Reply, Request};

use crate::executor::Examiner;
use crate::inbox::Inbox;
use crate::inspection::Inspections;

/// Starts the tasks of the node with this name. They end with the daemon.
pub(crate) fn start(node: String, inspections: Inspections, inbox: Inbox, examiner: Examiner) {
    let own = OwnAttributes { node, inbox };
    tokio::spawn(votes::follow(own.clone(), inspections.clone()));
    tokio::spawn(readiness::Checker::new(own, inspections, examiner).run());
}

/// The transient attributes of this node.
#[derive(Debug, Clone)]
struct OwnAttributes {
    node: String,
    inbox: Inbox,
}

impl OwnAttributes {
    async fn set(&self, name: &str, value: Option<&str>, private: bool) {
        let (value, node, lifetime) = (value.map(str::to_owned), Some(self.node.clone()), Lifetime::Reboot);
        let update = AgentRequest::SetAttribute { name: name.to_owned(), value, node, lifetime, private, dampening: None };
        if let Reply::Refused(refusal) = self.inbox.request(Request::Agent(update)).await {
            tracing::debug!("the attribute {name} will be set later: {refusal}");
        }
    }

    /// Makes some present attributes the wanted ones.
    async fn replace(&self, present: &BTreeMap<String, String>, wanted: &BTreeMap<String, String>, private: bool) {
        for name in present.keys().filter(|name| !wanted.contains_key(*name)) {
            self.set(name, None, private).await;
        }
        for (name, value) in wanted.iter().filter(|(name, value)| present.get(*name) != Some(value)) {
            self.set(name, Some(value), private).await;
        }
    }
}
