//! Agents that exist only in memory, for scenarios and for the practice cluster. They know what really runs.

use std::collections::BTreeMap;
use std::time::Duration;

use pengine::transition::Work;

use crate::controller::{Event, Job, Outcome};

/// How long a job takes. A person can watch that.
const TAKES: Duration = Duration::from_millis(400);
/// How long a probe or a monitor takes.
const LOOK: Duration = Duration::from_millis(5);
/// All instances offer the same score, so the configuration decides which one is promoted.
const PROMOTION_SCORE: u32 = 10;

/// An instance and its node.
pub(crate) type Place = (String, String);

/// The agents of all nodes.
#[derive(Debug, Clone, Default)]
pub struct Agents {
    /// What a monitor finds of the active instances.
    active: BTreeMap<Place, Outcome>,
    /// The attributes that agents have set, by name and node.
    attributes: BTreeMap<(String, String), String>,
}

/// How long a job takes.
#[must_use]
pub fn duration(job: &Job) -> Duration {
    if matches!(job.work(), Work::Monitor { .. }) { LOOK } else { TAKES }
}

pub(crate) fn place_of(job: &Job) -> Place {
    (job.work().resource().unwrap_or_default().to_owned(), job.work().node().to_owned())
}

/// The name of the attribute with the promotion score of a primitive.
pub(crate) fn score_attribute(primitive: &str) -> String {
    format!("master-{primitive}")
}

impl Agents {
    /// Carries out a job on a resource.
    pub fn act(&mut self, job: &Job) -> Outcome {
        let place = place_of(job);
        match job.work() {
            Work::Monitor { .. } => return self.active.get(&place).cloned().unwrap_or(Outcome::Stopped),
            Work::Promote { .. } | Work::MigrateTo { .. } if !self.is_active(job) => return Outcome::failed("it is not running"),
            Work::Start { .. } | Work::MigrateFrom { .. } => drop(self.active.insert(place, Outcome::Running)),
            Work::Demote { .. } => drop(self.active.entry(place).and_modify(|found| *found = Outcome::Running)),
            Work::Promote { .. } => drop(self.active.insert(place, Outcome::Promoted)),
            Work::Stop { .. } | Work::MigrateTo { .. } => drop(self.active.remove(&place)),
            _ => {}
        }
        Outcome::Done
    }

    /// Whether the instance of a job is active.
    #[must_use]
    pub fn is_active(&self, job: &Job) -> bool {
        self.active.contains_key(&place_of(job))
    }

    /// The change of an attribute that the agent of a job makes before it ends.
    pub fn update_attribute(&mut self, job: &Job) -> Option<Event> {
        let (name, value) = attribute_of(job)?;
        let node = job.work().node().to_owned();
        let key = (name.clone(), node.clone());
        let value = match (job.work(), self.active.get(&place_of(job))) {
            (_, Some(Outcome::Running | Outcome::Promoted)) => {
                self.attributes.insert(key, value.clone()).is_none_or(|old| old != value).then_some(Some(value))
            }
            (Work::Stop { .. }, None) => self.attributes.remove(&key).map(|_| None),
            _ => None,
        }?;
        Some(Event::Attribute { node, name, value })
    }

    /// Ends all that runs on a node.
    pub fn switch_off(&mut self, node: &str) {
        self.active.retain(|(_, own), _| own != node);
        self.attributes.retain(|(_, own), _| own != node);
    }

    /// Changes an instance without the cluster.
    pub(crate) fn set(&mut self, place: Place, found: Outcome) {
        match found {
            Outcome::Stopped => self.active.remove(&place),
            found => self.active.insert(place, found),
        };
    }

    /// The active instances of a primitive, each with what a monitor would find.
    pub(crate) fn instances<'a>(&'a self, primitive: &'a str) -> impl Iterator<Item = (&'a Place, &'a Outcome)> {
        let from_name = self.active.range((primitive.to_owned(), String::new())..);
        let with_prefix = from_name.take_while(move |((instance, _), _)| instance.starts_with(primitive));
        with_prefix.filter(move |((instance, _), _)| crate::core::base_name(instance) == primitive)
    }
}

/// The attribute that an agent keeps while its instance is healthy, and its value.
fn attribute_of(job: &Job) -> Option<(String, String)> {
    let resource = job.work().resource()?;
    let name = |usual: String| job.parameter("name").map_or(usual, str::to_owned);
    let multiplier = || job.parameter("multiplier").and_then(|text| text.parse().ok()).unwrap_or(1_usize);
    match job.kind() {
        _ if job.meta("promoted_max").is_some() => Some((score_attribute(resource), PROMOTION_SCORE.to_string())),
        "ping" | "pingd" => {
            let hosts = job.parameter("host_list").unwrap_or_default().split_whitespace().count();
            Some((name("pingd".to_owned()), hosts.saturating_mul(multiplier()).to_string()))
        }
        "ethmonitor" => Some((name(format!("ethmonitor-{}", job.parameter("interface")?)), multiplier().to_string())),
        _ => None,
    }
}
