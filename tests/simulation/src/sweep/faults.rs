//! The faults of the sweep, and the steps before which each can make a difference.

use std::collections::BTreeSet;
use std::fmt;

use pengine_node::Output;

use crate::agents::Fault as AgentFault;
use crate::corosync::{Sent, is_heartbeat};
use crate::disk::Write;
use crate::remotes::{REMOTE, launcher_of};
use crate::site::name;
use crate::steps::Step;
use crate::trace::Call;
use crate::world::World;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fault {
    /// The machine stays off until it is fenced or repaired.
    PowerLoss(u32),
    /// All cluster nodes lose their power, and boot again.
    Blackout,
    /// The daemon dies, and systemd restarts it.
    Crash(u32),
    CrashOfAll,
    /// The daemon dies, and stays away.
    Kill(u32),
    /// The node doesn't learn that the others have lost it. Only its watchdog stops its services.
    CorosyncHangs(u32),
    /// This node reaches no other.
    Split(u32),
    SplitOfAll,
    /// The next message reaches these nodes, and then the network parts them from the others.
    PartialDelivery(Vec<u32>),
    /// The network is whole again.
    Merge,
    /// The next write fails, and all later ones until the repair.
    FullDisk(u32),
    /// The next write ends only with the repair.
    DiskHangs(u32),
    AgentFails(u32),
    /// The agent fails after it has done its work.
    AgentFailsLate(u32),
    AgentHangs(u32),
}

impl fmt::Display for Fault {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (what, nodes) = match self {
            Self::PowerLoss(node) => ("power-loss", vec![*node]),
            Self::Blackout => ("blackout", vec![]),
            Self::Crash(node) => ("crash", vec![*node]),
            Self::CrashOfAll => ("crash-all", vec![]),
            Self::Kill(node) => ("kill", vec![*node]),
            Self::CorosyncHangs(node) => ("corosync-hangs", vec![*node]),
            Self::Split(node) => ("split", vec![*node]),
            Self::SplitOfAll => ("split-all", vec![]),
            Self::PartialDelivery(nodes) => ("reaches-only", nodes.clone()),
            Self::Merge => ("merge", vec![]),
            Self::FullDisk(node) => ("full-disk", vec![*node]),
            Self::DiskHangs(node) => ("disk-hangs", vec![*node]),
            Self::AgentFails(node) => ("agent-fails", vec![*node]),
            Self::AgentFailsLate(node) => ("agent-fails-late", vec![*node]),
            Self::AgentHangs(node) => ("agent-hangs", vec![*node]),
        };
        out.write_str(what)?;
        nodes.into_iter().try_for_each(|node| write!(out, "-{}", name(node)))
    }
}

impl Fault {
    pub fn strike(&self, world: &mut World) {
        match self {
            &Self::PowerLoss(node) => {
                // A guest ends with the process that its launcher has started.
                let hosts = launcher_of(node).map(|launcher| (launcher, world.active(launcher)));
                match hosts {
                    Some((launcher, hosts)) => hosts.into_iter().for_each(|host| world.crash_service(host, launcher)),
                    None => world.power_off(node),
                }
            }
            Self::Blackout => world.nodes().for_each(|node| world.reset(node)),
            &Self::Crash(node) => world.crash_daemon(node),
            Self::CrashOfAll => world.nodes().for_each(|node| world.crash_daemon(node)),
            &Self::Kill(node) => world.kill_daemon(node),
            &Self::CorosyncHangs(node) => world.hang_corosync(node),
            &Self::Split(node) => world.cut(&[node]),
            Self::SplitOfAll => world.nodes().for_each(|node| world.cut(&[node])),
            Self::PartialDelivery(nodes) => {
                world.corosync.deliver_early(&nodes.iter().copied().collect());
                world.pass_on_heard();
                world.cut(nodes);
            }
            Self::Merge => world.connect(),
            &Self::FullDisk(node) => world.machine_mut(node).disk.is_full = true,
            &Self::DiskHangs(node) => world.machine_mut(node).disk.hangs = true,
            &Self::AgentFails(node) => world.spoil_next_call(node, AgentFault::Exits(1)),
            &Self::AgentFailsLate(node) => world.spoil_next_call(node, AgentFault::Denies),
            &Self::AgentHangs(node) => world.spoil_next_call(node, AgentFault::Holds),
        }
        world.follow_launchers();
    }

    /// Whether it only makes daemons of cluster nodes restart.
    pub fn is_crash(&self) -> bool {
        matches!(self, Self::Crash(node) if *node < REMOTE) || *self == Self::CrashOfAll
    }
}

/// The faults to try before a step. A fault of a node is tried before each step with which that node changes something outside of
/// its daemon's memory, and before each delivery. At any other step it would only repeat one of these cases.
pub fn before(world: &World, step: Step) -> Vec<Fault> {
    match step {
        Step::Delivery(node) => match world.corosync.next_sent(node) {
            Some(Sent::Message(part)) if is_heartbeat(part) => Vec::new(),
            Some(Sent::Message(_)) => [anywhere(world), partial_deliveries(&world.corosync.members(node))].concat(),
            _ => anywhere(world),
        },
        Step::Effect(node) => match world.next_effect(node) {
            Some(Output::Send(part)) if !is_heartbeat(part) => of_node(world, node),
            Some(Output::Call(call)) if call.action != "monitor" => of_node(world, node),
            Some(Output::Exit) => of_node(world, node),
            _ => Vec::new(),
        },
        Step::Write(node) => match world.machine(node).disk.next_write() {
            Some(Write::Instance(_)) => vec![Fault::Crash(node)],
            _ if world.machine(node).disk.is_full => of_node(world, node),
            _ => [of_node(world, node), vec![Fault::FullDisk(node), Fault::DiskHangs(node)]].concat(),
        },
        Step::Agent(node) => match world.next_ending_call(node).filter(|&place| !is_repetition(world, place)) {
            Some(place) => of_call(world, &world.all_calls[place]),
            None => Vec::new(),
        },
        Step::Wait(_) | Step::Rings | Step::WatchdogReset(_) | Step::Boot(_) | Step::LateCall(_) | Step::Input(_) => Vec::new(),
    }
}

/// The faults of all machines and of the network.
pub fn anywhere(world: &World) -> Vec<Fault> {
    let mut faults: Vec<Fault> = world.places().flat_map(|node| of_node(world, node)).collect();
    faults.push(Fault::Blackout);
    if world.site.watchdog_ms.is_some() {
        faults.extend(world.nodes().filter(|&node| !world.corosync.members(node).is_empty()).map(Fault::CorosyncHangs));
    }
    if world.nodes().filter(|&node| world.has_daemon(node)).count() > 1 {
        faults.push(Fault::CrashOfAll);
    }
    let peers = |node| world.nodes().filter(|&other| other != node && world.corosync.reaches(node, other)).count();
    // Two nodes can be parted in only one way.
    let is_new = |&node: &u32| peers(node) > 1 || world.nodes().any(|other| other < node && world.corosync.reaches(node, other));
    faults.extend(world.nodes().filter(is_new).map(Fault::Split));
    if peers(1) > 1 {
        faults.push(Fault::SplitOfAll);
    }
    if peers(1) + 1 < world.nodes().count() {
        faults.push(Fault::Merge);
    }
    faults
}

fn of_node(world: &World, node: u32) -> Vec<Fault> {
    let is_used = !world.is_remote(node) || world.all_calls.iter().any(|call| call.node == node);
    let mut faults = Vec::new();
    if is_used && world.machine(node).is_on {
        faults.push(Fault::PowerLoss(node));
    }
    if is_used && world.has_daemon(node) {
        faults.extend([Fault::Crash(node), Fault::Kill(node)]);
    }
    faults
}

fn of_call(world: &World, call: &Call) -> Vec<Fault> {
    let node = call.node;
    let mut faults = of_node(world, node);
    if call.host != node {
        faults.extend(of_node(world, call.host));
    }
    // A connection has no agent that could fail, and a device's resource calls none for a probe or a stop (STON-33).
    let has_agent = !(call.is_of_connection || call.is_of_device && matches!(call.action.as_str(), "probe" | "stop"));
    if has_agent && world.fault_of(call).is_none() {
        faults.extend([Fault::AgentFails(node), Fault::AgentHangs(node)]);
        faults.extend((call.changes_role() && !call.is_of_device).then_some(Fault::AgentFailsLate(node)));
    }
    faults
}

fn partial_deliveries(ring: &BTreeSet<u32>) -> Vec<Fault> {
    let part = |bits: u32| (0..).zip(ring).filter(|(bit, _)| bits >> bit & 1 == 1).map(|(_, &node)| node).collect();
    (1..(1 << ring.len()) - 1).map(part).map(Fault::PartialDelivery).collect()
}

/// Whether a call only repeats a monitor.
fn is_repetition(world: &World, place: usize) -> bool {
    let call = &world.all_calls[place];
    let last = world.all_calls[..place].iter().rfind(|other| other.node == call.node && other.resource == call.resource);
    call.action == "monitor" && last.is_some_and(|last| last.action == "monitor")
}
