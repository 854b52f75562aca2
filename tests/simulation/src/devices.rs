//! Fence devices. Each knows all nodes, and answers as the executor does for a real agent.
//!
//! | agent | what it does |
//! |---|---|
//! | `fence_power` | switches a machine off, on, or both |
//! | `fence_supply` | switches one of a machine's two power supplies |
//! | `fence_storage` | cuts a machine off from its storage, so that its services die. Only the machine itself can undo that |
//! | `fence_fabric` | does the same at a switch, where any node can undo it |
//! | `fence_watchdog` | nothing: the daemons themselves take care of their watchdogs |

use pengine_controller::core::{Agent, AgentAction, AgentCall, AgentClass, AgentMetadata, WATCHDOG_AGENT};

use super::site::{name, number};
use super::trace::{Call, Event};
use super::world::World;

const STORAGE: &str = "fence_storage";
const FABRIC: &str = "fence_fabric";
const SUPPLY: &str = "fence_supply";
/// The status with which the executor refuses an `on` that only the target may call.
const ONLY_BY_TARGET: i32 = 3;

/// The meta-data of an agent, if it is a fence agent.
pub(super) fn metadata(agent: &Agent) -> Option<AgentMetadata> {
    let action = |name: &str| {
        let unfences = name == "on" && agent.name == STORAGE;
        AgentAction { name: name.to_owned(), automatic: unfences, on_target: unfences }
    };
    let actions = || ["on", "off", "reboot", "list", "status", "monitor"].map(action).into();
    (agent.class == AgentClass::Stonith).then(|| AgentMetadata { actions: actions(), ..AgentMetadata::default() })
}

impl World {
    /// Carries out an action of a device. Returns the exit status and the output.
    pub(super) fn use_device(&mut self, call: &Call) -> (i32, String) {
        match (call.action.as_str(), call.target()) {
            ("start", _) => drop(self.executor(call.node).devices.insert(call.resource.clone())),
            ("stop", _) => drop(self.executor(call.node).devices.remove(&call.resource)),
            ("probe", _) if !self.executor(call.node).devices.contains(&call.resource) => return (7, String::new()),
            ("list", _) => return (0, self.nodes().map(name).collect::<Vec<_>>().join("\n")),
            ("status", _) if call.parameter(AgentCall::TARGET).is_some_and(|target| self.machine(number(target)).is_cut_off) => {
                return (7, String::new());
            }
            (_, Some(target)) if [STORAGE, FABRIC].contains(&call.agent.as_str()) => return self.switch_storage(call, target),
            (_, Some(target)) if call.agent != WATCHDOG_AGENT => self.switch_power(call, target),
            _ => {}
        }
        (0, String::new())
    }

    fn switch_power(&mut self, call: &Call, target: u32) {
        let machine = self.machine_mut(target);
        if call.action == "on" {
            machine.dead_supplies.remove(&call.resource);
            if !machine.is_on && machine.boots_at.is_none() {
                self.boot_soon(target);
            }
            return;
        }
        let was_live = machine.dead_supplies.insert(call.resource.clone());
        let loses_power = call.agent != SUPPLY || (was_live && machine.dead_supplies.len() > 1);
        if call.action == "reboot" || call.agent != SUPPLY {
            machine.dead_supplies.remove(&call.resource);
        }
        if loses_power {
            self.record(target, Event::Fenced(call.resource.clone(), call.node));
            if call.action == "reboot" { self.reset(target) } else { self.power_off(target) }
        }
    }

    fn switch_storage(&mut self, call: &Call, target: u32) -> (i32, String) {
        match call.action.as_str() {
            "on" if call.parameter(AgentCall::AFTER_OFF).is_some() => {}
            "on" if call.agent == STORAGE && call.node != target => {
                return (ONLY_BY_TARGET, format!("{} has to do it", name(target)));
            }
            "on" => self.machine_mut(target).is_cut_off = false,
            _ if self.machine(call.node).is_cut_off => return (1, format!("{} has no storage itself", name(call.node))),
            _ => {
                self.record(target, Event::Fenced(call.resource.clone(), call.node));
                self.machine_mut(target).is_cut_off = true;
                self.machine_mut(target).services.clear();
            }
        }
        (0, String::new())
    }
}
