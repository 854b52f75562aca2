//! Collects the parts of a configuration.

use std::time::Duration;

use rustc_hash::FxHashSet;

use super::edit::Edit;
use super::error::{MistakeKind, is_error_in_program};
use super::part::{Part, Values, time};
use super::{
    Colocation, Config, ConfigError, Constraint, Fencing, Location, NoQuorum, Node, Order, Resource, Step, Strategy, Subject,
};
use crate::analysis::check::{Finding, changed_parts, new_findings};
use crate::cib::{Cib, EditableCib, Score, xml_id};
use crate::model::Settings;

/// The schema of new configurations.
const SCHEMA: &str = "pacemaker-4.0";

/// The parts of a new configuration, or of an update. [The module](super) has an example.
#[derive(Debug, Clone, Default)]
#[must_use]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(default, deny_unknown_fields))]
pub struct ConfigBuilder {
    pub(super) nodes: Vec<Node>,
    pub(super) resources: Vec<Resource>,
    pub(super) constraints: Vec<Part>,
    pub(super) fencing: Option<Fencing>,
    pub(super) levels: Vec<Part>,
    pub(super) options: Values,
    pub(super) resource_defaults: Values,
    pub(super) operation_defaults: Values,
    pub(super) removed: Vec<String>,
    pub(super) edits: Vec<Edit>,
}

impl ConfigBuilder {
    /// Adds a node.
    pub fn node(self, node: impl Into<Node>) -> Self {
        self.nodes([node])
    }

    /// Adds nodes.
    pub fn nodes(mut self, nodes: impl IntoIterator<Item = impl Into<Node>>) -> Self {
        self.nodes.extend(nodes.into_iter().map(Into::into));
        self
    }

    /// Says who fences. A new configuration needs this.
    pub fn fencing(self, fencing: Fencing) -> Self {
        Self { fencing: Some(fencing), ..self }.option("fencing-enabled", fencing != Fencing::Off)
    }

    /// Adds a way to fence a node, which needs all these devices. The cluster tries the lowest level first.
    pub fn fencing_level(mut self, node: &str, level: u8, devices: &[&str]) -> Self {
        let part = Part::new("fencing-level").with("id", xml_id(&format!("fence-{node}-level-{level}")));
        self.levels.push(part.with("target", node).with("index", level).with("devices", devices.join(",")));
        self
    }

    /// Adds a resource.
    pub fn resource(self, resource: Resource) -> Self {
        self.resources([resource])
    }

    /// Adds resources.
    pub fn resources(mut self, resources: impl IntoIterator<Item = Resource>) -> Self {
        self.resources.extend(resources);
        self
    }

    /// Adds a [`Location`], a [`Colocation`], an [`Order`] or a [`Ticket`](super::Ticket).
    pub fn constraint(mut self, constraint: impl Into<Constraint>) -> Self {
        self.constraints.push(constraint.into().0);
        self
    }

    /// Adds a [`Location::node`].
    pub fn prefer(self, subject: impl Into<Subject>, node: &str, score: impl Into<Score>) -> Self {
        self.constraint(Location::node(subject, node, score))
    }

    /// Adds a [`Colocation::new`].
    pub fn colocate(self, dependent: impl Into<Subject>, primary: impl Into<Subject>, score: impl Into<Score>) -> Self {
        self.constraint(Colocation::new(dependent, primary, score))
    }

    /// Adds a [`Colocation::apart`].
    pub fn apart(self, resources: impl IntoIterator<Item = impl ToString>) -> Self {
        self.constraint(Colocation::apart(resources))
    }

    /// Adds an [`Order::new`].
    pub fn order(self, first: impl Into<Step>, then: impl Into<Step>) -> Self {
        self.constraint(Order::new(first, then))
    }

    /// The score that each resource adds to the node where it runs. The default is 1, so nothing moves without a reason.
    pub fn stickiness(mut self, score: impl Into<Score>) -> Self {
        self.resource_defaults.set("resource-stickiness", score.into());
        self
    }

    /// How long an operation may take that has no timeout of its own. The default is 20 seconds.
    pub fn timeout(mut self, timeout: Duration) -> Self {
        self.operation_defaults.set("timeout", time(timeout));
        self
    }

    /// How long fencing may take. The default is 60 seconds.
    pub fn fencing_timeout(self, timeout: Duration) -> Self {
        self.option("fencing-timeout", time(timeout))
    }

    /// What the nodes do that have no quorum.
    pub fn without_quorum(self, policy: NoQuorum) -> Self {
        self.option("no-quorum-policy", policy.as_str())
    }

    /// How resources share the capacities of nodes.
    pub fn strategy(self, strategy: Strategy) -> Self {
        self.option("placement-strategy", strategy.as_str())
    }

    /// How long a new cluster waits for nodes that it has never seen, before it fences them. The default is 20 seconds.
    pub fn wait_for_nodes(self, wait: Duration) -> Self {
        self.option("dc-deadtime", time(wait))
    }

    /// How many jobs run at once in the whole cluster. Monitors that repeat don't count. By default, and with 0, there is no limit.
    pub fn max_jobs(self, jobs: u32) -> Self {
        self.option("batch-limit", jobs)
    }

    /// The same for each node.
    pub fn max_jobs_per_node(self, jobs: u32) -> Self {
        self.option("node-action-limit", jobs)
    }

    /// The same for the live migrations from or to each node.
    pub fn max_migrations(self, migrations: u32) -> Self {
        self.option("migration-limit", migrations)
    }

    /// Whether healthy resources may be moved if another one would otherwise stay down. The controller moves as few as it can, and
    /// prefers those that migrate. The default is false.
    pub fn make_room(self, may_move: bool) -> Self {
        self.option(crate::analysis::careful::MAKE_ROOM, may_move)
    }

    /// Whether a running resource may be stopped for one with a higher [priority](Resource::priority).
    pub fn preemption(self, preemption: super::Preemption) -> Self {
        self.option(crate::analysis::careful::PREEMPTION, preemption.as_str())
    }

    /// Lets each node that joins list what may be active on it, with an inventory event. The controller then probes only that there, and
    /// not each resource. A large fleet needs this.
    pub fn inventories(self) -> Self {
        self.option(crate::analysis::record::PROBE_BY_INVENTORY, true)
    }

    /// Sets any of Pacemaker's cluster options.
    pub fn option(mut self, name: impl Into<String>, value: impl ToString) -> Self {
        self.options.set(name, value);
        self
    }

    /// In an update, removes a node, a constraint, or a resource with its members and its constraints. The update fails if a
    /// resource remains that needs a removed one, unless it also removes or replaces the constraint or the group between them.
    pub fn remove(mut self, id: impl Into<String>) -> Self {
        self.removed.push(id.into());
        self
    }

    /// The ids of the primitives and groups that it adds or replaces.
    #[doc(hidden)]
    pub fn resource_ids(&self) -> impl Iterator<Item = &str> {
        self.resources.iter().flat_map(Resource::ids)
    }

    /// Makes a new configuration.
    ///
    /// # Errors
    ///
    /// It has something that [`check`](crate::analysis::check::check) calls an error, or a setting that would have no effect.
    /// It names an unknown node or option, is past a limit, or doesn't say who fences.
    pub fn build(mut self) -> Result<Config, ConfigError> {
        if self.fencing.is_none() {
            return Err(ConfigError::of(
                MistakeKind::NoFencing,
                ["say who fences a lost node, for example with .fencing(Fencing::ByCaller)"],
            ));
        }
        if self.resource_defaults.get("resource-stickiness").is_none() {
            self = self.stickiness(crate::cib::edit::FIRST_STICKINESS);
        }
        let config = Config::of(self.merged_into(EditableCib::empty(SCHEMA))?)?;
        config.cib.check_limits(&Settings::default())?;
        ConfigError::of_findings(config.warnings().iter().filter(|finding| is_error_in_program(finding)))?;
        Ok(config)
    }

    /// Adds these parts to the configuration of a CIB.
    ///
    /// A resource or a constraint replaces the one with its id, but a resource stays stopped or unmanaged if it was. A node keeps the
    /// attributes and capacities that the update doesn't name. To change one value of a resource, use [`Self::set_parameter`] and its
    /// relatives. The result has no state; [`Cib::with`] keeps that.
    ///
    /// # Errors
    ///
    /// As for [`Self::build`]. Errors that the CIB had before block nothing.
    pub fn update(&self, cib: &Cib) -> Result<Config, ConfigError> {
        let config = Config::of(self.merged_into(EditableCib::of(Config::without_state(cib)))?)?;
        config.cib.check_limits_since(cib, &Settings::default())?;
        let in_parts = changed_parts(cib, &config.cib).map(|[before, after]| new_findings(&before, &after, 0));
        if in_parts.is_none_or(|found| found.iter().any(is_error_in_program)) {
            let mut errors = config.warnings().iter().filter(|finding| is_error_in_program(finding)).peekable();
            if errors.peek().is_some() {
                let identity = |finding: &Finding| (finding.code, finding.id.clone(), finding.message.clone());
                let known: FxHashSet<_> = Config::of(Config::without_state(cib))?.warnings().iter().map(identity).collect();
                ConfigError::of_findings(errors.filter(|finding| !known.contains(&identity(finding))))?;
            }
        }
        Ok(config)
    }
}
