//! The roles of a resource.

/// What a resource does on a node, from the lowest role to the highest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
pub enum Role {
    /// Unknown, or not decided yet.
    #[default]
    Unknown,
    /// Not active.
    Stopped,
    /// Active. In a promotable clone this is the same as [`Role::Unpromoted`].
    Started,
    /// Active in a promotable clone, not promoted.
    Unpromoted,
    /// Active and promoted.
    Promoted,
}

impl Role {
    /// Parses a role in any case, including the old names `Slave` and `Master` (CIB-85).
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        const NAMES: [(&str, Role); 6] = [
            ("Stopped", Role::Stopped),
            ("Started", Role::Started),
            ("Unpromoted", Role::Unpromoted),
            ("Slave", Role::Unpromoted),
            ("Promoted", Role::Promoted),
            ("Master", Role::Promoted),
        ];
        NAMES.iter().find(|(name, _)| name.eq_ignore_ascii_case(text)).map(|(_, role)| *role)
    }

    /// Returns the role's name.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Role::Unknown => "Unknown",
            Role::Stopped => "Stopped",
            Role::Started => "Started",
            Role::Unpromoted => "Unpromoted",
            Role::Promoted => "Promoted",
        }
    }
}
