//! Names of agents, such as `ocf:heartbeat:IPaddr2`.

use std::fmt;
use std::str::FromStr;

use thiserror::Error;

/// The class of an agent: how it is found and called.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AgentClass {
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

impl AgentClass {
    /// All classes.
    pub const ALL: [Self; 6] = [Self::Ocf, Self::Stonith, Self::Systemd, Self::Lsb, Self::Service, Self::Heartbeat];

    /// The class with this name, in any case.
    #[must_use]
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|class| class.as_str().eq_ignore_ascii_case(name))
    }

    /// The name of the class.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Ocf => "ocf",
            Self::Stonith => "stonith",
            Self::Systemd => "systemd",
            Self::Lsb => "lsb",
            Self::Service => "service",
            Self::Heartbeat => "heartbeat",
        }
    }
}

impl fmt::Display for AgentClass {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// The full name of an agent, such as `ocf:heartbeat:IPaddr2`, `systemd:nginx` or `stonith:fence_ipmilan`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct AgentName {
    /// The class.
    pub class: AgentClass,
    /// The provider. Only OCF agents have one.
    pub provider: Option<String>,
    /// The name among the agents of its class and provider.
    pub type_name: String,
}

/// Why a text is no full name of an agent.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum AgentNameError {
    /// There is no colon.
    #[error("'{0}' has no class; a full name is CLASS:TYPE or ocf:PROVIDER:TYPE")]
    NoClass(String),
    /// No class has this name.
    #[error("there is no class '{0}' of agents; the classes are ocf, stonith, systemd, lsb, service and heartbeat")]
    UnknownClass(String),
    /// An OCF agent needs a provider.
    #[error("'{0}' has no provider; the full name of an OCF agent is ocf:PROVIDER:TYPE")]
    NoProvider(String),
    /// The provider or the type is empty, or can't be the name of a file.
    #[error("'{0}' is not a name of an agent")]
    Invalid(String),
}

impl AgentName {
    /// The name of an OCF agent.
    #[must_use]
    pub fn ocf(provider: impl Into<String>, type_name: impl Into<String>) -> Self {
        Self { class: AgentClass::Ocf, provider: Some(provider.into()), type_name: type_name.into() }
    }

    /// The name of an agent of another class than OCF.
    #[must_use]
    pub fn of_class(class: AgentClass, type_name: impl Into<String>) -> Self {
        Self { class, provider: None, type_name: type_name.into() }
    }
}

impl FromStr for AgentName {
    type Err = AgentNameError;

    fn from_str(text: &str) -> Result<Self, AgentNameError> {
        let (class, rest) = text.split_once(':').ok_or_else(|| AgentNameError::NoClass(text.to_owned()))?;
        let class = AgentClass::from_name(class).ok_or_else(|| AgentNameError::UnknownClass(class.to_owned()))?;
        let name = if class == AgentClass::Ocf {
            let (provider, name) = rest.split_once(':').ok_or_else(|| AgentNameError::NoProvider(text.to_owned()))?;
            Self::ocf(provider, name)
        } else {
            Self::of_class(class, rest)
        };
        // Names lead to files, so they must not lead out of the folder of the agents.
        let is_valid = |part: &String| !part.is_empty() && !part.starts_with('.') && !part.contains(['/', '\0', ' ']);
        if name.provider.iter().chain([&name.type_name]).all(is_valid) {
            Ok(name)
        } else {
            Err(AgentNameError::Invalid(text.to_owned()))
        }
    }
}

impl fmt::Display for AgentName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:", self.class)?;
        if let Some(provider) = &self.provider {
            write!(f, "{provider}:")?;
        }
        f.write_str(&self.type_name)
    }
}

#[cfg(feature = "serde")]
impl serde::Serialize for AgentName {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

#[cfg(feature = "serde")]
impl<'de> serde::Deserialize<'de> for AgentName {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn full_names_are_read_and_written() {
        for text in ["ocf:heartbeat:IPaddr2", "systemd:getty@tty1", "stonith:fence_ipmilan", "lsb:nginx", "service:a:b"] {
            assert_eq!(text.parse::<AgentName>().map(|name| name.to_string()).as_deref(), Ok(text));
        }
        assert_eq!("OCF:x:Y".parse(), Ok(AgentName::ocf("x", "Y")));
    }

    #[test]
    fn other_texts_are_no_names() {
        let error = |text: &str| text.parse::<AgentName>().err();
        assert_eq!(error("IPaddr2"), Some(AgentNameError::NoClass("IPaddr2".to_owned())));
        assert_eq!(error("oc:heartbeat:IPaddr2"), Some(AgentNameError::UnknownClass("oc".to_owned())));
        assert_eq!(error("ocf:IPaddr2"), Some(AgentNameError::NoProvider("ocf:IPaddr2".to_owned())));
        for wrong in ["ocf::IPaddr2", "ocf:heartbeat:", "ocf:..:x", "ocf:a:../x", "systemd:/etc/passwd", "lsb:a b"] {
            assert_eq!(error(wrong), Some(AgentNameError::Invalid(wrong.to_owned())));
        }
    }
}
