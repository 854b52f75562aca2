//! Corosync: rings of machines, their quorum, and the group of daemons in each ring.
//!
//! The daemons of a ring receive the same messages in the same order. A ring that loses a machine delivers nothing until token
//! and consensus are over. A message that was under way then arrives before the new view, after it or never, in each part.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::chance::{Chance, Span};
use super::site::{Quorum, Site};
use super::steps::Step;

/// How long rings take to merge, in milliseconds.
const MERGE_MS: u64 = 200;

/// The runs of daemons, by node.
pub type Group = BTreeMap<u32, u64>;

/// What corosync tells a daemon.
#[derive(Debug, Clone)]
pub enum Heard {
    /// Corosync counts these machines, with or without a daemon.
    Members(BTreeSet<u32>),
    View(BTreeSet<u32>, bool),
    Quorum(bool),
    Message(u32, Vec<u8>),
}

/// What a node sends to its ring.
#[derive(Debug, Clone)]
pub enum Sent {
    /// This run of the daemon joins the group.
    Join(u64),
    Leave,
    Message(Vec<u8>),
}

#[derive(Debug, Clone)]
struct UnderWay {
    sent_ms: u64,
    due_ms: u64,
    from: u32,
    what: Sent,
    /// The machines that have got it before all others.
    reached: BTreeSet<u32>,
}

/// When a ring lost a machine, and when its remains form new rings.
#[derive(Debug, Clone, Copy)]
struct Break {
    since_ms: u64,
    until_ms: u64,
}

#[derive(Debug, Clone, Default)]
struct Ring {
    /// The machines that still belong to it.
    members: BTreeSet<u32>,
    /// The machines that it began with.
    founders: BTreeSet<u32>,
    group: Group,
    has_quorum: bool,
    under_way: VecDeque<UnderWay>,
    broken: Option<Break>,
}

impl Ring {
    /// Delivers something to the daemons on these machines.
    fn deliver(&self, group: &mut Group, machines: &BTreeSet<u32>, item: UnderWay) -> (Group, Heard) {
        match item.what {
            Sent::Message(part) => return (on(group, &(machines - &item.reached)), Heard::Message(item.from, part)),
            Sent::Join(run) => group.insert(item.from, run),
            Sent::Leave => group.remove(&item.from),
        };
        (on(group, machines), Heard::View(group.keys().copied().collect(), self.has_quorum))
    }
}

/// Whether a message only says that its sender is there.
pub fn is_heartbeat(part: &[u8]) -> bool {
    part.ends_with(br#""messages":["Word"]}"#)
}

fn on(group: &Group, machines: &BTreeSet<u32>) -> Group {
    group.iter().filter(|(node, _)| machines.contains(node)).map(|(&node, &run)| (node, run)).collect()
}

/// Corosync on all machines.
#[derive(Debug, Clone)]
pub struct Corosync {
    site: Site,
    /// Which machines can reach each other.
    links: Vec<BTreeSet<u32>>,
    rings: Vec<Ring>,
    /// The machines that have met all others since their corosync started (`wait_for_all`).
    have_met_all: BTreeSet<u32>,
    is_device_reachable: bool,
    /// When rings may have to change, in milliseconds.
    forms_at: Option<u64>,
    heard: Vec<(Group, Heard)>,
    /// How many parts of messages were sent.
    pub sent: u64,
}

impl Corosync {
    pub fn new(site: Site) -> Self {
        Self {
            site,
            links: vec![(1..=site.nodes).collect()],
            rings: Vec::new(),
            have_met_all: BTreeSet::new(),
            is_device_reachable: true,
            forms_at: None,
            heard: Vec::new(),
            sent: 0,
        }
    }

    fn ring_of(&self, node: u32) -> Option<&Ring> {
        self.rings.iter().find(|ring| ring.members.contains(&node))
    }

    /// The machines that a node's corosync counts. Empty if it doesn't run.
    pub fn members(&self, node: u32) -> BTreeSet<u32> {
        self.ring_of(node).map(|ring| ring.members.clone()).unwrap_or_default()
    }

    /// Whether a node's ring has lost a machine, and delivers nothing.
    pub fn is_pausing(&self, node: u32) -> bool {
        self.ring_of(node).is_some_and(|ring| ring.broken.is_some())
    }

    /// Whether a node's ring is about to fall into several.
    pub fn is_pausing_apart(&self, node: u32) -> bool {
        self.members(node).into_iter().any(|other| !self.reaches(node, other))
    }

    /// Whether the network connects two machines.
    pub fn reaches(&self, node: u32, other: u32) -> bool {
        self.links.iter().any(|part| part.contains(&node) && part.contains(&other))
    }

    pub fn start(&mut self, now: u64, node: u32, chance: &mut dyn Chance) {
        if self.ring_of(node).is_none() {
            self.rings.push(Ring { members: [node].into(), founders: [node].into(), ..Ring::default() });
            self.network_changed(now, chance);
        }
    }

    pub fn end(&mut self, now: u64, node: u32, chance: &mut dyn Chance) {
        for ring in &mut self.rings {
            ring.members.remove(&node);
        }
        self.rings.retain(|ring| !ring.members.is_empty());
        self.have_met_all.remove(&node);
        self.network_changed(now, chance);
    }

    /// From now on, only the machines of each part reach each other.
    pub fn set_links(&mut self, now: u64, links: Vec<BTreeSet<u32>>, chance: &mut dyn Chance) {
        self.links = links;
        self.network_changed(now, chance);
    }

    pub fn set_device_reachable(&mut self, now: u64, is_reachable: bool, chance: &mut dyn Chance) {
        self.is_device_reachable = is_reachable;
        self.network_changed(now, chance);
    }

    fn network_changed(&mut self, now: u64, chance: &mut dyn Chance) {
        for ring in &mut self.rings {
            let is_whole = ring.members == ring.founders && self.links.iter().any(|part| ring.members.is_subset(part));
            match ring.broken {
                // The token was only late.
                Some(broken) if is_whole && now < broken.since_ms + self.site.token_ms => ring.broken = None,
                None if !is_whole => {
                    let late_ms =
                        if let Quorum::Device(most_ms) = self.site.quorum { chance.span_ms(Span::Vote(most_ms)) } else { 0 };
                    ring.broken = Some(Break { since_ms: now, until_ms: now + self.site.pause_ms() + late_ms });
                }
                _ => {}
            }
        }
        self.forms_at = Some(self.forms_at.map_or(now + MERGE_MS, |known| known.min(now + MERGE_MS)));
    }

    pub fn send(&mut self, now: u64, from: u32, what: Sent, chance: &mut dyn Chance) {
        let due_ms = now + chance.span_ms(Span::Message);
        let Some(ring) = self.rings.iter_mut().find(|ring| ring.members.contains(&from)) else { return };
        self.sent += u64::from(matches!(what, Sent::Message(_)));
        ring.under_way.push_back(UnderWay { sent_ms: now, due_ms, from, what, reached: BTreeSet::new() });
    }

    /// What happens next, and when.
    pub fn next_step(&self) -> Option<(u64, Step)> {
        let whole = self.rings.iter().filter(|ring| ring.broken.is_none());
        let deliveries = whole.filter_map(|ring| Some((ring.under_way.front()?.due_ms, Step::Delivery(*ring.members.first()?))));
        self.forms_at.map(|due_ms| (due_ms, Step::Rings)).into_iter().chain(deliveries).min_by_key(|&(due_ms, _)| due_ms)
    }

    /// What a node's ring delivers next.
    pub fn next_sent(&self, node: u32) -> Option<&Sent> {
        Some(&self.ring_of(node)?.under_way.front()?.what)
    }

    pub fn deliver_next(&mut self, node: u32) {
        let ring = self.rings.iter_mut().find(|ring| ring.members.contains(&node)).unwrap();
        let (item, mut group) = (ring.under_way.pop_front().unwrap(), std::mem::take(&mut ring.group));
        self.heard.push(ring.deliver(&mut group, &ring.members, item));
        ring.group = group;
    }

    /// Delivers the next message of a ring only to some of its machines. The others get it as any other.
    pub fn deliver_early(&mut self, machines: &BTreeSet<u32>) {
        let ring = self.rings.iter_mut().find(|ring| machines.is_subset(&ring.members)).unwrap();
        let item = ring.under_way.front().unwrap().clone();
        self.heard.push(ring.deliver(&mut ring.group.clone(), machines, item));
        ring.under_way[0].reached.extend(machines);
    }

    /// What daemons have to hear because of the last step.
    pub fn take_heard(&mut self) -> Vec<(Group, Heard)> {
        std::mem::take(&mut self.heard)
    }

    pub fn form_rings(&mut self, now: u64, chance: &mut dyn Chance) {
        self.forms_at = None;
        let running: BTreeSet<u32> = self.rings.iter().flat_map(|ring| &ring.members).copied().collect();
        let mut parts: Vec<BTreeSet<u32>> = self.links.iter().map(|part| part & &running).collect();
        parts.retain(|part| !part.is_empty());
        let is_pause_over = self.rings.iter().any(|ring| ring.broken.is_some_and(|broken| broken.until_ms <= now));
        if matches!(self.site.quorum, Quorum::Device(_)) && parts.len() > 1 && is_pause_over {
            // The part that comes first gets the vote of a quorum device.
            let first = chance.outcome(parts.len());
            parts.rotate_left(first);
        }
        for part in parts {
            let sources = || self.rings.iter().filter(|ring| !ring.members.is_disjoint(&part));
            // Machines wait only for those that don't answer.
            let waiting = sources().filter(|ring| !ring.founders.is_subset(&part));
            match waiting.filter_map(|ring| Some(ring.broken?.until_ms)).max() {
                None if sources().count() == 1 && sources().all(|ring| ring.broken.is_none()) => {}
                Some(until_ms) if until_ms > now => {
                    for ring in self.rings.iter_mut().filter(|ring| !ring.members.is_disjoint(&part)) {
                        ring.broken.get_or_insert(Break { since_ms: now, until_ms });
                    }
                    self.forms_at = self.forms_at.into_iter().chain([until_ms]).min();
                }
                _ => self.form_ring(part, chance),
            }
        }
        for place in 0..self.rings.len() {
            let ring = &self.rings[place];
            if ring.broken.is_none() && self.has_quorum(&ring.members) != ring.has_quorum {
                let ring = &mut self.rings[place];
                ring.has_quorum = !ring.has_quorum;
                self.heard.push((ring.group.clone(), Heard::Quorum(ring.has_quorum)));
            }
        }
    }

    /// Takes these machines out of their rings, and makes one of them.
    fn form_ring(&mut self, members: BTreeSet<u32>, chance: &mut dyn Chance) {
        let mut new = Ring { founders: members.clone(), ..Ring::default() };
        let mut former_groups = Vec::new();
        for old in self.rings.iter_mut().filter(|ring| !ring.members.is_disjoint(&members)) {
            let stay = &old.members & &members;
            let is_early = |item: &&UnderWay| old.broken.is_none_or(|broken| item.sent_ms <= broken.since_ms);
            // Machines that stay together get the same messages, and a sender gets each of its own that another machine has got.
            let is_certain = |item: &UnderWay| item.reached.iter().any(|node| stay.contains(node) || stay.contains(&item.from));
            let certain = old.under_way.iter().rposition(is_certain).map_or(0, |last| last + 1);
            let possible = old.under_way.iter().skip(certain).take_while(is_early).count();
            let delivered = certain + if possible > 0 { chance.outcome(possible + 1) } else { 0 };
            let mut group = old.group.clone();
            for item in old.under_way.iter().take(delivered) {
                self.heard.push(old.deliver(&mut group, &stay, item.clone()));
            }
            let own = old.under_way.iter().skip(delivered).filter(|item| stay.contains(&item.from));
            new.under_way.extend(own.map(|item| UnderWay { reached: BTreeSet::new(), ..item.clone() }));
            new.group.extend(on(&group, &stay));
            former_groups.extend(Some(group).filter(|group| !on(group, &stay).is_empty()));
            old.members = &old.members - &stay;
        }
        self.rings.retain(|ring| !ring.members.is_empty());
        if members.len() == self.site.nodes as usize {
            self.have_met_all.clone_from(&members);
        }
        new.has_quorum = self.has_quorum(&members);
        self.heard.push((new.group.clone(), Heard::Members(members.clone())));
        let heard = match former_groups.iter().all(|group| *group == new.group) {
            true => Heard::Quorum(new.has_quorum),
            false => Heard::View(new.group.keys().copied().collect(), new.has_quorum),
        };
        self.heard.push((new.group.clone(), heard));
        self.rings.push(Ring { members, ..new });
    }

    fn has_quorum(&self, members: &BTreeSet<u32>) -> bool {
        let all = self.site.nodes as usize;
        let has_vote = |ring: &Ring| ring.has_quorum && ring.founders.len() * 2 == all && ring.members != *members;
        match self.site.quorum {
            _ if members.len() * 2 > all => true,
            Quorum::Majority => false,
            Quorum::TwoNode => members.is_subset(&self.have_met_all),
            Quorum::Device(_) => members.len() * 2 == all && self.is_device_reachable && !self.rings.iter().any(has_vote),
        }
    }
}
