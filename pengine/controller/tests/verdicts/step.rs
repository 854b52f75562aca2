//! The random steps of a life.

use fastrand::Rng;

use super::layout::{DEFAULTS, Layout, NODES, OPTIONS, Primitive, TEMPLATE};
use super::site::{Place, Site};

/// What an administrator asks for. A resource comes before a node.
#[derive(Debug, Clone)]
pub enum Command {
    Start(String),
    Stop(String),
    Restart(String),
    Manage(String),
    Unmanage(String),
    /// Removes `maintenance` from a resource and its members.
    EndMaintenance(String),
    Move(String, String),
    Ban(String, String),
    Clear(String, Option<String>),
    Cleanup(String, Option<String>),
    Standby(String, bool),
    NodeMaintenance(String, bool),
    ConfirmOff(String),
    /// Deletes a transient attribute of a node.
    DeleteAttribute(String, String),
    Ticket(bool),
    Set(Setting),
    /// Gives a primitive a new parameter.
    Port(String, u32),
    Create(Primitive),
    /// Adds a location rule that no node satisfies.
    Strand(String),
    DeleteConstraint(String),
}

/// A meta-attribute or a cluster option. Without a value, it is removed.
#[derive(Debug, Clone)]
pub struct Setting {
    pub owner: String,
    pub name: String,
    pub value: Option<String>,
}

#[derive(Debug)]
pub enum Step {
    Command(Command),
    Crash(Place),
    PromoteByHand(Place),
    /// This work fails from now on.
    BreakAgent(Vec<String>),
    /// The agents and the fence device work again.
    Repair,
    Lose(String),
    Boot(String),
    /// Repairs the agents, and carries out one of the offered remedies.
    Remedy,
}

impl Setting {
    pub fn new(owner: &str, name: &str, value: Option<&str>) -> Self {
        Self { owner: owner.to_owned(), name: name.to_owned(), value: value.map(str::to_owned) }
    }

    pub fn random(chance: &mut Rng, layout: &Layout) -> Self {
        let primitive = chance.choice(&layout.primitives).unwrap();
        let owner = match chance.u8(..6) {
            0 => DEFAULTS,
            1 => TEMPLATE,
            _ => any_of_family(chance, primitive),
        };
        let (name, unusual, usual) = match chance.u8(..5) {
            0 => ("is-managed", "false", "true"),
            1 => ("maintenance", "true", "false"),
            2 if primitive.is_promotable && owner == primitive.top() => ("target-role", "Unpromoted", "Promoted"),
            _ => ("target-role", "Stopped", "Started"),
        };
        Self::new(owner, name, Some(if chance.u8(..3) > 0 { unusual } else { usual }))
    }
}

fn any_of_family<'p>(chance: &mut Rng, primitive: &'p Primitive) -> &'p str {
    primitive.family().nth(chance.usize(..=primitive.parents.len())).unwrap()
}

impl Command {
    fn random(chance: &mut Rng, layout: &Layout, site: &Site) -> Option<Self> {
        let primitive = chance.choice(&layout.primitives)?;
        let (resource, node) = (any_of_family(chance, primitive).to_owned(), chance.choice(NODES)?.to_owned());
        Some(match chance.u8(..26) {
            0 | 1 => Self::Start(resource),
            2 | 3 => Self::Stop(resource),
            4 => Self::Restart(resource),
            5 => Self::Manage(resource),
            6 | 7 => Self::Unmanage(resource),
            8 | 9 if !primitive.is_cloned => Self::Move(resource, node),
            10 => Self::Ban(resource, node),
            11 => Self::Cleanup(resource, None),
            12 | 13 => Self::Standby(node, true),
            14 => Self::NodeMaintenance(node, true),
            15 | 16 if primitive.needs_ticket => Self::Ticket(!site.has_ticket),
            17..=19 => Self::Set(Setting::random(chance, layout)),
            20 => Self::Set(Setting::new(OPTIONS, "maintenance-mode", Some("true"))),
            21..=23 => Self::Port(primitive.id.clone(), chance.u32(1..65536)),
            24 => Self::Create(Primitive::random(chance, format!("new{}", layout.primitives.len()))),
            25 => Self::Strand(primitive.top().to_owned()),
            _ => return None,
        })
    }

    /// The command that takes this one back.
    pub fn opposite(&self) -> Option<Self> {
        Some(match self.clone() {
            Self::Stop(resource) => Self::Start(resource),
            Self::Unmanage(resource) => Self::Manage(resource),
            Self::Move(resource, _) | Self::Ban(resource, _) => Self::Clear(resource, None),
            Self::Standby(node, true) => Self::Standby(node, false),
            Self::NodeMaintenance(node, true) => Self::NodeMaintenance(node, false),
            Self::Set(setting) if setting.value.is_some() => Self::Set(Setting { value: None, ..setting }),
            _ => return None,
        })
    }
}

impl Step {
    /// None if the chosen step is impossible now. `undos` has the commands that take earlier ones back.
    pub fn random(chance: &mut Rng, layout: &Layout, site: &Site, undos: &mut Vec<Command>) -> Option<Self> {
        let node = chance.choice(NODES)?.to_owned();
        let instance = chance.choice(site.world.machines.active.keys()).filter(|(_, node)| site.online.contains(node));
        Some(match chance.u8(..28) {
            0..=2 => Self::Crash(instance?.clone()),
            3 | 4 => {
                let Primitive { id, is_promotable, .. } = chance.choice(&layout.primitives)?;
                let action = ["start", "stop", "promote"][chance.usize(..if *is_promotable { 3 } else { 2 })];
                let nodes = if chance.bool() { &NODES[..] } else { &[node.as_str()] };
                Self::BreakAgent(nodes.iter().map(|node| format!("{action} {id} on {node}")).collect())
            }
            5 if site.awaits_fencing() || !site.failures.is_empty() => Self::Repair,
            6 | 7 if site.online.contains(&node) && site.has_quorum() => Self::Lose(node),
            6..=9 if !site.online.contains(&node) && !site.lost.contains(&node) => Self::Boot(node),
            10 | 11 => Self::Remedy,
            12..=15 if !undos.is_empty() => Self::Command(undos.swap_remove(chance.usize(..undos.len()))),
            16.. => Self::Command(Command::random(chance, layout, site)?),
            _ => return None,
        })
    }
}
