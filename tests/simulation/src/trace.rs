//! What has happened in a world.

use std::collections::BTreeMap;

use pengine_control::Happening;
use pengine_controller::core::{AgentCall, AgentClass, CallEnd};

use super::agents::Fault;
use super::site::{name, number};
use super::world::World;

/// How many transitions a cluster may plan within a second.
const MOST_PLANS: usize = 200;

/// How many lines a failed test prints, unless one seed is replayed.
const PRINTED: usize = 200;

/// A call of an agent.
#[derive(Debug, Clone)]
pub struct Call {
    pub node: u32,
    pub resource: String,
    /// The name of the agent.
    pub agent: String,
    pub is_of_device: bool,
    pub is_of_connection: bool,
    /// The cluster node that has asked for it. On a remote node that is not [`Self::node`].
    pub host: u32,
    /// What is wrong with this call alone.
    pub fault: Option<Fault>,
    /// As the agent gets it, except for `probe`, and for notifications, which have names like `post-promote`.
    pub action: String,
    pub interval_ms: u32,
    /// The parameters, and the meta-attributes with the prefix `CRM_meta_`.
    pub parameters: BTreeMap<String, String>,
    pub began_ms: u64,
    /// None while it runs, and if its daemon has ended first.
    pub ended: Option<Ended>,
}

/// The end of a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Ended {
    pub at_ms: u64,
    pub how: CallEnd,
    pub status: i32,
}

impl Call {
    pub(super) fn of(node: u32, host: u32, call: AgentCall, began_ms: u64) -> Self {
        let AgentCall { resource, agent, action, interval_ms, parameters, .. } = call;
        let action = match action.as_str() {
            "monitor" if interval_ms == 0 => "probe".to_owned(),
            "notify" => format!("{}-{}", parameters["CRM_meta_notify_type"], parameters["CRM_meta_notify_operation"]),
            _ => action,
        };
        let (is_of_device, is_of_connection) = (agent.class == AgentClass::Stonith, agent.is_connection());
        let (agent, fault, ended) = (agent.name, None, None);
        Self {
            node,
            resource,
            agent,
            is_of_device,
            is_of_connection,
            host,
            fault,
            action,
            interval_ms,
            parameters,
            began_ms,
            ended,
        }
    }

    pub fn parameter(&self, name: &str) -> Option<&str> {
        self.parameters.get(name).map(String::as_str)
    }

    /// What it acts on. The agent of an address knows only the address in its parameters.
    pub fn service(&self) -> &str {
        self.parameter("ip").unwrap_or(&self.resource)
    }

    /// The node that a device is to fence or unfence.
    pub fn target(&self) -> Option<u32> {
        let is_fencing = self.is_of_device && matches!(self.action.as_str(), "off" | "reboot" | "on");
        self.parameter(AgentCall::TARGET).filter(|_| is_fencing).map(number)
    }

    pub fn changes_role(&self) -> bool {
        matches!(self.action.as_str(), "start" | "stop" | "promote" | "demote" | "migrate_to" | "migrate_from")
    }

    pub fn is_of_clone(&self) -> bool {
        self.parameters.contains_key("CRM_meta_clone")
    }

    pub fn is_notification(&self) -> bool {
        self.parameters.contains_key("CRM_meta_notify_type")
    }

    /// Whether it has ended with 0, or with 8 for a promoted instance.
    pub fn has_succeeded(&self) -> bool {
        self.ended.is_some_and(|ended| ended.how == CallEnd::Exited && matches!(ended.status, 0 | 8))
    }
}

/// Something that has happened on a node.
#[derive(Debug, Clone)]
pub enum Event {
    Booted,
    PowerLost,
    /// The device with this name has cut the node off from its power or its storage, called by this node.
    Fenced(String, u32),
    WatchdogReset,
    DaemonStarted,
    AskedToLeave,
    /// The daemon hangs for so many milliseconds.
    Hangs(u64),
    CorosyncHangs,
    /// The daemon has ended, in order or not.
    DaemonEnded {
        is_in_order: bool,
    },
    /// The network connects it only to these nodes.
    Reaches(Vec<u32>),
    /// Its daemon hears of these daemons, with or without quorum.
    View(Vec<u32>, bool),
    Quorum(bool),
    /// The call with this place in [`World::all_calls`] has begun.
    Began(usize),
    Ended(usize),
    /// A service has died.
    Crashed(String),
    Published(Happening),
    Note(String),
}

/// An event with its time and its node.
#[derive(Debug, Clone)]
pub struct Entry {
    pub at_ms: u64,
    pub node: u32,
    pub event: Event,
}

impl World {
    pub(super) fn record(&mut self, node: u32, event: Event) {
        let entry = Entry { at_ms: self.now, node, event };
        let is_plan = |entry: &&Entry| matches!(entry.event, Event::Published(Happening::Planned { .. }));
        if is_plan(&&entry) {
            let recent = self.trace.iter().rev().take_while(|earlier| earlier.at_ms + 1_000 > self.now);
            assert!(
                recent.filter(|earlier| earlier.node == node).filter(is_plan).count() < MOST_PLANS,
                "n{node} plans without a pause"
            );
        }
        self.trace.push(entry.clone());
        if let Some(mut judge) = self.judge.take() {
            judge.observe(self, &entry);
            self.judge = Some(judge);
        }
    }

    /// The calls of one action of a resource on all nodes, the oldest first.
    pub fn calls(&self, resource: &str, action: &str) -> Vec<&Call> {
        self.all_calls.iter().filter(|call| call.resource == resource && call.action == action).collect()
    }

    /// The nodes that devices have fenced, in order.
    pub fn fenced(&self) -> Vec<u32> {
        self.trace.iter().filter(|entry| matches!(entry.event, Event::Fenced(..))).map(|entry| entry.node).collect()
    }

    /// When the lines of the trace with this text were written, in milliseconds.
    pub fn moments(&self, text: &str) -> Vec<u64> {
        self.trace.iter().filter(|entry| self.line(entry).contains(text)).map(|entry| entry.at_ms).collect()
    }

    fn line(&self, Entry { node, event, .. }: &Entry) -> String {
        let described = |call: &Call| {
            let target = call.target().map(|target| format!(" of n{target}")).unwrap_or_default();
            format!("{} {}{target}", call.resource, call.action)
        };
        let text = match event {
            Event::Booted => "boots".to_owned(),
            Event::PowerLost => "has no power".to_owned(),
            Event::Fenced(device, caller) => format!("is fenced by n{caller} with {device}"),
            Event::WatchdogReset => "is reset by its watchdog".to_owned(),
            Event::DaemonStarted => "starts its daemon".to_owned(),
            Event::AskedToLeave => "is asked to leave".to_owned(),
            Event::CorosyncHangs => "has a corosync that hangs".to_owned(),
            Event::Hangs(span_ms) => format!("hangs for {span_ms} ms"),
            Event::DaemonEnded { is_in_order: true } => "ends its daemon".to_owned(),
            Event::DaemonEnded { is_in_order: false } => "loses its daemon".to_owned(),
            Event::Reaches(nodes) => format!("reaches {nodes:?}"),
            Event::View(nodes, has_quorum) => format!("sees {nodes:?}, quorum: {has_quorum}"),
            Event::Quorum(has_quorum) => format!("has quorum: {has_quorum}"),
            Event::Began(call) => format!("begins {}", described(&self.all_calls[*call])),
            Event::Ended(call) => {
                let (call, ended) = (&self.all_calls[*call], self.all_calls[*call].ended.unwrap());
                format!("ends {}: {:?} {}", described(call), ended.how, ended.status)
            }
            Event::Crashed(resource) => format!("loses {resource}"),
            Event::Published(what) => format!("says {what:?}"),
            Event::Note(text) => text.clone(),
        };
        match *node {
            // Node 0 stands for all.
            0 => text,
            node if self.is_remote(node) => format!("{} {text}", name(node)),
            node => format!("n{node} {text}"),
        }
    }

    /// The trace as text. It leaves out monitors that succeed, and what daemons say about single actions.
    pub fn lines(&self) -> Vec<String> {
        let is_telling = |entry: &&Entry| match &entry.event {
            Event::Began(call) | Event::Ended(call) => {
                self.all_calls[*call].action != "monitor" || !self.all_calls[*call].has_succeeded()
            }
            Event::Published(Happening::Began { key, .. } | Happening::Succeeded { key, .. }) => key.contains(" of "),
            _ => true,
        };
        self.trace.iter().filter(is_telling).map(|entry| format!("{:>8} {}", entry.at_ms, self.line(entry))).collect()
    }
}

impl Drop for World {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let lines = self.lines();
            let first = if std::env::var_os("PENGINE_SEED").is_some() { 0 } else { lines.len().saturating_sub(PRINTED) };
            println!("{}\n{}", self.title, lines[first..].join("\n"));
        }
    }
}
