//! Which agent is meant.

use pengine::agent::{AgentClass, AgentName};

/// The class of an agent: how it is found and called.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Class {
    /// An agent of the Open Cluster Framework.
    Ocf,
    /// A fence agent.
    Stonith,
    /// A systemd unit.
    Systemd,
    /// An init script.
    Lsb,
    /// A systemd unit or an init script, whichever exists.
    Service,
    /// A script of Heartbeat 1.
    Heartbeat,
}

/// An agent, which may be installed or not.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Agent<'a> {
    /// The class.
    pub class: Class,
    /// The provider. Only OCF agents have one.
    pub provider: Option<&'a str>,
    /// The name among the agents of its class and provider.
    pub type_name: &'a str,
}

impl<'a> Agent<'a> {
    /// Names an agent.
    #[must_use]
    pub fn new(class: Class, provider: Option<&'a str>, type_name: &'a str) -> Self {
        Self { class, provider, type_name }
    }
}

impl<'a> From<&'a AgentName> for Agent<'a> {
    fn from(name: &'a AgentName) -> Self {
        Self::new(name.class.into(), name.provider.as_deref(), &name.type_name)
    }
}

impl From<AgentClass> for Class {
    fn from(class: AgentClass) -> Self {
        match class {
            AgentClass::Ocf => Self::Ocf,
            AgentClass::Stonith => Self::Stonith,
            AgentClass::Systemd => Self::Systemd,
            AgentClass::Lsb => Self::Lsb,
            AgentClass::Service => Self::Service,
            AgentClass::Heartbeat => Self::Heartbeat,
        }
    }
}
