//! The versions of the language.

/// The version of crmsh whose rules apply where versions differ (LANG-77).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Dialect {
    /// crmsh 4, for schemas up to 3.x. It refuses some texts that have an obvious meaning.
    Crmsh4,
    /// crmsh 5, for the schema 4.0 of Pacemaker 3.
    #[default]
    Crmsh5,
}

impl Dialect {
    /// The version that belongs to a schema, such as `pacemaker-3.9`.
    #[must_use]
    pub fn of_schema(schema: &str) -> Self {
        let number = schema.strip_prefix("pacemaker-").and_then(|version| version.split('.').next()?.parse::<u32>().ok());
        if number.is_some_and(|number| number < 4) { Self::Crmsh4 } else { Self::Crmsh5 }
    }

    /// The interval of an operation that runs once.
    pub(super) fn no_interval(self) -> &'static str {
        match self {
            Self::Crmsh4 => "0",
            Self::Crmsh5 => "0s",
        }
    }

    /// The programs that run containers.
    pub(super) fn containers(self) -> &'static [&'static str] {
        match self {
            Self::Crmsh4 => &["docker", "rkt"],
            Self::Crmsh5 => &["docker", "podman"],
        }
    }

    /// The types of nodes.
    pub(super) fn node_types(self) -> &'static [&'static str] {
        match self {
            Self::Crmsh4 => &["normal", "member", "ping", "remote"],
            Self::Crmsh5 => &["member", "remote"],
        }
    }

    /// The present name of a role.
    pub(super) fn role(self, role: &str) -> &str {
        match (self, role) {
            (Self::Crmsh5, "Master") => "Promoted",
            (Self::Crmsh5, "Slave") => "Unpromoted",
            _ => role,
        }
    }
}
