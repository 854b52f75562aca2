//! What constraints are about: a resource in a role, or something that a resource does.

/// A resource, or its instances in one role. A name alone converts into one. For a clone, name its resource.
#[derive(Debug, Clone)]
pub struct Subject {
    pub(super) resource: String,
    pub(super) role: Option<&'static str>,
}

impl Subject {
    /// Its part of the id of a constraint.
    pub(super) fn label(&self) -> String {
        self.role.map_or_else(|| self.resource.clone(), |role| format!("{}-{}", role.to_ascii_lowercase(), self.resource))
    }
}

impl From<&str> for Subject {
    fn from(resource: &str) -> Self {
        resource.to_owned().into()
    }
}

impl From<&String> for Subject {
    fn from(name: &String) -> Self {
        name.as_str().into()
    }
}

impl From<String> for Subject {
    fn from(resource: String) -> Self {
        Self { resource, role: None }
    }
}

/// The promoted instances of a resource.
pub fn promoted(resource: impl Into<String>) -> Subject {
    Subject { resource: resource.into(), role: Some("Promoted") }
}

/// The instances of a promotable resource that are not promoted.
pub fn unpromoted(resource: impl Into<String>) -> Subject {
    Subject { resource: resource.into(), role: Some("Unpromoted") }
}

/// Something that a resource does, for an [`Order`](super::Order). A name alone converts into its start.
#[derive(Debug, Clone)]
pub struct Step {
    pub(super) resource: String,
    pub(super) action: &'static str,
}

impl From<&str> for Step {
    fn from(resource: &str) -> Self {
        start(resource)
    }
}

impl From<&String> for Step {
    fn from(name: &String) -> Self {
        name.as_str().into()
    }
}

impl From<String> for Step {
    fn from(resource: String) -> Self {
        start(resource)
    }
}

/// The start of a resource.
pub fn start(resource: impl Into<String>) -> Step {
    Step { resource: resource.into(), action: "start" }
}

/// The stop of a resource.
pub fn stop(resource: impl Into<String>) -> Step {
    Step { resource: resource.into(), action: "stop" }
}

/// The promotion of a resource.
pub fn promote(resource: impl Into<String>) -> Step {
    Step { resource: resource.into(), action: "promote" }
}

/// The demotion of a resource.
pub fn demote(resource: impl Into<String>) -> Step {
    Step { resource: resource.into(), action: "demote" }
}
