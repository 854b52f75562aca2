//! What the agent asks and tells the daemon.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::Command;
use std::thread::sleep;
use std::time::Duration;

use pengine_control::{
    AgentAnswer, AgentRequest, Client, ClientError, ClusterStatus, DEFAULT_SOCKET, Lifetime, NodeName, NodeValue, Reply, Request,
    ResourceStatus, SOCKET_VARIABLE,
};

use super::report::{Report, Reports};
use super::runtime::Identity;
use crate::clock::Moment;
use crate::error::{Error, Result};
use crate::program::{SHORT_TIME, output};
use crate::rule::members::Members;

/// How long an action other than a monitor waits for a daemon that restarts.
const RESTART_TIME: Duration = Duration::from_secs(10);
/// How long the daemon may take for an answer from its own knowledge (EXEC-16).
const ANSWER_TIME: Duration = Duration::from_secs(5);
/// How long it may take for one that needs the other nodes. The next monitor asks again.
const ROUND_TRIP_TIME: Duration = Duration::from_secs(2);

/// The attributes that an instance keeps on its node. All end when the node leaves (ATTR-2).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Attribute {
    Score,
    /// An outage, a problem and a note for `pengine status` (NODE-73).
    Outage,
    Repair,
    Note,
    /// The members, if a majority of them is needed (NODE-88).
    Voters,
    /// Private: the lags and the waiting commits, for `status` and the metrics.
    Figures,
    /// Private: the [`Report`].
    Report,
}

impl Attribute {
    /// The report comes first, because an election must not count on an instance that stops.
    pub(super) const ALL: [Self; 7] =
        [Self::Report, Self::Score, Self::Outage, Self::Repair, Self::Note, Self::Voters, Self::Figures];
}

/// The connection to the daemon of this node.
#[derive(Debug)]
pub(super) struct Cluster {
    resource: String,
    /// None after any fault, because a late answer would be taken for that of the next request.
    client: Option<Client>,
}

impl Cluster {
    pub(super) fn connect(resource: &str, waits_for_restart: bool) -> Self {
        let socket = std::env::var_os(SOCKET_VARIABLE).map_or_else(|| DEFAULT_SOCKET.into(), PathBuf::from);
        let end = Moment::after(if waits_for_restart { RESTART_TIME } else { Duration::ZERO });
        let client = loop {
            match Client::connect(&socket) {
                Ok(client) => break Some(client),
                Err(error) if end.is_past() => {
                    eprintln!("{error}");
                    break None;
                }
                Err(_) => sleep(Duration::from_millis(100)),
            }
        };
        Self { resource: resource.to_owned(), client }
    }

    fn exchange(&mut self, patience: Duration, ask: impl FnOnce(&mut Client) -> Result<Reply, ClientError>) -> Result<Reply> {
        let mut client = self.client.take().ok_or(Error::NoDaemon)?;
        client.set_patience(Some(patience))?;
        let reply = ask(&mut client);
        if matches!(reply, Ok(_) | Err(ClientError::Refused(_))) {
            self.client = Some(client);
        }
        Ok(reply?)
    }

    fn ask(&mut self, request: AgentRequest) -> Result<Reply> {
        self.exchange(ANSWER_TIME, |client| client.ask(&Request::Agent(request)))
    }

    fn name_of(&self, attribute: Attribute) -> String {
        let resource = &self.resource;
        match attribute {
            Attribute::Score => format!("master-{resource}"),
            Attribute::Repair => format!("{resource}-repair"),
            Attribute::Outage => format!("{resource}-outage"),
            Attribute::Note => format!("{resource}-note"),
            Attribute::Voters => format!("{resource}-voters"),
            Attribute::Figures => format!("{resource}-figures"),
            Attribute::Report => format!("{resource}-election"),
        }
    }

    fn values(&mut self, name: String, node: Option<&str>, lifetime: Lifetime) -> Result<Vec<NodeValue>> {
        match self.ask(AgentRequest::GetAttribute { name, node: node.map(str::to_owned), lifetime: Some(lifetime) })? {
            Reply::Agent(AgentAnswer::Values { values }) => Ok(values),
            other => Err(off_topic(other)),
        }
    }

    /// Sets or removes an attribute of this node.
    pub(super) fn set(&mut self, attribute: Attribute, value: Option<String>) -> Result<()> {
        let (name, private) = (self.name_of(attribute), matches!(attribute, Attribute::Figures | Attribute::Report));
        self.ask(AgentRequest::SetAttribute { name, value, node: None, lifetime: Lifetime::Reboot, private, dampening: None })
            .map(drop)
    }

    /// The same, unless it has that value. Most monitors change nothing, and then send no message to the other nodes.
    pub(super) fn update(&mut self, node: &str, attribute: Attribute, value: Option<String>) -> Result<bool> {
        let present = self.values(self.name_of(attribute), Some(node), Lifetime::Reboot)?.pop().map(|found| found.value);
        if present == value { Ok(false) } else { self.set(attribute, value).map(|()| true) }
    }

    pub(super) fn reports(&mut self) -> Result<Reports> {
        let mut reports = BTreeMap::new();
        for NodeValue { node, value } in self.values(self.name_of(Attribute::Report), None, Lifetime::Reboot)? {
            reports.insert(node, serde_json::from_str::<Report>(&value)?);
        }
        Ok(reports)
    }

    /// This node first.
    fn nodes(&mut self) -> Result<Vec<NodeName>> {
        match self.ask(AgentRequest::Nodes)? {
            Reply::Agent(AgentAnswer::Nodes { nodes, .. }) => Ok(nodes),
            other => Err(off_topic(other)),
        }
    }

    pub(super) fn node_names(&mut self) -> Result<Members> {
        Ok(self.nodes()?.into_iter().map(|node| node.name).collect())
    }

    /// The name and the addresses of this node. Corosync tells them only to root.
    pub(super) fn identity(&mut self) -> Result<Identity> {
        let own = self.nodes()?.into_iter().next().ok_or(Error::NoDaemon)?;
        let chosen = self.values(format!("{}-host", self.resource), Some(&own.name), Lifetime::Forever)?.pop();
        let hosts = match chosen {
            Some(NodeValue { value, .. }) => value,
            None => output(Command::new("corosync-cfgtool").args(["-a", &own.id]), SHORT_TIME).unwrap_or_else(|error| {
                eprintln!("Replicas will look this node up by its name, because {error}");
                own.name.clone()
            }),
        };
        let hosts = hosts.split([',', ' ', '\n']).filter(|host| !host.is_empty()).map(str::to_owned).collect();
        Ok(Identity { node: own.name, hosts })
    }

    /// Whether the cluster has the instance on a node as the primary.
    pub(super) fn names_as_primary(&mut self, node: &str) -> Result<bool> {
        match self.ask(AgentRequest::Locate { resource: self.resource.clone() })? {
            Reply::Agent(AgentAnswer::Active { nodes }) => Ok(nodes.contains(&(node.to_owned(), true))),
            other => Err(off_topic(other)),
        }
    }

    fn status(&mut self) -> Result<ClusterStatus> {
        match self.exchange(ROUND_TRIP_TIME, |client| client.ask(&Request::Status))? {
            Reply::Status(status) => Ok(*status),
            other => Err(off_topic(other)),
        }
    }

    fn is_instance_on(&self, found: &ResourceStatus, node: &str) -> bool {
        found.id.split(':').next() == Some(&self.resource) && found.node.as_deref() == Some(node)
    }

    /// Whether an administrator has told the cluster to leave the instance on a node alone.
    pub(super) fn is_unmanaged(&mut self, node: &str) -> Result<bool> {
        Ok(self.status()?.resources.iter().any(|found| self.is_instance_on(found, node) && !found.managed))
    }

    /// Whether the instance on a node is stopped or fenced. A missing report proves nothing, because a lost node has none either.
    ///
    /// All nodes get this node's report first. An instance that starts later reads it before it can become current.
    pub(super) fn is_stopped_or_fenced(&mut self, node: &str) -> Result<bool> {
        self.exchange(ROUND_TRIP_TIME, |client| client.ask(&Request::AwaitCluster))?;
        let status = self.status()?;
        Ok(status.have_quorum
            && !status.nodes.iter().any(|found| found.name == node && found.unclean)
            && !status.resources.iter().any(|found| self.is_instance_on(found, node))
            && !self.reports()?.contains_key(node))
    }
}

fn off_topic(reply: Reply) -> Error {
    ClientError::OffTopic(Box::new(reply)).into()
}
