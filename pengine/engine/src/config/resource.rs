//! Resources of a configuration: single ones, groups and clones.

use std::time::Duration;

use super::error::{Complaint, MistakeKind, excessive_amounts, invalid_id};
use super::part::{Part, Values, time};
use crate::agent::{AgentName, CALLER};
use crate::cib::Score;
use crate::model::{MIN_AVAILABLE, SPREAD_MAX, SPREAD_OVER};

/// The cluster places a group or clone as a whole, so it reads this meta-attribute only from the outermost resource.
pub(super) const PRIORITY: &str = "priority";

/// A service that the cluster keeps running, or a group of them.
///
/// ```
/// # use pengine_engine as pengine;
/// use pengine::config::{Monitor, Operation, Resource, secs};
///
/// let vm = Resource::new("vm1")
///     .kind("vm")
///     .parameter("image", "debian.img")
///     .monitor(Monitor::every(secs(10)).failure_threshold(3))
///     .live_migration()
///     .timeout_of(Operation::Migrate, secs(600));
/// let site = Resource::group("site", [Resource::new("address"), Resource::new("web")]);
/// ```
#[derive(Debug, Clone)]
#[must_use]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Resource {
    pub(super) id: String,
    agent: AgentName,
    parameters: Values,
    meta: Values,
    needs: Values,
    monitor: Option<Monitor>,
    timeout: Option<Duration>,
    timeouts: Values,
    /// None unless it is a group.
    members: Option<Vec<Resource>>,
    /// The meta-attributes of its clone, if it has one.
    clone: Option<Values>,
    pub(super) promotion: Option<Promotion>,
}

/// Which instances of a promotable resource may be promoted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
pub enum Promotion {
    /// Any that runs. This is right only if all instances have the same data at all times.
    Anywhere,
    /// Only one for which you have reported a score, the highest first. Use this if a replica can be out of date.
    ByScore,
}

/// An operation that can have a timeout of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Operation {
    Start,
    Stop,
    Promote,
    Demote,
    /// Each half of a live migration.
    Migrate,
    Notify,
}

/// A check that repeats while a resource runs. An interval alone converts into one.
#[derive(Debug, Clone)]
#[must_use]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Monitor {
    interval: Duration,
    timeout: Option<Duration>,
    on_fail: Option<OnFail>,
    meta: Values,
}

/// What follows a failed monitor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
pub enum OnFail {
    /// The resource stops, and starts again. This is the default.
    Restart,
    /// It stays stopped until a cleanup.
    Stop,
    /// The cluster leaves it alone until a cleanup, or until the failed monitor succeeds again.
    Block,
    /// Nothing.
    Ignore,
    /// All resources leave the node.
    Standby,
    /// The node is fenced.
    Fence,
}

impl Monitor {
    /// A monitor that runs again this long after its last end.
    pub fn every(interval: Duration) -> Self {
        Self { interval, timeout: None, on_fail: None, meta: Values::default() }
    }

    /// How long it may take.
    pub fn timeout(self, timeout: Duration) -> Self {
        Self { timeout: Some(timeout), ..self }
    }

    /// What follows its failure.
    pub fn on_fail(self, on_fail: OnFail) -> Self {
        Self { on_fail: Some(on_fail), ..self }
    }

    /// A failure counts only if the monitor has failed so many times in a row. The default is 1.
    pub fn failure_threshold(mut self, failures: u32) -> Self {
        self.meta.set("failure-threshold", failures);
        self
    }

    fn part(&self, interval: Duration, timeout: Option<Duration>) -> Part {
        let on_fail = self.on_fail.map(|on_fail| match on_fail {
            OnFail::Restart => "restart",
            OnFail::Stop => "stop",
            OnFail::Block => "block",
            OnFail::Ignore => "ignore",
            OnFail::Standby => "standby",
            OnFail::Fence => "fence",
        });
        let part = Part::new("op").with("name", "monitor").with("interval", time(interval));
        part.with_some("timeout", self.timeout.or(timeout).map(time))
            .with_some("on-fail", on_fail)
            .with_set("meta_attributes", &self.meta)
    }
}

impl From<Duration> for Monitor {
    fn from(interval: Duration) -> Self {
        Self::every(interval)
    }
}

impl Resource {
    /// A single service. Its id begins with a letter, and has letters, digits, `.`, `-` and `_`. So put a prefix such as `vm-` before a
    /// number or a UUID.
    pub fn new(id: impl Into<String>) -> Self {
        Self {
            id: id.into(),
            agent: AgentName::ocf(CALLER, "service"),
            parameters: Values::default(),
            meta: Values::default(),
            needs: Values::default(),
            monitor: None,
            timeout: None,
            timeouts: Values::default(),
            members: None,
            clone: None,
            promotion: None,
        }
    }

    /// Services that run on one node, start in this order, and stop in the reverse one.
    pub fn group(id: impl Into<String>, members: impl IntoIterator<Item = Self>) -> Self {
        Self { members: Some(members.into_iter().collect()), ..Self::new(id) }
    }

    /// Names the kind of service, so that your program can tell its jobs apart. The default is `service`.
    pub fn kind(self, kind: &str) -> Self {
        self.agent(AgentName::ocf(CALLER, kind))
    }

    /// Names an installed agent, for a cluster that `pengined` or Pacemaker runs.
    pub fn agent(self, agent: AgentName) -> Self {
        Self { agent, ..self }
    }

    /// Sets a parameter that each of its jobs gets. A changed parameter restarts the resource. As in Pacemaker, the value `#default`
    /// stands for no value.
    pub fn parameter(mut self, name: impl Into<String>, value: impl ToString) -> Self {
        self.parameters.set(name, value);
        self
    }

    /// It runs only where so much of a [capacity](super::Node::capacity) is free. The amount is at most `i32::MAX`.
    pub fn needs(mut self, name: impl Into<String>, amount: u32) -> Self {
        self.needs.set(name, amount);
        self
    }

    /// Checks it while it runs. Without a monitor, the cluster doesn't notice that it has failed.
    pub fn monitor(self, monitor: impl Into<Monitor>) -> Self {
        Self { monitor: Some(monitor.into()), ..self }
    }

    /// How long each of its operations may take. The default is 20 seconds. A stop that takes longer gets its node fenced.
    pub fn timeout(self, timeout: Duration) -> Self {
        Self { timeout: Some(timeout), ..self }
    }

    /// How long one of its operations may take.
    pub fn timeout_of(mut self, operation: Operation, timeout: Duration) -> Self {
        let names: &[&str] = match operation {
            Operation::Start => &["start"],
            Operation::Stop => &["stop"],
            Operation::Promote => &["promote"],
            Operation::Demote => &["demote"],
            Operation::Migrate => &["migrate_to", "migrate_from"],
            Operation::Notify => &["notify"],
        };
        names.iter().for_each(|&name| self.timeouts.set(name, time(timeout)));
        self
    }

    /// It moves without a stop, unless something that it needs must move, too.
    pub fn live_migration(self) -> Self {
        self.meta("allow-migrate", true)
    }

    /// The score that it adds to the node where it runs.
    pub fn stickiness(self, score: impl Into<Score>) -> Self {
        self.meta("resource-stickiness", score.into())
    }

    /// If there is no room for all resources, those with a higher priority run. It is between -1,000,000 and 1,000,000. A group
    /// has one priority, which you can give to it or to any of its members.
    pub fn priority(self, priority: i32) -> Self {
        self.meta(PRIORITY, priority)
    }

    /// It leaves a node after so many failures there. By default it restarts in place, and only a failed start moves it.
    pub fn move_after_failures(self, failures: u32) -> Self {
        self.meta("migration-threshold", failures)
    }

    /// Its failures expire after this time. By default they last until a cleanup, or until the node restarts.
    pub fn forget_failures_after(self, after: Duration) -> Self {
        self.meta("failure-timeout", time(after))
    }

    /// It doesn't run until you start it.
    pub fn stopped(self) -> Self {
        self.meta("target-role", "Stopped")
    }

    /// Sets any of Pacemaker's meta-attributes.
    pub fn meta(mut self, name: impl Into<String>, value: impl ToString) -> Self {
        self.meta.set(name, value);
        self
    }

    /// It runs on each node.
    pub fn cloned(mut self) -> Self {
        // Otherwise a clone that needs another one would restart on all nodes whenever one instance of the other does.
        self.clone.get_or_insert_with(|| Values(vec![("interleave".to_owned(), "true".to_owned())]));
        self
    }

    /// It runs on so many nodes.
    pub fn instances(self, count: u32) -> Self {
        self.clone_meta("clone-max", count)
    }

    /// Its replicas are spread over the values of a node [attribute](super::Node::attribute), such as `zone`. A new replica goes to the
    /// domain that has the fewest. Only a rebalance moves a healthy one. Without [`Self::instances`], it runs on each node.
    pub fn spread_over(self, attribute: &str) -> Self {
        self.clone_meta(SPREAD_OVER, attribute)
    }

    /// No domain of [`Self::spread_over`] gets more than so many replicas, even if one stays down for that.
    pub fn at_most_per_domain(self, count: u32) -> Self {
        self.clone_meta(SPREAD_MAX, count)
    }

    /// Drains, restarts and new parameters leave so many replicas serving. A replica serves once its monitor has succeeded. Failures and
    /// fencing don't wait for that, and neither does a resource with a higher priority that fits nowhere else. Without
    /// [`Self::instances`], it runs on each node.
    pub fn min_available(self, count: u32) -> Self {
        self.clone_meta(MIN_AVAILABLE, count)
    }

    /// It runs on each node, and one instance is promoted.
    pub fn promotable(self, promotion: Promotion) -> Self {
        Self { promotion: Some(promotion), ..self.clone_meta("promotable", true) }
    }

    /// So many instances of a promotable resource are promoted.
    pub fn promoted_instances(self, count: u32) -> Self {
        self.clone_meta("promoted-max", count)
    }

    /// It is cloned, and its instances hear when others start, stop, or change their roles.
    pub fn notified(self) -> Self {
        self.clone_meta("notify", true)
    }

    /// It is cloned, and its clone has this one of Pacemaker's meta-attributes.
    pub fn clone_meta(self, name: impl Into<String>, value: impl ToString) -> Self {
        let mut resource = self.cloned();
        resource.clone.get_or_insert_default().set(name, value);
        resource
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = &str> {
        std::iter::once(self).chain(self.members.iter().flatten()).map(|resource| resource.id.as_str())
    }

    /// Whether it or a member needs a capacity.
    pub(super) fn has_needs(&self) -> bool {
        !self.needs.0.is_empty() || self.members.iter().flatten().any(|member| !member.needs.0.is_empty())
    }

    /// Whether a failure of it or of a member is to get the node fenced.
    pub(super) fn fences_on_failure(&self) -> bool {
        let mut monitors = self.members.iter().flatten().chain([self]).filter_map(|resource| resource.monitor.as_ref());
        monitors.any(|monitor| monitor.on_fail == Some(OnFail::Fence))
    }

    /// The priorities of its clone, of itself and of its members.
    pub(super) fn priorities(&self) -> impl Iterator<Item = &str> {
        let members = self.members.iter().flatten().map(|member| &member.meta);
        self.clone.iter().chain([&self.meta]).chain(members).filter_map(|meta| meta.get(PRIORITY))
    }

    /// The mistakes that a check of the document would not find.
    pub(super) fn problems(&self) -> Vec<Complaint> {
        let mut problems = self.own_problems();
        for member in self.members.iter().flatten() {
            problems.extend(member.own_problems());
            if member.members.is_some() || member.clone.is_some() {
                let text = format!("'{}' is a group or a clone, so it can't be a member of '{}'", member.id, self.id);
                problems.push(MistakeKind::Inconsistent.about(&member.id, text));
            }
        }
        problems
    }

    fn own_problems(&self) -> Vec<Complaint> {
        let has_operations = self.monitor.is_some() || self.timeout.is_some() || !self.timeouts.0.is_empty();
        let has_no_interval = self.monitor.as_ref().is_some_and(|monitor| monitor.interval.as_millis() == 0);
        let has_promoted_max = self.clone.as_ref().is_some_and(|clone| clone.get("promoted-max").is_some());
        let (is_group, priority) = (self.members.is_some(), self.priorities().next());
        let is_too_high = |text: &str| text.parse::<i32>().is_ok_and(|number| Score::new(number.into()).value() != number);
        let is_of_clone = |name| self.clone.is_some() && self.meta.get(name).is_some();
        let problems = [
            (is_group && self.agent != Self::new("").agent, "is a group: give a kind or an agent to its members"),
            (is_group && !self.needs.0.is_empty(), "is a group: give needs to its members"),
            (
                self.priorities().any(|other| Some(other) != priority),
                "has different priorities, but a group or clone is placed as a whole: give it only one",
            ),
            (self.meta.get(PRIORITY).is_some_and(is_too_high), "has a priority that is not between -1,000,000 and 1,000,000"),
            (
                self.meta.get("migration-threshold") == Some("0"),
                "can't move after 0 failures: use at least 1, or leave the setting out",
            ),
            (
                is_of_clone("notify") || is_of_clone("globally-unique") || is_of_clone("ordered") && !is_group,
                "has notify, ordered or globally-unique, which only its clone can have: use clone_meta",
            ),
            (self.members.as_ref().is_some_and(Vec::is_empty), "is a group without members"),
            (self.members.is_some() && has_operations, "is a group: give monitors and timeouts to its members"),
            (has_no_interval, "has a monitor without an interval"),
            (has_promoted_max && self.promotion.is_none(), "has promoted instances, but is not promotable"),
        ];
        let found = problems.into_iter().filter(|(has, _)| *has);
        let found = found.map(|(_, text)| MistakeKind::Inconsistent.about(&self.id, format!("'{}' {text}", self.id)));
        invalid_id(&self.id).into_iter().chain(found).chain(excessive_amounts(&self.id, &self.needs.0)).collect()
    }

    /// The resource as an element, inside its clone if it has one.
    pub(super) fn part(&self) -> Part {
        let mut resource = self.clone();
        for meta in resource.members.iter_mut().flatten().map(|member| &mut member.meta).chain([&mut resource.meta]) {
            meta.0.retain(|(name, _)| name != PRIORITY);
        }
        // The parts inherit it.
        if let Some(priority) = self.priorities().next() {
            resource.clone.as_mut().unwrap_or(&mut resource.meta).set(PRIORITY, priority);
        }
        resource.part_as_it_is()
    }

    fn part_as_it_is(&self) -> Part {
        let part = match &self.members {
            Some(members) => {
                self.element("group").with_children(members.iter().map(|member| member.primitive(self.promotion.is_some())))
            }
            None => self.primitive(self.promotion.is_some()),
        };
        let Some(clone) = &self.clone else { return part };
        Part::new("clone").with("id", format!("{}-clone", self.id)).with_set("meta_attributes", clone).with_children([part])
    }

    fn element(&self, name: &'static str) -> Part {
        let part = Part::new(name).with("id", &self.id).with_set("instance_attributes", &self.parameters);
        part.with_set("meta_attributes", &self.meta).with_set("utilization", &self.needs)
    }

    fn primitive(&self, is_promotable: bool) -> Part {
        let AgentName { class, provider, type_name } = &self.agent;
        let part =
            self.element("primitive").with("class", class).with_some("provider", provider.as_ref()).with("type", type_name);
        let operations = self.operations(is_promotable);
        part.with_children((!operations.is_empty()).then(|| Part::new("operations").with_children(operations)))
    }

    fn operations(&self, is_promotable: bool) -> Vec<Part> {
        let mut timeouts = Values::default();
        if let Some(timeout) = self.timeout {
            let names = ["start", "stop", "monitor", "promote", "demote", "migrate_to", "migrate_from", "notify"];
            names.into_iter().for_each(|name| timeouts.set(name, time(timeout)));
        }
        if let Some(timeout) = self.monitor.as_ref().and_then(|monitor| monitor.timeout) {
            timeouts.set("monitor", time(timeout));
        }
        self.timeouts.0.iter().for_each(|(name, timeout)| timeouts.set(name, timeout));
        let single = |(name, timeout): &(String, String)| {
            Part::new("op").with("name", name).with("interval", "0s").with("timeout", timeout)
        };
        let mut operations: Vec<Part> = timeouts.0.iter().map(single).collect();
        if let Some(monitor) = &self.monitor {
            operations.push(monitor.part(monitor.interval, self.timeout));
            // A promoted instance needs a monitor of its own, and monitors are told apart by their intervals.
            let interval = monitor.interval.saturating_add(Duration::from_millis(1));
            operations.extend(is_promotable.then(|| monitor.part(interval, self.timeout).with("role", "Promoted")));
        }
        operations
    }
}
