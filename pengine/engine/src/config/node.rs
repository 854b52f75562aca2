//! Nodes of a configuration.

use super::part::Values;

/// A machine of the cluster. A name alone converts into one.
///
/// ```
/// # use pengine_engine as pengine;
/// let node = pengine::config::Node::new("a").attribute("rack", 1).capacity("memory", 64);
/// ```
#[derive(Debug, Clone)]
#[must_use]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Node {
    pub(super) name: String,
    pub(super) attributes: Values,
    pub(super) capacities: Values,
}

impl Node {
    /// A node with this name.
    pub fn new(name: impl Into<String>) -> Self {
        Self { name: name.into(), attributes: Values::default(), capacities: Values::default() }
    }

    /// Sets an attribute, which a [`Rule`](super::Rule) can test.
    pub fn attribute(mut self, name: impl Into<String>, value: impl ToString) -> Self {
        self.attributes.set(name, value);
        self
    }

    /// Says how much of something the node has, in any unit, and at most `i32::MAX`. See [`Resource::needs`](super::Resource::needs).
    pub fn capacity(mut self, name: impl Into<String>, amount: u32) -> Self {
        self.capacities.set(name, amount);
        self
    }

    /// Lets the node run nothing.
    pub fn standby(self) -> Self {
        self.attribute("standby", "on")
    }
}

impl From<&str> for Node {
    fn from(name: &str) -> Self {
        Self::new(name)
    }
}

impl From<&String> for Node {
    fn from(name: &String) -> Self {
        name.as_str().into()
    }
}

impl From<String> for Node {
    fn from(name: String) -> Self {
        Self::new(name)
    }
}
