//! Configurations that are built with types, without XML.
//!
//! ```
//! # use pengine_engine as pengine;
//! use pengine::config::{Config, Fencing, Node, Promotion, Resource, Score, promote, promoted, secs, start};
//!
//! let config = Config::builder()
//!     .nodes(["a", "b", "c"].map(|name| Node::new(name).capacity("memory", 16)))
//!     .fencing(Fencing::ByCaller)
//!     .resource(Resource::new("disk").promotable(Promotion::Anywhere).monitor(secs(10)))
//!     .resource(Resource::new("vm").needs("memory", 4).monitor(secs(10)))
//!     .colocate("vm", promoted("disk"), Score::MUST)
//!     .order(promote("disk"), start("vm"))
//!     .build()?;
//! # Ok::<(), pengine::config::ConfigError>(())
//! ```

mod builder;
mod constraint;
mod dependents;
mod edit;
mod error;
mod measure;
mod merge;
mod node;
mod options;
mod part;
mod patch;
mod resource;
mod rule;
mod state;
mod subject;
mod view;

use std::sync::OnceLock;
use std::time::Duration;

use crate::analysis::check::{Finding, check_stored};
use crate::cib::storable::check_element;
use crate::cib::{Cib, ElementRef};
use crate::crm_language;
use crate::model::Settings;
use crate::schedule::Snapshot;

#[doc(hidden)]
pub use crate::analysis::fence_devices::CALLER_DEVICE;
pub use crate::cib::Score;
pub use builder::ConfigBuilder;
pub use constraint::{Colocation, Constraint, Location, Order, Set, Ticket, TicketLoss};
pub use error::{ConfigError, Mistake, MistakeKind};
pub use node::Node;
pub use options::{Fencing, NoQuorum, Preemption, Strategy};
pub use resource::{Monitor, OnFail, Operation, Promotion, Resource};
pub use rule::{Attribute, Rule, attribute};
pub use state::ClusterState;
pub use subject::{Step, Subject, demote, promote, promoted, start, stop, unpromoted};
pub use view::{ConstraintView, NodeView, ResourceView};

/// Why a node that is not known to be off can't be removed.
#[doc(hidden)]
#[must_use]
pub fn busy_node_text(node: &str) -> String {
    format!("{node} may still run resources; let it leave, or fence it, before you remove it")
}

/// A time in seconds.
#[must_use]
pub const fn secs(seconds: u64) -> Duration {
    Duration::from_secs(seconds)
}

/// A configuration in which [`check`](crate::analysis::check::check) finds no error. [The module](self) has an example.
#[derive(Debug, Clone)]
pub struct Config {
    cib: Cib,
    /// Found on first use, because an update checks only what it changes.
    findings: OnceLock<Vec<Finding>>,
}

impl Config {
    /// Begins an empty configuration.
    pub fn builder() -> ConfigBuilder {
        ConfigBuilder::default()
    }

    /// Takes the configuration of a CIB, without its state.
    ///
    /// # Errors
    ///
    /// The configuration has errors, or is past a limit.
    pub fn from_cib(cib: &Cib) -> Result<Self, ConfigError> {
        cib.check_limits(&Settings::default())?;
        let config = Self::of(Self::without_state(cib))?;
        ConfigError::of_findings(config.warnings().iter().filter(|finding| error::is_error(finding)))?;
        Ok(config)
    }

    /// Reads the language of `crm configure`.
    ///
    /// # Errors
    ///
    /// The text or the configuration has errors.
    pub fn from_crm(text: &str) -> Result<Self, ConfigError> {
        let (cib, _) = crm_language::parse(text).map_err(|errors| ConfigError::of(MistakeKind::Unreadable, errors))?;
        Self::from_cib(&Cib::parse(cib.to_xml())?)
    }

    /// The configuration of a running cluster. Commands can give that errors, such as a ban from all nodes.
    #[doc(hidden)]
    #[must_use]
    pub fn in_use(cib: &Cib) -> Self {
        Self { cib: Self::without_state(cib), findings: OnceLock::new() }
    }

    /// The same with a list of the replicas that a rollout has yet to restart, by primitive and node.
    #[doc(hidden)]
    #[must_use]
    pub fn with_outdated_replicas(mut self, replicas: &std::collections::BTreeSet<(String, String)>) -> Self {
        self.cib.list_outdated_replicas(replicas);
        self
    }

    /// Takes a document without a state. Its errors are among the warnings.
    fn of(cib: Cib) -> Result<Self, ConfigError> {
        check_element(cib.root()).map_err(|reason| ConfigError::of(MistakeKind::Unreadable, [reason]))?;
        Ok(Self { cib, findings: OnceLock::new() })
    }

    fn without_state(cib: &Cib) -> Cib {
        cib.without(|element| element.parent().is_some_and(|parent| parent.name() == "status"))
    }

    /// The configuration as a CIB without a state. [`Cib::to_xml`] gives a text to keep.
    #[must_use]
    pub fn cib(&self) -> &Cib {
        &self.cib
    }

    /// What may be a mistake, although the cluster can work with it.
    #[must_use]
    pub fn warnings(&self) -> &[Finding] {
        // The text of a document that can be stored is a CIB.
        self.findings.get_or_init(|| check_stored(&self.cib.to_xml(), 0).map(|found| found.findings).unwrap_or_default())
    }
}

/// A configuration is serialized as the text of its CIB, which each later release can read.
#[cfg(feature = "serde")]
impl serde::Serialize for Config {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.cib.to_xml())
    }
}

/// It must pass the same checks as in [`Config::from_cib`], except that a resource may be banned from all nodes, and that it may be
/// past a limit.
#[cfg(feature = "serde")]
impl<'de> serde::Deserialize<'de> for Config {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let read = |text: String| {
            let config = Self::of(Self::without_state(&Cib::parse(text)?))?;
            let is_refused =
                |finding: &&Finding| error::is_error(finding) && finding.code != crate::analysis::check::Code::RunsNowhere;
            ConfigError::of_findings(config.warnings().iter().filter(is_refused)).map(|()| config)
        };
        read(String::deserialize(deserializer)?).map_err(serde::de::Error::custom)
    }
}

impl Cib {
    /// This document with an [update](ConfigBuilder::update) of its configuration. Its state stays, so a plan for the result shows what
    /// the update would do.
    ///
    /// # Errors
    ///
    /// Those of [`ConfigBuilder::update`], or the update removes a node that is not known to be off.
    pub fn with(&self, update: &ConfigBuilder) -> Result<Self, ConfigError> {
        let config = update.update(self)?;
        let names = self.section("nodes").into_iter().flat_map(ElementRef::children).filter_map(|node| node.attr("uname"));
        let removed: Vec<&str> = names.filter(|name| config.node(name).is_none()).collect();
        if !removed.is_empty() {
            // The plan would start their resources elsewhere, and neither stop nor fence anything.
            let nodes = Snapshot::read(self, &Settings::default()).status().nodes;
            let busy = nodes.iter().filter(|node| removed.contains(&node.name.as_str()) && (node.online || node.unclean));
            ConfigError::if_any(busy.map(|node| MistakeKind::StillNeeded.about(&node.name, busy_node_text(&node.name))))?;
        }
        let mut changed = self.clone();
        changed.take_configuration_of(config.cib());
        Ok(changed)
    }
}
