//! Follows the members: which nodes the core takes for online, and which have a worker.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use super::inventories::Arrivals;
use super::{Error, Input, Notice, State};
use crate::core::{Core, CoreInput, Member, Membership, NodeList};
use crate::worker::{Host, StartedInstance};

/// What a controller knows about its nodes.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Members {
    /// The names of the configured nodes.
    configured: BTreeSet<String>,
    /// What the caller has said last.
    reported: Option<Membership>,
    /// What the core was told last.
    told: Option<Membership>,
    /// What may still run on nodes that are away.
    away: BTreeMap<String, Vec<StartedInstance>>,
    /// The nodes that were fenced while they had a worker.
    fenced: BTreeSet<String>,
    #[serde(default)]
    pub(super) arrivals: Arrivals,
    /// The core has been told what was reported, and each of its members has a worker. This saves comparing the lists after each input.
    #[serde(skip)]
    are_followed: bool,
}

impl Members {
    pub(super) fn of(core: &Core) -> Self {
        Self { configured: core.configured_members().map(|node| node.name).collect(), ..Self::default() }
    }

    pub(super) fn are_known(&self) -> bool {
        self.told.is_some()
    }

    /// Nothing runs on a node any more.
    pub(super) fn note_fenced(&mut self, node: &str) {
        if self.away.remove(node).is_none() {
            self.fenced.insert(node.to_owned());
        }
    }
}

impl State {
    fn configured_node(&self, name: &str) -> Result<Member, Error> {
        let found = self.core.configured_members().find(|node| node.name.eq_ignore_ascii_case(name));
        found.ok_or_else(|| Error::UnknownNode(name.to_owned()))
    }

    /// The name of an online node, as the configuration spells it.
    pub(super) fn online_node(&self, name: &str) -> Result<String, Error> {
        let name = match self.core.remote_named(name) {
            Some(remote) => remote.to_owned(),
            None => self.configured_node(name)?.name,
        };
        if self.core.is_online(&name) { Ok(name) } else { Err(Error::Offline(name)) }
    }

    pub(super) fn set_members(&mut self, online: &[String], quorum: bool) -> Result<(), Error> {
        let configured = BTreeMap::from_iter(self.core.configured_members().map(|node| (node.name.to_ascii_lowercase(), node)));
        let find =
            |name: &String| configured.get(&name.to_ascii_lowercase()).cloned().ok_or_else(|| Error::UnknownNode(name.clone()));
        let mut members = online.iter().map(find).collect::<Result<Vec<Member>, Error>>()?;
        members.sort_by(|first, second| first.name.cmp(&second.name));
        members.dedup();
        let membership = Membership { members, quorum };
        self.members.arrivals.keep_members(&membership);
        if let Some(wait_ms) = self.core.inventory_wait_ms() {
            let known = self.members.reported.iter().flat_map(|known| &known.members);
            let known = BTreeSet::from_iter(known.map(|node| node.name.as_str()));
            for node in membership.members.iter().filter(|node| !known.contains(node.name.as_str())) {
                self.members.arrivals.add(&node.name, self.clock.now().monotonic_ms + wait_ms);
            }
        }
        (self.members.reported, self.members.are_followed) = (Some(membership), false);
        self.follow_members().into_iter().for_each(|input| self.run(input));
        Ok(())
    }

    pub(super) fn note_inventory(&mut self, node: &str, resources: Vec<String>) -> Result<(), Error> {
        if self.core.inventory_wait_ms().is_none() {
            return Err(Error::refused("inventories are not in use; add inventories() to the configuration"));
        }
        let reported = self.members.reported.iter().flat_map(|reported| &reported.members);
        let Some(member) = reported.into_iter().find(|member| member.name.eq_ignore_ascii_case(node)) else {
            return Err(Error::Offline(self.configured_node(node)?.name));
        };
        let member = member.clone();
        if let Some(names) = self.members.arrivals.note_inventory(&member.name, resources, self.clock.now().monotonic_ms) {
            self.core.extend_inventory(&member, names);
            // This event changes nothing, and brings the effects.
            self.run(Input::Core(CoreInput::NodeListChanged(NodeList::default())));
        }
        Ok(())
    }

    /// Lets the nodes join that have sent their inventories, or are too late with them.
    pub(super) fn admit_nodes(&mut self) {
        if self.members.arrivals.release(self.clock.now().monotonic_ms) {
            self.follow_members().into_iter().for_each(|input| self.run(input));
        }
    }

    /// The next input that brings the core and the workers closer to the reported members.
    pub(super) fn follow_members(&mut self) -> Option<Input> {
        // By itself, the core only takes fenced nodes out of its members.
        if self.members.are_followed && self.workers.by_node().len() == self.core.membership().members.len() {
            return None;
        }
        self.members.are_followed = false;
        if let Some(membership) = self.untold_membership() {
            for node in membership.members.iter().filter(|node| !self.was_told_of(&node.name)).cloned().collect::<Vec<_>>() {
                self.core.forget_histories_on(&node, self.members.arrivals.take(&node.name));
            }
            self.core.stay_among(&membership);
            self.members.told = Some(membership.clone());
            return Some(Input::Core(CoreInput::MembershipChanged(membership)));
        }
        let online = self.core.membership();
        // Both lists are sorted.
        if self.workers.by_node().keys().eq(online.members.iter().map(|node| &node.name)) {
            self.members.are_followed = self.members.reported == self.members.told;
            return None;
        }
        let names = BTreeSet::from_iter(online.members.iter().map(|node| &node.name));
        let gone: Vec<String> = self.workers.by_node().keys().filter(|node| !names.contains(node)).cloned().collect();
        if !gone.is_empty() {
            gone.iter().for_each(|node| self.retire_worker(node));
            self.core.begin_term();
            // This event changes nothing, and brings the effects of the new term.
            return Some(Input::Core(CoreInput::NodeListChanged(NodeList::default())));
        }
        let node = online.members.iter().find(|node| !self.workers.by_node().contains_key(&node.name))?.name.clone();
        let mut worker = Host::new(node.clone());
        worker.restore_instances(self.members.away.remove(&node).unwrap_or_default());
        self.members.fenced.remove(&node);
        self.workers.insert(&node, worker);
        Some(Input::WorkerStarted(node))
    }

    fn was_told_of(&self, node: &str) -> bool {
        self.members.told.as_ref().is_some_and(|told| told.has(node))
    }

    /// The members, if the core doesn't have them yet. A node that returns waits for the end of its fencing, which may still hit it.
    fn untold_membership(&self) -> Option<Membership> {
        let reported = self.members.reported.as_ref().filter(|&reported| Some(reported) != self.members.told.as_ref())?;
        let may_join = |node: &&Member| {
            !self.members.arrivals.is_waiting(&node.name)
                && (!self.core.is_being_fenced(&node.name) || self.was_told_of(&node.name))
        };
        let membership =
            Membership { members: reported.members.iter().filter(may_join).cloned().collect(), quorum: reported.quorum };
        let is_early = !self.members.are_known() && membership.members.is_empty() && !reported.members.is_empty();
        (Some(&membership) != self.members.told.as_ref() && !is_early).then_some(membership)
    }

    fn retire_worker(&mut self, node: &str) {
        let instances = self.workers.remove(node).map(|worker| worker.own().instances()).unwrap_or_default();
        if !self.members.fenced.remove(node) {
            self.members.away.insert(node.to_owned(), instances);
        }
        for job in self.jobs.close_all_of(node) {
            self.notify(Notice::JobClosed { job });
        }
    }

    /// The configuration has changed, and may have other nodes.
    pub(super) fn follow_configured_nodes(&mut self) {
        let before = std::mem::replace(&mut self.members.configured, Members::of(&self.core).configured);
        self.members.are_followed = false;
        let Members { configured, reported, away, .. } = &mut self.members;
        if before != *configured {
            away.retain(|node, _| configured.contains(node));
            reported.iter_mut().for_each(|reported| reported.members.retain(|node| configured.contains(&node.name)));
            self.core.note_configured_nodes(&before);
        }
    }
}
