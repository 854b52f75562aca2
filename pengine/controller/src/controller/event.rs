//! What the caller tells a controller.

use pengine::cib::TimeZone;
use pengine::cib::edit::is_resource;
use pengine::cib::storable::is_unprintable;
use pengine::config::CALLER_DEVICE;
use pengine_control::{AgentRequest, Lifetime};
use serde::{Deserialize, Serialize};

use super::{Error, Input, State};
use crate::core::{Ask, CoreInput, base_name};

/// Something that has happened.
///
/// ```
/// # use pengine_controller::Event;
/// let c_is_lost = Event::members(["a", "b"], true);
/// let a_is_up_to_date = Event::promotion_score("db", "a", Some(100));
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Event {
    /// These nodes are online now. A node that is missing without having left is lost, and gets fenced.
    ///
    /// A node that was fenced or has left counts as online again only after one such event without it.
    Members { online: Vec<String>, quorum: bool },
    /// Time has passed.
    Tick,
    /// How fit the instance on a node is for a promotion, until the node goes offline. The highest score wins. Without a score the
    /// instance must not be promoted, and a primary is demoted.
    PromotionScore { resource: String, node: String, score: Option<u32> },
    /// A node has an attribute for rules, or has it no longer. It lasts until the node goes offline.
    Attribute { node: String, name: String, value: Option<String> },
    /// A resource has failed on a node, and you don't want to wait for its monitor.
    Failed { resource: String, node: String },
    /// A node wants to leave. Its resources move away, and then [`Notice::MayLeave`](super::Notice::MayLeave) follows.
    Leaving { node: String },
    /// Rules with dates and hours use this time zone from now on. Before the first such event, they use UTC.
    TimeZone(TimeZone),
    /// A node that has just joined lists all resources that may be active on it, even in part. All others count as stopped there without
    /// a probe. This needs [`inventories`](pengine::config::ConfigBuilder::inventories) in the configuration.
    ///
    /// Send it after the [`Event::Members`] that has the node. The node counts as offline until then, but at most for ten seconds. After
    /// that, all resources are probed there. A further inventory only adds to the first: what it names is probed unless it has a history there.
    Inventory { node: String, resources: Vec<String> },
}

impl Event {
    /// Makes an [`Event::Members`].
    pub fn members(online: impl IntoIterator<Item = impl ToString>, quorum: bool) -> Self {
        Self::Members { online: online.into_iter().map(|node| node.to_string()).collect(), quorum }
    }

    /// Makes an [`Event::Inventory`].
    pub fn inventory(node: &str, resources: impl IntoIterator<Item = impl ToString>) -> Self {
        Self::Inventory { node: node.to_owned(), resources: resources.into_iter().map(|name| name.to_string()).collect() }
    }

    /// Makes an [`Event::PromotionScore`].
    #[must_use]
    pub fn promotion_score(resource: &str, node: &str, score: Option<u32>) -> Self {
        Self::PromotionScore { resource: resource.to_owned(), node: node.to_owned(), score }
    }
}

impl State {
    pub(super) fn handle(&mut self, event: Event) -> Result<(), Error> {
        if !matches!(event, Event::Members { .. } | Event::Inventory { .. }) {
            self.admit_nodes();
        }
        match event {
            Event::Members { online, quorum } => return self.set_members(&online, quorum),
            Event::Inventory { node, resources } => return self.note_inventory(&node, resources),
            // The next poll does what is due.
            Event::Tick => {}
            Event::TimeZone(zone) => self.core.set_time_zone(self.clock.now(), &zone),
            Event::PromotionScore { resource, node, score } => {
                self.check_primitive(base_name(&resource))?;
                let score = score.map_or_else(|| "-INFINITY".to_owned(), |score| score.to_string());
                return self.set_attribute(&node, format!("master-{resource}"), Some(score));
            }
            Event::Attribute { node, name, value } => return self.set_attribute(&node, name, value),
            Event::Failed { resource, node } => {
                self.check_primitive(base_name(&resource))?;
                let node = Some(self.online_node(&node)?);
                return self.ask(Ask::FailResource { resource, node });
            }
            Event::Leaving { node } => self.run(Input::Core(CoreInput::ShutdownRequested(self.online_node(&node)?))),
        }
        Ok(())
    }

    fn set_attribute(&mut self, node: &str, name: String, value: Option<String>) -> Result<(), Error> {
        let node = Some(self.online_node(node)?);
        check_attribute(&name, value.as_deref())?;
        self.ask(Ask::Agent(AgentRequest::SetAttribute {
            name,
            value,
            node,
            lifetime: Lifetime::Reboot,
            private: false,
            dampening: None,
        }))
    }

    pub(super) fn check_resource(&self, resource: &str) -> Result<(), Error> {
        self.check_element(resource, is_resource)
    }

    fn check_primitive(&self, resource: &str) -> Result<(), Error> {
        self.check_element(resource, |element| element == "primitive")
    }

    fn check_element(&self, id: &str, is_meant: impl Fn(&str) -> bool) -> Result<(), Error> {
        let is_known = id != CALLER_DEVICE && self.core.document().resource(id).is_some_and(|element| is_meant(element.name()));
        if is_known { Ok(()) } else { Err(Error::UnknownResource(id.to_owned())) }
    }
}

/// XML can't hold most control characters, and a program should learn that its value would change.
pub(super) fn check_attribute(name: &str, value: Option<&str>) -> Result<(), Error> {
    if name.is_empty() || value.into_iter().chain([name]).any(|text| text.contains(is_unprintable)) {
        return Err(Error::refused("an attribute needs a name, and can't have control characters"));
    }
    Ok(())
}
