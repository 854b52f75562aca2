//! Hands the calls for connections and remote nodes to one task for each remote node, so that none delays another (REMOTE-20).

use std::collections::HashMap;
use std::sync::Arc;

use pengine_controller::core::{AgentCall, CallId, ChannelEvent};
use tokio::sync::{Semaphore, mpsc, watch};

use super::channel::{RemoteCall, Surroundings};
use super::link::{self, Order};
use super::tls::KeyFiles;
use crate::executor::LocalAgents;
use crate::inbox::Inbox;

/// How many requests of tools on all remote nodes are answered at once. Each needs a thread.
const MAX_TOOLS: usize = 64;

/// The channels of this node to remote nodes.
#[derive(Debug)]
pub(crate) struct Channels {
    inbox: Inbox,
    agents: LocalAgents,
    key: KeyFiles,
    /// The queues of the tasks, by the names of the remote nodes.
    links: HashMap<String, mpsc::UnboundedSender<Order>>,
    /// The remote node of each call, and what cancels it. Some calls may have ended.
    calls: HashMap<CallId, (String, watch::Sender<bool>)>,
    /// The last monitor of each connection. It may have ended.
    pokes: HashMap<String, CallId>,
    tools: Arc<Semaphore>,
    events: mpsc::UnboundedSender<(String, ChannelEvent)>,
    receiver: Option<mpsc::UnboundedReceiver<(String, ChannelEvent)>>,
}

impl Channels {
    /// Channels that send results as [`CallEnded`](pengine_node::Input::CallEnded). A call on a channel that is closed gets none.
    pub(crate) fn new(inbox: Inbox, agents: LocalAgents, key: KeyFiles) -> Self {
        let (events, receiver) = mpsc::unbounded_channel();
        let tools = Arc::new(Semaphore::new(MAX_TOOLS));
        Self {
            inbox,
            agents,
            key,
            links: HashMap::new(),
            calls: HashMap::new(),
            pokes: HashMap::new(),
            tools,
            events,
            receiver: Some(receiver),
        }
    }

    /// Whether a call is for a connection or for a remote node.
    pub(crate) fn handle(call: &AgentCall) -> bool {
        call.remote().is_some() || call.agent.is_connection()
    }

    /// Takes the receiver of what happens on the channels. There is only one.
    pub(crate) fn take_events(&mut self) -> Option<mpsc::UnboundedReceiver<(String, ChannelEvent)>> {
        self.receiver.take()
    }

    pub(crate) fn call(&mut self, mut call: AgentCall) {
        let Some(remote) = call.parameters.remove(AgentCall::REMOTE) else {
            if call.interval_ms > 0 {
                self.pokes.insert(call.resource.clone(), call.id);
            }
            return drop(self.link(&call.resource.clone()).send(Order::Connection(call)));
        };
        let (cancel, cancelled) = watch::channel(false);
        let (link, agents, inbox) = (self.link(&remote).clone(), self.agents.clone(), self.inbox.clone());
        self.calls.retain(|_, (_, cancel)| !cancel.is_closed());
        self.calls.insert(call.id, (remote, cancel));
        tokio::spawn(async move {
            let secrets = agents.prepare(&mut call, &inbox).await;
            // The task ends only with the daemon.
            let _ = link.send(Order::Call(RemoteCall { call, secrets, cancelled }));
        });
    }

    /// Cancels a call, if it is one on a remote node or a monitor of a connection.
    pub(crate) fn cancel(&mut self, call: CallId) {
        let on_remote = self.calls.remove(&call).map(|(remote, cancel)| {
            cancel.send_replace(true);
            remote
        });
        let poked = || self.pokes.iter().find(|(_, poke)| **poke == call).map(|(remote, _)| remote.clone());
        if let Some(remote) = on_remote.or_else(poked) {
            // The task ends only with the daemon.
            let _ = self.link(&remote).send(Order::Cancel(call));
        }
    }

    fn link(&mut self, remote: &str) -> &mpsc::UnboundedSender<Order> {
        self.links.entry(remote.to_owned()).or_insert_with(|| {
            let (sender, orders) = mpsc::unbounded_channel();
            let (inbox, events, tools) = (self.inbox.clone(), self.events.clone(), Arc::clone(&self.tools));
            tokio::spawn(link::run(
                Surroundings {
                    remote: remote.to_owned(),
                    inbox,
                    agents: self.agents.clone(),
                    key: self.key.clone(),
                    events,
                    tools,
                },
                orders,
            ));
            sender
        })
    }
}
