//! Simulated agents.

use std::collections::BTreeSet;

use pengine_control::{AgentRequest, Lifetime};
use pengined::core::{AgentCall, AgentClass, CallEnd, CallResult};

/// How long a call takes, in milliseconds. A person can watch that.
const TAKES_MS: u64 = 400;
/// How long a probe or a monitor takes.
const LOOK_MS: u64 = 5;

/// The parameter that names actions that fail, with commas between them.
const FAILS: &str = "practice-fails";
/// The parameter with the reason that a failing agent gives.
const REASON: &str = "practice-reason";

/// A parameter that only agents of promotable clones get.
const PROMOTABLE: &str = "CRM_meta_promoted_max";

/// What runs on the nodes.
#[derive(Debug, Default)]
pub(crate) struct Agents {
    /// The nodes that each fence device can switch off, one in each line.
    targets: String,
    /// The active instances with their nodes.
    active: BTreeSet<(String, String)>,
    /// The promoted ones among them.
    promoted: BTreeSet<(String, String)>,
}

impl Agents {
    /// Agents for these nodes. Nothing runs yet.
    pub(crate) fn new<'n>(nodes: impl Iterator<Item = &'n str>) -> Self {
        Self { targets: nodes.map(|node| format!("{node}\n")).collect(), ..Self::default() }
    }

    /// How long a call takes, in milliseconds.
    pub(crate) fn duration(call: &AgentCall) -> u64 {
        if call.action == "monitor" { LOOK_MS } else { TAKES_MS }
    }

    /// Carries out a call on a node.
    pub(crate) fn act(&mut self, node: &str, call: &AgentCall) -> CallResult {
        let place = (call.resource.clone(), node.to_owned());
        let fails = call.parameters.get(FAILS).is_some_and(|names| names.split(',').any(|name| name.trim() == call.action));
        // A service that isn't there can't fail.
        if fails && (call.action != "monitor" || self.active.contains(&place)) {
            let reason = call.parameters.get(REASON).map_or("this agent was told to fail", String::as_str);
            return ended(call, 1, reason);
        }
        match call.action.as_str() {
            "list" => return CallResult { output: self.targets.clone(), ..ended(call, 0, "") },
            "start" | "migrate_from" => {
                self.active.insert(place);
            }
            "stop" | "migrate_to" => {
                self.active.remove(&place);
                self.promoted.remove(&place);
            }
            "promote" => drop(self.promoted.insert(place)),
            "demote" => drop(self.promoted.remove(&place)),
            "monitor" if !self.active.contains(&place) => return ended(call, 7, ""),
            "monitor" if self.promoted.contains(&place) => return ended(call, 8, ""),
            _ => {}
        }
        ended(call, 0, "")
    }

    /// Everything on a node ends, because it was fenced.
    pub(crate) fn cut_off(&mut self, node: &str) {
        self.active.retain(|(_, at)| at != node);
        self.promoted.retain(|(_, at)| at != node);
    }
}

/// The node that a fence device has switched off, if the call did that.
pub(crate) fn switched_off<'c>(call: &'c AgentCall, result: &CallResult) -> Option<&'c str> {
    let is_off =
        call.agent.class == AgentClass::Stonith && matches!(call.action.as_str(), "off" | "reboot") && result.exit_status == 0;
    call.parameters.get(AgentCall::TARGET).filter(|_| is_off).map(String::as_str)
}

/// The score by which an agent that can be promoted asks for it, after its start.
pub(crate) fn promotion_score(node: &str, call: &AgentCall, result: &CallResult) -> Option<AgentRequest> {
    let can_be_promoted = call.parameters.contains_key(PROMOTABLE);
    (can_be_promoted && call.action == "start" && result.exit_status == 0).then(|| AgentRequest::SetAttribute {
        name: format!("master-{}", call.resource),
        value: Some("10".to_owned()),
        node: Some(node.to_owned()),
        lifetime: Lifetime::Reboot,
        private: false,
        dampening: None,
    })
}

fn ended(call: &AgentCall, exit_status: i32, reason: &str) -> CallResult {
    CallResult {
        end: CallEnd::Exited,
        exit_status,
        reason: reason.to_owned(),
        output: String::new(),
        exec_ms: Agents::duration(call),
        queue_ms: 0,
    }
}
