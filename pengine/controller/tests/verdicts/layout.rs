//! Random resources and constraints, and their text in the crm language.

use fastrand::Rng;
use pengine::config::CALLER_DEVICE;

pub const NODES: [&str; 3] = ["n1", "n2", "n3"];
pub const TICKET: &str = "site";
/// The ids of the sets with the resource defaults and the cluster options.
pub const DEFAULTS: &str = "rsc-options";
pub const OPTIONS: &str = "cib-bootstrap-options";
pub const TEMPLATE: &str = "base";
/// No monitor has a longer interval, in seconds.
pub const LONGEST_INTERVAL: u64 = 31;

#[derive(Debug, Clone)]
pub struct Primitive {
    pub id: String,
    /// Its group and its clone, the nearest first.
    pub parents: Vec<String>,
    pub has_template: bool,
    pub is_cloned: bool,
    pub is_promotable: bool,
    pub blocks_on_failure: bool,
    pub needs_ticket: bool,
    /// It keeps running when its ticket is revoked.
    pub freezes: bool,
}

impl Primitive {
    pub fn random(chance: &mut Rng, id: String) -> Self {
        Self {
            id,
            parents: Vec::new(),
            has_template: chance.u8(..3) == 0,
            is_cloned: false,
            is_promotable: false,
            blocks_on_failure: chance.u8(..4) == 0,
            needs_ticket: false,
            freezes: false,
        }
    }

    /// Its own id, and those of its parents.
    pub fn family(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.id).chain(&self.parents).map(String::as_str)
    }

    pub fn top(&self) -> &str {
        self.parents.last().unwrap_or(&self.id)
    }

    pub fn text(&self) -> String {
        let agent = if self.has_template { format!("@{TEMPLATE}") } else { "ocf:test:Service".to_owned() };
        let on_fail = if self.blocks_on_failure { " on-fail=block" } else { "" };
        let mut text = format!("primitive {} {agent} params port=0 op monitor interval=30s{on_fail}", self.id);
        if self.is_promotable {
            text += &format!(" op monitor interval={LONGEST_INTERVAL}s role=Promoted{on_fail}");
        }
        if self.blocks_on_failure {
            text += " op stop interval=0 on-fail=block";
        }
        text
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Link {
    MandatoryOrder,
    OptionalOrder,
    Together,
    RatherTogether,
    Apart,
}

/// A constraint between two resources.
pub struct Tie {
    pub id: String,
    pub link: Link,
    pub dependent: String,
    pub on: String,
    pub on_primary: bool,
}

impl Tie {
    fn text(&self) -> String {
        let Self { id, dependent, on, .. } = self;
        let (action, role) = if self.on_primary { ("promote", ":Promoted") } else { ("start", "") };
        let order = |kind| format!("order {id} {kind}: {on}:{action} {dependent}:start");
        let colocation = |score| format!("colocation {id} {score}: {dependent} {on}{role}");
        match self.link {
            Link::MandatoryOrder => order("Mandatory"),
            Link::OptionalOrder => order("Optional"),
            Link::Together => colocation("inf"),
            Link::RatherTogether => colocation("50"),
            Link::Apart => colocation("-inf"),
        }
    }
}

#[derive(Default)]
pub struct Layout {
    /// Each one depends only on earlier ones, so there are no cycles.
    pub primitives: Vec<Primitive>,
    pub ties: Vec<Tie>,
    pub has_fencing: bool,
    /// The commands for the first configuration.
    pub commands: Vec<String>,
}

impl Layout {
    pub fn random(chance: &mut Rng) -> Self {
        let mut layout = Self { has_fencing: chance.u8(..6) > 0, ..Self::default() };
        layout.commands = vec![
            format!("property {OPTIONS}: stonith-enabled={}", layout.has_fencing),
            // The threshold ends the attempts of an agent that keeps failing.
            format!("rsc_defaults {DEFAULTS}: migration-threshold=2 resource-stickiness={}", chance.u8(..2) * 100),
            format!("rsc_template {TEMPLATE} ocf:test:Service"),
            format!("primitive {CALLER_DEVICE} stonith:{CALLER_DEVICE} params pcmk_host_check=none")
                + " meta is-managed=false target-role=Started",
        ];
        for number in 0..chance.u8(2..5) {
            layout.add_resource(chance, number);
        }
        for node in NODES {
            let promotable = layout.primitives.iter().filter(|primitive| primitive.is_promotable);
            let scores: String = promotable.map(|primitive| format!(" master-{}=1000", primitive.id)).collect();
            layout.commands.push(format!("node {node} attributes room=east{scores}"));
        }
        layout
    }

    fn add_resource(&mut self, chance: &mut Rng, number: u8) {
        let (is_cloned, needs_ticket) = (chance.u8(..3) == 0, chance.u8(..6) == 0);
        let is_promotable = is_cloned && chance.bool();
        let freezes = needs_ticket && chance.u8(..4) == 0;
        let size = if !is_promotable && chance.u8(..3) == 0 { 2 } else { 1 };
        // The simulated machines let only disks run on several nodes.
        let stem = if is_cloned { "disk" } else { "vm" };
        let ids: Vec<String> = ["x", "y"][..size].iter().map(|letter| format!("{stem}{number}{letter}")).collect();
        let mut parents = Vec::new();
        if size > 1 {
            self.commands.push(format!("group group{number} {}", ids.join(" ")));
            parents.push(format!("group{number}"));
        }
        if is_cloned {
            let (child, interleave) = (parents.last().unwrap_or(&ids[0]), chance.bool());
            self.commands.push(format!("clone clone{number} {child} meta promotable={is_promotable} interleave={interleave}"));
            parents.push(format!("clone{number}"));
        }
        let top = parents.last().unwrap_or(&ids[0]);
        if needs_ticket {
            let policy = if freezes { "freeze" } else { "stop" };
            self.commands.push(format!("rsc_ticket ticket{number} {TICKET}: {top} loss-policy={policy}"));
        }
        for _ in 0..chance.u8(..3) {
            self.add_tie(chance, top, is_cloned);
        }
        for id in ids {
            let primitive = Primitive {
                parents: parents.clone(),
                is_cloned,
                is_promotable,
                needs_ticket,
                freezes,
                ..Primitive::random(chance, id)
            };
            self.commands.push(primitive.text());
            self.primitives.push(primitive);
        }
    }

    fn add_tie(&mut self, chance: &mut Rng, dependent: &str, is_cloned: bool) {
        use Link::{Apart, MandatoryOrder, OptionalOrder, RatherTogether, Together};
        let Some(other) = chance.choice(&self.primitives) else { return };
        let links = [MandatoryOrder, MandatoryOrder, OptionalOrder, Together, Together, RatherTogether, Apart];
        // A clone can't be colocated with a single resource.
        let link = *chance.choice(if is_cloned && !other.is_cloned { &links[..3] } else { &links }).unwrap();
        let on = if other.is_cloned || chance.bool() { other.top() } else { &other.id };
        let on_primary = other.is_promotable && chance.bool();
        let tie =
            Tie { id: format!("tie{}", self.ties.len()), link, dependent: dependent.to_owned(), on: on.to_owned(), on_primary };
        self.commands.push(tie.text());
        self.ties.push(tie);
    }

    /// The primitives of a resource.
    pub fn below(&self, resource: &str) -> Vec<&Primitive> {
        self.primitives.iter().filter(|primitive| primitive.family().any(|id| id == resource)).collect()
    }

    /// What a primitive can't start without, and whether that has to be promoted.
    pub fn needs(&self, primitive: &Primitive) -> Vec<(&Primitive, bool)> {
        let earlier_members = self.below(primitive.top()).into_iter().take_while(|member| member.id != primitive.id);
        let mut needs: Vec<_> = earlier_members.map(|member| (member, false)).collect();
        for tie in &self.ties {
            if tie.dependent == primitive.top() && matches!(tie.link, Link::MandatoryOrder | Link::Together) {
                needs.extend(self.below(&tie.on).into_iter().map(|needed| (needed, tie.on_primary)));
            }
        }
        needs
    }

    /// A primitive, and all that can move it or hold it back, directly or through others.
    pub fn relatives(&self, primitive: &Primitive) -> Vec<&Primitive> {
        let mut tops = std::collections::BTreeSet::from([primitive.top()]);
        // No chain is longer than the list of ties.
        for _ in &self.ties {
            for tie in self.ties.iter().filter(|tie| tie.link != Link::OptionalOrder) {
                let ends = [&tie.dependent, self.below(&tie.on)[0].top()];
                if ends.iter().any(|end| tops.contains(end)) {
                    tops.extend(ends);
                }
            }
        }
        self.primitives.iter().filter(|other| tops.contains(other.top())).collect()
    }
}
