//! The exit of a service's process between two monitors (EXEC-32).

/// A main process of a resource has exited, or its unit has become inactive.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ProcessExit {
    /// The name of the instance.
    pub resource: String,
    /// How the process ended.
    pub kind: ExitKind,
}

/// What is known about the way in which a process ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ExitKind {
    /// It died of a fault, or was killed outright.
    Crash,
    /// It finished successfully, or was asked to terminate.
    Clean,
    /// Its exit status could not be read, or may mean either.
    Unknown,
}

impl ExitKind {
    /// Its name in the notices of a remote daemon.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Crash => "crash",
            Self::Clean => "clean",
            Self::Unknown => "unknown",
        }
    }

    /// The kind with this name.
    #[must_use]
    pub fn from_name(name: Option<&str>) -> Self {
        [Self::Crash, Self::Clean].into_iter().find(|kind| Some(kind.name()) == name).unwrap_or(Self::Unknown)
    }
}
