//! The people who use the console.

/// A person who uses the console.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct User {
    pub(crate) name: String,
    pub(crate) rights: Rights,
}

/// What a user may do with the cluster. Access control lists of the configuration can limit all but the first further.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Rights {
    /// What the user of the console's own process may do. This is for the one-time link.
    OfProcess,
    /// Look and change.
    Change,
    /// Only look.
    Look,
}
