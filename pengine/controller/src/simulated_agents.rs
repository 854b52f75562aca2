//! Agents that exist only in memory, for scenarios and for the practice cluster. They know what really runs.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use pengine::agent::{Activity, AgentAttribute, AgentModel, DataLock, Instance, Reply};
use pengine::transition::Work;

use crate::controller::{Controller, Event, Job, Outcome};
use crate::core::base_name;

/// How long a job takes. A person can watch that.
const TAKES: Duration = Duration::from_millis(400);
/// How long a probe or a monitor takes.
const LOOK: Duration = Duration::from_millis(5);

/// What the monitor of a crashed instance says. A later probe finds nothing of it.
const CRASHED: &str = "it has crashed";

/// An instance and its node.
pub type Place = (String, String);

/// The agents of all nodes.
#[derive(Debug, Clone, Default)]
pub struct Agents {
    /// What a monitor finds of the active instances.
    active: BTreeMap<Place, Outcome>,
    locks: BTreeMap<Place, DataLock>,
    /// The attributes that agents have set, by name and node.
    attributes: BTreeMap<(String, String), String>,
    /// The changes of attributes that the cluster hears of only when its transition has ended.
    dampened: BTreeMap<(String, String), Option<String>>,
    /// The launcher of each guest or bundle node.
    launchers: BTreeMap<String, String>,
    /// The remote, guest and bundle nodes that are off.
    dead_remotes: BTreeSet<String>,
    /// The remote nodes that go off when their connection stops.
    leaving_remotes: BTreeSet<String>,
}

/// How long a job takes.
#[must_use]
pub fn duration(job: &Job) -> Duration {
    if matches!(job.work(), Work::Monitor { .. }) { LOOK } else { TAKES }
}

pub(crate) fn place_of(job: &Job) -> Place {
    (job.work().resource().unwrap_or_default().to_owned(), job.work().node().to_owned())
}

impl Agents {
    /// Carries out a job on a resource.
    pub fn act(&mut self, job: &Job) -> Outcome {
        if self.is_unreachable(job) {
            return Outcome::TimedOut;
        }
        let place = place_of(job);
        self.follow_machines(job, &place);
        let is_probe = matches!(job.work(), Work::Monitor { interval: None, .. });
        if is_probe && self.active.get(&place) == Some(&Outcome::failed(CRASHED)) {
            self.active.remove(&place);
        }
        let found = self.active.get(&place).cloned();
        let activity = found.as_ref().map_or(Activity::Stopped, |found| activity_of(found).unwrap_or(Activity::Running));
        let mut instance = Instance { activity, lock: self.locks.get(&place).copied().unwrap_or_default() };
        let has_peers = self.instances(base_name(&place.0)).any(|(other, _)| *other != place);
        let reply = model_of(job).answer(job.action(), is_probe, &mut instance, has_peers);
        if instance.lock != DataLock::Free || self.locks.contains_key(&place) {
            self.locks.insert(place.clone(), instance.lock);
        }
        match (reply, instance.activity) {
            // An instance that a scenario has broken stays so until an operation changes it.
            (Reply::Found(_), _) => return found.unwrap_or(Outcome::Stopped),
            (Reply::Done, _) if Activity::after(job.action()).is_none() => {}
            (Reply::Done, Activity::Stopped) => drop(self.active.remove(&place)),
            (Reply::Done, Activity::Running) => drop(self.active.insert(place, Outcome::Running)),
            (Reply::Done, Activity::Promoted) => drop(self.active.insert(place, Outcome::Promoted)),
            (Reply::NotRunning | Reply::Locked, _) => {}
        }
        reply.reason().map_or(Outcome::Done, Outcome::failed)
    }

    /// Whether a job needs a remote node that is off, and so gets no answer.
    #[must_use]
    pub fn is_unreachable(&self, job: &Job) -> bool {
        match job.work() {
            Work::Start { resource, .. } | Work::MigrateFrom { resource, .. } if self.dead_remotes.contains(&**resource) => true,
            work => work.resource().is_some() && self.dead_remotes.contains(work.node()),
        }
    }

    /// Switches the remote nodes on and off that a job launches, ends or disconnects.
    fn follow_machines(&mut self, job: &Job, place: &Place) {
        if let Some(launcher) = job.meta("container") {
            self.launchers.insert(place.0.clone(), launcher.to_owned());
        }
        match job.work() {
            Work::Start { .. } => self.dead_remotes.retain(|guest| self.launchers.get(guest) != Some(&place.0)),
            Work::Stop { .. } if self.leaving_remotes.remove(&place.0) => self.switch_remote_off(&place.0),
            Work::Stop { .. } if self.active.contains_key(place) => self.end_guests_of(&place.0),
            _ => {}
        }
    }

    fn end_guests_of(&mut self, launcher: &str) {
        let guests = self.launchers.iter().filter(|(_, own)| *own == launcher).map(|(guest, _)| guest.clone());
        for guest in guests.collect::<Vec<_>>() {
            self.switch_remote_off(&guest);
        }
    }

    /// Ends all that runs on a remote node, and breaks its connection.
    pub fn switch_remote_off(&mut self, node: &str) {
        if self.dead_remotes.insert(node.to_owned()) {
            self.switch_off(node);
        }
        for (_, found) in self.active.iter_mut().filter(|((resource, _), _)| resource == node) {
            *found = Outcome::failed("the remote node doesn't answer");
        }
    }

    /// Boots a remote node. Returns whether it was off.
    pub fn switch_remote_on(&mut self, node: &str) -> bool {
        self.dead_remotes.remove(node)
    }

    /// Lets a remote node go off as soon as the cluster has disconnected it.
    pub(crate) fn shut_remote_down(&mut self, node: &str) {
        self.leaving_remotes.insert(node.to_owned());
    }

    pub(crate) fn is_dead_remote(&self, node: &str) -> bool {
        self.dead_remotes.contains(node)
    }

    /// The connections whose next monitor will fail.
    pub(crate) fn broken_connections(&self) -> impl Iterator<Item = &Place> {
        self.dead_remotes.iter().flat_map(|node| self.instances(node)).map(|(place, _)| place)
    }

    /// Whether the instance of a job is active.
    #[must_use]
    pub fn is_active(&self, job: &Job) -> bool {
        self.active.contains_key(&place_of(job))
    }

    /// The changes of attributes that the agent of a job makes before it ends.
    pub fn update_attributes(&mut self, job: &Job) -> Vec<Event> {
        let (node, found) = (job.work().node(), self.active.get(&place_of(job)));
        let has_stopped = matches!(job.work(), Work::Stop { .. } | Work::MigrateTo { .. }).then_some(Activity::Stopped);
        let Some(activity) = found.map_or(has_stopped, activity_of) else { return Vec::new() };
        let change = |attribute: AgentAttribute| {
            let guess = attribute.guess(true, std::iter::empty());
            let (value, name) = (attribute.value(activity, None, guess.as_deref())?.map(str::to_owned), attribute.name);
            let key = (name.clone(), node.to_owned());
            let old = match &value {
                Some(value) => self.attributes.insert(key, value.clone()),
                None => self.attributes.remove(&key),
            };
            if attribute.is_dampened && old != value {
                self.dampened.insert((name, node.to_owned()), value);
                return None;
            }
            (old != value).then(|| Event::Attribute { node: node.to_owned(), name, value })
        };
        model_of(job).attributes.into_iter().filter_map(change).collect()
    }

    /// The dampened changes, unless a controller is carrying out a transition.
    pub fn end_dampening(&mut self, controller: &Controller) -> Vec<Event> {
        if self.dampened.is_empty() || controller.core().is_busy() { Vec::new() } else { self.take_dampened() }
    }

    /// The dampened changes, at once.
    pub fn take_dampened(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.dampened)
            .into_iter()
            .map(|((name, node), value)| Event::Attribute { node, name, value })
            .collect()
    }

    /// Ends all that runs on a node.
    pub fn switch_off(&mut self, node: &str) {
        let launchers =
            self.launchers.values().filter(|&launcher| self.active.contains_key(&(launcher.clone(), node.to_owned())));
        for launcher in launchers.cloned().collect::<Vec<_>>() {
            self.end_guests_of(&launcher);
        }
        self.active.retain(|(_, own), _| own != node);
        self.attributes.retain(|(_, own), _| own != node);
        self.dampened.retain(|(_, own), _| own != node);
        for (_, lock) in self.locks.iter_mut().filter(|((_, own), _)| own == node) {
            *lock = lock.after_reboot();
        }
    }

    /// Takes over what runs on a node in another world.
    pub(crate) fn take_node_of(&mut self, other: &Self, node: &str) {
        self.active.retain(|(_, own), _| own != node);
        self.active
            .extend(other.active.iter().filter(|((_, own), _)| own == node).map(|(place, found)| (place.clone(), found.clone())));
    }

    /// Changes an instance without the cluster.
    pub(crate) fn set(&mut self, place: Place, found: Outcome) {
        if found == Outcome::Stopped && self.active.contains_key(&place) {
            self.end_guests_of(&place.0);
        }
        match found {
            Outcome::Stopped => self.active.remove(&place),
            found => self.active.insert(place, found),
        };
    }

    /// Makes the instance of a primitive on a node fail. Returns it, or nothing if none is active there.
    pub fn break_instance(&mut self, primitive: &str, node: &str) -> Option<Place> {
        let (place, _) = self.instances(base_name(primitive)).find(|((_, own), _)| own == node)?;
        let place = place.clone();
        self.set(place.clone(), Outcome::failed(CRASHED));
        Some(place)
    }

    /// The active instances of a primitive, each with what a monitor would find.
    pub fn instances<'a>(&'a self, primitive: &'a str) -> impl Iterator<Item = (&'a Place, &'a Outcome)> {
        let from_name = self.active.range((primitive.to_owned(), String::new())..);
        let with_prefix = from_name.take_while(move |((instance, _), _)| instance.starts_with(primitive));
        with_prefix.filter(move |((instance, _), _)| base_name(instance) == primitive)
    }
}

fn model_of(job: &Job) -> AgentModel {
    let is_promotable = job.meta("promoted_max").is_some();
    AgentModel::of(job.kind(), job.work().resource().unwrap_or_default(), is_promotable, &job.parameters().collect())
}

/// None for an instance that is broken.
fn activity_of(found: &Outcome) -> Option<Activity> {
    match found {
        Outcome::Running => Some(Activity::Running),
        Outcome::Promoted => Some(Activity::Promoted),
        _ => None,
    }
}
